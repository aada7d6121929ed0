//! A figure's poster: its first picture, as one SVG that suits every size and both themes.
//!
//! The title and the caption are HTML with the rules of `www/embed/frame.css`, so they wrap as they will in the frame.
//! Below them, container queries show one of several layouts.

use super::figure::{dark_twins, draw_figure};
use super::pen::Pen;
use super::runs::{Rect, draw_runs};
use super::slide::without_hidden;
use super::stage::StagePicture;
use super::svg::{Svg, escape};
use crate::ExportOptions;
use crate::departures::{departures, with_departures};
use paxos_engine::sim::Moment;
use paxos_presentation::drawing::draw::{px, translate};
use paxos_presentation::drawing::fixed::{HEIGHTS, WIDTHS};
use paxos_presentation::drawing::flow::{Chart, ChartOptions, Frame, Layout, Tense, events_around};
use paxos_presentation::drawing::stage::geometry::{Point, Ring};
use paxos_presentation::drawing::stage::scope::{StageScope, values_only};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::frame::{introduction, longest_text};
use paxos_presentation::i18n::naming::protocol_title;
use paxos_presentation::i18n::shell::{bilingual, words};
use paxos_session::Session;
use paxos_session::scenario::{Inline, inlines, plain_text};
use paxos_session::views::figure::{host_moment, named_caption};

const SVG: &str = "http://www.w3.org/2000/svg";
/// The heights for two runs. At the last one, a narrow frame stacks them.
const PAIR_HEIGHTS: [f64; 3] = [HEIGHTS[0], HEIGHTS[2], 445.0];
/// The row in which a frame says where two runs diverge. A small frame has none.
const DIFFERENCE_HEIGHT: f64 = 34.0;
/// The row of the switch above a flow without a wide gutter, as in `flow.css`.
const SWITCH_HEIGHT: f64 = 30.0;

/// The attributes of a figure that its poster depends on.
#[derive(Clone, Copy, Debug)]
pub struct PosterOptions<'a> {
    pub lang: Lang,
    pub moment: &'a str,
    pub end: &'a str,
    pub shows_flow: bool,
    pub is_read_only: bool,
    /// The heights of the layouts.
    pub heights: &'a [f64],
    pub scope: StageScope,
}

impl<'a> PosterOptions<'a> {
    /// Reads the attributes of `<paxos-playground>`.
    pub fn new(lang: Lang, attribute: impl Fn(&str) -> Option<&'a str>) -> Self {
        let has_own_height = attribute("pin").or(attribute("height")).or(attribute("controls")).is_some();
        Self {
            lang,
            moment: attribute("moment").unwrap_or_default(),
            end: attribute("end").unwrap_or_default(),
            shows_flow: attribute("show") == Some("diagram"),
            is_read_only: attribute("readonly").is_some(),
            heights: if has_own_height { &HEIGHTS } else { &HEIGHTS[1..3] },
            scope: StageScope::Everything,
        }
    }
}

pub struct Poster {
    pub svg: String,
    /// The title and the caption, for readers who cannot see the picture.
    pub alt: String,
}

/// Draws the poster of a run whose story has been played.
pub fn poster(session: &Session, options: &PosterOptions<'_>) -> Poster {
    let (run, lang) = (at_first_picture(session, options.moment), options.lang);
    let (scenario, view) = (session.scenario(), run.view());
    let (title, protocol) = (bilingual(lang, &scenario.title), protocol_title(lang, view.protocol));
    let told = view.caption.as_ref().map(|it| words(lang, &it.words)).or(bilingual(lang, &scenario.about));
    let text = told.map_or_else(|| introduction(&view, lang), str::to_owned);
    let (pictures, rules) = layouts(&run, options);
    let departures = departures(lang, session);
    let name = with_departures(title.unwrap_or(protocol), departures.clone());
    let alt = format!("{name}{}{}", lang.pick(": ", "："), plain_text(&text));

    let mut svg = Svg::default();
    svg.open("svg", &[("xmlns", SVG), ("width", "100%"), ("height", "100%")]);
    svg.element("style", &[], Some(&[include_str!("poster.css"), &rules, &dark_rules(&pictures)].concat()));
    svg.open("foreignObject", &[("width", "100%"), ("height", "100%")]);
    svg.open("main", &[("xmlns", "http://www.w3.org/1999/xhtml"), ("lang", lang.tag())]);
    svg.open("header", &[]);
    svg.element("h1", &[], title.or(Some(protocol)));
    if let Some(departures) = &departures {
        svg.element("small", &[("class", "bad")], Some(departures));
    } else if title.is_some() {
        svg.element("small", &[], Some(protocol));
    }
    svg.close("header");
    svg.open("section", &[("class", if scenario.caption_names().next().is_some() { "captions" } else { "" })]);
    if let Some(number) = run.caption_number_in(&view) {
        svg.element("mark", &[], Some(&number.to_string()));
    }
    write_markup(&mut svg, "aside", &longest_text(scenario, lang).unwrap_or_default());
    write_markup(&mut svg, "p", &text);
    svg.put(&format!("</section><div>{pictures}</div></main></foreignObject>"));
    Poster { svg: svg.end(), alt }
}

