//! Lists the members of zip and tar archives, and reads one. Nothing is unpacked to disk.

use super::Omission;
use super::sniff::HEAD_BYTES;
use super::sparse::{Map, Sparse};
use super::stream::{Bookmark, ContentStream, FileStream};
use std::cell::RefCell;
use std::io::{self, ErrorKind, Read};
use std::rc::Rc;
use zip::result::ZipError;
use zip::{CompressionMethod, ZipArchive};

/// A bookmark takes 45 kB, so small members share one.
const BYTES_PER_BOOKMARK: u64 = 512 << 10;
pub(super) const TAR_BLOCK: u64 = 512;

/// Where a member's content is.
#[derive(Clone)]
pub(super) enum Place {
    Zip {
        offset: usize,
        is_deflated: bool,
    },
    /// The member's header lies at `header` in the archive's content, at or after the bookmark.
    Tar {
        bookmark: Rc<Bookmark>,
        header: u64,
        sparse: Option<Map>,
    },
}

#[derive(Clone)]
pub(super) struct Stored {
    pub size: u64,
    /// The place and the first bytes.
    pub content: Result<(Place, Vec<u8>), Omission>,
}

pub(super) enum Listed {
    File(Stored),
    Folder,
    Link { target: String, is_hard: bool },
}

/// Receives each member of an archive with its name. An error stops the listing.
pub(super) type Visit<'a> = &'a mut dyn FnMut(&str, Listed) -> io::Result<()>;

pub(super) fn list_zip(file: FileStream<'_>, visit: Visit<'_>) -> io::Result<()> {
    let mut archive = ZipArchive::new(file).map_err(|error| match error {
        ZipError::InvalidArchive(_) => io::Error::other("it is cut off, or the list of files at its end is damaged"),
        other => other.into(),
    })?;
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index)?;
        let (name, size, is_link) = (entry.name()?.replace('\\', "/"), entry.size(), entry.is_symlink());
        let offset = entry.data_start().and_then(|offset| usize::try_from(offset).ok());
        let offset = offset.ok_or(ErrorKind::InvalidData)?;
        if entry.is_dir() {
            visit(&name, Listed::Folder)?;
            continue;
        }
        let content = match entry.compression() {
            _ if entry.encrypted() => Err(Omission::Encrypted),
            CompressionMethod::STORE => Ok((Place::Zip { offset, is_deflated: false }, head(entry))),
            CompressionMethod::DEFLATE => {
                Ok((Place::Zip { offset, is_deflated: true }, head(flate2::read::DeflateDecoder::new(entry))))
            }
            _ => Err(Omission::OtherFormat),
        };
        let listed = match content {
            Ok((_, target)) if is_link => Listed::Link { target: lossy(&target), is_hard: false },
            content => Listed::File(Stored { size, content }),
        };
        visit(&name, listed)?;
    }
    Ok(())
}

fn lossy(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Lets the listing see the stream's bookmark while the tar crate reads.
struct Shared<'a, 'b>(&'a RefCell<ContentStream<'b>>);

impl Read for Shared<'_, '_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        self.0.borrow_mut().read(into)
    }
}

pub(super) fn list_tar(file: FileStream<'_>, is_packed: bool, max_bytes: u64, visit: Visit<'_>) -> io::Result<()> {
    let mut bookmark = Rc::new(if is_packed { Bookmark::gzip() } else { Bookmark::plain(0) });
    let stream = RefCell::new(ContentStream::new(file, Bookmark::clone(&bookmark)));
    let (mut archive, mut room, mut end) = (tar::Archive::new(Shared(&stream)), max_bytes, 0);
    // The tar crate has several messages for an early end.
    let plain =
        |error| if matches!(Shared(&stream).read(&mut [0]), Ok(0)) { ErrorKind::UnexpectedEof.into() } else { error };
    for entry in archive.entries()? {
        let mut entry = entry.map_err(plain)?;
        let sparse = if is_file(&entry) { Sparse::of(&mut entry)? } else { None };
        let size = entry.size().max(sparse.as_ref().map_or(0, |sparse| sparse.size));
        room = room.checked_sub(size.saturating_add(TAR_BLOCK)).ok_or(ErrorKind::FileTooLarge)?;
        let name = sparse.as_ref().and_then(|sparse| sparse.name.clone()).unwrap_or_else(|| lossy(&entry.path_bytes()));
        if let Some(listed) = tar_member(entry, sparse, &bookmark)? {
            visit(&name, listed)?;
        }
        end = stream.borrow().at.content_offset;
        if end - bookmark.content_offset >= BYTES_PER_BOOKMARK {
            bookmark = Rc::new(stream.borrow().at.clone());
        }
    }
    // The tar crate takes a cut between two members for the end, although a block of zeros is missing then.
    if stream.borrow().at.content_offset <= end.next_multiple_of(TAR_BLOCK) {
        return Err(ErrorKind::UnexpectedEof.into());
    }
    check_padding(Shared(&stream).take(max_bytes))
}

