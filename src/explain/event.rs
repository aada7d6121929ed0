//! Turns an event into sentences that say what happened, why, and by which rule.

mod assumptions;
mod network;

use self::assumptions::UntoleratedFaults;
use super::faults::forged;
use super::proof::breach_text;
use super::rules::{Rule, RuleLine};
use crate::engine::node::{Ballot, Kind, NodeId, Quorums, TimerPurpose, Variants, Vote};
use crate::engine::sim::{Command, LossCause, NetworkLink};
use crate::i18n::fill::fill;
use crate::i18n::lab::LabStepWords;
use crate::i18n::naming::{
    command_name, group_list, link_list, node_list, property_name, refusal_text, trace_title, vote_text, with_route,
};
use crate::i18n::why::{StepWords, WhyWords};
use crate::i18n::{Lang, faults};
use crate::protocols::log::words::LogStepWords;
use crate::protocols::synod::{BallotCause, ONLY_SLOT, Reason};
use crate::session::{EventKind, EventView, ReasonView, RunHistory, TraceView, View};
use std::fmt::Display;

/// An explanation of one thing that happened in an event.
#[derive(Clone, PartialEq, Debug)]
pub struct Sentence {
    /// The opening statement, which says what happened.
    pub lead: String,
    /// The reason that follows the lead.
    pub why: String,
    /// The line of pseudocode to highlight.
    pub line: Option<RuleLine>,
    /// The importance. The sentence with the highest weight is shown first.
    pub weight: u8,
    /// Whether to show the sentence as a warning.
    pub bad: bool,
}

pub(crate) type Placeholders<'a> = &'a [(&'a str, &'a dyn Display)];

/// Explains an event. The most important sentence comes first, and the others keep their order.
pub fn sentences(lang: Lang, event: &EventView, history: RunHistory<'_>, view: &View) -> Vec<Sentence> {
    let came = match event.what {
        EventKind::Delivered(id) => history.message(id).map(|trace| (trace.name.from, trace.name.label.kind)),
        _ => None,
    };
    let notified = came.is_some_and(|(_, kind)| kind == Kind::Chosen);
    let variants: Variants = view.variants.iter().copied().collect();
    let quorums = view.quorum_sizes;
    let faults = UntoleratedFaults::up_to(event, history);
    let sure = variants.is_empty() && quorums.intersect(view.voter_count) && !faults.server_wiped && !faults.forged;
    let (of_log, zab) = (view.protocol.keeps_log(), view.protocol.broadcasts());
    let words = StepWords::of(lang);
    let node = event.node;
    let explainer = EventExplainer {
        lang,
        words,
        node,
        event,
        history,
        view,
        received: came,
        notified,
        of_log,
        zab,
        variants,
        quorums,
        faults,
        guarantees_apply: sure,
    };
    let mut all = Vec::with_capacity(event.reasons.len() + 2);
    all.extend(explainer.explain_event(event, view));
    all.extend(
        event
            .reasons
            .iter()
            .filter(|reason| !explainer.is_redundant(reason))
            .map(|reason| explainer.explain_reason(reason)),
    );
    all.extend(event.vanished.iter().map(|(to, label)| explainer.vanished(*to, *label)));
    all.extend(event.newly_chosen.iter().map(|(slot, vote)| match view.log {
        Some(_) => explainer.chosen_in_log(*slot, vote),
        None => explainer.chosen(vote),
    }));
    for property in &event.newly_broken {
        let breach = view.properties.iter().find(|judged| judged.property == *property);
        let why = breach.and_then(|judged| judged.breach.as_ref()).map(|breach| breach_text(lang, breach));
        let name = property_name(lang, *property);
        let lead = fill(explainer.words.broken, &[("property", &name)]);
        all.push(Sentence { lead, why: why.unwrap_or_default(), line: None, weight: 110, bad: true });
    }
    if let Some(count) = event.crashed_after {
        let why = fill(explainer.words.crashed_after_why, &[("count", &count)]);
        all.push(Sentence {
            bad: true,
            ..explainer.sentence_with_reason(explainer.words.crashed_after, &[], why, Rule::Crash, 1, 92)
        });
    }
    if let Some(wanted) = event.wanted {
        let why = explainer.words.wanted_why.to_owned();
        all.push(Sentence {
            lead: fill(explainer.words.wanted, &[("moment", &wanted)]),
            why,
            line: None,
            weight: 1,
            bad: false,
        });
    }
    if let Some(first) = (0..all.len()).rev().max_by_key(|index| all[*index].weight) {
        all[..=first].rotate_right(1);
    }
    all
}

