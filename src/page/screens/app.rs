//! The root component of the whole page. It lays out the regions and passes the state to each.

use super::arrangement::use_arrangement;
use super::caption::caption;
use super::comparison::run_switch;
use super::course;
use super::dialogs::open_dialog;
use super::dock::use_authors_chain;
use super::editor::editor_pane;
use super::flow::flow;
use super::guide;
use super::header::{HeaderProps, header, run_bar, way_to_card};
use super::keyboard::use_keyboard;
use super::lecture::lecture;
use super::puzzle::puzzle;
use super::regions::{Regions, active_lab_chips, use_panel, use_panels, use_regions};
use super::site::use_site;
use super::start;
use super::strip::{has_strip, holds_caption, strip};
use crate::page::browser::loader;
use crate::page::browser::platform::{self, Listener};
use crate::page::controls::announcer::Announcer;
use crate::page::controls::double_tap::use_double_tap_guard;
use crate::page::controls::notice::Notices;
use crate::page::controls::transport::{TransportProps, transport};
use crate::page::controls::{dropped, verdict};
use crate::page::effects::RunController;
use crate::page::effects::hooks::{in_one_frame, use_playground};
use crate::page::panels::protocol::below_stage;
use crate::page::state::arrangement::Arrangement;
use crate::page::state::offer::Place;
use crate::page::state::parts::PartSet;
use crate::page::state::route::{CourseScreen, Screen};
use crate::page::state::workbench::Picture;
use crate::page::state::{EditorAction, Notice, PageState, PauseReason, SaveProblem};
use crate::page::widgets::parts::{use_later_part, use_part};
use crate::page::widgets::site_header::before_header;
use paxos_course::Panel;
use paxos_drawing::stage::scope::StageScope;
use paxos_i18n::Lang;
use paxos_i18n::actions::ToolWords;
use paxos_i18n::flow::fixity_sentence;
use paxos_i18n::shell::ShellLabels;
use paxos_session::edits::Fixity;
use paxos_session::part::Part;
use paxos_session::{Session, part};
use yew::{AttrValue, Callback, Html, MouseEvent, classes, component, hook, html, use_effect_with};

#[component]
pub fn App() -> Html {
    let (controller, page) = use_playground(None);
    use_keyboard(&controller, &page);
    use_double_tap_guard();
    use_dropped_files(&controller);
    use_site(&controller, &page);
    use_code_beside_its_run(&controller, &page);
    let regions = use_regions(&controller, &page);
    let screen = page.screen;
    let offer = page.offer();
    let editor = page.editor.as_ref().filter(|_| offer.shows_editor);
    let arrangement = use_arrangement(&page);
    let has_panels = use_panels(&page, arrangement.why);
    let has_flow = use_part(Part::Flow, arrangement.waits_for_flow);
    let shows_stage =
        screen.has_stage() && !offer.shows_puzzle && !offer.shows_table && arrangement.picture != Picture::Flow;
    let has_stage = use_part(Part::Stage, shows_stage);
    use_mark_when_drawn((has_flow || !arrangement.waits_for_flow) && (has_stage || !shows_stage));
    use_later_part(Part::Flow, screen.has_stage());
    let panel = use_panel(&regions, &page, (arrangement.why && has_panels).then_some(&page.shown));
    let flow_or_room = || {
        if has_flow {
            flow(&regions, &page)
        } else {
            html! { <div class="diagram"></div> }
        }
    };
    let flow_in = |picture| (arrangement.picture == picture).then(flow_or_room);
    // The strip stands directly above the flow, or above the only picture.
    let has_strip =
        screen.has_stage() && !offer.shows_puzzle && !offer.shows_table && has_strip(&controller, &page, arrangement);
    let is_between = arrangement.picture == Picture::Both;
    let strip_if = |is_here: bool| (has_strip && is_here).then(|| strip(&controller, &page, arrangement));
    use_authors_chain(&controller, &page, None);
    use_later_part(Part::Panels, has_strip && page.shown.view.position > 0);
    let class = classes!("app", screen_class(&page), arrangement.classes(), editor.map(|_| "is-writing"));
    html! {
        <div {class} data-digest={regions.digest.clone()}>
            if screen.has_stage() {
                {before_header(skip_link(page.lang))}
            }
            {top(&controller, &page, arrangement)}
            if let Some(editor) = editor {
                {part::editor(|| editor_pane(&controller, &page, editor))}
            }
            if offer.shows_table {
                {part::table(|| start::screen(&controller, &page))}
            } else if offer.shows_puzzle {
                <main class="stage-area">
                    {verdict::alerts(&controller, &page)}
                    {puzzle(&regions, &page)}
                </main>
            } else if screen.has_stage() {
                {stage(&regions, &page, arrangement, strip_if(!is_between), flow_in(Picture::Flow))}
                <Announcer shown={regions.debounced.clone()} playing={page.playing} notice={page.notice.clone()} lang={page.lang}
                    skips_events={page.stage_scope() == StageScope::Values && screen.narrated().is_some()} />
            } else {
                {storage_warning(&controller, &page)}
            }
            {strip_if(is_between)}
            {(*panel).clone()}
            {flow_in(Picture::Both).unwrap_or_default()}
            if arrangement.has_transport {
                {transport(&TransportProps::new(&controller, &page), offer.has_step_button.then(|| arrangement.why_button(&controller, page.lang)))}
            }
            {in_one_frame(&controller, &page)}
            if page.lecture {
                {lecture(&controller, &page)}
            }
            if page.dialog.is_some() && has_panels {
                {open_dialog(&controller, &page)}
            }
        </div>
    }
}

