//! Paints what lies over the ribbons and depends on the cursor as a whole: labels, outcomes and edits. What a hand did
//! is raised, and what the protocol did is flat.

use super::paint::{Depth, Sheet, arrowhead, line};
use crate::area::Area;
use crate::brush::{Brush, Opacity, Paint};
use crate::figure::{Emphasis, Figure, FigureText, circle, cross, sign};
use crate::flow::placed::layout::{CROSS_RADIUS, ItemKind, Layout, Way};
use crate::flow::placed::tags::{SIGN_LENGTH, Tag, TagKind};
use crate::flow::placed::targets::Target;
use crate::flow::shown::arrows::{Arrow, Fate, Ink};
use crate::flow::shown::chart::OutcomeMark;
use crate::flow::shown::marks::Look;
use crate::flow::shown::pins::Pin;
use crate::points::{Point, Segment};
use paxos_i18n::phrases::Form;
use std::ops::Range;

pub(crate) const DIAMOND: &str = "m0-7l7 7-7 7-7-7Z";
/// The height of the entry in a name.
const CHIP_HEIGHT: f64 = 14.0;
const RAISED: Brush = Brush::shape(Paint::Memory, Paint::Edge, 1.0);
/// A command that cannot be dragged.
const FLAT: Brush = Brush::shape(Paint::Panel, Paint::Edge, 1.0);
const GRIP_BARS: Brush = Brush::line(Paint::Edge, 1.25).named("flow-grip");

impl Layout {
    /// Returns a number that changes whenever the cursor changes the overlay.
    pub fn overlay_stage(&self, position: usize) -> usize {
        let steps = self.tags.iter().map(|tag| tag.step).chain(self.chart.outcomes.iter().map(|outcome| outcome.step));
        let steps = steps.chain(self.chart.pins.iter().filter(|pin| pin.is_grip).map(|pin| pin.step));
        steps.filter(|step| *step <= self.step_at(position)).count()
    }

    /// Paints what lies within `window`, as it is after `position` events.
    pub fn overlay(&self, window: &Range<f64>, position: usize) -> Figure {
        let mut overlay = Overlay { layout: self, sheet: Sheet::default(), now: self.step_at(position) };
        self.paint_handles(window, &mut overlay.sheet);
        let shows = |place: f64| (window.start - 400.0..window.end).contains(&place);
        for (index, outcome) in
            self.chart.outcomes.iter().enumerate().filter(|(_, it)| shows(self.scale.steps[it.step]))
        {
            overlay.outcome(outcome, self.tags.iter().find(|tag| tag.kind == TagKind::Outcome(index)));
        }
        self.tags.iter().filter(|tag| shows(self.frame.extent(&tag.area).0)).for_each(|tag| overlay.tag(tag));
        for item in self.items.iter().flatten().filter(|item| shows(self.scale.steps[item.step])) {
            if let ItemKind::Grip(index) = item.kind {
                overlay.grip(&self.chart.pins[index], item.area.middle);
            }
        }
        for (arrow, way) in self.chart.arrows.iter().zip(&self.ways) {
            if arrow.ink != Ink::Hidden && shows(self.frame.split(way.line.end).0) {
                overlay.edit_of(arrow, way);
            }
        }
        self.paint_axis(window, &mut overlay.sheet);
        overlay.notes();
        overlay.sheet.figure()
    }

    /// Marks a tick on a node's line, for a hint.
    pub fn marker(&self, node: paxos_engine::node::NodeId, tick: u64) -> Figure {
        let mut figure = Figure::default();
        let ring = Brush::shape(Paint::Marker, Paint::Ink, 1.25).named("flow-marker");
        self.anchor(&Target::Line(node, tick)).into_iter().for_each(|at| figure.add(ring, circle(at, 9.0)));
        figure
    }

