//! Splits the diagram into tiles, so that scrolling and new events render only the affected ones. Within a tile,
//! strokes of the same style merge into one path, which cuts the number of elements to a tenth.

use paxos_presentation::drawing::diagram::labels::LABEL_SIZE;
use paxos_presentation::drawing::diagram::layout::{ColoredItem, DiagramItem, Ink, Shape};
use paxos_presentation::drawing::diagram::placer::plate;
use paxos_presentation::drawing::draw::{px, text_width};
use paxos_presentation::drawing::hues::hue_class;
use paxos_presentation::drawing::stage::figure::around_value;
use paxos_session::views::value_colors::Hue;
use std::rc::Rc;
use yew::prelude::*;

/// The tile width, in pixels.
const TILE_WIDTH: f64 = 240.0;
/// A label starts at most this many pixels to the right of its event.
const LABEL_INDENT: f64 = 12.0;
/// The class of a hidden text.
const CLIPPED: &str = "is-clipped";

/// A layer of the diagram. An overlay between the two layers dims the future. Labels lie above it, so those of past
/// events stay readable.
#[derive(Clone, Copy, PartialEq)]
pub enum Layer {
    /// Strokes and the axis, below the overlay.
    Ground,
    /// Labels, dimmed to the right of this x coordinate.
    Labels(f64),
}

pub struct Tile {
    index: i64,
    labels: bool,
    items: Rc<Vec<ColoredItem>>,
}

/// Groups the items by layer and tile.
pub fn split_into_tiles(items: Vec<ColoredItem>) -> Vec<Tile> {
    let mut tiles: Vec<((bool, i64), Vec<ColoredItem>)> = Vec::new();
    for item in items {
        let key = (is_label(&item.0), (item.0.x / TILE_WIDTH).floor() as i64);
        match tiles.binary_search_by_key(&key, |(key, _)| *key) {
            Ok(at) => tiles[at].1.push(item),
            Err(at) => tiles.insert(at, (key, vec![item])),
        }
    }
    tiles.into_iter().map(|((labels, index), items)| Tile { index, labels, items: Rc::new(items) }).collect()
}

impl Tile {
    /// Limits the viewport's edges to the range in which they can cut this tile's texts.
    fn edges(&self, (left, right): (f64, f64)) -> (f64, f64) {
        let start = self.index as f64 * TILE_WIDTH;
        (
            left.clamp(start - TILE_WIDTH, start + TILE_WIDTH + LABEL_INDENT),
            right.clamp(start, start + 2.0 * TILE_WIDTH),
        )
    }
}

/// Renders one layer and highlights the selected message. `edges` are the x coordinates of the viewport's sides.
pub fn render_layer(tiles: &[Tile], layer: Layer, picked: Option<u32>, edges: (f64, f64)) -> Html {
    let here = match layer {
        Layer::Ground => f64::INFINITY,
        Layer::Labels(here) => here,
    };
    let labels = layer != Layer::Ground;
    let has = |tile: &Tile, id: u32| tile.items.iter().any(|(item, _)| item.message == Some(id));
    html! {
        for tile in tiles.iter().filter(|tile| tile.labels == labels) {
            // Pass each tile only the cursor position and selection that affect it, so that other tiles skip rendering.
            <TileMark
                key={format!("{labels}{}", tile.index)} items={Rc::clone(&tile.items)} picked={picked.filter(|id| has(tile, *id))}
                here={here.clamp(tile.index as f64 * TILE_WIDTH - 1.0, (tile.index + 1) as f64 * TILE_WIDTH)}
                edges={tile.edges(edges)}
            />
        }
    }
}

#[derive(Properties)]
struct TileMarkProps {
    items: Rc<Vec<ColoredItem>>,
    picked: Option<u32>,
    here: f64,
    edges: (f64, f64),
}

impl TileMarkProps {
    /// Hides a text that the viewport cuts, because the rest would mislead: 150 would read as 50. On the right, labels
    /// of past events stay, because they describe the latest steps.
    fn text_state(&self, item: &DiagramItem, x: f64, text: &str) -> Option<&'static str> {
        let ((left, right), is_to_come) = (self.edges, item.x > self.here);
        if x < left || (is_to_come || item.ink == Ink::Axis) && x + text_width(text, LABEL_SIZE) > right {
            return Some(CLIPPED);
        }
        is_to_come.then_some("is-to-come")
    }
}

impl PartialEq for TileMarkProps {
    fn eq(&self, other: &Self) -> bool {
        // The pointers are usually equal, which avoids comparing every item.
        (self.picked, self.here, self.edges) == (other.picked, other.here, other.edges)
            && (Rc::ptr_eq(&self.items, &other.items) || self.items == other.items)
    }
}

