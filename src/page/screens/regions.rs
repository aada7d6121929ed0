//! The regions that both the whole page and a frame lay out, and the hooks that feed them.

use super::comparison::{StagesProps, inspected_run, inspected_run_name, stages};
use super::exercise::{ExercisePanel, replaces_caption};
use super::guide::{self, Candidates};
use super::header::{HeaderProps, history_button, history_menu};
use super::tools_menu::tools_menu;
use crate::page::browser::platform;
use crate::page::controls::gestures::Gestures;
use crate::page::controls::lab::{impossible_start_chip, lab_chips};
use crate::page::controls::transport::{TransportProps, time_buttons};
use crate::page::controls::verdict;
use crate::page::effects::{RunController, look_ahead};
use crate::page::panels::flow::loss_preview;
use crate::page::panels::inspector::{InspectorProps, inspector};
use crate::page::panels::protocol::{LogPanelProps, above_stage};
use crate::page::panels::stage::tools::Tools;
use crate::page::panels::stage::{Playing, Stage};
use crate::page::state::model::Tool;
use crate::page::state::model::{CommandValidator, Selection};
use crate::page::state::route::Screen;
use crate::page::state::{Dialog, WorkbenchAction, live};
use crate::page::state::{DisplayedComparison, DisplayedRun, PageState};
use crate::page::widgets::deferred_render::{JUMP_DELAY_MILLISECONDS, is_long_jump, use_render_delay};
use crate::page::widgets::glossary::TermTip;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::parts::{has_part, use_part};
use paxos_engine::node::{NodeId, Quorums};
use paxos_engine::sim::{Command, digest_text};
use paxos_i18n::Lang;
use paxos_i18n::actions::ToolWords;
use paxos_i18n::naming::with_protocol_name;
use paxos_i18n::navigation::OperateWords;
use paxos_i18n::puzzles::FrontWords;
use paxos_i18n::shell::{ShellLabels, bilingual};
use paxos_session::part::{self, Part};
use std::rc::Rc;
use yew::{
    AttrValue, Callback, ContextProvider, Html, MouseEvent, hook, html, use_callback, use_effect_with, use_memo,
    use_mut_ref,
};

/// What every region needs. The callbacks never change, so they never cause a render.
pub struct Regions {
    pub controller: RunController,
    /// The displayed run, briefly delayed after a large jump.
    pub debounced: Rc<DisplayedRun>,
    pub digest: Option<String>,
    pub read_only: bool,
    on_select: Callback<Option<Selection>>,
    on_command: Callback<Command>,
    on_rename: Callback<NodeId>,
    on_arm: Callback<Tool>,
    on_add_client: Option<Callback<MouseEvent>>,
    refusal: Rc<CommandValidator>,
}

#[hook]
pub fn use_regions(controller: &RunController, page: &PageState) -> Regions {
    use_title(page);
    use_look_ahead(controller, page.shown.status.history_version);
    use_settled_clock(controller, page);
    let on_add_client = use_callback(controller.clone(), |_, controller| {
        controller.open_example(controller.read(live::with_another_client))
    });
    Regions {
        on_add_client: live::may_add_client(page).then_some(on_add_client),
        controller: controller.clone(),
        debounced: use_debounced_run(&page.shown),
        digest: use_digest(controller, page),
        read_only: !page.offer().changes_run,
        on_select: use_callback(controller.clone(), |selection, controller| controller.select(selection)),
        on_command: use_callback(controller.clone(), |command, controller| controller.command(command)),
        on_rename: use_callback(controller.clone(), |node, controller| controller.open_dialog(Dialog::Rename(node))),
        on_arm: use_callback(controller.clone(), |tool, controller| controller.dispatch(WorkbenchAction::Arm(tool))),
        refusal: use_memo(controller.clone(), validator),
    }
}

/// The previews are in the part `flow`.
fn validator(controller: &RunController) -> CommandValidator {
    let reader = controller.clone();
    controller.command_validator().with_loss_previews(move |id, lang| {
        (has_part(Part::Flow) && !reader.page().offer().hides_ending)
            .then(|| part::flow(|| reader.read(|session| loss_preview(session, id, lang))))?
    })
}

impl Regions {
    /// `hint` shows while no tool is armed. Without one, there are no tools.
    pub fn stage(&self, page: &PageState, hint: Option<AttrValue>) -> Html {
        let shown = &page.shown;
        let stage = || {
            html! {
                <Stage view={shown.view.clone()} history={shown.history.clone()} clock={self.controller.clock()} lang={page.lang}
                    selection={selection_on_stage(page)} on_select={self.on_select.clone()} on_command={self.on_command.clone()}
                    on_rename={page.may_rename().then(|| self.on_rename.clone())}
                    refusal={(*self.refusal).clone()} read_only={self.read_only} panel_asked={page.panel_asked} scope={page.stage_scope()} />
            }
        };
        let stage = if has_part(Part::Stage) { part::stage(stage) } else { Html::default() };
        html! {
            <div class="stage-box" id="stage" tabindex="-1">
                if shown.view.log.is_some() {
                    {above_stage(shown, page.lang)}
                }
                <ContextProvider<Playing> context={Playing(page.playing)}>{self.with_tools(page, hint, stage)}</ContextProvider<Playing>>
            </div>
        }
    }

