//! Tells a run in sentences, in chronological order. It hides what the chart hides, and uses the same plain words.
//!
//! It reads the chart's account, and so tells every round of a log, whichever are open.

use super::shown::arrows::{Arrow, Fate, Weight};
use super::shown::chart::{Chart, OutcomeKind};
use super::shown::label::{Label, Piece};
use super::shown::pins::Pin;
use super::shown::ribbons::{Inset, InsetKind, Span};
use crate::entry::{DrawnEntry, EntryState};
use crate::logs::NodeLogs;
use paxos_engine::node::{Kind, NodeId};
use paxos_engine::sim::{Command, LossCause};
use paxos_i18n::fate::fate_title;
use paxos_i18n::fill::fill;
use paxos_i18n::naming::node_list;
use paxos_i18n::narration::{NarrationWords, ReaderWords};
use paxos_i18n::phrases::{Form, Phrase};
use paxos_i18n::shell::words;
use paxos_session::history::writes::WriteHistory;
use paxos_session::scenario::plain_text;
use paxos_session::{CellView, EventKind, EventView, RunHistory, TermFields};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Of a longer log, only the end is told.
const MAX_TOLD_ENTRIES: usize = 6;

/// What happens in one event.
#[derive(Clone, PartialEq, Debug)]
pub struct Passage {
    pub tick: u64,
    pub text: String,
    /// The author's captions that stand above it.
    pub headings: Vec<String>,
    /// The messages that leave here.
    pub sent: Vec<u32>,
    /// The lines of the user's commands that take effect here.
    pub commands: Vec<usize>,
    /// The nodes that act here for the last time in this tick, each with the first tick after that.
    pub actors: Vec<(NodeId, u64)>,
}

pub struct Narrator<'a> {
    chart: &'a Chart,
    history: RunHistory<'a>,
    words: NarrationWords,
}

impl<'a> Narrator<'a> {
    /// `chart` must come straight from `history`.
    pub fn new(chart: &'a Chart, history: RunHistory<'a>) -> Self {
        Self { chart, history, words: NarrationWords::worded(chart.wording) }
    }

    pub fn passages(&self) -> Vec<Passage> {
        let (mut passages, mut headings) = (Vec::new(), Vec::new());
        for step in 0..=self.chart.last_step() {
            headings.extend(self.captions_before(step));
            passages.extend(self.passage(step).map(|it| Passage { headings: std::mem::take(&mut headings), ..it }));
        }
        let mut later = BTreeSet::new();
        for passage in passages.iter_mut().rev() {
            passage.actors.retain(|actor| later.insert(*actor));
        }
        passages
    }

    /// Says what a message causes, or else what becomes of it.
    pub fn fate_of(&self, id: u32) -> Option<String> {
        let arrow = self.chart.arrow(id)?;
        let Some(step) = arrow.arrival_step() else { return Some(self.as_sentence(self.end_of(arrow)?)) };
        let effects = self.joined(self.effects(step));
        (!effects.is_empty()).then(|| fill(self.words.on_arrival, &[("text", &effects)]))
    }

    /// Says what a node does in a tick.
    pub fn deeds_at(&self, node: NodeId, tick: u64) -> String {
        let steps = (1..self.chart.last_step()).filter(|step| self.chart.ticks[*step] == tick);
        self.joined(steps.filter(|step| self.actor(*step) == Some(node)).flat_map(|step| self.effects(step)).collect())
    }

    /// Returns the captions between a step and the one before it. At a hidden end, they could answer an open question.
    fn captions_before(&self, step: usize) -> impl Iterator<Item = String> {
        let chart = self.chart;
        let position = chart.event_of(step).filter(|_| step < chart.last_step() || !chart.hides_rest);
        let captions = self.history.true_captions().iter().filter(move |(own, ..)| Some(*own) == position);
        // A puzzle's screen has its own goal and takeaway.
        captions.filter(|_| chart.own_lines.is_none()).map(|(.., text)| plain_text(words(chart.wording.lang, text)))
    }

