//! The messages of Zab. The table in [`zab`](super) lists their senders and receivers.

use super::service::Service;
use super::{SnapPayload, ZabTxn, Zxid};
use paxos_engine::node::{Canonical, NodeId, Projection, Renamed};
use std::sync::Arc;

/// A vote in a leader election. Votes are ordered by epoch, then by zxid, then by server id.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct ElectionVote {
    /// The candidate's current epoch.
    pub epoch: u32,
    /// The candidate's last zxid.
    pub zxid: Zxid,
    /// The candidate.
    pub leader: NodeId,
}

/// The role that a server reports in election notifications.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum PeerState {
    Looking,
    /// Following or observing a leader.
    Following,
    Leading,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum Message<S: Service> {
    /// Election: reports the sender's round, role and vote.
    #[canonical(tag = 1)]
    Notification { round: u32, state: PeerState, vote: ElectionVote },
    /// Discovery (CEPOCH in the paper): a learner connects and reports its `acceptedEpoch`.
    FollowerInfo { accepted: u32 },
    /// Discovery (NEWEPOCH in the paper): the leader announces its epoch.
    LeaderInfo { epoch: u32 },
    /// Discovery (ACK-E in the paper): a learner accepts the epoch and will reject lower ones.
    AckEpoch {
        /// The learner's `currentEpoch`, or `None` if it had already accepted the new epoch and must not be counted.
        #[canonical(with = Projection::plus_one)]
        current: Option<u32>,
        /// The learner's last zxid.
        last: Zxid,
    },
    /// Synchronization: announces that the missing transactions will follow as proposals. `to` is their last zxid.
    Diff { to: Zxid },
    /// Synchronization: the learner must remove all transactions after this zxid.
    Trunc { to: Zxid },
    /// Synchronization: replaces the learner's history.
    Snap {
        #[renamed(boxed)]
        history: Arc<SnapPayload<S>>,
        /// The last zxid in the history, or `epoch:0` if the epoch has no transactions yet.
        to: Zxid,
    },
    /// Synchronization: the learner now has the leader's history and must make `epoch` its current epoch.
    NewLeader { epoch: u32 },
    /// Confirms that a transaction is on disk. A counter of 0 acknowledges NEWLEADER.
    Ack { zxid: Zxid },
    /// Ends synchronization (COMMIT-LD in the paper): all transactions up to this zxid are committed.
    UpToDate { committed: Zxid },
    /// Broadcast: proposes a transaction. Before NEWLEADER, it carries part of the leader's history instead.
    Proposal { txn: ZabTxn },
    /// Broadcast: a quorum has persisted the transaction.
    Commit { zxid: Zxid },
    /// Broadcast: a combined proposal and commit for an observer.
    Inform { txn: ZabTxn },
    /// A leader's heartbeat, or a learner's reply to it.
    Ping,
    /// A message of the [`Service`], sent to, by or on behalf of a client.
    // Service messages write their own tags, starting at 15.
    #[canonical(untagged)]
    Talk(S::Talk),
}

impl<S: Service> Message<S> {
    /// Returns the message with a forged value, or `None` if it carries no transaction with a value.
    pub(super) fn altered(&self) -> Option<Message<S>> {
        let mut altered = self.clone();
        match &mut altered {
            Message::Proposal { txn } | Message::Inform { txn } => txn.command = txn.command.altered()?,
            _ => return None,
        }
        Some(altered)
    }
}
