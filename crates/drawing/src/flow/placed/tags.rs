//! Places the labels of the margins: commands, outcomes and flags.

use super::block::Block;
use super::frame::{BySide, Frame, Row, Side};
use super::layout::Layout;
use super::names::place_names;
use super::scale::Need;
use crate::area::Area;
use crate::draw::text_width;
use crate::flow::shown::arrows::Arrow;
use crate::flow::shown::chart::{Chart, OutcomeMark};
use crate::flow::shown::label::{Fill, Label};
use crate::flow::shown::pins::Pin;
use crate::hues::DrawnValue;
use paxos_i18n::phrases::{Form, Phrase};
use std::ops::Range;

const GAP: f64 = 5.0;
/// The width of a label in a margin, if time runs down.
const COLUMN_TEXT_WIDTH: f64 = 54.0;
/// The room for a command's grip, and for an outcome's diamond.
pub(crate) const SIGN_LENGTH: f64 = 18.0;
/// How far a command or an outcome may slide from its step to find room.
const MAX_SLIDE: f64 = 260.0;

/// Each variant has the index of its subject in the chart.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TagKind {
    Pin(usize),
    Outcome(usize),
    /// Names a fan of requests, and has its first arrow.
    Flag(usize),
    /// The same on one of the fan's arrows.
    Name(usize),
    Reply(usize),
    /// The name of a column.
    Step(usize),
    /// In a column, the name of one answer.
    Answer(usize),
    /// One name for all answers on a line, with the first of them.
    Answers(usize),
    Note(usize),
}

