//! Reads a file, or the deflated data in it, as a stream.

use crate::Source;
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZError, MZFlush, MZStatus};
use std::io::{self, BufRead, ErrorKind, Read, Seek, SeekFrom};

const BUFFER_BYTES: usize = 256 << 10;
pub(super) const DAMAGED: &str = "the compressed data is damaged";

pub(super) struct FileStream<'a> {
    source: &'a mut dyn Source,
    file: usize,
    size: usize,
    position: usize,
    buffer: Vec<u8>,
    buffer_start: usize,
}

impl<'a> FileStream<'a> {
    pub fn new(source: &'a mut dyn Source, file: usize, size: usize) -> Self {
        Self { source, file, size, position: 0, buffer: Vec::new(), buffer_start: 0 }
    }
}

impl BufRead for FileStream<'_> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        if !(self.buffer_start..self.buffer_start + self.buffer.len()).contains(&self.position) {
            let range = self.position..self.size.min(self.position.saturating_add(BUFFER_BYTES));
            self.buffer.clear();
            self.buffer_start = self.position;
            if !range.is_empty() {
                self.buffer.reserve(range.len());
                self.source.read(self.file, range, &mut self.buffer).map_err(io::Error::other)?;
            }
        }
        Ok(&self.buffer[self.position - self.buffer_start..])
    }

    fn consume(&mut self, amount: usize) {
        self.position += amount;
    }
}

impl Read for FileStream<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = self.fill_buf()?.read(into)?;
        self.consume(count);
        Ok(count)
    }
}

impl Seek for FileStream<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = match to {
            SeekFrom::Start(offset) => Some(offset),
            SeekFrom::End(offset) => (self.size as u64).checked_add_signed(offset),
            SeekFrom::Current(offset) => (self.position as u64).checked_add_signed(offset),
        };
        self.position = position.and_then(|position| position.try_into().ok()).ok_or(ErrorKind::InvalidInput)?;
        Ok(self.position as u64)
    }
}

/// A place in a file from which its content can be read on. flate2 cannot copy its state, and without such copies each
/// member of a `.tar.gz` would need all earlier ones unpacked again.
#[derive(Clone)]
pub(super) struct Bookmark {
    offset: usize,
    /// `None` if the content is not deflated.
    state: Option<Box<InflateState>>,
    /// The checksum of the current part of a gzip file. `None` for other files.
    gzip_checksum: Option<crc32fast::Hasher>,
    is_at_gzip_header: bool,
    is_at_gzip_trailer: bool,
    /// The number of content bytes before this place.
    pub content_offset: u64,
}

impl Bookmark {
    pub fn plain(offset: usize) -> Self {
        Self {
            offset,
            state: None,
            gzip_checksum: None,
            is_at_gzip_header: false,
            is_at_gzip_trailer: false,
            content_offset: 0,
        }
    }

    pub fn deflated(offset: usize) -> Self {
        Self { state: Some(InflateState::new_boxed(DataFormat::Raw)), ..Self::plain(offset) }
    }

    pub fn gzip() -> Self {
        Self { gzip_checksum: Some(crc32fast::Hasher::new()), is_at_gzip_header: true, ..Self::deflated(0) }
    }
}

/// The content of a file from a bookmark on.
pub(super) struct ContentStream<'a> {
    file: FileStream<'a>,
    pub at: Bookmark,
}

impl<'a> ContentStream<'a> {
    pub fn new(mut file: FileStream<'a>, at: Bookmark) -> Self {
        file.position = at.offset;
        Self { file, at }
    }

    fn inflate(&mut self, into: &mut [u8]) -> io::Result<usize> {
        loop {
            if self.at.is_at_gzip_trailer {
                self.check_gzip_trailer()?;
            }
            let Some(state) = &mut self.at.state else { return self.file.read(into) };
            if self.at.is_at_gzip_header {
                if !skip_gzip_header(&mut self.file)? {
                    return Ok(0);
                }
                state.reset(DataFormat::Raw);
                self.at.is_at_gzip_header = false;
            }
            let result = inflate(state, self.file.fill_buf()?, into, MZFlush::None);
            self.file.consume(result.bytes_consumed);
            self.at.gzip_checksum.iter_mut().for_each(|checksum| checksum.update(&into[..result.bytes_written]));
            match result.status {
                Ok(MZStatus::StreamEnd) if self.at.gzip_checksum.is_some() => self.at.is_at_gzip_trailer = true,
                Ok(MZStatus::StreamEnd) => return Ok(result.bytes_written),
                Ok(_) | Err(MZError::Buf) if result.bytes_consumed + result.bytes_written > 0 => {}
                Ok(_) | Err(MZError::Buf) => return Err(ErrorKind::UnexpectedEof.into()),
                Err(_) => return Err(io::Error::other(DAMAGED)),
            }
            if result.bytes_written > 0 {
                return Ok(result.bytes_written);
            }
        }
    }

    /// A gzip file may have several parts. Each ends with a checksum and a length.
    fn check_gzip_trailer(&mut self) -> io::Result<()> {
        let mut trailer = [0; 8];
        self.file.read_exact(&mut trailer)?;
        (self.at.is_at_gzip_trailer, self.at.is_at_gzip_header) = (false, true);
        let checksum = self.at.gzip_checksum.replace(crc32fast::Hasher::new()).unwrap_or_default().finalize();
        if trailer.starts_with(&checksum.to_le_bytes()) { Ok(()) } else { Err(io::Error::other(DAMAGED)) }
    }
}

impl Read for ContentStream<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let count = if into.is_empty() { 0 } else { self.inflate(into)? };
        self.at.offset = self.file.position;
        self.at.content_offset += count as u64;
        Ok(count)
    }
}

/// Skips a header as in RFC 1952. Returns `false` if none follows.
fn skip_gzip_header(file: &mut FileStream<'_>) -> io::Result<bool> {
    const CHECKSUM: u8 = 2;
    const EXTRA: u8 = 4;
    const NAME: u8 = 8;
    const COMMENT: u8 = 16;
    if file.fill_buf()?.first() != Some(&0x1f) {
        return Ok(false);
    }
    let mut header = [0; 10];
    file.read_exact(&mut header)?;
    let has = |flag: u8| header[3] & flag != 0;
    if has(EXTRA) {
        let mut length = [0; 2];
        file.read_exact(&mut length)?;
        file.seek(SeekFrom::Current(u16::from_le_bytes(length).into()))?;
    }
    for _ in [NAME, COMMENT].into_iter().filter(|flag| has(*flag)) {
        file.skip_until(0)?;
    }
    file.seek(SeekFrom::Current(if has(CHECKSUM) { 2 } else { 0 })).map(|_| true)
}
