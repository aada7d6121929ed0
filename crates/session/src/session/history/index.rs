//! The events and messages of a branch.
//!
//! Only a small index is stored permanently. Full views are rebuilt on demand by replaying one block of events, and
//! recent blocks are cached. A long run therefore needs little memory, and a short run stays cached entirely.

use super::any_timeline::AnyTimeline;
use super::blocks::{BlockCache, EventBlock};
use super::commands::SubjectIndex;
use super::lines::LineSource;
use super::lost::LostCommand;
use super::notable::NotableEvent;
use super::reports::ElectionNotes;
use super::responses::ResponseIndex;
use crate::scenario::Presentation;
use crate::session::history::value_colors::ValueColors;
use crate::session::{EventKind, EventView, Slice, TraceEnd, TraceHold, TraceView, Words};
use paxos_engine::node::{Map, NodeId, Slot, Value, Vote};
use paxos_engine::sim::{KEYFRAME_EVENTS, LossCause, MessageName, Moment, Site};
use paxos_engine::world::Property;
use std::cell::RefCell;
use std::fmt;
use std::ops::Range;
use std::rc::Rc;

/// The value of `MessageFate::ended_by` while the message is in flight.
const IN_FLIGHT: u32 = u32::MAX;

/// A cheap handle to everything simulated in a branch, including events after the cursor. Playing adds events to the
/// history and never changes earlier ones.
#[derive(Clone, Copy)]
pub struct RunHistory<'a> {
    pub(in crate::session) event_index: &'a EventIndex,
    pub(in crate::session) timeline: &'a dyn AnyTimeline,
    pub(in crate::session) hides_pings: bool,
    pub(in crate::session) branch: Option<&'a dyn LineSource>,
}

impl<'a> RunHistory<'a> {
    pub fn event_count(self) -> usize {
        self.timeline.moments().len()
    }

    pub fn is_empty(self) -> bool {
        self.event_count() == 0
    }

