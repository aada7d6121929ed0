//! The flow up to a run's cursor, for the site's plain pages: alone in both themes, or on a link's preview.

use super::pen::{Pen, TextStyle, zoom_transform};
use super::poster::paint_rules;
use super::runs::Rect;
use super::spacetime::draw_flow;
use super::svg::Svg;
use super::view::board;
use crate::ExportOptions;
use paxos_drawing::flow::{Chart, Extent, Frame, Layout, Wanted};
use paxos_drawing::palette::LIGHT;
use paxos_drawing::stage::geometry::Point;
use paxos_drawing::wrapping::wrapped;
use paxos_i18n::Lang;
use paxos_i18n::shell::ShellLabels;
use paxos_session::Session;

/// The size that link previews expect.
const PREVIEW: Point = Point { x: 1_200.0, y: 630.0 };
const MARGIN: f64 = 48.0;
const TITLE_SIZE: f64 = 40.0;
const SUBTITLE_SIZE: f64 = 30.0;
const BOLD_WIDENING: f64 = 1.1;
const ACCENT: &str = "#3b5bdb";

pub struct Picture {
    pub svg: String,
    pub size: Point,
}

fn pen(run: &Session, lang: Lang) -> Pen {
    Pen::new(run, &ExportOptions { chinese: lang.is_chinese(), ..ExportOptions::up_to_here(run) })
}

fn chart(run: &Session, lang: Lang) -> Chart {
    let view = run.view();
    Chart::new(run.history(), &view, &Wanted::new(Extent::so_far(0..view.position, view.moment.tick), lang), None)
}

/// Draws the flow as the page would in this room. The picture is larger if the run needs more.
pub fn flow(run: &Session, lang: Lang, room: Point, title: &str) -> Picture {
    let mut pen = pen(run, lang);
    let chart = chart(run, lang);
    let frame = Frame::new(room.x, room.y, &chart);
    let layout = Layout::new(chart, frame).without_controls();
    draw_flow(&mut pen, &layout, &run.history().without_hidden(run.view()), "", None);
    let size = layout.size();
    let mut svg = Svg::begin(size.x, size.y, title);
    svg.element("style", &[], Some(&paint_rules(&pen.svg)));
    svg.put(&pen.svg.take());
    Picture { svg: svg.end(), size }
}

/// Draws the preview of a link: a title, a line below it, and the flow. A puzzle shows its whole run.
pub fn preview(run: &Session, lang: Lang, title: &str, subtitle: &str) -> String {
    let whole = run.scenario().is_puzzle().then(|| Chart::of_whole(run, lang)).flatten();
    let run = if whole.is_some() { &board(run) } else { run };
    let mut pen = pen(run, lang);
    let chart = whole.unwrap_or_else(|| chart(run, lang));
    let room = draw_head(&mut pen, title, subtitle);
    let frame = Frame::level(room.width, room.height, &chart);
    let layout = Layout::new(chart, frame).without_controls();
    draw_flow(&mut pen, &layout, &run.history().without_hidden(run.view()), &centered(layout.size(), room), None);
    let mut svg = pen.svg.document(PREVIEW.x, PREVIEW.y, title);
    svg.put(&pen.svg.take());
    svg.end()
}

/// Draws a preview's ground and words. Returns the room for its picture.
fn draw_head(pen: &mut Pen, title: &str, subtitle: &str) -> Rect {
    Rect::new(0.0, 0.0, PREVIEW.x, PREVIEW.y).draw(pen, 0.0, LIGHT.bg, "");
    let style = |size, color| TextStyle::plain(size, color).anchored("start").bold();
    let mut baseline = 16.0;
    for line in wrapped(title, TITLE_SIZE, (PREVIEW.x - 2.0 * MARGIN) / BOLD_WIDENING, 2) {
        baseline += 1.22 * TITLE_SIZE;
        pen.text(Point::new(MARGIN, baseline), &line, style(TITLE_SIZE, LIGHT.ink));
    }
    baseline += 1.55 * SUBTITLE_SIZE;
    pen.text(Point::new(MARGIN, baseline), subtitle, style(SUBTITLE_SIZE, ACCENT));
    let name = ShellLabels::of(pen.lang).name;
    pen.text(Point::new(PREVIEW.x - MARGIN, baseline), name, style(22.0, LIGHT.dim).anchored("end"));
    let top = baseline + 22.0;
    Rect::new(0.0, top, PREVIEW.x, PREVIEW.y - top).draw(pen, 0.0, LIGHT.panel, LIGHT.line);
    Rect::new(MARGIN / 2.0, top + 4.0, PREVIEW.x - MARGIN, PREVIEW.y - top - 8.0)
}

/// Returns the transform that fits a picture of this size into the middle of the room.
fn centered(size: Point, room: Rect) -> String {
    let zoom = (room.width / size.x).min(room.height / size.y);
    let spare = Point::new(room.width - zoom * size.x, room.height - zoom * size.y);
    let corner = Point::new(room.corner.x + spare.x / 2.0, room.corner.y + spare.y / 2.0);
    zoom_transform(corner, zoom)
}
