//! Renders the outlines around quorums and around the sides of a partition.

use crate::drawing::draw::px;
use crate::drawing::palette::owner_class;
use crate::drawing::stage::geometry::Ring;
use crate::drawing::stage::hulls::{Hull, captions, outline, place_labels};
use crate::drawing::stage::room::Area;
use crate::i18n::Lang;
use crate::session::View;
use yew::prelude::*;

#[inline(never)]
pub fn shapes(ring: &Ring, hulls: &[Hull]) -> Html {
    html! {
        <g class="hulls" aria-hidden="true">
            for hull in hulls {
                { shape(ring, hull) }
            }
        </g>
    }
}

fn shape(ring: &Ring, of: &Hull) -> Html {
    let (data, wide) = outline(ring, of);
    html! {
        <g class={classes!("hull", of.class, of.owner.map(owner_class))}>
            for (class, width) in [("hull-edge", wide), ("hull-ground", wide - 3.0), ("hull-tint", wide - 3.0)] {
                <path key={class} {class} d={data.clone()} stroke-width={px(width)} />
            }
        </g>
    }
}

/// Renders the labels that fit, as a separate layer above the outlines and network links.
#[inline(never)]
pub fn labels(ring: &Ring, hulls: &[Hull], view: &View, lang: Lang) -> Html {
    let mut taken = captions(ring, view, lang);
    let label = |(of, Area { middle, .. }): (&Hull, Area)| {
        let class = classes!("hull-label", of.class, of.owner.map(owner_class));
        html! { <text {class} x={px(middle.x)} y={px(middle.y + 4.0)}>{ &of.label }</text> }
    };
    html! { <g class="hull-labels" aria-hidden="true">{ for place_labels(ring, hulls, &mut taken).into_iter().map(label) }</g> }
}
