//! The scenes in which the leader gets requests.

use super::Explorer;
use super::chances;
use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::node::TimerPurpose::Heartbeat;

const MAX_HEARTBEATS: usize = 3;

impl<P: Liveness> Explorer<'_, P> {
    /// Gives the leader requests, which this many servers hear of.
    pub(super) fn load(&mut self, count: usize) {
        let (mix, is_minority, notes) = (self.at.mix, count < self.majority(), &self.at.notes);
        let may_tell = !self.is_ending && !notes.reign.is_return;
        let told = notes.rival.filter(|it| may_tell && notes.leader != Some(*it) && self.dice.chance(mix.tell_rival));
        let group = self.hearers(count, told);
        self.begin(group);
        self.scene.is_lossy = true;
        let has_request = std::mem::take(&mut self.at.notes.reign.has_request);
        if !self.is_ending && self.dice.chance(mix.skip) {
            self.hold_all();
        }
        if !is_minority && self.dice.chance(mix.flush) {
            self.exchange();
            let is_done = self.scene.is_over || self.scene.is_served;
            if is_done && (has_request || !self.is_ending) {
                return;
            }
            (self.scene.is_over, self.scene.is_served) = (false, false);
        }
        let requests = if !self.is_ending && told.is_none() && self.dice.chance(mix.burst) {
            self.dice.between(2, 3 + usize::from(is_minority))
        } else {
            let none = match has_request {
                true => chances::STRAY_REQUEST_SUFFICES,
                false => chances::MINORITY_GETS_NO_REQUEST * u32::from(is_minority),
            };
            usize::from(self.is_quiet() || !self.dice.chance(none))
        };
        self.ask_several(requests, is_minority);
        // Some code passes a request on only with the next heartbeat.
        let heartbeats = if is_minority { usize::from(self.is_quiet() && count > 1) } else { MAX_HEARTBEATS };
        self.exchange();
        self.scene.is_lossy = false;
        self.follow_up(heartbeats, requests > 0 && !is_minority);
    }

    fn hearers(&mut self, count: usize, told: Option<NodeId>) -> Vec<NodeId> {
        let (mix, is_majority) = (self.at.mix, count >= self.majority());
        let avoids = self.is_ending || self.dice.chance(mix.avoid);
        let keeps_voters = self.is_ending || (is_majority && self.dice.chance(mix.same_voters));
        self.group(self.leader(), count.max(2 * usize::from(told.is_some())), &|it, node| {
            let (notes, avoids) = (&it.at.notes, u32::from(avoids));
            let is_passed_over = match notes.reign.voters.contains(&node) {
                true => is_majority && !keeps_voters && it.dice.chance(chances::PASS_OVER_VOTER),
                false => keeps_voters,
            };
            let (is_rival, stored_at) = (u32::from(notes.rival == Some(node)), notes.servers[node.index()].stored_at);
            [(told != Some(node)).into(), is_passed_over.into(), avoids * is_rival, avoids * stored_at]
        })
    }

    pub(super) fn ask_several(&mut self, count: usize, is_minority: bool) {
        let is_anywhere = !is_minority
            && self.dice.chance(if self.scene.group.len() == self.size() {
                chances::ASK_ANY_OF_ALL
            } else {
                chances::ASK_ANY_OF_SOME
            });
        let read = self.at.mix.read / if is_minority || count > 1 { 3 } else { 1 };
        for index in 0..count {
            let server = if is_anywhere { self.dice.pick(&self.scene.group) } else { self.scene.group[0] };
            self.ask(server, read);
            if is_minority
                && index == 0
                && !self.scene.is_taken
                && !self.is_quiet()
                && self.dice.chance(chances::SYNCHRONIZE_FIRST)
            {
                let group = std::mem::replace(&mut self.scene.group, self.at.notes.reign.voters.clone());
                self.exchange();
                (self.scene.group, self.scene.is_over) = (group, false);
                self.ask_again(server, read);
            }
        }
    }

    /// Gives the leader one request, which is a read with this chance, and lets the group work until it is served.
    pub(super) fn serve_request(&mut self, mut group: Vec<NodeId>, read: u32) {
        group.sort_by_key(|server| *server != self.leader());
        self.begin(group);
        self.ask(self.scene.group[0], read);
        self.exchange();
        self.follow_up(MAX_HEARTBEATS, true);
    }

    /// Gives the scene's request to the first of another group, and lets that group work until it is served.
    pub(super) fn serve_open_request(&mut self, group: Vec<NodeId>) {
        let (client, value) = (self.scene.client, self.scene.value.take());
        self.begin(group);
        (self.scene.client, self.scene.value) = (client, value);
        self.ask_again(self.scene.group[0], 0);
        self.exchange();
        self.follow_up(MAX_HEARTBEATS, true);
    }

    /// Sends heartbeats and repeats the request until it is served.
    fn follow_up(&mut self, rounds: usize, has_asked: bool) {
        let leader = self.scene.group[0];
        for round in 0..rounds {
            if self.scene.is_over || self.scene.is_served {
                break;
            }
            if round + 1 == MAX_HEARTBEATS || (!self.scene.is_taken && (has_asked || round > 0)) {
                self.ask_again(leader, self.at.mix.read);
            }
            if self.is_quiet() && !self.prod(leader, Heartbeat) {
                break;
            }
            self.exchange();
        }
        if has_asked {
            self.await_service();
        }
        if self.scene.is_served && !self.scene.is_over && !self.is_ending && self.dice.chance(self.at.mix.heartbeat) {
            if self.dice.chance(chances::HEARTBEAT_TO_ALL) {
                self.scene.group = self.servers_except(&[]);
            }
            self.heartbeat();
        }
    }

    pub(super) fn heartbeat(&mut self) {
        self.prod(self.leader(), Heartbeat);
        self.exchange();
    }

    /// Lets every server catch up, so that a state that has diverged shows.
    pub(super) fn reunite(&mut self) {
        self.begin(self.servers_except(&[]));
        (0..2).for_each(|_| self.heartbeat());
        if let Some(rival) = self.at.notes.rival.filter(|_| !self.clients(true).is_empty()) {
            self.read_calmly(rival);
        }
    }
}