    fn passage(&self, step: usize) -> Option<Passage> {
        let chart = self.chart;
        let tick = chart.ticks[step];
        let mut sentences = if step == 0 { self.start() } else { self.arrivals(step) };
        sentences.extend(self.effects(step));
        let has_actor = !sentences.is_empty();
        sentences.extend((step == chart.last_step()).then(|| self.words.end.to_owned()));
        let actors = match step {
            0 => chart.lanes.iter().map(|node| (*node, tick)).collect(),
            _ => Vec::from_iter(self.actor(step).filter(|_| has_actor).map(|node| (node, tick + 1))),
        };
        let sent = self.sent_at(step).map(|arrow| arrow.id).collect();
        let commands = chart.pins.iter().filter(|pin| pin.step == step && !pin.is_given).map(|pin| pin.line).collect();
        (!sentences.is_empty()).then(|| Passage {
            tick,
            text: self.joined(sentences),
            headings: Vec::new(),
            sent,
            commands,
            actors,
        })
    }

    fn as_sentence(&self, text: String) -> String {
        fill(ReaderWords::of(self.chart.wording.lang).sentence, &[("text", &text)])
    }

    fn joined(&self, sentences: Vec<String>) -> String {
        sentences
            .into_iter()
            .map(|text| self.as_sentence(text))
            .collect::<Vec<_>>()
            .join(self.chart.wording.lang.pick(" ", ""))
    }

    fn event(&self, step: usize) -> Option<Rc<EventView>> {
        self.history.event(self.chart.event_of(step).filter(|event| self.chart.events.contains(event))?)
    }

    fn actor(&self, step: usize) -> Option<NodeId> {
        self.event(step)?.node.filter(|node| self.chart.find_lane(*node).is_some())
    }

    fn start(&self) -> Vec<String> {
        let chart = self.chart;
        let mut sentences =
            vec![fill(self.words.taking_part, &[("nodes", &node_list(chart.wording.lang, &chart.lanes))])];
        if chart.events.start > 0 {
            sentences.extend(chart.lanes.iter().filter_map(|node| self.log(*node, 0)));
        }
        sentences
    }

    fn arrivals(&self, step: usize) -> Vec<String> {
        let ends =
            self.chart.arrows.iter().filter(|arrow| arrow.weight != Weight::Routine && arrow.end_step() == Some(step));
        ends.filter_map(|arrow| self.end_of(arrow)).collect()
    }

    fn end_of(&self, arrow: &Arrow) -> Option<String> {
        let words = &self.words;
        let template = match arrow.fate {
            Fate::Delivered(_) if arrow.weight == Weight::Ignored => words.ignores,
            Fate::Delivered(_) if arrow.delay_ticks > 0 => words.gets_late,
            Fate::Delivered(_) => words.gets,
            Fate::Lost { cause: LossCause::ByHand, .. } => words.dropped,
            Fate::Lost { cause: LossCause::ReceiverDown, .. } => words.lost_at_receiver,
            Fate::Lost { .. } => words.lost,
            Fate::Held { .. } => words.held,
            Fate::Open => return None,
        };
        let (from, to) = (&arrow.name.from, &arrow.name.to);
        let message = self.message(arrow);
        Some(fill(
            template,
            &[
                ("message", &message),
                ("from", &self.chart.wording.lang.name(from)),
                ("to", &self.chart.wording.lang.name(to)),
                ("ticks", &arrow.delay_ticks),
            ],
        ))
    }

    /// Tells what the nodes do in a step, and what follows from that.
    fn effects(&self, step: usize) -> Vec<String> {
        let chart = self.chart;
        let mut sentences: Vec<_> =
            chart.pins.iter().filter(|pin| pin.step == step).filter_map(|pin| self.command(pin)).collect();
        let event = self.event(step);
        let fault = |phrase: Phrase| chart.sentence(&Label::of(phrase), self.actor(step)?);
        sentences.extend(event.as_ref().and_then(|event| fault(fault_of(event)?)));
        // A ribbon repeats its last state after a pause, and ends with the fault that is told from the event.
        let has_woken = event.as_ref().is_some_and(|event| event.what == EventKind::Woke);
        let is_news = |span: &&Span| span.step == step && !has_woken && (step == 0 || !is_fault(span));
        for (node, ribbon) in chart.lanes.iter().zip(&chart.account.ribbons.lanes) {
            sentences.extend(ribbon.spans.iter().filter(is_news).filter_map(|span| self.state(*node, span)));
            let insets = || ribbon.insets.iter().filter(|inset| inset.step == step);
            sentences.extend(insets().filter_map(|inset| self.note(*node, inset)));
            if insets().any(|inset| inset.entry.is_some()) {
                sentences.extend(self.log(*node, step));
            }
        }
        // In plain words, a proposal and its ribbon say the same.
        sentences.dedup();
        sentences.extend(self.sendings(step));
        sentences.extend(event.filter(|event| event.crashed_after.is_some()).and_then(|_| fault(Phrase::Crashed)));
        let of_log = chart.outcomes.iter().filter(|it| matches!(it.kind, OutcomeKind::Win | OutcomeKind::Shortfall));
        // The fate of a write tells of its loss.
        let of_log = of_log.filter(|it| !matches!(it.title.phrase(), Some(Phrase::IsLost | Phrase::AreLost)));
        for outcome in of_log.chain(&chart.account.outcomes).filter(|outcome| outcome.step == step) {
            let [title, detail] = [&outcome.title, &outcome.detail].map(|label| chart.said(label));
            let title = if detail.is_empty() { title } else { format!("{title} ({detail})") };
            sentences.push(if outcome.kind == OutcomeKind::Misstep {
                title
            } else {
                fill(self.words.outcome, &[("title", &title)])
            });
        }
        sentences.extend(self.fates(step));
        sentences
    }

