//! The table of contents, with the learner's progress.

use crate::course::{Chapter, chapters, lessons};
use crate::i18n::Lang;
use crate::i18n::course::{CourseWords, WelcomeWords};
use crate::i18n::fill::fill;
use crate::i18n::guide::GuideWords;
use crate::i18n::testing::LevelWords;
use crate::page::state::route::Place;
use crate::page::state::storage::progress::Progress;
use crate::page::widgets::icons::{Icon, icon};
use yew::{Html, html};

pub const DATA_VIEWER: &str = "./data.html";

pub fn contents(progress: &Progress, lang: Lang) -> Html {
    let (words, welcome) = (CourseWords::of(lang), WelcomeWords::of(lang));
    let done = chapters().iter().flat_map(Place::lessons).filter(|place| progress.is_done(*place)).count();
    let count = lessons().count();
    let quiz = Place::quiz().find(|place| !progress.is_done(*place)).unwrap_or(Place::QuizResult);
    html! {
        <>
            <p class="reading-lead">{words.contents_about}</p>
            <div class="reading-row">
                <label class="course-progress">
                    {fill(words.finished, &[("done", &done), ("count", &count)])}
                    <progress max={count.to_string()} value={done.to_string()} />
                </label>
                <a class="button primary" href={progress.resume().href()}>
                    {if *progress == Progress::default() { welcome.start } else { welcome.resume }}{icon(Icon::Play)}
                </a>
            </div>
            <div class="course-cards">
                {for chapters().iter().map(|chapter| chapter_card(chapter, progress, lang))}
                {levels_card(progress, lang)}
            </div>
            <div class="course-cards">
                <a class="course-card" href={quiz.href()}>
                    <h2>{words.quiz}</h2><p class="dim">{fill(words.quiz_about, &[("count", &Place::quiz().count())])}</p>
                </a>
                <a class="course-card" href={Place::Glossary.href()}><h2>{words.glossary}</h2><p class="dim">{words.glossary_about}</p></a>
                <a class="course-card" href="#plan"><h2>{welcome.plan}</h2><p class="dim">{welcome.plan_about}</p></a>
            </div>
        </>
    }
}

fn chapter_card(chapter: &'static Chapter, progress: &Progress, lang: Lang) -> Html {
    let (words, summary) = (CourseWords::of(lang), Place::Summary(chapter));
    let solved = Place::exercises(chapter).filter(|place| progress.is_done(*place)).count();
    html! {
        <section class="course-card">
            <div class="reading-row">
                <h2><small>{summary.label(lang)}</small>{" "}{chapter.title.get(lang)}</h2>
                if let Some(placement) = Place::placement(chapter) {
                    if progress.is_right(placement) {
                        <span class="chip ok">{icon(Icon::Check)}{words.known_tag}</span>
                    } else {
                        <a class="button" href={placement.href()} title={words.know_about}>{words.know}</a>
                    }
                }
            </div>
            {place_list(Place::lessons(chapter), progress, lang)}
            <a class="place-link" href={summary.href()}>
                <span class="place-mark">{icon(Icon::List)}</span>{words.summary}
                if solved > 0 {
                    <small>{fill(words.solved_count, &[("done", &solved), ("count", &chapter.exercises().len())])}</small>
                }
            </a>
            if chapter.offers_data_viewer() {
                <a class="place-link" href={DATA_VIEWER}><span class="place-mark">{icon(Icon::Branch)}</span>{words.data_viewer}</a>
            }
        </section>
    }
}

fn levels_card(progress: &Progress, lang: Lang) -> Html {
    let (words, number) = (LevelWords::of(lang), chapters().len() + 1);
    html! {
        <section class="course-card levels-card">
            <div class="reading-row">
                <h2><small>{fill(CourseWords::of(lang).chapter, &[("number", &number)])}</small>{" "}{words.chapter}</h2>
            </div>
            <p class="dim">{words.chapter_about}</p>
            {place_list(Place::levels(), progress, lang)}
        </section>
    }
}

/// Renders numbered links, with a check mark for each finished place.
pub fn place_list(places: impl Iterator<Item = Place>, progress: &Progress, lang: Lang) -> Html {
    let current = progress.resume();
    html! {
        <ul>
            for (index, place) in places.enumerate() {
                <li>
                    <a class="place-link" href={place.href()} aria-current={(place == current).then_some("step")}>
                        if progress.is_done(place) {
                            <span class="place-mark is-done" role="img" aria-label={GuideWords::of(lang).step_done}>{icon(Icon::Check)}</span>
                        } else {
                            <span class="place-mark" aria-hidden="true">{index + 1}</span>
                        }
                        {place.title(lang)}
                    </a>
                </li>
            }
        </ul>
    }
}
