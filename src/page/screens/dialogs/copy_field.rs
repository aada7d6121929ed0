//! A read-only text field with a copy button.

use crate::i18n::Lang;
use crate::i18n::dialogs::DialogLabels;
use crate::page::browser::platform::{self, Timeout};
use web_sys::HtmlTextAreaElement;
use yew::{AttrValue, Callback, FocusEvent, Html, Properties, TargetCast, component, html, use_effect_with, use_state};

/// The time for which the button shows the result of copying.
const FEEDBACK_MILLISECONDS: i32 = 2_500;

#[derive(Properties, PartialEq)]
pub struct CopyFieldProps {
    /// The field's label.
    pub name: AttrValue,
    pub text: AttrValue,
    #[prop_or(2)]
    pub rows: u32,
    /// Shown next to the label.
    #[prop_or_default]
    pub note: Option<AttrValue>,
    pub lang: Lang,
    /// Additional buttons.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn CopyField(props: &CopyFieldProps) -> Html {
    let words = DialogLabels::of(props.lang);
    let answer = use_state(|| None::<bool>);
    use_effect_with(*answer, {
        let answer = answer.clone();
        move |answered| {
            let timeout = answered.and_then(|_| Timeout::new(FEEDBACK_MILLISECONDS, move || answer.set(None)));
            move || drop(timeout)
        }
    });
    let on_copy = {
        let (text, answer) = (props.text.clone(), answer.clone());
        Callback::from(move |_| {
            let answer = answer.clone();
            platform::copy(&text, move |copied| answer.set(Some(copied)));
        })
    };
    let on_focus = Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select());
    let face = match *answer {
        None => words.copy,
        Some(true) => words.copied,
        Some(false) => words.copy_failed,
    };
    html! {
        <div class="copy">
            <div class="copy-head">
                <span class="copy-name">{props.name.clone()}</span>
                if let Some(note) = &props.note {
                    <span class="dim">{note.clone()}</span>
                }
            </div>
            <textarea readonly=true rows={props.rows.to_string()} spellcheck="false" aria-label={props.name.clone()} value={props.text.clone()}
                onfocus={on_focus} />
            <div class="copy-buttons">
                <button type="button" class="button" aria-label={format!("{face}: {}", props.name)} onclick={on_copy}>{face}</button>
                {props.children.clone()}
                <span class="visually-hidden" role="status">{if answer.is_some() { face } else { "" }}</span>
            </div>
        </div>
    }
}
