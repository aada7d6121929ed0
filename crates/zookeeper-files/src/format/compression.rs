//! Unpacks files that were written with gzip or snappy. The first bytes decide, so a renamed file opens too.

use super::jute::Cursor;
use crate::Fault;
use std::io::{ErrorKind, Read};

pub(crate) const GZIP: &[u8] = b"\x1f\x8b";
/// The header of snappy-java's stream, which two version numbers follow.
pub(crate) const SNAPPY: &[u8] = b"\x82SNAPPY\0";
/// Snappy's longest copy takes 3 bytes and yields 64, so a block that claims to grow more than this lies.
const MAX_SNAPPY_RATIO: usize = 22;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Packing {
    Plain,
    Gzip,
    Snappy,
}

impl Packing {
    pub fn of(bytes: &[u8]) -> Self {
        match bytes {
            _ if bytes.starts_with(GZIP) => Self::Gzip,
            _ if bytes.starts_with(SNAPPY) => Self::Snappy,
            _ => Self::Plain,
        }
    }

    /// ZooKeeper goes by a snapshot's last extension.
    pub fn by_name(path: &str) -> Self {
        let is_named = |packing: &Self| path.to_ascii_lowercase().ends_with(packing.extension());
        [Self::Gzip, Self::Snappy].into_iter().find(is_named).unwrap_or(Self::Plain)
    }

    pub fn extension(self) -> &'static str {
        match self {
            Self::Plain => "",
            Self::Gzip => ".gz",
            Self::Snappy => ".snappy",
        }
    }
}

pub(crate) enum UnpackError {
    TooLarge,
    Damaged(Fault),
}

/// Replaces compressed bytes with their content, which may have at most `limit` bytes.
pub(crate) fn unpack(bytes: &mut Vec<u8>, limit: usize) -> Result<(), UnpackError> {
    match Packing::of(bytes) {
        Packing::Plain => {}
        Packing::Gzip => *bytes = gzip(bytes, limit)?,
        Packing::Snappy => *bytes = snappy(bytes, limit)?,
    }
    Ok(())
}

fn gzip(bytes: &[u8], limit: usize) -> Result<Vec<u8>, UnpackError> {
    // The last four bytes state the size. They are only a hint, because a cut file ends with anything.
    let stated = bytes.last_chunk().map_or(0, |size| u32::from_le_bytes(*size) as usize);
    let mut content = Vec::with_capacity(stated.min(bytes.len().saturating_mul(100)).min(limit) + 1);
    match flate2::bufread::GzDecoder::new(bytes).take(limit as u64 + 1).read_to_end(&mut content) {
        Ok(size) if size > limit => Err(UnpackError::TooLarge),
        Ok(_) => Ok(content),
        Err(error) if error.kind() == ErrorKind::OutOfMemory => Err(UnpackError::TooLarge),
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Err(UnpackError::Damaged(Fault::CutOff)),
        Err(_) => Err(UnpackError::Damaged(Fault::WrongChecksum)),
    }
}

fn snappy(bytes: &[u8], limit: usize) -> Result<Vec<u8>, UnpackError> {
    let (cut, wrong) = (|| UnpackError::Damaged(Fault::CutOff), || UnpackError::Damaged(Fault::WrongChecksum));
    let mut rest = Cursor(bytes.get(SNAPPY.len() + 8..).ok_or_else(cut)?);
    let (mut blocks, mut total) = (Vec::new(), 0_usize);
    while !rest.0.is_empty() {
        let block = rest.string().ok_or_else(cut)?;
        let size = snap::raw::decompress_len(block).ok();
        let size = size.filter(|size| size / MAX_SNAPPY_RATIO <= block.len()).ok_or_else(wrong)?;
        blocks.push((block, total));
        total = total.checked_add(size).filter(|total| *total <= limit).ok_or(UnpackError::TooLarge)?;
    }
    let (mut content, mut decoder) = (vec![0; total], snap::raw::Decoder::new());
    for (block, start) in blocks {
        decoder.decompress(block, &mut content[start..]).map_err(|_| wrong())?;
    }
    Ok(content)
}
