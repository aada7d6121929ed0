//! Maps stage elements to selections, and moves the focus between them.

use crate::page::state::model::Selection;
use paxos_engine::node::{InternedText, NodeId};
use paxos_engine::sim::Site;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, SvgElement};

/// Returns the closest selectable element at or above an event's target.
pub fn picked_element(target: Option<EventTarget>) -> Option<Element> {
    target?.dyn_into::<Element>().ok()?.closest("[data-pick], [data-selects]").ok().flatten()
}

/// Parses an element's `data-pick`: `n3` is a node, `m17` a message, `n1-n2` a network link, and `sn1-c1_east` a site.
/// A label, which cannot take the focus, has `data-selects` instead.
pub fn selection_of(element: &Element) -> Option<Selection> {
    parse(&element.get_attribute("data-pick").or_else(|| element.get_attribute("data-selects"))?)
}

fn parse(name: &str) -> Option<Selection> {
    if let Some((members, name)) = name.strip_prefix('s').and_then(|site| site.split_once('_')) {
        return Some(Selection::Site(Site::new(InternedText::new(name)?, members.split('-').filter_map(node))));
    }
    if let Some(number) = name.strip_prefix('m') {
        return number.parse().ok().map(Selection::Message);
    }
    match name.split_once('-') {
        Some((from, to)) => Some(Selection::Link(node(from)?, node(to)?)),
        None => node(name).map(Selection::Node),
    }
}

fn node(name: &str) -> Option<NodeId> {
    match name.strip_prefix('c') {
        Some(client) => NodeId::client(client.parse().ok()?),
        None => NodeId::new(name.strip_prefix('n')?.parse().ok()?),
    }
}

/// Returns the `data-pick` value of a selection.
pub fn name(selection: &Selection) -> Option<String> {
    match selection {
        Selection::Node(node) => Some(node.to_string()),
        Selection::Nodes(nodes) => nodes.last().map(NodeId::to_string),
        Selection::Message(id) => Some(format!("m{id}")),
        Selection::Link(from, to) => Some(format!("{from}-{to}")),
        Selection::Site(site) => {
            Some(format!("s{}_{}", site.members().map(|id| id.to_string()).collect::<Vec<_>>().join("-"), site.name()))
        }
    }
}

/// Adds a node to the selection, or removes it if it is already selected. A message or network link replaces the whole
/// selection.
pub fn toggle_selection(before: Option<&Selection>, new: Selection) -> Option<Selection> {
    let Selection::Node(node) = new else { return Some(new) };
    let mut nodes = match before {
        Some(Selection::Node(one)) => vec![*one],
        Some(Selection::Nodes(several)) => several.clone(),
        _ => Vec::new(),
    };
    match nodes.binary_search(&node) {
        Ok(at) => drop(nodes.remove(at)),
        Err(at) => nodes.insert(at, node),
    }
    match nodes.as_slice() {
        [] => None,
        [one] => Some(Selection::Node(*one)),
        _ => Some(Selection::Nodes(nodes)),
    }
}

/// Focuses the next or previous element of the same group, wrapping around.
pub fn focus_neighbour(element: &Element, forward: bool) {
    let group = element.closest("[role=group]").ok().flatten();
    let Some(all) = group.and_then(|group| group.query_selector_all("[data-pick]").ok()) else {
        return;
    };
    let count = all.length();
    let is_here = |at: &u32| all.item(*at).is_some_and(|other| other.is_same_node(Some(element)));
    let Some(here) = (0..count).find(is_here) else {
        return;
    };
    let next = if forward { (here + 1) % count } else { (here + count - 1) % count };
    if let Some(found) = all.item(next).and_then(|found| found.dyn_into::<Element>().ok()) {
        focus(&found);
    }
}

pub fn focus(element: &Element) {
    if let Some(element) = element.dyn_ref::<SvgElement>() {
        drop(element.focus());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn n(number: u8) -> NodeId {
        NodeId::new(number).expect("a node")
    }

    #[test]
    fn names_round_trip() {
        let site = Site::new(InternedText::new("us_east-1").expect("room"), [n(2), n(10)]);
        let all = [Selection::Node(n(3)), Selection::Message(17), Selection::Link(n(1), n(12)), Selection::Site(site)];
        for selection in all {
            assert_eq!(name(&selection).and_then(|name| parse(&name)), Some(selection));
        }
        assert_eq!(parse("x"), None);
    }

    #[test]
    fn nodes_are_added_and_taken_away() {
        let one = toggle_selection(None, Selection::Node(n(2)));
        assert_eq!(one, Some(Selection::Node(n(2))));
        let two = toggle_selection(one.as_ref(), Selection::Node(n(1)));
        assert_eq!(two, Some(Selection::Nodes(vec![n(1), n(2)])));
        assert_eq!(toggle_selection(two.as_ref(), Selection::Node(n(2))), Some(Selection::Node(n(1))));
        assert_eq!(toggle_selection(two.as_ref(), Selection::Message(4)), Some(Selection::Message(4)));
    }
}
