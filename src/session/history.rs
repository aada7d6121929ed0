//! The events and messages of a branch.
//!
//! Only a small index is stored permanently. Full views are rebuilt on demand by replaying one block of events, and
//! recent blocks are cached. A long run therefore needs little memory, and a short run stays cached entirely.

use super::lost::Lost;
use super::reel::Reel;
use super::told::ToldIndex;
use super::{EventView, Happening, TraceEnd, TraceHold, TraceView, Words};
use crate::protocol::{Map, NodeId, Slot, Value, Vote};
use crate::sim::{KEYFRAME_EVENTS, LossCause, Moment};
use crate::world::Property;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

/// The capacity of the block cache. [`MOST_MESSAGES`] also limits the cache.
const MOST_BLOCKS: usize = 64;
/// Enough for the 1,500 events that the diagram shows of 99 nodes, if each event is a broadcast.
const MOST_MESSAGES: usize = 200_000;

/// The `ended_by` of a message in flight.
const NONE_YET: u32 = u32::MAX;

/// A cheap handle to everything simulated in a branch, including events after the cursor. Playing only appends to it.
#[derive(Clone, Copy)]
pub struct History<'a> {
    chronicle: &'a Chronicle,
    pub(super) reel: &'a dyn Reel,
}

/// A notable event: a command, a fault or a restart.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Noted {
    /// The event's index.
    pub place: usize,
    /// Whether a command caused the event.
    pub commanded: bool,
    /// Whether the event is a fault, such as a crash, a loss or a cut.
    pub fault: bool,
    /// Whether a message was lost or a connection broke.
    pub loss: bool,
    /// The node that went down (false) or came up (true).
    pub turned: Option<(NodeId, bool)>,
}

impl<'a> History<'a> {
    pub fn event_count(self) -> usize {
        self.reel.moments().len()
    }

    pub fn is_empty(self) -> bool {
        self.event_count() == 0
    }

