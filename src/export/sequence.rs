//! A stretch of a run as a sequence diagram, whoever draws it: who takes part, and line by line what there is to draw.
//!
//! Such diagrams have no slanted arrows that cross each other. So a message stands where it arrives, or is lost, and its text says since when it was under way;
//! what is under way at the end of the stretch stands there. What only leads to messages, which are drawn, is left out: a timer that sends a heartbeat.

use super::stretch::Stretch;
use super::{ExportError, Wish, is_line_break, words};
use crate::protocol::{NodeId, Value};
use crate::scenario::{Bilingual, format_command};
use crate::session::{EventView, Happening, Session, Words};
use crate::sim::Moment;

/// Mermaid reads so many characters of a diagram (`maxTextSize`) unless whoever shows it says otherwise, and no person reads more.
const MOST_CHARACTERS: usize = 50_000;

/// A sequence diagram.
pub(super) struct Sequence<'a> {
    stretch: Stretch<'a>,
    title: &'a Bilingual,
    to: Moment,
    chinese: bool,
}

/// Something to draw.
pub(super) enum Line {
    /// An arrow.
    Message { from: NodeId, to: NodeId, end: End, text: String },
    /// A note, from one participant to another, or over one.
    Note { from: NodeId, to: NodeId, text: String },
    /// A caption, over all of them.
    Caption { from: NodeId, to: NodeId, text: String },
}

/// What became of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum End {
    Arrived,
    Lost,
    /// It is under way at the end of the stretch.
    Open,
}

impl<'a> Sequence<'a> {
    /// # Errors
    /// Nothing happens in the stretch.
    pub fn of(session: &'a Session, wish: &Wish) -> Result<Self, ExportError> {
        let stretch = Stretch::of(session, wish);
        stretch.has_any()?;
        Ok(Self { stretch, title: &session.scenario().title, to: wish.to, chinese: wish.chinese })
    }

    /// Its title, in a line, if it has one.
    pub fn title(&self) -> Option<String> {
        let (first, second) = (&self.title.en, &self.title.zh);
        let (first, second) = if self.chinese { (second, first) } else { (first, second) };
        let title = first.as_deref().or(second.as_deref())?.replace(is_line_break, " ");
        (!title.trim().is_empty()).then_some(title)
    }

    /// Who takes part, from the left to the right.
    pub fn participants(&self) -> &[NodeId] {
        &self.stretch.nodes
    }

    /// Adds every line to a text, as `put` writes it.
    ///
    /// # Errors
    /// The text becomes longer than readers take.
    pub fn write(&self, mut text: String, put: fn(&Line) -> String) -> Result<String, ExportError> {
        let written = |lines: Vec<Line>| lines.iter().map(put).collect::<String>();
        let length = |text: &str| text.encode_utf16().count();
        // How long the text is before each event.
        let mut lengths = vec![length(&text)];
        let places = self.stretch.places.clone();
        for place in places.clone() {
            let lines = written(self.at(place));
            lengths.push(lengths.last().unwrap_or(&0) + length(&lines));
            text.push_str(&lines);
            if lengths.last().is_some_and(|length| *length > MOST_CHARACTERS) {
                break;
            }
        }
        let fits =
            |count: &usize| lengths[*count] + length(&written(self.at_end(places.start + count))) <= MOST_CHARACTERS;
        let most = (0..lengths.len()).rev().find(fits).unwrap_or_default();
        if most < places.len() {
            let last = (places.start + most).checked_sub(1).and_then(|last| self.stretch.history.moments().get(last));
            let last = last.copied().unwrap_or_default();
            return Err(ExportError::TooMuchText { most: MOST_CHARACTERS, events: places.len(), last });
        }
        Ok(text + &written(self.at_end(places.end)))
    }

    /// What there is to draw of the event of this place, and the captions before it.
    fn at(&self, place: usize) -> Vec<Line> {
        let captions = self.stretch.history.captions();
        let known = captions.partition_point(|(position, ..)| *position <= place);
        // The first is the one in force where the stretch begins.
        let first = match place == self.stretch.places.start {
            true => known.saturating_sub(1),
            false => captions.partition_point(|(position, ..)| *position < place),
        };
        let mut lines: Vec<Line> =
            captions[first..known].iter().filter_map(|(.., words)| self.caption(words)).collect();
        if let Some(event) = self.stretch.history.event(place) {
            lines.extend(self.message(&event));
            lines.extend(self.notes(&event));
            lines.extend(vanished(&event));
        }
        lines
    }

