//! The mistakes of the bug lab. Many come from real implementations and articles. Enabling a mistake changes the
//! protocol's actual behaviour.

use std::fmt;

/// A mistake that the user can enable. The property checks show whether it causes harm in a given run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Variant {
    /// Both phases accept ceil(n/2) acceptors as a quorum. A published article does this, as do student solutions that
    /// test `acks * 2 >= n - 1`. It is harmless if n is odd.
    HalfQuorum,
    /// An acceptor does not persist its promise, like a replica that replies without syncing. Persistence was optional
    /// in efficient/epaxos (issue 28).
    LosePromise,
    /// An acceptor does not persist its vote, although it persists the raised promise. A replaced disk has a similar
    /// effect, and *Paxos Made Live*, section 5.1, has a recovery procedure for it.
    LoseVote,
    /// The proposer ignores the votes reported in promises and proposes its own value. A published article omits this
    /// rule.
    IgnorePromises,
    /// The proposer takes any reported value, here the one from the lowest-numbered acceptor. This follows from an
    /// incomplete reading of *Paxos Made Simple*.
    AnyValue,
    /// The proposer takes the reported value with the lowest ballot. Published code has such a reversed comparison in
    /// its prepare phase.
    LowestBallotValue,
    /// The proposer takes the greatest reported value. Published code compares values instead of ballots.
    GreatestValue,
    /// An acceptor votes without checking its promise, and lowers the promise to the ballot of the vote. Published code
    /// omits this check in `accept`.
    AcceptUnchecked,
    /// Voting does not raise the promise. M. Brooker warned of this reading ("The Bug in Paxos Made Simple", 2021), and
    /// apache/cassandra debated it (pull request 1327).
    NoRaise,
    /// An acceptor promises any ballot, even if that lowers its promise. Published code reverses the check and accepts
    /// *lower* numbers.
    PromiseUnchecked,
    /// The proposer counts a duplicated promise twice. The tutorial *Neat Algorithms: Paxos* says: "Proposers simply
    /// count the number of promise messages".
    DuplicatePromise,
    /// A learner counts a duplicated vote twice. In jjzhang/booth (pull request 47), the vote count exceeded the number
    /// of acceptors.
    DuplicateVote,
    /// The proposer counts promises for its older ballots towards the current one (luohaha/MyPaxos, issue 18).
    StalePromises,
    /// Votes from different ballots count together, per value or, in a log, per slot. The messages of jjzhang/booth
    /// (pull request 47) had no ballot number.
    VotesAcrossBallots,
    /// A proposer keeps its round only in memory and reuses a ballot after a restart. Tencent/phxpaxos was suspected of
    /// this (issue 145), but it correctly consults its acceptor.
    BallotReuse,
    /// A prepare carries a value, which the acceptor immediately stores as its vote. A published article describes
    /// phase 1 this way.
    PrepareStoresValue,
    /// A learner acknowledges an epoch before persisting it, so a crash in between loses the epoch.
    AckEpochUnwritten,
    /// A primary commits without waiting for its followers, as in asynchronous replication.
    CommitWithoutQuorum,
    /// A follower acknowledges a transaction before persisting it, so a crash can lose a copy that the leader counted.
    /// ZooKeeper with `forceSync=no` does this for speed.
    AckUnwritten,
    /// A learner does not truncate its log on TRUNC.
    SkipTrunc,
    /// A leader becomes active as soon as a quorum accepts its epoch, without waiting for synchronization (phase 2).
    ActiveUnsynchronized,
    /// A follower stays connected to its former leader and accepts that leader's proposals regardless of their epoch.
    OldEpochProposal,
    /// The leader sends no proposals to followers that have been sent the history but have not yet acknowledged
    /// NEWLEADER. The authors of ZooKeeper's specification list this mistake.
    ForgetLateJoiner,
    /// Servers do not deduplicate requests, so a retried command is executed twice.
    ApplyTwice,
    /// A new leader does not fill gaps in the log with no-ops, and servers skip unknown slots. *Paxos Made Simple*,
    /// section 3, requires a gap to be filled before later commands are executed.
    SkipGap,
    /// A leader relies on its lease for twice the granted time. Measuring a lease from the arrival of the grant, or
    /// trusting clocks too much, has a similar effect.
    LongLease,
    /// A leader relies on its lease for the full granted time, although clocks may drift. *Leases* (C. Gray and D.
    /// Cheriton, 1989) subtracts a margin from the holder's term.
    NoLeaseMargin,
    /// A leader's window exceeds alpha, so it proposes in slots whose voters are still undecided. It uses the latest
    /// voter set that it knows.
    WideWindow,
    /// A learner persists the leader's epoch before the leader's history. After a crash in between, its old history
    /// looks current (ZOOKEEPER-4643).
    EpochFirst,
    /// A learner acknowledges a snapshot without persisting it.
    SnapshotInMemory,
    /// A server accepts a client that has seen a newer state than its own. ZooKeeper prevents this by comparing zxids
    /// in `ZooKeeperServer.processConnectRequest`.
    AdmitBehind,
    /// A server replies from the new state before it sends the watch events.
    LateEvent,
    /// Any server expires a silent session and deletes its data locally. In ZooKeeper, only the leader expires
    /// sessions, and it uses a transaction.
    ExpireAnywhere,
    /// After a connection loss, a client retries requests that may already have been executed. ZooKeeper's
    /// documentation warns against this, including under *Error handling* in its recipes.
    RetryLost,
    /// A leader keeps the successful operations of a multi when another operation fails.
    TornMulti,
    /// When a leader closes a session, it deletes the ephemeral nodes in its tree but misses those in pending
    /// transactions.
    CloseApplied,
    /// A client waiting for a lock watches the whole queue instead of its predecessor, so every release wakes all
    /// clients. ZooKeeper's lock recipe warns against this herd effect.
    Herd,
    /// Removes the fencing that `run lock` adds. The result is the plain lock of ZooKeeper's recipe and of Curator,
    /// which does not stop a holder that slept through the end of its session.
    NoFencing,
    /// A server answers `sync` at once, without asking its leader.
    SkipSync,
}

