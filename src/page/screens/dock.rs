//! The dock beside the flow. It offers the run's outcomes, and lists the steps of the chain that is open.

use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::panels::flow::colored;
use crate::page::state::model::Shared;
use crate::page::state::why::{Inquiry, WhyAction, read_chains};
use crate::page::state::{PageState, WorkbenchAction};
use crate::page::widgets::icons::{Icon, icon};
use paxos_presentation::explain::chain::ChainWriter;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::chain::ChainLabels;
use paxos_presentation::i18n::flow::preview_sentence;
use paxos_session::views::outline::Outline;
use paxos_session::views::value_colors::ValueColors;
use paxos_session::why::{Chain, Link};
use paxos_session::{Session, part};
use yew::prelude::*;

/// The dock offers this many of the last outcomes. The flow has the earlier ones.
const MAX_OFFERED_OUTCOMES: usize = 12;
/// Reading a longer run again, whenever it grows, would make playback stutter.
const MAX_SEARCHED_EVENTS: usize = 3_000;

/// Renders the dock. The part `panels` must have arrived.
pub fn dock(controller: &RunController, page: &PageState) -> Html {
    let outline = Shared::from(controller.read(Session::outline));
    let inquiry = page.workbench.inquiry.clone();
    part::panels(|| html! { <Dock controller={controller.clone()} {outline} {inquiry} lang={page.lang} /> })
}

#[derive(Properties, PartialEq)]
struct DockProps {
    controller: RunController,
    outline: Shared<Outline>,
    inquiry: Inquiry,
    lang: Lang,
}

#[component]
fn Dock(DockProps { controller, outline, inquiry, lang }: &DockProps) -> Html {
    let words = ChainLabels::of(*lang);
    let is_long = outline.history().is_none_or(|history| history.event_count() > MAX_SEARCHED_EVENTS);
    let outcomes = use_memo(outline.clone(), |_| match is_long {
        true => Vec::new(),
        false => controller.read(|run| read_chains(run, |chains| chains.outcomes())),
    });
    use_focus(inquiry.chain(), inquiry.answer().is_none());
    let painter = DockPainter {
        controller,
        writer: ChainWriter { protocol: controller.shown().view.protocol, lang: *lang },
        colors: outline.history().map(|history| history.value_colors()).unwrap_or_default(),
    };
    let offered = &outcomes[outcomes.len().saturating_sub(MAX_OFFERED_OUTCOMES)..];
    let offer = |outcome: &paxos_session::why::Step| {
        let title = painter.writer.heading(outcome).title;
        let outcome = outcome.clone();
        let onclick = painter.sends(move || WhyAction::Ask(outcome.clone()));
        html! { <button type="button" class="button" {onclick}><span>{colored(&title, &painter.colors)}</span></button> }
    };
    html! {
        <section class={classes!("dock", inquiry.chain().map(|_| "is-open"))} id="dock" tabindex="-1" aria-label={words.why}
            onkeydown={painter.on_key(inquiry.chain().is_some())}>
            <div class="dock-chain" aria-live="polite">{inquiry.chain().map(|chain| painter.chain(chain, inquiry))}</div>
            if inquiry.chain().is_none() {
                <b class="dock-name">{words.why}</b>
                <div class="dock-outcomes" role="group" aria-label={words.outcomes}>
                    {for offered.iter().map(offer)}
                    if offered.is_empty() { <p>{if is_long { words.use_flow } else { words.no_outcome }}</p> }
                </div>
            }
        </section>
    }
}

fn step_id(index: usize) -> String {
    format!("dock-step-{index}")
}

/// A chain that the user has asked for takes the focus. A closed one leaves it in the dock, if its buttons had it.
#[hook]
fn use_focus(chain: Option<&Shared<Chain>>, is_asked: bool) {
    let was_open = use_mut_ref(|| false);
    use_effect_with(chain.cloned(), move |chain| {
        if chain.is_some() && is_asked {
            platform::focus(&step_id(0));
        } else if chain.is_none() && *was_open.borrow() && !platform::has_focus() {
            platform::focus("dock");
        }
        was_open.replace(chain.is_some());
    });
}

struct DockPainter<'a> {
    controller: &'a RunController,
    writer: ChainWriter,
    colors: ValueColors,
}

impl DockPainter<'_> {
    fn sends<E: 'static>(&self, action: impl Fn() -> WhyAction + 'static) -> Callback<E> {
        let controller = self.controller.clone();
        Callback::from(move |_| controller.dispatch(WorkbenchAction::Why(action())))
    }

    fn chain(&self, chain: &Chain, inquiry: &Inquiry) -> Html {
        let words = ChainLabels::of(self.writer.lang);
        let ChainWriter { protocol, lang } = self.writer;
        let headline = match inquiry.answer() {
            Some(answer) => preview_sentence(lang, words.after_edit, &answer.consequence, protocol.keeps_log()),
            None => self.writer.heading(&chain.outcome).question,
        };
        html! {
            <>
                <div class="dock-head">
                    if inquiry.has_earlier_question() {
                        <button type="button" class="button quiet icon-button" aria-label={words.back} title={words.back}
                            onclick={self.sends(|| WhyAction::Back)}>{icon(Icon::Undo)}</button>
                    }
                    <h2>{colored(&headline, &self.colors)}</h2>
                    if inquiry.answer().is_some() {
                        <button type="button" class="button quiet icon-button" aria-label={words.undo} title={words.undo}
                            onclick={self.controller.callback(RunController::undo)}>{icon(Icon::Undo)}</button>
                    }
                    <button type="button" class="button quiet icon-button" aria-label={words.close}
                        onclick={self.sends(|| WhyAction::Close)}>{icon(Icon::Close)}</button>
                </div>
                <ol>{for chain.links.iter().enumerate().map(|(index, link)| self.step(index, link, link.step != chain.outcome))}</ol>
            </>
        }
    }

    fn step(&self, index: usize, link: &Link, can_ask: bool) -> Html {
        let step = link.step.clone();
        let sentence = self.writer.sentence(&step);
        let onclick = can_ask.then(|| self.sends(move || WhyAction::AskAgain(step.clone())));
        let point = move || WhyAction::Point(Some(index));
        html! {
            <li>
                <button type="button" id={step_id(index)} data-step={index.to_string()} {onclick}
                    title={can_ask.then_some(ChainLabels::of(self.writer.lang).ask_again)} aria-disabled={(!can_ask).then_some("true")}
                    onpointerenter={self.sends(point)} onpointerleave={self.sends(|| WhyAction::Point(None))} onkeyup={self.sends(point)}>
                    <i aria-hidden="true">{index + 1}</i><span>{colored(&sentence, &self.colors)}</span>
                </button>
            </li>
        }
    }

    /// The arrow keys move between the steps.
    fn on_key(&self, is_open: bool) -> Option<Callback<KeyboardEvent>> {
        let on_key = |event: KeyboardEvent| {
            let index = event.target_dyn_into::<web_sys::Element>().and_then(|it| it.get_attribute("data-step"));
            let Some(index) = index.and_then(|index| index.parse::<usize>().ok()) else { return };
            let next = match event.key().as_str() {
                "ArrowLeft" | "ArrowUp" => index.saturating_sub(1),
                "ArrowRight" | "ArrowDown" => index + 1,
                _ => return,
            };
            event.prevent_default();
            platform::focus(&step_id(next));
        };
        is_open.then(|| Callback::from(on_key))
    }
}
