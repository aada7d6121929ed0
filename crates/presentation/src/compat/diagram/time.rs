//! The diagram's time axis. Time runs to the right, and events of the same tick appear side by side in order.

use paxos_engine::sim::Moment;
use std::ops::Range;

/// Maps ticks and events to x coordinates. In a long run, the scale covers only a range of the events.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct TimeScale {
    per_tick: f64,
    /// The index of the range's first event.
    first: usize,
    /// The x coordinate at which the range starts.
    left: f64,
    /// The tick at which the range starts.
    start_tick: u64,
    xs: Vec<f64>,
    ticks: Vec<u64>,
}

/// The x coordinate of tick 0.
pub const LEFT: f64 = 16.0;
/// Idle time beyond this number of ticks is compressed by the factor [`IDLE_SCALE`].
const IDLE_TICKS: f64 = 60.0;
const IDLE_SCALE: f64 = 0.12;
/// A range starts at an event index that is a multiple of this number.
const STRIDE: usize = 4096;
/// The maximum number of events in a range.
pub const MAX_DISPLAYED_EVENTS: usize = 3 * STRIDE;
/// The width reserved for the label that counts the events before the range.
const EARLIER_LABEL_WIDTH: f64 = 180.0;

/// Returns the indices of the events to display when the cursor is at `position` in a run of `events` events. A short
/// run is displayed in full.
pub fn stretch(position: usize, events: usize) -> Range<usize> {
    let first = (position / STRIDE).saturating_sub(1) * STRIDE;
    first.min(events)..events.min(first + MAX_DISPLAYED_EVENTS)
}

impl TimeScale {
    /// Creates the scale for a range of events. `per_tick` is the width of a tick, and `between` is the gap between
    /// events of the same tick, both in pixels.
    pub fn new(moments: &[Moment], stretch: Range<usize>, per_tick: f64, between: f64) -> Self {
        let first = stretch.start;
        let start_tick = first.checked_sub(1).map_or(0, |before| moments[before].tick);
        let mut xs = Vec::with_capacity(stretch.len());
        let mut ticks: Vec<u64> = Vec::with_capacity(stretch.len());
        let left = if first > 0 { LEFT + EARLIER_LABEL_WIDTH } else { LEFT };
        let (mut x, mut tick) = (left, start_tick);
        for moment in &moments[stretch] {
            let now = moment.tick;
            if now > tick {
                x += duration_width((now - tick) as f64, per_tick);
            } else if !xs.is_empty() {
                x += between;
            }
            tick = now;
            xs.push(x);
            ticks.push(now);
        }
        Self { per_tick, first, left, start_tick, xs, ticks }
    }

    /// Crops the scale to its range. The count of earlier events is omitted, and earlier messages enter at the edge.
    #[must_use]
    pub fn cut_out(mut self) -> Self {
        let room = self.left - LEFT;
        self.xs.iter_mut().for_each(|x| *x -= room);
        self.left = LEFT;
        self
    }

    /// Whether earlier events were cropped off.
    pub fn is_cut_out(&self) -> bool {
        self.first > 0 && self.left <= LEFT
    }

    /// Returns the x coordinate of a tick before the range.
    pub fn before(&self, tick: u64) -> f64 {
        self.left - duration_width(self.start_tick.saturating_sub(tick) as f64, self.per_tick)
    }

    /// Returns the indices of the events that the scale covers.
    pub fn stretch(&self) -> Range<usize> {
        self.first..self.first + self.xs.len()
    }

    /// Returns the x coordinate of an event. An event outside the range maps to the nearest end.
    pub fn event(&self, index: usize) -> f64 {
        let Some(index) = index.checked_sub(self.first) else { return self.left - 8.0 };
        self.xs.get(index).copied().unwrap_or_else(|| self.xs.last().copied().unwrap_or(self.left))
    }

    /// Whether the range includes this cursor position.
    pub fn shows(&self, position: usize) -> bool {
        (self.first..=self.first + self.xs.len()).contains(&position)
    }

    /// Returns the x coordinate of a time, after all events of that tick.
    pub fn tick(&self, tick: f64) -> f64 {
        let done = self.ticks.partition_point(|at| *at as f64 <= tick);
        let (from, x) = match done.checked_sub(1) {
            Some(last) => (self.ticks[last] as f64, self.xs[last]),
            None => (self.start_tick as f64, self.left),
        };
        x + duration_width((tick - from).max(0.0), self.per_tick)
    }

    /// Returns the x coordinate of the cursor after `position` events, at the time `tick`.
    pub fn cursor(&self, position: usize, tick: f64) -> f64 {
        let here = position.checked_sub(1).map_or(self.left, |last| self.event(last));
        if !self.shows(position) {
            return here;
        }
        match position.checked_sub(self.first).and_then(|index| self.xs.get(index)) {
            Some(next) => self.tick(tick).max(here).min(*next),
            None => self.tick(tick).max(here),
        }
    }

    /// Returns the number of events at or to the left of `x`.
    pub fn position(&self, x: f64) -> usize {
        self.first + self.xs.partition_point(|at| *at <= x)
    }

