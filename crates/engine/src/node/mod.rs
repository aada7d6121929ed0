//! The behaviour of a single node. A protocol is pure: it has no access to a clock, the network, randomness or another
//! node's state.
//!
//! # The contract with the driver
//!
//! The driver is the [`World`](crate::world::World), or the model checker. It follows these rules:
//!
//! 1. It calls [`Protocol::boot`] with the disk contents when a node starts, and [`Protocol::handle`] for each
//!    [`Input`]. Neither call can fail. A stale message is normal, and the node reports it with [`Effect::Explain`].
//! 2. It performs the [`Effects`] **in order**. The node may crash after any prefix: earlier writes survive, and later
//!    messages are never sent. A node must therefore persist a promise before sending it.
//! 3. A node handles a message to itself immediately, before the remaining effects. The message never enters the
//!    network.
//! 4. An armed timer eventually fires, unless the node cancels it or crashes. The node supplies the timer and an
//!    attempt number, and the driver chooses the delay.
//!
//! | effect | survives a crash | visible to |
//! | --- | --- | --- |
//! | `Persist` | yes, applied to the disk by [`Protocol::fold`] | the node only |
//! | `Send` | yes, the message stays in flight | the receiver |
//! | `Close` | yes, and a crash closes all connections | the peer, later, as [`Input::Closed`] |
//! | `SetTimer`, `CancelTimer` | no | the node only |
//! | `Decide` | no | the user and the property checks |
//! | `Explain` | no | the user |

mod anomaly;
mod ballot;
mod block_map;
mod canonical;
mod channel;
mod chunked;
mod client_step;
mod collections;
mod data;
mod effects;
mod extra_settings;
mod interned;
pub mod invariants;
mod label;
mod membership;
mod node_id;
mod observation;
mod persistent_vec;
mod protocol;
mod quorum;
mod relabeling;
mod task;
mod term;
mod transaction;
mod value;
mod variant;
mod vocabulary;

pub use anomaly::{Anomaly, AnsweredRequest};
pub use ballot::Ballot;
pub use block_map::BlockMap;
pub use canonical::{Canonical, Projection};
pub use channel::Channel;
pub(crate) use chunked::ChunkedMap;
pub use client_step::{Access, ClientStep};
pub use collections::{Map, Set};
pub use data::Data;
pub use effects::{Effect, Effects};
pub use extra_settings::{ExtraSettings, Timing};
pub use interned::InternedText;
pub use label::Label;
pub use membership::{Membership, MembershipChange, VoterHistory};
pub use node_id::{MAX_CLIENTS, MAX_NODES, NodeId, Roster};
pub use observation::{ContractError, Observation, SessionObservation, StateFlaw};
pub use persistent_vec::PersistentVec;
pub use protocol::{Dialing, Input, Protocol, PruningContext, TimerPurpose};
pub use quorum::reached_by_majority;
pub use quorum::{Quorums, half, majority};
pub use relabeling::{Relabeling, Renamed};
pub use task::CodeTask;
pub use term::{LogEnd, TermObservation};
pub use transaction::Transaction;
pub use value::{MAX_VALUE_CHARS, Value, ValueError};
pub use variant::Variants;
pub use variant::extra_settings_in;
pub use vocabulary::{ContractRule, Kind, TimerName, Variant};

/// A position in the log. Single-decree protocols use only slot 0.
pub type Slot = u64;

/// An acceptor's vote for a value in a ballot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct Vote {
    /// The ballot in which the vote was cast.
    pub ballot: Ballot,
    /// The value voted for.
    pub value: Value,
}
