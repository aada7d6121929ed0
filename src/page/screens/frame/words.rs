//! A frame's second row: the caption, the question or the task.

use crate::page::screens::caption::caption_with;
use crate::page::screens::commentary::commentary;
use crate::page::screens::guide::Narrator;
use crate::page::screens::regions::Regions;
use crate::page::state::PageState;
use crate::page::widgets::markup::authored_without_terms;
use paxos_presentation::i18n::frame::{introduction, longest_text};
use paxos_presentation::i18n::shell::bilingual;
use paxos_session::part;
use yew::{Html, classes, html};

pub fn words(regions: &Regions, page: &PageState) -> Html {
    // The longest text lies invisibly behind the current one, so that the stage keeps its size for the whole run.
    let longest = regions.controller.read(|session| longest_text(session.scenario(), page.lang));
    let number = regions.controller.read(|session| page.shown.caption_number(session));
    html! {
        <div class={classes!("frame-words", page.shown.facts.captioned.then_some("has-captions"))}>
            if let Some(number) = number {
                <span class="caption-number">{number}</span>
            }
            <p class="frame-room" aria-hidden="true">{longest.as_deref().map(authored_without_terms)}</p>
            <div class="frame-text" tabindex="0">{regions.caption_and_exercise(page, || text(regions, page), None)}</div>
        </div>
    }
}

fn text(regions: &Regions, page: &PageState) -> Html {
    let (controller, shown, lang) = (&regions.controller, &page.shown, page.lang);
    let opening = || html! { <p>{introduction(&shown.view, lang)}</p> };
    if let Some(tour) = shown.tour.clone() {
        let (controller, page) = (controller.clone(), page.clone());
        return part::questions(|| html! { <Narrator {controller} {page} {tour} in_frame={opening()} /> });
    }
    let has_about = bilingual(lang, &shown.facts.about).is_some();
    match (shown.view.caption.is_some() || has_about, shown.view.position) {
        (true, _) => caption_with(controller, page, None),
        (false, 0) => opening(),
        (false, _) => html! { {commentary(controller, page)} },
    }
}
