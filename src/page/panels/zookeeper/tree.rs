//! Shows the trees of all servers in one table, with a row per path and a column per server. Differences are
//! highlighted.

use super::znode::{details, watchers};
use crate::page::state::model::Shared;
use paxos_engine::node::NodeId;
use paxos_presentation::drawing::palette::client_class;
use paxos_presentation::i18n::Lang;
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::naming::{node_list, shortened};
use paxos_presentation::i18n::words::zookeeper::TreePanelWords;
use paxos_presentation::i18n::words::zookeeper::subject::SubjectWords;
use paxos_protocols::zookeeper::SessionId;
use paxos_protocols::zookeeper::console::sequence_number;
use paxos_protocols::zookeeper::tree::{Owner, Text, Znode, name_of};
use paxos_session::{TreeView, View};
use std::ops::Range;
use web_sys::Element;
use yew::prelude::*;

/// The row height in pixels. Must match the style sheet.
const ROW_HEIGHT: f64 = 24.0;
/// The number of extra rows rendered above and below the viewport.
const OVERSCAN_ROWS: usize = 12;
const MAX_COLUMNS: usize = 7;
/// The parent of ZooKeeper's internal znodes. The table hides this subtree.
const INTERNAL_ROOT: &str = "zookeeper";

#[derive(Properties, PartialEq)]
pub struct TreesProps {
    pub view: Shared<View>,
    pub lang: Lang,
    pub read_only: bool,
}

struct ServerColumn<'a> {
    id: NodeId,
    up: bool,
    held: &'a TreeView,
}

#[component]
pub fn Trees(props: &TreesProps) -> Html {
    let TreesProps { view, lang, read_only } = props;
    let words = TreePanelWords::of(*lang);
    let scrolled = use_state_eq(|| (0.0, 240.0));
    let picked = use_state_eq(|| None::<(Text, NodeId)>);
    let columns = columns(view);
    let digests: Vec<(u64, u64)> =
        columns.iter().map(|column| (column.held.tree.last(), column.held.tree.digest())).collect();
    let paths = use_memo(digests, |_| paths(&columns.iter().map(|column| column.held).collect::<Vec<_>>()));
    let onscroll = {
        let scrolled = scrolled.setter();
        Callback::from(move |event: Event| {
            if let Some(element) = event.target_dyn_into::<Element>() {
                // Round to whole rows to avoid needless renders.
                let top = f64::from(element.scroll_top()) / ROW_HEIGHT;
                scrolled.set((top.floor() * ROW_HEIGHT, f64::from(element.client_height())));
            }
        })
    };
    let rows = rows_to_render(*scrolled, paths.len());
    let onpick = {
        let picked = picked.clone();
        Callback::from(move |which: (Text, NodeId)| {
            picked.set(Some(which).filter(|which| picked.as_ref() != Some(which)));
        })
    };
    // One listener serves all row names. Keyboard users have the buttons in the cells.
    let onname = {
        let (view, onpick) = (view.clone(), onpick.clone());
        Callback::from(move |event: MouseEvent| {
            let name = event.target_dyn_into::<Element>().and_then(|element| element.closest("tbody th").ok()?);
            let path = name.and_then(|name| name.get_attribute("title"));
            if let Some(which) = path.and_then(|path| newest_replica(&view, if path == "/" { "" } else { &path })) {
                onpick.emit(which);
            }
        })
    };
    html! {
        <>
            <div class="trees" tabindex="0" role="region" aria-label={words.trees_about} {onscroll}>
                <table onclick={onname}>
                    <thead>
                        <tr>
                            <th scope="col" class="znode-path">{ words.path }</th>
                            for column in &columns {
                                <th key={column.id.to_string()} scope="col">
                                    { column.id.to_string() }
                                    if !column.up { {" "}<span class="bad">{ words.down }</span> }
                                </th>
                            }
                        </tr>
                    </thead>
                    <tbody>
                        { spacer("before", rows.start) }
                        for path in &paths[rows.clone()] {
                            { row(path, &columns, picked.as_ref(), &onpick, *lang) }
                        }
                        { spacer("behind", paths.len() - rows.end) }
                    </tbody>
                </table>
                if paths.len() == 1 && !*read_only {
                    <p class="trees-empty">{ words.trees_empty }</p>
                }
            </div>
            if let Some((path, server)) = &*picked {
                { details(path, *server, view, *lang) }
            }
        </>
    }
}