    /// Paints the thing that the user points at or has selected.
    pub fn highlight(&self, target: &Target) -> Figure {
        let mut figure = Figure::default();
        let ring = Brush::line(Paint::Ink, 2.0).named("is-picked");
        match *target {
            Target::Message(id) | Target::Head(id) => {
                let Some(index) = self.chart.arrow_index(id) else { return figure };
                let arrow = &self.chart.arrows[index];
                let way = &self.ways[index];
                let brush = Brush::line(Paint::Value, 3.5).named("is-picked");
                let value = arrow.value.as_ref();
                if arrow.is_dropped() {
                    figure.add(
                        ring,
                        circle(way.stop.unwrap_or(way.line.end), CROSS_RADIUS * self.frame.magnification() + 3.0),
                    );
                } else if self.chart.bundle_of(index).is_some() {
                    // The line belongs to other answers too.
                    let name = self.tags.iter().find(|tag| tag.kind == TagKind::Answer(index)).map(|tag| tag.area);
                    let own = name.unwrap_or_else(|| Area::new(way.line.start, 5.0, 5.0));
                    figure.add(ring, own.padded(2.0).rounded_path(11.0));
                } else if matches!(arrow.fate, Fate::Delivered(_)) {
                    let (head, neck) = arrowhead(way.line, 12.0);
                    figure.add_colored(brush, line(way.line.start, neck), value);
                    figure.add_colored(Brush::shape(Paint::Value, Paint::Value, 1.25), head, value);
                } else {
                    figure.add_colored(brush, line(way.line.start, self.drawn_end(arrow, way)), value);
                }
            }
            Target::Line(..) => {
                let Some(at) = self.anchor(target) else { return figure };
                let (along, across) = self.frame.split(at);
                let reach = self.frame.thickness / 2.0 + 6.0;
                let ends = [-reach, reach].map(|by| self.frame.point(along, across + by));
                figure.add(Brush::line(Paint::Ink, 1.0), line(ends[0], ends[1]));
                figure.add(Brush::shape(Paint::Memory, Paint::Ink, 1.0), circle(at, 4.5));
            }
            Target::Pin(_) | Target::Handle(_) | Target::Outcome(_) => {
                figure.add(ring, self.area_of(target).map_or_default(|area| area.padded(2.0).rounded_path(12.0)));
            }
        }
        figure
    }

    /// Paints where a drag has taken the target, before the run has followed. `place` is along the time.
    pub fn rubber_band(&self, target: &Target, place: f64) -> Figure {
        let Some(way) = target.message().and_then(|id| self.chart.arrow_index(id)).map(|index| self.ways[index].line)
        else {
            let mut figure = Figure::default();
            let ends = [0.0, self.frame.breadth].map(|it| self.frame.point(place, it));
            figure.add(Brush::line(Paint::Ink, 1.5).dashed("4 4"), line(ends[0], ends[1]));
            return figure;
        };
        let end = self.frame.point(place.max(self.frame.split(way.start).0), self.frame.split(way.end).1);
        let mut figure = self.drag_handle(end);
        figure.paths.insert(0, (Brush::line(Paint::Ink, 2.0).dashed("4 4"), line(way.start, end), None));
        figure
    }

    /// Paints the handle with which the user drags an arrowhead.
    pub fn drag_handle(&self, at: Point) -> Figure {
        let mut figure = Figure::default();
        let chevrons = if self.frame.is_vertical { "m-4-3l4-4 4 4m-8 6l4 4 4-4" } else { "m-3-4l-4 4 4 4m6-8l4 4-4 4" };
        figure.add(RAISED.named("flow-handle"), Area::new(at, 15.0, 12.0).rounded_path(12.0));
        figure.add(Brush::line(Paint::Ink, 1.8), sign(at, chevrons));
        figure
    }

