//! Merges saturated states that differ only in the ids of the servers, or in details that no longer matter.
//!
//! Like a `VIEW` in TLC, this changes only the fingerprint, so each counterexample is a real schedule. The fingerprint
//! covers what [`Protocol::abstract_node`] and [`Protocol::abstract_message`] keep, under the order of the servers that
//! gives the smallest hash. Two states with one fingerprint have successors with the same fingerprints, so it is enough
//! to expand one of them.
//!
//! That holds only with saturation. A client tries the servers in id order, but in a saturated state its request is in
//! flight to all of them. A message that its receiver can only answer has been answered.

use super::local::{OrUnstored, Tables};
use super::shared::{ById, Interner, Memo};
use super::symmetry::Symmetry;
use super::{Cluster, Move, PackedState, hash, mix};
use crate::node::{NodeId, Protocol, PruningContext, Relabeling, Renamed};
use std::hash::Hash;
use tinyvec::TinyVec;

/// The sender if it matters, the receiver and the content.
type AbstractMessage<P> = (Option<NodeId>, NodeId, <P as Protocol>::Message);

/// A value's hash under each permutation.
type Hashes = Box<[u64]>;

#[derive(Clone, Debug)]
pub(super) struct Abstraction<P: Protocol> {
    /// The permutations of the servers, including the identity.
    permutations: Vec<Relabeling>,
    messages: Interner<AbstractMessage<P>>,
    /// Maps a message, its receiver's host state and whether a crash remains to an id in `messages`.
    abstracted: Memo<(u32, u32, bool), Option<u32>>,
    message_hashes: ById<Hashes>,
    host_hashes: ById<Hashes>,
    ledger_hashes: ById<Hashes>,
}

impl<P: Protocol> Abstraction<P> {
    /// Returns `None` if a disk may be wiped, or in the middle of a run, where messages may already be lost.
    pub fn of(cluster: &Cluster<P>) -> Option<Self> {
        let applies = cluster.is_reduced()
            && cluster.allowance.wipes == 0
            && cluster.starts_fresh()
            && cluster.requests.iter().all(|(node, request)| node.is_client() && !P::names_a_node(request))
            && P::has_abstraction(&cluster.config);
        let count = cluster.tables.node_count;
        let alike: Vec<_> = NodeId::all(count).filter(|_| cluster.may_permute).collect();
        applies.then(|| Self {
            permutations: Symmetry::relabelings(count, &alike).collect(),
            messages: Interner::default(),
            abstracted: Memo::default(),
            message_hashes: ById::default(),
            host_hashes: ById::default(),
            ledger_hashes: ById::default(),
        })
    }

    /// Returns the number of permutations, including the identity.
    pub fn order(&self) -> usize {
        self.permutations.len()
    }

    /// Returns the smallest hash sum over all permutations of the abstract state.
    pub fn least_sum(&self, cluster: &Cluster<P>, state: &PackedState) -> u64 {
        let (count, tables) = (cluster.node_count(), &cluster.tables);
        let (requests, may_crash) = (state.requests(count), state.crashes(count) > 0);
        let matters = |node: u8| !cluster.is_finished_client(state, node);
        let mut sums = [hash(&(requests, state.crashes(count))); Symmetry::MAX_ORDER];
        let mut add = |hashes: &[u64], salt: u8| {
            let salted = hashes.iter().map(|hash| mix(hash.wrapping_add(salt.into())));
            sums.iter_mut().zip(salted).for_each(|(sum, hash)| *sum = sum.wrapping_add(hash));
        };
        let hosts = state.hosts(count);
        for (node, host) in (0..).zip(hosts).filter(|(node, _)| matters(*node)) {
            add(self.of_host(cluster, *host), state.begun(count, node));
        }
        add(self.of_ledger(tables, state.ledger(count)), 0);
        let mut messages = TinyVec::<[u32; 64]>::new();
        for message in state.messages(count) {
            let receiver = tables.deliveries[message as usize].1;
            if matters(receiver) {
                messages.extend(self.abstract_message(cluster, message, hosts[usize::from(receiver)], may_crash));
            }
        }
        messages.sort_unstable();
        messages.chunk_by(u32::eq).for_each(|equal| add(self.of_message(equal[0]), 0));
        sums[..self.order()].iter().fold(u64::MAX, |least, sum| least.min(*sum))
    }

