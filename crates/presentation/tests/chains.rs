//! Checks every step of every chain against the events and states of the gallery and of random runs with faults.
//!
//! The checks read the run again, and share no code with the chains.

use crate::common::long::usual_or_long;
use paxos_engine::node::{Ballot, Kind, NodeId, Value, Vote};
use paxos_engine::specs::ProtocolName;
use paxos_presentation::explain::chain::ChainWriter;
use paxos_presentation::i18n::Lang;
use paxos_protocols::log::LogEntry;
use paxos_protocols::synod::Reason;
use paxos_session::chaos::{ChaosConfig, run};
use paxos_session::edits::Edit;
use paxos_session::scenario::{gallery, parse};
use paxos_session::why::{Chain, Chains, Fact, Link, MAX_CHAIN_STEPS, Mishap, Objection, Step};
use paxos_session::{
    CellView, EntryView, EventKind, EventView, ReasonView, RoleView, Session, TraceView, View, WrittenView,
};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A step with the run around it.
struct Witness<'a> {
    session: &'a Session,
    step: &'a Step,
    event: Rc<EventView>,
}

impl Witness<'_> {
    fn before(&self) -> View {
        self.session.view_at(self.step.event)
    }

    fn after(&self) -> View {
        self.session.view_at(self.step.event + 1)
    }

    fn is_own(&self) -> bool {
        self.event.node == Some(self.step.node)
    }

    fn sends(&self, is_wanted: impl Fn(&TraceView) -> bool) -> bool {
        let is_sent =
            self.event.sent.iter().filter_map(|id| self.session.history().message(*id)).any(|it| is_wanted(&it));
        // A node sends itself nothing, and a crash can cut a step short.
        self.is_own() && (is_sent || self.event.sent.is_empty() || self.event.crashed_after.is_some())
    }

    /// Returns the messages that the step's event and the earlier ones have delivered to a node.
    fn received(&self, node: NodeId) -> impl Iterator<Item = Rc<TraceView>> {
        let has_arrived =
            |it: &TraceView| it.end.as_ref().is_some_and(|end| end.lost.is_none() && end.event <= self.step.event);
        self.session.history().messages().filter(move |it| it.name.to == node && has_arrived(it))
    }

    fn promises(&self, ballot: Ballot) -> Vec<Rc<TraceView>> {
        let is_promise = |it: &Rc<TraceView>| it.name.label.kind == Kind::Promise && it.name.label.ballot == ballot;
        // After a wipe, a proposer may use a ballot a second time.
        let wipes = |event: &EventView| event.node == Some(ballot.node) && event.what == EventKind::Wiped;
        let events = self.session.history().events().take(self.step.event).enumerate();
        let since = events.filter(|(_, event)| wipes(event)).last().map_or(0, |(index, _)| index);
        let is_recent = |it: &Rc<TraceView>| it.end.as_ref().is_some_and(|end| end.event > since);
        self.received(ballot.node).filter(is_promise).filter(is_recent).collect()
    }

    fn has_voted(&self, node: NodeId, is_wanted: impl Fn(&Vote) -> bool) -> bool {
        // A mistake may keep a vote from the disk.
        let has_mistake = !self.after().variants.is_empty();
        let is_stored = |write: &WrittenView| matches!(write, WrittenView::Voted(_, vote) if is_wanted(vote));
        let is_cast =
            |reason: &ReasonView| matches!(reason, ReasonView::Synod(Reason::Voted { vote, .. }) if is_wanted(vote));
        let mut own = self.session.history().events().take(self.step.event + 1).filter(|it| it.node == Some(node));
        own.any(|event| event.written.iter().any(is_stored) || (has_mistake && event.reasons.iter().any(is_cast)))
    }

    fn has_answered_or_sent(&self, kind: Kind, ballot: Ballot) -> bool {
        self.sends(|it| it.name.label.kind == kind && it.name.label.ballot.round == ballot.round)
    }

    fn leads(&self, ballot: Ballot) -> bool {
        let view = self.after();
        let led = view.node(self.step.node).and_then(|node| node.server.as_ref()?.leads());
        led == Some(ballot) || view.protocol == ProtocolName::of_code() || self.event.crashed_after.is_some()
    }

    fn is_true(&self) -> bool {
        let node = self.step.node;
        let what = &self.event.what;
        match &self.step.fact {
            Fact::Crashes => self.is_own() && self.after().node(node).is_some_and(|it| !it.up),
            Fact::Restarts => self.is_own() && *what == EventKind::Restarted,
            Fact::Wiped => self.is_own() && *what == EventKind::Wiped,
            Fact::Paused => self.is_own() && matches!(what, EventKind::Paused(_)),
            Fact::Cut { links, .. } => links.iter().all(|link| self.after().cuts.contains(link)),
            Fact::Severed(peer) => *what == EventKind::Broken(node, *peer),
            Fact::Forged(_) => matches!(what, EventKind::Altered(_)),
            Fact::Errs(variant) => self.is_own() && self.after().variants.contains(variant),
            Fact::Forgets { vote: Some(value), .. } => {
                self.has_voted(node, |vote| vote.value == *value) && self.is_own() && self.comes_up()
            }
            Fact::Forgets { promise, .. } => {
                self.comes_up() && self.after().nodes[node.index()].disk_promised < *promise
            }
            Fact::Mishap { id, message, mishap, missed } => {
                let trace = self.session.history().message(*id).expect("a message");
                trace.name == *message
                    && self.befalls(&trace, *mishap)
                    && missed.iter().all(|it| self.lacks(node, &it.value))
            }
            Fact::Begins { ballot, .. } => self.has_answered_or_sent(Kind::Prepare, *ballot),
            Fact::Promises { ballot, reports } => {
                ballot.node == node
                    || self.sends(|it| it.name.label.ballot == *ballot && it.content.reported == *reports)
            }
            Fact::Refuses { ballot, promised } => {
                ballot.node == node
                    || self.sends(|it| it.name.label.ballot == *ballot && it.content.higher == Some(*promised))
            }
            Fact::IsFree { vote, .. } => {
                self.proposes(&vote.value) && self.promises(vote.ballot).iter().all(|it| it.content.reported.is_none())
            }
            Fact::Adopts { ballot, reported, .. } => {
                let mut reports = self.promises(*ballot).into_iter().filter_map(|it| it.content.reported.clone());
                self.proposes(&reported.value) && reports.all(|it| it.ballot <= reported.ballot)
            }
            Fact::Votes(vote) => self.is_own() && self.has_voted(node, |it| it == vote),
            Fact::Unheard { value, ballot } => {
                self.has_voted(node, |it| it.value == *value)
                    && self.promises(*ballot).iter().all(|it| it.name.from != node)
            }
            Fact::Scattered { value, voters } => {
                voters.iter().all(|voter| self.has_voted(*voter, |it| it.value == *value))
                    && self.after().chosen.iter().all(|it| it.vote.value != *value)
            }
            Fact::Chosen { vote, voters, .. } => {
                self.after().chosen.iter().any(|it| it.vote == *vote && it.voters == *voters)
            }
            Fact::Undecided => self.after().chosen.is_empty(),
            Fact::Unknown(_) => self.session.history().events().all(|event| event.decided.is_empty()),
            _ => self.is_true_of_a_log(),
        }
    }

    fn is_true_of_a_log(&self) -> bool {
        let node = self.step.node;
        let history = self.session.history();
        let is_committed =
            |value: &Value| history.decisions().iter().any(|it| it.0 <= self.step.event && it.1 == value);
        match &self.step.fact {
            Fact::Campaigns { ballot, has_timed_out } => {
                let is_timeout = matches!(self.event.what, EventKind::Fired(_)) && !self.event.commanded;
                self.sends(|it| it.name.label.ballot == *ballot) && is_timeout == *has_timed_out
            }
            Fact::Grants(ballot) => self.has_answered_or_sent(Kind::Vote, *ballot),
            Fact::Denies { ballot, objection } => {
                self.has_answered_or_sent(Kind::Deny, *ballot) && self.objects(*objection)
            }
            Fact::Prefers { candidate, is_newer } => {
                (*is_newer || *candidate > node)
                    && self.sends(|it| it.content.vote.is_some_and(|(_, it)| it.leader == *candidate))
            }
            Fact::Elected { ballot, voters } => {
                self.leads(*ballot) && voters.iter().all(|voter| *voter == node || self.is_supported(*voter, *ballot))
            }
            Fact::HasSynchronized(follower) => {
                self.received(node).any(|it| it.name.from == *follower && it.name.label.kind == Kind::Ack)
            }
            Fact::StillLeads(ballot) => self.leads(*ballot),
            Fact::Unelected(round) => {
                let view = self.after();
                let mut roles = view.nodes.iter().filter_map(|it| it.server.as_ref()?.role.as_ref());
                !roles.any(|role| matches!(role, RoleView::Leader(it, _) if it.round == *round))
            }
            // The view shows disks, which a mistake may leave unwritten.
            Fact::Appends(entry) if self.event.written.is_empty() && self.proposes(&entry.value) => true,
            Fact::Appends(entry) | Fact::Stores(entry) => {
                self.is_own() && self.may_hold(&self.after(), node, &entry.value)
            }
            Fact::Discards(entry) => {
                self.may_hold(&self.before(), node, &entry.value) && !self.event.written.is_empty()
            }
            Fact::CannotCommit(entry) => {
                self.after().nodes[node.index()].server.as_ref().is_some_and(|it| it.term() > entry.round)
            }
            Fact::GrantsDespite { value, ballot } => {
                self.may_hold(&self.after(), node, value) && self.has_answered_or_sent(Kind::Vote, *ballot)
            }
            Fact::LeadsWithout { value, ballot } => self.leads(*ballot) && self.lacks(node, value),
            Fact::Inherits(value) => {
                self.may_hold(&self.after(), node, value) || self.sends(|it| it.content.value.as_ref() == Some(value))
            }
            Fact::Committed { slot, value, holders } => {
                let after = self.after();
                self.event.newly_chosen.iter().any(|it| it.0 == *slot && it.1.value == *value)
                    && holders.iter().all(|holder| self.may_hold(&after, *holder, value))
            }
            Fact::Reads { missed, applied, .. } => {
                let view = self.after();
                let has_applied = view.nodes[node.index()].server.as_ref().is_some_and(|it| it.commit >= *applied);
                (has_applied || self.event.crashed_after.is_some()) && missed.iter().all(is_committed)
            }
            Fact::Lags(value) => is_committed(value) && self.may_hold(&self.after(), node, value),
            Fact::Asks(value) => self.event.what == EventKind::Proposed(value.clone()),
            Fact::Answered { answer, .. } => self.event.reasons.iter().any(|it| it.told() == Some(answer)),
            Fact::Breaks { property, .. } => self.event.newly_broken.contains(property),
            Fact::Receives(name) => self
                .received(node)
                .any(|it| it.name == *name && it.end.as_ref().is_some_and(|end| end.event == self.step.event)),
            Fact::TimesOut => matches!(self.event.what, EventKind::Fired(_)),
            Fact::Saves(_) => self.event.written.iter().any(|it| matches!(it, WrittenView::Custom(_))),
            Fact::MissesExpiry => {
                history.times_told(node, &Value::new("Expired").expect("a value"), self.step.event) == 0
            }
            Fact::Looks { .. } | Fact::IsNamed | Fact::Disconnected(_) | Fact::Expires(_) => {
                self.is_own() && self.gives_its_reason()
            }
            other => panic!("{other:?} is only for looking up, and belongs in no chain"),
        }
    }

    fn is_supported(&self, voter: NodeId, ballot: Ballot) -> bool {
        let is_support = |it: &TraceView| matches!(it.name.label.kind, Kind::Vote | Kind::Promise | Kind::Ack);
        self.received(ballot.node).any(|it| it.name.from == voter && it.name.label.ballot == ballot && is_support(&it))
    }

    fn comes_up(&self) -> bool {
        matches!(self.event.what, EventKind::Restarted | EventKind::Wiped)
    }

    fn proposes(&self, value: &Value) -> bool {
        self.sends(|it| it.name.label.kind == Kind::Accept && it.content.value.as_ref() == Some(value))
    }

    fn gives_its_reason(&self) -> bool {
        let name = match self.step.fact {
            Fact::Looks { .. } => "Looks",
            Fact::IsNamed => "Leads",
            Fact::Disconnected(_) => "LosesConnection",
            _ => "Expires",
        };
        format!("{:?}", self.event.reasons).contains(name)
    }

    fn objects(&self, objection: Objection) -> bool {
        let view = self.after();
        let own = &view.nodes[self.step.node.index()];
        match objection {
            Objection::VotedFor(other) => own.disk_promised.is_none_or(|it| it.node == other),
            Objection::OlderLog { own: end, .. } => own.server.as_ref().is_some_and(|it| it.log_end() == end),
            Objection::HasLeader => true,
        }
    }

    fn befalls(&self, trace: &TraceView, mishap: Mishap) -> bool {
        let end = trace.end.as_ref().filter(|end| end.event <= self.step.event);
        match mishap {
            Mishap::Lost(cause) => end.is_some_and(|end| end.event == self.step.event && end.lost == Some(cause)),
            Mishap::Delayed(ticks) => end.is_none() && trace.due_tick > trace.sent.tick + u64::from(ticks) - 1,
            Mishap::Held => matches!(self.event.what, EventKind::Held(_)),
            Mishap::Late => end.is_none() && trace.sent_by <= self.step.event,
        }
    }

    fn lacks(&self, node: NodeId, value: &Value) -> bool {
        let view = self.after();
        match view.log {
            Some(_) => LogEntry::is_no_op(value) || !cells(&view, node).any(|cell| is_of(cell, value)),
            None => view.nodes[node.index()].disk_vote.as_ref().is_none_or(|vote| vote.value != *value),
        }
    }

    /// A snapshot, or the part of the log that the view omits, may have any value.
    fn may_hold(&self, view: &View, node: NodeId, value: &Value) -> bool {
        let is_hidden = view.log.as_ref().is_none_or(|log| log.from > 0) || self.event.crashed_after.is_some();
        is_hidden || cells(view, node).any(|cell| *cell == CellView::Snapshot || is_of(cell, value))
    }
}

