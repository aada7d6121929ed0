//! Finds what the user points at, and the order in which the keyboard visits things.

use super::layout::{CROSS_RADIUS, ItemKind, Layout};
use super::tags::TagKind;
use crate::area::Area;
use crate::flow::shown::arrows::{Arrow, Ink};
use crate::flow::shown::chart::OutcomeKind;
use crate::flow::shown::marks::Look;
use crate::flow::shown::ribbons::InsetKind;
use crate::flow::shown::round::RoundId;
use crate::points::{Point, Segment};
use paxos_engine::node::NodeId;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    Message(u32),
    /// The arrowhead of a message.
    Head(u32),
    /// The command on this line of the branch.
    Pin(usize),
    /// A tick on the line of a server or a client.
    Line(NodeId, u64),
    /// The handle that opens and closes a round.
    Handle(RoundId),
    /// The outcome of the event with this index.
    Outcome(usize),
}

impl Target {
    pub fn message(self) -> Option<u32> {
        if let Self::Message(id) | Self::Head(id) = self { Some(id) } else { None }
    }
}

/// Whether a thing on a ribbon is a leader, an entry or an answer.
fn has_chain(kind: ItemKind) -> bool {
    matches!(
        kind,
        ItemKind::Words(Look::Leader | Look::Holding | Look::Expired)
            | ItemKind::Cell
            | ItemKind::Detail(Look::Call | Look::Failed)
            | ItemKind::Inset(InsetKind::Answer | InsetKind::Alarm)
    )
}

/// A hairline wins only if it is this much nearer than a proper arrow.
const HAIRLINE_HANDICAP: f64 = 3.0;
/// A finger may mean any arrow that passes this close to its middle.
const FINGER_RADIUS: f64 = 9.0;
/// A longer list would not fit a small phone.
const MAX_OFFERED_ARROWS: usize = 5;

impl Layout {
    #[cfg(test)]
    pub(crate) fn target_at(&self, at: Point, reach: f64) -> Option<Target> {
        self.target_among(at, reach, &|_| true)
    }

