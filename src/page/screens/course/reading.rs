//! The frame of the pages without a run, and the glossary.

use super::contents::contents;
use super::review::{quiz_result, summary};
use crate::i18n::Lang;
use crate::i18n::course::CourseWords;
use crate::i18n::glossary::{EVERYDAY_TERMS, Term, all_terms};
use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::state::route::Place;
use yew::{Html, Properties, component, html, use_effect_with};

#[derive(Properties, PartialEq)]
pub struct ReadingProps {
    pub playground: RunController,
    pub place: Place,
    pub lang: Lang,
}

#[component]
pub fn ReadingPage(props: &ReadingProps) -> Html {
    let ReadingProps { ref playground, place, lang } = *props;
    use_effect_with(place, |_| platform::focus("page-title"));
    let progress = playground.progress();
    let (title, body) = match place {
        Place::Summary(chapter) => (chapter.title.get(lang).to_owned(), summary(chapter, &progress, lang)),
        Place::QuizResult => (place.title(lang), quiz_result(playground, &progress, lang)),
        Place::Glossary => (place.title(lang), glossary(lang)),
        _ => (place.title(lang), contents(&progress, lang)),
    };
    html! {
        <main class="reading">
            <h1 id="page-title" tabindex="-1"><small>{place.label(lang)}</small>{" "}{title}</h1>
            {body}
        </main>
    }
}

/// Lists the terms in English alphabetical order, with digits last. Chinese entries also show the English term.
fn glossary(lang: Lang) -> Html {
    let mut terms: Vec<_> = all_terms().chain(EVERYDAY_TERMS).collect();
    terms.sort_by_key(|term| {
        let word = headword(term, Lang::En).to_lowercase();
        (word.starts_with(char::is_numeric), word)
    });
    let english = |term: &Term| Some(headword(term, Lang::En)).filter(|word| *word != headword(term, lang));
    html! {
        <>
            <p class="reading-lead">{CourseWords::of(lang).glossary_about}</p>
            <dl class="glossary">
                for term in terms {
                    <div>
                        <dt>{headword(term, lang)}{english(term).map(|word| html! { <small lang="en">{word}</small> })}</dt>
                        <dd>{term.meaning(lang)}</dd>
                    </div>
                }
            </dl>
        </>
    }
}

/// Lists a term's spellings. Those that begin alike are inflections, of which only the shortest is listed. A
/// noun in "-ing" counts as a word of its own.
fn headword(term: &Term, lang: Lang) -> String {
    let start = |form: &str| form.to_lowercase().chars().take(lang.pick(3, 1)).collect::<String>();
    let stem = |form: &str| (start(form), form.ends_with("ing"));
    let forms = || term.forms(lang).iter().copied();
    let shortest = |form| forms().filter(|other| stem(other) == stem(form)).min_by_key(|other| other.len());
    forms().filter(|form| shortest(*form) == Some(*form)).collect::<Vec<_>>().join(lang.pick(", ", "、"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_headword_omits_inflections_but_keeps_a_noun_in_ing() {
        let headwords: Vec<_> = all_terms().map(|term| headword(term, Lang::En)).collect();
        for expected in ["ballot", "quorum, majority", "fencing, fenced"] {
            assert!(headwords.iter().any(|found| found == expected), "{expected}: {headwords:?}");
        }
    }
}
