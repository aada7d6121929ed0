//! The routes of network links, and of the messages that travel along them.

use super::geometry::{Detail, LANE_OFFSET, LANE_WIDTH, MAX_SMALL_CLUSTER, Ring, SMALL_STAGE};
use super::points::{MessageRoute, Point};
use super::room::Area;
use crate::engine::node::NodeId;

/// The number of curvatures to try on each side of a link, and the number of points to sample on each.
const BEND_STEPS: u8 = 20;
/// The distance between a link and the caption of a server that it passes.
const CAPTION_CLEARANCE: f64 = 6.0;

impl Ring {
    /// Returns the route of a message from the edge of `from` to the edge of `to`. Lanes are numbered from the centre
    /// line to the right.
    pub fn lane(&self, from: NodeId, to: NodeId, lane: u8) -> MessageRoute {
        let (offset, width) = match self.detail {
            Detail::Dot => (3.0, 9.0),
            // On a small stage, full-width lanes would run off the edge.
            _ if self.width < SMALL_STAGE || self.detail == Detail::Brief => (LANE_OFFSET, LANE_WIDTH * 0.7),
            _ => (LANE_OFFSET, LANE_WIDTH),
        };
        let way = self.link_route(from, to);
        MessageRoute { line: way.line.shifted(offset + f64::from(lane) * width), ..way }
    }

    /// Returns the route of the link from the edge of `from` to the edge of `to`. Both directions follow the same
    /// curve.
    pub(super) fn link_route(&self, from: NodeId, to: NodeId) -> MessageRoute {
        // Servers form a ring, so none lies between two others.
        if from.is_client() == to.is_client() || self.detail == Detail::Dot {
            self.between_edges(MessageRoute::straight(self.at(from), self.at(to)), from, to)
        } else if from.is_client() {
            self.bend_around_servers(from, to)
        } else {
            self.bend_around_servers(to, from).reversed()
        }
    }

    /// Shortens a route between two centres, to keep a message's token off the nodes, and off their rings if
    /// there is room.
    fn between_edges(&self, route: MessageRoute, from: NodeId, to: NodeId) -> MessageRoute {
        let length = route.length().max(1.0);
        let edge = match self.detail {
            Detail::Full if !from.is_client() && !to.is_client() && self.width >= SMALL_STAGE => 23.0,
            Detail::Full => 16.0,
            Detail::Brief | Detail::Dot => 12.0,
        };
        let margin = |id: NodeId| (self.radius_of(id) + edge).min(length * 0.42) / length;
        route.between(margin(from), 1.0 - margin(to))
    }

    /// Bends the link from a client to a server around the other servers and their captions, as little as possible. If
    /// no bend is sufficient, returns the route with the most clearance.
    #[inline(never)]
    fn bend_around_servers(&self, client: NodeId, server: NodeId) -> MessageRoute {
        let obstacles = Obstacles::new(self, server);
        let straight = MessageRoute::straight(self.at(client), self.at(server));
        let (least, worst_part) = obstacles.worst(&straight, f64::INFINITY);
        let improve = |(least, best): (f64, MessageRoute), (bend, peak): (f64, f64)| {
            let curve = MessageRoute { bend, peak, ..straight };
            if least <= 0.0 || obstacles.worst(&curve, least).0 >= least {
                return (least, best);
            }
            // Shortening a curve changes its shape a little.
            let (missing, _) = obstacles.worst(&self.between_edges(curve, client, server), least);
            if missing < least { (missing, curve) } else { (least, best) }
        };
        let step = 0.025 * straight.length();
        let bends = (1..=BEND_STEPS).flat_map(|count| [-step, step].map(|step| step * f64::from(count)));
        // A peak in the middle can pass several servers.
        let (least, best) = bends.flat_map(|bend| [(bend, worst_part), (bend, 0.5)]).fold((least, straight), improve);
        // The gap between two servers can be narrower than a step.
        let finer = [-0.5, -0.25, 0.25, 0.5].map(|part| (best.bend + part * step, best.peak));
        self.between_edges(finer.into_iter().fold((least, best), improve).1, client, server)
    }
}

/// What a link has to miss on its way to a server.
struct Obstacles<'a> {
    ring: &'a Ring,
    servers: Vec<Point>,
    captions: Vec<Area>,
}

impl<'a> Obstacles<'a> {
    fn new(ring: &'a Ring, end: NodeId) -> Self {
        let others = || (0..usize::from(ring.nodes)).filter(|index| *index != end.host_index(ring.nodes));
        // A link must not change its route whenever a caption changes its text, so it avoids a typical caption.
        let caption = |index: usize| {
            let at = ring.place(index);
            Area::new(Point::new(at.x, at.y + ring.caption_way(index).y * (ring.radius + 26.0)), 58.0, 12.0)
        };
        let captions = others().filter(|_| usize::from(ring.nodes) <= MAX_SMALL_CLUSTER).map(caption).collect();
        Self { ring, servers: others().map(|index| ring.place(index)).collect(), captions }
    }

    /// Returns the distance by which a point is too close to an obstacle.
    fn shortfall(&self, at: Point) -> f64 {
        let Ring { width, height, radius, detail, .. } = *self.ring;
        // The first lane of messages has to fit between the link and a server that it passes.
        let clear = radius + LANE_OFFSET + if detail == Detail::Full { 22.0 } else { 14.0 };
        let is_inside = at.x > 13.0 && at.x < width - 13.0 && at.y > 13.0 && at.y < height - 13.0;
        let servers = self.servers.iter().map(|server| clear - server.distance(at));
        // Crossing a caption is better than touching a server.
        let captions = self.captions.iter().map(|area| (CAPTION_CLEARANCE - area.distance(at)) / 3.0);
        if is_inside { servers.chain(captions).fold(0.0, f64::max) } else { clear }
    }

    /// Returns the largest shortfall of a route, and the fraction of the route at which it occurs. Stops at the first
    /// that reaches `limit`, and starts at the server's end, where the obstacles are.
    fn worst(&self, route: &MessageRoute, limit: f64) -> (f64, f64) {
        let mut worst = (0.0, 0.5);
        for part in (1..BEND_STEPS).rev().map(|step| f64::from(step) / f64::from(BEND_STEPS)) {
            let missing = self.shortfall(route.at(part));
            if missing > worst.0 {
                worst = (missing, part);
            }
            if missing >= limit {
                break;
            }
        }
        worst
    }
}
