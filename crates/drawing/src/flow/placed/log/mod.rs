//! Places the flow of a log. Each event has one place, and places never go backwards.
//!
//! Marks ask for room between two events (`asks`), and `room` finds the shortest picture that grants it all. The other
//! modules then give each mark its box. Words give way to shorter ones, and marks never do.

mod asks;
mod cells;
mod flags;
mod frame;
pub(crate) mod handles;
mod labels;
mod room;
mod words;

use super::frame::Frame;
use super::layout::Layout;
use super::scale::Scale;
use crate::flow::shown::chart::{Chart, OutcomeKind, OutcomeMark};
use crate::flow::shown::log::columns::Store;
use crate::flow::shown::marks::Look;
use frame::LEAST_TAIL;
use handles::PlacedHandle;
use room::{Part, Room, point};
use words::Phrasings;

/// Beyond a comfort of 1, spare room goes only to arrows and waits.
const MAX_COMFORT: f64 = 3.2;
/// A picture that has few messages and names each of them may have this many times as much comfort.
const FEW_ARROWS_ROOM: f64 = 3.0;
/// A picture that is far too long for its window gets this much comfort.
const SCROLLING_COMFORT: f64 = 0.6;
const MAX_NAMED_WRITES: usize = 4;
const MAX_CRAMPED_SCREENS: f64 = 1.4;
/// On a phone, a log's flow may take this many screens.
const PHONE_SCREENS: f64 = 2.0;

/// What the layout of a log's flow has beyond its scale, its items and its tags.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct LogPlaces {
    room: Room,
    /// The place of each of the room's points.
    points: Vec<f64>,
    /// For each step, where the last box ends that it or an earlier step draws.
    passed: Vec<f64>,
    pub handles: Vec<PlacedHandle>,
}

/// A chart with what it asks for, before it has a length.
struct Draft {
    chart: Chart,
    frame: Frame,
    phrasings: Phrasings,
    room: Room,
}

impl Draft {
    fn new(chart: Chart, frame: Frame) -> Self {
        let phrasings = words::phrasings(&chart, &frame);
        let room = asks::room(&chart, &frame, &phrasings);
        Self { chart, frame, phrasings, room }
    }

    /// Returns the place that the last step should not pass.
    fn limit(&self) -> f64 {
        // A player must see a whole puzzle at once.
        let may_scroll = self.frame.is_vertical && self.chart.own_lines.is_none();
        self.frame.length * if may_scroll { PHONE_SCREENS } else { 1.0 } - self.frame.tail
    }

    fn solve(&self, comfort: f64, kept: &[f64]) -> Vec<f64> {
        self.room.solve(self.frame.gutter, comfort, kept, &[])
    }

    /// Returns the place that each point has in another picture of the run. An edit renumbers the steps, so the
    /// messages tell which are the same. The others go by their ticks.
    fn places_in(&self, other: &Layout) -> Vec<f64> {
        let (chart, ticks) = (&self.chart, &self.chart.ticks);
        let mut same_steps = vec![None; ticks.len()];
        for arrow in &chart.arrows {
            let Some(known) = other.chart.arrow(arrow.id).filter(|known| known.name == arrow.name) else { continue };
            for (step, known) in
                [Some((arrow.sent, known.sent)), arrow.end_step().zip(known.end_step())].into_iter().flatten()
            {
                same_steps[step] = Some(known).filter(|known| ticks[step] == other.chart.ticks[*known]);
            }
        }
        let place = |step: usize, part: Part| match same_steps[step] {
            Some(known) => other.log.points[point(known, part)],
            None if part == Part::Before => 0.0,
            None => other.scale.first_place(ticks[step]),
        };
        let places =
            (0..ticks.len()).flat_map(|step| [Part::Before, Part::Middle, Part::After].map(|part| (step, part)));
        let never_back = |last: &mut f64, (step, part)| {
            *last = last.max(place(step, part));
            Some(*last)
        };
        places.scan(self.frame.gutter, never_back).collect()
    }

    fn fits(&self, comfort: f64, kept: &[f64]) -> bool {
        self.solve(comfort, kept).last().is_some_and(|end| *end <= self.limit())
    }

    fn most_comfort(&self) -> f64 {
        let grows = self.frame.is_vertical || self.chart.log.as_ref().is_some_and(|log| log.grows);
        let most = if grows { 1.0 } else { MAX_COMFORT };
        if self.chart.is_walk_through || self.chart.is_sparse { FEW_ARROWS_ROOM * most } else { most }
    }

