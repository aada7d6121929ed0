//! Renders the outlines around quorums and around the sides of a partition.

use super::figure::{render_figure, value_class};
use crate::drawing::draw::px;
use crate::drawing::stage::annotations::{Annotations, PlacedAnnotations};
use crate::drawing::stage::geometry::Ring;
use crate::drawing::stage::hulls::{Hull, outlines};
use crate::page::state::model::Shared;
use std::rc::Rc;
use yew::prelude::*;

#[inline(never)]
pub fn shapes(ring: &Shared<Ring>, annotations: &Rc<Annotations>) -> Html {
    html! { <Shapes ring={ring.clone()} annotations={Rc::clone(annotations)} /> }
}

#[derive(Properties, PartialEq)]
struct ShapesProps {
    ring: Shared<Ring>,
    annotations: Rc<Annotations>,
}

#[component]
fn Shapes(ShapesProps { ring, annotations }: &ShapesProps) -> Html {
    html! {
        <g class="hulls" aria-hidden="true">
            for hull in &annotations.hulls {
                { shape(ring, hull, value_class(annotations.value_of(hull).as_ref())) }
            }
        </g>
    }
}

fn shape(ring: &Ring, of: &Hull, color: Classes) -> Html {
    let outlines = outlines(ring, of);
    html! {
        <g class={classes!("hull", of.class, color)}>
            for (class, inset) in [("hull-edge", 0.0), ("hull-ground", 3.0), ("hull-tint", 3.0)] {
                <g {class}>
                    for (data, width) in &outlines {
                        <path d={data.clone()} stroke-width={px(width - inset)} />
                    }
                </g>
            }
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct FiguresProps {
    placed: Shared<PlacedAnnotations>,
}

/// The ladders and the hulls' labels. They rarely change, so this is a separate component.
#[component]
fn Figures(props: &FiguresProps) -> Html {
    html! {
        <>
            { render_figure(&props.placed.quorums, "hull-labels") }
            { for props.placed.ladders.iter().map(|ladder| render_figure(ladder, "ladder")) }
        </>
    }
}

#[inline(never)]
pub fn figures(placed: &Shared<PlacedAnnotations>) -> Html {
    html! { <Figures placed={placed.clone()} /> }
}
