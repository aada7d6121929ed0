//! Records the leaders and entries of a log with terms, and derives which entries are committed.
//!
//! An entry is committed *directly* once a majority of its leader's current voters has stored it during the entry's own
//! term. All earlier entries of that leader's log are then committed *indirectly*. Copies made in a later term do not
//! count, however many there are. As with a chosen value in Paxos, no server needs to know of the commitment.

use super::{Chosen, OfSlot, SlotSet};
use crate::node::{
    Ballot, LogEnd, Map, NodeId, PersistentVec, Relabeling, Renamed, Slot, TermObservation, Value, Vote,
    reached_by_majority,
};
use std::hash::{Hash, Hasher};
use std::ops::Range;

/// An entry that reached a disk.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Renamed)]
pub(super) struct StoredEntry {
    pub slot: Slot,
    pub term: u32,
    pub value: Value,
    /// The term of the entry before this one.
    pub previous_term: u32,
    /// The first server that stored the entry. Unless a message was forged, this is the leader of the term.
    pub server: NodeId,
}

impl OfSlot for StoredEntry {
    fn slot(&self) -> Slot {
        self.slot
    }
}

/// A leader and its progress during its term.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Renamed)]
pub(super) struct Leadership {
    #[renamed(with = Relabeling::term)]
    pub leader: Ballot,
    /// The leader's log when it was elected.
    pub inherited: LogEnd,
    #[renamed(with = relabel_voters)]
    voters: Vec<NodeId>,
    /// The servers that this leader removed, each with the slot of its removal.
    removed: Map<NodeId, Slot>,
    /// How much of the leader's log each server has stored. Lists only servers with an entry of this term.
    stored: Map<NodeId, Slot>,
    /// The length of the prefix that was committed in this term.
    committed: Slot,
}

impl Leadership {
    /// Returns the servers that stored the entry in this slot, except those that have had no vote since.
    fn voters_with(&self, slot: Slot) -> Vec<NodeId> {
        let votes = |server| self.voters.contains(server) || self.removed.get(server).is_some_and(|at| *at > slot);
        self.stored.iter().filter(|(server, length)| **length > slot && votes(*server)).map(|(id, _)| *id).collect()
    }
}

fn relabel_voters(relabeling: &Relabeling, voters: Vec<NodeId>) -> Vec<NodeId> {
    let mut voters = voters.renamed(relabeling);
    voters.sort_unstable();
    voters
}

/// A committed entry.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Renamed)]
pub(super) struct Commitment {
    /// The term of the entry.
    pub term: u32,
    pub value: Value,
    /// The lowest term in which the entry was committed, with its leader.
    #[renamed(with = Relabeling::term)]
    pub by: Ballot,
}

/// The slots that the latest write committed. Equality ignores them, because they describe a step and not a state.
#[derive(Clone, Default, Eq, Debug)]
struct LatestCommits(Range<Slot>);

impl PartialEq for LatestCommits {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Hash for LatestCommits {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// All leaders, entries and commitments of a run. Cloning takes constant time.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug, Renamed)]
pub struct TermLogs {
    /// Sorted by term. Lookups start at the end, because they nearly always concern a recent term.
    leaders: PersistentVec<Leadership>,
    /// The first two elections that were won in one term.
    pub(super) rivals: Option<(Ballot, Ballot)>,
    pub(super) entries: SlotSet<StoredEntry>,
    /// The committed entries of each slot. A correct run has one per slot.
    commitments: PersistentVec<Vec<Commitment>>,
    #[renamed(keep)]
    latest: LatestCommits,
}

impl TermLogs {
    /// Returns the server that created the entry of this slot and term.
    pub fn creator(&self, slot: Slot, term: u32) -> Option<NodeId> {
        self.entries.of(slot).find(|entry| entry.term == term).map(|entry| entry.server)
    }

    /// Returns the values that any server ever stored in this slot.
    pub fn values(&self, slot: Slot) -> impl Iterator<Item = &Value> {
        self.entries.of(slot).map(|entry| &entry.value)
    }

    /// Lists each term with its leader, and with each server that has stored some of that leader's log.
    pub(crate) fn participants(&self) -> impl Iterator<Item = (u32, NodeId, Option<Slot>)> {
        self.leaders.iter().flat_map(|Leadership { leader, stored, .. }| {
            let copies = stored.iter().map(|(server, length)| (leader.round, *server, Some(*length)));
            copies.chain([(leader.round, leader.node, None)])
        })
    }

    pub(super) fn commitments(&self, slot: Slot) -> &[Commitment] {
        usize::try_from(slot).ok().and_then(|slot| self.commitments.get(slot)).map_or(&[], Vec::as_slice)
    }

    /// Returns the leaders of this term and of all later terms, latest first.
    pub(super) fn leaders_since(&self, term: u32) -> impl Iterator<Item = &Leadership> {
        self.leaders.iter().rev().take_while(move |one| one.leader.round >= term)
    }