/// Finds the most up-to-date server that has this znode, and returns the path and that server.
fn newest_replica(view: &View, path: &str) -> Option<(Text, NodeId)> {
    let mut having = columns(view);
    having.retain(|column| column.held.tree.node(path).is_some());
    having.iter().max_by_key(|column| column.held.tree.last()).map(|column| (path.into(), column.id))
}

fn columns(view: &View) -> Vec<ServerColumn<'_>> {
    let mut columns = Vec::new();
    for node in &view.nodes {
        if let Some(held) = node.server.as_ref().and_then(|server| server.tree.as_ref()) {
            columns.push(ServerColumn { id: node.id, up: node.up, held });
        }
    }
    columns.truncate(MAX_COLUMNS);
    columns
}

/// Returns the sorted union of all paths, starting with the root.
fn paths(trees: &[&TreeView]) -> Vec<Text> {
    let mut all: Vec<Text> = Vec::new();
    let mut seen = Vec::new();
    for held in trees {
        // Visit each distinct tree only once, because most servers have identical trees.
        if !seen.contains(&held.tree.digest()) {
            seen.push(held.tree.digest());
            all.extend(
                held.tree
                    .iter()
                    .map(|(path, _)| path.clone())
                    .filter(|path| path.split('/').nth(1) != Some(INTERNAL_ROOT)),
            );
        }
    }
    // Compare by path segment, so that children directly follow their parent.
    all.sort_by(|one, other| one.split('/').map(sibling_order).cmp(other.split('/').map(sibling_order)));
    all.dedup();
    all
}

/// Puts sequential znodes in the order of their numbers, which is their order in a queue.
fn sibling_order(name: &str) -> (Option<&str>, &str) {
    let number = sequence_number(name);
    ((number.len() == 10 && number.bytes().all(|digit| digit.is_ascii_digit())).then_some(number), name)
}

