//! For each mistake of Raft, a small scenario in which the search finds a violation. An example has opening steps only
//! if a search from the start needs more than 250,000 states.

use crate::session::checking::example::{Example, MistakeExamples, ONE_WRITE, example};
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::PrimaryOrder::DoneOnce;
use paxos_engine::world::Property::{FreshReads, LearnedChosen, Order, Term};
use paxos_engine::world::TermSafety::{Election, LeaderCompleteness};
use paxos_protocols::raft::Raft;

impl MistakeExamples for Raft {
    fn examples() -> impl Iterator<Item = &'static Example> {
        EXAMPLES.iter()
    }
}

const NAME: ProtocolName = ProtocolName::Raft;

const N1_LEADS: &str = "fire n1 election
deliver n1->n2 requestvote 1.n1
deliver n2->n1 vote 1.n1";

const N1_COMMITS_NO_OP: &str = "deliver n1->n2 append 1.n1@0
deliver n2->n1 appended 1.n1@0";

const C1_ASKS_N1: &str = r#"propose c1 "x=1"
deliver c1->n1 request 1.c1"#;

const N3_VOTES_FOR_N2: &str = "fire n2 election
deliver n2->n3 requestvote 2.n2
deliver n3->n2 vote 2.n2";

/// The steps in which n2 takes a write and finds that n3 needs its whole log.
const C2_ASKS_N2: &str = r#"propose c2 "x=2"
deliver c2->n2 request 1.c2
deliver n2->n3 append 2.n2@1
deliver n3->n2 reject 2.n2"#;

static EXAMPLES: &[Example] = &[
    example(NAME, Variant::CommitOldTerm, LearnedChosen, "nodes 2\nbatch 1\nallow ballots 2", &[]),
    example(NAME, Variant::VoteTwice, Term(Election), "allow ballots 2", &[]).after(&[
        N1_LEADS,
        N1_COMMITS_NO_OP,
        "deliver n1->n3 requestvote 1.n1",
        "crash n1",
        "restart n1",
        N3_VOTES_FOR_N2,
    ]),
    example(NAME, Variant::VoteUnwritten, Term(Election), "allow crashes 1", &[]),
    example(NAME, Variant::TermUnwritten, Term(Election), "allow crashes 1", &[]),
    example(NAME, Variant::StaleVotes, Term(Election), "nodes 2\nallow ballots 2", &[]),
    example(NAME, Variant::VoteAnyLog, Term(LeaderCompleteness), "", &[]),
    example(NAME, Variant::VoteLongerLog, Term(LeaderCompleteness), "allow ballots 2", &[]),
    example(NAME, Variant::TruncateAlways, Term(LeaderCompleteness), "", ONE_WRITE),
    example(NAME, Variant::EarlyChange, Term(LeaderCompleteness), "nodes 4\nclients 2\nallow ballots 2", &[]).after(&[
        N1_LEADS,
        "deliver n1->n3 requestvote 1.n1",
        "deliver n3->n1 vote 1.n1",
        r#"propose c1 "-n4""#,
        "deliver c1->n1 request 1.c1",
        N3_VOTES_FOR_N2,
        "deliver n2->n4 requestvote 2.n2",
        "deliver n4->n2 vote 2.n2",
        "deliver n2->n1 requestvote 2.n2",
        "deliver n2->n4 append 2.n2@0",
        r#"propose c2 "-n1""#,
    ]),
    example(NAME, Variant::ReadUnconfirmed, FreshReads, "clients 2", &[("c1", "x?")]).after(&[
        N1_LEADS,
        N1_COMMITS_NO_OP,
        N3_VOTES_FOR_N2,
        C2_ASKS_N2,
    ]),
    example(NAME, Variant::EarlyRead, FreshReads, "clients 2\nread-index", &[("c2", "x?")]).after(&[
        N1_LEADS,
        N1_COMMITS_NO_OP,
        C1_ASKS_N1,
        "deliver n1->n2 append 1.n1@1",
        "deliver n2->n1 appended 1.n1@1",
        N3_VOTES_FOR_N2,
    ]),
    example(NAME, Variant::ApplyTwice, Order(DoneOnce), "nodes 2", ONE_WRITE),
    example(NAME, Variant::NoLeaseMargin, FreshReads, "clients 2\nlease\ndrift 5%", &[("c1", "x?")]).after(&[
        N1_LEADS,
        N1_COMMITS_NO_OP,
        "fire n2 grant",
        N3_VOTES_FOR_N2,
        C2_ASKS_N2,
    ]),
];
