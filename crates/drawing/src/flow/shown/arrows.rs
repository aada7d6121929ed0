//! Turns messages into arrows, and decides how much weight each one gets.

use super::chart::Chart;
use super::label::{Fill, Label, Piece};
use super::marks::{ignores_message, objection, turns_client_away};
use super::round::RoundId;
use super::stored::{StoredEntry, stored_entries};
use super::wanted::{Breadth, Wanted};
use crate::entry::{DrawnEntry, EntryState};
use crate::hues::DrawnValue;
use paxos_engine::node::{Kind, NodeId, Slot};
use paxos_engine::sim::{LossCause, MessageName};
use paxos_i18n::phrases::Phrase;
use paxos_i18n::protocol::{Outline, kind_style};
use paxos_session::history::commands::RunCommand;
use paxos_session::{EventKind, EventView, MessageContent, RunHistory, Sample, TermFields, TraceView};
use std::collections::BTreeMap;
use std::rc::Rc;

/// With more messages, the chart has a sample. That takes an election among dozens of servers.
const MAX_ARROWS: usize = 4_000;
/// A stretch of a long run looks back over this many messages for those that are still in flight.
const MAX_EARLIER_MESSAGES: usize = 500;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Weight {
    Request,
    Reply,
    /// The receiver is down, or has no use for the message.
    Ignored,
    /// A heartbeat or a repeat that changes nothing.
    Routine,
}

/// How strongly an arrow is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ink {
    /// Its round is closed.
    Hidden,
    Hairline,
    /// In an open round, it only repeats a message, or goes to a server that is down.
    Faint,
    Full,
}

