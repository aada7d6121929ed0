//! Paints a chain in full colour, with its numbers. If the user has asked why, the page fades the picture beneath it.

use super::overlay::Overlay;
use super::paint::{Depth, Painter, Sheet, Tense, line};
use crate::area::Area;
use crate::brush::{Brush, Paint};
use crate::figure::{Emphasis, Figure, FigureText, circle};
use crate::flow::placed::frame::Row;
use crate::flow::placed::layout::Layout;
use crate::flow::placed::numbers::NUMBER_RADIUS;
use crate::flow::placed::tags::{Tag, TagKind};
use crate::flow::shown::arrows::{Arrow, Ink};
use crate::flow::shown::label::{Fill, Label, Piece};
use crate::hues::DrawnValue;
use crate::points::Point;
use paxos_engine::sim::LossCause;
use paxos_i18n::phrases::Phrase;
use paxos_session::edits::Ghost;
use paxos_session::why::{Chain, Fact, Mishap};

fn is_about_cut(fact: &Fact) -> bool {
    matches!(fact, Fact::Cut { .. } | Fact::Mishap { mishap: Mishap::Lost(LossCause::LinkCut), .. })
}

impl Layout {
    /// Returns the layers of a chain, from back to front. The link with the index `pointed` gets a ring.
    pub fn chain(&self, chain: &Chain, pointed: Option<usize>) -> [Figure; 3] {
        let mut painter = Painter { is_bold: true, ..Painter::whole(self) };
        let mut overlay = Overlay::at_end(self);
        let arrows = chain.links.iter().flat_map(|link| &link.messages).filter_map(|id| self.chart.arrow_index(*id));
        for index in arrows {
            let arrow = Arrow { ink: Ink::Full, ..self.chart.arrows[index].clone() };
            painter.arrow(&arrow, &self.ways[index], false);
            // The line of an answer passes beneath the names of the others that share it.
            let sharing = self.chart.bundle_of(index).map_or(&[][..], |bundle| &bundle.answers);
            let shares = |tag: &Tag| sharing.iter().any(|(other, _)| tag.kind.arrow() == Some(*other));
            self.tags.iter().filter(|tag| self.names(tag, &arrow) || shares(tag)).for_each(|tag| overlay.tag(tag));
        }
        // An edit never fades.
        for (arrow, way) in self.chart.arrows.iter().zip(&self.ways).filter(|(arrow, _)| arrow.ink != Ink::Hidden) {
            overlay.edit_of(arrow, way);
        }
        let steps = chain.links.iter().map(|link| &link.step).chain([&chain.outcome]);
        let cuts = chain.links.iter().filter(|link| is_about_cut(&link.step.fact));
        let cut_steps: Vec<usize> = cuts.filter_map(|link| self.chart.step_of(link.step.event)).collect();
        for partition in self.chart.partitions.iter().filter(|it| cut_steps.iter().any(|step| it.steps.contains(step)))
        {
            self.paint_partition(partition, &(0.0..self.length), false, &mut painter.sheet);
        }
        for step in steps.filter(|step| !step.fact.is_state() && !matches!(step.fact, Fact::Mishap { .. })) {
            let Some(place) = self.chart.step_of(step.event) else { continue };
            if let Some(lane) = self.chart.find_lane(step.node) {
                painter.change(lane, place);
            }
            let is_label = |kind| matches!(kind, TagKind::Pin(_) | TagKind::Flag(_) | TagKind::Step(_));
            self.tags.iter().filter(|tag| tag.step == place && is_label(tag.kind)).for_each(|tag| overlay.tag(tag));
            if matches!(
                step.fact,
                Fact::Chosen { .. }
                    | Fact::Committed { .. }
                    | Fact::Breaks { .. }
                    | Fact::TakesEffect(_)
                    | Fact::Follows { .. }
                    | Fact::Elected { .. }
            ) && !self.frame.is_bare()
            {
                overlay.outcomes_at(place);
            }
        }
        for step in chain.links.iter().map(|link| &link.step).filter(|step| step.fact == Fact::MissesExpiry) {
            if let Some((place, lane)) = self.chart.step_of(step.event).zip(self.chart.find_lane(step.node)) {
                painter.current_span(lane, place);
            }
        }
        // Bars and upright labels lie across the ribbons, so those of the chain would cover them.
        if self.frame.is_bare() || self.frame.is_vertical && (self.chart.own_lines.is_some() || self.chart.has_rounds())
        {
            let outcomes = self.chart.outcomes.chunk_by(|one, other| one.step == other.step);
            outcomes.for_each(|same| overlay.outcomes_at(same[0].step));
        }
        self.paint_znodes(&mut painter.sheet);
        self.paint_standstill(&chain.outcome, &mut overlay.sheet);
        [painter.sheet.figure(), overlay.sheet.figure(), number_discs(&self.number_places(chain), pointed)]
    }

