//! The scenario's caption above the stage, with a continue button and a warning if the run has changed. A run with
//! captions always reserves the space, so a caption never covers or shifts a node.

use super::guide;
use crate::i18n::comparison::both_runs;
use crate::i18n::guide::GuideWords;
use crate::i18n::shell::{ShellLabels, bilingual, words};
use crate::page::effects::RunController;
use crate::page::state::embed::{Embed, can_continue};
use crate::page::state::{Departure, DisplayedRun, PageState, PauseReason};
use crate::page::widgets::glossary::with_glossary;
use crate::page::widgets::icons::{Icon, icon};
use yew::{Html, classes, html};

/// Renders the current caption, or the scenario's description before the first one.
pub fn caption(playground: &RunController, page: &PageState, embed: Option<Embed>) -> Html {
    if let Some(tour) = &page.shown.tour {
        return html! { <guide::Narrator playground={playground.clone()} page={page.clone()} tour={tour.clone()} /> };
    }
    let DisplayedRun { view, facts, beside, .. } = &*page.shown;
    let about = || bilingual(page.lang, &facts.about);
    let caption = view.caption.as_ref();
    let Some(text) = caption.map(|caption| words(page.lang, &caption.words)).or_else(about) else {
        return if facts.captioned {
            html! { <div class="caption"></div> }
        } else {
            Html::default()
        };
    };
    // Skip the glossary for the opening caption, because the glossary code loads after the first screen.
    let content = if view.position > 0 || facts.run > 0 { with_glossary(page.lang, text) } else { text.into() };
    let warning = caption.and_then(|caption| warning(page, caption.run_changed));
    let waits = page.rest == Some(PauseReason::Caption) && can_continue(embed);
    html! {
        <div class={classes!("caption", warning.map(|_| "is-outdated"))}>
            // Keyed by its text, so that a new caption replays the entry animation.
            <p key={text.to_owned()}>
                if let Some(warning) = warning {
                    <strong>{icon(Icon::Warning)}{warning}</strong>{" "}
                } else if beside.is_some() {
                    <small>{both_runs(page.lang)}</small>
                }
                {content}
            </p>
            if waits { {guide::continue_button(playground, page.lang)} }
        </div>
    }
}

/// Returns the reason why the caption may not match the run. `commanded` is true if the user gave a command before the
/// cursor.
#[inline(never)]
pub fn warning(page: &PageState, commanded: bool) -> Option<&'static str> {
    let (words, view) = (GuideWords::of(page.lang), &page.shown.view);
    let departure = page.shown.status.departure;
    if commanded || departure == Some(Departure::Undone) {
        Some(ShellLabels::of(page.lang).before_your_change)
    } else if departure == Some(Departure::Lab) && guide::has_mistake(view) {
        Some(words.without_mistake)
    } else {
        (departure.is_some() || page.fails_as_written()).then_some(words.other_run)
    }
}
