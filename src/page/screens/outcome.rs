//! The headline of a run that can be asked why: its last outcome, what an edit has changed, or the open question.

use super::cause::FaultPreview;
use super::dock::shows_dock;
use super::flow::can_ask_why;
use crate::page::effects::RunController;
use crate::page::state::model::Shared;
use crate::page::state::why::{Inquiry, Question};
use crate::page::state::{MAX_SHORT_RUN_EVENTS, PageState};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::menu::{Menu, MenuPanel};
use crate::page::widgets::parts::{has_part, use_part};
use crate::page::widgets::slices::use_slices;
use crate::page::widgets::values::colored;
use paxos_course::lesson_number;
use paxos_engine::sim::Command;
use paxos_explain::chain::ChainWriter;
use paxos_explain::tries::deed;
use paxos_i18n::Lang;
use paxos_i18n::chain::{ChainLabels, EditSteps};
use paxos_i18n::fill::fill;
use paxos_i18n::flow::{PreviewWords, headline_sentence};
use paxos_session::part::Part;
use paxos_session::views::outline::Outline;
use paxos_session::why::{Chains, Step};
use paxos_session::{Session, Slice, part};
use std::cell::OnceCell;
use std::rc::Rc;
use yew::prelude::*;

/// The menu offers this many of the last outcomes. The flow has the earlier ones.
const MAX_OFFERED_OUTCOMES: usize = 12;
/// Reading a longer run again, whenever it grows, would slow playback down.
const MAX_EVENTS_READ_WHILE_PLAYING: usize = 3_000;

