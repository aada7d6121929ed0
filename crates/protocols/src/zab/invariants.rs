//! The local invariants of a Zab server.

use super::follower::{FollowerPhase, Following};
use super::leader::{LeaderPhase, Leading};
use super::server::{Server, ZabRole};
use super::service::Service;
use super::{Config, Zxid};
use paxos_engine::node::invariants::first_violated;

impl<S: Service> Server<S> {
    /// Returns the first violated invariant.
    pub(super) fn violated_invariant(&self, config: &Config) -> Option<&'static str> {
        let (disk, count) = (&self.disk, self.disk.count());
        let before_last = if count > 1 { disk.last_of(count - 1) } else { Zxid::ZERO };
        first_violated(&[
            (self.delivered >= disk.snapshot().count, "every transaction in the snapshot is delivered"),
            (self.delivered <= count, "every delivered transaction is in the history"),
            (disk.current_epoch <= disk.accepted_epoch, "the current epoch is at most the accepted epoch"),
            (disk.last().epoch <= disk.accepted_epoch, "no transaction is above the accepted epoch"),
            (count == disk.snapshot().count || before_last < disk.last(), "the history is in zxid order"),
        ])
        .or_else(|| match &self.role {
            ZabRole::Looking(_) => None,
            ZabRole::Following(following) => self.violated_follower_invariant(following),
            ZabRole::Leading(leading) => self.violated_leader_invariant(leading, config),
        })
    }

    fn violated_follower_invariant(&self, following: &Following) -> Option<&'static str> {
        let (disk, epoch) = (&self.disk, following.epoch.unwrap_or_default());
        let committed = following.committed.min(disk.last());
        first_violated(&[
            (following.leader != self.id, "a follower does not follow itself"),
            (epoch <= disk.accepted_epoch, "a follower has accepted its leader's epoch"),
            (
                following.stage < FollowerPhase::Synchronized || epoch == disk.current_epoch,
                "a synchronized follower's current epoch is its leader's",
            ),
            (
                following.stage < FollowerPhase::UpToDate || committed <= self.committed(),
                "an up-to-date follower has delivered every commit",
            ),
        ])
    }

    fn violated_leader_invariant(&self, leading: &Leading, config: &Config) -> Option<&'static str> {
        let (disk, epoch, need) = (&self.disk, leading.epoch, usize::from(config.quorum()));
        let outstanding = &leading.outstanding;
        let is_primary = leading.stage == LeaderPhase::Broadcast;
        let all = self.delivered + outstanding.len() as u64;
        let last = outstanding.last().map(|last| last.txn.zxid);
        first_violated(&[
            (!leading.learners.contains_key(&self.id), "a leader is not its own learner"),
            (epoch.is_none_or(|epoch| epoch == disk.accepted_epoch), "a leader has accepted its own epoch"),
            (
                leading.stage == LeaderPhase::Discovery || epoch == Some(disk.current_epoch),
                "after discovery, the leader's epoch is its current epoch",
            ),
            (!is_primary || leading.history_acks.len() >= need, "a quorum has the history of a primary"),
            (!is_primary || all == disk.count(), "every transaction is outstanding or delivered"),
            (is_primary || outstanding.is_empty(), "only a primary broadcasts"),
            (last.is_none_or(|last| last == disk.last()), "the last proposal ends the leader's log"),
            (
                outstanding.first().is_none_or(|first| first.acks.len() < need),
                "the oldest outstanding proposal lacks a quorum",
            ),
        ])
    }
}
