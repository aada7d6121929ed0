//! The building blocks of the `patterns`: elect a node, give it a request, and let some of the others hear it.
//!
//! They rely on the contract alone: senders and receivers, the two lengths of timers, `lead` and `decide`. All chances
//! are in percent. Once the run has failed, nothing more happens.

use super::cluster::{ActionId, CachedCluster};
use super::dice::Dice;
use super::run::{Move, Run};
use crate::chaos::liveness::Liveness;
use crate::scenario::MAX_CRASH_AFTER;
use paxos_engine::node::{NodeId, TimerPurpose};
use paxos_engine::world::Action;

/// Code that counts the ticks of one timer may need this many before it acts.
const MAX_TICKS: usize = 40;
const MAX_DELIVERIES: usize = 60;
/// A candidate may first have to learn the current term.
const ELECTION_ATTEMPTS: usize = 4;

/// The faults that strike at random, besides those of the pattern.
#[derive(Clone, Copy, Default)]
pub struct Noise {
    /// A message to a node that should hear it is held back.
    pub hold: u32,
    /// A reply to a client is held back.
    pub hold_reply: u32,
    /// A delivered message leaves a copy behind.
    pub copy: u32,
    /// One more held message arrives.
    pub late: u32,
    /// No other server hears of a new decision.
    pub hush: u32,
    /// A handler crashes just before a write that is not its first write or send.
    pub unsaved: u32,
}

/// What a store's clients should preferably send. A log always gets a new value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Wish {
    Write,
    Read,
    Retry,
}

/// The event after which the servers hear nothing more.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Until {
    Quiet,
    Leader,
    Outcome,
}

pub struct Driver<'a, P: Liveness> {
    pub run: &'a mut Run,
    pub cluster: &'a mut CachedCluster<P>,
    pub dice: &'a mut Dice,
    pub noise: Noise,
    /// The messages that are lost, unless they come late. Those that are ready stay in the run.
    held: Vec<ActionId>,
    keeps_order: bool,
    keys: &'static [char],
    /// The number of replies, and of moves that decided a new slot.
    pub outcomes: u32,
}

impl<'a, P: Liveness> Driver<'a, P> {
    pub fn new(run: &'a mut Run, cluster: &'a mut CachedCluster<P>, dice: &'a mut Dice) -> Self {
        let (keeps_order, keys) = (dice.chance(50), &['x', 'y'][..1 + usize::from(dice.chance(15))]);
        Self { run, cluster, dice, noise: Noise::default(), held: Vec::new(), keeps_order, keys, outcomes: 0 }
    }

    pub fn majority(&self) -> usize {
        usize::from(self.run.size / 2 + 1)
    }

    pub fn servers_except(&self, excluded: &[NodeId]) -> Vec<NodeId> {
        NodeId::all(self.run.size).filter(|node| !excluded.contains(node)).collect()
    }

    pub fn any_except(&mut self, excluded: &[NodeId]) -> NodeId {
        let others = self.servers_except(excluded);
        self.dice.pick(&others)
    }

    /// Returns `count` servers, starting with `first`. The others are mostly not among those to `avoid`.
    pub fn group(&mut self, first: NodeId, count: usize, avoid: &[NodeId]) -> Vec<NodeId> {
        let (mut group, avoids) = (vec![first], self.dice.chance(85));
        while group.len() < count {
            let preferred = self.servers_except(&[&group, avoid].concat());
            let next =
                if avoids && !preferred.is_empty() { self.dice.pick(&preferred) } else { self.any_except(&group) };
            group.push(next);
        }
        group
    }

    /// Returns the sender and the receiver of a message.
    pub fn ends(&self, message: ActionId) -> (NodeId, NodeId) {
        let Action::Deliver(envelope) = self.cluster.action(message) else { unreachable!("only messages are sent") };
        (envelope.from, envelope.to)
    }

