//! A figure's poster: its first picture, as one SVG that suits every size and both themes.
//!
//! The title and the caption are HTML with the rules of `www/embed/frame.css`, so they wrap as they will in the frame.
//! Below them, container queries show one of several layouts.

use super::chain::Explanation;
use super::column::{draw_panels, width_of};
use super::figure::{dark_twins, draw_figure};
use super::panel::Panel;
use super::pen::Pen;
use super::runs::Rect;
use super::slide::without_hidden;
use super::spacetime::draw_layers;
use super::stage::StagePicture;
use super::storyboard::storyboard;
use super::svg::Svg;
use super::view::{board, draw_view, opening_chain, view_of};
use crate::ExportOptions;
use crate::departures::{departures, with_departures};
use paxos_drawing::draw::px;
use paxos_drawing::fixed::{HEIGHTS, UPRIGHT_HEIGHT, WIDTHS};
use paxos_drawing::flow::{Chart, Extent, Frame, Layout, Tense, Wanted};
use paxos_drawing::flow::{MAX_PANELS, Opening, naming_caption};
use paxos_drawing::logs::{MAX_SERVERS_IN_COLUMN, NodeLogs, SMALL_LOGS_WIDTH, StepLogs};
use paxos_drawing::options::FrameView;
use paxos_drawing::stage::geometry::{Point, Ring};
use paxos_drawing::stage::scope::{StageScope, values_only};
use paxos_engine::sim::Moment;
use paxos_i18n::Lang;
use paxos_i18n::frame::{introduction, longest_text};
use paxos_i18n::naming::protocol_title;
use paxos_i18n::puzzles;
use paxos_i18n::shell::{bilingual, words};
use paxos_session::Session;
use paxos_session::scenario::{Inline, inlines, plain_text};
use paxos_session::views::figure::{host_moment, named_caption};
use paxos_session::why::Chain;

const SVG: &str = "http://www.w3.org/2000/svg";
/// The heights for two runs. At the last one, a narrow frame stacks them.
const PAIR_HEIGHTS: [f64; 3] = [HEIGHTS[0], HEIGHTS[2], 445.0];
/// The heights for a flow above the sentences of a chain.
const CHAIN_HEIGHTS: [f64; 3] = [HEIGHTS[0], HEIGHTS[1], 380.0];
/// The least room for the steps with whole entries, as in `poster.css`.
const ROOMY_STRIP_WIDTH: f64 = 690.0;
/// The row in which a frame says where two runs diverge. A small frame has none.
const DIFFERENCE_HEIGHT: f64 = 34.0;
const ALL_HEIGHTS: [f64; 5] = [HEIGHTS[0], HEIGHTS[1], HEIGHTS[2], HEIGHTS[3], UPRIGHT_HEIGHT];
/// The heights in a figure of the default size: below a long caption, and below any other.
const USUAL_HEIGHTS: &[f64] = &[HEIGHTS[1], HEIGHTS[2]];
/// The room that a figure's title and a short caption take, and that of its controls.
const WORDS_HEIGHT: f64 = 84.0;
const CONTROLS_HEIGHT: f64 = 56.0;

/// The attributes of a figure that its poster and its stills depend on.
#[derive(Clone, Copy, Debug)]
pub struct PosterOptions<'a> {
    pub lang: Lang,
    pub moment: &'a str,
    pub end: &'a str,
    pub show: &'a str,
    pub is_read_only: bool,
    /// The heights of the layouts.
    pub heights: &'a [f64],
    pub scope: StageScope,
}

impl<'a> PosterOptions<'a> {
    /// Reads the attributes of `<paxos-playground>`.
    pub fn new(lang: Lang, attribute: impl Fn(&str) -> Option<&'a str>) -> Self {
        Self {
            lang,
            moment: attribute("moment").unwrap_or_default(),
            end: attribute("end").unwrap_or_default(),
            show: attribute("show").unwrap_or_default(),
            is_read_only: attribute("readonly").is_some(),
            heights: possible_heights(&attribute),
            scope: StageScope::Everything,
        }
    }
}

