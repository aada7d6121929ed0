//! Places a chart in a frame. Where there is no room, labels are shortened or left out, and letters never shrink.

use super::bar::bar_needs;
use super::block::Block;
use super::frame::Frame;
use super::log::LogPlaces;
use super::scale::{Need, SCROLLING_DENSITY, Scale, Warp};
use super::tags::{Tag, margin_needs, place_tags};
use crate::area::Area;
use crate::entry::DrawnEntry;
use crate::flow::shown::arrows::{Arrow, Fate, Ink};
use crate::flow::shown::chart::Chart;
use crate::flow::shown::label::Label;
use crate::flow::shown::marks::Look;
use crate::flow::shown::ribbons::{Inset, InsetKind};
use crate::hues::DrawnValue;
use crate::points::{Point, Segment};
use paxos_engine::sim::LossCause;
use paxos_i18n::phrases::{Form, Phrase};
use paxos_session::why::Chain;
use std::ops::Range;

/// The room between two things on a ribbon, and after the last one of a span.
const ITEM_GAP: f64 = 3.0;
pub(crate) const CROWN_WIDTH: f64 = 18.0;
/// An inset that would lie farther than this behind its event is left out.
const MAX_DRIFT: f64 = 230.0;
const MAX_SHORTENING: f64 = 5.0;
/// A place that is scrolled into view has this share of the screen before it.
const REVEALED_SHARE: f64 = 0.35;
pub(crate) const CROSS_RADIUS: f64 = 9.0;

/// How much room labels get, from most to least. A run that fits at none scrolls at the first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Detail {
    Everything,
    RibbonsOnly,
    Brief,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum ItemKind {
    /// The dot of a voter, with the index of its outcome.
    Voter(usize),
    /// An end of a crash, with the index of its pin.
    Grip(usize),
    /// The words of the span with this look.
    Words(Look),
    /// Their second line, or the answer to a call.
    Detail(Look),
    Inset(InsetKind),
    /// An entry of a log.
    Cell,
}

/// Something that takes room on a ribbon.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Item {
    pub kind: ItemKind,
    pub step: usize,
    pub block: Block,
    pub value: Option<DrawnValue>,
    /// Takes the place of the block.
    pub entry: Option<DrawnEntry>,
    pub area: Area,
    pub length: f64,
}

impl Item {
    /// Returns an item without words.
    pub fn sign(kind: ItemKind, step: usize, area: Area, length: f64) -> Self {
        Self { kind, step, block: Block::default(), value: None, entry: None, area, length }
    }

    /// Dots and grips are centred on their step. Everything else follows it.
    fn is_centred(&self) -> bool {
        matches!(self.kind, ItemKind::Voter(_) | ItemKind::Grip(_))
    }
}

/// The line of an arrow, and the point at which it is lost or held.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Way {
    pub line: Segment,
    pub stop: Option<Point>,
    /// In a large picture, the fraction of the line at which its name stands.
    pub name: Option<f64>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Layout {
    pub chart: Chart,
    pub frame: Frame,
    /// The size along the time. It exceeds the frame's if the picture scrolls or wraps.
    pub length: f64,
    pub(super) detail: Detail,
    pub(crate) scale: Scale,
    /// One for each arrow.
    pub(crate) ways: Vec<Way>,
    /// The items of each lane, in order.
    pub(crate) items: Vec<Vec<Item>>,
    pub(crate) tags: Vec<Tag>,
    pub(crate) log: LogPlaces,
}

impl Layout {
    pub fn new(chart: Chart, frame: Frame) -> Self {
        if chart.has_rounds() {
            return Self::of_log(chart, frame);
        }
        if chart.has_columns() {
            return Self::of_columns(chart, frame);
        }
        let room = frame.length - frame.gutter - frame.tail;
        let warp = |detail| Warp::new(&chart, needs(&chart, &frame, detail));
        let full = warp(Detail::Everything);
        let fitted = |detail, warp: &Warp<'_>| Some((detail, warp.scale(frame.gutter, warp.density_for(room)?)));
        // Leaving out labels never shortens a run that much.
        let briefer = [Detail::RibbonsOnly, Detail::Brief]
            .into_iter()
            .filter(|_| full.density_for(MAX_SHORTENING * room).is_some());
        let (detail, scale) = fitted(Detail::Everything, &full)
            .or_else(|| briefer.into_iter().find_map(|detail| fitted(detail, &warp(detail))))
            .unwrap_or_else(|| (Detail::Everything, full.scale(frame.gutter, SCROLLING_DENSITY)));
        let length = (scale.steps[chart.last_step()] + frame.tail).max(frame.length).floor();
        Self::with_scale(chart, frame, length, detail, scale, None)
    }

