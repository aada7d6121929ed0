//! The flow on the page. [`drawing::flow`](paxos_drawing::flow) lays it out and paints it.
//!
//! The picture has three layers. The past lies at the bottom. An opaque cover with a pale copy slides over it from the
//! cursor on, so that playback repaints neither. Labels and edits lie on top.
//!
//! `charting` lays the run out. `hand` decides what the pointer and the keys do, and `input` feeds it. `preview` tries
//! the edit under the hand, and `card` says what it would change. `deciders` finds the messages that decide the run,
//! and `viewport` moves the cursor and scrolls. `board` limits all this in a puzzle. `text` tells the same run in
//! sentences.

mod board;
mod card;
mod charting;
mod deciders;
mod hand;
mod input;
mod layers;
mod menu;
mod preview;
#[cfg(test)]
mod tests;
mod text;
mod viewport;

pub(crate) use board::Board;
pub(crate) use card::loss_preview;
pub(crate) use text::{RunText, use_run_text};

use crate::page::browser::clock::DisplayClock;
use crate::page::browser::loader;
use crate::page::state::Dialog;
use crate::page::state::model::FlowAxis;
use crate::page::state::model::{HistoryHandle, Selection, Shared, Tool};
use crate::page::state::offer::FlowOffer;
use crate::page::state::why::Inquiry;
use crate::page::widgets::figure::render_shapes;
use hand::{Abilities, Hand};
use layers::{Overlay, Sheet, canvas};
use paxos_drawing::draw::px;
use paxos_drawing::figure::Figure;
use paxos_drawing::flow::{Chart, Extent, Layout, Target, Tense, TrailLabel};
use paxos_drawing::logs::NodeLogs;
use paxos_engine::node::NodeId;
use paxos_engine::sim::{Command, Moment, NetworkLink};
use paxos_i18n::Lang;
use paxos_i18n::cast::CastWords;
use paxos_i18n::flow::FlowLabels;
use paxos_session::View;
use paxos_session::edits::{Edit, Fixity, NextStep, Previewer};
use paxos_session::part::{self, Part};
use paxos_session::scenario::OpenRounds;
use paxos_session::views::scale::TimeScale;
use paxos_session::why::Chain;
use preview::{Preview, Prospect};
use std::ops::Range;
use std::rc::Rc;
use viewport::{Viewport, use_anchor, use_cursor, use_viewport};
use yew::prelude::*;

/// The part of a run that the flow may show.
#[derive(Clone, PartialEq)]
pub(crate) struct FlowRun {
    pub history: HistoryHandle,
    /// The number of events that the picture leaves out at the start.
    pub first_event: usize,
    pub event_count: usize,
    pub end_tick: u64,
    /// Whether the run goes on in a way that the picture must not give away.
    pub hides_rest: bool,
    /// Present if the user may edit the run.
    pub previewer: Option<Shared<Previewer>>,
    /// The reason why the run cannot be edited. A read-only frame has no previewer either, but gives no reason.
    pub fixity: Option<Fixity>,
    pub trail: Vec<TrailLabel>,
}

impl FlowRun {
    fn extent(&self) -> Extent {
        Extent { events: self.first_event..self.event_count, end_tick: self.end_tick, hides_rest: self.hides_rest }
    }

    /// Returns what has been simulated, without a look ahead.
    pub fn so_far(history: &HistoryHandle, view: &View) -> Self {
        let event_count = view.event_count;
        let end_tick = view.frontier.tick;
        let history = history.clone();
        Self {
            history,
            first_event: 0,
            event_count,
            end_tick,
            hides_rest: true,
            previewer: None,
            fixity: None,
            trail: Vec::new(),
        }
    }
}

