//! Draws the last slots of a log as a table, with a row for the chosen entries and a row per server.

use super::pen::{Pen, TextStyle, truncated};
use paxos_engine::node::Slot;
use paxos_engine::specs::ProtocolName;
use paxos_presentation::drawing::draw::{px, text_width};
use paxos_presentation::drawing::hues::DrawnValue;
use paxos_presentation::drawing::stage::geometry::Point;
use paxos_presentation::drawing::stage::log::rival_choice;
use paxos_presentation::drawing::stage::protocol::{entry_id, established_ballot, log_words};
use paxos_presentation::i18n::naming::shortened;
use paxos_presentation::i18n::why::WhyWords;
use paxos_presentation::i18n::words::log::LogWords;
use paxos_session::{CellView, EntryView, LogView, View};

const ROW_HEIGHT: f64 = 29.0;
/// The width of the column of row headers.
const NAMES_WIDTH: f64 = 128.0;
const MIN_COLUMN_WIDTH: f64 = 118.0;
/// The size of the largest cluster that gets server rows. For larger clusters, only the stage shows each server's
/// progress.
const MAX_SERVER_ROWS: usize = 5;

/// The position of the table and the slots that it covers.
pub struct LogTableLayout {
    top: f64,
    width: f64,
    left: f64,
    first: Slot,
    columns: usize,
    servers: usize,
}

impl LogTableLayout {
    /// Lays out a table that ends at `bottom`, with as many of the last slots as fit in `width`.
    pub fn at_the_bottom(view: &View, log: &LogView, left: f64, width: f64, bottom: f64) -> Self {
        let most = ((width - NAMES_WIDTH) / MIN_COLUMN_WIDTH) as usize;
        let columns = log.slots.len().min(most);
        let servers = if usize::from(view.node_count) > MAX_SERVER_ROWS { 0 } else { usize::from(view.node_count) };
        let first = log.from + (log.slots.len() - columns) as Slot;
        Self { top: bottom - ROW_HEIGHT * (servers + 2) as f64, width, left, first, columns, servers }
    }

    pub fn top(&self) -> f64 {
        self.top
    }

    /// Returns the (row, column) of every cell. Column 0 holds the row headers.
    pub fn cells(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        let columns = self.columns;
        (0..self.servers + 2).flat_map(move |row| (0..=columns).map(move |column| (row, column)))
    }

    pub fn cell(&self, pen: &mut Pen, view: &View, (row, column): (usize, usize)) {
        match column.checked_sub(1) {
            None => self.name(pen, view, row),
            Some(column) => self.slot(pen, view, row, column),
        }
    }

    fn name(&self, pen: &mut Pen, view: &View, row: usize) {
        let words = log_words(view.protocol, pen.lang);
        let dim = TextStyle::plain(14.0, pen.palette.dim).anchored("end");
        let (text, style) = match row {
            0 => (words.slot.to_owned(), dim),
            1 => (words.chosen.to_owned(), dim),
            _ => {
                let Some(node) = view.nodes.get(row - 2) else { return };
                let leads = established_ballot(view.protocol, node).is_some();
                let text = if leads { format!("♛ {}", node.id) } else { node.id.to_string() };
                let color = if node.up { pen.palette.ink } else { pen.palette.dim };
                (text, TextStyle::plain(15.0, color).anchored("end").bold())
            }
        };
        pen.text(Point::new(self.left + NAMES_WIDTH - 12.0, self.y(row) + 19.0), &text, style);
    }

    fn y(&self, row: usize) -> f64 {
        self.top + ROW_HEIGHT * row as f64
    }

    fn slot(&self, pen: &mut Pen, view: &View, row: usize, column: usize) {
        let Some(log) = &view.log else { return };
        let slot = self.first + column as Slot;
        let slot_view = slot.checked_sub(log.from).and_then(|index| log.slots.get(usize::try_from(index).ok()?));
        let width = ((self.width - NAMES_WIDTH) / self.columns.max(1) as f64).min(MIN_COLUMN_WIDTH * 1.5);
        let at = Point::new(self.left + NAMES_WIDTH + width * column as f64, self.y(row));
        let middle = Point::new(at.x + width / 2.0, at.y + 19.0);
        match row {
            0 => pen.text(middle, &slot.to_string(), TextStyle::plain(14.0, pen.palette.dim)),
            1 => {
                if let Some(entry) = slot_view.and_then(|slot_view| slot_view.chosen.as_ref()) {
                    let (text, color) = match rival_choice(view, slot, entry) {
                        Some(rival) => {
                            let both = [entry, &rival].map(|entry| entry_text(pen, entry));
                            (both.join(WhyWords::of(pen.lang).and), pen.palette.bad)
                        }
                        None => (entry_text(pen, entry), entry_color(pen, entry)),
                    };
                    pen.text(middle, &truncated(&text, 15.0, width - 8.0), TextStyle::plain(15.0, color).bold());
                }
            }
            _ => {
                let cell = slot_view.and_then(|slot_view| slot_view.servers.get(row - 2)).unwrap_or(&CellView::Empty);
                server_cell(pen, view.protocol, cell, at, width - 5.0);
            }
        }
    }
}

