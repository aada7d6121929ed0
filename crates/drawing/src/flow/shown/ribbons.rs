//! Follows each server's state through the events. Words give the latest change, colour the vote, and ink the leader.

use super::chart::Chart;
use super::label::{Fill, Label, Piece};
use super::marks::{self, Look, Marks, Standing, standing};
use super::pins::is_refused_request;
use super::stored::stored_entries;
use super::znodes::Znode;
use crate::entry::DrawnEntry;
use crate::hues::DrawnValue;
use crate::stage::head::{Head, Stance};
use crate::stage::protocol::Faces;
use paxos_engine::node::{Data, Kind, NodeId, Value};
use paxos_i18n::phrases::{Form, Phrase};
use paxos_protocols::log::StoreRequest;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::history::writes::CallEnd;
use paxos_session::scenario::Term;
use paxos_session::{EventKind, EventView, NodeView, RunHistory, with_running};
use std::ops::Range;
use std::rc::Rc;

/// An event that stores more entries shows the first ones and a count.
const MAX_CELLS_PER_EVENT: usize = 2;

/// A part of a ribbon, which lasts until the lane's next one.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Span {
    pub step: usize,
    pub look: Look,
    pub label: Label,
    /// The value that the server has voted for or knows.
    pub tint: Option<DrawnValue>,
    /// A second line: why the server does that, or what a client is answered.
    pub detail: Label,
    /// Whether the flow of a log makes room for its words.
    pub is_needed: bool,
}

impl Span {
    pub fn new(step: usize, look: Look, label: Label) -> Self {
        Self { step, look, label, tint: None, detail: Label::default(), is_needed: false }
    }

    pub fn needed(step: usize, look: Look, label: Label) -> Self {
        Self { is_needed: true, ..Self::new(step, look, label) }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum InsetKind {
    /// A log entry, where it was stored or overwritten.
    Cell,
    /// The start of this client's watch.
    Watch(NodeId),
    Note,
    /// The end of a client's wait.
    Answer,
    Alarm,
}

/// Something that sits on a ribbon without changing it.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Inset {
    pub step: usize,
    pub kind: InsetKind,
    pub label: Label,
    /// Takes the place of the label.
    pub entry: Option<DrawnEntry>,
}

impl Inset {
    pub fn new(step: usize, kind: InsetKind, label: Label) -> Self {
        Self { step, kind, label, entry: None }
    }

    fn of_entry(step: usize, entry: DrawnEntry) -> Self {
        Self { entry: Some(entry), ..Self::new(step, InsetKind::Cell, Label::default()) }
    }
}

/// A client's watch on a path, while a server holds it.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Watch {
    pub client: NodeId,
    pub path: String,
    /// It ends beyond the last step if it never fires.
    pub steps: Range<usize>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct Ribbon {
    pub spans: Vec<Span>,
    pub insets: Vec<Inset>,
    pub watches: Vec<Watch>,
    pub waits: Vec<Wait>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct Ribbons {
    pub(crate) lanes: Vec<Ribbon>,
    pub(crate) znodes: Vec<Znode>,
    /// The steps at which a span begins, in order.
    changes: Vec<usize>,
}

/// The steps for which a client waits for the answer to a request.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Wait {
    pub steps: Range<usize>,
    pub request: DrawnValue,
    kind: Option<StoreRequest>,
}

/// Returns the requested value that `value` is or contains.
pub(crate) fn requested(value: &Value, colors: &ValueColors) -> Option<DrawnValue> {
    let drawn = Some(DrawnValue::new(value, colors)).filter(|drawn| colors.of(drawn.name.as_str()).is_some());
    drawn
        .or_else(|| value.as_str().starts_with('{').then(|| DrawnValue::of_data(&Data::new(value.as_str()), colors))?)
}

pub(crate) fn head_of(chart: &Chart, node: &NodeView) -> Head {
    let head = |stance, phrase: Phrase| Head::new(stance, phrase.worded(Form::Usual, chart.wording));
    match node {
        NodeView { up: false, .. } => head(Stance::Crashed, Phrase::Crashed),
        NodeView { paused_until: Some(_), .. } => head(Stance::Paused, Phrase::Paused),
        _ if node.id.is_client() => head(Stance::Observer, Phrase::Client),
        _ => with_running!(chart.protocol, P => P::head(node, chart.wording.lang, 0)),
    }
}

impl Ribbons {
    pub fn blank(lanes: usize) -> Self {
        Self { lanes: vec![Ribbon::default(); lanes], znodes: Vec::new(), changes: Vec::new() }
    }

