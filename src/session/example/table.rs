//! The example of each mistake.

use super::{Example, ExampleRequests};
use crate::engine::node::Variant;
use crate::engine::world::PrimaryOrder::{
    AnsweredKept, DoneOnce, LocalPrimaryOrder, OnePrimary, QuorumLogged, TotalOrder,
};
use crate::engine::world::Property::{
    self, Agreement, EqualStates, FreshReads, LearnedChosen, NothingSkipped, Order, Session,
};
use crate::engine::world::SessionGuarantee::{EventFirst, MultiWhole, NeverOlder, NothingOutlives, SessionOrder};
use crate::protocols::ProtocolName::{self, MultiPaxos, Synod, Zab, ZooKeeper};

const RIVALS: ExampleRequests = &[("n1", "red"), ("n2", "blue")];
const ONE_WRITE: ExampleRequests = &[("c1", "x=1")];
const TWO_WRITES: ExampleRequests = &[("c1", "x=1"), ("c2", "x=2")];

/// Zab: n1 leads epoch 1, and n2 follows.
const N1_IS_PRIMARY: &str = "fire n1 naming n1
fire n2 naming n1
deliver n2->n1 followerinfo 0.n1
deliver n1->n2 leaderinfo 1.n1
deliver n2->n1 ackepoch 0.n1@0
deliver n1->n2 diff 0.n1@0
deliver n1->n2 newleader 1.n1
deliver n2->n1 ack 1.n1@0
deliver n1->n2 uptodate 0.n1@0";

/// Zab: n1 commits a write and answers c1.
const X_IS_COMMITTED: &str = r#"propose c1 "x=1"
deliver c1->n1 request 1.c1
deliver n1->n2 proposal 1.n1@1
deliver n2->n1 ack 1.n1@1
deliver n1->c1 reply 1.c1"#;

/// Zab: n2 leads epoch 2, and n3 follows.
const N2_IS_PRIMARY: &str = "fire n2 naming n2
fire n3 naming n2
deliver n3->n2 followerinfo 0.n2
deliver n2->n3 leaderinfo 2.n2
deliver n3->n2 ackepoch 0.n2@0
deliver n2->n3 snap 1.n2@1
deliver n2->n3 newleader 2.n2
deliver n3->n2 ack 2.n2@0
deliver n2->n3 uptodate 1.n2@1";

/// ZooKeeper: c1 opens a session at n1.
const C1_CONNECTS: &str = "fire c1
deliver c1->n1 connect 1.c1
deliver n1->n2 proposal 1.n1@1
deliver n2->n1 ack 1.n1@1
deliver n1->n2 commit 1.n1@1
deliver n1->c1 connected 1.c1";

/// Multi-Paxos: n1 leads with the promise of n2.
const N1_LEADS: &str = "fire n1
deliver n1->n2 prepare 1.n1
deliver n2->n1 promise 1.n1";

const C1_ASKS_N1: &str = r#"propose c1 "x=1"
deliver c1->n1 request 1.c1"#;

const N2_GRANTS_LEASE: &str = "deliver n1->n2 heartbeat 1.n1
deliver n2->n1 granted 1.n1";

/// Multi-Paxos: n2 leads with the promise of n3.
const N2_LEADS: &str = "fire n2
deliver n2->n3 prepare 2.n2
deliver n3->n2 promise 2.n2";

const C2_ASKS_N2: &str = r#"propose c2 "x=2"
deliver c2->n2 request 1.c2"#;

