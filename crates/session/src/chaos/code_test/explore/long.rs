//! Long runs, which reach the code behind a threshold: compaction, snapshots, chunks, batches and pages.
//!
//! A run starts from a state of the `trunks`, lets the laggard catch up with faults, and ends with an `audit`.

use super::super::healing::Ending;
use super::mix::Mix;
use super::trunks::{MAX_EXTRA_REQUESTS, NEAR};
use super::{Explorer, chances};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::node::TimerPurpose::Heartbeat;

/// The share of a batch's work that goes into trunks, in percent.
const TRUNK_SHARE: u64 = 20;
/// Each client has one open request.
const MAX_BURST: usize = 3;
/// Catching up ends after this many rounds, or after this many in a row that leave the laggard as it is.
const MAX_ROUNDS: usize = 14;
const MAX_IDLE_ROUNDS: usize = 2;

/// What may happen while the laggard catches up, apart from a compaction.
#[derive(Clone, Copy)]
enum Interlude {
    LaggardRestarts,
    LeaderChanges,
    MessagesAreLost,
    OldMessagesArrive,
    RequestsArrive,
}

const INTERLUDES: [Interlude; 5] = [
    Interlude::LaggardRestarts,
    Interlude::LeaderChanges,
    Interlude::MessagesAreLost,
    Interlude::OldMessagesArrive,
    Interlude::RequestsArrive,
];

