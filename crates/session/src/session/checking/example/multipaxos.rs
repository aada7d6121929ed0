//! For each mistake of Multi-Paxos, a small scenario in which the search finds a violation.

use crate::session::checking::example::{Example, MistakeExamples, ONE_WRITE, TWO_WRITES, example};
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::PrimaryOrder::DoneOnce;
use paxos_engine::world::Property::{Agreement, FreshReads, LearnedChosen, NothingSkipped, Order};
use paxos_protocols::multipaxos::{KeyValue, MultiPaxos};

impl MistakeExamples for MultiPaxos<KeyValue> {
    fn examples() -> impl Iterator<Item = &'static Example> {
        EXAMPLES.iter()
    }
}

const NAME: ProtocolName = ProtocolName::MultiPaxos;

/// The steps that make n1 the leader, with a promise from n2.
const N1_LEADS: &str = "fire n1
deliver n1->n2 prepare 1.n1
deliver n2->n1 promise 1.n1";

const C1_ASKS_N1: &str = r#"propose c1 "x=1"
deliver c1->n1 request 1.c1"#;

const N2_GRANTS_LEASE: &str = "deliver n1->n2 heartbeat 1.n1
deliver n2->n1 granted 1.n1";

/// The steps that make n2 the leader, with a promise from n3.
const N2_LEADS: &str = "fire n2
deliver n2->n3 prepare 2.n2
deliver n3->n2 promise 2.n2";

const C2_ASKS_N2: &str = r#"propose c2 "x=2"
deliver c2->n2 request 1.c2"#;

static EXAMPLES: &[Example] = &[
    example(NAME, Variant::HalfQuorum, Agreement, "nodes 2\nclients 2", TWO_WRITES),
    example(NAME, Variant::LosePromise, Agreement, "clients 2", &[("c2", "x=2")]).after(&[
        N1_LEADS,
        C1_ASKS_N1,
        N2_LEADS,
        "crash n3",
        "restart n3",
    ]),
    example(NAME, Variant::LoseVote, Agreement, "clients 2", &[("c2", "x=2")]).after(&[
        N1_LEADS,
        C1_ASKS_N1,
        "deliver n1->n2 accept 1.n1@0",
        "crash n2",
        "restart n2",
    ]),
    example(NAME, Variant::IgnorePromises, Agreement, "nodes 2\nclients 2", TWO_WRITES),
    example(NAME, Variant::VotesAcrossBallots, LearnedChosen, "nodes 4\nallow ballots 2", &[]).after(&[
        N1_LEADS,
        "deliver n1->n3 prepare 1.n1",
        "deliver n3->n1 promise 1.n1",
        C1_ASKS_N1,
        "deliver n1->n2 accept 1.n1@0",
        "crash n1",
        "restart n1",
        "fire n1",
        "deliver n1->n3 prepare 2.n1",
        "deliver n1->n4 prepare 2.n1",
    ]),
    example(NAME, Variant::ApplyTwice, Order(DoneOnce), "nodes 2", ONE_WRITE),
    example(NAME, Variant::SkipGap, NothingSkipped, "nodes 2\nclients 2\nquorums 1 2", TWO_WRITES),
    example(NAME, Variant::LongLease, FreshReads, "clients 2\nlease", &[("c1", "x?")]).after(&[
        N1_LEADS,
        N2_GRANTS_LEASE,
        "fire n1 odd-lease",
        "fire n2 grant",
        N2_LEADS,
        C2_ASKS_N2,
    ]),
    example(NAME, Variant::NoLeaseMargin, FreshReads, "clients 2\nlease\ndrift 5%", &[("c1", "x?")]).after(&[
        N1_LEADS,
        N2_GRANTS_LEASE,
        "fire n2 grant",
        N2_LEADS,
        C2_ASKS_N2,
    ]),
    example(NAME, Variant::WideWindow, LearnedChosen, "nodes 4\nclients 2\nalpha 1 members 3", &[]).after(&[
        N1_LEADS,
        "deliver n1->n2 heartbeat 1.n1",
        r#"propose c1 "+n4""#,
        "deliver c1->n1 request 1.c1",
        r#"propose c2 "x=2""#,
        "deliver c2->n2 request 1.c2",
        "deliver n2->n1 request 1.c2",
    ]),
];