/// A move of an exercise, for the flow's menus.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Move {
    pub name: String,
    pub tick: u64,
    pub commands: Vec<Command>,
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
    /// Uses a tool on a node or a link at a tick.
    Use(Tool, Selection, u64),
    /// Uses a tool on a node as it is at the cursor.
    UseAtCursor(Tool, NodeId),
    /// Gives commands after the events of a tick.
    Give(u64, Vec<Command>),
    MakeInvitedMove,
    /// Goes to a tick, and opens the node's menu on the stage.
    Inspect(NodeId, u64),
    Pause,
    Open(Dialog),
    /// Asks about the outcome of the event with this index.
    AskWhy(usize),
    MarkDeciders(bool),
    /// The flow's time axis, unless it scrolls or runs down.
    Axis(Option<Shared<FlowAxis>>),
    /// The rounds that are open, for *Share*.
    Rounds(OpenRounds),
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
    #[prop_or_default]
    pub offer: FlowOffer,
    #[prop_or_default]
    pub is_playing: bool,
    #[prop_or_default]
    pub tool: Tool,
    #[prop_or_default]
    pub marks_deciders: bool,
    /// Present if the user may ask why.
    #[prop_or_default]
    pub inquiry: Option<Inquiry>,
    /// An edit that has been made, while its run is still being played.
    #[prop_or_default]
    pub pending_edit: Option<Edit>,
    /// Present in a puzzle, which has no cursor and no previews.
    #[prop_or_default]
    pub board: Option<Board>,
    /// Present in an exercise. Returns the moves on a node or a message at a tick.
    #[prop_or_default]
    pub moves: Option<Callback<(Selection, u64), Vec<Move>>>,
    /// Present in a walk-through that the user may continue. Returns what a node can send next.
    #[prop_or_default]
    pub next_steps: Option<Callback<NodeId, Vec<NextStep>>>,
    #[prop_or_default]
    pub may_rename: bool,
    /// The command that a `prompt` leaves to the learner.
    #[prop_or_default]
    pub invited: Option<Command>,
}

