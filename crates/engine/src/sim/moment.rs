//! Points in virtual time.

use std::fmt;

/// A point in a run, written `58+2`: the tick, and how many events of that tick have happened. `58` alone is `58+0`,
/// before any of them.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Moment {
    /// Virtual time, in ticks from the start.
    pub tick: u64,
    /// The number of events that have happened in this tick.
    pub events: u32,
}

impl Moment {
    /// The latest possible moment.
    pub const END: Moment = Moment { tick: u64::MAX, events: u32::MAX };

    /// Returns the moment after all events of the tick.
    pub fn after_tick(tick: u64) -> Self {
        Self { tick, events: u32::MAX }
    }

    /// Returns the moment before all events of the tick.
    pub fn at_tick(tick: u64) -> Self {
        Self { tick, events: 0 }
    }
}

impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.events {
            0 => write!(f, "{}", self.tick),
            events => write!(f, "{}+{events}", self.tick),
        }
    }
}
