//! Lets time pass in the scenes in which this code seldom gets anywhere with a few timers.

use super::super::clock::Clock;
use super::super::demand::REQUEST_TIMEOUTS;
use super::super::patience::{LONGEST_TIMER, Odds};
use super::echoes::Age;
use super::{Explorer, Goal, MAX_REQUESTS};
use crate::chaos::liveness::Liveness;
use std::collections::BTreeMap;

/// As long as progress may take, for the servers whose timers are sluggish.
const MAX_TIMEOUTS: u32 = REQUEST_TIMEOUTS * 3 / 2;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Task {
    FirstElection,
    LaterElection,
    Request,
}

/// The odds that a majority gets a task done at once, without and with a server that has restarted.
#[derive(Default)]
pub struct Pace(BTreeMap<(Task, bool), Odds<4, 8>>);

impl<P: Liveness> Explorer<'_, P> {
    pub(super) fn await_leader(&mut self, is_later: bool) {
        let task = if is_later { Task::LaterElection } else { Task::FirstElection };
        if self.needs_time(task, self.scene.is_won || self.scene.is_taken) {
            self.wait();
        }
    }

    pub(super) fn await_service(&mut self) {
        let is_cut_short = self.scene.is_over && !self.scene.is_served;
        if !is_cut_short
            && self.at.notes.requests <= MAX_REQUESTS
            && self.needs_time(Task::Request, self.scene.is_served)
        {
            self.wait();
        }
    }

    fn needs_time(&mut self, task: Task, is_done: bool) -> bool {
        if self.has_failed() || self.scene.group.len() < self.majority() {
            return false;
        }
        let has_restarted = self.scene.group.iter().any(|server| self.at.run.service.has_crashed(*server));
        let odds = self.known.pace.0.entry((task, has_restarted)).or_default();
        odds.note(is_done);
        odds.are_poor && !is_done
    }

    /// Lets the group's timers fire until the scene is over. The routine steps leave no notes.
    fn wait(&mut self) {
        let timeout = self.cluster.settings(self.at.run.size).timeout_ticks;
        let mut now = 0;
        let mut next_request = LONGEST_TIMER * timeout;
        self.scene.is_over = false;
        while now < MAX_TIMEOUTS * timeout && !self.scene.is_over && !self.scene.is_served && !self.has_failed() {
            self.hold_all();
            self.extend_deadline();
            let mut clock = Clock::among(&self.scene.group, &self.at.run, self.cluster, self.dice.bits());
            if let Some(action) = clock.pass_routine(&mut self.at.run, self.cluster, LONGEST_TIMER * timeout) {
                self.act(action, Age::Fresh);
                self.exchange();
            }
            now += clock.now;
            if now >= next_request && !self.scene.is_over && !self.scene.is_served {
                next_request = now + LONGEST_TIMER * timeout;
                self.repeat_request();
            }
        }
    }

    /// Some code acts only on a request, or has dropped the one that came too early.
    fn repeat_request(&mut self) {
        let leader = Some(self.leader()).filter(|leader| self.scene.group.contains(leader));
        let is_election = self.scene.goal == Goal::Leader;
        self.ask_again(leader.filter(|_| !is_election).unwrap_or(self.scene.group[0]), self.at.mix.read / 3);
        self.scene.is_over |= is_election && self.scene.is_taken && !self.cluster.has_leaders;
        self.exchange();
    }
}
