//! The card in a puzzle. It names the target and offers what the budget allows, but previews nothing.

use super::{Card, Writer};
use crate::page::panels::flow::board::{message_edits, message_offer, node_offers};
use crate::page::panels::flow::hand::Grip;
use paxos_drawing::flow::{Fate, Target};
use paxos_engine::node::NodeId;
use paxos_i18n::fill::fill;
use paxos_i18n::puzzles::MoveLabels;
use paxos_session::edits::Edit;
use paxos_session::part;
use paxos_session::scenario::EditBudget;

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
        let labels = MoveLabels::of(self.props.lang);
        let arrow = self.layout.chart.arrow(id)?;
        let offer = |edit: &Edit| message_offer(edit, self.props.lang);
        let edits = message_edits(&self.layout.chart, id, left);
        let hint = if edits.len() > 1 { Some(labels.click_to_choose) } else { edits.first().map(|edit| offer(edit).2) };
        let mut notes = self.notes(self.route(arrow), hint.filter(|_| self.props.run.previewer.is_some()));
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
        let mut notes = vec![fill(words.at_tick, &[("subject", &self.props.lang.name(node)), ("tick", &tick)])];
        notes.extend(last.map(|it| {
            fill(
                labels.after_arrival,
                &[("message", &self.layout.chart.title(it)), ("from", &self.props.lang.name(it.name.from))],
            )
        }));
        let offers = node_offers(node, tick, left, self.props.lang).into_iter();
        let buttons: Vec<_> = offers.filter_map(|(sign, name, edit)| self.button(sign, name, Some(edit))).collect();
        Card { notes, is_menu: !buttons.is_empty() && !self.layout.frame.is_vertical, buttons, ..Card::default() }
    }
}
