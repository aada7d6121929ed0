//! A server's tray, which stands for its disk. It shows the end of the log, or the vote of a single decision.

use super::figure::{Emphasis, Figure, MIN_FONT_SIZE, StageText, fitted, sign};
use super::geometry::{MAX_SMALL_CLUSTER, Point};
use super::protocol::entry_id;
use super::size::{CELL_GAP, LIP, ServerSize};
use crate::drawing::area::Area;
use crate::drawing::brush::{Brush, Paint};
use crate::drawing::draw::text_width;
use crate::drawing::hues::DrawnValue;
use crate::i18n::Lang;
use crate::i18n::abridge::abridged;
use crate::i18n::choice::ChoiceWords;
use crate::i18n::fill::fill;
use crate::i18n::stage::RoleWords;
use paxos_engine::node::Slot;
use paxos_engine::specs::ProtocolName;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::{CellView, EntryView, LogView, NodeView, RunHistory};
use std::borrow::Cow;
use std::ops::Range;

/// A small cylinder.
pub(super) const DISK_SIGN: &str = "m-4-2.8c0-2.2 8-2.2 8 0s-8 2.2-8 0v5.6c0 2.2 8 2.2 8 0v-5.6m-8 2.8c0 2.2 8 2.2 8 0";
/// The text of a cell that holds a no-op.
const NO_OP: &str = "∅";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CellState {
    Empty,
    /// The entry has not reached the disk yet.
    Late,
    Stored,
    /// The server knows that the entry is committed.
    Committed,
    /// A snapshot covers the slot.
    Snapshot,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Cell {
    pub state: CellState,
    pub text: String,
    /// The number of bytes at the start of the text that a different command nearby has too.
    shared: usize,
    pub value: Option<DrawnValue>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Tray {
    pub cells: Vec<Cell>,
    /// The ballot of a single decision's vote, in a long and a short form. It stands beside the only cell.
    pub ballot: Option<[String; 2]>,
    /// The promise, the term or the epoch.
    pub note: String,
    /// The zxids or the slots of the cells.
    pub slots: String,
}

/// Shows what a snapshot holds, as long as another server has that committed entry in its log. A run that breaks a
/// property may have a snapshot with something else.
pub(super) fn with_snapshots_filled<'a>(log: &'a LogView, history: RunHistory<'_>) -> Cow<'a, LogView> {
    let mut filled = Cow::Borrowed(log);
    for (index, slot) in log.slots.iter().enumerate().filter(|_| history.broken().is_empty()) {
        let is_committed = |cell: &&CellView| matches!(cell, CellView::Vote { applied: true, .. });
        let Some(committed) = slot.servers.iter().find(is_committed) else { continue };
        for server in (0..slot.servers.len()).filter(|server| slot.servers[*server] == CellView::Snapshot) {
            filled.to_mut().slots[index].servers[server] = committed.clone();
        }
    }
    filled
}

/// Returns the id of a cell's entry, if the protocol has such ids.
fn id_of(protocol: ProtocolName, cell: &CellView) -> Option<String> {
    let (CellView::Vote { ballot, counter, .. } | CellView::Late { ballot, counter, .. }) = cell else { return None };
    counter.and_then(|_| entry_id(protocol, *ballot, *counter))
}

/// Returns the slots that all trays show: the last ones of the longest log. Long entries get fewer and wider cells.
pub(super) fn shown_slots(log: &LogView, size: &ServerSize) -> Range<Slot> {
    let has_entry =
        |cell: &CellView| matches!(cell, CellView::Vote { .. } | CellView::Late { .. } | CellView::Snapshot);
    let length = log.slots.iter().rposition(|slot| slot.servers.iter().any(has_entry)).map_or(0, |last| last + 1);
    let fits = |count: &usize| {
        let cells = log.slots[length.saturating_sub(*count)..length].iter().flat_map(|slot| &slot.servers);
        cells.filter_map(entry_of).all(|entry| text_width(entry_text(entry), size.text) <= text_room(size, *count))
    };
    let fewest = size.cells.min(2);
    let count = (fewest..=size.cells).rev().find(fits).unwrap_or(fewest) as Slot;
    let start = (log.from + length as Slot).saturating_sub(count).max(log.from);
    start..start + count
}

fn entry_of(cell: &CellView) -> Option<&EntryView> {
    if let CellView::Vote { entry, .. } | CellView::Late { entry, .. } = cell { Some(entry) } else { None }
}

fn entry_text(entry: &EntryView) -> &str {
    match entry {
        EntryView::NoOp => NO_OP,
        EntryView::Command { operation, .. } => operation.as_str(),
    }
}

fn cell_width(size: &ServerSize, count: usize) -> f64 {
    size.cells as f64 * (size.cell.0 + CELL_GAP) / count.max(1) as f64 - CELL_GAP
}

fn text_room(size: &ServerSize, count: usize) -> f64 {
    cell_width(size, count) - 4.0
}

fn shared_start(one: &str, other: &str) -> usize {
    one.chars().zip(other.chars()).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

/// Shortens a text to a width. If its start would not reach past the `shared` bytes, keeps a later part instead.
fn fitted_apart(text: &str, shared: usize, size: f64, width: f64) -> String {
    const SEPARATORS: [char; 3] = [' ', '/', '='];
    let fits = |form: &str| text_width(form, size) <= width;
    let difference = text[shared..].split(SEPARATORS).find(|part| !part.is_empty()).unwrap_or_default();
    let start = text.len() - text[shared..].trim_start_matches(SEPARATORS).len();
    let word = &text[text[..start].rfind(SEPARATORS).map_or(0, |at| at + 1)..start + difference.len()];
    let differs = |form: &str| form.to_ascii_lowercase().contains(&difference.to_ascii_lowercase());
    let whole_parts = abridged(text, |form| differs(form) && fits(form)).or_else(|| abridged(word, fits));
    let is_legible = |cut: &String| cut.trim_matches('…').chars().count() >= MIN_FRAGMENT_LETTERS;
    whole_parts.or_else(|| Some(cut_apart(text, shared, size, width)).filter(is_legible)).unwrap_or_default()
}

fn cut_apart(text: &str, shared: usize, size: f64, width: f64) -> String {
    let start = fitted(text, size, width);
    if start == text || start.trim_end_matches('…').len() > shared {
        return start;
    }
    // The part begins with the word or the step of a path that differs, if the difference then fits.
    let word = text[..shared].rfind([' ', '=']).map(|at| at + 1).max(text[..shared].rfind('/')).unwrap_or(0);
    let part = |from: usize| fitted(&format!("…{}", text[from..].trim_start()), size, width);
    let from_word = part(word);
    if shared == text.len() || from_word.trim_matches('…').len() > shared - word { from_word } else { part(shared) }
}

/// A shorter piece of a word says nothing, so its cell has only a colour.
const MIN_FRAGMENT_LETTERS: usize = 6;

impl Cell {
    const EMPTY: Self = Self { state: CellState::Empty, text: String::new(), shared: 0, value: None };

    fn of(cell: &CellView, rivals: &[&str], colors: &ValueColors) -> Self {
        let state = match cell {
            CellView::Vote { applied: true, .. } => CellState::Committed,
            CellView::Vote { .. } => CellState::Stored,
            CellView::Late { .. } => CellState::Late,
            CellView::Snapshot => CellState::Snapshot,
            CellView::Empty | CellView::Gone { .. } => CellState::Empty,
        };
        let entry = entry_of(cell);
        let text = entry.map(entry_text).unwrap_or_default().to_owned();
        let shared = rivals.iter().filter(|it| **it != text).map(|it| shared_start(&text, it)).max().unwrap_or(0);
        Self { state, text, shared, value: entry.map(|entry| DrawnValue::of_entry(entry, colors)) }
    }

    fn draw(&self, figure: &mut Figure, area: Area, size: f64) {
        let outlined = Brush::shape(Paint::Memory, Paint::Value, 1.5);
        let (brush, paint) = match self.state {
            CellState::Empty => (Brush::line(Paint::DiskEdge, 1.0).dashed("2 3"), Paint::Dim),
            CellState::Late => (outlined.dashed("2 4"), Paint::Value),
            CellState::Stored => (outlined, Paint::Value),
            CellState::Committed => (Brush::solid(Paint::Value), Paint::OnFill),
            CellState::Snapshot => (Brush::solid(Paint::DiskEdge), Paint::Ink),
        };
        figure.add_colored(brush, area.padded(-0.5).rounded_path(5.0), self.value.as_ref());
        if !self.text.is_empty() {
            let text = fitted_apart(&self.text, self.shared, size, 2.0 * area.half_width - 4.0);
            let text = StageText::new(area.middle, text, size, Emphasis::Strong);
            figure.texts.push(text.naming(self.value.clone()).painted(paint));
        }
    }
}

impl Tray {
    pub(super) fn of_log(
        (protocol, log): (ProtocolName, &LogView),
        server: usize,
        slots: Range<Slot>,
        note: String,
        colors: &ValueColors,
        lang: Lang,
    ) -> Self {
        let cell = |slot: Slot| log.slots.get(usize::try_from(slot - log.from).ok()?)?.servers.get(server);
        let command = |slot: Slot, server: usize| {
            let entry = log.slots.get(usize::try_from(slot - log.from).ok()?)?.servers.get(server).and_then(entry_of);
            entry.filter(|entry| **entry != EntryView::NoOp).map(entry_text)
        };
        let commands = |slot: Slot| {
            (0..log.slots.first().map_or(0, |it| it.servers.len())).filter_map(move |it| command(slot, it))
        };
        // A single cell shows the slot of the latest command. A server that has nothing there shows its own last
        // command, because an empty cell would look like an empty log.
        let single = || {
            let latest = (log.from..slots.end).rfind(|slot| commands(*slot).next().is_some());
            let own_last = || (log.from..slots.end).rfind(|slot| command(*slot, server).is_some());
            latest.filter(|slot| cell(*slot).and_then(entry_of).is_some()).or_else(own_last).or(latest)
        };
        let slots = (slots.end == slots.start + 1).then(single).flatten().map_or(slots, |slot| slot..slot + 1);
        let rivals: Vec<&str> = if log.slots.first().is_some_and(|it| it.servers.len() <= MAX_SMALL_CLUSTER) {
            (slots.start.saturating_sub(1).max(log.from)..=slots.end).flat_map(commands).collect()
        } else {
            Vec::new()
        };
        let range = fill(RoleWords::of(lang).slots, &[("first", &slots.start), ("last", &slots.end.saturating_sub(1))]);
        let ids: Vec<String> = slots.clone().filter_map(|slot| id_of(protocol, cell(slot)?)).collect();
        let range = match &ids[..] {
            [] => range,
            [first, _, .., last] => format!("{first} … {last}"),
            few => few.join(", "),
        };
        let cells = slots.map(|slot| cell(slot).map_or(Cell::EMPTY, |cell| Cell::of(cell, &rivals, colors))).collect();
        Self { cells, ballot: None, note, slots: range }
    }

    pub(super) fn of_vote(node: &NodeView, note: String, colors: &ValueColors, lang: Lang) -> Self {
        let Some(vote) = &node.disk_vote else {
            let ballot = [ChoiceWords::of(lang).no_vote.to_owned(), String::new()];
            return Self { cells: vec![Cell::EMPTY], ballot: Some(ballot), note, slots: String::new() };
        };
        let value = Some(DrawnValue::new(&vote.value, colors));
        let cell = Cell { state: CellState::Stored, text: vote.value.to_string(), shared: 0, value };
        let ballot = [fill(RoleWords::of(lang).in_ballot, &[("ballot", &vote.ballot)]), vote.ballot.to_string()];
        Self { cells: vec![cell], ballot: Some(ballot), note, slots: String::new() }
    }

    /// Returns the value of a single decision's vote.
    pub fn vote(&self) -> Option<&DrawnValue> {
        self.ballot.as_ref().and(self.cells.first()?.value.as_ref())
    }

    /// Draws the tray below a head at the origin.
    pub(super) fn draw(&self, figure: &mut Figure, size: &ServerSize) {
        let Some(area) = size.tray(Point::new(0.0, 0.0)) else { return };
        let (edge, width) = if self.vote().is_some() { (Paint::Value, 2.0) } else { (Paint::DiskEdge, 1.0) };
        let lip = Area { middle: Point::new(0.0, area.middle.y + LIP), ..area };
        figure.add_colored(Brush::solid(edge), lip.rounded_path(9.0), self.vote());
        figure.add_colored(Brush::shape(Paint::Disk, edge, width).named("tray"), area.rounded_path(9.0), self.vote());
        let (left, top) = (size.padding - area.half_width, area.middle.y - area.half_height + size.padding);
        let width = match self.ballot {
            Some(_) if size.cells > 1 => 0.54 * cell_width(size, 1),
            _ => cell_width(size, self.cells.len()),
        };
        let y = top + size.cell.1 / 2.0;
        for (index, cell) in self.cells.iter().enumerate() {
            let middle = Point::new(left + index as f64 * (width + CELL_GAP) + width / 2.0, y);
            cell.draw(figure, Area::new(middle, width / 2.0, size.cell.1 / 2.0), size.text);
        }
        if size.foot == 0.0 {
            return;
        }
        let mut ballots = self.ballot.iter().flatten();
        figure.texts.extend(ballots.find_map(|text| right_aligned(text, left + width + 2.0, Point::new(-left, y))));
        let y = area.middle.y + area.half_height - (size.foot + size.padding) / 2.0;
        // On a small tray, the sign gives way to a long note. The smallest keep only its number.
        let is_too_long =
            size.cells == 1 && text_width(&self.note, MIN_FONT_SIZE) > 2.0 * area.half_width - size.padding;
        let note = if is_too_long { self.note.trim_start_matches(|it: char| !it.is_ascii_digit()) } else { &self.note };
        let has_sign = text_width(note, MIN_FONT_SIZE) <= -2.0 * left - 13.0;
        if has_sign {
            figure.add(Brush::line(Paint::Dim, 1.1), sign(Point::new(left + 5.0, y), DISK_SIGN));
        }
        let at = Point::new(if has_sign { left + 14.0 } else { left }, y);
        let note = StageText::new(at, note.to_owned(), MIN_FONT_SIZE, Emphasis::Dim).left_aligned();
        // The last zxid alone still tells how far a log goes.
        let mut wordings =
            [Some(&*self.slots), self.slots.rsplit(' ').next().filter(|it| it.contains(':'))].into_iter();
        figure
            .texts
            .extend(wordings.find_map(|it| right_aligned(it?, at.x + note.width() + 6.0, Point::new(-left, y))));
        figure.texts.push(note);
    }
}

/// Returns a text that ends at `end`, if it has room to the right of `left`.
fn right_aligned(text: &str, left: f64, end: Point) -> Option<StageText> {
    let width = text_width(text, MIN_FONT_SIZE);
    let at = Point::new(end.x - width / 2.0, end.y);
    (width > 0.0 && end.x - width >= left).then(|| StageText::new(at, text.to_owned(), MIN_FONT_SIZE, Emphasis::Dim))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_command_keeps_what_tells_it_from_another() {
        for (text, other, expected) in [
            ("x=blue", "x=red", "x=blue"),
            ("delete /lock", "create /lock", "delete"),
            ("create /file", "create /dir", "/file"),
            ("set /count 12", "set /count 11", "12"),
            ("create /queue/job-b", "create /queue/job-a", "job-b"),
            ("createSession", "create /a2 hello", "session"),
            ("create /a2 hello", "createSession", "/a2"),
        ] {
            assert_eq!(fitted_apart(text, shared_start(text, other), 11.0, 45.0), expected);
        }
    }
}
