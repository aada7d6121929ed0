//! Draws the stage as a picture, with its nodes, network links and messages in flight.

use super::figure::{draw_figure, draw_text};
use super::message;
use super::node;
use super::pen::{Pen, TextStyle, zoom_transform};
use crate::drawing::draw::{px, translate};
use crate::drawing::hues::DrawnValue;
use crate::drawing::stage::annotations::Annotations;
use crate::drawing::stage::bundles::{OFFSCREEN, TOKEN_SCALE, resting_bundles, token_scale};
use crate::drawing::stage::geometry::{Detail, MessageRoute, Point, Ring, Segment};
use crate::drawing::stage::hulls::{Hull, hulls, outlines};
use crate::drawing::stage::lanes::Lanes;
use crate::drawing::stage::links::{self, ExtraLines, MAX_NODES_WITH_LINKS};
use crate::drawing::stage::marks::{self, MarksProps};
use crate::drawing::stage::node_text::{PlacedNode, place_nodes, uncover_captions};
use crate::drawing::stage::protocol::supported_candidate;
use crate::drawing::stage::resting::{resting_spots, ties};
use crate::drawing::stage::room::Area;
use crate::drawing::stage::scope::StageScope;
use crate::drawing::stage::slides::RestingMessages;
use crate::session::{MessageView, RunHistory, View};

/// The zoom factors to try, relative to the page.
const ZOOMS: [f64; 9] = [1.9, 1.75, 1.6, 1.5, 1.4, 1.3, 1.2, 1.1, 1.0];
/// The node radius to keep, in stage coordinates. A higher zoom enlarges the text but reduces this radius.
const PREFERRED_RADIUS: f64 = 44.0;
/// The maximum number of cut network links to draw boldly. Above it, all links are drawn faintly.
const MAX_BOLD_CUTS: usize = 12;

/// A stage that occupies a rectangle of a picture.
pub struct StagePicture {
    /// The layout in stage coordinates, before zooming.
    pub ring: Ring,
    zoom: f64,
    corner: Point,
}

impl StagePicture {
    /// Lays out the view's nodes and clients in a rectangle whose top left is `corner`.
    pub fn new(view: &View, corner: Point, width: f64, height: f64) -> Self {
        let clients = view.nodes.len() - usize::from(view.node_count);
        let ring = |zoom: f64| Ring::of_cluster(width / zoom, height / zoom, view.node_count, clients);
        let keeps_radius = |zoom: &f64| ring(*zoom).radius >= PREFERRED_RADIUS;
        let keeps_detail = |zoom: &f64| ring(*zoom).detail == Detail::Full;
        let zoom = ZOOMS.into_iter().find(keeps_radius).or_else(|| ZOOMS.into_iter().find(keeps_detail)).unwrap_or(1.0);
        Self { ring: ring(zoom), zoom, corner }
    }

    /// Opens an SVG group that uses stage coordinates. The caller must close it.
    pub fn open(&self, pen: &mut Pen) {
        pen.svg.open("g", &[("transform", &zoom_transform(self.corner, self.zoom))]);
    }

    /// Draws the hulls (outlines around groups of nodes), network links and connections.
    pub fn background(&self, pen: &mut Pen, view: &View) {
        for hull in hulls(view, pen.lang) {
            self.hull(pen, &hull);
        }
        let shows_intact = view.node_count as usize <= MAX_NODES_WITH_LINKS;
        let lines = links::lines_avoiding(&self.ring, &view.cuts, &view.connections, |_, _| shows_intact);
        let (dim, bad) = (pen.palette.dim, pen.palette.bad);
        let is_many = view.node_count > 12 || view.cuts.len() > MAX_BOLD_CUTS;
        let opacity = if is_many { ".16" } else { ".35" };
        pen.path(
            &lines.whole,
            &[("fill", "none"), ("stroke", dim), ("stroke-opacity", opacity), ("stroke-width", "1.3")],
        );
        let extra = ExtraLines::new(view, &[]);
        let open = links::connections(&self.ring, &extra.open);
        pen.path(&open, &[("fill", "none"), ("stroke", dim), ("stroke-width", "2.2")]);
        let cut = [
            ("fill", "none"),
            ("stroke", bad),
            ("stroke-width", "1.6"),
            ("stroke-dasharray", "2 7"),
            ("stroke-linecap", "round"),
            ("stroke-opacity", if is_many { ".4" } else { "" }),
        ];
        pen.path(&(lines.cut + &links::connections(&self.ring, &extra.cut)), &cut);
        let bars = [
            ("fill", "none"),
            ("stroke", bad),
            ("stroke-width", if is_many { "1.6" } else { "3" }),
            ("stroke-linecap", "round"),
        ];
        pen.path(&lines.bars, &bars);
    }

    fn hull(&self, pen: &mut Pen, hull: &Hull) {
        let outlines = outlines(&self.ring, hull);
        let (edge, tint) = match hull.class {
            "side" => (".4", ".07"),
            "quorum is-votes" => (".75", ".14"),
            _ => (".45", ".1"),
        };
        let value = hull.chosen.as_ref().map(|value| DrawnValue::new(value, &pen.colors));
        let color = pen.color_of(value.as_ref()).unwrap_or(pen.palette.dim);
        for (color, inset, opacity) in [(color, 0.0, edge), (pen.palette.bg, 3.0, ""), (color, 3.0, tint)] {
            for (data, width) in &outlines {
                let attributes = [
                    ("fill", color),
                    ("stroke", color),
                    ("stroke-width", &px(width - inset)),
                    ("stroke-linejoin", "round"),
                    ("stroke-linecap", "round"),
                    ("opacity", opacity),
                ];
                pen.path(data, &attributes);
            }
        }
    }

