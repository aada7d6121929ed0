//! Draws each connection as a pipe along its follower's or client's row. The pipe stands for the pings that it carries.

use super::arrows::Arrow;
use super::chart::Chart;
use super::layout::Layout;
use super::marks::{Connecting, Marks};
use super::paint::{Depth, Sheet};
use crate::drawing::area::Area;
use crate::drawing::brush::{Brush, Opacity, Paint};
use crate::drawing::draw::text_width;
use crate::drawing::points::Point;
use crate::drawing::stage::figure::{Emphasis, MIN_FONT_SIZE, StageText};
use crate::i18n::fill::fill;
use crate::i18n::logs::PeerWords;
use paxos_engine::node::NodeId;
use paxos_protocols::with_protocol;
use paxos_session::{EventKind, EventView, NodeView, RunHistory};
use std::ops::Range;
use std::rc::Rc;

/// The thickness of a pipe that has room for words, and of one that has none.
const THICK: f64 = 14.0;
const THIN: f64 = 4.0;
/// The least room between two ribbons for a thick pipe.
const MIN_GAP_FOR_WORDS: f64 = 46.0;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Pipe {
    /// The lane of the node that has opened the connection.
    pub lane: usize,
    pub peer: usize,
    /// It ends when that node notices, or beyond the last step.
    pub steps: Range<usize>,
    /// The step from which on nothing gets through.
    pub broken: Option<usize>,
}

impl Pipe {
    pub fn joins(&self, one: usize, other: usize) -> bool {
        (self.lane, self.peer) == (one, other) || (self.lane, self.peer) == (other, one)
    }

    pub fn carries(&self, arrow: &Arrow) -> bool {
        self.joins(arrow.from, arrow.to) && self.steps.contains(&arrow.sent)
    }
}

/// `nodes` are those before the first event.
pub(super) fn pipes(chart: &Chart, history: RunHistory<'_>, nodes: &[NodeView], events: &[Rc<EventView>]) -> Vec<Pipe> {
    let mut plumber = Plumber { chart, open: Vec::new(), closed: Vec::new() };
    for node in nodes {
        if let Some(peer) = with_protocol!(chart.protocol, P => P::peer(node)) {
            plumber.open(node.id, peer, 0);
        }
    }
    for (step, event) in (1..).zip(events) {
        match event.what {
            EventKind::Broken(one, other) => plumber.sever(one, other, step),
            EventKind::Lost(id, _) if let Some(name) = history.message(id).map(|message| message.name) => {
                if name.label.kind.is_on_connection(chart.protocol) && plumber.is_of_open_pipe(history, id) {
                    plumber.sever(name.from, name.to, step);
                }
            }
            _ => {}
        }
        if let Some(node) = event.node {
            plumber.follow(node, event, step);
        }
    }
    plumber.closed.append(&mut plumber.open);
    plumber.closed
}

struct Plumber<'a> {
    chart: &'a Chart,
    open: Vec<Pipe>,
    closed: Vec<Pipe>,
}

impl Plumber<'_> {
    fn follow(&mut self, node: NodeId, event: &EventView, step: usize) {
        if matches!(event.what, EventKind::Crashed | EventKind::Wiped) || event.crashed_after.is_some() {
            self.closed.extend(close(&mut self.open, self.chart.find_lane(node), step));
            for pipe in self.open.iter_mut().filter(|pipe| self.chart.lanes[pipe.peer] == node) {
                pipe.broken.get_or_insert(step);
            }
            return;
        }
        for reason in &event.reasons {
            let Some(change) = with_protocol!(self.chart.protocol, P => P::connecting(reason)) else { continue };
            let old = close(&mut self.open, self.chart.find_lane(node), step);
            match change {
                Connecting::Opens(peer) => {
                    self.closed.extend(old);
                    self.open(node, peer, step);
                }
                Connecting::Closes => self.closed.extend(old),
                Connecting::Fails => {}
            }
        }
    }

    fn open(&mut self, node: NodeId, peer: NodeId, step: usize) {
        if let Some((lane, peer)) = self.chart.find_lane(node).zip(self.chart.find_lane(peer)) {
            self.open.push(Pipe { lane, peer, steps: step..self.chart.last_step() + 1, broken: None });
        }
    }

    /// A message of an earlier connection between the same nodes cannot break this one.
    fn is_of_open_pipe(&self, history: RunHistory<'_>, id: u32) -> bool {
        let Some(message) = history.message(id) else { return false };
        let sent = self.chart.step_of(message.sent_by).unwrap_or(0);
        let [from, to] = [message.name.from, message.name.to].map(|node| self.chart.lane_of(node));
        self.open.iter().any(|pipe| pipe.joins(from, to) && pipe.steps.start <= sent)
    }

    fn sever(&mut self, one: NodeId, other: NodeId, step: usize) {
        let Some((one, other)) = self.chart.find_lane(one).zip(self.chart.find_lane(other)) else { return };
        for pipe in self.open.iter_mut().filter(|pipe| pipe.joins(one, other)) {
            pipe.broken.get_or_insert(step);
        }
    }
}

/// Removes a lane's pipe from the open ones, and ends it at this step.
fn close(open: &mut Vec<Pipe>, lane: Option<usize>, step: usize) -> Option<Pipe> {
    let mut pipe = open.remove(open.iter().position(|pipe| Some(pipe.lane) == lane)?);
    pipe.steps.end = step;
    Some(pipe)
}

