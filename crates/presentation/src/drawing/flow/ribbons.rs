//! Follows each server's state through the events. Words give the latest change, colour the vote, and ink the leader.

use super::chart::Chart;
use super::chart::is_refused_request;
use super::marks::labels::Tone;
use super::marks::{Look, Standing, reason_label, standing};
use super::words::{Words, value_name};
use crate::drawing::hues::{DrawnValue, stored_values};
use crate::drawing::stage::head::{Head, Stance};
use crate::drawing::stage::protocol::Faces;
use crate::i18n::flow::FlowWords;
use crate::i18n::naming::condensed;
use crate::i18n::words::log::LogWords;
use paxos_engine::node::{Data, Value};
use paxos_session::history::value_colors::ValueColors;
use paxos_session::{EventKind, EventView, NodeView, RunHistory, WrittenView, with_running};
use std::ops::Range;
use std::rc::Rc;

/// An event that stores more entries shows the first ones and a count.
const MAX_CELLS_PER_EVENT: usize = 2;
const MAX_ANSWER_CELLS: usize = 22;

/// A part of a ribbon, which lasts until the lane's next one.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Span {
    pub step: usize,
    pub look: Look,
    pub words: Words,
    /// The value that the server has voted for or knows.
    pub tint: Option<DrawnValue>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum InsetKind {
    /// A log entry, where it was stored.
    Cell,
    Note,
    /// The end of a client's wait.
    Answer,
    Alarm,
}

