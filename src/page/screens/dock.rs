//! The steps of the chain that is open. They stand in the strip, in a puzzle's foot, or below a frame's picture.

use super::cause::{needs, use_cause};
use super::flow::can_ask_why;
use super::outcome::title;
use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::state::model::Shared;
use crate::page::state::offer::Offer;
use crate::page::state::why::{Inquiry, Question, WhyAction};
use crate::page::state::{PageState, WorkbenchAction};
use crate::page::widgets::figure::render_inline;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::measure::use_size;
use crate::page::widgets::parts::has_part;
use crate::page::widgets::values::colored;
use paxos_drawing::logs::{MAX_SERVERS_IN_COLUMN, MIN_LEVEL_STRIP_WIDTH, SMALL_LOGS_WIDTH, StepLogs, whole_legend};
use paxos_explain::chain::ChainWriter;
use paxos_explain::tries::told;
use paxos_i18n::Lang;
use paxos_i18n::chain::ChainLabels;
use paxos_i18n::fill::fill;
use paxos_i18n::logs::LogPanelWords;
use paxos_i18n::plain::Wording;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::part::Part;
use paxos_session::views::figure::Subject;
use paxos_session::views::outline::Outline;
use paxos_session::why::{Chain, Link};
use paxos_session::{Session, View, part};
use std::rc::Rc;
use yew::prelude::*;

const MIN_WIDTH_WITH_LOGS: f64 = 1_100.0;

/// An author's chain shows even where the reader may ask for no other.
pub fn shows_dock(controller: &RunController, page: &PageState) -> bool {
    page.workbench.inquiry.is_authored() || can_ask_why(controller, page)
}

/// Opens the chain of the current caption whenever playback rests there. `opening` stands in if there is none. A run
/// opens with the chain of its `show` line.
#[hook]
pub fn use_authors_chain(controller: &RunController, page: &PageState, opening: Option<Subject>) {
    let opened_at = *use_memo(page.shown.facts.run, |_| (page.shown.view.moment, page.shown.revision));
    let is_as_opened = opened_at == (page.shown.view.moment, page.shown.revision);
    let shown = controller.read(Session::shown_subject).filter(|_| is_as_opened);
    let subject = shown.or_else(|| controller.read(|run| run.caption_subject(&page.shown.view))).or(opening);
    let subject = subject.filter(|_| page.offer().opens_authors_chains);
    let controller = controller.clone();
    use_effect_with((subject, page.shown.clone()), move |(subject, _)| {
        let inquiry = controller.page().workbench.inquiry.clone();
        if let Some(subject) = subject.clone().filter(|_| inquiry.consequence().is_none() && inquiry.chain().is_none())
        {
            controller.dispatch(WorkbenchAction::Why(WhyAction::Offer(Question::Authored(subject))));
        }
    });
}

/// Whether a figure shows the logs at each step of the author's chain, in place of its flow.
pub fn shows_strip(page: &PageState) -> bool {
    has_strip(page.offer(), &page.workbench.inquiry, &page.shown.view) && page.workbench.inquiry.opened_step.is_none()
}

fn has_strip(offer: Offer, inquiry: &Inquiry, view: &View) -> bool {
    offer.flow.is_in_frame && inquiry.is_authored() && inquiry.chain().is_some_and(|it| StepLogs::suit(it, view))
}

/// Renders the dock. Until the part `panels` has arrived, it only keeps its room.
pub fn dock(controller: &RunController, page: &PageState) -> Html {
    if !has_part(Part::Panels) {
        return html! { <div class="dock" id="dock"></div> };
    }
    let outline = Shared::from(controller.read(Session::outline));
    let mut inquiry = page.workbench.inquiry.clone();
    inquiry.is_sealed |= inquiry.is_authored() && !can_ask_why(controller, page);
    part::panels(|| html! { <Dock controller={controller.clone()} {outline} {inquiry} lang={page.lang} /> })
}

