//! The line below a chain that names the faults which its outcome needed, and offers the cure of a standstill.

use crate::page::effects::RunController;
use crate::page::state::WorkbenchAction;
use crate::page::state::model::Shared;
use crate::page::state::why::{Inquiry, WhyAction};
use crate::page::widgets::slices::use_slices;
use crate::page::widgets::values::colored;
use paxos_engine::sim::Moment;
use paxos_explain::chain::CausePart;
use paxos_i18n::Lang;
use paxos_i18n::chain::CauseLine;
use paxos_i18n::flow::{FlowLabels, headline_sentence};
use paxos_session::edits::{Edit, Trial};
use paxos_session::why::{Cause, Causes, Chain, Cure};
use paxos_session::{Session, Slice};
use std::cell::OnceCell;
use std::rc::Rc;
use yew::prelude::*;

/// The replays for one chain.
pub struct CauseSearch {
    causes: Rc<Causes>,
    chain: Shared<Chain>,
    /// Whether there is a fault or an edit to try.
    has_suspects: bool,
    found: OnceCell<Cause>,
}

impl CauseSearch {
    pub fn is_luck(&self) -> bool {
        self.found.get().is_some_and(|cause| cause.is_luck)
    }
}

/// Replays the run in the background, once the steps are shown. A puzzle and an author's chain get no replays.
#[hook]
pub fn use_cause(controller: &RunController, inquiry: &Inquiry) -> Option<Shared<CauseSearch>> {
    let is_wanted = !inquiry.is_sealed && !inquiry.is_authored() && !controller.offer().shows_puzzle;
    let is_asked = !inquiry.keeps_colors();
    let search = use_memo(inquiry.chain().filter(|_| is_wanted).cloned(), |chain| {
        let (chain, causes) = (chain.clone()?, controller.read(Session::causes)?);
        // The chain of a run's only edit has said that already.
        let has_suspects = causes.suspects(&chain.outcome).len() > usize::from(!is_asked);
        Some(Shared::new(CauseSearch { causes, chain, has_suspects, found: OnceCell::new() }))
    });
    use_slices((*search).clone().filter(|search| search.found.get().is_none()), |search| {
        let found = search.causes.of(&search.chain, &mut Slice::default());
        found.is_some_and(|cause| search.found.set(cause).is_ok())
    });
    (*search).clone()
}

#[derive(Properties, PartialEq)]
pub struct NeedsProps {
    pub controller: RunController,
    pub search: Shared<CauseSearch>,
    /// Makes the line render again when the search ends.
    pub is_found: bool,
    pub lang: Lang,
}

pub fn needs(controller: &RunController, search: Option<&Shared<CauseSearch>>, lang: Lang) -> Html {
    let Some(search) = search.filter(|search| search.has_suspects).cloned() else { return Html::default() };
    let is_found = search.found.get().is_some();
    html! { <Needs controller={controller.clone()} {search} {is_found} {lang} /> }
}

#[component]
fn Needs(NeedsProps { controller, search, lang, .. }: &NeedsProps) -> Html {
    let words = CauseLine::of(*lang);
    let Some(cause) = search.found.get() else { return html! { <p class="needs dim">{words.searching}</p> } };
    let writer = controller.chain_writer(*lang);
    let part = |CausePart { text, line }| match line {
        None => Html::from(text),
        Some(_) => html! {
            <button type="button" class="link-button" onmouseenter={point(controller, line)} onmouseleave={point(controller, None)}
                onfocus={point(controller, line)} onblur={point(controller, None)} onclick={point(controller, line)}>{text}</button>
        },
    };
    html! {
        <p class="needs">
            {for writer.needs(cause).into_iter().map(part)}
            if let Some(cure) = cause.cure.as_ref().filter(|_| controller.offer().flow.takes_commands) {
                {" "}{cure_button(controller, cure, writer.cure_name(cure))}
            }
        </p>
    }
}

fn point<E: 'static>(controller: &RunController, line: Option<usize>) -> Callback<E> {
    let controller = controller.clone();
    Callback::from(move |_| controller.dispatch(WorkbenchAction::Why(WhyAction::PointAtFault(line))))
}

#[derive(Properties, PartialEq)]
pub struct FaultPreviewProps {
    pub controller: RunController,
    pub line: usize,
    pub lang: Lang,
}

/// The headline while the flow shows the run without a line.
#[component]
pub fn FaultPreview(FaultPreviewProps { controller, line, lang }: &FaultPreviewProps) -> Html {
    let trial = use_memo(*line, |line| controller.read(|run| run.trial(&Edit::Remove(*line)).ok().map(Shared::from)));
    let advance = |trial: &Shared<Trial>| trial.advance(&mut Slice::default()).is_some();
    use_slices((*trial).clone().filter(|trial| trial.consequence().is_none()), advance);
    let words = FlowLabels::of(*lang);
    let keeps_log = controller.shown().view.protocol.keeps_log();
    let consequence = (*trial).as_ref().and_then(|trial| trial.consequence());
    let sentence = consequence.map(|it| headline_sentence(*lang, CauseLine::of(*lang).preview, &it, keeps_log));
    let colors = controller.shown().history.read(|history| history.value_colors());
    html! {
        <p class="outcome is-preview" role="status">
            <b>{words.preview}</b>{" "}{colored(sentence.as_deref().unwrap_or(words.playing_on), &colors)}
        </p>
    }
}

/// The cure comes at the end of the run, which then plays on.
fn cure_button(controller: &RunController, cure: &Cure, name: String) -> Html {
    let cure = cure.clone();
    let onclick = controller.callback(move |controller| {
        controller.dispatch(WorkbenchAction::Why(WhyAction::Close));
        controller.seek(Moment::at_tick(cure.tick));
        cure.commands.iter().for_each(|command| controller.command(command.clone()));
        controller.play();
    });
    html! { <button type="button" class="ask-why" {onclick}>{name}</button> }
}