    /// Returns the moment right after each event.
    pub fn moments(self) -> &'a [Moment] {
        self.reel.moments()
    }

    /// Returns the event with this index.
    pub fn event(self, place: usize) -> Option<Rc<EventView>> {
        // After a seek, callers often need only the last event, which is available without replaying its block.
        let again = || self.reel.event_again(place, self.chronicle).map(Rc::new);
        if let Some(event) = self.known(place).is_none().then(again).flatten() {
            return Some(event);
        }
        let block = self.block(place)?;
        block.events.get(place % KEYFRAME_EVENTS).cloned()
    }

    pub fn events(self) -> impl DoubleEndedIterator<Item = Rc<EventView>> + 'a {
        (0..self.event_count()).filter_map(move |place| self.event(place))
    }

    pub fn last_event(self) -> Option<Rc<EventView>> {
        self.event(self.event_count().checked_sub(1)?)
    }

    /// Returns the number of messages ever sent.
    pub fn message_count(self) -> usize {
        self.chronicle.fates.len()
    }

    pub fn message(self, id: u32) -> Option<Rc<TraceView>> {
        let sent_by = self.chronicle.fates.get(id as usize)?.sent_by as usize;
        let again = || self.reel.message_again(id, sent_by).filter(|_| !self.chronicle.held.contains_key(&id));
        if let Some(mut trace) = self.known(sent_by).is_none().then(again).flatten() {
            self.chronicle.tell_end(id, &mut trace, self.moments());
            return Some(Rc::new(trace));
        }
        let block = self.block(sent_by)?;
        block.messages.get((id - block.first_message) as usize).cloned()
    }

    /// Iterates over all messages ever sent. A message's ID is its index in this sequence.
    pub fn messages(self) -> impl Iterator<Item = Rc<TraceView>> + 'a {
        (0..self.message_count() as u32).filter_map(move |id| self.message(id))
    }

    /// Returns the number of messages sent before the event with this index.
    pub fn sent_before(self, place: usize) -> usize {
        self.chronicle.sent_before(place)
    }

    /// Returns the number of messages in flight after `position` events.
    pub fn under_way(self, position: usize) -> usize {
        let sent = &self.chronicle.fates[..self.sent_before(position)];
        sent.iter().filter(|fate| fate.ended_by as usize >= position).count()
    }

    /// Returns the index of the event that delivered or lost the message.
    pub fn ended_by(self, id: u32) -> Option<usize> {
        let ended_by = self.chronicle.fates.get(id as usize)?.ended_by;
        (ended_by != NONE_YET).then_some(ended_by as usize)
    }

    /// Returns the index of the first event that delivered an altered message.
    pub fn first_forged_delivery(self) -> Option<usize> {
        let delivered =
            self.chronicle.altered.iter().filter(|(_, id)| self.chronicle.fates[*id as usize].lost.is_none());
        delivered.filter_map(|(_, id)| self.ended_by(*id)).min()
    }

    /// Returns the notable events in order.
    pub fn noted(self) -> &'a [Noted] {
        &self.chronicle.noted
    }

    /// Returns each property violation as (event index, property, slot). The property may hold again later.
    pub fn broken(self) -> &'a [(usize, Property, Slot)] {
        &self.chronicle.broken
    }

    /// Returns each caption with the event count and moment at which it appears.
    pub fn captions(self) -> &'a [(usize, Moment, Words)] {
        &self.chronicle.captions
    }

    /// The events that commands caused.
    pub fn commanded(self) -> impl Iterator<Item = &'a Noted> {
        self.noted().iter().filter(|noted| noted.commanded)
    }

    /// The commands that could not be carried out, each with its index among all commands.
    pub fn impossible(self) -> impl Iterator<Item = (usize, &'a EventView)> {
        let index = move |place: usize| self.commanded().take_while(|noted| noted.place < place).count();
        self.chronicle.impossible.iter().map(move |(place, event)| (index(*place), event))
    }

    /// Returns the moment at which `vote` was chosen in `slot`.
    pub fn chosen_at(self, slot: Slot, vote: &Vote) -> Option<Moment> {
        let first = self.chronicle.first_chosen.get(usize::try_from(slot).ok()?)?.as_ref()?;
        let later = self.chronicle.chosen_again.iter().filter(|(again, _)| *again == slot).map(|(_, chosen)| chosen);
        let chosen = [first].into_iter().chain(later).find(|chosen| chosen.vote == *vote)?;
        self.moments().get(chosen.place).copied()
    }

    /// Returns the first value chosen in `slot`, with its tick.
    pub(super) fn first_chosen(self, slot: Slot) -> Option<(u64, &'a Value)> {
        let first = self.chronicle.first_chosen.get(usize::try_from(slot).ok()?)?.as_ref()?;
        Some((first.tick, &first.vote.value))
    }

    /// Returns the client's last answer before the event with this index.
    pub fn last_told(self, client: NodeId, place: usize) -> Option<&'a Option<Value>> {
        self.chronicle.told.last_answer(client, place)
    }

    /// Returns the watch events and session states that `expect … told` accepts before the event with this index,
    /// newest first.
    pub fn recent_notifications(self, client: NodeId, place: usize) -> impl Iterator<Item = &'a Value> {
        self.chronicle.told.recent_notifications(client, place)
    }

    /// Counts how often the client received this answer or notification before the event with this index.
    pub fn times_told(self, client: NodeId, text: &Value, place: usize) -> usize {
        self.chronicle.told.count(client, text, place)
    }

    /// Returns the commands that vanished from every disk at some point.
    pub(super) fn lost(self) -> &'a [Lost] {
        self.reel.lost()
    }

    /// Returns the block that contains the event, replaying it if it is not cached.
    fn block(self, place: usize) -> Option<Rc<Block>> {
        if place >= self.event_count() {
            return None;
        }
        self.known(place).or_else(|| {
            let number = place / KEYFRAME_EVENTS;
            let seen = self.reel.seen_again(number, self.chronicle);
            let block = Rc::new(self.chronicle.block_of(number, seen, self.moments()));
            self.chronicle.blocks.borrow_mut().put(number, Rc::clone(&block));
            Some(block)
        })
    }

    /// Returns a cached block, whole or partial, that contains the event.
    fn known(self, place: usize) -> Option<Rc<Block>> {
        let number = place / KEYFRAME_EVENTS;
        let kept = self.chronicle.blocks.borrow().get(number);
        kept.or_else(|| match &*self.chronicle.partial_block.borrow() {
            Some((cached, block)) if *cached == number && place % KEYFRAME_EVENTS < block.events.len() => {
                Some(Rc::clone(block))
            }
            _ => None,
        })
    }
}

