//! Compares what clients are told under two protocols.

use super::{DifferenceKind, RunDifference, state_before};
use crate::session::{EntryView, RunHistory};
use paxos_engine::node::{NodeId, Value};
use std::collections::{BTreeMap, VecDeque};

/// Pairs each client's first replies in both runs, then its second replies, and so on.
#[derive(Clone, Default, Debug)]
pub(super) struct ReplyComparison {
    /// The number of replies that have been read from each run.
    read: [usize; 2],
    clients: BTreeMap<NodeId, ClientReplies>,
}

#[derive(Clone, Default, Debug)]
struct ClientReplies {
    unpaired: [VecDeque<TimedReply>; 2],
    /// Whether the client has sent different requests in the two runs, because it ignored one while it was waiting.
    has_drifted: bool,
    other_answer: Option<RunDifference>,
    delay: Option<RunDifference>,
}

#[derive(Clone, Debug)]
struct TimedReply {
    event: usize,
    tick: u64,
    answer: Option<Value>,
}

impl ReplyComparison {
    /// Reads the new replies. Two replies count as simultaneous if they are at most `tolerance` ticks apart.
    pub fn advance(&mut self, runs: [RunHistory<'_>; 2], tolerance: u64) {
        for (side, run) in runs.into_iter().enumerate() {
            for (event, client, answer) in run.event_index.responses.answers().iter().skip(self.read[side]) {
                self.read[side] += 1;
                let replies = self.clients.entry(*client).or_default();
                if replies.has_drifted || replies.other_answer.is_some() {
                    continue;
                }
                let reply = TimedReply { event: *event, tick: run.moments()[*event].tick, answer: answer.clone() };
                match replies.unpaired[1 - side].pop_front() {
                    Some(other) if side == 0 => replies.compare(*client, [reply, other], runs, tolerance),
                    Some(other) => replies.compare(*client, [other, reply], runs, tolerance),
                    None => replies.unpaired[side].push_back(reply),
                }
            }
        }
    }

    pub fn first_other_answer(&self) -> Option<&RunDifference> {
        self.clients.values().flat_map(|replies| &replies.other_answer).min_by_key(|difference| difference.tick)
    }

    pub fn first_delay(&self) -> Option<&RunDifference> {
        self.clients.values().flat_map(|replies| &replies.delay).min_by_key(|difference| difference.tick)
    }
}

impl ClientReplies {
    fn compare(&mut self, client: NodeId, [here, beside]: [TimedReply; 2], runs: [RunHistory<'_>; 2], tolerance: u64) {
        let is_same = here.answer == beside.answer;
        if is_same && (self.delay.is_some() || here.tick.abs_diff(beside.tick) <= tolerance) {
            return;
        }
        let (one, other) = (request(runs[0], client, &here), request(runs[1], client, &beside));
        let Some(entry) = one.filter(|one| Some(one) == other.as_ref()) else {
            self.has_drifted = true;
            return;
        };
        let at_later_reply = |what| Some(RunDifference { tick: here.tick.max(beside.tick), what });
        if is_same {
            self.delay = at_later_reply(DifferenceKind::Delay { client, entry, here: here.tick, beside: beside.tick });
        } else {
            self.other_answer =
                at_later_reply(DifferenceKind::Reply { client, entry, here: here.answer, beside: beside.answer });
        }
    }
}

/// Returns the request that a reply answers.
fn request(run: RunHistory<'_>, client: NodeId, reply: &TimedReply) -> Option<EntryView> {
    let nodes = state_before(run, reply.event)?.view(usize::MAX).nodes;
    let (sequence, operation) = nodes.into_iter().find(|node| node.id == client)?.client?.waits_for?;
    Some(EntryView::Command { client, sequence, operation })
}
