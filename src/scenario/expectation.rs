//! Evaluates expectations against each protocol's state.

use super::{Expectation, Settings, SlotContent};
use crate::engine::node::{Ballot, NodeId, Protocol, Quorums, Slot, Value};
use crate::engine::world::{self, Chosen, Ledger, World};
use crate::protocols::ProtocolName;
use crate::protocols::log::{Applied, KeyValue, LogClient};
use crate::protocols::multipaxos::{LogEntry, MultiPaxos, MultiPaxosRole};
use crate::protocols::synod::{Phase, Synod};
use crate::protocols::zab::{self, LeaderPhase, Service, Zab};
use crate::protocols::zookeeper::{self, ReplicatedState, ZooKeeperService};

/// A protocol that scenarios can configure and make assertions about.
pub trait ScenarioProtocol: Protocol<Request = Value> + 'static {
    const NAME: ProtocolName;

    /// Builds the node configuration from a scenario's settings.
    fn config(settings: &Settings) -> Self::Config;

    /// Returns the values chosen in `slot`. Paxos requires a quorum of votes; under Zab, delivery by any server counts.
    fn chosen_in(slot: Slot, ledger: &Ledger, quorums: Quorums) -> Vec<Chosen> {
        world::chosen_in(slot, ledger, quorums)
    }

    /// Returns an expectation that holds in `world` and names its first chosen value, if any.
    fn end_of(world: &World<Self>) -> Expectation {
        let (ledger, quorums) = (world.ledger(), Self::quorums(world.config()));
        let chosen = (0..ledger.end()).flat_map(|slot| Self::chosen_in(slot, ledger, quorums));
        let entry = |chosen: Chosen| Some((chosen.slot, LogEntry::of_value(&chosen.vote.value)?));
        match chosen.filter_map(entry).next() {
            Some((_, LogEntry::Command(command))) => Expectation::Chosen(command.operation),
            Some((slot, LogEntry::NoOp)) => Expectation::Slot(slot, SlotContent::NoOp),
            None => Expectation::NothingChosen,
        }
    }

    /// Whether the expectation holds in `world`.
    ///
    /// Chosen values come from the ledger; promises and votes come from the node's disk. Returns false for expectations
    /// of other protocols, which the parser rejects, and for `told`, which needs the run's history.
    fn holds(expectation: &Expectation, world: &World<Self>) -> bool;

    /// Returns the number of entries that a server has applied, or of requests that a client has had answered.
    fn progress(_node: NodeId, _world: &World<Self>) -> Option<u64> {
        None
    }
}

impl ScenarioProtocol for Synod {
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
                let breach = property.check(world.ledger(), world.config().quorums, world.node_count());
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

impl ScenarioProtocol for MultiPaxos<KeyValue> {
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
                    MultiPaxosRole::Leader(leader) => Some(leader.ballot),
                    MultiPaxosRole::Follower | MultiPaxosRole::Candidate(_) => None,
                });
                leads == *ballot
            }
            Expectation::Store(node, pair) => server(*node).is_some_and(|server| stores(server.applied(), pair)),
            other => holds_of_log(other, world),
        }
    }
}

/// A service on top of Zab that scenarios can make assertions about.
pub trait ScenarioService: Service + 'static {
    /// The name of Zab combined with this service.
    const NAME: ProtocolName;

    /// Whether a key or znode has the value in `pair`: `x=1`, or `x=` for no value. A pair without `=` never matches.
    fn stores(state: &Self::State, pair: &Value) -> bool;

    /// Whether a znode exists at this path.
    fn has_node(_state: &Self::State, _path: &Value) -> bool {
        false
    }

    /// Returns how many of the client's `asked` requests have been answered.
    fn answered(client: &Self::Client, asked: u32) -> u32;
}

impl ScenarioService for KeyValue {
    const NAME: ProtocolName = ProtocolName::Zab;

    fn stores(state: &Applied<KeyValue>, pair: &Value) -> bool {
        stores(state, pair)
    }

    fn answered(client: &LogClient, asked: u32) -> u32 {
        answered(client, asked)
    }
}

impl ScenarioService for ZooKeeperService {
    const NAME: ProtocolName = ProtocolName::ZooKeeper;