/// Draws a server's entry in a slot. The cell is filled if the entry is applied, dashed if it is not, and struck out if
/// the entry was removed.
fn server_cell(pen: &mut Pen, protocol: ProtocolName, cell: &CellView, at: Point, width: f64) {
    let (ballot, counter, entry, applied) = match cell {
        CellView::Vote { ballot, counter, entry, applied } | CellView::Late { ballot, counter, entry, applied } => {
            (ballot, counter, entry, *applied)
        }
        CellView::Gone { ballot, counter, entry } => {
            return removed_cell(pen, entry_id(protocol, *ballot, *counter), entry, at, width);
        }
        CellView::Snapshot => {
            frame(pen, at, width, [pen.palette.dim, ".18", pen.palette.dim, ""]);
            return pen.text(middle(at, width), "▤", TextStyle::plain(13.0, pen.palette.dim));
        }
        CellView::Empty => return frame(pen, at, width, ["none", "", pen.palette.line, ""]),
    };
    let color = entry_color(pen, entry);
    let is_late = matches!(cell, CellView::Late { .. });
    let dash = match () {
        () if is_late => "1 3",
        () if applied => "",
        () => "5 3",
    };
    frame(pen, at, width, [color, if applied { ".2" } else { "0" }, color, dash]);
    let id = entry_id(protocol, *ballot, *counter).or_else(|| Some(ballot.to_string()));
    let text = truncated(&cell_text(pen, id, entry), 14.0, width - 6.0);
    pen.text(middle(at, width), &text, TextStyle::plain(14.0, pen.palette.ink));
}

fn removed_cell(pen: &mut Pen, id: Option<String>, entry: &EntryView, at: Point, width: f64) {
    frame(pen, at, width, ["none", "", pen.palette.bad, "1 3"]);
    let text = truncated(&cell_text(pen, id, entry), 14.0, width - 6.0);
    pen.text(middle(at, width), &text, TextStyle::plain(14.0, pen.palette.dim));
    let half = text_width(&text, 14.0) / 2.0;
    let line = format!("M{} {}h{}", px(at.x + width / 2.0 - half), px(at.y + 14.0), px(half * 2.0));
    pen.path(&line, &[("stroke", pen.palette.bad), ("stroke-width", "1.5")]);
}

fn middle(at: Point, width: f64) -> Point {
    Point::new(at.x + width / 2.0, at.y + 18.5)
}

/// Draws the background and border of a cell.
fn frame(pen: &mut Pen, at: Point, width: f64, [fill, opacity, stroke, dash]: [&str; 4]) {
    let (x, y, width, height) = (px(at.x), px(at.y + 2.0), px(width), px(ROW_HEIGHT - 5.0));
    let attributes = [
        ("x", x.as_str()),
        ("y", &y),
        ("width", &width),
        ("height", &height),
        ("rx", "5"),
        ("fill", fill),
        ("fill-opacity", opacity),
        ("stroke", stroke),
        ("stroke-width", "1.5"),
        ("stroke-dasharray", dash),
    ];
    pen.svg.element("rect", &attributes, None);
}

/// Returns the text of a cell, prefixed with the entry's ID if it has one.
fn cell_text(pen: &Pen, id: Option<String>, entry: &EntryView) -> String {
    let text = entry_text(pen, entry);
    id.map_or(text.clone(), |id| format!("{id} {text}"))
}

fn entry_text(pen: &Pen, entry: &EntryView) -> String {
    match entry {
        EntryView::NoOp => LogWords::of(pen.lang).no_op.to_owned(),
        EntryView::Command { operation, .. } => shortened(operation.as_str(), 20),
    }
}

fn entry_color(pen: &Pen, entry: &EntryView) -> &'static str {
    pen.color_of(Some(&DrawnValue::of_entry(entry, &pen.colors))).unwrap_or(pen.palette.dim)
}