    fn timers(&self, pen: &mut Pen, view: &View) {
        for (place, node) in view.nodes.iter().enumerate() {
            node::timers(pen, &node.timers, &self.ring.site(place), view.moment.tick);
        }
    }

    /// Draws the ladders and the labels of hulls. Returns their boxes and those of the captions.
    pub(super) fn annotations(
        &self,
        pen: &mut Pen,
        view: &View,
        history: RunHistory<'_>,
        nodes: &[PlacedNode],
        tokens: &[Area],
    ) -> Vec<Area> {
        let placed = Annotations::new(history, view, nodes, pen.lang).place(&self.ring, tokens, pen.lang);
        draw_figure(pen, &placed.quorums, true);
        placed.ladders.iter().for_each(|ladder| draw_figure(pen, ladder, false));
        placed.taken
    }

    /// Draws election arrows and loss marks. The marks avoid the boxes in `taken` and add their own.
    pub(super) fn overlays(
        &self,
        pen: &mut Pen,
        view: &View,
        history: RunHistory<'_>,
        lanes: &Lanes,
        taken: &mut Vec<Area>,
    ) {
        for node in &view.nodes {
            if let Some(leader) = supported_candidate(view.protocol, node) {
                let way = Segment { start: self.ring.at(node.id), end: self.ring.at(leader) };
                let line = [("fill", "none"), ("stroke", pen.palette.ink), ("stroke-width", "2")];
                pen.path(&links::arrow(&self.ring, way), &line);
            }
        }
        let marks = marks::marks(history, view);
        let props = MarksProps { ring: &self.ring, marks: &marks, lanes, manual: view.manual, lang: pen.lang };
        for spot in marks::place_marks_among(&props, taken, None).iter().rev() {
            self.mark(pen, spot);
            taken.extend(spot.areas());
        }
    }

    fn mark(&self, pen: &mut Pen, spot: &marks::PlacedMark<'_>) {
        let bad = pen.palette.bad;
        let opacity = ["", ".9", ".8"][usize::from(spot.mark.age.min(2))];
        pen.svg.open("g", &[("transform", &translate(spot.at)), ("opacity", opacity)]);
        pen.path("M-7-7L7 7M7-7L-7 7", &[("stroke", bad), ("stroke-width", "3"), ("stroke-linecap", "round")]);
        if let Some((word, area)) = &spot.word {
            let (from, anchor) = spot.anchor(area);
            pen.text(from, word, TextStyle::plain(12.0, bad).anchored(anchor).with_halo(pen.palette.bg));
        }
        pen.svg.close("g");
    }

    pub fn route(&self, message: &MessageView, lanes: &Lanes) -> MessageRoute {
        let lane = lanes.get(&message.id).copied().unwrap_or(0);
        self.ring.lane(message.name.from, message.name.to, lane)
    }

    /// Whether messages are drawn small, given the number of messages in flight.
    pub fn is_small(&self, messages: usize) -> bool {
        token_scale(&self.ring, messages) < TOKEN_SCALE
    }

    /// Returns the vector from a message's sender to its receiver.
    pub fn direction(&self, message: &MessageView) -> Point {
        let (from, to) = (self.ring.at(message.name.from), self.ring.at(message.name.to));
        Point::new(to.x - from.x, to.y - from.y)
    }

    /// Draws the messages, with labels where they fit.
    fn messages(&self, pen: &mut Pen, view: &View, tokens: &[Area], taken: &[Area]) {
        let scale = token_scale(&self.ring, tokens.len());
        let bundles = resting_bundles(&self.ring, view, StageScope::Everything, &pen.colors, pen.lang);
        for (index, message) in view.messages.iter().enumerate().filter(|(index, _)| tokens[*index].middle != OFFSCREEN)
        {
            pen.svg.open("g", &[("transform", &translate(tokens[index].middle))]);
            if bundles.iter().any(|bundle| bundle.is_crowded && bundle.members.contains(&index)) {
                pen.circle(23.0 * scale, &[("fill", pen.palette.ink), ("fill-opacity", ".1")]);
            }
            message::token(pen, message, scale, self.direction(message));
            pen.svg.close("g");
        }
        let links = ExtraLines::new(view, &[]).obstacles(&self.ring, &hulls(view, pen.lang));
        let spots = resting_spots(&self.ring, &bundles, tokens, taken, &links);
        pen.path(&ties(&bundles, tokens, &spots), &[("fill", "none"), ("stroke", pen.palette.ink)]);
        for (bundle, spot) in bundles.iter().zip(spots) {
            bundle.texts(tokens[bundle.members[0]].middle, spot).iter().for_each(|text| draw_text(pen, text, true));
        }
    }

    /// Draws the whole stage.
    pub(super) fn draw(&self, pen: &mut Pen, view: &View, history: RunHistory<'_>, lanes: &Lanes) {
        self.open(pen);
        self.background(pen, view);
        self.timers(pen, view);
        let mut nodes = place_nodes(&self.ring, view, &pen.colors, pen.lang);
        let tokens = RestingMessages::new(&self.ring, view, lanes, &ExtraLines::new(view, &[])).tokens;
        uncover_captions(&self.ring, &mut nodes, &tokens);
        nodes.iter().for_each(|placed| node::node(pen, placed));
        let mut taken = self.annotations(pen, view, history, &nodes, &tokens);
        taken.extend(&tokens);
        self.overlays(pen, view, history, lanes, &mut taken);
        self.messages(pen, view, &tokens, &taken);
        pen.svg.close("g");
    }
}