fn is_file(entry: &tar::Entry<'_, impl Read>) -> bool {
    let kind = entry.header().entry_type();
    kind.is_file() || kind.is_gnu_sparse() || kind.is_contiguous()
}

/// Reads a member to its end. Returns `None` for a device and the like.
fn tar_member(
    entry: tar::Entry<'_, impl Read>,
    sparse: Option<Sparse>,
    bookmark: &Rc<Bookmark>,
) -> io::Result<Option<Listed>> {
    let (kind, header, size) = (entry.header().entry_type(), entry.raw_header_position(), entry.size());
    let (is_file, target) = (is_file(&entry), lossy(&entry.link_name_bytes().unwrap_or_default()));
    let (mut stored, mut head) = (entry.take(size), Vec::new());
    let size = sparse.as_ref().map_or(size, |sparse| sparse.size);
    let sparse = sparse.map(|sparse| sparse.map);
    append(&mut stored, sparse.as_ref(), size.min(HEAD_BYTES as u64), &mut head)?;
    io::copy(&mut stored, &mut io::sink())?;
    if stored.limit() > 0 {
        return Err(ErrorKind::UnexpectedEof.into());
    }
    Ok(if is_file {
        let place = Place::Tar { bookmark: bookmark.clone(), header, sparse };
        Some(Listed::File(Stored { size, content: Ok((place, head)) }))
    } else if kind.is_hard_link() || kind.is_symlink() {
        Some(Listed::Link { target, is_hard: kind.is_hard_link() })
    } else {
        kind.is_dir().then_some(Listed::Folder)
    })
}

/// Reads what follows the last member, because gzip's checksum comes after that.
fn check_padding(mut rest: impl Read) -> io::Result<()> {
    let mut block = [0; HEAD_BYTES];
    loop {
        match rest.read(&mut block)? {
            0 => return Ok(()),
            count if block[..count].iter().all(|byte| *byte == 0) => {}
            _ => return Err(io::Error::other("more data follows the mark of its end")),
        }
    }
}

fn append(stored: impl Read, sparse: Option<&Map>, size: u64, bytes: &mut Vec<u8>) -> io::Result<()> {
    match sparse {
        Some(map) => map.expand(stored, size, bytes),
        None => stored.take(size).read_to_end(bytes).map(drop),
    }
}

/// Returns the first bytes, as far as they can be read. Reading the member reports any error again.
fn head(content: impl Read) -> Vec<u8> {
    let mut head = Vec::new();
    drop(content.take(HEAD_BYTES as u64).read_to_end(&mut head));
    head
}

/// Appends a member's content, which has `size` bytes.
pub(super) fn read(file: FileStream<'_>, place: &Place, size: u64, bytes: &mut Vec<u8>) -> io::Result<()> {
    match *place {
        Place::Zip { offset, is_deflated } => {
            let at = if is_deflated { Bookmark::deflated(offset) } else { Bookmark::plain(offset) };
            ContentStream::new(file, at).take(size).read_to_end(bytes).map(drop)
        }
        Place::Tar { ref bookmark, header, ref sparse } => {
            let mut stream = ContentStream::new(file, Bookmark::clone(bookmark));
            io::copy(&mut (&mut stream).take(header - bookmark.content_offset), &mut io::sink())?;
            let mut archive = tar::Archive::new(stream);
            let entry = archive.entries()?.next().ok_or(ErrorKind::UnexpectedEof)??;
            append(entry, sparse.as_ref(), size, bytes)
        }
    }
}
