//! Lays out a GIF for its own small size, and draws its scenes as SVG.

use super::WIDTH;
use super::timing::{FilmTooLong, Shot, USUAL_FRAMES, position, shots, thin_out};
use crate::ExportOptions;
use crate::departures::departures;
use crate::picture::animation::flights;
use crate::picture::pen::{Pen, TextStyle};
use crate::picture::runs::{Pane, Rect, panes, runs};
use crate::picture::slide::{run_at_end, share_row, without_hidden};
use crate::picture::stage::{StagePicture, draw_node, draw_token};
use crate::picture::svg::Svg;
use paxos_drawing::stage::geometry::Point;
use paxos_drawing::stage::lanes::{Lanes, updated_lanes};
use paxos_drawing::stage::node::{label_areas, place_nodes};
use paxos_drawing::stage::resting::RestingMessages;
use paxos_drawing::stage::scope::StageScope;
use paxos_drawing::stage::token::{Token, tokens};
use paxos_drawing::wrapping::wrapped;
use paxos_i18n::shell::bilingual;
use paxos_session::Session;
use std::rc::Rc;

const MARGIN: f64 = 20.0;
const TEXT_WIDTH: f64 = WIDTH as f64 - 2.0 * MARGIN;
const TITLE_BASELINE: f64 = 28.0;
const CAPTION_SIZE: f64 = 19.0;
const LEADING: f64 = 26.0;
/// With more servers and clients, the stage is taller, and two runs are stacked.
const MAX_COMPACT_NODES: usize = 6;
/// Larger servers would leave the messages no room to fly.
const MAX_ZOOM: f64 = 1.2;
/// A message's nose and trail reach this far beyond its label.
const TOKEN_MARGIN: f64 = 24.0;
/// Keeps whatever overflows the backdrop off the messages below it. Clipping it would take a quarter of the time.
const SHEET_GAP: usize = 32;

/// The scenes of a GIF, in order.
#[derive(Clone)]
pub struct Film {
    plan: Rc<FilmPlan>,
    done: usize,
    /// The lanes of each run.
    lanes: [Lanes; 2],
}

struct FilmPlan {
    session: Session,
    options: ExportOptions,
    shots: Vec<Shot>,
    stages: Vec<(Pane, StagePicture)>,
    /// The end of the texts above the stages.
    top: f64,
    height: usize,
}

/// The time from one change of the cluster to the next, in which only the messages move.
pub struct Scene {
    /// A sheet with the backdrop, and below it each message once. It is rendered once for all of the scene's frames.
    pub svg: String,
    /// The height of the backdrop.
    pub(super) height: usize,
    pub(super) sheet_height: usize,
    pub(super) sprites: Vec<Sprite>,
    pub(super) pause: u16,
    pub(super) frames: u16,
    pub(super) frame: u16,
}

/// A message's place on the sheet, and the path of its centre over the backdrop.
pub(super) struct Sprite {
    pub cell: SheetCell,
    pub start: Point,
    pub end: Point,
}

#[derive(Clone, Copy)]
pub(super) struct SheetCell {
    pub left: usize,
    pub top: usize,
    pub width: usize,
    pub height: usize,
}

/// Packs messages into rows. Those that look the same share a cell.
struct SpriteSheet {
    cells: Vec<(String, SheetCell)>,
    svg: Svg,
    bottom: usize,
}

impl SpriteSheet {
    fn cell(&mut self, pen: &mut Pen, stage: &StagePicture, token: &Token) -> SheetCell {
        stage.open_at(pen, Point::new(0.0, 0.0));
        draw_token(pen, token);
        pen.svg.close("g");
        let drawn = pen.svg.take();
        if let Some((_, cell)) = self.cells.iter().find(|(other, _)| *other == drawn) {
            return *cell;
        }
        let area = token.area(Point::new(0.0, 0.0)).padded(TOKEN_MARGIN);
        let [width, height] =
            [area.half_width, area.half_height].map(|half| (2 * (half * stage.zoom) as usize).min(WIDTH));
        let beside = self.cells.last().map(|(_, last)| (last.left + last.width, last.top));
        let (left, top) = beside.filter(|(left, _)| left + width <= WIDTH).unwrap_or((0, self.bottom));
        self.svg.open("g", &[("transform", &format!("translate({} {})", left + width / 2, top + height / 2))]);
        self.svg.put(&drawn);
        self.svg.close("g");
        self.bottom = self.bottom.max(top + height);
        let cell = SheetCell { left, top, width, height };
        self.cells.push((drawn, cell));
        cell
    }
}

