use super::*;
use crate::search::{Fingerprint, ModelProperty, mix};

/// A model of two counters that can each be incremented up to a limit, with configurable properties.
struct Counters {
    limit: u8,
    properties: Vec<ModelProperty>,
    holds: fn(usize, (u8, u8)) -> bool,
    goal: fn((u8, u8)) -> bool,
    step_holds: fn((u8, u8), (u8, u8)) -> bool,
}

fn counters(limit: u8, claim: Claim, holds: fn(usize, (u8, u8)) -> bool) -> Counters {
    Counters {
        limit,
        properties: vec![ModelProperty { name: "claimed", claim }],
        holds,
        goal: |_| true,
        step_holds: |_, _| true,
    }
}

impl Model for Counters {
    type State = (u8, u8);
    type Step = char;

    fn initial_states(&mut self) -> Vec<(u8, u8)> {
        vec![(0, 0)]
    }

    fn steps(&mut self, _: &(u8, u8), out: &mut Vec<char>) {
        out.extend(['l', 'r', 'n']);
    }

    fn next(&mut self, state: &(u8, u8), step: &char) -> Option<(u8, u8)> {
        let next = match step {
            'l' => (state.0 + 1, state.1),
            'r' => (state.0, state.1 + 1),
            _ => return None,
        };
        (next.0 <= self.limit && next.1 <= self.limit).then_some(next)
    }

    fn fingerprint(&self, state: &(u8, u8)) -> Fingerprint {
        mix(u64::from(state.0) << 8 | u64::from(state.1))
    }

    fn properties(&self) -> &[ModelProperty] {
        &self.properties
    }

    fn holds(&mut self, property: usize, state: &(u8, u8)) -> bool {
        match self.properties[property].claim {
            Claim::Sometimes => (self.goal)(*state),
            _ => (self.holds)(property, *state),
        }
    }

    fn is_unfinished(&self, state: &(u8, u8)) -> bool {
        state.1 < 3
    }

    fn step_holds(&mut self, _: usize, before: &(u8, u8), _: &char, after: &(u8, u8)) -> bool {
        (self.step_holds)(*before, *after)
    }
}

#[test]
fn visits_every_state() {
    let mut search = Search::new(counters(3, Claim::Always, |_, _| true), Bounds::default());
    assert_eq!(search.run(), &SearchVerdict::Holds);
    let covered = search.covered();
    // The grid has 4 x 4 states and 12 increments per counter. The only terminal state, (3, 3), is at depth 6.
    assert_eq!((covered.distinct, covered.generated, covered.expanded), (16, 25, 16));
    assert_eq!((covered.depth, covered.terminal), (6, 1));
    assert_eq!(search.frontier(), 0);
}

#[test]
fn a_violation_comes_with_the_shortest_schedule() {
    let mut search = Search::new(counters(9, Claim::Always, |_, (l, r)| l + r < 4 || r != 1), Bounds::default());
    assert_eq!(search.run(), &SearchVerdict::Violated { property: 0, initial: 0, script: vec!['l', 'l', 'l', 'r'] });
    assert_eq!(search.covered().depth, 3, "the depth of the violating state's parent");
}

#[test]
fn an_initial_state_may_be_the_violation() {
    let mut search = Search::new(counters(9, Claim::Always, |_, state| state != (0, 0)), Bounds::default());
    assert_eq!(search.run(), &SearchVerdict::Violated { property: 0, initial: 0, script: vec![] });
}

#[test]
fn a_step_into_a_visited_state_is_still_checked() {
    let mut model = counters(9, Claim::EachStep, |_, _| true);
    // The search first reaches (1, 1) from (1, 0). The forbidden step is the other way in.
    model.step_holds = |before, after| (before, after) != ((0, 1), (1, 1));
    let mut search = Search::new(model, Bounds::default());
    assert_eq!(search.run(), &SearchVerdict::Violated { property: 0, initial: 0, script: vec!['r', 'l'] });
}

/// Searches for a goal and returns the verdict, the schedule and the number of visited states.
fn can_reach(goal: fn((u8, u8)) -> bool, bounds: Bounds) -> (SearchVerdict<char>, Option<String>, u64) {
    let mut model = counters(3, Claim::Sometimes, |_, _| true);
    model.goal = goal;
    let mut search = Search::new(model, bounds);
    let verdict = search.run().clone();
    let schedule = search.schedule_to(0).map(|(_, script)| script.into_iter().collect());
    assert_eq!(search.reached(0), schedule.is_some());
    (verdict, schedule, search.covered().distinct)
}

#[test]
fn stops_at_the_shortest_schedule_to_a_goal() {
    let (verdict, schedule, seen) = can_reach(|state| state == (1, 1), Bounds::default());
    assert_eq!((verdict, schedule.as_deref(), seen), (SearchVerdict::Holds, Some("lr"), 5));
    let (verdict, schedule, seen) = can_reach(|state| state == (0, 0), Bounds::default());
    assert_eq!((verdict, schedule.as_deref(), seen), (SearchVerdict::Holds, Some(""), 1));
}

