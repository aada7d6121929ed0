//! The candidate and leader roles: running phase 1, proposing entries, and answering clients.

use super::lease::Lease;
use super::server::{MultiPaxosRole, Server};
use super::{ClientCommand, Config, LogEntry, LogSnapshot, Message, MultiPaxos, Reason, SlotVote, StateMachine, Timer};
use paxos_engine::node::{Ballot, Canonical, Effects, Map, NodeId, Projection, Renamed, Set, Slot, Variant, majority};
use std::sync::Arc;

/// The maximum number of commands waiting for a slot.
pub const MAX_WAITING: usize = 1_000;

/// The maximum number of slots resent to a lagging server per fetch.
pub(super) const CATCH_UP_SLOTS: Slot = 32;

/// The state of a server in phase 1.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Candidate {
    pub ballot: Ballot,
    pub promises: Set<NodeId>,
    /// The highest reported vote in each slot.
    pub reported: Map<Slot, SlotVote>,
}

/// The state of a server in phase 2.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Leader {
    pub ballot: Ballot,
    /// The next slot to propose in.
    pub next: Slot,
    /// The highest reported vote in each slot. In slot `next` and later, the leader must propose the reported entries.
    pub reported: Map<Slot, SlotVote>,
    /// One past the last slot with a reported vote.
    pub reported_end: Slot,
    /// The proposals that are not applied yet.
    pub open: Map<Slot, OpenSlot>,
    /// The commands waiting for a slot, oldest first.
    pub waiting: Vec<ClientCommand>,
    #[canonical(skip_if = Lease::is_unused)]
    pub lease: Lease,
    /// The servers that have promised. Kept only with reconfiguration, because later slots may have other voters.
    #[canonical(skip_if = Set::is_empty)]
    pub promises: Set<NodeId>,
}

/// A proposal that is not applied yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct OpenSlot {
    pub entry: LogEntry,
    /// The servers that have voted for the entry.
    pub voters: Set<NodeId>,
    /// Whether the slot was open at the last heartbeat. If so, the next heartbeat requests the missing votes again.
    pub overdue: bool,
    /// The servers entitled to vote in the slot, as known at the time of the proposal. Empty without reconfiguration.
    #[canonical(with = Projection::unprefixed)]
    pub electorate: Vec<NodeId>,
}

impl<S: StateMachine> Server<S> {
    /// Phase 1a: starts a ballot after an election timeout. The ballot covers all slots from the commit index on.
    ///
    /// This is safe at any time because the ballot is unused and a prepare proposes nothing.
    pub(super) fn start_ballot(&mut self, config: &Config, out: &mut Effects<MultiPaxos<S>>) {
        if matches!(self.role, MultiPaxosRole::Leader(_)) {
            return;
        }
        if !self.votes_in(self.commit, self.id) {
            out.explain(Reason::IsNoMember { slot: self.commit });
            self.fetch_from_all(config, out);
            return out.set_timer(Timer::Election, self.attempts.max(1));
        }
        if self.lease_blocks(self.id) {
            out.explain(Reason::WaitsForGrant);
            return out.set_timer(Timer::Election, self.attempts.max(1));
        }
        let above = self.highest_round.max(self.disk.promised.map_or(0, |promised| promised.round));
        let ballot = Ballot::new(above.saturating_add(1), self.id);
        self.highest_round = ballot.round;
        out.explain(Reason::Began { ballot, from: self.commit, missed: self.leader, again: self.attempts > 0 });
        self.attempts = self.attempts.saturating_add(1);
        self.leader = None;
        self.role = MultiPaxosRole::Candidate(Candidate { ballot, promises: Set::default(), reported: Map::new_vec() });
        out.set_timer(Timer::Election, self.attempts);
        self.send_prepares(config, ballot, &Set::default(), out);
    }