impl PartialEq for History<'_> {
    fn eq(&self, other: &Self) -> bool {
        let same_notes = self.broken() == other.broken() && self.captions() == other.captions();
        same_notes && self.events().eq(other.events()) && self.messages().eq(other.messages())
    }
}

impl fmt::Debug for History<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.events()).finish()
    }
}

/// An event's view, the messages it sent and the violations it caused.
pub(super) struct Seen {
    pub event: EventView,
    pub sent: Vec<TraceView>,
    pub broken: Vec<(Property, Slot)>,
}

/// The permanent index of a branch's history, plus its cache of views.
#[derive(Clone, Default, Debug)]
pub(super) struct Chronicle {
    fates: Vec<Fate>,
    /// Messages that were ever held, by ID.
    held: Map<u32, Lateness>,
    /// The event index and message ID of each `hold`.
    holds: Vec<(usize, u32)>,
    /// The event index and message ID of each `alter`.
    altered: Vec<(usize, u32)>,
    noted: Vec<Noted>,
    /// Indexed by slot.
    first_chosen: Vec<Option<FirstChosen>>,
    /// Votes that became chosen in a slot that had a chosen vote already.
    chosen_again: Vec<(Slot, FirstChosen)>,
    /// Failed commands, with their event indices.
    impossible: Vec<(usize, EventView)>,
    broken: Vec<(usize, Property, Slot)>,
    pub captions: Vec<(usize, Moment, Words)>,
    pub told: ToldIndex,
    blocks: RefCell<Blocks>,
    /// A partial block that ends at the cursor, left over from the last seek. The next event clears it.
    partial_block: RefCell<Option<(usize, Rc<Block>)>>,
}

/// The indices of the events that sent and ended a message, and how the message ended.
#[derive(Clone, Copy, Debug)]
struct Fate {
    sent_by: u32,
    ended_by: u32,
    lost: Option<LossCause>,
    progress_permille: u16,
}

/// The due tick of a message that was held, and its current hold, if any.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Lateness {
    pub due_tick: u64,
    pub held: Option<TraceHold>,
}

#[derive(Clone, Debug)]
struct FirstChosen {
    place: usize,
    tick: u64,
    vote: Vote,
}

/// The views of up to [`KEYFRAME_EVENTS`] consecutive events and of the messages they sent.
#[derive(Clone, Default, Debug)]
struct Block {
    first_message: u32,
    events: Vec<Rc<EventView>>,
    messages: Vec<Rc<TraceView>>,
}

/// Cached blocks with their numbers, oldest first.
#[derive(Clone, Default, Debug)]
struct Blocks(VecDeque<(usize, Rc<Block>)>);

impl Blocks {
    fn get(&self, number: usize) -> Option<Rc<Block>> {
        self.0.iter().rev().find(|(known, _)| *known == number).map(|(_, block)| Rc::clone(block))
    }

    fn get_mut(&mut self, number: usize) -> Option<&mut Block> {
        self.0.iter_mut().rev().find(|(known, _)| *known == number).map(|(_, block)| Rc::make_mut(block))
    }

    fn put(&mut self, number: usize, block: Rc<Block>) {
        let messages = |kept: &Self| kept.0.iter().map(|(_, block)| block.messages.len()).sum::<usize>();
        while self.0.len() >= MOST_BLOCKS || messages(self) > MOST_MESSAGES {
            self.0.pop_front();
        }
        self.0.push_back((number, block));
    }
}

impl Chronicle {
    pub fn history<'a>(&'a self, reel: &'a dyn Reel) -> History<'a> {
        History { chronicle: self, reel }
    }

    /// Returns the violations that began before the event with this index.
    pub fn broken_before(&self, place: usize) -> &[(usize, Property, Slot)] {
        &self.broken[..self.broken.partition_point(|(broken, ..)| *broken < place)]
    }

    fn sent_before(&self, place: usize) -> usize {
        self.fates.partition_point(|fate| (fate.sent_by as usize) < place)
    }

