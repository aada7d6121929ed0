//! The scenario's caption above the stage. It steps aside when the cluster moves on or the user interferes. A run with
//! captions always reserves the space, so a caption never covers or shifts a node.

use super::commentary::outcome_and_commentary;
use super::guide;
use crate::page::controls::headline::has_headline;
use crate::page::controls::misstep;
use crate::page::effects::RunController;
use crate::page::panels::protocol::PageHooks;
use crate::page::state::{Departure, DisplayedRun, PageState, PauseReason};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::markup::authored_with_values;
use crate::page::widgets::parts::has_part;
use paxos_i18n::comparison::both_runs;
use paxos_i18n::fill::fill;
use paxos_i18n::guide::GuideWords;
use paxos_i18n::navigation::GreetingWords;
use paxos_i18n::shell::{bilingual, words};
use paxos_i18n::timeline::TimelineWords;
use paxos_protocols::with_protocol;
use paxos_session::part::Part;
use paxos_session::{Session, part};
use yew::{Html, classes, html};

/// Renders the current caption, or the scenario's description before the first one.
pub fn caption(controller: &RunController, page: &PageState) -> Html {
    if let Some(tour) = &page.shown.tour {
        let (controller, page, tour) = (controller.clone(), page.clone(), tour.clone());
        return part::questions(|| html! { <guide::Narrator {controller} {page} {tour} /> });
    }
    let inquiry = super::outcome::inquiry(controller, page);
    let offer = page.offer();
    let is_live = page.shown.facts.is_live && offer.shows_live_row && has_part(Part::Flow);
    if let Some(text) = inquiry {
        return match is_live {
            true => part::flow(|| super::live::live_row(controller, page, Some(text))),
            false => html! { <div class="caption">{text}</div> },
        };
    }
    if page.workbench.is_greeted {
        return part::flow(|| super::greeting::greeting(controller, page));
    }
    if page.shown.view.position > 0 && page.shown.caption().is_none() && has_headline(page) {
        return Html::default();
    }
    if is_live {
        return part::flow(|| super::live::live_row(controller, page, None));
    }
    let is_unplayed = page.shown.view.position == 0 && page.shown.view.next_tick.is_some() && !page.playing;
    if is_unplayed && page.workbench.linked_run == Some(page.shown.facts.run) {
        return invitation(controller, page);
    }
    // Why is closed at first, so a run without any text says what has just happened.
    let is_silent = !page.shown.facts.captioned && offer.shows_commentary;
    if is_silent && bilingual(page.lang, &page.shown.facts.about).is_none() && misstep::at_cursor(controller).is_none()
    {
        return html! { <div class="caption">{outcome_and_commentary(controller, page)}</div> };
    }
    let waits = page.rest == Some(PauseReason::Caption);
    caption_with(controller, page, waits.then(|| guide::continue_button(controller, page.lang)))
}

/// Renders the first row of a linked run without moves.
fn invitation(controller: &RunController, page: &PageState) -> Html {
    let words = GreetingWords::of(page.lang);
    let onclick = controller.callback(RunController::play);
    let button = html! { <button type="button" class="button primary go-on watch" {onclick}>{icon(Icon::Play)}<span>{words.watch}</span></button> };
    match page.shown.caption().is_some() || bilingual(page.lang, &page.shown.facts.about).is_some() {
        true => caption_with(controller, page, Some(button)),
        false => html! { <div class="caption greeting"><p>{words.linked}</p>{button}</div> },
    }
}

/// Renders the caption of a run without questions, followed by `button`.
pub fn caption_with(controller: &RunController, page: &PageState, button: Option<Html>) -> Html {
    let DisplayedRun { view, facts, beside, .. } = &*page.shown;
    let waits = page.rest == Some(PauseReason::Caption);
    let passed = controller.read(Session::passed_caption_tick).filter(|_| !waits);
    // Without a pause at each caption, the reader needs the time until the next one.
    let has_moved_on = page.shown.has_left_captions() || (passed.is_some() && controller.pauses_at_captions());
    let is_commented = with_protocol!(view.protocol, P => P::COMMENTS_EVERY_STEP);
    if is_commented && let Some(misstep) = misstep::at_cursor(controller) {
        return html! { <div class="caption is-misstep">{misstep::sentence(&misstep, page.lang)}</div> };
    }
    if (facts.captioned && has_moved_on)
        || (is_commented && view.position > 0 && (passed.is_some() || page.shown.caption().is_none()))
    {
        return html! { <div class="caption">{outcome_and_commentary(controller, page)}</div> };
    }
    let caption = page.shown.caption().map(|caption| words(page.lang, caption));
    let Some(text) = caption.or_else(|| bilingual(page.lang, &facts.about)) else {
        return html! { if facts.captioned || is_commented { <div class="caption"></div> } };
    };
    let content = authored_with_values(page.lang, text, &page.shown.history.read(|history| history.value_colors()));
    let warning = caption.and_then(|_| warning(page));
    html! {
        <div class={classes!("caption", warning.map(|_| "is-outdated"))}>
            // Keyed by its text, so that a new caption replays the entry animation.
            <p key={text.to_owned()} class={passed.map(|_| "dim")}>
                if let Some(warning) = warning {
                    <strong>{icon(Icon::Warning)}{warning}</strong>{" "}
                } else if let Some(tick) = passed {
                    <small>{fill(TimelineWords::of(page.lang).earlier, &[("tick", &tick)])}</small>
                } else if beside.is_some() {
                    <small>{both_runs(page.lang)}</small>
                }
                {content}
            </p>
            {button}
        </div>
    }
}

/// Returns a warning for the author, if the scenario's text was edited or fails its own expectations.
pub fn warning(page: &PageState) -> Option<&'static str> {
    let is_edited = page.shown.status.departure == Some(Departure::Edited);
    // The editor shows the lines that fail, and the warning would push the stage down at every keystroke.
    ((is_edited || page.fails_as_written()) && page.offer().shows_results)
        .then_some(GuideWords::of(page.lang).other_run)
}
