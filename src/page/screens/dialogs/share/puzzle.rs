//! *As a puzzle*: offers the run without the user's edits, with their outcome as its goal.

use super::link::offer;
use super::page_address;
use crate::page::effects::RunController;
use crate::page::screens::dialogs::copy_field::CopyButton;
use crate::page::widgets::icons::Icon;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::puzzles::{self, PuzzleLabels};
use paxos_session::{LinkOptions, Session};
use yew::{Html, Properties, component, html, use_memo};

#[derive(Properties, PartialEq)]
pub(super) struct PuzzleOfferProps {
    pub controller: RunController,
    pub lang: Lang,
}

#[component]
pub(super) fn PuzzleOffer(PuzzleOfferProps { controller, lang }: &PuzzleOfferProps) -> Html {
    let made = use_memo((controller.shown().status.history_version, *lang), |_| {
        controller.read(|run| {
            let settings = &run.scenario().settings;
            let draft = run.as_puzzle();
            let puzzle = draft.as_ref().ok().map(|draft| Session::new(puzzles::made_puzzle(draft, settings)));
            let link = puzzle.and_then(|puzzle| puzzle.link(LinkOptions::default()).ok());
            Some((puzzles::offer(*lang, settings, &draft)?, link))
        })
    });
    let Some((about, link)) = &*made else { return Html::default() };
    let words = PuzzleLabels::of(*lang);
    let button =
        |text: String| html! { <CopyButton name={words.copy_puzzle} {text} main={None::<Icon>} lang={*lang} /> };
    offer(Icon::Bulb, words.as_puzzle, about, link.as_deref().map(page_address).map(button))
}
