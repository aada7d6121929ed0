//! Converts a run to and from scenarios, texts and links.

use super::branches::branch::{Branch, BranchLine};
use super::{Session, digest_of};
use crate::engine::sim::{CommandError, MANUAL_PACE_TICKS, Moment, RunLength};
use crate::scenario::link::{LinkError, RunLink, decode, encode};
use crate::scenario::{BranchSection, MAX_ITEMS, MAX_TEXT_BYTES, Scenario, ScriptLine, Statement, format};
use std::rc::Rc;

/// An upper bound on the length of a command line: enough for the longest value with its time, or a partition of 99
/// nodes.
const COMMAND_BYTES: usize = 600;
/// An upper bound on the length of a `run to` line.
const FRONTIER_BYTES: usize = 32;

/// The optional contents of a link. Every link records how far its branches were played and which lines the user
/// entered.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct LinkOptions {
    /// Whether to include every branch instead of only the current one.
    pub all_branches: bool,
    /// Whether the link opens at the cursor instead of at the start.
    pub here: bool,
}

/// A run restored from a link.
#[derive(Clone, Debug)]
pub struct OpenedLink {
    /// The replayed run, with the cursor at the link's moment.
    pub session: Session,
    /// Whether the replay matches the link's digest. If not, the link comes from a version that behaved differently.
    pub faithful: bool,
}

/// Exports a branch's lines, starting at an index.
type LineExporter = fn(&Branch, usize) -> Vec<ScriptLine>;

impl Session {
    /// Exports the current branch, or all branches with the first one as the scenario's body.
    pub fn to_scenario(&self, all_branches: bool) -> Scenario {
        self.export_with(all_branches, lines_with_frontier)
    }

    pub(super) fn export_with(&self, all_branches: bool, export: LineExporter) -> Scenario {
        let mut scenario = (*self.scenario).clone();
        scenario.branches = Vec::new();
        scenario.body = export(if all_branches { &self.branches[0] } else { self.branch() }, 0);
        if all_branches {
            let section = |branch: &Branch| {
                let (parent, from) = branch.parent.unwrap_or_default();
                let mut body = export(branch, branch.shared);
                // Drop a final `run to` that ends before the fork. Undo can produce one, and the parser rejects it.
                body.pop_if(
                    |last| matches!(last.what, Statement::Run(RunLength::To(moment)) if last.at.is_none() && moment < from),
                );
                BranchSection { parent: parent + 1, from, body, line: 0 }
            };
            scenario.branches = self.branches.iter().skip(1).map(section).collect();
        }
        scenario
    }

    /// Formats [`Session::to_scenario`] as text.
    pub fn text(&self, all_branches: bool) -> String {
        format(&self.to_scenario(all_branches))
    }

    /// Checks that the text and the link of all branches have room for one more command.
    pub(super) fn check_text_capacity(&self) -> Result<(), CommandError> {
        if self.is_far_from_full() {
            return Ok(());
        }
        let scenario = self.export_with(true, lines);
        let sections = scenario.branches.iter().map(|section| &section.body);
        // An exported text ends each branch with a `run to` line that records how far the branch was played.
        let frontiers = self.branches.len();
        let items: usize = sections.chain([&scenario.body]).map(Vec::len).sum::<usize>() + frontiers;
        // A new branch may copy the scenario's remaining lines.
        let copied: usize = if self.in_the_past() { self.branch().lines.len() } else { 0 };
        if items + copied + 2 > MAX_ITEMS {
            return Err(CommandError::TooManyCommands(MAX_ITEMS));
        }
        let bytes = format(&scenario).len() + if copied > 0 { format(&self.scenario).len() } else { 0 };
        if bytes + frontiers * FRONTIER_BYTES + 2 * COMMAND_BYTES > MAX_TEXT_BYTES {
            return Err(CommandError::TextFull(MAX_TEXT_BYTES));
        }
        Ok(())
    }

    /// Whether the run is well below the size limits. This quick estimate errs on the safe side by counting shared
    /// lines once per branch.
    pub(super) fn is_far_from_full(&self) -> bool {
        let lines: usize = self.branches.iter().map(|branch| branch.lines.len() + 1).sum();
        let commands_bytes = lines * COMMAND_BYTES;
        lines + 2 <= MAX_ITEMS
            && commands_bytes < MAX_TEXT_BYTES
            && format(&self.scenario).len() * self.branches.len() + commands_bytes <= MAX_TEXT_BYTES
    }

