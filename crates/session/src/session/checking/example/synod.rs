//! For each mistake of Synod, a small scenario in which the search finds a violation.

use crate::session::checking::example::{Example, ExampleRequests, MistakeExamples, example};
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::Property::{Agreement, LearnedChosen};
use paxos_protocols::synod::Synod;

impl MistakeExamples for Synod {
    fn examples() -> impl Iterator<Item = &'static Example> {
        EXAMPLES.iter()
    }
}

const NAME: ProtocolName = ProtocolName::Synod;

const RIVALS: ExampleRequests = &[("n1", "red"), ("n2", "blue")];

static EXAMPLES: &[Example] = &[
    example(NAME, Variant::HalfQuorum, Agreement, "nodes 4", RIVALS),
    example(NAME, Variant::LosePromise, Agreement, "allow crashes 1", RIVALS),
    example(NAME, Variant::LoseVote, Agreement, "allow crashes 1", RIVALS),
    example(NAME, Variant::IgnorePromises, Agreement, "", RIVALS),
    example(NAME, Variant::AnyValue, Agreement, "allow ballots 2", RIVALS),
    example(NAME, Variant::LowestBallotValue, Agreement, "allow ballots 2", RIVALS),
    example(NAME, Variant::GreatestValue, Agreement, "allow ballots 2", RIVALS),
    example(NAME, Variant::AcceptUnchecked, Agreement, "", RIVALS),
    example(NAME, Variant::NoRaise, Agreement, "allow ballots 2", RIVALS),
    example(NAME, Variant::PromiseUnchecked, Agreement, "", RIVALS),
    example(NAME, Variant::DuplicatePromise, Agreement, "nodes 5", RIVALS),
    example(NAME, Variant::StalePromises, Agreement, "allow ballots 2", RIVALS),
    example(NAME, Variant::PrepareStoresValue, Agreement, "", RIVALS),
    example(NAME, Variant::DuplicateVote, LearnedChosen, "", RIVALS),
    example(NAME, Variant::VotesAcrossBallots, LearnedChosen, "allow ballots 2", RIVALS),
    example(NAME, Variant::BallotReuse, Agreement, "allow ballots 2 crashes 1", &[("n1", "red"), ("n1", "blue")]),
];
