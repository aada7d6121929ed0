//! The last row of a puzzle: how things stand, and the buttons that fit.

use super::coach::{Coach, Standing, Wishes};
use crate::page::browser::platform;
use crate::page::controls::hand_in::{HandInOutcome, copy_fragment};
use crate::page::effects::RunController;
use crate::page::state::route::{CourseScreen, Link};
use crate::page::state::run::ExerciseAction;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::markup::authored_in_puzzle;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::QuestionWords;
use paxos_presentation::i18n::exercise::ExerciseWords;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::naming::with_thousands_separators;
use paxos_presentation::i18n::puzzles::{self, PuzzleLabels};
use paxos_presentation::i18n::shell::bilingual;
use paxos_session::Session;
use paxos_session::puzzles::{PuzzleVerdict, PuzzleView};
use yew::prelude::*;

/// The button that leads on from a try that has ended.
const WAY_ON: &str = "puzzle-on";

#[derive(Properties, PartialEq)]
pub(super) struct StatusProps {
    pub controller: RunController,
    pub puzzle: PuzzleView,
    pub coach: Coach,
    /// Whether the open chain ends before the first edit takes effect.
    pub is_late: bool,
    /// Present for a built-in puzzle.
    pub screen: Option<CourseScreen>,
    pub lang: Lang,
    pub read_only: bool,
    pub version: u32,
}

#[component]
pub(super) fn Status(props: &StatusProps) -> Html {
    let standing = props.coach.standing;
    let copied = use_state(|| None::<HandInOutcome>);
    let forget = copied.setter();
    use_effect_with((standing, props.version), move |(standing, _)| {
        forget.set(None);
        // A frame that opens with a finished try must not take the focus from its host.
        let may_focus = !platform::is_embedded() || platform::has_focus();
        if may_focus && (standing.is_won() || *standing == Standing::Failed) {
            platform::focus(WAY_ON);
        }
    });
    let (verdict, text) = props.words();
    let colors = props.controller.shown().history.read(|history| history.value_colors());
    let is_searching = matches!(standing, Standing::Hinted | Standing::Claimed) && props.is_searching();
    html! {
        <div class={classes!("puzzle-status", standing.is_won().then_some("is-won"))}>
            if standing.is_won() {
                <span class="puzzle-check">{icon(Icon::Check)}</span>
            }
            <p id="puzzle-words" role="status" aria-busy={is_searching.to_string()}>
                if let Some(verdict) = verdict { <b>{verdict}</b>{" "} }
                {authored_in_puzzle(&text, &colors)}
                if is_searching { {" "}<progress aria-labelledby="puzzle-words"></progress> }
                if standing.is_won() { {props.lesson_link()} }
                if standing == Standing::Impossible {
                    <small>{props.joined(&props.without_result(), &puzzles::scope(props.lang, &props.puzzle.budget))}</small>
                }
                if let Some(outcome) = &*copied {
                    <small>{if matches!(outcome, HandInOutcome::Copied(_)) { PuzzleLabels::of(props.lang).copied } else { outcome.text(props.lang) }}</small>
                    if matches!(outcome, HandInOutcome::NotCopied(_)) { {outcome.field(QuestionWords::of(props.lang).link)} }
                }
            </p>
            if !props.read_only {
                <div class="puzzle-buttons">
                    if props.screen.is_some() && standing == Standing::Open && props.puzzle.edit_count() == 0 {
                        <button type="button" class="button quiet for-class" onclick={props.copies(None, copied.setter())}>
                            {ExerciseWords::of(props.lang).assign}
                        </button>
                    }
                    {if standing.is_won() { props.buttons_of_win(copied.setter()) } else { props.buttons_of_play() }}
                </div>
            }
        </div>
    }
}

fn with_tries(text: &str, coach: &Coach) -> String {
    fill(text, &[("count", &with_thousands_separators(coach.finding.tries as f64))])
}

impl StatusProps {
    fn is_searching(&self) -> bool {
        self.coach.finding.solution.is_none() && self.coach.finding.verdict.is_none()
    }

    /// Returns a short verdict, if there is one, and the sentences after it.
    fn words(&self) -> (Option<&'static str>, String) {
        let Self { puzzle, coach, lang, .. } = self;
        let words = PuzzleLabels::of(*lang);
        let takeaway = self.controller.read(|run| bilingual(*lang, run.scenario().takeaway()?).map(str::to_owned));
        match coach.standing {
            Standing::Solved if self.screen.is_some() => (Some(words.solved), takeaway.unwrap_or_default()),
            Standing::Solved => {
                (Some(words.solved), self.joined(&takeaway.unwrap_or_default(), &puzzles::length(*lang, puzzle)))
            }
            Standing::Impossible => (Some(words.right), takeaway.unwrap_or_default()),
            Standing::Failed => (Some(words.failed), self.failure()),
            Standing::Open => {
                (None, puzzles::instruction(*lang, &puzzle.left, platform::media_matches("(pointer: coarse)")))
            }
            _ if self.is_searching() => (None, with_tries(words.searching, coach)),
            Standing::Hinted => (None, self.hint()),
            Standing::Claimed if coach.finding.solution.is_some() => (None, words.can_be_done.to_owned()),
            Standing::Claimed => {
                let author = if puzzle.is_called_solvable { words.author_can } else { words.author_cannot };
                (None, self.joined(&self.without_result(), author))
            }
        }
    }

