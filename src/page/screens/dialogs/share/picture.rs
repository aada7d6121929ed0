//! The Picture tab: a preview of the run up to this moment, and a button that saves it.

use super::files::{export, file_name};
use crate::export::Format;
use crate::i18n::Lang;
use crate::i18n::sharing::{ShareWords, SharingWords};
use crate::page::browser::platform;
use crate::page::effects::RunController;
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::segments::{changes, labelled};
use yew::{Html, Properties, component, html, use_memo, use_state};

/// The only picture that cannot become a PNG.
const ANIMATION: &str = "animation";

#[derive(Properties, PartialEq)]
pub(super) struct PictureProps {
    pub playground: RunController,
    pub lang: Lang,
}

#[derive(Clone, Copy, PartialEq)]
struct PictureChoices {
    /// The word of an export format.
    word: &'static str,
    as_png: bool,
}

#[component]
pub(super) fn PictureTab(props: &PictureProps) -> Html {
    let (words, format_name) = (ShareWords::of(props.lang), SharingWords::of(props.lang).format);
    let choices = use_state(|| PictureChoices { word: "stage", as_png: true });
    let failure = use_state(|| None::<String>);
    let format = Format::of(choices.word).expect("the switch offers only formats that exist");
    let picture = use_memo(choices.word, |_| export(&props.playground, format, props.lang));
    let as_png = choices.as_png && choices.word != ANIMATION;
    let onclick = {
        let (picture, name, failure) = (picture.clone(), file_name(&props.playground, format), failure.setter());
        move |_| {
            let (Ok(svg), failure) = (&*picture, failure.clone()) else { return };
            failure.set(None);
            match as_png {
                true => platform::save_png("run.png", svg, move |why| failure.set(Some(why))),
                false => _ = platform::save_file(&name, format.media, svg),
            }
        }
    };
    let subjects = [("stage", words.stage), ("diagram", words.diagram), (ANIMATION, words.animation)];
    let endings = &[(true, "PNG"), (false, "SVG")][usize::from(choices.word == ANIMATION)..];
    html! {
        <section>
            {preview(&picture, props.lang)}
            {labelled(words.shows, &subjects, choices.word, &changes(&choices, |choices, word| choices.word = word))}
            {labelled(format_name, endings, as_png, &changes(&choices, |choices, as_png| choices.as_png = as_png))}
            <button type="button" class="button primary is-big" disabled={picture.is_err()} {onclick}>
                {icon(Icon::Save)}{words.save_picture}
            </button>
            if let Some(why) = &*failure {
                <p class="warning" role="alert" lang="en">{why.clone()}</p>
            }
        </section>
    }
}

fn preview(picture: &Result<String, String>, lang: Lang) -> Html {
    match picture {
        Ok(svg) => {
            let src = format!("data:image/svg+xml,{}", String::from(js_sys::encode_uri_component(svg)));
            html! { <img class="share-preview" {src} alt={SharingWords::of(lang).preview} /> }
        }
        Err(why) => html! { <p class="warning" role="alert" lang="en">{why.clone()}</p> },
    }
}
