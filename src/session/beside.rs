//! Two runs on one clock: the same lines under another protocol, or with a mistake the other way, and where the two come to differ.
//!
//! The run beside has the lines of the branch shown and nothing of its own. It stands at the same tick, after all that happens at it, and is made anew when
//! the lines change.

use super::reel::State;
use super::{EntryView, EventView, History, NodeView, Session, View, log};
use crate::protocol::multipaxos::{Command, Entry};
use crate::protocol::{NodeId, Slot, Value};
use crate::scenario::{Beside, Expectation, Item, MAX_TICK, Scenario, What};
use crate::sim::Moment;
use std::rc::Rc;

/// The run beside, and how far the two are known to agree.
#[derive(Clone, Debug)]
pub(super) struct Other {
    pub session: Box<Session>,
    /// So many events of both are the same.
    agreed: usize,
    /// As far as the commands that both have done are the same: where each of them has got to.
    done: [Done; 2],
    /// Of two protocols, where they differ first, once both have gone beyond it.
    parted: Option<Difference>,
}

/// How far the commands that a run has done, without a gap, have been looked at.
#[derive(Clone, Copy, Default, Debug)]
struct Done {
    /// How many they are, without no-ops.
    count: usize,
    /// In the slots below this one.
    end: Slot,
    /// Since when all of that was chosen.
    since_tick: u64,
}

/// The first difference between two runs.
#[derive(Clone, PartialEq, Debug)]
pub struct Difference {
    /// When it came about, in ticks.
    pub tick: u64,
    /// What.
    pub what: Differing,
}

/// In what two runs differ.
#[derive(Clone, PartialEq, Debug)]
pub enum Differing {
    /// The how-manieth command that is done, no-ops not counted, is another: in which place of each log, and what stands there.
    Command {
        /// Which, from 0.
        number: usize,
        /// In the run itself.
        here: (Slot, EntryView),
        /// In the run beside.
        beside: (Slot, EntryView),
    },
    /// One run has done a command that stood on a disk of the other and was then, not having been done there, on none any more.
    Lost {
        /// It is the run beside that has lost it.
        beside: bool,
        /// The command.
        entry: EntryView,
        /// The slot in which it is done in the one run.
        done: Slot,
        /// The slot in which it stood last in the other.
        stood: Slot,
    },
    /// A client has its answer in one run, and in the other it has asked more than once and has none.
    Unanswered {
        /// It is in the run beside that it waits.
        beside: bool,
        /// The client.
        client: NodeId,
        /// What it asked for.
        entry: EntryView,
        /// The slot in which that is done in the one run.
        done: Slot,
    },
    /// Of all events this is the first that is not the same; of the run itself and of the run beside, where there is one.
    Event(Option<Rc<EventView>>, Option<Rc<EventView>>),
}

impl Session {
    /// The run beside this one, if its scenario has one: at the same tick, after all that happens at it.
    pub fn beside(&self) -> Option<&Session> {
        self.other.as_ref().map(|other| &*other.session)
    }

    /// Where the two come to differ, if they have by now.
    pub fn difference(&self) -> Option<Difference> {
        let other = self.other.as_ref()?;
        let difference = match self.scenario.settings.beside? {
            Beside::Protocol(_) => other.parted.clone().or_else(|| self.other_command(other)),
            Beside::Variant(_) => self.other_event(other),
        };
        difference.filter(|difference| difference.tick <= self.cursor.moment.tick)
    }

    /// Is nothing due after the frontier, neither in the branch shown nor in the run beside?
    pub fn is_at_rest(&self) -> bool {
        self.branch().reel.next_tick().is_none() && self.beside().is_none_or(Session::is_at_rest)
    }

    /// When the next thing happens in the run beside.
    pub(super) fn due_beside(&self) -> Option<u64> {
        let beside = self.beside()?;
        beside.next_tick(beside.cursor.position)
    }

