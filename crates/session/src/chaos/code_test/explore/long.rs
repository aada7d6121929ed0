//! Long runs, which reach the code behind a threshold: compaction, snapshots, chunks, batches and pages.
//!
//! A *trunk* is a calm run of many requests, during which one server, the *laggard*, is cut off. Its states are kept,
//! so that many runs share its cost. Each of those lets the laggard catch up with faults. An *audit* then makes a
//! server lead, and reads the keys that its disk seems to lack.

use super::super::healing::Ending;
use super::echoes::Awaited;
use super::mix::Mix;
use super::{Branch, Explorer, MessageType, Order, chances};
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::node::TimerPurpose::Heartbeat;
use std::collections::BTreeSet;

/// A trunk writes these in turn, so that a lost write stays visible for a while.
const KEYS: [char; 16] = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l', 'm', 'n', 'o', 'p'];
/// The share of a batch's work that goes into trunks, in percent.
const TRUNK_SHARE: u64 = 20;
/// A trunk ends at this size of a disk, well below the sandbox's limit.
const MAX_DISK_BYTES: usize = 10_000;
/// No run goes further beyond its batch's number of requests.
const MAX_EXTRA_REQUESTS: usize = 40;
/// A laggard that stops early does so within this many requests.
const EARLY_REQUESTS: usize = 10;
const MAX_STRAY_REQUESTS: usize = 3;
/// Each client has one open request.
const MAX_BURST: usize = 3;
/// Catching up ends after this many rounds, or after this many in a row that leave the laggard as it is.
const MAX_ROUNDS: usize = 14;
const MAX_IDLE_ROUNDS: usize = 2;
/// A compaction is near if it is at most this many requests away.
const NEAR: usize = 6;
const MAX_AUDITED_KEYS: usize = 3;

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

/// What a run has been through.
#[derive(Clone, Default)]
pub struct History {
    laggard: Option<NodeId>,
    /// The number of calm requests.
    length: usize,
    /// For each of the [`KEYS`], the number of requests before its last write.
    written: [Option<usize>; KEYS.len()],
}

#[derive(Default)]
pub struct Trunks {
    states: Vec<Branch>,
    /// The lengths at which a leader's disk has shrunk.
    compactions: Vec<usize>,
    /// The types of message that have arrived in a trunk.
    routine: BTreeSet<MessageType>,
    work: u64,
}

impl Trunks {
    pub fn forget_beyond(&mut self, length: usize) {
        self.states.retain(|state| state.notes.history.length <= length);
        self.compactions.retain(|at| *at <= length);
    }

    /// The states around a compaction count most. Without a laggard, a state is needed a little earlier, so that one
    /// can stop just short of the compaction.
    fn weight(&self, History { laggard, length, .. }: &History) -> u64 {
        let is_within = |before: usize, after: usize| {
            self.compactions.iter().any(|at| (at.saturating_sub(before)..=at + after).contains(length))
        };
        match laggard {
            Some(_) if is_within(2, 1) => 30,
            None if is_within(NEAR, 0) => 15,
            Some(_) => 3,
            None => 1,
        }
    }

