//! The history of one branch, with random access to every past state.

use super::dice::{Dice, DrawLog};
use super::{Advance, CommandError, Event, MAX_IN_FLIGHT, Moment, ScriptEntry, Setup, Simulation};
use crate::node::{Runnable, Value};
use std::cell::{Ref, RefCell};
use std::sync::Arc;

/// The maximum number of events in a branch, which bounds its memory. A log of 100,000 commands on three servers takes
/// about a million events.
pub const MAX_EVENTS: usize = 1_500_000;

/// The number of events in a block. Each block normally starts with a *keyframe*, a saved copy of the state. The
/// keyframe is skipped if the messages in flight far outnumber the events and sends since the last one. This keeps
/// keyframe memory proportional to the length of the run.
pub const KEYFRAME_EVENTS: usize = 128;

/// The number of messages in all keyframes together. It bounds the memory of a long run with a busy network.
const MAX_KEYFRAME_MESSAGES: usize = 1_000_000;

/// The number of recent states to save when keyframes are far apart. They shorten replays during playback, when the
/// page keeps reading states just before the latest one.
const RECENT_STATES: usize = 6;
/// The number of events and sends between two recent states.
const RECENT_STATE_WORK: usize = 4_096;

/// Returns the block to replay for the state after `position` events. It is the block that contains the last of those
/// events, so the replay also recovers that event.
pub fn block_before(position: usize) -> usize {
    position.saturating_sub(1) / KEYFRAME_EVENTS
}

/// A mark or `run` entry that the run has reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Reached {
    /// The entry's index in the command list.
    pub place: usize,
    pub moment: Moment,
    /// The number of preceding events.
    pub events_before: usize,
    /// The moment at which the previous entry completed.
    base_before: Moment,
}

/// The history of one branch. The *frontier* is the latest simulated state. The timeline stores only the moment of each
/// event, and recovers the details by replaying from the preceding keyframe.
#[derive(Clone, Debug)]
pub struct Timeline<P: Runnable> {
    entries: Arc<[ScriptEntry]>,
    /// Saved states, each with the number of the block that it starts.
    keyframes: Vec<(usize, Arc<Simulation<P>>)>,
    /// The block from whose keyframe on the draws are pinned. No replay may run into it from an earlier state.
    pinned_block: Option<usize>,
    /// Extra saved states near the end of the run, each with its block number. See [`RECENT_STATES`].
    recent: Vec<(usize, Arc<Simulation<P>>)>,
    /// The state after the most recently replayed block, with the next block's number. Sequential reads resume here.
    replay_cache: RefCell<Option<(usize, Simulation<P>)>>,
    moments: Vec<Moment>,
    /// The event produced by the last [`Timeline::advance`].
    last: Option<Event<P>>,
    reached: Vec<Reached>,
    frontier: Simulation<P>,
    /// The most recently replayed step. It is cached because callers that seek to a state usually need its step too.
    step: RefCell<Option<ReplayedStep<P>>>,
}

/// A replayed event with the states before and after it.
#[derive(Clone, Debug)]
pub struct ReplayedStep<P: Runnable> {
    /// The index of the event.
    pub place: usize,
    pub event: Event<P>,
    /// The state right after the previous event, before any marks and `run` entries in between.
    pub before: Simulation<P>,
    /// The state after the event.
    pub after: Simulation<P>,
}

impl<P: Runnable<Request = Value>> Timeline<P> {
    /// Creates a timeline without events.
    pub fn new(config: P::Config, setup: Setup, entries: Vec<ScriptEntry>) -> Self {
        let start = Simulation::new(config, Arc::new(setup));
        Self {
            entries: entries.into(),
            keyframes: Vec::new(),
            pinned_block: None,
            recent: Vec::new(),
            replay_cache: RefCell::default(),
            moments: Vec::new(),
            last: None,
            reached: Vec::new(),
            frontier: start,
            step: RefCell::default(),
        }
    }

    pub fn script(&self) -> &[ScriptEntry] {
        &self.entries
    }

    /// The moment right after each event.
    pub fn moments(&self) -> &[Moment] {
        &self.moments
    }

    /// Returns the event produced by the last [`Timeline::advance`], if any.
    pub fn last_event(&self) -> Option<&Event<P>> {
        self.last.as_ref()
    }

