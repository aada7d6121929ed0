//! The evidence for a property violation, as plain objects.

use super::{js_number, name, names, slot};
use crate::engine::node::{NodeId, Transaction as CoreTransaction, Vote as CoreVote};
use crate::engine::world::{
    CastVote as CoreCast, Chosen, Delivered, MisorderedObservation, OrderViolation, SessionViolation, Violation,
};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct CastVoteObject {
    acceptor: String,
    slot: Option<f64>,
    ballot: String,
    value: String,
}

/// See `ProofView` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub(super) enum ProofObject {
    TwoChosen,
    NeverAsked,
    TwoValues,
    Unsafe { below: String, undecided: Vec<String> },
    NotChosen { node: String, slot: Option<f64>, value: String },
    NeverBroadcast { delivery: DeliveryObject },
    Reordered { deliveries: [DeliveryObject; 2] },
    Diverged { deliveries: [DeliveryObject; 2] },
    WithoutPredecessor { delivery: DeliveryObject, missed: TransactionObject },
    EpochsReversed { deliveries: [DeliveryObject; 2] },
    NotDelivered { primary: String, broadcast: TransactionObject, delivered_count: f64, missed: DeliveryObject },
    TwoPrimaries { epoch: u32, primaries: [String; 2] },
    NoQuorum { delivery: DeliveryObject, logged_by: Vec<String> },
    DoneTwice { deliveries: [DeliveryObject; 2] },
    Overwritten { answered: DeliveryObject, delivery: DeliveryObject },
    Forgotten { answered: DeliveryObject, primary: String, epoch: u32, history_count: f64 },
    Lost { answered: DeliveryObject, leader: Option<String> },
    Skipped { delivery: DeliveryObject },
    Stale { server: String, value: String, place: f64, told_count: f64 },
    TwoStates { servers: [String; 2], place: f64 },
    OutOfOrder { deliveries: [DeliveryObject; 2] },
    Older { client: String, shown: String, before: String },
    LateEvent { client: String, change: String, before: String },
    Torn { delivery: DeliveryObject },
    Outlives { delivery: DeliveryObject },
}

/// See `DeliveryView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct DeliveryObject {
    server: String,
    place: f64,
    zxid: Option<String>,
    value: String,
}

#[derive(Serialize)]
pub(super) struct TransactionObject {
    zxid: Option<String>,
    value: String,
}

impl ProofObject {
    /// Converts all the evidence except the votes. Slots are included only if the protocol has a log.
    pub(super) fn of(breach: &Violation, keeps_log: bool) -> Self {
        match breach {
            Violation::TwoChosen(..) => ProofObject::TwoChosen,
            Violation::NeverAsked(_) => ProofObject::NeverAsked,
            Violation::TwoValues(..) => ProofObject::TwoValues,
            Violation::Unsafe { below, undecided, .. } => {
                ProofObject::Unsafe { below: below.to_string(), undecided: names(undecided) }
            }
            Violation::NotChosen { learned, .. } => ProofObject::NotChosen {
                node: name(learned.node),
                slot: slot(learned.slot, keeps_log),
                value: learned.value.to_string(),
            },
            Violation::Order(disorder) => disorder.into(),
            Violation::Promise(broken) => broken.into(),
            Violation::Skipped(done) => ProofObject::Skipped { delivery: done.into() },
            Violation::Stale { read, told } => ProofObject::Stale {
                server: name(read.server),
                value: read.value.to_string(),
                place: js_number(read.place),
                told_count: js_number(*told),
            },
            Violation::TwoStates { place, servers } => {
                ProofObject::TwoStates { servers: servers.map(name), place: js_number(*place) }
            }
        }
    }
}

