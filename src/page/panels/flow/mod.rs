//! The flow on the page. [`drawing::flow`](paxos_presentation::drawing::flow) lays it out and paints it.
//!
//! The picture has three layers. The past lies at the bottom. An opaque cover with a pale copy slides over it from the
//! cursor on, so that playback repaints neither. Labels and edits lie on top.
//!
//! `hand` decides what the pointer and the keys do, and `input` feeds it. `card` says what that would change.
//! `deciders` finds the messages that decide the run, and `viewport` moves the cursor and scrolls.

mod card;
mod deciders;
mod hand;
mod input;
mod layers;
mod menu;
#[cfg(test)]
mod tests;
mod viewport;

pub(crate) use card::{colored, loss_preview};

use super::stage::figure::render_shapes;
use crate::page::browser::clock::DisplayClock;
use crate::page::browser::platform::Timeout;
use crate::page::state::model::{HistoryHandle, Selection, Shared, Tool};
use crate::page::state::why::Inquiry;
use crate::page::widgets::deferred_render::use_render_delay;
use hand::{Abilities, Hand};
use layers::{Overlay, Sheet, canvas};
use paxos_engine::node::NodeId;
use paxos_presentation::drawing::flow::{Chart, ChartOptions, Frame, Layout, StoryLabel, Target, Tense, events_around};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::flow::FlowLabels;
use paxos_session::View;
use paxos_session::edits::{Consequence, Edit, Previewer};
use paxos_session::part;
use paxos_session::views::scale::TimeScale;
use paxos_session::why::Chain;
use std::ops::Range;
use std::rc::Rc;
use viewport::{Viewport, use_cursor, use_viewport};
use yew::prelude::*;

/// A run that grows while it plays is laid out again at this interval, unless it is short.
const THROTTLE_MILLISECONDS: i32 = 240;
const MAX_UNTHROTTLED_MESSAGES: usize = 300;
/// A longer run takes more than a frame to replay and draw.
const MAX_FOLLOWING_EVENTS: usize = 400;
const REST_MILLISECONDS: i32 = 90;

/// The part of a run that the flow may show.
#[derive(Clone, PartialEq)]
pub(crate) struct FlowRun {
    pub history: HistoryHandle,
    pub event_count: usize,
    pub end_tick: u64,
    /// Whether the run goes on in a way that the picture must not give away.
    pub hides_rest: bool,
    /// Present if the user may edit the run.
    pub previewer: Option<Shared<Previewer>>,
    pub story: Vec<StoryLabel>,
}

impl FlowRun {
    /// Returns what has been simulated, without a look ahead.
    pub fn so_far(history: &HistoryHandle, view: &View) -> Self {
        let event_count = view.event_count;
        let end_tick = view.frontier.tick;
        Self { history: history.clone(), event_count, end_tick, hides_rest: true, previewer: None, story: Vec::new() }
    }
}

/// What the flow asks of the page.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Request {
    Select(Option<Selection>),
    /// Goes to the state after this many events, and then on to the tick if no event comes first.
    Seek {
        position: usize,
        tick: u64,
    },
    Edit(Edit),
    /// Uses a tool on a node at a tick.
    Use(Tool, NodeId, u64),
    /// Goes to a tick, and opens the node's menu on the stage.
    Inspect(NodeId, u64),
    Pause,
    /// Asks about the outcome of the event with this index.
    AskWhy(usize),
    MarkDeciders(bool),
    /// The flow's time axis, unless it scrolls or runs down.
    Axis(Option<Shared<TimeScale>>),
}

