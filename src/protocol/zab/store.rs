//! The [`Service`] for a plain state machine. A client sends one command at a time and retries at another server after
//! a timeout. The leader answers.

use super::super::clients::{Answered, Applied, Client, Command, StateMachine};
use super::super::{
    Ballot, Canonical, Channel, Effects, Input, Kind, Label, NodeId, Projection, Renamed, Renaming, Value, Variant,
};
use super::leader::{Outstanding, Stage};
use super::server::{Role, Server};
use super::service::Service;
use super::{Config, MAX_OUTSTANDING, Message, Progress, Reason, Txn, Zab};

/// A datagram between a client and the servers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Talk {
    /// Asks a server to execute a command. `forwarded` is set when a learner relays it to the leader.
    Request { command: Command, forwarded: bool },
    /// Answers the client's command with this sequence number.
    Reply { sequence: u32, answer: Option<Value> },
}

impl<M: StateMachine> Service for M {
    type State = Applied<M>;
    type Desk = ();
    type Client = Client;
    type Talk = Talk;

    fn channel(_talk: &Talk) -> Channel {
        Channel::Datagram
    }

    fn label(_from: NodeId, to: NodeId, talk: &Talk) -> Label {
        let (kind, ballot) = match talk {
            Talk::Request { command, .. } => (Kind::Request, Ballot::new(command.sequence, command.client)),
            Talk::Reply { sequence, .. } => (Kind::Reply, Ballot::new(*sequence, to)),
        };
        Label::of_ballot(kind, ballot)
    }

    fn boot(id: NodeId, config: &Config, asked: u32, _out: &mut Effects<Zab<M>>) -> Client {
        Client::boot(id, config.servers, asked)
    }

    fn handle(client: &mut Client, config: &Config, input: Input<Zab<M>>, out: &mut Effects<Zab<M>>) {
        match input {
            Input::Deliver { from, message: Message::Talk(Talk::Reply { sequence, answer }) } => {
                client.reply(from, sequence, answer, out);
            }
            Input::Deliver { from, .. } | Input::Closed { peer: from } => out.explain(Reason::Stale { from }),
            Input::Fire(_) => client.retry(config, out),
            Input::Request(operation) => client.request(operation, out),
        }
    }

    fn is_idle(client: &Client) -> bool {
        client.waits_for().is_none()
    }

    fn settle(client: &mut Client) {
        client.settle();
    }

    fn hear(server: &mut Server<M>, config: &Config, from: NodeId, talk: Talk, out: &mut Effects<Zab<M>>) {
        match talk {
            Talk::Request { command, forwarded } => server.request(config, command, forwarded, out),
            Talk::Reply { .. } => out.explain(Reason::Stale { from }),
        }
    }

    fn deliver(server: &mut Server<M>, config: &Config, place: u64, txn: Txn, out: &mut Effects<Zab<M>>) {
        let mut done = server.applied.apply(&txn.command);
        if !done && config.variants.has(Variant::ApplyTwice) {
            out.explain(Reason::Mistake(Variant::ApplyTwice));
            server.applied.apply_again(&txn.command);
            done = true;
        }
        out.explain(Reason::Delivered { place, txn: txn.clone(), done, state: server.applied.digest(), flaw: None });
        out.decide(place, txn.transaction().value);
        if matches!(server.role, Role::Leading(_)) && server.applied.last_answer(&txn.command).is_some() {
            server.reply(&txn.command, out);
            out.explain(Reason::Answers { place, txn });
        }
    }
}

impl<M: StateMachine> Server<M> {
    /// Handles a client's command. The primary proposes it, and a learner forwards it.
    fn request(&mut self, config: &Config, command: Command, forwarded: bool, out: &mut Effects<Zab<M>>) {
        match &self.role {
            Role::Leading(leading) if leading.stage == Stage::Broadcast => self.propose_once(config, command, out),
            Role::Following(following) if following.stage == Progress::UpToDate && !forwarded => {
                let to = following.leader;
                out.explain(Reason::Forwards { command: command.clone(), to });
                out.send(to, Message::Talk(Talk::Request { command, forwarded: true }));
            }
            _ => out.explain(Reason::KnowsNoLeader { command }),
        }
    }

    /// Proposes a command unless it is a duplicate. An applied command is answered again.
    fn propose_once(&mut self, config: &Config, command: Command, out: &mut Effects<Zab<M>>) {
        let Role::Leading(leading) = &self.role else { return };
        let is_same = |outstanding: &Outstanding| outstanding.txn.command == command;
        let under_way = leading.outstanding.iter().any(is_same);
        let done = self.applied.has_done(&command);
        if (done || under_way) && config.variants.has(Variant::ApplyTwice) {
            out.explain(Reason::Mistake(Variant::ApplyTwice));
        } else if done {
            // Only the answer to a client's latest command is stored.
            out.explain(match self.applied.last_answer(&command) {
                Some(_) => Reason::AnsweredBefore { command: command.clone() },
                None => Reason::Stale { from: command.client },
            });
            return self.reply(&command, out);
        } else if under_way {
            return out.explain(Reason::UnderWay { command });
        }
        match leading.outstanding.len() < MAX_OUTSTANDING {
            true => self.propose(config, command, out),
            false => out.explain(Reason::TooManyWait { command }),
        }
    }

    /// Sends the stored answer if `command` is the client's latest applied command.
    fn reply(&self, command: &Command, out: &mut Effects<Zab<M>>) {
        if let Some(Answered { sequence, answer }) = self.applied.last_answer(command).cloned() {
            out.send(command.client, Message::Talk(Talk::Reply { sequence, answer }));
        }
    }
}

impl Renamed for () {
    fn renamed(&self, _: &Renaming) -> Self {}
}

impl Renamed for Talk {
    fn renamed(&self, renaming: &Renaming) -> Self {
        match self {
            Talk::Request { command, forwarded } => {
                Talk::Request { command: command.renamed(renaming), forwarded: *forwarded }
            }
            reply @ Talk::Reply { .. } => reply.clone(),
        }
    }
}

impl Canonical for () {
    fn project(&self, _: &mut Projection) {}
}

impl Canonical for Talk {
    fn project(&self, out: &mut Projection) {
        match self {
            Talk::Request { command, forwarded } => {
                out.u8(15);
                command.project(out);
                out.u8(u8::from(*forwarded));
            }
            Talk::Reply { sequence, answer } => {
                out.u8(16);
                out.u32(*sequence);
                answer.project(out);
            }
        }
    }
}