    /// Counts a promise, and becomes the leader once a quorum has promised.
    pub(super) fn on_promise(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        snapshot: Option<Arc<LogSnapshot<S>>>,
        votes: Vec<(Slot, SlotVote)>,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let leads = matches!(self.role, MultiPaxosRole::Leader(_));
        if self.role.ballot() != Some(ballot) {
            return out.explain(Reason::Stale { from });
        }
        if leads && config.alpha.is_none() {
            return out.explain(Reason::NotNeeded { from });
        }
        let learned = snapshot.is_some_and(|snapshot| self.install(config, &snapshot, out));
        if learned && leads {
            self.resume_after_snapshot(config, out);
        }
        if leads {
            return self.on_late_promise(config, from, votes, out);
        }
        let MultiPaxosRole::Candidate(candidate) = &mut self.role else { return };
        let is_new = candidate.promises.insert(from);
        for (slot, vote) in votes {
            let highest = candidate.reported.get(&slot).is_none_or(|other| other.ballot < vote.ballot);
            if highest {
                candidate.reported.insert(slot, vote);
            }
        }
        let (promises, mut reported) = (candidate.promises.clone(), candidate.reported.clone());
        if let Some((have, need)) = self.lacking(config, &promises) {
            out.explain(match is_new {
                true => Reason::PromiseCounted { from, have, need },
                false => Reason::Stale { from },
            });
            if learned && config.alpha.is_some() {
                out.explain(Reason::AsksNewVoters { ballot, slot: self.commit });
                self.send_prepares(config, ballot, &promises, out);
            }
            return;
        }
        if config.variants.has(Variant::IgnorePromises) && !reported.is_empty() {
            out.explain(Reason::Mistake(Variant::IgnorePromises));
            reported = Map::new_vec();
        }
        self.become_leader(config, ballot, promises, reported, out);
    }

    /// Becomes the leader, proposes the reported entries again, and fills the gaps between them with no-ops (Paxos Made
    /// Simple, section 3).
    fn become_leader(
        &mut self,
        config: &Config,
        ballot: Ballot,
        promises: Set<NodeId>,
        reported: Map<Slot, SlotVote>,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let end = reported.last().map_or(0, |(slot, _)| slot + 1).max(self.commit);
        let promised_by = promises.iter().copied().collect();
        out.explain(Reason::Leads { ballot, promised_by, open: (self.commit, end) });
        self.leader = Some(ballot);
        self.attempts = 0;
        self.role = MultiPaxosRole::Leader(Leader {
            ballot,
            next: self.commit,
            reported,
            reported_end: end,
            open: Map::new_vec(),
            waiting: Vec::new(),
            lease: Lease::default(),
            promises: if config.alpha.is_some() { promises } else { Set::default() },
        });
        out.cancel_timer(Timer::Election);
        self.send_heartbeats(config, false, out);
        self.fill_window(config, out);
    }

