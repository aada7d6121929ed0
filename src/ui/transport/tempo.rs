//! How time passes between two steps while a run plays: a step that matters is held until it can be read, and a stretch in which nothing
//! is to be seen is passed quickly. The slider's speed multiplies both.
//!
//! How much a step matters is what the panel *Why* goes by when it tells the most important thing first. How long a stretch takes goes by the scenario's
//! captions: whatever lies between two of them is told in some seconds, be it 12 ticks or 400.

use crate::scenario::{Scenario, What};
use crate::session::{History, View};
use crate::sim::{Moment, Run};
use crate::ui::i18n::Lang;
use crate::ui::inspector::sentences;
use crate::ui::stage::MOST_DRAWN;
use crate::ui::store::Shown;

/// What time does once a step is shown.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Tempo {
    /// At speed 1 it stands still for so long,
    pub hold_milliseconds: f64,
    /// and then passes so many times as fast as usual until the next step.
    pub hurry: f64,
}

impl Tempo {
    /// Time passes as the clock has it.
    pub const EVEN: Tempo = Tempo { hold_milliseconds: 0.0, hurry: 1.0 };

    /// Of two runs on one clock, what leaves time for both.
    pub fn slower(self, other: Tempo) -> Tempo {
        Tempo {
            hold_milliseconds: self.hold_milliseconds.max(other.hold_milliseconds),
            hurry: self.hurry.min(other.hurry),
        }
    }
}

impl Default for Tempo {
    fn default() -> Self {
        Tempo::EVEN
    }
}

/// The tempo after the step shown. (It was worked out when the step was taken: this is asked for in every frame.)
pub fn tempo(shown: &Shown) -> Tempo {
    shown.tempo
}

/// At speed 1 so many ticks pass in a second.
pub const TICKS_PER_SECOND: f64 = 9.0;
/// A stretch takes no longer than this, steps that are held not counted,
const LONGEST_SECONDS: f64 = 6.0;
/// and the way to the first caption, which only sets the stage, no longer than this.
const LONGEST_SETTING_SECONDS: f64 = 2.8;
/// A short stretch is not over before one has looked up.
const SHORTEST_SECONDS: f64 = 2.8;
/// Steps are held for less in a stretch that is longer than this, in ticks: there are more of them.
const CALM_TICKS: f64 = 40.0;
/// While nothing but signs of life is under way, time passes so much faster.
const IDLE_HURRY: f64 = 3.0;
/// Steps that matter at least so much are held for so long, in milliseconds.
const HOLDS: [(u8, f64); 4] = [(100, 2_200.0), (76, 1_600.0), (55, 450.0), (40, 200.0)];

/// The moments at which a scenario's captions come into force, as ticks, and where its text ends.
#[derive(Clone, PartialEq, Default, Debug)]
pub struct Stops {
    captions: Vec<u64>,
    /// Unless it ends with whatever is still due.
    pub end: Option<u64>,
}

impl Stops {
    /// Those of a scenario. What comes after a `run` without a number has no moment that the text tells.
    pub fn of(scenario: &Scenario) -> Self {
        let mut stops = Stops::default();
        let mut reached = Moment::default();
        for item in &scenario.body {
            reached = item.reaches(reached);
            match item.what {
                What::Caption(_) => stops.captions.push(reached.tick),
                What::Run(Run::Quiet) | What::RunUntil(_) => return stops,
                _ => {}
            }
        }
        stops.end = (!stops.captions.is_empty()).then_some(reached.tick);
        stops
    }

    /// From which stop to which time passes at this tick; none behind the last.
    fn around(&self, tick: u64) -> Option<(u64, u64)> {
        let all = || self.captions.iter().copied().chain(self.end);
        let next = all().find(|stop| *stop > tick)?;
        Some((all().take_while(|stop| *stop <= tick).last().unwrap_or_default(), next))
    }

    /// The tempo after a step at this tick that would be held for so long; time is idle where nothing is to be seen before the next.
    fn tempo(&self, tick: u64, hold_milliseconds: f64, idle: bool) -> Tempo {
        let Some((from, to)) = self.around(tick) else {
            let idle_hurry = if idle { IDLE_HURRY } else { 1.0 };
            return match self.captions.is_empty() {
                true => Tempo { hold_milliseconds, hurry: idle_hurry },
                // All is told: what is still due goes by more quickly.
                false => Tempo { hold_milliseconds: hold_milliseconds / 2.0, hurry: 1.5 * idle_hurry },
            };
        };
        // What a caption speaks of is there to be read, however much follows.
        let share = if self.captions.contains(&tick) { 1.0 } else { (CALM_TICKS / (to - from) as f64).min(1.0) };
        let hurry = self.hurry(tick, from, to);
        let seconds = (to - from) as f64 / TICKS_PER_SECOND / hurry;
        let idle_hurry = if idle { (seconds / SHORTEST_SECONDS).clamp(1.0, IDLE_HURRY) } else { 1.0 };
        Tempo { hold_milliseconds: hold_milliseconds * share, hurry: hurry * idle_hurry }
    }