    /// Whether a label names this arrow, or the fan that it belongs to.
    fn names(&self, tag: &Tag, arrow: &Arrow) -> bool {
        let named = tag.kind.arrow().map(|index| &self.chart.arrows[index]);
        let is_on_arrow = !matches!(tag.kind, TagKind::Flag(_));
        named.is_some_and(|named| {
            is_on_arrow && named.id == arrow.id || named.shares_name_with(arrow) && named.sent == arrow.sent
        })
    }

    /// Paints the outcome that an edit has undone, or that one would cause: hollow, dashed, and at its own tick.
    pub fn ghost(&self, ghost: &Ghost, tense: Tense) -> Figure {
        // Upright columns have no margin for it.
        if ghost.tick < self.chart.ticks[0] || self.chart.has_columns() && self.frame.is_vertical {
            return Figure::default();
        }
        let frame = &self.frame;
        let value = ghost.value.as_ref().map(|value| DrawnValue::new(value, &self.chart.colors));
        let place = self.place_of(ghost.tick).min(self.end());
        let lanes: Vec<f64> = ghost.nodes.iter().map(|node| frame.lanes[self.chart.lane_of(*node)]).collect();
        let block = frame.block(&self.chart, &self.ghost_label(ghost, value.as_ref(), tense), 54.0);
        let label = self.ghost_area(place, frame.length_of(&block) + 12.0).filter(|_| !block.is_empty());
        // Nothing would explain a line without a label.
        if label.is_none() && !frame.is_bare() {
            return Figure::default();
        }
        let ends = || lanes.iter().copied().chain(label.map(|area| frame.split(area.middle).1));
        let [from, to] =
            [ends().fold(frame.breadth, f64::min), ends().fold(0.0, f64::max)].map(|at| frame.point(place, at));
        let outline = Brush::shape(Paint::Panel, Paint::Value, 1.25);
        let mut sheet = Sheet::default();
        sheet.add(Depth::Ground, Brush::line(Paint::Value, 1.25).dashed("4 4"), value.as_ref(), &line(from, to));
        for lane in &lanes {
            sheet.add(Depth::Labels, outline, value.as_ref(), &circle(frame.point(place, *lane), 4.5));
        }
        if let Some(area) = label {
            sheet.add(
                Depth::Labels,
                outline.dashed("4 3").named("flow-ghost"),
                value.as_ref(),
                &area.rounded_path(5.0),
            );
            sheet.texts.extend(block.texts(area, None, value.as_ref()).map(|text| text.painted(Paint::Value)));
        }
        sheet.figure()
    }

    fn ghost_label(&self, ghost: &Ghost, value: Option<&DrawnValue>, tense: Tense) -> Label {
        let [chosen, committed, won] = match tense {
            Tense::Past => [Phrase::WasChosen, Phrase::WasCommitted, Phrase::HadWon],
            Tense::Future => [Phrase::WouldBeChosen, Phrase::WouldBeCommitted, Phrase::WouldWin],
        };
        Label::of(match value.cloned() {
            Some(value) if self.chart.protocol.keeps_log() => committed.with("value", value),
            Some(value) => chosen.with("value", value),
            None => won.with("nodes", Piece::Nodes(ghost.nodes.clone())),
        })
    }

    /// Returns a box in the outermost row that is free. It begins at the place, or else ends there.
    fn ghost_area(&self, place: f64, length: f64) -> Option<Area> {
        let frame = &self.frame;
        // Among columns, the new outcome stands to the right.
        let lead = if self.chart.has_columns() && !frame.is_vertical { length - 8.0 } else { 8.0 };
        let tier = frame.tier_start(place);
        let start = |lead: f64| (place - lead).min(tier + self.length / frame.tiers as f64 - length - 2.0).max(tier);
        let mut areas = [lead, length - lead].into_iter().flat_map(|lead| {
            let breadth = |row: &Row| if frame.is_vertical { row.size - 4.0 } else { 22.0 };
            let rows = frame.rows.near.iter().rev().chain(&frame.rows.far);
            rows.map(move |row| frame.area(start(lead), length, row.middle, breadth(row)))
        });
        let taken = || self.tags.iter().map(|tag| tag.area).chain(self.log.handles.iter().map(|handle| handle.area));
        areas.find(|area| !taken().any(|other| other.meets(area)))
    }
}

/// Paints a chain's numbers at their places. The one with the index `pointed` gets a ring.
pub(crate) fn number_discs(places: &[Option<Point>], pointed: Option<usize>) -> Figure {
    let mut sheet = Sheet::default();
    for (index, place) in places.iter().enumerate() {
        let Some(at) = *place else { continue };
        if pointed == Some(index) {
            sheet.add(Depth::Labels, Brush::solid(Paint::Marker), None, &circle(at, NUMBER_RADIUS + 6.0));
        }
        let disc = Brush::shape(Paint::Ink, Paint::Panel, 1.5).named("flow-number");
        sheet.add(Depth::Signs, disc, None, &circle(at, NUMBER_RADIUS));
        sheet.texts.push(FigureText::new(at, (index + 1).to_string(), 12.0, Emphasis::Strong).painted(Paint::OnFill));
    }
    sheet.figure()
}
