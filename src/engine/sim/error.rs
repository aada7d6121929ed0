//! The reasons why a command fails or a message is lost.

use super::MessageName;
use crate::engine::node::{NodeId, TimerName};
use std::fmt;

/// The reason why a command cannot run now.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CommandError {
    /// The node does not exist. The second field is the cluster size.
    NoSuchNode(NodeId, u8),
    /// The named message is not in flight.
    NoSuchMessage {
        name: MessageName,
        /// The number of messages sent with the same endpoints and label.
        sent: u32,
        /// The occurrence numbers that are still in flight.
        under_way: Vec<u32>,
    },
    NodeDown(NodeId),
    NodeUp(NodeId),
    /// The node is paused until this tick.
    Paused(NodeId, u64),
    /// The scenario has no disk latency, so it cannot be changed.
    DisksAtOnce,
    /// The node is a server, and this cluster accepts requests only through clients.
    NotAsked(NodeId),
    NoTimer(NodeId),
    NoSuchTimer(NodeId, TimerName),
    /// The timer of a granted lease cannot fire while the leader still relies on the lease.
    BoundByLease(NodeId),
    /// The first node has no close notification ready for its connection to the second.
    NothingToNotice(NodeId, NodeId),
    /// The network link from the first node to the second is cut.
    LinkCut(NodeId, NodeId),
    /// The message is not first in its connection's queue.
    NotNext(MessageName),
    /// A message on a connection cannot be duplicated.
    OnConnection(MessageName),
    /// The command names a message, timer or connection, but a comparison run shares the script and has different ones.
    MessageOfTwo,
    /// The protocol rejected the request with this error message.
    Refused(String),
    /// The message carries no value to forge.
    NothingToAlter(MessageName),
    AlreadyHeld(MessageName),
    NotHeld(MessageName),
    /// The two nodes have no connection.
    NoConnection(NodeId, NodeId),
    AlreadyCut(NodeId, NodeId),
    NotCut(NodeId, NodeId),
    NothingCut,
    /// A node has no network link to itself.
    SelfLink(NodeId),
    /// A node is named twice in a partition.
    NamedTwice(NodeId),
    /// The run has reached this limit on events.
    TooManyEvents(usize),
    /// The run has reached this limit on branches.
    TooManyBranches(usize),
    /// The run has reached this limit on script lines.
    TooManyCommands(usize),
    /// The scenario text has reached this limit in bytes.
    TextFull(usize),
}

/// The reason why a message was lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LossCause {
    /// A command dropped the message.
    ByHand,
    /// The network lost the message at random.
    Network,
    /// The network link was cut when the message was due.
    LinkCut,
    /// The receiver was down when the message was due.
    ReceiverDown,
    /// The message's connection closed.
    Disconnected,
    /// The receiver discarded a forged message because its signature was invalid.
    Forged,
}

impl CommandError {
    /// Returns a stable error code for programs.
    pub fn word(&self) -> &'static str {
        match self {
            CommandError::NoSuchNode(..) => "no-such-node",
            CommandError::NoSuchMessage { .. } => "no-such-message",
            CommandError::NodeDown(_) => "node-down",
            CommandError::NodeUp(_) => "node-up",
            CommandError::Paused(..) => "paused",
            CommandError::DisksAtOnce => "disks-at-once",
            CommandError::NotAsked(_) => "not-asked",
            CommandError::NoTimer(_) => "no-timer",
            CommandError::NoSuchTimer(..) => "no-such-timer",
            CommandError::BoundByLease(_) => "bound-by-lease",
            CommandError::NothingToNotice(..) => "nothing-to-notice",
            CommandError::LinkCut(..) => "link-cut",
            CommandError::NotNext(_) => "not-next",
            CommandError::OnConnection(_) => "on-connection",
            CommandError::MessageOfTwo => "message-of-two",
            CommandError::Refused(_) => "refused",
            CommandError::NothingToAlter(_) => "nothing-to-alter",
            CommandError::AlreadyHeld(_) => "already-held",
            CommandError::NotHeld(_) => "not-held",
            CommandError::NoConnection(..) => "no-connection",
            CommandError::AlreadyCut(..) => "already-cut",
            CommandError::NotCut(..) => "not-cut",
            CommandError::NothingCut => "nothing-cut",
            CommandError::SelfLink(_) => "self-link",
            CommandError::NamedTwice(_) => "named-twice",
            CommandError::TooManyEvents(_) => "too-many-events",
            CommandError::TooManyBranches(_) => "too-many-branches",
            CommandError::TooManyCommands(_) => "too-many-commands",
            CommandError::TextFull(_) => "text-full",
        }
    }
}

