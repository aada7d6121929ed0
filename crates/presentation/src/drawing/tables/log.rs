//! The log as a table, with a column per slot and a row per server.

use crate::drawing::entry::DrawnEntry;
use crate::i18n::Lang;
use crate::i18n::naming::shortened;
use crate::i18n::words::log::LogWords;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::{EntryView, View};

/// With more servers than this, the table shows only the row of chosen values.
const MAX_SERVER_ROWS: usize = 9;
/// The least width of a column, in pixels.
const MIN_COLUMN_WIDTH: f64 = 56.0;
const MIN_ENTRY_WIDTH: f64 = 52.0;

pub fn server_rows(view: &View) -> usize {
    Some(usize::from(view.node_count)).filter(|count| *count <= MAX_SERVER_ROWS).unwrap_or(0)
}

/// Returns the most columns that can be seen in this width.
pub fn columns_in(width: f64) -> usize {
    (width / MIN_COLUMN_WIDTH) as usize
}

/// Names an entry. A log with few slots has room for longer names.
pub fn short_name(view: &View, entry: &EntryView, columns: usize, lang: Lang) -> String {
    let is_roomy = view.log.as_ref().is_some_and(|log| 3 * log.slots.len() <= columns);
    let name = match entry {
        EntryView::NoOp => LogWords::of(lang).no_op,
        EntryView::Command { operation, .. } => operation.as_str(),
    };
    shortened(name, if is_roomy { 18 } else { 9 })
}

/// Returns the width that all entries get in boxes of this height. A log with few slots has room for longer names.
pub fn entry_width(view: &View, height: f64, columns: usize, colors: &ValueColors) -> f64 {
    let Some(log) = &view.log else { return MIN_ENTRY_WIDTH };
    let command_room = if 3 * log.slots.len() <= columns { 116.0 } else { 58.0 };
    let mut width = MIN_ENTRY_WIDTH;
    for slot in &log.slots {
        for cell in slot.servers.iter().take(server_rows(view)) {
            width = width.max(DrawnEntry::of_cell(view.protocol, cell, colors).width(height, command_room));
        }
    }
    width
}
