use crate::search::{
    Bounds, Claim, Coverage, Fingerprint, Model, ModelProperty, NeedsWriteAccess, Search, SearchVerdict, SharedModel,
    mix,
};

const BITS: u8 = 15;
/// A state in the middle of the widest depth, several batches from its start.
const FAR: u16 = 0b101_0110_1000_1100;
/// A state at the same depth that the search finds before [`FAR`].
const NEAR: u16 = 0b011_0011_0001_0110;

/// Each step sets one bit. The widest depth has 6,435 states, which fill several batches.
struct Subsets {
    properties: Vec<ModelProperty>,
    /// For each property, the state that it forbids or seeks.
    targets: Vec<u16>,
    /// The states for which the model has had write access, in order.
    written: Vec<u16>,
}

impl Subsets {
    fn new(claims: &[(Claim, u16)]) -> Self {
        let properties = claims.iter().map(|(claim, _)| ModelProperty { name: "target", claim: *claim }).collect();
        Self { properties, targets: claims.iter().map(|(_, target)| *target).collect(), written: Vec::new() }
    }

    fn needs_write_access(&self, state: u16) -> bool {
        state % 97 == 1 && !self.written.contains(&state)
    }
}

impl SharedModel for Subsets {
    fn shared_steps(&self, _: &u16, out: &mut Vec<u8>) -> Result<(), NeedsWriteAccess> {
        out.extend(0..BITS);
        Ok(())
    }

    fn shared_next(&self, state: &u16, bit: &u8) -> Result<Option<u16>, NeedsWriteAccess> {
        // Refusing a late step leaves the earlier successors half handled.
        if *bit == BITS - 1 && self.needs_write_access(*state) {
            return Err(NeedsWriteAccess);
        }
        Ok(Some(state | 1 << bit).filter(|next| next != state && state % 1009 != 5))
    }

    fn shared_holds(&self, property: usize, state: &u16) -> bool {
        (*state == self.targets[property]) == (self.properties[property].claim == Claim::Sometimes)
    }

    fn shared_step_holds(&self, property: usize, before: &u16, _: &u8, _: &u16) -> bool {
        *before != self.targets[property]
    }
}

impl Model for Subsets {
    type State = u16;
    type Step = u8;

    fn initial_states(&mut self) -> Vec<u16> {
        vec![0]
    }

    fn steps(&mut self, state: &u16, out: &mut Vec<u8>) {
        self.written.extend(Some(*state).filter(|state| self.needs_write_access(*state)));
        out.extend(0..BITS);
    }

    fn next(&mut self, state: &u16, bit: &u8) -> Option<u16> {
        self.shared_next(state, bit).expect("`steps` has written the state")
    }

    fn fingerprint(&self, state: &u16) -> Fingerprint {
        mix(u64::from(*state))
    }

    fn properties(&self) -> &[ModelProperty] {
        &self.properties
    }

    fn holds(&mut self, property: usize, state: &u16) -> bool {
        self.shared_holds(property, state)
    }

    fn step_holds(&mut self, property: usize, before: &u16, bit: &u8, after: &u16) -> bool {
        self.shared_step_holds(property, before, bit, after)
    }

    fn is_unfinished(&self, state: &u16) -> bool {
        state.is_multiple_of(2)
    }
}

/// Searches on one thread and on several, and requires the same progress after each call. Returns the verdict.
fn compare(claims: &[(Claim, u16)], bounds: Bounds) -> SearchVerdict<u8> {
    let progress = |search: &mut Search<Subsets>| {
        // The shards may grow at different moments, so only the queue's share of the bytes is equal.
        let covered = Coverage { bytes: search.queue_bytes, ..search.covered() };
        (
            covered,
            search.queue.clone().take(usize::MAX).collect::<Vec<_>>(),
            search.verdict().cloned(),
            search.schedule_to(0),
        )
    };
    let verdicts = [(2, usize::MAX), (2, 5_000), (3, 700)].map(|(threads, budget)| {
        let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).build().expect("the threads start");
        let [mut one, mut several] = [(); 2].map(|()| Search::new(Subsets::new(claims), bounds));
        while one.verdict().is_none() {
            one.advance(budget);
            pool.install(|| several.advance_in_parallel(budget));
            assert!(progress(&mut several) == progress(&mut one), "{threads} threads differ at {:?}", one.covered());
        }
        if one.verdict() == Some(&SearchVerdict::Holds) && one.frontier() == 0 {
            assert_eq!(several.model().written, one.model().written);
        }
        one.run().clone()
    });
    verdicts[0].clone()
}

#[test]
fn threads_visit_the_same_states_in_the_same_order() {
    assert_eq!(compare(&[], Bounds::default()), SearchVerdict::Holds);
}

#[test]
fn threads_stop_at_the_same_violation() {
    for (claim, steps) in [(Claim::Always, 7), (Claim::EachStep, 8)] {
        let verdict = compare(&[(claim, FAR), (claim, NEAR)], Bounds::default());
        assert!(matches!(verdict, SearchVerdict::Violated { script, .. } if script.len() == steps));
    }
}

#[test]
fn threads_continue_after_a_goal() {
    let unreachable = (Claim::Sometimes, u16::MAX);
    let verdict = compare(&[(Claim::Sometimes, FAR), (Claim::Sometimes, NEAR), unreachable], Bounds::default());
    assert_eq!(verdict, SearchVerdict::Unreachable { property: 2 });
}

#[test]
fn threads_stop_at_the_same_bound() {
    let by_states = [5_000, 15_000, 22_222].map(|max_states| Bounds { max_states, ..Bounds::default() });
    let by_depth = [6, 7, 8].map(|max_depth| Bounds { max_depth, ..Bounds::default() });
    for bounds in by_states.into_iter().chain(by_depth) {
        assert!(matches!(compare(&[], bounds), SearchVerdict::HoldsWithin(_)), "{bounds:?}");
    }
}
