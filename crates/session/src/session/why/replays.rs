//! Plays a run again with one thing changed, in slices, and remembers the outcomes of each replay.

use super::Chains;
use super::fact::{Fact, Meaning, Step};
use super::record::{Notes, Record, operation};
use crate::scenario::Settings;
use crate::session::Slice;
use crate::session::branches::branch::Branch;
use crate::session::edits::Baseline;
use paxos_engine::sim::{Command, DrawLog, KEYFRAME_EVENTS, Moment};
use std::mem::{discriminant, take};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// An outcome may come this many timeouts later, and still counts as the same.
const TIMEOUTS_OF_SLACK: u64 = 2;
/// A cure has this many timeouts to work. A leader may first have to be elected.
const TIMEOUTS_TO_CURE: u64 = 10;
/// A replay stops this many events beyond the length of the run, as a storm of messages could go on for long.
const MAX_EXTRA_EVENTS: usize = 20_000;

/// Stands for the last tick of a replay that is played to its end.
const WHOLE: u64 = u64::MAX;

/// How a replay differs from the run.
#[derive(Clone, PartialEq)]
pub(super) enum Variation {
    /// Without these lines, whose indices are sorted. It may take its random draws from the run.
    Without { lines: Vec<usize>, keeps_draws: bool },
    /// With this number added to the seed.
    Reseeded(u64),
    /// With these commands after the end.
    Cured(Vec<Command>),
}

const UNCHANGED: Variation = Variation::Without { lines: Vec::new(), keeps_draws: false };

/// What has come of a replay.
pub(super) struct Results {
    /// The ticks that differ from the run and have been played. They end with [`WHOLE`] unless the replay has stopped
    /// early, in which case it has no endings.
    ticks: Range<u64>,
    happened: Vec<Happening>,
    /// What has failed to happen by the run's last tick.
    endings: Vec<Step>,
    /// The same at the end of the replay, which comes later.
    late_endings: Vec<Step>,
}

struct Happening {
    step: Step,
    tick: u64,
    /// For a write that is committed or done, the ticks since its request.
    latency: u64,
}

struct Playing {
    variation: Variation,
    last_tick: u64,
    branch: Branch,
    /// The number of leading events that it shares with the run.
    same_events: usize,
    is_played: bool,
    notes: Notes,
    endings: Option<Vec<Step>>,
}

pub(super) struct Replays {
    baseline: Rc<Baseline>,
    settings: Settings,
    /// The run's last tick.
    end: u64,
    /// The draws of the run's first blocks, and the number of those blocks.
    draws: (Arc<DrawLog>, usize),
    known: Vec<(Variation, Rc<Results>)>,
    playing: Option<Playing>,
    /// What has been read of the run itself. A replay only reads the events that differ.
    notes: Notes,
}

impl Replays {
    pub fn new(baseline: Rc<Baseline>, settings: Settings, end: u64) -> Self {
        Self {
            baseline,
            settings,
            end,
            draws: Default::default(),
            known: Vec::new(),
            playing: None,
            notes: Notes::default(),
        }
    }

    pub fn run(&self) -> &Rc<Branch> {
        &self.baseline.run
    }

    /// The tick at which a cure is given.
    pub fn tick_of_cure(&self) -> u64 {
        self.end + 1
    }

    pub fn count(&self) -> usize {
        self.known.len()
    }

    fn slack(&self) -> u64 {
        TIMEOUTS_OF_SLACK * u64::from(self.settings.timeout_ticks)
    }

