//! The foot of a puzzle: its rule, and the words that say how things stand.

use super::Try;
use super::buttons::{self, WAY_ON};
use super::coach::Standing;
use crate::page::browser::platform;
use crate::page::controls::hand_in::HandInOutcome;
use crate::page::state::route::{CourseScreen, Link};
use crate::page::widgets::markup::authored_in_puzzle;
use paxos_explain::tries::joined;
use paxos_i18n::course::QuestionWords;
use paxos_i18n::fill::fill;
use paxos_i18n::naming::with_thousands_separators;
use paxos_i18n::narration::ReaderWords;
use paxos_i18n::puzzles;
use paxos_session::puzzles::PuzzleVerdict;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct FootProps {
    pub now: Try,
}

#[component]
pub(super) fn Foot(FootProps { now }: &FootProps) -> Html {
    let standing = now.coach.standing;
    let is_sweeping = now.sweep.line.is_some();
    let copied = use_state(|| None::<HandInOutcome>);
    let forget = copied.setter();
    let text = use_node_ref();
    let is_in_frame = now.page.offer().flow.is_in_frame;
    use_effect_with(
        (standing, now.page.shown.status.history_version, is_sweeping, text.clone()),
        move |(standing, _, is_sweeping, text)| {
            forget.set(None);
            text.cast::<web_sys::Element>().iter().for_each(|text| text.set_scroll_top(0));
            // A frame that opens with a finished try must not take the focus from its host.
            let may_focus = !is_in_frame || platform::has_focus();
            if may_focus && !is_sweeping && (standing.is_won() || *standing == Standing::Failed) {
                platform::focus(WAY_ON);
            }
        },
    );
    let is_searching = matches!(standing, Standing::Hinted | Standing::Claimed) && now.is_searching();
    let steps = now.steps();
    html! {
        <div class={classes!("board-foot", steps.as_ref().map(|_| "has-steps"), now.report.starts_with_edit.then_some("steps-start-with-you"), (standing == Standing::Open && now.puzzle.edit_count() == 0).then_some("is-open"))}>
            <p class="board-room" aria-hidden="true">{now.rules()}</p>
            <div class="board-text" ref={text} tabindex="0" role="group" aria-label={now.words().rules}>
                <p id="puzzle-words" class="board-words" role="status" aria-busy={(is_searching || is_sweeping).to_string()}>
                    {now.verdict()}
                    if is_searching { {" "}<progress aria-labelledby="puzzle-words"></progress> }
                    {copied.as_ref().map(|outcome| now.copy_note(outcome))}
                </p>
                {steps.unwrap_or_else(|| html! { <p class="board-rule" id="dock">{now.rules()}</p> })}
            </div>
            if now.page.offer().changes_run {
                {buttons::buttons(now, copied.setter())}
            }
            {buttons::reasons(now)}
        </div>
    }
}

impl Try {
    fn is_searching(&self) -> bool {
        self.coach.finding.solution.is_none() && self.coach.finding.verdict.is_none()
    }

    fn sentences(&self, text: &str) -> Html {
        authored_in_puzzle(text, &self.colors())
    }

    pub(super) fn instruction(&self) -> String {
        puzzles::instruction(self.page.lang, &self.puzzle.left, platform::media_matches("(pointer: coarse)"))
    }

    /// A screen reader gets no advice about pointing, and hears what the cross in the picture says.
    fn spoken_instruction(&self) -> String {
        let (lang, left) = (self.page.lang, &self.puzzle.left);
        if self.puzzle.edit_count() == 0 {
            return ReaderWords::of(lang).instruction.to_owned();
        }
        let count = |kind| fill(ReaderWords::of(lang).sentence, &[("text", &puzzles::edits_left(lang, left, kind))]);
        self.puzzle.budget.kinds().fold(self.report.edits.clone(), |text, kind| joined(lang, &text, &count(kind)))
    }

