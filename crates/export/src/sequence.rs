//! Converts a range of events to the participants and rows of a sequence diagram, for Mermaid and PlantUML.
//!
//! These diagrams cannot show slanted arrows that cross. A message therefore appears where it is delivered or lost, and
//! its text includes the tick at which it was sent. Messages still in flight appear at the end. Events that only send
//! messages, such as heartbeat timers, are omitted.

use super::range::EventRange;
use super::{ExportError, ExportOptions, is_line_break, words};
use crate::departures::{departures, with_departures};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::Moment;
use paxos_i18n::Lang;
use paxos_session::scenario::{Bilingual, format_command};
use paxos_session::{EventKind, EventView, Session, Words};

/// Mermaid's default `maxTextSize`. A longer diagram would be unreadable anyway.
const MAX_CHARACTERS: usize = 50_000;

pub(super) struct Sequence<'a> {
    stretch: EventRange<'a>,
    title: &'a Bilingual,
    departures: Option<String>,
    from: Moment,
    to: Moment,
    has_terms: bool,
    lang: Lang,
}

/// One row of the diagram.
pub(super) enum SequenceRow {
    Message {
        from: NodeId,
        to: NodeId,
        end: ArrowEnd,
        text: String,
    },
    /// A note over one participant or a range of participants.
    Note {
        from: NodeId,
        to: NodeId,
        text: String,
    },
    /// A scenario caption, which spans all participants.
    Caption {
        from: NodeId,
        to: NodeId,
        text: String,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ArrowEnd {
    Arrived,
    Lost,
    /// The message is still in flight at the end of the range.
    Open,
}

impl<'a> Sequence<'a> {
    /// # Errors
    /// Fails if the range has no events.
    pub fn of(session: &'a Session, options: &ExportOptions) -> Result<Self, ExportError> {
        let stretch = EventRange::of(session, options);
        stretch.require_events()?;
        let has_terms = session.scenario().settings.protocol.has_terms();
        let ExportOptions { from, to, .. } = *options;
        let lang = options.lang(session);
        let departures = departures(lang, session);
        Ok(Self { stretch, title: &session.scenario().title, departures, from, to, has_terms, lang })
    }

    /// Returns the scenario's title and its mistakes on one line, if it has either.
    pub fn title(&self) -> Option<String> {
        let (first, second) = (&self.title.en, &self.title.zh);
        let (first, second) = if self.lang.is_chinese() { (second, first) } else { (first, second) };
        let title = first.as_deref().or(second.as_deref()).unwrap_or_default().replace(is_line_break, " ");
        let title = with_departures(&title, self.departures.clone());
        (!title.trim().is_empty()).then_some(title)
    }

    /// Returns the participants from left to right.
    pub fn participants(&self) -> impl Iterator<Item = (NodeId, Option<&'static str>)> {
        self.stretch.nodes.iter().map(|node| (*node, self.lang.names.get(*node)))
    }

    /// Formats every row with `put` and appends it to `text`.
    ///
    /// # Errors
    /// Fails if the result exceeds [`MAX_CHARACTERS`].
    pub fn write(&self, mut text: String, put: fn(&SequenceRow) -> String) -> Result<String, ExportError> {
        let written = |lines: Vec<SequenceRow>| lines.iter().map(put).collect::<String>();
        let length = |text: &str| text.encode_utf16().count();
        // The length of the text before each event.
        let mut lengths = vec![length(&text)];
        let indices = self.stretch.indices.clone();
        for index in indices.clone() {
            let lines = written(self.event_rows(index));
            lengths.push(lengths.last().unwrap_or(&0) + length(&lines));
            text.push_str(&lines);
            if lengths.last().is_some_and(|length| *length > MAX_CHARACTERS) {
                break;
            }
        }
        let fits = |count: &usize| {
            lengths[*count] + length(&written(self.final_rows(indices.start + count))) <= MAX_CHARACTERS
        };
        let most = (0..lengths.len()).rev().find(fits).unwrap_or_default();
        if most < indices.len() {
            let last = (indices.start + most).checked_sub(1).and_then(|last| self.stretch.history.moments().get(last));
            let last = last.copied().unwrap_or_default();
            return Err(ExportError::TooMuchText { most: MAX_CHARACTERS, events: indices.len(), last });
        }
        Ok(text + &written(self.final_rows(indices.end)))
    }

    /// Returns the rows for the event with this index, preceded by its captions.
    fn event_rows(&self, index: usize) -> Vec<SequenceRow> {
        let captions = self.stretch.history.captions_between(self.from, self.to);
        let known = captions.partition_point(|(position, ..)| *position <= index);
        let first = match index == self.stretch.indices.start {
            true => 0,
            false => captions.partition_point(|(position, ..)| *position < index),
        };
        let mut lines: Vec<SequenceRow> =
            captions[first..known].iter().filter_map(|(.., words)| self.caption(words)).collect();
        let history = self.stretch.history;
        if let Some(event) = history.event(index).filter(|event| !history.hides_event(event)) {
            lines.extend(self.message(&event));
            lines.extend(self.notes(&event));
            lines.extend(vanished(&event, self.lang));
        }
        lines
    }

    /// Returns the trailing captions and the messages still in flight. `end` is the index of the first event after the
    /// range.
    fn final_rows(&self, end: usize) -> Vec<SequenceRow> {
        let history = self.stretch.history;
        let captions = history.captions().iter().filter(|(position, moment, _)| *position == end && *moment <= self.to);
        let sent = history.sent_before(end) as u32;
        let open = (0..sent).filter(|id| history.ended_by(*id).is_none_or(|index| index >= end));
        let open = open.filter(|id| !history.hides_message(*id)).filter_map(|id| self.arrow(id, ArrowEnd::Open, None));
        captions.filter_map(|(.., words)| self.caption(words)).chain(open).collect()
    }

    fn message(&self, event: &EventView) -> Option<SequenceRow> {
        let (id, end) = match event.what {
            EventKind::Delivered(id) => (id, ArrowEnd::Arrived),
            EventKind::Lost(id, _) => (id, ArrowEnd::Lost),
            _ => return None,
        };
        self.arrow(id, end, Some(event.moment))
    }

    fn arrow(&self, id: u32, end: ArrowEnd, ended: Option<Moment>) -> Option<SequenceRow> {
        let history = self.stretch.history;
        let mut trace = (*history.message(id)?).clone();
        if history.is_altered(id, self.stretch.indices.end) {
            trace.content.value = Value::new(Value::FORGED).ok();
        }
        let description = words::message(&trace, self.stretch.keeps_log, self.lang);
        let ended = ended.map_or_else(String::new, |ended| ended.tick.to_string());
        let text = format!("{}–{ended} {description}", trace.sent.tick);
        Some(SequenceRow::Message { from: trace.name.from, to: trace.name.to, end, text })
    }

    fn notes(&self, event: &EventView) -> Vec<SequenceRow> {
        let mut notes = Vec::new();
        match &event.what {
            EventKind::Rewired { command, .. } => notes.push(self.over_all(format_command(command, self.lang.names))),
            EventKind::Set(command) if event.node.is_none() => {
                notes.push(self.over_all(words::applied(command, self.lang)))
            }
            EventKind::Altered(id) => notes.extend(self.stretch.history.message(*id).map(|trace| {
                let text = words::altered(&trace, self.lang);
                SequenceRow::Note { from: trace.name.from, to: trace.name.to, text }
            })),
            EventKind::Broken(one, other) => {
                let text = words::broken(self.lang).to_owned();
                notes.push(SequenceRow::Note { from: *one, to: *other, text });
            }
            _ => {}
        }
        if let Some(node) = event.node {
            notes.extend(words::of_node(event, self.has_terms, self.lang).map(|text| SequenceRow::Note {
                from: node,
                to: node,
                text,
            }));
        }
        let chosen = event.newly_chosen.iter();
        notes.extend(chosen.map(|(slot, vote)| {
            let slot = self.stretch.keeps_log.then_some(*slot);
            self.over_all(words::chosen(slot, &vote.value, self.has_terms, self.lang.into()))
        }));
        notes.extend(
            event.newly_broken.iter().map(|property| self.over_all(words::breach(event, *property, self.lang))),
        );
        notes
    }

    /// Returns the row for a caption. An empty caption only clears the previous one, so it gets no row.
    fn caption(&self, words: &Words) -> Option<SequenceRow> {
        let text = if self.lang.is_chinese() { &words.zh } else { &words.en };
        let (from, to) = self.outer_participants();
        (!text.trim().is_empty()).then(|| SequenceRow::Caption { from, to, text: text.clone() })
    }

    fn over_all(&self, text: String) -> SequenceRow {
        let (from, to) = self.outer_participants();
        SequenceRow::Note { from, to, text }
    }

    /// Returns the first and the last participant.
    fn outer_participants(&self) -> (NodeId, NodeId) {
        let ends = self.stretch.nodes.first().zip(self.stretch.nodes.last());
        ends.map_or((NodeId::FIRST, NodeId::FIRST), |(first, last)| (*first, *last))
    }
}

/// Returns the rows for messages that were sent on a closed connection and lost immediately.
fn vanished(event: &EventView, lang: Lang) -> impl Iterator<Item = SequenceRow> {
    let tick = event.moment.tick;
    event.vanished.iter().filter_map(move |(to, label)| {
        Some(SequenceRow::Message {
            from: event.node?,
            to: *to,
            end: ArrowEnd::Lost,
            text: format!("{tick}–{tick} {label}", label = lang.name(label)),
        })
    })
}