    /// Whether a replay has an outcome of the run too. Returns `None` if the slice ends first.
    pub fn has(&mut self, variation: Variation, outcome: &Step, slice: &mut Slice) -> Option<bool> {
        let run = self.whole(&UNCHANGED, slice)?;
        let is_in = |endings: &[Step]| endings.iter().any(|ending| is_alike(ending, outcome));
        if outcome.fact.is_ending() {
            let replay = self.whole(&variation, slice)?;
            // What ends by itself soon after the run can only be compared at the run's last tick.
            return Some(is_in(if is_in(&run.late_endings) { &replay.late_endings } else { &replay.endings }));
        }
        if let Fact::NotChosen(value) = &outcome.fact
            && !self.settings.protocol.keeps_log()
        {
            let chooses = |it: &Happening| matches!(&it.step.fact, Fact::Chosen { vote, .. } if vote.value == *value);
            return Some(!self.whole(&variation, slice)?.happened.iter().any(chooses));
        }
        let tick = self.run().history().moments()[outcome.event].tick;
        // A write that takes a quarter less has not happened in the same way.
        let latency = run.happened.iter().find(|it| it.step == *outcome).map_or(0, |it| it.latency);
        let count = |results: &Results, last: u64| {
            let is_same =
                |it: &&Happening| it.tick <= last && 4 * (it.latency + 1) >= 3 * latency && is_alike(&it.step, outcome);
            results.happened.iter().filter(is_same).count()
        };
        // An election or the like is told from the others of its kind by its time. A value or an answer may come late.
        let last = if is_about_value(&outcome.fact) { u64::MAX } else { tick + self.slack() };
        let wanted = count(&run, tick).max(1);
        if self.can_stop_early(outcome) {
            let due = tick + self.slack();
            let is_settled = |replay: &Results| replay.ticks.end >= last || count(replay, last) >= wanted;
            // Later outcomes will ask too. Twice the length each time keeps the repeated work in bounds.
            let last_tick = match self.known(&variation) {
                None => due,
                Some(replay) if is_settled(&replay) || replay.ticks.end >= due => replay.ticks.end,
                Some(replay) => due + (due - replay.ticks.start),
            };
            let replay = self.results(&variation, last_tick, slice)?;
            if is_settled(&replay) {
                return Some(count(&replay, last) >= wanted);
            }
        }
        Some(count(&*self.whole(&variation, slice)?, last) >= wanted)
    }

    /// Whether the start of a replay can tell that it has this outcome. Later events can revoke some outcomes. A later
    /// `drop` or `hold` that misses its message is rewritten, which may change the start too.
    fn can_stop_early(&self, outcome: &Step) -> bool {
        let is_revocable =
            matches!(outcome.fact, Fact::Inherits(_) | Fact::Loses(_) | Fact::NotChosen(_) | Fact::Discards { .. });
        !is_revocable && !self.run().commands().any(|(_, it)| matches!(it, Command::Drop(_) | Command::Hold(_)))
    }

    /// Whether the commands end a standstill. Returns `None` if the slice ends first.
    pub fn cures(&mut self, commands: Vec<Command>, standstill: &Step, slice: &mut Slice) -> Option<bool> {
        let replay = self.whole(&Variation::Cured(commands), slice)?;
        let is_stuck = |it: &Step| matches!(it.fact, Fact::NoQuorum { .. } | Fact::Unelected(_) | Fact::Leaderless);
        let Fact::Waits { call: awaited, .. } = &standstill.fact else {
            return Some(!replay.late_endings.iter().any(is_stuck));
        };
        let answers = |Happening { step: it, .. }: &Happening| {
            it.node == standstill.node
                && matches!(&it.fact, Fact::Answered { call: Some(call), .. } if call.number == awaited.number)
        };
        Some(replay.happened.iter().any(answers) && !replay.late_endings.iter().any(is_stuck))
    }

    fn known(&self, variation: &Variation) -> Option<Rc<Results>> {
        self.known.iter().find(|(own, _)| own == variation).map(|(_, results)| Rc::clone(results))
    }

    fn whole(&mut self, variation: &Variation, slice: &mut Slice) -> Option<Rc<Results>> {
        self.results(variation, WHOLE, slice)
    }

