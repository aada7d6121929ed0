//! Finds the marks for what goes wrong in a log: a deposed leader, a lost write, and a commit that nobody has heard of.

use super::facts::Facts;
use crate::flow::shown::arrows::{Arrow, Fate};
use crate::flow::shown::chart::{Chart, OutcomeKind, OutcomeMark};
use crate::flow::shown::label::{Fill, Label, Piece};
use crate::flow::shown::marks::Look;
use crate::flow::shown::pins::Pin;
use crate::hues::DrawnValue;
use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::Command;
use paxos_i18n::phrases::Phrase;
use paxos_session::history::writes::WriteHistory;
use std::collections::BTreeSet;

/// Returns the step at which an arrow makes its receiver stop leading.
pub(super) fn deposal_by(facts: &Facts<'_>, arrow: &Arrow) -> Option<usize> {
    let step = arrow.arrival_step()?;
    let is_up = !matches!(facts.look(arrow.to, step), Look::Leader | Look::Down);
    (facts.look(arrow.to, step - 1) == Look::Leader && is_up).then_some(step)
}

/// A new leader explains the end of the old one, so only a deposal whose sender does not win gets a mark.
pub(super) fn is_disruption(facts: &Facts<'_>, arrow: &Arrow) -> bool {
    deposal_by(facts, arrow).is_some_and(|step| {
        let is_leaderless = (0..facts.chart.lanes.len()).all(|lane| facts.look(lane, step) != Look::Leader);
        let next = facts.wins.iter().find(|win| win.step >= step);
        let is_settled = next.is_some() || !facts.chart.hides_rest;
        is_leaderless && is_settled && next.is_none_or(|win| win.node != arrow.name.from)
    })
}

pub(super) fn deposals(facts: &Facts<'_>) -> impl Iterator<Item = OutcomeMark> {
    facts.chart.arrows.iter().filter(|arrow| is_disruption(facts, arrow)).filter_map(|arrow| {
        let title = Label::of(Phrase::IsDeposed.with("node", arrow.name.to));
        let cause = Phrase::DeposedBy.with("kind", Piece::Kind(arrow.name.label.kind)).with("node", arrow.name.from);
        let mark = OutcomeMark::new(OutcomeKind::Deposal, arrow.arrival_step()?, vec![arrow.to], title);
        Some(OutcomeMark { detail: Label::of(cause), ..mark })
    })
}

fn is_typed(facts: &Facts<'_>, write: &WriteHistory) -> bool {
    facts.history.event(write.attempts[0].event).is_some_and(|event| event.commanded) && write.fate().is_some()
}

/// Marks each event that overwrites the first entry of a typed write. The dots are on those who had one.
pub(super) fn add_lost_writes(facts: &Facts<'_>, stems: &mut Vec<OutcomeMark>) {
    let chart = facts.chart;
    let typed = chart.writes.all.iter().filter(|write| !chart.hides_choices && is_typed(facts, write));
    let mut lost = Vec::from_iter(typed.filter_map(WriteHistory::lost).filter(|(entry, ..)| !entry.copies.is_empty()));
    lost.sort_by_key(|(_, event, _)| *event);
    let marks = lost.chunk_by(|one, other| one.1 == other.1).filter_map(|together| {
        let (first, event, _) = together[0];
        let value = (together.len() == 1).then(|| DrawnValue::new(&first.value, &chart.colors));
        let title = match &value {
            Some(value) => Phrase::IsLost.with("value", value.clone()),
            None => Phrase::AreLost.with("count", Piece::count(together.len())),
        };
        let holders = BTreeSet::from_iter(together.iter().flat_map(|(entry, ..)| entry.holders()));
        let lanes = holders.into_iter().map(|node| chart.lane_of(node)).collect();
        Some(OutcomeMark {
            value,
            ..OutcomeMark::new(OutcomeKind::Shortfall, chart.step_of(event)?, lanes, Label::of(title))
        })
    });
    for mark in marks {
        // One place has room for one title.
        let is_rival =
            |it: &&mut OutcomeMark| it.step == mark.step && it.kind != OutcomeKind::Win && it.title != Label::default();
        match stems.iter_mut().find(is_rival) {
            Some(rival) => rival.detail = mark.title,
            None => stems.push(mark),
        }
    }
}