    /// `nodes` are those before the first event.
    pub fn new(chart: &Chart, history: RunHistory<'_>, nodes: &[NodeView], events: &[Rc<EventView>]) -> Self {
        let mut ribbons = Self::blank(chart.lanes.len());
        let has_past = |node: &&NodeView| {
            !node.up
                || node.disk_vote.is_some()
                || chart.has_columns() && node.disk_promised.is_some()
                || chart.events.start > 0 && !node.id.is_client()
        };
        for node in nodes.iter().filter(has_past) {
            let Some(lane) = chart.find_lane(node.id) else { continue };
            ribbons.lanes[lane].spans.push(first_span(chart, node));
        }
        for (step, event) in (1..).zip(events) {
            let Some(ribbon) = event.node.and_then(|node| ribbons.lanes.get_mut(chart.find_lane(node)?)) else {
                continue;
            };
            let is_unexplained = |span: &Span| span.look == Look::Knows && hidden_arrival(history, event);
            let span = ribbon.next_span(chart, step, event).filter(|span| !is_unexplained(span));
            let span = span.or_else(|| ribbon.refusal(chart, history, step, event));
            ribbons.changes.extend(span.as_ref().map(|span| span.step));
            ribbon.spans.extend(span);
            let struck = struck_cells(chart, step, event);
            // A struck entry says enough.
            let note = note(step, event).filter(|_| struck.is_empty());
            ribbon.insets.extend(
                struck.into_iter().chain(cells(chart, step, event)).filter(|_| chart.shows_entries()).chain(note),
            );
            if let EventKind::Proposed(request) = &event.what
                && let Some(client) = event.node.filter(|node| node.is_client() && !is_refused_request(event))
            {
                ribbon.waits.push(Wait {
                    steps: step..chart.last_step(),
                    request: DrawnValue::of_request(client, &request.text, &chart.colors),
                    kind: request.store(),
                });
            }
        }
        for write in &chart.writes.all {
            let Some((event, CallEnd::TimedOut)) = write.end else { continue };
            let Some((step, lane)) = chart.step_of(event).zip(chart.find_lane(write.client)) else { continue };
            let waits = ribbons.lanes[lane].waits.iter_mut();
            waits.filter(|wait| wait.steps.contains(&step)).for_each(|wait| wait.steps.end = step);
        }
        for (event, client) in history.answer_events() {
            let Some((step, lane)) = chart.step_of(event).zip(chart.find_lane(client)) else { continue };
            ribbons.lanes[lane].end_waits(chart, step, history.last_told(client, event + 1).and_then(Option::as_ref));
        }
        with_running!(chart.protocol, P => P::complete_ribbons(chart, history, nodes, events, &mut ribbons));
        ribbons
    }

    pub fn changes_at(&self, step: usize) -> bool {
        self.changes.binary_search(&step).is_ok()
    }

