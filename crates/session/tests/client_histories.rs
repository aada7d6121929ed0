//! Compares the properties with a naive checker that knows only what clients sent and were told. The runs are random
//! walks with mistakes and wipes, which often break a property.

use crate::common::dice::Dice;
use crate::common::log::value;
use crate::common::long::usual_or_long;
use crate::common::walk::weighted_step;
use paxos_engine::node::{ClientStep, NodeId, Value};
use paxos_engine::world::{Action, NetworkKind, PrimaryOrder, Property, Step, World};
use paxos_protocols::log::{ClientCommand, ClientProtocol, KeyValue};
use paxos_protocols::{multipaxos, raft, zab};
use paxos_session::Session;
use paxos_session::scenario::{ScenarioProtocol, parse};

/// An operation on the only key. The empty text stands for no value, and times count steps.
#[derive(Clone, Debug)]
struct Operation {
    client: NodeId,
    sequence: u32,
    /// `None` for a read.
    writes: Option<String>,
    sent: usize,
    reply: Option<(usize, String)>,
}

/// Tries every order. An operation without a reply may be left out, and `is_checked` selects the replies that count.
fn has_order(operations: &[Operation], held: &str, is_checked: &dyn Fn(&Operation) -> bool) -> bool {
    let can_be_first = |(index, first): (usize, &Operation)| {
        let mut rest = operations.to_vec();
        rest.remove(index);
        rest.iter().all(|other| other.reply.as_ref().is_none_or(|(at, _)| *at > first.sent))
            && first.reply.as_ref().is_none_or(|(_, found)| found == held || !is_checked(first))
            && has_order(&rest, first.writes.as_deref().unwrap_or(held), is_checked)
    };
    operations.iter().all(|operation| operation.reply.is_none()) || operations.iter().enumerate().any(can_be_first)
}

/// Whether a read that has just been answered fails to reflect the replies before its request. If those contradict
/// each other, the read only has to follow the confirmed writes.
fn is_stale(history: &[Operation], read: &Operation) -> bool {
    let mut known: Vec<_> = history.iter().filter(|other| other.sent != read.sent).cloned().collect();
    known.iter_mut().for_each(|other| drop(other.reply.take_if(|(at, _)| *at > read.sent)));
    known.retain(|other| other.reply.is_some() || other.writes.is_some());
    let is_consistent = has_order(&known, "", &|_| true);
    known.push(read.clone());
    !has_order(&known, "", &|operation| is_consistent || operation.sent == read.sent)
}

/// Whether the replies have no order, although those to writes alone have one.
fn has_contradicted_read(history: &[Operation]) -> bool {
    !has_order(history, "", &|_| true) && has_order(history, "", &|operation| operation.writes.is_some())
}

const MAX_OPERATIONS: usize = 7;

struct Walk<P: ClientProtocol> {
    world: World<P>,
    dice: Dice,
    history: Vec<Operation>,
    has_stale_read: bool,
}

impl<P: ClientProtocol + ScenarioProtocol> Walk<P> {
    fn new(settings: &str, seed: u64) -> Self {
        let scenario = parse(&format!("paxos 1\n{settings}\nclients 3\n")).expect("a scenario");
        let world = World::new(P::config(&scenario.settings), NetworkKind::Bag);
        Self { world, dice: Dice(seed), history: Vec::new(), has_stale_read: false }
    }

    fn requests(&mut self) -> Vec<(NodeId, Value)> {
        let operations = ["x?", "x?", "x?", "x=1", "x=2", "x=3", "x="];
        let clients = NodeId::clients(3).filter(|_| self.history.len() < MAX_OPERATIONS);
        clients.map(|client| (client, value(operations[self.dice.below(7) as usize]))).collect()
    }

    /// Picks mostly deliveries. One server at a time is slow, so that others overtake it.
    fn pick(&mut self, slow: NodeId, wipes: bool) -> Option<Step<P>> {
        let requests = self.requests();
        let is_slow = |from: NodeId, to: NodeId| [from, to].contains(&slow) && !from.is_client() && !to.is_client();
        weighted_step(&self.world, &requests, &mut self.dice, 200, |action| match action {
            Action::Deliver(envelope) if is_slow(envelope.from, envelope.to) => 0,
            Action::Deliver(_) | Action::Notice { .. } => 300,
            Action::Restart(_) => 40,
            Action::RestartWiped(_) if wipes => 80,
            Action::Fire(..) | Action::Request(..) => 15,
            Action::Drop(_) | Action::Duplicate(_) => 4,
            Action::Crash(node) if wipes && node.is_client() => 4,
            Action::Crash(_) => 1,
            _ => 0,
        })
    }

