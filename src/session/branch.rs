//! One branch of a run: its script lines, its timeline and its history.

use super::history::{Chronicle, History};
use super::reel::{self, Advanced, Reel, State};
use super::{digest_of, looks};
use crate::scenario::{Expectation, Item, Settings, What};
use crate::sim::{Act, Entry, Moment, Reached, Run};
use std::cell::Cell;
use std::rc::Rc;

/// A script line and its origin.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Line {
    pub item: Item,
    /// Whether the user entered the line during the run, as opposed to the scenario's author.
    pub by_hand: bool,
    /// The original form of the `run` line that this command interrupted, for undo to restore.
    pub displaced: Option<Item>,
}

#[derive(Clone, Debug)]
pub(super) struct Branch {
    /// The parent's index and the moment of the fork.
    pub parent: Option<(usize, Moment)>,
    /// All lines from the start, including those shared with the parent.
    pub lines: Vec<Line>,
    /// The number of leading lines shared with the parent.
    pub shared: usize,
    pub reel: Box<dyn Reel>,
    pub chronicle: Chronicle,
    /// The digest of the frontier, cached because hashing a long log is slow.
    digest: Cell<Option<u64>>,
    /// For each evaluated expectation, its line index and whether it held.
    pub verdicts: Vec<(usize, bool)>,
    /// The line index and end moment of the `run until` whose goal was met most recently.
    pub goal_met: Option<(usize, Moment)>,
}

impl Line {
    /// Creates a line that comes from the scenario text.
    pub fn written(item: &Item) -> Self {
        Self { item: item.clone(), by_hand: false, displaced: None }
    }
}

/// Converts lines to the simulation's script.
pub(super) fn entries(lines: &[Line]) -> Vec<Entry> {
    let act = |what: &What| match what {
        What::Command(command) => Act::Command(command.clone()),
        What::Run(run) => Act::Run(*run),
        What::RunUntil(_) => Act::Run(Run::Quiet),
        What::Caption(_) | What::Expect(_) | What::Comment(_) => Act::Mark,
    };
    lines.iter().map(|line| Entry { at: line.item.at, act: act(&line.item.what) }).collect()
}

impl Branch {
    pub fn new(settings: &Settings, lines: Vec<Line>) -> Self {
        let reel = reel::reel(settings, entries(&lines));
        let mut branch = Self {
            parent: None,
            lines,
            shared: 0,
            reel,
            chronicle: Chronicle::default(),
            digest: Cell::default(),
            verdicts: Vec::new(),
            goal_met: None,
        };
        branch.watch_goal(false);
        branch
    }

    /// Rewinds to `position` events and time `moment`, then replaces the lines.
    ///
    /// The new lines must match the old ones that were executed by then. Lines from index `same` on may differ in any
    /// case.
    pub fn rewrite(&mut self, position: usize, moment: Moment, same: usize, lines: Vec<Line>) {
        self.digest.take();
        self.reel.rewrite(position, moment, same, entries(&lines), &mut self.chronicle);
        self.lines = lines;
        self.goal_met = None;
        self.reword();
        self.watch_goal(false);
        let is_caption = |reached: &&Reached| {
            self.lines.get(reached.place).is_some_and(|line| matches!(line.item.what, What::Caption(_)))
        };
        self.chronicle.captions.truncate(self.reel.reached().iter().filter(is_caption).count());
        let done = self.reel.frontier().next_entry();
        self.verdicts.retain(|(place, _)| *place < done);
        // A link records only the frontier, so the frontier must determine which lines have been executed.
        self.settle(self.frontier());
    }

    /// Updates the timeline's script after lines were replaced by equivalent ones at the same indices.
    pub fn reword(&mut self) {
        self.reel.reword(self.script());
    }

    /// Returns the state at `moment`. Simulates a copy of the branch if `moment` is beyond the frontier.
    pub fn state_by(&self, moment: Moment) -> Rc<dyn State> {
        let state = |reel: &dyn Reel| reel.state_at(reel.position_at(moment), moment);
        if self.frontier() >= moment {
            return state(&*self.reel);
        }
        let mut played = self.clone();
        played.play_to(moment);
        state(&*played.reel)
    }

    /// Executes the next event or line that is due by `until`. Returns false if there is none.
    pub fn advance(&mut self, until: Moment) -> bool {
        let advanced = self.reel.advance(until, &mut self.chronicle);
        if advanced == Advanced::Event {
            self.digest.take();
            self.watch_goal(true);
        }
        if advanced == Advanced::Line {
            self.record_reached();
        }
        advanced != Advanced::Nothing
    }

    /// Executes the non-event lines that are due by `moment`, which must not be later than the next event.
    pub fn settle(&mut self, moment: Moment) {
        while self.reel.advance_entry(moment) {
            self.record_reached();
        }
    }

    /// Extends the simulation up to and including `moment`.
    pub fn play_to(&mut self, moment: Moment) {
        while self.advance(moment) {}
        if self.reel.position_at(moment) == self.event_count() {
            self.settle(moment);
        }
    }

    /// Discards everything simulated after `moment`.
    pub fn cut_to(&mut self, moment: Moment) {
        if self.frontier() > moment {
            self.rewrite(self.reel.position_at(moment), moment, usize::MAX, self.lines.clone());
        }
    }

    /// Plays to the end of the script. Returns false if the event limit is reached first.
    pub fn play_out(&mut self) -> bool {
        while self.reel.frontier().next_entry() < self.lines.len() {
            if !self.advance(Moment::END) {
                return false;
            }
        }
        true
    }

    fn record_reached(&mut self) {
        let Some(Reached { place, moment, events_before, .. }) = self.reel.reached().last().copied() else {
            return;
        };
        match self.lines.get(place).map(|line| &line.item.what) {
            Some(What::Caption(words)) => {
                let caption = (events_before, moment, looks::words(words));
                self.chronicle.captions.push(caption);
            }
            Some(What::Expect(expectation)) => self.verdicts.push((place, self.holds(expectation))),
            Some(What::RunUntil(goal)) => self.verdicts.push((place, self.meets(goal))),
            _ => {}
        }
        self.watch_goal(false);
    }

    /// Whether the expectation holds at the frontier.
    pub fn holds(&self, expectation: &Expectation) -> bool {
        match expectation {
            Expectation::Told(client, text) => self.chronicle.told.holds(*client, text),
            Expectation::ToldTimes(client, text, count) => {
                self.chronicle.told.count(*client, text, usize::MAX) == *count as usize
            }
            of_state => self.reel.frontier().holds(of_state),
        }
    }

    pub fn history(&self) -> History<'_> {
        self.chronicle.history(&*self.reel)
    }

    pub fn event_count(&self) -> usize {
        self.reel.moments().len()
    }

    /// Returns the digest of the state at the frontier.
    pub fn end_digest(&self) -> u64 {
        let digest = self.digest.get().unwrap_or_else(|| digest_of([self.reel.frontier()]));
        self.digest.set(Some(digest));
        digest
    }

    /// Returns the latest simulated moment.
    pub fn frontier(&self) -> Moment {
        let events = self.reel.frontier().now();
        let entries = self.reel.reached().last().map_or(Moment::default(), |reached| reached.moment);
        events.max(entries)
    }
}