fn cells(view: &View, node: NodeId) -> impl Iterator<Item = &CellView> {
    view.log.iter().flat_map(|log| &log.slots).map(move |slot| &slot.servers[node.index()])
}

fn is_of(cell: &CellView, value: &Value) -> bool {
    let (CellView::Vote { entry, .. } | CellView::Late { entry, .. }) = cell else { return false };
    match entry {
        EntryView::NoOp => LogEntry::is_no_op(value),
        EntryView::Command { client, sequence, operation } => {
            value.as_str() == format!("{operation} #{client}.{sequence}")
        }
    }
}

/// Checks the chain of each outcome, and the chain of each of its steps. Returns the kinds of step that it has seen.
fn check_run(session: &Session, name: &str) -> BTreeSet<String> {
    let history = session.history();
    let chains = Chains::new(history, history.event_count());
    let first: Vec<Chain> = chains.outcomes().iter().map(|outcome| chains.chain(outcome)).collect();
    let again: Vec<Chain> = first.iter().flat_map(|it| &it.links).map(|link| chains.chain(&link.step)).collect();
    let mut checked: Vec<&Step> = Vec::new();
    for chain in first.iter().chain(&again) {
        assert!((1..=MAX_CHAIN_STEPS).contains(&chain.links.len()), "{name}: {chain:#?}");
        assert!(chain.links.is_sorted_by_key(|link| link.step.event), "{name}: {chain:#?}");
        for step in chain.links.iter().map(|link| &link.step).chain([&chain.outcome]) {
            if !checked.contains(&step) {
                check_step(session, step, name);
                checked.push(step);
            }
        }
    }
    let kind = |step: &&Step| format!("{:?}", step.fact).chars().take_while(char::is_ascii_alphabetic).collect();
    checked.iter().map(kind).collect()
}

