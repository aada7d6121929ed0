//! The logs of all servers at one moment, aligned by slot.
//!
//! This module says what each slot holds. `panel` fits that into some room, for the flow's gutter and for `table`,
//! which stands alone. `overwrites` finds the entries that a server has lost, and `steps` gives each step of a chain
//! its table.

mod overwrites;
mod panel;
mod steps;
mod table;
#[cfg(test)]
mod tests;

pub use overwrites::Overwrite;
pub(super) use overwrites::overwrites;
pub(super) use panel::Grid;
pub use steps::{
    MAX_SERVERS_IN_COLUMN, MIN_LEVEL_STRIP_WIDTH, SMALL_LOGS_WIDTH, StepLogs, legend, panel_key, whole_legend,
};
pub use table::{LogTable, TableCell, TablePicture, TableRow, TableSize};
pub(super) use table::{names_width, server_name};

use super::entry::{DrawnEntry, EntryState};
use super::stage::protocol::{EntryIds, entry_id, entry_ids};
use paxos_engine::node::{NodeId, Slot, Value};
use paxos_engine::specs::ProtocolName;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::{CellView, EntryView, LogView, NodeView, RunHistory, SlotView, View};

/// The nodes and their logs at one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeLogs {
    /// The number of events so far.
    pub position: usize,
    pub tick: u64,
    pub nodes: Vec<NodeView>,
    pub log: Option<LogView>,
}

impl NodeLogs {
    pub fn at(history: RunHistory<'_>, position: usize) -> Self {
        let position = position.min(history.event_count());
        let tick = position.checked_sub(1).map_or(0, |last| history.moments()[last].tick);
        let (nodes, log) = history.cluster_at(position);
        Self { position, tick, nodes, log }
    }

    pub(crate) fn is_empty(&self) -> bool {
        let mut cells = self.log.iter().flat_map(|log| &log.slots).flat_map(|slot| &slot.servers);
        cells.all(|cell| *cell == CellView::Empty)
    }

    /// Iterates over the terms of the entries on a server's disk.
    pub(crate) fn terms_of(&self, server: NodeId) -> impl Iterator<Item = u32> {
        self.log.iter().flat_map(|log| &log.slots).filter_map(move |slot| match slot.servers.get(server.index())? {
            CellView::Vote { ballot, .. } => Some(ballot.round),
            _ => None,
        })
    }

    /// Returns the servers that have the entry with this id and value on their disks, some of them more than once.
    pub(super) fn holders(&self, protocol: ProtocolName, id: &str, value: &Value) -> Vec<NodeId> {
        let (colors, command) = (ValueColors::default(), EntryView::from_value(value));
        let is_it = |cell: &CellView| match cell {
            CellView::Vote { entry, .. } => {
                command.as_ref().is_none_or(|it| it == entry) && DrawnEntry::of_cell(protocol, cell, &colors).id == id
            }
            _ => false,
        };
        let slots = self.log.iter().flat_map(|log| &log.slots);
        let cells = slots.flat_map(|slot| NodeId::all(slot.servers.len() as u8).zip(&slot.servers));
        cells.filter(|(_, cell)| is_it(cell)).map(|(server, _)| server).collect()
    }

    pub fn of_view(view: &View) -> Self {
        Self { position: view.position, tick: view.moment.tick, nodes: view.nodes.clone(), log: view.log.clone() }
    }
}

/// Tells entries apart. A vote for the same command in a later ballot is still the same entry.
fn identity(protocol: ProtocolName, cell: &CellView) -> Option<(Option<String>, &EntryView)> {
    let (CellView::Vote { ballot, counter, entry, .. } | CellView::Late { ballot, counter, entry, .. }) = cell else {
        return None;
    };
    Some((entry_id(protocol, *ballot, *counter), entry))
}

/// Returns the committed entry of a slot. Of several with its command, such as no-ops, it has the most copies.
fn committed(slot: &SlotView, protocol: ProtocolName) -> Option<(Option<String>, &EntryView)> {
    let rank = |cell: &&CellView| match cell {
        CellView::Vote { applied, ballot, .. } | CellView::Late { applied, ballot, .. } => Some((*applied, *ballot)),
        _ => None,
    };
    let has_command = |cell: &&CellView| identity(protocol, cell).is_some_and(|it| Some(it.1) == slot.chosen.as_ref());
    let copies =
        |cell: &&CellView| slot.servers.iter().filter(|it| identity(protocol, it) == identity(protocol, cell)).count();
    identity(protocol, slot.servers.iter().filter(has_command).max_by_key(|cell| (copies(cell), rank(cell)))?)
}

/// One server's share of a slot.
#[derive(Clone, PartialEq, Debug)]
struct Place {
    entry: Option<DrawnEntry>,
    /// What the server had here before.
    struck: Option<DrawnEntry>,
    /// The entry's term, epoch or round.
    round: u32,
    /// Whether another entry is committed in this slot.
    conflicts: bool,
}

impl Place {
    /// A lost entry shows only until another one takes its slot.
    fn shown(&self) -> Option<&DrawnEntry> {
        self.entry.as_ref().or(self.struck.as_ref())
    }

    fn is_held(&self) -> bool {
        self.entry.as_ref().is_some_and(|entry| entry.state != EntryState::Empty)
    }

    /// Whether it shows something else than the committed entry. A gap is no rival.
    fn is_rival(&self) -> bool {
        self.shown().is_some_and(|entry| entry.state == EntryState::Struck || self.conflicts && entry.is_present())
    }
}

#[derive(Clone, PartialEq, Debug)]
struct Column {
    slot: Slot,
    is_committed: bool,
    /// Whether two servers have different entries.
    differs: bool,
    places: Vec<Place>,
}

