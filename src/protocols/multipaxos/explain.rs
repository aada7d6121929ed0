//! Explains the steps of Multi-Paxos servers and of the clients of a replicated log.

mod lease;
mod rows;

pub(crate) use self::rows::{client_rows, disk_rows, message_rows, server_rows};

use crate::engine::node::{Kind, MembershipChange, NodeId, Slot, Variant, Vote};
use crate::engine::world::Violation;
use crate::explain::event::{EventExplainer, Placeholders, Sentence};
pub(crate) use crate::explain::rules::{LogRule, Rule, RuleLine};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::lab::variant_name;
use crate::i18n::naming::{entry_name, node_list};
use crate::i18n::why::WhyWords;
use crate::protocols::log::ClientReason;
use crate::protocols::log::words::{LogPropertyWords, LogStepWords, LogWords};
use crate::protocols::multipaxos::{ClientCommand, KeyValue, LogEntry, Reason, StateMachine};
use crate::protocols::zab;
use crate::session::{EventKind, LeaseView, ReasonView, ServerView, View};

fn entry_text(lang: Lang, entry: &LogEntry) -> String {
    match entry {
        LogEntry::NoOp => LogWords::of(lang).no_op.to_owned(),
        LogEntry::Command(command) => command.operation.to_string(),
    }
}