/// Something that sits on a ribbon without changing it.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Inset {
    pub step: usize,
    pub kind: InsetKind,
    pub words: Words,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub(super) struct Ribbon {
    pub spans: Vec<Span>,
    pub insets: Vec<Inset>,
    /// The steps for which a client waits, with its request.
    pub waits: Vec<(Range<usize>, DrawnValue)>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub(super) struct Ribbons {
    pub lanes: Vec<Ribbon>,
    /// The steps at which a span begins, in order.
    changes: Vec<usize>,
}

/// Returns the requested value that `value` is or contains.
pub(super) fn requested(value: &Value, colors: &ValueColors) -> Option<DrawnValue> {
    let drawn = Some(DrawnValue::new(value, colors)).filter(|drawn| drawn.hue.is_some());
    drawn
        .or_else(|| value.as_str().starts_with('{').then(|| DrawnValue::of_data(&Data::new(value.as_str()), colors))?)
}

pub(super) fn head_of(chart: &Chart, node: &NodeView) -> Head {
    let words = FlowWords::of(chart.lang);
    match node {
        NodeView { up: false, .. } => Head::new(Stance::Crashed, words.crashed),
        NodeView { paused_until: Some(_), .. } => Head::new(Stance::Paused, words.paused),
        _ if node.id.is_client() => Head::new(Stance::Observer, words.client),
        _ => with_running!(chart.protocol, P => P::head(node, chart.lang, 0)),
    }
}

impl Ribbons {
    pub fn blank(lanes: usize) -> Self {
        Self { lanes: vec![Ribbon::default(); lanes], changes: Vec::new() }
    }

    pub fn new(chart: &Chart, history: RunHistory<'_>, events: &[Rc<EventView>]) -> Self {
        let mut ribbons = Self::blank(chart.lanes.len());
        if chart.events.start > 0 {
            for node in history.nodes_at(chart.events.start).iter().filter(|node| !node.id.is_client() || !node.up) {
                let Some(lane) = chart.find_lane(node.id) else { continue };
                ribbons.lanes[lane].spans.push(first_span(chart, node));
            }
        }
        for (step, event) in (1..).zip(events) {
            let Some(ribbon) = event.node.and_then(|node| ribbons.lanes.get_mut(chart.find_lane(node)?)) else {
                continue;
            };
            let span = ribbon.next_span(chart, step, event);
            ribbons.changes.extend(span.as_ref().map(|span| span.step));
            ribbon.spans.extend(span);
            ribbon.insets.extend(cells(chart, step, event).chain(note(chart, step, event)));
            if let (EventKind::Proposed(value), true) = (&event.what, event.node.is_some_and(|node| node.is_client()))
                && !is_refused_request(event)
            {
                ribbon.waits.push((step..chart.last_step(), DrawnValue::new(value, &chart.colors)));
            }
        }
        for (event, client) in history.answer_events() {
            let Some((step, lane)) = chart.step_of(event).zip(chart.find_lane(client)) else { continue };
            ribbons.lanes[lane].end_waits(chart, step, history.last_told(client, event + 1).and_then(Option::as_ref));
        }
        ribbons
    }

    pub fn changes_at(&self, step: usize) -> bool {
        self.changes.binary_search(&step).is_ok()
    }

    /// Iterates over the steps at which a ribbon shows something.
    pub fn steps(&self) -> impl Iterator<Item = usize> {
        self.changes.iter().copied().chain(self.lanes.iter().flat_map(|lane| &lane.insets).map(|inset| inset.step))
    }
}

/// Returns the span with which a stretch in the middle of a run begins.
fn first_span(chart: &Chart, node: &NodeView) -> Span {
    let head = head_of(chart, node);
    let look = match head.stance {
        Stance::Crashed => Look::Down,
        Stance::Paused => Look::Paused,
        Stance::Leader => Look::Leader,
        Stance::Knows => Look::Knows,
        Stance::Candidate | Stance::Proposer | Stance::Observer | Stance::Follower => Look::Plain,
    };
    let vote = head.knows.as_ref().or(node.disk_vote.as_ref().map(|vote| &vote.value));
    Span { step: 0, look, words: Words::new(head.word, ""), tint: vote.map(|it| DrawnValue::new(it, &chart.colors)) }
}

impl Ribbon {
    /// Marks a client's answer, unless it belongs to the background load.
    fn end_waits(&mut self, chart: &Chart, step: usize, answer: Option<&Value>) {
        let mut is_requested = false;
        let mut is_write = false;
        for (steps, request) in self.waits.iter_mut().filter(|(steps, _)| steps.contains(&step)) {
            steps.end = step;
            is_requested |= request.hue.is_some();
            is_write |= request.name.as_str().contains('=');
        }
        // The write of a key returns the old value, which would look like a stale read.
        let has_keys = chart.protocol.keeps_log() && !chart.protocol.keeps_tree();
        let answer = answer.filter(|_| !(has_keys && is_write));
        let index = self.insets.partition_point(|inset| inset.step < step);
        match self.insets.get_mut(index).filter(|inset| inset.step == step) {
            Some(note) if note.kind == InsetKind::Note => note.kind = InsetKind::Answer,
            None if is_requested => {
                let text = answer.map_or(FlowWords::of(chart.lang).answered, Value::as_str).replace('\n', " ");
                let words = Words::new(condensed(&text, MAX_ANSWER_CELLS), "");
                self.insets.insert(index, Inset { step, kind: InsetKind::Answer, words });
            }
            _ => {}
        }
    }

    fn next_span(&self, chart: &Chart, step: usize, event: &EventView) -> Option<Span> {
        let words = FlowWords::of(chart.lang);
        let last = self.spans.last();
        let bare = |look, word: &str| Span { step, look, words: Words::new(word, ""), tint: None };
        let mut span = match event.what {
            _ if event.crashed_after.is_some() => return Some(bare(Look::Down, words.crashed)),
            EventKind::Crashed => return Some(bare(Look::Down, words.crashed)),
            EventKind::Paused(_) => return Some(bare(Look::Paused, words.paused)),
            EventKind::Woke => {
                let before = self.spans.iter().nth_back(1).cloned();
                return Some(Span { step, ..before.unwrap_or_else(|| bare(Look::Blank, "")) });
            }
            EventKind::Restarted if event.node?.is_client() => Some(bare(Look::Blank, "")),
            EventKind::Restarted => Some(bare(Look::Plain, words.restarted)),
            EventKind::Wiped => Some(bare(Look::Plain, words.wiped)),
            _ => None,
        };
        for reason in event.reasons.iter().filter(|_| event.node.is_some_and(|node| !node.is_client())) {
            let before = span.as_ref().or(last);
            let Some(new) = standing(reason, event.node?, chart.lang) else { continue };
            if before.is_none_or(|before| before.look != Look::Knows || new.look == Look::Knows) {
                span = Some(span_of(chart, step, new, before));
            }
        }
        span.filter(|new| last.is_none_or(|old| (old.look, &old.words, &old.tint) != (new.look, &new.words, &new.tint)))
    }
}

fn span_of(
    chart: &Chart,
    step: usize,
    Standing { look, word, subject, value }: Standing,
    before: Option<&Span>,
) -> Span {
    let value = value.map(|it| requested(&it, &chart.colors).unwrap_or_else(|| DrawnValue::new(&it, &chart.colors)));
    let words = match &value {
        Some(value) if subject.is_empty() => Words::naming(word, value.clone(), chart.lang),
        _ => Words::new(word, subject),
    };
    // A server keeps its vote when it promises.
    Span { step, look, words, tint: value.or_else(|| before?.tint.clone()) }
}

fn cells(chart: &Chart, step: usize, event: &EventView) -> impl Iterator<Item = Inset> {
    let stored: Vec<&Value> = stored_values(event).filter(|_| chart.protocol.keeps_log()).collect();
    let cell = |value: &&Value| {
        let value = DrawnValue::new(value, &chart.colors);
        let is_no_op = value == DrawnValue::of_entry(&paxos_session::EntryView::NoOp, &chart.colors);
        let name = if is_no_op { "∅".to_owned() } else { value_name(&value, chart.lang) };
        Words { value: Some(value), ..Words::new("", name) }
    };
    let mut cells: Vec<Words> = stored.iter().take(MAX_CELLS_PER_EVENT).map(cell).collect();
    // Zab is about the order of its zxids. ZooKeeper's operations leave no room for them.
    let logged = event.written.iter().filter(|_| !chart.protocol.keeps_tree());
    let zxids = logged.filter_map(|it| if let WrittenView::Logged(zxid, _) = it { Some(zxid) } else { None });
    for (cell, zxid) in cells.iter_mut().zip(zxids) {
        *cell = Words { value: cell.value.take(), ..Words::new(zxid.to_string(), cell.bold.clone()) };
    }
    cells.extend(
        Some(stored.len() - cells.len()).filter(|more| *more > 0).map(|more| Words::new(format!("+{more}"), "")),
    );
    cells.into_iter().map(move |words| Inset { step, kind: InsetKind::Cell, words })
}

/// Returns what goes wrong at a server, or what a client learns.
fn note(chart: &Chart, step: usize, event: &EventView) -> Option<Inset> {
    let is_client = event.node?.is_client();
    let labels = event.reasons.iter().filter_map(|reason| reason_label(reason, event.node, chart.lang));
    let is_news = |text: &str| text != LogWords::of(chart.lang).label_answered;
    let label = labels
        .filter(|label| label.tone == Tone::Bad || is_client && label.tone == Tone::Good && is_news(&label.text))
        .min_by_key(|label| label.rank)?;
    let kind = if label.tone == Tone::Bad { InsetKind::Alarm } else { InsetKind::Note };
    Some(Inset { step, kind, words: Words::new(label.text, "") })
}
