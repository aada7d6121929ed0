//! The interface to a run.

mod checking;
mod goal;
mod run;
mod tasks;
#[cfg(test)]
mod tests;

#[doc(hidden)]
pub use crate::compat::session::*;
pub use checking::{CheckResult, CheckSchedule, CheckVerdict, Example, Misstep, SessionCheck, TestEvidence};
pub use goal::{GoalRefusal, GoalScope, GoalSearch};
pub use paxos_engine::sim::digest_text;
pub use paxos_session::{
    BranchView, COVERED, CandidateView, CaptionView, CellView, CheckFrom, CheckProgress, CheckRefusal, ChosenView,
    ClientView, CustomState, DeliveryObstacle, DifferenceKind, ElectedLeader, EntryView, EpochsView, EventKind,
    EventView, Flaw, GoalOptions, GoalSolution, GoalTiming, GoalVerdict, LeadingView, LearningView, LeaseView,
    LinkOptions, LogView, LookingView, MAX_BRANCHES, MAX_TASK_EVENTS, MemoryView, MessageContent, MessageView, Need,
    NetworkView, NodeView, NotableEvent, Omission, PropertyView, QuorumView, ReasonView, RecipeView, RoleView,
    RunDifference, RunHistory, SAMPLE_RUNS, ServerView, Shortfall, SlotView, Stall, TimedMove, TimerView, TraceEnd,
    TraceHold, TraceView, TreeView, View, Words, WrittenView, ZooKeeperClientView,
};
pub use run::{OpenedLink, Session};
pub use tasks::{AnswerView, ExerciseView, ExpectationView, GoalView, QuestionView, Review};
