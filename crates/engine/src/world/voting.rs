//! Checks that every step refines Lamport's Voting specification (`Voting.tla` in the TLA+ Examples).
//!
//! The ledger is Voting's state. Its votes map to `votes`, and the highest ballot that an acceptor has promised or
//! voted in maps to `maxBal`. Each step must either be a Voting step or leave that state unchanged.
//!
//! Refinement implies Voting's invariants: `VotesSafe`, `OneValuePerBallot` and, if quorums intersect, agreement. This
//! check therefore fails at the step that breaks one of them, or earlier. It reports the first illegal vote, even if
//! that vote turns out to be harmless.
//!
//! Voting has two steps, for an acceptor `a`, a ballot `b` and a value `v`:
//!
//! - `IncreaseMaxBal(a, b)` requires `b > maxBal[a]`.
//! - `VoteFor(a, b, v)` sets `maxBal[a]` to `b`. It requires that `maxBal[a] <= b`, that `a` has not voted in `b`, that
//!   all votes in `b` are for `v`, and that a phase-1 quorum shows `v` safe at `b` (`ShowsSafeAt`).

use super::{CastVote, Electorate, Ledger};
use crate::node::{Ballot, NodeId, Observation, Quorums, Set};

/// The name of this property in scenarios and on the command line.
pub const VOTING_STEP: &str = "voting-step";

/// A vote that Voting does not allow.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum IllegalVote {
    /// The acceptor had promised a higher ballot, or voted in one.
    BelowPromise {
        vote: CastVote,
        /// The higher ballot.
        promised: Ballot,
    },
    /// The same ballot already has a vote for another value.
    OtherValue { vote: CastVote, other: CastVote },
    /// No quorum shows that the value is safe at the ballot.
    NotShownSafe { vote: CastVote },
}

/// Compares two ledgers and returns the first new vote that Voting forbids.
///
/// One world step can contain several Voting steps of the same acceptor. For example, with a phase-1 quorum of one, a
/// proposer promises and votes in a single step. Votes are checked in ballot order. Promises need no check, because the
/// ledger's highest ballots never decrease.
pub fn misvote(before: &Ledger, after: &Ledger, quorums: Quorums, node_count: u8) -> Option<IllegalVote> {
    let mut now = before.clone();
    for cast in after.votes().since(before.votes()) {
        let misvote = vote_for(&now, cast, quorums, node_count);
        if misvote.is_some() {
            return misvote;
        }
        now.record(cast.acceptor, Observation::Voted(cast.slot, cast.vote.clone()));
    }
    None
}

/// Returns the violated precondition of `VoteFor`. An `IncreaseMaxBal` to the same ballot may precede the vote.
fn vote_for(ledger: &Ledger, cast: &CastVote, quorums: Quorums, node_count: u8) -> Option<IllegalVote> {
    let vote = cast.clone();
    if let Some(promised) = ledger.highest(cast.acceptor).filter(|promised| *promised > cast.vote.ballot) {
        return Some(IllegalVote::BelowPromise { vote, promised });
    }
    let contradicts = |other: &&CastVote| other.vote.ballot == cast.vote.ballot && other.vote.value != cast.vote.value;
    if let Some(other) = ledger.votes().of(cast.slot).find(contradicts) {
        return Some(IllegalVote::OtherValue { vote, other: other.clone() });
    }
    let electorate = ledger.electorate(cast.slot, quorums);
    (!is_shown_safe(ledger, cast, &electorate, node_count)).then_some(IllegalVote::NotShownSafe { vote })
}

/// Whether some phase-1 quorum shows that the vote is safe (`ShowsSafeAt`). Every member must have promised the vote's
/// ballot or a higher one. If any member voted in a lower ballot, let `c` be the highest such ballot. Some member must
/// then have voted for the same value in `c`.
fn is_shown_safe(ledger: &Ledger, cast: &CastVote, electorate: &Electorate, node_count: u8) -> bool {
    let ballot = cast.vote.ballot;
    let below = || ledger.votes().of(cast.slot).filter(|other| other.vote.ballot < ballot);
    let has_reached = |acceptor: &NodeId| *acceptor == cast.acceptor || ledger.highest(*acceptor) >= Some(ballot);
    // Returns the possible quorum members: acceptors that reached the vote's ballot and cast no vote between ballot `c`
    // and that one.
    let silent_above = |c: Option<Ballot>| {
        let spoke = |acceptor: &NodeId| below().any(|other| other.acceptor == *acceptor && Some(other.vote.ballot) > c);
        NodeId::all(node_count)
            .filter(|id| electorate.has(*id))
            .filter(has_reached)
            .filter(move |acceptor| !spoke(acceptor))
            .collect::<Vec<_>>()
    };
    let is_quorum = |acceptors: &[NodeId]| acceptors.len() >= usize::from(electorate.quorums.phase1);
    let mut ballots = Set::default();
    below().filter(|other| other.vote.value == cast.vote.value).for_each(|other| {
        ballots.insert(other.vote.ballot);
    });
    let is_shown_by = |c: &Ballot| {
        let silent = silent_above(Some(*c));
        let voted = |other: &CastVote| {
            other.vote.ballot == *c && other.vote.value == cast.vote.value && silent.contains(&other.acceptor)
        };
        is_quorum(&silent) && below().any(voted)
    };
    is_quorum(&silent_above(None)) || ballots.iter().any(is_shown_by)
}