fn check_step(session: &Session, step: &Step, name: &str) {
    let event = session.history().event(step.event).expect("an event");
    let witness = Witness { session, step, event };
    assert!(witness.is_true(), "{name}: {step:?} is false at {:?}", witness.event);
    for lang in Lang::ALL {
        let writer = ChainWriter { protocol: session.scenario().settings.protocol, lang };
        let heading = writer.heading(step);
        for text in [writer.sentence(step), heading.title, heading.question] {
            let is_data =
                matches!(step.fact, Fact::Saves(_) | Fact::Committed { .. } | Fact::Answered { .. } | Fact::Asks(_));
            assert!(is_data || !text.contains('{'), "{name}: {text}");
        }
    }
}

fn played(text: &str) -> Session {
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_out();
    session
}

#[test]
fn every_step_is_true_in_the_gallery() {
    let seen: BTreeSet<String> =
        gallery().iter().flat_map(|entry| check_run(&played(entry.text), entry.name)).collect();
    let expected = "Breaks CannotCommit Forged Forgets GrantsDespite Inherits Receives Saves StillLeads";
    assert!(expected.split(' ').all(|kind| seen.contains(kind)), "the gallery has only {seen:?}");
}

#[test]
fn every_step_is_true_in_random_runs_with_faults() {
    for (head, expected) in [
        ("protocol synod", "Adopts Chosen IsFree Mishap Refuses Unheard"),
        ("protocol synod\nallow wipes 3", "Adopts Forgets"),
        ("protocol multipaxos\nclients 2", "Answered Campaigns Committed Elected Inherits Mishap"),
        ("protocol raft\nclients 2", "Answered Committed Denies Discards Elected LeadsWithout"),
        ("protocol zab\nclients 2", "Answered Committed Elected Looks Prefers"),
        ("protocol zookeeper\nclients 2", "Answered Committed Disconnected Elected Reads"),
    ] {
        let config = ChaosConfig::of(&parse(&format!("paxos 1\n{head}")).expect("a scenario"));
        let runs =
            if config.settings().protocol.keeps_log() { usual_or_long(20, 200) } else { usual_or_long(60, 2_000) };
        let mut seen = BTreeSet::new();
        for seed in 0..runs {
            seen.extend(check_random_run(&config, seed, head));
        }
        assert!(expected.split(' ').all(|kind| seen.contains(kind)), "{head} has only {seen:?}");
    }
}

