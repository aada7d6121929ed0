//! Searches for an order of one key's operations in which each finds the value that its reply reported.
//!
//! The search is exact however long the history is. It stays cheap because it repairs the end of the previous order,
//! and goes back further only if that fails. Only the proof that no order exists visits the whole history.

use crate::node::{PersistentVec, Value};
use rpds::RedBlackTreeMapSync;
use std::collections::{BTreeMap, VecDeque};

/// The value of the key, or `None` while it has none.
pub(super) type Content = Option<Value>;

/// A search of at most this many operations goes depth first, which finds an order soonest. A longer one first tries
/// the prefixes with the fewest unanswered writes, so that it need not revisit them. Both give the same verdict.
const SHORT_SEARCH: usize = 64;

/// Repairs of up to this many operations are too common to afford a pass over the whole history.
const USUAL_REPAIR: usize = 8;

/// An operation whose client has the reply. Its index in the history is the time of that reply.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Operation {
    pub sent: usize,
    /// The value that the operation found.
    pub found: Content,
    /// `None` for a read.
    pub wrote: Option<Content>,
}

impl Operation {
    fn value_after(&self) -> &Content {
        self.wrote.as_ref().unwrap_or(&self.found)
    }
}

/// What the beginning of an order means for the rest.
#[derive(Clone, Default, Debug)]
struct Prefix {
    position: Position,
    /// How many unanswered writes of each value the prefix has.
    used: RedBlackTreeMapSync<Content, usize>,
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Position {
    /// The first operation that the prefix lacks. Only operations sent by then can come next.
    deadline: usize,
    /// The later operations that the prefix has, sorted.
    early: Vec<usize>,
    value: Content,
}

impl Prefix {
    fn uses(&self, value: &Content) -> usize {
        self.used.get(value).copied().unwrap_or_default()
    }

    fn uses_no_more_than(&self, other: &Self) -> bool {
        self.used.iter().all(|(value, count)| *count <= other.uses(value))
    }

    fn followed_by(&self, index: usize, value: &Content) -> Self {
        let Position { mut deadline, mut early, .. } = self.position.clone();
        early.insert(early.partition_point(|other| *other < index), index);
        while early.first() == Some(&deadline) {
            early.remove(0);
            deadline += 1;
        }
        Self { position: Position { deadline, early, value: value.clone() }, used: self.used.clone() }
    }
}

/// An order, as the list of its non-empty prefixes.
#[derive(Clone, Default, Debug)]
pub(super) struct Linearization(PersistentVec<Prefix>);

pub(super) struct OrderSearch<'a> {
    answered: &'a PersistentVec<Operation>,
    /// The times at which the unanswered writes of each value were sent, sorted. An order may leave these writes out.
    unanswered: BTreeMap<&'a Content, Vec<usize>>,
    /// The reads from this index on may find any value. The last operation must not be one of them.
    pub ignores_reads_from: usize,
}

