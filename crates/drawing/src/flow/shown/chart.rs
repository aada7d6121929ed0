//! Collects what the flow shows of a run. Nothing here depends on the picture's size.

use super::arrows::{Arrow, Ink, arrows};
use super::bands::{Band, bands};
use super::columns::{Bundle, Column, Columns};
use super::label::{Fill, Label, Piece};
use super::log::facts::Facts;
use super::log::{LogMarks, Telling};
use super::marks::Marks;
use super::notes::Notes;
use super::partitions::{Partition, partitions};
use super::pins::Pin;
use super::ribbons::Ribbons;
use super::wanted::Saved;
use super::wanted::{Extent, TrailLabel, Wanted};
use crate::hues::DrawnValue;
use crate::logs::{NodeLogs, Overwrite, overwrites};
use paxos_engine::node::{Kind, Names, NodeId, Role, Roles, Slot, Value};
use paxos_engine::sim::{Command, MANUAL_PACE_TICKS};
use paxos_engine::specs::ProtocolName;
use paxos_i18n::Lang;
use paxos_i18n::phrases::Phrase;
use paxos_i18n::plain::Wording;
use paxos_protocols::with_protocol;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::history::writes::Writes;
use paxos_session::scenario::Term;
use paxos_session::why::Chain;
use paxos_session::{EntryView, EventView, RunHistory, TransactionView, View};
use paxos_session::{Session, part};
use std::ops::Range;
use std::rc::Rc;

