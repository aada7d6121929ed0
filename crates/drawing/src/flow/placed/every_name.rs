//! Gives every arrow of a large picture its name.

use super::block::Block;
use super::frame::Frame;
use super::layout::Layout;
use super::tags::{Tag, TagKind};
use crate::area::Area;
use crate::flow::shown::arrows::{Arrow, Fate};
use crate::flow::shown::chart::Chart;
use crate::points::Point;
use paxos_i18n::phrases::Form;

/// The places between two lanes at which a name is tried.
const SHARES: [f64; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.24, 0.76, 0.17, 0.83];
/// In each later pass, a name may move aside for those after it.
const PASSES: usize = 3;

/// Returns the words of a name, and the size of the whole name.
fn name_of(chart: &Chart, arrow: &Arrow, frame: &Frame) -> (Block, Point) {
    let label = arrow.label_beside_chip();
    let line = chart.words(&label, Form::Usual).bold().line(frame.font - 0.5);
    // Without margins, a name may reach a little onto the ribbons.
    let room = frame.gap() + if frame.is_bare() { 16.0 } else { -10.0 };
    let block = if !frame.is_vertical || line.width <= room { line } else { frame.block(chart, &label, room) };
    let chip = arrow.shown_chip().map_or(0.0, |chip| chip.small_width());
    let size = match frame.is_vertical {
        true => Point::new(block.width + chip + 10.0, block.height + 10.0),
        false => Point::new(block.width + chip + 17.0, 25.0),
    };
    (block, size)
}

impl Layout {
    /// A drop's cross takes the place of the name, so that it appears under the finger.
    pub(super) fn place_every_name(&mut self, earlier: Option<&Self>) {
        let bars = self.chart.outcomes.iter().filter(|_| self.frame.is_bare()).map(|outcome| self.bar(outcome));
        let bars: Vec<Area> = bars.flat_map(|bar| [bar.area, bar.title]).collect();
        let known = |arrow: &Arrow| {
            earlier.and_then(|it| it.ways[it.chart.arrows.iter().position(|it| it.name == arrow.name)?].name)
        };
        let known = Vec::from_iter(self.chart.arrows.iter().map(known));
        for index in (0..PASSES).flat_map(|_| 0..known.len()) {
            let arrow = &self.chart.arrows[index];
            let others = self.ways.iter().enumerate().filter(|(other, _)| *other != index);
            let names = others.filter_map(|(other, way)| Some(self.name_area(other, way.name?)));
            let taken = Vec::from_iter(names.chain(bars.iter().copied()));
            let gaps = arrow.from.abs_diff(arrow.to);
            let shares =
                SHARES.into_iter().flat_map(|share| (0..gaps).map(move |gap| (gap as f64 + share) / gaps as f64));
            let Some(share) = known[index].or_else(|| shares.min_by_key(|it| self.cost(index, *it, &taken))) else {
                continue;
            };
            let way = &mut self.ways[index];
            way.name = Some(share);
            if arrow.is_dropped() {
                way.stop = Some(way.line.at(share));
            }
        }
    }

    /// Returns the names of the arrows that are not lost, except those that would touch another label.
    pub(super) fn every_name(&self) -> Vec<Tag> {
        let mut tags: Vec<Tag> = Vec::new();
        for (index, (arrow, way)) in self.chart.arrows.iter().zip(&self.ways).enumerate() {
            let is_named = arrow.has_ink() && !matches!(arrow.fate, Fate::Lost { .. });
            let Some(area) = way.name.filter(|_| is_named).map(|share| self.name_area(index, share)) else { continue };
            let block = name_of(&self.chart, arrow, &self.frame).0;
            let items = self.items.iter().flatten().filter(|_| !self.frame.is_bare()).map(|item| item.area);
            if !block.is_empty() && !items.chain(tags.iter().map(|tag| tag.area)).any(|other| other.meets(&area)) {
                let kind = if arrow.is_reply { TagKind::Reply(index) } else { TagKind::Name(index) };
                tags.push(Tag::new(kind, arrow.sent, area, block, arrow.value.clone()));
            }
        }
        tags
    }

    pub(crate) fn name_area(&self, index: usize, share: f64) -> Area {
        let size = name_of(&self.chart, &self.chart.arrows[index], &self.frame).1;
        Area::new(self.ways[index].line.at(share), size.x / 2.0, size.y / 2.0)
    }

    fn cost(&self, index: usize, share: f64, taken: &[Area]) -> usize {
        let area = self.name_area(index, share);
        let clear = area.padded(3.0);
        let others = self.ways.iter().enumerate().filter(|(other, _)| *other != index);
        let crossing = others.filter(|(_, way)| clear.is_crossed_by(way.line)).count();
        let is_on_ribbon = (0..self.frame.lanes.len()).any(|lane| self.lane_area(lane).meets(&area));
        let meeting = |area: &Area| taken.iter().filter(|other| other.meets(area)).count();
        30 * meeting(&area) + 10 * meeting(&clear) + 2 * usize::from(is_on_ribbon) + crossing
    }

    fn lane_area(&self, lane: usize) -> Area {
        self.frame.area(0.0, self.length, self.frame.lanes[lane], 2.0 * self.half_thickness(lane))
    }
}
