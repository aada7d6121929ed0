//! The text and placement of event labels.

use crate::drawing::draw::text_width;
use crate::drawing::stage::geometry::Point;
use crate::engine::node::NodeId;
use crate::engine::sim::Command;
use crate::i18n::Lang;
use crate::i18n::faults::FaultWords;
use crate::i18n::fill::fill;
use crate::i18n::naming::{group_list, link_list, property_name, shortened, vote_text};
use crate::i18n::spacetime::SpaceTimeWords;
use crate::protocols::multipaxos::marks as log;
use crate::protocols::synod::Reason;
use crate::protocols::zab::marks as zab;
use crate::session::{EventKind, EventView, ReasonView};

#[doc(hidden)]
pub use crate::compat::drawing_diagram_labels::*;

/// The font size of labels, in pixels.
pub const LABEL_SIZE: f64 = 11.0;

/// The colour category of a label.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    /// The colour of a ballot's owner.
    Owner(NodeId),
    /// A decision or another success.
    Good,
    /// A loss, a fault or a violation.
    Bad,
    /// Secondary information.
    Dim,
}

#[derive(Clone, PartialEq, Debug)]
pub struct EventLabel {
    pub text: String,
    pub tone: Tone,
    /// The priority. Labels with a lower rank are placed first.
    pub rank: u8,
}

fn label(text: String, tone: Tone, rank: u8) -> Option<EventLabel> {
    Some(EventLabel { text, tone, rank })
}

const MAX_VALUE_WIDTH: usize = 14;

/// Returns the most important label for an event, if it has any.
pub fn label_of(event: &EventView, lang: Lang) -> Option<EventLabel> {
    let words = SpaceTimeWords::of(lang);
    if let Some(property) = event.newly_broken.first() {
        let text = fill(words.broken, &[("property", &property_name(lang, *property))]);
        return label(text, Tone::Bad, 0);
    }
    if event.reasons.iter().any(|reason| reason.synod().is_none())
        && let Some(label) = log::chosen_label(event, lang)
    {
        return Some(label);
    }
    if let Some((_, vote)) = event.newly_chosen.first() {
        return label(
            fill(words.chosen, &[("value", &shortened(vote.value.as_str(), MAX_VALUE_WIDTH))]),
            Tone::Good,
            0,
        );
    }
    match &event.what {
        EventKind::Paused(_) => return label(FaultWords::of(lang).mark_paused.to_owned(), Tone::Bad, 1),
        EventKind::Woke => return label(FaultWords::of(lang).mark_woke.to_owned(), Tone::Dim, 2),
        EventKind::Crashed => return label(words.crashes.to_owned(), Tone::Bad, 1),
        EventKind::Restarted => return label(words.restarts.to_owned(), Tone::Dim, 2),
        EventKind::Wiped => return label(words.wiped.to_owned(), Tone::Bad, 1),
        EventKind::Rewired { command, cut, healed } => return network_change_label(words, lang, command, cut, healed),
        EventKind::Broken(one, other) => return zab::broken_label(*one, *other, lang),
        _ => {}
    }
    let of = |reason: &ReasonView| match reason {
        ReasonView::Synod(reason) => reason_label(reason, lang),
        ReasonView::MultiPaxos(reason) => log::reason_label(reason, lang),
        ReasonView::Zab(reason) => zab::reason_label(reason, event.node, lang),
    };
    event.reasons.iter().filter_map(of).min_by_key(|label| label.rank)
}

fn network_change_label(
    words: &SpaceTimeWords,
    lang: Lang,
    command: &Command,
    cut: &[(NodeId, NodeId)],
    healed: &[(NodeId, NodeId)],
) -> Option<EventLabel> {
    match command {
        Command::Partition(groups) => {
            label(fill(words.partition, &[("groups", &shortened(&group_list(groups), 30))]), Tone::Bad, 1)
        }
        _ if cut.is_empty() => label(fill(words.healed, &[("links", &link_list(lang, healed))]), Tone::Dim, 2),
        _ => label(fill(words.cut, &[("links", &link_list(lang, cut))]), Tone::Bad, 1),
    }
}

