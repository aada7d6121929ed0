//! The clients' operations on one key, and the values that a read may therefore return.
//!
//! Linearizability (M. Herlihy and J. Wing, 1990) lets each operation take effect at one moment between its request and
//! its reply. A write without a reply may take effect at any later moment, or never. A read is fresh if it can follow,
//! in such an order, all operations that were answered before it was sent. A later reply can still show that a read was
//! stale, by ruling out the last order that explained it.
//!
//! Time is counted in replies: an operation follows exactly those that had been answered when it was sent.

use crate::engine::node::{Map, NodeId, Value};
use std::collections::{BTreeSet, VecDeque};
use std::hash::{Hash, Hasher};

/// The number of recent replies that the search for orders covers.
const MAX_REPLIES: usize = u64::BITS as usize;

/// The number of partial orders at which that search gives up. Only many concurrent writes of equal values need more.
const MAX_PREFIXES: usize = 10_000;

/// The value of the key, or `None` while it has none.
type Content = Option<Value>;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Write {
    sent: u64,
    value: Content,
}

/// Names a reply in the explanation of a violation. All names count as equal, so that a search does not tell apart
/// states that differ only in them. The explanation comes from a replay, which has the right names.
#[derive(Clone, Debug)]
pub(super) struct ReplyName {
    pub command: Value,
    pub server: NodeId,
}

