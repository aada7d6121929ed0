//! Decides which pictures and panels the playground shows, and renders the switches for them.

use super::flow::is_played_in_flow;
use crate::page::browser::platform::{self, Listener};
use crate::page::effects::RunController;
use crate::page::panels::protocol::PageHooks;
use crate::page::state::route::{CourseScreen, Screen};
use crate::page::state::workbench::{Panels, Picture};
use crate::page::state::{PageState, WorkbenchAction};
use crate::page::widgets::icons::{Icon, icon};
use paxos_presentation::course::Panel;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::navigation::NavigationWords;
use paxos_presentation::i18n::shell::ShellLabels;
use paxos_protocols::with_protocol;
use yew::prelude::*;

pub const WIDE: &str = "(min-width: 900px)";
const MAX_LANES_BELOW_STAGE: usize = 4;

#[derive(Clone, Copy, PartialEq)]
pub struct Arrangement {
    pub picture: Picture,
    pub why: bool,
    pub log: bool,
    /// Whether the learner can choose between the stage and the flow on this screen of the course.
    pub has_course_switch: bool,
    /// The user's choice, on a screen that offers one.
    chosen: Option<Panels>,
    is_wide: bool,
    /// Whether the flow has too many lanes to fit below the stage.
    is_crowded: bool,
}

#[hook]
pub fn use_arrangement(controller: &RunController, page: &PageState) -> Arrangement {
    let is_wide = use_state_eq(|| platform::media_matches(WIDE));
    let setter = is_wide.setter();
    use_effect_with((), move |()| {
        let on_resize = move |_| setter.set(platform::media_matches(WIDE));
        let listener = platform::window().map(|window| Listener::new(&window, "resize", on_resize));
        move || drop(listener)
    });
    let (screen, is_wide) = (page.screen, *is_wide);
    let bare = Arrangement {
        picture: Picture::Stage,
        why: false,
        log: false,
        has_course_switch: false,
        chosen: None,
        is_wide,
        is_crowded: false,
    };
    if controller.read(paxos_session::Session::has_puzzle) {
        return bare;
    }
    if page.lecture || (screen != Screen::Playground && screen.level().is_none()) {
        return bare.in_course(page);
    }
    let (chosen, shown) = (page.workbench.panels, &page.shown);
    // The logs show where two runs differ, and what a practice card has shown.
    let is_of_card = page.card_address().is_some();
    let opens_log = shown.beside.is_some() || is_of_card || with_protocol!(shown.view.protocol, P => P::OPENS_PANEL);
    // With the stage and the flow, those panels would leave the flow too little room.
    let opens_log = opens_log && page.editor.is_none() && !(is_wide && chosen.picture == Some(Picture::Both));
    let log = shown.view.log.is_some() && chosen.log.unwrap_or(opens_log);
    let needs_room = log || is_of_card || shown.beside.is_some() || page.editor.is_some() || controller.is_exercise();
    let is_crowded = shown.view.nodes.len() > MAX_LANES_BELOW_STAGE;
    // A scenario's captions speak of the stage, and only the stage draws sites.
    let needs_stage = shown.facts.captioned || shown.facts.has_sites;
    // Only the flow shows the moves of a link's sender.
    let prefers_flow = if is_wide { is_crowded && !needs_stage } else { page.workbench.is_shared };
    let roomy = if prefers_flow { Picture::Flow } else { Picture::Both };
    let is_task_for_flow = page.editor.is_none() && controller.read(is_played_in_flow);
    let alone = if is_task_for_flow { Picture::Flow } else { Picture::Stage };
    let picture = chosen.picture.unwrap_or(if needs_room { alone } else { roomy });
    // The flow of an exercise shows what the logs would.
    let log = log && (chosen.log.is_some() || !is_task_for_flow || picture != Picture::Flow);
    // Beside the editor, Why takes the flow's place.
    let has_no_room = !is_wide || (chosen.why && page.editor.is_some());
    let picture = if picture == Picture::Both && has_no_room { Picture::Stage } else { picture };
    // A chain needs the flow, and hides the cursor whose state the log shows.
    let is_asked = page.workbench.inquiry.chain().is_some();
    let log = log && !is_asked;
    let picture = if is_asked && picture == Picture::Stage { Picture::Flow } else { picture };
    Arrangement { picture, why: chosen.why, log, chosen: Some(chosen), is_crowded, ..bare }
}

