//! Compares who leads under two protocols.

use super::{DifferenceKind, ElectedLeader, RunDifference, state_before};
use crate::session::history::leaders::Takeover;
use crate::session::{EntryView, RunHistory};
use paxos_engine::node::Slot;
use paxos_protocols::log::LogEntry;

/// The number of differing elections in which the winners' logs are examined. Each takes a short replay.
const MAX_EXAMINED: usize = 32;

/// Pairs the first leaders of both runs, then their second leaders, and so on.
#[derive(Clone, Default, Debug)]
pub(super) struct ElectionComparison {
    paired: usize,
    examined: usize,
    other_winner: Option<RunDifference>,
    /// Timers alone can produce another winner. A winner that was behind shows a different rule, so it takes priority.
    lagging_winner: Option<RunDifference>,
}

impl ElectionComparison {
    pub fn advance(&mut self, runs: [RunHistory<'_>; 2]) {
        while self.lagging_winner.is_none()
            && self.examined < MAX_EXAMINED
            && let [Some(one), Some(other)] = runs.map(|run| run.timeline.takeovers().get(self.paired))
        {
            if one.leader != other.leader {
                let (here, beside) = (elected(runs[0], one), elected(runs[1], other));
                let lags = here.lacked.is_some() || beside.lacked.is_some();
                let first = if lags { &mut self.lagging_winner } else { &mut self.other_winner };
                let what = DifferenceKind::Leader { number: self.paired, here, beside };
                first.get_or_insert(RunDifference { tick: one.tick.max(other.tick), what });
                self.examined += 1;
            }
            self.paired += 1;
        }
    }

    pub fn difference_by(&self, tick: u64, runs: [RunHistory<'_>; 2]) -> Option<RunDifference> {
        let is_past = |difference: &RunDifference| difference.tick <= tick;
        self.lagging_winner.clone().filter(is_past).or_else(|| {
            let all = [self.other_winner.clone(), more_elections(runs, 0), more_elections(runs, 1)];
            all.into_iter().flatten().filter(is_past).min_by_key(|difference| difference.tick)
        })
    }
}

/// Finds when the run with index `ahead` first has two elections more than the other. With only one more, the other run
/// may just be slower.
fn more_elections(runs: [RunHistory<'_>; 2], ahead: usize) -> Option<RunDifference> {
    let takeovers = runs.map(|run| run.timeline.takeovers());
    let mut later = takeovers[ahead].iter().skip(1).enumerate();
    let (_, &Takeover { tick, .. }) =
        later.find(|(previous, won)| takeovers[1 - ahead].get(*previous).is_none_or(|other| other.tick > won.tick))?;
    let [here, beside] = takeovers.map(|all| all.partition_point(|won| won.tick <= tick));
    Some(RunDifference { tick, what: DifferenceKind::Elections { here, beside } })
}

fn elected(run: RunHistory<'_>, takeover: &Takeover) -> ElectedLeader {
    ElectedLeader { server: takeover.leader, lacked: lacked_command(run, takeover) }
}

/// Returns the last command that was chosen before the takeover, unless the new leader had it on disk.
fn lacked_command(run: RunHistory<'_>, takeover: &Takeover) -> Option<(Slot, EntryView)> {
    let chosen = (0..).map_while(|slot| {
        run.first_chosen(slot).filter(|(tick, _)| *tick < takeover.tick).map(|(_, value)| (slot, value))
    });
    let (slot, command) = chosen.filter(|(_, value)| !LogEntry::is_no_op(value)).last()?;
    let had_it = state_before(run, takeover.event)?.is_on_disk(takeover.leader, slot, command);
    (!had_it).then_some((slot, EntryView::from_value(command)?))
}
