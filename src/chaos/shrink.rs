//! Shrinks a failing run by delta debugging over its commands (A. Zeller, R. Hildebrandt, *Simplifying and Isolating
//! Failure-Inducing Input*, 2002).
//!
//! The shrinker removes chunks of half the commands, then a quarter, and so on. It repeats the pass over single
//! commands until none can be removed. Then it tries simplifications: no loss, no duplication, no crash in the middle
//! of a step. The seed never changes, so the remaining messages keep their random draws.

use super::{Failed, Script};
use crate::sim::{Act, Command, Share};

/// The state of shrinking. `script` always fails.
pub struct Shrink {
    script: Script,
    failed: Failed,
    patience_ticks: u64,
    /// The number of commands to remove at once.
    length: usize,
    /// The index of the first command to remove.
    place: usize,
    /// Whether the current pass has removed anything.
    progressed: bool,
    /// The next simplification to try, once no single command can be removed.
    simplification: Option<usize>,
    trials: u32,
    max_trials: u32,
    ended: bool,
}

impl Shrink {
    pub fn new(script: Script, failed: Failed, patience_ticks: u64, max_trials: u32) -> Self {
        Self {
            length: (script.entries.len() / 2).max(1),
            script,
            failed,
            patience_ticks,
            place: 0,
            progressed: false,
            simplification: None,
            trials: 0,
            max_trials,
            ended: false,
        }
    }

    /// Returns the smallest failing script so far.
    pub fn script(&self) -> &Script {
        &self.script
    }

    pub fn failed(&self) -> Failed {
        self.failed
    }

    /// Returns the number of trials so far.
    pub fn trials(&self) -> u32 {
        self.trials
    }

    /// Whether shrinking has finished and shown that no command can be removed.
    pub fn is_minimal(&self) -> bool {
        self.ended
    }

    /// Runs one trial. Returns false if shrinking is complete or the trial limit was reached.
    pub fn step(&mut self) -> bool {
        if self.ended || self.trials >= self.max_trials {
            return false;
        }
        self.trials += 1;
        match self.simplification {
            None => self.leave_out(),
            Some(number) => self.simplify(number),
        }
        !self.ended
    }

    fn leave_out(&mut self) {
        let mut candidate = self.script.clone();
        let end = (self.place + self.length).min(candidate.entries.len());
        if self.place < end {
            candidate.entries.drain(self.place..end);
            match self.take_if_it_fails(candidate) {
                true => self.progressed = true,
                false => self.place = end,
            }
        }
        if self.place >= self.script.entries.len() {
            self.pass_over();
        }
    }

    /// Starts the next pass after all chunks of the current length were tried.
    fn pass_over(&mut self) {
        match self.length {
            1 if !self.progressed => self.simplification = Some(0),
            1 => {}
            length => self.length = length / 2,
        }
        (self.place, self.progressed) = (0, false);
    }

    /// Tries simplification `number`. On success, goes back to removing single commands.
    fn simplify(&mut self, number: usize) {
        let Some(candidate) = simplified(&self.script, number) else {
            self.ended = true;
            return;
        };
        self.simplification = Some(number + 1);
        if candidate != self.script && self.take_if_it_fails(candidate) {
            self.simplification = None;
        }
    }

    fn take_if_it_fails(&mut self, mut candidate: Script) -> bool {
        match candidate.replay(self.failed.failure, self.patience_ticks) {
            Some((moment, entries)) => {
                // Commands after the failure are irrelevant.
                candidate.entries.truncate(entries);
                self.failed.moment = moment;
                self.script = candidate;
                true
            }
            None => false,
        }
    }
}

/// Applies simplification `number`, which may change nothing. Returns `None` past the last one.
fn simplified(script: &Script, number: usize) -> Option<Script> {
    let mut script = script.clone();
    match number {
        0 => script.settings.loss = Share::default(),
        1 => script.settings.duplication = Share::default(),
        number => uncut(&mut script.entries.get_mut(number - 2)?.act),
    }
    Some(script)
}

fn uncut(act: &mut Act) {
    if let Act::Command(
        Command::Propose { crash_after, .. } | Command::Deliver { crash_after, .. } | Command::Fire { crash_after, .. },
    ) = act
    {
        *crash_after = None;
    }
}
