//! Released drawing functions that the stage does not need.

use crate::compat::drawing_stage_caption::caption_area;
use crate::drawing::area::Area;
use crate::drawing::draw::{px, text_width};
use crate::drawing::palette::{OWNER_CLASSES, owner_color_index};
use crate::drawing::stage::face::face_in_ring;
use crate::drawing::stage::geometry::{Detail, Ring};
use crate::drawing::stage::hulls::{hulls, place_labels};
use crate::drawing::stage::log::slot_label;
use crate::drawing::stage::marks::{MarksProps, PlacedMark, place_marks};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::shortened;
use crate::i18n::protocol::message_owner;
use crate::i18n::stage::StageWords;
use paxos_engine::node::{Label, NodeId, Vote};
use paxos_session::{MessageContent, View};

/// Returns the boxes of all captions and hull labels, which message labels must avoid.
pub fn written(ring: &Ring, view: &View, lang: Lang) -> Vec<Area> {
    let mut taken = captions(ring, view, lang);
    place_labels(ring, &hulls(view, lang), &mut taken);
    taken
}

/// Returns the boxes of all node and client captions.
pub fn captions(ring: &Ring, view: &View, lang: Lang) -> Vec<Area> {
    if ring.detail == Detail::Dot {
        return Vec::new();
    }
    let caption = |(place, node)| {
        let role = face_in_ring(view.protocol, node, lang, view.quorum_sizes.phase1, ring).role?;
        Some(caption_area(&role, &ring.site(place)).1)
    };
    view.nodes.iter().enumerate().filter_map(caption).collect()
}

/// Returns the boxes that the marks and their labels occupy. Message labels must avoid them.
pub fn taken(props: &MarksProps<'_>) -> Vec<Area> {
    place_marks(props).iter().flat_map(PlacedMark::areas).collect()
}

/// Returns the label of a message about a slot, with a symbol for a no-op.
pub fn message_label(slot: u64, content: &MessageContent) -> String {
    slot_label(slot, content, "∅")
}

/// Formats a vote, shortening its value to fit `room` pixels.
pub fn vote_line_text(vote: &Vote, room: f64, font_size: f64, lang: Lang) -> String {
    let written = |cells: usize| {
        let value = shortened(vote.value.as_str(), cells);
        fill(StageWords::of(lang).accepted, &[("ballot", &vote.ballot), ("value", &value)])
    };
    (3..16).rev().map(written).find(|text| text_width(text, font_size) <= room).unwrap_or_else(|| written(3))
}

/// Returns the CSS class that sets `--owner` to the node's colour.
pub fn owner_class(node: NodeId) -> &'static str {
    owner_color_index(node).map_or("owner-none", |index| OWNER_CLASSES[index])
}

/// Returns the CSS class for the owner of a message's ballot. A message without a ballot, such as a ping, gets
/// `owner-none`.
pub fn message_class(label: &Label) -> &'static str {
    message_owner(label).map_or("owner-none", owner_class)
}

/// Path data for the disk icon, a small cylinder.
pub const DISK: &str =
    "M-5-3.2C-5-5.6 5-5.6 5-3.2V3.2C5 5.6-5 5.6-5 3.2ZM-5-3.2C-5-.8 5-.8 5-3.2M-5 0C-5 2.4 5 2.4 5 0";

/// Returns path data for the background of a node's disk contents: the part of a circle below a horizontal line.
/// `chord` is the line's vertical offset from the centre, as a fraction of the radius.
pub fn disk_background(radius: f64, chord: f64) -> String {
    let half = radius * (1.0 - chord * chord).sqrt();
    let (half, y, r) = (px(half), px(radius * chord), px(radius));
    format!("M-{half} {y}A{r} {r} 0 1 0 {half} {y}Z")
}

/// The width of a lane, before lanes lay above each other.
pub const LANE_WIDTH: f64 = 26.0;
