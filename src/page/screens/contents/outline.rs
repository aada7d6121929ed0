//! The short paths and the chapters, with the learner's progress.

use super::pictures::picture;
use crate::page::screens::course::{DATA_VIEWER, screen_list};
use crate::page::state::route::{CourseScreen, Link, ShortPath};
use crate::page::state::storage::progress::Progress;
use crate::page::widgets::icons::{Icon, icon};
use paxos_presentation::course::{Chapter, chapters, level_chapters};
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::course::{ContentsWords, CourseWords};
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::puzzles::PuzzleLink;
use yew::{Html, classes, html};

pub(super) fn outline(progress: &Progress, lang: Lang) -> Html {
    let (words, course) = (ContentsWords::of(lang), CourseWords::of(lang));
    let names = [
        (words.first_path, words.first_path_about),
        (words.second_path, words.second_path_about),
        (words.third_path, words.third_path_about),
    ];
    let quiz = CourseScreen::quiz().find(|screen| !progress.is_done(*screen)).unwrap_or(CourseScreen::QuizResult);
    html! {
        <>
            <nav class="short-paths" aria-label={words.paths}>
                {for ShortPath::all().zip(names).map(|(path, name)| path_card(path, name, progress, lang))}
            </nav>
            <div class="contents-card">
                for chapter in chapters() {
                    {section(chapter.number, chapter.title.get(lang), chapter_links(chapter, progress, lang),
                        screen_list(CourseScreen::lessons(chapter), progress, lang), lang)}
                }
                for chapter in level_chapters() {
                    {section(chapter.number, chapter.title.get(lang), chapter.summary.get(lang).into(),
                        screen_list(chapter.levels.iter().map(CourseScreen::Level), progress, lang), lang)}
                }
            </div>
            <p class="contents-links">
                <a href={quiz.href()} title={fill(words.quiz_about, &[("count", &CourseScreen::quiz().count())])}>{course.quiz}</a>
                <a href={CourseScreen::Puzzles.href()}>{PuzzleLink::of(lang).puzzles}</a>
                <a href={CourseScreen::Glossary.href()}>{course.glossary}</a>
                <a href={DATA_VIEWER}>{course.data_viewer}</a>
                <span class="dim">{words.stays_here}</span>
            </p>
        </>
    }
}

fn path_card(path: ShortPath, (title, about): (&'static str, &'static str), progress: &Progress, lang: Lang) -> Html {
    let (words, links) = (ContentsWords::of(lang), path.links().collect::<Vec<_>>());
    let is_done = |link: &&Link| progress.is_done(link.screen);
    let (done, next) = (links.iter().filter(is_done).count(), links.iter().find(|link| !is_done(link)));
    let (label, status) = match next {
        _ if done == 0 => (words.start, words.path_length),
        Some(_) => (words.go_on, words.path_progress),
        None => (words.again, words.path_progress),
    };
    let class = classes!("button", (done > 0 && next.is_some()).then_some("primary"));
    html! {
        <section class="contents-card short-path">
            <h2>{title}</h2>
            <p class="dim">{about}</p>
            <p class="path-progress dim">
                <span class="pips">for link in &links { <i class={classes!(is_done(&link).then_some("is-done"))} /> }</span>
                {fill(status, &[("done", &done), ("count", &links.len())])}
            </p>
            <a {class} href={next.or(links.first()).map(|link| link.href())} aria-label={format!("{label}: {title}")}>
                {label}{icon(Icon::Arrow)}
            </a>
        </section>
    }
}

fn section(number: u8, title: &'static str, about: Html, screens: Html, lang: Lang) -> Html {
    html! {
        <section class="chapter">
            {picture(&number.to_string())}
            <div>
                <h2><small>{fill(CourseWords::of(lang).chapter, &[("number", &number)])}</small>{" "}{title}</h2>
                <p class="chapter-links dim">{about}</p>
            </div>
            {screens}
        </section>
    }
}

fn chapter_links(chapter: &'static Chapter, progress: &Progress, lang: Lang) -> Html {
    let (words, course) = (ContentsWords::of(lang), CourseWords::of(lang));
    let solved = CourseScreen::exercises(chapter).filter(|screen| progress.is_done(*screen)).count();
    html! {
        <>
            <a href={CourseScreen::Summary(chapter).href()}>{course.summary}</a>
            if let Some(practice) = CourseScreen::practice(chapter) {
                <a href={practice.href()}>{practice.title(lang)}</a>
            }
            if solved > 0 {
                <span>{fill(words.solved_count, &[("done", &solved), ("count", &chapter.exercises().len())])}</span>
            }
            if let Some(placement) = CourseScreen::placement(chapter) {
                if progress.is_right(placement) {
                    <span class="ok">{icon(Icon::Check)}{words.known_tag}</span>
                } else {
                    <a href={placement.href()} title={course.know_about}>{course.know}</a>
                }
            }
        </>
    }
}
