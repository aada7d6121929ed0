//! Lists the members of zip and tar archives, and reads one. Nothing is unpacked to disk.

use super::Omission;
use super::sniff::HEAD_BYTES;
use super::stream::{Bookmark, ContentStream, FileStream};
use std::cell::RefCell;
use std::io::{self, ErrorKind, Read};
use std::rc::Rc;
use zip::{CompressionMethod, ZipArchive};

/// A bookmark takes 45 kB, so small members share one.
const BYTES_PER_BOOKMARK: u64 = 512 << 10;
const TAR_BLOCK: u64 = 512;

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
    },
}

pub(super) struct Listed {
    pub name: String,
    pub size: u64,
    /// The place and the first bytes.
    pub content: Result<(Place, Vec<u8>), Omission>,
}

/// Receives each file of an archive. An error stops the listing.
pub(super) type Visit<'a> = &'a mut dyn FnMut(Listed) -> io::Result<()>;

pub(super) fn list_zip(file: FileStream<'_>, visit: Visit<'_>) -> io::Result<()> {
    let mut archive = ZipArchive::new(file)?;
    for index in 0..archive.len() {
        let entry = archive.by_index_raw(index)?;
        let (name, size) = (entry.name()?.replace('\\', "/"), entry.size());
        let offset = entry.data_start().and_then(|offset| usize::try_from(offset).ok());
        let offset = offset.ok_or(ErrorKind::InvalidData)?;
        let content = match entry.compression() {
            _ if !entry.is_file() => continue,
            _ if entry.encrypted() => Err(Omission::Encrypted),
            CompressionMethod::STORE => Ok((Place::Zip { offset, is_deflated: false }, head(entry))),
            CompressionMethod::DEFLATE => {
                Ok((Place::Zip { offset, is_deflated: true }, head(flate2::read::DeflateDecoder::new(entry))))
            }
            _ => Err(Omission::OtherFormat),
        };
        visit(Listed { name, size, content })?;
    }
    Ok(())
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
    let (mut archive, mut total) = (tar::Archive::new(Shared(&stream)), 0_u64);
    for entry in archive.entries()? {
        let mut entry = entry?;
        let (name, size) = (String::from_utf8_lossy(&entry.path_bytes()).into_owned(), entry.size());
        total = total.saturating_add(size).saturating_add(TAR_BLOCK);
        if total > max_bytes {
            return Err(ErrorKind::FileTooLarge.into());
        }
        let kind = entry.header().entry_type();
        if !kind.is_file() && !kind.is_gnu_sparse() {
            continue;
        }
        let mut extensions = entry.pax_extensions()?.into_iter().flatten().flatten();
        let is_pax_sparse = extensions.any(|extension| extension.key_bytes().starts_with(b"GNU.sparse."));
        let place = Place::Tar { bookmark: bookmark.clone(), header: entry.raw_header_position() };
        let head = head(&mut entry);
        if head.len() as u64 + io::copy(&mut entry, &mut io::sink())? < size {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        visit(Listed {
            name,
            size,
            content: if is_pax_sparse { Err(Omission::OtherFormat) } else { Ok((place, head)) },
        })?;
        if stream.borrow().at.content_offset - bookmark.content_offset >= BYTES_PER_BOOKMARK {
            bookmark = Rc::new(stream.borrow().at.clone());
        }
    }
    Ok(())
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
        Place::Tar { ref bookmark, header } => {
            let mut stream = ContentStream::new(file, Bookmark::clone(bookmark));
            io::copy(&mut (&mut stream).take(header - bookmark.content_offset), &mut io::sink())?;
            let mut archive = tar::Archive::new(stream);
            let entry = archive.entries()?.next().ok_or(ErrorKind::UnexpectedEof)??;
            entry.take(size).read_to_end(bytes).map(drop)
        }
    }
}
