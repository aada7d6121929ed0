//! Places the numbers of a chain's steps.

use super::layout::{CROSS_RADIUS, Item, ItemKind, Layout};
use crate::points::Point;
use paxos_engine::sim::Command;
use paxos_session::why::{Chain, Fact, Link};

pub(crate) const NUMBER_RADIUS: f64 = 10.0;

/// Iterates over places near a point, the nearest first.
fn around(middle: Point) -> impl Iterator<Item = Point> {
    let directions =
        [(0.0, -1.0), (-1.0, 0.0), (1.0, 0.0), (0.0, 1.0), (-0.7, -0.7), (0.7, -0.7), (-0.7, 0.7), (0.7, 0.7)];
    let ring = move |far: f64| directions.map(|(x, y)| Point::new(middle.x + far * x, middle.y + far * y));
    [10.0, 20.0, 30.0, 42.0].into_iter().flat_map(ring)
}

impl Layout {
    /// Returns the place of each link's number, unless the picture lacks its event.
    pub fn number_places(&self, chain: &Chain) -> Vec<Option<Point>> {
        let mut places: Vec<Option<Point>> = Vec::new();
        for link in &chain.links {
            let is_apart = |at: &Point| places.iter().flatten().all(|other| other.distance(*at) > 2.2 * NUMBER_RADIUS);
            let is_inside =
                |at: &Point| (NUMBER_RADIUS..self.frame.breadth - NUMBER_RADIUS).contains(&self.frame.split(*at).1);
            let is_free = |at: &Point| is_apart(at) && is_inside(at);
            let wanted = self.places_for(link);
            let free = || wanted.iter().copied().filter(is_free);
            let nearby = wanted.first().into_iter().flat_map(|best| around(*best)).filter(is_free);
            let is_clear = |at: &Point| !self.covers_words(*at) && self.frame.split(*at).0 >= self.frame.gutter;
            let place = free().chain(nearby).find(is_clear).or(free().next()).or(wanted.first().copied());
            places.push(place);
        }
        places
    }

    fn covers_words(&self, number: Point) -> bool {
        let items = self.items.iter().flatten().map(|item| item.area);
        items.chain(self.tags.iter().map(|tag| tag.area)).any(|area| area.distance(number) < NUMBER_RADIUS - 1.0)
    }

    /// Returns the places at which a link's number could stand, the best first.
    fn places_for(&self, link: &Link) -> Vec<Point> {
        let frame = &self.frame;
        let apart = 2.4 * NUMBER_RADIUS;
        if matches!(link.step.fact, Fact::Mishap { .. } | Fact::Unheard { .. })
            && let Some(way) =
                link.messages.first().and_then(|id| self.chart.arrow_index(*id)).map(|index| self.ways[index])
        {
            let (along, across) = frame.split(way.stop.unwrap_or(way.line.at(0.3)));
            let aside =
                if way.stop.is_some() { CROSS_RADIUS * frame.magnification() + NUMBER_RADIUS + 3.0 } else { 0.0 };
            return [aside, -aside - 1.0, aside + apart].map(|by| frame.point(along + by, across)).into();
        }
        let node = match link.step.fact {
            Fact::Cut { command: Command::Isolate(node), .. } => node,
            _ => link.step.node,
        };
        let lane = self.chart.find_lane(node).or(self.chart.find_lane(link.step.node));
        let Some((step, lane)) = self.chart.step_of(link.step.event).zip(lane) else {
            return Vec::new();
        };
        let has_sign = |item: &Item| item.step == step && matches!(item.kind, ItemKind::Voter(_) | ItemKind::Grip(_));
        let room = if self.items[lane].iter().any(has_sign) { 10.0 } else { 3.0 };
        let along = (self.scale.steps[step] - NUMBER_RADIUS - room).max(frame.gutter + NUMBER_RADIUS);
        let outside = self.half_thickness(lane) + NUMBER_RADIUS + 2.0;
        let offsets = [0.0, -outside, outside, -outside - apart, outside + apart];
        offsets.map(|by| frame.point(along, frame.lanes[lane] + by)).into()
    }
}
