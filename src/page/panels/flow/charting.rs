//! Charts the run and lays it out. A long stretch is charted between frames, and the old picture stays meanwhile.

use super::FlowProps;
use super::Request;
use super::viewport::Viewport;
use crate::page::browser::background::Urgency;
use crate::page::state::MAX_SHORT_RUN_EVENTS;
use crate::page::state::model::{HistoryHandle, Shared};
use crate::page::widgets::deferred_render::use_render_delay;
use crate::page::widgets::slices::use_slices_with;
use paxos_drawing::flow::{Breadth, Chart, Frame, Layout, Opening, RoundId, Wanted, naming_caption};
use paxos_engine::sim::Command;
use paxos_session::scenario::OpenRounds;
use paxos_session::why::Chain;
use paxos_session::{MessageView, SLICE_EVENTS, Slice, View, part};
use std::cell::{Cell, OnceCell};
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// A run that grows while it plays is laid out again at this interval, unless it is short.
const THROTTLE_MILLISECONDS: i32 = 240;
const MAX_UNTHROTTLED_MESSAGES: usize = 300;

pub(super) struct Charted {
    pub layout: Shared<Layout>,
    /// The run as it is, whatever the window.
    pub chart: Shared<Chart>,
    pub wanted: Wanted,
    pub view: Shared<View>,
    /// Whether the layout still shows the run before an edit, whose messages have other ids.
    pub is_stale: bool,
}

/// What the user has opened.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Opened {
    /// `None` until the user presses the switch.
    all_messages: Option<bool>,
    /// The handles that the user has opened or closed.
    choices: Vec<(RoundId, bool)>,
}

impl Opened {
    pub fn setting(&self, handle: RoundId, is_open: bool) -> Self {
        let others = self.choices.iter().copied().filter(|(known, _)| *known != handle);
        Self { choices: others.chain([(handle, is_open)]).collect(), ..*self }
    }

    pub fn with_all_messages(is_on: bool) -> Self {
        Self { all_messages: Some(is_on), choices: Vec::new() }
    }

    pub fn has_all_messages(&self, props: &FlowProps) -> bool {
        let is_shown = || props.run.history.read(|history| history.presentation().shown.rounds == OpenRounds::All);
        self.all_messages.unwrap_or_else(is_shown)
    }

    fn opening(&self, props: &FlowProps) -> Opening {
        let FlowProps { run, view, .. } = props;
        let breadth = match self.has_all_messages(props) {
            true => Breadth::Everything,
            false if props.marks_deciders || props.offer.plays_exercise => Breadth::Rounds,
            false => Breadth::Subject,
        };
        let has_caption = view.caption.as_ref().is_some_and(|caption| !caption.run_changed) && props.board.is_none();
        let hinted = props.board.iter().flat_map(|board| board.marked.iter().copied());
        let is_invited = |message: &&MessageView| props.invited == Some(Command::Drop(message.name));
        Opening {
            breadth,
            follows_user: props.offer.follows_user,
            ignores_show_line: self.all_messages.is_some(),
            choices: self.choices.clone(),
            caption: run.history.read(|history| naming_caption(history, view.position)).filter(|_| has_caption),
            marked: hinted.chain(view.messages.iter().filter(is_invited).map(|message| message.id)).collect(),
        }
    }
}

/// Tells the page which rounds are open, unless a reader of the same scenario would see them anyway.
#[hook]
pub(super) fn use_report(props: &FlowProps, charted: &Charted, opened: &Opened) {
    let is_own = props.offer.follows_user || props.marks_deciders || !opened.choices.is_empty();
    let rounds = match opened.all_messages {
        _ if !charted.chart.has_rounds() => OpenRounds::Usual,
        _ if opened.has_all_messages(props) && opened.choices.is_empty() => OpenRounds::All,
        _ if is_own => OpenRounds::Only(charted.chart.open_rounds()),
        Some(_) => OpenRounds::Usual,
        None => props.run.history.read(|history| history.presentation().shown.rounds.clone()),
    };
    let on_request = props.on_request.clone();
    use_effect_with(rounds, move |rounds| on_request.emit(Request::Rounds(rounds.clone())));
}

