//! Finds the stretches in which some servers are cut off from the others, and paints a wall around them.

use super::arrows::Arrow;
use super::chart::Chart;
use super::layout::Layout;
use super::paint::{Depth, Sheet, line};
use crate::drawing::area::Area;
use crate::drawing::brush::{Brush, Opacity, Paint};
use crate::drawing::points::{Point, Segment};
use paxos_engine::node::NodeId;
use paxos_session::{EventKind, EventView, RunHistory};
use std::ops::{Range, RangeInclusive};
use std::rc::Rc;

/// The most room between a ribbon and its wall.
const MAX_CLEARANCE: f64 = 26.0;

/// Encloses neighbouring lanes that reach each other, but not the largest group of servers.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Wall {
    /// It ends beyond the last step if the cut never heals.
    pub steps: Range<usize>,
    lanes: RangeInclusive<usize>,
}

impl Wall {
    pub fn encloses(&self, lane: usize, step: usize) -> bool {
        self.lanes.contains(&lane) && self.steps.contains(&step)
    }
}

pub(super) fn walls(chart: &Chart, history: RunHistory<'_>, events: &[Rc<EventView>]) -> Vec<Wall> {
    let open_end = chart.last_step() + 1;
    let mut cuts = if chart.events.start > 0 { history.cuts_at(chart.events.start) } else { Vec::new() };
    let mut walls: Vec<Wall> = Vec::new();
    let mut rebuild = |step: usize, cuts: &[(NodeId, NodeId)]| {
        let mut wanted = walled_lanes(&chart.lanes, cuts);
        for wall in walls.iter_mut().filter(|wall| wall.steps.end == open_end) {
            match wanted.iter().position(|lanes| *lanes == wall.lanes) {
                Some(index) => drop(wanted.remove(index)),
                None => wall.steps.end = step,
            }
        }
        walls.extend(wanted.into_iter().map(|lanes| Wall { steps: step..open_end, lanes }));
    };
    rebuild(0, &cuts);
    for (step, event) in (1..).zip(events) {
        if let EventKind::Rewired { cut, healed, .. } = &event.what {
            cuts.retain(|link| !healed.contains(link));
            cuts.extend(cut);
            cuts.sort_unstable();
            rebuild(step, &cuts);
        }
    }
    walls
}

/// `cuts` must be sorted. A link that works in one direction still joins its servers.
fn walled_lanes(lanes: &[NodeId], cuts: &[(NodeId, NodeId)]) -> Vec<RangeInclusive<usize>> {
    let is_cut = |one, other| [(one, other), (other, one)].iter().all(|link| cuts.binary_search(link).is_ok());
    let first = lanes.partition_point(|lane| lane.is_client());
    let servers = &lanes[first..];
    let mut groups: Vec<usize> = (0..servers.len()).collect();
    for (one, other) in (0..servers.len()).flat_map(|one| (0..one).map(move |other| (one, other))) {
        let from = groups[one];
        let to = groups[other];
        if from != to && !is_cut(servers[one], servers[other]) {
            groups.iter_mut().filter(|group| **group == from).for_each(|group| *group = to);
        }
    }
    let largest = groups.iter().max_by_key(|group| groups.iter().filter(|other| other == group).count());
    let lone_clients = (0..first).filter(|client| servers.iter().all(|server| is_cut(lanes[*client], *server)));
    let mut walled: Vec<_> = lone_clients.map(|client| client..=client).collect();
    let mut start = first;
    for neighbours in groups.chunk_by(|one, other| one == other) {
        walled.extend((neighbours.first() != largest).then(|| start..=start + neighbours.len() - 1));
        start += neighbours.len();
    }
    walled
}

impl Layout {
    /// Returns the places of a wall's two sides, across the time.
    fn sides(&self, wall: &Wall) -> [f64; 2] {
        let lanes = &self.frame.lanes;
        let side = |lane: usize, neighbour: Option<&f64>, sign: f64| {
            let gap = neighbour.map_or(0.0, |other| (other - lanes[lane]).abs() - self.frame.thickness);
            lanes[lane] + sign * (self.frame.thickness / 2.0 + (0.3 * gap).clamp(2.0, MAX_CLEARANCE))
        };
        let first = *wall.lanes.start();
        let last = *wall.lanes.end();
        [side(first, first.checked_sub(1).map(|before| &lanes[before]), -1.0), side(last, lanes.get(last + 1), 1.0)]
    }

    /// Returns the places at which a wall begins and ends.
    fn ends(&self, wall: &Wall) -> [f64; 2] {
        [wall.steps.start, wall.steps.end].map(|step| self.scale.steps.get(step).copied().unwrap_or(self.end()))
    }

    /// Returns the point at which a wall stops a message that is lost at this step.
    pub(super) fn stop_at_wall(&self, arrow: &Arrow, way: Segment, step: usize) -> Option<Point> {
        let from = self.frame.split(way.start).1;
        let to = self.frame.split(way.end).1;
        let is_between = |wall: &&Wall| wall.lanes.contains(&arrow.from) != wall.lanes.contains(&arrow.to);
        let walls = self.chart.walls.iter().filter(|wall| wall.steps.contains(&step)).filter(is_between);
        let parts = walls.flat_map(|wall| {
            let parts = self.sides(wall).map(|side| (side - from) / (to - from));
            let stands = move |part: &f64| self.frame.split(way.at(*part)).0 >= self.ends(wall)[0];
            parts.into_iter().filter(|part| (0.0..1.0).contains(part)).filter(stands)
        });
        parts.min_by(f64::total_cmp).map(|part| way.at(part))
    }

    /// Returns the end of a wall at this step, where the user can drag it.
    pub(super) fn wall_ends_at(&self, step: usize) -> impl Iterator<Item = Area> {
        self.chart.walls.iter().filter(move |wall| [wall.steps.start, wall.steps.end].contains(&step)).map(
            move |wall| {
                let [near, far] = self.sides(wall);
                self.frame.area(self.scale.steps[step] - 3.0, 6.0, (near + far) / 2.0, far - near)
            },
        )
    }

    /// Paints the part of a wall that lies within a window along the time.
    pub(super) fn paint_wall(&self, wall: &Wall, window: &Range<f64>, is_ahead: bool, sheet: &mut Sheet) {
        let frame = &self.frame;
        let [start, end] = self.ends(wall);
        let from = start.max(window.start);
        let to = end.min(window.end);
        if from >= to {
            return;
        }
        let [near, far] = self.sides(wall);
        let ground = Brush::solid(Paint::Bad).faint(Opacity::percent(if is_ahead { 5 } else { 12 }));
        let area = frame.area(from, to - from, (near + far) / 2.0, far - near);
        sheet.add(Depth::Ground, ground.named("flow-wall"), None, &area.rounded_path(0.0));
        let brush = Brush::line(Paint::Bad, 1.5).dashed("6 5");
        let brush = if is_ahead { brush.faint(Opacity::percent(40)) } else { brush };
        for side in [near, far] {
            sheet.add(Depth::Ground, brush, None, &line(frame.point(from, side), frame.point(to, side)));
        }
    }
}
