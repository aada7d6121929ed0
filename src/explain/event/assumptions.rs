//! Adjusts explanations to the assumptions behind them: correct rules, durable disks, genuine messages and steps that
//! no crash interrupts.

use super::{EventExplainer, Placeholders, Sentence};
use crate::engine::node::{Slot, Variant, Vote};
use crate::explain::rules::Rule;
use crate::i18n::fill::fill;
use crate::i18n::lab::LabStepWords;
use crate::i18n::naming::{entry_name, node_list};
use crate::protocols::log::words::LogStepWords;
use crate::protocols::{ProtocolName, multipaxos, synod};
use crate::session::{EventView, ReasonView, RunHistory, WrittenView};

/// Faults that no protocol here tolerates, up to and including an event.
#[derive(Clone, Copy, Default)]
pub(crate) struct UntoleratedFaults {
    pub server_wiped: bool,
    pub client_wiped: bool,
    /// The event's own node lost its disk.
    pub node_wiped: bool,
    /// An altered message was delivered.
    pub forged: bool,
}

impl UntoleratedFaults {
    pub(super) fn up_to(event: &EventView, history: RunHistory<'_>) -> Self {
        let end = history.moments().partition_point(|moment| *moment <= event.moment);
        let forged = history.first_forged_delivery().is_some_and(|place| place < end);
        let mut faults = Self { forged, ..Self::default() };
        for noted in history.noted().iter().take_while(|noted| noted.place < end).filter(|noted| noted.fault) {
            // A wipe is the only fault that brings a node up.
            if let Some((node, true)) = noted.turned {
                faults.server_wiped |= !node.is_client();
                faults.client_wiped |= node.is_client();
                faults.node_wiped |= event.node == Some(node);
            }
        }
        faults
    }
}

impl EventExplainer<'_> {
    /// Appends a caveat if the run has already broken an assumption behind the claim.
    pub(crate) fn caveat_if_unsafe(&self, sentence: Sentence) -> Sentence {
        Sentence { why: self.with_caveat(sentence.why), ..sentence }
    }

    /// Qualifies a claim about the rest of the run. The user can wipe a disk or forge a message at any later point, so
    /// the claim states its condition even while the run meets it.
    pub(crate) fn guarantee(&self, sentence: Sentence) -> Sentence {
        if !self.guarantees_apply {
            return self.caveat_if_unsafe(sentence);
        }
        Sentence { why: self.joined(&[sentence.why, self.words.condition.to_owned()]), ..sentence }
    }

    /// Like [`Self::caveat_if_unsafe`], for a claim that wipes and forgeries leave true.
    pub(crate) fn caveat_if_wrong_rules(&self, sentence: Sentence) -> Sentence {
        if self.has_wrong_rules() { self.caveat_if_unsafe(sentence) } else { sentence }
    }

    fn has_wrong_rules(&self) -> bool {
        !self.variants.is_empty() || !self.quorums.intersect(self.view.voter_count)
    }

    fn with_caveat(&self, claim: String) -> String {
        let caveat = match self.faults {
            _ if self.has_wrong_rules() => LogStepWords::of(self.lang).unsure,
            UntoleratedFaults { server_wiped: true, .. } => self.words.unsure_wiped,
            UntoleratedFaults { forged: true, .. } => self.words.unsure_forged,
            _ => return claim,
        };
        self.joined(&[claim, caveat.to_owned()])
    }

    /// Names the voters, out of `total`, and says whether the value stays the only one. `usual` is the text for a run
    /// in which it does.
    pub(crate) fn why_chosen(&self, slot: Slot, vote: &Vote, total: usize, usual: &str) -> String {
        let in_slot = || self.view.chosen.iter().filter(|chosen| chosen.slot == slot);
        let Some(chosen) = in_slot().find(|chosen| chosen.vote == *vote) else {
            // The view has only the last slots of a long log.
            return fill(LogStepWords::of(self.lang).chosen_earlier_slot, &[("ballot", &vote.ballot)]);
        };
        let rival = in_slot().find(|chosen| chosen.vote.value != vote.value);
        let gaps: Placeholders<'_> = &[
            ("ballot", &vote.ballot),
            ("voters", &node_list(self.lang, &chosen.voters)),
            ("have", &chosen.voters.len()),
            ("total", &total),
            ("other", &rival.map(|rival| entry_name(self.lang, &rival.vote.value)).unwrap_or_default()),
        ];
        match rival {
            Some(_) => fill(self.words.chosen_second, gaps),
            None if self.guarantees_apply => fill(usual, gaps),
            None if self.has_wrong_rules() => fill(LabStepWords::of(self.lang).chosen_why, gaps),
            None => self.with_caveat(fill(self.words.chosen_unsure, gaps)),
        }
    }

    pub(super) fn why_wiped(&self) -> &'static str {
        let observes = self.node.is_some_and(|node| node.number() > self.view.voter_count);
        match (self.is_client(), self.zab) {
            (true, _) if self.view.protocol == ProtocolName::ZooKeeper => self.words.wiped_session,
            (true, _) => self.words.wiped_client,
            (false, true) if observes => self.words.wiped_observer,
            (false, true) => self.words.wiped_zab,
            (false, false) => self.words.wiped_why,
        }
    }

    /// Explains a promise or a vote that a crash prevented. An acceptor gives its reason before it writes, so the
    /// reason alone does not prove that the write happened.
    pub(super) fn interrupted(&self, reason: &ReasonView) -> Option<Sentence> {
        let effects = self.event.crashed_after?;
        let (is_vote, slot, ballot) = match reason {
            ReasonView::Synod(synod::Reason::Promised { ballot, before, .. })
            | ReasonView::MultiPaxos(multipaxos::Reason::Promised { ballot, before, .. })
                if *before != Some(*ballot) =>
            {
                (false, None, *ballot)
            }
            ReasonView::Synod(synod::Reason::Voted { vote, again: false, .. }) => (true, None, vote.ballot),
            ReasonView::MultiPaxos(multipaxos::Reason::Voted { slot, vote, before })
                if before.as_ref() != Some(vote) =>
            {
                (true, Some(*slot), vote.ballot)
            }
            _ => return None,
        };
        let is_written = self.event.written.iter().any(|write| match write {
            WrittenView::Promised(promised) => !is_vote && *promised == ballot,
            WrittenView::Voted(in_slot, vote) => *in_slot == slot && vote.ballot == ballot,
            _ => false,
        });
        let (lead, skips_write) = match is_vote {
            true => (self.words.vote_interrupted, Variant::LoseVote),
            false => (self.words.promise_interrupted, Variant::LosePromise),
        };
        let may_have_answered = is_written || (effects > 0 && self.variants.has(skips_write));
        (!may_have_answered)
            .then(|| self.sentence(lead, self.words.interrupted_why, &[("ballot", &ballot)], Rule::Crash, 1, 45))
    }
}
