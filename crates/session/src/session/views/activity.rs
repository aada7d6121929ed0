//! Tells a cluster's activity from its routine of timers and heartbeats. Playback hurries through the lulls between
//! activity, and a caption lasts until the next activity.

use crate::session::{RunHistory, Session};
use paxos_engine::sim::Moment;

impl<'a> RunHistory<'a> {
    /// Iterates over the indices of the active events after the first `position` events.
    pub(super) fn active_since(self, position: usize) -> impl Iterator<Item = usize> + 'a {
        self.event_index.active[self.active_count(position)..].iter().map(|index| *index as usize)
    }

    /// Returns the index and moment of the last active event among the first `position` events.
    #[doc(hidden)]
    pub fn last_active(self, position: usize) -> Option<(usize, Moment)> {
        let index = *self.event_index.active[..self.active_count(position)].last()? as usize;
        Some((index, self.moments()[index]))
    }

    /// Whether the cluster has been active after `tick`, within the first `position` events.
    #[doc(hidden)]
    pub fn has_moved_on(self, tick: u64, position: usize) -> bool {
        self.last_active(position).is_some_and(|(_, moment)| moment.tick > tick)
    }

    fn active_count(self, position: usize) -> usize {
        self.event_index.active.partition_point(|index| (*index as usize) < position)
    }
}

pub(super) fn activity_around_cursor(run: &Session) -> (u64, Option<u64>) {
    let (history, outline, position) = (run.history(), run.outline(), run.cursor().position);
    let (passed, ahead) = outline.cues.split_at(outline.cues.partition_point(|cue| *cue <= run.moment().tick));
    let last = history.last_active(position).map(|(_, moment)| moment.tick);
    let next = history.active_since(position).next().map(|index| history.moments()[index].tick);
    (last.max(passed.last().copied()).unwrap_or(0), next.into_iter().chain(ahead.first().copied()).min())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{first_scenario, parse};

    #[test]
    fn a_lull_reaches_across_heartbeats_to_the_next_command() {
        let text = "paxos 1\nprotocol raft\ntimeout 120\nat 1 fire n1\nat 3000 crash n1";
        let mut session = Session::new(parse(text).expect("a scenario"));
        session.play_to(1_000);
        let lull = session.lull().expect("a lull");
        assert!(lull.start < 200 && lull.end == 3_000, "{lull:?}");
        session.play_to(3_500);
        session.play_to(1_000);
        assert_eq!(session.lull(), Some(lull));
    }

    #[test]
    fn entries_that_are_resent_to_a_crashed_follower_do_not_end_a_lull() {
        let text = "paxos 1\nprotocol raft\ntimeout 120\ncrash n2\nat 1 fire n1\nat 3000 crash n1";
        let mut session = Session::new(parse(text).expect("a scenario"));
        session.play_to(1_000);
        assert!(session.lull().is_some_and(|lull| lull.start < 200 && lull.end == 3_000), "{:?}", session.lull());
    }

    #[test]
    fn a_caption_passes_with_the_next_activity_unless_it_is_the_last() {
        let mut session = Session::new(first_scenario());
        let passed = [19, 20, 40, 41, 110].map(|tick| {
            session.play_to(tick);
            session.passed_caption_tick()
        });
        assert_eq!(passed, [None, None, Some(20), None, None]);
    }
}
