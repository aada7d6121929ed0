//! Expands the sparse files of a POSIX tar archive, which the tar crate does not know. ZooKeeper pads its logs with
//! holes. GNU tar's manual describes the formats 0.0, 0.1 and 1.0.

use super::archive::TAR_BLOCK;
use std::io::{self, ErrorKind, Read};
use std::rc::Rc;

const MAX_MAP_NUMBERS: usize = 1 << 20;

pub(super) struct Sparse {
    pub name: Option<String>,
    /// The size with the holes.
    pub size: u64,
    pub map: Map,
}

/// The offset and the length of each stored part.
#[derive(Clone)]
pub(super) enum Map {
    Listed(Rc<[u64]>),
    BeforeContent,
}

fn damaged() -> io::Error {
    io::Error::other("the map of a sparse file is damaged")
}

impl Sparse {
    /// Returns `None` for a member that is not sparse in this way.
    pub fn of(entry: &mut tar::Entry<'_, impl Read>) -> io::Result<Option<Self>> {
        let (mut name, mut size, mut listed, mut is_before_content) = (None, None, Vec::new(), false);
        let number = |text: &str| text.parse::<u64>().map_err(|_| damaged());
        for extension in entry.pax_extensions()?.into_iter().flatten().flatten() {
            let Some(key) = extension.key_bytes().strip_prefix(b"GNU.sparse.") else { continue };
            let value = String::from_utf8_lossy(extension.value_bytes());
            match key {
                b"name" => name = Some(value.into_owned()),
                b"size" | b"realsize" => size = Some(number(&value)?),
                b"offset" | b"numbytes" => listed.push(number(&value)?),
                b"map" => listed = value.split(',').map(number).collect::<Result<_, _>>()?,
                b"major" => is_before_content = value != "0",
                _ => {}
            }
        }
        let map = if is_before_content { Map::BeforeContent } else { Map::Listed(listed.into()) };
        Ok(size.map(|size| Self { name, size, map }))
    }
}

impl Map {
    /// Appends the first `size` bytes of the file.
    pub fn expand(&self, mut stored: impl Read, size: u64, bytes: &mut Vec<u8>) -> io::Result<()> {
        let numbers = match self {
            Self::Listed(numbers) => numbers.clone(),
            Self::BeforeContent => read_map(&mut stored)?,
        };
        let start = bytes.len();
        for &[offset, length] in numbers.as_chunks::<2>().0.iter().take_while(|[offset, _]| *offset < size) {
            if offset < (bytes.len() - start) as u64 {
                return Err(damaged());
            }
            bytes.resize(start + offset as usize, 0);
            let wanted = length.min(size - offset);
            if (stored.by_ref().take(wanted).read_to_end(bytes)? as u64) < wanted {
                return Err(ErrorKind::UnexpectedEof.into());
            }
        }
        bytes.resize(start + size as usize, 0);
        Ok(())
    }
}

/// The map has one decimal number in each line, begins with the count of parts, and is padded to whole blocks.
fn read_map(stored: &mut impl Read) -> io::Result<Rc<[u64]>> {
    let (mut numbers, mut number, mut block) = (Vec::new(), 0_u64, [0; TAR_BLOCK as usize]);
    while numbers.len() <= MAX_MAP_NUMBERS {
        stored.read_exact(&mut block)?;
        for byte in block {
            if byte != b'\n' {
                let digit = char::from(byte).to_digit(10);
                number =
                    digit.and_then(|digit| number.checked_mul(10)?.checked_add(digit.into())).ok_or_else(damaged)?;
                continue;
            }
            numbers.push(std::mem::take(&mut number));
            if numbers[0].checked_mul(2) == Some(numbers.len() as u64 - 1) {
                return Ok(numbers[1..].into());
            }
        }
    }
    Err(damaged())
}
