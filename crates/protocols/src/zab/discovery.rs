//! Phase 1, discovery: the leader picks an epoch above all epochs that a quorum has accepted, and gets a quorum to
//! accept it.
//!
//! As with a promise in Paxos, a server that accepts an epoch rejects all lower ones. An older primary can then commit
//! nothing more, because it would need a member of this quorum. The leader also checks that no member has a more recent
//! history than its own.

use super::leader::{LeaderPhase, LearnerProgress};
use super::reason::{ElectionCause, NotCounted};
use super::server::{Server, ZabRole};
use super::service::Service;
use super::{Config, Message, Reason, Write, Zab, Zxid};
use paxos_engine::node::{Effects, Map, NodeId, Variant};

impl<S: Service> Server<S> {
    /// Handles FOLLOWERINFO. A server that is still electing keeps the message in case it wins.
    pub(super) fn on_follower_info(&mut self, config: &Config, from: NodeId, accepted: u32, out: &mut Effects<Zab<S>>) {
        match &mut self.role {
            ZabRole::Looking(looking) => {
                looking.early.insert(from, accepted);
                out.explain(Reason::KeepsForLater { from });
            }
            ZabRole::Following(_) => self.hang_up(from, out),
            ZabRole::Leading(_) => {
                self.register_learner(config, from, accepted, out);
                self.choose_epoch(config, out);
            }
        }
    }

    /// Registers a learner, and sends it the new epoch if the leader has already picked one. As in ZooKeeper, the
    /// leader continues even if the learner has accepted a higher epoch. That learner refuses the new epoch and stays
    /// out until the next election.
    pub(super) fn register_learner(&mut self, config: &Config, from: NodeId, accepted: u32, out: &mut Effects<Zab<S>>) {
        let need = config.quorum();
        let ZabRole::Leading(leading) = &mut self.role else { return };
        leading.learners.insert(from, LearnerProgress::Connected);
        // Count the learner in the next quorum check only if it can accept the leader's epoch.
        if leading.epoch.is_none_or(|epoch| accepted <= epoch) {
            leading.heard.insert(from);
        }
        if let Some(epoch) = leading.epoch {
            leading.learners.insert(from, LearnerProgress::Informed);
            out.explain(Reason::TellsEpoch { to: from, epoch });
            return out.send(from, Message::LeaderInfo { epoch });
        }
        leading.infos.insert(from, accepted);
        out.explain(Reason::InfoCounted { from, accepted, have: leading.informants(config), need });
    }

    /// Picks the new epoch once a quorum, including the leader, has reported its accepted epochs.
    ///
    /// The epoch is one above the highest reported by any server, including observers. The leader persists it before
    /// announcing it.
    pub(super) fn choose_epoch(&mut self, config: &Config, out: &mut Effects<Zab<S>>) {
        let ZabRole::Leading(leading) = &mut self.role else { return };
        if leading.epoch.is_some() || leading.informants(config) < config.quorum() {
            return;
        }
        let accepted: Vec<(NodeId, u32)> = leading.infos.iter().map(|(id, accepted)| (*id, *accepted)).collect();
        let epoch = accepted.iter().map(|(_, accepted)| *accepted).max().unwrap_or_default().saturating_add(1);
        leading.epoch = Some(epoch);
        leading.epoch_acks.insert(self.id);
        let learners: Vec<NodeId> = leading.learners.keys().copied().collect();
        leading.learners = learners.iter().map(|learner| (*learner, LearnerProgress::Informed)).collect::<Map<_, _>>();
        out.explain(Reason::NewEpoch { epoch, accepted });
        self.write(Write::AcceptedEpoch(epoch), out);
        learners.into_iter().for_each(|learner| out.send(learner, Message::LeaderInfo { epoch }));
        self.finish_discovery(config, out);
    }

