//! The interface to a run.

#[doc(hidden)]
pub use crate::compat::session::*;
pub use paxos_engine::sim::digest_text;
pub use paxos_presentation::explain::Misstep;
pub use paxos_session::{
    AnswerView, BranchView, COVERED, CandidateView, CaptionView, CellView, CheckFrom, CheckProgress, CheckRefusal,
    CheckResult, CheckSchedule, CheckVerdict, ChosenView, ClientView, CustomState, DeliveryObstacle, DifferenceKind,
    ElectedLeader, EntryView, EpochsView, EventKind, EventView, Example, ExerciseView, ExpectationView, Flaw,
    GoalOptions, GoalRefusal, GoalScope, GoalSearch, GoalSolution, GoalTiming, GoalVerdict, GoalView, LeadingView,
    LearningView, LeaseView, LinkOptions, LogView, LookingView, MAX_BRANCHES, MAX_TASK_EVENTS, MemoryView,
    MessageContent, MessageView, Need, NetworkView, NodeView, NotableEvent, Omission, OpenedLink, PropertyView,
    QuestionView, QuorumView, ReasonView, RecipeView, Review, RoleView, RunDifference, RunHistory, SAMPLE_RUNS,
    ServerView, Session, SessionCheck, Shortfall, SlotView, Stall, TestEvidence, TimedMove, TimerView, TraceEnd,
    TraceHold, TraceView, TreeView, View, Words, WrittenView, ZooKeeperClientView,
};