impl<P: Liveness> Explorer<'_, P> {
    pub(super) fn play_long(&mut self, length: usize, will_heal: bool) -> Option<Ending> {
        if 100 * self.known.trunks.work <= TRUNK_SHARE * self.cluster.work || self.known.trunks.states.is_empty() {
            self.grow_trunk(length);
        } else if !self.resume_long(will_heal) {
            return None;
        }
        if self.at.notes.history.laggard.is_none() {
            self.lag_from_here();
        }
        self.at.mix = Mix::for_catching_up(self.dice);
        match self.known.trunks.distance_to_compaction(self.at.notes.history.length) {
            _ if will_heal => {}
            Some(count @ ..=MAX_BURST) if self.dice.chance(chances::BURST_AT_COMPACTION) => {
                self.load_without_laggard(count)
            }
            Some(..=NEAR) => {}
            _ if self.dice.chance(chances::FAULTY_LOAD) => self.load_without_laggard(MAX_BURST),
            _ => {}
        }
        if !will_heal && self.dice.chance(chances::LAGGARD_STANDS) {
            let laggard = self.laggard();
            self.elect_server(laggard);
            self.load(self.majority());
        }
        if will_heal {
            (0..MAX_IDLE_ROUNDS).take_while(|_| self.catch_up_once(true, true)).for_each(drop);
            return Some(self.ending_that_needs_laggard());
        }
        self.catch_up(length + MAX_EXTRA_REQUESTS);
        self.audit();
        None
    }

    /// Goes to a kept state. Returns false if the run has ended there in the way of a short one.
    fn resume_long(&mut self, will_heal: bool) -> bool {
        let (trunks, size) = (&self.known.trunks, self.at.run.size);
        let weights = trunks.states.iter().map(|it| trunks.weight(&it.notes.history));
        let index = self.dice.weighted(weights).expect("a trunk has a state");
        let rare = self.dice.chance(chances::LONG_BRANCH).then(|| self.known.archive.pick(size, self.dice)).flatten();
        let Some((branch, sign)) = rare else {
            self.at = self.known.trunks.states[index].clone();
            return true;
        };
        self.at = branch;
        if will_heal || !self.dice.chance(chances::SHORT_ENDING) {
            return true;
        }
        let mix = Mix::draw(size, &self.known.types, self.dice);
        self.branch_off(sign, mix);
        self.read_lacking_keys();
        false
    }

    pub(super) fn laggard(&mut self) -> NodeId {
        let other = self.any_except(&[self.leader()]);
        *self.at.notes.history.laggard.get_or_insert(other)
    }

    /// Returns the leader, and then the other servers that are not cut off.
    pub(super) fn connected(&self) -> Vec<NodeId> {
        let leader = self.leader();
        let others = self.servers_except(&[leader, self.at.notes.history.laggard.unwrap_or(leader)]);
        [vec![leader], others].concat()
    }

    pub(super) fn elect_without_laggard(&mut self) {
        let laggard = self.laggard();
        let candidate = self.any_except(&[laggard, self.leader()]);
        self.elect_cheaply([vec![candidate], self.servers_except(&[candidate, laggard])].concat());
    }

    pub(super) fn elect_server(&mut self, candidate: NodeId) {
        let voters = self.group(candidate, self.majority(), &|_, _| [0; 4]);
        self.elect_cheaply(voters);
    }

    fn elect_cheaply(&mut self, voters: Vec<NodeId>) {
        if self.dice.chance(chances::RESTART_VOTERS) {
            voters[1..].iter().for_each(|voter| self.restart(*voter));
        }
        self.elect_by(voters, false);
    }

    /// Makes this many requests at once, so that some entries are still under way when the first is committed.
    fn load_without_laggard(&mut self, count: usize) {
        self.begin(self.connected());
        (0..count).for_each(|_| self.ask(self.leader(), 0));
        self.exchange();
        self.at.notes.history.length += count;
    }

    /// Lets the laggard hear the leader again, until that changes nothing more.
    fn catch_up(&mut self, max_length: usize) {
        let is_alone = self.dice.chance(chances::CATCH_UP_ALONE);
        let mut idle_rounds = 0;
        for _ in 0..MAX_ROUNDS {
            let laggard = self.laggard();
            let before = self.at.run.host(laggard);
            let has_interlude = self.dice.chance(chances::INTERLUDE);
            let is_quiet = self.catch_up_once(is_alone, has_interlude);
            idle_rounds = if is_quiet && self.at.run.host(laggard) == before { idle_rounds + 1 } else { 0 };
            if idle_rounds == MAX_IDLE_ROUNDS || self.has_failed() {
                return;
            }
            if has_interlude && !is_quiet {
                self.interlude(max_length);
            }
        }
    }

    /// Plays one round, which starts with the leader's heartbeat. Returns whether no message is left.
    fn catch_up_once(&mut self, is_alone: bool, stops_at_rare_message: bool) -> bool {
        let (leader, laggard) = (self.leader(), self.laggard());
        let others = self.servers_except(&[leader]).into_iter();
        self.begin([leader].into_iter().chain(others.filter(|it| !is_alone || *it == laggard)).collect());
        self.scene.is_lossy = true;
        self.scene.stops_at_rare_message = stops_at_rare_message;
        if self.is_quiet() && !self.prod(leader, Heartbeat) {
            self.ask(leader, 0);
        }
        self.exchange();
        self.is_quiet()
    }

    pub(super) fn should_stop_at_rare_message(&mut self) -> bool {
        let is_rare = |message: &_| !self.known.trunks.routine.contains(&self.letter(*message).kind);
        self.at.run.sent.iter().any(is_rare) && self.dice.chance(chances::STOP_AT_RARE_MESSAGE)
    }

    fn interlude(&mut self, max_length: usize) {
        let length = self.at.notes.history.length;
        let is_near = self.known.trunks.distance_to_compaction(length).is_some_and(|distance| distance <= NEAR);
        if length < max_length && (is_near || self.dice.chance(chances::DISTANT_COMPACTION)) {
            return self.serve_until_compaction();
        }
        let laggard = self.laggard();
        match self.dice.pick(&INTERLUDES) {
            Interlude::LaggardRestarts => self.restart(laggard),
            Interlude::LeaderChanges => self.elect_without_laggard(),
            Interlude::MessagesAreLost => self.hold_all(),
            Interlude::OldMessagesArrive => self.deliver_late(),
            Interlude::RequestsArrive => self.load_without_laggard(1),
        }
    }

    fn ending_that_needs_laggard(&mut self) -> Ending {
        let mut ending = Ending::draw(&self.at.run, self.dice);
        if self.dice.chance(chances::NEED_LAGGARD) {
            let laggard = self.laggard();
            let mut others = self.servers_except(&[laggard]);
            ending.down = (0..self.size() - self.majority()).map(|_| self.dice.take(&mut others)).collect();
            ending.asked = laggard;
        }
        ending
    }
}
