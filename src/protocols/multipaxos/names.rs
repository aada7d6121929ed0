//! The names and shapes of the messages that Multi-Paxos adds to single-decree Paxos.

use super::MultiPaxos;
use super::words::MultiPaxosWords;
use super::words::glossary::TERMS;
use super::words::mistakes::mistake_words;
use crate::engine::node::{Kind, Variant};
use crate::i18n::Lang;
use crate::i18n::glossary::Term;
use crate::i18n::profile::Profile;
use crate::i18n::protocol::Outline::{Round, Square};
use crate::i18n::protocol::{KindRow, Names};
use crate::i18n::stage::StageWords;
use crate::protocols::log::KeyValue;
use crate::protocols::log::words::granted;

const PROFILE: Profile = Profile {
    numbers: ["Ballot, such as 2.n3; a slot for each entry", "提案编号，如 2.n3；条目按槽位排列"],
    who_leads: ["Any server. It catches up from the others.", "任何服务器，缺少的内容向其他服务器补齐。"],
    old_entries: [
        "It proposes them again in its own ballot, and fills gaps with no-ops.",
        "用自己的编号重新提出，并用空操作填补空洞。",
    ],
    command_cost: ["1: accept", "1 次：请求接受"],
    takeover_cost: ["1 for promises, and 1 to get old entries chosen", "收集承诺 1 次，选定旧条目 1 次"],
    promise: [
        "All servers apply the same commands in the same order. A command can survive without the one proposed before it.",
        "所有服务器按相同顺序执行相同的命令。后提出的命令可能保留，而前一条丢失。",
    ],
};

impl Names for MultiPaxos<KeyValue> {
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