    /// Squeezes all but a chain, if that would not fit otherwise. The flow of a log is the same at every size.
    pub fn around_chain(chart: Chart, frame: Frame, chain: &Chain) -> Self {
        let whole = Self::new(chart, frame);
        let is_squeezed = whole.scrolls() && !whole.chart.has_rounds() && !whole.chart.has_columns();
        if is_squeezed { Self::new(whole.chart.condensed(chain), whole.frame) } else { whole }
    }

    /// Lays out another chart on this layout's scale.
    pub fn frozen(&self, chart: Chart) -> Self {
        if chart.has_rounds() {
            return self.frozen_story(chart);
        }
        if chart.has_columns() {
            return Self::of_columns(chart, self.frame.clone());
        }
        let scale = self.scale.clone().for_ticks(&chart.ticks);
        self.rescaled(chart, self.length, scale)
    }

    /// Returns the room that another chart needs with as many labels as this layout has.
    pub(crate) fn warp_of<'a>(&self, chart: &'a Chart) -> Warp<'a> {
        Warp::new(chart, needs(chart, &self.frame, self.detail))
    }

    pub(crate) fn rescaled(&self, chart: Chart, length: f64, scale: Scale) -> Self {
        Self::with_scale(chart, self.frame.clone(), length, self.detail, scale, Some(self))
    }

    /// Arrows that an `earlier` layout has too keep the places of their names.
    fn with_scale(
        chart: Chart,
        frame: Frame,
        length: f64,
        detail: Detail,
        scale: Scale,
        earlier: Option<&Self>,
    ) -> Self {
        let mut layout = Self { detail, ..Self::on_scale(chart, frame, length, scale) };
        layout.items = (0..layout.chart.lanes.len()).map(|lane| layout.place_items(lane)).collect();
        if layout.frame.is_large {
            layout.place_every_name(earlier);
        }
        layout.tags = place_tags(&layout);
        layout.place_note_numbers();
        layout
    }

    /// Returns a layout that has only its arrows yet.
    pub(super) fn on_scale(chart: Chart, frame: Frame, length: f64, scale: Scale) -> Self {
        let (ways, items, tags, log) = Default::default();
        let mut layout = Self { chart, frame, length, detail: Detail::Everything, scale, ways, items, tags, log };
        layout.ways = layout.place_ways();
        layout
    }

    /// Leaves out the handles and the grips, and moves nothing. A figure looks like this until its reader touches it.
    #[must_use]
    pub fn without_controls(mut self) -> Self {
        self.log.handles.clear();
        self.chart.has_grips = false;
        self
    }

    /// Returns the width and the height.
    pub fn size(&self) -> Point {
        let Point { x, y } = self.size_without_notes();
        Point::new(x, y + self.chart.notes_height(self.frame.width()))
    }

    pub(super) fn size_without_notes(&self) -> Point {
        let tiers = self.frame.tiers as f64;
        self.frame.size(self.length / tiers, self.frame.breadth * tiers)
    }

    /// Whether the run fits its frame without shortening or leaving out labels for that.
    pub fn has_every_label(&self) -> bool {
        self.detail == Detail::Everything && !self.scrolls() && !self.frame.wraps()
    }

    pub fn scrolls(&self) -> bool {
        self.length > self.frame.length && !self.frame.wraps()
    }

    /// Returns how far to scroll along the time so that a window of the length `seen` shows `place`.
    pub fn offset_that_shows(&self, place: f64, offset: f64, seen: f64) -> f64 {
        let Frame { gutter, tail, .. } = self.frame;
        let place = place - self.frame.tier_start(place);
        match (offset + gutter..=offset + seen - tail).contains(&place) {
            true => offset,
            false => {
                (place - gutter - (seen - gutter) * REVEALED_SHARE).min(self.greatest_offset(seen)).max(0.0).floor()
            }
        }
    }

    /// Returns how far a window of the length `seen` can scroll along the time.
    pub fn greatest_offset(&self, seen: f64) -> f64 {
        (self.frame.measure(self.size_without_notes()).0 - seen).max(0.0)
    }

    /// Returns the place at which the ribbons end.
    pub(crate) fn end(&self) -> f64 {
        self.length - self.frame.ribbon_margin()
    }

    /// Returns the stretch along the time of a lane's span.
    pub(crate) fn span_places(&self, lane: usize, index: usize) -> Range<f64> {
        let spans = &self.chart.ribbons.lanes[lane].spans;
        self.scale.arrival(spans[index].step)
            ..spans.get(index + 1).map_or(self.end(), |next| self.scale.arrival(next.step))
    }

    /// Returns the place of the cursor after `position` events, at the time `tick`.
    pub fn cursor(&self, position: usize, tick: f64) -> f64 {
        let step = self.step_at(position);
        let next = if position < self.chart.events.end { self.scale.steps[step + 1] } else { self.end() };
        // Between two columns, the first one is to be seen whole.
        if self.chart.has_columns() {
            return (next - 9.0).max(self.scale.steps[step] + 2.0);
        }
        self.scale.place(tick).min(next).max(self.passed(step))
    }

    /// Returns the last step that has happened after `position` events.
    pub(crate) fn step_at(&self, position: usize) -> usize {
        position.clamp(self.chart.events.start, self.chart.events.end) - self.chart.events.start
    }

    /// Returns the number of events at or before a place.
    pub fn position_at(&self, place: f64) -> usize {
        let steps = self.scale.steps.partition_point(|at| *at <= place);
        (self.chart.events.start + steps.saturating_sub(1)).min(self.chart.events.end)
    }

    pub fn tick_at(&self, place: f64) -> u64 {
        self.scale.tick_at(place)
    }

    pub fn place_of(&self, tick: u64) -> f64 {
        self.scale.place(tick as f64)
    }

    /// Returns the room for the axis, in the units of [`Self::knots`].
    pub fn axis_length(&self) -> u64 {
        (self.length - self.frame.tail - self.frame.gutter).round() as u64
    }

    /// Returns ticks with their distances from the start of the axis. Time passes evenly between them.
    pub fn knots(&self) -> Vec<(u64, u64)> {
        self.scale.knots.iter().map(|(tick, place)| (*tick, (place - self.frame.gutter).round() as u64)).collect()
    }

    /// Returns the distance from the middle of a lane to its edge.
    pub(crate) fn half_thickness(&self, lane: usize) -> f64 {
        if self.chart.is_ribbon(lane) { self.frame.thickness / 2.0 } else { 1.0 }
    }

    /// Like [`Self::half_thickness`], at a step. A client's lane is only a line between its boxes.
    pub(crate) fn half_thickness_at(&self, lane: usize, step: usize) -> f64 {
        let spans = &self.chart.ribbons.lanes[lane].spans;
        let next = spans.partition_point(|span| span.step <= step);
        let touched = spans[..next].iter().rev().take(if next > 0 && spans[next - 1].step == step { 2 } else { 1 });
        let is_line = self.chart.lanes[lane].is_client() && touched.into_iter().all(|span| span.look.is_thin());
        if is_line { 1.0 } else { self.half_thickness(lane) }
    }

    /// Returns the edge of one lane that faces another.
    pub(crate) fn edge(&self, lane: usize, other: usize) -> f64 {
        self.frame.lanes[lane] + (self.half_thickness(lane) + 1.0) * if other < lane { -1.0 } else { 1.0 }
    }

    fn place_ways(&self) -> Vec<Way> {
        let mut ways: Vec<Way> = Vec::with_capacity(self.chart.arrows.len());
        for arrow in &self.chart.arrows {
            let line = self.line_of(arrow);
            if arrow.ink == Ink::Hidden {
                ways.push(Way { line, stop: None, name: None });
                continue;
            }
            if let Fate::Lost { cause: LossCause::LinkCut, step, .. } = arrow.fate
                && let Some(stop) = self.stop_at_side(arrow, line, step)
            {
                ways.push(Way { line, stop: Some(stop), name: None });
                continue;
            }
            // A silent cut holds a message back, and does not lose it.
            if arrow.fate == Fate::Open
                && let Some(stop) = self.stop_at_side(arrow, line, self.chart.last_step().saturating_sub(1))
            {
                ways.push(Way { line, stop: Some(stop), name: None });
                continue;
            }
            let part = match arrow.fate {
                Fate::Lost { cause: LossCause::ReceiverDown, .. } => Some(None),
                // A cross halfway could come before the cut that causes it.
                Fate::Lost { cause: LossCause::LinkCut, step, .. } if self.is_rewired_within(arrow.sent + 1..step) => {
                    Some(None)
                }
                Fate::Lost { step, .. }
                    if self.chart.has_rounds() && !arrow.is_dropped() && self.has_fault_at(step) =>
                {
                    Some(None)
                }
                Fate::Lost { part, .. } | Fate::Held { part, .. } => Some(Some(part)),
                Fate::Delivered(_) | Fate::Open => None,
            };
            let stop = part.map(|part| match part {
                None => line.at(1.0 - (5.0 / line.length()).min(0.5)),
                Some(part) => self.stop_between_lanes(arrow, line, part, &ways[ways.len().saturating_sub(12)..]),
            });
            ways.push(Way { line, stop, name: None });
        }
        ways
    }

    /// Returns the point at which an arrow's solid line ends.
    pub(crate) fn drawn_end(&self, arrow: &Arrow, way: &Way) -> Point {
        let from = self.frame.split(way.line.start).0;
        let to = self.frame.split(way.line.end).0;
        match (arrow.fate, way.stop) {
            (_, Some(stop)) => stop,
            (Fate::Open, _) if self.chart.is_manual => way.line.at(0.45 / arrow.from.abs_diff(arrow.to) as f64),
            (Fate::Open, _) => {
                // A message that has only just left still shows where it is going.
                let last = self.scale.steps[self.chart.last_step()].max(from + 0.2 * (to - from)).min(self.end());
                way.line.at(((last - from) / (to - from).max(1.0)).clamp(0.0, 0.9))
            }
            _ => way.line.end,
        }
    }

    /// A crash breaks a connection at once, with all that is under way on it.
    fn has_fault_at(&self, step: usize) -> bool {
        self.chart.pins.iter().any(|pin| pin.step == step && (pin.is_grip || pin.is_rewiring))
    }

    fn is_rewired_within(&self, steps: Range<usize>) -> bool {
        self.chart.pins.iter().any(|pin| pin.is_rewiring && steps.contains(&pin.step))
    }

    fn line_of(&self, arrow: &Arrow) -> Segment {
        let steps = &self.scale.steps;
        let start = self.scale.steps[arrow.sent];
        let end = match arrow.fate {
            Fate::Delivered(step) => self.scale.arrival(arrow.reach.unwrap_or(step)),
            // A log's flow has no room for the time in which nothing is drawn.
            Fate::Lost { step, .. } | Fate::Held { step, .. } if self.chart.has_rounds() => steps[step].max(start),
            // In a manual run, nothing is ever due.
            Fate::Lost { step, .. } | Fate::Held { step, .. } if self.chart.is_manual => steps[step].max(start + 24.0),
            Fate::Open if self.chart.is_manual => start + 36.0,
            Fate::Lost { .. } | Fate::Held { .. } | Fate::Open => self.place_of(arrow.due_tick).max(start),
        };
        let sign = if arrow.to < arrow.from { -1.0 } else { 1.0 };
        let from = self.frame.lanes[arrow.from] + sign * (self.half_thickness_at(arrow.from, arrow.sent) + 1.0);
        let to = self.half_thickness_at(arrow.to, arrow.end_step().unwrap_or(self.chart.last_step()));
        let to = self.frame.lanes[arrow.to] - sign * (to + 1.0);
        Segment { start: self.frame.point(start, from), end: self.frame.point(end, to) }
    }

    /// Returns a point near the fraction `part` of a line that lies between two ribbons, and clear of recent crosses.
    fn stop_between_lanes(&self, arrow: &Arrow, line: Segment, part: f64, recent: &[Way]) -> Point {
        let gaps = arrow.from.abs_diff(arrow.to);
        let wanted = ((part.clamp(0.2, 0.7) * gaps as f64) as usize).min(gaps.saturating_sub(1));
        let from = self.frame.split(line.start).1;
        let to = self.frame.split(line.end).1;
        let in_gap = |gap: usize, share: f64| {
            let lane = |passed: usize| if arrow.to > arrow.from { arrow.from + passed } else { arrow.from - passed };
            let near = self.edge(lane(gap), arrow.to);
            let far = self.edge(lane(gap + 1), arrow.from);
            line.at((near + (far - near) * share - from) / (to - from))
        };
        let order = [wanted].into_iter().chain(0..gaps.min(4));
        let mut points = order.flat_map(|gap| [0.5, 0.7, 0.3].map(|share| in_gap(gap, share)));
        let is_clear =
            |at: &Point| recent.iter().filter_map(|way| way.stop).all(|it| it.distance(*at) > 2.3 * CROSS_RADIUS);
        points.find(is_clear).unwrap_or_else(|| in_gap(wanted, 0.5))
    }

    /// If time runs down, a box may be wider than its ribbon. It stays out of the margins.
    fn item_area(&self, item: &Item, start: f64, lane: usize) -> Area {
        let frame = &self.frame;
        let breadth = match item.kind {
            _ if item.is_centred() => item.length,
            ItemKind::Inset(_) if frame.is_vertical => (item.block.width + 4.0).max(frame.thickness - 6.0),
            _ => frame.thickness - 6.0,
        };
        let excess = (breadth - frame.thickness).max(0.0) / 2.0;
        let middle = frame.lanes[lane].min(frame.lanes[frame.lanes.len() - 1] - excess).max(frame.lanes[0] + excess);
        frame.area(start, item.length, middle, breadth)
    }

    fn place_items(&self, lane: usize) -> Vec<Item> {
        let frame = &self.frame;
        let spans = &self.chart.ribbons.lanes[lane].spans;
        let wanted = lane_items(&self.chart, frame, lane, self.detail);
        let fixed: Vec<(usize, f64)> = (wanted.iter().filter(|item| item.is_centred()))
            .map(|item| (item.step, self.scale.steps[item.step] - item.length / 2.0))
            .collect();
        let mut placed = Vec::new();
        let mut free = f64::NEG_INFINITY;
        for mut item in wanted {
            let here = self.scale.steps[item.step];
            let next_span = spans.get(spans.partition_point(|span| span.step <= item.step));
            let next_fixed = fixed.get(fixed.partition_point(|(step, _)| *step <= item.step));
            let limit = next_span.map_or(self.end(), |span| self.scale.steps[span.step] - 2.0);
            let limit = next_fixed.map_or(limit, |(_, start)| limit.min(*start));
            let start = if item.is_centred() { here - item.length / 2.0 } else { (here + ITEM_GAP).max(free) };
            if item.is_centred() || start + item.length <= limit + 0.01 && start <= here + MAX_DRIFT {
                item.area = self.item_area(&item, start, lane);
                free = free.max(start + item.length + ITEM_GAP);
                placed.push(item);
            }
        }
        placed
    }

    /// Returns the boxes of all labels that have letters.
    #[cfg(test)]
    pub(crate) fn label_areas(&self) -> Vec<(Area, String)> {
        let items = self
            .items
            .iter()
            .flatten()
            .filter(|item| !item.is_centred())
            .map(|it| (it.area, format!("{:?}", it.block)));
        let handles = self.log.handles.iter().map(|handle| (handle.area.padded(-0.01), format!("{handle:?}")));
        let tags = self.tags.iter().map(|tag| (tag.area, format!("{:?}", tag.block)));
        items.chain(tags).chain(handles).collect()
    }
}