impl Variant {
    /// The mistakes available in single-decree Paxos.
    pub const SYNOD: [Variant; 16] = {
        let mut first = [Variant::HalfQuorum; 16];
        let mut index = 0;
        while index < first.len() {
            first[index] = Self::ALL[index];
            index += 1;
        }
        first
    };

    /// The mistakes available in Multi-Paxos.
    pub const MULTIPAXOS: [Variant; 10] = [
        Variant::HalfQuorum,
        Variant::LosePromise,
        Variant::LoseVote,
        Variant::IgnorePromises,
        Variant::VotesAcrossBallots,
        Variant::ApplyTwice,
        Variant::SkipGap,
        Variant::LongLease,
        Variant::NoLeaseMargin,
        Variant::WideWindow,
    ];

    /// The mistakes available in Zab.
    pub const ZAB: [Variant; 10] = [
        Variant::AckEpochUnwritten,
        Variant::CommitWithoutQuorum,
        Variant::AckUnwritten,
        Variant::SkipTrunc,
        Variant::ActiveUnsynchronized,
        Variant::OldEpochProposal,
        Variant::ForgetLateJoiner,
        Variant::ApplyTwice,
        Variant::EpochFirst,
        Variant::SnapshotInMemory,
    ];

    /// The mistakes available in ZooKeeper. They include all of Zab's except [`Variant::ApplyTwice`].
    pub const ZOOKEEPER: [Variant; 18] = [
        Variant::AckEpochUnwritten,
        Variant::CommitWithoutQuorum,
        Variant::AckUnwritten,
        Variant::SkipTrunc,
        Variant::ActiveUnsynchronized,
        Variant::OldEpochProposal,
        Variant::ForgetLateJoiner,
        Variant::EpochFirst,
        Variant::SnapshotInMemory,
        Variant::AdmitBehind,
        Variant::LateEvent,
        Variant::ExpireAnywhere,
        Variant::RetryLost,
        Variant::TornMulti,
        Variant::CloseApplied,
        Variant::Herd,
        Variant::NoFencing,
        Variant::SkipSync,
    ];

    /// All mistakes, in the order in which scenarios list them.
    pub const ALL: [Variant; 39] = [
        Variant::HalfQuorum,
        Variant::LosePromise,
        Variant::LoseVote,
        Variant::IgnorePromises,
        Variant::AnyValue,
        Variant::LowestBallotValue,
        Variant::GreatestValue,
        Variant::AcceptUnchecked,
        Variant::NoRaise,
        Variant::PromiseUnchecked,
        Variant::DuplicatePromise,
        Variant::DuplicateVote,
        Variant::StalePromises,
        Variant::VotesAcrossBallots,
        Variant::BallotReuse,
        Variant::PrepareStoresValue,
        Variant::AckEpochUnwritten,
        Variant::CommitWithoutQuorum,
        Variant::AckUnwritten,
        Variant::SkipTrunc,
        Variant::ActiveUnsynchronized,
        Variant::OldEpochProposal,
        Variant::ForgetLateJoiner,
        Variant::ApplyTwice,
        Variant::SkipGap,
        Variant::LongLease,
        Variant::NoLeaseMargin,
        Variant::WideWindow,
        Variant::EpochFirst,
        Variant::SnapshotInMemory,
        Variant::AdmitBehind,
        Variant::LateEvent,
        Variant::ExpireAnywhere,
        Variant::RetryLost,
        Variant::TornMulti,
        Variant::CloseApplied,
        Variant::Herd,
        Variant::NoFencing,
        Variant::SkipSync,
    ];

