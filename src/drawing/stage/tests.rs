//! Lays out whole stages, as the page and the pictures do.

use super::annotations::{Annotations, PlacedAnnotations};
use super::bundles::{Importance, bundles, resting_bundles};
use super::figure::{Emphasis, StageText, Stroke};
use super::geometry::{Point, Ring};
use super::lanes::{Lanes, updated_lanes};
use super::links::ExtraLines;
use super::marks::{MarksProps, PlacedMark, marks, message_ends, place_marks_among};
use super::node_text::{PlacedNode, place_nodes, uncover_captions};
use super::resting::resting_spots;
use super::room::{Area, discs};
use super::scope::{StageScope, values_only};
use super::slides::{RestingMessages, distance_to_other_links};
use crate::course;
use crate::engine::sim::Moment;
use crate::i18n::Lang;
use crate::scenario::{gallery, parse};
use crate::session::{Session, View};

/// A laptop without and with a log, a phone, one side of a comparison, 200% zoom, and a projector in lecture mode.
const SIZES: [(f64, f64); 6] =
    [(947.0, 424.0), (947.0, 290.0), (390.0, 520.0), (473.0, 200.0), (640.0, 260.0), (467.0, 290.0)];

fn played(text: &str) -> Session {
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_out();
    session.seek_position(session.history().event_count());
    session
}

fn ring(view: &View, (width, height): (f64, f64)) -> Ring {
    Ring::of_cluster(width, height, view.node_count, view.nodes.len() - usize::from(view.node_count))
}

/// The texts of a stage, and how many of its bundles and ladders found room, each as (placed, all).
struct Layout {
    texts: Vec<(String, Area)>,
    bundles: (usize, usize),
    ladders: (usize, usize),
    /// The number of captions and annotations that a message touches.
    covered: usize,
    /// Captions and annotations that are too close to each other or to a server.
    cramped: Vec<String>,
    /// The labels of choices, refusals and reported votes that found no room.
    missing: Vec<String>,
}

fn layout(session: &Session, view: &View, ring: &Ring, lang: Lang) -> Layout {
    let (history, colors) = (session.history(), session.history().value_colors());
    let lanes = updated_lanes(&Lanes::new(), view, ring);
    let marks = marks(history, view);
    let lines = ExtraLines::new(view, &message_ends(view, &marks));
    let tokens = RestingMessages::new(ring, view, &lanes, &lines).tokens;
    let mut nodes = place_nodes(ring, view, &colors, lang);
    uncover_captions(ring, &mut nodes, &tokens);
    let mut texts = Vec::new();
    for node in &nodes {
        let own = node.disk_lines(lang).into_iter().chain([node.name()]).chain(node.caption.clone().map(|it| it.0));
        texts.extend(
            own.map(|text| StageText {
                at: Point::new(text.at.x + node.site.at.x, text.at.y + node.site.at.y),
                ..text
            }),
        );
    }
    let annotations = Annotations::new(history, view, &nodes, lang);
    let mut placed = annotations.place(ring, &tokens, lang);
    let covered = placed.taken.iter().filter(|area| tokens.iter().any(|token| token.meets(area))).count();
    let cramped = cramped(ring, &nodes, &placed);
    texts.extend(placed.ladders.iter().chain([&placed.quorums]).flat_map(|figure| figure.texts.clone()));
    let links = lines.obstacles(ring, &annotations.hulls);
    let props = MarksProps { ring, marks: &marks, lanes: &lanes, manual: view.manual, lang };
    let marks = place_marks_among(&props, &placed.taken, Some(&[tokens.as_slice(), &placed.ties].concat()));
    placed.taken.extend(marks.iter().flat_map(PlacedMark::areas));
    let bundles = resting_bundles(ring, view, StageScope::Everything, &colors, lang);
    let rivals: Vec<Area> = tokens.iter().copied().chain(marks.iter().map(PlacedMark::cross)).collect();
    let spots = resting_spots(ring, &bundles, &rivals, &placed.obstacles(), &links);
    let mut missing = Vec::new();
    for (bundle, spot) in bundles.iter().zip(&spots).filter(|(bundle, _)| bundle.importance == Importance::Decisive) {
        missing.extend(spot.is_none().then(|| bundle.lines[0].text.clone()));
    }
    for hull in annotations.hulls.iter().filter(|hull| hull.chosen.is_some()) {
        let is_named = placed.quorums.texts.iter().any(|text| text.value == annotations.value_of(hull));
        missing.extend((!is_named).then(|| hull.label.clone()));
    }
    texts.extend(
        bundles.iter().zip(&spots).flat_map(|(bundle, spot)| bundle.texts(tokens[bundle.members[0]].middle, *spot)),
    );
    assert!(texts.iter().all(|text| text.size >= 11.0), "{texts:?}");
    let words = marks.into_iter().filter_map(|mark| mark.word);
    Layout {
        texts: texts.iter().map(|text| (text.text.clone(), text.area())).chain(words).collect(),
        bundles: (spots.iter().flatten().count(), spots.len()),
        covered,
        cramped,
        missing,
        ladders: (placed.ladders.len(), annotations.ladders.len()),
    }
}

