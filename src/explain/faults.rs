//! Explains pauses, slow disks and forged messages.

use super::event::{EventExplainer, Placeholders, Sentence};
use super::rules::{Rule, ZabRule};
use crate::i18n::Lang;
use crate::i18n::faults::FaultWords;
use crate::protocols::zab::Zxid;
use crate::session::TraceView;

impl EventExplainer<'_> {
    pub(super) fn altered(&self, trace: &TraceView) -> Sentence {
        let words = FaultWords::of(self.lang);
        self.on_message(trace, words.altered, words.altered_why, 4)
    }

    /// Explains a pause, which no rule of the protocol covers.
    pub(super) fn paused(&self, until: u64) -> Sentence {
        let words = FaultWords::of(self.lang);
        let sentence = self.sentence(words.paused, words.paused_why, &[("until", &until)], Rule::Crash, 0, 60);
        Sentence { line: None, ..sentence }
    }

    pub(super) fn woke(&self) -> Sentence {
        let words = FaultWords::of(self.lang);
        Sentence { line: None, ..self.sentence(words.woke, words.woke_why, &[], Rule::Restart, 0, 60) }
    }

    /// Explains that `count` transactions, ending with `last`, have reached the disk.
    pub(crate) fn on_disk(&self, count: usize, last: Zxid) -> Sentence {
        let words = FaultWords::of(self.lang);
        let lead = if count == 1 { words.on_disk } else { words.on_disk_several };
        let gaps: Placeholders<'_> = &[("last", &last), ("count", &count)];
        self.sentence(lead, words.on_disk_why, gaps, Rule::Zab(ZabRule::Log), 2, 55)
    }

    /// Explains that a transaction is still waiting for the disk.
    pub(crate) fn not_on_disk(&self, zxid: Zxid) -> Sentence {
        let words = FaultWords::of(self.lang);
        let gaps: Placeholders<'_> = &[("zxid", &zxid)];
        self.sentence(words.not_on_disk, words.not_on_disk_why, gaps, Rule::Zab(ZabRule::Log), 2, 54)
    }
}

/// Returns the lead and reason templates for a message that was discarded because its signature did not match.
pub(super) fn forged(lang: Lang) -> (&'static str, &'static str) {
    let words = FaultWords::of(lang);
    (words.lost_forged, words.lost_forged_why)
}
