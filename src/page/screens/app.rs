//! The root component. It lays out the page and passes the state to each part.

use super::caption::caption;
use super::comparison::{StagesProps, inspected_run, inspected_run_name, stages};
use super::course;
use super::dialogs::open_dialog;
use super::dock::{Dock, use_dock};
use super::exercise::{ExercisePanel, replaces_caption};
use super::guide::{self, Candidates};
use super::header::{HeaderProps, header, run_bar};
use super::keyboard::use_keyboard;
use super::lecture::lecture;
use crate::course::Panel;
use crate::engine::node::Quorums;
use crate::engine::sim::Command;
use crate::i18n::Lang;
use crate::i18n::shell::{ShellLabels, bilingual};
use crate::page::browser::platform::{self, Listener};
use crate::page::controls::announcer::Announcer;
use crate::page::controls::gestures::Gestures;
use crate::page::controls::host::Host;
use crate::page::controls::lab::lab_chips;
use crate::page::controls::notice::Notices;
use crate::page::controls::section_nav::section_nav;
use crate::page::controls::transport::{TransportProps, transport};
use crate::page::controls::whole_page::WholePageLink;
use crate::page::controls::{dropped, verdict};
use crate::page::effects::hooks::use_playground;
use crate::page::effects::{RunController, look_ahead};
use crate::page::panels::inspector::{InspectorProps, inspector};
use crate::page::panels::protocol::{LogPanelProps, above_stage, below_stage};
use crate::page::panels::spacetime::SpaceTime;
use crate::page::panels::stage::tools::Tools;
use crate::page::panels::stage::{Playing, Stage};
use crate::page::state::embed::{Controls, Embed, can_continue};
use crate::page::state::model::{CommandValidator, Selection};
use crate::page::state::route::Screen;
use crate::page::state::{DisplayedRun, PageState, PauseReason};
use crate::page::widgets::deferred_render::{JUMP_DELAY_MILLISECONDS, is_long_jump, use_render_delay};
use crate::page::widgets::glossary::TermTip;
use crate::session::digest_text;
use std::rc::Rc;
use yew::{Callback, ContextProvider, Html, MouseEvent, Properties};
use yew::{classes, component, hook, html, use_callback, use_effect_with, use_memo, use_mut_ref};

#[derive(Properties, PartialEq)]
pub struct AppProps {
    /// The query parameters, if the page is embedded in an iframe.
    pub embed: Option<Embed>,
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let embed = props.embed;
    let embedded = embed.is_some();
    let (playground, page) = use_playground(embed);
    let read_only = embed.is_some_and(|embed| embed.read_only);
    let lab = embed.is_none_or(Embed::has_lab);
    use_keyboard(&playground, &page, read_only, lab);
    use_title(&page);
    use_dropped_files(&playground, embedded);
    use_look_ahead(&playground, page.shown.status.history_version);
    let callbacks = use_shared_callbacks(&playground);
    let digest = use_digest(&playground, &page);
    use_settled_clock(&playground, &page);
    let rested = use_deferred_run(&page.shown);
    let controls = embed.map_or(Controls::Full, |embed| embed.controls);
    let (screen, read_only) = (page.screen, read_only || page.is_watch_only());
    let shown_in = |panel| (controls == Controls::Full && screen.shows(panel)).then_some(&page.shown);
    let explained = shown_in(Panel::Why).filter(|_| page.is_why_open || screen.narrated().is_none());
    let panel = use_panel(&playground, &page, &callbacks, read_only, explained);
    let diagram = use_diagram(&playground, &page, &callbacks, shown_in(Panel::Diagram));
    let dock = Some(use_dock(&page.shown, playground.is_exercise()));
    let dock = dock.filter(|_| !embedded && !page.lecture && matches!(screen, Screen::Playground));
    html! {
        <div class={classes!("app", embedded.then_some("embedded"), layout_class(controls), screen_class(screen), dock.as_ref().map(Dock::classes))} data-digest={digest}>
            if screen.has_stage() {
                {skip_link(page.lang)}
            }
            if !embedded {
                {top(&playground, &page)}
            }
            if screen.has_stage() {
                {stage(&playground, &page, &rested, &callbacks, embed, dock.as_ref())}
                <Announcer shown={rested.clone()} playing={page.playing} notice={page.notice.clone()} lang={page.lang} />
            }
            if controls == Controls::Full && matches!(screen, Screen::Playground) {
                {section_nav(&playground, ShellLabels::of(page.lang), !embedded)}
            }
            {(*panel).clone()}
            {(*diagram).clone()}
            if controls != Controls::None && screen.shows(Panel::Transport) {
                {transport(&TransportProps {
                    playground: playground.clone(),
                    shown: page.shown.clone(),
                    playing: page.playing,
                    speed: page.speed,
                    lang: page.lang,
                    controls: if screen.place().is_some() { Controls::Min } else { controls },
                    read_only,
                    in_course: screen.place().is_some(),
                    without_header: embedded,
                })}
            }
            if page.lecture {
                {lecture(&playground, &page)}
            }
            if page.dialog.is_some() {
                {open_dialog(&playground, &page)}
            }
            if let Some(embed) = embed {
                <Host playground={playground.clone()} shown={page.shown.clone()} playing={page.playing} autoplay={embed.autoplay} />
            }
        </div>
    }
}