    /// Returns the moment right after each event.
    pub fn moments(self) -> &'a [Moment] {
        self.timeline.moments()
    }

    /// Returns the lines of a user's code that acted in an event, in order.
    pub fn code_steps(self, event: &EventView) -> Vec<crate::session::CodeStep> {
        self.timeline.frontier().code_steps(event)
    }

    /// Returns the event with this index.
    pub fn event(self, index: usize) -> Option<Rc<EventView>> {
        // After a seek, callers often need only the last event, which is available without replaying its block.
        let replayed = || self.timeline.replayed_event(index, self.event_index).map(Rc::new);
        if let Some(event) = self.cached_block(index).is_none().then(replayed).flatten() {
            return Some(event);
        }
        let block = self.block(index)?;
        block.events.get(index % KEYFRAME_EVENTS).cloned()
    }

    pub fn events(self) -> impl DoubleEndedIterator<Item = Rc<EventView>> + 'a {
        (0..self.event_count()).filter_map(move |index| self.event(index))
    }

    pub fn last_event(self) -> Option<Rc<EventView>> {
        self.event(self.event_count().checked_sub(1)?)
    }

    /// Returns the number of messages ever sent.
    pub fn message_count(self) -> usize {
        self.event_index.fates.len()
    }

    pub fn message(self, id: u32) -> Option<Rc<TraceView>> {
        let sent_by = self.event_index.fates.get(id as usize)?.sent_by as usize;
        let replayed =
            || self.timeline.replayed_message(id, sent_by).filter(|_| !self.event_index.held.contains_key(&id));
        if let Some(mut trace) = self.cached_block(sent_by).is_none().then(replayed).flatten() {
            self.event_index.fill_trace_end(id, &mut trace, self.moments());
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
    pub fn sent_before(self, index: usize) -> usize {
        self.event_index.sent_before(index)
    }

    /// Returns the number of messages in flight after `position` events.
    pub fn under_way(self, position: usize) -> usize {
        let sent = &self.event_index.fates[..self.sent_before(position)];
        sent.iter().filter(|fate| fate.ended_by as usize >= position).count()
    }

    /// Returns the index of the event that delivered or lost the message.
    pub fn ended_by(self, id: u32) -> Option<usize> {
        let ended_by = self.event_index.fates.get(id as usize)?.ended_by;
        (ended_by != IN_FLIGHT).then_some(ended_by as usize)
    }

    /// Whether one of the first `position` events has altered the message.
    pub fn is_altered(self, id: u32, position: usize) -> bool {
        self.event_index.altered.iter().any(|(event, altered)| *altered == id && *event < position)
    }

    /// Returns the index of the first event that delivered an altered message.
    pub fn first_forged_delivery(self) -> Option<usize> {
        let delivered =
            self.event_index.altered.iter().filter(|(_, id)| self.event_index.fates[*id as usize].lost.is_none());
        delivered.filter_map(|(_, id)| self.ended_by(*id)).min()
    }

    /// Returns the index of the first [`EventKind::Set`] event that injects a fault which the protocols are not
    /// designed to tolerate.
    pub fn first_untolerated_command(self) -> Option<usize> {
        self.event_index.first_untolerated
    }

    /// Returns the notable events in order.
    pub fn noted(self) -> &'a [NotableEvent] {
        &self.event_index.noted
    }

    /// Returns each property violation as (event index, property, slot). The property may hold again later.
    pub fn broken(self) -> &'a [(usize, Property, Slot)] {
        &self.event_index.broken
    }

    /// Returns the moment of the property's first violation in the first `position` events. The violation counts even
    /// if the property holds again later, as when a value that was learned too early is chosen after all.
    pub fn broken_at(self, property: Property, position: usize) -> Option<Moment> {
        let (event, ..) = self.event_index.broken_before(position).iter().find(|(_, broken, _)| *broken == property)?;
        self.moments().get(*event).copied()
    }

    /// Returns each caption as (number of events before it, moment, text).
    pub fn captions(self) -> &'a [(usize, Moment, Words)] {
        &self.event_index.captions
    }

    /// Iterates over the events that commands caused.
    pub fn commanded(self) -> impl Iterator<Item = &'a NotableEvent> {
        self.noted().iter().filter(|noted| noted.commanded)
    }

    /// Iterates over the failed commands, each with its index among all commands.
    pub fn impossible(self) -> impl Iterator<Item = (usize, &'a EventView)> {
        let command_index = move |index: usize| self.commanded().take_while(|noted| noted.place <= index).count() - 1;
        self.event_index.impossible.iter().map(move |(index, event)| (command_index(*index), event))
    }

    /// Whether this event is a failed command. Unlike reading the event, this never takes a replay.
    pub fn is_impossible(self, event: usize) -> bool {
        self.event_index.impossible.binary_search_by_key(&event, |(index, _)| *index).is_ok()
    }

    /// Returns the moment at which `vote` was chosen in `slot`.
    pub fn chosen_at(self, slot: Slot, vote: &Vote) -> Option<Moment> {
        self.moments().get(self.chosen(slot, vote)?.position).copied()
    }

    pub(super) fn chosen(self, slot: Slot, vote: &Vote) -> Option<&'a FirstChosen> {
        let first = self.event_index.first_chosen.get(usize::try_from(slot).ok()?)?.as_ref()?;
        let later = self.event_index.chosen_again.iter().filter(|(again, _)| *again == slot).map(|(_, chosen)| chosen);
        [first].into_iter().chain(later).find(|chosen| chosen.vote == *vote)
    }

    /// Returns the first value chosen in `slot`, with its tick.
    pub(in crate::session) fn first_chosen(self, slot: Slot) -> Option<(u64, &'a Value)> {
        let first = self.event_index.first_chosen.get(usize::try_from(slot).ok()?)?.as_ref()?;
        Some((first.tick, &first.vote.value))
    }

    /// Returns the vote that was chosen in a slot before an event.
    pub(super) fn chosen_before(self, slot: Slot, event: usize) -> Option<&'a Vote> {
        let first = self.event_index.first_chosen.get(usize::try_from(slot).ok()?)?.as_ref()?;
        (first.position < event).then_some(&first.vote)
    }

    /// Whether the slot has been chosen in more than one ballot.
    pub(in crate::session) fn is_chosen_again(self, slot: Slot) -> bool {
        self.event_index.chosen_again.iter().any(|(again, _)| *again == slot)
    }

    /// Returns each chosen value with the index of the event that chose it. A second value in a slot comes last.
    pub fn decisions(self) -> Vec<(usize, &'a Value)> {
        let is_rival =
            |(slot, it): &&(Slot, FirstChosen)| self.first_chosen(*slot).is_some_and(|first| *first.1 != it.vote.value);
        let rivals = self.event_index.chosen_again.iter().filter(is_rival).map(|(_, chosen)| chosen);
        self.event_index.first_chosen.iter().flatten().chain(rivals).map(|it| (it.position, &it.vote.value)).collect()
    }

    /// Returns the last answer that the client received before the event with this index.
    pub fn last_told(self, client: NodeId, index: usize) -> Option<&'a Option<Value>> {
        self.event_index.responses.last_answer(client, index)
    }

    /// Returns the client's recent watch events and session states before the event with this index, newest first.
    /// `expect … told` matches any of them.
    pub(crate) fn recent_notifications(self, client: NodeId, index: usize) -> impl Iterator<Item = &'a Value> {
        self.event_index.responses.recent_notifications(client, index)
    }

    /// Counts how often the client received this answer or notification before the event with this index.
    pub fn times_told(self, client: NodeId, text: &Value, index: usize) -> usize {
        self.event_index.responses.count(client, text, index)
    }

    /// Returns the commands that vanished from every disk at some point.
    pub fn lost(self) -> &'a [LostCommand] {
        self.timeline.lost()
    }

    pub fn sites(self) -> &'a [Site] {
        self.timeline.sites()
    }

    pub fn elections(self) -> &'a ElectionNotes {
        self.timeline.elections()
    }

    pub fn value_colors(self) -> ValueColors {
        let colors = self.timeline.value_colors();
        let colors = if self.broken().is_empty() { colors.clone() } else { self.separated_colors(colors) };
        colors.for_presentation(&self.event_index.presentation)
    }

    fn separated_colors(self, of_entries: &ValueColors) -> ValueColors {
        let mut cached = self.event_index.separated_colors.borrow_mut();
        cached.take_if(|(source, _)| *source != *of_entries);
        let again = self.event_index.chosen_again.iter().map(|(slot, chosen)| (*slot, &chosen.vote.value));
        let first = again.clone().filter_map(|(slot, _)| Some((slot, self.first_chosen(slot)?.1)));
        cached.get_or_insert_with(|| (of_entries.clone(), of_entries.separating(first.chain(again)))).1.clone()
    }

    /// Replays those of these events whose views are not cached. Returns false if the slice ends first.
    pub fn cache(self, events: Range<usize>, slice: &mut Slice) -> bool {
        let blocks = events.start / KEYFRAME_EVENTS..events.end.min(self.event_count()).div_ceil(KEYFRAME_EVENTS);
        let mut missing = blocks.filter(|block| !self.event_index.is_cached(*block));
        missing.all(|block| slice.spend(KEYFRAME_EVENTS) && self.block(block * KEYFRAME_EVENTS).is_some())
    }

    /// Returns the block that contains the event, replaying it if it is not cached.
    fn block(self, index: usize) -> Option<Rc<EventBlock>> {
        if index >= self.event_count() {
            return None;
        }
        self.cached_block(index).or_else(|| {
            let number = index / KEYFRAME_EVENTS;
            let records = self.timeline.replay_block(number, self.event_index);
            let block = Rc::new(self.event_index.block_of(number, records, self.moments()));
            self.event_index.blocks.borrow_mut().put(number, Rc::clone(&block));
            Some(block)
        })
    }

    /// Returns a cached block, whole or partial, that contains the event.
    fn cached_block(self, index: usize) -> Option<Rc<EventBlock>> {
        let number = index / KEYFRAME_EVENTS;
        let whole = self.event_index.blocks.borrow().get(number);
        whole.or_else(|| match &*self.event_index.partial_block.borrow() {
            Some((cached, block)) if *cached == number && index % KEYFRAME_EVENTS < block.events.len() => {
                Some(Rc::clone(block))
            }
            _ => None,
        })
    }
}

