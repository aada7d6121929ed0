//! Re-exports the Zab items that ZooKeeper uses. ZooKeeper's other modules import them from here.

pub(super) use crate::zab::{
    Config, FollowerPhase, LeaderPhase, Message, Server, Service, ServiceState, Timer, Write, Zab as BroadcastNode,
    ZabRole as ServerRole, ZabTxn as LoggedTxn,
};
pub use crate::zab::{Reason as BroadcastReason, Zxid};
