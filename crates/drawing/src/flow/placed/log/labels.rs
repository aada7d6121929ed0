//! Places the labels of outcomes and commands. They have a row each or, if time runs down, a line each across the
//! lanes.

use crate::area::Area;
use crate::figure::MIN_FONT_SIZE;
use crate::flow::placed::block::Block;
use crate::flow::placed::frame::{Frame, Row};
use crate::flow::placed::layout::Layout;
use crate::flow::placed::tags::{SIGN_LENGTH, Tag, TagKind};
use crate::flow::shown::chart::{Chart, OutcomeKind, OutcomeMark};
use crate::flow::shown::label::{Fill, Label};
use crate::flow::shown::pins::Pin;
use crate::points::Point;
use paxos_i18n::phrases::{Form, Phrase};
use std::ops::Range;

const FORMS: [Form; 2] = [Form::Usual, Form::Short];
/// The words of an outcome begin this far from its stem.
const INDENT: f64 = 11.0;
/// The room of a line if time runs down, and the height of its label.
const LINE_LENGTH: f64 = 30.0;
const PIN_LINE_LENGTH: f64 = 25.0;
const LINE_HEIGHT: f64 = 20.0;
/// How far a command may slide from its step to find room.
const MAX_SLIDE: f64 = 200.0;

/// A reason needs a second line or, if time runs down, room on the same one.
fn has_reasons(frame: &Frame) -> bool {
    frame.is_vertical || frame.rows.near.last().is_some_and(|row| row.size > 30.0)
}

/// Returns a title with its reason, from the longest to the shortest. The reason is the last to go.
fn outcome_forms(chart: &Chart, frame: &Frame, outcome: &OutcomeMark) -> Vec<[Block; 2]> {
    let size = if frame.is_vertical || !has_reasons(frame) { frame.font.max(12.0) } else { frame.font + 1.0 };
    let titles = FORMS.map(|form| chart.words(&outcome.title, form).bold().line(size));
    let reasons = FORMS.map(|form| chart.words(&outcome.detail, form).line(MIN_FONT_SIZE));
    let reasons =
        reasons.into_iter().filter(|reason| !reason.is_empty() && has_reasons(frame)).chain([Block::default()]);
    reasons.flat_map(|reason| titles.clone().map(|title| [title, reason.clone()])).collect()
}

/// The commit of an uneventful write may lose its words, because its column tells it.
fn is_vital(outcome: &OutcomeMark) -> bool {
    !matches!(outcome.kind, OutcomeKind::Commit | OutcomeKind::ColumnCommit)
        || outcome.detail != Label::default()
        || matches!(
            outcome.title.phrase(),
            Some(Phrase::RetryIsCommitted | Phrase::SessionExpires | Phrase::WritesData)
        )
}

fn has_label(frame: &Frame, outcome: &OutcomeMark) -> bool {
    let is_told_by_column = frame.is_vertical && outcome.kind == OutcomeKind::ColumnCommit && !is_vital(outcome);
    outcome.title != Label::default() && !is_told_by_column
}

/// Returns the least and the comfortable room from an outcome's stem to the next label.
pub(super) fn outcome_room(chart: &Chart, frame: &Frame, outcome: &OutcomeMark) -> Option<[f64; 2]> {
    has_label(frame, outcome).then_some(())?;
    if frame.is_vertical {
        return Some([LINE_LENGTH; 2]);
    }
    let forms = outcome_forms(chart, frame, outcome);
    let room = |[title, reason]: &[Block; 2]| title.width.max(reason.width) + 2.0 * INDENT;
    if outcome.value.is_some() && super::names_writes(chart, frame) {
        return Some([room(&forms[0]); 2]);
    }
    let with_reason = forms.iter().rfind(|[_, reason]| !reason.is_empty()).or(forms.last());
    Some([with_reason.filter(|_| is_vital(outcome)).map_or(14.0, room), room(&forms[0])])
}