impl PartialEq for RunHistory<'_> {
    fn eq(&self, other: &Self) -> bool {
        let same_notes = self.broken() == other.broken() && self.captions() == other.captions();
        same_notes && self.events().eq(other.events()) && self.messages().eq(other.messages())
    }
}

impl fmt::Debug for RunHistory<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.events()).finish()
    }
}

/// An event's view, the messages it sent and the violations it caused.
pub(crate) struct EventRecord {
    pub event: EventView,
    pub sent: Vec<TraceView>,
    pub broken: Vec<(Property, Slot)>,
    /// For each newly chosen vote, a bit for each of its voters.
    pub voters: Vec<u128>,
}

/// The permanent index of a branch's history, plus its cache of views.
#[derive(Clone, Default, Debug)]
pub(crate) struct EventIndex {
    fates: Vec<MessageFate>,
    /// Messages that were ever held, by ID.
    held: Map<u32, HoldStatus>,
    /// The event index and message ID of each `hold`.
    holds: Vec<(usize, u32)>,
    /// The event index and message ID of each `alter`.
    altered: Vec<(usize, u32)>,
    first_untolerated: Option<usize>,
    noted: Vec<NotableEvent>,
    /// The indices of the events that do more than keep an idle cluster alive.
    pub active: Vec<u32>,
    /// The first chosen vote of each slot, indexed by slot.
    first_chosen: Vec<Option<FirstChosen>>,
    /// Votes that became chosen in a slot that had a chosen vote already.
    chosen_again: Vec<(Slot, FirstChosen)>,
    /// The colours that the commands give, and the same adjusted for `chosen_again`. Cleared when that list changes.
    separated_colors: RefCell<Option<(ValueColors, ValueColors)>>,
    /// Failed commands, with their event indices.
    impossible: Vec<(usize, EventView)>,
    broken: Vec<(usize, Property, Slot)>,
    pub captions: Vec<(usize, Moment, Words)>,
    /// The nodes that each caption puts in focus.
    pub focus: Vec<Vec<NodeId>>,
    pub presentation: Presentation,
    pub responses: ResponseIndex,
    pub subjects: SubjectIndex,
    blocks: RefCell<BlockCache>,
    /// A partial block that ends at the cursor, left over from the last seek. The next event clears it.
    partial_block: RefCell<Option<(usize, Rc<EventBlock>)>>,
}