    /// Makes a move, and returns whether its node became a leader.
    pub fn act(&mut self, action: ActionId) -> bool {
        if self.run.failure.is_some() {
            return false;
        }
        let (node, slots) = (self.cluster.action(action).node(), self.cluster.ledger(self.run.ledger).slots);
        let mut crash_after = 0;
        if self.dice.chance(self.noise.unsaved) {
            let whole = self.cluster.step(self.run.host(node), action, 0);
            let risky = &self.cluster.transition(whole).risky;
            crash_after = if risky.is_empty() { 0 } else { self.dice.pick(risky).min(MAX_CRASH_AFTER) };
        }
        let number = self.run.make(self.cluster, Move { action, crash_after });
        let replies = self.cluster.transition(number).sent.iter().any(|sent| self.ends(*sent).1.is_client());
        self.outcomes += u32::from(replies || self.cluster.ledger(self.run.ledger).slots > slots);
        if crash_after > 0 && self.run.failure.is_none() {
            self.run.act(self.cluster, Action::Restart(node));
        }
        crash_after == 0 && self.cluster.transition(number).leads.is_some()
    }

    /// Crashes and restarts each of the nodes with this chance.
    pub fn reboot(&mut self, nodes: &[NodeId], chance: u32) {
        for node in nodes {
            if self.dice.chance(chance) && self.run.failure.is_none() {
                self.run.act(self.cluster, Action::Crash(*node));
                self.run.act(self.cluster, Action::Restart(*node));
            }
        }
    }

    fn deliver(&mut self, message: ActionId) -> bool {
        self.held.extend(self.dice.chance(self.noise.copy).then_some(message));
        self.act(message)
    }

    /// Delivers the messages for the group and for clients, and holds the others. Returns a leader that it waited for.
    fn exchange(&mut self, group: &[NodeId], until: Until) -> Option<NodeId> {
        let (outcomes, limit) = (self.outcomes, self.run.moves.len() + MAX_DELIVERIES);
        while !self.run.sent.is_empty() {
            let message = if self.keeps_order { self.run.sent.remove(0) } else { self.dice.take(&mut self.run.sent) };
            let (_, to) = self.ends(message);
            let is_held = match until {
                _ if to.is_client() => self.dice.chance(self.noise.hold_reply),
                _ if !group.contains(&to) || self.run.moves.len() >= limit => true,
                Until::Leader => false,
                Until::Outcome if self.outcomes > outcomes => true,
                _ => self.dice.chance(self.noise.hold),
            };
            if is_held {
                self.held.push(message);
            } else if self.deliver(message) && until == Until::Leader {
                return Some(to);
            }
        }
        None
    }

    pub fn settle(&mut self, group: &[NodeId]) {
        self.exchange(group, Until::Quiet);
    }

    /// Lets the group hear what is ready, and then up to `heartbeats` more rounds of the leader's.
    pub fn replicate(&mut self, leader: NodeId, group: &[NodeId], heartbeats: usize) {
        let until = if self.dice.chance(self.noise.hush) { Until::Outcome } else { Until::Quiet };
        let outcomes = self.outcomes;
        self.exchange(group, until);
        for _ in 0..heartbeats {
            if until == Until::Quiet || self.outcomes == outcomes {
                self.prod(leader, TimerPurpose::Heartbeat);
                self.exchange(group, until);
            }
        }
    }

    /// Fires the node's timers until it sends something, starting with one of this length. Returns whether it did.
    pub fn prod(&mut self, node: NodeId, length: TimerPurpose) -> bool {
        let ready = self.run.sent.len();
        for tick in 0..MAX_TICKS {
            let host = self.run.host(node);
            let all = self.cluster.host(host).timers.to_vec();
            let fitting: Vec<_> = all.iter().copied().filter(|(_, purpose)| *purpose == length && tick < 2).collect();
            if all.is_empty() || self.run.sent.len() > ready {
                break;
            }
            let (timer, _) = self.dice.pick(if fitting.is_empty() { &all } else { &fitting });
            self.act(timer);
            if self.run.host(node) == host && tick + 1 >= all.len() * all.len() {
                break;
            }
        }
        self.run.sent.len() > ready
    }

