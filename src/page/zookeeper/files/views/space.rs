//! What takes the space: an icicle chart that the user walks into, and the same numbers as a list.

use super::parts::{self, percent};
use crate::page::zookeeper::files::bridge::use_answer;
use crate::page::zookeeper::files::messages::{SpaceBlock, SpaceView, Topic};
use crate::page::zookeeper::files::state::{Detail, ViewerAction, use_viewer};
use paxos_playground_data::NodeId;
use yew::prelude::*;

/// The shares of the chart's height that fit one and two lines of text.
const ONE_LINE: f64 = 0.052;
const TWO_LINES: f64 = 0.105;
const COLOURS: usize = 6;

#[component]
pub fn SpaceTab() -> Html {
    let (viewer, root, by_nodes) = (use_viewer(), use_state(|| NodeId::ROOT), use_state(|| false));
    let view = use_answer::<SpaceView>(Topic::Space { step: viewer.state.step, root: *root, by_nodes: *by_nodes });
    let (Some(view), words) = (view, viewer.words()) else { return parts::pending() };
    let walk_to = |node: NodeId| {
        let setter = root.setter();
        Callback::from(move |_: MouseEvent| setter.set(node))
    };
    let enter = |block: &SpaceBlock| {
        block.node.map(|node| {
            if block.has_children { walk_to(node) } else { viewer.on(ViewerAction::Show(Detail::Node(node))) }
        })
    };
    let columns = view.blocks.iter().map(|block| block.column + 1).max().unwrap_or(1);
    html! {
        <section aria-label={words.space}>
            <div class="files-row files-tools">
                <p class="files-crumbs files-fill">
                    for (node, name) in &view.lineage {
                        <button type="button" class="files-link files-path" onclick={walk_to(*node)}>{name.clone()}</button>
                    }
                    <span class="dim">{view.total.clone()}</span>
                </p>
                {parts::choice(&by_nodes, *by_nodes, false, words.by_bytes)}
                {parts::choice(&by_nodes, *by_nodes, true, words.by_nodes)}
            </div>
            if view.blocks.is_empty() {
                <p class="dim">{words.nothing_below}</p>
            } else {
                <p class="dim">{words.space_hint}</p>
                <svg class="files-icicle" aria-hidden="true">{for view.blocks.iter().map(|one| block(one, columns, enter(one)))}</svg>
                <ul class="files-weights">
                    for child in &view.children.items {
                        <li>
                            <button type="button" class="files-link files-path" onclick={enter(child)}>{child.name.clone()}</button>
                            <span>{child.weight.clone()}</span><span class="dim">{format!("{:.1}%", child.share * 100.0)}</span>
                        </li>
                    }
                </ul>
                {parts::more(&viewer, &view.children, None)}
            }
        </section>
    }
}

/// The inner `svg` clips the label to the block.
fn block(block: &SpaceBlock, columns: usize, onclick: Option<Callback<MouseEvent>>) -> Html {
    let (width, label) = (1.0 / columns as f64, format!("{} · {}", block.name, block.weight));
    let class =
        if block.node.is_some() { format!("is-family-{}", block.family % COLOURS) } else { "is-rest".to_owned() };
    html! {
        <svg {class} x={percent(block.column as f64 * width)} y={percent(block.start)} width={percent(width)}
            height={percent(block.share)} {onclick}>
            <rect width="100%" height="100%" />
            if block.share >= TWO_LINES {
                <text x="8" y="17">{block.name.clone()}</text>
                <text x="8" y="33">{block.weight.clone()}</text>
            } else if block.share >= ONE_LINE {
                <text x="8" y="50%" dominant-baseline="central">{label.clone()}</text>
            }
            <title>{label}</title>
        </svg>
    }
}
