//! The cache of replayed events.

use crate::session::disposal::discard;
use crate::session::{EventView, TraceView};
use std::collections::VecDeque;
use std::rc::Rc;

/// The capacity of the block cache. [`MAX_CACHED_MESSAGES`] also limits the cache.
const MAX_CACHED_BLOCKS: usize = 64;
/// The maximum number of messages in the block cache. The limit leaves room for the events that the flow
/// shows, even if half of them are broadcasts among 99 nodes.
const MAX_CACHED_MESSAGES: usize = 200_000;

/// The views of up to `KEYFRAME_EVENTS` consecutive events and of the messages they sent.
#[derive(Clone, Default, Debug)]
pub(super) struct EventBlock {
    pub first_message: u32,
    pub events: Vec<Rc<EventView>>,
    pub messages: Vec<Rc<TraceView>>,
}

/// Cached blocks with their numbers, oldest first.
#[derive(Clone, Default, Debug)]
pub(super) struct BlockCache(pub VecDeque<(usize, Rc<EventBlock>)>);

impl Drop for BlockCache {
    fn drop(&mut self) {
        discard(std::mem::take(&mut self.0).into(), 1);
    }
}

impl BlockCache {
    pub fn get(&self, number: usize) -> Option<Rc<EventBlock>> {
        self.0.iter().rev().find(|(known, _)| *known == number).map(|(_, block)| Rc::clone(block))
    }

    pub fn get_mut(&mut self, number: usize) -> Option<&mut EventBlock> {
        self.0.iter_mut().rev().find(|(known, _)| *known == number).map(|(_, block)| Rc::make_mut(block))
    }

    pub fn put(&mut self, number: usize, block: Rc<EventBlock>) {
        let messages = |cache: &Self| cache.0.iter().map(|(_, block)| block.messages.len()).sum::<usize>();
        while self.0.len() >= MAX_CACHED_BLOCKS || messages(self) > MAX_CACHED_MESSAGES {
            self.0.pop_front();
        }
        self.0.push_back((number, block));
    }
}