/// Returns the lead and the reason of the event's most important sentence.
pub fn sentence(lang: Lang, event: &EventView, history: RunHistory<'_>, view: &View) -> (String, String) {
    let first = sentences(lang, event, history, view).into_iter().next();
    first.map(|first| (first.lead, first.why)).unwrap_or_default()
}

/// Names the message that the event delivered. Returns `None` for other events.
pub fn occasion(lang: Lang, event: &EventView, history: RunHistory<'_>) -> Option<String> {
    let EventKind::Delivered(id) = event.what else { return None };
    let trace = history.message_at(id, history.event_count())?;
    let title = with_route(lang, &trace_title(lang, &trace), &trace.name);
    Some(fill(StepWords::of(lang).delivered, &[("message", &title), ("to", &trace.name.to)]))
}

/// The context for explaining one event.
pub(crate) struct EventExplainer<'a> {
    pub(crate) lang: Lang,
    pub(crate) words: &'static StepWords,
    pub(crate) node: Option<NodeId>,
    pub(crate) event: &'a EventView,
    pub(crate) history: RunHistory<'a>,
    /// The state after the event.
    pub(crate) view: &'a View,
    /// The sender and kind of the delivered message, if any.
    pub(crate) received: Option<(NodeId, Kind)>,
    /// Whether the event delivered a `Chosen` message.
    notified: bool,
    /// Whether the protocol replicates a log.
    of_log: bool,
    /// Whether the protocol is Zab or is built on it.
    pub(crate) zab: bool,
    pub(crate) variants: Variants,
    pub(crate) quorums: Quorums,
    pub(crate) faults: UntoleratedFaults,
    /// Whether the protocol's guarantees apply so far: no mistake is on, quorums intersect, no server lost its disk and
    /// no forged message arrived.
    pub(crate) guarantees_apply: bool,
}

