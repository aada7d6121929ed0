//! The card that asks which of the things under a finger is meant.

use super::{Card, CardButton, Writer};
use crate::page::panels::flow::hand::Input;
use crate::page::widgets::icons::Icon;
use paxos_drawing::flow::{Arrow, Target};
use paxos_i18n::fill::fill;

impl Writer<'_> {
    pub(super) fn of_rivals(&self, rivals: &[Target]) -> Card {
        let chart = &self.layout.chart;
        let arrows: Vec<&Arrow> = rivals.iter().filter_map(|target| chart.arrow(target.message()?)).collect();
        let name_of = |arrow: &Arrow| {
            let route = self.route(arrow);
            let has_twin = arrows.iter().any(|other| other.id != arrow.id && self.route(other) == route);
            if has_twin { self.at_tick(route, chart.sent_tick(arrow)) } else { route }
        };
        let button = |target: &Target| {
            let (sign, name) = match *target {
                Target::Line(node, _) => {
                    (Icon::More, fill(self.words.line_of, &[("node", &self.props.lang.name(node))]))
                }
                Target::Outcome(_) => (Icon::More, self.words.why_here.to_owned()),
                _ => (Icon::Arrow, name_of(chart.arrow(target.message()?)?)),
            };
            Some(CardButton { sign, name: name.into(), input: Input::Pick(*target) })
        };
        let buttons = rivals.iter().filter_map(button).collect();
        Card { notes: vec![self.words.which_one.to_owned()], buttons, is_menu: true, ..Card::default() }
    }
}
