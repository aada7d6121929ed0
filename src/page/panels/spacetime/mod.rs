//! The space-time diagram. Each node is a line, each message is an arrow, and time runs to the right.
//!
//! [`drawing`](paxos_presentation::drawing::diagram) lays the diagram out as a list of strokes and texts. This
//! component renders the visible part of that list in tiles. A large window magnifies the whole drawing, so lengths
//! here are in the drawing's own pixels, and are converted where they meet the DOM.

mod tiles;
mod viewport;

use self::tiles::{Layer, render_layer, split_into_tiles};
use self::viewport::{DiagramInputs, RenderedRange, rightmost_cursor, use_cursor, use_diagram_frame};
use crate::page::browser::clock::DisplayClock;
use crate::page::browser::platform;
use crate::page::state::model::{HistoryHandle, Selection, Shared};
use crate::page::widgets::measure::{is_in_lesson, use_size};
use paxos_export::picture::{SvgOptions, spacetime_svg};
use paxos_presentation::drawing::diagram::event_gap;
use paxos_presentation::drawing::diagram::labels::LABEL_SIZE;
use paxos_presentation::drawing::diagram::layout::{
    BOTTOM, DiagramOptions, TOP, colored_layout, height, line_y, message_at,
};
use paxos_presentation::drawing::diagram::time::{LEFT, MAX_DISPLAYED_EVENTS, TimeScale};
use paxos_presentation::drawing::draw::px;
use paxos_presentation::drawing::stage::geometry::{Point, SMALL_STAGE};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::spacetime::SpaceTimeWords;
use paxos_session::{RunHistory, View};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SpaceTimeProps {
    pub view: Shared<View>,
    /// All simulated events, including those after the cursor.
    pub history: HistoryHandle,
    pub lang: Lang,
    pub selection: Option<Selection>,
    pub on_select: Callback<Option<Selection>>,
    /// Seeks to the state after the given number of events.
    pub on_seek: Callback<usize>,
    pub clock: DisplayClock,
}

/// The zoom levels, in pixels per tick.
const SCALES: [f64; 7] = [1.5, 2.5, 4.0, 6.0, 9.0, 14.0, 22.0];
/// The finer levels from which a lesson picks, because its labels need all the width that there is.
const LESSON_SCALES: [f64; 6] = [4.0, 2.9, 2.2, 1.9, 1.7, 1.5];
/// The zoom level of a lesson that fits at no level.
const SCROLLING_LESSON_SCALE: f64 = 2.5;
/// The window's width divided by the font size of labels, which gives 14 pixels at a width of 1920.
const WINDOW_PER_FONT_SIZE: f64 = 135.0;
const MAX_FONT_SIZE: f64 = 17.0;
/// The drawing is magnified only while its lifelines stay this far apart.
const ROOMY_ROW: f64 = 24.0;
/// With more messages in flight than this, their lines are not dashed.
const CROWD_THRESHOLD: usize = 60;
/// The drawing grows in steps of this many pixels.
const WIDTH_STEP: f64 = 480.0;
/// A lesson with more events than this fits into no viewport.
const MAX_FITTED_EVENTS: usize = 1_000;
/// The cursor and the veil over the future begin below the numbers on the axis.
const AXIS_HEIGHT: f64 = 14.0;
/// The width of the column of node names, in pixels.
const NAMES_WIDTH: f64 = 40.0;

fn window_width() -> f64 {
    web_sys::window().and_then(|window| window.inner_width().ok()?.as_f64()).unwrap_or_default()
}

/// Returns the initial zoom level. It is higher in a wide window, where a short run would huddle in one corner.
fn first_scale() -> f64 {
    if window_width() >= 1500.0 { 9.0 } else { 6.0 }
}

/// Returns the factor by which the drawing grows in a wide window, as far as its lifelines fit into `height`. Labels
/// get a whole font size.
fn magnification(window_width: f64, height: f64, lifelines: usize) -> f64 {
    let fitting = LABEL_SIZE * height / (TOP + BOTTOM + ROOMY_ROW * lifelines.saturating_sub(1) as f64);
    (window_width / WINDOW_PER_FONT_SIZE).min(fitting).floor().clamp(LABEL_SIZE, MAX_FONT_SIZE) / LABEL_SIZE
}

