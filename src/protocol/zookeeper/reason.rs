//! Why servers and clients did what they did, as data. What belongs to the broadcast [Zab](super::super::zab::Reason) says.

use super::super::zab::Zxid;
use super::super::{NodeId, Shown, Value};
use super::Session;
use crate::tree::{Code, Event, Text};
use crate::zookeeper::Says;

/// Why a server lets a client not in.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// It has no leader, or is none, as far as it knows.
    ServesNobody,
    /// The client has seen more than this server has done.
    Behind {
        /// The last transaction of which the client was told.
        last: Zxid,
        /// The last that the server has applied.
        own: Zxid,
    },
}

/// How a connection came to its end, as the client sees it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Left {
    /// It was closed, or it broke.
    Closed,
    /// Nothing was heard of the server for too long.
    Silent,
}

/// Why.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reason {
    // ----- clients
    /// Somebody types a line.
    Types {
        /// The line.
        line: Value,
    },
    /// It has asked for so much already that it asks for nothing more.
    TooMany {
        /// What was typed.
        line: Value,
    },
    /// A command is over.
    Prints {
        /// What it printed, if anything.
        text: Option<Value>,
    },
    /// The program that it runs by itself says this.
    Runs {
        /// What.
        says: Says,
        /// The same, as it is printed.
        text: Option<Value>,
    },
    /// It has no connection yet: it will ask for it then.
    Keeps {
        /// What.
        request: Text,
    },
    /// It asks its server.
    Asks {
        /// Its number of it.
        number: u32,
        /// For what.
        request: Text,
        /// Whom.
        server: NodeId,
    },
    /// It has an answer.
    IsAnswered {
        /// Its number of what it asked for.
        number: u32,
        /// The node of which something is told, or of whose children.
        about: Option<(Text, bool)>,
        /// To what.
        request: Text,
        /// Whose.
        server: NodeId,
        /// The answer, in few words.
        answer: Text,
        /// The last transaction that the server had applied.
        last: Zxid,
        /// What it shows, if the library did not ask for itself.
        shown: Option<Shown>,
    },
    /// The program is told something of its session, or of what it watches.
    IsTold {
        /// What.
        event: Text,
        /// Of what it watches: the change.
        shown: Option<Shown>,
    },
    /// An event came for which nobody waits any more.
    NobodyWatches {
        /// The event.
        event: Event,
    },
    /// It asks a server to let it in.
    Connects {
        /// Whom.
        server: NodeId,
        /// Its session, if it has one.
        session: Option<Session>,
    },
    /// Its session is over, and it learns that only now.
    IsOver {
        /// The session.
        session: Option<Session>,
    },
    /// It has no connection any more.
    LosesConnection {
        /// With whom.
        server: NodeId,
        /// How that came.
        left: Left,
        /// It had been let in.
        was_up: bool,
        /// So many requests fail.
        failed: usize,
    },
    /// The connection was lost while the client was closing its session.
    ClosesUnanswered {
        /// The server that did not answer.
        server: NodeId,
    },
    /// It has not asked for anything for a while: it tells that it is there.
    TellsServer {
        /// Whom.
        server: NodeId,
    },
    /// Its server is there.
    HearsServer {
        /// Who.
        server: NodeId,
    },

    // ----- servers and their clients
    /// A client wants to be let in.
    Receives {
        /// Who.
        client: NodeId,
        /// Its session, if it has one.
        session: Option<Session>,
    },
    /// It lets a client not in, and closes the connection. The session is as it was.
    Refuses {
        /// Whom.
        client: NodeId,
        /// Why.
        refusal: Refusal,
    },
    /// It lets a client in.
    LetsIn {
        /// Whom.
        client: NodeId,
        /// Its session.
        session: Session,
    },
    /// It tells a client that its session is over.
    TellsOver {
        /// Whom.
        client: NodeId,
        /// The session.
        session: Session,
    },
    /// Nobody waits here any more with this session.
    NobodyWaits {
        /// The session.
        session: Session,
    },
    /// The connection with a client is gone.
    ClientGone {
        /// Who.
        client: NodeId,
        /// Its session, which lives on.
        session: Session,
    },
    /// It serves nobody without a leader: it closes the connections with all clients.
    ClosesAll {
        /// With whom.
        clients: Vec<NodeId>,
    },
    /// A client is there; the server is too.
    AnswersPing {
        /// Who.
        client: NodeId,
    },
    /// It passes a wish on to its leader.
    Passes {
        /// Whose.
        client: NodeId,
        /// The wish.
        wish: Text,
        /// To whom.
        leader: NodeId,
    },
    /// It answers from its own tree.
    Reads {
        /// Whom.
        client: NodeId,
        /// What was asked.
        request: Text,
        /// The last transaction that it has applied.
        last: Zxid,
        /// How many it has applied.
        place: u64,
    },
    /// A session is answered in its order: this has to wait.
    Waits {
        /// Whose.
        client: NodeId,
        /// What was asked.
        request: Text,
        /// The client's number of what comes before it.
        behind: u32,
    },
    /// It asks its leader to be told when it knows all.
    AsksSync {
        /// For whom.
        client: NodeId,
        /// The leader.
        leader: NodeId,
    },
    /// The leader has answered a sync, and the server answers its client.
    CompletesSync {
        /// The client.
        client: NodeId,
    },
    /// It tells a client of a change, before anybody is answered from the tree that has it.
    TellsWatcher {
        /// Whom.
        client: NodeId,
        /// What.
        event: Event,
    },
    /// A client says as whom it is to be let to things.
    HearsName {
        /// Who.
        client: NodeId,
        /// As whom.
        name: Text,
    },
    /// A client watches again what it watched elsewhere.
    WatchesAgain {
        /// Who.
        client: NodeId,
        /// So many things have changed since, as far as that can be seen.
        missed: usize,
    },
    /// A client that has reconnected sets its persistent watches again.
    RestoresPersistentWatches {
        /// The client.
        client: NodeId,
        /// A watched node that has changed since the client's last answer, if the tree shows one.
        changed: Option<Text>,
    },

    // ----- leaders
    /// It makes a transaction of a wish.
    Prepares {
        /// Whose.
        client: NodeId,
        /// The wish.
        wish: Text,
        /// The transaction.
        zxid: Zxid,
        /// Why nothing can be done, if that is so.
        error: Option<Code>,
        /// What comes of it depends on this one, which is not committed yet.
        depends_on: Option<Zxid>,
    },
    /// It looks whether a session lives that has come to a server.
    Revalidates {
        /// The session.
        session: Session,
        /// To whom it has come.
        server: NodeId,
        /// It does.
        lives: bool,
        /// Where its client was before, as far as it knows.
        before: Option<NodeId>,
    },
    /// A learner has heard of these sessions: their time begins anew.
    HearsOf {
        /// Which.
        sessions: Vec<Session>,
    },
    /// Nothing was heard of a session for too long.
    Expires {
        /// Which.
        session: Session,
    },
    /// A learner asks to be told when it knows all that is proposed by now.
    SyncAsked {
        /// Who.
        learner: NodeId,
        /// For whom.
        client: NodeId,
        /// It has to wait for this; nothing, if all is committed.
        last: Option<Zxid>,
    },
    /// What a learner waits for is committed.
    TellsSynced {
        /// Who.
        learner: NodeId,
        /// For whom.
        client: NodeId,
        /// What was committed last.
        zxid: Zxid,
    },
}

impl Reason {
    /// What a client is shown with that, if anything.
    pub fn shown(&self) -> Option<Shown> {
        match self {
            Reason::IsAnswered { shown, .. } | Reason::IsTold { shown, .. } => *shown,
            _ => None,
        }
    }
}