    /// Paints a dot for each message that is in flight at a place of the cursor.
    pub fn dots(&self, cursor: f64) -> Figure {
        let mut sheet = Sheet::default();
        for (arrow, way) in self.chart.arrows.iter().zip(&self.ways).filter(|(arrow, _)| arrow.has_ink()) {
            let from = self.frame.split(way.line.start).0;
            let end = self.drawn_end(arrow, way);
            let part = (cursor - from) / (self.frame.split(end).0 - from).max(0.1);
            let at = way.line.start.towards(end, part);
            let is_on_ribbon = |lane: &f64| (lane - self.frame.split(at).1).abs() < self.frame.thickness / 2.0 + 3.0;
            let is_on_name =
                |tag: &Tag| matches!(tag.kind, TagKind::Name(_) | TagKind::Reply(_)) && tag.area.distance(at) < 4.0;
            let is_hidden = || self.frame.lanes.iter().any(is_on_ribbon) || self.tags.iter().any(is_on_name);
            if part > 0.0 && part < 1.0 && !self.chart.is_manual && !is_hidden() {
                let brush = Brush::shape(Paint::Value, Paint::Panel, 1.5);
                sheet.add(Depth::Signs, brush, arrow.value.as_ref(), &circle(at, 4.5));
            }
        }
        sheet.figure()
    }
}

pub(crate) struct Overlay<'a> {
    pub(super) layout: &'a Layout,
    pub sheet: Sheet,
    /// The last step that has happened.
    pub(super) now: usize,
}

impl<'a> Overlay<'a> {
    pub fn at_end(layout: &'a Layout) -> Self {
        Self { layout, sheet: Sheet::default(), now: usize::MAX }
    }

    /// Paints any label but an outcome's.
    pub fn tag(&mut self, tag: &Tag) {
        let chart = &self.layout.chart;
        match tag.kind {
            TagKind::Pin(index) => self.pin(&chart.pins[index], tag),
            TagKind::Flag(index) => self.flag(&chart.arrows[index], tag),
            TagKind::Name(index) => self.name(&chart.arrows[index], tag),
            TagKind::Reply(_) => self.reply(tag),
            TagKind::Step(index) => self.step_name(index, tag),
            TagKind::Answer(index) => self.answer_name(index, tag, false),
            TagKind::Answers(index) => self.answer_name(index, tag, true),
            TagKind::Note(index) => self.note_number(index, tag.area.middle),
            TagKind::Outcome(_) => {}
        }
    }

    /// Paints the drop or the delay of a message, if it has one.
    pub fn edit_of(&mut self, arrow: &Arrow, way: &Way) {
        match way.stop.filter(|_| arrow.is_dropped()) {
            Some(stop) => self.dropped(stop),
            None if arrow.delay_ticks > 0 => {
                let drawn = Segment { start: way.line.start, end: way.stop.unwrap_or(way.line.end) };
                self.handle(drawn.at(1.0 - 22.0 / drawn.length().max(44.0)))
            }
            None => {}
        }
    }

    pub fn outcomes_at(&mut self, step: usize) {
        let layout = self.layout;
        for (index, outcome) in layout.chart.outcomes.iter().enumerate().filter(|(_, it)| it.step == step) {
            self.outcome(outcome, layout.tags.iter().find(|tag| tag.kind == TagKind::Outcome(index)));
        }
    }

    /// Returns a line across the time that leaves out the ribbons which a step has on its way.
    pub(super) fn post(&self, step: usize, place: f64, from: f64, to: f64) -> String {
        let frame = &self.layout.frame;
        let mut start = from.min(to);
        let end = from.max(to);
        let mut data = String::new();
        for lane in (0..frame.lanes.len()).filter(|lane| (from.min(to)..=end).contains(&frame.lanes[*lane])) {
            let half = self.layout.half_thickness_at(lane, step);
            let near = frame.lanes[lane] - half - if lane > 0 { 1.0 } else { 0.0 };
            if near > start {
                data += &line(frame.point(place, start), frame.point(place, near));
            }
            start = frame.lanes[lane] + half + 1.0;
        }
        if end > start {
            data += &line(frame.point(place, start), frame.point(place, end));
        }
        data
    }