/// Returns the heights of the layouts that a figure with these attributes may show.
fn possible_heights<'a>(attribute: impl Fn(&str) -> Option<&'a str>) -> &'static [f64] {
    let pixels = attribute("height").map(|height| height.trim().trim_end_matches("px").parse::<u32>());
    let fitting = |pixels: u32| {
        let framing = if attribute("controls") == Some("none") { WORDS_HEIGHT } else { WORDS_HEIGHT + CONTROLS_HEIGHT };
        ALL_HEIGHTS.iter().filter(|height| **height <= f64::from(pixels) - framing).count().max(1)
    };
    match (pixels, attribute("pin").is_some()) {
        (None, false) => USUAL_HEIGHTS,
        (Some(Err(_)), _) => &ALL_HEIGHTS,
        // A pinned figure shrinks with the window.
        (None, true) => &ALL_HEIGHTS[..3],
        (Some(Ok(pixels)), true) => &ALL_HEIGHTS[..fitting(pixels)],
        // The lower of the two is for a long caption.
        (Some(Ok(pixels)), false) => &ALL_HEIGHTS[fitting(pixels).saturating_sub(2)..fitting(pixels)],
    }
}

pub struct Poster {
    pub svg: String,
    /// The title and the caption, for readers who cannot see the picture.
    pub alt: String,
    /// Whether it shows two runs, which a narrow figure stacks.
    pub is_pair: bool,
}

/// What a poster shows below its words.
struct Content<'a> {
    run: &'a Session,
    view: FrameView,
    explanation: Option<&'a Explanation>,
}

impl Content<'_> {
    fn is_pair(&self) -> bool {
        self.run.comparison().is_some() && self.view != FrameView::Diagram
    }
}

/// Draws the poster of a run whose story has been played.
pub fn poster(session: &Session, options: &PosterOptions<'_>) -> Poster {
    let (run, lang) = (at_first_picture(session, options.moment), options.lang);
    let (scenario, view) = (session.scenario(), run.view());
    let (title, protocol) = (bilingual(lang, &scenario.title), protocol_title(lang, view.protocol));
    let goal = scenario.is_puzzle().then(|| puzzles::goal(lang, scenario));
    let told = view.caption.as_ref().map(|it| words(lang, &it.words)).or(bilingual(lang, &scenario.about));
    let of_caption = Explanation::of_caption(&run, &view, lang).filter(|_| goal.is_none());
    let opening = opening_chain(session, [options.show, options.moment, options.end], lang)
        .filter(|_| of_caption.is_none() && goal.is_none());
    let told = goal.or(opening.as_ref().map(|it| it.question.as_str())).or(told);
    let text = told.map_or_else(|| introduction(&view, is_editable(&run, options), lang), str::to_owned);
    let explanation =
        of_caption.as_ref().or(opening.as_ref()).filter(|_| view_of(session, options.show) != FrameView::Panels);
    let shown = if explanation.is_some() { FrameView::Diagram } else { view_of(session, options.show) };
    let board = scenario.is_puzzle().then(|| board(&run));
    let ending = (shown == FrameView::Log && options.moment.is_empty()).then(|| at_last_picture(session, options));
    let content = Content { run: board.as_ref().or(ending.as_ref()).unwrap_or(&run), view: shown, explanation };
    let mut pen =
        Pen::new(content.run, &ExportOptions { chinese: lang.is_chinese(), ..ExportOptions::up_to_here(&run) });
    pen.svg.share_shapes();
    let strip = explanation.filter(|it| !it.logs.is_empty());
    if let Some(explanation) = strip {
        draw_strip(&mut pen, &run, explanation);
    }
    let rules = match shown {
        _ if strip.is_some() => String::new(),
        FrameView::Panels => draw_panel_layouts(&mut pen, session, options),
        _ => draw_layouts(&mut pen, &content, options),
    };
    let pictures = pen.svg.take();
    let departures = departures(lang, session);
    let name = with_departures(title.unwrap_or(protocol), departures.clone());
    let alt = format!("{name}{}{}", lang.pick(": ", "："), plain_text(&text));

    let mut svg = Svg::default();
    svg.open("svg", &[("xmlns", SVG), ("width", "100%"), ("height", "100%")]);
    svg.element("style", &[], Some(&[include_str!("poster.css"), &rules, &paint_rules(&pen.svg)].concat()));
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
    let asks_why = !scenario.is_exercise() && run.comparison().is_none();
    let keeps_chain_room = shown == FrameView::Diagram && asks_why && explanation.is_none();
    let classes = [scenario.caption_names().next().map(|_| "captions"), keeps_chain_room.then_some("asks")];
    svg.open("section", &[("class", &Vec::from_iter(classes.into_iter().flatten()).join(" "))]);
    if let Some(number) = run.caption_number_in(&view).filter(|_| opening.is_none() && goal.is_none()) {
        svg.element("mark", &[], Some(&number.to_string()));
    }
    write_markup(&mut svg, "aside", &longest_text(scenario, lang).unwrap_or_default());
    write_markup(&mut svg, "p", &text);
    svg.put(&if strip.is_some() {
        format!("</section>{pictures}")
    } else {
        format!("</section><div>{pictures}</div>")
    });
    if let Some(explanation) = explanation.filter(|_| strip.is_none()) {
        svg.open("ol", &[]);
        explanation.sentences.iter().for_each(|sentence| svg.element("li", &[], Some(sentence)));
        svg.close("ol");
    }
    svg.put("</main></foreignObject>");
    Poster { svg: svg.end(), alt, is_pair: content.is_pair() }
}

