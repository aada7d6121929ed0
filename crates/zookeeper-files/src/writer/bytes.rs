//! Writes jute.

use crate::Time;

#[derive(Default)]
pub(super) struct Bytes(pub Vec<u8>);

impl Bytes {
    pub fn raw(mut self, bytes: &[u8]) -> Self {
        self.0.extend_from_slice(bytes);
        self
    }

    pub fn int(self, number: i32) -> Self {
        self.raw(&number.to_be_bytes())
    }

    pub fn long(self, number: u64) -> Self {
        self.raw(&number.to_be_bytes())
    }

    pub fn time(self, time: Time) -> Self {
        self.raw(&time.0.to_be_bytes())
    }

    pub fn count(self, count: usize) -> Self {
        self.int(count as i32)
    }

    pub fn buffer(self, bytes: &[u8]) -> Self {
        self.count(bytes.len()).raw(bytes)
    }
}
