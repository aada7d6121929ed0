//! Divides the replays of a long run into slices, between which the page can draw.
//!
//! A slice counts events and not time, so the same call does the same work on every machine.

/// The number of events in a slice. The page takes about 3 ms for them.
pub const SLICE_EVENTS: usize = paxos_engine::sim::KEYFRAME_EVENTS;

/// The number of events that a slice may still play or read.
pub struct Slice(usize);

impl Default for Slice {
    fn default() -> Self {
        Self(SLICE_EVENTS)
    }
}

impl Slice {
    /// Returns a slice that never ends.
    pub fn endless() -> Self {
        Self(usize::MAX)
    }

    /// Takes some events from the slice. Returns false if it was used up before.
    pub(super) fn spend(&mut self, events: usize) -> bool {
        let has_room = self.0 > 0;
        self.0 = self.0.saturating_sub(events);
        has_room
    }
}