#[derive(Properties, PartialEq)]
pub(crate) struct FlowProps {
    pub run: FlowRun,
    /// The state at the cursor.
    pub view: Shared<View>,
    pub lang: Lang,
    pub selection: Option<Selection>,
    pub clock: DisplayClock,
    pub on_request: Callback<Request>,
    /// Whether the user may give commands, even if the run cannot be edited.
    #[prop_or_default]
    pub takes_commands: bool,
    #[prop_or_default]
    pub is_playing: bool,
    #[prop_or_default]
    pub tool: Tool,
    #[prop_or_default]
    pub marks_deciders: bool,
    /// The lines whose edits get numbers, in that order.
    #[prop_or_default]
    pub numbered: Rc<[usize]>,
    /// Present if the user may ask why.
    #[prop_or_default]
    pub inquiry: Option<Inquiry>,
}

/// The flow, which fills its container.
#[component]
pub(crate) fn FlowPicture(props: &FlowProps) -> Html {
    let words = FlowLabels::of(props.lang);
    let hand = use_mut_ref(Hand::default);
    let unfolded = use_state_eq(Vec::new);
    let viewport = use_viewport();
    let zoom = use_state_eq(|| 0);
    let (layout, options) = use_layout(props, &viewport, &unfolded, menu::ZOOMS[*zoom]);
    use_memo(layout.clone(), |layout| hand.borrow_mut().find_again(layout));
    let replayed = use_replayed_edit(props, hand.borrow().dragged_edit());
    let lags = replayed.as_ref() != hand.borrow().dragged_edit();
    let (shown, consequence) = use_dragged_layout(props, &layout, &options, replayed);
    let deciders = deciders::use_deciders(props.run.previewer.as_ref().filter(|_| props.marks_deciders), &layout);
    let abilities = Abilities {
        edits: props.run.previewer.is_some(),
        commands: props.takes_commands,
        asks: props.inquiry.is_some(),
        tool: props.tool,
    };
    let input = input::use_input(&hand, &layout, &viewport, abilities, &props.on_request, &unfolded);
    let card = card::use_card(props, &hand.borrow(), &layout, &shown, (!lags).then_some(consequence));
    use_axis(props, &layout, *zoom == 0);
    let [cover, pale] = use_cursor(props, &layout, &viewport);
    use_chain_in_sight(props, &layout, &viewport);
    let window = viewport.window(&layout);
    let size = layout.size();
    let scale = viewport.scale;
    let marked = props.chain().map_or(deciders.marked(), |_| Rc::default());
    let sheet =
        |tense| html! { <Sheet layout={shown.clone()} window={window.clone()} {tense} marked={marked.clone()} /> };
    // A chain is about the whole run, and has numbers of its own.
    let position = props.chain().map_or(props.view.position, |_| usize::MAX);
    let numbered = props.chain().map_or(props.numbered.clone(), |_| Rc::default());
    // The listeners stay with their elements, so the children below must keep their number.
    let class = classes!("flow", look(props, &layout), hand.borrow().class());
    html! {
        <div {class}>
            <div ref={viewport.root.clone()} class="flow-scroll" tabindex="0" role="application" aria-label={words.name}
                aria-description={words.keys} onscroll={viewport.onscroll.clone()} onkeydown={input.onkeydown.clone()} onblur={input.onblur.clone()}>
                <div class="flow-sheet" ref={input.sheet.clone()}>
                    {canvas("flow-past", size, scale, None, sheet(Tense::Past))}
                    <div class="flow-ahead" ref={cover}>{canvas("flow-pale", size, scale, Some(pale), sheet(Tense::Future))}</div>
                    {canvas("flow-overlay", size, scale, None, html! {
                        <Overlay layout={shown.clone()} window={window.clone()} {position} {numbered} />
                    })}
                    {canvas("flow-hand", size, scale, None, html! { <>{lit_chain(props, &shown, &hand.borrow())}{under_hand(props, &shown, &hand.borrow(), lags)}</> })}
                </div>
                <layers::Heads is_opaque={layout.frame.split(viewport.offset()).0 > 0.0} layout={layout.clone()} figure={layout.heads(&props.view)} {scale} />
            </div>
            if layout.chart.arrows.is_empty() && layout.chart.pins.is_empty() {
                <p class="flow-empty">{words.empty}</p>
            }
            if props.run.previewer.is_some() && !layout.chart.arrows.is_empty() {
                {deciders.switch(props.lang, &props.on_request)}
            }
            {menu::menu(props, &zoom)}
            <card::CardBox {card} place={card::place(&hand.borrow(), &shown, &viewport)} on_choice={input.on_choice.clone()} lang={props.lang} />
        </div>
    }
}