#[test]
fn distinguishes_unreachable_goals_from_goals_beyond_the_bound() {
    assert_eq!(
        can_reach(|state| state.0 == 4, Bounds::default()),
        (SearchVerdict::Unreachable { property: 0 }, None, 16)
    );
    let bounds = Bounds { max_depth: 2, ..Bounds::default() };
    assert_eq!(can_reach(|state| state == (2, 1), bounds), (SearchVerdict::HoldsWithin(Bound::Depth(2)), None, 6));
}

#[test]
fn continues_after_a_goal_if_invariants_remain() {
    let mut model = counters(3, Claim::Always, |_, _| true);
    model.properties.push(ModelProperty { name: "reached", claim: Claim::Sometimes });
    let mut search = Search::new(model, Bounds::default());
    assert_eq!((search.run().clone(), search.covered().distinct), (SearchVerdict::Holds, 16));
    assert_eq!(search.schedule_to(1), Some((0, vec![])));
}

#[test]
fn counts_terminal_states_and_dead_ends() {
    let mut search = Search::new(counters(3, Claim::Always, |_, _| true), Bounds::default());
    search.run();
    assert_eq!((search.covered().terminal, search.covered().dead_ends), (1, 0));
    let mut search = Search::new(counters(2, Claim::Always, |_, _| true), Bounds::default());
    search.run();
    assert_eq!((search.covered().terminal, search.covered().dead_ends), (1, 1));
}

/// If one step violates both a step property and a state property, the lower index wins.
#[test]
fn reports_the_first_property_that_a_step_violates() {
    for (first, second) in [(Claim::Always, Claim::EachStep), (Claim::EachStep, Claim::Always)] {
        let mut model = counters(9, first, |_, state| state != (1, 1));
        model.properties.push(ModelProperty { name: "claimed too", claim: second });
        model.step_holds = |_, after| after != (1, 1);
        let mut search = Search::new(model, Bounds::default());
        assert_eq!(
            search.run(),
            &SearchVerdict::Violated { property: 0, initial: 0, script: vec!['l', 'r'] },
            "{first:?}"
        );
    }
}

#[test]
fn reports_a_bound_only_if_it_excludes_states() {
    let search = |bounds| {
        let mut search = Search::new(counters(3, Claim::Always, |_, _| true), bounds);
        (search.run().clone(), search.covered().distinct)
    };
    let states = |max_states| search(Bounds { max_states, ..Bounds::default() });
    assert_eq!(states(15), (SearchVerdict::HoldsWithin(Bound::States(15)), 15));
    assert_eq!(states(16), (SearchVerdict::Holds, 16));
    let depth = |max_depth| search(Bounds { max_depth, ..Bounds::default() });
    assert_eq!(depth(0), (SearchVerdict::HoldsWithin(Bound::Depth(0)), 1));
    assert_eq!(depth(2), (SearchVerdict::HoldsWithin(Bound::Depth(2)), 6));
    assert_eq!(depth(5), (SearchVerdict::HoldsWithin(Bound::Depth(5)), 15));
    assert_eq!(depth(6), (SearchVerdict::Holds, 16));
    let (verdict, seen) = search(Bounds { max_bytes: 1000, ..Bounds::default() });
    assert_eq!((verdict, seen), (SearchVerdict::HoldsWithin(Bound::Bytes(1000)), 1));
}

#[test]
fn pausing_does_not_change_the_result() {
    let model = || counters(9, Claim::Always, |_, (l, r)| l + r < 7 || r != 3);
    let mut whole = Search::new(model(), Bounds::default());
    whole.run();
    for budget in [1, 2, 7, 1000] {
        let mut search = Search::new(model(), Bounds::default());
        while !search.advance(budget) {}
        assert_eq!((search.verdict(), search.covered()), (whole.verdict(), whole.covered()), "by {budget}");
    }
}

#[test]
fn can_be_cancelled() {
    let mut search = Search::new(counters(9, Claim::Always, |_, _| true), Bounds::default());
    assert!(!search.advance(5));
    search.stop();
    assert_eq!(search.run(), &SearchVerdict::Stopped);
    assert_eq!(search.covered().expanded, 5);
}

#[test]
fn a_random_walk_stays_within_the_visited_states() {
    let bounds = Bounds { max_depth: 2, ..Bounds::default() };
    let mut cut = Search::new(counters(3, Claim::Always, |_, _| true), bounds);
    cut.run();
    assert_eq!(cut.random_walk(10, |among| among - 1), (vec!['r', 'r'], (0, 2)));
    let mut whole = Search::new(counters(3, Claim::Always, |_, _| true), Bounds::default());
    whole.run();
    assert_eq!(whole.random_walk(100, |_| 0), (vec!['l', 'l', 'l', 'r', 'r', 'r'], (3, 3)));
    assert_eq!(whole.random_walk(4, |_| 0).0.len(), 4);
}
