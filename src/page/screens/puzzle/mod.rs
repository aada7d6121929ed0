//! The screen of a puzzle: its goal and budget, the flow, the dock, and a line that says how things stand.
//!
//! `coach` keeps the hints and the searches, `status` writes the last line, and `ladder` lists the built-in puzzles.

mod coach;
mod ladder;
mod status;

pub use ladder::top;

use super::dock::dock;
use super::flow::with_future;
use super::regions::Regions;
use crate::page::controls::notice::Notices;
use crate::page::effects::RunController;
use crate::page::panels::flow::{Board, FlowPicture, FlowRun, Request};
use crate::page::state::model::Shared;
use crate::page::state::{PageState, WorkbenchAction};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::markup::{authored_in_puzzle, authored_without_terms};
use coach::{Coach, use_coach};
use paxos_presentation::i18n::puzzles::{PuzzleLabels, edits_left};
use paxos_presentation::i18n::shell::{ShellLabels, bilingual};
use paxos_session::edits::Edit;
use paxos_session::puzzles::PuzzleView;
use paxos_session::scenario::EditKind;
use paxos_session::views::outline::Outline;
use paxos_session::{Session, part};
use yew::prelude::*;

/// Renders the open run's puzzle. Its parts arrive with the run.
pub fn puzzle(regions: &Regions, page: &PageState) -> Html {
    let controller = regions.controller.clone();
    let run = page.shown.facts.run;
    part::puzzles(|| html! { {for [html! { <PuzzleScreen key={run} {controller} page={page.clone()} /> }]} })
}

#[derive(Properties, PartialEq)]
struct PuzzleProps {
    controller: RunController,
    page: PageState,
}

#[component]
fn PuzzleScreen(props: &PuzzleProps) -> Html {
    let PuzzleProps { controller, page } = props;
    let version = page.shown.status.history_version;
    let played = use_memo(version, |_| controller.read(|run| (Shared::from(run.outline()), run.puzzle())));
    let (outline, puzzle) = &*played;
    let puzzle = puzzle.clone().unwrap_or_default();
    let coach = use_coach(controller, &puzzle, version);
    let flow = use_flow(props, outline, &puzzle, &coach);
    let explained = page.workbench.inquiry.chain().and_then(|chain| chain.links.last());
    let is_late = explained.zip(puzzle.first_effect).is_some_and(|(last, effect)| last.step.event < effect);
    html! {
        <div class="puzzle">
            {heading(controller, page, &puzzle)}
            if page.notice.is_some() {
                <div class="notice-anchor">
                    <Notices controller={controller.clone()} notice={page.notice.clone()} lang={page.lang} end={Html::default()} />
                </div>
            }
            <section class="puzzle-flow" id="stage" tabindex="-1" aria-label={ShellLabels::of(page.lang).diagram}>{flow}</section>
            if page.workbench.inquiry.chain().is_some() {
                {dock(controller, page)}
            } else {
                {rules(page)}
            }
            <status::Status controller={controller.clone()} {is_late} {puzzle} {coach} screen={page.screen.in_course()} lang={page.lang}
                read_only={!page.offer().changes_run} {version} />
        </div>
    }
}

fn heading(controller: &RunController, page: &PageState, puzzle: &PuzzleView) -> Html {
    let ask = |run: &Session| {
        let line = run.scenario().body.iter().find(|line| line.what.is_exercise())?;
        bilingual(page.lang, line.what.shown_text()?).map(str::to_owned)
    };
    let colors = page.shown.history.read(|history| history.value_colors());
    let tally = |kind| {
        let class = classes!((puzzle.left.count(kind) == 0).then_some("is-spent"));
        html! { <li {class}>{icon(Icon::Cross)}{edits_left(page.lang, &puzzle.left, kind)}</li> }
    };
    html! {
        <div class="puzzle-head">
            <h2 id="puzzle-goal" tabindex="-1">{authored_in_puzzle(&controller.read(ask).unwrap_or_default(), &colors)}</h2>
            <ul class="puzzle-budget">{for puzzle.budget.kinds().map(tally)}</ul>
        </div>
    }
}

fn rules(page: &PageState) -> Html {
    let words = PuzzleLabels::of(page.lang);
    let text = bilingual(page.lang, &page.shown.facts.about).unwrap_or(words.plain_rules);
    html! {
        <section class="dock puzzle-rules" id="dock" aria-label={words.rules}>
            <b class="dock-name">{words.rules}</b><p tabindex="0">{authored_without_terms(text)}</p>
        </section>
    }
}

#[hook]
fn use_flow(props: &PuzzleProps, outline: &Shared<Outline>, puzzle: &PuzzleView, coach: &Coach) -> Html {
    let PuzzleProps { controller, page } = props;
    let offer = page.offer();
    let run = use_memo((outline.clone(), offer.changes_run), |(outline, changes_run)| {
        let previewer = controller.read(Session::previewer).filter(|_| *changes_run).map(Shared::from);
        with_future(outline, None).map(|run| FlowRun { previewer, ..run })
    });
    let on_request = use_callback(controller.clone(), |request, controller| {
        if let Request::Edit(edit) = request {
            controller.dispatch(WorkbenchAction::Edit(edit));
        }
    });
    let Some(run) = (*run).clone() else { return Html::default() };
    let place = |edit: &Edit| match edit {
        Edit::Add(tick, command) => Some((EditKind::victim(command)?, *tick)),
        _ => None,
    };
    let message = |edit: &Edit| if let Edit::Drop(id) | Edit::Delay(id, _) = edit { Some(*id) } else { None };
    let board = Board {
        start: puzzle.start,
        left: puzzle.left,
        own_lines: puzzle.own_lines.clone().into(),
        marked: coach.marked_edit().and_then(message).into_iter().collect(),
        marked_place: coach.marked_edit().and_then(place),
    };
    let pending_edit = page.workbench.pending_edit.as_ref().map(|pending| pending.edit.clone());
    html! {
        <FlowPicture {run} view={page.shown.view.clone()} lang={page.lang} selection={None} clock={controller.clock()} {on_request}
            offer={offer.flow} inquiry={page.workbench.inquiry.clone()} {pending_edit} {board} />
    }
}