    /// Returns the tick of the range's last event.
    pub fn last_tick(&self) -> u64 {
        self.ticks.last().copied().unwrap_or(self.start_tick)
    }

    /// Returns the x coordinate at which the axis ends, shortly after the last event.
    pub fn frontier(&self) -> f64 {
        self.tick(self.last_tick() as f64 + IDLE_TICKS)
    }

    /// Returns the axis labels between two x coordinates, as pairs of a round tick number and its x coordinate.
    pub fn axis(&self, from: f64, to: f64) -> Vec<(u64, f64)> {
        const APART: f64 = 56.0;
        let step = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 5000, 10_000];
        let step = step.into_iter().find(|step| *step as f64 * self.per_tick >= APART).unwrap_or(50_000);
        let before = self.xs.partition_point(|at| *at <= from).checked_sub(1);
        let first = before.map_or(self.start_tick, |index| self.ticks[index]);
        let mut found: Vec<(u64, f64)> = Vec::new();
        let mut tick = first / step * step;
        // Idle time is compressed, so skip ticks that would be too close together.
        for _ in 0..2000 {
            let x = self.tick(tick as f64);
            if x > to {
                break;
            }
            let is_clear = |(before, last): &(u64, f64)| x - last >= number_width(*before).max(APART * 0.6);
            if x >= from && tick >= self.start_tick && found.last().is_none_or(is_clear) {
                found.push((tick, x));
            }
            tick += step;
        }
        found
    }
}

/// Returns the width of a number on the axis, with the gap after it.
fn number_width(tick: u64) -> f64 {
    20.0 + 6.5 * f64::from(tick.checked_ilog10().unwrap_or(0))
}

fn duration_width(ticks: f64, per_tick: f64) -> f64 {
    let idle = (ticks - IDLE_TICKS).max(0.0);
    ((ticks - idle) + idle * IDLE_SCALE) * per_tick
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale_of(ticks: &[u64]) -> TimeScale {
        let moments: Vec<_> = ticks.iter().map(|tick| Moment { tick: *tick, events: 1 }).collect();
        TimeScale::new(&moments, 0..moments.len(), 5.0, 4.0)
    }

    #[test]
    fn a_long_run_is_shown_one_range_at_a_time() {
        assert_eq!((stretch(0, 10), stretch(8000, 8000), stretch(8000, 900_000)), (0..10, 0..8000, 0..12_288));
        assert_eq!((stretch(8192, 900_000), stretch(899_999, 900_000)), (4096..16_384, 892_928..900_000));
        let moments: Vec<_> = (0..100).map(|tick| Moment { tick: tick * 10, events: 1 }).collect();
        let scale = TimeScale::new(&moments, 40..60, 5.0, 4.0);
        let left = LEFT + EARLIER_LABEL_WIDTH;
        assert_eq!([40, 41, 59].map(|index| scale.event(index) - left), [50.0, 100.0, 1000.0]);
        assert_eq!((scale.stretch(), scale.last_tick(), scale.tick(405.0) - left), (40..60, 590, 75.0));
        assert_eq!([0.0, left + 50.0, 5000.0].map(|x| scale.position(x)), [40, 41, 60]);
        assert_eq!(scale.cursor(50, 492.0), scale.event(49) + 10.0);
        assert_eq!((scale.cursor(3, 20.0), scale.cursor(99, 980.0)), (scale.event(3), scale.event(59)));
        assert!(scale.event(3) < left && scale.event(80) == scale.event(59));
        assert_eq!(scale.axis(0.0, left + 200.0)[0].0, 400);
    }

    #[test]
    fn time_runs_to_the_right_and_events_of_a_tick_are_separated() {
        let scale = scale_of(&[0, 10, 10, 20]);
        assert_eq!([0, 1, 2, 3].map(|index| scale.event(index) - LEFT), [0.0, 50.0, 54.0, 104.0]);
        assert_eq!(scale.tick(15.0) - LEFT, 79.0);
        assert_eq!(scale.position(LEFT + 52.0), 2);
    }

    #[test]
    fn the_cursor_is_between_the_last_event_and_the_next() {
        let scale = scale_of(&[0, 10, 10, 20]);
        assert_eq!(scale.cursor(2, 10.0) - LEFT, 54.0_f64.min(scale.event(2) - LEFT));
        assert_eq!(scale.cursor(3, 12.0) - LEFT, 64.0);
        assert_eq!(scale.cursor(4, 24.0) - LEFT, 124.0);
        assert_eq!(scale_of(&[]).cursor(0, 0.0), LEFT);
    }

    #[test]
    fn long_numbers_on_the_axis_stay_apart() {
        let scale = scale_of(&[1_000_000, 1_002_000]);
        let axis = scale.axis(scale.event(0), scale.event(1));
        assert!(axis.len() > 5 && axis.windows(2).all(|pair| pair[1].1 - pair[0].1 > 55.0), "{axis:?}");
    }

    #[test]
    fn idle_times_are_drawn_shorter() {
        let scale = scale_of(&[0, 1060]);
        assert!(scale.event(1) < 1000.0);
    }
}