/// Draws the steps with their logs. Each has a roomy picture and a small one, of which the style sheet shows one.
fn draw_strip(pen: &mut Pen, run: &Session, explanation: &Explanation) {
    let lang = pen.lang;
    let fits_column = run.view().node_count <= MAX_SERVERS_IN_COLUMN;
    pen.svg.open("ol", &[("class", if fits_column { "strip column" } else { "strip" })]);
    let roomy = StepLogs::side_by_side(&explanation.logs, ROOMY_STRIP_WIDTH, lang);
    for ((logs, roomy), sentence) in explanation.logs.iter().zip(roomy).zip(&explanation.sentences) {
        pen.svg.open("li", &[]);
        for (class, (figure, size)) in [("roomy", roomy), ("small", logs.picture(SMALL_LOGS_WIDTH, false, lang))] {
            let [width, height] = [size.x, size.y].map(px);
            let view_box = format!("0 0 {width} {height}");
            let place = [("viewBox", view_box.as_str()), ("width", &width), ("height", &height)];
            pen.svg.open("svg", &[[("xmlns", SVG), ("class", class), ("fill", "none")], place].concat());
            draw_figure(pen, &figure);
            pen.svg.close("svg");
        }
        pen.svg.element("span", &[], Some(sentence));
        pen.svg.close("li");
    }
    pen.svg.close("ol");
}

/// Draws all panels, in one column and in two. They take the place of the caption, and shrink to fit.
fn draw_panel_layouts(pen: &mut Pen, session: &Session, options: &PosterOptions<'_>) -> String {
    let (from, to) = session.figure_range(options.moment, options.end);
    let mut stills =
        storyboard(session, &ExportOptions { from, to, ..ExportOptions::up_to_here(session) }, options.lang);
    stills.truncate(MAX_PANELS);
    let widths = [1, 2].map(width_of);
    let mut rules = "section{display:none}".to_owned();
    for (index, width) in widths.into_iter().enumerate() {
        let before = pen.svg.take();
        let height = draw_panels(pen, session, &stills, index + 1, 0.0);
        let panels = pen.svg.take();
        let (id, view_box) = (format!("v{index}"), format!("0 0 {} {}", px(width), px(height)));
        rules += &format!("@container {}{{#{id}{{display:block}}}}", band("width", &[widths[0], WIDTHS[2]], index));
        pen.svg.put(&before);
        pen.svg
            .open("svg", &[("xmlns", SVG), ("id", &id), ("viewBox", &view_box), ("preserveAspectRatio", "xMidYMin")]);
        pen.svg.put(&panels);
        pen.svg.close("svg");
    }
    rules
}

/// Returns the moment beyond which a figure shows nothing: its `end`, or an open question.
fn horizon(run: &Session, options: &PosterOptions<'_>) -> Option<Moment> {
    let question =
        run.story().last().filter(|text| text.is_open && !run.scenario().is_puzzle()).map(|text| text.moment);
    question.into_iter().chain(run.figure_moment(options.end)).min()
}

fn at_last_picture(session: &Session, options: &PosterOptions<'_>) -> Session {
    let mut run = session.clone();
    run.seek(horizon(session, options).into_iter().fold(Moment::after_tick(session.outline().end), Moment::min));
    run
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
            Inline::Text(text) => svg.write(text),
        }
    }
    svg.close(tag);
}