pub(super) static EXAMPLES: &[Example] = &[
    example(Synod, Variant::HalfQuorum, Agreement, "nodes 4", RIVALS),
    example(Synod, Variant::LosePromise, Agreement, "allow crashes 1", RIVALS),
    example(Synod, Variant::LoseVote, Agreement, "allow crashes 1", RIVALS),
    example(Synod, Variant::IgnorePromises, Agreement, "", RIVALS),
    example(Synod, Variant::AnyValue, Agreement, "allow ballots 2", RIVALS),
    example(Synod, Variant::LowestBallotValue, Agreement, "allow ballots 2", RIVALS),
    example(Synod, Variant::GreatestValue, Agreement, "allow ballots 2", RIVALS),
    example(Synod, Variant::AcceptUnchecked, Agreement, "", RIVALS),
    example(Synod, Variant::NoRaise, Agreement, "allow ballots 2", RIVALS),
    example(Synod, Variant::PromiseUnchecked, Agreement, "", RIVALS),
    example(Synod, Variant::DuplicatePromise, Agreement, "nodes 5", RIVALS),
    example(Synod, Variant::StalePromises, Agreement, "allow ballots 2", RIVALS),
    example(Synod, Variant::PrepareStoresValue, Agreement, "", RIVALS),
    example(Synod, Variant::DuplicateVote, LearnedChosen, "", RIVALS),
    example(Synod, Variant::VotesAcrossBallots, LearnedChosen, "allow ballots 2", RIVALS),
    example(Synod, Variant::BallotReuse, Agreement, "allow ballots 2 crashes 1", &[("n1", "red"), ("n1", "blue")]),
    example(MultiPaxos, Variant::HalfQuorum, Agreement, "nodes 2\nclients 2", TWO_WRITES),
    example(MultiPaxos, Variant::LosePromise, Agreement, "clients 2", &[("c2", "x=2")]).after(&[
        N1_LEADS,
        C1_ASKS_N1,
        N2_LEADS,
        "crash n3",
        "restart n3",
    ]),
    example(MultiPaxos, Variant::LoseVote, Agreement, "clients 2", &[("c2", "x=2")]).after(&[
        N1_LEADS,
        C1_ASKS_N1,
        "deliver n1->n2 accept 1.n1@0",
        "crash n2",
        "restart n2",
    ]),
    example(MultiPaxos, Variant::IgnorePromises, Agreement, "nodes 2\nclients 2", TWO_WRITES),
    example(MultiPaxos, Variant::VotesAcrossBallots, LearnedChosen, "nodes 4\nallow ballots 2", &[]).after(&[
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
    example(MultiPaxos, Variant::ApplyTwice, Order(DoneOnce), "nodes 2", ONE_WRITE),
    example(MultiPaxos, Variant::SkipGap, NothingSkipped, "nodes 2\nclients 2\nquorums 1 2", TWO_WRITES),
    example(MultiPaxos, Variant::LongLease, FreshReads, "clients 2\nlease", &[("c1", "x?")]).after(&[
        N1_LEADS,
        N2_GRANTS_LEASE,
        "fire n1 odd-lease",
        "fire n2 grant",
        N2_LEADS,
        C2_ASKS_N2,
    ]),
    example(MultiPaxos, Variant::NoLeaseMargin, FreshReads, "clients 2\nlease\ndrift 5%", &[("c1", "x?")]).after(&[
        N1_LEADS,
        N2_GRANTS_LEASE,
        "fire n2 grant",
        N2_LEADS,
        C2_ASKS_N2,
    ]),
    example(MultiPaxos, Variant::WideWindow, LearnedChosen, "nodes 4\nclients 2\nalpha 1 members 3", &[]).after(&[
        N1_LEADS,
        "deliver n1->n2 heartbeat 1.n1",
        r#"propose c1 "+n4""#,
        "deliver c1->n1 request 1.c1",
        r#"propose c2 "x=2""#,
        "deliver c2->n2 request 1.c2",
        "deliver n2->n1 request 1.c2",
    ]),
    example(Zab, Variant::AckEpochUnwritten, Order(OnePrimary), "", &[]).after(&[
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
    example(Zab, Variant::CommitWithoutQuorum, Order(QuorumLogged), "allow ballots 0", ONE_WRITE),
    example(Zab, Variant::AckUnwritten, Order(QuorumLogged), "disk 5\nallow ballots 0", ONE_WRITE),
    example(Zab, Variant::SkipTrunc, Order(TotalOrder), "clients 2", &[("c2", "x=2")]).after(&[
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
    example(Zab, Variant::ActiveUnsynchronized, Order(QuorumLogged), "", ONE_WRITE).after(&[
        "fire n1 naming n1",
        "fire n2 naming n1",
        "deliver n2->n1 followerinfo 0.n1",
        "deliver n1->n2 leaderinfo 1.n1",
    ]),
    example(Zab, Variant::OldEpochProposal, Order(AnsweredKept), "", &[]).after(&[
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
    example(Zab, Variant::ForgetLateJoiner, Order(LocalPrimaryOrder), "allow ballots 0", &[("c1", "x=2")]).after(&[
        N1_IS_PRIMARY,
        "fire n3 naming n1",
        "deliver n3->n1 followerinfo 0.n1",
        "deliver n1->n3 leaderinfo 1.n1",
        "deliver n3->n1 ackepoch 0.n1@0",
        X_IS_COMMITTED,
    ]),
    example(Zab, Variant::ApplyTwice, Order(DoneOnce), "allow ballots 0", ONE_WRITE),
    example(Zab, Variant::EpochFirst, Order(AnsweredKept), "", &[]).after(&[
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
    example(Zab, Variant::SnapshotInMemory, Order(QuorumLogged), "nodes 2", ONE_WRITE),
    example(ZooKeeper, Variant::AdmitBehind, Session(NeverOlder), "", &[("c1", "get /a")]).after(&[
        N1_IS_PRIMARY,
        C1_CONNECTS,
        "fire n2",
        N2_IS_PRIMARY,
        "fire c1 silence",
        "fire c1",
        "deliver c1->n2 connect 1.c1",
        "deliver n2->c1 connected 1.c1",
        r#"propose c1 "create /a""#,
        "deliver c1->n2 request 2.c1",
        "deliver n2->n3 proposal 2.n2@1",
        "deliver n3->n2 ack 2.n2@1",
        "deliver n2->c1 reply 2.c1",
        "fire c1 silence",
        "fire c1",
        "break c1--n3",
        "notice c1 lost n3",
        "fire c1",
        "notice n1 lost c1",
    ]),
    example(
        ZooKeeper,
        Variant::LateEvent,
        Session(EventFirst),
        "nodes 1\nallow ballots 0",
        &[("c1", "ls -w /"), ("c1", "create /a")],
    ),
    example(ZooKeeper, Variant::ExpireAnywhere, EqualStates, "nodes 2\nclients 2\nallow ballots 0", &[]).after(&[
        N1_IS_PRIMARY,
        "fire c2",
        "deliver c2->n2 connect 1.c2",
        "deliver n2->n1 request 1.c2",
        "deliver n1->n2 proposal 1.n1@1",
        "deliver n2->n1 ack 1.n1@1",
        "deliver n1->n2 commit 1.n1@1",
        "deliver n2->c2 connected 1.c2",
        r#"propose c2 "create -e /a""#,
        "deliver c2->n2 request 2.c2",
        "deliver n2->n1 request 2.c2",
        "deliver n1->n2 proposal 1.n1@2",
        "deliver n2->n1 ack 1.n1@2",
        "deliver n1->n2 commit 1.n1@2",
    ]),
    example(ZooKeeper, Variant::RetryLost, Session(SessionOrder), "nodes 1\nallow ballots 0", &[("c1", "create /a")]),
    example(
        ZooKeeper,
        Variant::TornMulti,
        Session(MultiWhole),
        "nodes 1\nallow ballots 0",
        &[("c1", "multi create /a ; create /a")],
    ),
    example(
        ZooKeeper,
        Variant::CloseApplied,
        Session(NothingOutlives),
        "nodes 2\nallow ballots 0",
        &[("c1", "create -e /a")],
    ),
];

const fn example(
    protocol: ProtocolName,
    variant: Variant,
    property: Property,
    head: &'static str,
    requests: ExampleRequests,
) -> Example {
    Example { protocol, variant, property, head, opening: &[], requests }
}

impl Example {
    const fn after(self, opening: &'static [&'static str]) -> Self {
        Self { opening, ..self }
    }
}
