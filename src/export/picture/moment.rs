//! The `stage` format, which exports one moment of a run as a slide.

use super::log::LogTableLayout;
use super::pen::Pen;
use super::slide::{HEIGHT, Heading, MARGIN, WIDTH, finish_slide, view_at_end};
use super::stage::StagePicture;
use crate::drawing::stage::geometry::Point;
use crate::drawing::stage::lanes::{Lanes, updated_lanes};
use crate::engine::sim::Site;
use crate::export::{ExportError, ExportOptions, ExportScope, Format};
use crate::session::{Session, View};

#[doc(hidden)]
pub use crate::compat::export_picture_moment::*;

pub const FORMAT: Format = Format {
    word: "stage",
    ending: "svg",
    media: "image/svg+xml",
    summary: "an SVG image of the cluster at one moment",
    shows: ExportScope::Moment,
    write,
};

fn write(session: &Session, options: &ExportOptions) -> Result<String, ExportError> {
    let view = view_at_end(session, options);
    let mut pen = Pen::new(session, options);
    let heading = Heading::new(&pen, session, &view, format!("t = {}", view.moment.tick), WIDTH);
    heading.draw_title(&mut pen);
    heading.draw_moment(&mut pen);
    heading.draw_caption(&mut pen);
    let (stage, table) = site_slide_layout(&view, session.history().sites(), Heading::height(heading.caption.len()));
    if let Some(table) = table {
        for cell in table.cells() {
            table.cell(&mut pen, &view, cell);
        }
    }
    let lanes = updated_lanes(&Lanes::new(), &view, &stage.ring);
    stage.draw(&mut pen, &view, session.history(), &lanes);
    Ok(finish_slide(&mut pen, (WIDTH, HEIGHT), &heading))
}

/// Lays out the stage below `top`, and the log table below the stage if the log has entries.
pub fn slide_layout(view: &View, top: f64) -> (StagePicture, Option<LogTableLayout>) {
    site_slide_layout(view, &[], top)
}

pub(super) fn site_slide_layout(view: &View, sites: &[Site], top: f64) -> (StagePicture, Option<LogTableLayout>) {
    let width = WIDTH - 2.0 * MARGIN;
    let log = view.log.as_ref().filter(|log| !log.slots.is_empty());
    let table = log.map(|log| LogTableLayout::at_the_bottom(view, log, MARGIN, width, HEIGHT - MARGIN * 0.7));
    let bottom = table.as_ref().map_or(HEIGHT - MARGIN * 0.5, |table| table.top() - 8.0);
    let top = top + 8.0;
    (StagePicture::with_sites(view, sites, Point::new(MARGIN * 0.5, top), WIDTH - MARGIN, bottom - top), table)
}