/// Draws a picture for each size. Returns the rules that show the one that `FixedLayout::within` picks.
fn draw_layouts(pen: &mut Pen, content: &Content<'_>, options: &PosterOptions<'_>) -> String {
    let (run, is_pair) = (content.run, content.is_pair());
    let chain = content.explanation.map(|it| &it.chain);
    let chart = (content.view == FrameView::Diagram).then(|| chart(run, options, chain));
    let sizes = sizes(content, options);
    let widths: Vec<f64> = sizes.iter().map(|(width, _)| *width).collect();
    let panel = Panel::new(run, content.view, options.lang);
    let mut rules = String::new();
    for (column, &(width, ref heights)) in sizes.iter().enumerate() {
        for (row, &height) in heights.iter().enumerate() {
            let (id, view_box) = (format!("v{column}{row}"), format!("0 0 {} {}", px(width), px(height)));
            let (across, down) = (band("width", &widths, column), band("height", heights, row));
            rules += &format!("@container {across} and {down}{{#{id}{{display:block}}}}");
            // A table starts at the top.
            let alignment = if matches!(content.view, FrameView::Log | FrameView::Tree) { "xMinYMin" } else { "" };
            pen.svg.open(
                "svg",
                &[("xmlns", SVG), ("id", &id), ("viewBox", &view_box), ("preserveAspectRatio", alignment)],
            );
            let whole = Rect::new(0.0, 0.0, width, height);
            let room = panel.as_ref().map_or(Some(whole), |panel| panel.draw(pen, whole));
            match (&chart, room) {
                (Some(chart), _) => draw_flow(pen, content, chart, (width, height), options),
                (None, None) => {}
                (None, Some(room)) if is_pair => {
                    let top = if width >= WIDTHS[2] || height > width { DIFFERENCE_HEIGHT } else { 0.0 };
                    draw_view(pen, run, content.view, Rect::new(0.0, top, room.width, height - top));
                }
                (None, Some(room)) if !alignment.is_empty() => draw_view(pen, run, content.view, room),
                (None, Some(room)) => draw_stage(pen, run, (room.width, height), options.scope),
            }
            pen.svg.close("svg");
        }
    }
    if matches!(content.view, FrameView::Log | FrameView::Tree) {
        rules += "div{border-top:1px solid var(--line);background:var(--panel)}";
    }
    rules
}

/// Returns each width with the heights that the figure can have at that width.
fn sizes(content: &Content<'_>, options: &PosterOptions<'_>) -> Vec<(f64, Vec<f64>)> {
    let (narrow, wide, widest) = (WIDTHS[0], WIDTHS[2], WIDTHS[4]);
    // A frame lays these out anew, so a few sizes do.
    if content.run.scenario().is_puzzle() {
        return vec![(narrow, vec![HEIGHTS[2], UPRIGHT_HEIGHT]), (wide, HEIGHTS[2..].to_vec())];
    }
    if content.explanation.is_some() {
        let [low, usual, stacked] = CHAIN_HEIGHTS;
        return vec![(narrow, vec![low, stacked]), (wide, vec![usual])];
    }
    if content.is_pair() {
        return [narrow, wide, widest].map(|width| (width, PAIR_HEIGHTS.to_vec())).into();
    }
    let is_flow = content.view == FrameView::Diagram;
    let heights = |width: f64| match options.heights {
        // Only a narrow figure has captions that push its picture down, or grows for its flow.
        [_, usual] if options.heights == USUAL_HEIGHTS && width >= wide => vec![*usual],
        [_, usual] if options.heights == USUAL_HEIGHTS && is_flow => vec![*usual, UPRIGHT_HEIGHT],
        heights => heights.iter().copied().filter(|height| is_flow || *height < UPRIGHT_HEIGHT).collect(),
    };
    WIDTHS.into_iter().map(|width| (width, heights(width))).collect()
}

/// Returns the condition under which a container gets this one of the sizes.
fn band(side: &str, sizes: &[f64], index: usize) -> String {
    let least = if index == 0 { 0.0 } else { sizes[index] };
    let most = sizes.get(index + 1).map(|next| format!(" and (max-{side}:{}px)", px(next - 0.6)));
    format!("(min-{side}:{}px){}", px((least - 0.5).max(0.0)), most.unwrap_or_default())
}

/// Returns the rules of the pictures' classes in both themes. Bold type has the page's weight.
pub(super) fn paint_rules(svg: &Svg) -> String {
    let light = svg.rules(&|property, value| Some(if property == "font-weight" { "650" } else { value }.to_owned()));
    let dark = svg.rules(&|_, value| dark_twins().find(|[light, _]| *light == value).map(|[_, dark]| dark.to_owned()));
    format!("{light}@media(prefers-color-scheme:dark){{{dark}}}")
}

fn draw_stage(pen: &mut Pen, run: &Session, (width, height): (f64, f64), scope: StageScope) {
    let (view, history) = (without_hidden(run, run.view()), run.history());
    let view = if scope == StageScope::Values { values_only(&view) } else { view };
    StagePicture::of_ring(Ring::within(scope, width, height, &view, history.sites())).draw(pen, &view, history, scope);
}

fn is_editable(run: &Session, options: &PosterOptions<'_>) -> bool {
    !options.is_read_only
        && !run.scenario().is_puzzle()
        && run.figure_moment(options.end).is_none()
        && run.fixity().is_none()
}