fn layout_class(controls: Controls) -> &'static str {
    match controls {
        Controls::Full => "controls-full",
        Controls::Min => "controls-min",
        Controls::None => "controls-none",
    }
}

fn screen_class(screen: Screen) -> Option<&'static str> {
    match screen {
        Screen::Playground => None,
        _ if !screen.has_stage() => Some("is-document"),
        _ if screen.narrated().is_none() => Some("in-course in-exercise"),
        _ if screen.shows(Panel::Tree) => Some("in-course in-lesson"),
        _ => Some("in-course in-lesson hides-tree"),
    }
}

/// Renders everything that precedes the stage. For a screen without a stage, that is the whole screen.
fn top(playground: &RunController, page: &PageState) -> Html {
    let props = HeaderProps::new(playground, page);
    match page.screen {
        Screen::Welcome => course::welcome(playground, page.lang),
        Screen::Playground => header(&props),
        Screen::Course(place) => course::content(&props, page, place),
    }
}

/// Callbacks shared by the components. They never change, so they never cause a render.
struct SharedCallbacks {
    on_select: Callback<Option<Selection>>,
    on_command: Callback<Command>,
    on_seek: Callback<usize>,
    refusal: Rc<CommandValidator>,
}

#[hook]
fn use_shared_callbacks(playground: &RunController) -> SharedCallbacks {
    SharedCallbacks {
        on_select: use_callback(playground.clone(), |selection, playground| playground.select(selection)),
        on_command: use_callback(playground.clone(), |command, playground| playground.command(command)),
        on_seek: use_callback(playground.clone(), |position, playground| playground.seek_position(position)),
        refusal: use_memo(playground.clone(), |playground| playground.command_validator()),
    }
}

fn stage(
    playground: &RunController,
    page: &PageState,
    rested: &Rc<DisplayedRun>,
    callbacks: &SharedCallbacks,
    embed: Option<Embed>,
    dock: Option<&Dock>,
) -> Html {
    let shown = &page.shown;
    let dock = dock.map(|dock| dock.render(page.lang));
    let read_only = embed.is_some_and(|embed| embed.read_only) || page.is_watch_only();
    html! {
        <main class="stage-area" aria-label={ShellLabels::of(page.lang).stage}>
            if embed.is_some() {
                <h1 class="visually-hidden">{ShellLabels::of(page.lang).name}</h1>
            }
            if embed.is_none() && page.screen == Screen::Playground {
                {run_bar(&HeaderProps::new(playground, page))}
            }
            if page.screen.narrated().is_none() {
                {stage_heading(playground, page, embed, read_only)}
            }
            if let Some(beside) = &shown.beside {
                {stages(&StagesProps {
                    playground,
                    page,
                    rested,
                    on_command: callbacks.on_command.clone(),
                    refusal: (*callbacks.refusal).clone(),
                    read_only,
                    has_tools: has_tools(page, embed),
                }, beside)}
                {dock.clone()}
            } else {
                {single_stage(playground, page, rested, callbacks, embed, dock.clone())}
            }
            if let Some((tour, question)) = shown.tour.as_ref().and_then(|tour| Some((tour.clone(), tour.asking()?))) {
                <Candidates playground={playground.clone()} {tour} {question} />
            }
            if embed.is_some() {
                <WholePageLink playground={playground.clone()} lang={page.lang} />
            }
            if shown.revision > 0 {
                <TermTip lang={page.lang} revision={shown.revision} />
            }
            if page.notice.is_some() || matches!(page.rest, Some(PauseReason::Over)) {
                {notices(playground, page, embed)}
            }
            <Gestures playground={playground.clone()} lang={page.lang} looks_beside={page.looks_beside} />
        </main>
    }
}

fn has_tools(page: &PageState, embed: Option<Embed>) -> bool {
    embed.is_none() && !page.is_watch_only() && !page.lecture
}