impl From<&OrderViolation> for ProofObject {
    fn from(disorder: &OrderViolation) -> Self {
        let both = |one: &Delivered, other: &Delivered| [one.into(), other.into()];
        match disorder {
            OrderViolation::NeverBroadcast(one) => ProofObject::NeverBroadcast { delivery: one.into() },
            OrderViolation::Reordered(one, other) => ProofObject::Reordered { deliveries: both(one, other) },
            OrderViolation::Diverged(one, other) => ProofObject::Diverged { deliveries: both(one, other) },
            OrderViolation::WithoutPredecessor(one, missed) => {
                ProofObject::WithoutPredecessor { delivery: one.into(), missed: missed.into() }
            }
            OrderViolation::EpochsReversed(one, other) => ProofObject::EpochsReversed { deliveries: both(one, other) },
            OrderViolation::NotDelivered { broadcast, primary, delivered, missed } => ProofObject::NotDelivered {
                primary: name(*primary),
                broadcast: broadcast.into(),
                delivered_count: js_number(*delivered),
                missed: missed.into(),
            },
            OrderViolation::TwoPrimaries(epoch, one, other) => {
                ProofObject::TwoPrimaries { epoch: *epoch, primaries: [name(*one), name(*other)] }
            }
            OrderViolation::NoQuorum(one, servers) => {
                ProofObject::NoQuorum { delivery: one.into(), logged_by: names(servers) }
            }
            OrderViolation::DoneTwice(one, other) => ProofObject::DoneTwice { deliveries: both(one, other) },
            OrderViolation::Overwritten(answered, other) => {
                ProofObject::Overwritten { answered: answered.into(), delivery: other.into() }
            }
            OrderViolation::Forgotten(answered, later) => ProofObject::Forgotten {
                answered: answered.into(),
                primary: name(later.primary),
                epoch: later.epoch,
                history_count: js_number(later.history),
            },
            OrderViolation::Lost(answered, leader) => {
                ProofObject::Lost { answered: answered.into(), leader: leader.map(name) }
            }
        }
    }
}

impl From<&SessionViolation> for ProofObject {
    fn from(broken: &SessionViolation) -> Self {
        let number = |(epoch, counter): (u32, u32)| format!("{epoch}:{counter}");
        match broken {
            SessionViolation::OutOfOrder(one, other) => {
                ProofObject::OutOfOrder { deliveries: [one.into(), other.into()] }
            }
            SessionViolation::Older(MisorderedObservation { shown, client, before }) => {
                ProofObject::Older { client: name(*client), shown: number(shown.last), before: number(*before) }
            }
            SessionViolation::Late(MisorderedObservation { shown, client, before }) => {
                ProofObject::LateEvent { client: name(*client), change: number(shown.last), before: number(*before) }
            }
            SessionViolation::Torn(done) => ProofObject::Torn { delivery: done.into() },
            SessionViolation::Outlives(done) => ProofObject::Outlives { delivery: done.into() },
        }
    }
}

impl From<&Delivered> for DeliveryObject {
    fn from(delivered: &Delivered) -> Self {
        let TransactionObject { zxid, value } = (&delivered.transaction).into();
        Self { server: name(delivered.server), place: js_number(delivered.place), zxid, value }
    }
}

impl From<&CoreTransaction> for TransactionObject {
    fn from(transaction: &CoreTransaction) -> Self {
        let CoreTransaction { epoch, counter, value } = transaction;
        // Multi-Paxos entries have no epoch, and therefore no zxid.
        Self { zxid: (*epoch > 0).then(|| format!("{epoch}:{counter}")), value: value.to_string() }
    }
}

/// Returns the votes that prove a violation. The list is empty if the evidence is of another kind.
pub(super) fn votes(breach: &Violation, keeps_log: bool) -> Vec<CastVoteObject> {
    let vote = |acceptor: NodeId, at: u64, vote: &CoreVote| CastVoteObject {
        acceptor: name(acceptor),
        slot: slot(at, keeps_log),
        ballot: vote.ballot.to_string(),
        value: vote.value.to_string(),
    };
    let cast = |cast: &CoreCast| vote(cast.acceptor, cast.slot, &cast.vote);
    let all = |chosen: &Chosen| {
        let voters = chosen.voters.iter();
        voters.map(|acceptor| vote(*acceptor, chosen.slot, &chosen.vote)).collect::<Vec<_>>()
    };
    match breach {
        Violation::TwoChosen(one, other) => all(one).into_iter().chain(all(other)).collect(),
        Violation::NeverAsked(chosen) => all(chosen),
        Violation::TwoValues(one, other) => vec![cast(one), cast(other)],
        Violation::Unsafe { vote, others, .. } => [vote].into_iter().chain(others).map(cast).collect(),
        Violation::NotChosen { votes, .. } => votes.iter().map(cast).collect(),
        Violation::Order(_)
        | Violation::Promise(_)
        | Violation::Skipped(_)
        | Violation::Stale { .. }
        | Violation::TwoStates { .. } => Vec::new(),
    }
}