    /// Takes a step, and returns whether a reply was sent or received.
    fn take(&mut self, step: &Step<P>, now: usize) -> bool {
        let (outcome, node) = (self.world.apply(step).expect("the step is enabled"), step.action.node());
        let mut has_reply = false;
        for client_step in outcome.performed.iter().filter_map(|performed| P::client_step(&performed.effect)) {
            let (client, sequence, answer) = match client_step {
                ClientStep::Sends { request, command } if matches!(step.action, Action::Request(..)) => {
                    let writes = request.as_str().strip_prefix("x=").map(str::to_owned);
                    let (client, sequence) = ClientCommand::number_of(&command).expect("a numbered command");
                    self.history.push(Operation { client, sequence, writes, sent: now, reply: None });
                    continue;
                }
                ClientStep::Replies { client, sequence, answer } => (client, Some(sequence), answer),
                ClientStep::Receives { answer, .. } => (node, None, answer),
                _ => continue,
            };
            let index = self.history.iter().rposition(|one| one.client == client).expect("a request");
            let mut answered = self.history[index].clone();
            let earlier = answered.reply.replace((now, answer.map_or_else(String::new, |found| found.to_string())));
            if earlier.is_none() && sequence.is_none_or(|sequence| sequence == answered.sequence) {
                self.has_stale_read |= answered.writes.is_none() && is_stale(&self.history, &answered);
            }
            if node == client {
                self.history[index] = answered;
                self.has_stale_read |= has_contradicted_read(&self.history);
            }
            has_reply = true;
        }
        has_reply
    }

    fn is_broken(&self, property: Property) -> bool {
        let quorums = P::quorums(self.world.config());
        property.check(self.world.ledger(), quorums, self.world.acceptor_count()).is_some()
    }

    fn compare(&self, context: &str) {
        let (properties, history) = (Property::of(P::NAME), &self.history);
        if properties.contains(&Property::FreshReads) {
            assert_eq!(self.is_broken(Property::FreshReads), self.has_stale_read, "{context}: {history:#?}");
        }
        let promises = [PrimaryOrder::AnsweredKept, PrimaryOrder::DoneOnce].map(Property::Order);
        let mut promises = promises.into_iter().chain([Property::FreshReads]).filter(|one| properties.contains(one));
        let is_reported = promises.any(|property| self.is_broken(property));
        assert!(is_reported || has_order(history, "", &|_| true), "{context}: nothing is broken: {history:#?}");
    }
}

/// Returns the numbers of walks with a stale read, with another history that has no order, and with a correct history.
fn walk<P: ClientProtocol + ScenarioProtocol>(protocol: &str, settings: &[&str]) -> [usize; 3] {
    let mut counts = [0; 3];
    // These walks have rare histories: a read that only a later reply exposes, and two commands with one number.
    for seed in (0..usual_or_long(120, 4_000)).chain([14_895, 16_469, 19_722]) {
        let (setting, wipes) = (settings[seed as usize / 2 % settings.len()], seed % 2 == 1);
        let mut walk = Walk::<P>::new(&format!("protocol {protocol}\n{setting}"), seed);
        let mut slow = NodeId::FIRST;
        for now in 0..400 {
            if now % 80 == 0 {
                slow = NodeId::new(1 + walk.dice.below(4) as u8).expect("a server, or none of the three");
            }
            let Some(step) = walk.pick(slow, wipes) else { break };
            if walk.take(&step, now) {
                walk.compare(&format!("seed {seed}, {setting}"));
            }
        }
        let is_correct = has_order(&walk.history, "", &|_| true);
        if !wipes && !setting.contains("variant") {
            assert!(is_correct && !Property::of(P::NAME).iter().any(|property| walk.is_broken(*property)), "{seed}");
        }
        counts[if walk.has_stale_read { 0 } else { 1 + usize::from(is_correct) }] += 1;
    }
    counts
}

#[test]
fn rafts_properties_agree_with_its_clients() {
    let settings = [
        "read-index",
        "variant read-unconfirmed",
        "read-index\nvariant early-read",
        "snapshots 1\nvariant apply-twice",
        "variant vote-any-log",
    ];
    let counts = walk::<raft::Raft>("raft", &settings);
    assert!(!counts.contains(&0), "{counts:?}");
}

#[test]
fn the_properties_of_multi_paxos_agree_with_its_clients() {
    let settings = ["lease", "lease\nvariant long-lease", "snapshots 1\nvariant apply-twice", "variant lose-vote"];
    let counts = walk::<multipaxos::MultiPaxos<KeyValue>>("multipaxos", &settings);
    assert!(!counts.contains(&0), "{counts:?}");
}

#[test]
fn zabs_properties_agree_with_its_clients() {
    let settings = ["nodes 1", "nodes 1\nvariant apply-twice", "election oracle"];
    let counts = walk::<zab::Zab<KeyValue>>("zab", &settings);
    assert!(counts[0] + counts[1] > 0 && counts[2] > 0, "{counts:?}");
}

