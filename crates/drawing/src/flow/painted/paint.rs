//! Paints the ribbons and the arrows. The page paints them twice, and shows the pale copy beyond the cursor.

use crate::area::Area;
use crate::brush::{Brush, Opacity, Paint};
use crate::draw::path;
use crate::entry::DrawnEntry;
use crate::figure::{Emphasis, Figure, FigureText, circle, cross, sign};
use crate::flow::placed::layout::{Item, ItemKind, Layout, Way};
use crate::flow::shown::arrows::{Arrow, Fate, Ink, Weight};
use crate::flow::shown::marks::Look;
use crate::flow::shown::ribbons::{InsetKind, Span, Wait};
use crate::hues::DrawnValue;
use crate::points::{Point, Segment};
use paxos_engine::node::NodeId;
use paxos_session::history::value_colors::Hue;
use std::collections::BTreeMap;
use std::ops::Range;

pub(crate) const CROWN: &str = "m-5.5 4.5l-1.5-7 4 3 3-5 3 5 4-3-1.5 7Z";
/// Closer hairlines on one link would run together, so some are left out.
const MIN_HAIRLINE_GAP: f64 = 7.0;

/// Which side of the cursor a copy of the picture is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tense {
    Past,
    Future,
}

/// The layers of a figure, from back to front.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Depth {
    Ground,
    Arrows,
    Heads,
    Beds,
    Ribbons,
    Traces,
    Labels,
    Signs,
}

/// Collects a figure. Paths that look alike become one, which keeps the page's elements few.
#[derive(Default)]
pub(crate) struct Sheet {
    paths: Vec<JoinedPath>,
    pub texts: Vec<FigureText>,
}

struct JoinedPath {
    depth: Depth,
    brush: Brush,
    value: Option<DrawnValue>,
    data: String,
}

impl Sheet {
    pub fn add(&mut self, depth: Depth, brush: Brush, value: Option<&DrawnValue>, data: &str) {
        let value = value.filter(|value| value.hue.is_some() && [brush.fill, brush.line].contains(&Paint::Value));
        let hue = |value: Option<&DrawnValue>| value.and_then(|value| value.hue);
        let looks_alike =
            |it: &JoinedPath| it.depth == depth && it.brush == brush && hue(it.value.as_ref()) == hue(value);
        match self.paths.iter_mut().find(|it| looks_alike(it)) {
            Some(joined) => joined.data.push_str(data),
            None => self.paths.push(JoinedPath { depth, brush, value: value.cloned(), data: data.to_owned() }),
        }
    }

    /// An entry beyond the cursor is pale.
    pub(crate) fn add_entry(&mut self, depth: Depth, entry: &DrawnEntry, area: Area, is_ahead: bool) {
        let mut figure = Figure::default();
        entry.draw(&mut figure, area);
        for (brush, data, value) in figure.paths {
            let brush = if is_ahead { brush.faint(Opacity::percent(42)) } else { brush };
            self.add(depth, brush, value.as_ref(), &data);
        }
        self.texts.extend(figure.texts.into_iter().map(|text| if is_ahead { text.painted(Paint::Dim) } else { text }));
    }

    pub fn figure(mut self) -> Figure {
        self.paths.sort_by_key(|path| path.depth);
        let paths = self.paths.into_iter().map(|path| (path.brush, path.data, path.value)).collect();
        Figure { paths, texts: self.texts }
    }
}

pub(crate) fn client_paint(client: NodeId) -> Paint {
    Paint::Owner(Hue::of_client(client))
}

pub(crate) fn line(from: Point, to: Point) -> String {
    path(&[from, to], false)
}

/// Returns the arrowhead at the end of a line, and the point at which the shaft meets it.
pub(crate) fn arrowhead(way: Segment, length: f64) -> (String, Point) {
    let length = length.min(0.7 * way.length());
    let unit = way.direction();
    let at = |back: f64, aside: f64| {
        Point::new(way.end.x - unit.x * back - unit.y * aside, way.end.y - unit.y * back + unit.x * aside)
    };
    (path(&[at(1.0, 0.0), at(length, 0.38 * length), at(length, -0.38 * length)], true), at(length, 0.0))
}