    /// Encodes the run as a URL fragment, without the `#`.
    ///
    /// # Errors
    /// Fails if the run is too large for a link.
    pub fn link(&self, options: LinkOptions) -> Result<String, LinkError> {
        encode(&self.to_link(options))
    }

    pub(super) fn to_link(&self, options: LinkOptions) -> RunLink {
        // A link has a field for how far each branch was played, so it needs no final `run to` lines.
        let scenario = self.export_with(options.all_branches, lines);
        let (branches, branch) = match options.all_branches {
            true => (&self.branches[..], self.current_branch),
            false => (std::slice::from_ref(self.branch()), 0),
        };
        let moment = options.here.then(|| self.moment());
        let mut frontiers: Vec<Moment> = branches.iter().map(Branch::frontier).collect();
        // Count the branch as played up to the cursor, which may be later than the last event.
        frontiers[branch] = frontiers[branch].max(moment.unwrap_or_default());
        let bodies = std::iter::once(&scenario.body).chain(scenario.branches.iter().map(|section| &section.body));
        let manual_flags = |(branch, body): (&'_ Branch, &Vec<ScriptLine>)| {
            let from = branch.lines.len() - body.len();
            branch.lines[from..].iter().map(|line| line.is_manual).collect::<Vec<_>>()
        };
        let by_hand = branches.iter().zip(bodies).flat_map(manual_flags).collect();
        let digest = frontier_digest(branches);
        RunLink { scenario, digest, moment, branch, frontiers, by_hand }
    }

    /// Restores a run from a link.
    ///
    /// # Errors
    /// Fails if the text is not a playground link, or if the link is damaged, too large or from a newer version.
    pub fn open(link: &str) -> Result<OpenedLink, LinkError> {
        decode(link).map(Self::restore)
    }

    pub(super) fn restore(link: RunLink) -> OpenedLink {
        let mut session = Session::with_manual_lines(link.scenario, &link.by_hand);
        for (branch, frontier) in session.branches.iter_mut().zip(&link.frontiers) {
            // Rewind first, because opening a child branch may have played this branch further than the link records.
            branch.truncate_to(*frontier);
            branch.play_to(*frontier);
        }
        let faithful = frontier_digest(&session.branches) == link.digest;
        session.current_branch = link.branch.min(session.branches.len() - 1);
        session.seek(link.moment.unwrap_or_default());
        session.restart_comparison();
        OpenedLink { session, faithful }
    }

    /// Creates the scenario's further branches. `by_hand` yields, for each line, whether the user entered it. Sections
    /// without a valid parent are skipped; the parser already rejects them.
    pub(super) fn open_sections(&mut self, by_hand: &mut impl Iterator<Item = bool>) {
        let scenario = Rc::clone(&self.scenario);
        for section in &scenario.branches {
            let Some(parent) = section.parent.checked_sub(1).filter(|parent| *parent < self.branches.len()) else {
                continue;
            };
            self.open_section(parent, section, by_hand);
        }
        self.current_branch = 0;
    }

    /// Adds the branch of one section, and leaves the cursor in its parent.
    pub(super) fn open_section(
        &mut self,
        parent: usize,
        section: &BranchSection,
        by_hand: &mut impl Iterator<Item = bool>,
    ) {
        self.current_branch = parent;
        self.seek(section.from);
        let shared = if section.from == Moment::default() { 0 } else { self.cursor.state.next_entry() };
        self.clamp_executed_lines(parent, shared, section.from);
        let mut lines = self.branch().lines[..shared].to_vec();
        let mut body = section.body.clone();
        let base = self.cursor.state.entry_base();
        anchor_first_line(&mut body, base, section.from, section.from, self.scenario.settings.manual);
        make_times_monotonic(&mut body, section.from);
        lines.extend(lines_of(&body, by_hand));
        let mut branch = self.branch().clone();
        branch.rewrite(self.cursor.position, self.cursor.moment, shared, lines);
        branch.parent = Some((parent, section.from));
        branch.shared = shared;
        self.branches.push(branch);
    }