/// Forged replies make many more kinds of histories than a protocol's mistakes do.
#[test]
fn reads_are_judged_correctly_whatever_the_replies_say() {
    let mut counts = [0; 2];
    for seed in 0..usual_or_long(500, 30_000) {
        let mut walk = Walk::<raft::Raft>::new("protocol raft\nnodes 1", seed);
        walk.take(&Step { action: Action::Fire(NodeId::FIRST, raft::Timer::Election), crash_after: None }, 0);
        for now in 1..60 {
            let requests = walk.requests();
            let picked = weighted_step(&walk.world, &requests, &mut walk.dice, u64::MAX, |action| match action {
                Action::Deliver(_) | Action::Request(..) | Action::Restart(_) => 20,
                Action::Crash(node) => node.is_client().into(),
                _ => 0,
            });
            let Some(mut step) = picked else { break };
            if let Action::Deliver(envelope) = &step.action
                && let raft::Message::Reply { sequence, .. } = envelope.message
                && walk.dice.below(4) == 0
            {
                let answer = Some(walk.dice.below(4)).filter(|number| *number > 0).map(|n| value(&n.to_string()));
                step.action = Action::DeliverAltered(envelope.clone(), raft::Message::Reply { sequence, answer });
            }
            if walk.take(&step, now) {
                assert_eq!(walk.is_broken(Property::FreshReads), walk.has_stale_read, "{seed}: {:#?}", walk.history);
            }
        }
        counts[usize::from(walk.has_stale_read)] += 1;
    }
    assert!(counts.iter().all(|count| *count >= 30), "{counts:?}");
}

/// Plays lines that are separated by semicolons, and returns the properties that break.
#[track_caller]
fn broken_by(lines: &str) -> Vec<&'static str> {
    let text = format!("paxos 1\n{}\n", lines.replace(';', "\n").replace('\'', "\""));
    let mut session = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error}")));
    session.play_out();
    for expected in session.expectations() {
        assert_eq!(expected.held, Some(true), "{}", expected.text);
    }
    session.history().events().flat_map(|event| event.newly_broken.clone()).map(Property::word).collect()
}

#[test]
fn a_read_that_misses_a_lost_write_is_stale_however_long_the_new_log_is() {
    let broken = broken_by(
        "protocol multipaxos; latency 10; timeout 400; isolate n3; fire n1; at 50 propose c1 'x=1'
         run until c1 answered 1; crash n1; wipe n2; heal; fire n3 election; propose c1 'y=1'; run until c1 answered 2
         propose c1 'y?'; run until c1 answered 3; expect fresh-reads holds
         propose c1 'x?'; run until c1 answered 4; expect c1 told nothing",
    );
    assert!(broken.contains(&"fresh-reads"), "{broken:?}");
}

#[test]
fn a_wiped_client_that_gets_its_old_reply_breaks_the_promise_of_the_new_request() {
    for (protocol, request, property) in [
        ("raft", "x?", "fresh-reads"),
        ("multipaxos", "x?", "fresh-reads"),
        ("raft", "x=2", "answered-kept"),
        ("multipaxos", "x=2", "answered-kept"),
        ("zab", "x=2", "answered-kept"),
        ("zab", "x?", "answered-kept"),
    ] {
        let broken = broken_by(&format!(
            "protocol {protocol}; clients 2; propose c1 '{request}'; run until c1 answered 1
             propose c2 'x=1'; run until c2 answered 1; wipe c1; propose c1 '{request}'; run until c1 answered 1"
        ));
        assert_eq!(broken, [property], "{protocol}: {request}");
    }
}

#[test]
fn a_wiped_zookeeper_client_is_a_new_client() {
    let broken = broken_by(
        "protocol zookeeper; latency 10; timeout 400; run 1500; propose c1 'create /a'; run 300; propose c1 'set /a 1'
         run 300; wipe c1; run 1000; propose c1 'set /a 2'; run 300; propose c1 'set /a 1'; run 300
         expect n1 store '/a=1'",
    );
    assert_eq!(broken, [""; 0]);
}

#[test]
fn a_lagging_server_may_answer_a_read_of_a_key_that_has_not_changed() {
    let run = "protocol raft; clients 2; variant read-unconfirmed; latency 5; timeout 400; fire n1; run 50
               partition n1 c1 | n2 n3 c2; fire n2; run 50; propose c2 'y=1'; run until c2 answered 1";
    assert_eq!(broken_by(&format!("{run}; propose c1 'x?'; run until c1 answered 1")), [""; 0]);
    assert_eq!(broken_by(&format!("{run}; propose c1 'y?'; run until c1 answered 1")), ["fresh-reads"]);
}

#[test]
fn a_stale_read_is_found_long_after_the_write_that_it_misses() {
    let reads: String = (2..100).map(|count| format!("propose c2 'k?'; run until c2 answered {count};")).collect();
    let broken = broken_by(&format!(
        "protocol raft; clients 3; variant read-unconfirmed; snapshots 10; latency 5; timeout 400; fire n1; run 50
         propose c1 'k=1'; run 7; crash c1; run 200; partition n1 c3 | n2 n3 c2; fire n2; run 50
         propose c2 'k=2'; run until c2 answered 1; {reads} expect fresh-reads holds
         propose c3 'k?'; run until c3 answered 1; expect c3 told '1'"
    ));
    assert_eq!(broken, ["fresh-reads"]);
}