    /// Returns the roomiest places that fit, if any do. The first points stay at the `kept` places.
    fn fitted(&self, kept: &[f64]) -> Option<Vec<f64>> {
        self.fits(0.0, kept).then_some(())?;
        let (mut low, mut high) = (0.0, self.most_comfort());
        if self.fits(high, kept) {
            return Some(self.solve(high, kept));
        }
        for _ in 0..9 {
            let middle = (low + high) / 2.0;
            *(if self.fits(middle, kept) { &mut low } else { &mut high }) = middle;
        }
        Some(self.solve(low, kept))
    }

    fn scrolling(&self, kept: &[f64]) -> Vec<f64> {
        let cramped = self.solve(0.0, kept);
        let is_near = cramped.last().is_some_and(|end| *end <= MAX_CRAMPED_SCREENS * self.limit());
        if is_near || self.chart.own_lines.is_some() { cramped } else { self.solve(SCROLLING_COMFORT, kept) }
    }

    fn lay_out(self) -> Layout {
        if let Some(points) = self.fitted(&[]) {
            return self.place(points);
        }
        let least = self.solve(0.0, &[]).last().copied().unwrap_or(0.0) - self.frame.gutter;
        for frame in self.frame.tighter().into_iter().filter(|frame| least <= MAX_CRAMPED_SCREENS * frame.length) {
            let draft = Self::new(self.chart.clone(), frame);
            if let Some(points) = draft.fitted(&[]) {
                return draft.place(points);
            }
        }
        let points = self.scrolling(&[]);
        self.place(points)
    }

    fn place(self, mut points: Vec<f64>) -> Layout {
        let Self { chart, frame, phrasings, room } = self;
        let solved = points.clone();
        let end = point(chart.last_step(), Part::Before);
        let length = (points[end] + frame.tail).max(frame.length).floor();
        if !frame.is_vertical && !chart.log.as_ref().is_some_and(|log| log.grows) {
            let last = points[end].max(length - frame.tail);
            points[end..].fill(last);
        }
        let scale = room.scale(&chart, &points);
        let mut layout = Layout::on_scale(chart, frame, length, scale);
        layout.items = (0..layout.chart.lanes.len()).map(|lane| layout.place_cells(lane)).collect();
        layout.tags = layout.place_labels();
        layout.place_words(&phrasings, true);
        // If time runs down, the lanes are too close for a name on each arrow.
        if layout.frame.is_large && !layout.frame.is_vertical {
            layout.place_every_name(None);
            layout.tags.extend(layout.every_name());
        } else {
            layout.place_flags();
        }
        layout.place_words(&phrasings, false);
        layout.place_note_numbers();
        let (passed, handles) = (layout.passed_places(), layout.place_handles());
        layout.log = LogPlaces { room, points: solved, passed, handles };
        layout
    }
}

impl Layout {
    pub(super) fn of_log(chart: Chart, frame: Frame) -> Self {
        Draft::new(chart, frame).lay_out()
    }

    /// Lays out the flow after an edit or a click on a handle. Nothing before the change moves, unless the picture
    /// would then end outside its window.
    pub fn after(earlier: &Self, chart: Chart, frame: Frame) -> Self {
        let is_same_frame =
            Frame { tail: frame.tail, names_writes: frame.names_writes, ..earlier.frame.clone() } == frame;
        if !chart.has_rounds() || !is_same_frame || chart.events.start != earlier.chart.events.start {
            return Self::new(chart, frame);
        }
        let draft = Draft::new(chart, Frame { names_writes: earlier.frame.names_writes, ..frame });
        let kept = &earlier.log.points[..draft.room.agrees_until(&earlier.log.room)];
        let fresh_limit = draft.limit() + draft.frame.tail - LEAST_TAIL;
        match draft.fitted(kept) {
            Some(points) => draft.place(points),
            None if names_writes(&draft.chart, &draft.frame)
                || draft.solve(0.0, &[]).last().is_some_and(|end| *end <= fresh_limit) =>
            {
                draft.lay_out()
            }
            None => {
                let points = draft.scrolling(kept);
                draft.place(points)
            }
        }
    }

    /// Lays out a try at a puzzle. The steps before `first_effect` keep their places, even if the picture then scrolls.
    /// The later ones keep theirs too, if it still fits.
    pub(super) fn replayed_story(&self, chart: Chart, first_effect: usize) -> Self {
        let draft = Draft::new(chart, self.frame.clone());
        let known = draft.places_in(self);
        let kept = &known[..point(first_effect, Part::Before)];
        let still = draft.room.solve(draft.frame.gutter, 0.0, kept, &known);
        let fits = still[still.len() - 1] <= self.length - self.frame.tail + 1.0;
        let points = if fits { still } else { draft.fitted(kept).unwrap_or_else(|| draft.solve(0.0, kept)) };
        draft.place(points)
    }