fn cramped(ring: &Ring, nodes: &[PlacedNode], placed: &PlacedAnnotations) -> Vec<String> {
    let mut found = Vec::new();
    let captions = || nodes.iter().filter_map(|node| node.caption.as_ref());
    for (text, area) in nodes.iter().skip(ring.nodes.into()).filter_map(|node| node.caption.as_ref()) {
        if discs(ring).take(ring.nodes.into()).any(|(at, reach)| area.distance(at) < reach - 0.1) {
            found.push(format!("{} touches a server", text.text));
        }
    }
    for label in placed.quorums.texts.iter().filter(|text| text.emphasis != Emphasis::Strong) {
        let frame = label.area().padded(3.0);
        if captions().map(|(_, area)| area).chain(&placed.ties).any(|other| other.meets(&frame)) {
            found.push(format!("{} touches a caption or a pointer", label.text));
        }
    }
    found
}

impl Layout {
    fn defects(&self, servers: u8) -> Vec<String> {
        let mut defects = self.cramped.clone();
        for (index, (text, area)) in self.texts.iter().enumerate() {
            let covered = self.texts[..index].iter().filter(|(_, other)| other.meets(area));
            defects.extend(covered.map(|(other, _)| format!("{text} covers {other}")));
        }
        if self.covered > 0 {
            defects.push("a message covers a label".to_owned());
        }
        if servers <= 3 && self.ladders.1 > 0 && self.ladders.0 == 0 {
            defects.push("no room for a ladder".to_owned());
        }
        defects
    }
}

/// Returns the view at each caption, and a few ticks later, where the page lets the messages come to rest.
fn views_at_captions(session: &Session) -> Vec<View> {
    let moments = session.history().captions().iter().map(|(_, moment, _)| *moment);
    let moments = moments.flat_map(|moment| [moment, Moment::at_tick(moment.tick + 3)]);
    let mut cursor = session.clone();
    moments
        .map(|moment| {
            cursor.seek(moment);
            cursor.view()
        })
        .collect()
}

#[test]
fn labels_are_readable_and_apart_at_every_caption_of_the_course() {
    let lessons = course::lessons().map(|lesson| (lesson.id, lesson.text));
    let mut defects = Vec::new();
    for (id, text) in lessons.chain(course::quiz().chain(course::exercises()).map(|task| (task.id, task.text))) {
        let session = played(text);
        for view in views_at_captions(&session).into_iter().chain([session.view()]) {
            // A phone with and without a question, one side of a comparison, and a laptop.
            for size in [(390.0, 330.0), (390.0, 416.0), (441.0, 440.0), (814.0, 440.0)] {
                for lang in [Lang::En, Lang::Zh] {
                    let layout = layout(&session, &view, &ring(&view, size), lang);
                    let mut found = layout.defects(view.node_count);
                    // The first lesson shows only values.
                    let missing = layout.missing.iter().filter(|_| id != "two-answers");
                    found.extend(missing.map(|label| format!("no room for {label}")));
                    defects.extend(found.iter().map(|what| format!("{id} at {}, {size:?}: {what}", view.moment)));
                }
            }
        }
    }
    assert!(defects.is_empty(), "{defects:#?}");
}

