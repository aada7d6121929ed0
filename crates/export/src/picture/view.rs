//! Draws what a figure shows at its cursor: the stage, the flow, the log or the trees. Posters, printouts and the
//! stills for readers without JavaScript all come from here.

use super::chain::Explanation;
use super::column::draw_panel;
use super::log::LogTableLayout;
use super::pen::{Pen, zoom_transform};
use super::runs::{Rect, draw_runs, panes, runs};
use super::spacetime::draw_flow;
use super::tree::draw_trees;
use paxos_drawing::flow::{Chart, Extent, Frame, Layout, Wanted};
use paxos_drawing::options::{FrameView, opens_chain};
use paxos_engine::sim::Moment;
use paxos_i18n::Lang;
use paxos_session::views::figure::Subject;
use paxos_session::why::Chain;
use paxos_session::{Session, part};

/// The magnifications at which a flow may fit its rectangle. At the last one, it loses its beginning instead.
const ZOOMS: [f64; 6] = [1.3, 1.15, 1.0, 0.85, 0.72, 0.6];
/// More events fit no rectangle.
const MAX_EVENTS: usize = 600;

/// Returns the view that a value of `show` gives in this run.
pub(super) fn view_of(run: &Session, show: &str) -> FrameView {
    if run.scenario().is_puzzle() {
        return FrameView::Diagram;
    }
    FrameView::opening(FrameView::from_word(show), run.scenario())
}

/// Returns the chain with which `show=chain` or the `show` line opens a figure whose story has been played.
pub(super) fn opening_chain(run: &Session, [show, moment, end]: [&str; 3], lang: Lang) -> Option<Explanation> {
    let question = run.story().last().filter(|text| text.is_open).map(|text| text.moment);
    let subject = Subject::last_outcome(run.history(), [run.figure_moment(moment), run.figure_moment(end), question]);
    Explanation::new(run, run.shown_subject().or(opens_chain(show).then_some(subject))?, lang)
}

pub(super) fn draw_view(pen: &mut Pen, run: &Session, view: FrameView, rect: Rect) {
    match view {
        FrameView::Stage | FrameView::Why => draw_runs(pen, run, rect, false),
        FrameView::Diagram if run.scenario().is_puzzle() => {
            let board = board(run);
            draw_flow_so_far(pen, &board, board.view().position, rect, None);
        }
        FrameView::Diagram => draw_flow_so_far(pen, run, run.view().position, rect, None),
        FrameView::Panels => _ = draw_panel(pen, run, rect),
        FrameView::Log | FrameView::Tree => draw_tables(pen, run, view, rect),
    }
}

/// A puzzle shows its whole run at once.
pub(super) fn board(puzzle: &Session) -> Session {
    let mut run = puzzle.clone();
    run.seek(Moment::after_tick(puzzle.outline().end));
    run
}

fn draw_tables(pen: &mut Pen, session: &Session, shown: FrameView, rect: Rect) {
    rect.draw(pen, 0.0, pen.palette.panel, "");
    for (run, pane) in runs(session).zip(panes(pen, session, rect)) {
        let view = run.view();
        pen.colors = run.history().value_colors();
        pane.draw_head(pen, run, &view);
        match shown == FrameView::Tree && view.protocol.keeps_tree() {
            true => draw_trees(pen, &view, pane.body),
            false => _ = LogTableLayout::draw_alone(pen, &view, pane.body),
        }
    }
    pen.colors = session.history().value_colors();
}

/// Draws the first `position` events, or as many of the last ones as fit.
pub(super) fn draw_flow_so_far(pen: &mut Pen, run: &Session, position: usize, rect: Rect, chain: Option<&Chain>) {
    let view = run.history().without_hidden(run.view_at(position));
    let (lang, end_tick) = (pen.lang, if chain.is_some() { 0 } else { run.moment().tick });
    part::flow(|| {
        let fitted = |count: usize| {
            let wanted = Wanted::new(Extent::so_far(position - count..position, end_tick), lang);
            fitted(&Chart::new(run.history(), &run.view(), &wanted, chain), rect, chain)
        };
        let mut counts =
            std::iter::successors(Some(position.min(MAX_EVENTS)), |count| (*count > 0).then(|| count * 2 / 3));
        let Some((layout, zoom)) = counts.find_map(fitted) else { return };
        rect.draw(pen, 0.0, pen.palette.panel, "");
        draw_flow(pen, &layout.without_controls(), &view, &zoom_transform(rect.corner, zoom), chain);
    });
}

/// Returns the layout at the largest magnification that fits. Only a slide is magnified.
fn fitted(chart: &Chart, Rect { width, height, .. }: Rect, chain: Option<&Chain>) -> Option<(Layout, f64)> {
    let at = |zoom: f64| {
        let frame = Frame::level(width / zoom, height / zoom, chart);
        match chain.filter(|_| zoom < 1.0) {
            Some(chain) => (Layout::around_chain(chart.clone(), frame, chain), zoom),
            None => (Layout::new(chart.clone(), frame), zoom),
        }
    };
    let is_short = |(layout, zoom): &(Layout, f64)| layout.size().x * zoom <= width + 1.0;
    let is_low = |(layout, zoom): &(Layout, f64)| layout.size().y * zoom <= height + 1.0;
    let zooms = ZOOMS.into_iter().filter(|zoom| *zoom <= 1.0 || width > 1_000.0);
    // Many lanes need a still smaller magnification.
    let lowest = || Some(at(height / at(1.0).0.size().y.max(height / ZOOMS[ZOOMS.len() - 1]))).filter(is_short);
    zooms.map(at).find(|it| is_short(it) && is_low(it)).or_else(lowest)
}