/// Returns what wants room on a lane, in order.
fn lane_items(chart: &Chart, frame: &Frame, lane: usize, detail: Detail) -> Vec<Item> {
    let ribbon = &chart.ribbons.lanes[lane];
    let item = |kind, step, label: &Label, padding: f64| {
        let block = match kind {
            ItemKind::Words(_) if detail == Detail::Brief && has_telling_subject(label) => match frame.is_vertical {
                true => chart.stacked_in(&[Form::Short], label, frame.font, frame.thickness - 2.0),
                false => chart.words(label, Form::Short).line(frame.font),
            },
            ItemKind::Inset(_) => frame.block(chart, label, frame.inset_room() - 4.0),
            _ => frame.block(chart, label, frame.thickness - 2.0),
        };
        let length = frame.length_of(&block) + if frame.is_vertical && !block.is_empty() { 3.0 } else { padding };
        let value = label.value().cloned();
        Item { kind, step, block, value, entry: None, area: frame.area(0.0, 0.0, 0.0, 0.0), length }
    };
    let of_inset = |inset: &Inset| item(ItemKind::Inset(inset.kind), inset.step, &inset.label, 10.0);
    let nothing = Label::default();
    let grips = chart.pins.iter().enumerate().filter(|(_, pin)| pin.is_grip && pin.lane == Some(lane));
    let voters = chart.outcomes.iter().enumerate().filter(|(_, outcome)| outcome.lanes.contains(&lane));
    let voters = voters.filter(|_| !frame.is_bare());
    let spans = ribbon.spans.iter().filter(|span| span.label != nothing);
    let padding = |look| if look == Look::Leader { 5.0 + CROWN_WIDTH } else { 5.0 };
    let mut items: Vec<Item> = (grips.map(|(index, pin)| item(ItemKind::Grip(index), pin.step, &nothing, 14.0)))
        .chain(voters.map(|(index, outcome)| item(ItemKind::Voter(index), outcome.step, &nothing, 12.0)))
        .chain(spans.map(|span| item(ItemKind::Words(span.look), span.step, &span.label, padding(span.look))))
        .chain(ribbon.insets.iter().map(of_inset))
        .collect();
    items.retain(|item| item.is_centred() || !item.block.is_empty());
    items.sort_by_key(|item| item.step);
    items
}