    /// Joins a label in the margin to its lane. A long stem is dotted, so that it does not read as a message.
    fn stem(&mut self, tag: &Tag, lane: usize) {
        let frame = &self.layout.frame;
        let from = frame.split(tag.area.middle).1;
        let to = frame.lanes[lane];
        let is_far = frame.lanes.iter().any(|other| (other - from) * (other - to) < 0.0);
        let brush = if is_far {
            Brush::line(Paint::Value, 1.0).dashed("1 4").faint(Opacity::percent(60))
        } else {
            Brush::line(Paint::Value, 1.25)
        };
        if !self.layout.chart.is_crowded() || !is_far {
            self.sheet.add(
                Depth::Ground,
                brush,
                tag.value.as_ref(),
                &self.post(tag.step, self.layout.scale.steps[tag.step], from, to),
            );
        }
    }

    pub(super) fn write(&mut self, tag: &Tag, indent: Option<f64>, paint: Option<Paint>) {
        let texts = tag.block.texts(tag.area, indent, tag.value.as_ref());
        self.sheet.texts.extend(texts.map(|text| FigureText { paint, ..text }));
    }

    fn flag(&mut self, arrow: &Arrow, tag: &Tag) {
        self.stem(tag, arrow.from);
        self.name(arrow, tag);
    }

    /// Paints the solid ground of a request's name, and returns the colour for its words.
    pub(super) fn plate(&mut self, tag: &Tag) -> Paint {
        let shape = tag.area.rounded_path(5.0);
        let is_past = tag.step <= self.now;
        let opacity = if is_past { Opacity::FULL } else { Opacity::percent(12) };
        self.sheet.add(Depth::Beds, Brush::solid(Paint::Panel), None, &shape);
        self.sheet.add(
            Depth::Labels,
            Brush::solid(Paint::Value).faint(opacity).named("flow-name"),
            tag.value.as_ref(),
            &shape,
        );
        if is_past { Paint::OnFill } else { Paint::Value }
    }

    /// The entry of a name follows its words.
    fn name(&mut self, arrow: &Arrow, tag: &Tag) {
        let ink = Some(self.plate(tag));
        let Some(chip) = arrow.shown_chip() else { return self.write(tag, None, ink) };
        let half = Point::new(chip.small_width() / 2.0, CHIP_HEIGHT / 2.0);
        let at = Point::new(tag.area.middle.x + tag.area.half_width - half.x - 1.5, tag.area.middle.y);
        let mut words = tag.clone();
        words.area.middle.x -= half.x;
        self.write(&words, None, ink);
        self.sheet.add_entry(Depth::Signs, chip, Area::new(at, half.x, half.y), false);
    }

    fn reply(&mut self, tag: &Tag) {
        let shape = tag.area.rounded_path(10.0 * self.layout.frame.magnification());
        let opacity = if tag.step <= self.now { Opacity::FULL } else { Opacity::percent(40) };
        self.sheet.add(Depth::Beds, Brush::solid(Paint::Panel), None, &shape);
        self.sheet.add(
            Depth::Labels,
            Brush::line(Paint::Value, 1.0).faint(opacity).named("flow-name"),
            tag.value.as_ref(),
            &shape,
        );
        self.write(tag, None, Some(Paint::Value));
    }

    fn raise(&mut self, area: Area, brush: Brush) {
        let shadow = Area { middle: Point::new(area.middle.x, area.middle.y + 1.5), ..area };
        self.sheet.add(
            Depth::Beds,
            Brush::solid(Paint::Edge).faint(Opacity::percent(35)),
            None,
            &shadow.rounded_path(11.0),
        );
        self.sheet.add(Depth::Labels, brush, None, &area.rounded_path(11.0));
    }

