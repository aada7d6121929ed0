//! The displayed time, which stands still or runs at a constant rate between two frames.

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum ClockSetting {
    /// Time stands at this fractional tick.
    Still(f64),
    Running(Pace),
}

impl Default for ClockSetting {
    fn default() -> Self {
        Self::Still(0.0)
    }
}

impl ClockSetting {
    pub(in crate::page::state) fn tick_at(self, now: f64) -> f64 {
        match self {
            Self::Still(tick) => tick,
            Self::Running(pace) => pace.tick_at(now),
        }
    }
}

/// A linear mapping from page time to virtual time.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pace {
    /// The page time of tick 0 at this rate, in milliseconds.
    pub zero: f64,
    /// Ticks per millisecond.
    pub per_millisecond: f64,
    /// The tick of the next event, at which time stops.
    pub until: f64,
}

impl Pace {
    /// Creates a mapping that passes `tick` at page time `now`.
    pub fn new(now: f64, tick: f64, per_millisecond: f64, until: f64) -> Self {
        Self { zero: now - tick / per_millisecond, per_millisecond, until }
    }

    pub(crate) fn tick_at(&self, now: f64) -> f64 {
        ((now - self.zero) * self.per_millisecond).min(self.until)
    }

    /// Returns the page time of `tick`.
    pub fn moment_of(&self, tick: f64) -> f64 {
        self.zero + tick / self.per_millisecond
    }

    /// Whether both mappings have the same rate and agree within a millisecond. Ignores `until`.
    pub fn continues(&self, other: &Pace) -> bool {
        self.per_millisecond.to_bits() == other.per_millisecond.to_bits() && (self.zero - other.zero).abs() < 1.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn running_time_stops_at_the_next_event() {
        let pace = Pace::new(1_000.0, 4.0, 0.01, 7.0);
        assert_eq!([1_000.0, 1_100.0, 9_000.0].map(|now| pace.tick_at(now)), [4.0, 5.0, 7.0]);
        assert_eq!(pace.moment_of(6.0), 1_200.0);
        assert!(pace.continues(&Pace::new(1_100.2, 5.0, 0.01, 9.0)));
        assert!(!pace.continues(&Pace::new(1_150.0, 5.0, 0.01, 9.0)));
        assert!(!pace.continues(&Pace::new(1_100.0, 5.0, 0.02, 9.0)));
    }
}
