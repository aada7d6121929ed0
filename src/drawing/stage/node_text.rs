//! The texts in and around the nodes, shortened to fit at a readable size.

use super::caption::{caption_area, caption_size};
use super::face::{NodeFace, RoleCaption, face_in_ring};
use super::figure::{Emphasis, MIN_FONT_SIZE, StageText};
use super::geometry::{Detail, MAX_SMALL_CLUSTER, NodePlacement, Point, Ring};
use super::protocol::{Faces, correct_client_caption};
use super::room::{Area, rings_width};
use crate::drawing::draw::text_width;
use crate::drawing::hues::DrawnValue;
use crate::engine::node::Vote;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::shortened;
use crate::i18n::stage::StageWords;
use crate::protocols::with_protocol;
use crate::session::value_colors::ValueColors;
use crate::session::{NodeView, View};

/// A smaller node has room for its name and only one more line.
const THREE_LINES_RADIUS: f64 = 26.0;

/// A node with everything that its drawing depends on.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct PlacedNode {
    pub face: NodeFace,
    pub site: NodePlacement,
    /// The value of the vote on disk.
    pub vote: Option<DrawnValue>,
    /// The caption, relative to the node's centre, and its box on the stage.
    pub caption: Option<(StageText, Area)>,
    /// Whether the circle shows the disk. Otherwise it shows only the value in `vote`.
    pub shows_disk: bool,
}

/// Places all nodes and clients. Each caption takes the longest form that covers no node and no earlier caption.
pub(crate) fn place_nodes(ring: &Ring, view: &View, colors: &ValueColors, lang: Lang) -> Vec<PlacedNode> {
    let mut taken = Vec::new();
    let has_captions = ring.detail != Detail::Dot || usize::from(ring.nodes) <= MAX_SMALL_CLUSTER;
    let place = |(index, node): (usize, &NodeView)| {
        let mut face = face_in_ring(view.protocol, node, lang, view.quorum_sizes.phase1, ring);
        if node.id.is_client() {
            correct_client_caption(&mut face, node, view, lang);
        }
        let site = ring.site(index);
        let role = face.role.as_ref().filter(|_| has_captions);
        let caption = role.and_then(|role| free_caption(role, ring, &site, &taken)).map(|(text, area)| {
            taken.push(area);
            let value = with_protocol!(view.protocol, P => <P as Faces>::caption_value(node));
            // Colour the caption only if it names the value. A short caption, or that of a paused node, might not.
            let value = value.filter(|value| text.text.contains(&value.as_str().chars().take(2).collect::<String>()));
            (text.naming(value.map(|value| DrawnValue::new(value, colors))), area)
        });
        let vote = face.vote.as_ref().map(|vote| DrawnValue::new(&vote.value, colors));
        PlacedNode { vote, face, site, caption, shows_disk: true }
    };
    view.nodes.iter().enumerate().map(place).collect()
}

#[inline(never)]
fn free_caption(role: &RoleCaption, ring: &Ring, site: &NodePlacement, taken: &[Area]) -> Option<(StageText, Area)> {
    let forms = [*site, NodePlacement { wordy: false, ..*site }, NodePlacement { caption_room: 0.0, ..*site }];
    let servers = usize::from(ring.nodes);
    // The ring leaves room for the servers' captions, but a client's caption has to find its own.
    let is_client = ring.places[servers..].contains(&site.at);
    let (rings, gap) = if is_client { (rings_width(ring) + 2.0, 2.0) } else { (0.0, 0.0) };
    let reach = |index: usize| if index < servers { ring.radius + rings } else { ring.client_radius };
    let (text, area) = forms.iter().map(|site| caption_area(role, site)).find(|(_, area)| {
        ring.places.iter().enumerate().all(|(index, at)| area.distance(*at) >= reach(index))
            && !taken.iter().any(|other| other.meets(&area.padded(gap)))
    })?;
    let at = Point::new(area.middle.x - site.at.x, area.middle.y - site.at.y);
    Some((StageText::new(at, text.to_owned(), caption_size(site.detail), Emphasis::Plain), area))
}

/// Slides each caption that a token covers to the nearest free position on its left or right. If there is
/// none, the caption is shortened, moved to the other side of its server, or omitted.
#[inline(never)]
pub(crate) fn uncover_captions(ring: &Ring, nodes: &mut [PlacedNode], tokens: &[Area]) {
    const STEP: f64 = 6.0;
    for index in 0..nodes.len() {
        let covered = nodes[index].caption.take_if(|(_, area)| tokens.iter().any(|token| token.meets(area)));
        let Some((mut text, area)) = covered else { continue };
        let others = nodes.iter().filter_map(|node| Some(node.caption.as_ref()?.1));
        let taken: Vec<Area> = others.chain(tokens.iter().copied()).collect();
        let moved = |by: f64| Area { middle: Point::new(area.middle.x + by, area.middle.y), ..area };
        // A caption that moved farther would seem to belong to another node.
        let steps = ((area.half_width + nodes[index].site.radius) / STEP) as u32;
        let mut shifts = (1..=steps).flat_map(|step| [STEP, -STEP].map(|by| by * f64::from(step)));
        let node = &mut nodes[index];
        node.caption = match shifts.find(|by| moved(*by).is_free(ring, &taken)) {
            Some(shift) => {
                text.at.x += shift;
                Some((text, moved(shift)))
            }
            None => node.face.role.as_ref().and_then(|role| {
                let flipped = NodePlacement { caption_way: Point::new(0.0, -node.site.caption_way.y), ..node.site };
                let may_flip = !node.face.id.is_client() && usize::from(ring.nodes) <= MAX_SMALL_CLUSTER;
                free_caption(role, ring, &node.site, &taken)
                    .or_else(|| free_caption(role, ring, &flipped, &taken).filter(|_| may_flip))
            }),
        };
    }
}

