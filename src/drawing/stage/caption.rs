//! Sizes and positions the caption that shows a node's current role.

use super::face::RoleCaption;
use super::figure::MIN_FONT_SIZE;
use super::geometry::{Detail, LARGEST_CLIENT_RADIUS, NodePlacement, Point, Ring};
use super::room::Area;
use crate::drawing::draw::text_width;

#[doc(hidden)]
pub use crate::compat::drawing_stage_caption::*;

/// The minimum distance between a caption and the edge of the stage.
const EDGE_MARGIN: f64 = 5.0;
/// The width of the rings around a node.
const RINGS_WIDTH: f64 = 10.0;

/// Returns the largest caption width at which no caption overlaps a node or another caption. Assumes that each caption
/// is directly above or below its node.
pub fn max_width(ring: &Ring) -> f64 {
    let half_height = height(ring.detail) / 2.0;
    let lines: Vec<(Point, f64)> = (ring.places.iter().enumerate())
        .map(|(host_index, at)| {
            (*at, at.y + ring.caption_way(host_index).y * (ring.radius + gap(ring.detail) + half_height))
        })
        .collect();
    let mut room = ring.width - 2.0 * EDGE_MARGIN;
    for (host_index, (one, line)) in lines.iter().enumerate() {
        for (_, (other, other_line)) in lines.iter().enumerate().filter(|(index, _)| *index != host_index) {
            let aside = (one.x - other.x).abs();
            // `reach` is the free space towards the other node, and `away` is the space to the opposite edge of the
            // stage. A caption that would cross that edge is shifted inwards, so both limit its width.
            let away = if other.x > one.x { one.x } else { ring.width - one.x } - EDGE_MARGIN;
            let mut reaches = |reach: f64| room = room.min(reach + reach.min(away));
            if (line - other_line).abs() < 2.0 * half_height {
                reaches(aside / 2.0);
            }
            if (line - other.y).abs() < ring.radius + RINGS_WIDTH + half_height {
                reaches(aside - ring.radius - RINGS_WIDTH);
            }
        }
    }
    room
}

/// Returns the longest form of the caption that fits, and its bounding box.
pub fn caption_area<'a>(role: &'a RoleCaption, site: &NodePlacement) -> (&'a str, Area) {
    let NodePlacement { at, radius, detail, caption_way: direction, .. } = *site;
    // In a column of clients, a caption has to be nearer to its own client than to the next.
    let is_in_column = radius <= LARGEST_CLIENT_RADIUS && direction.y > 0.0;
    let (font_size, gap) = (caption_size(detail), gap(if is_in_column { Detail::Brief } else { detail }));
    // A lone symbol gets less padding.
    let padding = |text: &str| {
        if text == role.sign && !text.starts_with(|first: char| first == '“' || first.is_ascii_alphabetic()) {
            4.0
        } else {
            8.0
        }
    };
    let half = |text: &str| text_width(text, font_size) / 2.0 + padding(text);
    let fits = |text: &&&String| 2.0 * half(text) <= site.caption_room;
    let texts = [&role.text, &role.short, &role.sign];
    let text = texts.iter().skip(usize::from(!site.wordy)).find(fits).unwrap_or(&texts[2]);
    let (half, height) = (half(text), height(detail));
    // Stay outside the node's rings. On a diagonal, a corner of the caption may come closer.
    let away =
        |direction: f64, half: f64| direction * (radius + gap) + (direction * 1.4).clamp(-1.0, 1.0) * (half - 4.0);
    let x = (at.x + away(direction.x, half)).min(site.stage_width - half - EDGE_MARGIN).max(half + EDGE_MARGIN);
    let y = at.y + direction.y * (radius + gap + height / 2.0);
    (text, Area::new(Point::new(x, y), half, height / 2.0))
}

/// Returns the font size of captions.
pub fn caption_size(detail: Detail) -> f64 {
    if detail == Detail::Full { 12.0 } else { MIN_FONT_SIZE }
}

fn height(detail: Detail) -> f64 {
    if detail == Detail::Full { 20.0 } else { 18.0 }
}

/// Returns the distance between a node and its caption.
fn gap(detail: Detail) -> f64 {
    if detail == Detail::Full { 18.0 } else { 11.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn role(text: &str) -> RoleCaption {
        RoleCaption {
            text: format!("follows 1.n1{text}"),
            short: "follows 1.n1".to_owned(),
            sign: "↑".to_owned(),
            owner: None,
            class: "",
        }
    }

    /// Returns small clusters, with and without clients, on stages of many sizes.
    fn stages() -> impl Iterator<Item = Ring> {
        let sizes = (300..1_000).step_by(10).flat_map(|width| [220.0, 290.0, 440.0].map(|height| (width, height)));
        let counts = || (1..=6).flat_map(|nodes| [(nodes, 0), (nodes, 4)]);
        sizes.flat_map(move |(width, height)| {
            counts().map(move |(nodes, clients)| Ring::with_clients(f64::from(width), height, nodes, clients))
        })
    }

    #[test]
    fn captions_of_few_nodes_keep_clear_of_each_other_and_of_nodes() {
        for (ring, text) in
            stages().flat_map(|ring| ["", " · granted", " · granted a lease"].map(|text| (ring.clone(), text)))
        {
            let role = role(text);
            let areas: Vec<Area> =
                (0..usize::from(ring.nodes)).map(|host_index| caption_area(&role, &ring.site(host_index)).1).collect();
            for (host_index, one) in areas.iter().enumerate() {
                let clear = |other: usize| !one.meets(&areas[other]) && one.distance(ring.places[other]) >= ring.radius;
                assert!(
                    (0..areas.len()).all(|other| other == host_index || clear(other)),
                    "{text:?} at {host_index}: {ring:?}"
                );
            }
        }
    }

    #[test]
    fn a_caption_is_nearer_to_its_client_than_to_the_next() {
        for (height, clients) in (280..=500).step_by(10).flat_map(|height| [(height, 3), (height, 4)]) {
            let ring = Ring::with_clients(390.0, f64::from(height), 3, clients);
            let area = caption_area(&role(""), &ring.site(3)).1;
            let [own, next] = [3, 4].map(|index| area.distance(ring.place(index)));
            assert!(ring.crowded_clients || own < next, "{clients} clients, {height} high: {own} and {next}");
        }
    }

    /// Nodes in other rows do not limit a caption's width.
    #[test]
    fn uses_the_full_caption_if_it_fits() {
        let role = role(" · granted a lease");
        let ring = Ring::with_clients(947.0, 290.0, 3, 1);
        assert!((0..3).all(|host_index| caption_area(&role, &ring.site(host_index)).0 == role.text), "{ring:?}");
    }
}
