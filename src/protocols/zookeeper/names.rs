//! The names and shapes of ZooKeeper's session messages.

use super::ZooKeeper;
use super::words::ZooKeeperWords;
use crate::engine::node::Kind;
use crate::i18n::Lang;
use crate::i18n::protocol::Outline::{Round, Square, Star};
use crate::i18n::protocol::{KindRow, Names};

impl Names for ZooKeeper {
    fn title(lang: Lang) -> &'static str {
        ZooKeeperWords::of(lang).name
    }

    #[inline(never)]
    fn kind_row(kind: Kind, lang: Lang) -> Option<KindRow> {
        let words = ZooKeeperWords::of(lang);
        Some(match kind {
            Kind::Connect => KindRow::new(words.kind_connect, "⇥", Square, "kind-request").thin(),
            Kind::Connected => KindRow::new(words.kind_connected, "⊢", Round, "kind-reply").thin(),
            Kind::Event => KindRow::new(words.kind_event, "!", Star, "kind-reply"),
            Kind::Sync => KindRow::new("SYNC", "⇅", Square, "kind-fetch"),
            Kind::Revalidate => KindRow::new("REVALIDATE", "RV", Square, "kind-fetch").thin(),
            _ => return None,
        })
    }
}
