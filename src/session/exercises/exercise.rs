//! Exercises: the state of their goals, and the rules for the learner's moves.

use crate::engine::node::NodeId;
use crate::engine::search::SearchBudget;
use crate::engine::sim::{Command, ExerciseRule, Moment, RunLength};
use crate::protocols::BudgetUnit;
use crate::scenario::link::LinkError;
use crate::scenario::{Ask, AskKind, Expectation, MAX_MOVES, Scenario, Statement, allowance_of};
use crate::session::branches::branch::Branch;
use crate::session::history::any_timeline::AnyState;
use crate::session::views::build_view;
use crate::session::{LinkOptions, Session, Words};
use std::rc::Rc;

/// The state of an exercise at the cursor.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExerciseView {
    /// The 1-based line number, or 0 if the scenario was not parsed from text.
    pub line: u32,
    pub words: Words,
    /// The event count and moment at which the exercise starts, once the run has been simulated that far.
    pub asked_at: Option<(usize, Moment)>,
    /// Whether the cursor has reached the start.
    pub started: bool,
    pub goals: Vec<GoalView>,
    /// The learner's moves in the current branch.
    pub moves: Vec<Command>,
    /// The number of moves that are enough, or `None` for `moves none`. The learner may use more.
    pub moves_allowed: Option<u32>,
    /// Whether every goal is met, and no move lies after the cursor.
    pub solved: bool,
    /// Whether a goal failed when its time came.
    pub missed: bool,
}

/// One goal of an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GoalView {
    pub line: u32,
    pub expectation: Expectation,
    /// Whether the goal held when it was judged or, until then, whether it holds at the cursor.
    pub holds: bool,
    pub timing: GoalTiming,
    /// The reason for `holds`: what is true at that moment.
    pub facts: Vec<Expectation>,
}

/// When a goal is judged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GoalTiming {
    /// The goal has no time, so the state at the cursor counts.
    Open,
    /// The goal's line lies after the cursor. Its moment is unknown if it depends on the run.
    Pending(Option<Moment>),
    Judged(Moment),
}

impl GoalView {
    /// Whether the goal holds and is not waiting for its time.
    pub fn is_met(&self) -> bool {
        self.holds && !matches!(self.timing, GoalTiming::Pending(_))
    }
}

/// The line of a goal.
pub(crate) struct GoalLine<'a> {
    pub index: usize,
    pub expectation: &'a Expectation,
    /// The timing before the run reaches the line.
    pub timing: GoalTiming,
}

impl Branch {
    /// Returns the index of the `ask … moves` line.
    pub fn exercise_index(&self) -> Option<usize> {
        self.lines.iter().position(|line| line.item.what.is_exercise())
    }

    /// Iterates over the commands and their line indices.
    pub fn commands(&self) -> impl DoubleEndedIterator<Item = (usize, &Command)> {
        self.lines.iter().enumerate().filter_map(|(index, line)| match &line.item.what {
            Statement::Command(command) => Some((index, command)),
            _ => None,
        })
    }

    /// Iterates over the learner's commands and their line indices.
    pub fn moves(&self) -> impl DoubleEndedIterator<Item = (usize, &Command)> {
        self.commands().filter(|(index, _)| self.lines[*index].is_manual)
    }

    pub fn goals(&self, manual: bool) -> Vec<GoalLine<'_>> {
        let Some(ask) = self.exercise_index() else { return Vec::new() };
        let written = self.lines[..=ask].iter().fold(Moment::default(), |reached, line| line.item.reaches(reached));
        let start = self.reached_at(ask).map_or(written, |(_, moment)| moment.max(written));
        let (mut goals, mut due, mut is_timed) = (Vec::new(), Some(start), false);
        for (index, line) in self.lines.iter().enumerate().skip(ask).filter(|(_, line)| !line.is_manual) {
            let is_command = matches!(line.item.what, Statement::Command(_));
            let takes_unknown_time =
                matches!(line.item.what, Statement::Run(RunLength::Quiet) | Statement::RunUntil(_))
                    || (is_command && manual && line.item.at.is_none());
            due = line.item.at.or(due).map(|from| line.item.reaches(from)).filter(|_| !takes_unknown_time);
            is_timed |= is_command || due.is_none_or(|due| due > start);
            if let Statement::Expect(expectation) = &line.item.what {
                let timing = if is_timed { GoalTiming::Pending(due) } else { GoalTiming::Open };
                goals.push(GoalLine { index, expectation, timing });
            }
        }
        goals
    }
}

