//! For each mistake of Zab, a small scenario in which the search finds a violation.

use crate::session::checking::example::{Example, MistakeExamples, ONE_WRITE, example};
use paxos_engine::node::Variant;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::PrimaryOrder::{
    AnsweredKept, DoneOnce, LocalPrimaryOrder, OnePrimary, QuorumLogged, TotalOrder,
};
use paxos_engine::world::Property::Order;
use paxos_protocols::zab::{KeyValue, Zab};

impl MistakeExamples for Zab<KeyValue> {
    fn examples() -> impl Iterator<Item = &'static Example> {
        EXAMPLES.iter()
    }
}

const NAME: ProtocolName = ProtocolName::Zab;

/// n1 leads epoch 1, and n2 follows.
pub(crate) const N1_IS_PRIMARY: &str = "fire n1 naming n1
fire n2 naming n1
deliver n2->n1 followerinfo 0.n1
deliver n1->n2 leaderinfo 1.n1
deliver n2->n1 ackepoch 0.n1@0
deliver n1->n2 diff 0.n1@0
deliver n1->n2 newleader 1.n1
deliver n2->n1 ack 1.n1@0
deliver n1->n2 uptodate 0.n1@0";

/// n1 commits a write and answers c1.
const X_IS_COMMITTED: &str = r#"propose c1 "x=1"
deliver c1->n1 request 1.c1
deliver n1->n2 proposal 1.n1@1
deliver n2->n1 ack 1.n1@1
deliver n1->c1 reply 1.c1"#;

/// n2 leads epoch 2, and n3 follows.
pub(crate) const N2_IS_PRIMARY: &str = "fire n2 naming n2
fire n3 naming n2
deliver n3->n2 followerinfo 0.n2
deliver n2->n3 leaderinfo 2.n2
deliver n3->n2 ackepoch 0.n2@0
deliver n2->n3 snap 1.n2@1
deliver n2->n3 newleader 2.n2
deliver n3->n2 ack 2.n2@0
deliver n2->n3 uptodate 1.n2@1";

static EXAMPLES: &[Example] = &[
    example(NAME, Variant::AckEpochUnwritten, Order(OnePrimary), "", &[]).after(&[
        "fire n1 naming n1",
        "fire n2 naming n1",
        "deliver n2->n1 followerinfo 0.n1",
        "deliver n1->n2 leaderinfo 1.n1 crashing after 1",
        "restart n2",
        "deliver n2->n1 ackepoch 0.n1@0",
        "fire n3 naming n3",
        "fire n2 naming n3",
        "deliver n2->n3 followerinfo 0.n3",
        "deliver n3->n2 leaderinfo 1.n3",
        "deliver n2->n3 ackepoch 0.n3@0",
        "deliver n3->n2 diff 0.n3@0",
        "deliver n3->n2 newleader 1.n3",
        "deliver n2->n3 ack 1.n3@0",
    ]),
    example(NAME, Variant::CommitWithoutQuorum, Order(QuorumLogged), "allow ballots 0", ONE_WRITE),
    example(NAME, Variant::AckUnwritten, Order(QuorumLogged), "disk 5\nallow ballots 0", ONE_WRITE),
    example(NAME, Variant::SkipTrunc, Order(TotalOrder), "clients 2", &[("c2", "x=2")]).after(&[
        N1_IS_PRIMARY,
        X_IS_COMMITTED,
        r#"propose c1 "y=1""#,
        "deliver c1->n1 request 2.c1",
        "fire n1",
        "fire n2",
        N2_IS_PRIMARY,
        "fire n1 naming n2",
        "deliver n1->n2 followerinfo 1.n2",
        "deliver n2->n1 leaderinfo 2.n2",
        "deliver n1->n2 ackepoch 1.n2@2",
    ]),
    example(NAME, Variant::ActiveUnsynchronized, Order(QuorumLogged), "", ONE_WRITE).after(&[
        "fire n1 naming n1",
        "fire n2 naming n1",
        "deliver n2->n1 followerinfo 0.n1",
        "deliver n1->n2 leaderinfo 1.n1",
    ]),
    example(NAME, Variant::OldEpochProposal, Order(AnsweredKept), "", &[]).after(&[
        N1_IS_PRIMARY,
        r#"propose c1 "x=1""#,
        "deliver c1->n1 request 1.c1",
        "fire n2",
        "fire n2 naming n2",
        "fire n3 naming n2",
        "deliver n3->n2 followerinfo 0.n2",
        "deliver n2->n3 leaderinfo 2.n2",
        "deliver n3->n2 ackepoch 0.n2@0",
    ]),
    example(NAME, Variant::ForgetLateJoiner, Order(LocalPrimaryOrder), "allow ballots 0", &[("c1", "x=2")]).after(&[
        N1_IS_PRIMARY,
        "fire n3 naming n1",
        "deliver n3->n1 followerinfo 0.n1",
        "deliver n1->n3 leaderinfo 1.n1",
        "deliver n3->n1 ackepoch 0.n1@0",
        X_IS_COMMITTED,
    ]),
    example(NAME, Variant::ApplyTwice, Order(DoneOnce), "allow ballots 0", ONE_WRITE),
    example(NAME, Variant::EpochFirst, Order(AnsweredKept), "", &[]).after(&[
        N1_IS_PRIMARY,
        X_IS_COMMITTED,
        "fire n1",
        "fire n1 naming n1",
        "fire n3 naming n1",
        "deliver n3->n1 followerinfo 0.n1",
        "deliver n1->n3 leaderinfo 2.n1",
        "deliver n3->n1 ackepoch 0.n1@0",
        "deliver n1->n3 snap 1.n1@1 crashing after 1",
        "restart n3",
        "fire n2",
    ]),
    example(NAME, Variant::SnapshotInMemory, Order(QuorumLogged), "nodes 2", ONE_WRITE),
];