/// The flow, which fills its container.
#[component]
pub(crate) fn FlowPicture(props: &FlowProps) -> Html {
    let words = FlowLabels::of(props.lang);
    let hand = use_mut_ref(Hand::default);
    let opened = use_state_eq(charting::Opened::default);
    let viewport = use_viewport();
    let zoom = use_state_eq(|| 0);
    let is_touched = use_state_eq(|| !props.offer.is_in_frame || props.board.is_some());
    let charted = charting::use_layout(props, &viewport, &opened, menu::ZOOMS[*zoom]);
    let charted = charting::use_controls(charted, *is_touched);
    charting::use_stepping(props, &charted, &opened);
    charting::use_report(props, &charted, &opened);
    let has_all_messages = opened.has_all_messages(props);
    let layout = charted.layout.clone();
    use_memo(layout.clone(), |layout| hand.borrow_mut().find_again(layout));
    // Until the picture has caught up with an edit, its messages and lines have ids that no longer hold.
    let is_busy = props.pending_edit.is_some() || charted.is_stale;
    let previewer = props.run.previewer.as_ref().filter(|_| !is_busy);
    let abilities = Abilities {
        edits: previewer.is_some(),
        commands: props.offer.takes_commands,
        asks: props.inquiry.is_some() && !is_busy && props.board.is_none(),
        tool: props.tool,
        left: props.board.as_ref().map(|board| board.left),
        hinted: props.hinted_place().map(|(node, tick)| Target::Line(node, tick)),
    };
    let drawn_edit = props.pending_edit.clone().or_else(|| Some(Edit::Remove(props.inquiry.as_ref()?.pointed_fault?)));
    let is_drawn = drawn_edit.is_some() || hand.borrow().is_dragging();
    let edit = drawn_edit.or_else(|| hand.borrow().tried_edit(&layout, abilities));
    let Preview { prospect, layout: shown, lags } = preview::use_preview(props, &charted, &viewport, edit, is_drawn);
    let deciders = deciders::use_deciders(previewer.filter(|_| props.marks_deciders), &layout, &viewport);
    let input = input::use_input(&hand, &layout, &viewport, abilities, &props.on_request, &opened);
    let card = card::use_card(props, &hand.borrow(), &charted, &shown, prospect.clone()).filter(|_| !is_busy);
    let is_behind_chain = props.chain().is_some() && card.as_ref().is_some_and(|card| card.yields(&hand.borrow()));
    let ghost = prospect.filter(|_| !is_drawn && !is_behind_chain).and_then(|it| previewed_ghost(props, &shown, it));
    let is_lit = !is_drawn && !is_busy;
    let text = use_text(props, &charted.chart, charted.is_stale);
    use_axis(props, &layout, *zoom == 0);
    use_anchor(props, &layout, &viewport, &input.pressed);
    let [cover, pale] = use_cursor(props, &layout, &viewport);
    use_chain_in_sight(props, &layout, &viewport);
    use_hint_in_sight(props, &layout, &viewport);
    let heads = use_heads(props, &layout, hand.borrow().pointed_position(&layout).filter(|_| !is_busy));
    let on_head = use_callback((props.on_request.clone(), props.tool), |node, (on_request, tool)| {
        on_request.emit(Request::UseAtCursor(*tool, node))
    });
    let takes_taps = abilities.commands && props.tool.acts_on_nodes();
    let window = viewport.window(&layout);
    let size = layout.size();
    let scale = viewport.scale;
    let marked = match (props.chain(), &props.board) {
        (Some(_), _) => Rc::default(),
        (None, Some(board)) => board.marked.clone(),
        (None, None) => deciders.marked(),
    };
    let [past, future] = match has_cover(props) {
        true => viewport.windows_around(&layout, props.view.position),
        false => [window.clone(), 0.0..0.0],
    };
    let tier = shown.frame.tier_of(if has_cover(props) { props.cursor_in(&shown) } else { shown.length });
    let sheet = |tense, window: Range<f64>| {
        html! { if !window.is_empty() { <Sheet layout={shown.clone()} {window} {tense} {tier} marked={marked.clone()} /> } }
    };
    // A chain is about the whole run.
    let position = if props.has_cursor() { props.view.position } else { usize::MAX };
    let is_docked = props.inquiry.is_some() && props.offer.docks_card && !layout.frame.is_vertical;
    // The listeners stay with their elements, so the children below must keep their number.
    let class = classes!("flow", look(props, &layout), hand.borrow().class(), is_busy.then_some("is-busy"));
    let touch = Callback::from(move |()| is_touched.set(true));
    // A finger must not hit a handle that appears under it.
    let onpointerover = touch.filter_reform(|event: PointerEvent| (event.pointer_type() == "mouse").then_some(()));
    let onpointerover = Callback::from(move |event| _ = onpointerover.emit(event));
    let all_messages = layers::AllMessagesProps {
        layout: layout.clone(),
        scale,
        is_on: has_all_messages,
        lang: props.lang,
        onclick: Callback::from(move |_| opened.set(charting::Opened::with_all_messages(!has_all_messages))),
    };
    // If time runs down, the menu has the only free corner, and so holds the switch. A puzzle has no menu there.
    let (switch, item) = match layout.frame.is_vertical && props.board.is_none() {
        true => (None, Some(all_messages).filter(layers::AllMessagesProps::is_offered)),
        false => (Some(all_messages), None),
    };
    let has_deciders = props.run.previewer.is_some() && props.board.is_none() && !layout.chart.arrows.is_empty();
    html! {
        <div {class} {onpointerover} onpointerup={touch.reform(drop)} onfocusin={touch.reform(drop)}>
            <div ref={viewport.root.clone()} class="flow-scroll" tabindex="0" role="application" aria-label={words.name}
                aria-description={words.keys} onscroll={viewport.onscroll.clone()} onkeydown={input.onkeydown.clone()} onblur={input.onblur.clone()}>
                <div class="flow-sheet" ref={input.sheet.clone()}>
                    {canvas("flow-past", size, scale, None, sheet(Tense::Past, past))}
                    <div class="flow-ahead" ref={cover}>{canvas("flow-pale", size, scale, Some(pale), sheet(Tense::Future, future))}</div>
                    {canvas("flow-overlay", size, scale, None, html! {
                        <Overlay layout={shown.clone()} window={window.clone()} {position} />
                    })}
                    {canvas("flow-hand", size, scale, None, html! { <>{is_lit.then(|| lit_chain(props, &shown))}{ghost}{under_hand(props, &shown, &hand.borrow(), lags, abilities)}</> })}
                    {canvas("flow-cover", size, scale, None, cover_of_sweep(props, &layout).unwrap_or_default())}
                </div>
                {canvas("flow-ring", size, scale, None, invitation(props, &layout).unwrap_or_default())}
                <layers::Heads is_opaque={layout.frame.measure(viewport.offset()).0 > 0.0} layout={layout.clone()} figure={(*heads).clone()} {scale} on_tap={takes_taps.then_some(on_head)} />
                <layers::ScrolledWords layout={layout.clone()} figure={scrolled_words(props, &shown, &viewport)} {scale} />
            </div>
            if layout.chart.arrows.is_empty() && layout.chart.pins.is_empty() {
                <p class="flow-empty">{if props.next_steps.is_some() { CastWords::of(props.lang).first_step } else { words.empty }}</p>
            }
            if let Some(props) = switch { <layers::AllMessages ..props /> }
            {text}
            {deciders.legend(props.lang)}
            {menu::menu(props, &zoom, has_deciders, item)}
            <card::CardBox {card} place={card::place(&hand.borrow(), &shown, &viewport)} on_choice={input.on_choice.clone()} lang={props.lang}
                {is_docked} is_hidden={is_behind_chain} />
        </div>
    }
}