    /// Iterates over the steps at which a ribbon shows something.
    pub fn steps(&self) -> impl Iterator<Item = usize> {
        let spans = self.lanes.iter().flat_map(|lane| &lane.spans).map(|span| span.step);
        spans.chain(self.lanes.iter().flat_map(|lane| &lane.insets).map(|inset| inset.step))
    }
}

/// Whether the event is the arrival of a message that the picture leaves out.
fn hidden_arrival(history: RunHistory<'_>, event: &EventView) -> bool {
    let EventKind::Delivered(id) = event.what else { return false };
    history.message(id).is_some_and(|trace| history.hidden().has_message(&trace.name))
}

fn has_data(node: &NodeView) -> bool {
    node.disk_vote.is_some() || node.server.as_ref().is_some_and(|server| server.end > 0)
}

/// Returns the span with which a stated start begins, or a stretch in the middle of a run.
fn first_span(chart: &Chart, node: &NodeView) -> Span {
    let head = head_of(chart, node);
    let look = match head.stance {
        Stance::Crashed => Look::Down,
        Stance::Paused => Look::Paused,
        Stance::Leader => Look::Leader,
        Stance::Knows => Look::Knows,
        Stance::Candidate if chart.protocol.keeps_log() => Look::Candidate,
        Stance::Candidate | Stance::Proposer | Stance::Observer | Stance::Follower => Look::Plain,
    };
    let vote = head.knows.as_ref().or(node.disk_vote.as_ref().map(|vote| &vote.value));
    let tint = vote.map(|it| DrawnValue::new(it, &chart.colors));
    let is_plain = chart.has_plain_ribbons && node.up;
    let label = match (look, tint.clone()) {
        (_, vote) if is_plain => vote.map_or_default(|vote| Label::new(Phrase::Votes, vote)),
        (Look::Down, _) if chart.events.start == 0 && has_data(node) => Label::of(Phrase::Down),
        (Look::Down, _) if chart.events.start == 0 => Label::of(Phrase::NotStarted),
        (Look::Down, _) => Label::of(Phrase::Crashed),
        (Look::Paused, _) => Label::of(Phrase::Paused),
        (Look::Knows, Some(value)) => Label::new(Phrase::Knows, value),
        (_, value) if chart.has_columns() => match (&node.disk_vote, node.disk_promised) {
            (Some(vote), _) => {
                Label::new(Phrase::VotedAt.with("ballot", vote.ballot), value.map_or_default(Piece::from))
            }
            (None, promised) => promised.map_or_default(|ballot| Label::new(Phrase::Promised, ballot)),
        },
        (_, Some(value)) if chart.events.start == 0 => Label::new(Phrase::Voted, value),
        _ => Label::of(Piece::Role(Rc::new(node.clone()))),
    };
    Span { tint, ..Span::new(0, if is_plain { Look::Plain } else { look }, label) }
}

impl Ribbon {
    /// Marks a client's answer, unless it belongs to the background load.
    fn end_waits(&mut self, chart: &Chart, step: usize, answer: Option<&Value>) {
        let mut is_requested = false;
        let mut is_write = false;
        let mut is_read = false;
        for Wait { steps, request, kind } in self.waits.iter_mut().filter(|wait| wait.steps.contains(&step)) {
            steps.end = step;
            is_requested |= chart.colors.of(request.name.as_str()).is_some();
            is_write |= *kind == Some(StoreRequest::Write);
            is_read |= *kind == Some(StoreRequest::Read);
        }
        // The write of a key returns the old value, which would look like a stale read.
        let has_keys = chart.protocol.keeps_log() && !chart.protocol.keeps_tree();
        let answer = answer.filter(|_| !(has_keys && is_write));
        let index = self.insets.partition_point(|inset| inset.step < step);
        match self.insets.get_mut(index).filter(|inset| inset.step == step) {
            Some(note) if note.kind == InsetKind::Note => note.kind = InsetKind::Answer,
            None if is_requested => {
                let empty = if has_keys && is_read { Phrase::NoValue } else { Phrase::Done };
                let text = answer.map_or(empty.into(), |answer| Piece::quoting(answer.as_str()));
                self.insets.insert(index, Inset::new(step, InsetKind::Answer, Label::of(text)));
            }
            _ => {}
        }
    }

    /// Says on the ribbon that a server refuses a request, if the picture leaves out that refusal.
    fn refusal(&self, chart: &Chart, history: RunHistory<'_>, step: usize, event: &EventView) -> Option<Span> {
        let EventKind::Delivered(id) = event.what else { return None };
        let is_refusal = |id: &u32| history.message(*id).is_some_and(|it| it.name.label.kind == Kind::Refuse);
        if !history.hidden().has_kind(Kind::Refuse)
            || !event.sent.iter().any(is_refusal)
            || hidden_arrival(history, event)
        {
            return None;
        }
        let request = history.message(id)?;
        let subject = match DrawnValue::of_message(&request.content, &chart.colors) {
            _ if !chart.has_plain_ribbons => Piece::None,
            _ if !chart.wording.terms.has(Term::Ballot) => request.name.label.ballot.into(),
            Some(value) => value.into(),
            None => request.name.from.into(),
        };
        let last = self.spans.last().cloned().unwrap_or_else(|| Span::new(step, Look::Plain, Label::default()));
        (last.look != Look::Knows).then(|| Span { step, label: Label::new(Phrase::Refuses, subject), ..last })
    }