    /// Returns the number of requests from this length up to just after the next compaction.
    fn distance_to_compaction(&self, length: usize) -> Option<usize> {
        self.compactions.iter().filter(|at| **at > length).min().map(|at| at - length + 1)
    }
}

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

    fn grow_trunk(&mut self, length: usize) {
        let work = self.cluster.work;
        let is_early = self.dice.chance(chances::EARLY_LAG);
        let lag_start = self.dice.below(if is_early { EARLY_REQUESTS } else { length });
        let lag_start = lag_start.min(length - 1);
        let election = self.dice.chance(chances::ELECTION_DURING_LAG).then(|| self.dice.between(lag_start, length));
        self.at.mix.everyone = 100;
        self.elect(false);
        for count in 0..length {
            if count == lag_start {
                self.cut_off_laggard();
            } else if Some(count) == election {
                self.elect_without_laggard();
            }
            if !self.serve_calmly() {
                break;
            }
            self.known.trunks.states.push(self.at.clone());
        }
        self.known.trunks.routine.extend(self.at.mail.iter().filter(|it| it.has_arrived).map(|it| it.kind));
        self.known.trunks.work += self.cluster.work - work;
    }

    fn lag_from_here(&mut self) {
        let leader = self.leader();
        self.cut_off_laggard();
        if self.leader() == leader && self.dice.chance(chances::ELECTION_DURING_LAG) {
            self.elect_without_laggard();
        }
        self.serve_until_compaction();
        if !self.has_failed() {
            self.known.trunks.states.push(self.at.clone());
        }
    }

    /// Serves requests until just after the next compaction, or a few if none is known.
    fn serve_until_compaction(&mut self) {
        let distance = self.known.trunks.distance_to_compaction(self.at.notes.history.length);
        let count = distance.unwrap_or_else(|| self.dice.between(1, EARLY_REQUESTS));
        (0..count.min(MAX_EXTRA_REQUESTS)).take_while(|_| self.serve_calmly()).for_each(drop);
    }

    fn cut_off_laggard(&mut self) {
        let leader = self.leader();
        if !self.dice.chance(chances::LAGGARD_HAS_LED) {
            self.at.notes.history.laggard = Some(self.any_except(&[leader]));
            return;
        }
        self.begin(vec![leader]);
        // One client stays free for the next leader.
        for _ in 0..self.dice.between(1, MAX_STRAY_REQUESTS) {
            if self.clients(true).len() != 1 {
                self.ask(leader, 0);
            }
        }
        self.hold_all();
        self.at.notes.history.laggard = Some(leader);
        self.elect_without_laggard();
    }

    fn laggard(&mut self) -> NodeId {
        let other = self.any_except(&[self.leader()]);
        *self.at.notes.history.laggard.get_or_insert(other)
    }

    /// Returns the leader, and then the other servers that are not cut off.
    fn connected(&self) -> Vec<NodeId> {
        let leader = self.leader();
        let others = self.servers_except(&[leader, self.at.notes.history.laggard.unwrap_or(leader)]);
        [vec![leader], others].concat()
    }

    fn elect_without_laggard(&mut self) {
        let laggard = self.laggard();
        let candidate = self.any_except(&[laggard, self.leader()]);
        self.elect_cheaply([vec![candidate], self.servers_except(&[candidate, laggard])].concat());
    }

    fn elect_server(&mut self, candidate: NodeId) {
        let voters = self.group(candidate, self.majority(), &|_, _| [0; 4]);
        self.elect_cheaply(voters);
    }

    fn elect_cheaply(&mut self, voters: Vec<NodeId>) {
        if self.dice.chance(chances::RESTART_VOTERS) {
            voters[1..].iter().for_each(|voter| self.restart(*voter));
        }
        self.elect_by(voters, false);
    }

    /// Serves one more write without faults. Returns whether the run can go on like that.
    fn serve_calmly(&mut self) -> bool {
        let mix = std::mem::replace(&mut self.at.mix, Mix::CALM);
        let (leader, start, count) = (self.leader(), self.at.notes.now, self.at.run.requests);
        let disk_bytes = |it: &Self| it.cluster.disk(it.at.run.host(leader)).as_str().len();
        let bytes_before = disk_bytes(self);
        let index = self.at.notes.history.length % KEYS.len();
        let idle = self.clients(true);
        let client = idle.get(usize::from(self.dice.chance(chances::RARE_CLIENT))).or(idle.first());
        self.order = client.map(|client| Order { client: *client, key: KEYS[index] });
        self.at.notes.requests = 0;
        self.serve_request(self.connected(), 0);
        let notes = &mut self.at.notes;
        notes.history.length += 1;
        notes.history.written[index] = Some(count);
        (notes.requests, notes.routine_steps) = (0, notes.routine_steps + notes.now - start);
        (self.at.mix, self.order) = (mix, None);
        if 5 * disk_bytes(self) < 4 * bytes_before {
            self.known.trunks.compactions.push(self.at.notes.history.length);
        }
        self.scene.is_served && !self.has_failed() && disk_bytes(self) < MAX_DISK_BYTES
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

    fn audit(&mut self) {
        let mut suspects = self.connected();
        suspects.retain(|server| self.lacks_committed(*server));
        let is_suspect = !suspects.is_empty() && self.dice.chance(chances::AUDIT_SUSPECT);
        let audited = match is_suspect {
            true => self.dice.pick(&suspects),
            false if self.dice.chance(chances::AUDIT_LAGGARD) => self.laggard(),
            false => self.any_except(&[]),
        };
        if self.dice.chance(self.at.mix.sweep) {
            self.deliver_late();
        }
        self.at.mix = Mix::CALM;
        self.at.notes.requests = 0;
        if is_suspect || self.dice.chance(chances::RESTART_BEFORE_AUDIT) {
            self.restart(audited);
        }
        self.elect_server(audited);
        self.serve_request(self.at.notes.reign.voters.clone(), 0);
        if self.dice.chance(chances::REPEAT_BEFORE_AUDIT) {
            self.repeat_old_requests();
        }
        self.read_lacking_keys();
    }

    /// Gives the leader an old request of each client that has been sent to it.
    fn repeat_old_requests(&mut self) {
        for client in self.at.run.clients() {
            let old = self.mail(&|it| (it.from, it.to) == (client, self.leader()));
            if !old.is_empty() {
                self.begin(self.at.notes.reign.voters.clone());
                let letter = self.dice.pick(&old);
                self.echo(letter, Awaited::Nothing);
                self.exchange();
            }
        }
    }

    /// Reads some keys at the leader, first those whose last value its disk does not show.
    fn read_lacking_keys(&mut self) {
        let Some(client) = self.clients(true).pop() else { return };
        let disk = self.cluster.disk(self.at.run.host(self.leader()));
        let written = KEYS.into_iter().zip(self.at.notes.history.written);
        let rank = |(key, count): (char, Option<usize>)| {
            Some((disk.mentions(&self.cluster.stored_value(count?)), self.dice.bits(), key))
        };
        let mut ranked: Vec<_> = written.filter_map(rank).collect();
        ranked.sort_unstable();
        self.at.mix = Mix::CALM;
        for key in ranked.into_iter().map(|(.., key)| key).take(MAX_AUDITED_KEYS).chain(['x']) {
            (self.order, self.at.notes.requests) = (Some(Order { client, key }), 0);
            self.serve_request(self.at.notes.reign.voters.clone(), 100);
            if !self.scene.is_served {
                break;
            }
        }
        self.order = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_states_around_a_compaction_count_most() {
        let trunks = Trunks { compactions: vec![40, 20, 21], ..Trunks::default() };
        assert_eq!([5, 20, 21, 40].map(|at| trunks.distance_to_compaction(at)), [Some(16), Some(2), Some(20), None]);
        let weight = |length, laggard| trunks.weight(&History { laggard, length, ..History::default() });
        let [far, before, after] = [10, 18, 22].map(|length| weight(length, Some(NodeId::FIRST)));
        assert!(before == after && after > far && far > weight(10, None) && weight(15, None) > far);
    }
}
