//! The scenario's caption above the stage, with a continue button and a warning if the run has changed. A run with
//! captions always reserves the space, so a caption never covers or shifts a node.

use super::embed::{Controls, Embed};
use super::guide;
use super::icons::{Icon, icon};
use super::playground::RunController;
use super::store::{Departure, DisplayedRun, PageState, PauseReason};
use crate::engine::node::NodeId;
use crate::i18n::comparison::both_runs;
use crate::i18n::guide::GuideWords;
use crate::i18n::shell::{ShellLabels, bilingual, words};
use crate::session::{RunHistory, View};
use yew::{Html, classes, html};

/// Returns the last running client that the captions so far name. Earlier captions count, because a reader can skip
/// them faster than the console renders.
pub fn client_in_captions(view: &View, history: RunHistory<'_>) -> Option<NodeId> {
    let running = || view.nodes.iter().filter(|node| node.up && node.id.is_client()).map(|node| node.id);
    let captions = history.captions().iter().rev();
    captions.filter(|(position, moment, _)| *position <= view.position && *moment <= view.moment).find_map(|caption| {
        let mut words = caption.2.en.rsplit(|it: char| !it.is_ascii_alphanumeric());
        words.find_map(|word| running().find(|id| id.to_string() == word))
    })
}

/// Whether the user can resume paused playback. An embedded page without controls has no button for that.
pub fn can_continue(embed: Option<Embed>) -> bool {
    embed.is_none_or(|embed| embed.controls != Controls::None)
}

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
    let content = if view.position > 0 || facts.run > 0 { guide::with_glossary(page.lang, text) } else { text.into() };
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
