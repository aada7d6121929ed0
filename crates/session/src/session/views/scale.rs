//! The scale of the timeline. It shortens each lull, so that the width goes to what happens.

use std::ops::Range;

/// Converts between ticks and units. A unit is a tick, except in a lull.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct TimeScale {
    /// In order. Each is longer than `lull_units`.
    lulls: Vec<Range<u64>>,
    lull_units: u64,
    /// Ticks with their units, in order. If there are any, they replace the lulls.
    knots: Vec<(u64, u64)>,
}

impl TimeScale {
    /// `ticks` are those at which something happens, including the last. Longer gaps shrink to `lull_units`.
    pub(super) fn new(mut ticks: Vec<u64>, lull_units: u64) -> Self {
        ticks.push(0);
        ticks.sort_unstable();
        let gaps = ticks.windows(2).map(|pair| pair[0]..pair[1]);
        Self {
            lulls: gaps.filter(|gap| gap.end - gap.start > lull_units.max(1)).collect(),
            lull_units: lull_units.max(1),
            knots: Vec::new(),
        }
    }

    /// Returns the scale on which time passes evenly between these ticks and units. The first must be tick 0.
    pub fn through(knots: Vec<(u64, u64)>) -> Self {
        Self { knots, ..Self::default() }
    }

    pub fn unit_of(&self, tick: u64) -> u64 {
        let after = self.knots.partition_point(|(at, _)| *at <= tick);
        if let Some((from, start)) = self.knots[..after].last() {
            return start + self.knots.get(after).map_or(0, |(to, end)| (end - start) * (tick - from) / (to - from));
        }
        let saved = |lull: &Range<u64>| {
            let ticks = tick.min(lull.end) - lull.start;
            ticks - ticks * self.lull_units / (lull.end - lull.start)
        };
        tick - self.lulls.iter().take_while(|lull| lull.start < tick).map(saved).sum::<u64>()
    }

    /// Returns the first tick of a unit or, between knots, the nearest one.
    pub fn tick_of(&self, unit: u64) -> u64 {
        let after = self.knots.partition_point(|(_, at)| *at < unit);
        if let Some((from, start)) = self.knots[..after].last() {
            return from
                + self
                    .knots
                    .get(after)
                    .map_or(0, |(to, end)| ((to - from) * (unit - start) + (end - start) / 2) / (end - start));
        }
        self.lulls.iter().fold(unit, |tick, lull| {
            let units = tick.saturating_sub(lull.start).min(self.lull_units);
            tick - units + (units * (lull.end - lull.start)).div_ceil(self.lull_units)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lulls_shrink_and_every_unit_has_a_tick() {
        let scale = TimeScale::new(vec![5, 12, 112, 115, 128, 1_128], 10);
        assert_eq!([5, 12, 62, 112, 115, 128, 1_128].map(|tick| scale.unit_of(tick)), [5, 12, 17, 22, 25, 35, 45]);
        for unit in 0..60 {
            assert_eq!(scale.unit_of(scale.tick_of(unit)), unit);
        }
    }
}
