//! ZooKeeper: a tree of znodes with sessions and watches, replicated by Zab.
//!
//! This module defines the messages and the order of processing. It follows `PrepRequestProcessor`, `CommitProcessor`,
//! `FinalRequestProcessor`, `SessionTrackerImpl` and `ClientCnxn` of ZooKeeper 3.8.
//!
//! | message | from | to | purpose |
//! | --- | --- | --- | --- |
//! | connect | client | server | opens or resumes a session |
//! | connected | server | client | confirms the session or reports that it has expired |
//! | request | client | server | reads or writes |
//! | | learner | leader | forwards a client's write |
//! | reply | server | client | returns the result |
//! | event | server | client | reports a watched change |
//! | sync | learner, leader | each other | waits until all earlier proposals are committed |
//! | revalidate | learner, leader | each other | checks the session of a reconnecting client |
//! | ping | client, server | each other | shows that the sender is alive |
//! | | learner | leader | lists the sessions heard from |
//!
//! All messages travel in order on connections.
//!
//! The leader turns each write into a transaction with the next zxid. It validates the write against the tree *and* the
//! changes that are prepared but not applied yet. A failed write becomes an error transaction. Every server applies the
//! transaction, and the client's own server replies. That server answers reads from its local tree, which may be stale,
//! after it has answered the session's earlier requests.
//!
//! Not modelled: timestamps in Stat, automatic removal of container and TTL znodes, quotas, local sessions and
//! read-only servers. A session expires exactly at its timeout rather than at the next tick.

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

/// The Zab [`Service`] that implements ZooKeeper.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Tree;

/// A ZooKeeper server or client.
pub type ZooKeeper = Zab<Tree>;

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

    /// Each client writes its own znodes.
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

/// Wraps a ZooKeeper reason in Zab's reason type.
fn because(reason: Reason) -> zab::Reason {
    zab::Reason::ZooKeeper(Box::new(reason))
}