    /// Begins the run beside anew, with the lines of the branch shown.
    pub(super) fn begin_beside(&mut self) {
        if self.scenario.settings.beside.is_some() {
            self.begin_other();
        }
    }

    #[inline(never)]
    fn begin_other(&mut self) {
        let Some(settings) = self.scenario.settings.of_beside() else { return };
        let body = self.branch().lines.iter().map(|line| of_beside(&line.item)).collect();
        let session = Box::new(Session::new(Scenario { body, ..Scenario::new(settings) }));
        self.other = Some(Other { session, agreed: 0, done: Default::default(), parted: None });
        self.keep_up();
    }

    /// The run beside comes to the same tick.
    pub(super) fn keep_up(&mut self) {
        if let Some(other) = self.other.take() {
            self.follow(other);
        }
    }

    #[inline(never)]
    fn follow(&mut self, mut other: Other) {
        match self.cursor.moment == Moment::default() && self.cursor.position == 0 {
            true => other.session.seek_position(0),
            false => _ = other.session.play_to(self.cursor.moment.tick),
        }
        other.session.foresee();
        let (here, beside) = (self.history(), other.session.history());
        let both = here.event_count().min(beside.event_count());
        let same = |place: &usize| here.event(*place) == beside.event(*place);
        other.agreed += (other.agreed..both).take_while(same).count();
        if matches!(self.scenario.settings.beside, Some(Beside::Protocol(_))) && other.parted.is_none() {
            let pair = [self.history(), other.session.history()];
            while let Some(next) = same_command(pair, other.done) {
                other.done = next;
            }
            // What else happens at this very tick may not have been played.
            let is_settled = |difference: &Difference| difference.tick < self.cursor.moment.tick;
            other.parted = self.other_command(&other).filter(is_settled);
        }
        self.other = Some(other);
    }

    /// Simulates the next event, without going there: when it is due is then known, whatever was played before.
    fn foresee(&mut self) {
        while self.branch().event_count() <= self.cursor.position
            && self.branch_mut().advance(Moment::after_tick(MAX_TICK))
        {}
    }

    /// The first event that is not the same.
    fn other_event(&self, other: &Other) -> Option<Difference> {
        let events = |session: &Session| session.history().event(other.agreed);
        let (here, beside) = (events(self), events(&other.session));
        let tick = |event: &Option<Rc<EventView>>| event.as_ref().map(|event| event.moment.tick);
        let first = tick(&here).into_iter().chain(tick(&beside)).min()?;
        // Of a run that has not come so far it is not known yet.
        let known = |session: &Session, event: &Option<Rc<EventView>>| {
            event.is_some()
                || session.cursor.moment.tick > first
                || session.next_tick(session.cursor.position).is_none()
        };
        let is_known = known(self, &here) && known(&other.session, &beside);
        is_known.then_some(Difference { tick: first, what: Differing::Event(here, beside) })
    }

    /// Who waits in one of two runs, as they are now, for what it was told in the other. `here` and `beside`: their views. (With and without a mistake the runs are
    /// the same up to their first other event, and that is told.)
    pub fn unanswered(&self, here: &View, beside: &View) -> Option<Difference> {
        let other = self.beside().filter(|_| matches!(self.scenario.settings.beside, Some(Beside::Protocol(_))))?;
        let waits = |waiting: &View, told: &View, in_told: &dyn State, beside: bool| {
            let mut clients = waiting.nodes.iter().zip(&told.nodes);
            clients.find_map(|(one, other)| left_waiting(one, other, in_told, beside))
        };
        let what = waits(here, beside, &*other.cursor.state, false)
            .or_else(|| waits(beside, here, &*self.cursor.state, true))?;
        Some(Difference { tick: here.moment.tick, what })
    }

    /// The first command that is another, or that only one of them still has.
    fn other_command(&self, other: &Other) -> Option<Difference> {
        let pair = [self.history(), other.session.history()];
        let lost = |beside: bool| {
            let [losing, doing] = if beside { [pair[1], pair[0]] } else { pair };
            lost_commands(losing, doing, beside)
        };
        let all = another_command(pair, other.done).into_iter().chain(lost(false)).chain(lost(true));
        all.min_by_key(|difference| difference.tick)
    }
}

