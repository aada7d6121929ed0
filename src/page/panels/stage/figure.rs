//! Renders the texts and lines that `drawing` has placed.

use crate::drawing::draw::px;
use crate::drawing::hues::{DrawnValue, hue_class};
use crate::drawing::stage::figure::{Emphasis, Figure, StageText, Stroke, around_value};
use yew::prelude::*;

/// Returns the classes that give an element the value's colour.
pub(super) fn value_class(value: Option<&DrawnValue>) -> Classes {
    classes!(value.and_then(|value| value.hue).map(hue_class))
}

/// Returns the `data-value` attribute, through which a click on a value can answer a question.
pub(super) fn data_value(value: Option<&DrawnValue>) -> Option<String> {
    value.map(|value| value.name.as_str().to_owned())
}

#[inline(never)]
pub(super) fn render_text(text: &StageText, class: Option<&'static str>) -> Html {
    let (at, value) = (text.baseline(), text.value.as_ref());
    let emphasis = match text.emphasis {
        Emphasis::Dim => Some("is-dim"),
        Emphasis::Plain => None,
        Emphasis::Strong => Some("is-strong"),
    };
    let class = classes!(class, emphasis, text.is_left_aligned.then_some("is-left"), value_class(value));
    let [before, quoted, after] = around_value(&text.text);
    html! {
        <text {class} x={px(at.x)} y={px(at.y)} font-size={px(text.size)} data-value={data_value(value)}>
            if value.is_some() {
                { before }<tspan>{ quoted }</tspan>{ after }
            } else {
                { &text.text }
            }
        </text>
    }
}

/// Renders a figure as an image whose accessible name is its texts.
#[inline(never)]
pub(super) fn render_figure(figure: &Figure, class: &'static str) -> Html {
    let spoken = figure.texts.iter().map(|text| text.text.as_str()).collect::<Vec<_>>().join(", ");
    let spoken = Some(spoken).filter(|spoken| !spoken.is_empty());
    html! {
        <g {class} role={spoken.is_some().then_some("img")} aria-label={spoken.clone()}>
            for (stroke, data, value) in &figure.paths {
                <path class={classes!(stroke_class(*stroke), value_class(value.as_ref()))} d={data.clone()} data-value={data_value(value.as_ref())} />
            }
            { for figure.texts.iter().map(|text| render_text(text, None)) }
        </g>
    }
}

fn stroke_class(stroke: Stroke) -> &'static str {
    match stroke {
        Stroke::Card => "ladder-card",
        Stroke::Rail => "ladder-rail",
        Stroke::Tint => "ladder-tint",
        Stroke::Flow => "ladder-flow",
        Stroke::Shared => "shared-ring",
    }
}
