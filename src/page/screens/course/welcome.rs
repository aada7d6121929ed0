//! The first screen, which offers the course, the playground and a puzzle. It must not load the course's content.

use super::bar::language_button;
use super::go;
use crate::i18n::Lang;
use crate::i18n::course::WelcomeWords;
use crate::i18n::shell::ShellLabels;
use crate::page::effects::RunController;
use crate::page::state::RouteAction;
use crate::page::state::route::Place;
use yew::{Html, html};

/// The exercise “One blank disk”.
const PUZZLE: &str = "ex-wipe";

pub fn welcome(playground: &RunController, lang: Lang) -> Html {
    let words = WelcomeWords::of(lang);
    let (start, start_about) =
        if playground.has_progress() { (words.resume, words.resume_about) } else { (words.start, words.start_about) };
    let choice = |class: &'static str,
                  id: &'static str,
                  name: &'static str,
                  about: &'static str,
                  act: fn(&RunController)| {
        html! {
            <div>
                <button type="button" {class} aria-describedby={id} onclick={playground.callback(act)}>{name}</button>
                <p {id}>{about}</p>
            </div>
        }
    };
    html! {
        <div class="welcome">
            <header><b>{ShellLabels::of(lang).name}</b>{language_button(playground, lang)}</header>
            <main>
                {picture()}
                <h1>{words.headline}</h1>
                <p>{words.lead}</p>
                <div class="welcome-choices">
                    {choice("button primary", "about-course", start, start_about, resume)}
                    {choice("button just-play", "about-play", words.play, words.play_about, just_play)}
                    {choice("button dare", "about-dare", words.dare, words.dare_about, open_puzzle)}
                </div>
                <p class="welcome-plan"><a href="#plan">{words.plan}</a>{" "}{words.plan_about}</p>
            </main>
        </div>
    }
}

fn resume(playground: &RunController) {
    go(playground.progress().resume());
}

fn just_play(playground: &RunController) {
    playground.dispatch(RouteAction::JustPlay);
}

fn open_puzzle(_: &RunController) {
    go(Place::from_id(PUZZLE).unwrap_or(Place::Contents));
}

/// Two of three servers agree, although the message to the third is lost. The style sheet animates the shapes.
fn picture() -> Html {
    const SHAPES: [(&str, &str); 10] = [
        ("welcome-quorum", "M130 46 50 170"),
        ("welcome-links", "M130 46 50 170h160z"),
        ("welcome-message", "M130 39a7 7 0 1 0 .1 0z"),
        ("welcome-message is-lost", "M130 39a7 7 0 1 0 .1 0z"),
        ("welcome-server", "M210 140a30 30 0 1 0 .1 0zM200 170h20M50 141a29 29 0 1 0 .1 0zM40 170h20"),
        ("welcome-voter", "M130 16a30 30 0 1 0 .1 0z"),
        ("welcome-vote", "M118 47l8 8 16-17"),
        ("welcome-voter is-second", "M50 139a31 31 0 1 0 .1 0z"),
        ("welcome-vote is-second", "M38 171l8 8 16-17"),
        ("welcome-loss", "M163 101l14 14m0-14-14 14"),
    ];
    html! { <svg viewBox="0 0 260 216" aria-hidden="true">for (class, d) in SHAPES { <path {class} {d} /> }</svg> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_puzzle_is_an_exercise_of_the_course() {
        let puzzle = Place::from_id(PUZZLE).filter(|place| matches!(place, Place::Exercise(..)));
        assert_eq!(puzzle.map(|place| place.title(Lang::En)).as_deref(), Some("One blank disk"));
    }
}
