//! The frame of the summaries and the quiz result, and the list of places that they share with the contents.

use super::review::{quiz_result, summary};
use crate::i18n::Lang;
use crate::i18n::guide::GuideWords;
use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::state::route::Place;
use crate::page::state::storage::progress::Progress;
use crate::page::widgets::icons::{Icon, icon};
use yew::{Html, Properties, component, html, use_effect_with};

pub const DATA_VIEWER: &str = "./data.html";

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
        _ => (place.title(lang), quiz_result(playground, &progress, lang)),
    };
    html! {
        <main class="reading">
            <h1 id="page-title" tabindex="-1"><small>{place.label(lang)}</small>{" "}{title}</h1>
            {body}
        </main>
    }
}

/// Renders numbered links, with a check mark for each finished place.
pub fn place_list(places: impl Iterator<Item = Place>, progress: &Progress, lang: Lang) -> Html {
    let current = progress.resume();
    html! {
        <ul class="places">
            for (index, place) in places.enumerate() {
                <li>
                    <a class="place-link" href={place.href()} aria-current={(place == current).then_some("step")}>
                        if progress.is_done(place) {
                            <span class="place-mark is-done" role="img" aria-label={GuideWords::of(lang).step_done}>{icon(Icon::Check)}</span>
                        } else {
                            <span class="place-mark" aria-hidden="true">{place.level_number().unwrap_or(index + 1)}</span>
                        }
                        <span class="place-title">{place.title(lang)}{subtitle(place, lang)}</span>
                    </a>
                </li>
            }
        </ul>
    }
}

pub(super) fn subtitle(place: Place, lang: Lang) -> Html {
    html! { if let Place::Lesson(_, lesson) = place { {" "}<span class="subtitle">{lesson.subtitle.get(lang)}</span> } }
}