impl PartialEq for ReplyName {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for ReplyName {}

impl Hash for ReplyName {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// An operation whose client has the reply.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Answered {
    sent: u64,
    /// The value that the operation found.
    found: Content,
    /// `None` for a read.
    wrote: Option<Content>,
    name: ReplyName,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Pending {
    Write(Write),
    Read { sent: u64, fresh_values: BTreeSet<Content> },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct KeyHistory {
    /// The number of replies so far.
    now: u64,
    /// The last [`MAX_REPLIES`] answered operations, in the order of their replies.
    answered: VecDeque<Answered>,
    /// The confirmed writes that no other confirmed write follows, each with the time after its reply.
    last_writes: Vec<(u64, Content)>,
    pending: Map<NodeId, Pending>,
    /// The writes whose clients crashed before the reply and have moved on.
    abandoned: Vec<Write>,
}

impl Default for KeyHistory {
    fn default() -> Self {
        let last_writes = vec![(0, None)];
        Self { now: 0, answered: VecDeque::new(), last_writes, pending: Map::new_vec(), abandoned: Vec::new() }
    }
}

impl KeyHistory {
    pub fn send_read(&mut self, client: NodeId) {
        self.start(client, Pending::Read { sent: self.now, fresh_values: self.possible_values() });
    }

    pub fn send_write(&mut self, client: NodeId, value: Content) {
        for (_, pending) in self.pending.iter_mut() {
            if let Pending::Read { fresh_values, .. } = pending {
                fresh_values.insert(value.clone());
            }
        }
        self.start(client, Pending::Write(Write { sent: self.now, value }));
    }

    fn start(&mut self, client: NodeId, operation: Pending) {
        if let Some(Pending::Write(write)) = self.pending.insert(client, operation) {
            self.abandoned.push(write);
        }
    }

    /// Whether the client's latest operation is a read that must not return this value.
    pub fn is_stale(&self, client: NodeId, found: &Content) -> bool {
        matches!(self.pending.get(&client), Some(Pending::Read { fresh_values, .. }) if !fresh_values.contains(found))
    }

    /// Records the reply to a client's latest operation.
    pub fn receive(&mut self, client: NodeId, found: Content, name: ReplyName) {
        let (sent, wrote) = match self.pending.remove(&client) {
            Some(Pending::Read { sent, .. }) => (sent, None),
            Some(Pending::Write(Write { sent, value })) => {
                self.last_writes.retain(|(answered, _)| *answered > sent);
                self.last_writes.push((self.now + 1, value.clone()));
                (sent, Some(value))
            }
            None => return,
        };
        if self.answered.len() == MAX_REPLIES {
            self.answered.pop_front();
        }
        self.answered.push_back(Answered { sent, found, wrote, name });
        self.now += 1;
    }

    /// Returns the first read that leaves no order, given the replies to all writes. If those alone leave none, no read
    /// is at fault.
    pub fn contradicted_read(&self) -> Option<&ReplyName> {
        self.answered.iter().find(|operation| operation.wrote.is_none())?;
        let has_no_order = |reads_before: u64| {
            let mut search = OrderSearch::of(self);
            search.required.retain(|(at, operation)| operation.wrote.is_some() || *at < reads_before);
            search.final_values().is_some_and(|ends| ends.is_empty())
        };
        if !has_no_order(self.now) || has_no_order(0) {
            return None;
        }
        let mut reads = OrderSearch::of(self).required.into_iter().filter(|(_, operation)| operation.wrote.is_none());
        reads.find(|(at, _)| has_no_order(at + 1)).map(|(_, read)| &read.name)
    }

    fn unanswered_writes(&self) -> impl Iterator<Item = (u64, &Content)> {
        let pending = self.pending.iter().filter_map(|(_, pending)| match pending {
            Pending::Write(write) => Some(write),
            Pending::Read { .. } => None,
        });
        pending.chain(&self.abandoned).map(|write| (write.sent, &write.value))
    }

    /// Returns the values that the key can have now.
    ///
    /// Each is the value of a write that no confirmed write follows. The replies narrow these down, unless they already
    /// contradict each other, as after a lost write. That contradiction is not the fault of the next read.
    fn possible_values(&self) -> BTreeSet<Content> {
        let confirmed = self.last_writes.iter().map(|(_, value)| value);
        let values = confirmed.chain(self.unanswered_writes().map(|(_, value)| value));
        let ends = OrderSearch::of(self).final_values().filter(|ends| !ends.is_empty());
        values.filter(|value| ends.as_ref().is_none_or(|ends| ends.contains(value))).cloned().collect()
    }
}

/// A search of all orders in which each recent operation finds the value that its reply reported.
struct OrderSearch<'a> {
    /// The operations that every order has, each with the time of its reply, earliest first.
    required: Vec<(u64, &'a Answered)>,
    /// The writes that an order may have, each with the time of its request.
    optional: Vec<(u64, &'a Content)>,
    /// Whether the recent operations are all that there were.
    is_complete: bool,
}

/// The beginning of an order.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Prefix<'a> {
    /// The bit set of required operations that it has.
    placed: u64,
    /// The indices of the optional writes that it has.
    used: BTreeSet<usize>,
    /// The value after it. `None` stands for the unknown result of the operations that are no longer recent.
    value: Option<&'a Content>,
}

impl<'a> OrderSearch<'a> {
    fn of(history: &'a KeyHistory) -> Self {
        let start = history.now - history.answered.len() as u64;
        // An operation that was under way at the start may have taken effect before it.
        let (required, early): (Vec<_>, Vec<_>) =
            (start..).zip(&history.answered).partition(|(_, operation)| operation.sent >= start);
        let early = early.into_iter().filter_map(|(_, operation)| Some((operation.sent, operation.wrote.as_ref()?)));
        Self { required, optional: history.unanswered_writes().chain(early).collect(), is_complete: start == 0 }
    }

    /// Returns the values with which an order can end, or `None` if the search cannot tell.
    fn final_values(&self) -> Option<BTreeSet<&'a Content>> {
        let mut stack = vec![Prefix { placed: 0, used: BTreeSet::new(), value: self.is_complete.then_some(&None) }];
        let (mut seen, mut values) = (BTreeSet::new(), BTreeSet::new());
        while let Some(prefix) = stack.pop() {
            if prefix.placed.count_ones() as usize == self.required.len() {
                values.insert(prefix.value?);
                values.extend(self.unused(&prefix).map(|(_, (_, value))| value));
            }
            stack.extend(self.extensions(&prefix).into_iter().filter(|longer| seen.insert(longer.clone())));
            if seen.len() > MAX_PREFIXES {
                return None;
            }
        }
        Some(values)
    }

    fn unused(&self, prefix: &Prefix<'a>) -> impl Iterator<Item = (usize, (u64, &'a Content))> {
        self.optional.iter().copied().enumerate().filter(|(index, _)| !prefix.used.contains(index))
    }