/// Renders the open chain without the dock, for a lesson's verdict. Nothing in it leads to another question.
pub fn chain_steps(controller: &RunController, page: &PageState) -> Html {
    let Some(chain) = page.workbench.inquiry.chain() else { return Html::default() };
    part::panels(|| {
        let writer = controller.chain_writer(page.lang);
        let colors = page.shown.history.read(|history| history.value_colors());
        let painter = DockPainter { controller, writer, colors, logs: Rc::default(), own_steps: 0, is_luck: false };
        let steps = chain.links.iter().enumerate().map(|(index, link)| painter.step(index, link, Click::Nothing));
        html! { <div class="dock verdict-chain"><ol aria-label={ChainLabels::of(page.lang).why}>{for steps}</ol></div> }
    })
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
    use_focus(inquiry.chain(), inquiry.takes_focus);
    let cause = use_cause(controller, inquiry);
    let root = use_node_ref();
    let width = use_size(&root).map(|(width, _)| width);
    let view = controller.shown().view.clone();
    let has_strip = has_strip(controller.offer(), inquiry, &view);
    let is_strip = has_strip && inquiry.opened_step.is_none();
    let room = width.and_then(|width| LogRoom::within(width, is_strip));
    let logs = use_memo((inquiry.chain().cloned(), room, *lang), |(chain, room, lang)| {
        let (Some(chain), Some(room), Some(history)) = (chain, room, outline.history()) else { return Vec::new() };
        let steps = StepLogs::of_chain(history, &view, chain);
        let pictures = match room {
            LogRoom::Row(width) => StepLogs::side_by_side(&steps, *width, *lang),
            LogRoom::Small => steps.iter().map(|step| step.picture(SMALL_LOGS_WIDTH, false, *lang)).collect(),
        };
        pictures.iter().map(|(figure, size)| render_inline(figure, *size)).collect()
    });
    let class = classes!(
        "dock",
        "is-open",
        (!logs.is_empty()).then_some("has-logs"),
        is_strip.then_some("is-strip"),
        (is_strip && view.node_count <= MAX_SERVERS_IN_COLUMN).then_some("fits-column")
    );
    let wording = controller.read(|run| Wording::of(*lang, run.history().presentation()));
    let painter = DockPainter {
        controller,
        logs,
        // An earlier edit may be that of the link's sender, but all edits of a puzzle are the player's.
        own_steps: if controller.offer().shows_puzzle { usize::MAX } else { usize::from(inquiry.is_about_edit()) },
        is_luck: cause.as_ref().is_some_and(|cause| cause.is_luck()),
        writer: controller.chain_writer(*lang),
        colors: outline.history().map_or_default(|history| history.value_colors()),
    };
    html! {
        <section ref={root} {class} id="dock" tabindex="-1" aria-label={words.why}
            onkeydown={on_key}>
            <div class="dock-chain">
                <div aria-live="polite">{inquiry.chain().map(|chain| painter.chain(chain, inquiry, has_strip))}</div>
                {needs(controller, cause.as_ref(), *lang)}
            </div>
            {painter.buttons(inquiry)}
            if is_strip {
                <p class="dock-key">{whole_legend(view.protocol, wording)}</p>
            }
        </section>
    }
}

/// The room for the logs of a chain's steps.
#[derive(Clone, Copy, PartialEq)]
enum LogRoom {
    /// They share a row of this width.
    Row(f64),
    Small,
}

impl LogRoom {
    /// A dock has logs only if its sentences fit beside them.
    fn within(dock: f64, is_strip: bool) -> Option<Self> {
        if is_strip && dock >= MIN_LEVEL_STRIP_WIDTH {
            return Some(Self::Row(dock - 12.0));
        }
        (is_strip || dock >= MIN_WIDTH_WITH_LOGS).then_some(Self::Small)
    }
}

/// What a click on a step does.
#[derive(Clone, Copy, PartialEq)]
enum Click {
    Nothing,
    AsksAgain,
    Opens,
}

fn step_id(index: usize) -> String {
    format!("dock-step-{index}")
}

/// A chain that the user has asked for takes the focus. A closed one leaves it in the strip, if its buttons had it.
#[hook]
fn use_focus(chain: Option<&Shared<Chain>>, is_asked: bool) {
    use_effect_with(chain.cloned(), move |_| {
        if is_asked {
            platform::focus(&step_id(0));
        }
    });
    use_effect_with((), |()| {
        || {
            platform::soon(|| {
                if !platform::has_focus() {
                    platform::focus("strip");
                }
            })
        }
    });
}

struct DockPainter<'a> {
    controller: &'a RunController,
    writer: ChainWriter,
    colors: ValueColors,
    /// The logs at each step, if the chain compares entries.
    logs: Rc<Vec<Html>>,
    /// This many of the first steps may be the user's own edits.
    own_steps: usize,
    /// Whether other draws give another outcome.
    is_luck: bool,
}