/// Returns the size of the scroll container `root` in the drawing's pixels, and the magnification.
#[hook]
fn use_magnified_size(root: &NodeRef, lifelines: usize) -> ((f64, f64), f64) {
    let (width, height) = use_size(root).unwrap_or((800.0, 190.0));
    let factor = *use_memo((width, height, lifelines), |_| {
        // The outer height ignores the scroll bar, which comes and goes with the magnification.
        let outer = root.cast::<web_sys::HtmlElement>().map_or(0, |root| root.offset_height());
        magnification(window_width(), height.max(f64::from(outer)), lifelines)
    });
    ((width / factor, height / factor), factor)
}

/// Returns the zoom level, and a setter for the user's own choice. A lesson zooms out as its run grows, because its
/// captions compare several round trips.
#[hook]
fn use_zoom(inputs: &DiagramInputs, is_lesson: bool, seen: f64, apart: f64) -> (f64, UseStateSetter<Option<f64>>) {
    let (chosen, first) = (use_state_eq(|| None), *use_memo(is_lesson, |_| first_scale()));
    let setter = chosen.setter();
    use_effect_with(is_lesson, move |_| setter.set(None));
    let usual = || if is_lesson { inputs.history.read(|history| lesson_scale(history, seen, apart)) } else { first };
    (chosen.unwrap_or_else(usual), chosen.setter())
}

/// Returns the highest zoom level at which a viewport `seen` pixels wide shows the whole run, or else
/// [`SCROLLING_LESSON_SCALE`].
fn lesson_scale(history: RunHistory<'_>, seen: f64, apart: f64) -> f64 {
    let events = history.event_count().min(MAX_FITTED_EVENTS);
    let fits = |level: &f64| {
        let scale = TimeScale::new(history.moments(), 0..events, *level, apart);
        scale.event(events) + NAMES_WIDTH <= rightmost_cursor(seen, true)
    };
    // A narrow viewport cannot show a whole lesson at any level.
    let lowest = if seen < SMALL_STAGE { SCROLLING_LESSON_SCALE } else { 0.0 };
    LESSON_SCALES.into_iter().find(|level| *level >= lowest && fits(level)).unwrap_or(SCROLLING_LESSON_SCALE)
}