    /// Handles LEADERINFO at a learner.
    ///
    /// The learner persists a newer epoch before acknowledging it, and refuses an older one. If it has already accepted
    /// this same epoch, possibly from another leader, it sends an ACKEPOCH that does not count towards the quorum.
    pub(super) fn on_leader_info(&mut self, config: &Config, leader: NodeId, epoch: u32, out: &mut Effects<Zab<S>>) {
        let accepted = self.disk.accepted_epoch;
        if epoch < accepted {
            return self.start_election(config, ElectionCause::OldEpoch { leader, epoch, accepted }, out);
        }
        let ZabRole::Following(following) = &mut self.role else { return };
        following.epoch = Some(epoch);
        let (current, last) = self.recency();
        if epoch == accepted {
            out.explain(Reason::AcceptedBefore { epoch });
            return out.send(leader, Message::AckEpoch { current: None, last });
        }
        out.explain(Reason::AcceptsEpoch { epoch, before: accepted });
        let answer = Message::AckEpoch { current: Some(current), last };
        if config.variants.has(Variant::AckEpochUnwritten) {
            out.explain(Reason::Mistake(Variant::AckEpochUnwritten));
            out.send(leader, answer);
            self.write(Write::AcceptedEpoch(epoch), out);
        } else {
            self.write(Write::AcceptedEpoch(epoch), out);
            out.send(leader, answer);
        }
    }

    /// Handles ACKEPOCH. During discovery, the leader steps down if the follower's history is more recent.
    pub(super) fn on_ack_epoch(
        &mut self,
        config: &Config,
        from: NodeId,
        current: Option<u32>,
        last: Zxid,
        out: &mut Effects<Zab<S>>,
    ) {
        self.mark_alive(from);
        let (ours, need) = (self.recency(), config.quorum());
        let ZabRole::Leading(leading) = &mut self.role else { return out.explain(Reason::Stale { from }) };
        if leading.learners.get(&from) != Some(&LearnerProgress::Informed) {
            return out.explain(Reason::Stale { from });
        }
        let in_discovery = leading.stage == LeaderPhase::Discovery;
        match current.filter(|_| config.is_voter(from) && in_discovery) {
            Some(current) if (current, last) > ours => {
                let theirs = (current, last);
                return self.start_election(
                    config,
                    ElectionCause::FollowerMoreRecent { follower: from, theirs, ours },
                    out,
                );
            }
            Some(_) => {
                leading.epoch_acks.insert(from);
                out.explain(Reason::EpochAckCounted { from, have: leading.epoch_acks.len() as u8, need });
            }
            None => {
                let because = match current {
                    _ if !config.is_voter(from) => NotCounted::Observes,
                    None => NotCounted::AcceptedBefore,
                    Some(_) => NotCounted::Late,
                };
                out.explain(Reason::EpochAckNotCounted { from, because });
            }
        }
        leading.learners.insert(from, LearnerProgress::InEpoch(last));
        match in_discovery {
            true => self.finish_discovery(config, out),
            false => self.synchronize(config, from, out),
        }
    }

    /// Starts phase 2 once a quorum has accepted the epoch. The leader's history becomes the epoch's initial history.
    fn finish_discovery(&mut self, config: &Config, out: &mut Effects<Zab<S>>) {
        let ZabRole::Leading(leading) = &mut self.role else { return };
        let Some(epoch) = leading.epoch.filter(|_| leading.epoch_acks.len() >= usize::from(config.quorum())) else {
            return;
        };
        leading.stage = LeaderPhase::Synchronization;
        leading.history_acks.insert(self.id);
        let learners: Vec<NodeId> = leading.learners.keys().copied().collect();
        out.explain(Reason::TakesEpoch { epoch, history: self.disk.count() });
        self.write(Write::CurrentEpoch(epoch), out);
        learners.into_iter().for_each(|learner| self.synchronize(config, learner, out));
        if config.variants.has(Variant::ActiveUnsynchronized) && config.quorum() > 1 {
            out.explain(Reason::Mistake(Variant::ActiveUnsynchronized));
            return self.establish(config, out);
        }
        self.establish_with_quorum(config, out);
    }
}