    pub fn append(&mut self, place: usize, seen: Seen) {
        self.partial_block.take();
        let Seen { event, sent, broken } = seen;
        self.note(place, &event);
        if matches!(event.what, Happening::Impossible(..)) {
            self.impossible.push((place, event.clone()));
        }
        for (slot, vote) in &event.newly_chosen {
            self.note_chosen(*slot, FirstChosen { place, tick: event.moment.tick, vote: vote.clone() });
        }
        self.told.record(place, &event);
        self.broken.extend(broken.into_iter().map(|(property, slot)| (place, property, slot)));
        let (number, first_message) = (place / KEYFRAME_EVENTS, self.fates.len() as u32);
        let under_way = Fate { sent_by: place as u32, ended_by: NONE_YET, lost: None, progress_permille: 0 };
        self.fates.extend(sent.iter().map(|_| under_way));
        let blocks = self.blocks.get_mut();
        if place.is_multiple_of(KEYFRAME_EVENTS) {
            blocks.put(number, Rc::new(Block { first_message, ..Block::default() }));
        }
        // An evicted block is rebuilt on demand.
        if let Some(block) = blocks.get_mut(number) {
            block.events.push(Rc::new(event));
            block.messages.extend(sent.into_iter().map(Rc::new));
        }
    }

    fn note(&mut self, place: usize, event: &EventView) {
        if let Happening::Altered(id) = event.what {
            self.altered.push((place, id));
        }
        let goes_down = event.what == Happening::Crashed || event.crashed_after.is_some();
        let comes_up = matches!(event.what, Happening::Restarted | Happening::Wiped);
        let turned = event.node.filter(|_| goes_down || comes_up).map(|node| (node, !goes_down));
        let fault = is_fault(event);
        let loss = matches!(event.what, Happening::Lost(..) | Happening::Broken(..));
        if event.commanded || fault || loss || turned.is_some() {
            self.noted.push(Noted { place, commanded: event.commanded, fault, loss, turned });
        }
    }

    fn note_chosen(&mut self, slot: Slot, first: FirstChosen) {
        let place = usize::try_from(slot).unwrap_or(usize::MAX);
        if self.first_chosen.len() <= place {
            self.first_chosen.resize(place + 1, None);
        }
        match &mut self.first_chosen[place] {
            Some(_) => self.chosen_again.push((slot, first)),
            none => *none = Some(first),
        }
    }

    /// Records that an event delivered or lost a message. `lost` has the cause and the distance travelled, in
    /// thousandths.
    pub fn end(&mut self, id: u32, (place, moment): (usize, Moment), lost: Option<(LossCause, u16)>) {
        let Some(fate) = self.fates.get_mut(id as usize) else { return };
        fate.ended_by = place as u32;
        (fate.lost, fate.progress_permille) =
            (lost.map(|(cause, _)| cause), lost.map_or(1000, |(_, progress)| progress));
        if let Some(lateness) = self.held.get_mut(&id) {
            lateness.held = None;
        }
        let end = fate.end(moment);
        self.change_trace(id, |trace| (trace.end, trace.held) = (end, None));
    }

    pub fn record_hold(&mut self, id: u32, place: usize) {
        self.holds.push((place, id));
    }

    /// Returns the index of the last event that held the message.
    pub fn held_by(&self, id: u32) -> Option<usize> {
        self.holds.iter().rev().find(|(_, held)| *held == id).map(|(place, _)| *place)
    }

    /// Updates the due tick and hold of a message in flight.
    pub fn follow(&mut self, id: u32, now: Lateness) {
        let known = self.held.get(&id);
        if known == Some(&now)
            || (known.is_none() && now.held.is_none() && !self.holds.iter().any(|(_, held)| *held == id))
        {
            // The message was never held, so its due tick is unchanged.
            return;
        }
        let Lateness { due_tick, held } = now.clone();
        self.held.insert(id, now);
        self.change_trace(id, |trace| (trace.due_tick, trace.held) = (due_tick, held));
    }

    fn change_trace(&mut self, id: u32, change: impl FnOnce(&mut TraceView)) {
        self.partial_block.take();
        let number = self.fates[id as usize].sent_by as usize / KEYFRAME_EVENTS;
        if let Some(block) = self.blocks.get_mut().get_mut(number)
            && let Some(trace) = block.messages.get_mut((id - block.first_message) as usize)
        {
            change(Rc::make_mut(trace));
        }
    }