/// A run with a trail has about this many stretches between key steps.
const MAX_TRAIL_STRETCHES: usize = 12;
const MAX_SPARSE_ARROWS: usize = 8;
const MAX_UNCROWDED_LANES: usize = 9;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum OutcomeKind {
    /// A value becomes chosen. The flow of a log has commits instead.
    Choice,
    /// A property breaks.
    Failure,
    /// A step on the way to a failure, which has no chain.
    Misstep,
    Win,
    /// A message makes a leader step down, although nobody else leads.
    Deposal,
    Commit,
    /// The commit of uneventful writes, which stands beside their column.
    ColumnCommit,
    /// An entry is not committed, although its leader has done what it could.
    Shortfall,
    /// A server answers a call without a write.
    Read,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct OutcomeMark {
    pub kind: OutcomeKind,
    pub step: usize,
    pub value: Option<DrawnValue>,
    /// The lanes that it counts.
    pub lanes: Vec<usize>,
    /// Further lanes that its stem reaches.
    pub reach: Vec<usize>,
    pub title: Label,
    /// The title of a choice while the cursor is before the step.
    pub future_title: Label,
    pub detail: Label,
}

impl OutcomeMark {
    pub fn new(kind: OutcomeKind, step: usize, lanes: Vec<usize>, title: Label) -> Self {
        let (reach, detail) = (Vec::new(), Label::default());
        Self { kind, step, value: None, lanes, reach, future_title: title.clone(), title, detail }
    }
}

/// The ribbons and the outcomes before a log's rounds condense them. The run as text tells these.
#[derive(Default, PartialEq, Debug)]
pub(crate) struct Account {
    pub ribbons: Ribbons,
    pub outcomes: Vec<OutcomeMark>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Chart {
    pub(crate) wording: Wording,
    pub(crate) protocol: ProtocolName,
    pub(crate) is_manual: bool,
    pub(crate) is_walk_through: bool,
    pub(crate) colors: ValueColors,
    /// Whether the ribbons say what a server does, and not what it has stored.
    pub(crate) has_plain_ribbons: bool,
    /// Clients come first, because their requests start everything.
    pub lanes: Vec<NodeId>,
    pub events: Range<usize>,
    /// The tick of each step.
    pub(crate) ticks: Vec<u64>,
    /// Whether each step gets room on the axis.
    pub(crate) is_key: Vec<bool>,
    /// In the order of their ids.
    pub arrows: Vec<Arrow>,
    pub(crate) ribbons: Ribbons,
    pub(crate) outcomes: Vec<OutcomeMark>,
    pub pins: Vec<Pin>,
    pub(crate) partitions: Vec<Partition>,
    pub(crate) account: Rc<Account>,
    /// Present if the protocol keeps a log.
    pub(crate) log: Option<LogMarks>,
    /// Present in a walk-through without a log.
    pub(crate) columns: Option<Columns>,
    pub(crate) notes: Notes,
    /// The requests that begin in the chart.
    pub(crate) writes: Writes,
    pub(crate) roles: Option<Roles>,
    pub(crate) bands: Vec<Band>,
    /// The servers that never vote.
    pub(crate) observers: Vec<NodeId>,
    /// The paths that get a row, because the open chain is about them.
    pub(crate) znode_rows: Vec<String>,
    /// In the order of time.
    pub(crate) overwrites: Vec<Overwrite>,
    /// Whether commands look as if they could be dragged.
    pub(crate) has_grips: bool,
    /// In a puzzle, the user's lines.
    pub(crate) own_lines: Option<Vec<usize>>,
    /// Whether it is an untouched puzzle that is played on the lines of its nodes.
    pub(crate) invites_faults: bool,
    /// Whether it is a walk-through that ends without an entry on any server.
    pub(crate) has_empty_logs: bool,
    pub(crate) hides_choices: bool,
    /// Whether the whole run has so few messages that a picture may draw it large.
    pub(crate) is_sparse: bool,
    pub(crate) hides_rest: bool,
    pub(crate) saved: Option<Saved>,
}

impl Chart {
    /// Charts a run. Every picture starts here, so all leave out a puzzle's set-up, and follow `hide` and `plain`.
    ///
    /// `view` is any state of the run. `chain` is the one that the picture will light.
    pub fn new(history: RunHistory<'_>, view: &View, wanted: &Wanted, chain: Option<&Chain>) -> Self {
        let mut chart = Self::blank(history, view, wanted);
        let events: Vec<Rc<EventView>> = chart.events.clone().map_while(|index| history.event(index)).collect();
        let before = NodeLogs::at(history, chart.events.start);
        chart.collect(history, &before, &events, wanted);
        // A chain numbers its own steps.
        let trail = wanted.trail.iter().filter(|_| chain.is_none()).filter_map(|label| chart.trail_step(label));
        let trail: Vec<OutcomeMark> = trail.collect();
        let is_trail = trail.len() > 1 && chart.last_step() > MAX_TRAIL_STRETCHES;
        // Earlier labels get the room, so the trail goes first.
        chart.outcomes.splice(..0, trail);
        if is_trail {
            chart.mark_story_steps();
        } else {
            chart.mark_key_steps();
        }
        chart.account = Rc::new(Account { ribbons: chart.ribbons.clone(), outcomes: chart.outcomes.clone() });
        if chart.protocol.keeps_log() {
            let mut wanted = wanted.clone();
            wanted.opening.marked.extend(chart.named_messages(history));
            Telling::new(&Facts::new(&chart, history, view, before, &events), &wanted, chain).apply(&mut chart);
        } else if chart.has_columns() {
            chart.columns = Some(Columns::new(&mut chart, history, &events));
        }
        if chart.is_walk_through || chart.saved.is_some_and(|saved| saved.has_notes) {
            chart.notes = Notes::new(&chart, history, &events, chain.is_some());
        }
        if let Some(chain) = chain {
            part::panels(|| chart.show_znodes_of(chain));
        }
        chart
    }

    /// Charts a run with its future. Returns `None` if it is too long to be played ahead.
    pub fn of_whole(run: &Session, lang: Lang) -> Option<Self> {
        let outline = run.outline();
        Some(Self::new(outline.history()?, &run.view(), &Wanted::new(Extent::whole(&outline), lang), None))
    }

    /// Returns the lanes and the steps, with nothing on them yet.
    fn blank(history: RunHistory<'_>, view: &View, wanted: &Wanted) -> Self {
        let (hidden, puzzle, moments) = (history.hidden(), history.puzzle(), history.moments());
        // A walk-through ends with the step in which its author is wrong.
        let failure = history.authors_failure().filter(|_| view.is_walk_through);
        let last_tick = failure.map_or(u64::MAX, |event| moments[event].tick + MANUAL_PACE_TICKS - 1);
        let end = wanted.extent.events.end.min(moments.partition_point(|moment| moment.tick <= last_tick));
        let of_author = history.captions().first().filter(|_| hidden.has_set_up()).map_or(0, |it| it.0);
        let set_up = of_author.max(puzzle.as_ref().map_or(0, |puzzle| puzzle.start));
        let first = wanted.extent.events.start.max(set_up).min(end);
        let start = match first.checked_sub(1) {
            // A puzzle begins with its first event.
            Some(_) if puzzle.is_some() && first < end => moments[first].tick,
            Some(before) => moments[before].tick,
            None => 0,
        };
        let mut ticks: Vec<u64> = [start].into_iter().chain(moments[first..end].iter().map(|it| it.tick)).collect();
        ticks.push(wanted.extent.end_tick.max(ticks[end - first]));
        let mut chart = Self {
            colors: history.value_colors(),
            wording: Wording::of(wanted.lang, history.presentation()),
            events: first..end,
            is_key: vec![view.manual; ticks.len()],
            ticks,
            has_grips: wanted.is_editable && puzzle.is_none(),
            invites_faults: puzzle.as_ref().is_some_and(|puzzle| puzzle.has_faults && puzzle.own_lines.is_empty()),
            own_lines: puzzle.map(|puzzle| puzzle.own_lines),
            ..Self::empty(view, wanted)
        };
        // In a figure, an idle client would only distract. An author needs it to add a request by clicking.
        let is_figure = view.is_walk_through && !wanted.opening.follows_user;
        let is_extra = |node: NodeId| is_figure && node.is_client() && !takes_part(history, node);
        chart.lanes.retain(|lane| !hidden.has_node(*lane) && !is_extra(*lane));
        chart.has_empty_logs = is_figure && NodeLogs::at(history, end).is_empty();
        let observers = view.nodes.iter().filter(|node| with_protocol!(view.protocol, P => P::is_observer(node)));
        chart.observers = observers.map(|node| node.id).collect();
        // The sites of a puzzle only set its latencies.
        if history.puzzle().is_none() {
            chart.bands = bands(&chart.lanes, history.sites());
        }
        chart.has_plain_ribbons =
            !chart.has_columns() && with_protocol!(view.protocol, P => P::has_plain_ribbons(history.presentation()));
        chart
    }

    pub(crate) fn overwrites_at(&self, step: usize) -> &[Overwrite] {
        let position = self.events.start + step;
        let later = &self.overwrites[self.overwrites.partition_point(|overwrite| overwrite.position < position)..];
        &later[..later.partition_point(|overwrite| overwrite.position == position)]
    }

    fn collect(&mut self, history: RunHistory<'_>, before: &NodeLogs, events: &[Rc<EventView>], wanted: &Wanted) {
        let commands = history.commands();
        for (index, event) in (self.events.start..).zip(events).filter(|_| self.protocol.keeps_log()) {
            self.writes.read(history, index, event);
        }
        self.overwrites = overwrites(history, self.protocol, before, events);
        self.ribbons = Ribbons::new(self, history, &before.nodes, events);
        self.partitions = partitions(self, history, events);
        self.arrows = arrows(self, history, events, &commands, wanted);
        let mut chosen = Vec::new();
        let steps = (1..).zip(events).filter(|_| !wanted.hides_choices);
        self.outcomes = steps.flat_map(|(step, event)| self.outcomes_of(history, step, event, &mut chosen)).collect();
        let shown = commands.iter().filter(|it| !history.hidden().has_setting(it.command));
        self.pins = shown.filter_map(|command| self.pin(command, events, wanted)).collect();
        let goes_on = self.hides_rest && history.sent_before(self.events.end) < history.message_count();
        self.is_sparse = (1..=MAX_SPARSE_ARROWS).contains(&self.arrows.len()) && !goes_on && !self.is_walk_through;
    }

    /// Returns the messages that the arrow lines of a walk-through have delivered or dropped, and the rejections.
    fn named_messages(&self, history: RunHistory<'_>) -> Vec<u32> {
        let commands = if self.is_walk_through { history.commands() } else { Vec::new() };
        let is_named = |arrow: &&Arrow| {
            let line = history
                .ended_by(arrow.id)
                .and_then(|end| commands[..commands.partition_point(|it| it.event <= end)].last());
            line.is_some_and(|it| matches!(it.command, Command::Arrow(line) if line.matches(&arrow.name)))
        };
        let is_rejection = |arrow: &&Arrow| self.is_walk_through && arrow.name.label.kind == Kind::Reject;
        self.arrows.iter().filter(|arrow| is_named(arrow) || is_rejection(arrow)).map(|arrow| arrow.id).collect()
    }

    /// Whether each step is a column, as in a textbook.
    pub fn has_columns(&self) -> bool {
        self.columns.is_some()
    }

    pub(crate) fn all_columns(&self) -> &[Column] {
        self.columns.as_ref().map_or(&[], |columns| &columns.all)
    }

    /// Returns the answers that share a line with this arrow.
    pub(crate) fn bundle_of(&self, arrow: usize) -> Option<&Bundle> {
        let mut bundles = self.all_columns().iter().flat_map(|column| &column.bundles);
        bundles.find(|bundle| bundle.answers.iter().any(|(index, _)| *index == arrow))
    }

    /// Whether a drag can make a message late.
    pub fn has_delays(&self) -> bool {
        !self.is_manual
    }

    /// Whether a line belongs to a puzzle. Its losses then look like those of the network.
    pub(crate) fn is_given(&self, line: usize) -> bool {
        self.own_lines.as_ref().is_some_and(|own| !own.contains(&line))
    }

    /// Gives room only to the steps of the trail, and to a few between them, so that the whole trail fits one screen.
    fn mark_story_steps(&mut self) {
        let (last, stride) = (self.last_step(), self.last_step().div_ceil(MAX_TRAIL_STRETCHES).max(3));
        self.is_key = (0..=last).map(|step| step % stride == 0 || step == last).collect();
        self.outcomes.iter().filter(|it| it.kind == OutcomeKind::Misstep).for_each(|it| self.is_key[it.step] = true);
    }

    /// Gives room only to the steps of a chain and to their messages, so that the whole chain fits a small picture.
    pub(crate) fn condensed(mut self, chain: &Chain) -> Self {
        let messages: Vec<u32> = chain.links.iter().flat_map(|link| link.messages.iter().copied()).collect();
        let events = chain.links.iter().map(|link| link.step.event);
        let mut steps: Vec<usize> = events.filter_map(|event| self.step_of(event)).collect();
        self.outcomes.retain(|outcome| steps.contains(&outcome.step));
        self.pins.retain(|pin| steps.contains(&pin.step));
        // Without room, an entry would lie far from its event.
        for ribbon in &mut self.ribbons.lanes {
            ribbon.insets.retain(|inset| steps.contains(&inset.step));
        }
        for arrow in &mut self.arrows {
            if messages.contains(&arrow.id) {
                steps.extend([arrow.sent].into_iter().chain(arrow.arrival_step()));
            } else {
                // Without room, the signs of edits would lie on each other.
                arrow.ink = if arrow.line.is_some() { Ink::Hidden } else { Ink::Hairline };
            }
        }
        let last = self.last_step();
        self.is_key = (0..=last).map(|step| step == 0 || step == last || steps.contains(&step)).collect();
        self
    }

    /// Returns the chart of a run in which nothing has happened.
    pub fn empty(view: &View, wanted: &Wanted) -> Self {
        let (servers, clients) = view.nodes.split_at(view.node_count.into());
        let mut lanes = Vec::from_iter(clients.iter().chain(servers).map(|node| node.id));
        // Proposers stand on both sides of the acceptors, so that their messages do not cross.
        let is_above =
            |id: &NodeId| view.roles.is_some_and(|roles| roles.members(Role::Proposer).step_by(2).any(|it| it == *id));
        if view.roles.is_some() {
            lanes.sort_by_key(|id| !is_above(id));
        }
        Self {
            wording: wanted.lang.with_names(view.names).into(),
            protocol: view.protocol,
            is_manual: view.manual,
            is_walk_through: view.is_walk_through,
            roles: view.roles,
            bands: Vec::new(),
            columns: view.has_columns().then(Columns::default),
            notes: Notes::default(),
            writes: Writes::default(),
            colors: ValueColors::default(),
            has_plain_ribbons: false,
            lanes,
            events: 0..0,
            ticks: vec![0; 2],
            is_key: vec![true; 2],
            arrows: Vec::new(),
            ribbons: Ribbons::blank(view.nodes.len()),
            outcomes: Vec::new(),
            pins: Vec::new(),
            partitions: Vec::new(),
            account: Rc::new(Account { ribbons: Ribbons::blank(view.nodes.len()), outcomes: Vec::new() }),
            log: view.protocol.keeps_log().then(LogMarks::default),
            observers: Vec::new(),
            znode_rows: Vec::new(),
            overwrites: Vec::new(),
            has_grips: false,
            own_lines: None,
            invites_faults: false,
            has_empty_logs: false,
            hides_choices: wanted.hides_choices,
            hides_rest: wanted.extent.hides_rest,
            saved: wanted.saved,
            is_sparse: false,
        }
    }

    pub fn has_notes(&self) -> bool {
        !self.notes.all.is_empty()
    }

    pub fn names(&self) -> Names {
        self.wording.lang.names
    }

    /// Whether this is the flow of a log.
    pub fn has_rounds(&self) -> bool {
        self.log.is_some()
    }

    /// Whether the picture has the servers' entries.
    pub(crate) fn shows_entries(&self) -> bool {
        self.protocol.keeps_log() && !self.wording.terms.has(Term::Log) && !self.has_empty_logs
    }

    /// Whether a few arrows and the ribbons tell the whole run, so that a large picture needs no margins.
    pub(crate) fn needs_no_margins(&self) -> bool {
        self.is_sparse && self.has_plain_ribbons && self.pins.is_empty() && self.lanes.len() <= 3
    }

    /// With this many lanes, the picture leaves out its finer marks.
    pub(crate) fn is_crowded(&self) -> bool {
        self.lanes.len() > MAX_UNCROWDED_LANES
    }

    /// Whether a lane is a ribbon. Without a log, a client is only a line.
    pub(crate) fn is_ribbon(&self, lane: usize) -> bool {
        !self.lanes[lane].is_client() || self.protocol.keeps_log()
    }

    pub(crate) fn lane_of(&self, node: NodeId) -> usize {
        self.find_lane(node).unwrap_or(self.lanes.len() - 1)
    }

    /// A client that the scenario hides has no lane.
    pub(crate) fn find_lane(&self, node: NodeId) -> Option<usize> {
        let clients = self.lanes.partition_point(|lane| lane.is_client());
        match node.is_client() {
            true => self.lanes[..clients].iter().position(|lane| *lane == node),
            false if self.roles.is_some() => self.lanes.iter().position(|lane| *lane == node),
            false => Some(clients + node.index()).filter(|lane| *lane < self.lanes.len()),
        }
    }

    /// Returns the step of an event, unless the chart lacks it.
    pub(crate) fn step_of(&self, event: usize) -> Option<usize> {
        self.events.contains(&event).then(|| event - self.events.start + 1)
    }

    /// Returns the event of a step. The start has none.
    pub(crate) fn event_of(&self, step: usize) -> Option<usize> {
        Some(self.events.start + step.checked_sub(1)?)
    }

    pub(crate) fn last_step(&self) -> usize {
        self.ticks.len() - 1
    }

    pub fn arrow(&self, id: u32) -> Option<&Arrow> {
        self.arrow_index(id).map(|index| &self.arrows[index])
    }

    pub(crate) fn arrow_index(&self, id: u32) -> Option<usize> {
        self.arrows.binary_search_by_key(&id, |arrow| arrow.id).ok()
    }

    pub fn sent_tick(&self, arrow: &Arrow) -> u64 {
        self.ticks[arrow.sent]
    }

    pub fn pin_of_line(&self, line: usize) -> Option<(&Pin, u64)> {
        self.pins.iter().find(|pin| pin.line == line).map(|pin| (pin, self.ticks[pin.step]))
    }

    fn trail_step(&self, label: &TrailLabel) -> Option<OutcomeMark> {
        let step = self.step_of(label.position.checked_sub(1)?)?;
        let title = Label::of(Piece::Name(label.text.clone()));
        Some(OutcomeMark::new(OutcomeKind::Misstep, step, vec![self.find_lane(label.node)?], title))
    }

    /// `chosen` has the earlier choices. A value that a later ballot chooses again gets no mark in a log, or in a
    /// picture that hides the result's messages.
    fn outcomes_of(
        &self,
        history: RunHistory<'_>,
        step: usize,
        event: &EventView,
        chosen: &mut Vec<(Slot, Value)>,
    ) -> Vec<OutcomeMark> {
        let mut all = Vec::new();
        let own_lane = || Vec::from_iter(event.node.and_then(|node| self.find_lane(node)));
        if let Some(property) = event.newly_broken.first() {
            let title = if event.shows_store_anomaly() { Piece::NotLinearizable } else { Piece::Breach(*property) };
            all.push(OutcomeMark::new(OutcomeKind::Failure, step, own_lane(), Label::of(title)));
        }
        for (slot, vote) in &event.newly_chosen {
            let Some(value) = self.requested(&vote.value, step) else { continue };
            let keeps_log = self.protocol.keeps_log();
            let is_again = chosen.iter().any(|(known, value)| known == slot && *value == vote.value);
            if is_again && (keeps_log || history.hidden().has_kind(Kind::Chosen)) {
                continue;
            }
            chosen.push((*slot, vote.value.clone()));
            let voters = history.first_voters(*slot, vote);
            let titles = match is_again {
                true => [Phrase::IsChosenAgain; 2],
                false if self.protocol == ProtocolName::of_code() => [Phrase::IsDecided; 2],
                false if keeps_log => [Phrase::IsCommitted; 2],
                false => [Phrase::IsChosen, Phrase::WillBeChosen],
            };
            let [title, future_title] = titles.map(|title| Label::of(title.with("value", value.clone())));
            let lanes =
                if voters.is_empty() { own_lane() } else { voters.iter().map(|it| self.lane_of(*it)).collect() };
            let has_quorum = (2..=5).contains(&voters.len());
            let detail = if keeps_log { Phrase::StoredOn } else { Phrase::VotedIn };
            let detail = detail.with("nodes", Piece::Nodes(voters)).with("ballot", vote.ballot);
            let detail = if has_quorum { Label::of(detail) } else { Label::default() };
            let mark = OutcomeMark::new(OutcomeKind::Choice, step, lanes, title);
            all.push(OutcomeMark { value: Some(value), future_title, detail, ..mark });
        }
        all
    }

    /// Returns what a user has asked for, and `None` for the protocol's own values, such as no-ops and sessions.
    fn requested(&self, value: &Value, step: usize) -> Option<DrawnValue> {
        if !self.protocol.keeps_tree() {
            return super::ribbons::requested(value, &self.colors);
        }
        // A transaction reads differently from the request that it comes from.
        let (client, _) = EntryView::from_value(value)?.origin()?;
        let has_asked = self.ribbons.lanes[self.find_lane(client)?].waits.iter().any(|wait| wait.steps.start < step);
        let drawn = DrawnValue::new(value, &self.colors);
        let is_of_session = !matches!(TransactionView::of(drawn.name.as_str()), TransactionView::Other(_));
        (has_asked && !is_of_session).then_some(drawn)
    }

    fn mark_key_steps(&mut self) {
        let drawn = self.arrows.iter().filter(|arrow| arrow.has_ink());
        let steps = (drawn.flat_map(|arrow| [Some(arrow.sent), arrow.arrival_step()]).flatten())
            .chain(self.ribbons.steps())
            .chain(self.outcomes.iter().map(|outcome| outcome.step))
            .chain(self.pins.iter().map(|pin| pin.step))
            .chain([0, self.ticks.len() - 1]);
        steps.for_each(|step| self.is_key[step] = true);
    }
}

fn takes_part(history: RunHistory<'_>, node: NodeId) -> bool {
    history.messages().any(|message| message.name.from == node)
}
