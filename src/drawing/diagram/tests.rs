//! Tests of the diagram layout, mostly on the gallery's scenarios.

use super::event_gap;
use super::layout::{DiagramItem, DiagramOptions, Shape, layout, line_y, message_at};
use super::time::TimeScale;
use crate::drawing::draw::text_width;
use crate::drawing::stage::geometry::Point;
use crate::engine::sim::Command;
use crate::i18n::Lang;
use crate::scenario::{gallery, parse};
use crate::session::Session;

fn played() -> impl Iterator<Item = Session> {
    gallery().iter().map(|entry| {
        let mut session = Session::new(parse(entry.text).expect("a scenario of the gallery"));
        session.play_to(400);
        session
    })
}

fn drawing(session: &Session, lang: Lang) -> Vec<DiagramItem> {
    layout(session.history(), &scale(session), &options(session, lang))
}

fn scale(session: &Session) -> TimeScale {
    let history = session.history();
    TimeScale::new(history.moments(), 0..history.event_count(), 6.0, event_gap(&session.view()))
}

fn options(session: &Session, lang: Lang) -> DiagramOptions {
    let view = session.view();
    DiagramOptions {
        lang,
        nodes: view.nodes.len(),
        node_count: view.node_count,
        row: 40.0,
        until: usize::MAX,
        now: f64::INFINITY,
        window: (0.0, 100_000.0),
        most: usize::MAX,
        manual: view.manual,
    }
}

#[test]
fn every_message_is_drawn_and_no_labels_overlap() {
    for session in played() {
        let items = drawing(&session, Lang::En);
        for id in 0..session.history().message_count() {
            assert!(items.iter().any(|item| item.message == Some(id as u32)), "message {id}");
        }
        let labels: Vec<_> = items
            .iter()
            .filter_map(|item| match &item.shape {
                Shape::Text(at, text) if at.y > 12.0 => Some((*at, text_width(text, 11.0))),
                _ => None,
            })
            .collect();
        for (index, (one, width)) in labels.iter().enumerate() {
            for (other, _) in &labels[..index] {
                let apart = (one.y - other.y).abs() >= 11.0 || other.x >= one.x + width || other.x <= one.x;
                assert!(apart || other.x + 4.0 < one.x, "{one:?} {other:?}");
            }
        }
    }
}

/// The line of a held message runs horizontally up to the latest event and never reaches the receiver.
#[test]
fn a_held_message_stays_where_it_is() {
    let text =
        "paxos 1\nnodes 3\nlatency 20\nat 0 propose n1 \"blue\"\nat 5 hold n1->n2 prepare 1.n1\nat 70 crash n3\n";
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_to(70);
    let history = session.history();
    let id = history.messages().position(|trace| trace.held.is_some()).expect("one message is held") as u32;
    let path = |session: &Session| {
        let found = drawing(session, Lang::En).into_iter().find(|item| item.message == Some(id));
        match found.expect("the message is drawn").shape {
            Shape::Path(data) => data,
            text => panic!("{text:?}"),
        }
    };
    let held = path(&session);
    let scale = scale(&session);
    let (from, to) = (scale.event(1), scale.event(history.event_count() - 1));
    // The message was held a quarter of the way between the two lifelines.
    let expected = [Point::new(scale.event(0), 34.0), Point::new(from, 44.0), Point::new(to, 44.0)];
    assert_eq!(held, crate::drawing::draw::path(&expected, false));
    let found = message_at(history, &scale, &options(&session, Lang::En), Point::new((from + to) / 2.0, 46.0));
    assert_eq!(found, Some(id), "a click on the horizontal line selects the message");
    session.seek_position(session.view().event_count);
    let command = Command::Release(session.history().message(id).expect("the message is held").name);
    session.execute(command).expect("the message is held");
    assert_ne!(path(&session), held);
}

#[test]
fn the_last_server_is_labelled_below_the_messages_between_servers() {
    let text = "paxos 1\nprotocol multipaxos\nnodes 3\nclients 3\nat 10 crash n3\n";
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_to(20);
    let label = drawing(&session, Lang::En).into_iter().find_map(|item| match item.shape {
        Shape::Text(at, text) if text == "crashes" => Some(at),
        _ => None,
    });
    let lifeline = line_y(&options(&session, Lang::En), session.view().nodes[2].id);
    assert!(label.expect("a label").y > lifeline);
}
