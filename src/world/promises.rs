//! ZooKeeper's session guarantees. [`Property`](super::Property) covers equal trees and durability, which apply to
//! every replicated log.

use super::numbered::number_of_command;
use super::{Delivered, Ledger, Sight};
use crate::protocol::{Flaw, Slot, Value};
use std::fmt;

/// A session guarantee that must hold in every state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Promise {
    /// A session's writes are executed in request order, each at most once.
    SessionOrder,
    /// A session never sees an older tree than before, even after moving to another server.
    NeverOlder,
    /// A session receives a watch event before it sees the change.
    EventFirst,
    /// A multi is atomic.
    MultiWhole,
    /// A session's ephemeral nodes are deleted when the session ends.
    NothingOutlives,
}

/// Evidence that a session guarantee is violated.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Broken {
    /// The server executed two writes in reverse request order, or the same write twice.
    OutOfOrder(Delivered, Delivered),
    /// The client was shown an older tree.
    Older(Sight),
    /// The watch event arrived after the client had seen the change.
    Late(Sight),
    /// The server applied only part of this transaction.
    Torn(Delivered),
    /// After this transaction, the server still had data owned by an ended session.
    Outlives(Delivered),
}

impl Promise {
    /// All guarantees, most important first.
    pub const ALL: [Promise; 5] = [
        Promise::SessionOrder,
        Promise::NeverOlder,
        Promise::EventFirst,
        Promise::MultiWhole,
        Promise::NothingOutlives,
    ];

    /// Returns the keyword used in scenarios.
    pub fn word(self) -> &'static str {
        match self {
            Promise::SessionOrder => "session-order",
            Promise::NeverOlder => "never-older",
            Promise::EventFirst => "event-first",
            Promise::MultiWhole => "multi-whole",
            Promise::NothingOutlives => "nothing-outlives",
        }
    }

    /// Checks the guarantee in one slot. Guarantees that have no slot are checked in slot 0.
    pub fn judge_at(self, slot: Slot, ledger: &Ledger) -> Option<Broken> {
        let of_state = |flaw: Flaw| {
            let mut here = ledger.broadcasts().delivered().of(slot);
            here.find(|delivered| delivered.flaw == Some(flaw)).cloned()
        };
        match self {
            Promise::SessionOrder => session_order(slot, ledger),
            Promise::NeverOlder if slot == 0 => ledger.sights().older().copied().map(Broken::Older),
            Promise::EventFirst if slot == 0 => ledger.sights().late().copied().map(Broken::Late),
            Promise::NeverOlder | Promise::EventFirst => None,
            Promise::MultiWhole => of_state(Flaw::Torn).map(Broken::Torn),
            Promise::NothingOutlives => of_state(Flaw::Outlives).map(Broken::Outlives),
        }
    }
}

/// Whether the transaction opens or closes a session, or rejects a request from an expired or moved session. These have
/// sequence numbers but are exempt from the session's write order.
fn is_of_session(value: &Value) -> bool {
    let words = ["createSession", "closeSession", "error SessionExpired", "error SessionMoved"];
    words.iter().any(|word| value.as_str().starts_with(word))
}

/// Compares each write with the same client's next write. By transitivity, this checks the whole order.
fn session_order(slot: Slot, ledger: &Ledger) -> Option<Broken> {
    let facts = ledger.broadcasts();
    let asked = |one: &&Delivered| !is_of_session(&one.transaction.value);
    facts.delivered().of(slot).filter(asked).find_map(|delivered| {
        let number = number_of_command(&delivered.transaction.value);
        let done = facts.done_next(delivered.server, number);
        let (_, before) = done.into_iter().find(|(value, other)| *other < slot && !is_of_session(value))?;
        let first = facts.delivered().of(before).find(|other| other.server == delivered.server)?;
        Some(Broken::OutOfOrder(first.clone(), delivered.clone()))
    })
}

impl Broken {
    /// Whether a single request was executed twice.
    pub fn is_done_twice(&self) -> bool {
        let number = |done: &Delivered| number_of_command(&done.transaction.value);
        matches!(self, Broken::OutOfOrder(first, second) if number(first) == number(second))
    }
}

/// English text for programs and tests. The page uses its own translations.
impl fmt::Display for Broken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let number = |(epoch, counter): (u32, u32)| format!("{epoch}:{counter}");
        match self {
            Broken::OutOfOrder(first, second) if self.is_done_twice() => {
                write!(f, "{first}, and {second}: asked for once")
            }
            Broken::OutOfOrder(first, second) => write!(f, "{first}, and then {second}, which was asked for earlier"),
            Broken::Older(Sight { shown, client, before }) => {
                write!(
                    f,
                    "{client} was shown the tree as of {}, having seen it as of {}",
                    number(shown.last),
                    number(*before)
                )
            }
            Broken::Late(Sight { shown, client, before }) => {
                write!(
                    f,
                    "{client} heard of the change {} having seen the tree as of {}",
                    number(shown.last),
                    number(*before)
                )
            }
            Broken::Torn(done) => write!(f, "{done}, and only in part"),
            Broken::Outlives(done) => write!(f, "{done}, and something that belonged to the session stays"),
        }
    }
}
