//! The local invariants of a Multi-Paxos server.

use super::server::{MultiPaxosRole, Server};
use super::{Config, Leader, StateMachine};
use paxos_engine::node::Slot;
use paxos_engine::node::invariants::first_violated;

impl<S: StateMachine> Server<S> {
    /// Returns the first violated invariant.
    pub(super) fn violated_invariant(&self, config: &Config) -> Option<&'static str> {
        let ballot = self.role.ballot();
        first_violated(&[
            (self.commit >= self.disk.first(), "every slot in the snapshot is applied"),
            (ballot.is_none_or(|ballot| ballot.node == self.id), "a server leads only its own ballots"),
            (ballot.is_none_or(|ballot| self.disk.promised <= Some(ballot)), "the ballot is not below the promise"),
            (ballot.is_none_or(|ballot| ballot.round <= self.highest_round), "the highest round covers the ballot"),
        ])
        .or_else(|| match &self.role {
            MultiPaxosRole::Leader(leader) => self.violated_leader_invariant(leader, config),
            MultiPaxosRole::Follower | MultiPaxosRole::Candidate(_) => None,
        })
    }

    fn violated_leader_invariant(&self, leader: &Leader, config: &Config) -> Option<&'static str> {
        let (first, last) = (leader.open.first().map(|(slot, _)| *slot), leader.open.last().map(|(slot, _)| *slot));
        first_violated(&[
            (self.leader == Some(leader.ballot), "a leader records itself as the leader"),
            (self.commit <= leader.next, "the next slot is not below the commit index"),
            (leader.next <= self.commit + Slot::from(config.window), "proposals stay within the window"),
            (first.is_none_or(|first| first >= self.commit), "no applied slot is open"),
            (last.is_none_or(|last| last < leader.next), "every open slot is below the next slot"),
            (leader.open.len() as Slot == leader.next - self.commit, "the open slots have no gaps"),
        ])
    }
}