/// Of all notices, only this one concerns a screen without a run.
fn storage_warning(controller: &RunController, page: &PageState) -> Html {
    let notice = page.notice.clone().filter(|(_, notice)| *notice == Notice::NotKept(SaveProblem::Progress));
    html! {
        <div class="document-notice" role="status">
            if notice.is_some() { <Notices controller={controller.clone()} {notice} lang={page.lang} end={Html::default()} /> }
        </div>
    }
}

fn screen_class(page: &PageState) -> Option<&'static str> {
    Some(match page.situation().place {
        _ if page.offer().shows_puzzle => "in-puzzle",
        _ if page.offer().shows_table => "is-document",
        Place::Playground | Place::Frame { .. } => return None,
        Place::Document if page.screen == Screen::Front => "is-front",
        Place::Document => "is-document",
        Place::Level => "in-course in-level",
        Place::Exercise | Place::Challenge => "in-course in-exercise",
        Place::Lesson | Place::LessonTask | Place::Quiz if page.screen.shows(Panel::Tree) => "in-course in-lesson",
        Place::Lesson | Place::LessonTask | Place::Quiz => "in-course in-lesson hides-tree",
    })
}

/// `./dev weight` counts a link's downloads up to this mark.
#[hook]
fn use_mark_when_drawn(is_drawn: bool) {
    use_effect_with(is_drawn, |is_drawn| {
        if *is_drawn {
            platform::call_boot("paxosMark", "paxos-drawn");
        }
    });
}

/// Renders everything that precedes the stage. For a screen without a stage, that is the whole screen.
fn top(controller: &RunController, page: &PageState, arrangement: Arrangement) -> Html {
    let props = HeaderProps::new(controller, page);
    match page.screen {
        Screen::Front => Html::default(),
        Screen::Playground => header(&props, page, arrangement),
        Screen::Plan => part::tools(|| super::plan::screen(controller, page)),
        Screen::Course(screen @ (CourseScreen::Puzzle(_) | CourseScreen::Puzzles | CourseScreen::Ending(_))) => {
            part::puzzles(|| super::puzzle::top(controller, screen, page))
        }
        Screen::Course(CourseScreen::Practice(chapter)) => {
            part::practice(|| super::practice::screen(controller, page, chapter))
        }
        Screen::Course(screen) => part::course(|| course::content(&props, page, screen, arrangement)),
    }
}

/// `flow` takes the place of the stage.
fn stage(
    regions: &Regions,
    page: &PageState,
    arrangement: Arrangement,
    strip: Option<Html>,
    flow: Option<Html>,
) -> Html {
    let (controller, shown) = (&regions.controller, &page.shown);
    let offer = page.offer();
    let has_tools = if arrangement.picture == Picture::Flow { offer.has_tools_in_flow } else { offer.has_tools };
    let hint = has_tools.then(|| hint(controller, page, arrangement));
    // A live cluster has its own words for its end.
    let is_over = page.rest == Some(PauseReason::Over) && !shown.facts.is_live;
    html! {
        <main class="stage-area" aria-label={ShellLabels::of(page.lang).stage}>
            if let Some(address) = page.card_address().filter(|_| offer.shows_way_to_card) {
                {way_to_card(address, page.lang)}
            } else if offer.shows_run_bar && (!shown.facts.is_live || arrangement.picture == Picture::Both || !holds_caption(page)) {
                {run_bar(&HeaderProps::new(controller, page), page)}
            } else if page.screen.level().is_some() {
                <div class="level-bar">{arrangement.picture_switch(controller, page.lang)}{arrangement.why_button(controller, page.lang)}</div>
            }
            if offer.shows_heading {
                {stage_heading(regions, page)}
            }
            {strip}
            // A lesson has this switch in its header.
            if arrangement.has_course_switch && offer.shows_heading {
                <div class="level-bar">
                    if let Some(beside) = shown.beside.as_ref().filter(|_| arrangement.has_course_flow()) {
                        {part::comparison(|| run_switch(controller, page, beside))}
                    }
                    {arrangement.picture_switch(controller, page.lang)}
                </div>
            }
            if page.notice.is_some() || is_over || page.rest == Some(PauseReason::Unattended) {
                <div class="notice-anchor">
                    <Notices controller={controller.clone()} notice={page.notice.clone()} lang={page.lang} end={guide::end_of_run_notice(controller, page)} />
                </div>
            }
            if let Some(flow) = flow {
                <div class="stage-box" id="stage" tabindex="-1">{regions.with_tools(page, hint.clone(), flow)}</div>
            } else if let Some(beside) = &shown.beside {
                {regions.both_stages(page, beside, hint.clone())}
            } else {
                {regions.stage(page, hint)}
            }
            if shown.view.log.is_some() && (shown.beside.is_none() || arrangement.has_course_flow()) && arrangement.log {
                {below_stage(regions.log_panel(page))}
            }
            {regions.overlays(page)}
        </main>
    }
}