/// The diagram component, which fills its container.
#[component]
pub fn SpaceTime(props: &SpaceTimeProps) -> Html {
    let SpaceTimeProps { view, lang, .. } = props;
    let crowded = view.messages.len() > CROWD_THRESHOLD;
    let words = SpaceTimeWords::of(*lang);
    let root = use_node_ref();
    let (size, factor) = use_magnified_size(&root, view.nodes.len());
    let is_lesson = is_in_lesson(&root);
    let apart = event_gap(view);
    let look = use_diagram_frame(props, crowded, factor);
    let (zoom, set_zoom) = use_zoom(&look.inputs, is_lesson, size.0, apart);
    let DiagramInputs { history, first, position, .. } = &look.inputs;
    let scale = use_memo((history.clone(), *first, zoom, apart), |(history, first, zoom, apart)| {
        history.read(|history| {
            let end = history.event_count().min(first + MAX_DISPLAYED_EVENTS);
            TimeScale::new(history.moments(), *first.min(&end)..end, *zoom, *apart)
        })
    });
    // If the scale reaches the end of the history, the cursor may be past the last event.
    let end = match scale.shows(view.event_count) {
        true => scale.tick(scale.last_tick().max(view.moment.tick) as f64),
        false => scale.frontier(),
    };
    // Grow in large steps, because each resize repaints the whole drawing.
    let width = (((end + 240.0) / WIDTH_STEP).ceil() * WIDTH_STEP).max(size.0 - NAMES_WIDTH - 2.0);
    let here = scale.cursor(*position, view.moment.tick as f64) + NAMES_WIDTH;
    let sight = look.viewport(&root, size.0, width + NAMES_WIDTH, is_lesson);
    let edges = (look.left, look.left + size.0 - NAMES_WIDTH);
    let options = options(props, size, &look.part(&sight, here), &scale);
    let tiles =
        use_memo((history.clone(), options.clone(), Shared::from(Rc::clone(&scale))), |(history, options, scale)| {
            history.read(|history| split_into_tiles(colored_layout(history, scale, options)))
        });
    let cursor = use_cursor(props, *position, &scale, &sight);
    let onclick = use_seek(props, &scale, &options, factor);
    let onmousemove = (view.event_count > 0).then(|| on_hover(props, &scale, &options, factor));
    let high = height(&options);
    let here = position.checked_sub(1).map_or(f64::NEG_INFINITY, |last| scale.event(last));
    let picked = match props.selection {
        Some(Selection::Message(id)) => Some(id),
        _ => None,
    };
    html! {
        <div class="spacetime">
            <div ref={root} class="spacetime-scroll" tabindex="0" role="group" aria-label={words.diagram} aria-description={words.help} onscroll={look.onscroll.clone()}>
                <svg class="spacetime-names" viewBox={view_box(NAMES_WIDTH, high)} width={px(NAMES_WIDTH * factor)} height={px(high * factor)} aria-hidden="true">
                    for node in view.nodes.iter() {
                        <text x="10" y={px(line_y(&options, node.id) + 4.5)}>{ node.id.to_string() }</text>
                    }
                </svg>
                <svg class={classes!("spacetime-drawing", crowded.then_some("is-crowded"))} viewBox={view_box(width, high)} width={px(width * factor)} height={px(high * factor)} role="img" aria-label={words.diagram} {onclick} {onmousemove}>
                    { render_layer(&tiles, Layer::Ground, picked, edges) }
                    <g ref={cursor} class="cursor" transform="translate(0 0)">
                        <rect class="cursor-veil" y={px(AXIS_HEIGHT)} width={px(width + 20_000.0)} height={px(high - AXIS_HEIGHT)} />
                        <path class="cursor-line" d={format!("M0 {AXIS_HEIGHT}V{}", px(high - BOTTOM / 2.0))} />
                    </g>
                    { render_layer(&tiles, Layer::Labels(here), None, edges) }
                </svg>
                if view.event_count == 0 {
                    <p class="spacetime-empty">{ words.empty }</p>
                }
            </div>
            { tools(props, zoom, &set_zoom) }
        </div>
    }
}

fn view_box(width: f64, height: f64) -> String {
    format!("0 0 {} {}", px(width), px(height))
}

fn options(props: &SpaceTimeProps, size: (f64, f64), part: &RenderedRange, scale: &TimeScale) -> DiagramOptions {
    let view = &props.view;
    let rows = view.nodes.len().saturating_sub(1).max(1) as f64;
    let row = ((size.1 - TOP - BOTTOM) / rows).clamp(19.0, 120.0);
    let frontier = scale.tick(scale.last_tick().max(view.frontier.tick) as f64);
    DiagramOptions {
        lang: props.lang,
        nodes: view.nodes.len(),
        node_count: view.node_count,
        row,
        until: usize::MAX,
        // Draw messages that are still in flight after the last simulated event up to their due time. The overlay to
        // the right of the cursor marks that part as the future.
        now: if view.manual { frontier } else { f64::INFINITY },
        window: part.window,
        most: part.most,
        manual: view.manual,
    }
}

/// Returns the drawing under the mouse, and the point in it.
fn pointed_at(event: &MouseEvent, factor: f64) -> Option<(web_sys::Element, Point)> {
    let drawing = event.target_dyn_into::<web_sys::Element>()?.closest("svg").ok()??;
    let area = drawing.get_bounding_client_rect();
    let (x, y) = (f64::from(event.client_x()) - area.x(), f64::from(event.client_y()) - area.y());
    Some((drawing, Point::new(x / factor, y / factor)))
}