impl Column {
    fn new(slot: Slot, view: &SlotView, protocol: ProtocolName, colors: &ValueColors) -> Self {
        let committed = committed(view, protocol);
        let mut places = Vec::new();
        for cell in &view.servers {
            let drawn = DrawnEntry::of_cell(protocol, cell, colors);
            let mut place = Place { entry: None, struck: None, round: 0, conflicts: false };
            match cell {
                CellView::Empty => {}
                CellView::Snapshot => place.entry = Some(drawn),
                CellView::Gone { .. } => place.struck = Some(drawn),
                CellView::Vote { ballot, .. } | CellView::Late { ballot, .. } => {
                    place.entry = Some(drawn);
                    place.round = ballot.round;
                    place.conflicts = view.chosen.is_some() && identity(protocol, cell) != committed;
                }
            }
            places.push(place);
        }
        let mut held = view.servers.iter().filter_map(|cell| identity(protocol, cell));
        let differs = held.next().is_some_and(|first| held.any(|other| other != first));
        Self { slot, is_committed: view.chosen.is_some(), differs, places }
    }

    /// Whether every server has the committed entry.
    fn is_agreed(&self) -> bool {
        self.is_committed && self.places.iter().all(|place| place.entry.is_some() && !place.conflicts)
    }

    /// Whether one box may stand for this slot and the next one: the same servers have both, and all agree on them.
    fn folds_with(&self, next: &Self) -> bool {
        let is_plain = |column: &Self| !column.differs && column.places.iter().all(|place| !place.is_rival());
        let mut pairs = self.places.iter().zip(&next.places);
        [self, next].into_iter().all(is_plain)
            && self.is_committed == next.is_committed
            && pairs.all(|(one, other)| one.is_held() == other.is_held())
    }

    fn entries(&self) -> impl Iterator<Item = &DrawnEntry> {
        self.places.iter().filter_map(Place::shown)
    }
}

/// How far a server's log goes.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Reach {
    applied: Slot,
    end: Slot,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Logs {
    columns: Vec<Column>,
    servers: Vec<Reach>,
    /// The slots before this one always fold, because no server has them as entries, or the view leaves them out.
    first: Slot,
    /// Whether slots have numbers. A zxid says where its entry stands.
    has_slots: bool,
    /// Whether those numbers begin with 1.
    has_indexes: bool,
}

impl Logs {
    /// Returns `None` if the protocol keeps no log. `overwrites` are in the order of time.
    pub(super) fn new<'a>(
        protocol: ProtocolName,
        cluster: &NodeLogs,
        overwrites: impl IntoIterator<Item = &'a Overwrite>,
        colors: &ValueColors,
    ) -> Option<Self> {
        let log = cluster.log.as_ref()?;
        let servers = || cluster.nodes.iter().filter_map(|node| node.server.as_ref());
        let mut logs = Self {
            columns: (log.from..).zip(&log.slots).map(|(slot, it)| Column::new(slot, it, protocol, colors)).collect(),
            servers: servers().map(|server| Reach { applied: server.commit, end: server.end }).collect(),
            first: servers().map(|server| server.first).min().unwrap_or(0).max(log.from),
            has_slots: entry_ids(protocol) != EntryIds::Zxids,
            has_indexes: colors.is_textbook(),
        };
        for overwrite in overwrites {
            logs.strike(overwrite);
        }
        logs.mark_gaps();
        Some(logs)
    }

    fn strike(&mut self, Overwrite { server, slot, entry, .. }: &Overwrite) {
        let Some(first) = self.columns.first().map(|column| column.slot).filter(|first| first <= slot) else { return };
        // A truncated entry may lie beyond the end of every log.
        for slot in first + self.columns.len() as Slot..=*slot {
            let empty = Place { entry: None, struck: None, round: 0, conflicts: false };
            self.columns.push(Column {
                slot,
                is_committed: false,
                differs: false,
                places: vec![empty; self.servers.len()],
            });
        }
        let place = &mut self.columns[(slot - first) as usize].places[server.index()];
        let is_back = place.entry.as_ref().is_some_and(|now| now.id == entry.id && now.command == entry.command);
        place.struck = (!is_back).then(|| entry.clone());
    }

    /// An empty slot before a server's last entry is a gap.
    fn mark_gaps(&mut self) {
        for column in &mut self.columns {
            for (place, reach) in column.places.iter_mut().zip(&self.servers) {
                if place.entry.is_none() && place.struck.is_none() && column.slot < reach.end {
                    place.entry = Some(DrawnEntry::bare(EntryState::Empty, ""));
                    place.conflicts = true;
                }
            }
        }
    }

    /// Rings the entries that the servers did not have in these earlier logs.
    fn mark_new(&mut self, earlier: &Self) {
        for column in &mut self.columns {
            let before = earlier.columns.iter().find(|it| it.slot == column.slot);
            for (server, place) in column.places.iter_mut().enumerate() {
                let is_known = |entry: &DrawnEntry| match before.and_then(|it| it.places[server].entry.as_ref()) {
                    Some(known) => {
                        known.state == EntryState::Snapshot
                            || (&known.id, &known.command) == (&entry.id, &entry.command)
                    }
                    None => column.slot < earlier.first,
                };
                if let Some(entry) = place.entry.as_mut().filter(|entry| entry.is_present()) {
                    entry.decides = !is_known(entry);
                }
            }
        }
    }

    /// Forgets what is committed, which no server can see.
    pub(super) fn without_choices(mut self) -> Self {
        for column in &mut self.columns {
            column.is_committed = false;
        }
        self
    }
}
