//! The reasons of all protocols in one type.

use paxos_protocols::{multipaxos, raft, script, synod, zab};

/// A protocol's explanation of a node's action.
#[derive(Clone, PartialEq, Debug)]
pub enum ReasonView {
    Synod(synod::Reason),
    MultiPaxos(multipaxos::Reason),
    /// A reason from Zab, or from ZooKeeper, which runs on Zab.
    Zab(zab::Reason),
    Raft(raft::Reason),
    Script(script::Reason),
}