/// Returns the flow as far as the figure may show it.
fn chart(run: &Session, options: &PosterOptions<'_>, chain: Option<&Chain>) -> Chart {
    let (outline, view) = (run.outline(), run.view());
    let horizon = horizon(run, options);
    let end = horizon.into_iter().fold(Moment::after_tick(outline.end), Moment::min);
    let history = outline.history().unwrap_or_else(|| run.history());
    let count = history.moments().partition_point(|moment| *moment <= end);
    let extent = Extent { events: 0..count, end_tick: end.tick, hides_rest: horizon.is_some() }.around(view.position);
    let opening = Opening { caption: naming_caption(history, view.position), ..Opening::default() };
    let wanted = Wanted { is_editable: is_editable(run, options), opening, ..Wanted::new(extent, options.lang) };
    Chart::new(history, &view, &wanted, chain)
}

/// Draws the layers of the page's flow: the past, the pale future behind the cursor, the labels and the heads. Without
/// a `moment`, it is the finished picture.
fn draw_flow(
    pen: &mut Pen,
    content: &Content<'_>,
    chart: &Chart,
    (width, height): (f64, f64),
    options: &PosterOptions<'_>,
) {
    let (run, chain) = (content.run, content.explanation.map(|it| &it.chain));
    let frame = Frame::new(width, height - 1.0, chart);
    let layout = match chain {
        Some(chain) => Layout::around_chain(chart.clone(), frame, chain),
        None => Layout::new(chart.clone(), frame),
    };
    let layout = layout.without_controls();
    let (frame, view, panel) = (&layout.frame, run.view(), pen.palette.panel);
    let (seen, across) = frame.measure(Point::new(width, height));
    let outcome = chain.and_then(|chain| layout.number_places(chain).into_iter().flatten().next_back());
    let cursor = outcome.map_or_else(|| layout.cursor(view.position, view.moment.tick as f64), |at| frame.split(at).0);
    let is_finished = options.moment.is_empty() && chain.is_none() && !run.scenario().is_puzzle();
    let offset = if is_finished { 0.0 } else { layout.offset_that_shows(cursor, 0.0, seen) };
    let window = layout.stretch_in(offset..offset + seen);

    Rect::new(0.0, 0.0, width, height).draw(pen, 0.0, panel, "");
    pen.svg.open("g", &[("fill", "none"), ("stroke-linecap", "round"), ("stroke-linejoin", "round")]);
    // A nested picture clips its content.
    let clipped = |pen: &mut Pen, (start, end): (f64, f64), draw: &dyn Fn(&mut Pen)| {
        let (at, from, size) =
            (frame.size(start - offset, 0.0), frame.size(start, 0.0), frame.size(end - start, across));
        let [x, y, left, top, width, height] = [at.x, at.y, from.x, from.y, size.x.max(0.0), size.y.max(0.0)].map(px);
        let view_box = format!("{left} {top} {width} {height}");
        pen.svg.open("svg", &[("x", &x), ("y", &y), ("width", &width), ("height", &height), ("viewBox", &view_box)]);
        draw(pen);
        pen.svg.close("svg");
    };
    let whole = (offset, offset + seen);
    let now = (cursor - frame.tier_start(cursor)).max(offset);
    if chain.is_some() || is_finished {
        clipped(pen, whole, &|pen| draw_layers(pen, &layout, &window, chain));
    } else {
        for (tense, part) in [(Tense::Past, offset..now), (Tense::Future, now..offset + seen)] {
            if !part.is_empty() {
                let sheet = layout.sheet_around(frame.tier_of(cursor), &part, tense, &[]);
                clipped(pen, (part.start, part.end), &|pen| draw_figure(pen, &sheet));
            }
        }
        clipped(pen, whole, &|pen| draw_figure(pen, &layout.overlay(&window, view.position)));
        clipped(pen, whole, &|pen| draw_figure(pen, &layout.dots(cursor)));
    }
    if offset > 0.0 {
        let Point { x, y } = frame.gutter_size();
        Rect::new(0.0, 0.0, x, y).draw(pen, 0.0, panel, "");
    }
    let position = chain.map(|chain| chain.outcome.event + 1).or(is_finished.then_some(chart.events.end));
    let outline = run.outline();
    let history = outline.history().unwrap_or_else(|| run.history());
    let cluster = position.map_or_else(|| NodeLogs::of_view(&view), |position| NodeLogs::at(history, position));
    draw_figure(pen, &layout.heads(&cluster, chain.map(|chain| &chain.outcome)));
    draw_figure(pen, &layout.scrolled_words(offset, cursor));
    pen.svg.close("g");
}