    /// Plays the current branch and the comparison run to the end of the script, without moving the cursor. Returns
    /// false if the event limit is reached first.
    pub fn play_out(&mut self) -> bool {
        let comparison_ended = self.comparison.as_mut().is_none_or(|other| other.session.play_out());
        self.branch_mut().play_out() && comparison_ended
    }
}

/// Adjusts the lines so that their times never decrease, as the parser requires. `reached` is the earliest allowed
/// time.
///
/// Undo can leave a line timed before its predecessor. Such a line moves to right after the predecessor, and a `run`
/// line keeps its end time.
pub(super) fn make_times_monotonic(items: &mut [ScriptLine], mut reached: Moment) {
    for item in items {
        if let (Some(at), Statement::Run(RunLength::Ticks(ticks))) = (item.at.filter(|at| *at < reached), &item.what) {
            let end = Moment::at_tick(at.tick.saturating_add(*ticks));
            (item.at, item.what) = (None, Statement::Run(RunLength::To(end)));
        }
        item.at = item.at.map(|at| at.max(reached));
        if let Statement::Run(RunLength::To(moment)) = &mut item.what {
            *moment = reached.max(*moment);
        }
        reached = item.reaches(reached);
    }
}

/// Gives a branch's untimed first line an explicit time, no earlier than the fork.
///
/// Does nothing unless `base`, the moment at which the preceding line ended, is before the fork. `start` is the moment
/// from which durations count.
pub(super) fn anchor_first_line(items: &mut [ScriptLine], base: Moment, start: Moment, fork: Moment, manual: bool) {
    let first = items.iter_mut().find(|item| !matches!(item.what, Statement::Comment(_)));
    let Some(first) = first.filter(|first| first.at.is_none() && base < fork) else { return };
    let after = |ticks: u64| Moment::at_tick(start.tick.saturating_add(ticks)).max(fork);
    match &mut first.what {
        Statement::Run(RunLength::To(_)) => {}
        Statement::Run(RunLength::Ticks(ticks)) => first.what = Statement::Run(RunLength::To(after(*ticks))),
        Statement::Command(_) if manual => first.at = Some(after(MANUAL_PACE_TICKS)),
        _ => first.at = Some(fork),
    }
}

/// Converts script lines to branch lines. `by_hand` yields, for each line, whether the user entered it.
pub(super) fn lines_of(items: &[ScriptLine], by_hand: &mut impl Iterator<Item = bool>) -> Vec<BranchLine> {
    let line = |item| BranchLine { is_manual: by_hand.next().unwrap_or_default(), ..BranchLine::scripted(item) };
    items.iter().map(line).collect()
}

/// Returns one digest of the latest simulated states of all these branches.
fn frontier_digest(branches: &[Branch]) -> u64 {
    match branches {
        [branch] => branch.end_digest(),
        several => digest_of(several.iter().map(|branch| branch.timeline.frontier())),
    }
}

pub(super) fn lines(branch: &Branch, first: usize) -> Vec<ScriptLine> {
    branch.lines.iter().skip(first).map(|line| line.item.clone()).collect()
}

/// Returns the lines from index `first`, plus a final `run to` if the branch was played past its last line.
fn lines_with_frontier(branch: &Branch, first: usize) -> Vec<ScriptLine> {
    let mut items = lines(branch, first);
    // A `run to` from an earlier export is redundant if a timed line follows it.
    let timed: Vec<bool> = items.iter().skip(1).map(|next| next.at.is_some()).collect();
    let mut index = 0;
    items.retain(|item| {
        let followed = timed.get(index).copied().unwrap_or(false);
        index += 1;
        !(followed && matches!(item.what, Statement::Run(RunLength::To(_))))
    });
    let all_done = branch.timeline.frontier().next_entry() >= branch.lines.len();
    let last_reached = branch.timeline.reached().last().map_or(Moment::default(), |reached| reached.moment);
    let last_line = branch.timeline.frontier().entry_base().max(last_reached);
    if all_done && branch.frontier() > last_line {
        items.pop_if(|item| matches!(item.what, Statement::Run(RunLength::To(_))));
        items.push(ScriptLine { at: None, what: Statement::Run(RunLength::To(branch.frontier())), line: 0 });
    }
    items
}
