//! Structured data that a service attaches to a command. The log replicates the data without knowing its type.

use paxos_engine::node::Canonical;
use std::any::Any;
use std::cmp::Ordering;
use std::fmt::{Debug, Display};
use std::hash::{Hash, Hasher};
use std::panic::RefUnwindSafe;

/// The structured form of an operation. `Display` supplies the operation's text, so `Canonical` only needs to encode
/// the data that this text omits.
pub(crate) trait Payload: DynKey + Canonical + Debug + Display + Send + Sync + RefUnwindSafe {
    /// Returns the payload with a forged value, or `None` if it writes no value.
    fn altered(&self) -> Option<Box<dyn Payload>>;
}

/// `Ord` and `Hash` for trait objects.
pub(crate) trait DynKey: Any {
    fn dyn_cmp(&self, other: &dyn Any) -> Ordering;
    fn dyn_hash(&self, state: &mut dyn Hasher);
}

impl<T: Payload + Ord + Hash> DynKey for T {
    fn dyn_cmp(&self, other: &dyn Any) -> Ordering {
        other.downcast_ref().map_or_else(|| self.type_id().cmp(&other.type_id()), |other| self.cmp(other))
    }

    fn dyn_hash(&self, mut state: &mut dyn Hasher) {
        self.hash(&mut state);
    }
}

impl Ord for dyn Payload {
    fn cmp(&self, other: &Self) -> Ordering {
        self.dyn_cmp(other)
    }
}

impl PartialOrd for dyn Payload {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for dyn Payload {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for dyn Payload {}

impl Hash for dyn Payload {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.dyn_hash(state);
    }
}
