//! The safety properties of a log with terms (D. Ongaro, *Consensus: Bridging Theory and Practice*, figure 3.2).

use super::{Chosen, LearnedValue, Ledger, TermLogs};
use crate::node::{Ballot, LogEnd, NodeId, Slot, Value};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum TermSafety {
    /// At most one election is won in each term.
    Election,
    /// An entry that is committed in a term is in the log of every leader of a later term.
    LeaderCompleteness,
    /// No two servers apply different entries in one slot.
    StateMachine,
    /// Two logs with an entry of the same slot and term are equal up to that entry.
    LogMatching,
}

/// Evidence that a property of a log with terms is violated.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TermViolation {
    /// Two elections were won in one term, possibly by the same server.
    TwoLeaders { term: u32, leaders: [NodeId; 2] },
    /// The leader was elected without an entry that was committed in the earlier `term`.
    IncompleteLeader { leader: Ballot, slot: Slot, term: u32, value: Value },
    /// Two different entries were applied in one slot.
    TwoApplied(LearnedValue, LearnedValue),
    /// Two logs have an entry of this slot and term, but differ in that entry or in the one before.
    LogsDiffer { slot: Slot, term: u32, servers: [NodeId; 2] },
    /// Two different entries are committed in one slot.
    TwoCommitted(Chosen, Chosen),
    /// A committed entry is neither a client's command nor a leader's no-op.
    NeverAsked(Chosen),
    /// A server applied an entry that is not committed.
    NotCommitted(LearnedValue),
}

impl TermSafety {
    pub(super) const ALL: [Self; 4] = [Self::Election, Self::LeaderCompleteness, Self::StateMachine, Self::LogMatching];

    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Election => "election-safety",
            Self::LeaderCompleteness => "leader-completeness",
            Self::StateMachine => "state-machine-safety",
            Self::LogMatching => "log-matching",
        }
    }

    /// Checks the property in one slot. Elections are checked in slot 0.
    #[inline(never)]
    pub(super) fn check_slot(self, slot: Slot, ledger: &Ledger) -> Option<TermViolation> {
        let logs = ledger.term_logs()?;
        match self {
            Self::Election => {
                let (one, other) = logs.rivals.filter(|_| slot == 0)?;
                Some(TermViolation::TwoLeaders { term: one.round, leaders: [one.node, other.node] })
            }
            Self::LeaderCompleteness => leader_completeness(slot, logs),
            Self::StateMachine => {
                let mut applied = ledger.learned().of(slot);
                let one = applied.next()?;
                Some(TermViolation::TwoApplied(one.clone(), applied.find(|other| other.value != one.value)?.clone()))
            }
            // If a slot and term determine the value and the previous term, they determine the prefix by induction.
            Self::LogMatching => {
                let entries = logs.entries.of(slot);
                let (one, other) = entries.clone().zip(entries.skip(1)).find(|(one, other)| one.term == other.term)?;
                Some(TermViolation::LogsDiffer { slot, term: one.term, servers: [one.server, other.server] })
            }
        }
    }
}

/// Checks only directly committed entries, because a log that has such an entry also has the entries before it.
///
/// Comparing log ends is enough. A log that ends in a later term extends the log of that term's leader, so the first
/// leader that lacks the entry has a log that ends before the entry.
fn leader_completeness(slot: Slot, logs: &TermLogs) -> Option<TermViolation> {
    logs.commitments(slot).iter().filter(|entry| entry.term == entry.by.round).find_map(|entry| {
        let end = LogEnd { term: entry.term, length: slot + 1 };
        let leader = logs.leaders_since(entry.term + 1).filter(|later| later.inherited < end).last()?.leader;
        Some(TermViolation::IncompleteLeader { leader, slot, term: entry.term, value: entry.value.clone() })
    })
}