fn look(props: &FlowProps, layout: &Layout) -> Classes {
    let frame = &layout.frame;
    let view = &props.view;
    let shape = if frame.is_vertical { Some("is-vertical") } else { frame.has_wide_gutter().then_some("has-gutter") };
    // The cover would cut the last labels in two.
    let has_no_future = view.next_tick.is_none() || (props.run.hides_rest && !props.is_playing);
    let is_over = has_no_future && view.position >= props.run.event_count && view.position > 0;
    classes!(shape, is_over.then_some("is-over"), props.chain().map(|_| "is-explaining"))
}

impl FlowProps {
    fn chain(&self) -> Option<&Shared<Chain>> {
        self.inquiry.as_ref()?.chain()
    }
}

/// A drag shows another run, whose events the chain does not fit.
fn lit_chain(props: &FlowProps, layout: &Layout, hand: &Hand) -> Html {
    let Some(chain) = props.chain().filter(|_| !hand.is_dragging()) else { return Html::default() };
    let pointed = props.inquiry.as_ref().and_then(|inquiry| inquiry.pointed);
    let ghost = props.inquiry.as_ref().and_then(|inquiry| inquiry.answer()?.ghost.as_ref());
    let layers =
        || ghost.map(|ghost| layout.ghost(ghost)).into_iter().chain(layout.chain(chain, pointed)).collect::<Vec<_>>();
    part::panels(layers).iter().map(render_shapes).collect()
}

/// Scrolls to the step that the user points at, or else to the start of a new chain.
#[hook]
fn use_chain_in_sight(props: &FlowProps, layout: &Shared<Layout>, viewport: &Viewport) {
    let pointed = props.inquiry.as_ref().and_then(|inquiry| inquiry.pointed);
    let chain = props.chain().cloned();
    let last = use_mut_ref(|| None);
    let viewport = viewport.clone();
    use_effect_with((chain, pointed, layout.clone()), move |(chain, pointed, layout)| {
        let shown = Some((chain.clone(), layout.clone()));
        let is_new = last.replace(shown.clone()) != shown;
        let Some(chain) = chain.as_ref().filter(|_| is_new || pointed.is_some()) else { return };
        let places = part::panels(|| layout.number_places(chain));
        if let Some(at) = places.into_iter().skip(pointed.unwrap_or(0)).flatten().next() {
            viewport.reveal_point(layout, at);
        }
    });
}

/// Renders the selection, what the user points at, and a dot for each message in flight during a pause.
fn under_hand(props: &FlowProps, layout: &Layout, hand: &Hand, lags: bool) -> Html {
    if let (Some(target), Some(tick), true) = (hand.target, hand.dragged_tick(), lags) {
        return render_shapes(&layout.rubber_band(&target, layout.place_of(tick)));
    }
    let selected = if let Some(Selection::Message(id)) = props.selection { Some(Target::Message(id)) } else { None };
    let mut figures: Vec<_> = selected.iter().chain(&hand.target).map(|target| layout.highlight(target)).collect();
    if !props.is_playing && props.chain().is_none() {
        figures.push(layout.dots(layout.cursor(props.view.position, props.view.moment.tick as f64)));
    }
    figures.extend(hand.handle(layout).filter(|_| props.run.previewer.is_some()).map(|at| layout.drag_handle(at)));
    figures.iter().map(render_shapes).collect()
}

