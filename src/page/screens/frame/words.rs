//! A frame's second row: the caption, the question, the task or the reader's chain.

use crate::page::effects::RunController;
use crate::page::screens::caption::caption_with;
use crate::page::screens::commentary::commentary;
use crate::page::screens::guide::Narrator;
use crate::page::screens::outcome::inquiry;
use crate::page::screens::regions::Regions;
use crate::page::state::{PageState, PlaybackAction};
use crate::page::widgets::markup::authored_without_terms;
use paxos_i18n::frame::{FrameWords, introduction, longest_text};
use paxos_i18n::logs::LogPanelWords;
use paxos_i18n::shell::{ShellLabels, bilingual};
use paxos_session::part;
use yew::{Callback, Html, MouseEvent, classes, html};

pub struct ChainRow {
    /// Whether the row always has the room of a chain, so that opening one moves nothing.
    pub keeps_room: bool,
    pub steps: Option<Html>,
}

pub fn words(regions: &Regions, page: &PageState, chain: ChainRow, to_panels: Option<Callback<MouseEvent>>) -> Html {
    // The longest text lies invisibly behind the current one, so that the stage keeps its size for the whole run.
    let longest = regions.controller.read(|session| longest_text(session.scenario(), page.lang));
    let headline = inquiry(&regions.controller, page);
    let number = regions.controller.read(|session| page.shown.caption_number(session)).filter(|_| headline.is_none());
    let text = || headline.clone().unwrap_or_else(|| text(regions, page));
    let class = classes!(
        "frame-words",
        page.shown.facts.captioned.then_some("has-captions"),
        chain.keeps_room.then_some("has-chain-room")
    );
    html! {
        <div {class}>
            if let Some(number) = number {
                <span class="caption-number">{number}</span>
            }
            <p class="frame-room" aria-hidden="true">{longest.as_deref().map(authored_without_terms)}</p>
            {way_back(&regions.controller, page).or_else(|| way_to_panels(to_panels?, page))}
            <div class="frame-text" tabindex="0">{regions.caption_and_exercise(page, text, None)}</div>
            {chain.steps}
        </div>
    }
}

/// Whether the reader has changed the author's run.
pub fn is_changed(controller: &RunController, page: &PageState) -> bool {
    controller.read(|run| run.undoes_edit() || page.shown.status.commanded && !run.is_on_written_branch())
}

/// An exercise has buttons of its own.
fn way_back(controller: &RunController, page: &PageState) -> Option<Html> {
    let to_author = controller.callback(|controller| controller.dispatch(PlaybackAction::ToAuthorsRun));
    (is_changed(controller, page) && !page.offer().shows_exercise).then(|| {
        html! {
            <div class="frame-way-back after-edit">
                <button type="button" class="button" onclick={controller.callback(RunController::undo)}>{ShellLabels::of(page.lang).undo}</button>
                <button type="button" class="button" onclick={to_author}>{FrameWords::of(page.lang).to_authors_run}</button>
            </div>
        }
    })
}

fn way_to_panels(onclick: Callback<MouseEvent>, page: &PageState) -> Option<Html> {
    let name = LogPanelWords::of(page.lang).all_panels;
    Some(html! { <div class="frame-way-back"><button type="button" class="button" {onclick}>{name}</button></div> })
}

fn text(regions: &Regions, page: &PageState) -> Html {
    let (controller, shown, lang) = (&regions.controller, &page.shown, page.lang);
    let is_editable = !regions.read_only && controller.read(|run| run.fixity().is_none());
    let opening = || html! { <p>{introduction(&shown.view, is_editable, lang)}</p> };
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