    /// Sends heartbeats, and resends accepts that have been unanswered since the previous heartbeat.
    ///
    /// Heartbeats hold off elections even if no reply reaches the leader. Paxos leaves leader election open (Paxos Made
    /// Simple, section 2.4), and this implementation detects a failed leader only by its silence. A Zab leader, by
    /// contrast, must hear from a quorum.
    pub(super) fn send_heartbeats(&mut self, config: &Config, is_quorum_heard: bool, out: &mut Effects<MultiPaxos<S>>) {
        let lease = self.ask_for_lease(config, is_quorum_heard, out);
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return };
        let (ballot, commit) = (leader.ballot, self.commit);
        out.set_timer(Timer::Heartbeat, 1);
        let mut missing = None;
        for to in NodeId::all(config.servers).filter(|to| *to != self.id) {
            out.send(to, Message::Heartbeat { ballot, commit, lease });
            for (slot, open) in leader.open.iter().filter(|(_, open)| open.overdue && open.awaits_vote_from(to)) {
                out.send(to, Message::Accept { ballot, slot: *slot, entry: open.entry.clone(), commit });
                missing = Some(missing.map_or(*slot, |first: Slot| first.min(*slot)));
            }
        }
        if let Some(slot) = missing {
            out.explain(Reason::AsksAgain { slot });
        }
        leader.open.iter_mut().for_each(|(_, open)| open.overdue = true);
        self.ask_new_voters(config, out);
    }

    /// Phase 2a: proposes in as many slots as the window allows. Slots left by earlier ballots come first.
    pub(super) fn fill_window(&mut self, config: &Config, out: &mut Effects<MultiPaxos<S>>) {
        let commit = self.commit;
        while self.may_propose(config, out)
            && let MultiPaxosRole::Leader(leader) = &mut self.role
        {
            let slot = leader.next;
            let entry = if slot < leader.reported_end {
                match leader.reported.remove(&slot) {
                    Some(vote) => {
                        out.explain(Reason::ProposesReported { slot, vote: vote.clone() });
                        vote.entry
                    }
                    None if config.variants.has(Variant::SkipGap) => {
                        out.explain(Reason::Mistake(Variant::SkipGap));
                        leader.next += 1;
                        continue;
                    }
                    None => {
                        out.explain(Reason::FillsGap { slot });
                        LogEntry::NoOp
                    }
                }
            } else if leader.waiting.is_empty() {
                return;
            } else {
                let command = leader.waiting.remove(0);
                out.explain(Reason::Proposes { slot, command: command.clone() });
                LogEntry::Command(command)
            };
            leader.next += 1;
            let electorate = self.voters.of(slot).to_vec();
            let message = Message::Accept { ballot: leader.ballot, slot, entry: entry.clone(), commit };
            leader.open.insert(slot, OpenSlot { entry, voters: Set::default(), overdue: false, electorate });
            self.send_to_voters(config, slot, &message, out);
        }
    }

    /// Counts a vote, then applies any entries that have become ready.
    pub(super) fn on_accepted(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        slot: Slot,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let commit = self.commit;
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return out.explain(Reason::Stale { from }) };
        let mistaken = leader.ballot != ballot && config.variants.has(Variant::VotesAcrossBallots);
        let Some(open) = leader.open.get_mut(&slot).filter(|_| leader.ballot == ballot || mistaken) else {
            let is_chosen = leader.ballot == ballot && slot < commit;
            return out.explain(if is_chosen { Reason::VoteNotNeeded { from, slot } } else { Reason::Stale { from } });
        };
        if !open.awaits_vote_from(from) {
            return out.explain(Reason::Stale { from });
        }
        open.voters.insert(from);
        let need = open.quorum_size(config);
        if mistaken {
            out.explain(Reason::Mistake(Variant::VotesAcrossBallots));
        }
        match open.voters.len() as u8 {
            have if have < need => return out.explain(Reason::VoteCounted { from, slot, have, need }),
            have if have == need => {
                out.explain(Reason::Chosen { slot, entry: open.entry.clone(), waits: slot > commit });
                if leader.lease.has_failed() {
                    self.send_heartbeats(config, true, out);
                }
            }
            _ => out.explain(Reason::VoteNotNeeded { from, slot }),
        }
        self.advance(config, out);
    }

    /// Applies chosen entries in slot order, then refills the window.
    fn advance(&mut self, config: &Config, out: &mut Effects<MultiPaxos<S>>) {
        while let MultiPaxosRole::Leader(leader) = &mut self.role {
            match leader.open.get(&self.commit) {
                Some(open) if open.voters.len() >= usize::from(open.quorum_size(config)) => {
                    let entry = open.entry.clone();
                    leader.open.remove(&self.commit);
                    self.learn(config, entry, out);
                }
                // The mistake left this slot empty and went on to later slots.
                None if self.commit < leader.next && config.variants.has(Variant::SkipGap) => self.skip_slot(out),
                _ => break,
            }
        }
        self.fill_window(config, out);
    }

    /// Handles a lagging server's request for the entries chosen in slot `first` and later.
    ///
    /// The leader proposes them again in its own ballot, as P2c of Paxos Made Simple allows. It sends a snapshot
    /// instead if the log no longer has them, or if reconfiguration is enabled.
    pub(super) fn on_fetch(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        first: Slot,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        if config.alpha.is_some() && first > self.commit {
            return self.fetch_from(from, first, out);
        }
        if first >= self.commit {
            return out.explain(Reason::KnowsNoMore { from });
        }
        if config.alpha.is_some() {
            return self.send_state(from, ballot, first, out);
        }
        if !matches!(&self.role, MultiPaxosRole::Leader(leader) if leader.ballot == ballot) {
            return out.explain(Reason::Stale { from });
        }
        if first < self.disk.first() {
            return self.send_snapshot(from, ballot, first, out);
        }
        out.explain(Reason::CatchesUp { to: from, from: first, snapshot: false });
        for slot in first..self.commit.min(first.saturating_add(CATCH_UP_SLOTS)) {
            let Some(vote) = self.disk.vote(slot) else {
                match config.variants.has(Variant::SkipGap) {
                    true => continue,
                    false => return,
                }
            };
            let entry = vote.entry.clone();
            out.send(from, Message::Accept { ballot, slot, entry, commit: self.commit });
        }
    }

    /// Drops the proposals that an installed snapshot covers, then continues applying and proposing.
    pub(super) fn resume_after_snapshot(&mut self, config: &Config, out: &mut Effects<MultiPaxos<S>>) {
        let commit = self.commit;
        if let MultiPaxosRole::Leader(leader) = &mut self.role {
            let open = leader.open.iter().filter(|(slot, _)| **slot >= commit);
            leader.open = open.map(|(slot, open)| (*slot, open.clone())).collect();
            leader.next = leader.next.max(commit);
        }
        self.advance(config, out);
    }

    /// Steps down if an acceptor has refused the current ballot.
    pub(super) fn on_refuse(&mut self, from: NodeId, ballot: Ballot, higher: Ballot, out: &mut Effects<MultiPaxos<S>>) {
        self.highest_round = self.highest_round.max(higher.round);
        if self.role.ballot() != Some(ballot) {
            return out.explain(Reason::Stale { from });
        }
        self.step_down(higher, out);
        self.leader = None;
        out.set_timer(Timer::Election, self.attempts.max(1));
    }

    /// Handles a client's command, which another server may have forwarded.
    pub(super) fn on_request(
        &mut self,
        config: &Config,
        command: ClientCommand,
        forwarded: bool,
        out: &mut Effects<MultiPaxos<S>>,
    ) {
        let forward_to = self.leader.filter(|ballot| ballot.node != self.id && !forwarded);
        match (&self.role, forward_to) {
            (MultiPaxosRole::Leader(_), _) => self.propose_once(config, command, out),
            (_, Some(ballot)) => {
                out.explain(Reason::Forwards { command: command.clone(), to: ballot.node });
                out.send(ballot.node, Message::Request { command, forwarded: true });
            }
            (_, None) => out.explain(Reason::KnowsNoLeader { command }),
        }
    }

    /// Queues a command unless it is a duplicate or a read under a lease. An applied command is answered again.
    fn propose_once(&mut self, config: &Config, command: ClientCommand, out: &mut Effects<MultiPaxos<S>>) {
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return };
        let (done, under_way) = (self.applied.has_done(&command), leader.is_pending(&command));
        if (done || under_way) && config.variants.has(Variant::ApplyTwice) {
            out.explain(Reason::Mistake(Variant::ApplyTwice));
        } else if done {
            // Ignore an older command, because only the answer to a client's latest command is stored.
            out.explain(match self.applied.last_answer(&command) {
                Some(_) => Reason::AnsweredBefore { command: command.clone() },
                None => Reason::Stale { from: command.client },
            });
            return self.reply(&command, out);
        } else if under_way {
            return out.explain(Reason::UnderWay { command });
        }
        if self.may_read_locally(config, &command) {
            return self.read(command, out);
        }
        let MultiPaxosRole::Leader(leader) = &mut self.role else { return };
        if leader.waiting.len() >= MAX_WAITING {
            return out.explain(Reason::TooManyWait { command });
        }
        leader.waiting.push(command.clone());
        out.explain(Reason::Queued { command });
        self.fill_window(config, out);
        if let MultiPaxosRole::Leader(leader) = &self.role
            && !leader.waiting.is_empty()
        {
            let is_full = leader.next >= self.commit + Slot::from(config.window);
            out.explain(Reason::HasToWait { slot: leader.next, is_full });
        }
    }

    /// Sends the stored answer if `command` is the client's latest applied command.
    pub(super) fn reply(&self, command: &ClientCommand, out: &mut Effects<MultiPaxos<S>>) {
        if let Some(answered) = self.applied.last_answer(command) {
            let (sequence, answer) = (answered.sequence, answered.answer.clone());
            out.send(command.client, Message::Reply { sequence, answer });
            out.explain(Reason::Answers { command: command.clone() });
        }
    }
}

impl OpenSlot {
    /// Returns whether `voter` may vote in this slot and has not voted yet.
    fn awaits_vote_from(&self, voter: NodeId) -> bool {
        (self.electorate.is_empty() || self.electorate.contains(&voter)) && !self.voters.contains(&voter)
    }

    /// Returns the quorum size for this slot.
    fn quorum_size(&self, config: &Config) -> u8 {
        match self.electorate.is_empty() {
            true => config.quorums.phase2,
            false => majority(self.electorate.len() as u8),
        }
    }
}

impl Leader {
    /// Returns whether `command` is queued, proposed, or due to be proposed because of a reported vote. Ignores votes
    /// reported for slots below `next`, because a snapshot has superseded them.
    fn is_pending(&self, command: &ClientCommand) -> bool {
        let is_same = |entry: &LogEntry| matches!(entry, LogEntry::Command(other) if other == command);
        self.waiting.contains(command)
            || self.open.values().any(|open| is_same(&open.entry))
            || self.reported.iter().any(|(slot, vote)| *slot >= self.next && is_same(&vote.entry))
    }
}
