//! Samples the messages of large runs. An election of 99 servers has about 100,000 messages in flight.

/// A uniform sample of messages. Messages are selected by ID, so the same ones stay visible when the page redraws.
#[derive(Clone, Copy)]
pub struct Sample {
    threshold: u32,
}

impl Sample {
    /// Creates a sample that reduces `count` messages to about `limit` or fewer. It keeps all of them, a half, a
    /// quarter and so on.
    pub fn new(count: usize, limit: usize) -> Self {
        Self { threshold: u32::MAX >> count.div_ceil(limit.max(1)).next_power_of_two().ilog2() }
    }

    pub fn has(self, id: u32) -> bool {
        // Fibonacci hashing. Taking every n-th message would pick the same receivers of each broadcast.
        id.wrapping_mul(0x9e37_79b9) <= self.threshold
    }
}