#[test]
fn labels_are_readable_and_apart_at_every_caption_of_the_gallery() {
    let mut labelled = [(0, 0); SIZES.len()];
    let mut defects = Vec::new();
    for entry in gallery() {
        let session = played(entry.text);
        for (position, moment, _) in session.history().captions() {
            let view = session.view_at(*position);
            for (size, labelled) in SIZES.into_iter().zip(&mut labelled) {
                for lang in [Lang::En, Lang::Zh] {
                    let layout = layout(&session, &view, &ring(&view, size), lang);
                    let found = layout.defects(view.node_count);
                    defects.extend(found.iter().map(|what| format!("{} at {moment}, {size:?}: {what}", entry.name)));
                    *labelled = (labelled.0 + layout.bundles.0, labelled.1 + layout.bundles.1);
                }
            }
        }
    }
    assert!(defects.is_empty(), "{defects:#?}");
    // Omitting labels would avoid overlaps too, so check the percentage that is shown.
    let shown = labelled.map(|(placed, all)| 100 * placed / all);
    assert!(shown[0] >= 95 && shown.iter().all(|percent| *percent >= 60), "{shown:?}");
}

/// Returns the texts of each ladder after a manual run of three servers. A star marks the ends of the arrow.
fn ladders(head: &str, script: &str) -> Vec<String> {
    let session = played(&format!("paxos 1\n{head}\nnodes 3\nmanual\n{script}"));
    assert_eq!(session.history().impossible().count(), 0);
    let view = session.view();
    let placed = Annotations::new(session.history(), &view, &[], Lang::En).place(&ring(&view, SIZES[0]), &[], Lang::En);
    let describe = placed.ladders.iter().map(|figure| {
        let flows = figure.paths.iter().find(|(stroke, ..)| *stroke == Stroke::Flow).and_then(|path| path.2.as_ref());
        let star = |text: &StageText| if flows.is_some() && text.value.as_ref() == flows { "*" } else { "" };
        figure.texts[1..].iter().map(|text| format!("{}{}", star(text), text.text)).collect::<Vec<_>>().join(" ")
    });
    describe.collect()
}

/// n1 has voted for "blue", and then "green" is chosen by n2 and n3. n1 now waits for the promise of n2.
const TWO_VOTES: &str = "propose n1 \"blue\"\ndeliver n1->n2 prepare 1.n1\ndeliver n2->n1 promise 1.n1\n\
    propose n3 \"green\"\ndeliver n3->n2 prepare 1.n3\ndeliver n2->n3 promise 1.n3\ndeliver n3->n2 accept 1.n3\n\
    crash n3\ncrash n1\nrestart n1\npropose n1 \"red\"\ndeliver n1->n2 prepare 2.n1\n";
const LAST_PROMISE: &str = "deliver n2->n1 promise 2.n1\n";

#[test]
fn a_ladder_gathers_reports_and_then_shows_what_the_proposer_did() {
    assert_eq!(ladders("", TWO_VOTES), ["1.n1 “blue” n1 wants “red” no proposal yet"]);
    for (head, expected) in [
        ("", "*1.n3 “green” n2 1.n1 “blue” n1 wants “red” *proposes “green”"),
        ("variant lowest-ballot-value", "1.n3 “green” n2 *1.n1 “blue” n1 wants “red” *proposes “blue”"),
        ("variant ignore-promises", "1.n3 “green” n2 1.n1 “blue” n1 *wants “red” *proposes “red”"),
    ] {
        assert_eq!(ladders(head, &format!("{TWO_VOTES}{LAST_PROMISE}")), [expected]);
    }
}

#[test]
fn the_server_in_both_quorums_is_named() {
    let session = played(&format!("paxos 1\nnodes 3\nmanual\n{TWO_VOTES}{LAST_PROMISE}"));
    let view = session.view();
    for size in SIZES {
        let texts = layout(&session, &view, &ring(&view, size), Lang::En).texts;
        assert!(texts.iter().any(|(text, _)| text == "n2 is in both"), "{size:?}");
    }
}

