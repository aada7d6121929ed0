//! Positions nodes, clients and message routes on the stage. Units are pixels, and y increases downwards.

pub use super::points::{MessageRoute, Point, Segment};

use super::caption;
use crate::engine::node::NodeId;

#[doc(hidden)]
pub use crate::compat::drawing_stage_geometry::*;

/// The level of detail at which nodes are drawn.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Detail {
    /// A dot with the node's number.
    Dot,
    /// The node's name, with its promise and vote in short form.
    Brief,
    Full,
}

/// The layout of all nodes and clients.
#[derive(Clone, PartialEq, Debug)]
pub struct Ring {
    /// The width of the stage.
    pub width: f64,
    /// The height of the stage.
    pub height: f64,
    /// The number of nodes on the ring, excluding clients.
    pub nodes: u8,
    /// The radius of a node.
    pub radius: f64,
    pub client_radius: f64,
    pub detail: Detail,
    /// The centres of the nodes in order, followed by the centres of the clients.
    pub places: Vec<Point>,
    /// The maximum width of a node's caption.
    pub caption_room: f64,
    /// Whether the clients are too close together for captions.
    pub crowded_clients: bool,
}

/// The position and size of one node or client.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct NodePlacement {
    /// The centre.
    pub at: Point,
    pub radius: f64,
    pub detail: Detail,
    /// The unit vector from the centre towards the caption.
    pub caption_way: Point,
    /// The maximum width of the caption.
    pub caption_room: f64,
    /// Whether the caption may use its longest form.
    pub wordy: bool,
    pub stage_width: f64,
}

/// The size of the strip for clients, which is either to the left of the ring or above it.
const CLIENTS_WIDTH: f64 = 92.0;
const CLIENTS_HEIGHT: f64 = 94.0;
/// The minimum distance between clients, within a row and between rows.
const CLIENT_SPACING: f64 = 26.0;
/// The height of a client's caption, including the gap above it.
const CAPTION_HEIGHT: f64 = 44.0;
/// The drawn length of a client's cut network link.
const STUB_LENGTH: f64 = 30.0;
const LARGEST_RADIUS: f64 = 54.0;
pub(super) const LARGEST_CLIENT_RADIUS: f64 = 22.0;
/// On a narrow stage, smaller clients leave room for their captions and messages.
const NARROW_CLIENT_RADIUS: f64 = 18.0;
/// On a narrow stage, a node is just large enough for its texts. That leaves room for a ladder beside the top node, and
/// for messages between the bottom ones.
const NARROW_RADIUS: f64 = 45.0;
/// On a wide, low stage, four nodes form two rows if their radius is at most this.
const LOW_RADIUS: f64 = 40.0;
/// On a tall stage, the ring lies up to this far above the centre.
const MAX_LIFT: f64 = 35.0;
const SMALLEST_RADIUS: f64 = 9.0;
/// The maximum number of nodes on a single ring. In larger clusters, the nodes alternate between two rings.
const MAX_SINGLE_RING: usize = 25;
/// The radius of the inner ring as a fraction of the outer radius.
const INNER_RING: f64 = 0.8;
/// Up to this number of nodes, captions go above or below the nodes. In larger clusters they point outwards.
pub(super) const MAX_SMALL_CLUSTER: usize = 6;
/// The distance from a network link's centre line to its first lane. Messages keep to the right.
pub const LANE_OFFSET: f64 = 10.0;
/// The width below which a stage gets fewer labels and narrower lanes.
pub const SMALL_STAGE: f64 = 520.0;
/// The distance between adjacent message lanes.
pub const LANE_WIDTH: f64 = 26.0;

impl Ring {
    /// Lays out `count` nodes with the largest radius that leaves space for messages between them.
    pub fn new(width: f64, height: f64, count: usize) -> Ring {
        let mut radius = if width < SMALL_STAGE { NARROW_RADIUS } else { LARGEST_RADIUS };
        loop {
            let places = places(width, height, count, radius);
            let apart = spacing(&places);
            // The top of a flat triangle must stay outside a hull around the other two nodes.
            let is_too_flat = count == 3 && places[1].y - places[0].y < 3.0 * radius;
            if radius <= SMALLEST_RADIUS || apart >= radius * gap_factor(count) && !is_too_flat {
                let beside = places.iter().map(|place| place.x).fold(f64::INFINITY, f64::min) - radius;
                let (nodes, detail) = (u8::try_from(count).unwrap_or(u8::MAX), detail(radius));
                return Ring {
                    width,
                    height,
                    nodes,
                    radius,
                    client_radius: 0.0,
                    detail,
                    places,
                    caption_room: apart.min(beside - 8.0),
                    crowded_clients: false,
                }
                .with_widest_captions();
            }
            radius = (radius - 1.0).max(SMALLEST_RADIUS);
        }
    }

