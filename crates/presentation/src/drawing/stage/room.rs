//! Finds free space for labels on the stage, using bounding boxes. A token is the shape that depicts a message.

use super::geometry::{Detail, Point, Ring, Segment};
use crate::drawing::draw::px;

/// The bounding box of a label or an obstacle.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Area {
    pub middle: Point,
    pub half_width: f64,
    pub half_height: f64,
}

/// The minimum distance between a label and the edge of the stage.
pub(crate) const STAGE_MARGIN: f64 = 3.0;
/// The distance from a link's centre line to the outer edge of a token in the first lane.
const TRAFFIC_WIDTH: f64 = 24.0;
/// The preferred distance between a server and a box that belongs to it.
const PREFERRED_GAP: f64 = 24.0;
/// The minimum cost of a position that is within [`TRAFFIC_WIDTH`] of a link.
const BLOCKING_COST: f64 = 150.0;

impl Area {
    pub fn new(middle: Point, half_width: f64, half_height: f64) -> Self {
        Self { middle, half_width, half_height }
    }

    /// Returns the box with a margin on all sides.
    #[doc(hidden)]
    pub fn padded(&self, by: f64) -> Area {
        Area::new(self.middle, self.half_width + by, self.half_height + by)
    }

    /// Returns the box, shifted sideways if it sticks out of the stage.
    pub(crate) fn moved_inside(&self, ring: &Ring) -> Area {
        let least = self.half_width + STAGE_MARGIN + 0.5;
        Area { middle: Point::new(self.middle.x.min(ring.width - least).max(least), self.middle.y), ..*self }
    }

    pub(crate) fn is_crossed_by(&self, line: Segment) -> bool {
        self.gap_to_line(line.start, line.end) < 0.0
    }

    /// Whether the two boxes overlap.
    pub fn meets(&self, other: &Area) -> bool {
        (self.middle.x - other.middle.x).abs() < self.half_width + other.half_width
            && (self.middle.y - other.middle.y).abs() < self.half_height + other.half_height
    }

    /// Returns the distance to another box, which is 0 if they overlap.
    pub(crate) fn gap_to(&self, other: &Area) -> f64 {
        let (half_width, half_height) = (self.half_width + other.half_width, self.half_height + other.half_height);
        Area::new(self.middle, half_width, half_height).distance(other.middle)
    }

    /// Returns the number of square pixels that the two boxes share.
    pub(crate) fn overlap(&self, other: &Area) -> f64 {
        let shared = |apart: f64, one: f64, other: f64| (one + other - apart.abs()).clamp(0.0, 2.0 * one.min(other));
        shared(self.middle.x - other.middle.x, self.half_width, other.half_width)
            * shared(self.middle.y - other.middle.y, self.half_height, other.half_height)
    }

    /// Returns the distance from the centre to the edge, in the direction of a unit vector.
    pub(crate) fn reach(&self, way: Point) -> f64 {
        (self.half_width / way.x.abs().max(1e-9)).min(self.half_height / way.y.abs().max(1e-9))
    }

    /// Returns the distance to a point, which is 0 inside the box.
    pub fn distance(&self, to: Point) -> f64 {
        let beyond = |one: f64, other: f64, half: f64| ((one - other).abs() - half).max(0.0);
        let (x, y) = (beyond(self.middle.x, to.x, self.half_width), beyond(self.middle.y, to.y, self.half_height));
        Point::new(x, y).distance(Point::new(0.0, 0.0))
    }

    /// Returns path data for the box with rounded corners.
    #[doc(hidden)]
    pub fn rounded_path(&self, radius: f64) -> String {
        let radius = radius.min(self.half_width).min(self.half_height);
        let (x, y) = (px(self.middle.x - self.half_width + radius), px(self.middle.y - self.half_height));
        let (w, h, r) = (px(2.0 * (self.half_width - radius)), px(2.0 * (self.half_height - radius)), px(radius));
        let arc = format!("a{r} {r} 0 0 1");
        format!("M{x} {y}h{w}{arc} {r} {r}v{h}{arc}-{r} {r}h-{w}{arc}-{r}-{r}v-{h}{arc} {r}-{r}Z")
    }