/// The text does not update during playback, because it would change too fast to read.
#[hook]
fn use_text(props: &FlowProps, chart: &Shared<Chart>, is_stale: bool) -> Html {
    let told = use_mut_ref(|| chart.clone());
    if !props.is_playing && !is_stale {
        told.replace(chart.clone());
    }
    let version = (told.borrow().clone(), props.run.previewer.is_some());
    use_run_text(props.lang, version, || {
        let on_edit = props.run.previewer.as_ref().map(|_| props.on_request.reform(Request::Edit));
        let left = props.board.as_ref().map(|board| board.left);
        let text = RunText { chart, lang: props.lang, on_edit, left };
        props.run.history.read(|history| text.steps(history))
    })
}

/// Paints the gutter at the moment under the pointer, or else at the cursor. A chain hides the cursor, so the gutter
/// then shows the step that the user points at, or the outcome. A puzzle has no cursor either, and shows its start,
/// or the logs at its end.
#[hook]
fn use_heads(props: &FlowProps, layout: &Shared<Layout>, pointed: Option<usize>) -> Rc<Figure> {
    let link = props.inquiry.as_ref().and_then(|inquiry| props.chain()?.links.get(inquiry.shown_step()?));
    let step = link.map(|link| &link.step).or(props.chain().map(|chain| &chain.outcome)).filter(|_| pointed.is_none());
    let Range { start, end } = layout.chart.events;
    let of_puzzle = props.board.as_ref().map(|_| if layout.frame.shows_logs() { end } else { start });
    let position = pointed.or(step.map(|step| step.event + 1)).or(of_puzzle).or(props.is_finished().then_some(end));
    let cursor = position.is_none().then(|| props.view.clone());
    let history = props.run.history.clone();
    use_memo((layout.clone(), history, position, cursor, step.cloned()), |(layout, history, position, _, step)| {
        let replayed = history.read(|history| Some(NodeLogs::at(history, (*position)?)));
        layout.heads(&replayed.unwrap_or_else(|| NodeLogs::of_view(&props.view)), step.as_ref())
    })
}

/// Hides what follows an edit in a puzzle. The style sheet moves the cover away.
fn cover_of_sweep(props: &FlowProps, layout: &Layout) -> Option<Html> {
    let line = props.board.as_ref()?.sweep?;
    let cover = part::puzzles(|| Some(layout.cover(layout.place_after_edit(line)?)))?;
    Some(html! { <g class="sweep">{render_shapes(&cover)}</g> })
}