    fn verdict(&self) -> Html {
        let (words, lang, report) = (self.words(), self.page.lang, &self.report);
        let edits = html! { <span class="board-edits">{self.sentences(&report.edits)}{" "}</span> };
        match self.coach.standing {
            Standing::Solved | Standing::Failed if self.sweep.line.is_some() => edits,
            Standing::Solved => {
                let is_made = self.controller.read(|run| puzzles::is_made(run.scenario()));
                let length = self.screen().is_none().then(|| puzzles::length(lang, &self.puzzle, is_made));
                let moral = joined(lang, &report.takeaway, &length.unwrap_or_default());
                html! {
                    <>
                        <span class="visually-hidden">{words.solved}{" "}</span>
                        {edits}<strong>{self.sentences(&moral)}</strong>{self.lesson_link()}
                    </>
                }
            }
            Standing::Impossible => html! {
                <>
                    <span class="visually-hidden">{words.right}{" "}</span>
                    <strong>{self.sentences(&report.takeaway)}</strong>{self.lesson_link()}{" "}
                    <small>{joined(lang, &self.without_result(), &puzzles::scope(lang, &self.puzzle.budget))}</small>
                </>
            },
            Standing::Failed => {
                let claim = self
                    .claim()
                    .map(|_| html! { <span class="visually-hidden">{" "}{ReaderWords::of(lang).may_claim}</span> });
                html! { <><strong>{words.failed}</strong>{" "}{edits}{self.sentences(&report.instead)}{claim}</> }
            }
            Standing::Open if report.has_only_swapped => html! { <strong>{self.sentences(&report.instead)}</strong> },
            Standing::Open => html! {
                <>
                    <span class="board-instruction" aria-hidden="true">{self.instruction()}</span>
                    <span class="visually-hidden">{self.spoken_instruction()}</span>
                </>
            },
            Standing::Refuted => html! { <strong>{words.wrong_reason}</strong> },
            _ if self.is_searching() => self.with_tries(words.searching).into(),
            Standing::Hinted => html! { <strong>{self.hint()}</strong> },
            Standing::Claimed if self.coach.finding.solution.is_some() => words.can_be_done.into(),
            Standing::Claimed => {
                let author = if self.puzzle.is_called_solvable { words.author_can } else { words.author_cannot };
                joined(lang, &self.without_result(), author).into()
            }
        }
    }

    fn copy_note(&self, outcome: &HandInOutcome) -> Html {
        let lang = self.page.lang;
        html! {
            <span class="board-copied">
                {if matches!(outcome, HandInOutcome::Copied(_)) { self.words().copied } else { outcome.text(lang) }}
                if matches!(outcome, HandInOutcome::NotCopied(_)) { {outcome.field(QuestionWords::of(lang).link)} }
            </span>
        }
    }

    fn with_tries(&self, text: &str) -> String {
        fill(text, &[("count", &with_thousands_separators(self.coach.finding.tries as f64))])
    }

    fn without_result(&self) -> String {
        let has_given_up = self.coach.finding.verdict == Some(PuzzleVerdict::Undecided);
        self.with_tries(if has_given_up { self.words().gave_up } else { self.words().none_found })
    }

    fn hint(&self) -> String {
        let (words, lang) = (self.words(), self.page.lang);
        match &self.coach.finding.solution {
            Some(solution) => puzzles::hint(lang, solution, self.coach.has_plain_hint()),
            None if self.coach.finding.verdict == Some(PuzzleVerdict::Undecided) => self.without_result(),
            None if !self.coach.has_plain_hint() && !self.puzzle.is_called_solvable => {
                self.controller.read(|run| puzzles::hint_without_solution(lang, run))
            }
            None if self.puzzle.edit_count() > 0 => words.dead_end.to_owned(),
            None => words.no_hint.to_owned(),
        }
    }

    /// The first puzzles come before any lesson's terms.
    fn lesson_link(&self) -> Option<Html> {
        let Some(CourseScreen::Puzzle(puzzle)) = self.screen().filter(|_| !self.is_large) else { return None };
        let lesson = CourseScreen::from_id(puzzle.lesson().id)?;
        let name = fill(self.words().lesson, &[("title", &lesson.title(self.page.lang))]);
        Some(html! { <>{" "}<a href={Link::href_from_puzzle(lesson, puzzle)}>{name}</a></> })
    }
}