    /// Lays out another flow so that each tick keeps its place, unless its marks need more room.
    pub(super) fn frozen_story(&self, chart: Chart) -> Self {
        let draft = Draft::new(chart, self.frame.clone());
        let points = draft.room.solve(draft.frame.gutter, 0.0, &[], &draft.places_in(self));
        let mut layout = draft.place(points);
        layout.length = layout.length.max(self.length);
        layout
    }

    /// Returns the place along the time of an outcome's stem.
    pub(crate) fn stem_place(&self, outcome: &OutcomeMark) -> f64 {
        match stem_part(&self.chart, outcome) {
            Part::Before => self.scale.arrival(outcome.step),
            Part::Middle => self.scale.steps[outcome.step],
            Part::After => self.scale.departure(outcome.step),
        }
    }

    /// Returns the place up to which the picture shows what has happened by a step.
    pub(super) fn passed(&self, step: usize) -> f64 {
        self.log.passed.get(step).copied().unwrap_or(self.scale.steps[step])
    }

    /// Returns the ticks to number on the axis, with their places. They are those of the marks themselves.
    pub(crate) fn marked_ticks(&self) -> Vec<(u64, f64)> {
        let chart = &self.chart;
        let outcomes = chart.outcomes.iter().map(|outcome| (outcome.step, self.stem_place(outcome)));
        let spans = chart.ribbons.lanes.iter().flat_map(|ribbon| &ribbon.spans).filter(|span| span.is_needed);
        let steps = chart.pins.iter().map(|pin| pin.step).chain(spans.map(|span| span.step));
        let mut ticks: Vec<(u64, f64)> = Vec::new();
        // Labels push the stems of one tick apart, so each of them repeats its tick.
        let stems = outcomes.map(|(step, place)| (step, place, true));
        for (step, place, repeats) in stems.chain(steps.map(|step| (step, self.scale.arrival(step), false))) {
            let is_apart = ticks
                .iter()
                .all(|(tick, other)| (repeats || *tick != chart.ticks[step]) && (other - place).abs() >= 56.0);
            ticks.extend((is_apart && place + 36.0 <= self.length).then_some((chart.ticks[step], place)));
        }
        ticks
    }

    fn passed_places(&self) -> Vec<f64> {
        let mut passed: Vec<f64> = (0..self.scale.steps.len()).map(|step| self.scale.departure(step)).collect();
        let stores = self.chart.log.iter().flat_map(|log| &log.stores);
        for store in stores {
            let step = *store.steps.end();
            passed[step] =
                passed[step].max(self.scale.steps[step] + cells::length(&self.chart, &self.frame, &store.cells) / 2.0);
        }
        (1..passed.len()).for_each(|step| passed[step] = passed[step].max(passed[step - 1]));
        passed
    }
}

fn names_writes(chart: &Chart, frame: &Frame) -> bool {
    frame.names_writes && chart.writes.all.len() <= MAX_NAMED_WRITES && chart.own_lines.is_none()
}

/// Whether a leader steps down in the event that stores its successor's entry.
fn ends_reign(chart: &Chart, store: &Store) -> bool {
    let spans = &chart.ribbons.lanes[store.lane].spans;
    spans
        .windows(2)
        .any(|pair| pair[0].look == Look::Leader && pair[1].look == Look::Plain && pair[1].step == *store.steps.start())
}

/// Iterates over the steps at which a server begins or stops leading, before it stores an entry.
fn early_turns(chart: &Chart) -> impl Iterator<Item = usize> {
    let wins = chart.outcomes.iter().filter(|outcome| outcome.kind == OutcomeKind::Win).map(|win| win.step);
    let stores = chart.log.iter().flat_map(|log| &log.stores);
    wins.chain(stores.filter(|store| ends_reign(chart, store)).map(|store| *store.steps.start()))
}

/// A win stands before what its event stores and sends, and a commit after that.
fn stem_part(chart: &Chart, outcome: &OutcomeMark) -> Part {
    let Some(log) = &chart.log else { return Part::Middle };
    match outcome.kind {
        OutcomeKind::Win => Part::Before,
        OutcomeKind::ColumnCommit | OutcomeKind::Shortfall | OutcomeKind::Failure => Part::After,
        _ if log.stores.iter().any(|store| store.steps.contains(&outcome.step)) => Part::After,
        _ => Part::Middle,
    }
}

impl Scale {
    /// Returns the place at which a step's message arrives, and its server's state changes.
    pub(crate) fn arrival(&self, step: usize) -> f64 {
        self.arrivals.get(step).copied().unwrap_or(self.steps[step])
    }

    fn departure(&self, step: usize) -> f64 {
        self.departures.get(step).copied().unwrap_or(self.steps[step])
    }
}