    /// Returns the point of the box that is nearest to `to`.
    fn nearest(&self, to: Point) -> Point {
        let within = |to: f64, middle: f64, half: f64| to.max(middle - half).min(middle + half);
        Point::new(within(to.x, self.middle.x, self.half_width), within(to.y, self.middle.y, self.half_height))
    }

    /// Returns the shortest line from the box to a circle around a server's head, or to its tray if that is in the way.
    pub(crate) fn tie_to(&self, ring: &Ring, server: Point, radius: f64) -> Segment {
        let start = self.nearest(server);
        let line = Segment { start, end: server.towards(start, radius / server.distance(start).max(1.0)) };
        let Some(tray) = ring.size().tray(server).filter(|tray| tray.is_crossed_by(line)) else { return line };
        let start = self.nearest(tray.middle);
        Segment { start, end: tray.nearest(start) }
    }

    /// Returns small boxes that cover a line.
    pub(crate) fn along(line: Segment) -> impl Iterator<Item = Area> {
        const STEP: f64 = 8.0;
        let length = line.length().max(1.0);
        (0..=(length / STEP) as u32).map(move |step| Area::new(line.at(f64::from(step) * STEP / length), 2.0, 2.0))
    }

    /// Returns the extra distance that a label should accept in order to stay out of the way of messages.
    pub(crate) fn traffic_cost(&self, ring: &Ring) -> f64 {
        // Ignore the links of a large cluster, because no position avoids them all.
        let servers = if ring.nodes <= 9 { &ring.places[..usize::from(ring.nodes)] } else { &[] };
        let mut gap = f64::INFINITY;
        for (index, from) in servers.iter().enumerate() {
            gap = servers[..index].iter().fold(gap, |gap, to| gap.min(self.gap_to_line(*from, *to)));
        }
        // On a large stage, a box can move farther and still be nearest to its own server.
        let blocking = BLOCKING_COST.max(0.5 * ring.width.min(ring.height));
        if gap < TRAFFIC_WIDTH { blocking + TRAFFIC_WIDTH - gap } else { (2.0 * TRAFFIC_WIDTH - gap).max(0.0) }
    }

    /// Whether messages between servers can pass the box.
    pub(super) fn is_clear_of_traffic(&self, ring: &Ring) -> bool {
        self.traffic_cost(ring) < BLOCKING_COST
    }

    /// Whether no other server is nearer to the box.
    pub(crate) fn is_nearest_to(&self, server: Point, ring: &Ring) -> bool {
        let own = self.distance(server);
        ring.places[..usize::from(ring.nodes)].iter().all(|other| self.distance(*other) >= own)
    }

    /// Whether the line from the box to a server misses the other servers and the `taken` boxes.
    pub(crate) fn has_clear_line_to(&self, server: Point, ring: &Ring, taken: &[Area]) -> bool {
        let others = discs(ring).filter(|(at, _)| *at != server).map(|(at, reach)| Area::new(at, reach, reach));
        let trays = ring.trays().filter(|tray| Some(*tray) != ring.size().tray(server));
        let line = self.tie_to(ring, server, ring.radius);
        others.chain(trays).chain(taken.iter().copied()).all(|other| other.gap_to_line(line.start, line.end) > 0.0)
    }

    /// Returns the widest gap between the box and a line segment: horizontal, vertical or across the line.
    fn gap_to_line(&self, from: Point, to: Point) -> f64 {
        let (dx, dy, centre) = (to.x - from.x, to.y - from.y, from.towards(to, 0.5));
        let (x, y) = (self.middle.x - centre.x, self.middle.y - centre.y);
        let across = (x * dy - y * dx).abs() - self.half_width * dy.abs() - self.half_height * dx.abs();
        let (beside, above) = (x.abs() - self.half_width - dx.abs() / 2.0, y.abs() - self.half_height - dy.abs() / 2.0);
        (across / from.distance(to).max(1.0)).max(beside).max(above)
    }