fn reason_label(reason: &Reason, lang: Lang) -> Option<EventLabel> {
    let words = SpaceTimeWords::of(lang);
    let short = |value: &crate::engine::node::Value| shortened(value.as_str(), MAX_VALUE_WIDTH);
    match reason {
        Reason::Began { ballot, .. } => label(fill(words.begins, &[("ballot", ballot)]), Tone::Owner(ballot.node), 3),
        Reason::Promised { ballot, vote, .. } => {
            let text = match vote {
                Some(vote) => fill(words.promises_vote, &[("ballot", ballot), ("vote", &vote_text(lang, vote))]),
                None => fill(words.promises, &[("ballot", ballot)]),
            };
            label(text, Tone::Owner(ballot.node), if vote.is_some() { 5 } else { 6 })
        }
        Reason::Refused { ballot, promised, .. } => {
            label(fill(words.refuses, &[("ballot", ballot)]), Tone::Owner(promised.node), 5)
        }
        Reason::Proposes { ballot, value, reported, .. } => {
            let text = if reported.is_some() { words.adopts } else { words.proposes };
            label(fill(text, &[("value", &short(value))]), Tone::Owner(ballot.node), 3)
        }
        Reason::Voted { vote, .. } => {
            let text = fill(words.accepts, &[("value", &short(&vote.value)), ("ballot", &vote.ballot)]);
            label(text, Tone::Owner(vote.ballot.node), 4)
        }
        Reason::GivesUp { ballot, .. } => {
            label(fill(words.gives_up, &[("ballot", ballot)]), Tone::Owner(ballot.node), 4)
        }
        Reason::LearnedByVotes { vote, .. } | Reason::LearnedByNotification { vote, .. } => {
            label(fill(words.learns, &[("value", &short(&vote.value))]), Tone::Good, 2)
        }
        Reason::Contradicted { vote, known, .. } => {
            let gaps: [(&str, &dyn std::fmt::Display); 2] =
                [("value", &short(&vote.value)), ("known", &short(&known.value))];
            label(fill(words.contradicted, &gaps), Tone::Bad, 1)
        }
        _ => None,
    }
}

#[derive(Clone, Copy, PartialEq, Debug)]
struct LabelBox {
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
}

/// Tracks occupied rectangles so that labels do not overlap.
#[derive(Default, Debug)]
pub struct LabelPlacer(Vec<LabelBox>);

impl LabelPlacer {
    /// Marks a rectangle as occupied.
    pub fn take(&mut self, left: f64, right: f64, top: f64, bottom: f64) {
        self.0.push(LabelBox { left, right, top, bottom });
    }

    fn is_free(&self, wanted: LabelBox) -> bool {
        !self.0.iter().any(|taken| {
            wanted.left < taken.right
                && taken.left < wanted.right
                && wanted.top < taken.bottom
                && taken.top < wanted.bottom
        })
    }

    /// Reserves space for `text` at the first of `points` where it fits, and returns that point. Each point is the left
    /// end of the text's baseline.
    pub fn place(&mut self, text: &str, points: &[Point]) -> Option<Point> {
        let width = text_width(text, LABEL_SIZE);
        let found = points.iter().copied().find(|at| self.is_free(text_box(*at, width)))?;
        self.0.push(text_box(found, width));
        Some(found)
    }
}

fn text_box(at: Point, width: f64) -> LabelBox {
    LabelBox { left: at.x - 2.0, right: at.x + width + 4.0, top: at.y - LABEL_SIZE + 1.0, bottom: at.y + 3.0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_never_overlap() {
        let mut room = LabelPlacer::default();
        let points = [Point::new(10.0, 20.0), Point::new(10.0, 40.0)];
        assert_eq!(room.place("prepare 1.n1", &points), Some(points[0]));
        assert_eq!(room.place("promises 1.n1", &points), Some(points[1]));
        assert_eq!(room.place("one more", &points), None);
    }
}
