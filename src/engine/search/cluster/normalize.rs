//! The reduction that removes irrelevant node state and messages from a state.

use super::Cluster;
use super::local::LocalTransition;
use super::packed_state::{PackedState, StateBuilder};
use crate::engine::node::{NodeId, Protocol, PruningContext};
use std::cell::Cell;

impl<P: Protocol> Cluster<P> {
    /// Gives `node` its new host state, and removes irrelevant node state and messages. States that differ only in such
    /// data have equivalent successors, so this preserves both reachability and the lengths of shortest schedules.
    pub(super) fn normalize(
        &self,
        change: &mut StateBuilder,
        before: &PackedState,
        node: u8,
        local: &LocalTransition<P>,
    ) {
        let (count, sent) = (self.node_count(), &*local.sent);
        let host_id = self.tables.normalized(&self.config, local.host, self.is_spent(change, node));
        let has_changed =
            host_id != change.host(node) || local.begun > 0 || change.requests() != before.requests(count);
        change.set_host(node, host_id, &self.tables);
        let rechecks_all = self.must_recheck_all(change, before);
        if has_changed || rechecks_all {
            for index in 0..change.message_words() {
                let mask = if rechecks_all { u32::MAX } else { self.relevance.word(node, index) };
                change.messages_in_word(index, mask).for_each(|message| self.remove_if_irrelevant(change, message));
            }
        }
        // A message that was already in flight has just been rechecked if necessary.
        for message in sent {
            if !before.has(count, *message) && change.has(*message) {
                self.remove_if_irrelevant(change, *message);
            }
        }
        if P::HAS_OUTDATED_MESSAGES && self.merges_outdated {
            let changed = 1 << node | self.tables.receivers(sent);
            self.keep_one_outdated(change, if rechecks_all { u128::MAX } else { changed });
        }
        debug_assert!(
            change.messages().all(|message| !self.is_irrelevant(change, message).0),
            "a message became irrelevant without being rechecked"
        );
    }

    /// Keeps only the smallest outdated message from each sender to each node in the bit set `receivers`. See
    /// [`Protocol::is_outdated`].
    fn keep_one_outdated(&self, change: &mut StateBuilder, receivers: u128) {
        let envelope = |message: u32| self.tables.messages.get(message);
        let is_outdated = |message: &u32| {
            let receiver = self.tables.deliveries[*message as usize].1;
            receivers & 1 << receiver != 0
                && P::is_outdated(&self.config, &envelope(*message).message, &self.context(change, receiver))
        };
        let mut outdated: Vec<u32> = change.messages().filter(is_outdated).collect();
        let link = |message: u32| (envelope(message).from, envelope(message).to);
        outdated.sort_unstable_by_key(|message| (link(*message), &envelope(*message).message));
        for pair in outdated.windows(2).filter(|pair| link(pair[0]) == link(pair[1])) {
            change.remove_message(pair[1], self.tables.messages.hash(pair[1]));
        }
    }

    fn context(&self, change: &StateBuilder, node: u8) -> PruningContext<'_, P> {
        let host = &self.tables.hosts.get(change.host(node)).1;
        PruningContext {
            disk: &host.disk,
            node: host.running.as_ref().map(|running| &running.node),
            spent: self.is_spent(change, node),
            may_crash: change.crashes() > 0,
            may_be_wiped: change.wipes() > 0,
        }
    }

    fn remove_if_irrelevant(&self, change: &mut StateBuilder, message: u32) {
        let (is_irrelevant, nodes_read) = self.is_irrelevant(change, message);
        self.relevance.note(message, nodes_read);
        if is_irrelevant {
            change.remove_message(message, self.tables.messages.hash(message));
        }
    }

    /// Whether the relevance of all messages must be rechecked. This is needed after the initial state, which was never
    /// pruned, and when the budget of crashes or wipes runs out.
    fn must_recheck_all(&self, change: &StateBuilder, before: &PackedState) -> bool {
        let count = self.node_count();
        let ran_out = |before: u8, after: u8| before > 0 && after == 0;
        before.sum == self.start_sum
            || ran_out(before.crashes(count), change.crashes())
            || ran_out(before.wipes(count), change.wipes())
    }

    /// Whether the message can affect the checked properties. If none of them concerns learning, the model drops
    /// messages that are only used for learning ([`Protocol::only_teaches`]).
    ///
    /// To see that this is sound, take any schedule. Remove the deliveries of those messages, keeping any crash within
    /// them, and remove the requests to nodes that had already learned. Learning enables no promise or vote, so the
    /// result is a valid schedule with the same promises and votes in the same order. It is no longer and has no extra
    /// requests, so it violates the same properties. Conversely, every reduced schedule is a schedule of the world. The
    /// argument holds for every mistake, however learners count votes.
    pub(super) fn may_matter(&self, message: u32) -> bool {
        !self.reduced || self.property_cache.depends_on_learning() || !self.tables.learning_only[message as usize]
    }

    /// Whether the node has started its last ballot.
    fn is_spent(&self, change: &StateBuilder, node: u8) -> bool {
        change.begun(node) >= self.allowance.ballots && !self.has_request_for(node, change.requests())
    }

    /// Returns whether the message is irrelevant, and the bit set of nodes that this result depends on.
    fn is_irrelevant(&self, change: &StateBuilder, message: u32) -> (bool, u128) {
        let envelope = self.tables.messages.get(message);
        let looked_at = Cell::new(0_u128);
        let outlook = |node: NodeId| {
            let index = self.tables.host_index(node);
            looked_at.set(looked_at.get() | 1 << index);
            self.context(change, index)
        };
        let is_futile = P::is_futile(&self.config, envelope.to, &envelope.message, &outlook);
        (is_futile, looked_at.get())
    }
}
