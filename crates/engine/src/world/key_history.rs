//! The clients' operations on one key, and the values that a read may therefore return.
//!
//! Linearizability (M. Herlihy and J. Wing, 1990) lets each operation take effect at one moment between its request and
//! its reply. A write without a reply may take effect at any later moment, or never. A read is fresh if it can follow,
//! in such an order, all operations that were answered before it was sent. A later reply can still show that a read was
//! stale, by ruling out the last order that explained it.
//!
//! Time is counted in replies: an operation follows exactly those that had been answered when it was sent.

use super::linearization::{Content, Linearization, Operation, OrderSearch};
use crate::node::{Anomaly, AnsweredRequest, Map, NodeId, PersistentVec, Value};
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::ops::Range;

/// Data that always counts as equal, so that the model checker does not tell apart states that differ only in it.
#[derive(Clone, Default, Debug)]
pub(super) struct Uncompared<T>(pub T);

impl<T> PartialEq for Uncompared<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Uncompared<T> {}

impl<T> Hash for Uncompared<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// A reply's command and server, which explain a violation. The explanation comes from a replay, so it has the right
/// names.
pub(super) type ReplyName = Uncompared<(Value, NodeId)>;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Write {
    sent: usize,
    value: Content,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Pending {
    Write(Write),
    Read {
        sent: usize,
        /// The values of [`KeyHistory::last_writes`] at the request.
        confirmed: BTreeSet<Content>,
        /// The verdict at the request.
        verdict: Uncompared<OrderVerdict>,
    },
}

/// Whether the answered operations have an order.
#[derive(Clone, Default, Debug)]
enum OrderVerdict {
    /// No client has read the key, so no order is needed yet.
    #[default]
    Unread,
    Ordered(Linearization),
    /// Has the index of the read that is at fault, if one is. No later reply can bring an order back.
    Contradicted(Option<usize>),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct KeyHistory {
    /// The answered operations, in the order of their replies.
    answered: PersistentVec<Operation>,
    names: PersistentVec<ReplyName>,
    verdict: Uncompared<OrderVerdict>,
    /// The confirmed writes that no other confirmed write follows, each with the time after its reply.
    last_writes: Vec<(usize, Content)>,
    pending: Map<NodeId, Pending>,
    /// The writes whose clients crashed before the reply and have moved on.
    abandoned: Vec<Write>,
}

impl Default for KeyHistory {
    fn default() -> Self {
        let (answered, names, verdict, abandoned) = Default::default();
        Self { answered, names, verdict, last_writes: vec![(0, None)], pending: Map::new_vec(), abandoned }
    }
}

impl KeyHistory {
    /// Starts a history that needs an order even if no client reads.
    pub fn ordered() -> Self {
        Self { verdict: Uncompared(OrderVerdict::Ordered(Linearization::default())), ..Self::default() }
    }

    fn now(&self) -> usize {
        self.answered.len()
    }

    pub fn has_answer(&self) -> bool {
        !self.answered.is_empty()
    }

    pub fn send_read(&mut self, client: NodeId) {
        if matches!(self.verdict.0, OrderVerdict::Unread) {
            let order = self.search().repair(Linearization::default());
            self.verdict.0 = order.map_or(OrderVerdict::Contradicted(None), OrderVerdict::Ordered);
        }
        let confirmed = self.last_writes.iter().map(|(_, value)| value.clone()).collect();
        self.start(client, Pending::Read { sent: self.now(), confirmed, verdict: self.verdict.clone() });
    }

    pub fn send_write(&mut self, client: NodeId, value: Content) {
        self.start(client, Pending::Write(Write { sent: self.now(), value }));
    }

    fn start(&mut self, client: NodeId, operation: Pending) {
        if let Some(Pending::Write(write)) = self.pending.insert(client, operation) {
            self.abandoned.push(write);
        }
    }

    /// Whether the client's latest operation is a read that must not return this value.
    pub fn is_stale(&self, client: NodeId, found: &Content) -> bool {
        let Some(Pending::Read { sent, confirmed, verdict }) = self.pending.get(&client) else { return false };
        // The replies that came after the request don't bind the read.
        let later = *sent..self.now();
        if !confirmed.contains(found) && self.open_writes(later.clone()).all(|(_, value)| value != found) {
            return true;
        }
        // Replies that already contradict each other, as after a lost write, are not the fault of this read.
        let OrderVerdict::Ordered(order) = &verdict.0 else { return false };
        !self.fits(Operation { sent: *sent, found: found.clone(), wrote: None }, later, order.clone())
    }

    /// Returns the writes that would have no reply without the `ignored` replies.
    fn open_writes(&self, ignored: Range<usize>) -> impl Iterator<Item = (usize, &Content)> {
        let start = ignored.start;
        let writes = ignored.filter_map(|at| self.answered.get(at).and_then(|it| Some((it.sent, it.wrote.as_ref()?))));
        self.unanswered_writes().chain(writes).map(move |(sent, value)| (sent.min(start), value))
    }

    /// Whether the operation fits the replies before the `ignored` ones. `order` is empty, or an order of those.
    fn fits(&self, operation: Operation, ignored: Range<usize>, order: Linearization) -> bool {
        let mut known = self.answered.clone();
        while known.len() > ignored.start {
            known.pop();
        }
        known.push(Operation { sent: operation.sent.min(ignored.start), ..operation });
        OrderSearch::new(&known, self.open_writes(ignored)).repair(order).is_some()
    }

    /// Returns the evidence if the latest reply has ruled out the last order.
    pub fn anomaly(&self, key: &Value) -> Option<Anomaly> {
        let OrderVerdict::Contradicted(_) = self.verdict.0 else { return None };
        let (last, end) = (self.answered.last()?, self.now() - 1);
        let counts: Vec<_> = (0..end).collect();
        let needed = counts.partition_point(|count| self.fits(last.clone(), *count..end, Linearization::default()));
        let request = |index: usize| {
            let (Operation { found, wrote, .. }, name) = (self.answered.get(index)?.clone(), &self.names.get(index)?.0);
            let (client, number) = name.0.command_number()?;
            Some(AnsweredRequest { client, number, server: name.1, wrote, found })
        };
        let witness = needed.checked_sub(1).and_then(request);
        Some(Anomaly { key: key.clone(), last: request(end)?, witness, is_witness_earlier: needed <= last.sent })
    }

    /// Records the reply to a client's latest operation.
    pub fn receive(&mut self, client: NodeId, found: Content, name: ReplyName) {
        let (sent, wrote) = match self.pending.remove(&client) {
            Some(Pending::Read { sent, .. }) => (sent, None),
            Some(Pending::Write(Write { sent, value })) => {
                self.last_writes.retain(|(answered, _)| *answered > sent);
                self.last_writes.push((self.now() + 1, value.clone()));
                (sent, Some(value))
            }
            None => return,
        };
        self.answered.push(Operation { sent, found, wrote });
        self.names.push(name);
        self.verdict.0 = match std::mem::take(&mut self.verdict.0) {
            OrderVerdict::Ordered(previous) => match self.search().repair(previous) {
                Some(order) => OrderVerdict::Ordered(order),
                None => OrderVerdict::Contradicted(self.read_at_fault()),
            },
            unchanged => unchanged,
        };
    }

    /// Returns the first read that leaves no order, given the replies to all writes. If those alone leave none, no read
    /// is at fault.
    pub fn contradicted_read(&self) -> Option<&ReplyName> {
        let OrderVerdict::Contradicted(read) = self.verdict.0 else { return None };
        self.names.get(read?)
    }

    /// Finds that read once the latest reply has ruled out the last order.
    fn read_at_fault(&self) -> Option<usize> {
        if self.answered.last()?.wrote.is_none() {
            return Some(self.now() - 1);
        }
        let mut search = self.search();
        let mut has_order_before = |read: &usize| {
            search.ignores_reads_from = *read;
            search.repair(Linearization::default()).is_some()
        };
        if !has_order_before(&0) {
            return None;
        }
        let reads: Vec<_> = (0..).zip(self.answered.iter()).filter(|(_, one)| one.wrote.is_none()).collect();
        reads[..reads.partition_point(|(read, _)| has_order_before(read))].last().map(|(read, _)| *read)
    }

    fn search(&self) -> OrderSearch<'_> {
        OrderSearch::new(&self.answered, self.unanswered_writes())
    }

    fn unanswered_writes(&self) -> impl Iterator<Item = (usize, &Content)> {
        let pending = self.pending.iter().filter_map(|(_, pending)| match pending {
            Pending::Write(write) => Some(write),
            Pending::Read { .. } => None,
        });
        pending.chain(&self.abandoned).map(|write| (write.sent, &write.value))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use foldhash::quality::FixedState;
    use std::hash::BuildHasher;

    fn client(number: u8) -> NodeId {
        NodeId::client(number).expect("a client")
    }

    fn content(number: u32) -> Content {
        Some(Value::new_unchecked(&number.to_string()))
    }

    fn receive(history: &mut KeyHistory, client: NodeId, found: Content) {
        let command = Value::new_unchecked(&client.to_string());
        history.receive(client, found, Uncompared((command, NodeId::FIRST)));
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
        assert_eq!(history.contradicted_read().map(|Uncompared((read, _))| read.as_str()), Some("c3"));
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
    fn a_reply_exposes_a_read_after_any_number_of_operations() {
        let mut history = KeyHistory::default();
        history.send_write(client(1), content(0));
        history.send_read(client(2));
        receive(&mut history, client(2), content(0));
        for number in 0..500 {
            history.send_write(client(3), content(number + 1));
            receive(&mut history, client(3), content(number));
        }
        history.send_write(client(4), content(0));
        history.send_read(client(5));
        receive(&mut history, client(5), content(0));
        for _ in 0..500 {
            history.send_read(client(3));
            receive(&mut history, client(3), content(0));
        }
        assert!(history.contradicted_read().is_none());
        history.send_write(client(3), content(1));
        receive(&mut history, client(3), content(500));
        assert_eq!(history.contradicted_read().map(|Uncompared((read, _))| read.as_str()), Some("c5"));
    }

    /// A request for the naive checker: its start, what it writes, and the time and content of its reply.
    type Span = (u64, Option<Content>, Option<(u64, Content)>);

    /// Tries every order. A request without a reply may be left out.
    fn has_order(spans: &[Span], held: &Content) -> bool {
        let may_be_first = |index: usize| {
            let mut rest = spans.to_vec();
            let (start, wrote, reply) = rest.remove(index);
            rest.iter().flat_map(|other| &other.2).all(|(end, _)| *end > start)
                && reply.is_none_or(|(_, found)| found == *held)
                && has_order(&rest, wrote.as_ref().unwrap_or(held))
        };
        spans.iter().all(|span| span.2.is_none()) || (0..spans.len()).any(may_be_first)
    }

    #[test]
    fn an_anomaly_appears_exactly_when_a_naive_checker_finds_no_order() {
        let (key, mut verdicts) = (Value::new_unchecked("x"), [0, 0]);
        for seed in 0..crate::long::usual_or_long(3_000, 300_000) {
            let (mut history, mut spans, mut open) = (KeyHistory::ordered(), Vec::<Span>::new(), [None::<usize>; 3]);
            for step in 0..14 {
                let draw = |purpose: u8, count: u64| FixedState::default().hash_one((seed, step, purpose)) % count;
                let (index, value) = (draw(0, 3) as usize, content(draw(1, 2) as u32).filter(|_| draw(2, 3) > 0));
                let id = client(index as u8 + 1);
                let Some(request) = open[index].take().filter(|_| draw(3, 10) > 0) else {
                    let wrote = (draw(4, 3) > 0).then_some(value);
                    match wrote.clone() {
                        Some(value) => history.send_write(id, value),
                        None => history.send_read(id),
                    }
                    open[index] = Some(spans.len());
                    spans.push((step, wrote, None));
                    continue;
                };
                spans[request].2 = Some((step, value.clone()));
                history.receive(id, value, Uncompared((key.numbered(id, 1), NodeId::FIRST)));
                let is_linearizable = has_order(&spans, &None);
                assert_eq!(history.anomaly(&key).is_none(), is_linearizable, "{spans:?}");
                verdicts[usize::from(is_linearizable)] += 1;
                if !is_linearizable {
                    break;
                }
            }
        }
        assert!(verdicts.iter().all(|count| *count > 1_000), "{verdicts:?}");
    }

    /// Lets clients use a correct register, which holds 0, in a random schedule. Some never get their replies.
    fn use_at_random(history: &mut KeyHistory, clients: u32, values: u32, steps: u64) {
        let (mut held, mut requests) = (content(0), vec![None; clients as usize]);
        for step in 0..steps {
            let draw =
                |purpose: u8, count: u32| (FixedState::default().hash_one((step, purpose)) % u64::from(count)) as u32;
            let index = draw(0, clients) as usize;
            let id = client(index as u8 + 1);
            requests[index] = match requests[index].take().filter(|_| draw(1, 100) > 0) {
                None if draw(2, 3) == 0 => {
                    history.send_read(id);
                    Some((None, None))
                }
                None => {
                    history.send_write(id, content(draw(3, values)));
                    Some((Some(draw(3, values)), None))
                }
                Some((Some(value), None)) => Some((None, Some(std::mem::replace(&mut held, content(value))))),
                Some((None, None)) => Some((None, Some(held.clone()))),
                Some((_, Some(found))) => {
                    assert!(!history.is_stale(id, &found), "step {step}");
                    receive(history, id, found);
                    None
                }
            };
        }
    }

    #[test]
    fn an_unanswered_write_takes_effect_once_however_busy_the_key_is() {
        let cases = [(1, 2, 3_000), (4, 3, 3_000), (18, 1, 1_000), (18, 2, 600), (18, 1_000_000, 1_000)];
        for (clients, values, steps) in cases {
            let mut history = KeyHistory::default();
            history.send_write(client(19), content(values));
            history.send_write(client(1), content(0));
            receive(&mut history, client(1), content(values));
            use_at_random(&mut history, clients, values, steps);
            assert!(matches!(history.verdict.0, OrderVerdict::Ordered(_)), "{clients} clients, {values} values");
            assert!(is_stale(&history, content(values)), "{clients} clients, {values} values");
        }
    }
}
