//! The marks of a class: one row for each learner, and a tally for each question.

use crate::page::browser::platform;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::long_list::long_list;
use paxos_course::mark::overview::{SameLink, Tally, same_links, same_seeds};
use paxos_course::mark::{ClassMarker, Mark};
use paxos_i18n::fill::fill;
use paxos_i18n::marking::MarkDialogWords;
use yew::{Html, html};

pub fn marks_and_tallies(words: &'static MarkDialogWords, marker: &ClassMarker, marks: &[Mark]) -> Html {
    let scores = [(marker.question_count() > 0).then_some(words.answers), marker.moves_allowed().map(|_| words.moves)];
    let titles = [words.name, words.solved].into_iter().chain(scores.into_iter().flatten()).chain([words.note]);
    let page = platform::full_page_url();
    // The notes of a round already name the rows with its seed.
    let (same, has_same, same_about) = if marker.is_practice() {
        (vec![None; marks.len()], same_seeds(marks).iter().any(Option::is_some), words.same_seed_about)
    } else {
        let same = same_links(marks);
        (same.clone(), same.iter().any(Option::is_some), words.same_link_about)
    };
    let row = |(mark, same): (&Mark, &Option<SameLink>)| {
        let (class, verdict) = if mark.is_solved() { ("marking-yes", words.yes) } else { ("marking-no", words.no) };
        html! {
            <tr>
                <th scope="row">{learner(words, mark, &page)}</th>
                <td {class}>{verdict}</td>
                {for marker.scores(mark).into_iter().map(|score| html! { <td>{score}</td> })}
                <td>{mark.note.clone()}{" "}{same.map(|same| same_link_note(words, same, marks))}</td>
            </tr>
        }
    };
    html! {
        <>
            if let Some(misconceptions) = marker.misconceptions(marks) {
                if !misconceptions.answers.is_empty() { <div class="tallies">{tally(words, None, &misconceptions, marks.len())}</div> }
            } else if marker.question_count() > 0 {
                <div class="tallies">{for marker.tallies(marks).iter().zip(1..).map(|(it, number)| tally(words, Some(number), it, marks.len()))}</div>
            }
            <p class="dim">
                {words.open_about}{" "}
                if has_same { {same_about} }
            </p>
            <table aria-label={words.marks}>
                <thead><tr>{for titles.map(|title| html! { <th scope="col">{title}</th> })}</tr></thead>
                <tbody>{long_list(marks.iter().zip(&same).map(row))}</tbody>
            </table>
        </>
    }
}

/// The attempt opens in a new tab, so that the marks stay.
fn learner(words: &MarkDialogWords, mark: &Mark, page: &str) -> Html {
    let Some(link) = &mark.attempt else { return mark.learner().into() };
    html! { <a href={format!("{page}#{link}")} target="_blank" rel="noopener" title={words.open}>{mark.learner()}</a> }
}

fn same_link_note(words: &MarkDialogWords, SameLink { row, more }: SameLink, marks: &[Mark]) -> Html {
    let text = if more == 0 { words.same_link } else { words.same_link_and_more };
    html! { <mark>{fill(text, &[("count", &more), ("name", &marks[row].learner())])}</mark> }
}

fn tally(words: &MarkDialogWords, number: Option<usize>, tally: &Tally, learners: usize) -> Html {
    let bar = |text: &str, is_right: bool, count: usize| {
        html! {
            <li class={is_right.then_some("is-right")}>
                <span>
                    {text.to_owned()}
                    if is_right { {icon(Icon::Check)}<span class="visually-hidden">{words.right_answer}</span> }
                </span>
                <progress max={learners.to_string()} value={count.to_string()} aria-hidden="true" />
                <span>{count}</span>
            </li>
        }
    };
    html! {
        <section class="tally-of-answers">
            <h3>{number.map(|number| format!("{number}. "))}{tally.question.clone()}</h3>
            <ul>
                {for tally.answers.iter().map(|answer| bar(&answer.text, answer.is_right, answer.count))}
                if tally.missing > 0 { {bar(words.no_answer, false, tally.missing)} }
            </ul>
        </section>
    }
}