/// Rings the message or the line on which the learner is invited to act.
fn invitation(props: &FlowProps, layout: &Layout) -> Option<Html> {
    let target = match props.invited.as_ref()? {
        Command::Drop(name) => Target::Message(props.view.messages.iter().find(|it| it.name == *name)?.id),
        Command::Cut(NetworkLink { from: node, .. })
        | Command::Propose { node, .. }
        | Command::Fire { node, .. }
        | Command::Crash(node)
        | Command::Isolate(node) => Target::Line(*node, props.view.moment.tick),
        _ => return None,
    };
    let at = layout.anchor(&target)?;
    let onclick = props.on_request.reform(|_| Request::MakeInvitedMove);
    // The focus stays on the narrator, whose keys go on.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    Some(html! { <circle class="move-ring" cx={px(at.x)} cy={px(at.y)} r="22" {onclick} {onmousedown} /> })
}

/// Whether the future lies beneath a pale cover. At the run's end, that would cut the last labels in two.
fn has_cover(props: &FlowProps) -> bool {
    let view = &props.view;
    let has_no_future = view.next_tick.is_none() || (props.run.hides_rest && !props.is_playing);
    let is_over = has_no_future && view.position >= props.run.event_count && view.position > 0;
    props.has_cursor() && !is_over
}

fn look(props: &FlowProps, layout: &Layout) -> Classes {
    let frame = &layout.frame;
    let shape = if frame.is_vertical { Some("is-vertical") } else { frame.has_wide_gutter().then_some("has-gutter") };
    classes!(
        shape,
        layout.chart.has_columns().then_some("has-columns"),
        layout.chart.has_rounds().then_some("has-rounds"),
        frame.wraps().then_some("is-wrapped"),
        (frame.log_slots() > 0).then(|| format!("has-{}-slots", frame.log_slots())),
        (!has_cover(props)).then_some("is-over"),
        props.chain().map(|_| "is-explaining"),
        props
            .chain()
            .and(props.inquiry.as_ref())
            .filter(|it| !it.keeps_colors() && it.pointed_fault.is_none())
            .map(|_| "is-faded")
    )
}

impl FlowProps {
    fn hinted_place(&self) -> Option<(NodeId, u64)> {
        self.board.as_ref()?.marked_place.filter(|_| self.chain().is_none())
    }

    fn chain(&self) -> Option<&Shared<Chain>> {
        self.inquiry.as_ref()?.chain()
    }

    fn has_cursor(&self) -> bool {
        self.chain().is_none() && self.board.is_none() && !self.offer.hides_cursor && !self.is_finished()
    }

    fn cursor_in(&self, layout: &Layout) -> f64 {
        layout.cursor(self.view.position, self.view.moment.tick as f64)
    }

    fn is_finished(&self) -> bool {
        self.offer.opens_finished && self.view.moment == Moment::default() && self.run.event_count > 0
    }
}

fn scrolled_words(props: &FlowProps, layout: &Layout, viewport: &Viewport) -> Figure {
    let cursor = if props.has_cursor() { props.cursor_in(layout) } else { f64::MAX };
    layout.scrolled_words(viewport.on_screen(layout).start, cursor)
}

/// Ghosts are painted by the chains' part of the program, which may still be on its way.
fn previewed_ghost(props: &FlowProps, layout: &Layout, prospect: Prospect) -> Option<Html> {
    let Prospect::Known(_, Some(ghost)) = prospect else { return None };
    let can_paint = props.inquiry.is_some() && loader::loaded().has(Part::Panels);
    can_paint.then(|| render_shapes(&part::panels(|| layout.ghost(&ghost, Tense::Future))))
}

fn lit_chain(props: &FlowProps, layout: &Layout) -> Html {
    let Some(chain) = props.chain() else { return Html::default() };
    let pointed = props.inquiry.as_ref().and_then(Inquiry::shown_step);
    let ghost = props.inquiry.as_ref().and_then(Inquiry::ghost);
    let layers = || {
        ghost
            .map(|ghost| layout.ghost(ghost, Tense::Past))
            .into_iter()
            .chain(layout.chain(chain, pointed))
            .collect::<Vec<_>>()
    };
    part::panels(layers).iter().map(render_shapes).collect()
}