    /// Replays the whole run and returns its events.
    pub fn events(&self) -> Vec<Event<P>> {
        let mut events = Vec::with_capacity(self.moments.len());
        if let Some(mut state) = self.start_of(0) {
            self.replay_events(&mut state, self.moments.len(), |event, _| events.push(event.clone()));
        }
        events
    }

    /// Plays a block again, and adds its draws to the log.
    pub fn record_draws(&self, block: usize, log: DrawLog) -> DrawLog {
        let Some(mut state) = self.start_of(block) else { return log };
        state.dice = Dice::recording(log, (state.setup().timeout_ticks / 2).into());
        let events = KEYFRAME_EVENTS.min(self.moments.len() - block * KEYFRAME_EVENTS);
        self.replay_events(&mut state, events, |_, _| {});
        let Dice::Recording(log) = state.dice else { unreachable!("playing keeps the dice") };
        *log
    }

    /// Makes the later events take their draws from another run. That run must have the same events so far.
    pub fn pin_draws(&mut self, log: Arc<DrawLog>) {
        self.frontier.dice = Dice::Pinned(log);
        // A replay of the later events must meet the same draws.
        if let Some((block, keyframe)) = self.keyframes.last_mut() {
            self.pinned_block = Some(*block);
            Arc::make_mut(keyframe).dice = self.frontier.dice.clone();
        }
        self.recent.clear();
        self.replay_cache.take();
    }

    /// Gives up the keyframes, so that the caller can free them later. The timeline is then fit only to be dropped.
    pub fn take_keyframes(&mut self) -> Vec<(usize, Arc<Simulation<P>>)> {
        std::mem::take(&mut self.keyframes)
    }

    /// Returns the block of the last keyframe at or before this block.
    pub fn keyframe_before(&self, block: usize) -> usize {
        self.keyframes.iter().map(|(kept, _)| *kept).rfind(|kept| *kept <= block).unwrap_or(0)
    }

    /// Returns the state at the start of a block of [`KEYFRAME_EVENTS`] events.
    pub fn start_of(&self, block: usize) -> Option<Simulation<P>> {
        if block * KEYFRAME_EVENTS > self.moments.len() {
            return None;
        }
        let last = self.keyframes.partition_point(|(kept, _)| *kept <= block).checked_sub(1)?;
        let recent = self.recent.iter().rfind(|(kept, _)| (self.keyframes[last].0..=block).contains(kept));
        let (kept, keyframe) = recent.unwrap_or(&self.keyframes[last]);
        let read_to = self.replay_cache.borrow();
        let nearer = read_to.as_ref().filter(|(read, _)| (*kept..=block).contains(read));
        let (from, mut state) = nearer.cloned().unwrap_or_else(|| (*kept, Simulation::clone(keyframe)));
        self.replay_events(&mut state, (block - from) * KEYFRAME_EVENTS, |_, _| {});
        Some(state)
    }

    /// Replays a block, and calls `each` with every event and the state after it.
    pub fn replay_block(&self, block: usize, each: impl FnMut(&Event<P>, &Simulation<P>)) {
        // Move the cached state instead of cloning it. With many messages in flight, a clone costs more than the
        // replay.
        let read_to = self.replay_cache.borrow_mut().take_if(|(read, _)| *read == block);
        let Some(mut state) = read_to.map(|(_, state)| state).or_else(|| self.start_of(block)) else { return };
        let left = self.moments.len() - block * KEYFRAME_EVENTS;
        self.replay_events(&mut state, left.min(KEYFRAME_EVENTS), each);
        if left >= KEYFRAME_EVENTS && self.pinned_block != Some(block + 1) {
            self.replay_cache.replace(Some((block + 1, state)));
        }
    }

    /// Replays the given number of past events.
    fn replay_events(&self, state: &mut Simulation<P>, events: usize, mut each: impl FnMut(&Event<P>, &Simulation<P>)) {
        let mut left = events;
        while left > 0 {
            match state.advance(&self.entries, Moment::END) {
                Some(Advance::Event(event)) => {
                    left -= 1;
                    each(&event, state);
                }
                Some(Advance::Reached(_)) => {}
                None => break,
            }
        }
    }