impl Film {
    /// Plans the GIF of a range, without drawing anything.
    ///
    /// # Errors
    /// Fails if the range is too long.
    pub fn new(session: &Session, options: &ExportOptions) -> Result<Self, FilmTooLong> {
        Self::with_frames(session, options, USUAL_FRAMES)
    }

    /// Like [`Self::new`], with another limit on the frames.
    ///
    /// # Errors
    /// Fails if the range is too long.
    pub fn with_frames(session: &Session, options: &ExportOptions, limit: usize) -> Result<Self, FilmTooLong> {
        let (session, pen) = (run_at_end(session, options), Pen::new(session, options));
        let end = runs(&session).map(Session::moment).max().unwrap_or_default().min(options.to);
        let mut shots = shots(&session, options.from.min(end), end, pen.lang)?;
        thin_out(&mut shots, &session, limit);
        let lines = shots.iter().map(|shot| caption_lines(&shot.caption).len()).max().unwrap_or_default();
        let top = TITLE_BASELINE + 12.0 + LEADING * lines as f64;
        let panes = place_panes(&pen, &session, top);
        let bottom = panes.iter().map(|pane| pane.body.corner.y + pane.body.height).fold(0.0, f64::max);
        let stages = runs(&session).zip(panes).map(|(run, pane)| {
            let Rect { corner, width, height } = pane.body;
            let zoom = if width < TEXT_WIDTH { 1.0 } else { MAX_ZOOM };
            (
                pane,
                StagePicture::zoomed_up_to(
                    zoom,
                    &without_hidden(run, run.view()),
                    run.history().sites(),
                    corner,
                    (width, height),
                ),
            )
        });
        // Chat apps convert a GIF to a video, whose sides must be even.
        let (stages, height) = (stages.collect(), (bottom as usize + 12).next_multiple_of(2));
        let plan = Rc::new(FilmPlan { session, options: *options, shots, stages, top, height });
        Ok(Self { plan, done: 0, lanes: Default::default() })
    }

    /// Returns the number of scenes taken so far, and the total.
    pub fn progress(&self) -> (usize, usize) {
        (self.done, self.plan.shots.len())
    }

    /// Returns the duration of one loop.
    pub fn seconds(&self) -> u32 {
        self.plan.shots.iter().map(Shot::hundredths).sum::<u32>().div_ceil(100)
    }

    pub fn next_scene(&mut self) -> Option<Scene> {
        let (plan, shot) = (&*self.plan, self.plan.shots.get(self.done)?);
        let mut pen = Pen::new(&plan.session, &plan.options);
        let mut sheet = SpriteSheet { cells: Vec::new(), svg: Svg::default(), bottom: plan.height + SHEET_GAP };
        self.done += 1;
        plan.draw_surroundings(&mut pen, self.done - 1);
        if let Some(explanation) = &shot.explanation {
            let room = Rect::new(4.0, plan.top, WIDTH as f64 - 8.0, plan.height as f64 - plan.top - 8.0);
            explanation.draw(&mut pen, &plan.session, room, 16.0);
        }
        let (mut backdrop, mut sprites) = (pen.svg.take(), Vec::new());
        let stages = plan.stages.iter().filter(|_| shot.explanation.is_none());
        for ((run, (pane, stage)), lanes) in runs(&plan.session).zip(stages).zip(&mut self.lanes) {
            let messages = draw_run(&mut pen, run, shot, (pane, stage), lanes);
            backdrop += &pen.svg.take();
            for (token, way) in messages {
                let [start, end] = way.map(|at| stage.in_picture(at));
                sprites.push(Sprite { cell: sheet.cell(&mut pen, stage, &token), start, end });
            }
        }
        let mut svg = pen.svg.document(WIDTH as f64, sheet.bottom as f64, "");
        svg.put(&backdrop);
        svg.put(&sheet.svg.take());
        let (height, sheet_height) = (plan.height, sheet.bottom);
        Some(Scene {
            svg: svg.end(),
            height,
            sheet_height,
            sprites,
            pause: shot.pause,
            frames: shot.frames,
            frame: shot.frame,
        })
    }
}