#[component]
fn TileMark(props: &TileMarkProps) -> Html {
    let is_picked = |(item, _): &&ColoredItem| item.message.is_some() && item.message == props.picked;
    let texts = props.items.iter().filter_map(|(item, hue)| match &item.shape {
        Shape::Text(at, text) => Some((item, hue, at, text, props.text_state(item, at.x, text))),
        Shape::Path(_) => None,
    });
    let mut plates = String::new();
    for (item, _, at, text, state) in texts.clone() {
        if is_label(item) && state != Some(CLIPPED) {
            plates.push_str(&plate(*at, text).rounded_path(3.0));
        }
    }
    html! {
        <g>
            for (ink, hue, data) in strokes(props.items.iter().filter(|item| !is_picked(item))) {
                <path class={class(ink, hue, None)} d={data} />
            }
            for (ink, hue, data) in strokes(props.items.iter().filter(is_picked)) {
                <path class={class(ink, hue, Some("is-picked"))} d={data} />
            }
            if !plates.is_empty() {
                <path class="st-plate" d={plates} />
            }
            for (item, hue, at, text, state) in texts {
                <text class={class(item.ink, *hue, state)} text-anchor={item.anchor(*at, text).1}
                    x={px(item.anchor(*at, text).0)} y={px(at.y)}>{ label(text, *hue) }</text>
            }
        </g>
    }
}

/// Wraps the value of a coloured label, so that the style sheet can leave the rest neutral.
fn label(text: &str, hue: Option<Hue>) -> Html {
    match hue.map(|_| around_value(text)) {
        Some([before, value, after]) => html! { <>{ before }<tspan>{ value }</tspan>{ after }</> },
        None => text.into(),
    }
}

fn class(ink: Ink, hue: Option<Hue>, more: Option<&'static str>) -> Classes {
    classes!(ink_class(ink), hue.map(hue_class), more)
}

/// Merges strokes of the same style into one path each, in order of first appearance.
fn strokes<'a>(items: impl Iterator<Item = &'a ColoredItem>) -> Vec<(Ink, Option<Hue>, String)> {
    let mut found: Vec<(Ink, Option<Hue>, String)> = Vec::new();
    for (item, hue) in items {
        let Shape::Path(data) = &item.shape else { continue };
        match found.iter_mut().find(|(ink, known, _)| (*ink, *known) == (item.ink, *hue)) {
            Some((.., all)) => all.push_str(data),
            None => found.push((item.ink, *hue, data.clone())),
        }
    }
    found
}

fn is_label(item: &DiagramItem) -> bool {
    matches!(item.shape, Shape::Text(..)) && item.ink != Ink::Axis
}

fn ink_class(ink: Ink) -> &'static str {
    match ink {
        Ink::Life => "st-life",
        Ink::Down => "st-down",
        Ink::Grid => "st-grid",
        Ink::Axis => "st-axis",
        Ink::Thin => "st-thin",
        Ink::Thick => "st-thick",
        Ink::UnderWay => "st-under-way",
        Ink::Lost => "st-lost",
        Ink::Cross => "st-cross",
        Ink::Hollow => "st-hollow",
        Ink::Filled => "st-filled",
        Ink::Star => "st-star",
        Ink::Small => "st-small",
        Ink::Crash => "st-crash",
        Ink::Start => "st-start",
        Ink::Fault => "st-fault",
        Ink::Label => "st-label",
        Ink::Good => "st-good",
        Ink::Bad => "st-bad",
        Ink::Dim => "st-dim",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strokes_of_one_style_merge_in_order_of_first_appearance() {
        let item = |ink, hue, data: &str| {
            (DiagramItem { shape: Shape::Path(data.into()), ink, owner: None, x: 1.0, message: None }, hue)
        };
        let (one, other) = (Some(Hue { family: 0, shade: 0 }), None);
        let items = [
            item(Ink::Thin, one, "M0 0H9"),
            item(Ink::Thick, one, "M0 1H9"),
            item(Ink::Thin, other, "M0 2H9"),
            item(Ink::Thin, one, "M0 3H9"),
        ];
        let expected = [
            (Ink::Thin, one, "M0 0H9M0 3H9".to_owned()),
            (Ink::Thick, one, "M0 1H9".to_owned()),
            (Ink::Thin, other, "M0 2H9".to_owned()),
        ];
        assert_eq!(strokes(items.iter()), expected);
    }
}