impl EventExplainer<'_> {
    /// Explains a reason given by a Multi-Paxos server or client.
    pub(crate) fn explain_multipaxos(&self, reason: &Reason) -> Sentence {
        match reason {
            Reason::Began { .. }
            | Reason::Promised { .. }
            | Reason::AlreadyPromised { .. }
            | Reason::Refused { .. }
            | Reason::PromiseCounted { .. }
            | Reason::Leads { .. }
            | Reason::NotNeeded { .. }
            | Reason::GivesUp { .. }
            | Reason::VotersChange { .. }
            | Reason::VotersStay { .. }
            | Reason::AsksNewVoters { .. }
            | Reason::PromisedLater { .. }
            | Reason::IsNoMember { .. }
            | Reason::AsksAround { .. }
            | Reason::AsksBack { .. }
            | Reason::AsksAgain { .. }
            | Reason::Follows { .. } => self.explain_election(reason),
            Reason::ProposesReported { .. }
            | Reason::FillsGap { .. }
            | Reason::Proposes { .. }
            | Reason::HasToWait { .. }
            | Reason::VoteNotNeeded { .. }
            | Reason::Voted { .. }
            | Reason::VoteCounted { .. }
            | Reason::Chosen { .. }
            | Reason::Applied { .. }
            | Reason::PassesOver { .. } => self.explain_slot(reason),
            Reason::AsksForLease { .. }
            | Reason::Grants { .. }
            | Reason::GrantCounted { .. }
            | Reason::HoldsLease { .. }
            | Reason::LeaseOver { .. }
            | Reason::GrantOver
            | Reason::Bound { .. }
            | Reason::WaitsForGrant
            | Reason::AssumesGranted
            | Reason::Reads { .. } => self.explain_lease(reason),
            Reason::Recovered { .. }
            | Reason::LagsBehind { .. }
            | Reason::CatchesUp { .. }
            | Reason::SendsState { .. }
            | Reason::KnowsNoMore { .. }
            | Reason::KnowsAll { .. }
            | Reason::TookSnapshot { .. }
            | Reason::InstalledSnapshot { .. } => self.explain_catch_up(reason),
            _ => self.explain_command(reason),
        }
    }

    /// Whether the event happened at a client.
    pub(crate) fn is_client(&self) -> bool {
        self.node.is_some_and(NodeId::is_client)
    }

    /// Whether another server forwarded the request. A request is forwarded at most once.
    fn is_forwarded(&self) -> bool {
        self.received.is_some_and(|(from, _)| !from.is_client())
    }

    /// Whether any Multi-Paxos reason of this event matches.
    fn has_multipaxos_reason(&self, predicate: fn(&Reason) -> bool) -> bool {
        self.event.reasons.iter().any(|reason| matches!(reason, ReasonView::MultiPaxos(reason) if predicate(reason)))
    }

    /// Whether a leader resigns in this event because it is no longer a voter. A non-voter that was not leading polls
    /// the other servers instead.
    pub(crate) fn resigns(&self) -> bool {
        self.has_multipaxos_reason(|reason| matches!(reason, Reason::IsNoMember { .. }))
            && !self.has_multipaxos_reason(|reason| matches!(reason, Reason::AsksAround { .. }))
    }

    /// Whether this event queued a new request.
    fn queued_request(&self) -> bool {
        self.has_multipaxos_reason(|reason| matches!(reason, Reason::Queued { .. }))
    }

    /// Whether the event delivered a message of this kind.
    fn received_kind(&self, kind: Kind) -> bool {
        self.received.is_some_and(|(_, came)| came == kind)
    }

    /// Whether another reason already covers this one. `AnsweredBefore` implies `Answers`.
    pub(crate) fn is_redundant(&self, reason: &ReasonView) -> bool {
        let is_again = |reason: &ReasonView| {
            matches!(
                reason,
                ReasonView::MultiPaxos(Reason::AnsweredBefore { .. })
                    | ReasonView::Zab(zab::Reason::AnsweredBefore { .. })
            )
        };
        let answers = matches!(
            reason,
            ReasonView::MultiPaxos(Reason::Answers { .. }) | ReasonView::Zab(zab::Reason::Answers { .. })
        );
        answers && self.event.reasons.iter().any(is_again)
    }

    /// Whether the server has restarted and must assume that it granted a lease before the crash.
    fn may_have_granted(&self) -> bool {
        let server = self.node.and_then(|node| self.view.node(node)?.server.as_ref());
        server.is_some_and(|server| server.lease == Some(LeaseView::Granted(None)))
    }

    /// Explains the restart of a client or Zab server that gave no reason itself.
    pub(crate) fn restarted_in_log(&self) -> Option<&'static str> {
        match (self.is_client(), self.zab) {
            (true, _) => Some(LogStepWords::of(self.lang).restarted_client),
            (false, true) => Some(self.restarted_under_zab()),
            (false, false) => None,
        }
    }

    fn log_sentence(
        &self,
        (lead, why): (&str, &str),
        gaps: Placeholders<'_>,
        rule: LogRule,
        line: u8,
        weight: u8,
    ) -> Sentence {
        self.sentence(lead, why, gaps, Rule::Log(rule), line, weight)
    }

    fn explain_election(&self, reason: &Reason) -> Sentence {
        let words = LogStepWords::of(self.lang);
        match reason {
            Reason::Began { ballot, from, missed, again } => {
                let first = match missed {
                    Some(missed) => fill(words.began_missed, &[("missed", missed)]),
                    None if *again => words.began_again.to_owned(),
                    None => words.began_first.to_owned(),
                };
                let why = self.joined(&[first, fill(words.began_why, &[("ballot", ballot), ("from", from)])]);
                Sentence { why, ..self.log_sentence((words.began, ""), &[("ballot", ballot)], LogRule::Begin, 1, 65) }
            }
            Reason::Promised { ballot, before, .. } if *before == Some(*ballot) => self.log_sentence(
                (words.promised, words.promised_again),
                &[("ballot", ballot)],
                LogRule::Promise,
                4,
                45,
            ),
            Reason::Promised { ballot, before, votes, snapshot, .. } => {
                let first = match before {
                    Some(before) => fill(words.promised_higher, &[("ballot", ballot), ("before", before)]),
                    None => words.promised_none.to_owned(),
                };
                let second = if *snapshot { words.promised_snapshot } else { words.promised_why };
                let why = self.joined(&[first, fill(second, &[("votes", votes)])]);
                let sentence = self.log_sentence((words.promised, ""), &[("ballot", ballot)], LogRule::Promise, 2, 45);
                Sentence { why, ..sentence }
            }
            Reason::AlreadyPromised { ballot } => {
                let texts = (words.already_promised, words.already_promised_why);
                self.log_sentence(texts, &[("ballot", ballot)], LogRule::Promise, 4, 25)
            }
            Reason::Refused { from, ballot, promised } => {
                let gaps: Placeholders<'_> = &[("from", from), ("ballot", ballot), ("promised", promised)];
                let sentence = self.log_sentence((words.refused, words.refused_why), gaps, LogRule::Promise, 5, 55);
                let line = match self.received.map(|(_, kind)| kind) {
                    Some(Kind::Prepare) => sentence.line,
                    Some(Kind::Accept) => Some(RuleLine { rule: Rule::Log(LogRule::Vote), line: 1 }),
                    Some(Kind::Heartbeat) => Some(RuleLine { rule: Rule::Log(LogRule::Heartbeat), line: 5 }),
                    _ => None,
                };
                Sentence { line, ..sentence }
            }
            Reason::PromiseCounted { from, have, need } => {
                let lead = if self.is_about(*from) { words.promise_counted_own } else { words.promise_counted };
                let gaps: Placeholders<'_> = &[("from", from), ("have", have), ("need", need)];
                self.caveat_if_wrong_rules(self.log_sentence(
                    (lead, words.promise_counted_why),
                    gaps,
                    LogRule::Lead,
                    1,
                    28,
                ))
            }
            Reason::Leads { ballot, promised_by, open: (from, end) } => {
                let (ignoring, why) = match self.variants.has(Variant::IgnorePromises) {
                    true => (true, words.leads_ignoring),
                    false => (false, if from < end { words.leads_open } else { words.leads_why }),
                };
                let mistake = variant_name(self.lang, Variant::IgnorePromises);
                let (nodes, slots) = (node_list(self.lang, promised_by), slots_text(self.lang, *from, *end));
                let gaps: Placeholders<'_> =
                    &[("ballot", ballot), ("nodes", &nodes), ("slots", &slots), ("mistake", &mistake)];
                let mut sentence = self.log_sentence((words.leads, why), gaps, LogRule::Lead, 2, 90);
                if self.view.voters_fixed.is_none() {
                    sentence.why = self.joined(&[sentence.why, words.leads_until_change.to_owned()]);
                }
                if ignoring { sentence } else { self.caveat_if_wrong_rules(sentence) }
            }
            Reason::VotersChange { from, voters } => {
                let voters = node_list(self.lang, voters);
                let gaps: Placeholders<'_> = &[("slot", from), ("voters", &voters)];
                let texts = (words.voters_change, words.voters_change_why);
                self.caveat_if_wrong_rules(self.log_sentence(texts, gaps, LogRule::Voters, 1, 88))
            }
            Reason::VotersStay { change } => {
                let (why, node) = match change {
                    MembershipChange::Add(node) => (words.voters_stay_add, node),
                    MembershipChange::Remove(node) => (words.voters_stay_remove, node),
                };
                self.log_sentence((words.voters_stay, why), &[("who", node)], LogRule::Voters, 2, 70)
            }
            Reason::AsksNewVoters { ballot, slot } => {
                let gaps: Placeholders<'_> = &[("slot", slot), ("ballot", ballot)];
                self.log_sentence((words.asks_voters, words.asks_voters_why), gaps, LogRule::Voters, 4, 74)
            }
            Reason::PromisedLater { from } => self.log_sentence(
                (words.promised_later, words.promised_later_why),
                &[("from", from)],
                LogRule::Voters,
                5,
                60,
            ),
            Reason::IsNoMember { slot } => {
                let (texts, line) = match self.resigns() {
                    true => ((words.resigns, words.resigns_why), 6),
                    false => ((words.no_member, words.no_member_why), 7),
                };
                self.log_sentence(texts, &[("slot", slot)], LogRule::Voters, line, 66)
            }
            Reason::AsksAround { from } => {
                self.log_sentence((words.asks_around, words.asks_around_why), &[("from", from)], LogRule::Voters, 7, 67)
            }
            Reason::AsksBack { of, slot } => {
                let gaps: Placeholders<'_> = &[("of", of), ("slot", slot)];
                self.log_sentence((words.asks_back, words.asks_back_why), gaps, LogRule::Voters, 8, 66)
            }
            Reason::AsksAgain { slot } => self.log_sentence(
                (words.asks_votes_again, words.asks_votes_again_why),
                &[("slot", slot)],
                LogRule::Heartbeat,
                4,
                64,
            ),
            Reason::NotNeeded { from } => self.ignored((words.not_needed, words.not_needed_why), &[("from", from)]),
            Reason::GivesUp { ballot, higher, led } => {
                let gaps: Placeholders<'_> = &[("ballot", ballot), ("higher", higher)];
                let build = |why: &str| self.log_sentence((words.gives_up, why), gaps, LogRule::Refused, 2, 70);
                match led {
                    true => self.guarantee(build(words.gives_up_why)),
                    false => build(words.gives_up_candidate),
                }
            }
            Reason::Follows { ballot } => {
                let gaps: Placeholders<'_> = &[("ballot", ballot), ("leader", &ballot.node)];
                match self.received_kind(Kind::Install) {
                    true => {
                        self.log_sentence((words.follows_state, words.follows_state_why), gaps, LogRule::CatchUp, 5, 40)
                    }
                    false => self.log_sentence((words.follows, words.follows_why), gaps, LogRule::Heartbeat, 2, 40),
                }
            }
            _ => self.explain_command(reason),
        }
    }

    fn explain_slot(&self, reason: &Reason) -> Sentence {
        let words = LogStepWords::of(self.lang);
        match reason {
            Reason::ProposesReported { slot, vote } => {
                let entry = entry_text(self.lang, &vote.entry);
                let gaps: Placeholders<'_> = &[("slot", slot), ("entry", &entry), ("ballot", &vote.ballot)];
                self.log_sentence((words.reported, words.reported_why), gaps, LogRule::Lead, 3, 80)
            }
            Reason::FillsGap { slot } => self.guarantee(self.log_sentence(
                (words.fills, words.fills_why),
                &[("slot", slot)],
                LogRule::Lead,
                4,
                80,
            )),
            Reason::Proposes { slot, command } => {
                let gaps: Placeholders<'_> = &[("slot", slot), ("entry", &command.operation)];
                let (rule, line) = if self.queued_request() { (LogRule::Request, 3) } else { (LogRule::Lead, 5) };
                self.caveat_if_unsafe(self.log_sentence((words.proposes, words.proposes_why), gaps, rule, line, 75))
            }
            Reason::HasToWait { slot, is_full } => {
                let (why, rule, line) = match is_full {
                    true => (words.has_to_wait_full, LogRule::Lead, 5),
                    false => (words.has_to_wait_voters, LogRule::Voters, 3),
                };
                self.log_sentence((words.has_to_wait, why), &[("slot", slot)], rule, line, 76)
            }
            Reason::VoteNotNeeded { from, slot } => {
                let texts = (words.vote_not_needed, words.vote_not_needed_why);
                self.ignored(texts, &[("from", from), ("slot", slot)])
            }
            Reason::Voted { slot, vote, .. } => {
                let entry = entry_text(self.lang, &vote.entry);
                let gaps: Placeholders<'_> = &[("slot", slot), ("entry", &entry), ("ballot", &vote.ballot)];
                let sentence = self.log_sentence((words.voted, words.voted_why), gaps, LogRule::Vote, 2, 56);
                Sentence { why: self.joined(&[sentence.why, self.vote_durability()]), ..sentence }
            }
            Reason::VoteCounted { from, slot, have, need } => {
                let lead = if self.is_about(*from) { words.vote_counted_own } else { words.vote_counted };
                let gaps: Placeholders<'_> = &[("from", from), ("slot", slot), ("have", have), ("need", need)];
                self.caveat_if_wrong_rules(self.log_sentence(
                    (lead, words.vote_counted_why),
                    gaps,
                    LogRule::Count,
                    1,
                    30,
                ))
            }
            Reason::Chosen { slot, entry, waits } => {
                let texts = match waits {
                    _ if !self.guarantees_apply => (words.takes_chosen, words.takes_chosen_why),
                    true => (words.knows_chosen, words.knows_chosen_waits),
                    false => (words.knows_chosen, words.knows_chosen_why),
                };
                let entry = entry_text(self.lang, entry);
                let gaps: Placeholders<'_> = &[("slot", slot), ("entry", &entry)];
                self.log_sentence(texts, gaps, LogRule::Count, 2, 85)
            }
            Reason::Applied { slot, entry, idle, .. } => {
                let texts = match entry {
                    LogEntry::NoOp => (words.applied, words.applied_no_op),
                    _ if *idle => (words.applied_duplicate, words.applied_idle),
                    _ if self.guarantees_apply => (words.applied, words.applied_why),
                    _ => (words.applied, words.applied_unsure),
                };
                let entry = entry_text(self.lang, entry);
                let line = if *idle { 1 } else { 2 };
                let gaps: Placeholders<'_> = &[("slot", slot), ("entry", &entry)];
                let sentence = self.log_sentence(texts, gaps, LogRule::Apply, line, 60);
                if texts.1 == words.applied_why { self.guarantee(sentence) } else { sentence }
            }
            Reason::PassesOver { slot } => {
                let texts = (words.passes_over, words.passes_over_why);
                Sentence { bad: true, line: None, ..self.log_sentence(texts, &[("slot", slot)], LogRule::Apply, 0, 90) }
            }
            _ => self.explain_command(reason),
        }
    }

    fn explain_catch_up(&self, reason: &Reason) -> Sentence {
        let words = LogStepWords::of(self.lang);
        match reason {
            Reason::Recovered { promised, log: (first, end) } => {
                let promised = promised.map_or(WhyWords::of(self.lang).nothing.to_owned(), |ballot| ballot.to_string());
                let log = log_text(self.lang, *first, *end);
                let gaps: Placeholders<'_> = &[("promised", &promised), ("log", &log)];
                self.sentence(words.recovered, words.recovered_why, gaps, Rule::Restart, 1, 60)
            }
            Reason::LagsBehind { from, commit } => {
                let gaps: Placeholders<'_> = &[("from", from), ("commit", commit)];
                self.log_sentence((words.lags, words.lags_why), gaps, LogRule::Heartbeat, 3, 62)
            }
            Reason::CatchesUp { to, from, snapshot } => {
                let texts = match snapshot {
                    true => (words.catches_up_snapshot, words.catches_up_snapshot_why),
                    false => (words.catches_up, words.catches_up_why),
                };
                let line = if *snapshot { 3 } else { 2 };
                let sentence = self.log_sentence(texts, &[("to", to), ("from", from)], LogRule::CatchUp, line, 66);
                self.highlight_if_fetched(if *snapshot { sentence } else { self.guarantee(sentence) })
            }
            Reason::SendsState { to, from } => {
                let texts = (words.sends_state, words.sends_state_why);
                self.highlight_if_fetched(self.log_sentence(
                    texts,
                    &[("to", to), ("from", from)],
                    LogRule::CatchUp,
                    4,
                    66,
                ))
            }
            Reason::TookSnapshot { up_to } => {
                let server = self.node.and_then(|node| self.view.node(node)?.server.as_ref());
                let voters_change = server.is_some_and(|server| server.voters.iter().any(|(from, _)| from == up_to));
                let why = if voters_change { words.snapshot_voters_why } else { words.snapshot_why };
                self.log_sentence((words.snapshot, why), &[("slot", up_to)], LogRule::Apply, 3, 64)
            }
            Reason::InstalledSnapshot { up_to, .. } => {
                let texts = (words.installed, words.installed_why);
                self.caveat_if_unsafe(self.log_sentence(texts, &[("slot", up_to)], LogRule::CatchUp, 5, 82))
            }
            Reason::KnowsNoMore { from } => self.ignored((words.stale, words.knows_no_more), &[("from", from)]),
            Reason::KnowsAll { from } => self.ignored((words.knows_all, words.knows_all_why), &[("from", from)]),
            _ => self.explain_command(reason),
        }
    }

    fn explain_command(&self, reason: &Reason) -> Sentence {
        let words = LogStepWords::of(self.lang);
        let of = |texts: (&str, &str), command: &ClientCommand, line: u8, weight: u8| {
            let gaps: Placeholders<'_> = &[("operation", &command.operation), ("client", &command.client)];
            self.log_sentence(texts, gaps, LogRule::Request, line, weight)
        };
        match reason {
            Reason::Queued { command } => of((words.queued, words.queued_why), command, 3, 50),
            Reason::Forwards { command, to } => {
                let gaps: Placeholders<'_> =
                    &[("operation", &command.operation), ("client", &command.client), ("to", to)];
                self.log_sentence((words.forwards, words.forwards_why), gaps, LogRule::Request, 4, 50)
            }
            Reason::KnowsNoLeader { command } => {
                let why = if self.is_forwarded() { words.no_leader_passed_on } else { words.no_leader_why };
                of((words.no_leader, why), command, 5, 50)
            }
            Reason::UnderWay { command } => of((words.under_way, words.under_way_why), command, 2, 50),
            Reason::AnsweredBefore { command } => {
                of((words.answered_before, words.answered_before_why), command, 1, 70)
            }
            Reason::Answers { command } => {
                let gaps: Placeholders<'_> = &[("operation", &command.operation), ("client", &command.client)];
                self.log_sentence((words.answers, words.answers_why), gaps, LogRule::Count, 4, 58)
            }
            Reason::TooManyWait { command } => of((words.too_many, words.too_many_why), command, 5, 50),
            Reason::Mistake(variant) => self.mistake_made(*variant),
            Reason::Stale { from } => self.stale(from),
            Reason::Client(asking) => self.explain_client(asking),
            // `of_log` routes the other reasons elsewhere.
            _ => self.log_sentence(("", ""), &[], LogRule::Client, 0, 0),
        }
    }

    /// Says that a mistake took effect.
    pub(crate) fn mistake_made(&self, variant: Variant) -> Sentence {
        let words = LogStepWords::of(self.lang);
        let name = variant_name(self.lang, variant);
        let sentence =
            self.log_sentence((words.mistake, words.mistake_why), &[("mistake", &name)], LogRule::Vote, 0, 100);
        Sentence { bad: true, line: None, ..sentence }
    }

    /// Explains an outdated message, or the closing of an outdated connection.
    pub(crate) fn stale(&self, from: &NodeId) -> Sentence {
        let words = LogStepWords::of(self.lang);
        let why =
            if matches!(self.event.what, EventKind::Noticed(_)) { words.stale_connection } else { words.stale_why };
        self.ignored((words.stale, why), &[("from", from)])
    }

    /// Builds a sentence about an input that the node ignores.
    pub(crate) fn ignored(&self, texts: (&str, &str), gaps: Placeholders<'_>) -> Sentence {
        self.log_sentence(texts, gaps, LogRule::PassOver, 2, 21)
    }

    pub(crate) fn explain_client(&self, asking: &ClientReason) -> Sentence {
        let words = LogStepWords::of(self.lang);
        match asking {
            ClientReason::Asks { command, server, attempt } => {
                let texts = match attempt {
                    1 => (words.asks, words.asks_why),
                    _ => (words.asks_again, words.asks_again_why),
                };
                let gaps: Placeholders<'_> =
                    &[("operation", &command.operation), ("server", server), ("sequence", &command.sequence)];
                let sentence = self.log_sentence(texts, gaps, LogRule::Client, if *attempt == 1 { 1 } else { 2 }, 65);
                if *attempt == 1 { sentence } else { self.guarantee(sentence) }
            }
            ClientReason::Answered { command, answer } => {
                let answer = match answer {
                    Some(answer) => fill(WhyWords::of(self.lang).quoted, &[("value", answer)]),
                    None => words.answer_nothing.to_owned(),
                };
                let gaps: Placeholders<'_> = &[("operation", &command.operation), ("answer", &answer)];
                let changes_voters =
                    self.view.voters_fixed.is_none() && MembershipChange::of(&command.operation).is_some();
                let (lead, before) = match KeyValue::only_reads(&command.operation) {
                    true if changes_voters => (words.answered_done, String::new()),
                    true => (words.answered, String::new()),
                    // A write returns the value that it replaced.
                    false => (words.answered_done, fill(words.answered_before_it, gaps)),
                };
                let why = if self.zab { self.answered_under_zab() } else { words.answered_why };
                let build = |why: &str| self.log_sentence((lead, why), gaps, LogRule::Client, 3, 88);
                if self.faults.node_wiped {
                    return build(words.answered_wiped);
                }
                let sentence = self.guarantee(build(why));
                Sentence { why: self.joined(&[before, sentence.why]), ..sentence }
            }
            ClientReason::Busy { asked, waits_for } => {
                let gaps: Placeholders<'_> = &[("operation", asked), ("waits", &waits_for.operation)];
                self.log_sentence((words.busy, words.busy_why), gaps, LogRule::Client, 0, 50)
            }
            ClientReason::Stale { from } => self.stale(from),
        }
    }

    /// Explains that an entry became chosen in `slot`.
    pub(crate) fn chosen_in_log(&self, slot: Slot, vote: &Vote) -> Sentence {
        if self.zab {
            return self.committed(slot, vote);
        }
        let words = LogStepWords::of(self.lang);
        let why = self.why_chosen(slot, vote, voters_of(self.view, slot), words.chosen_why);
        let gaps: Placeholders<'_> = &[("slot", &slot), ("value", &entry_name(self.lang, &vote.value))];
        // Highlight the acceptor's rule, because the entry is chosen by the vote, before the leader counts it.
        Sentence { why, ..self.log_sentence((words.chosen, ""), gaps, LogRule::Vote, 2, 95) }
    }

    /// Keeps the highlighted catch-up rule only if the lagging server sent a `Fetch`.
    fn highlight_if_fetched(&self, sentence: Sentence) -> Sentence {
        Sentence { line: sentence.line.filter(|_| self.received_kind(Kind::Fetch)), ..sentence }
    }

    /// Explains that a leader sends a heartbeat.
    pub(crate) fn heartbeat(&self) -> Sentence {
        let words = LogStepWords::of(self.lang);
        self.log_sentence((words.heartbeat, words.heartbeat_why), &[], LogRule::Heartbeat, 1, 30)
    }

    /// Explains that a follower receives its leader's heartbeat.
    pub(crate) fn hears_leader(&self) -> Sentence {
        let words = LogStepWords::of(self.lang);
        self.log_sentence((words.hears_leader, words.hears_leader_why), &[], LogRule::Heartbeat, 2, 20)
    }

    /// Describes the disk contents that survive a crash.
    pub(crate) fn kept_log(&self, server: &ServerView, promised: Option<crate::engine::node::Ballot>) -> String {
        if let Some(epochs) = &server.epochs {
            return self.kept_history(epochs);
        }
        let (words, log) = (LogStepWords::of(self.lang), log_text(self.lang, server.first, server.end));
        match promised {
            Some(promised) => fill(words.crashed_kept, &[("promised", &promised), ("log", &log)]),
            None => fill(words.crashed_kept_log, &[("log", &log)]),
        }
    }
}