    /// Widens the captions as far as possible in a small cluster.
    fn with_widest_captions(self) -> Ring {
        if self.places.len() <= MAX_SMALL_CLUSTER {
            Ring { caption_room: caption::max_width(&self), ..self }
        } else {
            self
        }
    }

    /// Lays out a cluster that may or may not have clients.
    #[cfg_attr(not(any(feature = "page", feature = "export")), allow(dead_code, reason = "nothing draws a stage"))]
    pub(crate) fn of_cluster(width: f64, height: f64, nodes: u8, clients: usize) -> Ring {
        match clients {
            0 => Ring::new(width, height, nodes.into()),
            _ => Ring::with_clients(width, height, nodes, clients),
        }
    }

    /// Like [`Ring::new`], with clients to the left of the ring or, on a narrow stage, above it.
    pub fn with_clients(width: f64, height: f64, nodes: u8, clients: usize) -> Ring {
        if has_clients_in_corners(width, height, nodes, clients) {
            return Ring::with_clients_in_corners(width, height, nodes, clients);
        }
        let beside = has_clients_beside(width, height);
        let (strip_x, strip_y) = if beside { (CLIENTS_WIDTH, 0.0) } else { (0.0, CLIENTS_HEIGHT) };
        let mut ring = Ring::new(width - strip_x, height - strip_y, nodes.into());
        (ring.width, ring.height) = (width, height);
        ring.places.iter_mut().for_each(|place| *place = Point::new(place.x + strip_x, place.y + strip_y));
        ring = ring.with_widest_captions();
        let room = if beside { height - 24.0 } else { width } / clients.max(1) as f64;
        // If one row would be too crowded, the clients alternate between two or three rows.
        let rows = (1_u8..3).find(|rows| room * f64::from(*rows) >= CLIENT_SPACING).unwrap_or(3);
        let usual = if width < SMALL_STAGE { NARROW_CLIENT_RADIUS } else { LARGEST_CLIENT_RADIUS };
        let largest = if rows > 1 { (room / 2.0).max(8.0) } else { usual };
        ring.client_radius = (room * f64::from(rows) * 0.3).clamp(8.0, largest).min(ring.radius);
        ring.crowded_clients = room < if beside { 2.0 * ring.client_radius + CAPTION_HEIGHT } else { CLIENTS_WIDTH };
        let along = |place: usize| (place as f64 + 0.5) * room;
        let across = |place: usize| (place % usize::from(rows)) as f64 * CLIENT_SPACING;
        let first = (CLIENTS_WIDTH - across(usize::from(rows) - 1)) / 2.0;
        let top = ring.client_radius + if ring.crowded_clients { 8.0 } else { CAPTION_HEIGHT };
        // Put one or two clients in the corners, so that their messages miss the top server's caption.
        let corners = [CLIENTS_WIDTH * 0.6, width - CLIENTS_WIDTH * 0.6];
        let place = |place: usize| match beside {
            true => Point::new(first + across(place), 4.0 + along(place)),
            false if clients <= corners.len() => Point::new(corners[place], top),
            false => Point::new(along(place), top + across(place)),
        };
        ring.places.extend((0..clients).map(place));
        ring
    }

    /// Lays out the nodes across the whole stage, with the clients in the free corners beside the top node.
    #[inline(never)]
    fn with_clients_in_corners(width: f64, height: f64, nodes: u8, clients: usize) -> Ring {
        let mut ring = Ring::new(width, height, nodes.into());
        ring.client_radius = ring.radius.min(NARROW_CLIENT_RADIUS);
        // The clients' captions go one row below that of the top node, unless that would push them onto other nodes.
        let y = ring.place(0).y - ring.radius + ring.client_radius + if nodes == 3 { 23.0 } else { 0.0 };
        let x = ring.client_radius + 19.0;
        ring.places.extend([x, width - x].into_iter().take(clients).map(|x| Point::new(x, y)));
        ring
    }

