//! The nodes, the cluster, its simulation and the model checker.

/// The behaviour of a single node.
pub mod node {
    pub use paxos_engine::node::{
        Access, Ballot, BlockMap, Canonical, Channel, ClientStep, CodeTask, ContractError, ContractRule, Data, Dialing,
        Effect, Effects, Input, InternedText, Kind, Label, LogEnd, MAX_CLIENTS, MAX_NODES, MAX_VALUE_CHARS, Map,
        Membership, MembershipChange, NodeId, Observation, PersistentVec, Projection, Protocol, PruningContext,
        Quorums, Relabeling, Renamed, Roster, SessionObservation, Set, Slot, StateFlaw, TermObservation, TimerName,
        TimerPurpose, Transaction, Value, ValueError, Variant, Variants, Vote, VoterHistory, half, majority,
    };
}

/// The model checker: a resumable breadth-first search over all schedules of a `Model`.
pub mod search {
    pub use paxos_engine::search::{
        Bound, Bounds, Claim, Cluster, Coverage, Fingerprint, MAX_QUESTIONS, MAX_REQUESTS, Model, ModelProperty, Move,
        NeedsWriteAccess, PackedState, Question, Saturated, ScheduleLimits, Search, SearchBudget, SearchVerdict,
        SharedModel, ThreadSafe, collision_chance, mix,
    };

    pub mod spec {

        pub mod paxos {
            pub use paxos_engine::search::spec::paxos::{
                Constants, ConstantsError, MAX_ACCEPTORS, MAX_SYMMETRIC_VALUES, Paxos, SpecMistake, SpecQuestion,
                SpecState, SpecStep,
            };
        }
    }
}

/// Deterministic simulation of a world in virtual time.
pub mod sim {
    pub use paxos_engine::sim::{
        Advance, ArmedTimer, AwaitedMessage, Command, CommandError, DrawPurpose, Event, ExerciseRule, ExtendedCommand,
        FaultProfile, Flight, KEYFRAME_EVENTS, Load, LossCause, MANUAL_PACE_TICKS, MAX_EVENTS, MAX_SPAN_TICKS,
        MessageName, Moment, NetworkLink, Percentage, Place, PlaceCommand, PlaceLink, QUIET_LIMIT_TICKS, Reached,
        ReplayedStep, RunLength, ScriptAction, ScriptEntry, Setup, SimEventKind, Simulation, Site, Span, Timeline,
        block_before, digest_text, draw, scale,
    };
}

/// A cluster as a transition system: the nodes, their disks, the network, and the `Ledger`, which records facts
/// for the property checks.
pub mod world {
    pub use paxos_engine::world::{
        Action, Broadcast, Broadcasts, CastVote, Chosen, CodeViolation, Delivered, Electorate, Envelope, Established,
        IllegalVote, LearnedValue, Ledger, LocalRead, LostEntry, MisorderedObservation, Network, NetworkKind, NodeHost,
        NotEnabled, NumberedSet, OfSlot, OrderViolation, Performed, PrimaryOrder, Property, Reads, SequenceNumber,
        SessionGuarantee, SessionViews, SessionViolation, SlotSet, Step, StepOutcome, StreamItem, StreamQueue, Streams,
        TermSafety, TermViolation, VOTING_STEP, Violation, VolatileState, World, chosen, chosen_in, delivered_in,
        misvote, slots_touched,
    };
}
