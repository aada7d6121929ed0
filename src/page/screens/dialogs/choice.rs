//! A labelled drop-down list.

use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, TargetCast, html};

/// Renders the list and its label. `options` holds `(value, label)` pairs.
pub(super) fn choice(
    id: &'static str,
    name: &str,
    options: &[(&'static str, &str)],
    chosen: &'static str,
    choose: impl Fn(&'static str) + 'static,
) -> Html {
    let values: Vec<&'static str> = options.iter().map(|(value, _)| *value).collect();
    let onchange = Callback::from(move |event: Event| {
        let picked = event.target_unchecked_into::<HtmlSelectElement>().value();
        if let Some(value) = values.iter().find(|value| **value == picked) {
            choose(value);
        }
    });
    html! {
        <div class="field">
            <label for={id}>{name.to_owned()}</label>
            <select {id} {onchange}>
                for (value, label) in options {
                    <option key={*value} value={*value} selected={*value == chosen}>{(*label).to_owned()}</option>
                }
            </select>
        </div>
    }
}