/// The indices of the events that sent and ended a message, and how the message ended.
#[derive(Clone, Copy, Debug)]
struct MessageFate {
    sent_by: u32,
    ended_by: u32,
    lost: Option<LossCause>,
    progress_permille: u16,
}

/// The status of a message that has been held at least once: when it is due, and whether it is still held.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct HoldStatus {
    pub due_tick: u64,
    pub held: Option<TraceHold>,
}

#[derive(Clone, Debug)]
pub(super) struct FirstChosen {
    position: usize,
    tick: u64,
    vote: Vote,
    pub voters: u128,
}

impl EventIndex {
    pub fn new(presentation: Presentation) -> Self {
        Self { presentation, ..Self::default() }
    }

    pub fn history<'a>(&'a self, timeline: &'a dyn AnyTimeline) -> RunHistory<'a> {
        RunHistory { event_index: self, timeline, hides_pings: false, branch: None }
    }

    /// Returns the violations that began before the event with this index.
    pub fn broken_before(&self, index: usize) -> &[(usize, Property, Slot)] {
        &self.broken[..self.broken.partition_point(|(broken, ..)| *broken < index)]
    }

    fn sent_before(&self, index: usize) -> usize {
        self.fates.partition_point(|fate| (fate.sent_by as usize) < index)
    }