#[test]
fn a_new_leader_has_a_ladder_for_an_unfinished_slot() {
    let head = "protocol multipaxos\nclients 1";
    let before = "fire n1\ndeliver n1->n2 prepare 1.n1\ndeliver n2->n1 promise 1.n1\npropose c1 \"x=1\"\n\
        deliver c1->n1 request 1.c1\ndeliver n1->n2 accept 1.n1@0\ncrash n1\nfire n2\ndeliver n2->n3 prepare 2.n2\n";
    let after = format!("{before}deliver n3->n2 promise 2.n2\n");
    assert_eq!(ladders(head, before), ["1.n1 “x=1” n2 no proposal yet"]);
    assert_eq!(ladders(head, &after), ["*1.n1 “x=1” n2 no vote n3 *proposes “x=1”"]);
    for (script, is_ringed) in [(before, false), (after.as_str(), true)] {
        let session = played(&format!("paxos 1\n{head}\nnodes 3\nmanual\n{script}"));
        let view = session.view();
        let texts = layout(&session, &view, &ring(&view, SIZES[0]), Lang::En).texts;
        for label in ["n2 is in both", "2 of 3 chose “x=1” in 1.n1"] {
            assert_eq!(texts.iter().any(|(text, _)| text == label), is_ringed, "{label}");
        }
    }
    let mistaken = ladders(&format!("{head}\nvariant ignore-promises"), &after);
    assert_eq!(mistaken, ["1.n1 “x=1” n2 no vote n3 no proposal yet"]);
}

#[test]
fn the_first_lesson_shows_only_values() {
    let session = played(course::lessons().next().expect("a lesson").text);
    let (history, colors) = (session.history(), session.history().value_colors());
    let mut texts = Vec::new();
    for position in 0..=history.event_count() {
        let view = values_only(&session.view_at(position));
        let ring = ring(&view, SIZES[2]);
        let mut nodes = place_nodes(&ring, &view, &colors, Lang::En);
        nodes.iter_mut().for_each(|node| node.show_only_value());
        let placed =
            Annotations::new(history, &view, &nodes, Lang::En).within(StageScope::Values).place(&ring, &[], Lang::En);
        assert_eq!(placed.taken, []);
        texts.extend(nodes.iter().flat_map(|node| node.disk_lines(Lang::En)));
        texts.extend(bundles(&ring, &view, StageScope::Values, &colors, Lang::En).into_iter().flat_map(|it| it.lines));
    }
    let texts: std::collections::BTreeSet<&str> = texts.iter().map(|text| text.text.as_str()).collect();
    assert_eq!(Vec::from_iter(texts), ["“blue”", "“green”"]);
}

#[test]
fn a_manual_run_lists_the_kinds_of_a_bundle_and_each_line_selects_its_own() {
    let session = played(
        "paxos 1\nnodes 3\nmanual\npropose n1 \"blue\"\ndeliver n1->n2 prepare 1.n1\ndeliver n2->n1 promise 1.n1\n\
        propose n3 \"green\"\ndeliver n3->n1 prepare 1.n3\n",
    );
    let (view, colors) = (session.view(), session.history().value_colors());
    let all = bundles(&ring(&view, (390.0, 340.0)), &view, StageScope::Everything, &colors, Lang::En);
    let bundle = all.iter().find(|bundle| bundle.members.len() == 3).expect("a bundle from n1 to n3");
    assert_eq!(bundle.lines.iter().map(|line| &line.text).collect::<Vec<_>>(), ["promise", "accept", "prepare"]);
    for (line, member) in bundle.members.iter().rev().enumerate() {
        assert_eq!(bundle.next_selected(line, &view.messages, None), view.messages[*member].id);
    }
}

