//! The header of a built-in puzzle, and the list of them all.

use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::screens::course::{language_button, play_button, screen_list, site_bar};
use crate::page::state::route::{CourseScreen, Screen};
use crate::page::state::storage::progress::Progress;
use crate::page::widgets::icons::{Icon, icon};
use paxos_presentation::course::puzzles::{PUZZLES, Puzzle};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::WelcomeWords;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::naming::protocol_title;
use paxos_presentation::i18n::puzzles::{PuzzleLabels, PuzzleLink};
use yew::prelude::*;

/// Renders the header of a puzzle, or else the whole list.
pub fn top(controller: &RunController, screen: CourseScreen, lang: Lang) -> Html {
    let progress = controller.progress();
    let CourseScreen::Puzzle(puzzle) = screen else {
        return html! { <>{site_bar(controller, Screen::Course(screen), lang)}<List {progress} {lang} /></> };
    };
    let words = PuzzleLabels::of(lang);
    let of_protocol = PUZZLES.iter().filter(|other| other.group == puzzle.group);
    html! {
        <header class="header course-bar puzzle-bar">
            <a class="button to-contents" href={CourseScreen::Puzzles.href()} aria-label={words.all}>{icon(Icon::List)}<span>{words.all}</span></a>
            <h1><small>{screen.label(lang)}</small>{" "}<span class="ellipsis">{screen.title(lang)}</span></h1>
            <nav class="puzzle-steps" aria-label={PuzzleLink::of(lang).puzzles}>{for of_protocol.map(|other| step(other, screen, &progress, lang))}</nav>
            {language_button(controller, lang)}
            <a class="button quiet to-course" href={CourseScreen::Contents.href()}>{WelcomeWords::of(lang).course}</a>
            {play_button(controller, lang)}
        </header>
    }
}

fn step(puzzle: &'static Puzzle, current: CourseScreen, progress: &Progress, lang: Lang) -> Html {
    let screen = CourseScreen::Puzzle(puzzle);
    let is_done = progress.is_done(screen);
    let title = format!("{}. {}", puzzle.number(), screen.title(lang));
    let name = if is_done { fill(PuzzleLabels::of(lang).solved_mark, &[("title", &title)]) } else { title };
    html! {
        <a class={classes!("place-mark", is_done.then_some("is-done"))} href={screen.href()} title={name.clone()} aria-label={name}
            aria-current={(screen == current).then_some("step")}>
            if is_done { {icon(Icon::Check)} } else { {puzzle.number()} }
        </a>
    }
}

#[derive(Properties, PartialEq)]
struct ListProps {
    progress: Progress,
    lang: Lang,
}

#[component]
fn List(ListProps { progress, lang }: &ListProps) -> Html {
    use_effect_with((), |()| platform::focus("page-title"));
    let words = PuzzleLabels::of(*lang);
    let group = |puzzles: &'static [Puzzle]| {
        html! {
            <section>
                <h2>{CourseScreen::Puzzle(&puzzles[0]).scenario().map(|it| protocol_title(*lang, it.settings.protocol))}</h2>
                {screen_list(puzzles.iter().map(CourseScreen::Puzzle), progress, *lang)}
            </section>
        }
    };
    let dare = CourseScreen::all().find(|screen| matches!(screen, CourseScreen::Dare(_)));
    html! {
        <main class="reading">
            <h1 id="page-title" tabindex="-1">{PuzzleLink::of(*lang).puzzles}</h1>
            <p class="reading-lead">{words.about_all}</p>
            <div class="puzzle-groups">{for PUZZLES.chunk_by(|one, other| one.group == other.group).map(group)}</div>
            if let Some(dare) = dare {
                <p class="dim">{words.by_hand}{" "}<a href={dare.href()}>{dare.title(*lang)}</a></p>
            }
        </main>
    }
}