    /// Tells of each troubled write that a step overwrites, or ends for its client.
    fn fates(&self, step: usize) -> Vec<String> {
        let Some(event) = self.chart.event_of(step).filter(|_| !self.chart.hides_choices) else { return Vec::new() };
        let turns = |write: &&WriteHistory| {
            write.end.is_some_and(|(at, _)| at == event) || write.lost().is_some_and(|(_, at, _)| at == event)
        };
        let fates = self.chart.writes.all.iter().filter(turns).filter_map(|write| write.troubled_fate(event));
        fates.map(|fate| fate_title(self.chart.wording, &fate)).collect()
    }

    /// The event tells of a crash and a restart.
    fn command(&self, pin: &Pin) -> Option<String> {
        let label = match pin.command {
            // In the picture, the cuts of one tick may share a label.
            Command::Cut(_) => &Label::of(Piece::Command(pin.command.clone().into())),
            // The sentence itself says that a command has no effect.
            _ if pin.label.subject == Phrase::NoEffect.into() => &Label::of(pin.label.lead.clone()),
            _ => &pin.label,
        };
        let named = |template| fill(template, &[("name", &self.chart.said(label))]);
        match pin.command {
            _ if pin.is_idle => Some(named(self.words.idle_command)),
            _ if pin.is_grip => None,
            Command::Propose { node, .. } => self.chart.sentence(&pin.label, node),
            _ => Some(named(self.words.command)),
        }
    }

    /// A label without a sentence of its own is a verb in the present tense, or else the name of a state.
    fn state(&self, node: NodeId, span: &Span) -> Option<String> {
        let state = Some(self.chart.said(&span.label)).filter(|state| !state.is_empty())?;
        let with_state = |template| fill(template, &[("node", &self.chart.wording.lang.name(node)), ("state", &state)]);
        if node.is_client() || span.step == 0 && !self.chart.has_plain_ribbons {
            return Some(with_state(self.words.starts_as));
        }
        self.chart.sentence(&span.label, node).or_else(|| Some(with_state(self.words.does)))
    }

    /// The log tells of a stored entry.
    fn note(&self, node: NodeId, inset: &Inset) -> Option<String> {
        let (words, text) = (&self.words, self.chart.said(&inset.label));
        Some(match inset.kind {
            InsetKind::Cell => {
                let struck = inset.entry.as_ref().filter(|entry| entry.state == EntryState::Struck)?;
                fill(words.loses, &[("node", &self.chart.wording.lang.name(node)), ("entry", &self.entry(struck))])
            }
            InsetKind::Answer => {
                fill(words.answered, &[("node", &self.chart.wording.lang.name(node)), ("text", &text)])
            }
            InsetKind::Watch(client) => fill(
                words.watches,
                &[("node", &self.chart.wording.lang.name(node)), ("client", &self.chart.wording.lang.name(client))],
            ),
            InsetKind::Note | InsetKind::Alarm => {
                fill(words.starts_as, &[("node", &self.chart.wording.lang.name(node)), ("state", &text)])
            }
        })
    }