impl EventExplainer<'_> {
    /// Whether the event happened at `node`.
    pub(crate) fn is_about(&self, node: NodeId) -> bool {
        self.node == Some(node)
    }

    fn node_name(&self) -> String {
        self.node.map(|node| node.to_string()).unwrap_or_default()
    }

    /// Builds a sentence from a lead template and a finished reason. `{node}` stands for the event's node.
    fn sentence_with_reason(
        &self,
        lead: &str,
        gaps: Placeholders<'_>,
        why: String,
        rule: Rule,
        line: u8,
        weight: u8,
    ) -> Sentence {
        let node = self.node_name();
        let mut all: Vec<(&str, &dyn Display)> = vec![("node", &node)];
        all.extend_from_slice(gaps);
        Sentence { lead: fill(lead, &all), why, line: Some(RuleLine { rule, line }), weight, bad: false }
    }

    pub(crate) fn sentence(
        &self,
        lead: &str,
        why: &str,
        gaps: Placeholders<'_>,
        rule: Rule,
        line: u8,
        weight: u8,
    ) -> Sentence {
        let node = self.node_name();
        let mut all: Vec<(&str, &dyn Display)> = vec![("node", &node)];
        all.extend_from_slice(gaps);
        self.sentence_with_reason(lead, gaps, fill(why, &all), rule, line, weight)
    }

    pub(crate) fn joined(&self, parts: &[String]) -> String {
        parts.join(self.lang.pick(" ", ""))
    }

    /// Names the sender, or says "its own acceptor" if the node sent the message to itself.
    pub(crate) fn acceptor(&self, from: NodeId) -> String {
        if Some(from) == self.node { WhyWords::of(self.lang).own_acceptor.to_owned() } else { from.to_string() }
    }

    pub(crate) fn proposer(&self, from: NodeId) -> String {
        if Some(from) == self.node { WhyWords::of(self.lang).own_proposer.to_owned() } else { from.to_string() }
    }

    fn chosen(&self, vote: &Vote) -> Sentence {
        let why = self.why_chosen(ONLY_SLOT, vote, self.view.node_count.into(), self.words.chosen_why);
        self.sentence_with_reason(self.words.chosen, &[("value", &vote.value)], why, Rule::Vote, 3, 95)
    }

    fn explain_event(&self, event: &EventView, view: &View) -> Option<Sentence> {
        let (words, lab) = (self.words, LabStepWords::of(self.lang));
        let trace = |id: u32| self.history.message_at(id, view.position);
        Some(match &event.what {
            EventKind::Proposed(_) => return None,
            // The crash cut the step short, and has its own sentence.
            EventKind::Delivered(_) | EventKind::Fired(_) if event.crashed_after.is_some() => return None,
            EventKind::Delivered(id) if event.reasons.is_empty() => {
                let trace = trace(*id)?;
                if trace.name.label.kind == Kind::Heartbeat {
                    return Some(self.hears_leader());
                }
                let gaps: Placeholders<'_> = &[("message", &self.message(&trace)), ("to", &trace.name.to)];
                Sentence {
                    line: None,
                    ..self.sentence(words.delivered, words.delivered_none, gaps, Rule::Network, 0, 10)
                }
            }
            EventKind::Delivered(_) => return None,
            EventKind::Lost(id, cause) => self.lost(&*trace(*id)?, *cause),
            // A copy carries the content as sent, even if the original was altered.
            EventKind::Duplicated(id, _) => self.duplicated(&*self.history.message(*id)?),
            EventKind::Altered(id) => self.altered(&*self.history.message(*id)?),
            EventKind::Held(id) => self.on_message(&*trace(*id)?, words.held, words.held_why, 3),
            EventKind::Released(id) => self.released(&*trace(*id)?),
            EventKind::Fired(TimerPurpose::Heartbeat) if !self.zab && !self.resigns() => self.heartbeat(),
            EventKind::Fired(_) if !event.reasons.is_empty() => return None,
            EventKind::Fired(_) if self.of_log => {
                Sentence { line: None, ..self.sentence(words.fired, words.fired_why, &[], Rule::Timer, 0, 20) }
            }
            EventKind::Fired(_) => self.sentence(words.fired, words.nothing_to_retry_why, &[], Rule::Timer, 2, 20),
            // The node's own reasons explain the closed connection.
            EventKind::Noticed(_) => return None,
            EventKind::Paused(until) => self.paused(*until),
            EventKind::Woke => self.woke(),
            EventKind::Crashed => {
                let kept = self.disk_contents(view);
                let why = match (self.of_log, self.is_client()) {
                    (true, true) => LogStepWords::of(self.lang).crashed_client_why,
                    (true, false) => LogStepWords::of(self.lang).crashed_why,
                    _ => words.crashed_why,
                };
                self.sentence(words.crashed, why, &[("kept", &kept)], Rule::Crash, 1, 60)
            }
            EventKind::Restarted if !event.reasons.is_empty() => return None,
            EventKind::Restarted => {
                let why = match self.restarted_in_log() {
                    Some(why) => why,
                    None if self.forgets() && !self.faults.node_wiped => lab.restarted_why,
                    None => words.restarted_why,
                };
                self.sentence(words.restarted, why, &[], Rule::Restart, 1, 60)
            }
            // No rule of the protocol covers a wipe.
            EventKind::Wiped => Sentence {
                bad: true,
                line: None,
                ..self.sentence(words.wiped, self.why_wiped(), &[], Rule::Restart, 1, 60)
            },
            EventKind::Rewired { command, cut, healed } => self.rewired(command, cut, healed),
            EventKind::Broken(one, other) => self.connection_broken(one, other),
            EventKind::Set(command) => self.set(command),
            EventKind::Impossible(command, error) => {
                let command = command_name(self.lang, command);
                let lead = fill(words.impossible, &[("command", &command)]);
                Sentence { lead, why: refusal_text(self.lang, error), line: None, weight: 60, bad: false }
            }
        })
    }

    fn message(&self, trace: &TraceView) -> String {
        with_route(self.lang, &trace_title(self.lang, trace), &trace.name)
    }

    pub(super) fn on_message(&self, trace: &TraceView, lead: &str, why: &str, line: u8) -> Sentence {
        let gaps: Placeholders<'_> =
            &[("message", &self.message(trace)), ("from", &trace.name.from), ("to", &trace.name.to)];
        self.sentence(lead, why, gaps, Rule::Network, line, 60)
    }

    fn lost(&self, trace: &TraceView, cause: LossCause) -> Sentence {
        let words = self.words;
        let (lead, why) = match cause {
            LossCause::ByHand => (words.lost_hand, words.lost_hand_why),
            LossCause::Network => (words.lost_network, words.lost_network_why),
            LossCause::LinkCut => (words.lost_cut, words.lost_cut_why),
            LossCause::ReceiverDown => (words.lost_down, words.lost_down_why),
            LossCause::Forged => forged(self.lang),
            // `lost_on_connection` supplies the text.
            LossCause::Disconnected => ("", ""),
        };
        let sentence = self.on_message(trace, lead, why, 1);
        match trace.name.label.kind.is_on_connection(self.view.protocol) {
            true => self.lost_on_connection(&self.message(trace), cause, sentence),
            false => sentence,
        }
    }

    fn disk_contents(&self, view: &View) -> String {
        let words = self.words;
        let node = self.node.and_then(|node| view.node(node));
        if let Some((server, promised)) = node.and_then(|node| Some((node.server.as_ref()?, node.disk_promised))) {
            return self.kept_log(server, promised);
        }
        if node.is_some_and(|node| node.client.is_some()) {
            return LogStepWords::of(self.lang).crashed_client.to_owned();
        }
        match node.map(|node| (node.disk_promised, &node.disk_vote)) {
            Some((Some(promised), Some(vote))) => {
                fill(words.kept_vote, &[("promised", &promised), ("vote", &vote_text(self.lang, vote))])
            }
            Some((Some(promised), None)) => fill(words.kept_promise, &[("promised", &promised)]),
            Some((None, Some(vote))) => fill(words.kept_vote_alone, &[("vote", &vote_text(self.lang, vote))]),
            _ => words.kept_nothing.to_owned(),
        }
    }

    fn rewired(&self, command: &Command, cut: &[(NodeId, NodeId)], healed: &[(NodeId, NodeId)]) -> Sentence {
        let words = self.words;
        let mut lead = Vec::new();
        match command {
            Command::Partition(groups) => lead.push(fill(words.partitioned, &[("groups", &group_list(groups))])),
            _ if !cut.is_empty() => lead.push(fill(words.cut, &[("links", &link_list(self.lang, cut))])),
            _ => {}
        }
        if !healed.is_empty() {
            lead.push(fill(words.healed, &[("links", &link_list(self.lang, healed))]));
        }
        if lead.is_empty() {
            lead.push(words.links_unchanged.to_owned());
        }
        let build =
            |why: &str| Sentence { lead: self.joined(&lead), why: why.to_owned(), line: None, weight: 60, bad: false };
        match cut.is_empty() {
            true if healed.is_empty() => build(words.links_unchanged_why),
            true if self.zab => build(words.healed_connections),
            true if self.of_log => build(LogStepWords::of(self.lang).healed_why),
            true => build(words.healed_why),
            false if self.zab => self.guarantee(build(self.cut_under_zab())),
            false => build(words.cut_why),
        }
    }

    fn set(&self, command: &Command) -> Sentence {
        let words = self.words;
        let lead = match command {
            Command::SetLoss(share) => fill(words.set_loss, &[("share", share)]),
            Command::SetDuplication(share) => fill(words.set_duplication, &[("share", share)]),
            Command::SetLatency { link: None, latency } => fill(words.set_latency, &[("span", latency)]),
            Command::SetLatency { link: Some(NetworkLink { from, to, both_ways }), latency } => {
                let arrow = if *both_ways { '↔' } else { '→' };
                let link = format!("{from} {arrow} {to}");
                fill(words.set_link_latency, &[("link", &link), ("span", latency)])
            }
            Command::SetDisk { node, ticks } => {
                let (lead, why) = faults::disk_set(self.lang, *node, *ticks);
                return Sentence { lead, why: why.to_owned(), line: None, weight: 60, bad: false };
            }
            other => command_name(self.lang, other),
        };
        Sentence { lead, why: words.set_why.to_owned(), line: None, weight: 60, bad: false }
    }

    fn explain_reason(&self, reason: &ReasonView) -> Sentence {
        if let Some(sentence) = self.interrupted(reason) {
            return sentence;
        }
        match reason {
            ReasonView::Synod(reason) => self.explain_synod(reason),
            ReasonView::MultiPaxos(reason) => self.explain_multipaxos(reason),
            ReasonView::Zab(reason) => self.explain_zab(reason),
        }
    }

    fn explain_synod(&self, reason: &Reason) -> Sentence {
        let sentence = self.explain_correct_synod(reason);
        match reason {
            _ if !self.guarantees_apply => self.without_guarantees(reason, sentence),
            Reason::AlreadyDecided { .. }
            | Reason::PromiseCounted { vote: None, counted_before: false, .. }
            | Reason::Proposes { reported: None, .. }
            | Reason::LearnedByVotes { .. }
            | Reason::LearnedByNotification { .. } => self.guarantee(sentence),
            _ => sentence,
        }
    }

    fn explain_correct_synod(&self, reason: &Reason) -> Sentence {
        match reason {
            Reason::Recovered { .. }
            | Reason::Began { .. }
            | Reason::Busy { .. }
            | Reason::AlreadyDecided { .. }
            | Reason::NothingToRetry => self.at_start(reason),
            Reason::PromiseCounted { .. }
            | Reason::StalePromise { .. }
            | Reason::LatePromise { .. }
            | Reason::Proposes { .. }
            | Reason::GivesUp { .. }
            | Reason::StaleRefusal { .. } => self.at_proposer(reason),
            Reason::Promised { .. }
            | Reason::AlreadyPromised { .. }
            | Reason::Refused { .. }
            | Reason::Voted { .. } => self.at_acceptor(reason),
            Reason::VoteCounted { .. }
            | Reason::LearnedByVotes { .. }
            | Reason::LearnedByNotification { .. }
            | Reason::KnownAlready { .. }
            | Reason::Contradicted { .. } => self.at_learner(reason),
            Reason::Mistake(mistake) => self.mistake(mistake),
        }
    }

    fn at_start(&self, reason: &Reason) -> Sentence {
        let words = self.words;
        match reason {
            Reason::Recovered { promised, vote } => {
                let promised = promised.map(|ballot| ballot.to_string()).unwrap_or_default();
                let vote_said = vote.as_ref().map(|vote| vote_text(self.lang, vote)).unwrap_or_default();
                let why = if vote.is_some() { words.recovered_vote } else { words.recovered_promise };
                let gaps: Placeholders<'_> = &[("promised", &promised), ("vote", &vote_said)];
                self.sentence(words.recovered, why, gaps, Rule::Restart, 1, 60)
            }
            Reason::Began { ballot, cause } => self.began(*ballot, cause),
            Reason::Busy { asked, wants } => {
                self.sentence(words.busy, words.busy_why, &[("asked", asked), ("wants", wants)], Rule::Request, 2, 50)
            }
            Reason::AlreadyDecided { asked, learned } => {
                let gaps: Placeholders<'_> = &[("asked", asked), ("learned", learned)];
                let lead = if asked == learned { words.already_decided_same } else { words.already_decided };
                self.sentence(lead, words.already_decided_why, gaps, Rule::Request, 1, 50)
            }
            _ => self.sentence(words.nothing_to_retry, words.nothing_to_retry_why, &[], Rule::Timer, 2, 30),
        }
    }

    fn began(&self, ballot: Ballot, cause: &BallotCause) -> Sentence {
        let words = self.words;
        let lead: Placeholders<'_> = &[("ballot", &ballot)];
        let why = match cause {
            BallotCause::Asked(value) => fill(words.began_asked, &[("value", value), ("ballot", &ballot)]),
            BallotCause::NoQuorum { ballot: old, promises } => {
                fill(words.began_no_quorum, &[("old", old), ("promises", promises)])
            }
            BallotCause::NoDecision { ballot: old } => fill(words.began_no_decision, &[("old", old)]),
            BallotCause::BackedOff { ballot: old, higher } => {
                fill(words.began_backed_off, &[("old", old), ("higher", higher)])
            }
        };
        self.sentence_with_reason(words.began, lead, why, Rule::Begin, 3, 65)
    }

    fn at_proposer(&self, reason: &Reason) -> Sentence {
        let words = self.words;
        match reason {
            Reason::PromiseCounted { from, vote, have, need, counted_before, .. } => {
                let from = self.acceptor(*from);
                let why = match vote {
                    _ if *counted_before => words.promise_counted_before.to_owned(),
                    Some(vote) => {
                        let said = vote_text(self.lang, vote);
                        fill(words.promise_counted_vote, &[("from", &from), ("vote", &said), ("value", &vote.value)])
                    }
                    None => fill(words.promise_counted_none, &[("need", need)]),
                };
                let lead: Placeholders<'_> = &[("from", &from), ("have", have), ("need", need)];
                self.sentence_with_reason(words.promise_counted, lead, why, Rule::Propose, 2, 28)
            }
            Reason::StalePromise { ballot, .. } => {
                self.sentence(words.stale_promise, words.stale_promise_why, &[("ballot", ballot)], Rule::Propose, 1, 25)
            }
            Reason::LatePromise { ballot, .. } => {
                self.sentence(words.late_promise, words.late_promise_why, &[("ballot", ballot)], Rule::Propose, 1, 25)
            }
            Reason::GivesUp { from, ballot, higher } => {
                let from = self.acceptor(*from);
                let gaps: Placeholders<'_> = &[("from", &from), ("ballot", ballot), ("higher", higher)];
                self.sentence(words.gives_up, words.gives_up_why, gaps, Rule::Refused, 3, 70)
            }
            Reason::StaleRefusal { ballot, promised, .. } => {
                let gaps: Placeholders<'_> = &[("ballot", ballot), ("promised", promised)];
                self.sentence(words.stale_refusal, words.stale_refusal_why, gaps, Rule::Refused, 1, 25)
            }
            other => self.proposes(other),
        }
    }

    fn proposes(&self, reason: &Reason) -> Sentence {
        let words = self.words;
        let Reason::Proposes { ballot, value, wants, reported, promised_by } = reason else {
            return self.sentence_with_reason("", &[], String::new(), Rule::Propose, 0, 0);
        };
        let members = node_list(self.lang, promised_by);
        let (who, vote) = match reported {
            Some((who, vote)) => (who.to_string(), vote_text(self.lang, vote)),
            None => Default::default(),
        };
        let (why, line) = match reported {
            None => (words.proposes_free, 4),
            Some(_) if value == wants => (words.proposes_forced_same, 3),
            Some(_) => (words.proposes_forced, 3),
        };
        let gaps: Placeholders<'_> = &[
            ("value", value),
            ("ballot", ballot),
            ("members", &members),
            ("who", &who),
            ("vote", &vote),
            ("wants", wants),
        ];
        self.sentence(words.proposes, why, gaps, Rule::Propose, line, 80)
    }

    fn at_acceptor(&self, reason: &Reason) -> Sentence {
        let words = self.words;
        match reason {
            Reason::Promised { ballot, before, vote, .. } => {
                let first = match before {
                    Some(before) => fill(words.promised_higher, &[("ballot", ballot), ("before", before)]),
                    None => fill(words.promised_first, &[("ballot", ballot)]),
                };
                let second = match vote {
                    Some(vote) => {
                        let said = vote_text(self.lang, vote);
                        fill(words.promised_reports, &[("vote", &said), ("value", &vote.value)])
                    }
                    None => words.promised_blank.to_owned(),
                };
                let why = self.joined(&[first, second]);
                self.sentence_with_reason(words.promised, &[("ballot", ballot)], why, Rule::Promise, 2, 45)
            }
            Reason::AlreadyPromised { ballot, .. } => {
                let gaps: Placeholders<'_> = &[("ballot", ballot)];
                self.sentence(words.already_promised, words.already_promised_why, gaps, Rule::Promise, 4, 25)
            }
            Reason::Refused { from, ballot, promised, vote_asked } => {
                let from = self.proposer(*from);
                let gaps: Placeholders<'_> = &[("from", &from), ("ballot", ballot), ("promised", promised)];
                if *vote_asked {
                    self.sentence(words.refused_vote, words.refused_why, gaps, Rule::Vote, 4, 55)
                } else {
                    self.sentence(words.refused_promise, words.refused_why, gaps, Rule::Promise, 5, 55)
                }
            }
            Reason::Voted { vote, before, again, .. } => {
                let before_said = before.as_ref().map(|vote| vote_text(self.lang, vote)).unwrap_or_default();
                let (lead, why, line) = match before {
                    _ if *again => (words.voted_again, words.voted_again_why, 3),
                    Some(_) => (words.voted, words.voted_replaces, 2),
                    None => (words.voted, words.voted_why, 2),
                };
                let gaps: Placeholders<'_> =
                    &[("value", &vote.value), ("ballot", &vote.ballot), ("before", &before_said)];
                self.sentence(lead, why, gaps, Rule::Vote, line, 56)
            }
            other => self.at_learner(other),
        }
    }

    fn at_learner(&self, reason: &Reason) -> Sentence {
        let words = self.words;
        match reason {
            Reason::VoteCounted { from, vote, have, need, counted_before } => {
                let from = self.acceptor(*from);
                let gaps: Placeholders<'_> = &[
                    ("from", &from),
                    ("have", have),
                    ("need", need),
                    ("value", &vote.value),
                    ("ballot", &vote.ballot),
                ];
                let (lead, why) = if *counted_before {
                    (words.vote_counted, words.vote_counted_before)
                } else if have > need {
                    (words.vote_late, words.vote_late_why)
                } else {
                    (words.vote_counted, words.vote_counted_why)
                };
                self.sentence(lead, why, gaps, Rule::Learn, 1, 30)
            }
            Reason::LearnedByVotes { vote, voters } => {
                let voters = node_list(self.lang, voters);
                let gaps: Placeholders<'_> = &[("value", &vote.value), ("ballot", &vote.ballot), ("voters", &voters)];
                self.sentence(words.learned_votes, words.learned_votes_why, gaps, Rule::Learn, 3, 96)
            }
            Reason::LearnedByNotification { from, vote } => {
                let gaps: Placeholders<'_> = &[("from", from), ("value", &vote.value), ("ballot", &vote.ballot)];
                self.sentence(words.learned_told, words.learned_told_why, gaps, Rule::Told, 2, 85)
            }
            Reason::KnownAlready { from, vote } => {
                let gaps: Placeholders<'_> = &[("from", from), ("value", &vote.value)];
                self.sentence(words.known_already, words.known_already_why, gaps, Rule::Told, 1, 25)
            }
            Reason::Contradicted { vote, known, .. } => {
                let gaps: Placeholders<'_> = &[("value", &vote.value), ("known", &known.value)];
                let (rule, line) = if self.notified { (Rule::Told, 1) } else { (Rule::Learn, 2) };
                let sentence = self.sentence(words.contradicted, words.contradicted_why, gaps, rule, line, 100);
                Sentence { bad: true, ..sentence }
            }
            // The caller passes only a learner's reasons.
            _ => self.sentence_with_reason("", &[], String::new(), Rule::Learn, 0, 0),
        }
    }
}
