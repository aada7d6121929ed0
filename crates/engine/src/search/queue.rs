//! The queue of states that wait to be expanded.
//!
//! One buffer would grow by doubling, and need three times its content for a moment. WebAssembly never gives such
//! memory back. Blocks of one size leave no holes, because each new block can take the place of an old one.

use super::visited::Full;
use std::collections::VecDeque;

const BLOCK_LEN: usize = 1 << 12;

#[derive(Clone, Debug)]
pub(super) struct Queue<T> {
    /// No block is empty.
    blocks: VecDeque<VecDeque<T>>,
    len: usize,
}

impl<T> Default for Queue<T> {
    fn default() -> Self {
        Self { blocks: VecDeque::new(), len: 0 }
    }
}

impl<T> Queue<T> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn push_back(&mut self, item: T) -> Result<(), Full> {
        match self.blocks.back_mut().filter(|block| block.len() < BLOCK_LEN) {
            Some(block) => block.push_back(item),
            None => self.blocks.push_back(block_with(item)?),
        }
        self.len += 1;
        Ok(())
    }

    #[cfg(any(test, feature = "threads"))]
    pub fn push_front(&mut self, item: T) -> Result<(), Full> {
        match self.blocks.front_mut().filter(|block| block.len() < BLOCK_LEN) {
            Some(block) => block.push_front(item),
            None => self.blocks.push_front(block_with(item)?),
        }
        self.len += 1;
        Ok(())
    }

    pub fn pop_front(&mut self) -> Option<T> {
        let block = self.blocks.front_mut()?;
        let item = block.pop_front();
        if block.is_empty() {
            self.blocks.pop_front();
        }
        self.len -= 1;
        item
    }

    /// Removes items from the front, as the iterator advances.
    #[cfg(any(test, feature = "threads"))]
    pub fn take(&mut self, count: usize) -> impl Iterator<Item = T> {
        std::iter::from_fn(|| self.pop_front()).take(count)
    }
}

fn block_with<T>(item: T) -> Result<VecDeque<T>, Full> {
    let mut block = VecDeque::new();
    block.try_reserve_exact(BLOCK_LEN).map_err(|_| Full)?;
    block.push_back(item);
    Ok(block)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_its_order_and_at_most_two_spare_blocks() {
        let mut queue = Queue::default();
        (0..5 * BLOCK_LEN).try_for_each(|item| queue.push_back(item)).expect("room");
        let taken: Vec<_> = queue.take(2 * BLOCK_LEN + 7).collect();
        taken.into_iter().skip(BLOCK_LEN - 3).rev().try_for_each(|item| queue.push_front(item)).expect("room");
        let capacity: usize = queue.blocks.iter().map(VecDeque::capacity).sum();
        assert!(capacity <= queue.len() + 2 * BLOCK_LEN, "{capacity} for {}", queue.len());
        assert!(queue.take(usize::MAX).eq(BLOCK_LEN - 3..5 * BLOCK_LEN));
        assert_eq!((queue.len(), queue.pop_front()), (0, None));
    }
}