impl Layout {
    /// Paints what lies within `window` along the time. The messages in `marked` get a yellow stroke.
    pub fn sheet(&self, window: &Range<f64>, tense: Tense, marked: &[u32]) -> Figure {
        let is_ahead = tense == Tense::Future;
        let mut painter = Painter { window: window.clone(), is_ahead, ..Painter::whole(self) };
        self.paint_bands(window, &mut painter.sheet);
        let mut last_hairlines = BTreeMap::new();
        let is_drawn = |arrow: &Arrow| arrow.ink != Ink::Hidden || marked.contains(&arrow.id);
        for (arrow, way) in self.chart.arrows.iter().zip(&self.ways).filter(|(arrow, _)| is_drawn(arrow)) {
            if arrow.ink == Ink::Hairline && !arrow.is_open && !marked.contains(&arrow.id) {
                let start = self.frame.split(way.line.start).0;
                let last = last_hairlines.entry((arrow.from, arrow.to)).or_insert(f64::NEG_INFINITY);
                if start < *last + MIN_HAIRLINE_GAP {
                    continue;
                }
                *last = start;
            }
            let end =
                if matches!(arrow.fate, Fate::Held { .. }) { self.end() } else { self.frame.split(way.line.end).0 };
            if painter.shows(self.frame.split(way.line.start).0, end) {
                painter.arrow(arrow, way, marked.contains(&arrow.id));
            }
        }
        self.chart.partitions.iter().for_each(|it| self.paint_partition(it, window, is_ahead, &mut painter.sheet));
        self.paint_partition_notes(window, is_ahead, &mut painter.sheet);
        (0..self.chart.lanes.len()).for_each(|lane| painter.lane(lane));
        painter.sheet.figure()
    }

    /// Paints the cursor's tier in `tense`, the tiers before it as the past, and those after it as the future.
    pub fn sheet_around(&self, tier: usize, window: &Range<f64>, tense: Tense, marked: &[u32]) -> Figure {
        if !self.frame.wraps() {
            return self.sheet(window, tense, marked);
        }
        let [start, end] = [tier, tier + 1].map(|tier| self.frame.length * tier as f64);
        let mut figure = self.sheet(&(start..end), tense, marked);
        figure.append(self.sheet(&(0.0..start), Tense::Past, marked));
        figure.append(self.sheet(&(end..self.length), Tense::Future, marked));
        figure
    }

    /// Repeats, beside the heads, the words of each ribbon that have scrolled out of sight.
    pub fn scrolled_words(&self, offset: f64, cursor: f64) -> Figure {
        let frame = &self.frame;
        let start = frame.measure(frame.gutter_size()).0;
        let edge = offset + start;
        let mut painter = Painter { is_ahead: cursor < edge, ..Painter::whole(self) };
        for (lane, ribbon) in self.chart.ribbons.lanes.iter().enumerate() {
            let next = ribbon.spans.partition_point(|span| self.scale.steps[span.step] < edge);
            let Some(span) = ribbon.spans[..next].last().filter(|span| !span.look.is_thin()) else { continue };
            let is_words = |item: &&Item| item.step == span.step && item.kind == ItemKind::Words(span.look);
            let hidden = self.items[lane].iter().find(is_words).filter(|item| frame.extent(&item.area).0 < edge);
            let Some(item) = hidden else { continue };
            let (from, to) = frame.extent(&item.area);
            // Half of an entry would read as something else.
            let words_end = edge + to - from + 5.0;
            let covered = self.items[lane].iter().map(|item| frame.extent(&item.area)).rfind(|it| it.0 < words_end);
            let length = covered.map_or(words_end, |(_, end)| words_end.max(end + 1.0)) - edge;
            let bed = frame.area(edge, length, frame.lanes[lane], frame.thickness - 1.0);
            let is_free = !self.tags.iter().any(|tag| tag.area.meets(&bed));
            if is_free && ribbon.spans.get(next).is_none_or(|next| edge + length < self.scale.steps[next.step]) {
                // An outline must stay whole.
                let is_outline = matches!(span.look, Look::Waiting | Look::Expired);
                let area =
                    frame.area(start, length, frame.lanes[lane], frame.thickness - if is_outline { 4.0 } else { 1.0 });
                painter.sheet.add(Depth::Beds, Brush::solid(Paint::Panel), None, &area.rounded_path(4.0));
                if !is_outline {
                    painter.span(lane, span, area);
                }
                let area = frame.area(start, words_end - edge, frame.lanes[lane], frame.thickness - 1.0);
                painter.item(&Item { area, ..item.clone() }, span.look);
            }
        }
        painter.sheet.figure()
    }
}