    /// Returns the keyword used in scenarios.
    pub fn word(self) -> &'static str {
        match self {
            Variant::HalfQuorum => "half-quorum",
            Variant::LosePromise => "lose-promise",
            Variant::LoseVote => "lose-vote",
            Variant::IgnorePromises => "ignore-promises",
            Variant::AnyValue => "any-value",
            Variant::LowestBallotValue => "lowest-ballot-value",
            Variant::GreatestValue => "greatest-value",
            Variant::AcceptUnchecked => "accept-unchecked",
            Variant::NoRaise => "no-raise",
            Variant::PromiseUnchecked => "promise-unchecked",
            Variant::DuplicatePromise => "duplicate-promise",
            Variant::DuplicateVote => "duplicate-vote",
            Variant::StalePromises => "stale-promises",
            Variant::VotesAcrossBallots => "votes-across-ballots",
            Variant::BallotReuse => "ballot-reuse",
            Variant::PrepareStoresValue => "prepare-stores-value",
            Variant::AckEpochUnwritten => "ack-epoch-unwritten",
            Variant::CommitWithoutQuorum => "commit-without-quorum",
            Variant::AckUnwritten => "ack-unwritten",
            Variant::SkipTrunc => "skip-trunc",
            Variant::ActiveUnsynchronized => "active-unsynchronized",
            Variant::OldEpochProposal => "old-epoch-proposal",
            Variant::ForgetLateJoiner => "forget-late-joiner",
            Variant::ApplyTwice => "apply-twice",
            Variant::SkipGap => "skip-gap",
            Variant::LongLease => "long-lease",
            Variant::NoLeaseMargin => "no-lease-margin",
            Variant::WideWindow => "wide-window",
            Variant::EpochFirst => "epoch-first",
            Variant::SnapshotInMemory => "snapshot-in-memory",
            Variant::AdmitBehind => "admit-behind",
            Variant::LateEvent => "late-event",
            Variant::ExpireAnywhere => "expire-anywhere",
            Variant::RetryLost => "retry-lost",
            Variant::TornMulti => "torn-multi",
            Variant::CloseApplied => "close-applied",
            Variant::Herd => "herd",
            Variant::NoFencing => "no-fencing",
            Variant::SkipSync => "skip-sync",
        }
    }

    /// Parses a scenario keyword.
    pub fn from_word(word: &str) -> Option<Variant> {
        Self::ALL.into_iter().find(|variant| variant.word() == word)
    }
}

/// A set of enabled mistakes. The default is empty.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Variants(u64);

impl Variants {
    pub fn has(self, variant: Variant) -> bool {
        self.0 & Self::bit(variant) != 0
    }

    /// Returns the set with this mistake enabled.
    #[must_use]
    pub fn with(self, variant: Variant) -> Self {
        Self(self.0 | Self::bit(variant))
    }

    /// Returns the set with this mistake disabled.
    #[must_use]
    pub fn without(self, variant: Variant) -> Self {
        Self(self.0 & !Self::bit(variant))
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the enabled mistakes in the order of [`Variant::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Variant> {
        Variant::ALL.into_iter().filter(move |variant| self.has(*variant))
    }

    fn bit(variant: Variant) -> u64 {
        1 << (variant as u32)
    }
}

impl FromIterator<Variant> for Variants {
    fn from_iter<I: IntoIterator<Item = Variant>>(variants: I) -> Self {
        variants.into_iter().fold(Self::default(), Self::with)
    }
}

impl fmt::Debug for Variants {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistake_keywords_round_trip() {
        for variant in Variant::ALL {
            assert_eq!(Variant::from_word(variant.word()), Some(variant));
        }
        assert_eq!(Variant::from_word("paxos"), None);
    }

    #[test]
    fn iteration_order_is_independent_of_insertion_order() {
        let set: Variants = [Variant::NoRaise, Variant::HalfQuorum, Variant::NoRaise].into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [Variant::HalfQuorum, Variant::NoRaise]);
        assert!(set.has(Variant::NoRaise) && !set.has(Variant::LoseVote));
        assert!(Variants::default().is_empty() && !set.is_empty());
        assert_eq!(
            set.without(Variant::NoRaise).without(Variant::LoseVote),
            Variants::default().with(Variant::HalfQuorum)
        );
        assert_eq!(Variant::ALL.into_iter().collect::<Variants>().iter().count(), Variant::ALL.len());
    }
}