    /// Returns the nearest wanted target within `reach` of a point.
    pub fn target_among(&self, at: Point, reach: f64, is_wanted: &dyn Fn(&Target) -> bool) -> Option<Target> {
        let (along, across) = self.frame.split(at);
        let boxed = self.boxed_targets().map(|(target, area)| (area.distance(at) * 3.0 - 1.0, target));
        let arrows = self.arrow_distances(at);
        // A walk-through grows at its end, so that is what a tap on a head means.
        let is_on_head = self.chart.has_columns() && along - self.frame.tier_start(along) < self.frame.heads_end();
        let tick = if is_on_head { self.chart.ticks[self.chart.last_step()] } else { self.tick_at(along) };
        let is_in_time = is_on_head || (self.frame.gutter - reach..=self.end()).contains(&along);
        let lanes = (0..self.frame.lanes.len()).filter(|_| is_in_time).map(|lane| {
            // The whole ribbon belongs to its server, even where an arrow passes beneath.
            let outside = (self.frame.lanes[lane] - across).abs() - self.half_thickness(lane).max(7.0);
            (if outside <= 0.0 { -0.5 } else { outside + 5.0 }, Target::Line(self.chart.lanes[lane], tick))
        });
        let all = boxed.chain(arrows).chain(lanes).filter(|(distance, target)| *distance < reach && is_wanted(target));
        all.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, target)| target)
    }

    /// Returns the targets that a tap may mean, or none if it clearly means `nearest`. The arrows come first, in the
    /// order in which they are sent.
    pub fn rivals_of(&self, nearest: Option<Target>, at: Point, is_wanted: &dyn Fn(&Target) -> bool) -> Vec<Target> {
        let mut arrows = Vec::from_iter(self.arrow_distances(at).filter(|(_, target)| is_wanted(target)));
        arrows.sort_by(|one, other| one.0.total_cmp(&other.0));
        let hit = nearest.and_then(Target::message);
        let own = arrows.iter().find(|(_, it)| it.message() == hit).map(|(distance, _)| *distance);
        let label = self.tags.iter().filter(|tag| tag.area.distance(at) <= 0.0).find_map(|tag| tag.kind.arrow());
        let label = label.map(|index| &self.chart.arrows[index]);
        let reach = match (nearest, own) {
            // A cross has a distance below zero. In a large picture, each arrow has a name of its own.
            (Some(Target::Handle(_) | Target::Pin(_)), _) | (_, Some(..0.0)) => return Vec::new(),
            (_, Some(_)) if label.is_some() && self.frame.is_large && !self.chart.has_rounds() => return Vec::new(),
            (_, Some(own)) if label.is_none() => FINGER_RADIUS.max(own + FINGER_RADIUS / 2.0),
            _ => FINGER_RADIUS,
        };
        let is_meant = |(distance, target): &(f64, Target)| {
            let arrow = self.chart.arrow(target.message()?)?;
            let is_named = label.is_some_and(|it| it.id == arrow.id || it.shares_name_with(arrow));
            (*distance <= reach || is_named).then_some(arrow.id)
        };
        let mut ids = Vec::from_iter(arrows.iter().filter_map(is_meant).take(MAX_OFFERED_ARROWS));
        ids.sort_unstable();
        if ids.iter().all(|id| Some(*id) == hit) {
            return Vec::new();
        }
        ids.into_iter().map(Target::Message).chain(nearest.filter(|_| hit.is_none())).collect()
    }

    fn arrow_distances(&self, at: Point) -> impl Iterator<Item = (f64, Target)> {
        let all = self.chart.arrows.iter().zip(&self.ways);
        all.filter(|(arrow, _)| arrow.ink != Ink::Hidden && !self.chart.has_columns()).map(move |(arrow, way)| {
            let handicap = if arrow.ink == Ink::Hairline { HAIRLINE_HANDICAP } else { 0.0 };
            if way.stop.is_some_and(|stop| arrow.is_dropped() && stop.distance(at) < CROSS_RADIUS + 3.0) {
                return (-2.0, Target::Message(arrow.id));
            }
            let distance = Segment { start: way.line.start, end: self.drawn_end(arrow, way) }.distance(at) + handicap;
            let is_head =
                arrow.arrival_step().is_some() && way.line.end.distance(at) < (way.line.length() / 3.0).min(16.0);
            (distance, if is_head { Target::Head(arrow.id) } else { Target::Message(arrow.id) })
        })
    }

    fn boxed_targets(&self) -> impl Iterator<Item = (Target, Area)> {
        let chart = &self.chart;
        let frame = &self.frame;
        let tags = self.tags.iter().filter_map(|tag| {
            let target = match tag.kind {
                TagKind::Pin(index) => Target::Pin(chart.pins[index].line),
                TagKind::Step(_) => {
                    Target::Pin(chart.pins.iter().find(|pin| pin.is_idle && pin.step == tag.step)?.line)
                }
                TagKind::Name(index) | TagKind::Reply(index) | TagKind::Answer(index) => {
                    Target::Message(chart.arrows[index].id)
                }
                TagKind::Outcome(index) if chart.outcomes[index].kind == OutcomeKind::Misstep => return None,
                TagKind::Outcome(_) => Target::Outcome(chart.event_of(tag.step)?),
                TagKind::Flag(_) | TagKind::Answers(_) | TagKind::Note(_) => return None,
            };
            Some((target, tag.area))
        });
        let grips = self.items.iter().flatten().filter_map(|item| {
            let ItemKind::Grip(index) = item.kind else { return None };
            let (along, across) = frame.split(item.area.middle);
            Some((Target::Pin(chart.pins[index].line), frame.area(along - 7.0, 14.0, across, frame.thickness + 6.0)))
        });
        let results = self.items.iter().flatten().filter(|item| has_chain(item.kind));
        let results = results.filter_map(|item| Some((Target::Outcome(chart.event_of(item.step)?), item.area)));
        let rewirings = chart.pins.iter().filter(|pin| pin.is_rewiring);
        let tints = rewirings.flat_map(|pin| self.tint_ends_at(pin.step).map(|area| (Target::Pin(pin.line), area)));
        let calls = chart.pins.iter().filter(|pin| pin.is_call);
        let calls = calls.filter_map(|pin| Some((Target::Pin(pin.line), self.call_area(pin.lane?, pin.step))));
        // A puzzle is played on its arrows, so no slip may close a round.
        let handles = self.log.handles.iter().map(|it| (&chart.handles()[it.index], it.area));
        let handles = handles
            .filter(|(it, _)| !it.is_open || chart.own_lines.is_none())
            .map(|(it, area)| (Target::Handle(it.id()), area));
        // The messages of a column share their lines, and each has one stretch of its own.
        let shared = chart.arrows.iter().zip(&self.ways).filter(|_| chart.has_columns());
        let stretches = shared
            .map(|(arrow, way)| (Target::Message(arrow.id), self.own_stretch(arrow, frame.split(way.line.start).0)));
        handles.chain(stretches).chain(tags).chain(grips).chain(calls).chain(results).chain(tints)
    }

    /// Returns the words of the call that begins at a step. One that shares an earlier call's box has only its place.
    fn call_area(&self, lane: usize, step: usize) -> Area {
        let frame = &self.frame;
        let words = self.items[lane].iter().find(|item| item.step == step && matches!(item.kind, ItemKind::Words(_)));
        words.map_or_else(|| frame.area(self.scale.steps[step], 12.0, frame.lanes[lane], frame.thickness), |it| it.area)
    }

    pub(crate) fn area_of(&self, target: &Target) -> Option<Area> {
        self.boxed_targets().find(|(known, _)| known == target).map(|(_, area)| area)
    }

    /// Returns a point of the target, unless the picture lacks it.
    pub fn anchor(&self, target: &Target) -> Option<Point> {
        match *target {
            Target::Message(_) if self.chart.has_columns() => self.area_of(target).map(|area| area.middle),
            Target::Message(id) => {
                let index = self.chart.arrow_index(id)?;
                let arrow = &self.chart.arrows[index];
                let way = &self.ways[index];
                // The middle of a long arrow would lie on a ribbon.
                Some(way.stop.unwrap_or_else(|| way.line.at(0.45 / arrow.from.abs_diff(arrow.to) as f64)))
            }
            Target::Head(id) => Some(self.ways[self.chart.arrow_index(id)?].line.end),
            Target::Line(node, tick) => {
                // A tick can fall between two tiers.
                let place =
                    self.frame.pieces(self.place_of(tick)..self.length).next().map_or(self.end(), |it| it.start);
                Some(self.frame.point(place, self.frame.lanes[self.chart.lane_of(node)]))
            }
            Target::Pin(_) | Target::Handle(_) | Target::Outcome(_) => self.area_of(target).map(|area| area.middle),
        }
    }

    /// Returns a lane's events, the messages that it sends and its commands, in the order of time. The first lane also
    /// has the handles, and the commands that belong to none.
    pub fn stops(&self, lane: usize) -> Vec<Target> {
        let chart = &self.chart;
        let node = self.chart.lanes[lane];
        let line = |step: usize| (step, Target::Line(node, chart.ticks[step]));
        let is_stop = |arrow: &&Arrow| arrow.has_ink() || arrow.is_open && arrow.ink == Ink::Hairline;
        let arrows = || chart.arrows.iter().filter(is_stop);
        let pins =
            chart.pins.iter().filter(|pin| pin.lane.unwrap_or(0) == lane).map(|pin| (pin.step, Target::Pin(pin.line)));
        let handles = chart
            .handles()
            .iter()
            .map(|it| (*it.steps.start(), Target::Handle(it.id())))
            .filter(|(_, it)| lane == 0 && self.area_of(it).is_some());
        let mut stops: Vec<(usize, Target)> = [line(0), line(chart.last_step())].into();
        stops.extend(arrows().filter(|arrow| arrow.to == lane).filter_map(|arrow| arrow.arrival_step()).map(line));
        stops.extend(handles.chain(pins).filter(|(_, target)| self.area_of(target).is_some()));
        stops.extend(arrows().filter(|arrow| arrow.from == lane).map(|arrow| (arrow.sent, Target::Message(arrow.id))));
        stops.sort_by_key(|(step, _)| *step);
        let mut unique: Vec<Target> = Vec::new();
        for (_, target) in stops {
            unique.extend(Some(target).filter(|target| !unique.iter().rev().take(16).any(|known| known == target)));
        }
        unique
    }

    /// Returns the lane among whose [`stops`](Self::stops) the target is.
    pub fn lane_of(&self, target: &Target) -> usize {
        match *target {
            Target::Message(id) | Target::Head(id) => self.chart.arrow(id).map_or(0, |arrow| arrow.from),
            Target::Pin(line) => self.chart.pin_of_line(line).and_then(|(pin, _)| pin.lane).unwrap_or(0),
            Target::Line(node, _) => self.chart.lane_of(node),
            Target::Handle(_) | Target::Outcome(_) => 0,
        }
    }
}
