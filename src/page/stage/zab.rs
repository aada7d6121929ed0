//! Renders Zab's election votes and connections, and describes its servers for screen readers.

use super::log::aloud;
use crate::drawing::palette::owner_class;
use crate::drawing::stage::geometry::{Ring, Segment};
use crate::engine::node::NodeId;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::page::model::Shared;
use crate::protocols::zab::stage as zab;
use crate::protocols::zab::stage::{arrow, server_role};
use crate::protocols::zab::words::{ZabWords, zxid_text};
use crate::session::{EpochsView, RoleView, ServerView, View};
use yew::prelude::*;

/// Describes a server for screen readers. `need` is the quorum size.
pub fn spoken(server: &ServerView, epochs: &EpochsView, lang: Lang, need: u8) -> Vec<String> {
    let words = ZabWords::of(lang);
    let mut parts = Vec::new();
    match &server.role {
        Some(RoleView::Looking(looking)) => {
            let (leader, have) = (looking.vote.leader, looking.agreeing.len());
            parts.push(fill(
                words.spoken_looking,
                &[("round", &looking.round), ("leader", &leader), ("have", &have), ("need", &need)],
            ));
        }
        Some(role) => parts.extend(server_role(role, lang, need).as_ref().map(aloud)),
        None => {}
    }
    let last = zxid_text(lang, epochs.last);
    parts.push(fill(
        words.spoken_epochs,
        &[("accepted", &epochs.accepted), ("current", &epochs.current), ("last", &last)],
    ));
    if server.end > 0 {
        parts.push(fill(words.spoken_log, &[("commit", &server.commit), ("end", &server.end)]));
    }
    parts
}

/// Renders an arrow from each electing server to its candidate.
#[inline(never)]
pub fn votes(ring: &Ring, view: &View) -> Html {
    let vote = |node: &crate::session::NodeView| match node.server.as_ref()?.role.as_ref()? {
        RoleView::Looking(looking) if looking.vote.leader != node.id && !looking.observes => {
            Some((node.id, looking.vote.leader))
        }
        _ => None,
    };
    html! {
        <g class="votes" aria-hidden="true">
            for (from, to) in view.nodes.iter().filter_map(vote) {
                <path key={from.number()} class={classes!("vote-line", owner_class(to))} d={arrow(ring, Segment { start: ring.at(from), end: ring.at(to) })} />
            }
        </g>
    }
}

#[derive(Properties, PartialEq)]
struct ConnectionsProps {
    ring: Shared<Ring>,
    open: Vec<(NodeId, NodeId)>,
}

/// Draws the open connections. Routing them around nodes is slow and they rarely change, so this is a separate
/// component.
#[component]
fn Connections(props: &ConnectionsProps) -> Html {
    html! { <path class="connection" aria-hidden="true" d={zab::connections(&props.ring, &props.open)} /> }
}

#[inline(never)]
pub fn connections(ring: &Shared<Ring>, view: &View) -> Html {
    html! { <Connections ring={ring.clone()} open={view.connections.clone()} /> }
}