/// Opens the round that the user steps into. Playback opens none, so that the picture stays put.
#[hook]
pub(super) fn use_stepping(props: &FlowProps, charted: &Charted, opened: &UseStateHandle<Opened>) {
    let last = use_mut_ref(|| (props.view.position, props.is_playing));
    let (position, was_playing) = last.replace((props.view.position, props.is_playing));
    let is_step = position.abs_diff(props.view.position) == 1 && !was_playing && !props.is_playing && !charted.is_stale;
    let event = props.view.position.checked_sub(1).filter(|_| is_step);
    if let Some(handle) = event.and_then(|event| charted.chart.handle_hiding(event)) {
        opened.set(opened.setting(handle, true));
    }
}

/// What it takes to make one chart.
struct Job {
    history: HistoryHandle,
    view: Shared<View>,
    wanted: Wanted,
    chain: Option<Shared<Chain>>,
    is_cached: Cell<bool>,
    chart: OnceCell<Shared<Chart>>,
}

impl Job {
    fn chart(&self) -> &Shared<Chart> {
        let new =
            || self.history.read(|history| Some(Chart::new(history, &self.view, &self.wanted, self.chain.as_deref())));
        self.chart.get_or_init(|| Shared::new(new().unwrap_or_else(|| Chart::empty(&self.view, &self.wanted))))
    }

    /// Replays a slice of the events, or of those whose messages may reach into the picture. Returns true at the end.
    fn cache(&self) -> bool {
        let Range { start, end } = self.wanted.extent.events;
        let events = start.saturating_sub(SLICE_EVENTS)..end;
        self.is_cached.set(self.history.read(|history| history.cache(events, &mut Slice::default())));
        self.is_cached.get()
    }
}

/// In a long run, each of these gets turns of its own.
#[derive(Clone, Copy, PartialEq)]
enum Task {
    Replay,
    Chart,
    LayOut,
}

/// What it takes to lay a chart out for one size.
struct Placing {
    job: Shared<Job>,
    size: (f64, f64),
    zoom: f64,
    /// The chain that has to fit the picture.
    squeezed: Option<Shared<Chain>>,
    /// A puzzle without its edits.
    untouched: Rc<Option<Layout>>,
    earlier: Option<Shared<Layout>>,
    layout: OnceCell<Shared<Layout>>,
}

impl Placing {
    fn layout(&self) -> &Shared<Layout> {
        self.layout.get_or_init(|| Shared::new(self.lay_out(Chart::clone(self.job.chart()))))
    }

    fn lay_out(&self, chart: Chart) -> Layout {
        if let Some(untouched) = &*self.untouched {
            return part::puzzles(|| untouched.replayed(chart));
        }
        let frame = Frame::new(self.size.0, self.size.1, &chart).stretched(self.zoom);
        match (&self.squeezed, &self.earlier) {
            (Some(chain), _) => Layout::around_chain(chart, frame, chain),
            (None, Some(earlier)) => Layout::after(earlier, chart, frame),
            (None, None) => Layout::new(chart, frame),
        }
    }

    fn next_task(&self) -> Task {
        match (self.job.is_cached.get(), self.job.chart.get()) {
            (_, Some(_)) => Task::LayOut,
            (true, None) => Task::Chart,
            (false, None) => Task::Replay,
        }
    }

    /// Returns whether the task is done.
    fn work_on(&self, task: Task) -> bool {
        match task {
            Task::Replay => return self.job.cache(),
            Task::Chart => _ = self.job.chart(),
            Task::LayOut => _ = self.layout(),
        }
        true
    }
}

