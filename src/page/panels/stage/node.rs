//! Renders a node with its name, disk contents, role and timers.

use super::figure::{data_value, render_text, value_class};
use super::log::spoken_client;
use crate::drawing::draw::{px, translate};
use crate::drawing::palette::client_class;
use crate::drawing::stage::face::{DISK, TIMERS_SHOWN, disk_background};
use crate::drawing::stage::figure::StageText;
use crate::drawing::stage::geometry::{Detail, NodePlacement};
use crate::drawing::stage::log::paused_role;
use crate::drawing::stage::node_text::PlacedNode;
use crate::drawing::stage::protocol::Faces;
use crate::drawing::stage::room::Area;
use crate::engine::node::TimerPurpose;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::protocol::Names;
use crate::i18n::stage::StageWords;
use crate::protocols::{ProtocolName, with_protocol};
use crate::session::{NodeView, TimerView};
use yew::prelude::*;

/// Describes a node's state for screen readers. `need` is the quorum size. Timers are included if `now` is given.
pub fn accessible_name(protocol: ProtocolName, node: &NodeView, lang: Lang, need: u8, now: Option<u64>) -> String {
    let words = StageWords::of(lang);
    let mut parts = Vec::with_capacity(6);
    parts.push(match (node.up, node.paused_until) {
        (false, _) => words.down.to_owned(),
        (true, Some(_)) => paused_role(lang).text,
        (true, None) => words.node_up.to_owned(),
    });
    if let Some(client) = &node.client {
        parts.extend(spoken_client(protocol, client, lang));
    } else {
        parts.extend(with_protocol!(protocol, P => <P as Faces>::spoken_promise(node, lang)));
        parts.extend(with_protocol!(protocol, P => <P as Faces>::spoken_state(node, lang, need)));
    }
    if node.isolated {
        parts.push(words.node_isolated.to_owned());
    }
    if let Some(now) = now {
        parts.extend(node.timers.iter().take(TIMERS_SHOWN).map(|timer| timer_text(protocol, node, timer, lang, now)));
    }
    fill(words.node_name, &[("node", &node.id), ("state", &parts.join(words.separator))])
}

/// Describes a timer's purpose and remaining time.
fn timer_text(protocol: ProtocolName, node: &NodeView, timer: &TimerView, lang: Lang, now: u64) -> String {
    let (_, text) = with_protocol!(protocol, P => <P as Names>::timer_words(node, timer, lang));
    fill(text, &[("ticks", &timer.due_tick.saturating_sub(now)), ("client", &timer.about(node))])
}

pub struct NodeProps {
    pub node: PlacedNode,
    /// Whether the node is selected.
    pub picked: bool,
    /// Whether this node is the tab stop of its group.
    pub tabbable: bool,
    /// The accessible name.
    pub spoken: String,
    pub lang: Lang,
}

/// Renders a node and its click target. The target's accessible name changes with every tick, so the visible part is a
/// separate component that renders less often.
pub fn render_node(props: NodeProps) -> Html {
    let NodeProps { node, picked, lang, .. } = props;
    let (face, NodePlacement { at, radius, detail, .. }) = (&node.face, node.site);
    let class = classes!(
        "node",
        face.owns.then(|| client_class(face.id)),
        (!face.up).then_some("is-down"),
        face.outside.then_some("is-outside"),
        picked.then_some("is-picked"),
        (detail == Detail::Dot).then_some("is-dot"),
    );
    let (id, value) = (face.id, data_value(node.vote.as_ref()));
    html! {
        <g key={id.to_string()} {class} transform={translate(at)}>
            <NodeBody {node} {lang} />
            // The click target contains no text. Its accessible name covers everything visible.
            <circle
                class="node-hit" r={px(radius.max(12.0))} role="button" tabindex={if props.tabbable { "0" } else { "-1" }}
                data-pick={id.to_string()} data-value={value} aria-label={props.spoken} aria-pressed={picked.to_string()}
            />
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct NodeBodyProps {
    node: PlacedNode,
    lang: Lang,
}

/// The visible part of a node.
#[component]
fn NodeBody(props: &NodeBodyProps) -> Html {
    let NodeBodyProps { node, lang } = props;
    let PlacedNode { face, site, .. } = node;
    let NodePlacement { radius, detail, .. } = site;
    let (timer_ring, crown) = if *detail == Detail::Full { (6.0, 12.0) } else { (3.5, 7.5) };
    html! {
        <>
            { circle(classes!("node-halo"), radius + timer_ring + 1.0) }
            { circle(classes!("node-body", face.id.is_client().then_some("is-client"), value_class(node.vote.as_ref())), *radius) }
            if face.leads.is_some() {
                { circle(classes!("node-crown"), radius + crown) }
            }
            if let Some(wait) = face.timers.first() {
                { circle(classes!("timer-track"), radius + timer_ring) }
                { arc(*wait, radius + timer_ring) }
            }
            // The second timer lies between the first timer and the leader's ring.
            if let Some(wait) = face.timers.get(1) {
                { arc(*wait, radius + (timer_ring + crown) / 2.0 - 0.4) }
            }
            if node.shows_disk && *detail != Detail::Dot && !face.id.is_client() {
                { plate(*radius, *detail) }
            }
            { render_text(&node.name(), Some("node-name")) }
            { for node.disk_lines(*lang).iter().map(|line| render_text(line, None)) }
            if let Some((role, (text, area))) = face.role.as_ref().zip(node.caption.as_ref()) {
                { caption(role.class, text, area) }
            }
        </>
    }
}

/// Renders a timer as a ring around the node. [`motion`](super::motion) shortens the arc as time runs out.
#[inline(never)]
fn arc(wait: TimerPurpose, radius: f64) -> Html {
    let kind = match wait {
        TimerPurpose::BackOff => Some("is-backoff"),
        TimerPurpose::Lease | TimerPurpose::Grant => Some("is-lease"),
        _ => None,
    };
    html! { <circle class={classes!("timer-arc", kind)} r={px(radius)} pathLength="100" transform="rotate(-90)" /> }
}

#[inline(never)]
fn circle(class: Classes, radius: f64) -> Html {
    html! { <circle {class} r={px(radius)} /> }
}

/// Renders the background of the disk's contents.
fn plate(radius: f64, detail: Detail) -> Html {
    html! {
        if detail == Detail::Full {
            <path class="plate" d={disk_background(radius - 2.2, -0.28)} />
            <path class="disk" transform={format!("translate(0 {})", px(radius * 0.73))} d={DISK} aria-hidden="true" />
        } else {
            <path class="plate" d={disk_background(radius - 1.5, -0.2)} />
        }
    }
}

#[inline(never)]
fn caption(class: &'static str, text: &StageText, area: &Area) -> Html {
    let value = text.value.as_ref();
    html! {
        <g class={classes!("role", class, value_class(value))} data-value={data_value(value)}>
            <path d={Area { middle: text.at, ..*area }.rounded_path(area.half_height)} />
            { render_text(text, None) }
        </g>
    }
}