pub(crate) struct Painter<'a> {
    pub layout: &'a Layout,
    pub sheet: Sheet,
    pub window: Range<f64>,
    pub is_ahead: bool,
    /// Whether requests get the thicker lines of a chain.
    pub is_bold: bool,
}

impl<'a> Painter<'a> {
    /// Returns a painter of the past, without a window.
    pub fn whole(layout: &'a Layout) -> Self {
        Self { layout, sheet: Sheet::default(), window: 0.0..layout.length, is_ahead: false, is_bold: false }
    }

    fn shows(&self, from: f64, to: f64) -> bool {
        from <= self.window.end && to >= self.window.start
    }

    fn faded(&self, brush: Brush) -> Brush {
        let percent = if brush.opacity == Opacity::FULL { 42 } else { 30 };
        if self.is_ahead { brush.faint(Opacity::percent(percent)) } else { brush }
    }

    pub fn arrow(&mut self, arrow: &Arrow, way: &Way, is_marked: bool) {
        let layout = self.layout;
        let value = arrow.value.as_ref();
        if is_marked {
            let marker = Brush::line(Paint::Marker, 11.0).named("flow-marker");
            self.sheet.add(Depth::Ground, marker, None, &line(way.line.start, way.line.end));
        }
        let is_story = layout.chart.has_rounds();
        let shaft = self.faded(match (arrow.ink, arrow.weight) {
            (Ink::Full, _) if self.is_bold => Brush::line(Paint::Value, 3.0),
            (Ink::Full, _) if is_story => Brush::line(Paint::Value, if arrow.is_reply { 1.1 } else { 1.7 }),
            (Ink::Full, Weight::Request) => Brush::line(Paint::Value, 2.0),
            (Ink::Full, Weight::Reply) => Brush::line(Paint::Value, 1.25),
            (Ink::Full | Ink::Faint, _) => Brush::line(Paint::Value, 1.0).faint(Opacity::percent(50)),
            (Ink::Hairline | Ink::Hidden, _) => {
                let hairline = Brush::line(Paint::Edge, 0.75).faint(Opacity::percent(35));
                return self.sheet.add(
                    Depth::Ground,
                    hairline,
                    None,
                    &line(way.line.start, layout.drawn_end(arrow, way)),
                );
            }
        });
        let shaft = shaft.wide(shaft.width * layout.frame.magnification());
        let shaft = if arrow.is_refusal { Brush { line: Paint::Bad, ..shaft } } else { shaft };
        let mut end = layout.drawn_end(arrow, way);
        match (arrow.fate, way.stop) {
            (Fate::Delivered(_), _) => {
                let length = if shaft.width >= 2.0 { 10.0 } else { 8.5 };
                let (head, neck) = arrowhead(way.line, length * layout.frame.magnification());
                let fill = if arrow.is_reply { Paint::Panel } else { Paint::Value };
                self.sheet.add(
                    if layout.chart.has_columns() { Depth::Labels } else { Depth::Heads },
                    Brush { fill, width: shaft.width.min(1.25), ..shaft },
                    value,
                    &head,
                );
                end = neck;
            }
            (Fate::Held { .. }, Some(stop)) => {
                let parked = layout.frame.point(layout.end(), layout.frame.split(stop).1);
                self.sheet.add(Depth::Arrows, shaft.wide(1.25).dashed("5 5"), value, &line(stop, parked));
            }
            (Fate::Lost { .. }, Some(stop)) if arrow.is_dropped() => {
                self.sheet.add(Depth::Arrows, shaft.wide(1.25).dashed("1 5"), value, &line(stop, way.line.end));
            }
            (Fate::Lost { .. }, Some(stop)) => {
                let brush = self.faded(Brush::CROSS.wide(1.8).named("flow-loss"));
                self.sheet.add(Depth::Signs, brush, None, &cross(stop, 3.5));
            }
            _ => self.sheet.add(Depth::Heads, Brush { fill: Paint::Value, ..shaft }, value, &circle(end, 2.0)),
        }
        // On a phone, the ribbons leave too little between them to show where an arrow goes.
        let is_column = layout.chart.has_columns();
        let is_on_top = (is_story || is_column) && layout.frame.is_vertical || is_column && !arrow.is_reply;
        self.sheet.add(if is_on_top { Depth::Traces } else { Depth::Arrows }, shaft, value, &line(way.line.start, end));
        if !layout.chart.is_crowded() && !is_on_top && !is_column {
            self.traces(arrow, Segment { start: way.line.start, end });
        }
    }