#[test]
fn a_resting_label_is_not_centred_on_another_message() {
    let session = played("paxos 1\nnodes 3\nmanual\npropose n1 \"blue\"\n");
    let (view, colors) = (session.view(), session.history().value_colors());
    let ring = ring(&view, SIZES[0]);
    let all = bundles(&ring, &view, StageScope::Everything, &colors, Lang::En);
    for (x, y) in [(30.0, 0.0), (-30.0, 0.0), (0.0, 30.0), (0.0, -30.0), (45.0, 28.0), (-45.0, 28.0)] {
        let places = [ring.middle(), Point::new(ring.middle().x + x, ring.middle().y + y)];
        let spots = resting_spots(&ring, &all, &places.map(|at| Area::new(at, 13.0, 13.0)), &[], &[]);
        for own in 0..2 {
            let lines = all[own].texts(places[own], spots[own]);
            let centre = lines[0].at.towards(lines[lines.len() - 1].at, 0.5);
            assert!(centre.distance(places[own]) < centre.distance(places[1 - own]), "{x} {y}");
        }
    }
}

#[test]
fn a_small_node_shows_a_value_only_with_the_ballot_of_its_vote() {
    let session = played(&format!("paxos 1\nnodes 3\nmanual\n{TWO_VOTES}"));
    let (view, colors) = (session.view(), session.history().value_colors());
    for height in (150..400).step_by(10) {
        let n2 = &place_nodes(&ring(&view, (390.0, f64::from(height))), &view, &colors, Lang::En)[1];
        assert!(n2.disk_lines(Lang::En).iter().all(|line| line.text != "2.n1"), "n2 voted in 1.n3: {height}");
    }
}

#[test]
fn five_servers_keep_their_captions_in_a_low_lecture() {
    let session = played(course::lessons().find(|lesson| lesson.id == "three-copies").expect("a lesson").text);
    let (view, colors) = (session.view(), session.history().value_colors());
    for height in (160..200).step_by(10) {
        let nodes = place_nodes(&ring(&view, (467.0, f64::from(height))), &view, &colors, Lang::En);
        assert!(nodes[..5].iter().all(|node| node.caption.is_some()), "{height}");
    }
}

#[test]
fn a_count_on_the_stage_keeps_its_words() {
    for entry in gallery() {
        let session = played(entry.text);
        for (position, ..) in session.history().captions() {
            let view = session.view_at(*position);
            for node in place_nodes(&ring(&view, (390.0, 380.0)), &view, &session.history().value_colors(), Lang::En) {
                for StageText { text, .. } in node.disk_lines(Lang::En).into_iter().chain(node.caption.map(|it| it.0)) {
                    assert!(!text.contains('/') || text.contains(char::is_alphabetic), "{}: {text}", entry.name);
                }
            }
        }
    }
}

#[test]
fn two_chosen_values_differ_in_colour_even_when_colours_repeat() {
    let others: String = (1..27).map(|number| format!("propose n1 \"v{number}\"\n")).collect();
    let share_a_colour = |quorums: &str| {
        let text = format!("paxos 1\nnodes 3\nquorums {quorums}\nmanual\npropose n1 \"a\"\n{others}propose n2 \"b\"\n");
        let colors = played(&text).history().value_colors();
        colors.of("a") == colors.of("b")
    };
    assert!(share_a_colour("2 2"), "nothing is chosen");
    assert!(!share_a_colour("1 1"), "both are chosen");
}

/// Returns the texts on a phone's stage after a tick of a lesson.
fn lesson_texts(id: &str, tick: u64) -> Vec<String> {
    let mut session = played(course::lessons().find(|lesson| lesson.id == id).expect("a lesson").text);
    session.seek(Moment::after_tick(tick));
    let view = session.view();
    layout(&session, &view, &ring(&view, (390.0, 330.0)), Lang::En).texts.into_iter().map(|(text, _)| text).collect()
}

#[test]
fn a_phone_shows_the_point_of_a_lesson() {
    for (id, tick, part, is_shown) in [
        ("two-proposers", 92, "Reported to n", true),
        ("two-proposers", 95, "refusal", true),
        ("two-proposers", 95, "+1", false),
        ("sleeping-holder", 2630, "0…", false),
        ("read-after-write", 784, "PROPOSAL", true),
        ("watch", 730, "1 watch", true),
        ("watch", 900, "1 watch", false),
        ("counter", 730, "…", false),
        ("sleeping-holder", 917, "thinks it holds", false),
        ("sleeping-holder", 2230, "thinks it holds /lock", true),
    ] {
        let texts = lesson_texts(id, tick);
        assert_eq!(texts.iter().any(|text| text.contains(part)), is_shown, "{id} at {tick}: {texts:?}");
    }
}

