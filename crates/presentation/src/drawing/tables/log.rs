//! The log as a table, with a column per slot and a row per server.

use crate::drawing::stage::protocol::entry_id;
use crate::i18n::Lang;
use crate::i18n::naming::shortened;
use crate::i18n::words::log::LogWords;
use paxos_engine::specs::ProtocolName;
use paxos_session::{CellView, EntryView, View};

/// With more servers than this, the table shows only the row of chosen values.
const MAX_SERVER_ROWS: usize = 9;
/// The least width of a column, in pixels.
const MIN_COLUMN_WIDTH: f64 = 56.0;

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

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryState {
    Stored,
    Late,
    Gone,
}

/// A server's entry in a slot.
pub struct LogCell<'a> {
    /// Its ballot, term or zxid.
    pub id: String,
    pub entry: &'a EntryView,
    pub state: EntryState,
    pub is_applied: bool,
}

impl<'a> LogCell<'a> {
    /// Returns `None` for an empty slot, and for one in a snapshot.
    pub fn of(protocol: ProtocolName, cell: &'a CellView) -> Option<Self> {
        let (ballot, counter, entry, state, is_applied) = match cell {
            CellView::Vote { ballot, counter, entry, applied } => {
                (ballot, counter, entry, EntryState::Stored, *applied)
            }
            CellView::Late { ballot, counter, entry, applied } => (ballot, counter, entry, EntryState::Late, *applied),
            CellView::Gone { ballot, counter, entry } => (ballot, counter, entry, EntryState::Gone, false),
            CellView::Snapshot | CellView::Empty => return None,
        };
        let id = entry_id(protocol, *ballot, *counter).unwrap_or_else(|| ballot.to_string());
        Some(Self { id, entry, state, is_applied })
    }
}
