//! Touches fresh memory on a second core. The system maps each page when it is first written, which takes over a third
//! of the time for large files. In a browser there is no second thread, and these helpers only allocate.

use std::mem::MaybeUninit;
use std::sync::mpsc::{Receiver, sync_channel};
use std::thread;

const PAGE_BYTES: usize = 4096;
/// For less memory than this, a thread saves no time.
const LARGE_BYTES: usize = 4 << 20;
const VECTORS_AHEAD: usize = 3;

/// A source of empty vectors of one capacity.
pub(crate) struct Supply<T> {
    capacity: usize,
    supplied_bytes: usize,
    /// The thread that fills this channel ends when the receiver is dropped.
    touched: Option<Receiver<Vec<T>>>,
}

impl<T: Send + 'static> Supply<T> {
    pub fn new(capacity: usize) -> Self {
        Self { capacity, supplied_bytes: 0, touched: None }
    }

    pub fn take(&mut self) -> Vec<T> {
        let capacity = self.capacity;
        self.supplied_bytes += capacity * size_of::<T>();
        if self.touched.is_none() && is_worth_a_thread(self.supplied_bytes) {
            let (sender, receiver) = sync_channel(VECTORS_AHEAD);
            let fill = move || {
                loop {
                    let mut vector = Vec::with_capacity(capacity);
                    touch(vector.spare_capacity_mut());
                    let Ok(()) = sender.send(vector) else { return };
                }
            };
            self.touched = thread::Builder::new().spawn(fill).ok().map(|_| receiver);
        }
        let touched = self.touched.as_ref().and_then(|touched| touched.try_recv().ok());
        touched.unwrap_or_else(|| Vec::with_capacity(capacity))
    }
}

/// Touches a buffer's spare capacity on two threads.
pub(crate) fn prepare(buffer: &mut Vec<u8>) {
    let spare = buffer.spare_capacity_mut();
    if is_worth_a_thread(spare.len()) {
        let (first, second) = spare.split_at_mut(spare.len() / 2);
        thread::scope(|scope| {
            // Without the thread, the pages are mapped later.
            drop(thread::Builder::new().spawn_scoped(scope, || touch(second)));
            touch(first);
        });
    }
}

fn is_worth_a_thread(bytes: usize) -> bool {
    !cfg!(target_arch = "wasm32") && bytes > LARGE_BYTES
}

fn touch<T>(memory: &mut [MaybeUninit<T>]) {
    let per_page = (PAGE_BYTES / size_of::<T>()).max(1);
    memory.iter_mut().step_by(per_page).for_each(|item| *item = MaybeUninit::zeroed());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn touched_vectors_are_empty_and_have_their_capacity() {
        let mut supply = Supply::<u64>::new(1 << 16);
        let vectors: Vec<_> = (0..32).map(|_| supply.take()).collect();
        assert!(supply.touched.is_some());
        assert!(vectors.iter().all(|vector| vector.is_empty() && vector.capacity() == 1 << 16));
        let mut buffer = Vec::with_capacity(2 * LARGE_BYTES);
        buffer.push(7);
        prepare(&mut buffer);
        assert_eq!(buffer, [7]);
    }
}
