//! Renders open connections and election votes.

use crate::drawing::stage::geometry::{Ring, Segment};
use crate::drawing::stage::links::{self, ExtraLines, arrow};
use crate::drawing::stage::protocol::supported_candidate;
use crate::page::state::model::Shared;
use crate::session::{NodeView, View};
use yew::prelude::*;

/// Renders an arrow from each electing server to its candidate.
#[inline(never)]
pub fn votes(ring: &Ring, view: &View) -> Html {
    let vote = |node: &NodeView| Some((node.id, supported_candidate(view.protocol, node)?));
    html! {
        <g class="votes" aria-hidden="true">
            for (from, to) in view.nodes.iter().filter_map(vote) {
                <path key={from.number()} class="vote-line" d={arrow(ring, Segment { start: ring.at(from), end: ring.at(to) })} />
            }
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct ConnectionsProps {
    ring: Shared<Ring>,
    lines: ExtraLines,
}

/// Draws the open connections and the links of clients. Routing them around nodes is slow and they rarely change, so
/// this is a separate component.
#[component]
fn Connections(ConnectionsProps { ring, lines }: &ConnectionsProps) -> Html {
    html! {
        <g aria-hidden="true">
            for (class, pairs) in [("connection", &lines.open), ("link-cut", &lines.cut), ("link-used", &lines.used)] {
                <path {class} d={links::connections(ring, pairs)} />
            }
        </g>
    }
}

#[inline(never)]
pub(super) fn extra_lines(ring: &Shared<Ring>, lines: ExtraLines) -> Html {
    html! { <Connections ring={ring.clone()} {lines} /> }
}

/// Renders a view's open connections.
pub fn connections(ring: &Shared<Ring>, view: &View) -> Html {
    extra_lines(ring, ExtraLines::new(view, &[]))
}