    /// An arrow fades across other ribbons, and passes beneath their words.
    fn traces(&mut self, arrow: &Arrow, drawn: Segment) {
        let layout = self.layout;
        let frame = &self.layout.frame;
        let from = frame.split(drawn.start).1;
        let to = frame.split(drawn.end).1;
        for lane in arrow.from.min(arrow.to) + 1..arrow.from.max(arrow.to) {
            let parts = [0, usize::MAX].map(|other| (layout.edge(lane, other) - from) / (to - from));
            let trace = Segment { start: drawn.at(parts[0]), end: drawn.at(parts[1]) };
            let items = &layout.items[lane];
            let middle = frame.split(trace.at(0.5)).0;
            let near = items.partition_point(|item| frame.extent(&item.area).1 < middle - 60.0);
            let is_covered = items[near..].iter().take(6).any(|item| item.area.is_crossed_by(trace));
            if parts.iter().all(|part| (0.0..=1.0).contains(part)) && !is_covered {
                let brush = Brush::line(Paint::Value, 1.0).faint(Opacity::percent(if self.is_ahead { 20 } else { 32 }));
                self.sheet.add(Depth::Traces, brush, arrow.value.as_ref(), &line(trace.start, trace.end));
            }
        }
    }

    fn lane(&mut self, lane: usize) {
        let Layout { chart, frame, scale, .. } = self.layout;
        let ribbon = &chart.ribbons.lanes[lane];
        let middle = frame.lanes[lane];
        let low = self.window.start.max(frame.gutter);
        let high = self.window.end.min(self.layout.end());
        let piece = |piece: Range<f64>| line(frame.point(piece.start, middle), frame.point(piece.end, middle));
        let stretch = |from: f64, to: f64| String::from_iter(frame.pieces(from.max(low)..to.min(high)).map(piece));
        if frame.is_large && !chart.lanes[lane].is_client() {
            let ground = frame.area(low, (high - low - 2.0).max(0.0), middle, frame.thickness - 1.0).rounded_path(4.0);
            self.sheet.add(Depth::Ground, self.faded(Brush::solid(Paint::Disk)), None, &ground);
        } else {
            self.sheet.add(Depth::Ground, Brush::line(Paint::DiskEdge, 1.5), None, &stretch(low, high));
        }
        for Wait { steps, request, .. } in &ribbon.waits {
            if self.shows(scale.steps[steps.start], scale.steps[steps.end]) {
                let data = stretch(scale.steps[steps.start], scale.steps[steps.end]);
                self.sheet.add(Depth::Arrows, self.faded(Brush::line(Paint::Value, 4.0)), Some(request), &data);
            }
        }
        (0..ribbon.spans.len()).for_each(|index| self.span_until(lane, index, f64::INFINITY));
        self.items(lane, |_| true);
    }