fn pin_forms(chart: &Chart, frame: &Frame, pin: &Pin) -> [(Block, f64); 2] {
    let padding = 14.0 + if chart.has_grips && !frame.is_vertical { SIGN_LENGTH } else { 0.0 };
    let names_node = pin.label.phrase() == Some(Phrase::Refused);
    let of_node = pin.lane.filter(|_| frame.is_vertical && pin.label.value().is_some() && !names_node);
    let mut label = pin.label.clone();
    if let Some(lane) = of_node {
        label.lead = Phrase::OfNode.with("node", chart.lanes[lane]).with("text", label.lead);
    }
    FORMS.map(|form| chart.words(&label, form).line(frame.font)).map(|block| (block.clone(), block.width + padding))
}

pub(super) fn pin_room(chart: &Chart, frame: &Frame, pin: &Pin) -> [f64; 2] {
    let [(_, usual), (_, short)] = pin_forms(chart, frame, pin);
    if frame.is_vertical { [PIN_LINE_LENGTH; 2] } else { [short.min(usual) + 3.0, usual + 3.0] }
}

/// The stretches of a row that are in use.
#[derive(Default)]
struct Used(Vec<Range<f64>>);

impl Used {
    fn blocker(&self, wanted: &Range<f64>) -> Option<&Range<f64>> {
        self.0.iter().find(|used| used.start < wanted.end && wanted.start < used.end)
    }
}

impl Layout {
    pub(super) fn place_labels(&self) -> Vec<Tag> {
        let near = &self.frame.rows.near;
        if self.frame.is_vertical {
            return self.place_lines();
        }
        let mut used = Used::default();
        let mut tags = self.place_outcomes(near[near.len() - 1], &mut used);
        tags.extend(self.place_pins(near[0], if near.len() > 1 { Used::default() } else { used }));
        tags
    }

    fn titled(&self) -> impl Iterator<Item = (usize, &OutcomeMark)> {
        self.chart.outcomes.iter().enumerate().filter(|(_, outcome)| has_label(&self.frame, outcome))
    }

    fn labelled_pins(&self) -> impl Iterator<Item = (usize, &Pin)> {
        self.chart.pins.iter().enumerate().filter(|(_, pin)| pin.has_label())
    }

    /// Wins and failures choose first. Words stand after their stem, or else before it.
    fn place_outcomes(&self, row: Row, used: &mut Used) -> Vec<Tag> {
        let Self { chart, frame, .. } = self;
        let mut titled: Vec<(usize, &OutcomeMark)> = self.titled().collect();
        used.0.extend(titled.iter().map(|(_, it)| self.stem_place(it)).map(|place| place - 8.0..place + 8.0));
        titled.sort_by_key(|(_, outcome)| !is_vital(outcome));
        let mut tags = Vec::new();
        for (index, outcome) in titled {
            let place = self.stem_place(outcome);
            let forms = outcome_forms(chart, frame, outcome);
            let sides = forms.iter().flat_map(|blocks| {
                let width = blocks[0].width.max(blocks[1].width) + 1.0;
                [place + INDENT..place + INDENT + width, place - INDENT - width..place - INDENT].map(|it| (blocks, it))
            });
            // Words before a stem must not seem to follow the one before it.
            let follows_other = |it: &Range<f64>| {
                let is_bare = |other: usize| tags.iter().all(|tag: &Tag| tag.kind != TagKind::Outcome(other));
                self.titled().any(|(other, mark)| {
                    (it.start - 70.0..it.start).contains(&self.stem_place(mark)) && other != index && is_bare(other)
                })
            };
            let is_free = |it: &Range<f64>| {
                it.start >= frame.gutter - 4.0 && it.end <= self.length - 2.0 && used.blocker(it).is_none()
            };
            let Some(([title, reason], stretch)) =
                sides.into_iter().find(|(_, it)| is_free(it) && (it.start > place || !follows_other(it)))
            else {
                continue;
            };
            let area = frame.area(stretch.start, stretch.end - stretch.start, row.middle, row.size - 4.0);
            let tag = Tag::new(TagKind::Outcome(index), outcome.step, area, title.clone(), outcome.value.clone());
            tags.push(Tag { detail: reason.clone(), ..tag });
            used.0.push(stretch.start - 3.0..stretch.end + 3.0);
        }
        tags
    }

