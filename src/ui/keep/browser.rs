//! Saves runs in local storage, which all tabs share. It holds the most recently changed run, which a new tab opens,
//! and a few earlier ones.
//!
//! Each run has one copy, identified by the time when it was saved. A tab replaces only the copy of its own run.

use crate::scenario::{Scenario, gallery, link, parse};
use crate::ui::platform::{self, KeepError};
use crate::ui::playground::Playground;
use std::cell::Cell;

/// The link of the last run. It has no timestamp, for compatibility with existing storage.
pub const RUN_KEY: &str = "paxos-run";
/// The time when the last run was saved, in Unix milliseconds.
const AT_KEY: &str = "paxos-run-at";
/// Earlier runs, newest first. Each line has an optional timestamp and a link. `rescue.js` also adds lines.
const EARLIER_KEY: &str = "paxos-old";
const MAX_EARLIER: usize = 8;
/// The whole origin shares a few million characters of storage, so one run and the list of earlier runs each have a
/// limit.
pub const MAX_KEPT_CHARS: usize = 400_000;
const MAX_EARLIER_CHARS: usize = 1_000_000;

#[derive(Clone, PartialEq, Debug)]
pub struct Kept {
    /// The time of saving in Unix milliseconds, or 0 if unknown.
    pub at: u64,
    pub link: String,
}

thread_local! {
    /// The id of the current run and the timestamp of its saved copy.
    static MINE: Cell<(u32, u64)> = const { Cell::new((0, 0)) };
}

/// Returns the timestamp of the current run's saved copy, or 0 if there is none.
pub fn mine(playground: &Playground) -> u64 {
    let (run, at) = MINE.get();
    if run == playground.shown().facts.run { at } else { 0 }
}

/// Records that `run` continues the copy saved at time `at`.
pub fn continue_from(run: u32, at: u64) {
    MINE.set((run, at));
}

pub fn last() -> Option<Kept> {
    let link = platform::kept(RUN_KEY)?;
    let at = platform::kept(AT_KEY).and_then(|at| at.parse().ok()).unwrap_or_default();
    Some(Kept { at, link })
}

/// Returns all saved runs except the current one, newest first.
pub fn others(playground: &Playground) -> Vec<Kept> {
    let mine = mine(playground);
    last().into_iter().chain(earlier()).filter(|kept| kept.at == 0 || kept.at != mine).collect()
}

/// Saves the current run as the last run.
pub fn keep(playground: &Playground, link: &str) -> Result<(), KeepError> {
    let (last, mine, now) = (last(), mine(playground), platform::now_whole());
    let is_mine = |last: &Kept| last.at != 0 && last.at == mine;
    let displaced = last.clone().filter(|last| last.link != link && !is_mine(last));
    let before = earlier();
    let runs = with(before.clone(), displaced, mine);
    let mut kept = write_earlier(&runs).and_then(|()| write_last(now, link));
    if kept == Err(KeepError::Full) {
        forget_last();
        platform::forget(EARLIER_KEY);
        kept = write_last(now, link);
        write_what_fits(if kept.is_ok() { runs } else { as_it_was(last, before, is_mine) });
    }
    if kept.is_ok() {
        continue_from(playground.shown().facts.run, now);
    }
    kept
}

/// Restores the last run after a failed save, and returns the earlier runs to write. An outdated copy of the current
/// run moves to that list instead, so that it is not mistaken for the current state.
fn as_it_was(last: Option<Kept>, earlier: Vec<Kept>, is_mine: impl Fn(&Kept) -> bool) -> Vec<Kept> {
    forget_last();
    match last {
        Some(last) if is_mine(&last) || write_last(last.at, &last.link).is_err() => with(earlier, Some(last), 0),
        _ => earlier,
    }
}

/// Moves the last run to the earlier runs if it matches, so that new tabs no longer open it.
pub fn retire(predicate: impl Fn(&Kept) -> bool) {
    if let Some(last) = last().filter(predicate) {
        forget_last();
        write_what_fits(with(earlier(), Some(last), 0));
    }
}

