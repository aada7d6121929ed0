//! Builds the table of a node's state, with the changes since the previous event.

use crate::engine::node::{NodeId, TimerPurpose, Vote};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::{node_list, vote_text};
use crate::i18n::why::{StateWords, WhyWords};
use crate::protocols::log::words::{LogWords, timer_words};
use crate::protocols::multipaxos::explain as log;
use crate::protocols::synod::{DecisionSource, Phase};
use crate::session::{MemoryView, NodeView};

#[derive(Clone, PartialEq, Debug)]
pub struct StateRow {
    /// The row's label.
    pub head: &'static str,
    /// The previous value, if it differs.
    pub before: Option<String>,
    /// The current value.
    pub now: String,
}

/// The rows for a node's disk and memory.
#[derive(Clone, PartialEq, Debug)]
pub struct StateTable {
    pub disk: Vec<StateRow>,
    /// `None` while the node is down.
    pub memory: Option<Vec<StateRow>>,
    /// Whether any row has changed.
    pub changed: bool,
}

impl StateTable {
    /// Builds the table for `node`. `before` is the same node one event earlier.
    pub fn of(node: &NodeView, before: Option<&NodeView>, lang: Lang) -> StateTable {
        let disk = compared(disk(node, lang), before.map(|node| disk_texts(node, lang)));
        let memory = memory(node, lang).map(|rows| {
            let earlier = before.and_then(|before| memory(before, lang)).map(texts);
            let rows = compared(rows, earlier);
            // Hide rows that are empty and unchanged.
            rows.into_iter().filter(|row| !row.now.is_empty() || row.before.is_some()).collect::<Vec<_>>()
        });
        let changed = disk.iter().chain(memory.iter().flatten()).any(|row| row.before.is_some());
        StateTable { disk, memory, changed }
    }
}

pub(crate) type Rows = Vec<(&'static str, String)>;

fn texts(rows: Rows) -> Vec<String> {
    rows.into_iter().map(|(_, text)| text).collect()
}

fn disk_texts(node: &NodeView, lang: Lang) -> Vec<String> {
    texts(disk(node, lang))
}

fn compared(rows: Rows, before: Option<Vec<String>>) -> Vec<StateRow> {
    let mut before = before.map(Vec::into_iter);
    rows.into_iter()
        .map(|(head, now)| {
            let earlier = before.as_mut().and_then(Iterator::next);
            StateRow { head, before: earlier.filter(|text| *text != now), now }
        })
        .collect()
}

fn disk(node: &NodeView, lang: Lang) -> Rows {
    let (words, nothing) = (StateWords::of(lang), WhyWords::of(lang).nothing);
    if let Some(client) = &node.client {
        return vec![(LogWords::of(lang).row_asked, client.asked.to_string())];
    }
    let promised = node.disk_promised.map_or(nothing.to_owned(), |ballot| ballot.to_string());
    if let Some(server) = &node.server {
        return log::disk_rows(server, (words.row_promised, promised), lang);
    }
    let vote = node.disk_vote.as_ref().map_or(nothing.to_owned(), |vote| vote_text(lang, vote));
    vec![(words.row_promised, promised), (words.row_vote, vote)]
}

/// Returns the rows for a node's memory, or `None` while the node is down.
fn memory(node: &NodeView, lang: Lang) -> Option<Rows> {
    if !node.up {
        return None;
    }
    let timers = || timers(node, lang);
    let of_server = node.server.as_ref().map(|server| log::server_rows(server, timers(), lang));
    let of_client = || node.client.as_ref().map(|client| log::client_rows(client, timers(), lang));
    let of_synod = || node.memory.as_ref().map(|memory| memory_rows(memory, node, lang));
    of_server.or_else(of_client).or_else(of_synod)
}

fn memory_rows(memory: &MemoryView, node: &NodeView, lang: Lang) -> Rows {
    let words = StateWords::of(lang);
    let quoted = |value: &crate::engine::node::Value| fill(WhyWords::of(lang).quoted, &[("value", value)]);
    let list = |nodes: Vec<NodeId>| node_list(lang, &nodes);
    let (mut leads, mut promises, mut proposes, mut gave_up) = Default::default();
    match &memory.phase {
        Phase::Idle => {}
        Phase::Preparing { ballot, promises: who, .. } => {
            leads = ballot.to_string();
            promises = list(who.keys().copied().collect());
        }
        Phase::Proposing { vote, promises: who } => {
            leads = vote.ballot.to_string();
            promises = list(who.keys().copied().collect());
            proposes = quoted(&vote.value);
        }
        Phase::BackingOff { ballot, higher } => {
            gave_up = fill(words.for_higher, &[("ballot", ballot), ("higher", higher)]);
        }
    }
    vec![
        (words.row_wants, memory.wants.as_ref().map(quoted).unwrap_or_default()),
        (words.row_leads, leads),
        (words.row_promises, promises),
        (words.row_proposes, proposes),
        (words.row_gave_up, gave_up),
        (words.row_attempts, if memory.attempts > 1 { memory.attempts.to_string() } else { String::new() }),
        (words.row_votes, votes_heard(&memory.votes_heard, lang)),
        (words.row_learned, memory.learned.as_ref().map(|learned| learned_text(learned, lang)).unwrap_or_default()),
        (words.row_timer, timers(node, lang)),
    ]
}

fn votes_heard(votes: &[(Vote, Vec<NodeId>)], lang: Lang) -> String {
    let words = StateWords::of(lang);
    let one = |(vote, who): &(Vote, Vec<NodeId>)| {
        fill(words.heard_from, &[("vote", &vote_text(lang, vote)), ("voters", &node_list(lang, who))])
    };
    votes.iter().map(one).collect::<Vec<_>>().join(words.semicolon)
}

fn learned_text((vote, told): &(Vote, DecisionSource), lang: Lang) -> String {
    let words = StateWords::of(lang);
    let value = &vote.value;
    match told {
        DecisionSource::ByVotes => fill(words.learned_by_votes, &[("value", value)]),
        DecisionSource::By(node) => fill(words.learned_from, &[("value", value), ("node", node)]),
    }
}

fn timers(node: &NodeView, lang: Lang) -> String {
    let words = StateWords::of(lang);
    let one = |timer: &crate::session::TimerView| {
        let text = match timer.waits {
            _ if node.server.is_some() || node.client.is_some() => timer_words(lang, node, timer).0,
            TimerPurpose::BackOff => words.timer_backoff,
            _ => words.timer_timeout,
        };
        fill(text, &[("tick", &timer.due_tick), ("client", &timer.about(node))])
    };
    node.timers.iter().map(one).collect::<Vec<_>>().join(WhyWords::of(lang).comma)
}

#[cfg(test)]
mod tests {
    use super::timers;
    use crate::i18n::Lang;
    use crate::scenario::{gallery, parse};
    use crate::session::Session;

    #[test]
    fn timer_texts_have_no_unfilled_placeholders() {
        for entry in gallery() {
            let mut session = Session::new(parse(entry.text).expect("a scenario"));
            for tick in [100, 300, 500, 900, 1_300] {
                session.play_to(tick);
                for (node, lang) in session.view().nodes.iter().flat_map(|node| Lang::ALL.map(|lang| (node, lang))) {
                    let text = timers(node, lang);
                    assert!(!text.contains('{'), "{}: {text}", entry.name);
                }
            }
        }
    }
}
