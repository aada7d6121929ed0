//! Lets an edited run meet the same chance as the run that it came from.
//!
//! A draw depends on a message's name, or on how often a timer has been set. So an edit that renumbers a ballot, or
//! that spares a timer one reset, redraws much of what follows. A *pinned* run instead takes each draw from whatever
//! was most like it in the old run at about the same tick. If the old outcome then returns, the change was luck.

use super::MessageName;
use crate::node::{Kind, NodeId};
use std::collections::BTreeMap;
use std::sync::Arc;

/// What the draws for one message depend on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct MessageKey {
    pub name: MessageName,
    pub send: u32,
    pub copy: u32,
}

/// The keys of the draws of one kind, each with its tick, in order.
type Draws<K> = Vec<(u64, K)>;

/// The draws of a run.
#[derive(Clone, Default, Debug)]
pub struct DrawLog {
    /// By sender, receiver and kind.
    messages: BTreeMap<(NodeId, NodeId, Kind), Draws<MessageKey>>,
    /// How often each timer had been set, by the digest of its node and name.
    timers: BTreeMap<u64, Draws<u32>>,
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
    pub fn recording(reach_ticks: u64) -> Self {
        Self::Recording(Box::new(DrawLog { reach_ticks, ..DrawLog::default() }))
    }

    /// Returns the key with which to draw for a message that is sent at this tick.
    pub fn message_key(&mut self, own: MessageKey, tick: u64) -> MessageKey {
        let series = (own.name.from, own.name.to, own.name.label.kind);
        match self {
            Self::Fresh => {}
            Self::Recording(log) => log.messages.entry(series).or_default().push((tick, own)),
            Self::Pinned(log) => return nearest(log.messages.get(&series), own, tick, log.reach_ticks),
        }
        own
    }

    /// Returns the count with which to draw for a timer that is set at this tick. `timer` names the timer and its node.
    pub fn timer_count(&mut self, timer: impl FnOnce() -> u64, own: u32, tick: u64) -> u32 {
        match self {
            Self::Fresh => {}
            Self::Recording(log) => log.timers.entry(timer()).or_default().push((tick, own)),
            Self::Pinned(log) => return nearest(log.timers.get(&timer()), own, tick, log.reach_ticks),
        }
        own
    }
}

/// Among the draws of the nearest tick, prefers the own key, so that an unedited run repeats itself.
fn nearest<K: Copy + PartialEq>(draws: Option<&Draws<K>>, own: K, tick: u64, reach_ticks: u64) -> K {
    let draws = draws.map_or(&[][..], |draws| draws);
    let first = draws.partition_point(|(at, _)| at.saturating_add(reach_ticks) < tick);
    let near = draws[first..].iter().take_while(|(at, _)| *at <= tick.saturating_add(reach_ticks));
    near.min_by_key(|(at, key)| (at.abs_diff(tick), *key != own)).map_or(own, |(_, key)| *key)
}
