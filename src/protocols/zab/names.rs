//! The names and shapes of Zab's messages.
//!
//! Messages from the leader are square, messages to the leader are round, and election votes are diamonds. Election
//! and discovery messages are hollow.

use super::Zab;
use super::words::{ZabWords, subject_text};
use crate::engine::node::{Kind, Label};
use crate::i18n::Lang;
use crate::i18n::protocol::Outline::{Diamond, Round, Square};
use crate::i18n::protocol::{KindRow, Names};
use crate::protocols::log::KeyValue;
use crate::protocols::log::words::LogWords;

impl Names for Zab<KeyValue> {
    fn title(lang: Lang) -> &'static str {
        LogWords::of(lang).zab
    }

    #[inline(never)]
    fn kind_row(kind: Kind, lang: Lang) -> Option<KindRow> {
        Some(match kind {
            Kind::Notification => {
                KindRow::new(ZabWords::of(lang).kind_notification, "V", Diamond, "kind-prepare").thin().leaderless()
            }
            Kind::FollowerInfo => KindRow::new("FOLLOWERINFO", "FI", Round, "kind-promise").thin(),
            Kind::LeaderInfo => KindRow::new("LEADERINFO", "LI", Square, "kind-prepare").thin(),
            Kind::AckEpoch => KindRow::new("ACKEPOCH", "AE", Round, "kind-promise").thin(),
            Kind::Diff => KindRow::new("DIFF", "D", Square, "kind-accept"),
            Kind::Trunc => KindRow::new("TRUNC", "T", Square, "kind-accept"),
            Kind::Snap => KindRow::new("SNAP", "S", Square, "kind-install"),
            Kind::NewLeader => KindRow::new("NEWLEADER", "NL", Square, "kind-accept"),
            Kind::Ack => KindRow::new("ACK", "A", Round, "kind-accepted"),
            Kind::UpToDate => KindRow::new("UPTODATE", "U", Square, "kind-accepted"),
            Kind::Proposal => KindRow::new("PROPOSAL", "P", Square, "kind-accept"),
            Kind::Commit => KindRow::new("COMMIT", "C", Square, "kind-accepted"),
            Kind::Inform => KindRow::new("INFORM", "I", Square, "kind-accept"),
            Kind::Ping => KindRow::new("PING", "♥", Round, "kind-heartbeat").thin().without_ballot(),
            _ => return None,
        })
    }

    fn subject(label: &Label, lang: Lang) -> Option<String> {
        subject_text(lang, label)
    }

    #[inline(never)]
    fn short_subject(label: &Label, lang: Lang) -> Option<String> {
        // An election vote only has space for its candidate. The message's title has the details.
        if label.kind == Kind::Notification { Some(label.ballot.node.to_string()) } else { subject_text(lang, label) }
    }
}