#[test]
fn every_step_is_true_under_each_mistake() {
    let mut seen = BTreeSet::new();
    for protocol in ProtocolName::ALL {
        for variant in protocol.spec().mistakes {
            let head = format!("paxos 1\nprotocol {}\nvariant {}", protocol.word(), variant.word());
            // Some mistakes need a setting, and the gallery has those.
            let Ok(scenario) = parse(&head) else { continue };
            let config = ChaosConfig::of(&scenario);
            for seed in 0..usual_or_long(2, 20) {
                seen.extend(check_random_run(&config, seed, &head));
            }
        }
    }
    assert!(seen.contains("Errs"), "no chain has a mistake");
}

fn check_random_run(config: &ChaosConfig, seed: u64, name: &str) -> BTreeSet<String> {
    let mut session = Session::new(run(config, seed).script.to_scenario(None));
    session.play_out();
    check_run(&session, &format!("{name}, seed {seed}"))
}

#[test]
fn every_step_from_a_drop_to_its_new_outcome_is_true() {
    let failover = "protocol raft\nlatency 6..9\nat 0 fire n1\nat 50 propose c1 \"x=1\"\nat 68 crash n1\nrun to 500";
    let duel = "latency 6..9\nseed 5\nat 0 propose n1 \"blue\"\nat 17 propose n3 \"green\"\nrun";
    for text in [duel, failover] {
        let old = played(&format!("paxos 1\n{text}"));
        let previewer = old.previewer().expect("a previewer");
        let mut turns = 0;
        for edit in (0..old.history().message_count().min(20) as u32).map(Edit::Drop) {
            let Some(consequence) = previewer.preview(&edit).filter(|it| it.is_caused()) else { continue };
            let mut new = old.clone();
            new.edit(&edit).expect("an edit");
            new.play_out();
            let [before, after] = [&old, &new].map(|run| Chains::new(run.history(), usize::MAX));
            let Some(turn) = after.turn(&before, &consequence.change) else { continue };
            let is_drop = |link: &Link| matches!(link.step.fact, Fact::Mishap { id, .. } if Edit::Drop(id) == edit);
            assert!(turn.chain.links.iter().any(is_drop), "{edit:?}: {turn:#?}");
            turn.chain.links.iter().for_each(|link| check_step(&new, &link.step, text));
            turn.chain.links.iter().flat_map(|link| &link.before).for_each(|before| check_step(&old, before, text));
            turns += 1;
        }
        assert!(turns > 0, "no drop turns {text}");
    }
}

