//! The `diagram` format, which exports part of the space-time diagram as a slide.

use super::pen::{Pen, TextStyle, zoom_transform};
use super::runs::{Rect, runs};
use super::slide::{HEIGHT, Heading, MARGIN, WIDTH, finish_slide, view_at_end};
use super::spacetime::write_item;
use crate::{ExportError, ExportOptions, ExportScope, Format};
use paxos_engine::sim::Moment;
use paxos_presentation::drawing::diagram::event_gap;
use paxos_presentation::drawing::diagram::labels::LABEL_SIZE;
use paxos_presentation::drawing::diagram::layout::{
    BOTTOM, ColoredItem, DiagramItem, DiagramOptions, Shape, TOP, colored_layout, height, line_y,
};
use paxos_presentation::drawing::diagram::time::TimeScale;
use paxos_presentation::drawing::draw::{text_width, translate};
use paxos_presentation::drawing::stage::geometry::Point;
use paxos_presentation::i18n::comparison::run_names;
use paxos_session::{Session, View};
use std::ops::Range;

pub const FORMAT: Format = Format {
    word: "diagram",
    ending: "svg",
    media: "image/svg+xml",
    summary: "an SVG image of the space-time diagram",
    shows: ExportScope::Stretch,
    write,
};

/// The maximum number of events in a diagram.
pub const MAX_EVENTS: usize = 1000;

/// The width of the column of node names.
const NAMES_WIDTH: f64 = 40.0;
/// The space after the last event, for its label.
const TRAILING_SPACE: f64 = 110.0;
/// The height of a run's name above its diagram.
const NAME_HEIGHT: f64 = 34.0;
/// The minimum distance between lifelines.
const MIN_ROW_HEIGHT: f64 = 24.0;
/// The zoom factors to try, relative to the page.
const ZOOMS: [f64; 7] = [1.6, 1.5, 1.4, 1.3, 1.2, 1.1, 1.0];
/// The tick width, in pixels, that leaves enough space for labels. The zoom is reduced until ticks are this wide.
const PREFERRED_TICK_WIDTH: f64 = 3.2;
/// The minimum tick width, in pixels. To keep ticks this wide, the picture may grow wider than a slide.
const MIN_TICK_WIDTH: f64 = 2.2;
/// The maximum width of the picture.
const MAX_WIDTH: f64 = 8.0 * WIDTH;
/// A picture that is too wide by less than this factor is scaled down to fit a slide.
const MAX_OVERFLOW: f64 = 1.12;

/// Returns the indices of the events to export.
///
/// # Errors
/// Fails if the number of events exceeds the limit `most`.
pub fn stretch(session: &Session, options: &ExportOptions, most: usize) -> Result<Range<usize>, ExportError> {
    let moments = session.history().moments();
    let until = |moment: Moment| moments.partition_point(|other| *other <= moment);
    let end = until(options.to);
    let stretch = until(options.from).min(end)..end;
    match stretch.len() {
        count if count > most => Err(ExportError::TooLong { count, most, things: "events" }),
        _ => Ok(stretch),
    }
}

fn write(session: &Session, options: &ExportOptions) -> Result<String, ExportError> {
    let stretches = runs(session).map(|run| stretch(run, options, MAX_EVENTS)).collect::<Result<Vec<_>, _>>()?;
    let (end, mut pen) = (view_at_end(session, options), Pen::new(session, options));
    let now = end.moment.tick;
    let heading = Heading::new(&pen, session, &end, format!("t = {}–{now}", options.from.tick), WIDTH);
    let mut top = Heading::height(heading.caption.len()) + 12.0;
    let names = run_names(pen.lang, &session.scenario().settings);
    let share = (HEIGHT - top - MARGIN * 0.7) / stretches.len() as f64;
    let room = (WIDTH - 2.0 * MARGIN, if names.is_some() { share - NAME_HEIGHT } else { share });
    let planned = runs(session).zip(stretches).map(|(run, stretch)| {
        let view = run.view_at(stretch.end);
        (fit_to_slide(&pen, run, (&view, stretch, now), room), view)
    });
    let planned: Vec<_> = planned.collect();
    let width = planned.iter().map(|((sizing, _, reach), _)| reach * sizing.zoom).fold(room.0, f64::max);
    let heading = Heading { width: width + 2.0 * MARGIN, ..heading };
    heading.draw_title(&mut pen);
    heading.draw_moment(&mut pen);
    heading.draw_caption(&mut pen);
    let palette = pen.palette;
    for (index, ((sizing, items, _), view)) in planned.iter().enumerate() {
        if let Some(names) = &names {
            top += NAME_HEIGHT;
            let style = TextStyle::plain(17.0, palette.ink).anchored("start").bold();
            pen.text(Point::new(MARGIN, top - 8.0), &names[index], style);
        }
        let high = (sizing.height(&pen, view, now) * sizing.zoom).max(room.1);
        Rect::new(MARGIN * 0.5, top, width + MARGIN, high).draw(&mut pen, 10.0, palette.panel, palette.line);
        pen.svg.open("g", &[("transform", &zoom_transform(Point::new(MARGIN, top), sizing.zoom))]);
        draw(&mut pen, view, items, sizing, now);
        pen.svg.close("g");
        top += high;
    }
    Ok(finish_slide(&mut pen, (heading.width, top + MARGIN * 0.7), &heading))
}

