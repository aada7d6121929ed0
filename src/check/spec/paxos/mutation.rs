//! Mistakes from real implementations, applied to the specification.

/// A mistake that changes one rule of the specification.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mutation {
    /// 2a may be sent for any value without a single 1b (once per ballot).
    SkipPhase1,
    /// A ballot may have more than one 2a message.
    BallotReuse,
    /// 1b messages of lower ballots also count as promises.
    StalePromises,
    /// One acceptor's 1b is enough for a quorum.
    DuplicatePromise,
    /// One acceptor's 2b is enough for a value to be chosen.
    DuplicateVote,
    /// Phase 2a ignores the reported votes.
    IgnorePromises,
    /// 1b never reports a vote.
    HideVote,
    /// Phase 2b ignores the promise and sets maxBal to the ballot, even if that lowers it.
    AcceptUnchecked,
    /// Phase 1b ignores the promise and sets maxBal to the ballot, even if that lowers it.
    PromiseUnchecked,
    /// A crash forgets the promise (maxBal becomes maxVBal).
    LosePromise,
    /// A crash forgets the vote.
    LoseVote,
    /// A crash forgets both the promise and the vote.
    LoseBoth,
    /// 2a takes any value that is reported.
    AnyValue,
    /// 2a takes the value of the lowest vote reported.
    LowestBallotValue,
    /// 2a takes the greatest value reported.
    GreatestValue,
    /// 2b leaves maxBal as it is.
    NoRaise,
    /// Votes for the same value count together across ballots.
    VotesAcrossBallots,
    /// An acceptor may send 1b again for the ballot that it has already promised.
    RePromise,
    /// An acceptor votes only in ballots strictly above its promise.
    AcceptStrict,
}

impl Mutation {
    pub const ALL: [Mutation; 19] = [
        Mutation::SkipPhase1,
        Mutation::BallotReuse,
        Mutation::StalePromises,
        Mutation::DuplicatePromise,
        Mutation::DuplicateVote,
        Mutation::IgnorePromises,
        Mutation::HideVote,
        Mutation::AcceptUnchecked,
        Mutation::PromiseUnchecked,
        Mutation::LosePromise,
        Mutation::LoseVote,
        Mutation::LoseBoth,
        Mutation::AnyValue,
        Mutation::LowestBallotValue,
        Mutation::GreatestValue,
        Mutation::NoRaise,
        Mutation::VotesAcrossBallots,
        Mutation::RePromise,
        Mutation::AcceptStrict,
    ];

    /// Returns the name used on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Mutation::SkipPhase1 => "skip-phase-1",
            Mutation::BallotReuse => "ballot-reuse",
            Mutation::StalePromises => "stale-promises",
            Mutation::DuplicatePromise => "duplicate-promise",
            Mutation::DuplicateVote => "duplicate-vote",
            Mutation::IgnorePromises => "ignore-promises",
            Mutation::HideVote => "hide-vote",
            Mutation::AcceptUnchecked => "accept-unchecked",
            Mutation::PromiseUnchecked => "promise-unchecked",
            Mutation::LosePromise => "lose-promise",
            Mutation::LoseVote => "lose-vote",
            Mutation::LoseBoth => "lose-both",
            Mutation::AnyValue => "any-value",
            Mutation::LowestBallotValue => "lowest-ballot-value",
            Mutation::GreatestValue => "greatest-value",
            Mutation::NoRaise => "no-raise",
            Mutation::VotesAcrossBallots => "votes-across-ballots",
            Mutation::RePromise => "re-promise",
            Mutation::AcceptStrict => "accept-strict",
        }
    }

    /// Parses a name used on the command line.
    pub fn from_name(name: &str) -> Option<Mutation> {
        Self::ALL.into_iter().find(|mutation| mutation.name() == name)
    }

    /// Whether acceptors can crash and lose state.
    pub(super) fn forgets(self) -> bool {
        matches!(self, Mutation::LosePromise | Mutation::LoseVote | Mutation::LoseBoth)
    }
}