    /// Says what has happened instead, and whether the edits had a part in it.
    fn failure(&self) -> String {
        let words = PuzzleLabels::of(self.lang);
        let instead = |run: &Session| Some(puzzles::instead(self.lang, &run.scenario().settings, &run.puzzle()?));
        let [now, before] = self.controller.read(|run| [instead(run), instead(&run.untouched())]);
        let remark = match now == before {
            true if self.is_late => words.too_late,
            true => words.unchanged,
            false => "",
        };
        self.joined(&now.unwrap_or_default(), &fill(remark, &[("count", &self.puzzle.edit_count())]))
    }

    fn joined(&self, first: &str, second: &str) -> String {
        [first, second].join(self.lang.pick(" ", "")).trim().to_owned()
    }

    fn without_result(&self) -> String {
        let words = PuzzleLabels::of(self.lang);
        let has_given_up = self.coach.finding.verdict == Some(PuzzleVerdict::Undecided);
        with_tries(if has_given_up { words.gave_up } else { words.none_found }, &self.coach)
    }

    fn hint(&self) -> String {
        let words = PuzzleLabels::of(self.lang);
        match &self.coach.finding.solution {
            Some(solution) => puzzles::hint(self.lang, solution, self.coach.has_plain_hint()),
            None if self.coach.finding.verdict == Some(PuzzleVerdict::Undecided) => self.without_result(),
            None if !self.coach.has_plain_hint() && !self.puzzle.is_called_solvable => words.doubt.to_owned(),
            None if self.puzzle.edit_count() > 0 => words.dead_end.to_owned(),
            None => words.no_hint.to_owned(),
        }
    }

    fn lesson_link(&self) -> Option<Html> {
        let Some(CourseScreen::Puzzle(puzzle)) = self.screen else { return None };
        let lesson = CourseScreen::from_id(puzzle.lesson().id)?;
        let name = fill(PuzzleLabels::of(self.lang).lesson, &[("title", &lesson.title(self.lang))]);
        Some(html! { <>{" "}<a href={lesson.href()}>{name}</a></> })
    }

    /// Returns a callback that changes the wishes. If `starts_over`, it first takes back all edits.
    fn wish(&self, starts_over: bool, change: fn(Wishes, u32) -> Wishes) -> Callback<MouseEvent> {
        let wishes = self.coach.wishes.clone();
        self.controller.callback(move |controller| {
            if starts_over {
                controller.dispatch(ExerciseAction::Retry);
            }
            wishes.set(change(*wishes, controller.shown().status.history_version));
        })
    }

    fn buttons_of_play(&self) -> Html {
        let words = PuzzleLabels::of(self.lang);
        let has_edits = self.puzzle.edit_count() > 0;
        let hint =
            self.wish(self.puzzle.has_failed(), |it, _| Wishes { hints: it.hints.saturating_add(1), claim: None });
        let claim = self.wish(has_edits, |it, version| Wishes { claim: Some(version), ..it });
        let again = self.wish(true, |it, _| it).reform(|event: MouseEvent| {
            // The button is about to go. A click by key has no count.
            platform::focus_first(if event.detail() == 0 { ".flow-scroll" } else { "#stage" });
            event
        });
        html! {
            <>
                <button type="button" class="button" onclick={hint}>{icon(Icon::Bulb)}{words.hint}</button>
                <button type="button" class="button" onclick={claim}>{words.impossible}</button>
                if has_edits {
                    <button type="button" id={WAY_ON} class={classes!("button", self.puzzle.has_failed().then_some("primary"))}
                        aria-describedby="puzzle-words" onclick={again}>{icon(Icon::Undo)}{words.again}</button>
                }
            </>
        }
    }

    /// Returns a callback that copies the address of a screen, or else the link with the user's answer.
    fn copies(
        &self,
        screen: Option<CourseScreen>,
        report: UseStateSetter<Option<HandInOutcome>>,
    ) -> Callback<MouseEvent> {
        let is_impossible = self.coach.standing == Standing::Impossible;
        let hand_in = if is_impossible { Session::hand_in_impossible } else { Session::hand_in };
        self.controller.callback(move |controller| {
            let address = screen.map(|screen| screen.href().split_off(1));
            let report = report.clone();
            let fragment = address.or_else(|| controller.read(hand_in).ok());
            copy_fragment(fragment, Callback::from(move |outcome| report.set(Some(outcome))));
        })
    }

    fn buttons_of_win(&self, report: UseStateSetter<Option<HandInOutcome>>) -> Html {
        let words = PuzzleLabels::of(self.lang);
        let screen = self.screen;
        let copy = self.copies(screen, report);
        let Some(next) = screen.map(|screen| Link::after(screen, &self.controller.page().opened.1).screen) else {
            return html! {
                <>
                    <button type="button" class="button" onclick={self.wish(true, |_, _| Wishes::default())}>{icon(Icon::Undo)}{words.again}</button>
                    <button type="button" id={WAY_ON} class="button primary" aria-describedby="puzzle-words" onclick={copy}>
                        {icon(Icon::Share)}{if self.puzzle.is_solved { words.send_back } else { words.send_answer }}
                    </button>
                </>
            };
        };
        let way_on = match next {
            CourseScreen::Puzzles => words.all,
            CourseScreen::Puzzle(_) => words.next,
            _ => words.go_on,
        };
        html! {
            <>
                <button type="button" class="button" onclick={copy}>{icon(Icon::Share)}{words.share}</button>
                <a id={WAY_ON} class="button primary" aria-describedby="puzzle-words" href={next.href()}>
                    {way_on}{icon(Icon::Arrow)}
                </a>
            </>
        }
    }
}