    fn abstract_message(&self, cluster: &Cluster<P>, message: u32, host: u32, may_crash: bool) -> Option<u32> {
        self.abstracted.get_or_compute((message, host, may_crash), || {
            let (envelope, host) = (cluster.tables.messages.get(message), &cluster.tables.hosts.get(host).1);
            let node = host.running.as_ref().map(|running| &running.node);
            let receiver = PruningContext { disk: &host.disk, node, spent: false, may_crash, may_be_wiped: false };
            let (from, message) = P::abstract_message(envelope.from, &envelope.message, &receiver)?;
            Some(self.messages.intern((from, envelope.to, message)))
        })
    }

    fn of_message(&self, id: u32) -> &[u64] {
        self.message_hashes.get_or_compute(id, || self.hashes(self.messages.get(id)))
    }

    fn of_host(&self, cluster: &Cluster<P>, id: u32) -> &[u64] {
        self.host_hashes.get_or_compute(id, || {
            let (index, mut host) = cluster.tables.hosts.get(id).clone();
            P::abstract_node(&mut host.disk, host.running.as_mut().map(|running| &mut running.node));
            self.hashes(&(cluster.node_id(index), host))
        })
    }

    fn of_ledger(&self, tables: &Tables<P>, id: u32) -> &[u64] {
        self.ledger_hashes.get_or_compute(id, || self.hashes(tables.ledgers.get(id)))
    }

    fn hashes(&self, value: &(impl Renamed + Hash)) -> Hashes {
        self.permutations.iter().map(|relabeling| hash(&value.renamed(relabeling))).collect()
    }

    pub fn settle(&mut self) {
        self.messages.settle();
        self.abstracted.settle();
    }

    /// Returns the approximate memory use in bytes.
    pub fn bytes(&self) -> usize {
        let values = self.message_hashes.len() + self.host_hashes.len() + self.ledger_hashes.len();
        values * (size_of::<Hashes>() + self.order() * size_of::<u64>()) + self.abstracted.bytes()
    }
}

impl<P: Protocol> Cluster<P> {
    /// Whether a search with abstraction can omit the move.
    pub(super) fn is_redundant(&self, state: &PackedState, a_move: &Move) -> OrUnstored<bool, P> {
        Ok(self.is_finished_client(state, a_move.node) || self.crashes_too_early(state, a_move)?)
    }

    /// Without further requests, a client can only repeat a request that is in flight, whatever happens to it. What
    /// it is told matters only if there is a read to judge.
    fn is_finished_client(&self, state: &PackedState, node: u8) -> bool {
        node >= self.tables.node_count
            && !self.tables.records_keys
            && !self.has_request_for(node, state.requests(self.node_count()))
    }

    /// Whether a move crashes midway, and a later crash would only add a message. The later crash then allows every
    /// schedule that this one allows. Omitting such moves also keeps the servers alike, although they broadcast in id
    /// order.
    fn crashes_too_early(&self, state: &PackedState, a_move: &Move) -> OrUnstored<bool, P> {
        if a_move.crash_after == 0 {
            return Ok(false);
        }
        let host = state.hosts(self.node_count())[usize::from(a_move.node)];
        let local = |crash_after| self.tables.local(&self.config, (host, a_move.action, crash_after));
        // After the last write or send comes the whole step, which a separate crash can follow.
        let later = (a_move.crash_after + 1) % local(0)?.writes_and_sends;
        let traces = |id| {
            let local = self.tables.get(id);
            (local.ledger_update, local.begun, &self.tables.hosts.get(local.host).1.disk)
        };
        Ok(traces(local(a_move.crash_after)?.id) == traces(local(later)?.id))
    }
}