    /// Returns the committed entries of a slot, each with the term that committed it and the voters that stored it.
    #[inline(never)]
    pub(super) fn chosen_in(&self, slot: Slot) -> Vec<Chosen> {
        let chosen = |Commitment { value, by, .. }: &Commitment| {
            let voters = self.leaders.get(self.position(*by)).map_or_else(Vec::new, |one| one.voters_with(slot));
            Chosen { slot, vote: Vote { ballot: *by, value: value.clone() }, voters }
        };
        self.commitments(slot).iter().map(chosen).collect()
    }

    /// Returns the number of leaders with a lower ballot.
    fn position(&self, leader: Ballot) -> usize {
        self.leaders.partition_point(|one| one.leader < leader)
    }

    /// Returns the slots whose properties a recorded observation can affect.
    #[inline(never)]
    pub(super) fn slots_touched(&self, observation: &TermObservation) -> Vec<Slot> {
        match observation {
            // A leader that lacks any entry committed in some term lacks the last one. Slot 0 covers elections.
            TermObservation::Elected { log, .. } => {
                self.leaders_since(log.term).filter_map(|one| one.committed.checked_sub(1)).chain([0]).collect()
            }
            TermObservation::Stored { after, entries, .. } => {
                (after.length..).take(entries.len()).chain(self.latest.0.clone()).collect()
            }
        }
    }

    pub(super) fn record(&mut self, server: NodeId, observation: TermObservation) {
        match observation {
            TermObservation::Elected { leader, log, voters } => {
                let (removed, stored) = (Map::new_vec(), Map::new_vec());
                self.record_leader(Leadership { leader, inherited: log, voters, removed, stored, committed: 0 });
            }
            TermObservation::Stored { leader, after, entries, voters } => {
                let end = entries.into_iter().fold(after, |after, entry| self.record_entry(server, after, entry));
                self.latest = LatestCommits::default();
                if end.term == leader.round {
                    self.count_copy(leader, server, end.length, voters);
                }
            }
        }
    }

    fn record_leader(&mut self, new: Leadership) {
        let leader = new.leader;
        let rival = self.leaders_since(leader.round).map(|one| one.leader).find(|other| other.round == leader.round);
        self.rivals = self.rivals.or(rival.map(|rival| (rival.min(leader), rival.max(leader))));
        let later: Vec<_> = (self.position(leader)..self.leaders.len()).filter_map(|_| self.leaders.pop()).collect();
        self.leaders.push(new);
        later.into_iter().rev().for_each(|one| self.leaders.push(one));
    }

    /// Returns the end of the log that includes the entry.
    fn record_entry(&mut self, server: NodeId, after: LogEnd, (term, value): (u32, Value)) -> LogEnd {
        let LogEnd { term: previous_term, length: slot } = after;
        if !self.entries.of(slot).any(|one| (one.term, one.previous_term, &one.value) == (term, previous_term, &value))
        {
            self.entries.insert(StoredEntry { slot, term, value, previous_term, server });
        }
        LogEnd { term, length: slot + 1 }
    }

    fn count_copy(&mut self, leader: Ballot, server: NodeId, length: Slot, voters: Option<Vec<NodeId>>) {
        let position = self.position(leader);
        let own = self.leaders.get_mut(position).expect("a leader is elected before its entries are stored");
        let stored = own.stored.entry(server).or_insert(length);
        *stored = length.max(*stored);
        if let Some(voters) = voters.filter(|_| server == leader.node) {
            for server in own.voters.iter().filter(|server| !voters.contains(server)) {
                own.removed.insert(*server, length - 1);
            }
            own.voters = voters;
        }
        let lengths = own.voters.iter().map(|voter| own.stored.get(voter).copied().unwrap_or_default());
        let committed = reached_by_majority(lengths);
        if committed > own.committed {
            own.committed = committed;
            self.commit_prefix(leader, committed);
        }
    }

    /// Walks back through the leader's log until it reaches an entry that was already committed by this term.
    fn commit_prefix(&mut self, by: Ballot, length: Slot) {
        while (self.commitments.len() as Slot) < length {
            self.commitments.push(Vec::new());
        }
        let mut term = by.round;
        for slot in (0..length).rev() {
            let of_term = self.entries.of(slot).filter(|entry| entry.term == term);
            let entry = of_term.min_by_key(|entry| entry.server != by.node);
            let Some((entry, all)) = entry.zip(self.commitments.get_mut(slot as usize)) else { return };
            match all.iter_mut().find(|known| (known.term, &known.value) == (term, &entry.value)) {
                Some(known) if known.by <= by => return,
                Some(known) => known.by = by,
                None => all.push(Commitment { term, value: entry.value.clone(), by }),
            }
            all.sort_unstable();
            self.latest = LatestCommits(slot..length);
            term = entry.previous_term;
        }
    }
}
