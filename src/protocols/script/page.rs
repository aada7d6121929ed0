//! The entries of a user's code in the page's dialogs.

use super::ScriptNode;
use super::words::ScriptWords;
use crate::i18n::Lang;
use crate::page::panels::protocol::{BudgetWords, MistakeGroup, PageHooks};

impl PageHooks for ScriptNode {
    fn mistake_groups(_lang: Lang) -> Vec<MistakeGroup> {
        Vec::new()
    }

    fn new_run_note(lang: Lang) -> Option<&'static str> {
        Some(ScriptWords::of(lang).new_run_note)
    }

    fn budget_words(lang: Lang) -> BudgetWords {
        let words = ScriptWords::of(lang);
        BudgetWords { ballots: words.timeouts, summary: words.allowed, advice: words.advice }
    }
}