    fn pin(&mut self, pin: &Pin, tag: &Tag) {
        let frame = &self.layout.frame;
        if pin.is_idle {
            self.sheet.add(
                Depth::Labels,
                Brush::shape(Paint::Panel, Paint::Edge, 1.0).dashed("3 3").named("flow-idle"),
                None,
                &tag.area.rounded_path(11.0),
            );
            return self.write(tag, None, Some(Paint::Dim));
        }
        if let Some(lane) = pin.lane {
            self.stem(tag, lane);
        } else if pin.is_rewiring {
            let from = frame.split(tag.area.middle).1;
            let to = if from < frame.lanes[0] || self.layout.chart.has_rounds() {
                frame.lanes[frame.lanes.len() - 1]
            } else {
                frame.lanes[0]
            };
            let paint = if pin.command.facts().is_fault { Paint::Bad } else { Paint::Edge };
            self.sheet.add(
                Depth::Ground,
                Brush::line(paint, 1.5).dashed("3 4"),
                None,
                &self.post(pin.step, self.layout.scale.steps[pin.step], from, to),
            );
        }
        if self.layout.chart.has_grips {
            self.raise(tag.area, RAISED.named("flow-pin"));
        } else {
            self.sheet.add(Depth::Labels, FLAT.named("flow-pin"), None, &tag.area.rounded_path(5.0));
        }
        if frame.is_vertical || !self.layout.chart.has_grips {
            return self.write(tag, None, None);
        }
        let at = Point::new(tag.area.middle.x - tag.area.half_width + 11.5, tag.area.middle.y);
        self.sheet.add(Depth::Signs, GRIP_BARS, None, &sign(at, "m-1-4v8m3.5 0v-8"));
        self.write(tag, Some(SIGN_LENGTH + 5.0), None);
    }

    fn grip(&mut self, pin: &Pin, at: Point) {
        let frame = &self.layout.frame;
        let (along, across) = frame.split(at);
        if !self.layout.chart.has_grips {
            let mut spans = pin.lane.iter().flat_map(|lane| &self.layout.chart.ribbons.lanes[*lane].spans);
            if self.layout.chart.has_rounds() && spans.any(|span| span.step == pin.step && span.look == Look::Down) {
                let bar = frame.area(along - 2.5, 5.0, across, frame.thickness + 6.0).rounded_path(2.5);
                let opacity = Opacity::percent(if pin.step <= self.now { 100 } else { 35 });
                self.sheet.add(Depth::Labels, Brush::solid(Paint::Bad).faint(opacity), None, &bar);
            }
            return;
        }
        self.raise(frame.area(along - 7.0, 14.0, across, frame.thickness + 6.0), RAISED.named("flow-pin"));
        let bars = if frame.is_vertical { "m-4-1.8h8m0 3.6h-8" } else { "m-1.8-4v8m3.6 0v-8" };
        self.sheet.add(Depth::Signs, GRIP_BARS, None, &sign(at, bars));
    }

    fn dropped(&mut self, at: Point) {
        let factor = self.layout.frame.magnification();
        let radius = CROSS_RADIUS * factor;
        self.raise(Area::new(at, radius, radius), Brush::shape(Paint::Memory, Paint::Bad, 1.5).named("flow-drop"));
        self.sheet.add(Depth::Signs, Brush::CROSS.wide(2.0 * factor), None, &cross(at, 3.3 * factor));
    }

    /// Marks an arrow as delayed.
    fn handle(&mut self, at: Point) {
        self.raise(Area::new(at, 8.0, 8.0), RAISED.named("flow-delay"));
        self.sheet.add(Depth::Signs, Brush::line(Paint::Ink, 1.4), None, &sign(at, "m0-4v4l3 2"));
    }