#[hook]
fn use_layout(
    props: &FlowProps,
    viewport: &Viewport,
    unfolded: &[Range<u64>],
    zoom: f64,
) -> (Shared<Layout>, ChartOptions) {
    let FlowProps { run, view, lang, .. } = props;
    let middle = props.chain().map_or(view.position, |chain| chain.outcome.event);
    let mut options = ChartOptions::new(view, events_around(middle, run.event_count), *lang);
    options.end_tick = if options.events.end == run.event_count { run.end_tick } else { 0 };
    options.hides_rest = run.hides_rest;
    options.unfolded = unfolded.to_vec();
    options.story.clone_from(&run.story);
    let wanted = (run.history.clone(), options);
    let drawn = use_mut_ref(|| wanted.clone());
    let is_long = run.history.read(|history| history.message_count() > MAX_UNTHROTTLED_MESSAGES);
    let is_stale = *drawn.borrow() != wanted && is_long && run.previewer.is_none();
    if !use_render_delay(is_stale.then_some(THROTTLE_MILLISECONDS)) {
        drawn.replace(wanted);
    }
    let (history, options) = drawn.borrow().clone();
    let chart = use_memo((history, options.clone()), |(history, options)| {
        history.read(|history| Some(Chart::new(history, options))).unwrap_or_else(|| Chart::empty(options))
    });
    let layout = use_memo((Shared::from(chart), viewport.size, zoom), |(chart, (width, height), zoom)| {
        let frame = Frame::new(*width, *height, &chart.lanes);
        Layout::new(Chart::clone(chart), frame.stretched(*zoom))
    });
    (Shared::from(layout), options)
}

/// Returns the dragged edit that the picture shows. A long run follows only once the pointer rests.
#[hook]
fn use_replayed_edit(props: &FlowProps, dragged: Option<&Edit>) -> Option<Edit> {
    let rested = use_state_eq(|| None);
    let is_long = props.run.event_count > MAX_FOLLOWING_EVENTS;
    let setter = rested.setter();
    use_effect_with(dragged.filter(|_| is_long).cloned(), move |edit| {
        let edit = edit.clone();
        let timeout = Timeout::new(if edit.is_some() { REST_MILLISECONDS } else { 0 }, move || setter.set(edit));
        move || drop(timeout)
    });
    dragged.and_then(|dragged| if is_long { (*rested).clone() } else { Some(dragged.clone()) })
}

/// During a drag, returns the edited run on the frozen scale, and what the edit changes.
#[hook]
fn use_dragged_layout(
    props: &FlowProps,
    layout: &Shared<Layout>,
    options: &ChartOptions,
    edit: Option<Edit>,
) -> (Shared<Layout>, Option<Consequence>) {
    let dragged = use_memo((edit, layout.clone()), |(edit, layout)| {
        let previewer = props.run.previewer.as_ref()?;
        let edited = previewer.play(edit.as_ref()?).ok()?;
        let mut options = options.clone();
        let moments = edited.history().moments();
        let count = moments.partition_point(|moment| moment.tick <= props.run.end_tick);
        options.events = events_around(props.view.position, count);
        options.story = Vec::new();
        Some((Shared::new(layout.frozen(Chart::new(edited.history(), &options))), previewer.consequence_of(&edited)))
    });
    (*dragged).clone().map_or((layout.clone(), None), |(layout, consequence)| (layout, Some(consequence)))
}

/// Lets the playback track follow the flow's time axis.
#[hook]
fn use_axis(props: &FlowProps, layout: &Shared<Layout>, is_unzoomed: bool) {
    let on_request = props.on_request.clone();
    let is_whole = layout.chart.events == (0..props.run.event_count) && !props.run.hides_rest;
    let lines_up = is_whole && is_unzoomed && layout.frame.has_wide_gutter() && !layout.scrolls();
    use_effect_with(lines_up.then(|| layout.clone()), move |layout| {
        on_request.emit(Request::Axis(layout.as_ref().map(|layout| Shared::new(TimeScale::through(layout.knots())))));
    });
}
