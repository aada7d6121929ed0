//! Checks on random runs with faults that every mark is true, against the events and not against the flow's own facts.

use super::{COLUMN, LAPTOP, PHONE, clicked, opened, played, random_runs};
use crate::entry::EntryState;
use crate::flow::placed::layout::ItemKind;
use crate::flow::placed::tags::TagKind;
use crate::flow::shown::chart::OutcomeKind;
use crate::flow::shown::marks::Look;
use crate::flow::shown::stored::stored_entries;
use crate::flow::tests::{assert_tidy, chart, layout};
use crate::flow::{Breadth, Chart, Fate, Ink, Layout, Opening, Target};
use paxos_engine::node::Kind;
use paxos_i18n::Lang;
use paxos_i18n::phrases::Phrase;
use paxos_session::{RoleView, RunHistory, Session};

/// Checks each run's flow as it starts and with one handle clicked, at three sizes.
fn for_each_picture(mut check: impl FnMut(&str, &Session, &Layout)) {
    for (number, (name, session)) in random_runs().enumerate() {
        let closed = chart(&session, Lang::ALL[number % 2]);
        let open = clicked(&session, &closed, number % closed.handles().len());
        for (chart, size) in [&closed, &open].into_iter().flat_map(|it| [LAPTOP, COLUMN, PHONE].map(|size| (it, size)))
        {
            check(&format!("{name}, {size:?}"), &session, &layout(chart, size));
        }
    }
}

