//! ZooKeeper: a tree of small nodes that every server has, sessions, and watches, over the broadcast of [Zab](super::zab).
//!
//! What the data are, and how a wish becomes a transaction, [`crate::tree`] says; what people type and the client library keeps, [`crate::zookeeper`]. Here is what lies between: who sends what to
//! whom, and in which order things happen (`PrepRequestProcessor`, `CommitProcessor`, `FinalRequestProcessor`, `SessionTrackerImpl`, `ClientCnxn`, of release 3.8).
//!
//! | message | from | to | purpose |
//! | --- | --- | --- | --- |
//! | connect | client | server | it wants a session, or has one |
//! | connected | server | client | it is let in, or its session is over |
//! | request | client | server | something is to be read or written |
//! | | server | leader | a write, or `sync`, of its client |
//! | reply | server | client | what came of it |
//! | event | server | client | what it watches has changed |
//! | sync | leader | learner | what was proposed before is committed, and stands before this on its way |
//! | revalidate | learner, leader | each other | whether a session lives, which comes to another server |
//! | ping | client, server | each other | it is there; a learner tells its leader of whom it has heard |
//!
//! All of it travels on connections, in order.
//!
//! A write goes to the leader, which makes a transaction of it: it takes the next zxid, and checks the wish against the tree *and* what it has prepared and nobody has applied yet. A wish that cannot be is a
//! transaction too. Everybody applies it, and the client's own server answers. A read is answered from the tree of that server, which may be behind; but not before what the same session has asked for
//! earlier.
//!
//! Left out: the time of day (Stat has none), containers and TTL nodes that go by themselves, quotas, local sessions, read-only servers. A session runs out when its time is over, and not at the next whole
//! tick.

mod client;
mod desk;
mod hosts;
mod leader;
mod program;
mod realm;
mod reason;
mod session;
mod talk;

pub use client::{Client, Connection, Line, MAX_UNDER_WAY, Waiting};
pub use desk::{Desk, Queued, Visit, address};
pub(crate) use hosts::resolve_hosts;
pub use leader::Tracked;
pub use realm::Realm;
pub use reason::{Left, Reason, Refusal};
pub use session::Session;
pub use talk::{Passed, Talk};

use super::zab::{self, Config, Message, Server, Service, Timer, Txn, Zab};
use super::{Channel, Dialing, Effects, Input, Label, NodeId, Value};
use crate::zookeeper::{Command, Refused, check_line};

/// The broadcast, used for ZooKeeper.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Tree;

/// A node of the protocol.
pub type ZooKeeper = Zab<Tree>;

/// What a node wants done.
type Out = Effects<ZooKeeper>;

impl Service for Tree {
    type State = Realm;
    type Desk = Desk;
    type Client = Client;
    type Talk = Talk;

    fn channel(_talk: &Talk) -> Channel {
        Channel::Stream
    }

    fn label(from: NodeId, to: NodeId, talk: &Talk) -> Label {
        talk.label(from, to)
    }

    fn boot(id: NodeId, config: &Config, asked: u32, out: &mut Out) -> Client {
        Client::boot(id, config.servers, asked, out)
    }

    fn handle(client: &mut Client, config: &Config, input: Input<ZooKeeper>, out: &mut Out) {
        match input {
            Input::Deliver { from, message: Message::Talk(talk) } => client.hear(config, from, talk, out),
            Input::Deliver { from, .. } => out.explain(zab::Reason::Stale { from }),
            Input::Closed { peer } => client.closed(config, peer, out),
            Input::Fire(timer) => client.fire(config, timer, out),
            Input::Request(line) => client.type_line(config, &line, out),
        }
    }

    fn refuses(line: &Value) -> Option<String> {
        match check_line(line.as_str()).err()? {
            Refused::Said(lines) => Some(lines.join("; ")),
            Refused::LeftOut(name) => Some(format!("{name} is left out here")),
        }
    }

    /// The parser accepts any host, so that stored runs that name an unknown one still open.
    fn refuses_in(config: &Config, line: &Value) -> Option<String> {
        match Command::read(line.as_str()) {
            Ok((Command::ConnectTo(hosts), _)) => resolve_hosts(&hosts, config.servers).err(),
            _ => Self::refuses(line),
        }
    }

    fn dialing(client: &Client) -> Option<Dialing> {
        client.dialing()
    }

    fn is_idle(client: &Client) -> bool {
        client.waiting().is_empty() && client.connection() == Connection::Up
    }

    /// Each client has nodes of its own.
    fn demand(client: NodeId, about: u32, fresh: bool, asked: u32) -> String {
        let command = if fresh { "create" } else { "set" };
        format!("{command} /{client}-{about} {asked}")
    }

    fn settle(client: &mut Client) {
        client.settle();
    }

    fn hear(server: &mut Server<Tree>, config: &Config, from: NodeId, talk: Talk, out: &mut Out) {
        server.talk(config, from, talk, out);
    }

    fn deliver(server: &mut Server<Tree>, config: &Config, place: u64, txn: Txn, out: &mut Out) {
        server.apply(config, place, &txn, out);
    }

    fn open(server: &mut Server<Tree>, out: &mut Out) {
        server.begin_to_lead(out);
    }

    fn shut(server: &mut Server<Tree>, out: &mut Out) {
        server.close_all(out);
    }

    fn hung_up(server: &mut Server<Tree>, client: NodeId, out: &mut Out) {
        server.forget(client, out);
    }

    fn fire(server: &mut Server<Tree>, config: &Config, timer: Timer, out: &mut Out) {
        if let Timer::Session(session) = timer {
            server.expire(config, session, out);
        }
    }

    fn pong(server: &mut Server<Tree>) -> Message<Tree> {
        server.touched()
    }
}

/// Why, as the broadcast has it.
fn because(reason: Reason) -> zab::Reason {
    zab::Reason::ZooKeeper(Box::new(reason))
}