impl FilmPlan {
    /// Draws the background, the texts above the stage and the progress bar.
    fn draw_surroundings(&self, pen: &mut Pen, index: usize) {
        let (shot, palette, width, height) = (&self.shots[index], pen.palette, WIDTH as f64, self.height as f64);
        Rect::new(0.0, 0.0, width, height).draw(pen, 0.0, palette.bg, "");
        let small = TextStyle::plain(15.0, palette.dim);
        let title = bilingual(pen.lang, &self.session.scenario().title).unwrap_or_default();
        let room = TEXT_WIDTH - 110.0;
        let note = departures(pen.lang, &self.session);
        let (title, note) = share_row((title, small.size), (note, small.size), room);
        if let Some(note) = note {
            let style = TextStyle::plain(small.size, palette.bad).anchored("end").bold();
            pen.text(Point::new(MARGIN + room, TITLE_BASELINE), &note, style);
        }
        pen.text(Point::new(MARGIN, TITLE_BASELINE), &title, small.anchored("start").bold());
        let clock = format!("t = {}", shot.moment.tick);
        pen.text(Point::new(width - MARGIN, TITLE_BASELINE), &clock, small.anchored("end"));
        for (line, number) in caption_lines(&shot.caption).iter().zip(1..) {
            let at = Point::new(MARGIN, TITLE_BASELINE + 2.0 + LEADING * f64::from(number));
            pen.text(at, line, TextStyle::plain(CAPTION_SIZE, palette.ink).anchored("start"));
        }
        let played = (width * (index + 1) as f64 / self.shots.len() as f64).round();
        Rect::new(0.0, height - 4.0, played, 4.0).draw(pen, 0.0, palette.accent, "");
    }
}

fn caption_lines(caption: &str) -> Vec<String> {
    wrapped(caption, CAPTION_SIZE, TEXT_WIDTH, usize::MAX)
}

fn place_panes(pen: &Pen, session: &Session, top: f64) -> Vec<Pane> {
    let is_compact = without_hidden(session, session.view()).nodes.len() <= MAX_COMPACT_NODES;
    let room = Rect::new(4.0, top, WIDTH as f64 - 8.0, if is_compact { 410.0 } else { 500.0 });
    let mut panes = panes(pen, session, room);
    if !is_compact && panes.len() > 1 {
        for (pane, row) in panes.iter_mut().zip([0.0, 1.0]) {
            pane.body = Rect::new(4.0, pane.body.corner.y + row * room.height, room.width, pane.body.height);
        }
    }
    panes
}

/// Draws a run without its messages. Returns those, each with the start and end of its path in stage coordinates.
fn draw_run(
    pen: &mut Pen,
    run: &Session,
    shot: &Shot,
    (pane, stage): (&Pane, &StagePicture),
    lanes: &mut Lanes,
) -> Vec<(Token, [Point; 2])> {
    let (mut view, history) = (without_hidden(run, run.view_at(position(run, shot.moment))), run.history());
    view.moment = shot.moment;
    *lanes = updated_lanes(lanes, &view, &stage.ring);
    pen.colors = history.value_colors();
    pane.draw_head(pen, run, &view);
    stage.open(pen);
    stage.background(pen, &view);
    let nodes = place_nodes(&stage.ring, &view, history, StageScope::Everything, pen.lang);
    nodes.iter().for_each(|node| draw_node(pen, node, &[]));
    let mut tokens = tokens(&stage.ring, &view, history, StageScope::Everything, pen.lang);
    let resting = match shot.pause {
        0 => Vec::new(),
        _ => RestingMessages::new(&stage.ring, &view, lanes, &mut tokens, &label_areas(&nodes)).areas,
    };
    stage.overlays(pen, (&view, history), &nodes, lanes, &resting);
    pen.svg.close("g");
    let flights = flights(&view, shot.next_tick, stage, lanes, &resting);
    flights.into_iter().map(|(index, way)| (tokens[index].clone(), way)).collect()
}