impl TagKind {
    /// Returns the index of the arrow that it names.
    pub fn arrow(self) -> Option<usize> {
        match self {
            Self::Flag(index) | Self::Name(index) | Self::Reply(index) | Self::Answer(index) | Self::Answers(index) => {
                Some(index)
            }
            Self::Pin(_) | Self::Outcome(_) | Self::Step(_) | Self::Note(_) => None,
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Tag {
    pub kind: TagKind,
    pub step: usize,
    pub area: Area,
    pub block: Block,
    pub value: Option<DrawnValue>,
    /// The reason for an outcome of a log, or the wish that a column's proposer has given up.
    pub detail: Block,
}

impl Tag {
    pub fn new(kind: TagKind, step: usize, area: Area, block: Block, value: Option<DrawnValue>) -> Self {
        Self { kind, step, area, block, value, detail: Block::default() }
    }
}

/// A row of a margin.
#[derive(Clone, Copy)]
struct Slot {
    side: Side,
    row: usize,
}

/// The room that a label takes along the time, from its step on.
struct Claim {
    step: usize,
    length: f64,
}

fn tag_length(frame: &Frame, block: &Block, has_sign: bool) -> f64 {
    frame.length_of(block).max(12.0)
        + if frame.is_vertical { 5.0 } else { 14.0 + if has_sign { SIGN_LENGTH } else { 0.0 } }
}

/// Returns the first arrow of each fan of requests, with its index.
fn fans(chart: &Chart) -> impl Iterator<Item = (usize, &Arrow)> {
    let flagged = chart.arrows.iter().enumerate().filter(|(_, it)| it.has_flag && it.has_ink());
    let mut last = None;
    flagged
        .filter(move |(_, it)| last.replace((it.sent, &it.label, &it.value)) != Some((it.sent, &it.label, &it.value)))
}

/// Returns the margin that is next to a lane, if there is one.
fn own_side(frame: &Frame, lane: usize) -> Option<Side> {
    let side = if lane == 0 { Some(Side::Near) } else { (lane == frame.lanes.len() - 1).then_some(Side::Far) };
    side.filter(|side| !frame.rows[*side].is_empty())
}

/// Returns the wanted margin, or the other one if the wanted one has no rows.
fn side_with_rows(frame: &Frame, wanted: Side) -> Side {
    if frame.rows[wanted].is_empty() { wanted.opposite() } else { wanted }
}

/// A label that is not next to its lane begins with the lane's name.
fn block_in(chart: &Chart, frame: &Frame, label: &Label, lane: Option<usize>, side: Side) -> Block {
    let mut label = label.clone();
    if let Some(lane) = lane.filter(|lane| own_side(frame, *lane) != Some(side)) {
        label.lead = Phrase::OfNode.with("node", chart.lanes[lane]).with("text", label.lead);
    }
    frame.block(chart, &label, COLUMN_TEXT_WIDTH)
}

fn flag_side(frame: &Frame, lane: usize) -> Side {
    own_side(frame, lane).unwrap_or(side_with_rows(frame, Side::Far))
}

/// The future's title is the longer one.
fn outcome_block(chart: &Chart, frame: &Frame, outcome: &OutcomeMark) -> Block {
    match frame.is_vertical {
        true => chart.stacked(&outcome.title, frame.font, COLUMN_TEXT_WIDTH),
        false => chart.words(&outcome.future_title, Form::Usual).bold().line(frame.font),
    }
}

fn outcome_length(chart: &Chart, frame: &Frame, outcome: &OutcomeMark, row: Row) -> f64 {
    let title = frame.length_of(&outcome_block(chart, frame, outcome));
    let is_tall = !frame.is_vertical && row.size > 30.0;
    SIGN_LENGTH + 4.0 + if is_tall { (title * 1.2).max(text_width(&chart.said(&outcome.detail), 12.0)) } else { title }
}

/// Returns the room that the labels of each margin need to lie side by side.
pub(crate) fn margin_needs(chart: &Chart, frame: &Frame) -> Vec<Need> {
    // A margin's first row takes whatever has no row of its own.
    let mut shared = BySide::<Vec<Claim>>::default();
    let mut outcomes = Vec::new();
    let mut pins = Vec::new();
    for (_, arrow) in fans(chart).filter(|_| !chart.is_crowded() && !frame.is_large) {
        let side = flag_side(frame, arrow.from);
        let block = block_in(chart, frame, &arrow.label, Some(arrow.from), side);
        shared[side].push(Claim { step: arrow.sent, length: tag_length(frame, &block, false) });
    }
    let side = side_with_rows(frame, Side::Near);
    if let Some(row) = frame.rows[side].last() {
        let claims = if frame.rows.near.len() > 1 { &mut outcomes } else { &mut shared[side] };
        claims.extend(
            chart.outcomes.iter().map(|it| Claim { step: it.step, length: outcome_length(chart, frame, it, *row) }),
        );
    }
    for pin in chart.pins.iter().filter(|pin| !pin.is_grip && !pin.is_idle) {
        let side = pin_side(chart, frame, pin);
        let claims = if frame.rows[side].len() > 1 { &mut pins } else { &mut shared[side] };
        let block = block_in(chart, frame, &pin.label, pin.lane, side);
        claims.push(Claim { step: pin.step, length: tag_length(frame, &block, true) });
    }
    [shared.near, shared.far, outcomes, pins].into_iter().flat_map(row_needs).collect()
}

fn row_needs(mut claims: Vec<Claim>) -> Vec<Need> {
    claims.sort_by_key(|claim| claim.step);
    let groups: Vec<_> = claims.chunk_by(|one, other| one.step == other.step).collect();
    let length = |group: &[Claim]| group.iter().map(|claim| claim.length + GAP).sum::<f64>() + 8.0;
    groups.windows(2).map(|pair| Need { from: pair[0][0].step, to: pair[1][0].step, length: length(pair[0]) }).collect()
}

fn pin_side(chart: &Chart, frame: &Frame, pin: &Pin) -> Side {
    match pin.lane {
        Some(lane) if !chart.lanes[lane].is_client() => flag_side(frame, lane),
        _ => side_with_rows(frame, Side::Near),
    }
}

/// Places the labels in order of importance.
pub(crate) fn place_tags(layout: &Layout) -> Vec<Tag> {
    let chart = &layout.chart;
    let frame = &layout.frame;
    let free = |rows: &[Row]| vec![Vec::new(); rows.len()];
    let taken = BySide { near: free(&frame.rows.near), far: free(&frame.rows.far) };
    let mut margins = Margins { layout, taken, tags: Vec::new() };
    chart.outcomes.iter().enumerate().for_each(|(index, outcome)| margins.place_outcome(index, outcome));
    chart
        .pins
        .iter()
        .enumerate()
        .filter(|(_, pin)| !pin.is_grip)
        .for_each(|(index, pin)| margins.place_pin(index, pin));
    if !frame.is_large {
        fans(chart).for_each(|(index, arrow)| margins.place_flag(index, arrow));
    }
    let mut tags = margins.tags;
    let names = place_names(layout, &tags);
    tags.extend(names);
    tags
}

struct Margins<'a> {
    layout: &'a Layout,
    /// For each margin and row, the sorted stretches that are in use.
    taken: BySide<Vec<Vec<Range<f64>>>>,
    tags: Vec<Tag>,
}

impl Margins<'_> {
    /// Reserves the first free stretch that starts at `start`, or up to `slide` later. Returns its box.
    fn take(&mut self, Slot { side, row }: Slot, start: f64, length: f64, slide: f64) -> Option<Area> {
        let frame = &self.layout.frame;
        let last = self.layout.length - length - 2.0;
        let Row { middle, size } = *frame.rows[side].get(row)?;
        let taken = &mut self.taken[side][row];
        let mut from = start.min(last);
        let mut index = taken.partition_point(|used| used.end + GAP <= from);
        while let Some(used) = taken.get(index).filter(|used| used.start < from + length + GAP) {
            from = used.end + GAP;
            index += 1;
        }
        let is_inside = from <= last && from >= frame.gutter - 10.0 && start < self.layout.length;
        (is_inside && from <= start + slide).then(|| {
            taken.insert(index, from..from + length);
            frame.area(from, length, middle, size - 4.0)
        })
    }

    /// Returns the rows of one margin and then those of the other. `first` is the preferred row.
    fn slots(&self, side: Side, first: usize) -> Vec<Slot> {
        let rows = |side: Side| {
            let mut rows: Vec<Slot> = (0..self.taken[side].len()).map(|row| Slot { side, row }).collect();
            rows.sort_by_key(|slot| slot.row.abs_diff(first));
            rows
        };
        [rows(side), rows(side.opposite())].concat()
    }

    fn place_outcome(&mut self, index: usize, outcome: &OutcomeMark) {
        let Layout { chart, frame, .. } = self.layout;
        let start = self.layout.scale.steps[outcome.step] - SIGN_LENGTH / 2.0;
        let area = self.slots(Side::Near, 2).into_iter().find_map(|slot| {
            self.take(slot, start, outcome_length(chart, frame, outcome, frame.rows[slot.side][slot.row]), 0.0)
        });
        let kind = TagKind::Outcome(index);
        let block = outcome_block(chart, frame, outcome);
        let value = outcome.value.clone();
        self.tags.extend(area.map(|area| Tag::new(kind, outcome.step, area, block, value)));
    }

    fn place_pin(&mut self, index: usize, pin: &Pin) {
        let Layout { chart, frame, scale, .. } = self.layout;
        let side = pin_side(chart, frame, pin);
        let here = scale.steps[pin.step];
        // Commands that wait gather at the end, so they look for room before it.
        let starts: &[f64] = if pin.step == chart.last_step() { &[0.0, -320.0, -640.0] } else { &[0.0] };
        let tries = [0.0, MAX_SLIDE].into_iter().flat_map(|slide| starts.iter().map(move |back| (here + back, slide)));
        for (start, slide) in tries {
            for slot in self.slots(side, 1) {
                let block = block_in(chart, frame, &pin.label, pin.lane, slot.side);
                if let Some(area) = self.take(slot, start, tag_length(frame, &block, true), slide) {
                    let value = pin.label.value().cloned();
                    return self.tags.push(Tag::new(TagKind::Pin(index), pin.step, area, block, value));
                }
            }
        }
    }

    fn place_flag(&mut self, index: usize, arrow: &Arrow) {
        let Layout { chart, frame, scale, .. } = self.layout;
        let side = flag_side(frame, arrow.from);
        let start = scale.steps[arrow.sent];
        // In a single row, the flag follows the command that caused it.
        let has_pin = chart.pins.iter().any(|pin| pin.step == arrow.sent) && frame.rows[side].len() == 1;
        let slide = if has_pin { MAX_SLIDE / 1.6 } else { 0.0 };
        for slot in self.slots(side, 0).into_iter().filter(|slot| slot.side == side && slot.row < 2) {
            let block = block_in(chart, frame, &arrow.label, Some(arrow.from), slot.side);
            if block.is_empty() {
                return;
            }
            if let Some(area) = self.take(slot, start, tag_length(frame, &block, false), slide) {
                let value = arrow.value.clone();
                return self.tags.push(Tag::new(TagKind::Flag(index), arrow.sent, area, block, value));
            }
        }
    }
}