#[hook]
pub(super) fn use_layout(props: &FlowProps, viewport: &Viewport, opened: &Opened, zoom: f64) -> Charted {
    let (history, wanted) = use_throttled(props, wanted(props, opened));
    // Other charts look the same under every chain.
    let heeds_chain = props.view.protocol.keeps_log() || props.view.is_walk_through || !wanted.trail.is_empty();
    let chain = props.chain().filter(|_| heeds_chain).cloned();
    let job = Shared::from(use_memo((history, wanted, chain), |(history, wanted, chain)| Job {
        history: history.clone(),
        view: props.view.clone(),
        wanted: wanted.clone(),
        chain: chain.clone(),
        is_cached: Cell::new(false),
        chart: OnceCell::new(),
    }));
    let untouched = use_untouched_layout(props, &job.wanted.opening, viewport, zoom);
    let drawn = use_mut_ref(|| None::<Shared<Placing>>);
    let old = drawn.take();
    let inputs = (job.clone(), viewport.size, zoom, authored_chain(props));
    let next = Shared::from(use_memo(inputs, |(job, size, zoom, squeezed)| Placing {
        job: job.clone(),
        size: *size,
        zoom: *zoom,
        squeezed: squeezed.clone(),
        untouched,
        earlier: old.as_ref().map(|old| old.layout().clone()),
        layout: OnceCell::new(),
    }));
    // Without a previewer, the history may be the session's own, which changes between two slices.
    let is_quick = job.wanted.extent.events.len() <= MAX_SHORT_RUN_EVENTS || props.run.previewer.is_none();
    let stays = |old: &Shared<Placing>| !is_quick && old.job != job && next.layout.get().is_none();
    let shown = old.filter(stays).unwrap_or_else(|| next.clone());
    drawn.replace(Some(shown.clone()));
    let pending = (shown != next).then(|| (next.next_task(), next));
    use_slices_with(Urgency::Awaited, pending, |(task, next)| next.work_on(*task));
    Charted {
        layout: shown.layout().clone(),
        chart: shown.job.chart().clone(),
        wanted: shown.job.wanted.clone(),
        view: shown.job.view.clone(),
        is_stale: shown.job.history != job.history,
    }
}

#[hook]
pub(super) fn use_controls(charted: Charted, has_controls: bool) -> Charted {
    let layout = use_memo((charted.layout.clone(), has_controls), |(layout, has_controls)| match has_controls {
        true => layout.clone(),
        false => Shared::new(Layout::clone(layout).without_controls()),
    });
    Charted { layout: (*layout).clone(), ..charted }
}

/// Lays out a puzzle without its edits.
#[hook]
fn use_untouched_layout(props: &FlowProps, opening: &Opening, viewport: &Viewport, zoom: f64) -> Rc<Option<Layout>> {
    let run = props.board.as_ref().map(|board| board.untouched.clone());
    let opening = Opening { marked: Vec::new(), ..opening.clone() };
    use_memo((run, opening, viewport.size, zoom, props.lang), |(run, opening, (width, height), zoom, lang)| {
        let run = run.as_ref()?;
        let wanted = Wanted { opening: opening.clone(), ..Wanted::new(run.extent(), *lang) };
        let chart = run.history.read(|history| Some(Chart::new(history, &props.view, &wanted, None)))?;
        let frame = Frame::new(*width, *height, &chart).stretched(*zoom);
        Some(Layout::new(chart, frame))
    })
}

/// Returns the chain that an author has opened in a frame, which has to fit its picture.
fn authored_chain(props: &FlowProps) -> Option<Shared<Chain>> {
    let inquiry = props.inquiry.as_ref().filter(|it| it.is_authored() && it.opened_step.is_none());
    inquiry?.chain().filter(|_| props.offer.is_in_frame).cloned()
}

fn wanted(props: &FlowProps, opened: &Opened) -> Wanted {
    let FlowProps { run, view, lang, .. } = props;
    Wanted {
        extent: run.extent().around(props.chain().map_or(view.position, |chain| chain.outcome.event)),
        lang: *lang,
        hides_choices: props.offer.hides_choices,
        is_editable: run.previewer.is_some(),
        opening: opened.opening(props),
        trail: run.trail.clone(),
        saved: None,
    }
}

#[hook]
fn use_throttled(props: &FlowProps, wanted: Wanted) -> (HistoryHandle, Wanted) {
    let run = &props.run;
    let wanted = (run.history.clone(), wanted);
    let shown = use_mut_ref(|| wanted.clone());
    let is_long = run.history.read(|history| history.message_count() > MAX_UNTHROTTLED_MESSAGES);
    let lags = *shown.borrow() != wanted && is_long && run.previewer.is_none();
    if !use_render_delay(lags.then_some(THROTTLE_MILLISECONDS)) {
        shown.replace(wanted);
    }
    shown.borrow().clone()
}
