//! A slider with a number field. It reports a value only when the user commits it by releasing the slider, pressing
//! Enter or leaving the field.

use web_sys::HtmlInputElement;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, TargetCast, component, html, use_effect_with, use_state,
};

#[derive(Properties, PartialEq)]
pub struct SliderProps {
    /// The label.
    pub name: AttrValue,
    pub unit: AttrValue,
    /// The current value as text. Formatting floats here would add several kilobytes to the page.
    pub value: AttrValue,
    /// The maximum of the slider.
    pub slider_max: u32,
    /// The maximum of the number field.
    pub max: u32,
    /// The step of the number field.
    pub step: &'static str,
    /// Called with the committed value.
    pub on_settled: Callback<f64>,
}

#[component]
pub fn Slider(props: &SliderProps) -> Html {
    // The uncommitted value.
    let draft = use_state(|| None::<AttrValue>);
    use_effect_with(props.value.clone(), {
        let draft = draft.clone();
        move |_| draft.set(None)
    });
    let shown = (*draft).clone().unwrap_or_else(|| props.value.clone());
    let on_drag = {
        let draft = draft.clone();
        Callback::from(move |event: InputEvent| {
            draft.set(Some(event.target_unchecked_into::<HtmlInputElement>().value().into()));
        })
    };
    let on_change = {
        let (draft, settled, value, max) =
            (draft.clone(), props.on_settled.clone(), props.value.clone(), f64::from(props.max));
        Callback::from(move |event: Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            let typed = field.value_as_number();
            if typed.is_finite() && field.value() != *value {
                settled.emit(typed.clamp(0.0, max));
            }
            // Restore the old value. If the new one is accepted, it comes back through the properties.
            field.set_value(&value);
            draft.set(None);
        })
    };
    html! {
        <div class="slider">
            <span class="slider-name">{props.name.clone()}</span>
            <input type="range" min="0" max={props.slider_max.to_string()} step="1"
                value={shown.clone()} aria-label={props.name.clone()} oninput={on_drag} onchange={on_change.clone()} />
            <input type="number" min="0" max={props.max.to_string()} step={props.step} value={shown}
                aria-label={format!("{} ({})", props.name, props.unit)} onchange={on_change} />
            <span class="slider-unit">{props.unit.clone()}</span>
        </div>
    }
}