    pub fn append(&mut self, index: usize, record: EventRecord) {
        self.partial_block.take();
        let EventRecord { event, sent, broken, voters } = record;
        self.subjects.record(index, &event, &sent);
        self.note(index, &event);
        let is_timer = matches!(event.what, EventKind::Fired(..));
        let changes_state = !event.written.is_empty() || !event.decided.is_empty();
        let is_routine = |name: &MessageName| name.label.kind.is_keep_alive() || is_timer && name.is_resent();
        if event.commanded || changes_state || !sent.iter().all(|trace| is_routine(&trace.name)) {
            self.active.push(index as u32);
        }
        if matches!(event.what, EventKind::Impossible(..)) {
            self.impossible.push((index, event.clone()));
        }
        for ((slot, vote), voters) in event.newly_chosen.iter().zip(voters) {
            self.note_chosen(
                *slot,
                FirstChosen { position: index, tick: event.moment.tick, vote: vote.clone(), voters },
            );
        }
        self.responses.record(index, &event);
        self.broken.extend(broken.into_iter().map(|(property, slot)| (index, property, slot)));
        let (number, first_message) = (index / KEYFRAME_EVENTS, self.fates.len() as u32);
        let in_flight = MessageFate { sent_by: index as u32, ended_by: IN_FLIGHT, lost: None, progress_permille: 0 };
        self.fates.extend(sent.iter().map(|_| in_flight));
        let blocks = self.blocks.get_mut();
        if index.is_multiple_of(KEYFRAME_EVENTS) {
            blocks.put(number, Rc::new(EventBlock { first_message, ..EventBlock::default() }));
        }
        // Extend the block only if it is still cached. An evicted block is rebuilt on demand.
        if let Some(block) = blocks.get_mut(number) {
            block.events.push(Rc::new(event));
            block.messages.extend(sent.into_iter().map(Rc::new));
        }
    }

    fn note(&mut self, index: usize, event: &EventView) {
        if let EventKind::Altered(id) = event.what {
            self.altered.push((index, id));
        }
        if matches!(&event.what, EventKind::Set(command) if !command.facts().is_tolerated) {
            self.first_untolerated.get_or_insert(index);
        }
        self.noted.extend(NotableEvent::of(index, event));
    }

    fn note_chosen(&mut self, slot: Slot, first: FirstChosen) {
        let index = usize::try_from(slot).unwrap_or(usize::MAX);
        if self.first_chosen.len() <= index {
            self.first_chosen.resize(index + 1, None);
        }
        match &mut self.first_chosen[index] {
            Some(_) => {
                self.chosen_again.push((slot, first));
                self.separated_colors.take();
            }
            none => *none = Some(first),
        }
    }

    /// Records that an event delivered or lost a message. `lost` has the cause and the distance travelled, in
    /// thousandths.
    pub fn record_end(&mut self, id: u32, (index, moment): (usize, Moment), lost: Option<(LossCause, u16)>) {
        let Some(fate) = self.fates.get_mut(id as usize) else { return };
        fate.ended_by = index as u32;
        (fate.lost, fate.progress_permille) =
            (lost.map(|(cause, _)| cause), lost.map_or(1000, |(_, progress)| progress));
        if let Some(status) = self.held.get_mut(&id) {
            status.held = None;
        }
        let end = fate.end(moment);
        self.change_trace(id, |trace| (trace.end, trace.held) = (end, None));
    }

    pub fn record_hold(&mut self, id: u32, index: usize) {
        self.holds.push((index, id));
    }