    /// Returns the centre of a node or a client.
    pub fn at(&self, id: NodeId) -> Point {
        self.place(id.host_index(self.nodes))
    }

    /// Returns the position and size of the node or client with this index.
    pub fn site(&self, place: usize) -> NodePlacement {
        let is_client = place >= usize::from(self.nodes);
        NodePlacement {
            at: self.place(place),
            radius: if is_client { self.client_radius } else { self.radius },
            detail: self.detail,
            caption_way: self.caption_way(place),
            // A wider caption would reach from the client across the servers' links.
            caption_room: if is_client { (0.42 * self.width).min(200.0) } else { self.caption_room },
            wordy: self.detail == Detail::Full || !is_client && usize::from(self.nodes) <= MAX_SMALL_CLUSTER,
            stage_width: self.width,
        }
    }

    pub fn radius_of(&self, id: NodeId) -> f64 {
        if id.is_client() { self.client_radius } else { self.radius }
    }

    /// Returns a short line from the client for each cut network link between a client and a node. Full lines would
    /// clutter the stage, because a client is usually cut off from several nodes.
    pub fn client_stubs(&self, cuts: &[(NodeId, NodeId)]) -> Vec<Segment> {
        let mut links: Vec<(NodeId, NodeId)> = cuts
            .iter()
            .filter(|(from, to)| from.is_client() != to.is_client())
            .map(|(a, b)| if a.is_client() { (*a, *b) } else { (*b, *a) })
            .collect();
        links.sort_unstable();
        links.dedup();
        let stub = |(client, node): (NodeId, NodeId)| {
            let (at, way) = (self.at(client), self.at(node));
            let part = |reach: f64| (reach / at.distance(way).max(1.0)).min(0.5);
            let edge = self.client_radius + 3.0;
            Segment { start: at.towards(way, part(edge)), end: at.towards(way, part(edge + STUB_LENGTH)) }
        };
        links.into_iter().map(stub).collect()
    }

    /// Returns the centre of the node or client with this index.
    pub fn place(&self, index: usize) -> Point {
        self.places.get(index).copied().unwrap_or(Point::new(self.width / 2.0, self.height / 2.0))
    }

    /// Returns the centre of the stage.
    pub fn middle(&self) -> Point {
        Point::new(self.width / 2.0, self.height / 2.0)
    }

    /// Returns the direction from a node to its caption, away from the messages in the centre. In a small cluster, the
    /// direction is straight up or down.
    pub fn caption_way(&self, index: usize) -> Point {
        let (at, middle) = (self.place(index), self.middle());
        if index >= usize::from(self.nodes) {
            let clients = self.places.len() - usize::from(self.nodes);
            let is_below = has_clients_beside(self.width, self.height)
                && !has_clients_in_corners(self.width, self.height, self.nodes, clients);
            return Point::new(0.0, if is_below { 1.0 } else { -1.0 });
        }
        if self.nodes as usize <= MAX_SMALL_CLUSTER {
            // Clients above the ring push the ring's centre below that of the stage.
            let lowest = self.places.iter().take(self.nodes.into()).map(|place| place.y).fold(at.y, f64::max);
            let above = at.y < (self.place(0).y + lowest) / 2.0 - self.radius * 0.6;
            // A caption between a server and the client in the corner above it could belong to either.
            let clients = &self.places[usize::from(self.nodes)..];
            let is_under_client = has_clients_in_corners(self.width, self.height, self.nodes, clients.len())
                && clients.iter().any(|client| (client.x - at.x).abs() < 2.0 * self.radius);
            return Point::new(0.0, if above && !is_under_client { -1.0 } else { 1.0 });
        }
        // Point perpendicular to the ellipse, rather than away from its centre.
        let way = Point::new((at.x - middle.x) * self.height, (at.y - middle.y) * self.width);
        let length = way.distance(Point::new(0.0, 0.0)).max(1.0);
        Point::new(way.x / length, way.y / length)
    }
}

fn has_clients_beside(width: f64, height: f64) -> bool {
    // A lesson's stage is up to 1.4 times as high as wide, and the clients must stay put when a caption resizes it.
    width > height * 0.65
}