/// Names the clients that have a watch on the znode, at any server.
fn watchers_text(path: &str, columns: &[ServerColumn<'_>], lang: Lang) -> Option<String> {
    let words = SubjectWords::of(lang);
    let clients = watchers(path, columns.iter().map(|column| column.held));
    match clients.len() {
        0 => None,
        1 | 2 => Some(fill(words.watched_by, &[("clients", &node_list(lang, &clients))])),
        count => Some(fill(words.watched_by_many, &[("count", &count)])),
    }
}

/// Returns the rows to render for a scroll offset and viewport height.
fn rows_to_render((top, height): (f64, f64), count: usize) -> Range<usize> {
    let first = ((top / ROW_HEIGHT) as usize).saturating_sub(OVERSCAN_ROWS).min(count);
    let last = ((top + height) / ROW_HEIGHT) as usize + OVERSCAN_ROWS;
    first..last.clamp(first, count)
}

/// Fills the space of rows that are not rendered.
fn spacer(key: &'static str, rows: usize) -> Html {
    let height = (rows as f64 * ROW_HEIGHT).to_string();
    html! {
        if rows > 0 {
            <tr {key} class="trees-spacer" aria-hidden="true"><td><svg width="1" {height}></svg></td></tr>
        }
    }
}

fn row(
    path: &Text,
    columns: &[ServerColumn<'_>],
    picked: Option<&(Text, NodeId)>,
    onpick: &Callback<(Text, NodeId)>,
    lang: Lang,
) -> Html {
    let nodes: Vec<Option<&Znode>> = columns.iter().map(|column| column.held.tree.node(path)).collect();
    // The most up-to-date server is the reference for highlighting.
    let furthest = columns.iter().enumerate().max_by_key(|(_, column)| column.held.tree.last()).map(|(index, _)| index);
    let newest = furthest.and_then(|index| nodes[index]);
    let owner = nodes.iter().flatten().next().and_then(|node| owner_of(node));
    let depth = path.matches('/').count();
    let name = if path.is_empty() { "/" } else { name_of(path) };
    html! {
        <tr key={path.to_string()}>
            <th scope="row" class={classes!("znode-path", format!("depth-{}", depth.min(8)))} title={if path.is_empty() { "/".to_owned() } else { path.to_string() }}>
                { name }
                if let Some(client) = owner {
                    <span class={classes!("znode-owner", client_class(client))}>{ client.to_string() }</span>
                }
                if let Some(text) = watchers_text(path, columns, lang) {
                    <span class="znode-watch">{ text }</span>
                }
            </th>
            for (column, node) in columns.iter().zip(&nodes) {
                { cell(path, column, *node, newest, picked, onpick, lang) }
            }
        </tr>
    }
}

/// Returns the client whose session owns an ephemeral znode.
pub(super) fn owner_of(node: &Znode) -> Option<NodeId> {
    match node.owner {
        Owner::Session(session) => SessionId(session).client(),
        _ => None,
    }
}

fn cell(
    path: &Text,
    column: &ServerColumn<'_>,
    node: Option<&Znode>,
    newest: Option<&Znode>,
    picked: Option<&(Text, NodeId)>,
    onpick: &Callback<(Text, NodeId)>,
    lang: Lang,
) -> Html {
    let (words, key) = (TreePanelWords::of(lang), column.id.to_string());
    // The tree lives in memory, so a server that is down has none.
    if !column.up {
        return html! { <td {key} aria-label={words.down}></td> };
    }
    // Ignore differences in children, which are highlighted in their own rows.
    let own = |node: &Znode| {
        let stat = node.stat();
        (stat.czxid, stat.mzxid, stat.version, stat.aversion)
    };
    let is_same = node.map(own) == newest.map(own);
    let which = (path.clone(), column.id);
    let class =
        classes!("znode", (!is_same).then_some("is-different"), (picked == Some(&which)).then_some("is-picked"),);
    let Some(node) = node else {
        return html! { <td {key} {class} aria-label={words.absent}>{ if is_same { "" } else { "–" } }</td> };
    };
    let data = node.data.as_deref().filter(|data| !data.is_empty());
    let onclick = onpick.reform(move |_: MouseEvent| which.clone());
    html! {
        <td {key} {class}>
            <button type="button" {onclick} title={words.details} class={data.is_none().then_some("has-no-data")} data-value={data.map(str::to_owned)}>
                { shortened(data.unwrap_or(words.no_data), 12) }
                if node.version > 0 {
                    <small>{ format!("v{}", node.version) }</small>
                }
            </button>
        </td>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sequential_znodes_are_listed_in_the_order_of_their_queue() {
        let mut names = ["c1.2-0000000001", "ready", "c3.2-0000000000", "a"];
        names.sort_by_key(|name| sibling_order(name));
        assert_eq!(names, ["a", "ready", "c3.2-0000000000", "c1.2-0000000001"]);
    }

    #[test]
    fn only_rows_near_the_viewport_are_rendered() {
        assert_eq!(rows_to_render((0.0, 240.0), 5), 0..5);
        assert_eq!(rows_to_render((0.0, 240.0), 10_000), 0..22);
        assert_eq!(rows_to_render((24_000.0, 240.0), 10_000), 988..1_022);
        assert_eq!(rows_to_render((240_000.0, 240.0), 10_000), 9_988..10_000);
        // The table has shrunk since the last scroll.
        assert_eq!(rows_to_render((24_000.0, 240.0), 100), 100..100);
    }
}
