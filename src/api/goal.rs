//! The search for an exercise's goal, for the page's worker.

use super::{error, link_error, to_js};
use crate::engine::search::Bounds;
use crate::session::{CheckFrom, GoalOptions, GoalSearch, GoalVerdict, Session};
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
pub struct GoalCheck(GoalSearch);

#[derive(Serialize)]
struct GoalSearchObject {
    verdict: &'static str,
    states: f64,
    /// The moves of the solution, one per line.
    script: String,
}

#[wasm_bindgen]
impl GoalCheck {
    /// Prepares a search from the cursor of the run in `link`.
    ///
    /// # Errors
    /// Throws if the link is invalid or its run has no goal.
    #[wasm_bindgen(constructor)]
    pub fn new(link: &str, max_states: u32, max_megabytes: u32) -> Result<GoalCheck, JsValue> {
        let session = Session::open_exact(link).map_err(|error| link_error(&error))?.session;
        let max_bytes = (max_megabytes as usize).saturating_mul(1 << 20);
        let bounds = Bounds { max_states, max_bytes, ..Bounds::default() };
        session.search_goal(CheckFrom::Here, GoalOptions { bounds, ..GoalOptions::default() }).map(Self).map_err(error)
    }

    /// Explores about `budget` states. Returns true once the search has ended.
    pub fn advance(&mut self, budget: u32) -> bool {
        self.0.advance(budget as usize).is_some()
    }

    /// Does nothing, because an unfinished search already has the verdict `undecided`.
    pub fn stop(&self) {}

    /// Returns the result so far.
    ///
    /// # Errors
    /// Throws only if serialization fails.
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        self.result()
    }

    /// # Errors
    /// Throws only if serialization fails.
    pub fn result(&self) -> Result<JsValue, JsValue> {
        let (verdict, script) = match self.0.verdict() {
            GoalVerdict::Reached(solution) => ("reached", self.0.script(&solution.moves).join("\n")),
            GoalVerdict::Unreachable => ("unreachable", String::new()),
            GoalVerdict::Undecided => ("undecided", String::new()),
        };
        to_js(&GoalSearchObject { verdict, states: self.0.state_count() as f64, script })
    }
}
