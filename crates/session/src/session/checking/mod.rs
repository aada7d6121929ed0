//! Searches and random runs.

pub(super) mod any_search;
pub(super) mod check;
pub(crate) mod example;
pub(super) mod narrowing;
pub(super) mod omission;
pub(super) mod shortfall;
pub(super) mod testing;
mod warnings;

use super::{CheckFrom, CheckRefusal, Narrowing, Omission, Session, SessionCheck, Shortfall};
use crate::chaos::ChaosSearch;
use crate::scenario::{Checked, MAX_CHECKED, Scenario, requests_of};
use omission::Scope;
use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::{Bounds, Question, SearchBudget};
use paxos_engine::sim::{Command, CommandError};
use std::rc::Rc;

impl Session {
    /// Prepares a search. `allow` replaces the scenario's allowance. Each crash, wipe or break among the remaining
    /// commands allows one more fault of its kind.
    ///
    /// # Errors
    /// Fails if the run has too many requests or a question does not apply to its protocol.
    pub fn check(
        &self,
        from: CheckFrom,
        questions: Vec<Question>,
        allow: SearchBudget,
        bounds: Bounds,
    ) -> Result<SessionCheck, CheckRefusal> {
        SessionCheck::new(self, from, questions, allow, bounds, Narrowing::default())
    }

    /// Like [`Session::check`], within further bounds.
    pub fn narrow_check(
        &self,
        from: CheckFrom,
        questions: Vec<Question>,
        allow: SearchBudget,
        bounds: Bounds,
        narrowing: Narrowing,
    ) -> Result<SessionCheck, CheckRefusal> {
        let with_request = narrowing.run_with_request(self, &questions).filter(|_| from == CheckFrom::Start);
        let narrowing = Narrowing { one_request: with_request.is_some(), ..narrowing };
        SessionCheck::new(with_request.as_ref().unwrap_or(self), from, questions, allow, bounds, narrowing)
    }

    /// Returns the omissions that [`Session::check`] would have with the same arguments.
    pub fn omissions(&self, from: CheckFrom, questions: &[Question], allow: SearchBudget) -> Vec<Omission> {
        Scope::new(self, from, questions, allow).omissions(questions)
    }

    /// Returns the shortfalls that [`Session::check`] would have with the same arguments.
    pub fn shortfalls(&self, from: CheckFrom, questions: &[Question], allow: SearchBudget) -> Vec<Shortfall> {
        shortfall::find(self, from, questions, allow)
    }

    /// Returns a digest that identifies a search's input: the cluster and its mistakes, the starting state, and the
    /// remaining requests and faults.
    pub fn search_digest(&self, from: CheckFrom) -> u64 {
        check::search_digest(self, from)
    }

    /// Returns the commands of the current branch that remain after `from`. A search may make their requests at any
    /// time, and adds their faults to its allowance.
    pub fn remaining_commands(&self, from: CheckFrom) -> Vec<Command> {
        let done = if from == CheckFrom::Start { 0 } else { self.lines_done() };
        self.branch().commands().filter(|(index, _)| *index >= done).map(|(_, command)| command.clone()).collect()
    }

    /// Returns the requests that a search of these questions may make.
    pub fn searched_requests(&self, from: CheckFrom, questions: &[Question]) -> Vec<(NodeId, Value)> {
        let own = requests_of(&self.remaining_commands(from));
        if !own.is_empty() || from == CheckFrom::Here {
            return own;
        }
        Scenario::new(self.scenario.settings.clone()).with_requests_for(questions).requests()
    }

    /// Saves a search result in the scenario. It replaces an earlier result of the same search, or the oldest result if
    /// the list is full.
    ///
    /// # Errors
    /// Fails without changing the scenario if its text would grow too large.
    pub fn keep_check(&mut self, checked: Checked) -> Result<(), CommandError> {
        let before = Rc::clone(&self.scenario);
        let saved = &mut Rc::make_mut(&mut self.scenario).checked;
        let asked = |checked: &Checked| (checked.asked.clone(), checked.from, checked.allow, checked.of);
        saved.retain(|known| asked(known) != asked(&checked));
        if saved.len() >= MAX_CHECKED {
            saved.remove(0);
        }
        saved.push(checked);
        self.check_text_capacity().inspect_err(|_| self.scenario = before)
    }

    /// Removes a saved search result from the scenario.
    pub fn forget_check(&mut self, checked: &Checked) {
        Rc::make_mut(&mut self.scenario).checked.retain(|known| known != checked);
    }

    /// Prepares `runs` random fault runs, with consecutive seeds from `first_seed`.
    ///
    /// Every run starts from the initial state and requests the values of the current branch, including those proposed
    /// manually. `wipes` replaces the scenario's `allow wipes`, and each `wipe` command in the branch allows one more.
    pub fn chaos(&self, wipes: u8, first_seed: u64, runs: u64) -> ChaosSearch {
        ChaosSearch::new(&self.chaos_scenario(wipes), first_seed, runs)
    }

    pub fn chaos_scenario(&self, wipes: u8) -> Scenario {
        let mut scenario = self.to_scenario(false);
        scenario.settings.allow.wipes = wipes;
        scenario
    }
}