/// Returns the title for a broken property, if the latest leader lacks a write that was committed.
pub(super) fn lost_commit(facts: &Facts<'_>, step: usize) -> Option<Label> {
    let (chart, win) = (facts.chart, facts.wins.iter().rfind(|win| win.step <= step)?);
    let cluster = facts.cluster_after(step);
    let has_whole_log = cluster.nodes[win.node.index()].server.as_ref()?.first == 0;
    let has = |value: &Value| {
        let mut copies = facts.entries.iter().filter(|entry| entry.value == *value);
        copies.any(|entry| cluster.holders(chart.protocol, &entry.drawn.id, value).contains(&win.node))
    };
    let committed = chart.writes.all.iter().filter(|write| is_typed(facts, write)).filter_map(WriteHistory::committed);
    let mut earlier = committed.filter(|entry| entry.end.and_then(|(event, _)| chart.step_of(event)) < Some(win.step));
    // A leader of Multi-Paxos may learn of a chosen value later.
    let lost = earlier.find(|entry| has_whole_log && chart.protocol.has_terms() && !has(&entry.value))?;
    Some(Label::of(Phrase::CommittedIsLost.with("value", DrawnValue::new(&lost.value, &chart.colors))))
}

/// The dots of a commit are on the first disks. Says so if the leader has not heard of one of them.
pub(super) fn unheard_copies(facts: &Facts<'_>, entry: usize, lanes: &[usize], step: usize) -> Label {
    let (chart, own) = (facts.chart, &facts.entries[entry]);
    let leader = facts.wins.iter().rfind(|win| win.step <= step).map_or(own.leader, |win| chart.lane_of(win.node));
    let is_unheard = |lane: &usize| {
        let copy = facts.copies_of(entry).rfind(|it| it.lane == *lane && it.step <= step);
        let mut replies = chart.arrows.iter().filter(|it| it.is_reply && Some(it.sent) == copy.map(|copy| copy.step));
        replies.any(|reply| reply.to == leader && matches!(reply.fate, Fate::Lost { .. }))
    };
    let unheard: Vec<NodeId> = lanes.iter().copied().filter(is_unheard).map(|lane| chart.lanes[lane]).collect();
    let mut reign = facts
        .events_of(leader)
        .filter(|(at, _)| *at >= step)
        .take_while(|(at, _)| facts.look(leader, *at) == Look::Leader);
    match unheard[..] {
        [] => Label::default(),
        _ if reign.any(|(_, event)| event.decided.iter().any(|(_, value)| *value == own.value)) => {
            Label::of(Phrase::ReplyIsLost.with("nodes", Piece::Nodes(unheard)))
        }
        _ => Label::of(Phrase::LeaderIsUnaware.with("node", chart.lanes[leader])),
    }
}

/// Gives the cuts of one tick one label. In a row, they would seem to follow each other.
pub(super) fn join_cuts(Chart { pins, ticks, .. }: &mut Chart) {
    let is_cut = |pin: &Pin| matches!(pin.command, Command::Cut(_)) && !pin.is_idle;
    for cuts in pins.chunk_by_mut(|one, next| is_cut(one) && is_cut(next) && ticks[one.step] == ticks[next.step]) {
        let joined = match cuts {
            [_] | [] => continue,
            [first, last] => {
                Phrase::Together.with("first", first.label.lead.clone()).with("last", last.label.lead.clone())
            }
            _ => Phrase::CutsLinks.with("count", Piece::count(cuts.len())),
        };
        cuts.iter_mut().for_each(|cut| cut.label = Label::default());
        cuts[0].label = Label::of(joined);
    }
}