/// Returns the one line of advice while no tool is armed.
fn hint(controller: &RunController, page: &PageState, arrangement: Arrangement) -> AttrValue {
    let (words, view) = (ToolWords::of(page.lang), &page.shown.view);
    let fixity = controller.read(Session::fixity);
    let hint = match arrangement.picture {
        _ if page.offer().hides_ending => words.shared_hint,
        _ if page.shown.facts.is_live && view.event_count == 0 && view.log.is_none() => words.duel_hint,
        Picture::Stage => words.gestures,
        Picture::Both if fixity.is_some_and(|fixity| fixity != Fixity::TooLong) => words.gestures,
        _ if let Some(fixity) = fixity => return fixity_sentence(page.lang, fixity).into(),
        Picture::Both | Picture::Flow if platform::media_matches("(pointer: coarse)") => words.flow_touch_hint,
        Picture::Both | Picture::Flow => words.flow_hint,
    };
    hint.into()
}

/// Renders the rows above the stage: the bug lab's settings, alerts, and the caption or the exercise.
fn stage_heading(regions: &Regions, page: &PageState) -> Html {
    let (controller, shown) = (&regions.controller, &page.shown);
    let next =
        page.screen.in_course().map(|screen| part::course(|| course::after_exercise(controller, screen, page.lang)));
    html! {
        <>
            {active_lab_chips(shown, page.lang, Some(controller))}
            {verdict::alerts(controller, page)}
            {regions.caption_and_exercise(page, || if holds_caption(page) { Html::default() } else { caption(controller, page) }, next)}
        </>
    }
}

/// Opens the code of each new run that has some, if there is room beside the stage and no answer to give away.
#[hook]
fn use_code_beside_its_run(controller: &RunController, page: &PageState) {
    let has_code = page.shown.view.protocol.runs_code();
    let controller = controller.clone();
    use_effect_with(has_code.then_some(page.shown.facts.run), move |run| {
        if run.is_some()
            && controller.page().offer().opens_code_unasked
            && platform::is_wide()
            && !controller.read(|session| session.scenario().asks_anything())
        {
            open_code_unasked(controller);
        }
    });
}

/// If the editor has to load first, it interrupts nothing that the user has begun by then.
fn open_code_unasked(controller: RunController) {
    let (parts, run) = (PartSet::of_code_editor(), controller.shown().facts.run);
    if loader::loaded().contains(parts) {
        return controller.dispatch(EditorAction::OpenCode);
    }
    loader::load(parts, move || {
        let page = controller.page();
        let is_idle = !page.playing && page.dialog.is_none();
        if is_idle && page.offer().opens_code_unasked && page.shown.facts.run == run {
            controller.dispatch(EditorAction::OpenCode);
        }
    });
}

#[hook]
fn use_dropped_files(controller: &RunController) {
    let controller = controller.clone();
    use_effect_with((), move |()| {
        let listen = |kind| {
            let (window, controller) = (platform::window()?, controller.clone());
            Some(Listener::new(&window, kind, move |event| dropped::on_drag(&controller, &event)))
        };
        let listeners = [listen("dragover"), listen("drop")];
        move || drop(listeners)
    });
}

/// Lets keyboard users skip to the stage. The click must not navigate, because the URL fragment encodes the run.
fn skip_link(lang: Lang) -> Html {
    let onclick = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        platform::focus("stage");
    });
    html! { <a class="skip-link" href="#stage" {onclick}>{ShellLabels::of(lang).skip}</a> }
}