    /// Paints what a step changes on a lane, with the part of the ribbon that it begins.
    pub fn change(&mut self, lane: usize, step: usize) {
        let spans = &self.layout.chart.ribbons.lanes[lane].spans;
        if let Some(index) = spans.iter().position(|span| span.step == step) {
            self.span_until(lane, index, self.lit_end(lane, step));
        }
        self.items(lane, |item| item.step == step);
    }

    /// Among columns, a chain lights only the words of a span, because later steps lie on the rest of it.
    fn lit_end(&self, lane: usize, step: usize) -> f64 {
        let Layout { chart, frame, items, .. } = self.layout;
        if !chart.has_columns() {
            return f64::INFINITY;
        }
        let words = items[lane].iter().find(|item| item.step == step && matches!(item.kind, ItemKind::Words(_)));
        words.map_or(0.0, |item| frame.extent(&item.area).1 + 2.0)
    }

    /// Paints the part of a ribbon in which a step lies.
    pub fn current_span(&mut self, lane: usize, step: usize) {
        let spans = &self.layout.chart.ribbons.lanes[lane].spans;
        if let Some(span) = spans.iter().rfind(|span| span.step <= step) {
            self.change(lane, span.step);
        }
    }

    fn span_until(&mut self, lane: usize, index: usize, end: f64) {
        let Layout { chart, frame, .. } = self.layout;
        let spans = &chart.ribbons.lanes[lane].spans;
        let Range { start: from, end: to } = self.layout.span_places(lane, index);
        if spans[index].look == Look::Blank || !self.shows(from, to) || to.min(end) <= from {
            return;
        }
        let from = from.max(self.window.start.max(frame.gutter) - 8.0);
        let to = to.min(self.window.end.min(self.layout.end()) + 8.0).min(end);
        frame.pieces(from..to).for_each(|piece| self.span_piece(lane, &spans[index], piece));
    }

    fn span_piece(&mut self, lane: usize, span: &Span, Range { start: from, end: to }: Range<f64>) {
        let frame = &self.layout.frame;
        let middle = frame.lanes[lane];
        if span.look.is_thin() {
            let brush = match span.look {
                Look::Watching => Brush::line(Paint::Value, 2.5).dashed("0.5 5").named("flow-watch"),
                Look::Disconnected => Brush::line(Paint::Bad, 1.5).dashed("4 4"),
                _ => Brush::line(Paint::Value, 1.5).faint(Opacity::percent(55)).named("flow-session"),
            };
            let data = line(frame.point(from, middle), frame.point(to, middle));
            return self.sheet.add(Depth::Ribbons, self.faded(brush), span.tint.as_ref(), &data);
        }
        let bed = frame.area(from, to - from, middle, frame.thickness + 2.0);
        self.sheet.add(Depth::Beds, Brush::solid(Paint::Panel), None, &bed.rounded_path(0.0));
        self.span(lane, span, frame.area(from + 0.5, (to - from - 2.5).max(0.5), middle, frame.thickness - 1.0));
    }

    fn items(&mut self, lane: usize, is_wanted: impl Fn(&Item) -> bool) {
        let layout = self.layout;
        let spans = &layout.chart.ribbons.lanes[lane].spans;
        for item in layout.items[lane].iter().filter(|item| is_wanted(item)) {
            let (from, to) = layout.frame.extent(&item.area);
            if self.shows(from, to) {
                let earlier = &spans[..spans.partition_point(|span| span.step <= item.step)];
                self.item(item, earlier.last().map_or(Look::Blank, |span| span.look));
            }
        }
    }

