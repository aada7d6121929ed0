//! The header of the course: the current screen, the language, and the ways out.

use super::reading::subtitle;
use crate::page::effects::RunController;
use crate::page::screens::header::{HeaderProps, undo_buttons};
use crate::page::screens::lecture::lecture_button;
use crate::page::state::arrangement::Arrangement;
use crate::page::state::route::{CourseScreen, Link, Screen};
use crate::page::state::{PageAction, PageState, RouteAction};
use crate::page::widgets::icons::{Icon, icon};
use paxos_presentation::course::Panel;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::{CourseWords, WelcomeWords};
use paxos_presentation::i18n::puzzles::PuzzleLink;
use paxos_presentation::i18n::shell::{ShellLabels, bilingual};
use yew::{Html, classes, html};

pub fn bar(props: &HeaderProps, page: &PageState, screen: CourseScreen, arrangement: Arrangement) -> Html {
    let (lang, words, is_why_open) = (props.lang, CourseWords::of(props.lang), page.is_why_open);
    if screen == CourseScreen::Contents {
        return site_bar(&props.controller, page.screen, lang);
    }
    let is_narrated = Screen::Course(screen).narrated().is_some();
    html! {
        <header class="header course-bar">
            <a class="button to-contents" href={CourseScreen::Contents.href()} aria-label={words.contents}>
                {icon(Icon::List)}<span>{words.contents}</span>
            </a>
            if screen.text().is_some() {
                <h1>
                    <small>{screen.label(lang)}</small>{" "}
                    <span class="ellipsis">{bilingual(lang, &props.shown.facts.title).unwrap_or_default()}{subtitle(screen, lang)}</span>
                </h1>
            } else {
                <b class="ellipsis">{ShellLabels::of(lang).name}</b>
            }
            if screen.text().is_some() && !is_narrated {
                {undo_buttons(props)}
                <a class="button quiet skip-exercise" href={Link::after(screen, &page.opened.1).href()}>
                    {if matches!(screen, CourseScreen::Dare(_)) { WelcomeWords::of(lang).course } else { words.skip_exercise }}
                </a>
            }
            if is_narrated && arrangement.has_course_switch {
                {arrangement.picture_switch(&props.controller, lang)}
            }
            if matches!(screen, CourseScreen::Lesson(..) | CourseScreen::Exercise(..)) && screen.shows(Panel::Why) {
                <button type="button" class={classes!("button", "toggle-why", is_why_open.then_some("is-on"))} aria-pressed={is_why_open.to_string()}
                    onclick={props.controller.callback(|controller| controller.dispatch(PageAction::ToggleWhy))}>{words.explain_steps}</button>
            }
            if screen.text().is_some() && !matches!(screen, CourseScreen::Level(_)) {
                {lecture_button(&props.controller, lang)}
            }
            {language_button(&props.controller, lang)}
            {play_button(&props.controller, lang)}
        </header>
    }
}

/// Renders the header of the contents and of *Plan a cluster*.
pub fn site_bar(controller: &RunController, screen: Screen, lang: Lang) -> Html {
    let (words, is_plan) = (WelcomeWords::of(lang), screen == Screen::Plan);
    html! {
        <header class="header course-bar site-bar">
            <svg viewBox="0 0 28 28" aria-hidden="true">
                <path class="band" d="M14 7 7 21" /><path class="wire" d="M14 7 7 21h14z" /><path class="voters" d="M14 7h0M7 21h0" />
                <circle cx="21" cy="21" r="3.4" />
            </svg>
            <b class="ellipsis">{ShellLabels::of(lang).name}</b>
            <a class="button quiet" href={CourseScreen::Contents.href()} aria-current={(screen == Screen::Course(CourseScreen::Contents)).then_some("page")}>{words.course}</a>
            <a class="button quiet to-puzzles" href={CourseScreen::Puzzles.href()}
                aria-current={(screen == Screen::Course(CourseScreen::Puzzles)).then_some("page")}>{PuzzleLink::of(lang).puzzles}</a>
            // In *Plan a cluster*, the link would discard the plan.
            <a class="button quiet" href={(!is_plan).then_some("#plan")} aria-current={is_plan.then_some("page")}>{words.plan}</a>
            {play_button(controller, lang)}
            {language_button(controller, lang)}
        </header>
    }
}

pub fn play_button(controller: &RunController, lang: Lang) -> Html {
    let onclick = controller.callback(|controller| controller.dispatch(RouteAction::JustPlay));
    html! { <button type="button" class="button quiet leave-course" {onclick}>{WelcomeWords::of(lang).play}</button> }
}

/// Renders a button that switches to the other language.
pub fn language_button(controller: &RunController, lang: Lang) -> Html {
    let other = lang.pick(Lang::Zh, Lang::En);
    let onclick = controller.callback(move |controller| controller.dispatch(PageAction::Lang(other)));
    html! { <button type="button" class="button quiet" lang={other.tag()} {onclick}>{ShellLabels::of(other).language_name}</button> }
}