    /// Makes the node a candidate. In some protocols, only a request does that.
    pub fn nominate(&mut self, node: NodeId) {
        let needs_request = !self.cluster.has_leaders && self.dice.chance(50);
        if needs_request || !self.prod(node, TimerPurpose::Election) {
            self.ask(node, Wish::Write);
        }
    }

    /// Holds an election within a bare majority. The winner may be another node, and its first messages stay ready.
    /// If the code never calls `lead`, the candidate counts as the winner.
    pub fn elect(&mut self, candidate: NodeId, avoid: &[NodeId]) -> Option<NodeId> {
        for attempt in 0..ELECTION_ATTEMPTS {
            let voters = self.group(candidate, self.majority(), avoid);
            // Voters may stay loyal to the old leader until their own timers fire.
            if attempt == ELECTION_ATTEMPTS / 2 {
                voters[1..].iter().for_each(|voter| _ = self.prod(*voter, TimerPurpose::Election));
                self.settle(&[]);
            }
            self.nominate(candidate);
            if let leader @ Some(_) = self.exchange(&voters, Until::Leader) {
                return leader;
            }
            if !self.cluster.has_leaders && self.dice.chance(50) {
                break;
            }
        }
        (!self.cluster.has_leaders).then_some(candidate)
    }

    /// Gives the server a request. Some code passes it on only with the next heartbeat.
    pub fn ask(&mut self, server: NodeId, wish: Wish) {
        let ready = self.run.sent.len();
        match self.run.clients().next() {
            Some(_) => self.ask_through_client(server, wish),
            None => _ = self.act(self.cluster.request(server, self.run.requests)),
        }
        let timers = &self.cluster.host(self.run.host(server)).timers;
        if self.run.sent.len() == ready && timers.iter().any(|(_, purpose)| *purpose == TimerPurpose::Heartbeat) {
            self.prod(server, TimerPurpose::Heartbeat);
        }
    }

    /// A client chooses its own server, so its requests are lost until it tries the right one.
    fn ask_through_client(&mut self, server: NodeId, wish: Wish) {
        let is_idle = |client: &NodeId| self.cluster.host(self.run.host(*client)).timers.is_empty();
        let (idle, waiting): (Vec<_>, Vec<_>) = self.run.clients().partition(is_idle);
        let retries = idle.is_empty() || (wish == Wish::Retry && !waiting.is_empty());
        let (client, ready) = (self.dice.pick(if retries { &waiting } else { &idle }), self.run.sent.len());
        if !retries {
            let request = self.cluster.operation(self.dice.pick(self.keys), wish == Wish::Read, self.run.requests);
            self.act(self.cluster.action_id(Action::Request(client, request)));
        }
        while self.run.sent.len() > ready || self.prod(client, TimerPurpose::Election) {
            let request = self.run.sent.remove(ready);
            if self.ends(request).1 == server {
                self.deliver(request);
                return;
            }
            self.held.extend(self.dice.chance(self.noise.copy).then_some(request));
        }
    }

    /// Returns the held messages whose sender and receiver pass the test, oldest first.
    pub fn held(&self, is_wanted: impl Fn((NodeId, NodeId)) -> bool) -> Vec<ActionId> {
        self.held.iter().copied().filter(|message| is_wanted(self.ends(*message))).collect()
    }

    /// Delivers a few held messages: to the leader, from the leader, or recent ones.
    pub fn deliver_late(&mut self, leader: NodeId) {
        while self.dice.chance(self.noise.late) {
            let candidates = match self.dice.below(3) {
                0 => self.held(|(_, to)| to == leader),
                1 => self.held(|(from, _)| from == leader),
                _ => self.held.iter().rev().take(6).copied().collect(),
            };
            if !candidates.is_empty() {
                let message = self.dice.pick(&candidates);
                self.held.retain(|other| *other != message);
                self.act(message);
                let audience = if self.dice.chance(50) { self.servers_except(&[]) } else { Vec::new() };
                self.settle(&audience);
            }
        }
    }
}