#[test]
fn the_first_decision_that_differs_says_what_happened_before() {
    let old = played("paxos 1\nlatency 6..9\nseed 5\nat 0 propose n1 \"blue\"\nat 17 propose n3 \"green\"\nrun");
    let accept = old.history().messages().position(|it| it.name.to_string().starts_with("n1->n2 accept"));
    let edit = Edit::Drop(accept.expect("an accept") as u32);
    let change = old.previewer().and_then(|it| it.preview(&edit)).expect("a preview").change;
    let mut new = old.clone();
    new.edit(&edit).expect("an edit");
    new.play_out();
    let [before, after] = [&old, &new].map(|run| Chains::new(run.history(), usize::MAX));
    let chain = after.turn(&before, &change).expect("a turn").chain;
    let writer = ChainWriter { protocol: old.scenario().settings.protocol, lang: Lang::En };
    let pairs =
        chain.links.iter().filter_map(|it| Some([writer.sentence(&it.step), writer.verdict(it.before.as_ref()?)]));
    assert_eq!(
        pairs.collect::<Vec<_>>(),
        [["n3 hears of no vote, so it may propose “green”.", "it had to propose “blue”."]]
    );
}

fn last_chain(text: &str) -> Vec<String> {
    let session = played(&format!("paxos 1\n{text}"));
    let chains = Chains::new(session.history(), usize::MAX);
    let writer = ChainWriter { protocol: session.scenario().settings.protocol, lang: Lang::En };
    let chain = chains.chain(chains.outcomes().last().expect("an outcome"));
    chain.links.iter().map(|link| writer.sentence(&link.step)).collect()
}

