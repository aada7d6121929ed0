//! Paints a chain in full colour, with its numbers. The page greys the rest of the picture beneath it.

use super::arrows::{Arrow, Weight};
use super::layout::{CROSS_RADIUS, Item, ItemKind, Layout};
use super::overlay::Overlay;
use super::paint::{Depth, Painter, Sheet};
use super::tags::TagKind;
use crate::drawing::brush::{Brush, Paint};
use crate::drawing::points::Point;
use crate::drawing::stage::figure::{Emphasis, Figure, StageText, circle};
use paxos_session::why::{Chain, Fact, Link};

const NUMBER_RADIUS: f64 = 10.0;

impl Layout {
    /// Returns the layers of a chain, from back to front. The link with the index `pointed` gets a ring.
    pub fn chain(&self, chain: &Chain, pointed: Option<usize>) -> [Figure; 3] {
        let mut painter = Painter::whole(self);
        let mut overlay = Overlay::at_end(self);
        let arrows = chain.links.iter().flat_map(|link| &link.messages).filter_map(|id| self.chart.arrow_index(*id));
        for index in arrows {
            let arrow = Arrow { weight: Weight::Request, ..self.chart.arrows[index].clone() };
            painter.arrow(&arrow, &self.ways[index], false);
            overlay.edit_of(&arrow, &self.ways[index]);
            self.tags.iter().filter(|tag| tag.kind == TagKind::Reply(index)).for_each(|tag| overlay.tag(tag));
        }
        let steps = chain.links.iter().map(|link| &link.step).chain([&chain.outcome]);
        for step in steps.filter(|step| !step.fact.is_state() && !matches!(step.fact, Fact::Mishap { .. })) {
            let Some(place) = self.chart.step_of(step.event) else { continue };
            if let Some(lane) = self.chart.find_lane(step.node) {
                painter.change(lane, place);
            }
            let is_label = |kind| matches!(kind, TagKind::Pin(_) | TagKind::Flag(_));
            self.tags.iter().filter(|tag| tag.step == place && is_label(tag.kind)).for_each(|tag| overlay.tag(tag));
            if matches!(step.fact, Fact::Chosen { .. } | Fact::Committed { .. } | Fact::Breaks { .. }) {
                overlay.outcomes_at(place);
            }
        }
        [painter.sheet.figure(), overlay.sheet.figure(), self.numbers(chain, pointed)]
    }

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
            let place = free().find(|at| !self.covers_words(*at)).or(free().next()).or(wanted.first().copied());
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
        if let Fact::Mishap { id, .. } = link.step.fact
            && let Some(way) = self.chart.arrow_index(id).map(|index| self.ways[index])
        {
            let (along, across) = frame.split(way.stop.unwrap_or(way.line.at(0.3)));
            let aside = if way.stop.is_some() { CROSS_RADIUS + NUMBER_RADIUS + 3.0 } else { 0.0 };
            return [aside, -aside - 1.0, aside + apart].map(|by| frame.point(along + by, across)).into();
        }
        let Some((step, lane)) = self.chart.step_of(link.step.event).zip(self.chart.find_lane(link.step.node)) else {
            return Vec::new();
        };
        let has_sign = |item: &Item| item.step == step && matches!(item.kind, ItemKind::Voter(_) | ItemKind::Grip(_));
        let room = if self.items[lane].iter().any(has_sign) { 10.0 } else { 3.0 };
        let along = (self.scale.steps[step] - NUMBER_RADIUS - room).max(frame.gutter + NUMBER_RADIUS);
        let outside = self.half_thickness(lane) + NUMBER_RADIUS + 2.0;
        let offsets = [0.0, -outside, outside, -outside - apart, outside + apart];
        offsets.map(|by| frame.point(along, frame.lanes[lane] + by)).into()
    }

    fn numbers(&self, chain: &Chain, pointed: Option<usize>) -> Figure {
        let mut sheet = Sheet::default();
        for (index, place) in self.number_places(chain).into_iter().enumerate() {
            let Some(at) = place else { continue };
            if pointed == Some(index) {
                sheet.add(Depth::Labels, Brush::solid(Paint::Marker), None, &circle(at, NUMBER_RADIUS + 6.0));
            }
            let disc = Brush::shape(Paint::Ink, Paint::Panel, 1.5).named("flow-number");
            sheet.add(Depth::Signs, disc, None, &circle(at, NUMBER_RADIUS));
            sheet
                .texts
                .push(StageText::new(at, (index + 1).to_string(), 12.0, Emphasis::Strong).painted(Paint::OnFill));
        }
        sheet.figure()
    }
}