    /// Returns the marks and `run` entries reached so far, in order.
    pub fn reached(&self) -> &[Reached] {
        &self.reached
    }

    /// Returns the latest simulated state.
    pub fn frontier(&self) -> &Simulation<P> {
        &self.frontier
    }

    /// Returns the limit that has ended the run, if any.
    pub fn limit(&self) -> Option<CommandError> {
        match self.frontier.is_flooded() {
            true => Some(CommandError::TooManyMessages(MAX_IN_FLIGHT)),
            false => (self.moments.len() >= MAX_EVENTS).then_some(CommandError::TooManyEvents(MAX_EVENTS)),
        }
    }

    /// Returns the tick of the next event or entry to simulate.
    pub fn next_tick(&self) -> Option<u64> {
        if self.moments.len() >= MAX_EVENTS { None } else { self.frontier.next_tick(&self.entries) }
    }

    /// Processes the next event or entry up to and including `until`. Returns whether there was one.
    pub fn advance(&mut self, until: Moment) -> bool {
        self.last = None;
        if self.moments.len() >= MAX_EVENTS {
            return false;
        }
        // The first keyframe is created lazily, because many timelines never need it.
        if self.keyframes.is_empty() {
            self.keyframes.push((0, Arc::new(self.frontier.clone())));
        }
        let base_before = self.frontier.entry_base();
        match self.frontier.advance(&self.entries, until) {
            None => return false,
            Some(Advance::Reached(index)) => self.record_reached(index, base_before),
            Some(Advance::Event(event)) => {
                self.moments.push(event.moment);
                self.last = Some(event);
                self.save_keyframe_if_due();
            }
        }
        true
    }

    /// Saves the latest state as a keyframe or recent state, if one is due.
    fn save_keyframe_if_due(&mut self) {
        if !self.moments.len().is_multiple_of(KEYFRAME_EVENTS) {
            return;
        }
        let block = self.moments.len() / KEYFRAME_EVENTS;
        let work_since = |states: &[(usize, Arc<Simulation<P>>)]| {
            states.last().map_or(usize::MAX, |(kept, state)| {
                (block - kept) * KEYFRAME_EVENTS + (self.frontier.next_flight - state.next_flight) as usize
            })
        };
        if work_since(&self.keyframes) >= self.frontier.flights.len() / 2 {
            self.keyframes.push((block, Arc::new(self.frontier.clone())));
            self.thin_keyframes();
        } else if work_since(&self.keyframes).min(work_since(&self.recent)) >= RECENT_STATE_WORK {
            if self.recent.len() == RECENT_STATES {
                self.recent.remove(0);
            }
            self.recent.push((block, Arc::new(self.frontier.clone())));
        }
    }

    /// Drops every other keyframe if they hold too many messages. The first, the last and the pinned one stay.
    fn thin_keyframes(&mut self) {
        let count = self.keyframes.len();
        let held = || self.keyframes.iter().map(|(_, state)| state.flights.len()).sum::<usize>();
        // The product spares an ordinary run the sum.
        if count * self.frontier.flights.len() > MAX_KEYFRAME_MESSAGES && held() > MAX_KEYFRAME_MESSAGES {
            let mut index = 0;
            self.keyframes.retain(|(block, _)| {
                index += 1;
                index % 2 == 1 || index == count || self.pinned_block == Some(*block)
            });
        }
    }

    /// Processes the next entry if it is a mark or `run` that is due by `until`, and returns whether it did.
    /// `until` must not be later than the next event.
    pub fn advance_entry(&mut self, until: Moment) -> bool {
        let base_before = self.frontier.entry_base();
        let start = self.keyframes.is_empty().then(|| self.frontier.clone());
        match self.frontier.advance_entry(&self.entries, until) {
            Some(index) => {
                self.keyframes.extend(start.map(|start| (0, Arc::new(start))));
                self.record_reached(index, base_before);
                true
            }
            None => false,
        }
    }

    fn record_reached(&mut self, index: usize, base_before: Moment) {
        let (moment, events_before) = (self.frontier.entry_base(), self.moments.len());
        self.reached.push(Reached { place: index, moment, events_before, base_before });
    }

