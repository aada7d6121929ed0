//! Structured explanations of a node's steps, from which captions are generated.

use super::{ClientCommand, LogEntry, SlotVote};
use crate::log::ClientReason;
use paxos_engine::node::{Ballot, MembershipChange, NodeId, Slot, Variant};

/// An action of a node and the facts that led to it.
///
/// Where the field `from` is a node, it is the sender of the message. `have` is the count so far, and `need` is the
/// quorum size.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The server restarts with this state from its disk. `log` is a half-open range of slots.
    Recovered {
        promised: Option<Ballot>,
        log: (Slot, Slot),
    },
    /// The server starts a ballot after an election timeout.
    Began {
        ballot: Ballot,
        /// The first slot that the prepare covers.
        from: Slot,
        /// The ballot of the leader that went silent, if any.
        missed: Option<Ballot>,
        /// Whether this is a retry after a failed ballot.
        again: bool,
    },
    /// The server promises `ballot`.
    Promised {
        from: NodeId,
        ballot: Ballot,
        /// The previous promise.
        before: Option<Ballot>,
        /// The number of reported votes.
        votes: usize,
        /// Whether the promise includes a snapshot.
        snapshot: bool,
    },
    /// The server ignores a repeated prepare.
    AlreadyPromised {
        ballot: Ballot,
    },
    /// The server refuses a ballot below its promise.
    Refused {
        from: NodeId,
        ballot: Ballot,
        promised: Ballot,
    },
    /// The candidate counts a promise and has no quorum yet.
    PromiseCounted {
        from: NodeId,
        have: u8,
        need: u8,
    },
    /// A quorum has promised, so the candidate becomes the leader.
    Leads {
        ballot: Ballot,
        promised_by: Vec<NodeId>,
        /// The half-open range of slots from the commit index through the last reported vote.
        open: (Slot, Slot),
    },
    /// A promise arrives after the server has become the leader.
    NotNeeded {
        from: NodeId,
    },
    /// The server abandons `ballot` because it has seen a higher one.
    GivesUp {
        ballot: Ballot,
        higher: Ballot,
        /// Whether the server was the leader rather than a candidate.
        led: bool,
    },
    /// The leader proposes the entry of the slot's highest reported vote (P2c of Paxos Made Simple).
    ProposesReported {
        slot: Slot,
        vote: SlotVote,
    },
    /// The leader proposes a no-op in a slot without reported votes, so that later slots can be applied.
    FillsGap {
        slot: Slot,
    },
    /// The leader proposes a client's command.
    Proposes {
        slot: Slot,
        command: ClientCommand,
    },
    /// The server votes. `before` is its previous vote in the slot.
    Voted {
        slot: Slot,
        vote: SlotVote,
        before: Option<SlotVote>,
    },
    /// The leader counts a vote and has no quorum yet.
    VoteCounted {
        from: NodeId,
        slot: Slot,
        have: u8,
        need: u8,
    },
    /// A quorum has voted for the entry.
    Chosen {
        slot: Slot,
        entry: LogEntry,
        /// Whether the entry must wait for an earlier slot before it is applied.
        waits: bool,
    },
    /// The server applies a chosen entry. A leader knows from the votes that it is chosen. A follower knows because the
    /// slot is below the leader's commit index and holds a vote in the leader's ballot.
    Applied {
        slot: Slot,
        entry: LogEntry,
        /// Whether the entry was a no-op or a duplicate command.
        idle: bool,
        /// The digest of the resulting state.
        state: u64,
    },
    /// The server skips a slot because of the mistake [`Variant::SkipGap`].
    PassesOver {
        slot: Slot,
    },
    /// The leader sends the command's result to the client.
    Answers {
        command: ClientCommand,
    },
    /// The leader requests a new lease round with its heartbeats.
    AsksForLease {
        ballot: Ballot,
        round: u32,
    },
    /// The server grants a lease round.
    Grants {
        ballot: Ballot,
        round: u32,
    },
    /// The leader counts a grant, and either has no quorum yet or already had one.
    GrantCounted {
        from: NodeId,
        have: u8,
        need: u8,
    },
    /// A quorum has granted the round, so the leader holds the lease.
    HoldsLease {
        ballot: Ballot,
        round: u32,
    },
    /// A lease round expires at the leader.
    LeaseOver {
        ballot: Ballot,
        round: u32,
    },
    /// The server's grant expires, so it may give its promise to any candidate again.
    GrantOver,
    /// The server ignores a prepare because a lease is active.
    Bound {
        from: NodeId,
        ballot: Ballot,
        /// Whether the server itself holds the lease.
        leads: bool,
    },
    /// The server postpones a ballot because its grant is active.
    WaitsForGrant,
    /// The restarted server has forgotten its grants and waits as if it had just made one.
    AssumesGranted,
    /// The lease holder answers a read from its local state, which covers the slots below `commit`.
    Reads {
        command: ClientCommand,
        commit: Slot,
    },
    /// The applied entry changes the voters of slot `from` and later.
    VotersChange {
        from: Slot,
        voters: Vec<NodeId>,
    },
    /// The applied membership change has no effect.
    VotersStay {
        change: MembershipChange,
    },
    /// The server asks the new voters of `slot` for their promises.
    AsksNewVoters {
        ballot: Ballot,
        slot: Slot,
    },
    /// The leader records an additional promise, which later slots may need.
    PromisedLater {
        from: NodeId,
    },
    /// The server is not a voter of `slot`, so it cannot lead.
    IsNoMember {
        slot: Slot,
    },
    /// The server hears from a new leader.
    Follows {
        ballot: Ballot,
    },
    /// The leader cannot propose in its next slot yet.
    HasToWait {
        slot: Slot,
        /// Whether the window is full. Otherwise the slot's voters are undetermined, or too few have promised.
        is_full: bool,
    },
    /// A vote arrives for a slot that is already chosen.
    VoteNotNeeded {
        from: NodeId,
        slot: Slot,
    },
    /// The server cannot answer a fetch because it is not ahead of the sender.
    KnowsNoMore {
        from: NodeId,
    },
    /// The server ignores a snapshot because it has already applied those slots.
    KnowsAll {
        from: NodeId,
    },
    /// The leader resends overdue accepts, starting at `slot`.
    AsksAgain {
        slot: Slot,
    },
    /// A non-voter hears from no leader, so it fetches from all servers in case it has become a voter. `from` is the
    /// first slot requested.
    AsksAround {
        from: Slot,
    },
    /// The server receives a fetch for a slot beyond its commit index. The sender (`of`) must be further ahead, so the
    /// server fetches from it.
    AsksBack {
        of: NodeId,
        slot: Slot,
    },
    /// The server fetches the chosen entries between slot `from` and the leader's commit index.
    LagsBehind {
        from: Slot,
        commit: Slot,
    },
    /// The server resends chosen entries, starting at slot `from`.
    CatchesUp {
        to: NodeId,
        from: Slot,
        /// Whether a snapshot replaces entries that are no longer in the log.
        snapshot: bool,
    },
    /// With reconfiguration, the server sends its state to a server that lacks slot `from` and later.
    SendsState {
        to: NodeId,
        from: Slot,
    },
    /// The server replaces its log below `up_to` with a snapshot.
    TookSnapshot {
        up_to: Slot,
    },
    /// The server installs another server's snapshot of the slots below `up_to`. `state` is its digest.
    InstalledSnapshot {
        up_to: Slot,
        state: u64,
    },
    /// The leader queues a command for a slot.
    Queued {
        command: ClientCommand,
    },
    /// The server forwards a command to the presumed leader.
    Forwards {
        command: ClientCommand,
        to: NodeId,
    },
    /// The server drops a command because it knows no leader or the command was already forwarded. The client will
    /// retry elsewhere.
    KnowsNoLeader {
        command: ClientCommand,
    },
    /// The leader ignores a duplicate of a pending command.
    UnderWay {
        command: ClientCommand,
    },
    /// The leader resends the answer to an applied command.
    AnsweredBefore {
        command: ClientCommand,
    },
    /// The leader drops a command because its queue is full. The client will retry.
    TooManyWait {
        command: ClientCommand,
    },
    Client(ClientReason),
    /// An enabled mistake changed the server's behaviour.
    Mistake(Variant),
    /// The node ignores an outdated message.
    Stale {
        from: NodeId,
    },
}
