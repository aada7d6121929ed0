//! Reconfiguration: commands in the log add and remove voters.
//!
//! A membership change takes effect after a fixed number of slots, called alpha (Paxos Made Simple, section 3). A
//! leader therefore proposes at most alpha slots beyond its commit index. It needs promises from a quorum of each
//! slot's voters, and asks new voters when it reaches their slots.
//!
//! A lagging server catches up from a snapshot, even if it is a candidate or leader. Old slots are not proposed again,
//! because their voters may be gone.
//!
//! A removed leader may be the only server that knows the current voters. A non-voter that hears from no leader
//! therefore asks all other servers for their state.

use super::server::{MultiPaxosRole, Server};
use super::{Config, LogEntry, LogSnapshot, Message, MultiPaxos, Reason, SlotVote, StateMachine, Timer};
use paxos_engine::node::{
    Ballot, Effects, Membership, MembershipChange, NodeId, Set, Slot, Variant, VoterHistory, majority,
};
use std::sync::Arc;

impl Config {
    /// Returns the reconfiguration settings, or `None` if the voters are fixed.
    pub fn membership(&self) -> Option<Membership> {
        self.alpha.map(|alpha| Membership { alpha, first: self.members, servers: self.servers })
    }
}

impl<S: StateMachine> Server<S> {
    /// Returns the voters as determined by the applied slots.
    pub fn voters(&self) -> &VoterHistory {
        &self.voters
    }

    /// Returns the voters of `slot` as known to this server. Empty without reconfiguration.
    pub fn voters_of(&self, slot: Slot) -> &[NodeId] {
        self.voters.of(slot)
    }

    pub(super) fn votes_in(&self, slot: Slot, id: NodeId) -> bool {
        self.voters.is_empty() || self.voters.of(slot).contains(&id)
    }

    /// Returns the first slot whose voters are not determined yet.
    fn known_voters_end(&self, config: &Config) -> Slot {
        self.commit.saturating_add(config.alpha.map_or(Slot::MAX, Slot::from))
    }

    /// Updates the voters if `entry` is a membership change, or refuses it if it changes nothing.
    pub(super) fn change_voters(
        &mut self,
        config: &Config,
        slot: Slot,
        entry: &LogEntry,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let (Some(membership), LogEntry::Command(command)) = (config.membership(), entry) else { return };
        let change = MembershipChange::of(&command.operation);
        if change.is_some_and(|change| self.voters.change(slot, membership, change)) {
            let from = slot + Slot::from(membership.alpha);
            out.explain(Reason::VotersChange { from, voters: self.voters.of(from).to_vec() });
        } else if MembershipChange::is_requested_by(&command.operation) {
            self.applied.refuse(command);
            if let Some(change) = change {
                out.explain(Reason::VotersStay { change });
            }
        }
    }

    pub(super) fn snapshot_now(&self) -> LogSnapshot<S> {
        LogSnapshot { up_to: self.commit, applied: self.applied.clone(), voters: self.voters.clone() }
    }

    /// Sends the current state to a lagging server. Any server may do this, because its applied entries were all chosen
    /// in ballots no higher than its promise.
    pub(super) fn send_state(&self, to: NodeId, ballot: Ballot, from: Slot, out: &mut Effects<MultiPaxos<S>>) {
        let ballot = self.disk.promised.map_or(ballot, |promised| promised.max(ballot));
        out.explain(Reason::SendsState { to, from });
        out.send(to, Message::Install { ballot, snapshot: Arc::new(self.snapshot_now()) });
    }

    /// Returns the snapshot to attach to a promise, if one is needed. `first` is the first slot that the candidate
    /// asked about.
    ///
    /// A snapshot is needed if the log starts after that slot. With reconfiguration, every lagging candidate receives
    /// the current state, because its list of voters may be outdated.
    pub(super) fn snapshot_for_promise(&self, config: &Config, first: Slot) -> Option<Arc<LogSnapshot<S>>> {
        if config.alpha.is_some() && first < self.commit {
            return Some(Arc::new(self.snapshot_now()));
        }
        (first < self.disk.first()).then(|| Arc::clone(self.disk.snapshot()))
    }

    /// Sends the current state to a leader whose heartbeat shows that it lags behind. Such a leader could be waiting
    /// for votes from removed servers.
    ///
    /// Sends nothing if the slot at the heartbeat's commit index holds a vote in the leader's ballot, which means that
    /// the heartbeat was only delayed. The voters are unchanged since that slot, because a change would have replaced
    /// the vote with a snapshot.
    pub(super) fn update_lagging_leader(
        &self,
        config: &Config,
        leader: NodeId,
        ballot: Ballot,
        commit: Slot,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let is_late = || self.disk.vote(commit).is_some_and(|vote| vote.ballot == ballot);
        if config.alpha.is_some() && commit < self.commit && !is_late() {
            self.send_state(leader, ballot, commit, out);
        }
    }

    /// Asks all other servers for newer state. A non-voter does this when it hears from no leader. It may have become a
    /// voter without knowing, and it cannot count on the removed voters to start a ballot.
    pub(super) fn fetch_from_all(&self, config: &Config, out: &mut Effects<MultiPaxos<S>>) {
        out.explain(Reason::AsksAround { from: self.commit });
        let ballot = self.disk.promised.unwrap_or(Ballot::new(0, self.id));
        let message = Message::Fetch { ballot, from: self.commit };
        NodeId::all(config.servers).filter(|id| *id != self.id).for_each(|to| out.send(to, message.clone()));
    }

