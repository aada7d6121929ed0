//! The follower's side of log replication (section 3.5) and of snapshots (5.1).

use super::{
    Append, Config, Conflict, ElectionReason, Entry, LogReason, Message, Raft, Role, Server, Snapshot, Timer, Write,
};
use paxos_engine::node::{Ballot, Effects, LogEnd, NodeId, Slot, Variant};
use std::sync::Arc;

impl Server {
    fn hear_leader(&mut self, config: &Config, leader: NodeId, round: u32, out: &mut Effects<Raft>) {
        let term = self.disk.term;
        if self.role != Role::Follower(Some(leader)) {
            self.become_follower(Some(leader), out);
            out.explain(ElectionReason::Follows { ballot: Ballot::new(term, leader) }.into());
            if self.disk.voted_for.is_some() && config.makes_mistake(Variant::VoteTwice, out) {
                self.write_term(config, term, None, out);
            }
        }
        out.set_timer(Timer::Election, 1);
        if config.pre_vote || config.check_quorum || config.lease {
            self.loyalty = self.loyalty.max(Some((term, round)));
            out.set_timer(Timer::Grant, 1);
        }
    }

    pub(super) fn on_append(&mut self, config: &Config, from: NodeId, append: Append, out: &mut Effects<Raft>) {
        let Append { term, after, entries, commit, round } = append;
        self.hear_leader(config, from, round, out);
        if let Some(conflict) = self.conflict_with(after) {
            out.explain(LogReason::Rejects { after, conflict }.into());
            return out.send(from, Message::Rejected { term, slot: after.length, conflict, round });
        }
        let (length, is_heartbeat) = (after.length + entries.len() as Slot, entries.is_empty());
        self.store(config, Ballot::new(term, from), after.length, entries, out);
        out.send(from, Message::Appended { term, length, round, is_heartbeat });
        // Entries beyond this append may still differ from the leader's.
        self.apply_up_to(config, commit.min(length), out);
    }

    /// The consistency check. A prefix inside the snapshot passes, because every leader has the committed entries.
    fn conflict_with(&self, after: LogEnd) -> Option<Conflict> {
        if after.length > self.disk.length() {
            return Some(Conflict { term: None, slot: self.disk.length() });
        }
        let own = self.disk.prefix(after.length).filter(|own| *own != after)?;
        Some(Conflict { term: Some(own.term), slot: self.disk.slots_of(own.term).start })
    }

    /// Writes the entries that the log lacks. Only a conflict deletes entries: a delayed append must not remove newer
    /// entries that the leader has already counted.
    fn store(
        &mut self,
        config: &Config,
        leader: Ballot,
        first: Slot,
        mut entries: Vec<Entry>,
        out: &mut Effects<Raft>,
    ) {
        let known = self.disk.known_entries(first, &entries);
        entries.drain(..known);
        let (slot, count) = (first + known as Slot, entries.len());
        let deleted = self.disk.length() - slot;
        let after = self
            .disk
            .prefix(slot)
            .filter(|_| count > 0 || (deleted > 0 && config.makes_mistake(Variant::TruncateAlways, out)));
        let Some(after) = after else { return out.explain(LogReason::HasEntries.into()) };
        self.write_log(config, Write::Entries { leader, after, entries, truncates: deleted > 0 }, out);
        if deleted > 0 {
            out.explain(LogReason::Truncates { slot, count: deleted }.into());
        }
        if count > 0 {
            out.explain(LogReason::Stores { leader: leader.node, slot, count }.into());
        }
    }

    pub(super) fn on_install(
        &mut self,
        config: &Config,
        from: NodeId,
        snapshot: Arc<Snapshot>,
        round: u32,
        out: &mut Effects<Raft>,
    ) {
        self.hear_leader(config, from, round, out);
        let length = snapshot.end.length;
        if length > self.commit {
            (self.commit, self.applied) = (length, snapshot.applied.clone());
            self.write_log(config, Write::Snapshot(snapshot), out);
            out.explain(LogReason::InstalledSnapshot { length, state: self.applied.digest() }.into());
        } else {
            out.explain(LogReason::HasEntries.into());
        }
        out.send(from, Message::Appended { term: self.disk.term, length, round, is_heartbeat: false });
    }
}