/// On a narrow stage, a strip for the clients would squeeze the servers, and a client's link would have to bend around
/// one of them.
fn has_clients_in_corners(width: f64, height: f64, nodes: u8, clients: usize) -> bool {
    let is_high_enough = nodes == 3 && height >= 240.0 || nodes == 5 && height >= 315.0;
    is_high_enough && (1..=2).contains(&clients) && width < SMALL_STAGE
}

fn gap_factor(count: usize) -> f64 {
    match count {
        0..=4 => 4.2,
        5..=6 => 3.6,
        7..=10 => 2.9,
        _ => 2.5,
    }
}

fn detail(radius: f64) -> Detail {
    if radius >= 34.0 {
        Detail::Full
    } else if radius >= 19.0 {
        Detail::Brief
    } else {
        Detail::Dot
    }
}

fn spacing(places: &[Point]) -> f64 {
    let mut least = f64::INFINITY;
    for (index, one) in places.iter().enumerate() {
        for other in &places[index + 1..] {
            least = least.min(one.distance(*other));
        }
    }
    least
}

/// Returns centres that are evenly spaced on an ellipse, clockwise from the top, and stretched to fill the stage.
fn places(width: f64, height: f64, count: usize, radius: f64) -> Vec<Point> {
    let mut middle = Point::new(width / 2.0, height / 2.0);
    if count < 2 {
        return vec![middle; count];
    }
    let beside = match detail(radius) {
        Detail::Full => 26.0,
        Detail::Brief if count > MAX_SMALL_CLUSTER => 18.0,
        Detail::Brief | Detail::Dot => 14.0,
    };
    let room_x = (width / 2.0 - radius - beside).max(10.0);
    let room_y = (height / 2.0 - radius - if radius >= 34.0 { 45.0 } else { 32.0 }).max(10.0);
    // On a low stage, a flatter triangle leaves room for the labels of messages.
    let flat = if count == 3 { (room_y * 3.0).min(190.0) } else { 0.0 };
    let half_x = room_x.min((room_y * 1.9).max(flat));
    // A taller triangle or pentagon would only crowd its base. The height is better spent on a ladder below it.
    let has_base = count == 3 || count == 5;
    let half_y = room_y.min(room_x * if has_base { 1.2 } else { 1.5 });
    if has_base {
        middle.y -= (room_y - half_y).min(MAX_LIFT);
    }
    if count == 2 {
        let end =
            if half_x >= half_y { Point::new(half_x.min(280.0), 0.0) } else { Point::new(0.0, half_y.min(280.0)) };
        return vec![Point::new(middle.x - end.x, middle.y - end.y), Point::new(middle.x + end.x, middle.y + end.y)];
    }
    if count == 4 && radius <= LOW_RADIUS && room_x > 2.0 * room_y {
        return two_rows(middle, room_x.min(radius * 6.5), room_y).to_vec();
    }
    if count == 5 && width < SMALL_STAGE && half_x < 1.9 * half_y {
        return house(middle, half_x, half_y).to_vec();
    }
    let mut ring = even_ellipse(half_x, half_y, count);
    if count > MAX_SINGLE_RING {
        for (index, point) in ring.iter_mut().enumerate() {
            // With an odd count, the last node goes between the rings so that it does not touch the first.
            let between = index > 0 && index + 1 == count && index % 2 == 0;
            let part = if between { (1.0 + INNER_RING) / 2.0 } else { [1.0, INNER_RING][index % 2] };
            *point = Point::new(point.x * part, point.y * part);
        }
    }
    let bounds = |pick: fn(&Point) -> f64| {
        let (low, high) = ring.iter().map(pick).fold((f64::MAX, f64::MIN), |(l, h), v| (l.min(v), h.max(v)));
        ((low + high) / 2.0, ((high - low) / 2.0).max(1.0))
    };
    let ((center_x, reach_x), (center_y, reach_y)) = (bounds(|p| p.x), bounds(|p| p.y));
    let place = |point: &Point| {
        Point::new(
            middle.x + (point.x - center_x) * half_x / reach_x,
            middle.y + (point.y - center_y) * half_y / reach_y,
        )
    };
    ring.iter().map(place).collect()
}

/// Arranges four nodes in two staggered rows, clockwise from the top left. On a low stage, a ring would put the top and
/// bottom nodes too close together.
#[inline(never)]
fn two_rows(middle: Point, half_x: f64, half_y: f64) -> [Point; 4] {
    let place = |part: f64, side: f64| Point::new(middle.x + half_x * part, middle.y + half_y * side);
    [place(-1.0 / 3.0, -1.0), place(1.0, -1.0), place(1.0 / 3.0, 1.0), place(-1.0, 1.0)]
}

