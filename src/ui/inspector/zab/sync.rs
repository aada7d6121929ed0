//! Explains Zab's synchronization phase, at the leader and at its learners.

use super::super::explain::{Gaps, Sentence, Tell};
use super::super::rules::ZabRule;
use crate::protocol::Variant;
use crate::protocol::zab::{Beyond, Reason, SyncBy, Zxid};
use crate::ui::i18n::lab::variant_name;
use crate::ui::i18n::zab::ZabStepWords;

impl Tell<'_> {
    pub(super) fn zab_leader_synchronizes(&self, reason: &Reason) -> Sentence {
        let words = ZabStepWords::of(self.lang);
        match reason {
            Reason::TakesEpoch { epoch, history } => {
                let gaps: Gaps<'_> = &[("epoch", epoch), ("history", history)];
                self.unless_unsure(self.zab((words.takes_epoch, words.takes_epoch_why), gaps, ZabRule::Discover, 5, 82))
            }
            Reason::Synchronizes { learner, by, last, to } => {
                let (texts, line) = match by {
                    SyncBy::Nothing => ((words.sync_nothing, words.sync_nothing_why), 1),
                    SyncBy::CommittedLog => ((words.sync_diff, words.sync_diff_why), 1),
                    SyncBy::TransactionLog => ((words.sync_diff, words.sync_log_why), 1),
                    SyncBy::TruncationToCommitted => ((words.sync_trunc_diff, words.sync_back_why), 2),
                    SyncBy::Truncation => ((words.sync_trunc, words.sync_trunc_why), 3),
                    SyncBy::Snapshot(beyond) => {
                        let why = match beyond {
                            Beyond::Nothing if *last > Zxid::ZERO => words.sync_empty_why,
                            Beyond::Nothing if *to == Zxid::ZERO => words.sync_begins_why,
                            Beyond::Nothing => words.sync_all_why,
                            Beyond::Log => words.sync_snap_why,
                            Beyond::Epoch => words.sync_epoch_why,
                            Beyond::Beginning => words.sync_beginning_why,
                        };
                        ((words.sync_snap, why), 4)
                    }
                };
                let weight = if *by == SyncBy::Nothing { 52 } else { 78 };
                let (last, to) = (self.zxid(*last), self.zxid(*to));
                let gaps: Gaps<'_> = &[("learner", learner), ("last", &last), ("to", &to)];
                let sentence = self.zab(texts, gaps, ZabRule::Synchronize, line, weight);
                if *by == SyncBy::Truncation { self.unless_unsure(sentence) } else { sentence }
            }
            Reason::QueuesOutstanding { learner, count } => {
                let gaps: Gaps<'_> = &[("learner", learner), ("count", count)];
                self.zab((words.queues, words.queues_why), gaps, ZabRule::Synchronize, 5, 55)
            }
            Reason::NewLeaderAcked { from, have, need } => {
                let gaps: Gaps<'_> = &[("from", from), ("have", have), ("need", need)];
                let build = |texts| self.zab(texts, gaps, ZabRule::Synchronize, 5, 52);
                match self.has_vote(*from) {
                    true => self.guarantee(build((words.new_leader_acked, words.new_leader_acked_why))),
                    false => build((words.new_leader_noted, words.observes)),
                }
            }
            Reason::Established { epoch, history } => {
                let early = Variant::ActiveUnsynchronized;
                let mistake = variant_name(self.lang, early);
                let gaps: Gaps<'_> = &[("epoch", epoch), ("history", history), ("mistake", &mistake)];
                let build = |why: &str| self.zab((words.established, why), gaps, ZabRule::Synchronize, 6, 92);
                match self.variants.has(early) {
                    true => build(words.established_early),
                    false => self.unless_unsure(build(words.established_why)),
                }
            }
            Reason::TellsUpToDate { to, committed } => {
                let committed = self.zxid(*committed);
                let gaps: Gaps<'_> = &[("to", to), ("committed", &committed)];
                self.zab((words.tells_up_to_date, words.tells_up_to_date_why), gaps, ZabRule::Synchronize, 6, 50)
            }
            _ => self.zab_broadcast(reason),
        }
    }

    pub(super) fn zab_learner_synchronizes(&self, reason: &Reason) -> Sentence {
        let words = ZabStepWords::of(self.lang);
        match reason {
            Reason::IsBroughtTo { to } => {
                let (is_there, to) = (self.last() == Some(*to), self.zxid(*to));
                let why = if is_there { words.is_there_why } else { words.is_brought_to_why };
                self.zab((words.is_brought_to, why), &[("to", &to)], ZabRule::Take, 0, 50)
            }
            Reason::Truncates { to, lost } => {
                let to = self.zxid(*to);
                let gaps: Gaps<'_> = &[("to", &to), ("lost", lost)];
                self.zab((words.truncates, words.truncates_why), gaps, ZabRule::Take, 1, 84)
            }
            Reason::InstallsSnapshot { count, last, behind, .. } => {
                let gaps: Gaps<'_> = &[("count", count), ("last", last), ("behind", behind)];
                let lead = if *count == 0 { words.installs_empty } else { words.installs };
                let why = match (behind, count) {
                    (0, 0) => words.installs_empty_why,
                    (0, _) => words.installs_why,
                    _ => words.installs_behind,
                };
                self.unless_unsure(self.zab((lead, why), gaps, ZabRule::Take, 1, 82))
            }
            Reason::TakesHistory { txn } => {
                self.zab_txn((words.takes_history, words.takes_history_why), txn, ZabRule::Take, 1, 56)
            }
            Reason::TakesInformed { txn } => {
                self.zab_txn((words.takes_history, words.takes_informed), txn, ZabRule::Log, 4, 56)
            }
            Reason::TakesNewLeader { epoch } => {
                let texts = (words.takes_new_leader, words.takes_new_leader_why);
                self.unless_mistaken(self.zab(texts, &[("epoch", epoch)], ZabRule::Take, 2, 70))
            }
            Reason::IsUpToDate { committed } => {
                let texts = (words.is_up_to_date, words.is_up_to_date_why);
                self.zab(texts, &[("committed", &self.zxid(*committed))], ZabRule::Take, 3, 75)
            }
            _ => self.zab_broadcast(reason),
        }
    }
}