    /// Fetches from a server whose own fetch shows that it is further ahead. That server may be a non-voter waiting for
    /// this one to lead.
    pub(super) fn fetch_from(&self, of: NodeId, slot: Slot, out: &mut Effects<MultiPaxos<S>>) {
        out.explain(Reason::AsksBack { of, slot });
        let ballot = self.disk.promised.unwrap_or(Ballot::new(0, self.id));
        out.send(of, Message::Fetch { ballot, from: self.commit });
    }

    /// Checks `promises` against each set of voters for the upcoming slots. For the first set that lacks a quorum,
    /// returns the number of promises received and the number needed.
    pub fn lacking(&self, config: &Config, promises: &Set<NodeId>) -> Option<(u8, u8)> {
        if self.voters.is_empty() {
            let (have, need) = (promises.len() as u8, config.quorums.phase1);
            return (have < need).then_some((have, need));
        }
        self.voters
            .within(self.commit, self.known_voters_end(config))
            .find_map(|voters| quorum_shortfall(voters, promises))
    }

    /// Sends a prepare to the known voters of all upcoming slots. With reconfiguration, skips voters that have already
    /// promised.
    pub(super) fn send_prepares(
        &self,
        config: &Config,
        ballot: Ballot,
        promised: &Set<NodeId>,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let message = Message::Prepare { ballot, from: self.commit };
        if self.voters.is_empty() {
            return out.broadcast(self.id, config.servers, &message);
        }
        let is_asked = |id: &NodeId| {
            self.voters.within(self.commit, self.known_voters_end(config)).any(|voters| voters.contains(id))
        };
        let others = NodeId::all(config.servers).filter(|id| *id != self.id && is_asked(id));
        let missing = [self.id].into_iter().chain(others).filter(|id| !promised.contains(id));
        missing.for_each(|to| out.send(to, message.clone()));
    }

    /// Sends `message` to the voters of `slot`, starting with this server if it is one.
    pub(super) fn send_to_voters(
        &self,
        config: &Config,
        slot: Slot,
        message: &Message<S>,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        if self.voters.is_empty() {
            return out.broadcast(self.id, config.servers, message);
        }
        let voters = self.voters.of(slot);
        let others = voters.iter().filter(|voter| **voter != self.id);
        voters.iter().filter(|voter| **voter == self.id).chain(others).for_each(|to| out.send(*to, message.clone()));
    }

    /// Returns whether the leader has an entry to propose and may use its next slot.
    ///
    /// The slot must be within the window, and its voters must be determined. They must include the leader, and a
    /// quorum of them must have promised.
    pub(super) fn may_propose(&self, config: &Config, out: &mut Effects<MultiPaxos<S>>) -> bool {
        let MultiPaxosRole::Leader(leader) = &self.role else { return false };
        let (next, has_work) = (leader.next, leader.next < leader.reported_end || !leader.waiting.is_empty());
        if next >= self.commit + Slot::from(config.window) || !has_work {
            return false;
        }
        if self.voters.is_empty() {
            return true;
        }
        let settled = next < self.known_voters_end(config);
        let promised =
            quorum_shortfall(self.voters.of(next), &leader.promises).is_none() && self.votes_in(next, self.id);
        if promised && !settled && config.variants.has(Variant::WideWindow) {
            out.explain(Reason::Mistake(Variant::WideWindow));
            return true;
        }
        promised && settled
    }

    fn resign(&mut self, out: &mut Effects<MultiPaxos<S>>) {
        out.cancel_timer(Timer::Heartbeat);
        (self.role, self.leader) = (MultiPaxosRole::Follower, None);
        out.set_timer(Timer::Election, 1);
    }

    /// Requests the missing promises if too few of the next slot's voters have promised. A leader that is not among
    /// those voters resigns once its open proposals are applied.
    pub(super) fn ask_new_voters(&mut self, config: &Config, out: &mut Effects<MultiPaxos<S>>) {
        let MultiPaxosRole::Leader(leader) = &self.role else { return };
        let (ballot, next) = (leader.ballot, leader.next);
        if self.voters.is_empty() || next >= self.known_voters_end(config) {
            return;
        }
        if !self.votes_in(next, self.id) {
            if leader.open.is_empty() {
                out.explain(Reason::IsNoMember { slot: next });
                self.resign(out);
            }
            return;
        }
        let voters = self.voters.of(next);
        if quorum_shortfall(voters, &leader.promises).is_some() {
            out.explain(Reason::AsksNewVoters { ballot, slot: next });
            let message = Message::Prepare { ballot, from: self.commit };
            let missing = voters.iter().filter(|voter| !leader.promises.contains(voter));
            missing.for_each(|to| out.send(*to, message.clone()));
        }
    }

    /// Handles a promise that arrives after this server became the leader. The reported votes constrain what the leader
    /// may propose from its next slot on.
    pub(super) fn on_late_promise(
        &mut self,
        config: &Config,
        from: NodeId,
        votes: Vec<(Slot, SlotVote)>,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return };
        if !leader.promises.insert(from) {
            return out.explain(Reason::Stale { from });
        }
        for (slot, vote) in votes.into_iter().filter(|(slot, _)| *slot >= leader.next) {
            if leader.reported.get(&slot).is_none_or(|other| other.ballot < vote.ballot) {
                leader.reported.insert(slot, vote);
            }
            leader.reported_end = leader.reported_end.max(slot + 1);
        }
        out.explain(Reason::PromisedLater { from });
        self.resume_after_snapshot(config, out);
    }
}

/// Returns the number of promises received and the number needed, if fewer than a majority of `voters` have promised.
fn quorum_shortfall(voters: &[NodeId], promises: &Set<NodeId>) -> Option<(u8, u8)> {
    let have = voters.iter().filter(|voter| promises.contains(voter)).count() as u8;
    let need = majority(voters.len() as u8);
    (have < need).then_some((have, need))
}