const DUEL: &str = "latency 10\ntimeout 900\nat 0 propose n1 \"blue\"\nat 24 propose n3 \"green\"\nrun to 200";

#[test]
fn a_forced_proposal_rests_on_the_reported_vote() {
    assert_eq!(
        last_chain(&DUEL.replace("at 0", "at 0 lose n1->n3 accept\nlose n3->n1 prepare\nlose n1->n3 chosen\n")),
        [
            "n3 wants “green”, but must first ask about earlier votes.",
            "n2 votes for “blue” in 1.n1.",
            "n2’s promise reports its vote for “blue”.",
            "n3 must propose the reported “blue”, although it wanted “green”.",
        ]
    );
}

#[test]
fn a_free_proposal_rests_on_the_vote_that_it_missed() {
    let edits = "at 0 lose n1->n2 accept\nlose n1->n3 accept\ndelay n1->n3 promise by 50\n";
    assert_eq!(
        last_chain(&DUEL.replace("at 0", edits)),
        [
            "n1’s accept to n2 is dropped, so n2 misses “blue”.",
            "n1 voted for “blue”, but n3 goes ahead without hearing that.",
            "n3 hears of no vote, so it may propose “green”.",
            "n1 and n3 vote for “green” in 2.n3, so it is chosen.",
        ]
    );
}
