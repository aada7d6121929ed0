//! Counts the work and the memory of a call.

use rquickjs::allocator::{Allocator, RustAllocator};
use std::cell::Cell;
use std::rc::Rc;

/// QuickJS interrupts a script after every 10,000 branches and calls, so this allows a million of them.
pub(crate) const MAX_INTERRUPTS: i32 = 100;
const MAX_LIVE_BYTES: usize = 16 << 20;
/// QuickJS counts an operation on a string or an array as one, whatever its size. This bounds that size.
const MAX_BLOCK_BYTES: usize = 2 << 20;
/// The bytes that one call may allocate in all, which bounds the time that it spends on copying.
const MAX_ALLOCATED_BYTES: usize = 256 << 20;
/// Counting the work of a built-in function can allocate as much as the function does.
const MAX_EXTENDED_BYTES: usize = 4 * MAX_ALLOCATED_BYTES;
/// Both sizes allow about 500 nested calls. WebAssembly keeps most of a frame on the browser's own stack.
pub const MAX_STACK_BYTES: usize = if cfg!(target_arch = "wasm32") { 96 << 10 } else { 384 << 10 };

#[derive(Default)]
pub struct Meter {
    /// A refund may come before its interrupt, so this can be negative.
    pub interrupts: Cell<i32>,
    allowed_interrupts: Cell<i32>,
    live_bytes: Cell<usize>,
    allocated_bytes: Cell<usize>,
    allowed_bytes: Cell<usize>,
    is_out_of_memory: Cell<bool>,
}

impl Meter {
    pub fn start_call(&self, allowed_interrupts: i32) {
        self.allowed_interrupts.set(allowed_interrupts);
        self.interrupts.set(0);
        self.allocated_bytes.set(0);
        self.allowed_bytes.set(MAX_ALLOCATED_BYTES);
    }

    /// Lets the call allocate more, because `meter.js` has allowed it more work.
    pub(crate) fn extend(&self) {
        self.allowed_bytes.set(MAX_EXTENDED_BYTES);
    }

    /// Counts an interrupt, and returns whether the call must stop.
    pub fn interrupt(&self) -> bool {
        self.interrupts.set(self.interrupts.get() + 1);
        self.exceeded().is_some()
    }

    /// Takes back an interrupt, for steps that `meter.js` took. A call that has exceeded a limit stays refused.
    pub(crate) fn refund(&self) {
        if self.exceeded().is_none() {
            self.interrupts.set(self.interrupts.get() - 1);
        }
    }

    /// Returns the keyword of the limit that the call has exceeded.
    pub fn exceeded(&self) -> Option<&'static str> {
        match self.is_out_of_memory.get() {
            true => Some("out-of-memory"),
            false => (self.interrupts.get() > self.allowed_interrupts.get()).then_some("endless-loop"),
        }
    }

    fn allows(&self, bytes: usize) -> bool {
        // After the first failure, QuickJS needs a little memory for the error that names the line.
        let spare = if self.is_out_of_memory.get() && bytes <= 16 << 10 { 1 << 20 } else { 0 };
        let fits = bytes <= MAX_BLOCK_BYTES
            && self.live_bytes.get() + bytes <= MAX_LIVE_BYTES + spare
            && self.allocated_bytes.get() + bytes <= self.allowed_bytes.get() + spare;
        match fits {
            true => self.allocated_bytes.set(self.allocated_bytes.get() + bytes),
            false => self.is_out_of_memory.set(true),
        }
        fits
    }
}

/// QuickJS's own limit does not work in WebAssembly, where it cannot learn the size of a block.
pub struct MeteredAllocator(pub Rc<Meter>);

impl MeteredAllocator {
    /// Allocates `bytes` with `allocate`, in place of a block of `replaced` bytes.
    fn metered(&self, bytes: usize, replaced: usize, allocate: impl FnOnce() -> *mut u8) -> *mut u8 {
        let block = if self.0.allows(bytes) { allocate() } else { std::ptr::null_mut() };
        if !block.is_null() {
            // SAFETY: `RustAllocator` has just returned this block.
            self.0.live_bytes.set(self.0.live_bytes.get() - replaced + unsafe { Self::usable_size(block) });
        }
        block
    }
}

// SAFETY: every block comes from `RustAllocator`, and goes back to it.
unsafe impl Allocator for MeteredAllocator {
    fn alloc(&mut self, size: usize) -> *mut u8 {
        self.metered(size, 0, || RustAllocator.alloc(size))
    }

    fn calloc(&mut self, count: usize, size: usize) -> *mut u8 {
        self.metered(count.saturating_mul(size), 0, || RustAllocator.calloc(count, size))
    }

    unsafe fn dealloc(&mut self, block: *mut u8) {
        // SAFETY: the caller guarantees that this allocator returned the block.
        unsafe {
            self.0.live_bytes.set(self.0.live_bytes.get() - Self::usable_size(block));
            RustAllocator.dealloc(block);
        }
    }

    unsafe fn realloc(&mut self, block: *mut u8, size: usize) -> *mut u8 {
        if block.is_null() {
            return self.alloc(size);
        }
        // SAFETY: the caller guarantees that this allocator returned the block.
        unsafe { self.metered(size, Self::usable_size(block), || RustAllocator.realloc(block, size)) }
    }

    unsafe fn usable_size(block: *mut u8) -> usize {
        // SAFETY: the caller guarantees that this allocator returned the block.
        unsafe { RustAllocator::usable_size(block) }
    }
}