/// A value or a ballot says much by itself, unlike a term or a server's name.
fn has_telling_subject(label: &Label) -> bool {
    label.value().is_some() || label.phrase() == Some(Phrase::Promised)
}

fn needs(chart: &Chart, frame: &Frame, detail: Detail) -> Vec<Need> {
    let mut needs = if detail == Detail::Everything { margin_needs(chart, frame) } else { Vec::new() };
    needs.extend(bar_needs(chart, frame));
    let mut steps_by_lane = vec![Vec::new(); chart.lanes.len()];
    for arrow in chart.arrows.iter().filter(|arrow| arrow.has_ink()) {
        steps_by_lane[arrow.from].push(arrow.sent);
        if let Some(step) = arrow.arrival_step() {
            steps_by_lane[arrow.to].push(step);
            // Even an instant message leans forwards. On a phone's puzzle, it also carries its name.
            let length = if frame.is_vertical && frame.is_bare() { 30.0 } else { 12.0 };
            needs.push(Need { from: arrow.sent, to: step, length });
        }
    }
    let apart = if chart.is_crowded() {
        1.5
    } else if detail == Detail::Everything {
        10.0
    } else {
        6.0
    };
    for (lane, mut steps) in steps_by_lane.into_iter().enumerate() {
        steps.sort_unstable();
        needs.extend(steps.windows(2).map(|pair| Need { from: pair[0], to: pair[1], length: apart }));
        let items = lane_items(chart, frame, lane, detail);
        let groups: Vec<&[Item]> = items.chunk_by(|one, other| one.step == other.step).collect();
        for (index, group) in groups.iter().enumerate() {
            let lead = |group: &[Item]| if group[0].is_centred() { group[0].length / 2.0 } else { 0.0 };
            let length = group.iter().map(|item| item.length + ITEM_GAP).sum::<f64>() - lead(group) + ITEM_GAP;
            // The last labels may use the tail.
            let next = groups.get(index + 1);
            let to = next.map_or(chart.last_step(), |next| next[0].step);
            let more = next.map_or(16.0 - frame.tail, |next| lead(next));
            needs.push(Need { from: group[0].step, to, length: length + more });
        }
    }
    needs
}
