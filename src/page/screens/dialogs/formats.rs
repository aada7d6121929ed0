//! The export section of the Share dialog.

use super::DialogProps;
use super::choice::choice;
use super::copy_field::CopyField;
use crate::export::{ExportOptions, FORMATS, Format, tla};
use crate::i18n::Lang;
use crate::i18n::dialogs::DialogLabels;
use crate::i18n::fill::fill;
use crate::i18n::sharing::SharingWords;
use crate::page::browser::platform;
use yew::{Callback, Html, UseStateHandle, component, html, use_state};

fn format_label(format: &Format, words: &SharingWords) -> &'static str {
    match format.word {
        "stage" => words.format_stage,
        "diagram" => words.format_diagram,
        "animation" => words.format_animation,
        "mermaid" => words.format_mermaid,
        "plantuml" => words.format_plantuml,
        "shiviz" => words.format_shiviz,
        "json" => words.format_json,
        "tla" => words.format_tla,
        "tla-cfg" => words.format_tla_cfg,
        _ => format.summary,
    }
}

/// The format selector and its output. The export starts only on a click, because exporting a long run is slow.
#[component]
pub fn Formats(props: &DialogProps) -> Html {
    let sharing_words = SharingWords::of(props.lang);
    let chosen = use_state(|| FORMATS[0].word);
    let written = use_state(|| None::<Result<String, String>>);
    let format = Format::of(*chosen).unwrap_or(FORMATS[0]);
    let options: Vec<_> = FORMATS.iter().map(|format| (format.word, format_label(format, sharing_words))).collect();
    let choose = {
        let (chosen, written) = (chosen.setter(), written.setter());
        move |word| {
            chosen.set(word);
            written.set(None);
        }
    };
    let write = {
        let (playground, lang, written) = (props.playground.clone(), props.lang, written.setter());
        Callback::from(move |_| {
            let adjust = |defaults: ExportOptions| ExportOptions {
                dark: platform::is_dark(),
                chinese: lang == Lang::Zh,
                ..defaults
            };
            written.set(Some(playground.export(format, adjust).map_err(|error| error.to_string())));
        })
    };
    html! {
        <section class="formats">
            <div class="share-options">
                {choice("format", sharing_words.formats, &options, *chosen, choose)}
                <button type="button" class="button" onclick={write}>{sharing_words.write}</button>
            </div>
            <p class="dim">{fill(sharing_words.up_to_here, &[("moment", &props.shown.view.moment)])}</p>
            if let Some(Err(error)) = &*written {
                <p class="warning" role="alert" lang="en">{error.clone()}</p>
            }
            if let Some(Ok(text)) = &*written {
                <CopyField name={format_label(format, sharing_words)} text={text.clone()} rows={5} lang={props.lang}>
                    {save_button(props, format, text)}
                    if matches!(format.word, "stage" | "diagram") {
                        {png_button(sharing_words, text, &written)}
                    }
                </CopyField>
            }
        </section>
    }
}

fn save_button(props: &DialogProps, format: &'static Format, text: &str) -> Html {
    let words = DialogLabels::of(props.lang);
    let stem = props.playground.read(|session| tla::file_stem(format, session)).unwrap_or("run");
    let text = text.to_owned();
    let onclick = Callback::from(move |_| {
        platform::save_file(&format!("{stem}.{}", format.ending), format.media, &text);
    });
    html! { <button type="button" class="button" {onclick}>{words.save_file}</button> }
}

/// Offers a PNG for programs that do not accept SVG.
fn png_button(words: &SharingWords, svg: &str, written: &UseStateHandle<Option<Result<String, String>>>) -> Html {
    let (svg, written) = (svg.to_owned(), written.setter());
    let onclick = Callback::from(move |_| {
        let written = written.clone();
        platform::save_png("run.png", &svg, move |why| written.set(Some(Err(why))));
    });
    html! { <button type="button" class="button" {onclick}>{words.save_png}</button> }
}
