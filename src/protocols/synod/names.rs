//! The names and shapes of Synod's messages. Phase 1 is hollow and phase 2 is filled.

use super::Synod;
use crate::engine::node::Kind;
use crate::i18n::Lang;
use crate::i18n::comparison::ComparisonWords;
use crate::i18n::protocol::Outline::{CrossedOctagon, Round, Square, Star};
use crate::i18n::protocol::{KindRow, Names};
use crate::i18n::stage::StageWords;

impl Names for Synod {
    fn title(lang: Lang) -> &'static str {
        ComparisonWords::of(lang).synod
    }

    fn kind_row(kind: Kind, lang: Lang) -> Option<KindRow> {
        let words = StageWords::of(lang);
        Some(match kind {
            Kind::Prepare => KindRow::new(words.kind_prepare, "1a", Square, "kind-prepare").thin(),
            Kind::Promise => KindRow::new(words.kind_promise, "1b", Round, "kind-promise").thin(),
            Kind::Refuse => KindRow::new(words.kind_refuse, "✕", CrossedOctagon, "kind-refuse").thin().without_sign(),
            Kind::Accept => KindRow::new(words.kind_accept, "2a", Square, "kind-accept"),
            Kind::Accepted => KindRow::new(words.kind_accepted, "2b", Round, "kind-accepted"),
            Kind::Chosen => KindRow::new(words.kind_chosen, "★", Star, "kind-chosen").without_sign(),
            _ => return None,
        })
    }
}