    /// Returns the index of the last event that held the message.
    pub fn held_by(&self, id: u32) -> Option<usize> {
        self.holds.iter().rev().find(|(_, held)| *held == id).map(|(index, _)| *index)
    }

    /// Updates the due tick and hold of a message in flight.
    pub fn update_hold(&mut self, id: u32, now: HoldStatus) {
        let known = self.held.get(&id);
        if known == Some(&now)
            || (known.is_none() && now.held.is_none() && !self.holds.iter().any(|(_, held)| *held == id))
        {
            // Nothing to update: the status is unchanged, or the message was never held and so keeps its due tick.
            return;
        }
        let HoldStatus { due_tick, held } = now.clone();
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

    pub fn is_cached(&self, block: usize) -> bool {
        self.blocks.borrow().get(block).is_some()
    }

    /// Caches the first events of a block.
    pub fn cache_partial_block(&self, block: usize, records: Vec<EventRecord>, moments: &[Moment]) {
        if !records.is_empty() {
            self.partial_block.replace(Some((block, Rc::new(self.block_of(block, records, moments)))));
        }
    }

    /// Builds a block from replayed events. Each message is updated with any later hold, delivery or loss.
    fn block_of(&self, number: usize, records: Vec<EventRecord>, moments: &[Moment]) -> EventBlock {
        let first_message = self.sent_before(number * KEYFRAME_EVENTS) as u32;
        let mut block = EventBlock { first_message, ..EventBlock::default() };
        for EventRecord { event, sent, .. } in records {
            block.events.push(Rc::new(event));
            for mut trace in sent {
                let id = first_message + block.messages.len() as u32;
                self.fill_trace_end(id, &mut trace, moments);
                if let Some(HoldStatus { due_tick, held }) = self.held.get(&id) {
                    (trace.due_tick, trace.held) = (*due_tick, held.clone());
                }
                block.messages.push(Rc::new(trace));
            }
        }
        block
    }

    fn fill_trace_end(&self, id: u32, trace: &mut TraceView, moments: &[Moment]) {
        let fate = self.fates.get(id as usize);
        trace.end = fate.and_then(|fate| fate.end(*moments.get(fate.ended_by as usize)?));
    }

    /// Keeps only the first `position` events. The caller must truncate `captions` and refresh the holds of messages in
    /// flight.
    pub fn truncate(&mut self, position: usize) {
        self.partial_block.take();
        self.noted.retain(|noted| noted.place < position);
        self.active.retain(|index| (*index as usize) < position);
        self.altered.retain(|(index, _)| *index < position);
        self.first_untolerated.take_if(|index| *index >= position);
        self.holds.retain(|(index, _)| *index < position);
        self.broken.retain(|(index, ..)| *index < position);
        self.responses.truncate(position);
        self.first_chosen.iter_mut().for_each(|first| {
            first.take_if(|first| first.position >= position);
        });
        self.chosen_again.retain(|(_, chosen)| chosen.position < position);
        self.separated_colors.take();
        self.impossible.retain(|(index, _)| *index < position);
        let sent = self.sent_before(position);
        self.fates.truncate(sent);
        self.subjects.truncate(position, sent);
        self.fates.iter_mut().filter(|fate| fate.ended_by as usize >= position).for_each(|fate| {
            (fate.ended_by, fate.lost, fate.progress_permille) = (IN_FLIGHT, None, 0);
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

    pub fn has_no_blocks(&self) -> bool {
        self.blocks.borrow().0.is_empty()
    }

    /// Clears the cache to force a replay.
    pub fn forget_blocks(&self) {
        self.blocks.borrow_mut().0.clear();
        self.partial_block.take();
    }
}

impl MessageFate {
    fn end(&self, moment: Moment) -> Option<TraceEnd> {
        let MessageFate { ended_by, lost, progress_permille, .. } = *self;
        (ended_by != IN_FLIGHT).then_some(TraceEnd { moment, event: ended_by as usize, lost, progress_permille })
    }
}
