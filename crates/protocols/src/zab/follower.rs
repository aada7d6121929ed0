//! The learner role. A learner is either a follower, which votes, or an observer, which does not.

use super::reason::ElectionCause;
use super::server::{Server, ZabRole};
use super::service::Service;
use super::{Config, Election, ElectionVote, Message, Reason, Timer, Zab, Zxid};
use paxos_engine::node::{Canonical, Effects, NodeId, Projection, Renamed, Variant};

/// The state of a follower or observer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Following {
    /// The vote that ended the election.
    pub vote: ElectionVote,
    pub leader: NodeId,
    pub stage: FollowerPhase,
    /// The leader's epoch, once LEADERINFO has arrived.
    #[canonical(with = Projection::plus_one)]
    pub epoch: Option<u32>,
    /// The highest zxid announced by COMMIT or INFORM, or zero.
    pub committed: Zxid,
}

/// A learner's own view of its progress.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum FollowerPhase {
    /// Phase 1: agreeing on the epoch.
    Discovery,
    /// Phase 2: receiving the leader's history.
    Synchronization,
    /// The learner has acknowledged NEWLEADER. The leader may not be established yet.
    Synchronized,
    /// Phase 3: serving clients.
    UpToDate,
}

impl<S: Service> Server<S> {
    /// Starts following the elected leader by sending FOLLOWERINFO.
    pub(super) fn follow(&mut self, config: &Config, vote: ElectionVote, out: &mut Effects<Zab<S>>) {
        let (leader, accepted) = (vote.leader, self.disk.accepted_epoch);
        out.explain(Reason::Follows { leader, accepted, named: config.election == Election::Oracle });
        let stage = FollowerPhase::Discovery;
        self.role = ZabRole::Following(Following { vote, leader, stage, epoch: None, committed: Zxid::ZERO });
        out.set_timer(Timer::Silence, 1);
        out.send(leader, Message::FollowerInfo { accepted });
    }

    /// Starts a new election after the leader has been silent for too long.
    pub(super) fn on_leader_timeout(&mut self, config: &Config, out: &mut Effects<Zab<S>>) {
        let ZabRole::Following(following) = &self.role else { return };
        self.start_election(config, ElectionCause::LeaderSilent(following.leader), out);
    }

    /// Dispatches a leader's message according to the learner's progress.
    pub(super) fn on_leader_message(
        &mut self,
        config: &Config,
        from: NodeId,
        message: Message<S>,
        out: &mut Effects<Zab<S>>,
    ) {
        let followed = match &self.role {
            ZabRole::Following(following) if following.leader == from => Some(following.clone()),
            _ => None,
        };
        let Some(following) = followed else { return self.reject_other_leader(config, from, message, out) };
        out.set_timer(Timer::Silence, 1);
        match (following.stage, message) {
            (_, Message::Ping) => {
                out.explain(Reason::AnswersPing);
                let pong = S::pong(self);
                out.send(from, pong);
            }
            (FollowerPhase::Discovery, Message::LeaderInfo { epoch }) => self.on_leader_info(config, from, epoch, out),
            (FollowerPhase::Discovery, Message::Diff { to }) => {
                self.begin_sync(config, out);
                out.explain(Reason::IsBroughtTo { to });
            }
            (FollowerPhase::Discovery, Message::Trunc { to }) => {
                self.begin_sync(config, out);
                self.truncate(config, to, out);
            }
            (FollowerPhase::Discovery, Message::Snap { history, to }) => {
                self.begin_sync(config, out);
                self.install(config, history, to, out);
            }
            (FollowerPhase::Synchronization, Message::Proposal { txn }) => self.on_sync_proposal(config, txn, out),
            (FollowerPhase::Synchronization, Message::NewLeader { epoch }) => self.on_new_leader(from, epoch, out),
            (FollowerPhase::Synchronized | FollowerPhase::UpToDate, Message::Proposal { txn }) => {
                self.on_proposal(config, (from, following.epoch), txn, out);
            }
            (FollowerPhase::Synchronized, Message::UpToDate { committed }) => {
                self.on_up_to_date(config, committed, out)
            }
            (FollowerPhase::Synchronized | FollowerPhase::UpToDate, Message::Commit { zxid }) => {
                self.on_commit(config, zxid, out);
            }
            (FollowerPhase::Synchronized | FollowerPhase::UpToDate, Message::Inform { txn }) => {
                self.on_inform(config, txn, out)
            }
            _ => out.explain(Reason::Stale { from }),
        }
    }

    fn begin_sync(&mut self, config: &Config, out: &mut Effects<Zab<S>>) {
        let ZabRole::Following(following) = &mut self.role else { return };
        following.stage = FollowerPhase::Synchronization;
        if let Some(epoch) = following.epoch.filter(|_| config.variants.has(Variant::EpochFirst)) {
            out.explain(Reason::Mistake(Variant::EpochFirst));
            self.write(super::Write::CurrentEpoch(epoch), out);
        }
    }

    /// Rejects a message from a leader that this server does not follow, and closes the connection.
    fn reject_other_leader(&mut self, config: &Config, from: NodeId, message: Message<S>, out: &mut Effects<Zab<S>>) {
        match message {
            Message::Proposal { txn } if config.variants.has(Variant::OldEpochProposal) => {
                out.explain(Reason::Mistake(Variant::OldEpochProposal));
                self.on_proposal(config, (from, None), txn, out);
            }
            Message::Proposal { txn } => {
                let epoch = match &self.role {
                    ZabRole::Following(following) => following.epoch,
                    _ => None,
                };
                out.explain(Reason::NotOfEpoch { from, zxid: txn.zxid, epoch, hangs_up: true });
                out.close(from);
            }
            _ if config.variants.has(Variant::OldEpochProposal) => out.explain(Reason::Stale { from }),
            _ => self.hang_up(from, out),
        }
    }
}
