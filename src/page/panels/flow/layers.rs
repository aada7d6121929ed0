//! The layers of the picture. Each renders only when its own content changes.

use crate::page::state::model::Shared;
use crate::page::widgets::figure::render_shapes;
use paxos_drawing::draw::px;
use paxos_drawing::figure::Figure;
use paxos_drawing::flow::{Ink, Layout, Tense};
use paxos_drawing::stage::geometry::Point;
use paxos_engine::node::NodeId;
use paxos_i18n::Lang;
use paxos_i18n::logs::RoundWords;
use std::ops::Range;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Renders a drawing of this size, magnified by `scale`. Screen readers get the card instead.
pub(super) fn canvas(class: &'static str, size: Point, scale: f64, element: Option<NodeRef>, content: Html) -> Html {
    html! {
        <svg {class} ref={element.unwrap_or_default()} viewBox={format!("0 0 {} {}", px(size.x), px(size.y))}
            width={px((size.x * scale).floor())} height={px((size.y * scale).floor())} aria-hidden="true">{content}</svg>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct SheetProps {
    pub layout: Shared<Layout>,
    pub window: Range<f64>,
    pub tense: Tense,
    /// The cursor's tier.
    pub tier: usize,
    pub marked: Rc<[u32]>,
}

#[component]
pub(super) fn Sheet(props: &SheetProps) -> Html {
    render_shapes(&props.layout.sheet_around(props.tier, &props.window, props.tense, &props.marked))
}

#[derive(Properties)]
pub(super) struct OverlayProps {
    pub layout: Shared<Layout>,
    pub window: Range<f64>,
    pub position: usize,
}

impl PartialEq for OverlayProps {
    fn eq(&self, other: &Self) -> bool {
        (&self.layout, &self.window) == (&other.layout, &other.window)
            && self.layout.overlay_stage(self.position) == self.layout.overlay_stage(other.position)
    }
}

#[component]
pub(super) fn Overlay(props: &OverlayProps) -> Html {
    render_shapes(&props.layout.overlay(&props.window, props.position))
}

#[derive(Properties, PartialEq)]
pub(super) struct HeadsProps {
    pub layout: Shared<Layout>,
    pub figure: Figure,
    /// Whether the picture has scrolled beneath the heads.
    #[prop_or_default]
    pub is_opaque: bool,
    pub scale: f64,
    /// Present while a tool acts on nodes.
    #[prop_or_default]
    pub on_tap: Option<Callback<NodeId>>,
}

/// The heads stay in place while time scrolls beneath them.
#[component]
pub(super) fn Heads(HeadsProps { layout, figure, is_opaque, scale, on_tap }: &HeadsProps) -> Html {
    let target = |(node, at, radius): (NodeId, Point, f64)| {
        let onclick = on_tap.as_ref()?.reform(move |_| node);
        Some(html! { <circle class="head-target" cx={px(at.x)} cy={px(at.y)} r={px(radius)} {onclick} /> })
    };
    let content = html! { <>{render_shapes(figure)}{for layout.head_targets().filter_map(target)}</> };
    let class = if *is_opaque { "flow-heads is-opaque" } else { "flow-heads" };
    canvas(class, layout.frame.gutter_size(), *scale, None, content)
}

/// The words that a scrolled ribbon keeps beside its head.
#[component]
pub(super) fn ScrolledWords(HeadsProps { layout, figure, scale, .. }: &HeadsProps) -> Html {
    let size = layout.frame.size(layout.frame.gutter, layout.frame.breadth);
    canvas("flow-heads flow-scrolled", size, *scale, None, render_shapes(figure))
}

#[derive(Properties, PartialEq)]
pub(super) struct AllMessagesProps {
    pub layout: Shared<Layout>,
    pub scale: f64,
    pub is_on: bool,
    pub lang: Lang,
    pub onclick: Callback<MouseEvent>,
}

impl AllMessagesProps {
    pub fn is_offered(&self) -> bool {
        let hides_some = || self.layout.chart.arrows.iter().any(|it| self.is_on || it.ink == Ink::Hidden);
        self.layout.frame.switch_place().is_some() && hides_some()
    }
}

/// The switch that opens every round. It stands where the row of the handles begins.
#[component]
pub(super) fn AllMessages(props: &AllMessagesProps) -> Html {
    let AllMessagesProps { layout, scale, is_on, lang, onclick } = props;
    let button = use_node_ref();
    let place = layout.frame.switch_place().filter(|_| props.is_offered());
    // The page's policy forbids a `style` attribute.
    use_effect_with((button.clone(), place.map(|at| at.y * scale)), |(button, top)| {
        if let Some((button, top)) = button.cast::<HtmlElement>().zip(*top) {
            drop(button.style().set_property("--top", &format!("{}px", px(top))));
        }
    });
    let words = RoundWords::of(*lang);
    html! {
        if place.is_some() {
            <button ref={button} type="button" class="flow-all" aria-pressed={is_on.to_string()} aria-label={words.all_messages}
                title={words.all_messages_tip} {onclick}>
                {if layout.frame.has_wide_gutter() { words.all_messages } else { words.all }}
            </button>
        }
    }
}