    /// Returns a replay that goes at least up to this tick.
    fn results(&mut self, variation: &Variation, last_tick: u64, slice: &mut Slice) -> Option<Rc<Results>> {
        let last_tick = if last_tick < self.end { last_tick } else { WHOLE };
        if let Some(known) = self.known(variation).filter(|known| known.ticks.end >= last_tick) {
            return Some(known);
        }
        if matches!(variation, Variation::Without { keeps_draws: true, .. }) {
            self.record_draws(slice)?;
        }
        let mut playing = match self.playing.take().filter(|it| it.variation == *variation && it.last_tick == last_tick)
        {
            Some(playing) => playing,
            None => self.begin(variation.clone(), last_tick),
        };
        let Some(results) = self.play(&mut playing, slice).and_then(|()| self.read(&mut playing, slice)) else {
            self.playing = Some(playing);
            return None;
        };
        if *variation == UNCHANGED {
            self.notes = playing.notes;
        }
        let results = Rc::new(results);
        self.known.retain(|(own, _)| own != variation);
        self.known.push((playing.variation, Rc::clone(&results)));
        Some(results)
    }

    fn record_draws(&mut self, slice: &mut Slice) -> Option<()> {
        let run = &self.baseline.run;
        let (log, blocks) = &mut self.draws;
        while *blocks * KEYFRAME_EVENTS < run.event_count() {
            slice.spend(KEYFRAME_EVENTS).then_some(())?;
            *log = Arc::new(run.timeline.record_draws(*blocks, Arc::unwrap_or_clone(take(log))));
            *blocks += 1;
        }
        Some(())
    }

    fn begin(&self, variation: Variation, last_tick: u64) -> Playing {
        let run = self.run();
        let branch = match &variation {
            Variation::Without { lines, .. } => self.baseline.resumed_with(self.baseline.without(run, lines)),
            Variation::Reseeded(offset) => {
                let mut settings = self.settings.clone();
                settings.seed = settings.seed.wrapping_add(*offset);
                Branch::new(&settings, run.lines.clone())
            }
            Variation::Cured(commands) => self.baseline.resumed_with_commands(self.tick_of_cure(), commands),
        };
        let branch = self.with_draws(branch, &variation);
        let same_events = branch.event_count();
        Playing { variation, last_tick, branch, same_events, is_played: false, notes: Notes::default(), endings: None }
    }

    fn with_draws(&self, mut branch: Branch, variation: &Variation) -> Branch {
        if matches!(variation, Variation::Without { keeps_draws: true, .. }) {
            branch.timeline.pin_draws(Arc::clone(&self.draws.0));
        }
        branch
    }

    fn horizon(&self, playing: &Playing) -> u64 {
        playing.last_tick.min(match playing.variation {
            Variation::Cured(_) => self.end + TIMEOUTS_TO_CURE * u64::from(self.settings.timeout_ticks),
            _ => self.end + self.slack(),
        })
    }

    fn play(&self, playing: &mut Playing, slice: &mut Slice) -> Option<()> {
        let horizon = Moment::after_tick(self.horizon(playing));
        while !playing.is_played {
            playing.branch.play_slice(horizon, self.run().event_count() + MAX_EXTRA_EVENTS, slice).then_some(())?;
            let is_edited = matches!(&playing.variation, Variation::Without { lines, .. } if !lines.is_empty());
            match is_edited.then(|| self.baseline.with_stranded_lines_following(&playing.branch)).flatten() {
                Some(lines) => {
                    playing.branch = self.with_draws(self.baseline.resumed_with(lines), &playing.variation);
                    playing.same_events = playing.branch.event_count();
                }
                None => playing.is_played = true,
            }
        }
        Some(())
    }

    fn read(&self, playing: &mut Playing, slice: &mut Slice) -> Option<Results> {
        let history = playing.branch.history();
        let events_until = |tick: u64| history.moments().partition_point(|moment| moment.tick <= tick);
        let last = events_until(self.horizon(playing));
        let is_whole = playing.last_tick == WHOLE;
        playing.notes.adopt(&self.notes, history, playing.same_events.min(events_until(self.end)).min(last));
        let mut chains = Chains { record: Record::resume(history, take(&mut playing.notes)) };
        if is_whole && playing.endings.is_none() && chains.record.read_to(events_until(self.end), slice) {
            playing.endings = Some(chains.endings());
        }
        if is_whole && playing.endings.is_none() || !chains.record.read_to(last, slice) {
            playing.notes = chains.record.into_notes();
            return None;
        }
        let happening = |step: &Step| {
            let tick = history.moments()[step.event].tick;
            let write =
                step.call().filter(|_| is_of_write(step)).and_then(|call| chains.record.writes.find(call, step.event));
            let latency = write.map_or(0, |write| tick - history.moments()[write.attempts[0].event].tick);
            Happening { step: step.clone(), tick, latency }
        };
        let happened = chains.happened().map(happening).collect();
        let late_endings = if is_whole { chains.endings() } else { Vec::new() };
        playing.notes = chains.record.into_notes();
        let ticks = playing.branch.last_moment(playing.same_events).tick.min(playing.last_tick)..playing.last_tick;
        Some(Results { ticks, happened, endings: playing.endings.take().unwrap_or_default(), late_endings })
    }
}

