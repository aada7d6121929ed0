//! The first screen, which offers the course and the playground. It must not load the course's content.

use super::bar::language_button;
use super::go;
use crate::i18n::Lang;
use crate::i18n::course::WelcomeWords;
use crate::i18n::shell::ShellLabels;
use crate::page::effects::RunController;
use crate::page::state::RouteAction;
use yew::{Html, html};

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
                </div>
            </main>
        </div>
    }
}

#[inline(never)]
fn resume(playground: &RunController) {
    go(playground.progress().resume());
}

fn just_play(playground: &RunController) {
    playground.dispatch(RouteAction::JustPlay);
}

/// Two of three servers agree, although the message to the third is lost.
fn picture() -> Html {
    const SHAPES: [(&str, &str); 7] = [
        ("welcome-quorum", "M130 46 50 170"),
        ("welcome-links", "M130 46 50 170h160z"),
        ("welcome-server", "M210 140a30 30 0 1 0 .1 0zM200 170h20"),
        ("welcome-voters", "M130 16a30 30 0 1 0 .1 0zM50 140a30 30 0 1 0 .1 0z"),
        ("welcome-votes", "M118 47l8 8 16-17M38 171l8 8 16-17"),
        ("welcome-voters", "M90 102a6 6 0 1 0 .1 0z"),
        ("welcome-loss", "M163 101l14 14m0-14-14 14"),
    ];
    html! { <svg viewBox="0 0 260 216" aria-hidden="true">for (class, d) in SHAPES { <path {class} {d} /> }</svg> }
}
