//! The progress reports of recipes.

use crate::tree::{Code, Text};
use std::fmt;

/// A progress report from a client that runs a recipe.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Says {
    /// The recipe started on this path.
    Begins(Text),
    /// The client joined the queue with this znode.
    Queues(Text),
    /// The client arrived at the barrier with this znode.
    Comes(Text),
    /// The client found this duplicate of its own znode and is deleting it.
    HasTwo(Text),
    /// The client is waiting for this znode to be deleted.
    Waits(Text),
    /// The client is watching all children of this znode, because the herd mistake is enabled.
    WaitsForAny(Text),
    /// The client acquired the lock or became the leader.
    Has(Text),
    /// The client wrote to this znode.
    Wrote(Text),
    /// The client wrote without fencing, whether or not it still held the lock.
    WroteUnfenced(Text),
    /// The write to this znode was rejected because the client had lost the lock.
    Fenced(Text),
    /// The client released the lock.
    LetsGo(Text),
    /// The client is waiting to enter the barrier. Holds the number of clients that have arrived.
    Counts(usize),
    /// The client is waiting to leave the barrier. Holds the number of other clients still inside.
    SeesOff(usize),
    /// All clients have arrived, so the client enters the barrier.
    Enters,
    /// All clients have finished, so the client leaves the barrier.
    Leaves,
    /// The client dequeued an item with this data.
    Took(Text),
    /// The item with this data is gone, but a lost reply leaves it unknown which client dequeued it.
    MayHaveTaken(Text),
    /// The queue is empty.
    Empty,
    /// The session expired, so the recipe restarts with a new session.
    BeginsAnew,
    /// The recipe stopped because of this error.
    GivesUp(Code),
    /// The elected client has lost its connection, and stops leading.
    StepsDown(Text),
}

/// Formats the report for the client's console.
impl fmt::Display for Says {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Says::Begins(path) => write!(f, "begins at {path}"),
            Says::Queues(own) => write!(f, "queues as {own}"),
            Says::Comes(own) => write!(f, "has come, as {own}"),
            Says::HasTwo(other) => write!(f, "deletes {other}, which is its own too"),
            Says::Waits(before) => write!(f, "waits for {before}"),
            Says::WaitsForAny(path) => write!(f, "waits for any change of {path}"),
            Says::Has(path) => write!(f, "has {path}"),
            Says::Wrote(path) | Says::WroteUnfenced(path) => write!(f, "has written to {path}"),
            Says::Fenced(path) => write!(f, "may not write to {path}: the lock is gone"),
            Says::LetsGo(path) => write!(f, "lets go of {path}"),
            Says::Counts(count) => write!(f, "{count} are there"),
            Says::SeesOff(count) => write!(f, "{count} are there still"),
            Says::StepsDown(path) => write!(f, "stops leading {path}"),
            Says::Enters => f.write_str("enters"),
            Says::Leaves => f.write_str("leaves"),
            Says::Took(data) => write!(f, "has taken {data}"),
            Says::MayHaveTaken(data) => write!(f, "may have taken {data}"),
            Says::Empty => f.write_str("finds nothing to take"),
            Says::BeginsAnew => f.write_str("begins anew"),
            Says::GivesUp(code) => write!(f, "gives up: {}", code.name()),
        }
    }
}