    fn place_pins(&self, row: Row, mut used: Used) -> Vec<Tag> {
        let Self { chart, frame, scale, .. } = self;
        let pins: Vec<(usize, &Pin)> = self.labelled_pins().collect();
        let mut tags = Vec::new();
        for (index, pin) in &pins {
            let here = scale.steps[pin.step];
            let later =
                pins.iter().filter(|(_, other)| chart.ticks[other.step] > chart.ticks[pin.step] && !other.is_idle);
            let limit = later.map(|(_, other)| scale.steps[other.step]).fold(self.length, f64::min);
            let free = |length: f64, limit: f64| {
                let mut start = here.min(self.length - length - 2.0);
                // Commands that wait gather at the end, so they look for room before it.
                let is_backwards = pin.step == chart.last_step();
                while let Some(blocker) = used.blocker(&(start..start + length + 2.0)) {
                    start = if is_backwards { blocker.start - length - 2.5 } else { blocker.end };
                }
                (start >= frame.gutter - 4.0 && start <= here + MAX_SLIDE && start + length <= limit).then_some(start)
            };
            let forms = pin_forms(chart, frame, pin);
            let tries = [(&forms[0], limit), (&forms[1], limit), (&forms[1], self.length)];
            let Some((block, length, start)) =
                tries.into_iter().find_map(|((block, length), limit)| Some((block, *length, free(*length, limit)?)))
            else {
                continue;
            };
            let area = frame.area(start, length, row.middle, row.size.min(24.0) - 4.0);
            tags.push(Tag::new(TagKind::Pin(*index), pin.step, area, block.clone(), pin.label.value().cloned()));
            used.0.push(start..start + length + 2.0);
        }
        tags
    }

    fn place_lines(&self) -> Vec<Tag> {
        let Self { chart, frame, scale, .. } = self;
        let left = frame.lanes_start() - 2.0;
        let room = frame.breadth - left - 2.0;
        let line = |top: f64, width: f64| {
            Area::new(Point::new(left + width / 2.0, top + LINE_HEIGHT / 2.0), width / 2.0, LINE_HEIGHT / 2.0)
        };
        let mut tags: Vec<Tag> = Vec::new();
        let mut add = |mut tag: Tag| {
            // Two outcomes of one step share a line, or else the second one has no words.
            if let Some(last) = tags.iter().rfind(|last| last.area.meets(&tag.area)) {
                tag.area.middle.x = last.area.middle.x + last.area.half_width + 3.0 + tag.area.half_width;
            }
            let is_inside = tag.area.middle.x + tag.area.half_width <= frame.breadth
                && tag.area.middle.y + LINE_HEIGHT / 2.0 <= self.length;
            tags.extend(is_inside.then_some(tag));
        };
        let mut titled: Vec<(usize, &OutcomeMark)> = self.titled().collect();
        titled.sort_by_key(|(_, outcome)| !is_vital(outcome));
        for (index, outcome) in titled {
            let width = |[title, reason]: &[Block; 2]| {
                SIGN_LENGTH + title.width + 12.0 + if reason.is_empty() { 0.0 } else { reason.width + 4.0 }
            };
            let Some(blocks) = outcome_forms(chart, frame, outcome).into_iter().find(|it| width(it) <= room) else {
                continue;
            };
            let area = line(self.stem_place(outcome) + 7.0, width(&blocks));
            let [title, detail] = blocks;
            add(Tag { detail, ..Tag::new(TagKind::Outcome(index), outcome.step, area, title, outcome.value.clone()) });
        }
        for (index, pin) in self.labelled_pins() {
            let Some((block, width)) = pin_forms(chart, frame, pin).into_iter().find(|(_, width)| *width <= room)
            else {
                continue;
            };
            let area = line(scale.steps[pin.step] + 3.0, width);
            add(Tag::new(TagKind::Pin(index), pin.step, area, block, pin.label.value().cloned()));
        }
        tags
    }
}