    /// Returns the number of events up to and including this moment.
    pub fn position_at(&self, moment: Moment) -> usize {
        self.moments.partition_point(|at| *at <= moment)
    }

    /// Returns the state after `position` events. `moment` must precede the next event, and determines which marks and
    /// `run` entries have been reached.
    pub fn state_at(&self, position: usize, moment: Moment) -> Simulation<P> {
        self.state_after(position, moment, None::<fn(&Event<P>, &Simulation<P>)>)
    }

    /// Like [`Timeline::state_at`], but passes each replayed event to the callback, starting with the block that
    /// [`block_before`] returns. The callback is not called if no replay is needed.
    pub fn state_at_with(
        &self,
        position: usize,
        moment: Moment,
        each: impl FnMut(&Event<P>, &Simulation<P>),
    ) -> Simulation<P> {
        self.state_after(position, moment, Some(each))
    }

    fn state_after(
        &self,
        position: usize,
        moment: Moment,
        each: Option<impl FnMut(&Event<P>, &Simulation<P>)>,
    ) -> Simulation<P> {
        let position = position.min(self.moments.len());
        let here = self.reached.iter().filter(|reached| reached.events_before == position);
        if position == self.moments.len() {
            let mut state = self.frontier.clone();
            if let Some(later) = here.into_iter().find(|reached| reached.moment > moment) {
                state.set_entry_position(later.place, later.base_before);
            }
            return state;
        }
        let mut state = self.replay(position, each);
        if let Some(last) = here.take_while(|reached| reached.moment <= moment).last() {
            state.set_entry_position(last.place + 1, last.moment);
        }
        state
    }

    fn replay(&self, position: usize, mut watcher: Option<impl FnMut(&Event<P>, &Simulation<P>)>) -> Simulation<P> {
        let block = block_before(position);
        let mut resumed = None;
        if let Some(step) = &*self.step.borrow() {
            if step.place == position {
                return step.before.clone();
            }
            if step.place + 1 == position {
                return step.after.clone();
            }
            // Readers mostly move forwards, so the last step is closer than the keyframe.
            if watcher.is_none() && (block * KEYFRAME_EVENTS..position).contains(&step.place) {
                resumed = Some((step.place + 1, step.after.clone()));
            }
        }
        let (start, mut state) = resumed.unwrap_or_else(|| {
            (block * KEYFRAME_EVENTS, self.start_of(block).expect("what has happened has a keyframe before it"))
        });
        let mut each = |event: &Event<P>, after: &Simulation<P>| watcher.iter_mut().for_each(|it| it(event, after));
        let Some(index) = position.checked_sub(1) else { return state };
        self.replay_events(&mut state, index - start, &mut each);
        let before = state.clone();
        let mut last = None;
        self.replay_events(&mut state, 1, |event, after| {
            each(event, after);
            last = Some(event.clone());
        });
        let step = last.map(|event| ReplayedStep { place: index, event, before, after: state.clone() });
        self.step.replace(step);
        state
    }

    /// Returns the most recently replayed step.
    pub fn last_replayed_step(&self) -> Ref<'_, Option<ReplayedStep<P>>> {
        self.step.borrow()
    }

    /// Replaces the command list with an equivalent one and keeps the history.
    pub fn reword(&mut self, entries: Vec<ScriptEntry>) {
        self.replay_cache.take();
        self.entries = entries.into();
    }

    /// Rewinds the history to the given position and moment, then switches to a new command list. `completed` limits
    /// how many entries remain completed. The completed entries must be the same in both command lists.
    pub fn rewrite(&mut self, position: usize, moment: Moment, completed: usize, entries: Vec<ScriptEntry>) {
        let position = position.min(self.moments.len());
        let mut frontier = self.state_at(position, moment);
        if let Some(first) = self.reached.iter().find(|reached| reached.place >= completed)
            && first.place < frontier.next_entry()
        {
            frontier.set_entry_position(first.place, first.base_before);
        }
        self.reached.retain(|reached| reached.place < frontier.next_entry());
        self.recent.clear();
        self.keyframes.retain(|(kept, _)| *kept <= position / KEYFRAME_EVENTS);
        self.replay_cache.take();
        self.moments.truncate(position);
        self.last = None;
        self.step.take();
        self.entries = entries.into();
        self.frontier = frontier;
    }
}