/// Arranges five nodes clockwise from the top, with the bottom two far apart. On a narrow stage, a regular pentagon
/// would leave the bottom corners empty and have no room for messages between those two.
#[inline(never)]
fn house(middle: Point, half_x: f64, half_y: f64) -> [Point; 5] {
    [(0.0, -1.0), (1.0, -0.25), (0.72, 1.0), (-0.72, 1.0), (-1.0, -0.25)]
        .map(|(x, y)| Point::new(middle.x + half_x * x, middle.y + half_y * y))
}

fn even_ellipse(half_x: f64, half_y: f64, count: usize) -> Vec<Point> {
    const STEPS: usize = 1440;
    /// The cosine and sine of a quarter of a degree.
    const STEP: (f64, f64) = (0.999_990_480_720_734_5, 0.004_363_309_284_746_571);
    let mut on_circle = Point::new(0.0, -1.0);
    let mut way = Vec::with_capacity(STEPS + 1);
    let mut whole = 0.0;
    let mut last = Point::new(0.0, -half_y);
    for _ in 0..=STEPS {
        let at = Point::new(half_x * on_circle.x, half_y * on_circle.y);
        whole += last.distance(at);
        way.push((whole, at));
        last = at;
        on_circle = on_circle.turned(STEP);
    }
    let mut left = way.into_iter();
    let mut reached = |wanted: f64| left.find(|(length, _)| *length >= wanted - 1e-9).map_or(last, |(_, at)| at);
    (0..count).map(|index| reached(whole * index as f64 / count as f64)).collect()
}

/// Returns the corners of the points' convex hull, in order.
pub fn hull(points: &[Point]) -> Vec<Point> {
    let mut sorted = points.to_vec();
    sorted.sort_unstable_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    if sorted.len() < 3 {
        return sorted;
    }
    let turn = |a: Point, b: Point, c: Point| (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
    let half = |order: &mut dyn Iterator<Item = Point>| {
        let mut chain: Vec<Point> = Vec::new();
        for point in order {
            while chain.len() >= 2 && turn(chain[chain.len() - 2], chain[chain.len() - 1], point) <= 0.0 {
                chain.pop();
            }
            chain.push(point);
        }
        chain.pop();
        chain
    };
    let mut corners = half(&mut sorted.iter().copied());
    corners.extend(half(&mut sorted.iter().rev().copied()));
    corners
}

/// Positions a panel next to the circle at `anchor` and returns its top left corner. `panel` is its width and height.
/// The panel stays inside the stage, avoids the circle if possible, and covers as little of the nodes as it can.
pub fn place_panel(anchor: Point, radius: f64, panel: (f64, f64), ring: &Ring) -> Point {
    const MARGIN: f64 = 8.0;
    let (width, height) = panel;
    let fit = |at: Point| {
        let inside = |at: f64, size: f64, room: f64| at.min(room - size - MARGIN).max(MARGIN);
        Point::new(inside(at.x, width, ring.width), inside(at.y, height, ring.height))
    };
    let off = radius + MARGIN;
    let mut spots = Vec::with_capacity(12);
    for x in [anchor.x + off, anchor.x - off - width] {
        for y in [anchor.y - height / 2.0, anchor.y - radius, anchor.y + radius - height] {
            spots.push(Point::new(x, y));
        }
    }
    for y in [anchor.y + off, anchor.y - off - height] {
        for x in [anchor.x - width / 2.0, anchor.x - radius, anchor.x + radius - width] {
            spots.push(Point::new(x, y));
        }
    }
    let mut best = (f64::INFINITY, fit(anchor));
    for spot in spots {
        let at = fit(spot);
        let hides = |place: &Point, reach: f64| {
            let shared = |low: f64, size: f64, center: f64| {
                ((low + size).min(center + reach) - low.max(center - reach)).max(0.0)
            };
            shared(at.x, width, place.x) * shared(at.y, height, place.y)
        };
        let hidden: f64 = ring.places.iter().map(|place| hides(place, ring.radius)).sum();
        let cost = hidden + 20.0 * hides(&anchor, radius);
        if cost < best.0 - 1.0 {
            best = (cost, at);
        }
    }
    best.1
}

#[cfg(test)]
mod tests;
