//! The evidence for a property violation, as plain objects.

use super::{name, names, slot, ticks};
use crate::protocol::{NodeId, Transaction as CoreTransaction, Vote as CoreVote};
use crate::world::{Breach, Broken, CastVote as CoreCast, Chosen, Delivered, Disorder, Sight};
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct CastVote {
    acceptor: String,
    slot: Option<f64>,
    ballot: String,
    value: String,
}

/// See `ProofView` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub(super) enum Proof {
    TwoChosen,
    NeverAsked,
    TwoValues,
    Unsafe { below: String, undecided: Vec<String> },
    NotChosen { node: String, slot: Option<f64>, value: String },
    NeverBroadcast { delivery: Delivery },
    Reordered { deliveries: [Delivery; 2] },
    Diverged { deliveries: [Delivery; 2] },
    WithoutPredecessor { delivery: Delivery, missed: Transaction },
    EpochsReversed { deliveries: [Delivery; 2] },
    NotDelivered { primary: String, broadcast: Transaction, delivered_count: f64, missed: Delivery },
    TwoPrimaries { epoch: u32, primaries: [String; 2] },
    NoQuorum { delivery: Delivery, logged_by: Vec<String> },
    DoneTwice { deliveries: [Delivery; 2] },
    Overwritten { answered: Delivery, delivery: Delivery },
    Forgotten { answered: Delivery, primary: String, epoch: u32, history_count: f64 },
    Lost { answered: Delivery, leader: Option<String> },
    Skipped { delivery: Delivery },
    Stale { server: String, value: String, place: f64, told_count: f64 },
    TwoStates { servers: [String; 2], place: f64 },
    OutOfOrder { deliveries: [Delivery; 2] },
    Older { client: String, shown: String, before: String },
    LateEvent { client: String, change: String, before: String },
    Torn { delivery: Delivery },
    Outlives { delivery: Delivery },
}

/// See `DeliveryView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct Delivery {
    server: String,
    place: f64,
    zxid: Option<String>,
    value: String,
}

#[derive(Serialize)]
pub(super) struct Transaction {
    zxid: Option<String>,
    value: String,
}

impl Proof {
    /// Converts all the evidence except the votes. Slots are included only if the protocol has a log.
    pub(super) fn of(breach: &Breach, keeps_log: bool) -> Self {
        match breach {
            Breach::TwoChosen(..) => Proof::TwoChosen,
            Breach::NeverAsked(_) => Proof::NeverAsked,
            Breach::TwoValues(..) => Proof::TwoValues,
            Breach::Unsafe { below, undecided, .. } => {
                Proof::Unsafe { below: below.to_string(), undecided: names(undecided) }
            }
            Breach::NotChosen { learned, .. } => Proof::NotChosen {
                node: name(learned.node),
                slot: slot(learned.slot, keeps_log),
                value: learned.value.to_string(),
            },
            Breach::Order(disorder) => disorder.into(),
            Breach::Promise(broken) => broken.into(),
            Breach::Skipped(done) => Proof::Skipped { delivery: done.into() },
            Breach::Stale { read, told } => Proof::Stale {
                server: name(read.server),
                value: read.value.to_string(),
                place: ticks(read.place),
                told_count: ticks(*told),
            },
            Breach::TwoStates { place, servers } => {
                Proof::TwoStates { servers: servers.map(name), place: ticks(*place) }
            }
        }
    }
}

impl From<&Disorder> for Proof {
    fn from(disorder: &Disorder) -> Self {
        let both = |one: &Delivered, other: &Delivered| [one.into(), other.into()];
        match disorder {
            Disorder::NeverBroadcast(one) => Proof::NeverBroadcast { delivery: one.into() },
            Disorder::Reordered(one, other) => Proof::Reordered { deliveries: both(one, other) },
            Disorder::Diverged(one, other) => Proof::Diverged { deliveries: both(one, other) },
            Disorder::WithoutPredecessor(one, missed) => {
                Proof::WithoutPredecessor { delivery: one.into(), missed: missed.into() }
            }
            Disorder::EpochsReversed(one, other) => Proof::EpochsReversed { deliveries: both(one, other) },
            Disorder::NotDelivered { broadcast, primary, delivered, missed } => Proof::NotDelivered {
                primary: name(*primary),
                broadcast: broadcast.into(),
                delivered_count: ticks(*delivered),
                missed: missed.into(),
            },
            Disorder::TwoPrimaries(epoch, one, other) => {
                Proof::TwoPrimaries { epoch: *epoch, primaries: [name(*one), name(*other)] }
            }
            Disorder::NoQuorum(one, servers) => Proof::NoQuorum { delivery: one.into(), logged_by: names(servers) },
            Disorder::DoneTwice(one, other) => Proof::DoneTwice { deliveries: both(one, other) },
            Disorder::Overwritten(answered, other) => {
                Proof::Overwritten { answered: answered.into(), delivery: other.into() }
            }
            Disorder::Forgotten(answered, later) => Proof::Forgotten {
                answered: answered.into(),
                primary: name(later.primary),
                epoch: later.epoch,
                history_count: ticks(later.history),
            },
            Disorder::Lost(answered, leader) => Proof::Lost { answered: answered.into(), leader: leader.map(name) },
        }
    }
}

impl From<&Broken> for Proof {
    fn from(broken: &Broken) -> Self {
        let number = |(epoch, counter): (u32, u32)| format!("{epoch}:{counter}");
        match broken {
            Broken::OutOfOrder(one, other) => Proof::OutOfOrder { deliveries: [one.into(), other.into()] },
            Broken::Older(Sight { shown, client, before }) => {
                Proof::Older { client: name(*client), shown: number(shown.last), before: number(*before) }
            }
            Broken::Late(Sight { shown, client, before }) => {
                Proof::LateEvent { client: name(*client), change: number(shown.last), before: number(*before) }
            }
            Broken::Torn(done) => Proof::Torn { delivery: done.into() },
            Broken::Outlives(done) => Proof::Outlives { delivery: done.into() },
        }
    }
}

impl From<&Delivered> for Delivery {
    fn from(delivered: &Delivered) -> Self {
        let Transaction { zxid, value } = (&delivered.transaction).into();
        Self { server: name(delivered.server), place: ticks(delivered.place), zxid, value }
    }
}

impl From<&CoreTransaction> for Transaction {
    fn from(transaction: &CoreTransaction) -> Self {
        let CoreTransaction { epoch, counter, value } = transaction;
        // Multi-Paxos entries have no epoch, and therefore no zxid.
        Self { zxid: (*epoch > 0).then(|| format!("{epoch}:{counter}")), value: value.to_string() }
    }
}

/// Returns the votes that prove a violation. The list is empty if the evidence is of another kind.
pub(super) fn votes(breach: &Breach, keeps_log: bool) -> Vec<CastVote> {
    let vote = |acceptor: NodeId, at: u64, vote: &CoreVote| CastVote {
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
        Breach::TwoChosen(one, other) => all(one).into_iter().chain(all(other)).collect(),
        Breach::NeverAsked(chosen) => all(chosen),
        Breach::TwoValues(one, other) => vec![cast(one), cast(other)],
        Breach::Unsafe { vote, others, .. } => [vote].into_iter().chain(others).map(cast).collect(),
        Breach::NotChosen { votes, .. } => votes.iter().map(cast).collect(),
        Breach::Order(_)
        | Breach::Promise(_)
        | Breach::Skipped(_)
        | Breach::Stale { .. }
        | Breach::TwoStates { .. } => Vec::new(),
    }
}
