//! Draws the space-time diagram as a standalone SVG, with colours as attributes and no external references.

use super::diagram::right_edge;
use super::svg::Svg;
use paxos_engine::node::NodeId;
use paxos_presentation::drawing::diagram::event_gap;
use paxos_presentation::drawing::diagram::labels::LABEL_SIZE;
use paxos_presentation::drawing::diagram::layout::{
    ColoredItem, DiagramOptions, Ink, Shape, colored_layout, height, line_y,
};
use paxos_presentation::drawing::diagram::placer::plate;
use paxos_presentation::drawing::diagram::time::{TimeScale, stretch};
use paxos_presentation::drawing::draw::{px, translate};
use paxos_presentation::drawing::hues::hue_color;
use paxos_presentation::drawing::palette::{DARK, LIGHT, Palette};
use paxos_presentation::drawing::stage::geometry::Point;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::spacetime::SpaceTimeWords;
use paxos_session::{RunHistory, View};

/// The options of [`spacetime_svg`].
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct SvgOptions {
    pub lang: Lang,
    /// Whether to use the dark theme.
    pub dark: bool,
    /// The width of a tick, in pixels.
    pub per_tick: f64,
}

const ROW_HEIGHT: f64 = 52.0;
/// The width of the column of node names.
const NAMES_WIDTH: f64 = 44.0;

/// Returns the diagram up to the cursor as a standalone SVG.
pub fn spacetime_svg(history: RunHistory<'_>, view: &View, options: &SvgOptions) -> String {
    let palette = if options.dark { &DARK } else { &LIGHT };
    let stretch = stretch(view.position, history.event_count());
    let scale = TimeScale::new(history.moments(), stretch, options.per_tick, event_gap(view));
    let now = scale.cursor(view.position, view.moment.tick as f64);
    let width = now + 120.0;
    let layout_options = DiagramOptions {
        lang: options.lang,
        nodes: view.nodes.len(),
        node_count: view.node_count,
        row: ROW_HEIGHT,
        until: view.position,
        now,
        window: (0.0, width),
        most: usize::MAX,
        manual: view.manual,
    };
    let items = colored_layout(history, &scale, &layout_options);
    let words = SpaceTimeWords::of(options.lang);
    // Include the labels in the width, because the last one may extend beyond all lines.
    let width = items.iter().map(|(item, _)| right_edge(item)).fold(width, f64::max);
    let (svg_width, svg_height) = (px(width + NAMES_WIDTH), px(height(&layout_options) + 8.0));
    let title = fill(words.title, &[("title", &words.diagram), ("tick", &view.moment.tick)]);
    let mut svg = Svg::begin(width + NAMES_WIDTH, height(&layout_options) + 8.0, &title);
    svg.element("rect", &[("width", &svg_width), ("height", &svg_height), ("fill", palette.panel)], None);
    svg.open("g", &[("transform", &translate(Point::new(NAMES_WIDTH, 0.0)))]);
    for item in &items {
        write_item(&mut svg, item, options.dark);
    }
    let cursor = format!("M{} 4V{}", px(now), px(height(&layout_options)));
    svg.element("path", &[("d", &cursor), ("stroke", palette.accent), ("stroke-width", "1.5")], None);
    svg.close("g");
    for node in &view.nodes {
        write_node_name(&mut svg, node.id, line_y(&layout_options, node.id), palette);
    }
    svg.end()
}

fn write_node_name(svg: &mut Svg, node: NodeId, y: f64, palette: &Palette) {
    let y = px(y + 4.5);
    let attributes =
        [("x", "12"), ("y", y.as_str()), ("fill", palette.ink), ("font-size", "13"), ("font-weight", "600")];
    svg.element("text", &attributes, Some(&node.to_string()));
}