    pub fn knows(&self, block: usize) -> bool {
        self.blocks.borrow().get(block).is_some()
    }

    /// Caches the first events of a block.
    pub fn cache_partial_block(&self, block: usize, seen: Vec<Seen>, moments: &[Moment]) {
        if !seen.is_empty() {
            self.partial_block.replace(Some((block, Rc::new(self.block_of(block, seen, moments)))));
        }
    }

    /// Builds a block from replayed events, adding the later fate of each message.
    fn block_of(&self, number: usize, seen: Vec<Seen>, moments: &[Moment]) -> Block {
        let first_message = self.sent_before(number * KEYFRAME_EVENTS) as u32;
        let mut block = Block { first_message, ..Block::default() };
        for Seen { event, sent, .. } in seen {
            block.events.push(Rc::new(event));
            for mut trace in sent {
                let id = first_message + block.messages.len() as u32;
                self.tell_end(id, &mut trace, moments);
                if let Some(Lateness { due_tick, held }) = self.held.get(&id) {
                    (trace.due_tick, trace.held) = (*due_tick, held.clone());
                }
                block.messages.push(Rc::new(trace));
            }
        }
        block
    }

    fn tell_end(&self, id: u32, trace: &mut TraceView, moments: &[Moment]) {
        let fate = self.fates.get(id as usize);
        trace.end = fate.and_then(|fate| fate.end(*moments.get(fate.ended_by as usize)?));
    }

    /// Keeps only the first `position` events. The caller must truncate `captions` and refresh the holds of messages in
    /// flight.
    pub fn cut_back(&mut self, position: usize) {
        self.partial_block.take();
        self.noted.retain(|noted| noted.place < position);
        self.altered.retain(|(place, _)| *place < position);
        self.holds.retain(|(place, _)| *place < position);
        self.broken.retain(|(place, ..)| *place < position);
        self.told.cut_back(position);
        self.first_chosen.iter_mut().for_each(|first| {
            first.take_if(|first| first.place >= position);
        });
        self.chosen_again.retain(|(_, chosen)| chosen.place < position);
        self.impossible.retain(|(place, _)| *place < position);
        let sent = self.sent_before(position);
        self.fates.truncate(sent);
        self.fates.iter_mut().filter(|fate| fate.ended_by as usize >= position).for_each(|fate| {
            (fate.ended_by, fate.lost, fate.progress_permille) = (NONE_YET, None, 0);
        });
        self.held.retain(|id, _| (*id as usize) < sent);
        let blocks = &mut self.blocks.get_mut().0;
        blocks.retain(|(number, _)| number * KEYFRAME_EVENTS < position);
        for (number, block) in blocks {
            let block = Rc::make_mut(block);
            block.events.truncate(position - *number * KEYFRAME_EVENTS);
            block.messages.truncate(sent - block.first_message as usize);
            let over = |trace: &&mut Rc<TraceView>| trace.end.as_ref().is_some_and(|end| end.event >= position);
            block.messages.iter_mut().filter(over).for_each(|trace| Rc::make_mut(trace).end = None);
        }
    }

    #[cfg(test)]
    pub fn has_no_blocks(&self) -> bool {
        self.blocks.borrow().0.is_empty()
    }

    /// Clears the cache to force a replay.
    #[cfg(test)]
    pub fn forget_blocks(&self) {
        self.blocks.borrow_mut().0.clear();
        self.partial_block.take();
    }
}

impl Fate {
    fn end(&self, moment: Moment) -> Option<TraceEnd> {
        let Fate { ended_by, lost, progress_permille, .. } = *self;
        (ended_by != NONE_YET).then_some(TraceEnd { moment, event: ended_by as usize, lost, progress_permille })
    }
}

fn is_fault(event: &EventView) -> bool {
    use crate::sim::Command::{SetDuplication, SetLinkLoss, SetLoss};
    match &event.what {
        Happening::Crashed
        | Happening::Paused(_)
        | Happening::Wiped
        | Happening::Lost(..)
        | Happening::Altered(_)
        | Happening::Duplicated(..) => true,
        Happening::Rewired { cut, .. } => !cut.is_empty(),
        Happening::Set(command) => matches!(command, SetLoss(_) | SetLinkLoss(..) | SetDuplication(_)),
        _ => event.crashed_after.is_some(),
    }
}