impl DockPainter<'_> {
    fn sends<E: 'static>(&self, action: impl Fn() -> WhyAction + 'static) -> Callback<E> {
        let controller = self.controller.clone();
        Callback::from(move |_| controller.dispatch(WorkbenchAction::Why(action())))
    }

    /// Only screen readers get the headline here.
    fn chain(&self, chain: &Chain, inquiry: &Inquiry, has_strip: bool) -> Html {
        let click = |link: &Link| match link.goes_deeper && !inquiry.is_sealed {
            _ if has_strip => Click::Opens,
            true => Click::AsksAgain,
            false => Click::Nothing,
        };
        html! {
            <>
                <h2 class="visually-hidden">{title(inquiry, self.writer)}</h2>
                <ol data-opened={inquiry.opened_step.map(|index| index.to_string())}>
                    {for chain.links.iter().enumerate().map(|(index, link)| self.step(index, link, click(link)))}
                </ol>
            </>
        }
    }

    fn buttons(&self, inquiry: &Inquiry) -> Html {
        let words = ChainLabels::of(self.writer.lang);
        let button = |sign, name: &'static str, onclick: Callback<MouseEvent>| {
            html! { <button type="button" class="button quiet icon-button" aria-label={name} title={name} {onclick}>{icon(sign)}</button> }
        };
        html! {
            <div class="dock-buttons">
                {button(Icon::Close, words.close, self.sends(|| WhyAction::Close))}
                if inquiry.opened_step.is_some() {
                    {button(Icon::Undo, LogPanelWords::of(self.writer.lang).all_steps, self.sends(|| WhyAction::OpenStep(None)))}
                } else if inquiry.has_earlier_question() {
                    {button(Icon::Undo, words.back, self.sends(|| WhyAction::Back))}
                } else if inquiry.consequence().is_some() && !self.controller.offer().flow.is_in_frame {
                    {button(Icon::Undo, words.undo, self.controller.callback(RunController::undo))}
                }
            </div>
        }
    }

    /// Renders what the node did before an edit, or else that the step is luck.
    fn note(&self, link: &Link) -> Option<Html> {
        let words = ChainLabels::of(self.writer.lang);
        let Some(before) = &link.before else {
            return (self.is_luck && link.has_random_timeout)
                .then(|| html! { <>{" "}<small>{icon(Icon::Dice)}{words.luck}</small></> });
        };
        let sentence = fill(words.before, &[("sentence", &self.writer.verdict(before))]);
        Some(html! { <>{" "}<small>{colored(&sentence, &self.colors)}</small></> })
    }

    fn step(&self, index: usize, link: &Link, click: Click) -> Html {
        let step = link.step.clone();
        let sentence = match index < self.own_steps {
            true => self.controller.read(|run| told(run, link, self.writer)),
            false => self.writer.sentence(&step),
        };
        let (title, onclick) = match click {
            Click::Nothing => None,
            Click::AsksAgain => Some((
                ChainLabels::of(self.writer.lang).ask_again,
                self.sends(move || WhyAction::Ask(Question::Again(step.clone()))),
            )),
            Click::Opens => Some((
                LogPanelWords::of(self.writer.lang).open_step,
                self.sends(move || WhyAction::OpenStep(Some(index))),
            )),
        }
        .unzip();
        let point = move || WhyAction::Point(Some(index));
        html! {
            <li>
                <button type="button" id={step_id(index)} data-step={index.to_string()} {onclick}
                    {title} aria-disabled={(click == Click::Nothing).then_some("true")}
                    onpointerenter={self.sends(point)} onpointerleave={self.sends(|| WhyAction::Point(None))} onkeyup={self.sends(point)}>
                    {self.logs.get(index).cloned()}
                    <i aria-hidden="true">{index + 1}</i><span>{colored(&sentence, &self.colors)}{self.note(link)}</span>
                </button>
            </li>
        }
    }
}

/// The arrow keys move between the steps.
fn on_key(event: KeyboardEvent) {
    let index = event.target_dyn_into::<web_sys::Element>().and_then(|it| it.get_attribute("data-step"));
    let Some(index) = index.and_then(|index| index.parse::<usize>().ok()) else { return };
    let next = match event.key().as_str() {
        "ArrowLeft" | "ArrowUp" => index.saturating_sub(1),
        "ArrowRight" | "ArrowDown" => index + 1,
        _ => return,
    };
    event.prevent_default();
    platform::focus(&step_id(next));
}