    /// A choice is one mark: a diamond, a band, and a dot on each voter.
    fn outcome(&mut self, outcome: &OutcomeMark, tag: Option<&Tag>) {
        let frame = &self.layout.frame;
        if self.layout.chart.has_rounds() {
            return self.log_outcome(outcome, tag);
        }
        if self.layout.chart.has_columns() {
            return tag.into_iter().for_each(|tag| self.column_outcome(outcome, tag));
        }
        if frame.is_bare() {
            // The bars of two chosen values show the breach already.
            if outcome.value.is_some() {
                self.layout.paint_bar(outcome, outcome.step > self.now, &mut self.sheet);
            }
            return;
        }
        let value = outcome.value.as_ref();
        let is_past = outcome.step <= self.now;
        let paint = if value.is_some() { Paint::Value } else { Paint::Bad };
        let place = self.layout.scale.steps[outcome.step];
        let voters = || outcome.lanes.iter().map(|lane| frame.lanes[*lane]);
        let near = voters().fold(frame.breadth, f64::min);
        let far = voters().fold(0.0, f64::max);
        let mark =
            if is_past { Brush::shape(paint, Paint::Panel, 1.5) } else { Brush::shape(Paint::Panel, paint, 1.5) };
        let thread = |width| if is_past { Brush::line(paint, width) } else { Brush::line(paint, 1.25).dashed("4 4") };
        if is_past && far > near {
            let band = frame.area(place - 8.0, 16.0, (near + far) / 2.0, far - near + frame.thickness + 12.0);
            self.sheet.add(
                Depth::Ground,
                Brush::solid(paint).faint(Opacity::percent(13)),
                value,
                &band.rounded_path(8.0),
            );
        }
        self.sheet.add(Depth::Arrows, thread(2.5), value, &self.post(outcome.step, place, near.min(far), far));
        voters().for_each(|lane| self.sheet.add(Depth::Labels, mark, value, &circle(frame.point(place, lane), 4.5)));
        let Some(tag) = tag else { return };
        let start = frame.extent(&tag.area).0;
        let across = frame.split(tag.area.middle).1;
        let is_tall = !frame.is_vertical && tag.area.half_height > 14.0;
        let at = frame.point(place, if is_tall { across - 8.0 } else { across });
        self.sheet.add(
            Depth::Arrows,
            thread(1.25),
            value,
            &self.post(outcome.step, place, frame.split(at).1, across.clamp(near.min(far), far)),
        );
        // At the very end of the picture, the label has moved back over the diamond's place.
        let at = frame.point(start + SIGN_LENGTH / 2.0, frame.split(at).1);
        self.sheet.add(Depth::Signs, mark.named("flow-outcome"), value, &sign(at, DIAMOND));
        // The cursor passes beneath the words.
        let (length, breadth) = frame.measure(Point::new(2.0 * tag.area.half_width, 2.0 * tag.area.half_height));
        let bed = frame.area(start + SIGN_LENGTH, length - SIGN_LENGTH, across, breadth);
        self.sheet.add(Depth::Beds, Brush::solid(Paint::Panel), None, &bed.rounded_path(0.0));
        let chart = &self.layout.chart;
        let title = chart.words(if is_past { &outcome.title } else { &outcome.future_title }, Form::Usual).whole();
        let texts: Vec<FigureText> = if frame.is_vertical {
            tag.block.texts(frame.area(start + SIGN_LENGTH, tag.block.height, across, 54.0), None, value).collect()
        } else {
            let size = if is_tall { 14.0 } else { frame.font };
            let text = FigureText::new(Point::new(at.x + 13.0, at.y), title.clone(), size, Emphasis::Strong);
            vec![FigureText { bold_from: Some(title.len()), ..text.naming(value.cloned()).left_aligned() }]
        };
        self.sheet.texts.extend(texts.into_iter().map(|text| text.painted(paint)));
        if is_tall && is_past {
            let below = Point::new(at.x + 13.0, at.y + 17.0);
            self.sheet
                .texts
                .push(FigureText::new(below, chart.said(&outcome.detail), 12.0, Emphasis::Dim).left_aligned());
        }
    }
}