/// Returns the run where its figure starts. Like the frame, it stops at the first open question.
fn at_first_picture(session: &Session, moment: &str) -> Session {
    let (mut run, story) = (session.clone(), session.story());
    let open = story.last().filter(|text| text.is_open);
    let number = named_caption(moment).and_then(|name| session.scenario().caption_number(name));
    let named = number.and_then(|number| story.iter().find(|text| text.number == Some(number)).or(open));
    let moment = host_moment(moment).unwrap_or_default();
    match named.or(open.filter(|open| open.moment < moment)) {
        Some(text) => run.seek_text(text),
        None => run.seek(moment),
    }
    run
}

fn write_markup(svg: &mut Svg, tag: &str, text: &str) {
    svg.open(tag, &[]);
    for piece in inlines(text) {
        match piece {
            Inline::Bold(text) => svg.element("b", &[], Some(text)),
            Inline::Code(text) => svg.element("code", &[], Some(text)),
            Inline::Link { text: Some(text), host, .. } => svg.element("u", &[], Some(&format!("{text} ({host})"))),
            Inline::Link { address, .. } => svg.element("u", &[], Some(address)),
            Inline::Text(text) => {
                let mut escaped = String::new();
                escape(&mut escaped, text);
                svg.put(&escaped);
            }
            _ => {}
        }
    }
    svg.close(tag);
}

/// Returns a picture for each size, and the rules that show the one that `FixedLayout::within` picks.
fn layouts(run: &Session, options: &PosterOptions<'_>) -> (String, String) {
    let mut pen = Pen::new(run, &ExportOptions { chinese: options.lang == Lang::Zh, ..ExportOptions::up_to_here(run) });
    let is_pair = run.comparison().is_some() && !options.shows_flow;
    let heights = if is_pair { &PAIR_HEIGHTS } else { options.heights };
    let chart = options.shows_flow.then(|| chart(run, options));
    let mut rules = String::new();
    for (column, &width) in WIDTHS.iter().enumerate() {
        for (row, &height) in heights.iter().enumerate() {
            let (id, view_box) = (format!("v{column}{row}"), format!("0 0 {} {}", px(width), px(height)));
            let (across, down) = (band("width", &WIDTHS, column), band("height", heights, row));
            rules += &format!("@container {across} and {down}{{#{id}{{display:block}}}}");
            pen.svg.open("svg", &[("xmlns", SVG), ("id", &id), ("viewBox", &view_box)]);
            match &chart {
                Some(chart) => draw_flow(&mut pen, run, chart, (width, height), options),
                None if is_pair => {
                    let top = if width >= WIDTHS[2] || height > width { DIFFERENCE_HEIGHT } else { 0.0 };
                    draw_runs(&mut pen, run, Rect::new(0.0, top, width, height - top), false);
                }
                None => draw_stage(&mut pen, run, (width, height), options.scope),
            }
            pen.svg.close("svg");
        }
    }
    (pen.svg.take(), rules)
}

/// Returns the condition under which a container gets this one of the sizes.
fn band(side: &str, sizes: &[f64], index: usize) -> String {
    let least = if index == 0 { 0.0 } else { sizes[index] };
    let most = sizes.get(index + 1).map(|next| format!(" and (max-{side}:{}px)", px(next - 0.6)));
    format!("(min-{side}:{}px){}", px((least - 0.5).max(0.0)), most.unwrap_or_default())
}