impl Arrangement {
    /// Arranges a screen of the course, or any run in lecture mode.
    fn in_course(self, page: &PageState) -> Self {
        let screen = page.screen.in_course();
        let is_exercise = matches!(screen, Some(CourseScreen::Exercise(..)));
        let has_flow = page.screen.shows(Panel::Diagram) && !page.lecture;
        let replaces_stage =
            is_exercise || screen.and_then(CourseScreen::lesson_flow).is_some_and(|it| it.replaces_stage);
        // A detour is about the two stages.
        let has_course_switch = has_flow && replaces_stage && !page.shown.is_detour();
        let picture = match () {
            () if has_course_switch => page.workbench.course_picture.unwrap_or(Picture::Flow),
            () if has_flow && !replaces_stage => Picture::Both,
            () => Picture::Stage,
        };
        let why =
            page.screen.shows(Panel::Why) && (page.is_why_open || (page.screen.narrated().is_none() && !is_exercise));
        Self { picture, why, log: !(is_exercise && picture == Picture::Flow), has_course_switch, ..self }
    }

    pub fn has_course_flow(self) -> bool {
        self.has_course_switch && self.picture == Picture::Flow
    }

    pub fn classes(self) -> Classes {
        let flow = (self.picture == Picture::Flow).then_some("shows-only-flow");
        classes!(
            self.chosen.map(|_| "has-panels"),
            flow,
            (!self.log).then_some("hides-log"),
            self.is_crowded.then_some("has-many-lanes")
        )
    }

    fn shows(self, controller: &RunController, change: impl Fn(&mut Panels)) -> Callback<MouseEvent> {
        let mut panels = self.chosen.unwrap_or_default();
        change(&mut panels);
        controller.callback(move |controller| controller.dispatch(WorkbenchAction::Show(panels)))
    }

    pub fn picture_switch(self, controller: &RunController, lang: Lang) -> Html {
        let words = ShellLabels::of(lang);
        let all = [
            (Picture::Stage, Icon::Cluster, words.stage),
            (Picture::Both, Icon::Split, NavigationWords::of(lang).both),
            (Picture::Flow, Icon::Flow, words.diagram_short),
        ];
        let has_both = self.is_wide && !self.has_course_switch;
        let onclick = |picture| match self.has_course_switch {
            true => controller.callback(move |controller| controller.dispatch(WorkbenchAction::ShowInCourse(picture))),
            false => self.shows(controller, |panels| panels.picture = Some(picture)),
        };
        html! {
            <div class="switch" role="group" aria-label={NavigationWords::of(lang).pictures}>
                for (picture, sign, name) in all.into_iter().filter(|(picture, ..)| has_both || *picture != Picture::Both) {
                    <button key={name} type="button" aria-pressed={(picture == self.picture).to_string()}
                        onclick={onclick(picture)}>{icon(sign)}<span>{name}</span></button>
                }
            </div>
        }
    }

    /// In one column, the panel opens below the first screen, so the page scrolls to it.
    pub fn why_button(self, controller: &RunController, lang: Lang) -> Html {
        let onclick = self.shows(controller, |panels| panels.why = !self.why).reform(move |event| {
            if !self.is_wide && !self.why {
                platform::in_next_frame(|| platform::bring_into_view("why"));
            }
            event
        });
        html! {
            <button type="button" class="button quiet why-button" aria-expanded={self.why.to_string()} {onclick}>{NavigationWords::of(lang).ask_why}</button>
        }
    }

    pub fn log_item(self, controller: &RunController, name: &'static str) -> Html {
        html! {
            <button type="button" class="menu-item" data-closes="" aria-pressed={self.log.to_string()}
                onclick={self.shows(controller, |panels| panels.log = Some(!self.log))}>{name}</button>
        }
    }
}
