//! The bytes of ZooKeeper's files. Every length is checked against the bytes that are left before it is used.

pub(crate) mod batch;
pub(crate) mod compression;
pub(crate) mod jute;
pub(crate) mod log;
pub(crate) mod mend;
pub(crate) mod record;
pub(crate) mod snapshot;

pub(crate) fn adler32(bytes: &[u8]) -> u64 {
    u64::from(simd_adler32::adler32(&bytes))
}