fn dark_rules(pictures: &str) -> String {
    let mut rules = String::new();
    for ([light, dark], property) in dark_twins().flat_map(|twins| [(twins, "fill"), (twins, "stroke")]) {
        if pictures.contains(&format!("{property}=\"{light}\"")) {
            rules += &format!("[{property}='{light}']{{{property}:{dark}}}");
        }
    }
    format!("@media(prefers-color-scheme:dark){{{rules}}}")
}

fn draw_stage(pen: &mut Pen, run: &Session, (width, height): (f64, f64), scope: StageScope) {
    let (view, history) = (without_hidden(run, run.view()), run.history());
    let view = if scope == StageScope::Values { values_only(&view) } else { view };
    StagePicture::of_ring(Ring::within(scope, width, height, &view, history.sites())).draw(pen, &view, history, scope);
}

fn is_editable(run: &Session, options: &PosterOptions<'_>) -> bool {
    !options.is_read_only && run.figure_moment(options.end).is_none() && run.fixity().is_none()
}

/// Returns the flow as far as the figure may show it.
fn chart(run: &Session, options: &PosterOptions<'_>) -> Chart {
    let (outline, view) = (run.outline(), run.view());
    let question = run.story().last().filter(|text| text.is_open).map(|text| text.moment);
    let horizon = question.into_iter().chain(run.figure_moment(options.end)).min();
    let end = horizon.into_iter().fold(Moment::after_tick(outline.end), Moment::min);
    let history = outline.history().unwrap_or_else(|| run.history());
    let count = history.moments().partition_point(|moment| *moment <= end);
    let mut charted = ChartOptions::new(&view, events_around(view.position, count), options.lang);
    charted.end_tick = if charted.events.end == count { end.tick } else { 0 };
    charted.hides_rest = horizon.is_some();
    charted.has_grips = is_editable(run, options);
    Chart::new(history, &charted)
}

/// Draws the layers of the page's flow: the past, the pale future behind the cursor, the labels and the heads.
fn draw_flow(pen: &mut Pen, run: &Session, chart: &Chart, (width, height): (f64, f64), options: &PosterOptions<'_>) {
    let has_switch = is_editable(run, options);
    let has_gutter = Frame::new(width, height, &chart.lanes).has_wide_gutter();
    let top = if has_switch && !has_gutter { SWITCH_HEIGHT } else { 0.0 };
    let layout = Layout::new(chart.clone(), Frame::new(width, height - top - 1.0, &chart.lanes));
    let (frame, view, panel) = (&layout.frame, run.view(), pen.palette.panel);
    let (seen, across) = frame.split(Point::new(width, height - top));
    let cursor = layout.cursor(view.position, view.moment.tick as f64);
    let offset = layout.offset_that_shows(cursor, 0.0, seen);
    let window = offset..offset + seen;

    Rect::new(0.0, 0.0, width, height).draw(pen, 0.0, panel, "");
    let round = [("stroke-linecap", "round"), ("stroke-linejoin", "round")];
    pen.svg.open("g", &[("transform", &translate(Point::new(0.0, top))), ("fill", "none"), round[0], round[1]]);
    let past = (offset, cursor.max(offset), layout.sheet(&window, Tense::Past, &[]));
    let future = (cursor.max(offset), window.end, layout.sheet(&window, Tense::Future, &[]));
    let labels = (offset, window.end, layout.overlay(&window, view.position, &[]));
    for (start, end, figure) in [past, future, labels, (offset, window.end, layout.dots(cursor))] {
        // A nested picture clips its content.
        let (at, from, size) =
            (frame.point(start - offset, 0.0), frame.point(start, 0.0), frame.point(end - start, across));
        let [x, y, left, top, width, height] = [at.x, at.y, from.x, from.y, size.x.max(0.0), size.y.max(0.0)].map(px);
        let view_box = format!("{left} {top} {width} {height}");
        pen.svg.open("svg", &[("x", &x), ("y", &y), ("width", &width), ("height", &height), ("viewBox", &view_box)]);
        draw_figure(pen, &figure);
        pen.svg.close("svg");
    }
    if offset > 0.0 {
        let Point { x, y } = frame.point(frame.lanes_start(), across);
        Rect::new(0.0, 0.0, x, y).draw(pen, 0.0, panel, "");
    }
    draw_figure(pen, &layout.heads(&view.nodes));
    draw_figure(pen, &layout.scrolled_words(offset, cursor));
    pen.svg.close("g");
}
