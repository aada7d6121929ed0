//! The labels that identify messages in scenarios and on the page.

use super::{Ballot, Canonical, Kind, Projection, Slot};
use std::fmt;

/// A message's kind, ballot and optional slot, written `accept 2.n1` or `accept 2.n1@5`. Scenarios identify a message
/// by its sender, receiver and label.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Label {
    pub kind: Kind,
    /// The message's ballot. A refusal uses the refused ballot. A client command uses its sequence number and client.
    pub ballot: Ballot,
    /// The log slot that the message refers to.
    pub slot: Option<Slot>,
}

impl Label {
    /// Creates a label without a slot.
    pub fn of_ballot(kind: Kind, ballot: Ballot) -> Self {
        Self { kind, ballot, slot: None }
    }

    /// Formats the ballot and slot, as in `2.n1` or `2.n1@5`.
    pub fn ballot_and_slot(&self) -> String {
        self.slot.map_or_else(|| self.ballot.to_string(), |slot| format!("{}@{slot}", self.ballot))
    }
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.word(), self.ballot_and_slot())
    }
}

impl Canonical for Label {
    fn project(&self, out: &mut Projection) {
        out.text(self.kind.word());
        self.ballot.project(out);
        // A missing slot adds no bytes. A presence tag would change the random draws of existing scenarios.
        self.slot.iter().for_each(|slot| out.u64(*slot));
    }
}
