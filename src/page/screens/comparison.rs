//! Shows the main run and its comparison run side by side on one clock, with their first difference.

use crate::page::controls::verdict;
use crate::page::effects::RunController;
use crate::page::panels::protocol::{LogPanelProps, above_stage, below_stage};
use crate::page::panels::stage::{Playing, Stage};
use crate::page::state::model::{CommandValidator, Selection};
use crate::page::state::{DisplayedComparison, DisplayedRun, PageAction, PageState};
use paxos_engine::node::Slot;
use paxos_engine::sim::Command;
use paxos_engine::specs::ProtocolName;
use paxos_explain::sentences;
use paxos_i18n::Lang;
use paxos_i18n::comparison::{ComparisonLabels, describe_difference, run_name};
use paxos_i18n::course::QuestionWords;
use paxos_i18n::fill::fill;
use paxos_i18n::naming::protocol_title;
use paxos_session::scenario::ComparisonMode;
use paxos_session::{DifferenceKind, EventView, LogView, RunDifference, View};
use std::rc::Rc;
use yew::{Callback, ContextProvider, Html, MouseEvent, classes, html};

/// Returns the run that Why and the flow show.
pub fn inspected_run<'a>(page: &PageState, shown: &'a Rc<DisplayedRun>) -> &'a Rc<DisplayedRun> {
    match &shown.beside {
        Some(beside) if page.looks_beside => &beside.shown,
        _ => shown,
    }
}

pub struct StagesProps<'a> {
    pub controller: &'a RunController,
    pub page: &'a PageState,
    /// The displayed state, briefly delayed after a large jump.
    pub debounced: &'a DisplayedRun,
    /// Executes a command in both runs.
    pub on_command: Callback<Command>,
    pub refusal: CommandValidator,
    pub read_only: bool,
    /// Puts the tools beside the stages.
    pub with_tools: &'a dyn Fn(Html) -> Html,
}

/// Renders both stages, their logs and the first difference.
pub fn stages(props: &StagesProps<'_>, beside: &DisplayedComparison) -> Html {
    let lang = props.page.lang;
    let shown = &props.page.shown;
    let [name, other] = names(lang, shown.view.protocol, beside);
    let (here, there) = differing_slots(&shown.view, beside);
    let debounced = props.debounced.beside.as_ref().map_or(&*beside.shown, |beside| &beside.shown);
    let sides = html! {
        <div class="stages">
            { side(props, [shown, props.debounced], false, &name, here) }
            { side(props, [&beside.shown, debounced], true, &other, there) }
        </div>
    };
    html! {
        <>
            <div class={classes!("difference", (!beside.differences.is_empty()).then_some("is-different"))} role="status">
                { difference_lines(props.page, beside, [&name, &other]) }
            </div>
            {(props.with_tools)(sides)}
        </>
    }
}

fn side(
    props: &StagesProps<'_>,
    [shown, debounced]: [&DisplayedRun; 2],
    is_beside: bool,
    name: &str,
    different: Option<Slot>,
) -> Html {
    let StagesProps { controller, page, on_command, refusal, read_only, .. } = props;
    let words = ComparisonLabels::of(page.lang);
    let looks = page.looks_beside == is_beside;
    let look = {
        let controller = (*controller).clone();
        Callback::from(move |_: MouseEvent| controller.dispatch(PageAction::LookBeside(is_beside)))
    };
    let on_select = {
        let controller = (*controller).clone();
        Callback::from(move |selection: Option<Selection>| {
            controller.dispatch(PageAction::LookBeside(is_beside));
            controller.select(selection);
        })
    };
    let (holds, verdict) = verdict::of_run(shown, page.lang);
    let selection = super::regions::selection_on_stage(page).filter(|_| looks);
    // Both consoles show the same client, so that they can be compared.
    let narrated = || {
        let main = (is_beside && *read_only && shown.view.protocol.has_setting("session")).then_some(&page.shown)?;
        main.history.read(|history| history.last_served_client(main.view.position)).map(Selection::Node)
    };
    html! {
        <section class={classes!("stage-side", looks.then_some("is-looked-at"))} aria-label={name.to_owned()}>
            <header class="stage-head">
                // Kept on one line, so that both stages have the same height.
                <button type="button" class="chip" aria-pressed={looks.to_string()} title={format!("{name} · {}", words.look)} onclick={look}>
                    <span class="ellipsis">{ name.to_owned() }</span>
                </button>
                <span class={if holds { "ellipsis ok" } else { "bad" }} title={verdict.clone()}>{ verdict }</span>
            </header>
            <div class="stage-box" id={if is_beside { "stage-beside" } else { "stage" }} tabindex="-1">
                { above_stage(shown, page.lang) }
                <ContextProvider<Playing> context={Playing(page.playing)}>
                    <Stage view={shown.view.clone()} history={shown.history.clone()} clock={controller.clock()} lang={page.lang}
                        {selection} {on_select} on_command={on_command.clone()} refusal={refusal.clone()}
                        read_only={*read_only} paired=true scope={page.stage_scope()} panel_asked={if looks { page.panel_asked } else { 0 }} />
                </ContextProvider<Playing>>
            </div>
            if shown.view.log.is_some() {
                { below_stage(LogPanelProps {
                    view: shown.view.clone(),
                    debounced: debounced.view.clone(),
                    history: shown.history.clone(),
                    lang: page.lang,
                    selection: page.selection.clone().or_else(narrated),
                    on_command: on_command.clone(),
                    refusal: refusal.clone(),
                    read_only: *read_only,
                    on_add_client: None,
                    different,
                }) }
            }
        </section>
    }
}

