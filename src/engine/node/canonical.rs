//! A portable byte encoding of state, used as the input of digests and random draws.
//!
//! `derive(Hash)` differs between 32-bit and 64-bit targets and changes with every new field. A projection uses
//! fixed-width little-endian integers, and writes a collection as its length followed by its sorted items. The encoding
//! never changes within a version.

use siphasher::sip::SipHasher24;
use std::hash::Hasher;

/// The encoding of a piece of state. The bytes are identical on every machine.
#[derive(Clone, Default, Debug)]
pub struct Projection(Vec<u8>);

/// A type with a canonical projection. Values with the same projection are equal, except for data that only property
/// checks read (see [`Ledger`](crate::engine::world::Ledger)).
pub trait Canonical {
    /// Appends the projection.
    fn project(&self, out: &mut Projection);
}

impl Projection {
    /// Appends a byte.
    pub fn u8(&mut self, number: u8) {
        self.0.push(number);
    }

    /// Appends 4 bytes.
    pub fn u32(&mut self, number: u32) {
        self.0.extend(number.to_le_bytes());
    }

    /// Appends 8 bytes.
    pub fn u64(&mut self, number: u64) {
        self.0.extend(number.to_le_bytes());
    }

    /// Appends a length and the UTF-8 bytes.
    pub fn text(&mut self, text: &str) {
        self.u32(u32::try_from(text.len()).unwrap_or(u32::MAX));
        self.0.extend(text.as_bytes());
    }

    /// Appends the number of items, then each item.
    pub fn all<T: Canonical>(&mut self, items: impl ExactSizeIterator<Item = T>) {
        self.u32(u32::try_from(items.len()).unwrap_or(u32::MAX));
        for item in items {
            item.project(self);
        }
    }

    /// A digest of the bytes so far: SipHash-2-4 under a fixed key.
    pub fn digest(&self) -> u64 {
        let mut hasher = SipHasher24::new_with_keys(0, 0);
        hasher.write(&self.0);
        hasher.finish()
    }

    /// The bytes so far.
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }
}

impl<T: Canonical + ?Sized> Canonical for &T {
    fn project(&self, out: &mut Projection) {
        (**self).project(out);
    }
}

impl<T: Canonical> Canonical for Option<T> {
    fn project(&self, out: &mut Projection) {
        out.u8(u8::from(self.is_some()));
        if let Some(item) = self {
            item.project(out);
        }
    }
}

impl<A: Canonical, B: Canonical> Canonical for (A, B) {
    fn project(&self, out: &mut Projection) {
        self.0.project(out);
        self.1.project(out);
    }
}
