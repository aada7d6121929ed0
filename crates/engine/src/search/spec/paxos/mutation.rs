//! Mistakes from real implementations, applied to the specification.

/// A mistake that changes one rule of the specification.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SpecMistake {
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

impl SpecMistake {
    pub const ALL: [SpecMistake; 19] = [
        SpecMistake::SkipPhase1,
        SpecMistake::BallotReuse,
        SpecMistake::StalePromises,
        SpecMistake::DuplicatePromise,
        SpecMistake::DuplicateVote,
        SpecMistake::IgnorePromises,
        SpecMistake::HideVote,
        SpecMistake::AcceptUnchecked,
        SpecMistake::PromiseUnchecked,
        SpecMistake::LosePromise,
        SpecMistake::LoseVote,
        SpecMistake::LoseBoth,
        SpecMistake::AnyValue,
        SpecMistake::LowestBallotValue,
        SpecMistake::GreatestValue,
        SpecMistake::NoRaise,
        SpecMistake::VotesAcrossBallots,
        SpecMistake::RePromise,
        SpecMistake::AcceptStrict,
    ];

    /// Returns the name used on the command line.
    pub fn name(self) -> &'static str {
        match self {
            SpecMistake::SkipPhase1 => "skip-phase-1",
            SpecMistake::BallotReuse => "ballot-reuse",
            SpecMistake::StalePromises => "stale-promises",
            SpecMistake::DuplicatePromise => "duplicate-promise",
            SpecMistake::DuplicateVote => "duplicate-vote",
            SpecMistake::IgnorePromises => "ignore-promises",
            SpecMistake::HideVote => "hide-vote",
            SpecMistake::AcceptUnchecked => "accept-unchecked",
            SpecMistake::PromiseUnchecked => "promise-unchecked",
            SpecMistake::LosePromise => "lose-promise",
            SpecMistake::LoseVote => "lose-vote",
            SpecMistake::LoseBoth => "lose-both",
            SpecMistake::AnyValue => "any-value",
            SpecMistake::LowestBallotValue => "lowest-ballot-value",
            SpecMistake::GreatestValue => "greatest-value",
            SpecMistake::NoRaise => "no-raise",
            SpecMistake::VotesAcrossBallots => "votes-across-ballots",
            SpecMistake::RePromise => "re-promise",
            SpecMistake::AcceptStrict => "accept-strict",
        }
    }

    /// Parses a name used on the command line.
    pub fn from_name(name: &str) -> Option<SpecMistake> {
        Self::ALL.into_iter().find(|mutation| mutation.name() == name)
    }

    /// Whether acceptors can crash and lose state.
    pub(super) fn forgets(self) -> bool {
        matches!(self, SpecMistake::LosePromise | SpecMistake::LoseVote | SpecMistake::LoseBoth)
    }
}