    fn stores(state: &ReplicatedState, pair: &Value) -> bool {
        let Some((path, held)) = pair.as_str().split_once('=') else { return false };
        let node = state.tree().node(path.trim());
        match held.trim() {
            "" => node.is_none_or(|node| node.data.as_deref().is_none_or(str::is_empty)),
            held => node.is_some_and(|node| node.data.as_deref() == Some(held)),
        }
    }

    fn has_node(state: &ReplicatedState, path: &Value) -> bool {
        state.tree().node(path.as_str()).is_some()
    }

    fn answered(client: &zookeeper::ZooKeeperClient, _asked: u32) -> u32 {
        client.commands_answered()
    }
}

impl<S: ScenarioService> ScenarioProtocol for Zab<S> {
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

    /// A ballot's round stands for an epoch. `promised` compares only the round with `acceptedEpoch`.
    fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
        let server = |id: NodeId| running(world, id).and_then(Self::server);
        match expectation {
            Expectation::Promised(node, ballot) => disk(world, *node).is_some_and(|disk| {
                let wanted = ballot.map_or(0, |ballot| ballot.round);
                disk.accepted_epoch == wanted
            }),
            Expectation::Leads(node, ballot) => {
                let leads = server(*node).and_then(|server| match server.role() {
                    zab::ZabRole::Leading(leading) if leading.stage == LeaderPhase::Broadcast => leading.epoch,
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

/// Evaluates the expectations that all log protocols share.
fn holds_of_log<P: ScenarioProtocol>(expectation: &Expectation, world: &World<P>) -> bool {
    let slots = || 0..world.ledger().end();
    match expectation {
        Expectation::Chosen(value) => slots().any(|slot| is_chosen(world, slot, Some(value))),
        Expectation::Applied(server, count) => !server.is_client() && P::progress(*server, world) == Some(*count),
        Expectation::Answered(client, count) => {
            client.is_client() && P::progress(*client, world) == Some((*count).into())
        }
        Expectation::NothingChosen => !slots().any(|slot| is_chosen(world, slot, None)),
        Expectation::Slot(slot, SlotContent::Nothing) => !is_chosen(world, *slot, None),
        Expectation::Slot(slot, SlotContent::NoOp) => chosen_entries(world, *slot).contains(&Some(LogEntry::NoOp)),
        Expectation::Slot(slot, SlotContent::Operation(value)) => is_chosen(world, *slot, Some(value)),
        Expectation::Up(node, up) => running(world, *node).is_some() == *up,
        Expectation::Property(property, holds) => {
            let (quorums, acceptors) = (P::quorums(world.config()), world.acceptor_count());
            property.check(world.ledger(), quorums, acceptors).is_none() == *holds
        }
        _ => false,
    }
}

/// See [`ScenarioService::stores`].
fn stores(applied: &Applied<KeyValue>, pair: &Value) -> bool {
    let Some((key, held)) = pair.as_str().split_once('=') else { return false };
    let (key, held) = (Value::new(key.trim()).ok(), held.trim());
    let found = key.and_then(|key| applied.machine().get(&key).cloned());
    found.as_ref().map_or("", Value::as_str) == held
}

fn answered(client: &LogClient, asked: u32) -> u32 {
    asked - u32::from(client.waits_for().is_some())
}

/// Returns the entries chosen in `slot`, with `None` for a value that is not a valid entry.
fn chosen_entries<P: ScenarioProtocol>(world: &World<P>, slot: Slot) -> Vec<Option<LogEntry>> {
    let all = P::chosen_in(slot, world.ledger(), P::quorums(world.config())).into_iter();
    all.map(|chosen| LogEntry::of_value(&chosen.vote.value)).collect()
}

/// Whether `operation` is chosen in `slot`. `None` matches any entry.
fn is_chosen<P: ScenarioProtocol>(world: &World<P>, slot: Slot, operation: Option<&Value>) -> bool {
    chosen_entries(world, slot).into_iter().any(|entry| match (entry, operation) {
        (Some(LogEntry::Command(command)), Some(operation)) => command.operation == *operation,
        (_, asked) => asked.is_none(),
    })
}

fn disk<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&P::Durable> {
    world.host(node).map(|place| &place.disk)
}

fn running<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&P> {
    world.host(node)?.running.as_ref().map(|running| &running.node)
}