impl PlacedNode {
    /// Replaces the disk contents with the value that the caption names, and removes the caption.
    #[inline(never)]
    pub fn show_only_value(&mut self) {
        self.vote = self.caption.take().and_then(|(text, _)| text.value);
        self.shows_disk = false;
    }

    /// Returns the node's name, relative to its centre.
    pub fn name(&self) -> StageText {
        let (id, radius) = (self.face.id, self.site.radius);
        let (text, y, size) = match self.site.detail {
            _ if id.is_client() => (id.to_string(), 0.0, 0.75),
            Detail::Dot => (id.number().to_string(), 0.0, 0.7),
            Detail::Brief => (id.to_string(), -0.52, 0.4),
            Detail::Full => (id.to_string(), -0.56, 0.3),
        };
        StageText::new(Point::new(0.0, radius * y), text, (radius * size).clamp(MIN_FONT_SIZE, 15.0), Emphasis::Strong)
    }

    /// Returns the lines that describe the disk, relative to the node's centre.
    pub fn disk_lines(&self, lang: Lang) -> Vec<StageText> {
        let lines = match self.site.detail {
            _ if self.face.id.is_client() => [None, None],
            _ if !self.shows_disk => [self.value_line(), None],
            Detail::Dot => [None, None],
            Detail::Full => [self.promise_line(-0.06, lang), self.vote_line(0.33, lang)],
            Detail::Brief if self.site.radius >= THREE_LINES_RADIUS => {
                // The progress through a log is too long for the lowest line, where it would touch the rim.
                [self.promise_line(0.03, lang), self.vote_line(0.53, lang).filter(|_| self.face.progress.is_none())]
            }
            Detail::Brief if self.vote.is_some() => [self.vote_line(0.22, lang), None],
            Detail::Brief => [self.promise_line(0.22, lang), None],
        };
        let mut lines: Vec<StageText> = lines.into_iter().flatten().collect();
        if matches!(&lines[..], [ballot, vote] if vote.text.starts_with(&ballot.text)) {
            lines.remove(0);
        }
        lines
    }

    fn promise_line(&self, height: f64, lang: Lang) -> Option<StageText> {
        let words = StageWords::of(lang);
        match (&self.face.epochs, self.face.promised) {
            (Some(epochs), _) => self.line(height, epochs, Emphasis::Plain),
            (None, Some(ballot)) => {
                // A bare ballot above a value reads as the ballot of that vote, so it has to be.
                let bare =
                    self.face.vote.as_ref().filter(|_| self.face.progress.is_none()).map_or(ballot, |vote| vote.ballot);
                let forms = [fill(words.promised, &[("ballot", &ballot)]), bare.to_string()];
                forms.iter().find_map(|text| self.line(height, text, Emphasis::Plain))
            }
            (None, None) => self.line(height, words.promised_none, Emphasis::Dim),
        }
    }

    fn vote_line(&self, height: f64, lang: Lang) -> Option<StageText> {
        match (&self.face.progress, &self.face.vote) {
            // Without its verb, the progress would look like a count of votes.
            (Some(progress), _) => self.line(height, progress, Emphasis::Plain),
            (None, Some(vote)) => Some(self.voted_line(height, vote, lang)?.naming(self.vote.clone())),
            (None, None) => self.line(height, StageWords::of(lang).accepted_none, Emphasis::Dim),
        }
    }

    #[inline(never)]
    fn value_line(&self) -> Option<StageText> {
        let (text, radius) = (format!("“{}”", shortened(self.vote.as_ref()?.name.as_str(), 6)), self.site.radius);
        let size = (radius * 0.36).max(MIN_FONT_SIZE);
        Some(StageText::new(Point::new(0.0, radius * 0.1), text, size, Emphasis::Plain).naming(self.vote.clone()))
    }

    /// Drops the ballot rather than cutting a short value.
    #[inline(never)]
    fn voted_line(&self, height: f64, vote: &Vote, lang: Lang) -> Option<StageText> {
        let value = |cells| shortened(vote.value.as_str(), cells);
        let whole = |cells| fill(StageWords::of(lang).accepted, &[("ballot", &vote.ballot), ("value", &value(cells))]);
        let mut forms = [12, 9, 6].into_iter().map(whole).chain((2..10).rev().map(value));
        forms.find_map(|text| self.line(height, &text, Emphasis::Plain))
    }

    /// Returns the text if it fits into the circle. `height` is its offset from the centre as a fraction of the radius.
    fn line(&self, height: f64, text: &str, emphasis: Emphasis) -> Option<StageText> {
        let radius = self.site.radius;
        // A quoted value needs a wider margin, because it is bold and its node has a thick edge.
        let margin = if text.contains('“') { 11.0 } else { 6.0 };
        let room = 2.0 * radius * (1.0 - height * height).sqrt() - margin;
        let size = (radius * 0.235).clamp(MIN_FONT_SIZE, 12.5).min(room / text_width(text, 1.0));
        (size >= MIN_FONT_SIZE && !text.is_empty())
            .then(|| StageText::new(Point::new(0.0, radius * height), text.to_owned(), size, emphasis))
    }
}
