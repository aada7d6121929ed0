//! Walks back from an outcome, and keeps the steps that explain the most.

use super::fact::{Fact, Mishap, Step};
use super::protocol;
use super::record::Record;
use paxos_engine::sim::LossCause;
use std::mem::discriminant;

pub const MAX_CHAIN_STEPS: usize = 4;
/// The walk goes back this many rules from the outcome.
const MAX_DEPTH: usize = 5;
/// The walk ends once it has found this many steps.
const MAX_WALKED_STEPS: usize = 80;

/// A step with a lower cost is kept first. Each rule between it and the outcome adds this much.
const COST_OF_DEPTH: usize = 2;
/// Each kept step of the same kind adds this much, and twice as much if it says the same of another node.
const COST_OF_REPEAT: usize = 3;

/// How much a step explains, from most to least. The number is its cost.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rank {
    Fault = 0,
    /// One thing wins against another, or goes on without it.
    Conflict = 1,
    /// The protocol takes its ordinary course.
    Milestone = 3,
}

fn rank(fact: &Fact) -> Rank {
    use Fact::*;
    match fact {
        Mishap { mishap: self::Mishap::Late | self::Mishap::Lost(LossCause::Disconnected), .. } => Rank::Milestone,
        Crashes | Wiped | Paused | Cut { .. } | Severed(_) | Forged(_) | Errs(_) | Forgets { .. } | Mishap { .. } => {
            Rank::Fault
        }
        Restarts | Refuses { .. } | IsFree { .. } | Adopts { .. } | Unheard { .. } | Scattered { .. } => Rank::Conflict,
        Promises { reports: Some(_), .. } | Denies { .. } | Prefers { is_newer: true, .. } => Rank::Conflict,
        CannotCommit(_) | GrantsDespite { .. } | LeadsWithout { .. } | Inherits(_) | Discards(_) => Rank::Conflict,
        Chosen { .. } => Rank::Conflict,
        Reads { missed: Some(_), .. } | Lags(_) | Disconnected(_) | Expires(_) | MissesExpiry => Rank::Conflict,
        _ => Rank::Milestone,
    }
}

/// Whether the walk ends at this step. What lies behind it is another story, which the user can ask for.
fn ends_walk(fact: &Fact) -> bool {
    match fact {
        // The sentence names the cause of the loss already.
        Fact::Mishap { mishap, .. } => *mishap != Mishap::Lost(LossCause::Disconnected),
        Fact::Votes(_) | Fact::Begins { .. } | Fact::Stores(_) | Fact::Grants(_) | Fact::Refuses { .. } => true,
        _ => false,
    }
}

/// The order of the steps of one event. Within a phase, a ground comes before what rests on it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    State,
    Action,
    /// Something befalls a message that the event has sent.
    Aftermath,
}

impl Phase {
    fn of(fact: &Fact) -> Self {
        match fact {
            Fact::Mishap { mishap: Mishap::Delayed(_), .. } => Self::Aftermath,
            Fact::Mishap { mishap: Mishap::Late, .. } => Self::State,
            _ if fact.is_state() => Self::State,
            _ => Self::Action,
        }
    }
}

struct Found {
    step: Step,
    depth: usize,
}

fn walk(outcome: &Step, record: &Record<'_>) -> Vec<Found> {
    let mut found = vec![Found { step: outcome.clone(), depth: 0 }];
    let mut next = 0;
    while let Some(Found { step, depth }) = found.get(next).filter(|_| found.len() < MAX_WALKED_STEPS) {
        let depth = depth + 1;
        let goes_on = next == 0 || (depth <= MAX_DEPTH && !ends_walk(&step.fact));
        for ground in if goes_on { protocol::grounds(step, record) } else { Vec::new() } {
            debug_assert!(ground.event <= outcome.event, "{ground:?} comes after {outcome:?}");
            if !found.iter().any(|known| is_same(&known.step, &ground)) {
                found.push(Found { step: ground, depth });
            }
        }
        next += 1;
    }
    found.split_off(1)
}

/// Returns all that the outcome rests on, in no particular order.
pub(super) fn grounds(outcome: &Step, record: &Record<'_>) -> Vec<Step> {
    walk(outcome, record).into_iter().map(|found| found.step).collect()
}

fn is_same(one: &Step, other: &Step) -> bool {
    match (&one.fact, &other.fact) {
        (Fact::Mishap { id, .. }, Fact::Mishap { id: other, .. }) => id == other,
        (Fact::Elected { ballot, .. }, Fact::LeadsWithout { ballot: other, .. })
        | (Fact::LeadsWithout { ballot, .. }, Fact::Elected { ballot: other, .. }) => ballot == other,
        _ => one == other,
    }
}

/// Whether a step says the outcome already, which leaves room for another.
fn says(step: &Step, outcome: &Step) -> bool {
    match (&step.fact, &outcome.fact) {
        (Fact::Adopts { ballot, .. }, Fact::Chosen { vote, wanted: Some(_), .. }) => *ballot == vote.ballot,
        _ => false,
    }
}

/// Returns the steps of the outcome's chain, in the order of time. The `required` ones are among them.
pub(super) fn steps(required: Vec<Step>, outcome: &Step, record: &Record<'_>) -> Vec<Step> {
    let mut found = walk(outcome, record);
    let last = found.iter().position(|it| says(&it.step, outcome)).map_or(outcome.clone(), |at| found.remove(at).step);
    found.retain(|it| it.step.event <= last.event);
    let mut kept: Vec<Found> = Vec::new();
    for step in required.into_iter().filter(|step| step.event <= last.event && !is_same(step, &last)) {
        // The walk may know what a message's receiver misses.
        let walked = found.iter().position(|it| is_same(&it.step, &step));
        kept.push(walked.map_or(Found { step, depth: 1 }, |index| found.remove(index)));
    }
    while kept.len() + 1 < MAX_CHAIN_STEPS {
        let cost = |it: &Found| {
            let alike = kept.iter().filter(|other| discriminant(&other.step.fact) == discriminant(&it.step.fact));
            let repeats: usize = alike.map(|other| if other.step.fact == it.step.fact { 2 } else { 1 }).sum();
            rank(&it.step.fact) as usize + COST_OF_DEPTH * it.depth + COST_OF_REPEAT * repeats
        };
        let Some(best) = (0..found.len()).min_by_key(|index| cost(&found[*index])) else { break };
        kept.push(found.remove(best));
    }
    kept.sort_by_key(|it| (it.step.event, Phase::of(&it.step.fact), std::cmp::Reverse(it.depth)));
    kept.into_iter().map(|it| it.step).chain([last]).collect()
}
