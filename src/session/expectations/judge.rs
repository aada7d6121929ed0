//! Plays a run to a given line within a limit, and evaluates expectations there. Questions and exercises build on this.

use crate::engine::sim::Moment;
use crate::scenario::Expectation;
use crate::session::Session;
use crate::session::branches::branch::Branch;

/// The maximum number of events that are simulated to judge a question or an exercise.
pub const MAX_TASK_EVENTS: usize = 50_000;

impl Branch {
    /// Returns the event count and moment at which a line other than a command was executed.
    pub fn reached_at(&self, index: usize) -> Option<(usize, Moment)> {
        let reached = self.timeline.reached().iter().find(|reached| reached.place == index)?;
        Some((reached.events_before, reached.moment))
    }

    /// Simulates until the line has been executed. Returns false if that needs more than `max_events` events.
    pub fn play_past(&mut self, index: usize, max_events: usize) -> bool {
        while self.timeline.frontier().next_entry() <= index {
            if self.event_count() > max_events || !self.advance(Moment::END) {
                return false;
            }
        }
        true
    }

    /// Simulates up to `moment`. Returns false if that needs more than `max_events` events.
    pub fn play_within(&mut self, moment: Moment, max_events: usize) -> bool {
        while self.event_count() <= max_events && self.advance(moment) {}
        self.event_count() <= max_events
    }
}

impl Session {
    /// Applies [`Branch::play_past`] to this run and to the comparison run, which has the same line indices.
    pub(in crate::session) fn play_past(&mut self, index: usize, max_events: usize) -> bool {
        self.branch_mut().play_past(index, max_events)
            && self.comparison.as_mut().is_none_or(|other| other.session.play_past(index, max_events))
    }

    /// Moves the cursor to a line other than a command. Returns false if the line lies beyond [`MAX_TASK_EVENTS`].
    pub(in crate::session) fn seek_line(&mut self, index: usize) -> bool {
        self.branch_mut().play_past(index, MAX_TASK_EVENTS);
        let Some((position, moment)) = self.branch().reached_at(index) else { return false };
        self.set_cursor(position, moment);
        true
    }

    /// Returns the run that the expectation is about.
    pub(in crate::session) fn run_of(&self, expectation: &Expectation) -> &Session {
        self.comparison().filter(|_| matches!(expectation, Expectation::Beside(_))).unwrap_or(self)
    }

    /// Whether the expectation holds after `position` events of the run that it is about.
    pub(in crate::session) fn holds_at(&self, expectation: &Expectation, position: usize) -> bool {
        match expectation {
            Expectation::Beside(inner) => self.comparison().is_some_and(|other| other.holds_at(inner, position)),
            _ if position == self.cursor.position => self.branch().holds_in(expectation, &*self.cursor.state, position),
            _ => self.branch().holds_in(expectation, &*self.cursor_at(position).state, position),
        }
    }

    /// Like [`Session::holds_at`], and also returns what is true: the expectation itself, or the actual values.
    pub(in crate::session) fn judge_at(&self, expectation: &Expectation, position: usize) -> (bool, Vec<Expectation>) {
        if self.holds_at(expectation, position) {
            return (true, vec![expectation.clone()]);
        }
        let mut facts = self.actual_values_at(expectation, position).unwrap_or_default();
        if matches!(expectation, Expectation::Told(..)) {
            // The client's last reply is the reason. Its session state and watch events would only distract.
            facts.truncate(1);
        }
        (false, facts)
    }
}
