//! The screen of a puzzle: its goal and budget, its picture, and a foot with the rule and the verdict.
//!
//! `coach` keeps the hints and the searches, and `sweep` plays an edit forward. `picture` draws the run, and `status`
//! and `buttons` fill the foot. `list` lists the built-in puzzles, and `ending` follows the last one of a protocol.
//!
//! The front page is the first puzzle with the same markup, which `crates/plain-pages/src/front.rs` writes.

mod buttons;
mod coach;
mod ending;
mod list;
mod picture;
mod status;
mod sweep;

pub use list::top;

use super::dock::dock;
use super::regions::Regions;
use crate::page::browser::platform;
use crate::page::controls::notice::Notices;
use crate::page::effects::RunController;
use crate::page::panels::protocol::PageHooks;
use crate::page::state::PageState;
use crate::page::state::route::CourseScreen;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::markup::authored_in_puzzle;
use coach::{Coach, Standing, use_coach};
use paxos_drawing::flow::TapBoard;
use paxos_drawing::hues::hue_class;
use paxos_explain::tries::Report;
use paxos_i18n::fill::fill;
use paxos_i18n::puzzles::{self, PuzzleLabels, edits_left};
use paxos_i18n::shell::ShellLabels;
use paxos_protocols::with_protocol;
use paxos_session::history::value_colors::ValueColors;
use paxos_session::puzzles::PuzzleView;
use paxos_session::{Session, part};
use std::rc::Rc;
use sweep::{Sweep, use_sweep};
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

/// What the parts of the screen know about the current try.
#[derive(Clone, PartialEq)]
struct Try {
    controller: RunController,
    page: PageState,
    puzzle: Rc<PuzzleView>,
    coach: Coach,
    report: Rc<Report>,
    sweep: Sweep,
    is_large: bool,
}

#[component]
fn PuzzleScreen(PuzzleProps { controller, page }: &PuzzleProps) -> Html {
    let version = page.shown.status.history_version;
    let puzzle = use_memo(version, |_| controller.read(Session::puzzle).unwrap_or_default());
    let coach = use_coach(controller, &puzzle, version);
    let sweep = use_sweep(controller, version);
    let is_large = *use_memo((), |()| controller.read(|run| TapBoard::suits(&run.untouched())));
    let report = use_memo((version, page.workbench.inquiry.chain().cloned(), page.lang), |(_, chain, lang)| {
        controller.read(|run| Report::new(run, &puzzle, chain.as_deref(), *lang))
    });
    let now = Try { controller: controller.clone(), page: page.clone(), puzzle, coach, report, sweep, is_large };
    use_focus_on_goal(&now);
    let class = classes!(
        "board",
        is_large.then_some("is-large"),
        page.shown.view.protocol.keeps_log().then_some("has-log"),
        now.sweep.line.map(|_| "is-sweeping"),
        now.coach.standing.is_won().then_some("is-won"),
        (now.coach.standing == Standing::Failed).then_some("is-failed"),
    );
    html! {
        <div {class} onkeydown={now.sweep.skip.reform(drop)}>
            {now.introduction()}
            {now.heading()}
            <div class="notice-anchor">
                if page.notice.is_some() {
                    <Notices controller={controller.clone()} notice={page.notice.clone()} lang={page.lang} end={Html::default()} />
                }
            </div>
            <section class="board-picture" id="stage" tabindex="-1" aria-label={ShellLabels::of(page.lang).diagram}>
                <picture::Picture now={now.clone()} />
                {now.rivals()}
                if now.sweep.line.is_some() { <div class="board-skip" onclick={now.sweep.skip.reform(drop)}></div> }
            </section>
            <status::Foot now={now.clone()} />
        </div>
    }
}

#[hook]
fn use_focus_on_goal(now: &Try) {
    let is_wanted = now.coach.standing == Standing::Open && now.page.offer().focuses_goal;
    use_effect_with((), move |()| {
        if is_wanted {
            // The app may still be hidden behind the front page.
            platform::soon(|| platform::focus("puzzle-goal"));
        }
    });
}

