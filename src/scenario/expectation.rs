//! When an expectation holds.

use super::{Expectation, Settings, SlotContent};
use crate::protocol::clients::{Applied, Client, KeyValue};
use crate::protocol::multipaxos::{Entry, MultiPaxos, Role};
use crate::protocol::synod::{Phase, Synod};
use crate::protocol::zab::{self, Service, Stage, Zab};
use crate::protocol::zookeeper::{self, Realm, Tree};
use crate::protocol::{Ballot, NodeId, Protocol, ProtocolName, Quorums, Slot, Value};
use crate::world::{self, Chosen, Ledger, World};

/// A protocol that a scenario can be of, and of which it can expect something.
pub trait Judging: Protocol<Request = Value> + 'static {
    /// Which it is.
    const NAME: ProtocolName;

    /// What every node of the scenario's cluster knows.
    fn config(settings: &Settings) -> Self::Config;

    /// What is chosen in a slot, by the ledger: by the votes of a quorum, or under Zab, since some server delivered it.
    fn chosen_in(slot: Slot, ledger: &Ledger, quorums: Quorums) -> Vec<Chosen> {
        world::chosen_in(slot, ledger, quorums)
    }

    /// What can be expected of a run that ends so: what is chosen, if anything is.
    fn end_of(world: &World<Self>) -> Expectation {
        let (ledger, quorums) = (world.ledger(), Self::quorums(world.config()));
        let chosen = (0..ledger.end()).flat_map(|slot| Self::chosen_in(slot, ledger, quorums));
        let entry = |chosen: Chosen| Some((chosen.slot, Entry::of_value(&chosen.vote.value)?));
        match chosen.filter_map(entry).next() {
            Some((_, Entry::Command(command))) => Expectation::Chosen(command.operation),
            Some((slot, Entry::NoOp)) => Expectation::Slot(slot, SlotContent::NoOp),
            None => Expectation::NothingChosen,
        }
    }

    /// Does it hold in this state? What is chosen is judged from the ledger; what a node promised and accepted is what its disk holds
    /// (a running node remembers the same). What means nothing in the protocol does not hold; no text says such a thing.
    /// What a client was told no state knows: whoever has the history judges that.
    fn holds(expectation: &Expectation, world: &World<Self>) -> bool;

    /// The number of entries that a server has applied, or of commands that a client has answers to.
    fn progress(_node: NodeId, _world: &World<Self>) -> Option<u64> {
        None
    }
}

impl Judging for Synod {
    const NAME: ProtocolName = ProtocolName::Synod;

    fn config(settings: &Settings) -> Self::Config {
        settings.config()
    }

    fn end_of(world: &World<Self>) -> Expectation {
        let chosen = world::chosen(world.ledger(), world.config().quorums).into_iter().next();
        chosen.map_or(Expectation::NothingChosen, |chosen| Expectation::Chosen(chosen.vote.value))
    }

    fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
        let all_chosen = || world::chosen(world.ledger(), world.config().quorums).into_iter();
        match expectation {
            Expectation::Chosen(value) => all_chosen().any(|chosen| chosen.vote.value == *value),
            Expectation::NothingChosen => all_chosen().next().is_none(),
            Expectation::Learned(node, value) => {
                let learner = running(world, *node).map(|node| node.learner());
                let learned = learner.and_then(|learner| learner.learned()).map(|learned| &learned.vote.value);
                learned == value.as_ref()
            }
            Expectation::Promised(node, ballot) => disk(world, *node).is_some_and(|disk| disk.promised == *ballot),
            Expectation::Accepted(node, vote) => disk(world, *node).is_some_and(|disk| {
                let held = disk.vote.as_ref().map(|vote| (vote.ballot, &vote.value));
                held == vote.as_ref().map(|(ballot, value)| (*ballot, value))
            }),
            Expectation::Leads(node, ballot) => {
                let led = running(world, *node).and_then(|node| match node.proposer().phase() {
                    Phase::Preparing { ballot, .. } => Some(*ballot),
                    Phase::Proposing { vote, .. } => Some(vote.ballot),
                    Phase::Idle | Phase::BackingOff { .. } => None,
                });
                led == *ballot
            }
            Expectation::Up(node, up) => running(world, *node).is_some() == *up,
            Expectation::Property(property, holds) => {
                let breach = property.judge(world.ledger(), world.config().quorums, world.node_count());
                breach.is_none() == *holds
            }
            Expectation::Slot(..)
            | Expectation::Applied(..)
            | Expectation::Store(..)
            | Expectation::Answered(..)
            | Expectation::Told(..)
            | Expectation::ToldTimes(..)
            | Expectation::Exists(..)
            | Expectation::Beside(_) => false,
        }
    }
}

