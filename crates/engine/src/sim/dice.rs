//! Lets an edited run meet the same chance as the run that it came from.
//!
//! A draw depends on a message's name, or on how often a timer has been set. So an edit that renumbers a ballot, or
//! that spares a timer one reset, redraws much of what follows. A *pinned* run instead takes each draw from whatever
//! was most like it in the old run at about the same tick. If the old outcome then returns, the change was luck.

use super::MessageName;
use std::sync::Arc;

/// What the draws for one message depend on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct MessageKey {
    pub name: MessageName,
    pub send: u32,
    pub copy: u32,
}

/// What the draw for one timer depends on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct TimerKey {
    /// The digest of its node and its name.
    timer: u64,
    /// How often it has been set.
    count: u32,
}

/// The keys of a run's draws, each with its tick, in order.
#[derive(Clone, Default, Debug)]
pub struct DrawLog {
    messages: Vec<(u64, MessageKey)>,
    timers: Vec<(u64, TimerKey)>,
    /// A draw stands in for another only within this many ticks.
    reach_ticks: u64,
}

#[derive(Clone, Default, Debug)]
pub(super) enum Dice {
    #[default]
    Fresh,
    Recording(Box<DrawLog>),
    Pinned(Arc<DrawLog>),
}

impl Dice {
    pub fn recording(log: DrawLog, reach_ticks: u64) -> Self {
        Self::Recording(Box::new(DrawLog { reach_ticks, ..log }))
    }

    /// Returns the key with which to draw for a message that is sent at this tick.
    pub fn message_key(&mut self, own: MessageKey, tick: u64) -> MessageKey {
        let series = |key: &MessageKey| (key.name.from, key.name.to, key.name.label.kind);
        match self {
            Self::Fresh => {}
            Self::Recording(log) => log.messages.push((tick, own)),
            Self::Pinned(log) => return log.nearest(&log.messages, own, tick, |key| series(key) == series(&own)),
        }
        own
    }

    /// Returns the count with which to draw for a timer that is set at this tick. `digest` names it and its node.
    pub fn timer_count(&mut self, digest: impl FnOnce() -> u64, count: u32, tick: u64) -> u32 {
        match self {
            Self::Fresh => {}
            Self::Recording(log) => log.timers.push((tick, TimerKey { timer: digest(), count })),
            Self::Pinned(log) => {
                let own = TimerKey { timer: digest(), count };
                return log.nearest(&log.timers, own, tick, |key| key.timer == own.timer).count;
            }
        }
        count
    }
}

impl DrawLog {
    /// Among the draws of the nearest tick, prefers the own key, so that an unedited run repeats itself.
    fn nearest<K: Copy + PartialEq>(&self, draws: &[(u64, K)], own: K, tick: u64, is_alike: impl Fn(&K) -> bool) -> K {
        let first = draws.partition_point(|(at, _)| at.saturating_add(self.reach_ticks) < tick);
        let near = draws[first..].iter().take_while(|(at, _)| *at <= tick.saturating_add(self.reach_ticks));
        let alike = near.filter(|(_, key)| is_alike(key));
        alike.min_by_key(|(at, key)| (at.abs_diff(tick), *key != own)).map_or(own, |(_, key)| *key)
    }
}