impl Session {
    /// Returns the state of the exercise at the cursor, or `None` if the current branch has no exercise.
    pub fn exercise(&self) -> Option<ExerciseView> {
        self.exercise_view(self.branch().exercise_index()?)
    }

    fn exercise_view(&self, ask: usize) -> Option<ExerciseView> {
        let (branch, done) = (self.branch(), self.cursor.state.next_entry());
        let item = &branch.lines[ask].item;
        let Statement::Ask(Ask { text, kind: AskKind::Exercise { moves } }) = &item.what else { return None };
        let goals: Vec<_> = self.goal_lines().iter().map(|goal| self.goal_view(goal)).collect();
        let is_played = ask < done && branch.moves().all(|(index, _)| index < done);
        Some(ExerciseView {
            line: item.line,
            words: build_view::words(text),
            asked_at: branch.reached_at(ask),
            started: ask < done,
            moves: branch.moves().map(|(_, command)| command.clone()).collect(),
            moves_allowed: *moves,
            solved: is_played && !goals.is_empty() && goals.iter().all(GoalView::is_met),
            missed: goals.iter().any(|goal| !goal.holds && matches!(goal.timing, GoalTiming::Judged(_))),
            goals,
        })
    }

    pub(super) fn goal_lines(&self) -> Vec<GoalLine<'_>> {
        self.branch().goals(self.scenario.settings.manual)
    }

    pub(in crate::session) fn is_past(&self, goal: &GoalLine<'_>) -> bool {
        goal.timing != GoalTiming::Open && goal.index < self.cursor.state.next_entry()
    }

    fn goal_view(&self, goal: &GoalLine<'_>) -> GoalView {
        let run = self.run_of(goal.expectation);
        let (position, timing) = match run.branch().reached_at(goal.index).filter(|_| self.is_past(goal)) {
            Some((position, moment)) => (position, GoalTiming::Judged(moment)),
            None => (run.cursor.position, goal.timing),
        };
        let (holds, facts) = self.judge_at(goal.expectation, position);
        let line = self.branch().lines[goal.index].item.line;
        GoalView { line, expectation: goal.expectation.clone(), holds, timing, facts }
    }

    /// Returns the indices of the current branch's lines that state a goal of the body. A model solution may have
    /// further `expect` lines, which are ordinary expectations.
    pub(in crate::session) fn goal_indices(&self) -> Vec<usize> {
        let goals = self.scenario.goals();
        self.goal_lines().iter().filter(|goal| goals.contains(goal.expectation)).map(|goal| goal.index).collect()
    }

    /// Moves the cursor to the start of the exercise. Returns false if there is none.
    pub fn seek_exercise(&mut self) -> bool {
        self.branch().exercise_index().is_some_and(|ask| self.seek_line(ask))
    }

    /// Returns the author's body, without the learner's moves and answers and without branches.
    pub fn handout(&self) -> Scenario {
        let lines = self.branches[0].lines.iter().filter(|line| !line.is_manual).map(|line| &line.item);
        let body = lines.filter(|item| !matches!(item.what, Statement::Pick(_))).cloned().collect();
        Scenario { body, branches: Vec::new(), ..(*self.scenario).clone() }
    }

    /// Returns the link that a learner hands in: the current branch, opening at the cursor.
    ///
    /// # Errors
    /// Fails if the run is too large for a link.
    pub fn hand_in(&self) -> Result<String, LinkError> {
        self.link(LinkOptions { all_branches: false, here: true })
    }

    // ----- the rules

    /// Returns the rule that forbids `command` at the cursor. `ask` is the index of the exercise's line.
    pub(in crate::session) fn broken_rule(&self, ask: usize, command: &Command) -> Option<ExerciseRule> {
        let goals = self.goal_lines();
        match command {
            _ if self.cursor.state.next_entry() <= ask => Some(ExerciseRule::TooEarly),
            _ if !goals.is_empty() && goals.iter().all(|goal| self.is_past(goal)) => Some(ExerciseRule::TooLate),
            _ if !command.is_move() => Some(ExerciseRule::NoMove),
            _ if self.past_moves().count() >= MAX_MOVES as usize => Some(ExerciseRule::Moves(MAX_MOVES)),
            Command::Propose { node, .. } if !self.scenario.settings.request_targets().contains(node) => {
                Some(ExerciseRule::NoProposer(*node))
            }
            _ => self.exceeded_allowance(command),
        }
    }

    fn exceeded_allowance(&self, command: &Command) -> Option<ExerciseRule> {
        let allowed = allowance_of(self.scenario.settings.allow, []);
        let used = self.faults_used();
        let after = add_faults(used, command, || Some(Rc::clone(&self.cursor.state)));
        if after.wipes > allowed.wipes.max(used.wipes) {
            return Some(ExerciseRule::Wipes(allowed.wipes));
        }
        if after.crashes > allowed.crashes.max(used.crashes) {
            return Some(ExerciseRule::Crashes(allowed.crashes));
        }
        if after.breaks > allowed.breaks.max(used.breaks) {
            return Some(ExerciseRule::Breaks(allowed.breaks));
        }
        if self.is_timeout(command) && self.timeouts_used() >= allowed.ballots {
            return Some(ExerciseRule::Timeouts(allowed.ballots));
        }
        let node = self.ballot_starter(command)?;
        let started = self.cursor.state.ballots_started_by(command);
        let is_exceeded = started > 0 && self.ballots_used(node).saturating_add(started) > allowed.ballots;
        is_exceeded.then_some(ExerciseRule::Ballots(node, allowed.ballots))
    }

    /// Returns the scenario's `allow`, minus the faults among the moves before the cursor. Ballots are counted for each
    /// node, by [`Session::ballots_used`].
    pub fn allowance_left(&self) -> SearchBudget {
        let (allowed, used) = (allowance_of(self.scenario.settings.allow, []), self.faults_used());
        let wipes = allowed.wipes.saturating_sub(used.wipes);
        let crashes = allowed.crashes.saturating_sub(used.crashes).saturating_sub(wipes);
        let ballots = allowed.ballots.saturating_sub(self.timeouts_used());
        SearchBudget { ballots, crashes, wipes, breaks: allowed.breaks.saturating_sub(used.breaks) }
    }

    /// Whether the command uses up one of the allowed timeouts.
    fn is_timeout(&self, command: &Command) -> bool {
        self.scenario.settings.protocol.budget_unit() == BudgetUnit::Timeouts
            && matches!(command, Command::Fire { .. } | Command::FireOf { .. })
    }

    fn timeouts_used(&self) -> u8 {
        self.past_moves().filter(|(_, command)| self.is_timeout(command)).count().try_into().unwrap_or(u8::MAX)
    }

    /// Returns the number of ballots that the moves before the cursor made `node` start.
    pub fn ballots_used(&self, node: NodeId) -> u8 {
        let moves = self.past_moves().filter(|(_, command)| self.ballot_starter(command) == Some(node));
        let started = moves.filter_map(|(index, command)| Some(self.state_before(index)?.ballots_started_by(command)));
        started.fold(0, u8::saturating_add)
    }

    /// Returns the node whose ballots count if `command` starts one. Restarts never count. Deliveries count only in a
    /// manual run, because messages otherwise arrive without the learner's help.
    fn ballot_starter(&self, command: &Command) -> Option<NodeId> {
        match command {
            Command::Propose { node, .. } | Command::Fire { node, .. } | Command::FireOf { node, .. } => Some(*node),
            Command::Deliver { message, .. } if self.scenario.settings.manual => Some(message.to),
            Command::Notice { node, .. } if self.scenario.settings.manual => Some(*node),
            _ => None,
        }
    }

    pub(super) fn faults_used(&self) -> SearchBudget {
        let add = |used, (index, command)| add_faults(used, command, || self.state_before(index));
        self.past_moves().fold(SearchBudget::NOTHING, add)
    }

    fn past_moves(&self) -> impl Iterator<Item = (usize, &Command)> {
        self.branch().moves().filter(|(index, _)| *index < self.cursor.state.next_entry())
    }

    fn state_before(&self, index: usize) -> Option<Rc<dyn AnyState>> {
        self.event_of_line(index).map(|(position, moment)| self.branch().timeline.state_at(position, moment))
    }
}

/// Adds a command's faults to `used`. `before` returns the state in which the command runs.
fn add_faults(used: SearchBudget, command: &Command, before: impl Fn() -> Option<Rc<dyn AnyState>>) -> SearchBudget {
    let faults = allowance_of(SearchBudget::NOTHING, [command]);
    let is_down = |node: &NodeId| before().is_some_and(|state| state.holds(&Expectation::Up(*node, false)));
    let crashes = if matches!(command, Command::Wipe(node) if is_down(node)) { 0 } else { faults.crashes };
    SearchBudget {
        crashes: used.crashes.saturating_add(crashes),
        wipes: used.wipes.saturating_add(faults.wipes),
        breaks: used.breaks.saturating_add(faults.breaks),
        ..used
    }
}