impl Judging for MultiPaxos<KeyValue> {
    const NAME: ProtocolName = ProtocolName::MultiPaxos;

    fn config(settings: &Settings) -> Self::Config {
        settings.multipaxos()
    }

    fn progress(id: NodeId, world: &World<Self>) -> Option<u64> {
        let node = running(world, id)?;
        match node.client() {
            Some(client) => Some(answered(client, disk(world, id)?.asked).into()),
            None => node.server().map(|server| server.commit()),
        }
    }

    fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
        let server = |id: NodeId| running(world, id).and_then(Self::server);
        match expectation {
            Expectation::Promised(node, ballot) => disk(world, *node).is_some_and(|disk| disk.promised == *ballot),
            Expectation::Leads(node, ballot) => {
                let leads = server(*node).and_then(|server| match server.role() {
                    Role::Leader(leader) => Some(leader.ballot),
                    Role::Follower | Role::Candidate(_) => None,
                });
                leads == *ballot
            }
            Expectation::Store(node, pair) => server(*node).is_some_and(|server| stores(server.applied(), pair)),
            other => holds_of_log(other, world),
        }
    }
}

/// A use of Zab's broadcast, as far as something can be expected of it alone.
pub trait Used: Service + 'static {
    /// Which protocol it makes.
    const NAME: ProtocolName;

    /// Does a key, or a node, hold this? `x=1`, or `x=` for nothing; and nothing else is ever the case.
    fn stores(state: &Self::State, pair: &Value) -> bool;

    /// Does the state have a tree with a node at this path?
    fn has_node(_state: &Self::State, _path: &Value) -> bool {
        false
    }

    /// To how many of so many requests a client has an answer.
    fn answered(client: &Self::Client, asked: u32) -> u32;
}

impl Used for KeyValue {
    const NAME: ProtocolName = ProtocolName::Zab;

    fn stores(state: &Applied<KeyValue>, pair: &Value) -> bool {
        stores(state, pair)
    }

    fn answered(client: &Client, asked: u32) -> u32 {
        answered(client, asked)
    }
}

impl Used for Tree {
    const NAME: ProtocolName = ProtocolName::ZooKeeper;

    fn stores(state: &Realm, pair: &Value) -> bool {
        let Some((path, held)) = pair.as_str().split_once('=') else { return false };
        let node = state.tree().node(path.trim());
        match held.trim() {
            "" => node.is_none_or(|node| node.data.as_deref().is_none_or(str::is_empty)),
            held => node.is_some_and(|node| node.data.as_deref() == Some(held)),
        }
    }

    fn has_node(state: &Realm, path: &Value) -> bool {
        state.tree().node(path.as_str()).is_some()
    }

    fn answered(client: &zookeeper::Client, _asked: u32) -> u32 {
        client.commands_answered()
    }
}

impl<S: Used> Judging for Zab<S> {
    const NAME: ProtocolName = S::NAME;

    fn config(settings: &Settings) -> zab::Config {
        settings.zab()
    }

    fn progress(id: NodeId, world: &World<Self>) -> Option<u64> {
        match running(world, id)? {
            Zab::Client(client) => Some(S::answered(client, disk(world, id)?.asked).into()),
            Zab::Server(server) => Some(server.delivered()),
        }
    }

    fn chosen_in(slot: Slot, ledger: &Ledger, _quorums: Quorums) -> Vec<Chosen> {
        world::delivered_in(slot, ledger)
    }

