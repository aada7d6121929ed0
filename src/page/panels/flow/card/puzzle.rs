//! The card in a puzzle. It names the target and offers what the budget allows, but previews nothing.

use super::{Card, Writer};
use crate::page::panels::flow::board::message_edits;
use crate::page::panels::flow::hand::Grip;
use crate::page::widgets::icons::Icon;
use paxos_engine::node::NodeId;
use paxos_presentation::drawing::flow::{Fate, Target};
use paxos_presentation::i18n::fill::fill;
use paxos_presentation::i18n::puzzles::MoveLabels;
use paxos_session::edits::Edit;
use paxos_session::part;
use paxos_session::scenario::{EditBudget, EditKind};

impl Writer<'_> {
    /// Returns `None` outside a puzzle, and for a target whose usual card will do.
    pub(super) fn in_puzzle(&self, target: Target, dragged_tick: Option<u64>) -> Option<Card> {
        let left = &self.props.board.as_ref()?.left;
        part::puzzles(|| match (target, dragged_tick) {
            (Target::Message(id) | Target::Head(id), None) => self.message_in_puzzle(id, left),
            (Target::Message(id) | Target::Head(id), Some(tick)) => {
                let arrow = self.layout.chart.arrow(id)?;
                let ticks = (u64::from(arrow.delay_ticks) + tick).saturating_sub(arrow.due_tick);
                let notes = vec![fill(self.words.late, &[("ticks", &ticks)]), self.words.cancel.to_owned()];
                Some(Card { notes, ..Card::default() })
            }
            (Target::Line(node, tick), _) => Some(self.line_in_puzzle(node, tick, left)),
            _ => None,
        })
    }

    fn message_in_puzzle(&self, id: u32, left: &EditBudget) -> Option<Card> {
        let words = self.words;
        let labels = MoveLabels::of(self.props.lang);
        let arrow = self.layout.chart.arrow(id)?;
        let offer = |edit: &Edit| match edit {
            Edit::Restore(_) => (Icon::Undo, words.restore, words.click_to_restore),
            Edit::Delay(_, 0) => (Icon::Undo, labels.undo_delay, labels.click_to_undo),
            Edit::Delay(..) => (Icon::Pause, labels.delay_it, labels.click_to_delay),
            _ => (Icon::Bin, words.drop_it, words.click_to_drop),
        };
        let edits = message_edits(self.layout, id, left);
        let hint = if edits.len() > 1 { Some(labels.click_to_choose) } else { edits.first().map(|edit| offer(edit).2) };
        let route =
            fill(words.route, &[("message", &arrow.title()), ("from", &arrow.name.from), ("to", &arrow.name.to)]);
        let mut notes = self.notes(route, hint.filter(|_| self.props.run.previewer.is_some()));
        // Somebody who cannot see the picture needs the order of its messages.
        if self.grip == Grip::Keys {
            notes
                .push(fill(labels.journey, &[("sent", &self.layout.chart.sent_tick(arrow)), ("due", &arrow.due_tick)]));
        }
        let button = |edit: Edit| {
            let (sign, name, _) = offer(&edit);
            self.button(sign, name, Some(edit))
        };
        Some(Card { notes, buttons: edits.into_iter().filter_map(button).collect(), ..Card::default() })
    }

    fn line_in_puzzle(&self, node: NodeId, tick: u64, left: &EditBudget) -> Card {
        let words = self.words;
        let labels = MoveLabels::of(self.props.lang);
        let arrivals =
            self.layout.chart.arrows.iter().filter(|it| it.name.to == node && matches!(it.fate, Fate::Delivered(_)));
        let last = arrivals.filter(|arrow| arrow.due_tick < tick).max_by_key(|arrow| arrow.due_tick);
        let mut notes = vec![fill(words.at_tick, &[("subject", &node), ("tick", &tick)])];
        notes.extend(last.map(|it| fill(labels.after_arrival, &[("message", &it.title()), ("from", &it.name.from)])));
        let button = |kind| {
            let (sign, name) = match kind {
                EditKind::Restart => (Icon::Replay, words.restart_here),
                EditKind::Wipe => (Icon::Bolt, labels.wipe_here),
                EditKind::Pause => (Icon::Pause, labels.pause_here),
                EditKind::Cut => (Icon::Scissors, words.cut_here),
                EditKind::Crash | EditKind::Drop | EditKind::Delay => (Icon::Bolt, words.crash_here),
            };
            self.button(sign, name, Some(Edit::Add(tick, left.command(kind, node)?)))
        };
        let buttons: Vec<_> = left.kinds().filter_map(button).collect();
        Card { notes, is_menu: !buttons.is_empty() && !self.layout.frame.is_vertical, buttons, ..Card::default() }
    }
}