#[test]
fn a_cut_link_is_not_drawn_as_a_connection_and_a_resting_client_message_gets_a_link() {
    let mut session = played(
        "paxos 1\nprotocol zab\nnodes 3\nclients 1\nat 400 partition n1 n2 c1 | n3\nat 400 propose c1 \"x=1\"\n",
    );
    session.seek(Moment::after_tick(401));
    let view = session.view();
    let lines = ExtraLines::new(&view, &message_ends(&view, &[]));
    assert!(view.connections.iter().any(|link| view.cuts.contains(link)));
    assert!(!lines.open.iter().any(|link| view.cuts.contains(link)));
    assert_eq!(lines.used.len() + lines.cut.len(), 1, "{lines:?}");
}

#[test]
fn a_slot_has_a_rival_choice_only_if_agreement_is_broken() {
    for (id, slot, mistake) in [("leader-crash", 0, "ignore-promises"), ("old-command", 1, "vote-any-log")] {
        let text = course::lessons().find(|lesson| lesson.id == id).expect("a lesson").text;
        let rival = |text: &str| {
            let view = played(text).view();
            let first = view.log.as_ref().and_then(|log| log.slots[slot].chosen.clone()).expect("the slot is chosen");
            super::log::rival_choice(&view, slot as u64, &first)
        };
        assert_eq!(rival(text), None, "{id}");
        assert!(rival(&text.replacen("\nnodes ", &format!("\nvariant {mistake}\nnodes "), 1)).is_some(), "{id}");
    }
}

#[test]
fn a_resting_message_keeps_off_the_crossings_of_links() {
    let mut session = played(course::lessons().find(|lesson| lesson.id == "tree").expect("a lesson").text);
    // The request of c2 crosses the link between n1 and n3 on its way to n2.
    for tick in 642..660 {
        session.seek(Moment::after_tick(tick));
        let view = session.view();
        let lines = ExtraLines::new(&view, &message_ends(&view, &[]));
        for size in [(390.0, 330.0), (814.0, 440.0), (947.0, 290.0)] {
            let ring = ring(&view, size);
            let (links, resting) =
                (lines.obstacles(&ring, &[]), RestingMessages::new(&ring, &view, &Lanes::new(), &lines));
            for (message, token) in view.messages.iter().zip(resting.tokens).filter(|(it, _)| it.name.from.is_client())
            {
                let gap = distance_to_other_links(token.middle, (message.name.from, message.name.to), &links);
                assert!(gap > token.half_width, "{tick}, {size:?}: {gap}");
            }
        }
    }
}

#[test]
fn a_phone_leaves_out_repeated_labels_unless_the_run_is_manual() {
    let count = |session: &Session, size| {
        let view = session.view();
        layout(session, &view, &ring(&view, size), Lang::En).texts.iter().filter(|(text, _)| text == "prepare").count()
    };
    let [mut timed, manual] =
        ["latency 20", "manual"].map(|mode| played(&format!("paxos 1\nnodes 5\n{mode}\npropose n1 \"a\"\n")));
    timed.seek(Moment::after_tick(2));
    assert!((1..=2).contains(&count(&timed, SIZES[2])));
    assert_eq!([count(&timed, SIZES[0]), count(&manual, SIZES[2])], [4, 4]);
}

#[test]
fn a_server_below_a_client_keeps_its_caption_when_a_message_leaves_it() {
    let session = played(course::lessons().find(|lesson| lesson.id == "three-copies").expect("a lesson").text);
    for view in views_at_captions(&session) {
        let ring = ring(&view, (390.0, 390.0));
        let mut nodes = place_nodes(&ring, &view, &session.history().value_colors(), Lang::En);
        let resting = RestingMessages::new(&ring, &view, &Lanes::new(), &ExtraLines::default());
        uncover_captions(&ring, &mut nodes, &resting.tokens);
        assert!(nodes[4].caption.is_some(), "{}", view.moment);
    }
}