    /// Tells a server's log after a step.
    fn log(&self, node: NodeId, step: usize) -> Option<String> {
        let (chart, words) = (self.chart, &self.words);
        if node.is_client() || !chart.shows_entries() {
            return None;
        }
        let log = NodeLogs::at(self.history, chart.events.start + step).log?;
        let mut cells: Vec<_> = log.slots.iter().filter_map(|slot| slot.servers.get(node.index())).collect();
        let is_entry = |cell: &&CellView| matches!(cell, CellView::Vote { .. } | CellView::Late { .. });
        cells.truncate(cells.iter().rposition(is_entry).map_or(0, |last| last + 1));
        let snapshot = cells.iter().rposition(|cell| matches!(cell, CellView::Snapshot)).map_or(0, |last| last + 1);
        let first = snapshot.max(cells.len().saturating_sub(MAX_TOLD_ENTRIES));
        let told = |cell: &&CellView| match is_entry(cell) {
            true => self.entry(&DrawnEntry::of_cell(chart.protocol, cell, &chart.colors)),
            false => words.gap.to_owned(),
        };
        let entries = cells[first..].iter().map(told).collect::<Vec<_>>().join(words.next_entry);
        let template = match first > 0 || log.from > 0 {
            _ if cells.is_empty() => words.has_no_log,
            true => words.has_long_log,
            false => words.has_log,
        };
        Some(fill(template, &[("node", &self.chart.wording.lang.name(node)), ("entries", &entries)]))
    }

    fn entry(&self, entry: &DrawnEntry) -> String {
        let no_op = self.chart.phrase(Phrase::NoOp, Form::Usual);
        self.entry_named(if entry.command.is_empty() { no_op } else { &entry.command }, &entry.id)
    }

    fn entry_named(&self, command: &str, id: &str) -> String {
        let template = if self.chart.protocol.has_terms() { self.words.entry_in_term } else { self.words.entry };
        match id {
            "" => command.to_owned(),
            _ => fill(template, &[("command", &command), ("id", &id)]),
        }
    }

    fn sent_at(&self, step: usize) -> impl Iterator<Item = &Arrow> {
        self.chart.arrows.iter().filter(move |arrow| arrow.sent == step && arrow.weight != Weight::Routine)
    }

    fn sendings(&self, step: usize) -> Vec<String> {
        let sent: Vec<_> =
            self.sent_at(step).map(|arrow| (arrow.name.from, self.message(arrow), arrow.name.to)).collect();
        let template = if step == 0 { self.words.under_way } else { self.words.sends };
        let fan = |fan: &[(NodeId, String, NodeId)]| {
            let receivers: Vec<_> = fan.iter().map(|(.., to)| *to).collect();
            let (from, message, _) = &fan[0];
            fill(
                template,
                &[
                    ("from", &self.chart.wording.lang.name(from)),
                    ("message", message),
                    ("to", &node_list(self.chart.wording.lang, &receivers)),
                ],
            )
        };
        sent.chunk_by(|one, other| (one.0, &one.1) == (other.0, &other.1)).map(fan).collect()
    }

    fn message(&self, arrow: &Arrow) -> String {
        let length = match self.history.message(arrow.id).and_then(|trace| trace.content.term_fields()) {
            Some(TermFields::LastEntry(end) | TermFields::Entries { after: end, .. }) => Some(end.length),
            Some(TermFields::Conflict { slot, .. }) => Some(slot),
            None => None,
        };
        let template = match arrow.name.label.kind {
            _ if arrow.chip.is_none() => self.words.message,
            Kind::RequestVote | Kind::RequestPreVote => self.words.with_length,
            Kind::Notification => self.words.with_last,
            _ => self.words.with_entry,
        };
        let entry = arrow.chip.as_ref().map(|chip| self.entry_named(self.words.any_entry, &chip.id));
        let (entry, count) = (entry.unwrap_or_default(), length.unwrap_or_default());
        fill(template, &[("title", &self.chart.title(arrow)), ("entry", &entry), ("count", &count)])
    }
}

fn fault_of(event: &EventView) -> Option<Phrase> {
    Some(match event.what {
        EventKind::Crashed => Phrase::Crashed,
        EventKind::Restarted => Phrase::Restarted,
        EventKind::Wiped => Phrase::Wiped,
        EventKind::Paused(_) => Phrase::Paused,
        EventKind::Woke => Phrase::Woke,
        _ => return None,
    })
}

fn is_fault(span: &Span) -> bool {
    matches!(span.label.phrase(), Some(Phrase::Crashed | Phrase::Restarted | Phrase::Wiped | Phrase::Paused))
}
