//! Long runs, which reach the code behind a threshold: compaction, snapshots, chunks, batches and pages.
//!
//! A run starts from a state of the `trunks`, lets the laggard catch up with faults, and ends with an `audit`.

use super::super::healing::Ending;
use super::echoes::Letter;
use super::mix::Mix;
use super::trunks::{MAX_EXTRA_REQUESTS, NEAR};
use super::{Explorer, chances};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::node::TimerPurpose::Heartbeat;

/// Each client has one open request.
const MAX_BURST: usize = 3;
/// Catching up ends after this many rounds, or after this many in a row that leave the laggard as it is.
const MAX_ROUNDS: usize = 14;
const MAX_IDLE_ROUNDS: usize = 2;

/// A laggard seems stuck after this many further rounds without faults.
const MAX_CALM_ROUNDS: usize = 4;

/// What may happen while the laggard catches up, apart from a compaction.
#[derive(Clone, Copy)]
enum Interlude {
    LaggardRestarts,
    LeaderChanges,
    /// The others go on under a new leader, and the old one then resumes its talk with the laggard.
    LeaderIsDeposed,
    MessagesAreLost,
    OldMessagesArrive,
    RequestsArrive,
}

const INTERLUDES: [Interlude; 6] = [
    Interlude::LaggardRestarts,
    Interlude::LeaderChanges,
    Interlude::LeaderIsDeposed,
    Interlude::MessagesAreLost,
    Interlude::OldMessagesArrive,
    Interlude::RequestsArrive,
];

impl<P: Liveness> Explorer<'_, P> {
    pub(super) fn play_long(&mut self, length: usize, will_heal: bool) -> Option<Ending> {
        if self.known.trunks.should_grow(self.cluster.work) {
            self.grow_trunk(length);
        } else if !self.resume_long(will_heal) {
            return None;
        }
        if !will_heal && self.should_test_returned() {
            self.serve_until_compaction();
            self.at.notes.history.laggard = self.at.notes.history.returned;
            self.rely_on_laggard();
            return None;
        }
        if self.at.notes.history.laggard.is_none() {
            self.lag_from_here();
        }
        self.at.mix = Mix::for_catching_up(self.dice);
        if !will_heal {
            self.end_lag_with_faults();
        }
        self.reconnect_laggard();
        if will_heal {
            (0..MAX_IDLE_ROUNDS).take_while(|_| self.catch_up_once(true, true)).for_each(drop);
            return Some(self.ending_that_needs_laggard());
        }
        self.catch_up(length + MAX_EXTRA_REQUESTS);
        self.catch_up_calmly();
        if self.is_laggard_behind() && self.known.trunks.note_stall(self.dice) {
            return Some(self.ending_that_needs_laggard());
        }
        if self.dice.chance(chances::RELY_ON_LAGGARD) {
            self.rely_on_laggard();
        } else {
            self.audit();
        }
        None
    }

    fn should_test_returned(&mut self) -> bool {
        let history = &self.at.notes.history;
        history.laggard.is_none() && history.returned.is_some() && self.dice.chance(chances::TEST_RETURNED)
    }

    fn end_lag_with_faults(&mut self) {
        if self.known.trunks.compacts_at(self.at.notes.history.length) && self.dice.chance(chances::STAND_AT_COMPACTION)
        {
            // The followers compact only once they hear of the commit.
            self.begin(self.connected());
            self.heartbeat();
            return self.let_laggard_stand();
        }
        match self.known.trunks.distance_to_compaction(self.at.notes.history.length) {
            Some(count @ ..=MAX_BURST) if self.dice.chance(chances::BURST_AT_COMPACTION) => {
                self.load_without_laggard(count)
            }
            Some(..=NEAR) => {}
            _ if self.dice.chance(chances::FAULTY_LOAD) => self.load_without_laggard(MAX_BURST),
            _ => {}
        }
        if self.dice.chance(chances::LAGGARD_STANDS) {
            self.let_laggard_stand();
        }
    }

    fn let_laggard_stand(&mut self) {
        let laggard = self.laggard();
        self.at.notes.history.is_mute = false;
        self.elect_server(laggard);
        self.load(self.majority());
    }

    fn reconnect_laggard(&mut self) {
        let laggard = self.laggard();
        self.at.notes.history.is_mute = false;
        self.at.notes.history.restarts_after_transfer = self.dice.chance(chances::RESTART_AFTER_TRANSFER);
        if self.dice.chance(chances::LAGGARD_RESTARTS) {
            self.restart(laggard);
        }
    }

    pub(super) fn is_mute(&self, server: NodeId) -> bool {
        self.at.notes.history.is_mute && self.at.notes.history.laggard == Some(server)
    }

    /// Whether the laggard has just got a message that no calm run needs, and has answered with no such message.
    pub(super) fn ends_transfer(&self, letter: Letter) -> bool {
        let is_rare = |letter: Letter| !self.known.trunks.routine.contains(&letter.kind);
        let mut ready = self.at.run.sent.iter().map(|message| self.letter(*message));
        Some(letter.to) == self.at.notes.history.laggard
            && is_rare(letter)
            && !ready.any(|it| it.from == letter.to && is_rare(it))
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
        self.at.notes.history.is_mute = false;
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

    /// Returns the leader, and then the other servers that hear it.
    pub(super) fn connected(&self) -> Vec<NodeId> {
        let leader = self.leader();
        let deaf = self.at.notes.history.laggard.filter(|it| !self.is_mute(*it));
        let others = self.servers_except(&[leader, deaf.unwrap_or(leader)]);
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

    pub(super) fn elect_cheaply(&mut self, voters: Vec<NodeId>) {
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
            Interlude::LeaderIsDeposed => self.depose_leader(),
            Interlude::MessagesAreLost => self.hold_all(),
            Interlude::OldMessagesArrive => self.deliver_late(),
            Interlude::RequestsArrive => self.load_without_laggard(1),
        }
    }

    fn depose_leader(&mut self) {
        let (deposed, laggard) = (self.leader(), self.laggard());
        let under_way = std::mem::take(&mut self.at.run.sent);
        self.ask_in_vain(deposed);
        let candidate = self.any_except(&[deposed, laggard]);
        let voters = [vec![candidate], self.servers_except(&[candidate, deposed])].concat();
        self.elect_cheaply(voters.clone());
        self.serve_request(voters, 0);
        self.hold_all();
        let leader = self.leader();
        self.begin(vec![deposed, laggard]);
        self.at.run.sent = under_way;
        self.exchange();
        self.at.notes.leader = Some(leader);
    }

    /// Plays a few rounds without faults, while the laggard is behind.
    pub(super) fn catch_up_calmly(&mut self) {
        let mix = std::mem::replace(&mut self.at.mix, Mix::CALM);
        self.at.notes.history.is_mute = false;
        for _ in 0..MAX_CALM_ROUNDS {
            if self.is_laggard_behind() {
                self.catch_up_once(true, false);
            }
        }
        self.at.mix = mix;
    }

    fn is_laggard_behind(&mut self) -> bool {
        let laggard = self.laggard();
        self.lacks_committed(laggard) && !self.lacks_committed(self.leader()) && !self.has_failed()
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
