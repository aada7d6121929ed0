//! A cache of local transitions. A node's response to an input depends only on its host state and that input.

use super::interned::Interned;
use super::mix;
use super::ways::Doing;
use crate::protocol::{Channel, Effect, Input, NodeId, Protocol, Slot};
use crate::world::{Action, Envelope, Ledger, Performed, Place, Way, lost};
use hashbrown::HashTable;

/// The result of one input at one host.
#[derive(Clone, Debug)]
pub(super) struct Local<P: Protocol> {
    /// The id of the resulting host state.
    pub place: u32,
    /// The ids of the datagrams sent, without duplicates.
    pub sent: Box<[u32]>,
    /// The operations on connections, in order.
    pub doings: Box<[Doing]>,
    /// The effects that the ledger records.
    pub heard: Vec<Effect<P>>,
    /// The length of the node's log, if it becomes leader.
    pub leads_with: Option<Slot>,
    /// The number of ballots started.
    pub begun: u8,
    /// The number of writes and sends. The node can crash between any two.
    pub lasting: u16,
    /// Whether the transition changes nothing.
    pub nothing: bool,
}

/// A host state id, an action id, and the number of writes and sends before a crash (0 for no crash).
pub(super) type Key = (u32, u32, u16);

/// The interned values and cached transitions of a cluster.
#[derive(Clone, Debug)]
pub(super) struct Tables<P: Protocol> {
    /// The number of nodes, excluding clients.
    pub node_count: u8,
    pub places: Interned<(u8, Place<P>)>,
    pub messages: Interned<Envelope<P::Message>>,
    pub actions: Interned<Action<P>>,
    pub ledgers: Interned<Ledger>,
    /// The connection queues.
    pub ways: Interned<Way<u32>>,
    /// For each message, the id of its delivery action and the receiver's index.
    pub deliveries: Vec<(u32, u8)>,
    /// For each message, whether it is only used for learning.
    pub only_teach: Vec<bool>,
    locals: Vec<Local<P>>,
    by_key: HashTable<(Key, u32)>,
    /// The normalized id of each host state. The second table is for nodes that have started their last ballot.
    normalized: [Vec<u32>; 2],
    /// Maps a ledger and a local transition to the resulting ledger.
    tellings: HashTable<((u32, u32), u32)>,
}

impl<P: Protocol> Tables<P> {
    pub fn new(node_count: u8) -> Self {
        Self {
            node_count,
            places: Interned::default(),
            messages: Interned::default(),
            actions: Interned::default(),
            ledgers: Interned::default(),
            ways: Interned::default(),
            deliveries: Vec::new(),
            only_teach: Vec::new(),
            locals: Vec::new(),
            by_key: HashTable::new(),
            normalized: Default::default(),
            tellings: HashTable::new(),
        }
    }

    /// Returns the index of a node or client.
    pub fn place_of(&self, id: NodeId) -> u8 {
        u8::try_from(id.place(self.node_count)).unwrap_or(u8::MAX)
    }

    /// Interns a message and returns its id.
    pub fn message(&mut self, envelope: Envelope<P::Message>) -> u32 {
        let number = self.messages.number(envelope.clone());
        if number as usize == self.deliveries.len() {
            let receiver = self.place_of(envelope.to);
            self.only_teach.push(P::only_teaches(&envelope.message));
            self.deliveries.push((self.actions.number(Action::Deliver(envelope)), receiver));
        }
        number
    }

    /// Returns the id of a local transition, computing the transition on first use.
    pub fn local(&mut self, config: &P::Config, key: Key) -> u32 {
        let sum = sum_of(key);
        if let Some((_, number)) = self.by_key.find(sum, |(known, _)| *known == key) {
            return *number;
        }
        let local = self.work_out(config, key);
        let number = u32::try_from(self.locals.len()).expect("the limit on states keeps transition ids within u32");
        self.locals.push(local);
        self.by_key.insert_unique(sum, (key, number), |(key, _)| sum_of(*key));
        number
    }

    /// Returns the id of the host state after [`Protocol::settle`] has normalized it.
    pub fn normalized(&mut self, config: &P::Config, place: u32, spent: bool) -> u32 {
        let known = &mut self.normalized[usize::from(spent)];
        if known.len() <= place as usize {
            known.resize(place as usize + 1, u32::MAX);
        }
        if known[place as usize] != u32::MAX {
            return known[place as usize];
        }
        let (index, mut after) = self.places.thing(place).clone();
        if let Some(running) = &mut after.running {
            running.node.settle(config, &mut running.timers, spent);
        }
        let after = self.places.number((index, after));
        self.normalized[usize::from(spent)][place as usize] = after;
        after
    }

    /// Returns the local transition with this id.
    pub fn get(&self, local: u32) -> &Local<P> {
        &self.locals[local as usize]
    }