/// Fits the diagram to the given size. Returns its scale, its items and its right edge.
fn fit_to_slide(
    pen: &Pen,
    session: &Session,
    (view, stretch, now): (&View, Range<usize>, u64),
    (width, height): (f64, f64),
) -> (DiagramSizing, Vec<ColoredItem>, f64) {
    let planned = |behind: f64| {
        let sizing = DiagramSizing::new(session, view, (stretch.clone(), now), (width, height, behind));
        let items = colored_layout(session.history(), &sizing.scale, &sizing.options(pen, view, now));
        // Include the labels in the width, because the last one may extend beyond all lines.
        let reach = items
            .iter()
            .map(|(item, _)| right_edge(item))
            .fold(sizing.scale.tick(now as f64) + TRAILING_SPACE, f64::max)
            + NAMES_WIDTH;
        (sizing, items, reach)
    };
    let (mut sizing, items, reach) = match planned(TRAILING_SPACE) {
        (sizing, _, reach) if reach * sizing.zoom > width => planned(TRAILING_SPACE + reach - width / sizing.zoom),
        planned => planned,
    };
    // Zoom out to remove a slight overflow. It can remain because the second layout may show different labels.
    if reach * sizing.zoom < width * MAX_OVERFLOW {
        sizing.zoom = sizing.zoom.min(width / reach);
    }
    (sizing, items, reach)
}

fn draw(pen: &mut Pen, view: &View, items: &[ColoredItem], sizing: &DiagramSizing, now: u64) {
    pen.svg.open("g", &[("transform", &translate(Point::new(NAMES_WIDTH, 0.0)))]);
    for item in items {
        write_item(&mut pen.svg, item, pen.dark);
    }
    pen.svg.close("g");
    let options = sizing.options(pen, view, now);
    for node in &view.nodes {
        let style = TextStyle::plain(13.0, pen.palette.ink).anchored("start").bold();
        pen.text(Point::new(2.0, line_y(&options, node.id) + 4.5), &node.id.to_string(), style);
    }
}

/// The time scale, zoom and row height of a diagram.
struct DiagramSizing {
    scale: TimeScale,
    zoom: f64,
    row: f64,
}

impl DiagramSizing {
    /// Picks the largest zoom that fits. `behind` is the space to leave after the last event, in pixels. If ticks would
    /// be too narrow, the diagram exceeds `width`.
    fn new(
        session: &Session,
        view: &View,
        (stretch, now): (Range<usize>, u64),
        (width, height, behind): (f64, f64, f64),
    ) -> Self {
        let moments = session.history().moments();
        let rows = view.nodes.len().saturating_sub(1).max(1) as f64;
        let row = |zoom: f64| (height / zoom - TOP - BOTTOM) / rows;
        let scale = |per_tick: f64| TimeScale::new(moments, stretch.clone(), per_tick, event_gap(view)).cut_out();
        // The x coordinates are linear in `per_tick`, so two samples are enough to solve for it.
        let last = |per_tick: f64| scale(per_tick).tick(now as f64);
        let (none, one) = (last(0.0), last(1.0));
        let tick = |width: f64| (width - NAMES_WIDTH - behind - none) / (one - none).max(1.0);
        let good = |zoom: &f64| tick(width / zoom) >= PREFERRED_TICK_WIDTH && row(*zoom) >= 2.0 * MIN_ROW_HEIGHT;
        let zoom = ZOOMS.into_iter().find(good).unwrap_or(1.0);
        let per_tick = tick(width / zoom).max(MIN_TICK_WIDTH.min(tick(MAX_WIDTH))).clamp(0.05, 40.0);
        Self { scale: scale(per_tick), zoom, row: row(zoom).max(MIN_ROW_HEIGHT) }
    }

    fn options(&self, pen: &Pen, view: &View, now: u64) -> DiagramOptions {
        let now = self.scale.tick(now as f64);
        DiagramOptions {
            lang: pen.lang,
            nodes: view.nodes.len(),
            node_count: view.node_count,
            row: self.row,
            until: self.scale.stretch().end,
            now,
            window: (0.0, now + TRAILING_SPACE * 0.8),
            most: usize::MAX,
            manual: view.manual,
        }
    }

    fn height(&self, pen: &Pen, view: &View, now: u64) -> f64 {
        height(&self.options(pen, view, now))
    }
}

/// Returns the right edge of a text, including its plate and a margin. Returns 0 for a path.
pub fn right_edge(item: &DiagramItem) -> f64 {
    match &item.shape {
        Shape::Text(at, text) => at.x + text_width(text, LABEL_SIZE) + 8.0,
        Shape::Path(_) => 0.0,
    }
}