/// Renders the stage and the log of a run that has no comparison run.
fn single_stage(
    playground: &RunController,
    page: &PageState,
    rested: &DisplayedRun,
    callbacks: &SharedCallbacks,
    embed: Option<Embed>,
    dock: Option<Html>,
) -> Html {
    let shown = &page.shown;
    let read_only = embed.is_some_and(|embed| embed.read_only) || page.is_watch_only();
    html! {
        <>
            <div class="stage-box" id="stage" tabindex="-1">
                if shown.view.log.is_some() { {above_stage(shown, page.lang)} }
                <ContextProvider<Playing> context={Playing(page.playing)}>
                    <Tools is_shown={has_tools(page, embed)} view={shown.view.clone()} lang={page.lang}>
                        <Stage view={shown.view.clone()} history={shown.history.clone()} clock={playground.clock()} lang={page.lang}
                            selection={page.selection.clone()} on_select={callbacks.on_select.clone()} on_command={callbacks.on_command.clone()}
                            refusal={(*callbacks.refusal).clone()} {read_only} panel_asked={page.panel_asked} scope={page.stage_scope()} />
                    </Tools>
                </ContextProvider<Playing>>
            </div>
            {dock}
            if shown.view.log.is_some() {
                {below_stage(LogPanelProps {
                    view: shown.view.clone(),
                    rested: rested.view.clone(),
                    history: shown.history.clone(),
                    lang: page.lang,
                    selection: page.selection.clone(),
                    on_command: callbacks.on_command.clone(),
                    refusal: (*callbacks.refusal).clone(),
                    read_only,
                    different: None,
                })}
            }
        </>
    }
}

/// Renders the rows above the stage: the bug lab's settings, alerts, and the caption or the exercise.
fn stage_heading(playground: &RunController, page: &PageState, embed: Option<Embed>, read_only: bool) -> Html {
    let (shown, place) = (&page.shown, page.screen.place());
    // An exercise begins after the run's questions.
    let is_touring = shown.is_detour() || shown.tour.as_ref().is_some_and(|tour| !tour.is_at_last_stop());
    let is_exercise = shown.status.history_version > 0 && !is_touring && playground.is_exercise();
    html! {
        <>
            {active_lab_chips(shown, page.lang, embed.is_none_or(Embed::has_lab).then_some(playground))}
            if shown.revision > 0 || shown.status.history_version > 0 {
                {verdict::alerts(playground, page, embed)}
            }
            if !(is_exercise && replaces_caption(playground, shown)) {
                {caption(playground, page, embed)}
            }
            if is_exercise {
                <ExercisePanel playground={playground.clone()} shown={shown.clone()} lang={page.lang} {read_only}>
                    {place.map(|place| course::next_link(place, page.lang))}
                </ExercisePanel>
            }
        </>
    }
}

fn notices(playground: &RunController, page: &PageState, embed: Option<Embed>) -> Html {
    let end = if can_continue(embed) { guide::end_of_run_notice(playground, page, embed) } else { Html::default() };
    html! { <Notices playground={playground.clone()} notice={page.notice.clone()} lang={page.lang} {end} /> }
}

/// Opens files dropped on the page. Disabled when the page is embedded, because the host page chooses the run.
#[hook]
fn use_dropped_files(playground: &RunController, embedded: bool) {
    let playground = playground.clone();
    use_effect_with((), move |()| {
        let listen = |kind| {
            let (window, playground) = (platform::window().filter(|_| !embedded)?, playground.clone());
            Some(Listener::new(&window, kind, move |event| dropped::on_drag(&playground, &event)))
        };
        let listeners = [listen("dragover"), listen("drop")];
        move || drop(listeners)
    });
}

#[hook]
fn use_look_ahead(playground: &RunController, history_version: u32) {
    let playground = playground.clone();
    use_effect_with(history_version, move |history_version| {
        if *history_version > 0 {
            look_ahead::start(&playground);
        }
    });
}

/// Renders the active bug lab settings, if any. If a controller is given, a click on them opens the lab.
fn active_lab_chips(shown: &DisplayedRun, lang: Lang, playground: Option<&RunController>) -> Html {
    let view = &shown.view;
    let node_count = view.voter_count;
    if view.variants.is_empty() && view.quorum_sizes == Quorums::majorities(node_count) {
        return Html::default();
    }
    lab_chips(lang, view, node_count, playground)
}

/// Returns `shown`, but briefly keeps the previous value after a large jump in a long run. Announcements and off-screen
/// content use this to keep seeking fast.
#[hook]
fn use_deferred_run(shown: &Rc<DisplayedRun>) -> Rc<DisplayedRun> {
    let rested = use_mut_ref(|| shown.clone());
    let is_far = is_long_jump(rested.borrow().view.position, shown.view.position, shown.view.event_count);
    if !use_render_delay(is_far.then_some(JUMP_DELAY_MILLISECONDS)) {
        rested.replace(shown.clone());
    }
    rested.borrow().clone()
}