    fn next_span(&self, chart: &Chart, step: usize, event: &EventView) -> Option<Span> {
        let last = self.spans.last();
        let bare = |look, phrase: Phrase| Span::new(step, look, Label::of(phrase));
        let blank = || Span::new(step, Look::Blank, Label::default());
        let mut span = match event.what {
            _ if event.crashed_after.is_some() => return Some(bare(Look::Down, Phrase::Crashed)),
            EventKind::Crashed => return Some(bare(Look::Down, Phrase::Crashed)),
            EventKind::Paused(_) => return Some(bare(Look::Paused, Phrase::Paused)),
            EventKind::Woke => {
                let before = self.spans.iter().nth_back(1).cloned();
                return Some(Span { step, ..before.unwrap_or_else(blank) });
            }
            EventKind::Restarted if event.node?.is_client() => Some(blank()),
            EventKind::Restarted => {
                let kept_vote = event.reasons.iter().find_map(|reason| standing(reason, event.node?)?.value);
                let tint = kept_vote.filter(|_| chart.has_plain_ribbons).map(|it| DrawnValue::new(&it, &chart.colors));
                Some(Span { tint, ..bare(Look::Plain, Phrase::Restarted) })
            }
            EventKind::Wiped => Some(bare(Look::Plain, Phrase::Wiped)),
            _ => None,
        };
        if chart.has_plain_ribbons
            && let Some(new) = with_running!(chart.protocol, P => P::plain_standing(event, chart.wording.terms))
        {
            // Only a vote colours the ribbon, and not a wish.
            let tint = (new.look == Look::Plain).then(|| last.and_then(|span| span.tint.clone()));
            let new = span_of(chart, step, new, last);
            span = Some(Span { tint: tint.unwrap_or(new.tint.clone()), ..new });
        }
        let has_standings = event.node.is_some_and(|node| !node.is_client()) && !chart.has_plain_ribbons;
        for reason in event.reasons.iter().filter(|_| has_standings) {
            let before = span.as_ref().or(last);
            let Some(mut new) = standing(reason, event.node?) else { continue };
            // An observer never votes, not even for itself.
            if new.look == Look::Candidate && chart.observers.contains(&event.node?) {
                new.label = Label::of(Phrase::Looking);
            }
            if before.is_none_or(|before| before.look != Look::Knows || new.look == Look::Knows) {
                span = Some(span_of(chart, step, new, before));
            }
        }
        span.filter(|new| last.is_none_or(|old| (old.look, &old.label, &old.tint) != (new.look, &new.label, &new.tint)))
    }
}

fn span_of(chart: &Chart, step: usize, Standing { look, mut label, value }: Standing, before: Option<&Span>) -> Span {
    let value = value.map(|it| requested(&it, &chart.colors).unwrap_or_else(|| DrawnValue::new(&it, &chart.colors)));
    if let Some(value) = value.clone().filter(|_| label.subject == Piece::None) {
        label.subject = value.into();
    }
    // Only columns have room for the number of a vote.
    if label.phrase() == Some(Phrase::VotedAt) && !chart.has_columns() {
        label.lead = Phrase::Voted.into();
    }
    // A server keeps its vote when it promises.
    Span { tint: value.or_else(|| before?.tint.clone()), ..Span::new(step, look, label) }
}

fn cells(chart: &Chart, step: usize, event: &EventView) -> Vec<Inset> {
    first_cells(step, stored_entries(chart, event).iter().map(|stored| stored.drawn(chart)))
}

fn struck_cells(chart: &Chart, step: usize, event: &EventView) -> Vec<Inset> {
    let own = Vec::from_iter(chart.overwrites_at(step).iter().filter(|it| Some(it.server) == event.node));
    first_cells(step, own.iter().map(|overwrite| overwrite.entry.clone()))
}

fn first_cells(step: usize, mut entries: impl ExactSizeIterator<Item = DrawnEntry>) -> Vec<Inset> {
    let mut shown = Vec::from_iter(entries.by_ref().take(MAX_CELLS_PER_EVENT));
    let rest = entries.len();
    shown.extend(entries.next().map(|next| DrawnEntry::bare(next.state, format!("+{rest}"))));
    shown.into_iter().map(|entry| Inset::of_entry(step, entry)).collect()
}

/// Returns what goes wrong at a node, or what a client learns.
fn note(step: usize, event: &EventView) -> Option<Inset> {
    let is_client = event.node?.is_client();
    let notes = event.reasons.iter().filter_map(marks::note).filter(|note| note.is_alarm || is_client);
    let note = notes.min_by_key(|note| note.rank)?;
    Some(Inset::new(step, if note.is_alarm { InsetKind::Alarm } else { InsetKind::Note }, Label::of(note.text)))
}