    pub fn with_tools(&self, page: &PageState, hint: Option<AttrValue>, picture: Html) -> Html {
        let undo = (hint.is_some() && page.offer().has_undo_tool).then(|| {
            let face = html! { <>{icon(Icon::Undo)}{ToolWords::of(page.lang).undo}</> };
            let props = HeaderProps::new(&self.controller, page);
            let menus = || html! { <>{history_menu(&props, page)}{tools_menu(&self.controller, page, true)}</> };
            html! { <>{history_button(&props, true, "undo-tool", face)}if page.offer().has_menus { {part::page(menus)} }</> }
        });
        html! {
            <Tools is_shown={hint.is_some()} hint={hint.unwrap_or_default()} armed={page.workbench.tool} on_arm={self.on_arm.clone()}
                is_lesson={page.screen.is_lesson()} undo={undo.unwrap_or_default()} view={page.shown.view.clone()} lang={page.lang}>{picture}</Tools>
        }
    }

    /// Renders the stages and logs of a run and its comparison run.
    pub fn both_stages(&self, page: &PageState, beside: &DisplayedComparison, hint: Option<AttrValue>) -> Html {
        let with_tools = &|sides| if hint.is_some() { self.with_tools(page, hint.clone(), sides) } else { sides };
        let (on_command, refusal) = (self.on_command.clone(), (*self.refusal).clone());
        let (controller, debounced, read_only) = (&self.controller, &*self.debounced, self.read_only);
        let props = StagesProps { controller, page, debounced, on_command, refusal, read_only, with_tools };
        part::comparison(|| stages(&props, beside))
    }

    pub fn log_panel(&self, page: &PageState) -> LogPanelProps {
        let shown = inspected_run(page, &page.shown);
        LogPanelProps {
            view: shown.view.clone(),
            debounced: inspected_run(page, &self.debounced).view.clone(),
            history: shown.history.clone(),
            lang: page.lang,
            selection: page.selection.clone(),
            on_command: self.on_command.clone(),
            refusal: (*self.refusal).clone(),
            read_only: self.read_only,
            on_add_client: self.on_add_client.clone(),
            different: None,
        }
    }

    /// Renders what lies over the stage: the rings of a question, a term's definition and the gestures' feedback.
    pub fn overlays(&self, page: &PageState) -> Html {
        let (controller, shown) = (&self.controller, &page.shown);
        let is_picking = page.editor.as_ref().is_some_and(|editor| editor.form.is_some());
        let asking = shown.tour.as_ref().and_then(|tour| Some((tour.clone(), tour.asking()?))).filter(|_| !is_picking);
        html! {
            <>
                if let Some((tour, question)) = asking {
                    {part::questions(|| html! { <Candidates controller={controller.clone()} {tour} {question} /> })}
                }
                if let Some(tour) = shown.tour.clone().filter(|tour| tour.awaited_move().is_some() && page.offer().shows_prompts) {
                    {part::questions(|| html! { <guide::MoveRings controller={controller.clone()} {tour} /> })}
                }
                <TermTip lang={page.lang} revision={shown.revision} />
                if has_part(Part::Stage) {
                    {part::stage(|| html! { <Gestures controller={controller.clone()} lang={page.lang} refusal={(*self.refusal).clone()} /> })}
                }
            </>
        }
    }

    /// Renders `caption` and the exercise, if there is one. `solved` appears once that is solved.
    pub fn caption_and_exercise(&self, page: &PageState, caption: impl FnOnce() -> Html, solved: Option<Html>) -> Html {
        let (controller, shown) = (&self.controller, &page.shown);
        // An exercise begins after the run's questions.
        let is_touring = shown.is_detour() || shown.tour.as_ref().is_some_and(|tour| !tour.is_at_last_stop());
        let is_exercise = !is_touring && page.offer().shows_exercise;
        let exercise = || {
            html! {
                <ExercisePanel controller={controller.clone()} shown={shown.clone()} lang={page.lang} read_only={self.read_only}
                    is_edited={page.offer().shows_editor} screen={page.screen.in_course()}>
                    {solved}
                </ExercisePanel>
            }
        };
        html! {
            <>
                if !(is_exercise && part::course(|| replaces_caption(controller, shown))) {
                    {caption()}
                }
                if is_exercise {
                    {part::course(exercise)}
                }
            </>
        }
    }
}

/// The stage shows a menu for its selection, and that menu may not have loaded yet.
pub fn selection_on_stage(page: &PageState) -> Option<Selection> {
    page.selection.clone().filter(|_| has_part(Part::Panels))
}

#[hook]
fn use_look_ahead(controller: &RunController, history_version: u32) {
    let controller = controller.clone();
    use_effect_with(history_version, move |_| look_ahead::start(&controller));
}

