//! Phase 3, broadcast: an ordered two-phase commit without aborts.
//!
//! A transaction commits once a quorum has persisted it and all earlier transactions have committed (Zab, section IV,
//! phase 3).

use super::leader::{LearnerProgress, OutstandingProposal};
use super::server::{Server, ZabRole};
use super::service::Service;
use super::{Config, FollowerPhase, Message, Reason, Zab, ZabTxn, Zxid};
use crate::log::ClientCommand;
use paxos_engine::node::{Effects, NodeId, Set, Variant};

/// The maximum number of uncommitted proposals.
pub const MAX_OUTSTANDING: usize = 1_000;

impl<S: Service> Server<S> {
    /// Returns the zxid for the next proposal, if this server leads an epoch.
    pub(crate) fn next_zxid(&self) -> Option<Zxid> {
        let ZabRole::Leading(leading) = &self.role else { return None };
        Some(Zxid::new(leading.epoch?, leading.counter.saturating_add(1)))
    }

    /// Returns the zxid of the last uncommitted proposal.
    pub(crate) fn last_outstanding(&self) -> Option<Zxid> {
        let ZabRole::Leading(leading) = &self.role else { return None };
        leading.outstanding.last().map(|last| last.txn.zxid)
    }

    /// Proposes a transaction to every follower that has been sent the history.
    ///
    /// The leader writes its own log in parallel, so after a crash a follower may have a transaction that the leader
    /// lacks.
    pub(crate) fn propose(&mut self, config: &Config, command: ClientCommand, out: &mut Effects<Zab<S>>) {
        let delivered = self.delivered;
        let ZabRole::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch else { return };
        leading.counter = leading.counter.saturating_add(1);
        let txn = ZabTxn { zxid: Zxid::new(epoch, leading.counter), command };
        out.explain(Reason::Proposes { txn: txn.clone(), delivered });
        let mut acks = Set::default();
        if !config.late_disks {
            acks.insert(self.id);
        }
        leading.outstanding.push(OutstandingProposal { txn: txn.clone(), acks });
        let mut followers = Vec::new();
        for (id, learner) in leading.learners.iter().filter(|(id, _)| config.is_voter(**id)) {
            let forgets = *learner == LearnerProgress::Syncing && config.variants.has(Variant::ForgetLateJoiner);
            if forgets {
                out.explain(Reason::Mistake(Variant::ForgetLateJoiner));
            } else if learner.is_in_sync_or_later() {
                followers.push(*id);
            }
        }
        followers.into_iter().for_each(|follower| out.send(follower, Message::Proposal { txn: txn.clone() }));
        self.log(config, txn, out);
        self.commit_in_order(config, out);
    }

    /// Handles an ACK of a proposal. An ACK whose zxid has counter 0 acknowledges NEWLEADER.
    pub(super) fn on_ack(&mut self, config: &Config, from: NodeId, zxid: Zxid, out: &mut Effects<Zab<S>>) {
        self.mark_alive(from);
        let need = config.quorum();
        let ZabRole::Leading(leading) = &mut self.role else { return out.explain(Reason::Stale { from }) };
        if leading.epoch == Some(zxid.epoch) && zxid.counter == 0 {
            return self.on_new_leader_ack(config, from, out);
        }
        let known = leading.learners.get(&from).is_some_and(|learner| learner.is_in_sync_or_later());
        let known = known && config.is_voter(from);
        let Some(outstanding) =
            leading.outstanding.iter_mut().find(|outstanding| known && outstanding.txn.zxid == zxid)
        else {
            let is_committed = known && leading.epoch == Some(zxid.epoch);
            return out.explain(if is_committed {
                Reason::AckNotNeeded { from, zxid }
            } else {
                Reason::Stale { from }
            });
        };
        outstanding.acks.insert(from);
        let have = outstanding.acks.len() as u8;
        out.explain(Reason::AckCounted { from, zxid, have, need });
        let first = leading.outstanding[0].txn.zxid;
        if have >= need && zxid != first {
            out.explain(Reason::WaitsForOrder { zxid, first });
        }
        self.commit_in_order(config, out);
    }

    /// Commits proposals in zxid order, up to the first one that lacks a quorum.
    pub(super) fn commit_in_order(&mut self, config: &Config, out: &mut Effects<Zab<S>>) {
        while let ZabRole::Leading(leading) = &mut self.role
            && let Some(first) = leading.outstanding.first()
        {
            if first.acks.len() < usize::from(config.quorum()) {
                if !config.variants.has(Variant::CommitWithoutQuorum) {
                    return;
                }
                out.explain(Reason::Mistake(Variant::CommitWithoutQuorum));
            }
            let OutstandingProposal { txn, acks } = leading.outstanding.remove(0);
            let by = acks.iter().copied().collect();
            out.explain(Reason::Commits { zxid: txn.zxid, by });
            for (id, _) in leading.learners.iter().filter(|(_, learner)| learner.is_in_sync_or_later()) {
                out.send(
                    *id,
                    match config.is_voter(*id) {
                        true => Message::Commit { zxid: txn.zxid },
                        false => Message::Inform { txn: txn.clone() },
                    },
                );
            }
            self.deliver_up_to(config, txn.zxid, out);
        }
    }

    // ----- the learner's side

    /// Logs and acknowledges a PROPOSAL. A duplicate is acknowledged again.
    pub(super) fn on_proposal(
        &mut self,
        config: &Config,
        (from, epoch): (NodeId, Option<u32>),
        txn: ZabTxn,
        out: &mut Effects<Zab<S>>,
    ) {
        let zxid = txn.zxid;
        if epoch.is_some_and(|epoch| epoch != zxid.epoch) {
            return out.explain(Reason::NotOfEpoch { from, zxid, epoch, hangs_up: false });
        }
        if zxid <= self.disk.last() {
            out.explain(Reason::Duplicate { zxid });
            // Acknowledge only if the transaction is on disk. A pending write is acknowledged when it completes.
            if self.disk.has(zxid) && !self.journal.has(zxid) {
                out.send(from, Message::Ack { zxid });
            }
            return;
        }
        out.explain(Reason::Logs { txn: txn.clone() });
        if config.variants.has(Variant::AckUnwritten) {
            out.explain(Reason::Mistake(Variant::AckUnwritten));
            out.send(from, Message::Ack { zxid });
            self.log(config, txn, out);
        } else if self.log(config, txn, out) {
            out.send(from, Message::Ack { zxid });
        }
    }

    /// Records a commit. Delivery waits until the learner is up to date.
    pub(super) fn on_commit(&mut self, config: &Config, zxid: Zxid, out: &mut Effects<Zab<S>>) {
        let ZabRole::Following(following) = &mut self.role else { return };
        following.committed = following.committed.max(zxid);
        match following.stage {
            FollowerPhase::UpToDate => self.deliver_up_to(config, zxid, out),
            _ => out.explain(Reason::NotesCommit { zxid }),
        }
    }

    /// Handles INFORM at an observer by logging and committing the transaction.
    pub(super) fn on_inform(&mut self, config: &Config, txn: ZabTxn, out: &mut Effects<Zab<S>>) {
        let zxid = txn.zxid;
        self.log_without_ack(config, txn, |txn| Reason::TakesInformed { txn }, out);
        self.on_commit(config, zxid, out);
    }
}