/// A click near a message selects it. Any other click seeks to that moment.
#[hook]
fn use_seek(
    props: &SpaceTimeProps,
    scale: &Rc<TimeScale>,
    options: &DiagramOptions,
    factor: f64,
) -> Callback<MouseEvent> {
    let (scale, options, history) = (Rc::clone(scale), options.clone(), props.history.clone());
    let (on_seek, on_select) = (props.on_seek.clone(), props.on_select.clone());
    Callback::from(move |event: MouseEvent| {
        let Some((_, at)) = pointed_at(&event, factor) else { return };
        match history.read(|history| message_at(history, &scale, &options, at)) {
            Some(id) => on_select.emit(Some(Selection::Message(id))),
            None => on_seek.emit(scale.position(at.x.max(LEFT) + 2.0)),
        }
    })
}

/// Keeps the id of the message under the mouse in `data-hovered`, for the hover tip and the style sheet.
fn on_hover(
    props: &SpaceTimeProps,
    scale: &Rc<TimeScale>,
    options: &DiagramOptions,
    factor: f64,
) -> Callback<MouseEvent> {
    let (scale, options, history) = (Rc::clone(scale), options.clone(), props.history.clone());
    Callback::from(move |event: MouseEvent| {
        let Some((drawing, at)) = pointed_at(&event, factor).filter(|_| event.buttons() == 0) else { return };
        let _ = match history.read(|history| message_at(history, &scale, &options, at)) {
            Some(id) => drawing.set_attribute("data-hovered", &id.to_string()),
            None => drawing.remove_attribute("data-hovered"),
        };
    })
}

fn tools(props: &SpaceTimeProps, zoom: f64, set_zoom: &UseStateSetter<Option<f64>>) -> Html {
    let words = SpaceTimeWords::of(props.lang);
    let step = |level: Option<f64>| {
        let setter = set_zoom.clone();
        Callback::from(move |_: MouseEvent| setter.set(Some(level.unwrap_or(zoom))))
    };
    let svg = {
        let (history, view, lang) = (props.history.clone(), props.view.clone(), props.lang);
        move || {
            let options = SvgOptions { lang, dark: platform::is_dark(), per_tick: zoom };
            history.read(|history| spacetime_svg(history, &view, &options))
        }
    };
    let copy = {
        let svg = svg.clone();
        Callback::from(move |_: MouseEvent| platform::copy(&svg(), |_| ()))
    };
    let save = Callback::from(move |_: MouseEvent| {
        platform::save_file("paxos-space-time.svg", "image/svg+xml", &svg());
    });
    html! {
        <div class="spacetime-tools">
            { button(words.zoom_out, html! { "−" }, step(SCALES.into_iter().rfind(|level| *level < zoom))) }
            { button(words.zoom_in, html! { "+" }, step(SCALES.into_iter().find(|level| *level > zoom))) }
            { button(words.copy_svg, tool_icon("M5 5V2.5h8.5V11H11M2.5 5H11v8.5H2.5Z"), copy) }
            { button(words.save_svg, tool_icon("M8 2v8M4.5 7 8 10.5 11.5 7M2.5 13.5h11"), save) }
        </div>
    }
}

fn button(name: &'static str, face: Html, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" aria-label={name} title={name} {onclick}>{ face }</button> }
}

fn tool_icon(data: &'static str) -> Html {
    html! { <svg viewBox="0 0 16 16" aria-hidden="true"><path d={data} /></svg> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_grow_with_the_window_while_the_lifelines_fit() {
        let font_size = |width, height, lifelines| (magnification(width, height, lifelines) * LABEL_SIZE).round();
        assert_eq!([390.0, 1280.0, 1920.0, 3840.0].map(|width| font_size(width, 270.0, 3)), [11.0, 11.0, 14.0, 17.0]);
        assert_eq!([6, 8, 25].map(|lifelines| font_size(1920.0, 270.0, lifelines)), [14.0, 13.0, 11.0]);
    }
}
