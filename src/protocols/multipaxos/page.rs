//! The entries of Multi-Paxos in the page's dialogs.

use super::MultiPaxos;
use super::words::MultiPaxosWords;
use crate::engine::node::Variant;
use crate::i18n::Lang;
use crate::i18n::lab::LabDialogWords;
use crate::page::panels::protocol::{MistakeGroup, PageHooks};
use crate::protocols::log::KeyValue;

impl PageHooks for MultiPaxos<KeyValue> {
    fn mistake_groups(lang: Lang) -> Vec<MistakeGroup> {
        use Variant::*;
        let words = LabDialogWords::of(lang);
        vec![
            (words.quorums, &[HalfQuorum]),
            (words.value, &[IgnorePromises]),
            (words.count, &[VotesAcrossBallots]),
            (words.disk, &[LosePromise, LoseVote]),
            (words.hasty, &[WideWindow]),
            (words.primary, &[SkipGap]),
            (words.command, &[ApplyTwice]),
            (words.lease, &[LongLease, NoLeaseMargin]),
        ]
    }

    fn gallery_heading(lang: Lang) -> &'static str {
        MultiPaxosWords::of(lang).gallery
    }

    fn new_run_choice(lang: Lang) -> &'static str {
        MultiPaxosWords::of(lang).new_run
    }
}