/// Whether an outcome says that a client's write is committed or done.
pub(super) fn is_of_write(outcome: &Step) -> bool {
    match &outcome.fact {
        Fact::Committed { changes, .. } => !changes.is_empty() && outcome.call().is_some(),
        fact => matches!(fact, Fact::Answered { meaning: Meaning::Written { .. }, .. }),
    }
}

fn is_about_value(fact: &Fact) -> bool {
    matches!(fact, Fact::Chosen { .. } | Fact::Committed { .. } | Fact::Answered { .. } | Fact::Breaks { .. })
}

/// Whether a replay's outcome answers the same question as the run's `other` one, whatever its tick and ballot are.
fn is_alike(one: &Step, other: &Step) -> bool {
    let is_same_node = one.node == other.node;
    let has_same_fate = match (one.fact.fate(), other.fact.fate()) {
        (Some(one), Some(other)) => one.request == other.request && one.is_like(other),
        // Half of a partition may trouble a write that the whole one leaves alone. That makes neither half its cause.
        (_, None) if is_of_write(other) => true,
        (one, other) => one == other,
    };
    match (&one.fact, &other.fact) {
        (Fact::Overwritten { fate, .. }, Fact::Overwritten { fate: same, .. }) => fate.request == same.request,
        _ if !has_same_fate => false,
        (
            Fact::Answered { request, meaning: Meaning::Written { .. }, .. },
            Fact::Answered { request: same, meaning: Meaning::Written { .. }, .. },
        ) => is_same_node && request == same,
        (Fact::Chosen { vote, wanted, .. }, Fact::Chosen { vote: same, wanted: equal, .. }) => {
            vote.value == same.value && wanted.is_some() == equal.is_some()
        }
        (Fact::Committed { value, .. }, Fact::Committed { value: same, .. })
        | (Fact::Inherits(value), Fact::Inherits(same)) => operation(value) == operation(same),
        (Fact::Discards { entry, .. }, Fact::Discards { entry: same, .. }) => {
            is_same_node && operation(&entry.value) == operation(&same.value)
        }
        (Fact::NotChosen(value), Fact::NotChosen(same))
        | (Fact::Discards { entry: super::ChainEntry { value, .. }, .. }, Fact::NotChosen(same)) => {
            operation(value) == operation(same)
        }
        (Fact::Answered { request, answer, .. }, Fact::Answered { request: same, answer: equal, .. }) => {
            is_same_node && request == same && answer == equal
        }
        (Fact::Notified { kind, path, .. }, Fact::Notified { kind: same, path: equal, .. }) => {
            is_same_node && kind == same && path == equal
        }
        (Fact::Expires { client, .. }, Fact::Expires { client: same, .. }) => client == same,
        (Fact::Breaks { property, .. }, Fact::Breaks { property: same, .. }) => property == same,
        (Fact::Undecided(_), Fact::Undecided(_))
        | (Fact::Unknown(_), Fact::Unknown(_))
        | (Fact::Leaderless | Fact::NoQuorum { .. }, Fact::Leaderless)
        | (Fact::NoQuorum { .. }, Fact::NoQuorum { .. })
        | (Fact::Unelected(_) | Fact::NoQuorum { .. }, Fact::Unelected(_)) => true,
        (fact, same) => is_same_node && discriminant(fact) == discriminant(same),
    }
}
