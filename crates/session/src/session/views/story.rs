//! Finds the author's captions and branch, whatever a reader has done to the run.

use crate::scenario::{Scenario, ScriptLine, Statement};
use crate::session::branches::branch::{Branch, BranchLine};
use crate::session::{MAX_BRANCHES, MAX_TASK_EVENTS, Session, View};
use paxos_engine::sim::Moment;

/// Playback runs up to this many ticks past a caption, so that new messages visibly leave their sender.
const SETTLING_TICKS: u64 = 5;

/// The place of a caption in the author's run.
#[derive(Clone, Copy, Debug)]
pub struct CaptionPlace {
    /// The moment of the last earlier text, or else the start.
    pub previous: Moment,
    pub moment: Moment,
    /// Where playback pauses. No event or text lies between `moment` and this.
    pub rest: Moment,
}

fn written_branch(scenario: &Scenario) -> Branch {
    Branch::new(&scenario.settings, scenario.body.iter().map(BranchLine::scripted).collect())
}

impl CaptionPlace {
    /// Returns `None` unless the run reaches the caption with this number within [`MAX_TASK_EVENTS`].
    pub fn of(scenario: &Scenario, number: usize) -> Option<Self> {
        let mut numbered = scenario.body.iter().enumerate().filter(|(_, line)| line.what.as_caption().is_some());
        let (line, mut branch) = (numbered.nth(number.checked_sub(1)?)?.0, written_branch(scenario));
        branch.play_past(line, MAX_TASK_EVENTS);
        let (position, moment) = branch.reached_at(line)?;
        let event = branch.next_tick(position).filter(|_| scenario.settings.beside.is_none()).unwrap_or(moment.tick);
        branch.play_within(Moment::at_tick(event), MAX_TASK_EVENTS);
        let texts = || branch.history().captions().iter().map(|(_, moment, _)| *moment);
        let next = texts().find(|text| *text > moment).map_or(event, |text| text.tick.min(event));
        let settled = moment.tick + (next.saturating_sub(moment.tick) / 2).min(SETTLING_TICKS);
        let previous = texts().rfind(|text| *text < moment).unwrap_or_default();
        Some(Self { previous, moment, rest: moment.max(Moment::at_tick(settled)) })
    }
}

fn statements<'a>(lines: impl Iterator<Item = &'a ScriptLine>) -> Vec<(Option<Moment>, &'a Statement)> {
    let lines = lines.filter(|line| !matches!(line.what, Statement::Pick(_) | Statement::Comment(_)));
    lines.map(|line| (line.at, &line.what)).collect()
}

impl Session {
    fn is_written(&self, branch: &Branch) -> bool {
        statements(branch.lines.iter().map(|line| &line.item)) == statements(self.scenario.body.iter())
    }

    /// Whether the current branch plays the scenario's body, without a change by the user.
    pub fn is_on_written_branch(&self) -> bool {
        self.is_written(self.branch())
    }

    /// Shows a branch that plays the scenario's body, and adds one if the user has changed them all. Returns false if
    /// the run has no room for it.
    pub fn show_written_branch(&mut self) -> bool {
        if self.is_on_written_branch() {
            return true;
        }
        if let Some(branch) = self.tree.branches().iter().position(|branch| self.is_written(branch)) {
            return self.show_branch(branch);
        }
        let (mut grown, index) = (self.clone(), self.tree.branches().len());
        grown.tree.add_unshared(written_branch(&self.scenario));
        let fits = index < MAX_BRANCHES && grown.show_branch(index) && grown.check_text_capacity().is_ok();
        if fits {
            *self = grown;
        }
        fits
    }

    /// Returns the number of the latest text in `view`, unless that text is a question or a task.
    pub fn caption_number_in(&self, view: &View) -> Option<usize> {
        let texts = self.branch().lines.iter().map(|line| &line.item.what).filter(|what| what.shown_text().is_some());
        let reached = texts.zip(self.history().captions());
        let reached =
            reached.take_while(|(_, (position, moment, _))| *position <= view.position && *moment <= view.moment);
        let numbered: Vec<_> = reached.map(|(what, _)| what.as_caption().is_some()).collect();
        numbered.last()?.then(|| numbered.iter().filter(|is_numbered| **is_numbered).count())
    }
}