/// Returns the label of the run that the inspector and the flow show.
pub fn inspected_run_name(page: &PageState, beside: &DisplayedComparison) -> String {
    let [name, other] = names(page.lang, page.shown.view.protocol, beside);
    let name = if page.looks_beside { other } else { name };
    fill(ComparisonLabels::of(page.lang).about, &[("name", &name)])
}

/// Renders the choice of the run that the flow shows.
pub fn run_switch(controller: &RunController, page: &PageState, beside: &DisplayedComparison) -> Html {
    let button = |(name, is_beside): (String, bool)| {
        let onclick = controller.callback(move |controller| controller.dispatch(PageAction::LookBeside(is_beside)));
        html! { <button type="button" aria-pressed={(page.looks_beside == is_beside).to_string()} {onclick}>{name}</button> }
    };
    let names = names(page.lang, page.shown.view.protocol, beside);
    html! { <div class="switch">{for names.into_iter().zip([false, true]).map(button)}</div> }
}

/// Returns the names of the main run and the comparison run.
pub fn names(lang: Lang, protocol: ProtocolName, beside: &DisplayedComparison) -> [String; 2] {
    match beside.beside {
        _ if beside.shown.is_detour() => {
            [QuestionWords::of(lang).as_it_is, QuestionWords::of(lang).as_you_said].map(str::to_owned)
        }
        ComparisonMode::Protocol(other) => [protocol, other].map(|protocol| protocol_title(lang, protocol).to_owned()),
        ComparisonMode::Variant(variant) => {
            // The mistake is on in exactly one of the runs.
            let is_on_beside = beside.shown.view.variants.contains(&variant);
            [!is_on_beside, is_on_beside].map(|is_on| run_name(lang, variant, is_on))
        }
    }
}

/// Returns the slot to highlight in each run. For runs that differ by a mistake, this is the first visible slot in
/// which they chose different values.
fn differing_slots(here: &View, beside: &DisplayedComparison) -> (Option<Slot>, Option<Slot>) {
    let slots = |difference: &RunDifference| match &difference.what {
        DifferenceKind::Command { here, beside, .. } => Some((Some(here.0), Some(beside.0))),
        DifferenceKind::Lost { beside: true, done, stood, .. } => Some((Some(*done), Some(*stood))),
        DifferenceKind::Lost { done, stood, .. } => Some((Some(*stood), Some(*done))),
        DifferenceKind::Unanswered { beside: true, done, .. } => Some((Some(*done), None)),
        DifferenceKind::Unanswered { done, .. } => Some((None, Some(*done))),
        DifferenceKind::Event(..) => {
            let slot = first_conflicting_slot(here, &beside.shown.view);
            Some((slot, slot))
        }
        DifferenceKind::Leader { .. }
        | DifferenceKind::Elections { .. }
        | DifferenceKind::Reply { .. }
        | DifferenceKind::Delay { .. } => None,
    };
    beside.differences.iter().find_map(slots).unwrap_or_default()
}

fn first_conflicting_slot(here: &View, beside: &View) -> Option<Slot> {
    let (here, beside) = (here.log.as_ref()?, beside.log.as_ref()?);
    let chosen = |log: &LogView, slot: Slot| {
        let index = usize::try_from(slot.checked_sub(log.from)?).ok()?;
        log.slots.get(index)?.chosen.clone()
    };
    let differs = |slot: &Slot| chosen(here, *slot).zip(chosen(beside, *slot)).is_some_and(|(one, other)| one != other);
    (here.from..here.from + here.slots.len() as Slot).find(differs)
}

fn difference_lines(page: &PageState, beside: &DisplayedComparison, [name, other]: [&str; 2]) -> Html {
    let words = ComparisonLabels::of(page.lang);
    match beside.differences.as_slice() {
        [] if matches!(beside.beside, ComparisonMode::Protocol(_)) => words.same_commands.into(),
        [] => words.same.into(),
        [RunDifference { tick, what: DifferenceKind::Event(here, there) }] => {
            let one = event_leads(page.lang, here.as_ref(), &page.shown);
            let two = event_leads(page.lang, there.as_ref(), &beside.shown);
            let (one, two) = (event_text(page.lang, &one, &two), event_text(page.lang, &two, &one));
            fill(words.events, &[("tick", tick), ("name", &name), ("one", &one), ("other", &other), ("two", &two)])
                .into()
        }
        all => {
            let lines = all.iter().filter_map(|difference| describe_difference(page.lang, difference, [name, other]));
            lines.map(|(topic, text)| html! { <div><b>{topic}{page.lang.pick(": ", "：")}</b>{text}</div> }).collect()
        }
    }
}

/// Returns the lead sentences that describe an event, most important first.
fn event_leads(lang: Lang, event: Option<&Rc<EventView>>, shown: &DisplayedRun) -> Vec<String> {
    let Some(event) = event else { return Vec::new() };
    let explanation = shown.history.read(|history| sentences(lang, event, history, &shown.view));
    // Some leads are headings. They need a full stop here, because another sentence follows.
    let finished = |lead: String| if lead.ends_with(['.', '。']) { lead } else { lead + lang.pick(".", "。") };
    explanation.into_iter().map(|sentence| sentence.lead).filter(|lead| !lead.is_empty()).map(finished).collect()
}

/// Describes an event with up to two sentences that appear only in this run's explanation. Two are needed because the
/// first may name the mistake without its effect.
fn event_text(lang: Lang, leads: &[String], others: &[String]) -> String {
    const MOST: usize = 2;
    let own: Vec<&str> = leads.iter().filter(|lead| !others.contains(lead)).take(MOST).map(String::as_str).collect();
    match (own.is_empty(), leads.first()) {
        (false, _) => own.join(lang.pick(" ", "")),
        (true, Some(first)) => first.clone(),
        (true, None) => ComparisonLabels::of(lang).nothing.to_owned(),
    }
}
