//! Turns the changes of the logs into marks. A folded write is a column, and every other change stands at its event.

use super::detail::Detail;
use super::facts::{Change, ChangeKind, Commit, Facts, Purpose};
use crate::entry::{DrawnEntry, EntryState};
use crate::flow::shown::chart::{OutcomeKind, OutcomeMark};
use crate::flow::shown::label::{Fill, Label, Piece};
use crate::flow::shown::marks::Look;
use crate::flow::shown::round::RoundKind;
use paxos_engine::node::Kind;
use paxos_i18n::phrases::Phrase;
use std::ops::RangeInclusive;

/// A mark with more entries than this has one box for them all.
const MAX_TYPED_CELLS: usize = 3;
const MAX_ROUTINE_CELLS: usize = 2;

/// A box on a ribbon, for one entry or for several.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Cell {
    /// The step of its last change.
    pub step: usize,
    /// The last of its entries.
    pub entry: DrawnEntry,
    /// If it has several entries, the id of the first one.
    pub first_id: Option<String>,
    /// Takes the place of the command.
    pub note: Option<Label>,
}

/// Uneventful writes: the same boxes on each server that stores them, beside one stem.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Column {
    /// From the start of its first write to its last copy.
    pub steps: RangeInclusive<usize>,
    /// The step of its last commit.
    pub commit: usize,
    /// Each lane with its boxes. All have the same number, but a server may lack some.
    pub rows: Vec<(usize, Vec<Option<Cell>>)>,
    pub(super) entries: Vec<usize>,
    copies: Vec<usize>,
}

/// What one event or one synchronization does to a log.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Store {
    pub lane: usize,
    pub steps: RangeInclusive<usize>,
    pub cells: Vec<Cell>,
    /// The arrow that has brought it, or that stands for those which have.
    pub(super) cause: Option<usize>,
    pub(super) changes: Vec<usize>,
}

pub(super) fn marks(detail: &Detail<'_>, stems: &[OutcomeMark]) -> (Vec<Column>, Vec<Store>) {
    let mut columns = columns(detail);
    columns.retain(|column| !hides_something(detail.facts, column, stems));
    let mut is_in_column = vec![false; detail.facts.changes.len()];
    for column in &mut columns {
        column.copies.iter().for_each(|copy| is_in_column[*copy] = true);
        column.rows = rows(detail, column);
    }
    (columns, stores(detail, &is_in_column))
}

/// Folded writes share a column if they overlap, or if nobody has typed them and nothing else happens between them.
fn columns(detail: &Detail<'_>) -> Vec<Column> {
    let facts = detail.facts;
    let news = news(detail);
    let mut columns: Vec<Column> = Vec::new();
    for (index, write) in detail.writes.iter().enumerate().filter(|(_, write)| write.is_folded) {
        let (start, commit) = (*write.steps.start(), *write.steps.end());
        let copies = timely_copies(detail, index);
        let last = copies.iter().map(|copy| facts.changes[*copy].step).fold(commit, usize::max);
        let joins = |column: &&mut Column| {
            let before = column.entries[column.entries.len() - 1];
            let is_quiet =
                news.get(news.partition_point(|it| *it <= facts.entries[before].start)).is_none_or(|it| *it > start);
            let is_routine =
                |entry: &usize| detail.is_routine(*entry) && facts.entries[*entry].purpose != Purpose::NoOp;
            facts.entries[before].id.term == facts.entries[index].id.term
                && (start <= *column.steps.end() || is_quiet && column.entries.iter().chain([&index]).all(is_routine))
        };
        match columns.last_mut().filter(joins) {
            Some(column) => {
                column.steps = start.min(*column.steps.start())..=last.max(*column.steps.end());
                column.commit = column.commit.max(commit);
                column.entries.push(index);
                column.copies.extend(copies);
            }
            None => {
                columns.push(Column { steps: start..=last, commit, rows: Vec::new(), entries: vec![index], copies })
            }
        }
    }
    // A late copy of one write may still fall into the column of a later one.
    for column in &mut columns {
        let all = column.entries.iter().flat_map(|entry| detail.writes[*entry].copies.iter().copied());
        column.copies = all.filter(|copy| facts.changes[*copy].step <= *column.steps.end()).collect();
    }
    columns
}

/// Returns the steps at which the picture shows something else than a folded write.
fn news(detail: &Detail<'_>) -> Vec<usize> {
    let facts = detail.facts;
    let mut steps = facts.faults.clone();
    for lane in (0..facts.chart.lanes.len()).filter(|lane| facts.chart.lanes[*lane].is_client()) {
        steps.extend(super::clients::spans(facts, lane).iter().map(|span| span.step));
    }
    for (index, arrow) in facts.chart.arrows.iter().enumerate() {
        let is_open = detail.is_open(detail.rounds.index_of_arrow(index));
        steps.extend((is_open || detail.is_named[index] || arrow.name.label.kind == Kind::Event).then_some(arrow.sent));
    }
    steps.extend(detail.writes.iter().filter(|write| !write.is_folded).map(|write| *write.steps.start()));
    steps.sort_unstable();
    steps
}

