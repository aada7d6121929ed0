//! Compression (deflate, RFC 1951, with a preset dictionary) and the checksum of links.
//!
//! The dictionary contains a frozen copy of the gallery, followed by common words and lines. The most useful come last,
//! because nearer matches take fewer bits. A scenario from that gallery needs about 60 characters instead of 1,000, and
//! an edited one only a few more. The dictionary fits in deflate's 32 KiB window.
//!
//! **Never edit the dictionary**, even when the gallery changes: any edit breaks existing links. A test pins its
//! checksum.

use super::{Damage, LinkError};
use crate::scenario::limits::MAX_TEXT_BYTES;
use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params, deflate_flags,
};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};
use std::sync::LazyLock;

pub(super) const DICTIONARY: &[u8] = include_bytes!("dictionary-1.txt");

/// One compressor with dynamic Huffman tables, and one with fixed tables. Both have read the dictionary, which takes
/// far longer than a usual text.
static PRIMED: LazyLock<[Box<CompressorOxide>; 2]> = LazyLock::new(|| {
    const BEST_LEVEL: i32 = 10;
    const RAW: i32 = -15;
    const DEFAULT_STRATEGY: i32 = 0;
    let own_tables = create_comp_flags_from_zip_params(BEST_LEVEL, RAW, DEFAULT_STRATEGY);
    [own_tables, own_tables | deflate_flags::TDEFL_FORCE_ALL_STATIC_BLOCKS].map(primed)
});

/// The sync flush ends on a byte boundary, so the remaining output can be inflated by itself, given the dictionary.
fn primed(flags: u32) -> Box<CompressorOxide> {
    let mut compressor = Box::new(CompressorOxide::new(flags));
    compress_to_output(&mut compressor, DICTIONARY, TDEFLFlush::Sync, |_| true);
    compressor
}

/// Deflates with dynamic or fixed Huffman tables, whichever gives the shorter result. Fixed tables win for short texts.
pub(super) fn deflate(text: &str) -> Vec<u8> {
    let [own, standard] = PRIMED.each_ref().map(|compressor| deflate_with(compressor.clone(), text));
    if own.len() < standard.len() { own } else { standard }
}

fn deflate_with(mut compressor: Box<CompressorOxide>, text: &str) -> Vec<u8> {
    let mut packed = Vec::new();
    compress_to_output(&mut compressor, text.as_bytes(), TDEFLFlush::Finish, |bytes| {
        packed.extend_from_slice(bytes);
        true
    });
    packed
}

/// Inflates a text of at most [`MAX_TEXT_BYTES`].
pub(super) fn inflate(packed: &[u8]) -> Result<String, LinkError> {
    // The dictionary precedes the output in one non-wrapping buffer. Back-references can reach it, and the buffer's
    // size limits the output.
    let mut buffer = vec![0; DICTIONARY.len() + MAX_TEXT_BYTES];
    buffer[..DICTIONARY.len()].copy_from_slice(DICTIONARY);
    let flags = inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
    let mut inflater = DecompressorOxide::new();
    let (status, read, written) = decompress(&mut inflater, packed, &mut buffer, DICTIONARY.len(), flags);
    match status {
        TINFLStatus::Done if read == packed.len() => {}
        TINFLStatus::HasMoreOutput => return Err(LinkError::TextTooLarge { limit_bytes: MAX_TEXT_BYTES }),
        _ => return Err(LinkError::Damaged(Damage::Content)),
    }
    let text = buffer.get(DICTIONARY.len()..DICTIONARY.len() + written).unwrap_or_default();
    String::from_utf8(text.to_vec()).map_err(|_| LinkError::Damaged(Damage::Content))
}

/// CRC-32 as in zip and PNG. It detects every error burst of up to 32 bits, and therefore every single wrong character.
pub(super) fn crc32(bytes: &[u8]) -> u32 {
    const POLYNOMIAL: u32 = 0xedb8_8320;
    !bytes.iter().fold(!0, |sum, byte| {
        (0..8).fold(sum ^ u32::from(*byte), |sum, _| if sum & 1 == 0 { sum >> 1 } else { (sum >> 1) ^ POLYNOMIAL })
    })
}
