//! The `stage` format, which exports one moment of a run as a slide.

use super::log::LogTableLayout;
use super::pen::Pen;
use super::runs::{draw_runs, lay_out};
use super::slide::{HEIGHT, Heading, WIDTH, finish_slide, run_at_end, stage_room};
use super::stage::StagePicture;
use crate::{ExportError, ExportOptions, ExportScope, Format};
use paxos_session::{Session, View};

pub const FORMAT: Format = Format {
    word: "stage",
    ending: "svg",
    media: "image/svg+xml",
    summary: "an SVG image of the cluster at one moment",
    shows: ExportScope::Moment,
    write,
};

fn write(session: &Session, options: &ExportOptions) -> Result<String, ExportError> {
    let run = run_at_end(session, options);
    let (view, mut pen) = (run.view(), Pen::new(session, options));
    let heading = Heading::new(&pen, session, &view, format!("t = {}", view.moment.tick), WIDTH);
    heading.draw_title(&mut pen);
    heading.draw_moment(&mut pen);
    heading.draw_caption(&mut pen);
    draw_runs(&mut pen, &run, stage_room(Heading::height(heading.caption.len())), true);
    Ok(finish_slide(&mut pen, (WIDTH, HEIGHT), &heading))
}

/// Lays out the stage below `top`, and the log table below the stage if the log has entries.
pub fn slide_layout(view: &View, top: f64) -> (StagePicture, Option<LogTableLayout>) {
    lay_out(view, &[], stage_room(top), true)
}