/// Returns the copies up to the commit, and those that follow soon, before anything else happens.
fn timely_copies(detail: &Detail<'_>, entry: usize) -> Vec<usize> {
    let facts = detail.facts;
    let write = &detail.writes[entry];
    let commit = *write.steps.end();
    let [started, committed] = [*write.steps.start(), commit].map(|step| facts.chart.ticks[step]);
    let patience = committed + 3 * (committed - started) / 2;
    let is_other =
        |other: usize| !detail.writes[other].is_folded || facts.entries[other].id.term != facts.entries[entry].id.term;
    let is_timely = |copy: &Change<'_>| {
        let mut meanwhile = (entry..facts.entries.len()).take_while(|other| facts.entries[*other].start <= copy.step);
        facts.chart.ticks[copy.step] <= patience
            && !facts.has_fault_between(commit, copy.step)
            && facts.changes_at(copy.step).iter().all(|change| change.entry().is_some())
            && !meanwhile.any(|other| facts.entries[other].start > commit && is_other(other))
    };
    write
        .copies
        .iter()
        .copied()
        .filter(|it| facts.changes[*it].step <= commit || is_timely(&facts.changes[*it]))
        .collect()
}

/// Whether something else happens on one of a column's rows, which its boxes would cover.
fn hides_something(facts: &Facts<'_>, column: &Column, stems: &[OutcomeMark]) -> bool {
    let (first, last) = (*column.steps.start(), *column.steps.end());
    let has_row = |lane: usize| column.copies.iter().any(|copy| facts.changes[*copy].lane == lane);
    let start = facts.changes.partition_point(|change| change.step < first);
    let mut meanwhile = (start..facts.changes.len()).take_while(|index| facts.changes[*index].step <= last);
    let is_upset = |lane: usize| {
        let mut spans = facts.spans(lane).iter().filter(|span| first < span.step && span.step <= last);
        spans.any(|span| matches!(span.look, Look::Candidate | Look::Down | Look::Paused))
    };
    let commits = &facts.commits[facts.commits.partition_point(|commit| commit.step < first)..];
    let is_foreign =
        |commit: &Commit| !commit.values.iter().any(|(_, it)| it.is_some_and(|it| column.entries.contains(&it)));
    let is_crossing = |stem: &OutcomeMark| match stem.kind {
        OutcomeKind::Read => (first..=last).contains(&stem.step) && stem.lanes.iter().any(|lane| has_row(*lane)),
        _ => first < stem.step && stem.step <= last,
    };
    meanwhile.any(|index| !column.copies.contains(&index) && has_row(facts.changes[index].lane))
        || (0..facts.chart.lanes.len()).any(|lane| has_row(lane) && is_upset(lane))
        || facts.has_fault_between(first, last)
        || has_label_between(facts, first, last)
        || stems.iter().any(is_crossing)
        || commits.iter().take_while(|commit| commit.step <= last).any(is_foreign)
}

/// If time runs down, a command's label lies across all ribbons.
fn has_label_between(facts: &Facts<'_>, start: usize, end: usize) -> bool {
    facts.chart.pins.iter().any(|pin| pin.has_label() && start < pin.step && pin.step < end)
}

fn rows(detail: &Detail<'_>, column: &Column) -> Vec<(usize, Vec<Option<Cell>>)> {
    let facts = detail.facts;
    let most = match () {
        () if column.entries.iter().all(|entry| facts.entries[*entry].purpose == Purpose::Session) => 1,
        () if column.entries.iter().all(|entry| detail.is_routine(*entry)) => MAX_ROUTINE_CELLS,
        () => MAX_TYPED_CELLS,
    };
    let per_box = if column.entries.len() <= most { 1 } else { column.entries.len() };
    let row = |lane: usize| {
        let own = |entry: &usize| {
            let mut copies = detail.writes[*entry].copies.iter().map(|copy| &facts.changes[*copy]);
            copies.find(|copy| copy.lane == lane && copy.step <= *column.steps.end())
        };
        let cell = |entries: &[usize]| joined(facts, &Vec::from_iter(entries.iter().filter_map(own)));
        column.entries.iter().find_map(own).map(|_| (lane, column.entries.chunks(per_box).map(cell).collect()))
    };
    (0..facts.chart.lanes.len()).filter_map(row).collect()
}