    fn work_out(&mut self, config: &P::Config, (place, action, crash_after): Key) -> Local<P> {
        let action = self.actions.thing(action).clone();
        let (index, mut after) = self.places.thing(place).clone();
        let node = action.node();
        let crash_after = Some(crash_after).filter(|after| *after > 0);
        let outcome = match &action {
            Action::Deliver(envelope) => {
                let input = Input::Deliver { from: envelope.from, message: envelope.message.clone() };
                after.handle(node, config, input, crash_after)
            }
            Action::Fire(_, timer) => after.handle(node, config, Input::Fire(*timer), crash_after),
            Action::Request(_, request) => after.handle(node, config, Input::Request(request.clone()), crash_after),
            Action::Notice { from, .. } => after.handle(node, config, Input::Closed { peer: *from }, crash_after),
            Action::Restart(_) => after.restart(node, config, false),
            Action::RestartWiped(_) => after.restart(node, config, true),
            _ => {
                after.running = None;
                Default::default()
            }
        };
        after.assert_beliefs(node, config);
        let (sent, doings) = self.sent(node, &outcome.performed);
        let count = |test: &dyn Fn(&_) -> bool| outcome.performed.iter().filter(|performed| test(performed)).count();
        let begun = count(&|performed| P::begun(&performed.effect).is_some());
        let lasting = count(&|performed| performed.lasts());
        let leads_with = outcome.performed.iter().find_map(|performed| P::leads_with(&performed.effect));
        let heard = outcome.performed.into_iter().map(|performed| performed.effect).filter(Ledger::concerns).collect();
        let after = self.places.number((index, after));
        let asked = matches!(action, Action::Request(..));
        Local {
            nothing: after == place && sent.is_empty() && doings.is_empty() && !asked,
            place: after,
            sent: sent.into(),
            doings: doings.into(),
            heard,
            leads_with,
            begun: u8::try_from(begun).unwrap_or(u8::MAX),
            lasting: u16::try_from(lasting).unwrap_or(u16::MAX),
        }
    }

    /// Extracts the distinct datagrams and the connection operations from a node's effects.
    fn sent(&mut self, node: NodeId, performed: &[Performed<P>]) -> (Vec<u32>, Vec<Doing>) {
        let (mut sent, mut doings) = (Vec::new(), Vec::new());
        for performed in performed {
            if let Effect::Close { peer } = &performed.effect {
                doings.push(Doing::Close(self.place_of(*peer)));
            }
            let Some(envelope) = performed.sent_by(node) else { continue };
            let (to, channel) = (self.place_of(envelope.to), P::channel(&envelope.message));
            let message = self.message(envelope);
            match channel {
                Channel::Stream => doings.push(Doing::Send(to, message)),
                Channel::Datagram if sent.contains(&message) => {}
                Channel::Datagram => sent.push(message),
            }
        }
        (sent, doings)
    }

    /// Returns the id of the ledger after a local transition.
    pub fn told(&mut self, ledger: u32, action: u32, local: u32) -> u32 {
        let action = self.actions.thing(action);
        let heard = &self.locals[local as usize].heard;
        if heard.is_empty() && !matches!(action, Action::Request(..)) {
            return ledger;
        }
        let key = (ledger, local);
        let sum = |(ledger, local): (u32, u32)| sum_of((ledger, local, 0));
        if let Some((_, after)) = self.tellings.find(sum(key), |(known, _)| *known == key) {
            return *after;
        }
        let mut after = self.ledgers.thing(ledger).clone();
        if let Action::Request(_, request) = action {
            P::asked_value(request).into_iter().for_each(|value| after.ask(value));
        }
        heard.iter().for_each(|effect| after.hear(action.node(), effect));
        let after = self.ledgers.number(after);
        self.tellings.insert_unique(sum(key), (key, after), |(key, _)| sum(*key));
        after
    }

    /// Checks for a lost acknowledged entry after a wipe or a leader change, and returns the id of the resulting
    /// ledger.
    pub fn after_loss(&mut self, config: &P::Config, ledger: u32, places: &[u32], lead: Option<(NodeId, Slot)>) -> u32 {
        let known = self.ledgers.thing(ledger);
        let disk = |id: NodeId| &self.places.thing(places[usize::from(self.place_of(id))]).1.disk;
        let Some(lost) = lost::<P>(config, known, lead, disk) else { return ledger };
        let mut after = known.clone();
        after.lose(lost);
        self.ledgers.number(after)
    }

    /// Returns the approximate memory use in bytes.
    pub fn bytes(&self) -> usize {
        // Double the inline sizes to account for heap data such as promises, votes and effects.
        let places = self.places.len() * size_of::<(u64, u8, Place<P>)>();
        let locals = self.locals.len() * (size_of::<Local<P>>() + size_of::<(Key, u32)>());
        let ledgers = self.ledgers.len() * size_of::<(u64, Ledger)>();
        let tellings = self.tellings.len() * size_of::<((u32, u32), u32)>();
        2 * (places + locals + ledgers + tellings)
    }
}

fn sum_of((place, action, crash_after): Key) -> u64 {
    mix(mix(u64::from(place) << 32 | u64::from(action)) ^ u64::from(crash_after))
}