    /// Whether the box is inside the stage and clear of all nodes, clients and `taken` boxes.
    pub fn is_free(&self, ring: &Ring, taken: &[Area]) -> bool {
        let inside = |at: f64, half: f64, room: f64| at - half >= STAGE_MARGIN && at + half <= room - STAGE_MARGIN;
        inside(self.middle.x, self.half_width, ring.width)
            && inside(self.middle.y, self.half_height, ring.height)
            && discs(ring).all(|(at, reach)| self.distance(at) >= reach - 0.01)
            && !ring.trays().any(|tray| self.meets(&tray.padded(4.0)))
            && !taken.iter().any(|other| self.meets(other))
    }
}

/// Returns the distance from a node's edge to the outermost of its rings.
pub(crate) fn rings_width(ring: &Ring) -> f64 {
    if ring.detail == Detail::Full { 12.0 } else { 7.5 }
}

/// Returns the centre and clearance radius of each node and client. The radius includes the timers.
pub(crate) fn discs(ring: &Ring) -> impl Iterator<Item = (Point, f64)> + '_ {
    let margin = rings_width(ring);
    let reach = |index: usize| if index < usize::from(ring.nodes) { ring.radius } else { ring.client_radius };
    ring.places.iter().enumerate().map(move |(index, at)| (*at, reach(index) + margin))
}

/// Finds room for a box of this half width and half height near a server, among the spots that `accepts` allows. Also
/// returns whether messages between servers stay clear of the box.
pub(crate) fn spot_near(
    ring: &Ring,
    server: Point,
    (half_width, half_height): (f64, f64),
    taken: &[Area],
    accepts: &dyn Fn(&Area) -> bool,
) -> Option<(Area, bool)> {
    // The candidates form a grid that reaches the edges, because on a small stage only the corners are free.
    let along = |room: f64, half: f64, steps: u8| {
        let first = half + STAGE_MARGIN + 2.5;
        (0..=steps).map(move |step| first + (room - 2.0 * first) * f64::from(step) / f64::from(steps))
    };
    let mut best: Option<(f64, Area)> = None;
    for y in along(ring.height, half_height, 20) {
        // A box that is farther away than this cannot beat the best so far.
        let reach = best.map_or(f64::INFINITY, |(least, _)| {
            least + ring.radius + PREFERRED_GAP + 2.0 - 0.25 * (y - server.y).abs()
        });
        if (y - server.y).abs() - half_height > reach {
            continue;
        }
        for x in along(ring.width, half_width, 40).filter(|x| (x - server.x).abs() - half_width <= reach) {
            let area = Area::new(Point::new(x, y), half_width + 2.0, half_height + 2.0);
            // Preferring one side keeps a growing box from jumping across a server in the middle.
            let side = if x > server.x { 20.0 } else { 0.0 };
            let cost = (area.distance(server) - ring.radius - PREFERRED_GAP).abs() + 0.25 * (y - server.y).abs() + side;
            let beats = |cost: f64| best.is_none_or(|(least, _)| cost < least);
            if beats(cost) && area.is_free(ring, taken) {
                let cost = cost + area.traffic_cost(ring);
                if beats(cost) && accepts(&area) {
                    best = Some((cost, area));
                }
            }
        }
    }
    best.map(|(_, area)| (Area::new(area.middle, half_width, half_height), area.is_clear_of_traffic(ring)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_box_is_as_far_from_a_point_as_its_nearest_edge() {
        let area = Area::new(Point::new(0.0, 0.0), 10.0, 5.0);
        for (x, y, distance) in [(3.0, 2.0, 0.0), (14.0, 0.0, 4.0), (13.0, 9.0, 5.0), (-10.0, -8.0, 3.0)] {
            assert!((area.distance(Point::new(x, y)) - distance).abs() < 1e-9, "{x} {y}");
        }
    }
}