fn for_each_chart(mut check: impl FnMut(&str, RunHistory<'_>, &Chart)) {
    random_runs().for_each(|(name, session)| check(&name, session.history(), &chart(&session, Lang::EN)));
}

#[test]
fn an_entry_stands_at_its_event_and_nothing_covers_it() {
    for_each_picture(|name, session, layout| {
        assert_tidy(layout, name);
        let Layout { chart, frame, scale, items, .. } = layout;
        for (step, event) in (1..).zip(session.history().events().take(chart.events.end)) {
            let Some(lane) =
                event.node.filter(|_| !stored_entries(chart, &event).is_empty()).map(|it| chart.lane_of(it))
            else {
                continue;
            };
            let stored =
                items[lane].iter().filter(|it| it.entry.as_ref().is_some_and(|it| it.state != EntryState::Struck));
            let ids: Vec<String> = stored_entries(chart, &event).into_iter().map(|it| it.name).collect();
            let is_repeat = chart.account.ribbons.lanes[lane]
                .insets
                .iter()
                .any(|it| it.step < step && it.entry.as_ref().is_some_and(|it| ids.contains(&it.id)));
            // The boxes of one mark stand side by side, so the event lies within a mark's length of its own.
            let reach =
                chart.log.iter().flat_map(|it| &it.columns).find(|it| it.steps.contains(&step)).map_or(60.0, |it| {
                    scale.steps[(*it.steps.end() + 1).min(chart.last_step())] - scale.steps[*it.steps.start()] + 6.0
                });
            let is_there = stored
                .into_iter()
                .any(|it| it.area.distance(frame.point(scale.steps[step], frame.lanes[lane])) <= reach);
            assert!(is_there || is_repeat, "{name}: {ids:?} at step {step}");
        }
        for items in items {
            let cells = || items.iter().filter(|item| item.kind == ItemKind::Cell);
            for dot in items.iter().filter(|item| matches!(item.kind, ItemKind::Voter(_) | ItemKind::Grip(_))) {
                assert!(cells().all(|cell| !cell.area.meets(&dot.area.padded(-0.1))), "{name}: {dot:?}");
            }
            assert!(cells().all(|cell| cell.entry.as_ref().is_some_and(|it| !it.id.is_empty())), "{name}");
        }
    });
}

#[test]
fn no_mark_passes_a_later_event_of_its_own_row_or_a_fault() {
    for_each_picture(|name, _, layout| {
        let Layout { chart, frame, scale, items, .. } = layout;
        for items in items {
            let marks: Vec<_> =
                items.iter().filter(|it| matches!(it.kind, ItemKind::Cell | ItemKind::Grip(_))).collect();
            let shares_column = |one: usize, other: usize| {
                chart
                    .log
                    .iter()
                    .flat_map(|it| &it.columns)
                    .any(|it| it.steps.contains(&one) && it.steps.contains(&other))
            };
            assert!(
                marks.windows(2).all(|it| it[0].step <= it[1].step || shares_column(it[0].step, it[1].step)),
                "{name}"
            );
            for (cell, fault) in
                marks.iter().flat_map(|cell| chart.pins.iter().filter(|it| it.is_rewiring).map(move |it| (cell, it)))
            {
                let (start, end) = frame.extent(&cell.area);
                let place = scale.steps[fault.step];
                assert!(if cell.step < fault.step { start <= place } else { end >= place }, "{name}: {cell:?}");
            }
        }
    });
}

#[test]
fn a_partition_separates_exactly_those_who_cannot_talk() {
    let mut seen = 0;
    for_each_chart(|name, history, chart| {
        for step in chart
            .pins
            .iter()
            .filter(|pin| pin.is_rewiring)
            .map(|pin| pin.step + 1)
            .filter(|it| chart.ticks[*it] > chart.ticks[it - 1])
        {
            let cuts = history.cuts_at(step - 1);
            let partition = chart.partitions.iter().find(|it| it.steps.contains(&(step - 1)));
            let side = |lane: usize| partition.and_then(|it| it.side_of(lane));
            let has_note = |lane: usize| partition.is_some_and(|it| it.notes.iter().any(|(own, _)| *own == lane));
            let lanes = || chart.lanes.iter().copied().enumerate();
            for ((one, from), (other, to)) in lanes().flat_map(|one| lanes().map(move |other| (one, other))) {
                let is_cut = cuts.contains(&(from, to));
                let is_noted = has_note(one) || has_note(other);
                let is_bridge = [one, other].into_iter().any(|lane| chart.lanes[lane].is_client() && has_note(lane));
                if one != other && !(from.is_client() && to.is_client()) {
                    assert!(!is_cut || side(one) != side(other) || is_noted, "{name}: {from}->{to} is not marked");
                    assert!(is_cut || side(one) == side(other) || is_bridge, "{name}: {from}->{to} works");
                }
                seen += usize::from(is_cut);
            }
        }
    });
    assert!(seen > 100);
}

#[test]
fn a_name_belongs_to_its_arrow() {
    for_each_picture(|name, _, layout| {
        let arrows = &layout.chart.arrows;
        for (tag, index) in layout.tags.iter().filter_map(|tag| Some((tag, tag.kind.arrow()?))) {
            let (arrow, line) = (&arrows[index], layout.ways[index].line);
            if matches!(tag.kind, TagKind::Flag(_)) {
                let sender = layout.frame.point(layout.scale.steps[arrow.sent], layout.frame.lanes[arrow.from]);
                assert!(tag.area.distance(sender) < 70.0, "{name}: {tag:?}");
                continue;
            }
            let is_lost = |it: &crate::flow::Arrow| matches!(it.fate, Fate::Lost { .. });
            let is_all_lost = arrows.iter().filter(|other| other.shares_name_with(arrow)).all(is_lost);
            assert!(tag.area.is_crossed_by(line) && (!is_lost(arrow) || is_all_lost), "{name}: {tag:?}");
        }
    });
}

#[test]
fn a_stem_marks_the_quorum_that_was_counted() {
    let mut seen = Vec::new();
    for_each_chart(|name, history, chart| {
        let quorum = chart.lanes.iter().filter(|lane| !lane.is_client()).count() / 2 + 1;
        for stem in &chart.outcomes {
            let actor = history.event(stem.step - 1).and_then(|event| event.node).map(|node| chart.lane_of(node));
            let has_answered = |lane: &usize, kinds: &[Kind]| {
                let mut answers = chart.arrows.iter().filter(|it| it.from == *lane && Some(it.to) == actor);
                Some(*lane) == actor
                    || answers.any(|it| {
                        kinds.contains(&it.name.label.kind) && it.arrival_step().is_some_and(|it| it <= stem.step)
                    })
            };
            let is_zab = chart.arrows.iter().any(|arrow| arrow.name.label.kind == Kind::Notification);
            let is_true = match stem.kind {
                OutcomeKind::Win => {
                    let node = &history.nodes_at(stem.step)[chart.lanes[actor.expect("a winner")].index()];
                    let leads = matches!(
                        node.server.as_ref().and_then(|it| it.role.as_ref()),
                        Some(RoleView::Leader(..) | RoleView::Leading(_))
                    );
                    // A winner may crash in the very step in which it has counted its quorum.
                    let has_crashed = history.event(stem.step - 1).is_some_and(|it| it.crashed_after.is_some());
                    (leads || has_crashed)
                        && stem.lanes.len() == quorum
                        && stem.lanes.iter().all(|it| has_answered(it, &[Kind::Vote, Kind::Promise, Kind::Ack]))
                }
                // Proposals that wait for an earlier one may collect more than a quorum.
                OutcomeKind::Commit | OutcomeKind::ColumnCommit if is_zab => {
                    stem.lanes.len() >= quorum && stem.lanes.iter().all(|it| has_answered(it, &[Kind::Ack]))
                }
                OutcomeKind::Commit | OutcomeKind::ColumnCommit => stem.lanes.len() == quorum,
                OutcomeKind::Shortfall if stem.title.phrase() == Some(Phrase::FallsShort) => {
                    stem.lanes.len() < quorum && chart.said(&stem.title).ends_with(&format!("needs {quorum}"))
                }
                _ => continue,
            };
            assert!(is_true, "{name}: {stem:?}");
            seen.push(stem.kind);
        }
    });
    assert!(
        [OutcomeKind::Win, OutcomeKind::Commit, OutcomeKind::ColumnCommit, OutcomeKind::Shortfall]
            .iter()
            .all(|it| seen.contains(it))
    );
}

#[test]
fn a_ribbon_leads_and_is_down_exactly_when_its_server_does() {
    for_each_chart(|name, _, chart| {
        for (told, real) in chart.ribbons.lanes.iter().zip(&chart.account.ribbons.lanes) {
            for step in told.spans.iter().chain(&real.spans).map(|span| span.step) {
                let [told, real] =
                    [told, real].map(|it| it.spans.iter().rfind(|span| span.step <= step).map(|span| span.look));
                let is_special = |look: &Look| matches!(look, Look::Leader | Look::Down | Look::Paused);
                assert_eq!(told.filter(is_special), real.filter(is_special), "{name} at {step}");
            }
        }
    });
}

#[test]
fn every_win_has_a_reason_and_no_box_is_empty() {
    let mut boxes = 0;
    for_each_picture(|name, _, layout| {
        let chart = &layout.chart;
        for win in chart.outcomes.iter().filter(|it| it.kind == OutcomeKind::Win) {
            assert!(!chart.said(&win.detail).is_empty(), "{name}: {win:?}");
        }
        for (ribbon, items) in chart.ribbons.lanes.iter().zip(&layout.items) {
            for span in ribbon.spans.iter().filter(|span| span.is_needed) {
                let has_words =
                    items.iter().any(|item| item.step == span.step && item.kind == ItemKind::Words(span.look));
                assert!(has_words, "{name}: {} at {}", chart.said(&span.label), chart.ticks[span.step]);
                boxes += 1;
            }
        }
    });
    assert!(boxes > 1_000);
}

#[test]
fn one_click_shows_any_message() {
    for (name, session) in random_runs() {
        let all = opened(&session, Opening { breadth: Breadth::Everything, ..Opening::default() });
        assert!(all.arrows.iter().all(|arrow| arrow.ink != Ink::Hidden), "{name}");
        let closed = chart(&session, Lang::EN);
        let picture = layout(&closed, LAPTOP);
        for (index, handle) in closed.handles().iter().enumerate().filter(|(_, handle)| !handle.is_open).take(3) {
            let at = picture.anchor(&Target::Handle(handle.id())).expect("a handle");
            assert_eq!(picture.target_at(at, 12.0), Some(Target::Handle(handle.id())), "{name}");
            let open = clicked(&session, &closed, index);
            let own = || open.arrows.iter().filter(|arrow| arrow.handle == Some(handle.id()));
            assert!(own().count() == handle.message_count && own().all(|arrow| arrow.ink != Ink::Hidden), "{name}");
            assert!(open.is_open(handle.id()), "{name}");
        }
    }
}

#[test]
fn a_line_that_prints_nothing_ends_and_takes_no_later_answer() {
    let layout = played(
        "protocol zookeeper\nat 600 propose c1 \"close\"\nat 800 propose c1 \"connect\"
        at 1100 propose c1 \"ls /\"\nrun to 1400",
    );
    let texts = super::texts(&layout);
    assert!(!texts.iter().any(|text| text == "waits"), "{texts:?}");
    super::assert_says(&layout, &["close", "[zookeeper]"]);
}

#[test]
fn a_server_that_is_down_from_the_start_has_not_crashed() {
    let layout = played("protocol zab\nn1: -\nn2: -\nn3: -, down\nat 300 restart n3\nrun to 600");
    super::assert_says(&layout, &["not started"]);
}