    fn span(&mut self, lane: usize, span: &Span, area: Area) {
        let shape = area.rounded_path(4.0);
        let tint = span.tint.as_ref();
        let hollow = |line, percent| Brush::line(line, 1.0).faint(Opacity::percent(percent));
        let brushes = match (span.look, self.is_ahead) {
            (Look::Down | Look::Paused, _) => {
                if span.look == Look::Down {
                    self.sheet.add(
                        Depth::Ribbons,
                        Brush::line(Paint::Edge, 2.0).faint(Opacity::percent(20)),
                        None,
                        &area.hatching(),
                    );
                }
                [Some(Brush::line(Paint::Edge, 1.0).dashed("4 4")), None]
            }
            (Look::Expired, _) => {
                let outline = self.faded(Brush::line(client_paint(self.layout.chart.lanes[lane]), 1.5));
                [Some(outline.dashed("4 4").named("flow-expired")), None]
            }
            (Look::Waiting, _) => [Some(self.faded(Brush::line(Paint::Value, 1.25)).named("flow-call")), None],
            (Look::Call | Look::Failed, false) => {
                [Some(Brush::solid(Paint::Value).faint(Opacity::percent(13)).named("flow-call")), None]
            }
            (Look::Deciding, false) => {
                [Some(Brush::shape(Paint::Marker, Paint::Ink, 1.3).named("flow-deciding")), None]
            }
            (Look::Counting, false) => [Some(Brush::shape(Paint::Disk, Paint::Ink, 1.3)), None],
            (Look::Syncing, false) => [Some(Brush::solid(Paint::Dim)), None],
            (Look::Leader, false) => [Some(Brush::solid(Paint::Ink).named("flow-leader")), None],
            (Look::Leader, true) => {
                [Some(Brush::solid(Paint::Ink).faint(Opacity::percent(10))), Some(hollow(Paint::Ink, 50))]
            }
            (Look::Candidate, false) => [Some(Brush::shape(Paint::Memory, Paint::Ink, 1.3)), None],
            (Look::Candidate | Look::Deciding | Look::Counting | Look::Syncing, true) => {
                [Some(hollow(Paint::Ink, 50)), None]
            }
            (Look::Knows | Look::Holding, false) => [Some(Brush::solid(Paint::Value)), None],
            (Look::Knows | Look::Holding, true) => {
                [Some(Brush::solid(Paint::Value).faint(Opacity::percent(8))), Some(hollow(Paint::Value, 40))]
            }
            (_, false) if tint.is_some() => [Some(Brush::solid(Paint::Value).faint(Opacity::percent(17))), None],
            (_, true) if tint.is_some() => [Some(hollow(Paint::Value, 40)), None],
            (_, false) => [Some(Brush::solid(Paint::Disk)), None],
            (_, true) => [Some(hollow(Paint::DiskEdge, 80)), None],
        };
        brushes.into_iter().flatten().for_each(|brush| self.sheet.add(Depth::Ribbons, brush, tint, &shape));
    }

    /// Arrows shine through the ribbons that they pass, but not through their words.
    fn cover_traces(&mut self, item: &Item, ground: Look) {
        let paint = match ground {
            _ if self.is_ahead => return,
            Look::Leader => Paint::Ink,
            Look::Plain => Paint::Disk,
            Look::Candidate => Paint::Memory,
            _ => return,
        };
        let is_passed = |(_, line): (usize, Segment)| item.area.is_crossed_by(line);
        if self.layout.drawn_lines().any(is_passed) {
            self.sheet.add(Depth::Labels, Brush::solid(paint), None, &item.area.padded(-1.5).rounded_path(0.0));
        }
    }