/// Memoizes the inspector panel. `shown` is `None` in layouts without one.
#[hook]
fn use_panel(
    playground: &RunController,
    page: &PageState,
    callbacks: &SharedCallbacks,
    read_only: bool,
    shown: Option<&Rc<DisplayedRun>>,
) -> Rc<Html> {
    // The callbacks never change, so they are not dependencies.
    let of = (shown.cloned(), page.looks_beside, page.lang, page.selection.clone(), page.tally(), read_only);
    use_memo(of, |(shown, ..)| {
        shown.as_ref().map(|shown| panel(playground, page, callbacks, read_only, shown)).unwrap_or_default()
    })
}

fn panel(
    playground: &RunController,
    page: &PageState,
    callbacks: &SharedCallbacks,
    read_only: bool,
    shown: &Rc<DisplayedRun>,
) -> Html {
    let shown = inspected_run(page, shown);
    html! {
        <aside class="side" id="why" tabindex="0" aria-label={ShellLabels::of(page.lang).why}>
            {shown.tour.as_ref().and_then(|tour| guide::spoiler_cover(tour, page))}
            {run_name(page)}
            {inspector(&InspectorProps {
                view: shown.view.clone(),
                before: shown.before.clone(),
                event: shown.event.clone(),
                history: shown.history.clone(),
                lang: page.lang,
                selection: page.selection.clone(),
                on_select: callbacks.on_select.clone(),
                read_only,
            })}
            if page.tally().total > 0 {
                {verdict::tally_button(playground, page)}
            }
        </aside>
    }
}

/// Memoizes the space-time diagram. `shown` is `None` in layouts without one.
#[hook]
fn use_diagram(
    playground: &RunController,
    page: &PageState,
    callbacks: &SharedCallbacks,
    shown: Option<&Rc<DisplayedRun>>,
) -> Rc<Html> {
    // The playground and callbacks never change, so they are not dependencies.
    let of = (shown.cloned(), page.looks_beside, page.lang, page.selection.clone());
    use_memo(of, |(shown, ..)| {
        shown.as_ref().map(|shown| diagram(playground, page, callbacks, shown)).unwrap_or_default()
    })
}

fn diagram(
    playground: &RunController,
    page: &PageState,
    callbacks: &SharedCallbacks,
    shown: &Rc<DisplayedRun>,
) -> Html {
    let shown = inspected_run(page, shown);
    html! {
        <section class="diagram" id="diagram" tabindex="-1" aria-label={ShellLabels::of(page.lang).diagram}>
            {run_name(page)}
            <SpaceTime view={shown.view.clone()} history={shown.history.clone()} lang={page.lang}
                selection={page.selection.clone()} on_select={callbacks.on_select.clone()} on_seek={callbacks.on_seek.clone()}
                clock={playground.clock()} />
        </section>
    }
}

/// Names the inspected run when there is a comparison run.
fn run_name(page: &PageState) -> Option<Html> {
    let run = page.shown.beside.as_ref().map(|beside| inspected_run_name(page, beside))?;
    Some(html! { <p class="run-name">{run}</p> })
}

/// Lets keyboard users skip to the stage. The click must not navigate, because the URL fragment encodes the run.
fn skip_link(lang: Lang) -> Html {
    let onclick = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        platform::focus("stage");
    });
    html! { <a class="skip-link" href="#stage" {onclick}>{ShellLabels::of(lang).skip}</a> }
}

/// The page publishes no state digest for runs with more events than this.
const MAX_DIGESTED_EVENTS: usize = 10_000;

/// Returns the digest of the current state. Programs use it to compare two pages.
///
/// Returns `None` before the first event, so the first screen needs no hashing code. Also returns `None` during
/// playback and for a long run, because hashing the state costs more than rendering it. Links and the Share dialog
/// always include a digest.
#[hook]
fn use_digest(playground: &RunController, page: &PageState) -> Option<String> {
    let digest = use_memo((page.shown.revision, page.playing), |(_, playing)| {
        let (begun, long) = (page.shown.view.event_count > 0, page.shown.view.event_count > MAX_DIGESTED_EVENTS);
        (begun && !playing && !long).then(|| digest_text(playground.digest()))
    });
    (*digest).clone()
}

/// Runs the clock's painters after everything has rendered, so that the browser computes the layout only once.
#[hook]
fn use_settled_clock(playground: &RunController, page: &PageState) {
    let clock = playground.clock();
    use_effect_with(page.shown.revision, move |_| clock.settle());
}

#[hook]
fn use_title(page: &PageState) {
    let words = ShellLabels::of(page.lang);
    let title = match page.screen.has_stage() {
        true => bilingual(page.lang, &page.shown.facts.title).map(str::to_owned),
        false => page.screen.place().map(|place| place.title(page.lang)),
    };
    use_effect_with((title, page.lang), move |(title, _)| match title {
        Some(title) => platform::set_page_title(&format!("{title} · {}", words.name)),
        None => platform::set_page_title(words.name),
    });
}
