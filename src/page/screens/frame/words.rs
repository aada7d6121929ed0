//! A frame's second row: the caption, the question or the task.

use crate::page::screens::caption::caption_with;
use crate::page::screens::commentary::commentary;
use crate::page::screens::guide::Narrator;
use crate::page::screens::regions::Regions;
use crate::page::state::PageState;
use crate::page::widgets::markup::authored_without_terms;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::frame::FrameWords;
use paxos_presentation::i18n::naming::protocol_title;
use paxos_presentation::i18n::shell::bilingual;
use paxos_session::Session;
use yew::{Html, classes, html};

pub fn words(regions: &Regions, page: &PageState) -> Html {
    // The longest text lies invisibly behind the current one, so that the stage keeps its size for the whole run.
    let longest = regions.controller.read(|session| longest_text(session, page));
    let number = regions.controller.read(|session| page.shown.caption_number(session));
    html! {
        <div class={classes!("frame-words", page.shown.facts.captioned.then_some("has-captions"))}>
            if let Some(number) = number {
                <span class="caption-number">{number}</span>
            }
            <p class="frame-room" aria-hidden="true">{longest}</p>
            <div class="frame-text" tabindex="0">{regions.caption_and_exercise(page, || text(regions, page), None)}</div>
        </div>
    }
}

fn longest_text(session: &Session, page: &PageState) -> Option<Html> {
    let scenario = session.scenario();
    let told = scenario.body.iter().filter(|line| !line.what.is_exercise()).filter_map(|line| line.what.caption());
    let told: Vec<_> = told.collect();
    let texts = told.iter().map(|text| &**text).chain([&scenario.about]).filter_map(|text| bilingual(page.lang, text));
    texts.max_by_key(|text| text.len()).filter(|_| !scenario.is_exercise()).map(authored_without_terms)
}

fn text(regions: &Regions, page: &PageState) -> Html {
    let (controller, shown, lang) = (&regions.controller, &page.shown, page.lang);
    if let Some(tour) = &shown.tour {
        return html! { <Narrator controller={controller.clone()} page={page.clone()} tour={tour.clone()} in_frame={introduction(page)} /> };
    }
    let has_about = bilingual(lang, &shown.facts.about).is_some();
    match (shown.view.caption.is_some() || has_about, shown.view.position) {
        (true, _) => caption_with(controller, page, None),
        (false, 0) => introduction(page),
        (false, _) => html! { {commentary(controller, page)} },
    }
}

/// Says what a run without a description is.
fn introduction(page: &PageState) -> Html {
    let (words, view) = (FrameWords::of(page.lang), &page.shown.view);
    let cluster = fill(
        words.introduction,
        &[("protocol", &protocol_title(page.lang, view.protocol)), ("count", &view.node_count)],
    );
    html! { <p>{cluster}{page.lang.pick(" ", "")}{words.press_play}</p> }
}
