//! For each mistake of ZooKeeper, a small scenario in which the search finds a violation.

use super::zab::{N1_IS_PRIMARY, N2_IS_PRIMARY};
use crate::session::checking::example::{Example, MistakeExamples, example};
use paxos_engine::node::{Value, Variant};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::Property::{self, EqualStates, Session};
use paxos_engine::world::SessionGuarantee::{EventFirst, MultiWhole, NeverOlder, NothingOutlives, SessionOrder};
use paxos_protocols::zookeeper::console::{Recipe, ZkCommand};
use paxos_protocols::zookeeper::tree::{WriteOp, ZnodeKind};
use paxos_protocols::zookeeper::{BroadcastLayer, ZooKeeper};

impl MistakeExamples for ZooKeeper {
    fn examples() -> impl Iterator<Item = &'static Example> {
        EXAMPLES.iter().chain(BroadcastLayer::examples())
    }

    fn exercises(property: Property, request: &Value) -> bool {
        let is_ephemeral = |op: &WriteOp| matches!(op, WriteOp::Create { kind: ZnodeKind::Ephemeral, .. });
        // Recipes set watches and create ephemeral znodes.
        let is_recipe = matches!(Recipe::read(request.as_str()), Some(Ok(_)));
        match (property, ZkCommand::read(request.as_str()).ok().map(|(command, _)| command)) {
            (Session(EventFirst), Some(ZkCommand::AddWatch { .. })) => true,
            (
                Session(EventFirst),
                Some(ZkCommand::Get { watch, .. } | ZkCommand::Stat { watch, .. } | ZkCommand::Ls { watch, .. }),
            ) => watch,
            (Session(NothingOutlives), Some(ZkCommand::Write { op, .. })) => is_ephemeral(&op),
            (Session(NothingOutlives), Some(ZkCommand::Multi(ops))) => ops.iter().any(is_ephemeral),
            (Session(EventFirst | NothingOutlives), _) => is_recipe,
            (Session(MultiWhole), command) => {
                matches!(command, Some(ZkCommand::Multi(_) | ZkCommand::DeleteAll { .. }))
            }
            _ => true,
        }
    }
}

const NAME: ProtocolName = ProtocolName::ZooKeeper;

/// c1 opens a session at n1.
const C1_CONNECTS: &str = "fire c1
deliver c1->n1 connect 1.c1
deliver n1->n2 proposal 1.n1@1
deliver n2->n1 ack 1.n1@1
deliver n1->n2 commit 1.n1@1
deliver n1->c1 connected 1.c1";

static EXAMPLES: &[Example] = &[
    example(NAME, Variant::AdmitBehind, Session(NeverOlder), "", &[("c1", "get /a")]).after(&[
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
        NAME,
        Variant::LateEvent,
        Session(EventFirst),
        "nodes 1\nallow ballots 0",
        &[("c1", "ls -w /"), ("c1", "create /a")],
    ),
    example(NAME, Variant::ExpireAnywhere, EqualStates, "nodes 2\nclients 2\nallow ballots 0", &[]).after(&[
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
    example(NAME, Variant::RetryLost, Session(SessionOrder), "nodes 1\nallow ballots 0", &[("c1", "create /a")]),
    example(
        NAME,
        Variant::TornMulti,
        Session(MultiWhole),
        "nodes 1\nallow ballots 0",
        &[("c1", "multi create /a ; create /a")],
    ),
    example(
        NAME,
        Variant::CloseApplied,
        Session(NothingOutlives),
        "nodes 2\nallow ballots 0",
        &[("c1", "create -e /a")],
    ),
];