    /// `ground` is the look of the ribbon below the item.
    fn item(&mut self, item: &Item, ground: Look) {
        if let Some(entry) = &item.entry {
            self.sheet.add(Depth::Labels, Brush::solid(Paint::Panel), None, &item.area.rounded_path(4.5));
            return self.sheet.add_entry(Depth::Signs, entry, item.area, self.is_ahead);
        }
        let value = item.value.as_ref();
        let is_level = !self.layout.frame.is_vertical;
        let is_on_fill = matches!(ground, Look::Leader | Look::Knows | Look::Holding | Look::Syncing) && !self.is_ahead;
        if matches!(item.kind, ItemKind::Words(_) | ItemKind::Detail(_)) && self.layout.chart.has_rounds() {
            self.cover_traces(item, ground);
        }
        let (indent, paint) = match item.kind {
            ItemKind::Voter(_) | ItemKind::Grip(_) | ItemKind::Cell => return,
            ItemKind::Detail(look) => {
                let paint = match look {
                    _ if is_on_fill => Paint::OnFill,
                    Look::Failed => Paint::Bad,
                    Look::Deciding => Paint::Ink,
                    Look::Call | Look::Waiting => Paint::Value,
                    _ => Paint::Dim,
                };
                (is_level.then_some(5.0), Some(if self.is_ahead { Paint::Dim } else { paint }))
            }
            ItemKind::Words(look) => {
                let paint = match look {
                    _ if is_on_fill => Some(Paint::OnFill),
                    Look::Down | Look::Disconnected => Some(Paint::Bad),
                    Look::Call | Look::Waiting | Look::Failed | Look::Watching if !self.is_ahead => Some(Paint::Value),
                    _ => None,
                };
                let is_crowned = look == Look::Leader && is_level;
                if is_crowned {
                    let at = Point::new(item.area.middle.x - item.area.half_width + 11.0, item.area.middle.y);
                    self.sheet.add(Depth::Signs, Brush::solid(paint.unwrap_or(Paint::Dim)), None, &sign(at, CROWN));
                }
                (is_level.then_some(if is_crowned { 23.0 } else { 5.0 }), paint)
            }
            ItemKind::Inset(kind) => {
                let paint = if kind == InsetKind::Alarm { Paint::Bad } else { Paint::Dim };
                let shape = item.area.rounded_path(4.0);
                self.sheet.add(Depth::Labels, Brush::solid(Paint::Panel), None, &shape);
                self.sheet.add(Depth::Signs, self.faded(Brush::line(paint, 1.25)), value, &shape);
                (None, Some(if self.is_ahead { Paint::Dim } else { paint }))
            }
        };
        let emphasis = if self.is_ahead { Emphasis::Dim } else { Emphasis::Plain };
        self.sheet.texts.extend(item.block.texts(item.area, indent, value).map(|text| FigureText {
            paint,
            emphasis,
            has_halo: matches!(item.kind, ItemKind::Words(look) if look.is_thin()),
            ..text
        }));
    }
}

impl Layout {
    pub(crate) fn paint_axis(&self, window: &Range<f64>, sheet: &mut Sheet) {
        let frame = &self.frame;
        let Some(middle) = frame.axis else { return };
        let numbers = if self.chart.has_rounds() {
            self.marked_ticks()
        } else {
            self.scale.numbers(window.start, window.end.min(self.end()))
        };
        for (tick, place) in numbers.into_iter().filter(|(_, place)| window.contains(place)) {
            let at = frame.point(place + if frame.is_vertical { 8.0 } else { 4.0 }, middle);
            let time = self.chart.saved.map_or_else(|| tick.to_string(), |saved| saved.time(tick));
            sheet.texts.push(FigureText::new(at, time, 11.0, Emphasis::Dim).left_aligned());
            let data = line(frame.point(place, middle - 4.0), frame.point(place, middle + 8.0));
            sheet.add(Depth::Ground, Brush::line(Paint::Edge, 1.0).faint(Opacity::percent(60)), None, &data);
        }
    }
}