/// What the one waits for and the other does not, though it was done there. (Its number alone does not tell: a client that waits does not ask for what it is told
/// to ask for meanwhile, and from then on counts otherwise.)
fn left_waiting(waiting: &NodeView, told: &NodeView, in_told: &dyn State, beside: bool) -> Option<Differing> {
    let (here, there) = (waiting.client.as_ref().filter(|client| client.asks_again)?, told.client.as_ref()?);
    let (sequence, operation) = here.waits_for.clone()?;
    if there.asked < sequence || there.waits_for.as_ref().is_some_and(|(other, _)| *other <= sequence) {
        return None;
    }
    let command = Entry::Command(Command::new(waiting.id, sequence, operation)).value();
    let done = in_told.done_in(&command)?;
    Some(Differing::Unanswered { beside, client: waiting.id, entry: log::of_value(&command)?, done })
}

impl Done {
    /// What is done next, with its slot, and how far that is.
    fn next<'a>(mut self, history: History<'a>) -> Option<(&'a Value, Self)> {
        loop {
            let (tick, value) = history.first_chosen(self.end)?;
            self.end += 1;
            self.since_tick = self.since_tick.max(tick);
            if !log::is_no_op(value) {
                self.count += 1;
                return Some((value, self));
            }
        }
    }

    /// The slot of what was done last.
    fn slot(&self) -> Slot {
        self.end.saturating_sub(1)
    }

    /// Everything that is done, in order.
    fn all<'a>(history: History<'a>) -> impl Iterator<Item = (&'a Value, Self)> {
        std::iter::successors(Self::default().next(history), move |(_, done)| done.next(history))
    }
}

/// Both have done one more command, and it is the same.
fn same_command([here, beside]: [History<'_>; 2], [one, other]: [Done; 2]) -> Option<[Done; 2]> {
    let ((one, here), (other, beside)) = (one.next(here)?, other.next(beside)?);
    (one == other).then_some([here, beside])
}

/// The next command that both have done is another.
fn another_command([here, beside]: [History<'_>; 2], [one, other]: [Done; 2]) -> Option<Difference> {
    let ((one, here), (other, beside)) = (one.next(here)?, other.next(beside)?);
    if one == other {
        return None;
    }
    let what = Differing::Command {
        number: here.count - 1,
        here: (here.slot(), log::of_value(one)?),
        beside: (beside.slot(), log::of_value(other)?),
    };
    Some(Difference { tick: here.since_tick.max(beside.since_tick), what })
}

/// What one of them has lost, at some time, without having done it, and the other has done.
fn lost_commands<'a>(losing: History<'a>, doing: History<'a>, beside: bool) -> impl Iterator<Item = Difference> {
    let done = |history: History<'a>, command: &Value| Done::all(history).find(|(value, _)| *value == command);
    losing.lost().iter().filter_map(move |lost| {
        let (value, there) = done(doing, &lost.value)?;
        let tick = there.since_tick.max(lost.tick);
        let is_done = || done(losing, value).is_some_and(|(_, here)| here.since_tick <= tick);
        if !lost.is_gone_at(tick) || is_done() {
            return None;
        }
        let what = Differing::Lost { beside, entry: log::of_value(value)?, done: there.slot(), stood: lost.slot };
        Some(Difference { tick, what })
    })
}

/// What a line says to the run beside: what is expected of it, and what is done. Each line keeps its place, for others count from it.
fn of_beside(item: &Item) -> Item {
    let what = match &item.what {
        What::Expect(Expectation::Beside(expectation)) => What::Expect((**expectation).clone()),
        What::Expect(_) | What::Caption(_) => What::Comment(String::new()),
        other => other.clone(),
    };
    Item { what, ..item.clone() }
}
