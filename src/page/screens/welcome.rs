//! Connects the state to the welcome screen, which is plain HTML in `index.html`. `shell.js` shows and operates it.

use crate::page::browser::platform::{self, Listener};
use crate::page::effects::RunController;
use crate::page::state::route::{CourseScreen, Screen};
use crate::page::state::{PageAction, RouteAction};
use js_sys::Reflect;
use paxos_presentation::i18n::Lang;
use web_sys::Event;
use yew::{hook, use_effect_with};

/// Where *Continue the course* leads. It opens the contents, because only the course knows which screen comes next.
const CONTINUE: &str = "#course/continue";

#[hook]
pub fn use_welcome(controller: &RunController, screen: Screen) {
    use_effect_with(controller.clone(), |controller| {
        let controller = controller.clone();
        let on_choice = move |event: Event| choose(&controller, &event);
        let listener = platform::window().map(|window| Listener::new(&window, "paxos-chosen", on_choice));
        move || drop(listener)
    });
    use_effect_with(matches!(screen, Screen::Welcome), move |is_welcome| {
        platform::call_boot("paxosShowScreen", if *is_welcome { "welcome" } else { "app" });
        // The narrator could not take the focus while the app was hidden.
        if screen.is_lesson() {
            platform::focus("go-on");
        }
    });
    let controller = controller.clone();
    use_effect_with(matches!(screen, Screen::Course(CourseScreen::Contents)), move |is_contents| {
        if *is_contents {
            continue_course(&controller);
        }
    });
}

/// Carries out a choice that leaves the address as it is: a language, *Just play*, or the run behind the screen.
fn choose(controller: &RunController, event: &Event) {
    let choice = Reflect::get(event, &"detail".into()).ok().and_then(|detail| detail.as_string());
    match choice.as_deref().and_then(Lang::from_tag) {
        Some(lang) => controller.dispatch(PageAction::Lang(lang)),
        None if choice.as_deref() == Some("run") => controller.dispatch(RouteAction::ShowRun),
        None => controller.dispatch(RouteAction::JustPlay),
    }
}

/// Replaces the history entry, so that Back returns to the welcome screen.
fn continue_course(controller: &RunController) {
    let Some(location) = platform::window().map(|window| window.location()) else { return };
    if location.hash().is_ok_and(|hash| hash == CONTINUE) {
        let _ = location.replace(&controller.progress().resume().href());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = include_str!("../../../index.html");

    fn screen(address: &str) -> Option<CourseScreen> {
        CourseScreen::from_fragment(&address[1..])
    }

    #[test]
    fn the_buttons_lead_to_the_first_lesson_and_the_contents() {
        let addresses: Vec<&str> = PAGE.split(" value=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
        let [start, resume] = addresses[..] else { panic!("the buttons lead to {addresses:?}") };
        assert_eq!(screen(start), CourseScreen::main_route().next());
        assert_eq!((resume, screen(resume)), (CONTINUE, Some(CourseScreen::Contents)));
    }

    #[test]
    fn the_picture_has_the_messages_of_the_first_puzzle() {
        let first = CourseScreen::puzzles().next().expect("a puzzle");
        let outline = paxos_session::Session::new(first.scenario().expect("a scenario")).outline();
        let history = outline.history().expect("a short run");
        let is_needed = |kind: &str| ["prepare", "promise", "accept"].contains(&kind);
        let shown: Vec<_> = history.messages().filter(|trace| is_needed(trace.name.label.kind.word())).collect();
        assert_eq!(PAGE.matches(&format!("{}/", first.href())).count(), shown.len());
        for trace in shown {
            let link =
                format!("{}/{}-{}-{}\"", first.href(), trace.name.from, trace.name.to, trace.name.label.kind.word());
            let arrow = PAGE.lines().find(|line| line.contains(&link)).expect(&link);
            let ends = [format!("x1=\"{}%", trace.sent.tick / 2), format!("x2=\"{}%", trace.due_tick / 2)];
            assert!(ends.iter().all(|end| arrow.contains(end)), "{ends:?}: {arrow}");
        }
    }
}
