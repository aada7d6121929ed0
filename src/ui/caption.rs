//! What the scenario's author has to say at this point. It has a place of its own above the stage, which is kept for as long as a
//! run has captions at all: no caption ever covers a node, or moves one by coming and going. Where time waits for its reader, the button that goes
//! on stands beside it. Of a run that is not the one that a caption was written for, that is said.

use super::embed::{Controls, Embed};
use super::guide;
use super::i18n::beside::both_runs;
use super::i18n::guide::GuideWords;
use super::i18n::shell::{ShellWords, bilingual, words};
use super::icons::{Sign, icon};
use super::playground::Playground;
use super::store::{Departure, Page, Rest, Shown};
use yew::{Html, classes, html};

/// Whether a reader can go on where playing stops: a frame without controls has nothing to press.
pub fn can_go_on(embed: Option<Embed>) -> bool {
    embed.is_none_or(|embed| embed.controls != Controls::None)
}

/// The caption in force; before the first, what the scenario is about.
pub fn caption(playground: &Playground, page: &Page, embed: Option<Embed>) -> Html {
    let Shown { view, facts, beside, .. } = &*page.shown;
    let about = || bilingual(page.lang, &facts.about);
    let caption = view.caption.as_ref();
    let Some(text) = caption.map(|caption| words(page.lang, &caption.words)).or_else(about) else {
        return if facts.captioned {
            html! { <div class="caption"></div> }
        } else {
            Html::default()
        };
    };
    // What the page opens with needs no explaining, and what explains comes a little later.
    let told = if view.position > 0 || facts.run > 0 { guide::explained(page.lang, text) } else { text.into() };
    let warning = caption.and_then(|caption| warning(page, caption.run_changed));
    let waits = page.rest == Some(Rest::Caption) && can_go_on(embed);
    html! {
        <div class={classes!("caption", warning.map(|_| "is-outdated"))}>
            // Keyed by its words: another caption comes in anew, so that the eye notices.
            <p key={text.to_owned()}>
                if let Some(warning) = warning {
                    <strong>{icon(Sign::Warning)}{warning}</strong>{" "}
                } else if beside.is_some() {
                    <small>{both_runs(page.lang)}</small>
                }
                {told}
            </p>
            if waits { {guide::go_on(playground, page.lang)} }
        </div>
    }
}

/// Why the caption may not fit the run. `commanded`: the reader gave a command before the cursor.
#[inline(never)]
fn warning(page: &Page, commanded: bool) -> Option<&'static str> {
    let (words, view) = (GuideWords::of(page.lang), &page.shown.view);
    let departure = page.shown.standing.departure;
    if commanded || departure == Some(Departure::Undone) {
        Some(ShellWords::of(page.lang).before_your_change)
    } else if departure == Some(Departure::Lab) && guide::has_mistake(view) {
        Some(words.without_mistake)
    } else {
        (departure.is_some() || page.fails_as_written()).then_some(words.other_run)
    }
}
