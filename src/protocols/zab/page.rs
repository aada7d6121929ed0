//! Zab's entries in the page's dialogs.

use super::{Election, Zab};
use crate::engine::node::Variant;
use crate::i18n::Lang;
use crate::i18n::check::CheckWords;
use crate::i18n::dialogs::DialogWords;
use crate::i18n::lab::LabDialogWords;
use crate::page::protocol::{BudgetWords, MistakeGroup, PageHooks};
use crate::protocols::log::KeyValue;
use crate::scenario::Settings;
use crate::session::CheckFrom;

impl PageHooks for Zab<KeyValue> {
    fn mistake_groups(lang: Lang) -> Vec<MistakeGroup> {
        use Variant::*;
        let words = LabDialogWords::of(lang);
        vec![
            (words.disk, &[AckEpochUnwritten, AckUnwritten, EpochFirst, SnapshotInMemory]),
            (words.hasty, &[CommitWithoutQuorum, ActiveUnsynchronized]),
            (words.primary, &[ForgetLateJoiner]),
            (words.learner, &[SkipTrunc, OldEpochProposal]),
            (words.command, &[ApplyTwice]),
        ]
    }

    fn gallery_heading(lang: Lang) -> &'static str {
        DialogWords::of(lang).gallery_zab
    }

    fn new_run_choice(lang: Lang) -> &'static str {
        DialogWords::of(lang).new_zab
    }

    fn new_run_note(lang: Lang) -> Option<&'static str> {
        Some(DialogWords::of(lang).new_zab_about)
    }

    fn budget_words(lang: Lang) -> BudgetWords {
        let words = CheckWords::of(lang);
        BudgetWords { ballots: words.given_up, summary: words.allowed_zab, advice: words.next_zab }
    }

    fn search_note(settings: &Settings, from: CheckFrom, lang: Lang) -> Option<&'static str> {
        let words = CheckWords::of(lang);
        let by_oracle = from == CheckFrom::Start || settings.election == Election::Oracle;
        Some(if by_oracle { words.oracle } else { words.oracle_not })
    }
}