impl Try {
    fn words(&self) -> &'static PuzzleLabels {
        PuzzleLabels::of(self.page.lang)
    }

    fn colors(&self) -> ValueColors {
        self.page.shown.history.read(|history| history.value_colors())
    }

    /// Present for a built-in puzzle.
    fn screen(&self) -> Option<CourseScreen> {
        self.page.screen.in_course()
    }

    /// The verdict waits until the edit has played forward.
    fn shows_win(&self) -> bool {
        self.coach.standing.is_won() && self.sweep.line.is_none()
    }

    /// Such a try gets no steps.
    fn is_idle_miss(&self) -> bool {
        self.report.is_idle && !self.coach.standing.is_won()
    }

    fn introduction(&self) -> Option<Html> {
        let (words, view) = (self.words(), &self.page.shown.view);
        let protocol = with_protocol!(view.protocol, P => P::short_title(self.page.lang));
        let template = if view.protocol.keeps_log() { words.sent_log } else { words.sent_value };
        let first = CourseScreen::puzzles().next()?;
        self.page.offer().is_sent.then(|| {
            html! {
                <p class="board-sent">
                    <b>{words.sent}</b>{" "}{fill(template, &[("count", &view.node_count), ("protocol", &protocol)])}
                    if self.screen() != Some(first) { {" "}<a href={first.href()}>{words.start_small}</a> }
                </p>
            }
        })
    }

    /// The goal keeps its room beneath the cheer, so that the picture stays where it is.
    fn heading(&self) -> Html {
        let lang = self.page.lang;
        let goal = self.controller.read(|run| puzzles::goal(lang, run.scenario()).to_owned());
        let tally = |kind| {
            let class = classes!((self.puzzle.left.count(kind) == 0).then_some("is-spent"));
            html! { <li {class}>{icon(Icon::Cross)}{edits_left(lang, &self.puzzle.left, kind)}</li> }
        };
        let cheer = if self.puzzle.is_solved { &self.report.cheer } else { self.words().right };
        html! {
            <div class="board-aim">
                <h2 id="puzzle-goal" tabindex="-1" aria-describedby="dock">{authored_in_puzzle(&goal, &self.colors())}</h2>
                <ul class="board-budget">{for self.puzzle.budget.kinds().map(tally)}</ul>
                if self.shows_win() {
                    <p class="board-cheer"><i>{icon(Icon::Check)}</i><span>{authored_in_puzzle(cheer, &self.colors())}</span></p>
                }
            </div>
        }
    }

    /// Shows both chosen values of a broken protocol. The cheer says the same to a screen reader.
    fn rivals(&self) -> Option<Html> {
        let badge = |value: &String| {
            let class = self.colors().of(value).map(hue_class);
            html! { <b {class}>{fill(self.words().is_chosen, &[("value", value)])}</b> }
        };
        (self.shows_win() && !self.report.rivals.is_empty()).then(
            || html! { <p class="board-rivals" aria-hidden="true">{for self.report.rivals.iter().map(badge)}</p> },
        )
    }

    fn rules(&self) -> Html {
        let text = self.controller.read(|run| puzzles::rules(self.page.lang, run.scenario()));
        // A newcomer has not seen the first puzzles, which need no such words.
        let reading = self.page.offer().is_sent.then(|| {
            let words = self.words();
            html! { <><span class="if-upright">{words.time_down}</span><span class="if-level">{words.time_right}</span>{" "}</> }
        });
        html! { <>{reading}{authored_in_puzzle(&text, &self.colors())}</> }
    }

    /// Renders the steps of a try that has ended. The large picture explains a miss in one paragraph.
    fn steps(&self) -> Option<Html> {
        self.page.workbench.inquiry.chain().filter(|_| !self.is_idle_miss())?;
        if !self.is_large {
            return Some(dock(&self.controller, &self.page));
        }
        let step = |text: &String| html! { <li><span>{authored_in_puzzle(text, &self.colors())}</span></li> };
        self.puzzle.is_solved.then(|| html! { <ol class="board-steps">{for self.report.steps.iter().map(step)}</ol> })
    }
}