    /// Returns the ways to append one required operation. An optional write matters only directly before an operation
    /// that finds its value, or at the very end.
    fn extensions(&self, prefix: &Prefix<'a>) -> Vec<Prefix<'a>> {
        let open = || self.required.iter().enumerate().filter(|(index, _)| prefix.placed & 1 << index == 0);
        let Some((_, &(deadline, _))) = open().next() else { return Vec::new() };
        let ready =
            || open().map(|(index, (_, operation))| (index, *operation)).filter(|(_, one)| one.sent <= deadline);
        let append = |(index, operation): (usize, &'a Answered)| {
            let mut used = prefix.used.clone();
            if prefix.value.is_some_and(|value| *value != operation.found) {
                let explains = |(sent, value): (u64, &Content)| sent <= deadline && *value == operation.found;
                used.insert(self.unused(prefix).find(|(_, write)| explains(*write))?.0);
            }
            let value = Some(operation.wrote.as_ref().unwrap_or(&operation.found));
            Some(Prefix { placed: prefix.placed | 1 << index, used, value })
        };
        // A read of the current value rules out no order, so there is no need to try anything else first.
        match ready().find(|(_, operation)| operation.wrote.is_none() && prefix.value == Some(&operation.found)) {
            Some(read) => append(read).into_iter().collect(),
            None => ready().filter_map(append).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(number: u8) -> NodeId {
        NodeId::client(number).expect("a client")
    }

    fn content(number: u32) -> Content {
        Some(Value::new_unchecked(&number.to_string()))
    }

    fn receive(history: &mut KeyHistory, client: NodeId, found: Content) {
        let command = Value::new_unchecked(&client.to_string());
        history.receive(client, found, ReplyName { command, server: NodeId::FIRST });
    }

    fn is_stale(history: &KeyHistory, found: Content) -> bool {
        let mut history = history.clone();
        history.send_read(client(20));
        history.is_stale(client(20), &found)
    }

    #[test]
    fn replies_order_concurrent_writes_in_a_long_history() {
        let mut history = KeyHistory::default();
        for round in 0..100 {
            let before = if round == 0 { None } else { content(2 * round - 1) };
            history.send_write(client(1), content(2 * round));
            history.send_write(client(2), content(2 * round + 1));
            receive(&mut history, client(2), content(2 * round));
            receive(&mut history, client(1), before);
            assert!(is_stale(&history, content(2 * round)) && is_stale(&history, None), "{round}");
            assert!(!is_stale(&history, content(2 * round + 1)), "{round}");
        }
    }

    #[test]
    fn a_later_reply_exposes_a_read_that_an_unanswered_write_excused() {
        let mut history = KeyHistory::default();
        history.send_write(client(1), content(1));
        receive(&mut history, client(1), None);
        history.send_read(client(4));
        receive(&mut history, client(4), content(1));
        history.send_write(client(2), None);
        assert!(!is_stale(&history, None));
        history.send_read(client(3));
        receive(&mut history, client(3), None);
        assert!(history.contradicted_read().is_none());
        history.send_write(client(1), content(2));
        receive(&mut history, client(1), content(1));
        assert_eq!(history.contradicted_read().map(|read| read.command.as_str()), Some("c3"));
    }

    #[test]
    fn no_read_is_at_fault_for_a_lost_write() {
        let mut history = KeyHistory::default();
        history.send_write(client(1), content(1));
        receive(&mut history, client(1), None);
        history.send_read(client(2));
        receive(&mut history, client(2), content(1));
        history.send_write(client(1), content(2));
        receive(&mut history, client(1), None);
        assert!(history.contradicted_read().is_none());
    }

    #[test]
    fn a_write_is_remembered_after_any_number_of_reads() {
        let mut history = KeyHistory::default();
        history.send_write(client(1), content(1));
        receive(&mut history, client(1), None);
        for _ in 0..2 * MAX_REPLIES {
            history.send_read(client(1));
            assert!(!history.is_stale(client(1), &content(1)));
            receive(&mut history, client(1), content(1));
        }
        assert!(is_stale(&history, None));
    }

    #[test]
    fn a_search_that_gives_up_still_finds_an_overwritten_value() {
        let mut history = KeyHistory::default();
        history.send_write(client(1), content(1));
        receive(&mut history, client(1), None);
        (1..20).for_each(|number| history.send_write(client(number), content(1)));
        (1..20).for_each(|number| receive(&mut history, client(number), content(1)));
        assert_eq!(OrderSearch::of(&history).final_values(), None);
        assert!(is_stale(&history, None) && !is_stale(&history, content(1)));
    }
}
