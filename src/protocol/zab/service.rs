//! What the broadcast is used for: what its transactions lead to, and what servers and clients do beside it. There are two uses: a small store, as any log has one (`store`), and
//! [ZooKeeper](super::super::zookeeper).

use super::super::clients::{Applied, StateMachine};
use super::super::{Canonical, Channel, Dialing, Effects, Input, Label, NodeId, Projection, Renamed, Value};
use super::{Config, Message, Server, Timer, Txn, Zab};
use std::fmt::Debug;
use std::hash::Hash;

/// What transactions lead to: the same at every server that has done the same.
pub trait State: Clone + Default + Ord + Hash + Debug + Canonical + Renamed {
    /// How many things it holds: what a snapshot of it weighs, where a transaction weighs one.
    fn size(&self) -> u64;

    /// A digest of it, by which states are compared where they are not kept.
    fn digest(&self) -> u64 {
        let mut projection = Projection::default();
        self.project(&mut projection);
        projection.digest()
    }
}

impl<S: StateMachine> State for Applied<S> {
    fn size(&self) -> u64 {
        self.machine().size()
    }
}

/// A use of the broadcast.
pub trait Service: Clone + Default + Ord + Hash + Debug {
    /// What the transactions lead to.
    type State: State;
    /// What servers keep in memory of their clients.
    type Desk: Clone + Default + Eq + Hash + Debug + Canonical + Renamed;
    /// The memory of a client.
    type Client: Clone + Eq + Hash + Debug + Canonical + Renamed;
    /// What clients and servers say to each other, and servers in the name of clients.
    type Talk: Clone + Ord + Hash + Debug + Canonical + Renamed;

    /// How it travels.
    fn channel(talk: &Self::Talk) -> Channel;

    /// What a person calls it.
    fn label(from: NodeId, to: NodeId, talk: &Self::Talk) -> Label;

    /// A client starts, that has used this number last.
    fn boot(id: NodeId, config: &Config, asked: u32, out: &mut Effects<Zab<Self>>) -> Self::Client;

    /// A client handles one input.
    fn handle(client: &mut Self::Client, config: &Config, input: Input<Zab<Self>>, out: &mut Effects<Zab<Self>>);

    /// See [`Protocol::refuses`](super::super::Protocol::refuses).
    fn refuses(_request: &Value) -> Option<String> {
        None
    }

    /// Like [`Service::refuses`], and also refuses a request that names something that this cluster lacks.
    fn refuses_in(_config: &Config, request: &Value) -> Option<String> {
        Self::refuses(request)
    }

    /// The attempt to connect that the client is making, if any.
    fn dialing(_client: &Self::Client) -> Option<Dialing> {
        None
    }

    /// Does the client wait for nothing?
    fn is_idle(client: &Self::Client) -> bool;

    /// What a client asks for by itself: see [`Protocol::demand`](super::super::Protocol::demand).
    fn demand(_client: NodeId, about: u32, _fresh: bool, asked: u32) -> String {
        format!("k{about}={asked}")
    }

    /// The client forgets what only tells the driver how long to wait.
    fn settle(client: &mut Self::Client);

    /// A server is told something.
    fn hear(server: &mut Server<Self>, config: &Config, from: NodeId, talk: Self::Talk, out: &mut Effects<Zab<Self>>);

    /// A server does what a committed transaction says, which stands at this place of its history.
    fn deliver(server: &mut Server<Self>, config: &Config, place: u64, txn: Txn, out: &mut Effects<Zab<Self>>);

    /// A server serves from now on, as the primary of its epoch or as a learner.
    fn open(_server: &mut Server<Self>, _out: &mut Effects<Zab<Self>>) {}

    /// It serves no more.
    fn shut(_server: &mut Server<Self>, _out: &mut Effects<Zab<Self>>) {}

    /// Its connection with a client is gone.
    fn hung_up(_server: &mut Server<Self>, client: NodeId, out: &mut Effects<Zab<Self>>) {
        out.explain(super::Reason::Stale { from: client });
    }

    /// A timer of the service runs out at a server.
    fn fire(_server: &mut Server<Self>, _config: &Config, _timer: Timer, _out: &mut Effects<Zab<Self>>) {}

    /// By what a learner answers its leader's ping.
    fn pong(_server: &mut Server<Self>) -> Message<Self> {
        Message::Ping
    }
}
