mod dispatch;
pub mod log;
pub mod multipaxos;
mod registry;
pub mod synod;
pub mod zab;
pub mod zookeeper;

pub(crate) use dispatch::with_protocol;
pub use registry::ProtocolName;