/// Renders the active bug lab settings, if any. If a controller is given, a click on them opens the lab.
pub fn active_lab_chips(shown: &DisplayedRun, lang: Lang, controller: Option<&RunController>) -> Html {
    let view = &shown.view;
    let node_count = view.voter_count;
    if shown.status.has_impossible_start {
        return impossible_start_chip(lang);
    }
    if view.variants.is_empty() && view.quorum_sizes == Quorums::majorities(node_count) {
        return Html::default();
    }
    lab_chips(lang, view, node_count, controller)
}

/// Returns `shown`, but briefly keeps the previous value after a large jump in a long run. Announcements and off-screen
/// content use this to keep seeking fast.
#[hook]
fn use_debounced_run(shown: &Rc<DisplayedRun>) -> Rc<DisplayedRun> {
    let debounced = use_mut_ref(|| shown.clone());
    let is_far = is_long_jump(debounced.borrow().view.position, shown.view.position, shown.view.event_count);
    if !use_render_delay(is_far.then_some(JUMP_DELAY_MILLISECONDS)) {
        debounced.replace(shown.clone());
    }
    debounced.borrow().clone()
}

/// A dialog and a selection's menu need the part `panels` too.
#[hook]
pub fn use_panels(page: &PageState, shows_why: bool) -> bool {
    use_part(Part::Panels, shows_why || page.dialog.is_some() || page.selection.is_some())
}

/// Memoizes the inspector panel. `shown` is `None` in layouts without one.
#[hook]
pub fn use_panel(regions: &Regions, page: &PageState, shown: Option<&Rc<DisplayedRun>>) -> Rc<Html> {
    // The callbacks never change, so they are not dependencies.
    let of = (shown.cloned(), page.looks_beside, page.lang, page.selection.clone(), page.tally(), regions.read_only);
    use_memo(of, |(shown, ..)| shown.as_ref().map_or_default(|shown| part::panels(|| panel(regions, page, shown))))
}

fn panel(regions: &Regions, page: &PageState, shown: &Rc<DisplayedRun>) -> Html {
    let shown = inspected_run(page, shown);
    html! {
        <aside class="side" id="why" tabindex="0" aria-label={ShellLabels::of(page.lang).why}>
            {shown.tour.as_ref().and_then(|tour| guide::spoiler_cover(tour, page))}
            if page.offer().has_step_button { {time_buttons(&TransportProps::new(&regions.controller, page))} }
            {run_name(page)}
            {inspector(&InspectorProps {
                view: shown.view.clone(),
                before: shown.before.clone(),
                event: shown.event.clone(),
                history: shown.history.clone(),
                lang: page.lang,
                selection: page.selection.clone(),
                on_select: regions.on_select.clone(),
                read_only: regions.read_only,
            })}
            if page.tally().total > 0 {
                {verdict::tally_button(&regions.controller, page)}
            }
        </aside>
    }
}

/// Names the inspected run when there is a comparison run.
pub fn run_name(page: &PageState) -> Option<Html> {
    let run = page.shown.beside.as_ref().map(|beside| inspected_run_name(page, beside))?;
    Some(html! { <p class="run-name">{run}</p> })
}

/// The page publishes no state digest for runs with more events than this.
const MAX_DIGESTED_EVENTS: usize = 10_000;

/// Returns the digest of the current state. Programs use it to compare two pages.
///
/// Returns `None` before the first event. Also returns `None` during playback and for a long run, because hashing the
/// state costs more than rendering it. Links and the Share dialog always include a digest.
#[hook]
fn use_digest(controller: &RunController, page: &PageState) -> Option<String> {
    let digest = use_memo((page.shown.revision, page.playing), |(_, playing)| {
        let (begun, long) = (page.shown.view.event_count > 0, page.shown.view.event_count > MAX_DIGESTED_EVENTS);
        (begun && !playing && !long).then(|| digest_text(controller.digest()))
    });
    (*digest).clone()
}

/// Runs the clock's painters after everything has rendered, so that the browser computes the layout only once.
#[hook]
fn use_settled_clock(controller: &RunController, page: &PageState) {
    let clock = controller.clock();
    use_effect_with(page.shown.revision, move |_| clock.settle());
}

#[hook]
fn use_title(page: &PageState) {
    let words = ShellLabels::of(page.lang);
    let title = match page.screen.has_stage() {
        true => bilingual(page.lang, &page.shown.facts.title).map(|title| match page.screen.is_lesson() {
            true => with_protocol_name(page.lang, page.shown.view.protocol, title),
            false => title.to_owned(),
        }),
        false if page.screen == Screen::Front => Some(FrontWords::of(page.lang).title.to_owned()),
        false if page.screen == Screen::Plan => Some(OperateWords::of(page.lang).plan.to_owned()),
        false => page.screen.in_course().map(|screen| screen.title(page.lang)),
    };
    use_effect_with((title, page.lang), move |(title, _)| match title {
        Some(title) => platform::set_page_title(&format!("{title} · {}", words.name)),
        None => platform::set_page_title(words.name),
    });
}
