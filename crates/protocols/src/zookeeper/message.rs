//! ZooKeeper's messages. The table in [`zookeeper`](super) lists their senders and receivers.

use super::console::{ZkReply, ZkRequest};
use super::tree::{AuthId, WatchEvent, WriteRequest};
use super::{SessionId, Zxid};
use paxos_engine::node::{Ballot, Canonical, Kind, Label, NodeId, Projection, Renamed};

/// A message sent to, by or on behalf of a client. `number` is the client's sequence number for the request.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Renamed)]
// Renaming nodes leaves these messages unchanged. They name only clients, and only servers are renamed.
#[renamed(keep)]
pub enum ZooKeeperMessage {
    /// Resumes `session`, or opens a new one if it is `None`. `last` is the last zxid that the client has seen.
    Connect { session: Option<SessionId>, number: u32, last: Zxid },
    /// Answers `Connect`. `session` is `None` if it has expired.
    Connected { session: Option<SessionId>, number: u32 },
    /// A client's request to its server.
    Request { number: u32, request: ZkRequest },
    /// Answers a request. `last` is the last zxid that the server has applied.
    Reply { number: u32, answer: ZkReply, last: Zxid },
    /// Reports a watched change made by transaction `zxid`.
    Event { event: WatchEvent, zxid: Zxid },
    /// A client's heartbeat, or the server's reply to it.
    Ping,
    /// A learner forwards a write to the leader.
    Pass(ForwardedWrite),
    /// A learner forwards a `sync` to the leader.
    AskSync { client: NodeId, number: u32 },
    /// Answers `AskSync` once all earlier proposals are committed.
    Synced { client: NodeId, number: u32 },
    /// A learner asks the leader whether a reconnecting client's session is alive.
    Revalidate { session: SessionId, number: u32 },
    /// Answers `Revalidate`. `lives` says whether the session is alive.
    Revalidated { session: SessionId, number: u32, lives: bool },
    /// A learner's reply to a ping, listing the sessions heard from since its last reply.
    Alive(Vec<SessionId>),
}

/// A write request with the context that the leader needs to prepare it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ForwardedWrite {
    pub client: NodeId,
    /// The client's sequence number.
    pub number: u32,
    pub session: SessionId,
    /// The client's authenticated identities, for ACL checks.
    pub known: Vec<AuthId>,
    /// The requested write.
    pub wish: WriteRequest,
}

impl ZooKeeperMessage {
    /// Returns the label that identifies the message by its kind, client and sequence number.
    pub(super) fn label(&self, from: NodeId, to: NodeId) -> Label {
        let client = if from.is_client() { from } else { to };
        let of = |kind: Kind, number: u32, client: NodeId| Label::of_ballot(kind, Ballot::new(number, client));
        let of_session = |session: &SessionId| session.client().unwrap_or(client);
        match self {
            ZooKeeperMessage::Connect { number, .. } => of(Kind::Connect, *number, client),
            ZooKeeperMessage::Connected { number, .. } => of(Kind::Connected, *number, client),
            ZooKeeperMessage::Request { number, .. } => of(Kind::Request, *number, client),
            ZooKeeperMessage::Reply { number, .. } => of(Kind::Reply, *number, client),
            ZooKeeperMessage::Event { zxid, .. } => of(Kind::Event, zxid.counter, client),
            ZooKeeperMessage::Ping | ZooKeeperMessage::Alive(_) => of(Kind::Ping, 0, from),
            ZooKeeperMessage::Pass(passed) => of(Kind::Request, passed.number, passed.client),
            ZooKeeperMessage::AskSync { client, number } | ZooKeeperMessage::Synced { client, number } => {
                of(Kind::Sync, *number, *client)
            }
            ZooKeeperMessage::Revalidate { session, number }
            | ZooKeeperMessage::Revalidated { session, number, .. } => {
                of(Kind::Revalidate, *number, of_session(session))
            }
        }
    }

    /// Returns a short summary of the payload, if there is one.
    pub fn says(&self) -> Option<String> {
        match self {
            ZooKeeperMessage::Request { request, .. } => Some(request.to_string()),
            ZooKeeperMessage::Reply { answer, .. } => Some(answer.to_string()),
            ZooKeeperMessage::Event { event, .. } => Some(event.to_string()),
            ZooKeeperMessage::Pass(passed) => Some(passed.wish.to_string()),
            _ => None,
        }
    }
}

impl Canonical for ZooKeeperMessage {
    /// Encodes payloads as text, which is enough to distinguish messages with the same client and sequence number.
    fn project(&self, out: &mut Projection) {
        let session = |session: &Option<SessionId>| session.map_or(0, |session| session.0);
        let (tag, numbers): (u8, [u64; 3]) = match self {
            ZooKeeperMessage::Connect { session: of, number, last } => {
                (17, [session(of), (*number).into(), (*last).into()])
            }
            ZooKeeperMessage::Connected { session: of, number } => (18, [session(of), (*number).into(), 0]),
            ZooKeeperMessage::Request { number, .. } => (19, [(*number).into(), 0, 0]),
            ZooKeeperMessage::Reply { number, last, .. } => (20, [(*number).into(), (*last).into(), 0]),
            ZooKeeperMessage::Event { zxid, .. } => (21, [(*zxid).into(), 0, 0]),
            ZooKeeperMessage::Ping => (22, [0; 3]),
            ZooKeeperMessage::Pass(passed) => (23, [passed.number.into(), passed.session.0, 0]),
            ZooKeeperMessage::AskSync { client, number } => (24, [client.number().into(), (*number).into(), 0]),
            ZooKeeperMessage::Synced { client, number } => (25, [client.number().into(), (*number).into(), 0]),
            ZooKeeperMessage::Revalidate { session, number } => (26, [session.0, (*number).into(), 0]),
            ZooKeeperMessage::Revalidated { session, number, lives } => {
                (27, [session.0, (*number).into(), (*lives).into()])
            }
            ZooKeeperMessage::Alive(sessions) => (28, [sessions.len() as u64, 0, 0]),
        };
        out.u8(tag);
        numbers.into_iter().for_each(|number| out.u64(number));
        if let ZooKeeperMessage::Alive(sessions) = self {
            sessions.iter().for_each(|session| out.u64(session.0));
        }
        self.says().iter().for_each(|text| out.text(text));
    }
}
