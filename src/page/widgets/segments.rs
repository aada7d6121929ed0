//! A row of radio buttons that looks like a switch.

use yew::{Callback, Html, UseStateHandle, html};

/// Renders the switch. `name` is its accessible name, and must differ from that of any other on the tab.
pub fn segments<T: Copy + PartialEq + 'static>(
    name: &'static str,
    options: &[(T, &str)],
    chosen: T,
    choose: &Callback<T>,
) -> Html {
    html! {
        <div class="segments" role="radiogroup" aria-label={name}>
            for (value, label) in options.iter().copied() {
                <label>
                    <input type="radio" {name} checked={value == chosen} onchange={choose.reform(move |_| value)} />
                    <span>{label.to_owned()}</span>
                </label>
            }
        </div>
    }
}

/// Renders a switch with its name in front of it.
pub fn labelled<T: Copy + PartialEq + 'static>(
    name: &'static str,
    options: &[(T, &str)],
    chosen: T,
    choose: &Callback<T>,
) -> Html {
    row(name, segments(name, options, chosen, choose))
}

pub fn row(name: &'static str, switch: Html) -> Html {
    html! { <div class="share-row"><span class="dim" aria-hidden="true">{name}</span>{switch}</div> }
}

/// Returns a callback that changes one part of a state.
pub fn changes<S: Copy + 'static, T: 'static>(state: &UseStateHandle<S>, change: fn(&mut S, T)) -> Callback<T> {
    let state = state.clone();
    Callback::from(move |value| {
        let mut next = *state;
        change(&mut next, value);
        state.set(next);
    })
}