/// Returns the number of voters for `slot`, according to the server with the highest commit index.
fn voters_of(view: &View, slot: Slot) -> usize {
    let known = view.nodes.iter().filter_map(|node| node.server.as_ref()).max_by_key(|server| server.commit);
    let voters = known.and_then(|server| server.voters.iter().rev().find(|(from, _)| *from <= slot));
    voters.map_or(view.voter_count.into(), |(_, voters)| voters.len())
}

/// Formats the range `first..end` as `slot 2` or `slots 2 to 4`.
fn slots_text(lang: Lang, first: Slot, end: Slot) -> String {
    let (words, last) = (LogWords::of(lang), end.saturating_sub(1));
    let text = if first == last { words.row_log_one } else { words.row_log_text };
    fill(text, &[("first", &first), ("end", &last)])
}

/// Describes a log with the slots `first..end` and a snapshot of all earlier slots.
fn log_text(lang: Lang, first: Slot, end: Slot) -> String {
    let words = LogWords::of(lang);
    let snapshot = || fill(words.row_log_snapshot, &[("first", &first)]);
    match (first, first < end) {
        (0, false) => words.row_log_none.to_owned(),
        (0, true) => slots_text(lang, first, end),
        (_, false) => snapshot(),
        (_, true) => fill(words.row_log_and, &[("snapshot", &snapshot()), ("slots", &slots_text(lang, first, end))]),
    }
}

/// Describes the evidence that a log property is violated.
pub(crate) fn log_breach(lang: Lang, breach: &Violation) -> String {
    let words = LogPropertyWords::of(lang);
    match breach {
        Violation::Skipped(done) => {
            let (entry, below) = (entry_name(lang, &done.transaction.value), done.place.saturating_sub(1));
            let gaps: Placeholders<'_> =
                &[("node", &done.server), ("entry", &entry), ("slot", &done.place), ("below", &below)];
            fill(words.skipped, gaps)
        }
        Violation::Stale { read, told } => {
            let (entry, slot) = (entry_name(lang, &read.value), told.saturating_sub(1));
            let gaps: Placeholders<'_> =
                &[("node", &read.server), ("entry", &entry), ("place", &read.place), ("told", &slot)];
            fill(words.stale, gaps)
        }
        Violation::TwoStates { place, servers: [one, other] } => {
            let text = if one == other { words.two_states_of_one } else { words.two_states };
            fill(text, &[("one", one), ("other", other), ("count", &(place + 1))])
        }
        // `breach_text` handles the other violations.
        _ => String::new(),
    }
}
