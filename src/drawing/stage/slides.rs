//! Slides resting messages along their network link, away from other links. Where two links cross, a message that
//! stands still could be on either.

use super::bundles::{MAX_LABELLED_MESSAGES, OFFSCREEN, token_area, token_scale};
use super::geometry::{MessageRoute, Point, Ring};
use super::lanes::{Lanes, MessageQueues, final_progress};
use super::links::{DrawnLine, ExtraLines};
use super::room::Area;
use crate::engine::node::NodeId;
use crate::session::View;

/// The distances by which a message may slide towards its receiver.
const SLIDES: [f64; 11] = [0.0, -8.0, 8.0, -16.0, 16.0, -24.0, 24.0, -32.0, 32.0, -40.0, 40.0];
/// The wanted distance from the edge of a token to another link.
const CLEARANCE: f64 = 13.0;
/// The cost of sliding one pixel, where a pixel of missing clearance costs 1.
const SLIDE_COST: f64 = 0.1;

/// The messages of a paused run, in the view's order.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct RestingMessages {
    /// The fraction of its route by which each message is drawn ahead of its progress.
    pub slides: Vec<f64>,
    /// The box of each message's token.
    pub tokens: Vec<Area>,
}

impl RestingMessages {
    /// All messages from one sender to one receiver slide together, so that they keep their order.
    #[inline(never)]
    pub fn new(ring: &Ring, view: &View, lanes: &Lanes, lines: &ExtraLines) -> Self {
        let (messages, scale) = (&view.messages, token_scale(ring, view.messages.len()));
        let links = if messages.len() <= MAX_LABELLED_MESSAGES { lines.obstacles(ring, &[]) } else { Vec::new() };
        let progress = MessageQueues::of(messages, ring).progress(messages, view.moment.tick as f64, view.manual);
        let ends = |index: usize| (messages[index].name.from, messages[index].name.to);
        let lane = |index: usize| lanes.get(&messages[index].id).copied().unwrap_or(0);
        let routes: Vec<MessageRoute> =
            (0..messages.len()).map(|index| ring.lane(ends(index).0, ends(index).1, lane(index))).collect();
        let cost = |index: usize, slide: f64| {
            let part = progress[index] + slide;
            if slide != 0.0 && !(0.0..=final_progress(&messages[index])).contains(&part) {
                return f64::INFINITY;
            }
            let token = token_area(routes[index].at(part), scale);
            (token.half_width + CLEARANCE - distance_to_other_links(token.middle, ends(index), &links)).max(0.0)
        };
        let mut resting = Self::default();
        for (index, route) in routes.iter().enumerate() {
            let mut best = (f64::INFINITY, 0.0);
            for pixels in SLIDES.into_iter().filter(|_| !links.is_empty()) {
                let slide = pixels / route.length().max(1.0);
                let together = (0..messages.len()).filter(|at| ends(*at) == ends(index) && progress[*at] >= 0.0);
                let total = together.map(|at| cost(at, slide)).sum::<f64>() + SLIDE_COST * pixels.abs();
                if total < best.0 {
                    best = (total, slide);
                }
            }
            let at = if progress[index] < 0.0 { OFFSCREEN } else { route.at(progress[index] + best.1) };
            resting.slides.push(best.1);
            resting.tokens.push(token_area(at, scale));
        }
        resting
    }
}

/// Returns the distance from a point to the nearest link that does not join these two nodes.
pub(super) fn distance_to_other_links(at: Point, (from, to): (NodeId, NodeId), links: &[DrawnLine]) -> f64 {
    let others = links.iter().filter(|link| link.ends.is_some_and(|ends| ends != (from, to) && ends != (to, from)));
    others.map(|link| link.segment.distance(at)).fold(f64::INFINITY, f64::min)
}
