//! What programs that a client runs by itself say.

use crate::tree::{Code, Text};
use std::fmt;

/// Something that a program says of itself.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Says {
    /// It begins.
    Begins(Text),
    /// It has its place in the queue: this node.
    Queues(Text),
    /// It has come to the barrier: this node says so.
    Comes(Text),
    /// It finds this node of its own that it knew nothing of, and deletes it.
    HasTwo(Text),
    /// It waits for this node to go.
    Waits(Text),
    /// By mistake it waits for any change below this one.
    WaitsForAny(Text),
    /// It has the lock, or leads.
    Has(Text),
    /// It has written to this node.
    Wrote(Text),
    /// It has written without fencing, whether or not it still holds the lock.
    WroteUnfenced(Text),
    /// It could not, since its lock is gone.
    Fenced(Text),
    /// It lets go.
    LetsGo(Text),
    /// So many have come to a barrier, and it waits for more.
    Counts(usize),
    /// So many are there still, and it waits until they have gone.
    SeesOff(usize),
    /// All have come.
    Enters,
    /// All have gone.
    Leaves,
    /// It has taken this.
    Took(Text),
    /// This is gone from the queue, and it never heard whether it was itself who took it.
    MayHaveTaken(Text),
    /// There is nothing to take.
    Empty,
    /// Its session is over: it begins anew with another.
    BeginsAnew,
    /// Something cannot be.
    GivesUp(Code),
    /// The elected client has lost its connection, and stops leading.
    StepsDown(Text),
}

/// What it prints.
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