/// English text for programs and tests. The page uses its own translations.
impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CommandError::NoSuchNode(node, count) => write!(f, "there is no {node}: the cluster has {count} nodes"),
            CommandError::NoSuchMessage { name, sent: 0, .. } => write!(f, "no message {name} has set out yet"),
            CommandError::NoSuchMessage { name, under_way, .. } if under_way.is_empty() => {
                write!(f, "{name} is not under way any more")
            }
            CommandError::NoSuchMessage { name, under_way, .. } => {
                let others: Vec<_> = under_way.iter().map(|occurrence| format!("#{occurrence}")).collect();
                write!(f, "{name} is not under way; of this description there is {}", others.join(", "))
            }
            CommandError::NodeDown(node) => write!(f, "{node} is down: restart it first"),
            CommandError::NodeUp(node) => write!(f, "{node} is up already"),
            CommandError::Paused(node, until) => write!(f, "{node} stands still until tick {until}"),
            CommandError::DisksAtOnce => {
                f.write_str("disks write at once in this run: say `disk 20..40` in the scenario’s head first")
            }
            CommandError::NotAsked(node) => write!(f, "{node} is a server: have a client (c1) ask for it"),
            CommandError::NoTimer(node) => write!(f, "{node} has no timer running"),
            CommandError::NoSuchTimer(node, timer) => write!(f, "the timer “{timer}” of {node} is not running"),
            CommandError::BoundByLease(node) => write!(
                f,
                "{node} is bound by a lease: by the clocks of this scenario, the timer of the leader, which still counts on one, runs out first"
            ),
            CommandError::NothingToNotice(node, peer) => {
                write!(f, "{node} has nothing to notice of its connection with {peer}")
            }
            CommandError::LinkCut(from, to) => write!(f, "the link from {from} to {to} is cut: heal it first"),
            CommandError::NotNext(name) => write!(f, "{name} is not the next on its connection"),
            CommandError::OnConnection(name) => write!(f, "{name} travels on a connection, where nothing is doubled"),
            CommandError::MessageOfTwo => f.write_str(
                "another run is under the same script, whose messages, timers and connections are others: name nodes, links and times",
            ),
            CommandError::Refused(reason) => write!(f, "this command is refused: {reason}"),
            CommandError::NothingToAlter(name) => write!(f, "{name} cannot be altered: it carries no value that the playground can forge"),
            CommandError::AlreadyHeld(name) => write!(f, "{name} is held already"),
            CommandError::NotHeld(name) => write!(f, "{name} is not held"),
            CommandError::NoConnection(one, other) => {
                write!(f, "{one} and {other} have no connection that could break")
            }
            CommandError::AlreadyCut(from, to) => write!(f, "the link from {from} to {to} is cut already"),
            CommandError::NotCut(from, to) => write!(f, "the link from {from} to {to} is not cut"),
            CommandError::NothingCut => f.write_str("no link is cut"),
            CommandError::SelfLink(node) => write!(f, "{node} has no link to itself"),
            CommandError::NamedTwice(node) => write!(f, "{node} is named twice"),
            CommandError::TooManyEvents(limit) => write!(f, "a run has at most {limit} events"),
            CommandError::TooManyBranches(limit) => write!(f, "a run has at most {limit} branches"),
            CommandError::TooManyCommands(limit) => write!(f, "a run has at most {limit} lines"),
            CommandError::TextFull(limit) => write!(f, "the text of a run has at most {limit} bytes"),
        }
    }
}

impl std::error::Error for CommandError {}