/// Picks some of a run's outcomes.
type Pick = fn(&Chains<'_>) -> Vec<Step>;

/// Returns the outcomes of a run, once it has been read.
#[hook]
fn use_outcomes(outline: &Shared<Outline>, is_playing: bool, pick: Pick) -> Option<Rc<[Step]>> {
    type Job = (Shared<Outline>, OnceCell<Rc<[Step]>>, Pick);
    fn advance((outline, found, pick): &Job) -> bool {
        let outcomes = outline.read_chains(&mut Slice::default(), pick);
        outline.history().is_none() || outcomes.is_some_and(|outcomes| found.set(outcomes.into()).is_ok())
    }
    let job = Shared::from(use_memo(outline.clone(), |outline| {
        let job = (outline.clone(), OnceCell::new(), pick);
        while outline.event_count() <= MAX_SHORT_RUN_EVENTS && !advance(&job) {}
        job
    }));
    let is_wanted = !is_playing || outline.event_count() <= MAX_EVENTS_READ_WHILE_PLAYING;
    use_slices((is_wanted && job.1.get().is_none()).then(|| job.clone()), |job| advance(job));
    job.1.get().cloned()
}

/// Returns the sentence above a chain, or about an edit.
pub(super) fn title(inquiry: &Inquiry, writer: ChainWriter) -> Option<String> {
    let premise = ChainLabels::of(writer.lang).after_edit;
    let answer =
        inquiry.consequence().map(|it| headline_sentence(writer.lang, premise, it, writer.protocol.keeps_log()));
    answer.or_else(|| Some(writer.heading(&inquiry.chain()?.outcome).question))
}

/// Renders the open question with its rule, or what the last edit has changed.
pub fn inquiry(controller: &RunController, page: &PageState) -> Option<Html> {
    let inquiry = &page.workbench.inquiry;
    let has_subject = inquiry.chain().is_some() || inquiry.consequence().is_some();
    // A caption that opens a chain stays above it.
    let is_told = inquiry.is_authored() && controller.read(|run| run.caption_subject(&page.shown.view)).is_some();
    (has_subject && !is_told && has_part(Part::Panels) && shows_dock(controller, page))
        .then(|| part::panels(|| inquiry_text(controller, page)))
}

fn inquiry_text(controller: &RunController, page: &PageState) -> Html {
    let inquiry = &page.workbench.inquiry;
    if let Some(line) = inquiry.pointed_fault {
        return html! { <FaultPreview controller={controller.clone()} {line} lang={page.lang} /> };
    }
    let view = &page.shown.view;
    let writer = controller.chain_writer(page.lang);
    let colors = page.shown.history.read(|history| history.value_colors());
    let is_luck = inquiry.consequence().is_some_and(|consequence| consequence.is_luck);
    // A chain begins with the edit. Without one, only a small cross would tell which message is gone.
    let edit =
        controller.read(last_edit_of_message).filter(|_| inquiry.chain().is_none() && page.offer().shows_outcomes);
    html! {
        <p class="outcome">
            {is_luck.then(|| icon(Icon::Dice))}
            {colored(&title(inquiry, writer).unwrap_or_default(), &colors)}
            if inquiry.chain().is_none() && inquiry.can_explain_edit() {
                {why_button(controller, Question::Edit, page.lang)}
            }
            if is_luck {
                <small>{PreviewWords::of(page.lang).luck_about}</small>
            } else if let Some(command) = edit {
                <small>{colored(&fill(EditSteps::of(page.lang).you_did, &[("deeds", &deed(&command, writer))]), &colors)}</small>
            } else if let Some(rule) = inquiry.chain().filter(|_| page.offer().shows_outcomes).and_then(|chain| writer.rule(chain, view)) {
                <small>
                    {rule.text}{" "}
                    <a href={format!("#course/{}", rule.lesson)}>{fill(ChainLabels::of(page.lang).lesson, &[("number", &lesson_number(rule.lesson).unwrap_or_default())])}</a>
                </small>
            }
        </p>
    }
}

fn last_edit_of_message(run: &Session) -> Option<Command> {
    let line = *run.own_lines().get(run.last_edit()? - 1)?;
    let outline = run.outline();
    let commands = outline.history()?.commands();
    commands.iter().find(|it| it.line == line && it.message.is_some()).map(|it| it.command.clone())
}

fn why_button(controller: &RunController, question: Question, lang: Lang) -> Html {
    let words = ChainLabels::of(lang);
    let onclick = controller.callback(move |controller| controller.ask_why(question.clone()));
    html! { <>{" "}<button type="button" class="ask-why" aria-label={words.ask_name} {onclick}>{words.ask}</button></> }
}

/// Renders the menu that lists the run's outcomes. Its button does not wait for the part `panels`, because it would
/// then move its neighbours under the user's hand.
pub fn outcomes_menu(controller: &RunController, page: &PageState) -> Html {
    if !can_ask_why(controller, page) {
        return Html::default();
    }
    let (words, controller) = (ChainLabels::of(page.lang), controller.clone());
    let (is_playing, lang) = (page.playing, page.lang);
    let face = html! { <><span>{words.ask}</span>{icon(Icon::Down)}</> };
    let panel = MenuPanel::new(move || {
        let outline = Shared::from(controller.read(Session::outline));
        html! { <LoadedOutcomes controller={controller.clone()} {outline} {is_playing} {lang} /> }
    });
    html! { <Menu id="outcomes" name={words.outcomes} {face} class="quiet outcomes-button" {panel} /> }
}

#[derive(Clone, Properties, PartialEq)]
struct OutcomesProps {
    controller: RunController,
    outline: Shared<Outline>,
    is_playing: bool,
    lang: Lang,
}

#[component]
fn LoadedOutcomes(props: &OutcomesProps) -> Html {
    match use_part(Part::Panels, true) {
        true => part::panels(|| html! { <Outcomes ..props.clone() /> }),
        false => html! { <p class="dim">{ChainLabels::of(props.lang).reading}</p> },
    }
}

#[component]
fn Outcomes(OutcomesProps { controller, outline, is_playing, lang }: &OutcomesProps) -> Html {
    let words = ChainLabels::of(*lang);
    let outcomes = use_outcomes(outline, *is_playing, |chains| chains.questions());
    let offered = outcomes.as_ref().map_or(&[][..], |all| &all[all.len().saturating_sub(MAX_OFFERED_OUTCOMES)..]);
    let note = match &outcomes {
        None if *is_playing => words.use_flow,
        None => words.reading,
        Some(_) => words.no_outcome,
    };
    let colors = outline.history().map_or_default(|history| history.value_colors());
    let offer = |outcome: &Step| {
        let title = controller.chain_writer(*lang).heading(outcome).title;
        let question = Question::About(outcome.clone());
        let onclick = controller.callback(move |controller| controller.ask_why(question.clone()));
        html! { <button type="button" class="menu-item" data-closes="" {onclick}><span>{colored(&title, &colors)}</span></button> }
    };
    html! { <><p class="dim">{if offered.is_empty() { note } else { words.outcomes }}</p>{for offered.iter().map(offer)}</> }
}

/// Renders the last outcome up to the cursor, with the sentence about the last event below it.
pub fn with_last_outcome(controller: &RunController, page: &PageState, event: Html) -> Html {
    if !(has_part(Part::Panels) && can_ask_why(controller, page)) {
        return html! { <p class="commentary">{event}</p> };
    }
    let outline = Shared::from(controller.read(Session::outline));
    let position = page.shown.view.position;
    let is_playing = page.playing;
    part::panels(|| {
        html! { <LastOutcome controller={controller.clone()} {outline} {position} {is_playing} lang={page.lang}>{event}</LastOutcome> }
    })
}

#[derive(Properties, PartialEq)]
struct LastOutcomeProps {
    controller: RunController,
    outline: Shared<Outline>,
    position: usize,
    is_playing: bool,
    lang: Lang,
    children: Html,
}

#[component]
fn LastOutcome(props: &LastOutcomeProps) -> Html {
    let LastOutcomeProps { controller, outline, position, lang, children, .. } = props;
    let outcomes = use_outcomes(outline, props.is_playing, |chains| chains.outcomes()).unwrap_or_default();
    let is_news = |step: &&Step| step.first_event() < *position && step.fact.is_news();
    let Some(outcome) = outcomes.iter().rfind(is_news) else {
        return html! { <p class="commentary">{children.clone()}</p> };
    };
    let writer = controller.chain_writer(*lang);
    let heading = writer.heading(outcome);
    let sentence = fill(ChainLabels::of(*lang).outcome, &[("title", &heading.title)]);
    // The note belongs to the outcome, so it gives way as soon as something else happens.
    let note = heading.note.filter(|_| outcome.event + 1 == *position);
    let colors = outline.history().map_or_default(|history| history.value_colors());
    html! {
        <p class="outcome">
            {colored(&sentence, &colors)}{why_button(controller, Question::About(outcome.clone()), *lang)}
            <small class="commentary">{note.map_or_else(|| children.clone(), Html::from)}</small>
        </p>
    }
}