    /// A primary leads the ballot of its epoch; what a server promised is the epoch that it accepted, in the name of whoever leads.
    fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
        let server = |id: NodeId| running(world, id).and_then(Self::server);
        match expectation {
            Expectation::Promised(node, ballot) => disk(world, *node).is_some_and(|disk| {
                let wanted = ballot.map_or(0, |ballot| ballot.round);
                disk.accepted_epoch == wanted
            }),
            Expectation::Leads(node, ballot) => {
                let leads = server(*node).and_then(|server| match server.role() {
                    zab::Role::Leading(leading) if leading.stage == Stage::Broadcast => leading.epoch,
                    _ => None,
                });
                leads.map(|epoch| Ballot::new(epoch, *node)) == *ballot
            }
            Expectation::Exists(node, path, exists) => {
                server(*node).is_some_and(|server| S::has_node(server.applied(), path) == *exists)
            }
            Expectation::Store(node, pair) => server(*node).is_some_and(|server| S::stores(server.applied(), pair)),
            other => holds_of_log(other, world),
        }
    }
}

/// What can be expected of any log: of what is chosen, who is up, and what must be true.
fn holds_of_log<P: Judging>(expectation: &Expectation, world: &World<P>) -> bool {
    let slots = || 0..world.ledger().end();
    match expectation {
        Expectation::Chosen(value) => slots().any(|slot| is_chosen(world, slot, Some(value))),
        Expectation::Applied(server, count) => !server.is_client() && P::progress(*server, world) == Some(*count),
        Expectation::Answered(client, count) => {
            client.is_client() && P::progress(*client, world) == Some((*count).into())
        }
        Expectation::NothingChosen => !slots().any(|slot| is_chosen(world, slot, None)),
        Expectation::Slot(slot, SlotContent::Nothing) => !is_chosen(world, *slot, None),
        Expectation::Slot(slot, SlotContent::NoOp) => chosen_entries(world, *slot).contains(&Some(Entry::NoOp)),
        Expectation::Slot(slot, SlotContent::Operation(value)) => is_chosen(world, *slot, Some(value)),
        Expectation::Up(node, up) => running(world, *node).is_some() == *up,
        Expectation::Property(property, holds) => {
            let (quorums, acceptors) = (P::quorums(world.config()), world.acceptor_count());
            property.judge(world.ledger(), quorums, acceptors).is_none() == *holds
        }
        _ => false,
    }
}

/// Does the key hold this? `x=1`, or `x=` for nothing; and nothing else is ever the case.
fn stores(applied: &Applied<KeyValue>, pair: &Value) -> bool {
    let Some((key, held)) = pair.as_str().split_once('=') else { return false };
    let (key, held) = (Value::new(key.trim()).ok(), held.trim());
    let found = key.and_then(|key| applied.machine().get(&key).cloned());
    found.as_ref().map_or("", Value::as_str) == held
}

/// To how many of its commands a client has an answer.
fn answered(client: &Client, asked: u32) -> u32 {
    asked - u32::from(client.waits_for().is_some())
}

/// What is chosen in a slot; nothing for what is none of its entries.
fn chosen_entries<P: Judging>(world: &World<P>, slot: Slot) -> Vec<Option<Entry>> {
    let all = P::chosen_in(slot, world.ledger(), P::quorums(world.config())).into_iter();
    all.map(|chosen| Entry::of_value(&chosen.vote.value)).collect()
}

/// Is this operation chosen in the slot, or anything, if none is named?
fn is_chosen<P: Judging>(world: &World<P>, slot: Slot, operation: Option<&Value>) -> bool {
    chosen_entries(world, slot).into_iter().any(|entry| match (entry, operation) {
        (Some(Entry::Command(command)), Some(operation)) => command.operation == *operation,
        (_, asked) => asked.is_none(),
    })
}

fn disk<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&P::Durable> {
    world.place(node).map(|place| &place.disk)
}

fn running<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&P> {
    world.place(node)?.running.as_ref().map(|running| &running.node)
}
