//! Renders the marks left by lost messages and broken connections.

use crate::drawing::draw::{px, translate};
use crate::drawing::stage::annotations::PlacedAnnotations;
use crate::drawing::stage::bundles::{MAX_LABELLED_MESSAGES, token_areas};
use crate::drawing::stage::marks::{MarksProps, PlacedMark, place_marks_among};
use crate::drawing::stage::room::Area;
use crate::session::View;
use yew::prelude::*;

/// Renders the marks with their labels.
#[inline(never)]
pub fn render_marks(marks: &[PlacedMark<'_>]) -> Html {
    html! { <g class="marks" aria-hidden="true">{ for marks.iter().rev().map(render_mark) }</g> }
}

fn render_mark(spot: &PlacedMark<'_>) -> Html {
    let PlacedMark { mark, at, word } = spot;
    let class = classes!("mark", ["is-fresh", "is-fading", "is-faint"][usize::from(mark.age.min(2))]);
    let word = word.as_ref().map(|(word, area)| {
        let (from, anchor) = spot.anchor(area);
        html! { <text class="mark-word" x={px(from.x)} y={px(from.y)} text-anchor={anchor}>{ word }</text> }
    });
    html! {
        <g key={mark.event} {class} transform={translate(*at)}>
            <path class="mark-cross" d="M-7-7L7 7M7-7L-7 7" />
            { word }
        </g>
    }
}

/// Places the marks clear of the annotations. `resting` has the tokens during a pause. Otherwise a label is hidden
/// while a message passes over it.
#[inline(never)]
pub fn place<'a>(
    props: &MarksProps<'a>,
    view: &View,
    placed: &PlacedAnnotations,
    resting: Option<&[Area]>,
) -> Vec<PlacedMark<'a>> {
    let resting = resting.map(|tokens| [tokens, &placed.ties].concat());
    let mut marks = place_marks_among(props, &placed.taken, resting.as_deref());
    if resting.is_none() && view.messages.len() <= MAX_LABELLED_MESSAGES {
        let tokens = token_areas(props.ring, view, props.lanes, view.moment.tick);
        for mark in &mut marks {
            mark.word.take_if(|(_, area)| tokens.iter().any(|token| token.meets(area)));
        }
    }
    marks
}