impl<'a> OrderSearch<'a> {
    pub fn new(answered: &'a PersistentVec<Operation>, writes: impl Iterator<Item = (usize, &'a Content)>) -> Self {
        let mut unanswered = BTreeMap::<_, Vec<_>>::new();
        writes.for_each(|(sent, value)| unanswered.entry(value).or_default().push(sent));
        unanswered.values_mut().for_each(|times| times.sort_unstable());
        Self { answered, unanswered, ignores_reads_from: usize::MAX }
    }

    /// Returns an order if there is one. `previous` is empty, or an order of all operations but the last.
    pub fn repair(&self, previous: Linearization) -> Option<Linearization> {
        let (mut order, sent) = (previous.0, self.answered.last().map_or(0, |last| last.sent));
        // From its request on, the previous order may have used the last operation as an unanswered write.
        let mut kept = order.partition_point(|prefix| prefix.position.deadline < sent) + usize::from(sent > 0);
        loop {
            while order.len() > kept {
                order.pop();
            }
            if let Some(rest) = self.complete(order.last().cloned().unwrap_or_default()) {
                rest.into_iter().rev().for_each(|prefix| order.push(prefix));
                return Some(Linearization(order));
            }
            let searched = self.answered.len() - order.len();
            if order.is_empty() || (searched > USUAL_REPAIR && self.last_finds_spent_value()) {
                return None;
            }
            kept = order.len().saturating_sub(searched);
        }
    }

    /// Whether the value that the last operation found had been overwritten as often as it can have been written. This
    /// count proves most violations, where trying every order of many concurrent writes would take long.
    fn last_finds_spent_value(&self) -> bool {
        let Some(Operation { sent, found, .. }) = self.answered.last() else { return false };
        let writes = self.answered.iter().filter(|one| one.found != *found && one.value_after() == found).count();
        let overwrites =
            self.answered.iter().take(*sent).filter(|one| one.found == *found && one.value_after() != found);
        overwrites.count() >= writes + self.unanswered.get(found).map_or(0, Vec::len) + usize::from(found.is_none())
    }

    /// Returns the prefixes that lead from `start` to a whole order, longest first.
    fn complete(&self, start: Prefix) -> Option<Vec<Prefix>> {
        let first = start.position.deadline;
        let under_way = self.under_way_from(first);
        let mut visited: Vec<(Prefix, usize)> = Vec::new();
        let mut by_position = BTreeMap::<Position, Vec<usize>>::new();
        let mut waiting = VecDeque::from([(start, 0)]);
        while let Some((prefix, parent)) = waiting.pop_front() {
            let (number, rivals) = (visited.len(), by_position.entry(prefix.position.clone()).or_default());
            if rivals.iter().any(|rival| visited[*rival].0.uses_no_more_than(&prefix)) {
                continue;
            }
            rivals.push(number);
            visited.push((prefix, parent));
            let prefix = &visited[number].0;
            let Some(candidates) = under_way.get(prefix.position.deadline - first) else {
                let path = std::iter::successors(Some(number), |child| Some(visited[*child].1));
                return Some(path.take_while(|step| *step > 0).map(|step| visited[step].0.clone()).collect());
            };
            for (longer, uses_write) in self.extensions(prefix, candidates).into_iter().rev() {
                match uses_write && under_way.len() > SHORT_SEARCH {
                    true => waiting.push_back((longer, number)),
                    false => waiting.push_front((longer, number)),
                }
            }
        }
        None
    }

    /// Lists the operations under way at each time from `first` on. Each client has at most one.
    fn under_way_from(&self, first: usize) -> Vec<Vec<(usize, &'a Operation)>> {
        let mut lists = vec![Vec::new(); self.answered.len() - first];
        for (index, operation) in (first..).map_while(|index| Some((index, self.answered.get(index)?))) {
            let times = operation.sent.saturating_sub(first)..=index - first;
            lists[times].iter_mut().for_each(|list| list.push((index, operation)));
        }
        lists
    }

    /// Returns the ways to append one operation, best first, and whether each needs an unanswered write. Such a write
    /// matters only directly before an operation that finds its value.
    fn extensions(&self, prefix: &Prefix, candidates: &[(usize, &Operation)]) -> Vec<(Prefix, bool)> {
        let Position { deadline, early, value } = &prefix.position;
        let mut ready: Vec<(usize, &Operation)> = Vec::new();
        for &(index, operation) in candidates.iter().filter(|(index, _)| !early.contains(index)) {
            let change = (&operation.found, operation.value_after());
            // An operation that changes nothing rules out no order, so there is no need to try anything else first.
            if change == (value, value) || (operation.wrote.is_none() && index >= self.ignores_reads_from) {
                return vec![(prefix.followed_by(index, value), false)];
            }
            // Of two equal operations, the one with the earlier reply can always come first.
            if ready.iter().all(|(_, other)| (&other.found, other.value_after()) != change) {
                ready.push((index, operation));
            }
        }
        ready.sort_by_key(|(_, operation)| operation.found != *value);
        let append = |(index, operation): (usize, &Operation)| {
            let found = &operation.found;
            if found == value {
                return Some((prefix.followed_by(index, operation.value_after()), false));
            }
            self.unanswered.get(found)?.get(prefix.uses(found)).filter(|sent| *sent <= deadline)?;
            let mut longer = prefix.followed_by(index, operation.value_after());
            longer.used.insert_mut(found.clone(), prefix.uses(found) + 1);
            Some((longer, true))
        };
        ready.into_iter().filter_map(append).collect()
    }
}
