//! The model checker: a resumable breadth-first search over all schedules of a [`Model`].
//!
//! [`Search`] takes initial states, steps and properties, and produces a [`SearchVerdict`] that says whether a bound
//! cut the search short. For each state it stores only a fingerprint, the parent and the index of the step. It drops
//! full states once they are expanded, and reconstructs a counterexample by replay. With the feature `threads`, it
//! searches a [`SharedModel`] on several threads, with the same result.
//!
//! [`Cluster`] models a [`World`](crate::world::World) of any protocol, with the same steps as the simulator. A
//! [`Question`] selects a property to check. The model merges states that differ only in the ids of symmetric nodes or
//! in irrelevant data. Both reductions preserve the length of the shortest counterexample. [`Saturated`] merges
//! many more states of a log, but loses that length. [`ScheduleLimits`] leave schedules out, to reach deep violations.
//!
//! [`spec`] models Lamport's specification, so that the checker's results can be compared with TLC's.

mod breadth_first;
mod cluster;
mod fingerprint;
mod model;
mod queue;
pub mod spec;
mod visited;

pub use breadth_first::{Bound, Bounds, Coverage, Search, SearchVerdict};
pub use cluster::{
    Cluster, MAX_QUESTIONS, MAX_REQUESTS, Move, PackedState, Question, Saturated, ScheduleLimits, SearchBudget,
    ThreadSafe,
};
pub use cluster::{GoalCondition, GoalModel, Interner, Memo, Milestone, StateDetail};
pub use fingerprint::{Fingerprint, collision_chance, mix};
pub use model::{Claim, Model, ModelProperty, NeedsWriteAccess, SharedModel};