/// Returns one box for these changes. That of several names their range, and counts them.
fn joined(facts: &Facts<'_>, changes: &[&Change<'_>]) -> Option<Cell> {
    let cells: Vec<Cell> = changes.iter().map(|change| cell(facts, change)).collect();
    let [first, .., last] = &cells[..] else { return cells.into_iter().next() };
    let is_session =
        |change: &&Change<'_>| change.entry().is_some_and(|it| facts.entries[it].purpose == Purpose::Session);
    let phrase = if changes.iter().all(is_session) { Phrase::Sessions } else { Phrase::Entries };
    let hue = |cell: &Cell| cell.entry.value.as_ref().and_then(|value| value.hue);
    let mut entry = DrawnEntry::bare(last.entry.state, &last.entry.id);
    entry.value = last.entry.value.clone().filter(|_| cells.iter().all(|cell| hue(cell) == hue(last)));
    Some(Cell {
        step: cells.iter().map(|cell| cell.step).max()?,
        first_id: Some(first.entry.id.clone()).filter(|id| *id != last.entry.id),
        entry,
        note: Some(Label::of(phrase.with("count", Piece::count(cells.len())))),
    })
}

fn cell(facts: &Facts<'_>, change: &Change<'_>) -> Cell {
    let (entry, note) = match change.kind {
        ChangeKind::Stores(entry) => (facts.entries[entry].drawn.clone(), None),
        ChangeKind::Loses(overwrite) => {
            let is_same = |id: &str, slot| id == overwrite.entry.id && (id.contains(':') || slot == overwrite.slot);
            let known = facts.entries.iter().find(|entry| is_same(&entry.drawn.id, entry.id.number));
            let mut entry = known.map_or(&overwrite.entry, |entry| &entry.drawn).clone();
            entry.state = EntryState::Struck;
            (entry, None)
        }
        ChangeKind::Installs(count) => {
            let id = facts.chart.said(&Label::of(Phrase::Snapshot));
            (DrawnEntry::bare(EntryState::Stored, id), Some(Label::of(Phrase::Entries.with("count", count))))
        }
    };
    Cell { step: change.step, entry, first_id: None, note }
}

fn stores(detail: &Detail<'_>, is_in_column: &[bool]) -> Vec<Store> {
    let facts = detail.facts;
    let mut stores: Vec<Store> = Vec::new();
    for (index, change) in facts.changes.iter().enumerate().filter(|(index, _)| !is_in_column[*index]) {
        let head = head_of_sync(detail, change);
        let belongs = |store: &&mut Store| {
            let meanwhile = *store.steps.end()..change.step;
            let is_uninterrupted = || {
                !facts.has_fault_between(meanwhile.start, meanwhile.end)
                    && !has_label_between(facts, meanwhile.start, meanwhile.end)
                    && !facts.commits.iter().any(|commit| meanwhile.contains(&commit.step))
            };
            *store.steps.end() == change.step || head.is_some() && store.cause == head && is_uninterrupted()
        };
        match stores.iter_mut().rfind(|store| store.lane == change.lane).filter(belongs) {
            Some(store) => {
                store.steps = *store.steps.start()..=change.step;
                store.changes.push(index);
            }
            None => {
                let (steps, cause) = (change.step..=change.step, head.or(change.cause));
                stores.push(Store { lane: change.lane, steps, cells: Vec::new(), cause, changes: vec![index] });
            }
        }
    }
    for store in &mut stores {
        let changes: Vec<_> = store.changes.iter().map(|index| &facts.changes[*index]).collect();
        for alike in
            changes.chunk_by(|one, other| std::mem::discriminant(&one.kind) == std::mem::discriminant(&other.kind))
        {
            let per_box = if alike.len() <= MAX_ROUTINE_CELLS { 1 } else { alike.len() };
            store.cells.extend(alike.chunks(per_box).filter_map(|changes| joined(facts, changes)));
        }
    }
    stores
}

/// Returns the DIFF, TRUNC or SNAP that stands for all that a closed synchronization brings.
fn head_of_sync(detail: &Detail<'_>, change: &Change<'_>) -> Option<usize> {
    let cause = change.cause?;
    let round = detail.rounds.of_arrow(cause);
    let is_head = |index: &usize| {
        let arrow = detail.facts.arrow(*index);
        *index <= cause && arrow.to == change.lane && begins_sync(arrow.name.label.kind)
    };
    let is_closed = round.id.kind == RoundKind::Sync && !detail.is_open(detail.rounds.index_of_arrow(cause));
    round.arrows.iter().copied().filter(|_| is_closed).rfind(is_head)
}

pub(crate) fn begins_sync(kind: Kind) -> bool {
    matches!(kind, Kind::Diff | Kind::Trunc | Kind::Snap)
}