/// Scrolls to the step that the user points at, or else to a new chain. Its outcome stays in sight, unless the user
/// has just made the edit with which it starts. A frame is too small for that, and a puzzle plays forward first.
#[hook]
fn use_chain_in_sight(props: &FlowProps, layout: &Shared<Layout>, viewport: &Viewport) {
    let pointed = props.inquiry.as_ref().and_then(Inquiry::shown_step);
    let is_about_edit = props.board.is_none()
        && props.inquiry.as_ref().is_some_and(|inquiry| inquiry.consequence().is_some() && !props.offer.is_in_frame);
    let chain = props.chain().cloned().filter(|_| props.board.as_ref().is_none_or(|board| board.sweep.is_none()));
    let revealed = use_mut_ref(|| None);
    let viewport = viewport.clone();
    use_effect_with((chain, pointed, layout.clone()), move |(chain, pointed, layout)| {
        let shown = Some((chain.clone(), layout.clone()));
        let is_new = revealed.replace(shown.clone()) != shown;
        let Some(chain) = chain.as_ref().filter(|_| is_new || pointed.is_some()) else { return };
        let places = part::panels(|| layout.number_places(chain));
        let first = places.iter().skip(pointed.unwrap_or(0)).flatten().next();
        let last = places.iter().flatten().next_back().filter(|_| pointed.is_none() && !is_about_edit);
        first.into_iter().chain(last).for_each(|at| viewport.reveal_point(layout, *at));
    });
}

/// Scrolls to what a puzzle's hint has just marked.
#[hook]
fn use_hint_in_sight(props: &FlowProps, layout: &Shared<Layout>, viewport: &Viewport) {
    let marked = props.board.as_ref().filter(|_| props.chain().is_none()).and_then(|board| {
        let place = board.marked_place.map(|(node, tick)| Target::Line(node, tick));
        board.marked.first().copied().map(Target::Message).or(place)
    });
    let viewport = viewport.clone();
    use_effect_with((marked, layout.clone()), move |(marked, layout)| {
        if let Some(at) = marked.and_then(|target| layout.anchor(&target)) {
            viewport.reveal_point(layout, at);
        }
    });
}

/// Renders the selection, what the user points at, and a dot for each message in flight during a pause.
fn under_hand(props: &FlowProps, layout: &Layout, hand: &Hand, lags: bool, can: Abilities) -> Html {
    if let (Some(target), Some(tick), true) = (hand.target, hand.dragged_tick(), lags || props.board.is_some()) {
        return render_shapes(&layout.rubber_band(&target, layout.place_of(tick)));
    }
    let selected = if let Some(Selection::Message(id)) = props.selection { Some(Target::Message(id)) } else { None };
    let picked = selected.iter().chain(&hand.target).chain(&hand.rivals);
    let mut figures: Vec<_> = picked.map(|target| layout.highlight(target)).collect();
    figures.extend(hand.pointed_position(layout).filter(|_| !hand.is_dragging()).map(|it| layout.moment_line(it)));
    figures.extend(props.hinted_place().map(|(node, tick)| layout.marker(node, tick)));
    if !props.is_playing && props.has_cursor() {
        figures.push(layout.dots(props.cursor_in(layout)));
    }
    // The edge of the cover would run through all tiers.
    if layout.frame.wraps() && has_cover(props) {
        figures.push(layout.cursor_line(props.cursor_in(layout)));
    }
    let may_drag = hand.target.is_some_and(|target| can.may_drag(layout, target));
    figures.extend(hand.handle(layout).filter(|_| may_drag).map(|at| layout.drag_handle(at)));
    figures.iter().map(render_shapes).collect()
}

/// Lets the playback track follow the flow's time axis. Under a flow that scrolls, it shows the whole axis in small.
#[hook]
fn use_axis(props: &FlowProps, layout: &Shared<Layout>, is_unzoomed: bool) {
    let on_request = props.on_request.clone();
    let is_whole = layout.chart.events == (0..props.run.event_count) && !props.run.hides_rest;
    let lines_up = is_whole && is_unzoomed && layout.frame.matches_track();
    use_effect_with(lines_up.then(|| layout.clone()), move |layout| {
        let axis = |layout: &Shared<Layout>| FlowAxis {
            scale: TimeScale::through(layout.knots()),
            room: layout.axis_length(),
        };
        on_request.emit(Request::Axis(layout.as_ref().map(axis).map(Shared::new)));
    });
}