/// Writes one path or text of the diagram.
pub fn write_item(svg: &mut Svg, (item, hue): &ColoredItem, dark: bool) {
    let palette = if dark { &DARK } else { &LIGHT };
    let neutral = if matches!(item.ink, Ink::Good | Ink::Star) { palette.ink } else { palette.dim };
    let color = hue.map_or(neutral, |hue| hue_color(hue, dark));
    match &item.shape {
        Shape::Text(at, text) => {
            let (x, anchor) = item.anchor(*at, text);
            let (x, y, size) = (px(x), px(at.y), px(LABEL_SIZE));
            let attributes =
                [("x", x.as_str()), ("y", &y), ("font-size", &size), ("text-anchor", anchor.unwrap_or_default())];
            if item.ink != Ink::Axis {
                svg.element("path", &[("d", &plate(*at, text).rounded_path(3.0)), ("fill", palette.panel)], None);
            }
            match hue {
                Some(_) => svg.text_with_value(&attributes, neutral, color, text),
                None => svg.text(&attributes, if item.ink == Ink::Bad { palette.bad } else { neutral }, text),
            }
        }
        Shape::Path(data) => {
            let style = path_style(item.ink, color, palette);
            let mut attributes = vec![
                ("d", data.as_str()),
                ("fill", style.fill),
                ("stroke", style.stroke),
                ("stroke-width", style.width),
                ("stroke-linecap", "round"),
                ("stroke-linejoin", "round"),
            ];
            if !style.dash.is_empty() {
                attributes.push(("stroke-dasharray", style.dash));
            }
            svg.element("path", &attributes, None);
        }
    }
}

struct PathStyle {
    stroke: &'static str,
    fill: &'static str,
    width: &'static str,
    dash: &'static str,
}

/// Returns the style of a path. Keep the values in sync with `spacetime.css`.
fn path_style(ink: Ink, color: &'static str, palette: &Palette) -> PathStyle {
    let line = |stroke, width, dash| PathStyle { stroke, fill: "none", width, dash };
    let body = |stroke, fill, width| PathStyle { stroke, fill, width, dash: "" };
    match ink {
        Ink::Life | Ink::Label => line(palette.dim, "1", ""),
        Ink::Down => line(palette.bad, "1", "1 6"),
        Ink::Grid => line(palette.line, "1", ""),
        Ink::Thin => line(color, "1.4", ""),
        Ink::Thick => line(color, "2.2", ""),
        Ink::UnderWay => line(color, "1.6", "6 4"),
        Ink::Lost => line(color, "1.4", ""),
        Ink::Cross => line(palette.bad, "2.5", ""),
        Ink::Hollow => body(color, palette.panel, "2"),
        Ink::Filled => body(color, color, "1"),
        Ink::Star => body(palette.panel, color, "1"),
        Ink::Small => body("none", palette.dim, "0"),
        Ink::Crash => line(palette.bad, "3", ""),
        Ink::Start => body(palette.dim, palette.panel, "2"),
        Ink::Fault => line(palette.bad, "1.5", "3 4"),
        Ink::Axis | Ink::Good | Ink::Bad | Ink::Dim => line("none", "0", ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_presentation::drawing::draw::text_width;
    use paxos_session::Session;
    use paxos_session::scenario::{gallery, parse};

    fn played() -> impl Iterator<Item = Session> {
        gallery().iter().map(|entry| {
            let mut session = Session::new(parse(entry.text).expect("a scenario of the gallery"));
            session.play_to(400);
            session
        })
    }

    #[test]
    fn the_svg_is_complete_and_self_contained() {
        for session in played() {
            for lang in Lang::ALL {
                let options = SvgOptions { lang, dark: lang == Lang::Zh, per_tick: 6.0 };
                let svg = spacetime_svg(session.history(), &session.view(), &options);
                assert!(svg.starts_with("<svg xmlns=") && svg.ends_with("</svg>\n"));
                for banned in ["NaN", "inf", "var(", "class=", "style=", "href"] {
                    assert!(!svg.contains(banned), "{banned}");
                }
                assert_eq!(svg.matches("<text").count(), svg.matches("</text>").count());
                let number = |text: &str, name: &str| -> f64 {
                    let (_, rest) = text.split_once(&format!("{name}=\"")).expect(name);
                    rest.split('"').next().and_then(|number| number.parse().ok()).expect("a number")
                };
                for text in svg.split("<text ").skip(1) {
                    let words = text.split(['>', '<']).nth(1).expect("words");
                    let width = text_width(words, number(text, "font-size"));
                    let end = number(text, "x") + if text.contains("text-anchor=\"end\"") { 0.0 } else { width };
                    assert!(end < number(&svg, "width") - 44.0, "{words} is cut off");
                }
            }
        }
    }
}
