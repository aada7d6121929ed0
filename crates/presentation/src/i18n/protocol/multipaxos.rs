//! The names and shapes of the messages that Multi-Paxos adds to single-decree Paxos.

use crate::i18n::Lang;
use crate::i18n::glossary::Term;
use crate::i18n::profile::Profile;
use crate::i18n::protocol::Outline::{Round, Square};
use crate::i18n::protocol::Reign;
use crate::i18n::protocol::{KindRow, Names};
use crate::i18n::stage::StageWords;
use crate::i18n::words::log::granted;
use crate::i18n::words::multipaxos::glossary::TERMS;
use crate::i18n::words::multipaxos::mistakes::mistake_words;
use crate::i18n::words::multipaxos::{MultiPaxosWords, PROFILE};
use paxos_engine::node::{Kind, Variant};
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::MultiPaxos;

impl Names for MultiPaxos<KeyValue> {
    const REIGN: Reign = Reign::Ballot;

    fn rule_in_short(lang: Lang) -> Option<&'static str> {
        Some(lang.pick("A leader asks a majority about earlier votes, and keeps the newest in each slot. A majority of votes in one ballot chooses a command.", "领导者先向多数派询问之前的投票，并在每个槽位保留最新的一票。同一个提案编号下的多数票会选定一条命令。"))
    }

    fn title(lang: Lang) -> &'static str {
        MultiPaxosWords::of(lang).name
    }

    fn kind_row(kind: Kind, lang: Lang) -> Option<KindRow> {
        let words = StageWords::of(lang);
        Some(match kind {
            Kind::Heartbeat => KindRow::new(words.kind_heartbeat, "♥", Round, "kind-heartbeat").thin(),
            Kind::Granted => KindRow::new(granted(lang), "G", Round, "kind-heartbeat").thin(),
            Kind::Fetch => KindRow::new(words.kind_fetch, "?", Square, "kind-fetch").thin(),
            Kind::Install => KindRow::new(words.kind_install, "▤", Round, "kind-install"),
            Kind::Request => KindRow::new(words.kind_request, "→", Square, "kind-request").leaderless(),
            Kind::Reply => KindRow::new(words.kind_reply, "✓", Round, "kind-reply").leaderless(),
            _ => return None,
        })
    }

    fn mistake(variant: Variant, lang: Lang) -> Option<(&'static str, &'static str)> {
        mistake_words(variant, lang)
    }

    fn profile() -> Option<&'static Profile> {
        Some(&PROFILE)
    }

    fn glossary() -> &'static [Term] {
        TERMS
    }
}