    /// Where a stretch ends before the event of this place: the captions behind the last event, and what is still under way.
    fn at_end(&self, end: usize) -> Vec<Line> {
        let history = self.stretch.history;
        let captions = history.captions().iter().filter(|(position, moment, _)| *position == end && *moment <= self.to);
        let sent = history.sent_before(end) as u32;
        let open = (0..sent).filter(|id| history.ended_by(*id).is_none_or(|place| place >= end));
        let open = open.filter_map(|id| self.arrow(id, End::Open, None));
        captions.filter_map(|(.., words)| self.caption(words)).chain(open).collect()
    }

    fn message(&self, event: &EventView) -> Option<Line> {
        let (id, end) = match event.what {
            Happening::Delivered(id) => (id, End::Arrived),
            Happening::Lost(id, _) => (id, End::Lost),
            _ => return None,
        };
        self.arrow(id, end, Some(event.moment))
    }

    fn arrow(&self, id: u32, end: End, ended: Option<Moment>) -> Option<Line> {
        let mut trace = (*self.stretch.history.message(id)?).clone();
        if self.is_altered(id, trace.sent_by, ended) {
            trace.content.value = Value::new(Value::FORGED).ok();
        }
        let said = words::message(&trace, self.stretch.keeps_log, self.chinese);
        let ended = ended.map_or_else(String::new, |ended| ended.tick.to_string());
        let text = format!("{}–{ended} {said}", trace.sent.tick);
        Some(Line::Message { from: trace.name.from, to: trace.name.to, end, text })
    }

    /// Does a message that set out in the event of this place say something else by now?
    fn is_altered(&self, id: u32, sent_by: usize, now: Option<Moment>) -> bool {
        let history = self.stretch.history;
        let (noted, moments) = (history.noted(), history.moments());
        let until = now.map_or(self.stretch.places.end, |now| moments.partition_point(|moment| *moment < now));
        let first = noted.partition_point(|noted| noted.place <= sent_by);
        let meanwhile = noted[first..].iter().take_while(|noted| noted.place < until).filter(|noted| noted.fault);
        let mut events = meanwhile.filter_map(|noted| history.event(noted.place));
        events.any(|event| event.what == Happening::Altered(id))
    }

    fn notes(&self, event: &EventView) -> Vec<Line> {
        let mut notes = Vec::new();
        match &event.what {
            Happening::Rewired { command, .. } | Happening::Set(command) => {
                notes.push(self.over_all(format_command(command)))
            }
            Happening::Altered(id) => notes.extend(self.stretch.history.message(*id).map(|trace| {
                let text = words::altered(&trace, self.chinese);
                Line::Note { from: trace.name.from, to: trace.name.to, text }
            })),
            Happening::Broken(one, other) => {
                let text = words::broken(self.chinese).to_owned();
                notes.push(Line::Note { from: *one, to: *other, text });
            }
            _ => {}
        }
        if let Some(node) = event.node {
            notes.extend(words::of_node(event, self.chinese).map(|text| Line::Note { from: node, to: node, text }));
        }
        let chosen = event.newly_chosen.iter();
        notes.extend(chosen.map(|(slot, vote)| {
            let slot = self.stretch.keeps_log.then_some(*slot);
            self.over_all(words::chosen(slot, &vote.value, self.chinese))
        }));
        notes.extend(event.newly_broken.iter().map(|property| self.over_all(words::breach(*property, self.chinese))));
        notes
    }

    /// (An empty one only ends the one before.)
    fn caption(&self, words: &Words) -> Option<Line> {
        let text = if self.chinese { &words.zh } else { &words.en };
        let (from, to) = self.all();
        (!text.trim().is_empty()).then(|| Line::Caption { from, to, text: text.clone() })
    }

    fn over_all(&self, text: String) -> Line {
        let (from, to) = self.all();
        Line::Note { from, to, text }
    }

    /// The first and the last participant.
    fn all(&self) -> (NodeId, NodeId) {
        let ends = self.stretch.nodes.first().zip(self.stretch.nodes.last());
        ends.map_or((NodeId::FIRST, NodeId::FIRST), |(first, last)| (*first, *last))
    }
}

/// What was sent on a connection that was gone is lost at once.
fn vanished(event: &EventView) -> impl Iterator<Item = Line> {
    let tick = event.moment.tick;
    event.vanished.iter().filter_map(move |(to, label)| {
        Some(Line::Message { from: event.node?, to: *to, end: End::Lost, text: format!("{tick}–{tick} {label}") })
    })
}