impl Layout {
    fn pipe_thickness(&self) -> f64 {
        if !self.frame.is_vertical && self.frame.gap() >= MIN_GAP_FOR_WORDS { THICK } else { THIN }
    }

    /// Returns the part of a pipe between two steps. It lies on the side of its ribbon that faces the peer.
    fn pipe_part(&self, pipe: &Pipe, steps: Range<usize>) -> Area {
        let [from, to] = [steps.start, steps.end].map(|step| self.scale.steps.get(step).copied().unwrap_or(self.end()));
        let thickness = self.pipe_thickness();
        let across = self.edge(pipe.lane, pipe.peer) + (1.0 + thickness / 2.0) * if pipe.peer < pipe.lane { -1.0 } else { 1.0 };
        self.frame.area(from, (to - from).max(0.0), across, thickness)
    }

    pub(super) fn pipe_area(&self, pipe: &Pipe) -> Area {
        self.pipe_part(pipe, pipe.steps.clone())
    }

    /// Returns the stretch of a pipe that its words take.
    pub(super) fn pipe_words(&self, pipe: &Pipe) -> Vec<(Area, String, Paint)> {
        let words = PeerWords::of(self.chart.lang);
        let name = fill(words.connection, &[("peer", &self.chart.lanes[pipe.peer])]);
        let broken = pipe.broken.unwrap_or(pipe.steps.end);
        let parts =
            [(pipe.steps.start..broken, name, Paint::Dim), (broken..pipe.steps.end, words.broken.to_owned(), Paint::Bad)];
        let mut placed = Vec::new();
        for (steps, text, paint) in parts.into_iter().filter(|_| self.pipe_thickness() == THICK) {
            let part = self.pipe_part(pipe, steps);
            let width = text_width(&text, MIN_FONT_SIZE) + 10.0;
            let middle = Point::new(part.middle.x - part.half_width + width / 2.0, part.middle.y);
            let area = Area::new(middle, width / 2.0, THICK / 2.0);
            let is_hidden = self.chart.phases.iter().filter_map(|it| self.folded_area(it)).any(|it| it.meets(&area));
            if width <= 2.0 * part.half_width && !is_hidden {
                placed.push((area, text, paint));
            }
        }
        placed
    }

    /// A pipe gets a yellow outline if one of its pings is among the `marked` messages.
    pub(super) fn paint_pipes(&self, window: &Range<f64>, is_ahead: bool, marked: &[u32], sheet: &mut Sheet) {
        if self.frame.gap() < 2.0 * THIN {
            return;
        }
        let faded = |brush: Brush, percent: u8| brush.faint(Opacity::percent(if is_ahead { percent / 2 } else { percent }));
        let pings = || marked.iter().filter_map(|id| self.chart.arrow(*id)).filter(|arrow| arrow.is_piped);
        for pipe in &self.chart.pipes {
            let (from, to) = self.frame.extent(&self.pipe_area(pipe));
            if to < window.start || from > window.end {
                continue;
            }
            let broken = pipe.broken.unwrap_or(pipe.steps.end);
            let whole = self.pipe_part(pipe, pipe.steps.start..broken).rounded_path(0.0);
            if pings().any(|ping| pipe.carries(ping)) {
                sheet.add(Depth::Ground, Brush::line(Paint::Highlight, 4.0).named("flow-marker"), None, &whole);
            }
            sheet.add(Depth::Ground, faded(Brush::solid(Paint::Edge), 16).named("flow-pipe"), None, &whole);
            sheet.add(Depth::Ground, faded(Brush::line(Paint::Edge, 0.75), 70), None, &whole);
            if pipe.broken.is_some() {
                let part = self.pipe_part(pipe, broken..pipe.steps.end).rounded_path(0.0);
                sheet.add(Depth::Ground, faded(Brush::solid(Paint::Bad), 14).named("flow-broken"), None, &part);
                sheet.add(Depth::Ground, faded(Brush::line(Paint::Bad, 1.0).dashed("3 3"), 100), None, &part);
            }
            for (area, text, paint) in self.pipe_words(pipe) {
                let paint = if is_ahead { Paint::Dim } else { paint };
                sheet.texts.push(StageText::new(area.middle, text, MIN_FONT_SIZE, Emphasis::Dim).painted(paint));
            }
        }
    }

    /// Returns the nearest ping in the pipe under a point, with the pipe's distance. Its loss breaks the connection.
    pub(super) fn ping_at(&self, at: Point, reach: f64) -> Option<(f64, u32)> {
        let near = self.chart.pipes.iter().map(|pipe| (self.pipe_area(pipe).distance(at), pipe));
        let (distance, pipe) = near.filter(|(distance, _)| *distance < reach).min_by(|one, other| one.0.total_cmp(&other.0))?;
        let along = self.frame.split(at).0;
        let apart = |arrow: &&Arrow| (self.scale.steps[arrow.sent] - along).abs();
        let pings = self.chart.arrows.iter().filter(|arrow| arrow.is_piped && !arrow.is_folded && pipe.carries(arrow));
        let ping = pings.filter(|arrow| arrow.arrival_step().is_some()).min_by(|one, other| apart(one).total_cmp(&apart(other)))?;
        Some((distance, ping.id))
    }
}
