//! Storage that grows in chunks. Doubling a vector would need three times its size for a moment, and WebAssembly never
//! returns that memory.

use crate::memory::Supply;
use std::ops::{Index, IndexMut};

const CHUNK_ITEMS: usize = 1 << 14;
const CHUNK_BYTES: usize = 1 << 20;

pub(crate) struct Chunks<T> {
    chunks: Vec<Vec<T>>,
    supply: Supply<T>,
}

impl<T: Send + 'static> Default for Chunks<T> {
    fn default() -> Self {
        Self { chunks: Vec::new(), supply: Supply::new(CHUNK_ITEMS) }
    }
}

impl<T: Send + 'static> Chunks<T> {
    pub fn len(&self) -> u32 {
        self.chunks.last().map_or(0, |last| (self.chunks.len() - 1) * CHUNK_ITEMS + last.len()) as u32
    }

    // Inlined for the same reason as `Arena::push`.
    #[inline(always)]
    pub fn push(&mut self, item: T) {
        match self.chunks.last_mut() {
            Some(last) if last.len() < CHUNK_ITEMS => last.push(item),
            first => {
                let mut chunk = if first.is_none() { Vec::new() } else { self.supply.take() };
                chunk.push(item);
                self.chunks.push(chunk);
            }
        }
    }

    pub fn pop(&mut self) -> Option<T> {
        self.chunks.pop_if(|last| last.is_empty());
        self.chunks.last_mut()?.pop()
    }

    pub fn bytes(&self) -> usize {
        self.len() as usize * size_of::<T>()
    }
}

impl<T> Index<u32> for Chunks<T> {
    type Output = T;

    fn index(&self, index: u32) -> &T {
        &self.chunks[index as usize / CHUNK_ITEMS][index as usize % CHUNK_ITEMS]
    }
}

impl<T> IndexMut<u32> for Chunks<T> {
    fn index_mut(&mut self, index: u32) -> &mut T {
        &mut self.chunks[index as usize / CHUNK_ITEMS][index as usize % CHUNK_ITEMS]
    }
}

/// The place of some bytes in an [`Arena`].
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Span {
    chunk: u32,
    start: u32,
    pub length: u32,
}

pub(crate) struct Arena {
    chunks: Vec<Vec<u8>>,
    bytes: usize,
    supply: Supply<u8>,
}

impl Default for Arena {
    fn default() -> Self {
        // The first chunk stays empty, so that the default span is valid.
        Self { chunks: vec![Vec::new()], bytes: 0, supply: Supply::new(CHUNK_BYTES) }
    }
}

impl Arena {
    // A span that is returned through memory makes the processor wait for all earlier writes.
    #[inline(always)]
    pub fn push(&mut self, bytes: &[u8]) -> Span {
        if self.chunks.last().is_none_or(|last| last.capacity() - last.len() < bytes.len()) {
            let capacity = bytes.len().max(self.bytes.clamp(256, CHUNK_BYTES));
            self.chunks.push(if capacity == CHUNK_BYTES { self.supply.take() } else { Vec::with_capacity(capacity) });
            self.bytes += capacity;
        }
        let chunk = self.chunks.len() - 1;
        let start = self.chunks[chunk].len() as u32;
        self.chunks[chunk].extend_from_slice(bytes);
        Span { chunk: chunk as u32, start, length: bytes.len() as u32 }
    }

    pub fn get(&self, span: Span) -> &[u8] {
        &self.chunks[span.chunk as usize][span.start as usize..][..span.length as usize]
    }

    pub fn bytes(&self) -> usize {
        self.bytes
    }
}