    /// How many times as fast as usual time passes in a stretch, so that each takes about as long.
    fn hurry(&self, tick: u64, from: u64, to: u64) -> f64 {
        let sets_the_stage = self.captions.first().is_some_and(|first| tick < *first);
        let longest = if sets_the_stage { LONGEST_SETTING_SECONDS } else { LONGEST_SECONDS };
        let seconds = (to - from) as f64 / TICKS_PER_SECOND;
        seconds / seconds.clamp(SHORTEST_SECONDS, longest)
    }
}

/// The tempo after the events of these places, which were shown at once.
pub fn tempo_after(events: std::ops::Range<usize>, history: History<'_>, view: &View, stops: &Stops) -> Tempo {
    // Of many events at once nobody reads any.
    const MOST: usize = 8;
    // In a crowd, explaining any event but the last replays much of the run.
    let most = if view.messages.len() > MOST_DRAWN / 4 { 1 } else { MOST };
    let last = events.rev().take(most).filter_map(|place| history.event(place));
    let weights = last.map(|event| {
        let told = sentences(Lang::En, &event, history, view);
        told.first().map_or(0, |sentence| sentence.weight)
    });
    let weight = weights.max().unwrap_or_default();
    let hold = HOLDS.iter().find(|(least, _)| weight >= *least).map_or(0.0, |(_, milliseconds)| *milliseconds);
    // In a log much happens that has happened before.
    let hold = if stops.captions.is_empty() && view.log.is_some() { hold * 0.4 } else { hold };
    stops.tempo(view.moment.tick, hold, is_idle(view))
}

/// Whether nothing is under way but what tells that somebody is still there.
fn is_idle(view: &View) -> bool {
    view.messages.iter().all(|message| message.held_since_tick.is_some() || message.label().kind.is_keep_alive())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{GalleryEntry, gallery, parse};
    use crate::session::Session;

    /// How long each stretch of a scenario takes at speed 1, in seconds, from caption to caption, and up to its end.
    fn stretches(entry: &GalleryEntry) -> Vec<f64> {
        let scenario = parse(entry.text).expect("a scenario");
        let stops = Stops::of(&scenario);
        let mut session = Session::new(scenario);
        let (mut seconds, mut taken, mut tempo) = (0.0, Vec::new(), Tempo::EVEN);
        loop {
            let view = session.view();
            let end = stops.end.unwrap_or(u64::MAX);
            let Some(due) = view.next_tick.filter(|due| *due <= end) else { break };
            let captions = session.history().captions().len();
            seconds += (due - view.moment.tick) as f64 / TICKS_PER_SECOND / tempo.hurry;
            session.play_to(due);
            let events = view.position..session.view().position;
            tempo = tempo_after(events, session.history(), &session.view(), &stops);
            if session.history().captions().len() > captions {
                // Here it waits for its reader.
                taken.push(std::mem::take(&mut seconds));
            } else {
                seconds += tempo.hold_milliseconds / 1_000.0;
            }
        }
        taken.push(seconds);
        taken
    }

    /// The step with which the first value is chosen, and one with which nothing much happens.
    #[test]
    fn what_matters_is_held() {
        let mut session = Session::new(crate::scenario::first_scenario());
        let mut tempo_at = |tick: u64| {
            let before = session.view().position;
            session.play_to(tick);
            let view = session.view();
            tempo_after(before..view.position, session.history(), &view, &Stops::default())
        };
        let [promised, proposes, late, chosen] = [20, 41, 42, 63].map(&mut tempo_at);
        assert!(chosen.hold_milliseconds >= 1_500.0 && proposes.hold_milliseconds >= 1_500.0);
        assert!(promised.hold_milliseconds < 500.0 && late.hold_milliseconds == 0.0, "{promised:?} {late:?}");
    }

    /// "Side by side": the first 400 ticks only set the stage.
    #[test]
    fn the_way_to_the_first_caption_is_short() {
        let entry = gallery().iter().find(|entry| entry.name == "log-dependent").expect("the scenario");
        let taken = stretches(entry);
        assert!(taken[0] < 4.5, "{taken:?}");
    }

    #[test]
    fn no_stretch_of_the_gallery_is_tedious() {
        for entry in gallery() {
            let taken = stretches(entry);
            let told: Vec<String> = taken.iter().map(|seconds| format!("{seconds:.1}")).collect();
            println!("{:24} {}", entry.name, told.join(" "));
            assert!(taken.iter().all(|seconds| *seconds < 12.5), "{}: a stretch takes too long", entry.name);
            // (What comes before the first caption and after the last may be over at once.)
            let between = taken.get(1..taken.len() - 1).unwrap_or_default();
            assert!(between.iter().all(|seconds| *seconds > 2.5), "{}: a stretch is over too soon", entry.name);
        }
    }
}