fn write_last(at: u64, link: &str) -> Result<(), KeepError> {
    platform::keep(AT_KEY, &at.to_string())?;
    platform::keep(RUN_KEY, link)
}

fn forget_last() {
    platform::forget(RUN_KEY);
    platform::forget(AT_KEY);
}

fn earlier() -> Vec<Kept> {
    read(&platform::kept(EARLIER_KEY).unwrap_or_default())
}

fn write_earlier(runs: &[Kept]) -> Result<(), KeepError> {
    if runs == earlier() { Ok(()) } else { platform::keep(EARLIER_KEY, &write(runs)) }
}

fn write_what_fits(mut runs: Vec<Kept>) {
    while write_earlier(&runs) == Err(KeepError::Full) && runs.pop().is_some() {}
}

/// Prepends `added`, removes the copy with timestamp `outdated`, and enforces the size limits.
fn with(mut runs: Vec<Kept>, added: Option<Kept>, outdated: u64) -> Vec<Kept> {
    runs.retain(|run| outdated == 0 || run.at != outdated);
    if let Some(added) = added.filter(|added| !is_of_the_gallery(&added.link)) {
        runs.retain(|run| run.link != added.link);
        runs.insert(0, added);
    }
    runs.truncate(MAX_EARLIER);
    while runs.iter().map(|run| run.link.len()).sum::<usize>() > MAX_EARLIER_CHARS {
        runs.pop();
    }
    runs
}

/// Whether the link is an unchanged gallery scenario, which needs no saving.
fn is_of_the_gallery(link: &str) -> bool {
    let bare = |scenario: Scenario| Scenario { checked: Vec::new(), ..scenario };
    let Ok(link) = link::decode(link) else { return false };
    let scenario = bare(link.scenario);
    gallery().iter().any(|entry| parse(entry.text).is_ok_and(|known| bare(known) == scenario))
}

fn read(text: &str) -> Vec<Kept> {
    let line = |line: &str| {
        let (at, link) = line.split_once(' ').unwrap_or(("0", line));
        Some(Kept { at: at.parse().ok()?, link: link.to_owned() })
    };
    text.lines().filter_map(line).collect()
}

fn write(runs: &[Kept]) -> String {
    let line = |run: &Kept| if run.at > 0 { format!("{} {}", run.at, run.link) } else { run.link.clone() };
    runs.iter().map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::{LinkOptions, Session};

    fn run(at: u64, link: &str) -> Kept {
        Kept { at, link: link.to_owned() }
    }

    #[test]
    fn earlier_runs_are_read_as_they_were_written() {
        let runs = [run(1_765_000_000_123, "p1.a"), run(0, "p1.b"), run(17, "p1.c")];
        assert_eq!(read(&write(&runs)), runs);
        assert_eq!(read("no line of ours\n17 p1.a\n"), [run(17, "p1.a")]);
    }

    #[test]
    fn each_run_has_one_copy_and_the_latest_comes_first() {
        let runs = with(vec![run(3, "x"), run(2, "y")], Some(run(4, "y")), 3);
        assert_eq!(runs, [run(4, "y")]);
    }

    #[test]
    fn earlier_runs_are_limited_in_size_and_number() {
        let long = "x".repeat(MAX_KEPT_CHARS);
        assert_eq!(with(vec![run(1, &long); 12], None, 0).len(), 2);
        assert_eq!(with(vec![run(1, "x"); 12], None, 0).len(), MAX_EARLIER);
    }

    #[test]
    fn recognizes_unchanged_gallery_scenarios() {
        let mut session = Session::new(parse(gallery()[0].text).expect("gallery scenarios parse"));
        session.play_to(30);
        let link = session.link(LinkOptions::default()).expect("the run fits in a link");
        assert!(is_of_the_gallery(&link));
        session.execute(crate::sim::Command::Crash(crate::protocol::NodeId::FIRST)).expect("n1 is up");
        assert!(!is_of_the_gallery(&session.link(LinkOptions::default()).expect("the run fits in a link")));
    }
}