/// The name that an arrow of a log gets.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Flag {
    pub label: Label,
    /// Arrows with the same label and fan share one name.
    pub fan: usize,
    /// Whether the picture makes room for it.
    pub is_needed: bool,
    /// Whether it stands at the arrowhead, because it says what the receiver does.
    pub is_at_head: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Fate {
    /// It arrives at this step.
    Delivered(usize),
    /// `part` is the fraction of the way that it has come.
    Lost {
        step: usize,
        cause: LossCause,
        part: f64,
    },
    Held {
        step: usize,
        part: f64,
    },
    /// It is still in flight at the end of the chart.
    Open,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Arrow {
    pub id: u32,
    pub name: MessageName,
    pub weight: Weight,
    pub ink: Ink,
    pub fate: Fate,
    /// The tick at which it arrives, or would have.
    pub due_tick: u64,
    /// The ticks that `delay` has added. A puzzle's own delay only makes the message slow.
    pub delay_ticks: u32,
    /// The line that drops or delays it.
    pub line: Option<usize>,
    pub(crate) is_reply: bool,
    /// Whether a label in the margin should name it. A client's first try has its command instead.
    pub(crate) has_flag: bool,
    pub(crate) sent: usize,
    pub(crate) from: usize,
    pub(crate) to: usize,
    pub(crate) label: Label,
    /// The value whose colour it has.
    pub(crate) value: Option<DrawnValue>,
    /// The entry that its name shows: the one that it carries, or that a vote compares.
    pub(crate) chip: Option<DrawnEntry>,
    /// Whether a command acts on it.
    pub(crate) is_edited: bool,
    /// Whether a working server refuses the client that connects with it.
    pub(crate) is_turned_away: bool,
    /// Why its receiver refuses it.
    pub(crate) objection: Option<Piece>,
    /// Whether it is drawn as a refusal.
    pub(crate) is_refusal: bool,
    /// The flow of a log sets the rest. This is the handle of its round, if that has one.
    pub handle: Option<RoundId>,
    pub(crate) is_open: bool,
    pub(crate) flag: Option<Flag>,
    /// If it stands for a whole synchronization, the step at which that is stored.
    pub(crate) reach: Option<usize>,
}

impl Arrow {
    pub fn is_dropped(&self) -> bool {
        matches!(self.fate, Fate::Lost { cause: LossCause::ByHand, .. })
    }

    pub(crate) fn arrival_step(&self) -> Option<usize> {
        if let Fate::Delivered(step) = self.fate { Some(step) } else { None }
    }

    /// Returns the step at which it arrives, is lost or is held.
    pub(crate) fn end_step(&self) -> Option<usize> {
        match self.fate {
            Fate::Delivered(step) | Fate::Lost { step, .. } | Fate::Held { step, .. } => Some(step),
            Fate::Open => None,
        }
    }

    pub(crate) fn has_ink(&self) -> bool {
        matches!(self.ink, Ink::Faint | Ink::Full)
    }

    /// Returns its name beside its chip. A bare number would read as the candidate's own term.
    pub(crate) fn label_beside_chip(&self) -> Label {
        match self.shown_chip() {
            Some(_) => Label::of(Phrase::WithLast.with("kind", self.label.lead.clone())),
            None => self.label.clone(),
        }
    }

    /// Returns the entry that its name shows: the one that a voter compares.
    pub(crate) fn shown_chip(&self) -> Option<&DrawnEntry> {
        let is_compared = matches!(self.name.label.kind, Kind::RequestVote | Kind::RequestPreVote);
        self.chip.as_ref().filter(|_| is_compared)
    }

    pub(crate) fn is_named_at_head(&self) -> bool {
        self.flag.as_ref().is_some_and(|flag| flag.is_at_head)
    }

    /// Whether one name in the picture stands for both arrows.
    pub(crate) fn shares_name_with(&self, other: &Self) -> bool {
        self.flag
            .as_ref()
            .zip(other.flag.as_ref())
            .is_some_and(|(one, other)| (one.fan, &one.label) == (other.fan, &other.label))
    }
}

pub(crate) fn arrows(
    chart: &Chart,
    history: RunHistory<'_>,
    events: &[Rc<EventView>],
    commands: &[RunCommand<'_>],
    wanted: &Wanted,
) -> Vec<Arrow> {
    let first = history.sent_before(chart.events.start);
    let last = history.sent_before(chart.events.end);
    let reaches_in = |id: &u32| history.ended_by(*id).is_none_or(|end| end >= chart.events.start);
    let ids: Vec<u32> = (first.saturating_sub(MAX_EARLIER_MESSAGES) as u32..last as u32).filter(reaches_in).collect();
    let sample = Sample::new(ids.len(), MAX_ARROWS);
    let edits: Vec<_> = commands.iter().filter(|it| it.message.is_some()).collect();
    let mut entries: BTreeMap<Slot, Vec<Stored>> = BTreeMap::new();
    for (index, event) in (chart.events.start..).zip(events) {
        for entry in stored_entries(chart, event) {
            entries.entry(entry.id.number).or_default().push(Stored { event: index, node: event.node, entry });
        }
    }
    let maker = ArrowMaker { chart, history, events, edits: &edits, wanted, entries };
    let is_shown = |id: &u32| sample.has(*id) && !history.hides_message(*id) || maker.edits_of(*id).next().is_some();
    let traces = ids.into_iter().filter(is_shown).filter_map(|id| Some((id, history.message(id)?)));
    // A message that arrives in the first tick of a puzzle belongs to what came before.
    let is_over = |trace: &TraceView| {
        let arrives_at_once = trace.end.as_ref().is_some_and(|end| end.moment.tick == chart.ticks[1]);
        chart.own_lines.is_some() && trace.sent_by < chart.events.start && arrives_at_once
    };
    traces
        .filter(|(_, trace)| !history.hidden().has_message(&trace.name) && !is_over(trace))
        .map(|(id, it)| maker.arrow(id, &it))
        // A message that no line names keeps waiting.
        .filter(|arrow| !chart.is_walk_through || matches!(arrow.fate, Fate::Delivered(_) | Fate::Lost { .. }))
        .collect()
}

struct ArrowMaker<'a> {
    chart: &'a Chart,
    history: RunHistory<'a>,
    events: &'a [Rc<EventView>],
    edits: &'a [&'a RunCommand<'a>],
    wanted: &'a Wanted,
    /// For each slot, the entries that the events store, in order.
    entries: BTreeMap<Slot, Vec<Stored>>,
}

struct Stored {
    event: usize,
    node: Option<NodeId>,
    entry: StoredEntry,
}

impl ArrowMaker<'_> {
    fn edits_of(&self, id: u32) -> impl Iterator<Item = &RunCommand<'_>> {
        self.edits.iter().copied().filter(move |it| it.message == Some(id) && it.event < self.chart.events.end)
    }

    fn arrow(&self, id: u32, trace: &TraceView) -> Arrow {
        let chart = self.chart;
        let name = trace.name;
        let sent = chart.step_of(trace.sent_by).unwrap_or(0);
        let sender = sent.checked_sub(1).map(|index| &*self.events[index]);
        let own_edits = || self.edits_of(id).filter(|it| !chart.is_given(it.line));
        let is_given = !own_edits().any(|it| it.drops(id)) && chart.own_lines.is_some();
        let fate = match self.fate(trace) {
            Fate::Lost { step, cause: LossCause::ByHand, part } if is_given => {
                Fate::Lost { step, cause: LossCause::Network, part }
            }
            fate => fate,
        };
        let is_reply = self.is_reply(trace, sender);
        let arrival = trace.end.as_ref().filter(|end| end.lost.is_none());
        let arrival = arrival.filter(|_| fate != Fate::Open || !self.wanted.extent.hides_rest);
        let edit = own_edits().find(|it| it.drops(id)).or_else(|| own_edits().find(|it| it.delay_of(id).is_some()));
        let given_delay: u32 =
            self.edits_of(id).filter(|it| chart.is_given(it.line)).filter_map(|it| it.delay_of(id)).sum();
        let is_asked =
            sender.is_some_and(|event| matches!(event.what, EventKind::Proposed(_))) && name.from.is_client();
        let mut arrow = Arrow {
            id,
            name,
            weight: Weight::Routine,
            ink: Ink::Hairline,
            fate,
            due_tick: arrival.map_or(trace.first_due_tick + u64::from(given_delay), |end| end.moment.tick),
            delay_ticks: own_edits().filter_map(|it| it.delay_of(id)).sum(),
            line: edit.map(|it| it.line),
            is_reply,
            has_flag: !is_reply && !is_asked && !trace.copy && sender.is_some(),
            sent,
            from: chart.lane_of(name.from),
            to: chart.lane_of(name.to),
            label: self.label(trace, is_reply, sender),
            value: self.value(trace).filter(|_| trace.content.election_vote().is_none()),
            chip: self.chip(trace),
            is_edited: self.edits_of(id).next().is_some() || trace.copy && sender.is_some_and(|it| it.commanded),
            is_turned_away: false,
            objection: None,
            is_refusal: false,
            handle: None,
            is_open: false,
            flag: None,
            reach: None,
        };
        if let Some(chip) = arrow.chip.as_ref().filter(|_| name.label.kind == Kind::Diff) {
            arrow.value.clone_from(&chip.value);
        }
        // A walk-through words what a voter compares.
        arrow.chip.take_if(|_| !chart.shows_entries() || chart.is_walk_through && chart.protocol.has_terms());
        let mut answers = arrow.arrival_step().into_iter().flat_map(|step| &self.events[step - 1].reasons);
        arrow.objection = answers.clone().find_map(objection);
        arrow.is_turned_away = name.from.is_client() && answers.any(turns_client_away);
        let is_repeat = name.is_resent() && name.label.kind != Kind::Custom || trace.copy;
        let may_fold = (name.label.kind.is_keep_alive() || is_repeat && !trace.copy) && !chart.is_manual;
        if !may_fold || self.wanted.opening.breadth == Breadth::Everything || arrow.is_edited || self.matters(&arrow) {
            arrow.weight = self.weight(&arrow);
            arrow.ink = Ink::Full;
        }
        arrow
    }

    fn fate(&self, trace: &TraceView) -> Fate {
        let part = |permille: u16| f64::from(permille) / 1_000.0;
        if let Some((end, step)) = trace.end.as_ref().and_then(|end| Some((end, self.chart.step_of(end.event)?))) {
            let lost = |cause| Fate::Lost { step, cause, part: part(end.progress_permille) };
            return end.lost.map_or(Fate::Delivered(step), lost);
        }
        let held = |hold: &paxos_session::TraceHold| {
            Some(Fate::Held { step: self.chart.step_of(hold.event)?, part: part(hold.progress_permille) })
        };
        trace.held.as_ref().and_then(held).unwrap_or(Fate::Open)
    }

    /// A user's code does not say which messages are replies, so a single message back to the sender counts as one.
    fn is_reply(&self, trace: &TraceView, sender: Option<&EventView>) -> bool {
        if trace.content.election_vote().is_some() {
            return trace.content.tells_leader();
        }
        if trace.name.label.kind != Kind::Custom {
            return matches!(kind_style(trace.name.label.kind).outline, Outline::Round | Outline::CrossedOctagon);
        }
        let Some(EventView { what: EventKind::Delivered(cause), sent, .. }) = sender else { return false };
        sent.len() == 1 && self.history.message(*cause).is_some_and(|cause| cause.name.from == trace.name.to)
    }

    /// Whether the receiver changes its state, or sends more than a heartbeat in return.
    fn matters(&self, arrow: &Arrow) -> bool {
        let Some(step) = arrow.arrival_step() else { return false };
        let event = &self.events[step - 1];
        let is_news = |id: &u32| {
            self.history.message(*id).is_some_and(|it| !it.name.label.kind.is_keep_alive() && !it.name.is_resent())
        };
        !(event.written.is_empty() && event.newly_chosen.is_empty() && event.newly_broken.is_empty())
            || self.chart.ribbons.changes_at(step)
            || event.sent.iter().any(is_news)
    }

    fn weight(&self, arrow: &Arrow) -> Weight {
        let is_ignored = match arrow.fate {
            Fate::Delivered(step) => {
                let EventView { reasons, sent, .. } = &*self.events[step - 1];
                sent.is_empty() && !reasons.is_empty() && reasons.iter().all(ignores_message)
            }
            Fate::Lost { cause, .. } => cause == LossCause::ReceiverDown,
            Fate::Held { .. } | Fate::Open => false,
        };
        match (is_ignored, arrow.is_reply) {
            (true, _) => Weight::Ignored,
            (false, true) => Weight::Reply,
            (false, false) => Weight::Request,
        }
    }

    /// A client's retry may go to another server, so its name alone does not tell.
    fn was_sent_before(&self, trace: &TraceView) -> bool {
        let earlier = (0..self.history.sent_before(trace.sent_by) as u32).rev().take(MAX_EARLIER_MESSAGES);
        earlier
            .filter_map(|id| self.history.message(id))
            .any(|it| (it.name.from, it.name.label) == (trace.name.from, trace.name.label))
    }

    /// If two promises for one ballot report different values, their ballots decide.
    fn has_rival_report(&self, trace: &TraceView) -> bool {
        let ids = self.history.sent_before(self.chart.events.start)..self.history.sent_before(self.chart.events.end);
        let others =
            ids.filter_map(|id| self.history.message(id as u32)).filter(|it| it.name.label == trace.name.label);
        let value = |trace: &TraceView| trace.content.reported().map(|vote| vote.value.clone());
        others.filter_map(|other| value(&other)).any(|other| Some(other) != value(trace))
    }

    fn stored_in(&self, slot: Slot) -> impl DoubleEndedIterator<Item = &Stored> {
        self.entries.get(&slot).into_iter().flatten()
    }

    fn chip(&self, trace: &TraceView) -> Option<DrawnEntry> {
        let content = &trace.content;
        let (slot, id) = match trace.name.label.kind {
            Kind::RequestVote | Kind::RequestPreVote => {
                let TermFields::LastEntry(end) = content.term_fields()? else { return None };
                (end.length.checked_sub(1)?, end.term.to_string())
            }
            // A no-op has nothing but its term.
            Kind::Append => {
                let TermFields::Entries { after, .. } = content.term_fields()? else { return None };
                let slot = after.length;
                let is_senders = |it: &&Stored| it.node == Some(trace.name.from) && it.event <= trace.sent_by;
                let entry = self.stored_in(slot).rfind(is_senders)?.entry.drawn(self.chart);
                (slot, entry.command.is_empty().then_some(entry.id)?)
            }
            Kind::Notification => {
                let vote = content
                    .election_vote()
                    .filter(|_| !content.tells_leader() && !self.chart.observers.contains(&trace.name.from))?;
                (vote.zxid.counter.into(), vote.zxid.to_string())
            }
            Kind::Proposal | Kind::Inform | Kind::Diff | Kind::Trunc | Kind::Snap => {
                content.zxid().map(|zxid| (zxid.counter.into(), zxid.to_string()))?
            }
            _ => return None,
        };
        let mut chip = DrawnEntry::bare(EntryState::Stored, &id);
        let stored =
            self.stored_in(slot).find(|it| it.entry.name == id).and_then(|it| it.entry.drawn(self.chart).value);
        chip.value = stored.or_else(|| DrawnValue::of_message(content, &self.chart.colors));
        Some(chip)
    }

    /// Under ZooKeeper, a request and its answer have their client's colour, even if another client has sent the same.
    fn value(&self, trace: &TraceView) -> Option<DrawnValue> {
        let colors = &self.chart.colors;
        let value = DrawnValue::of_message(&trace.content, colors)?;
        match [trace.name.from, trace.name.to].into_iter().find(|node| node.is_client()) {
            Some(client) => Some(DrawnValue::of_request(client, &value.name, colors)),
            None => Some(value),
        }
    }

    fn label(&self, trace: &TraceView, is_reply: bool, sender: Option<&EventView>) -> Label {
        if let Some(label) = vote_label(&trace.content) {
            let only_asks = self.chart.observers.contains(&trace.name.from) && !is_reply;
            return if only_asks { Label::of(Phrase::WhoLeads) } else { label };
        }
        let (label, kind) = (trace.name.label, Piece::Kind(trace.name.label.kind));
        let is_timeout = sender.is_some_and(|event| matches!(event.what, EventKind::Fired(_)));
        let is_retry = || trace.name.from.is_client() && is_timeout && self.was_sent_before(trace);
        let value = self.value(trace);
        let reports = value.is_some() && trace.content.reported().is_some();
        let name = match label.kind {
            _ if let Some(name) = label.custom_type() => Piece::quoting(name),
            _ if reports && let Some(vote) = trace.content.reported().filter(|_| self.has_rival_report(trace)) => {
                Phrase::ReportsFrom.with("kind", kind).with("ballot", vote.ballot)
            }
            _ if reports => Phrase::Reports.with("kind", kind),
            Kind::Request if is_retry() => Phrase::Retry.into(),
            Kind::Prepare => Phrase::Prepare.with("kind", kind),
            Kind::Promise => Phrase::Promise.with("kind", kind),
            Kind::Accept => Phrase::Accept.with("kind", kind),
            Kind::Accepted => Phrase::Accepted.with("kind", kind),
            Kind::Chosen => Phrase::Chosen.with("kind", kind),
            _ => kind,
        };
        match value {
            Some(value) if reports || !is_reply && (value.hue.is_some() || label.kind.carries_value()) => {
                Label::new(name, value)
            }
            _ if label.kind == Kind::Prepare => Label::new(name, Phrase::AskedBallot.with("ballot", label.ballot)),
            _ => Label::of(name),
        }
    }
}

/// Names a vote's candidate. Voters compare epochs first, so an epoch that differs from the zxid's is named too.
fn vote_label(content: &MessageContent) -> Option<Label> {
    let vote = content.election_vote()?;
    let lead = match vote.epoch {
        _ if content.tells_leader() => Phrase::LeaderIs.into(),
        epoch if epoch == vote.zxid.epoch => Phrase::Vote.into(),
        epoch => Phrase::VoteInEpoch.with("epoch", epoch),
    };
    Some(Label::new(lead, vote.leader))
}
