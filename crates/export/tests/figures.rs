//! Checks posters, and that every picture obeys `hide` and `focus`.

use crate::pictures::played;
use paxos_drawing::figure::OUT_OF_FOCUS;
use paxos_drawing::fixed::{HEIGHTS, WIDTHS};
use paxos_engine::sim::Moment;
use paxos_export::picture::gif::Film;
use paxos_export::picture::poster::{PosterOptions, poster};
use paxos_export::picture::strip::printout;
use paxos_export::{ExportOptions, Format};
use paxos_i18n::Lang;
use paxos_session::Session;
use paxos_session::scenario::{format, gallery, parse};
use roxmltree::{Document, Node};

const ELECTION: &str = "paxos 1\nprotocol raft\nnodes 5\nlatency 10\ntimeout 300\n\n\
    fire n1\nat 5 caption asks \"n1 stands.\"\nat 60 propose c1 \"x=1\"\nrun until c1 answered 1\n\
    caption stored \"It is <b> & stored.\"\nrun 5";

fn poster_of(text: &str, attributes: &[(&str, &str)]) -> String {
    let mut run = Session::new(parse(text).expect("a scenario"));
    run.play_story();
    let attribute = |name: &str| attributes.iter().find(|(own, _)| *own == name).map(|(_, value)| *value);
    poster(&run, &PosterOptions::new(Lang::EN, attribute)).svg
}

fn texts_in(node: Node<'_, '_>, tag: &str) -> Vec<String> {
    let text = |node: Node<'_, '_>| node.descendants().filter(Node::is_text).filter_map(|it| it.text()).collect();
    node.descendants().filter(|node| node.has_tag_name(tag)).map(text).collect()
}

fn texts(svg: &str, tag: &str) -> Vec<String> {
    texts_in(Document::parse(svg).expect("XML").root(), tag)
}

/// Draws a run up to a caption in the given formats, and as a poster.
fn pictures(text: &str, caption: &str, formats: &[&str]) -> Vec<String> {
    let run = played(text);
    let to = run.caption_moment(caption).expect("a caption");
    let options = ExportOptions { from: Moment::default(), to, dark: false, chinese: false };
    let write = |word: &&str| Format::of(word).expect("a format").write(&run, &options).expect("a picture");
    formats.iter().map(write).chain([poster_of(text, &[("moment", &format!("caption:{caption}"))])]).collect()
}

#[test]
fn every_colour_of_a_poster_has_a_dark_twin() {
    let views = gallery().iter().step_by(3).zip(["stage", "diagram", "log", "chain", "tree"].into_iter().cycle());
    for (entry, show) in views {
        let svg = poster_of(entry.text, &[("show", show), ("moment", "caption:2")]);
        let document = Document::parse(&svg).expect(entry.name);
        let rules = texts_in(document.root(), "style").concat();
        for (node, name) in document.descendants().flat_map(|node| [(node, "fill"), (node, "stroke")]) {
            let colour = node.attribute(name).filter(|colour| colour.starts_with('#'));
            assert!(colour.is_none_or(|it| rules.contains(&format!("[{name}='{it}']"))), "{}: {colour:?}", entry.name);
        }
    }
}

#[test]
fn a_poster_shows_its_caption_and_the_terms_at_every_size() {
    let svg = poster_of(ELECTION, &[("moment", "caption:stored"), ("height", "50vh")]);
    assert_eq!([texts(&svg, "mark"), texts(&svg, "p")], [["2"], ["It is <b> & stored."]]);
    let document = Document::parse(&svg).expect("XML");
    let layouts = document.descendants().filter(|node| node.has_attribute("viewBox"));
    let terms = |layout| texts_in(layout, "text").iter().filter(|text| *text == "term 1").count();
    assert_eq!(layouts.map(terms).collect::<Vec<_>>(), [5; WIDTHS.len() * HEIGHTS.len()]);
}

#[test]
fn a_poster_stops_at_the_first_question() {
    let quiz = "paxos 1\npropose n1 \"a\"\nask \"Which?\"\nrun\nanswer \"a\" expect chosen \"a\"\ncaption end \"Yes\"";
    for moment in ["caption:end", "900"] {
        assert_eq!(texts(&poster_of(quiz, &[("moment", moment)]), "p"), ["Which?"]);
    }
}

#[test]
fn pictures_leave_out_what_the_author_hides_and_the_run_stays_the_same() {
    let synod = "paxos 1\nlatency 10\n\npropose n1 \"a\"\nat 5 caption asks \"n1 asks.\"\nrun";
    let raft = &*ELECTION.replace("latency", "show stage\nlatency");
    for (text, word, drawn) in [(raft, "clients", "c1"), (raft, "c1", "c1"), (synod, "prepare", "prepare")] {
        let hiding = text.replace("\n\n", &format!("\nhide {word}\n"));
        let draws = |text| {
            let all = pictures(text, "asks", &["stage", "diagram", "animation", "strip"]);
            all.iter().map(|svg| texts(svg, "text").iter().any(|it| it.starts_with(drawn))).collect::<Vec<_>>()
        };
        assert_eq!([draws(text), draws(&hiding)], [[true; 5], [false; 5]], "{word}");
        assert_eq!(played(text).digest(), played(&hiding).digest());
    }
}

#[test]
fn a_caption_fades_the_nodes_outside_its_focus() {
    let focused = ELECTION.replace("stored.\"", "stored.\" focus n1 n3 c1");
    for svg in pictures(&focused, "stored", &["stage", "animation", "strip"]) {
        let document = Document::parse(&svg).expect("XML");
        let faint = document.descendants().filter(|node| node.attribute("opacity") == Some(OUT_OF_FOCUS));
        let faint: Vec<_> = faint.flat_map(|node| texts_in(node, "text")).collect();
        let is_faint = ["n1", "n2", "n3", "n4", "c1"].map(|name| faint.iter().any(|text| text == name));
        assert_eq!(is_faint, [false, true, false, true, false]);
    }
}

#[test]
fn every_picture_of_a_run_with_a_mistake_names_it() {
    let faithful = "paxos 1\nnodes 4\n\npropose n1 \"blue\"\nrun 60\ncaption end \"Done.\"";
    let says = |line: &str, words: &str| {
        let all = pictures(&faithful.replace("\n\n", line), "end", &["stage", "diagram", "animation", "strip"]);
        let has_words = |svg: &String| [texts(svg, "text"), texts(svg, "small")].concat().concat().contains(words);
        all.iter().map(has_words).collect::<Vec<_>>()
    };
    assert_eq!(says("\nvariant half-quorum\n", "With a mistake"), [true; 5]);
    assert_eq!(says("\nquorums 2 2\n", "Quorums 2 and 2"), [true; 5]);
    assert_eq!([says("\n", "mistake"), says("\n", "Quorums")], [[false; 5]; 2]);
}

const FORCED: &str = "paxos 1\nlatency 30\ntimeout 400\n\nlose n1->n3 prepare\nlose n1->n3 accept\npropose n1 \"blue\"\n\
    at 105 crash n1\nat 130 propose n3 \"green\"\nat 200 caption forced \"No choice.\" why n3 focus n3\nrun";

fn printout_of(text: &str, show: &str) -> String {
    let mut run = Session::new(parse(text).expect("a scenario"));
    run.play_story();
    printout(&run, &PosterOptions::new(Lang::EN, |name| (name == "show").then_some(show)))
}

#[test]
fn pictures_show_the_chain_that_a_caption_opens() {
    assert!(format(&parse(FORCED).expect("a scenario")).contains("\"No choice.\" why n3 focus n3\n"));
    let sentences = texts(&poster_of(FORCED, &[("moment", "caption:forced")]), "li");
    let last = sentences.last().expect("a chain");
    assert!(last.starts_with("n3") && last.contains("blue"), "{sentences:?}");
    let has_chain = |text: &str| {
        let all = pictures(text, "forced", &["diagram", "animation", "strip"]);
        let has = |svg: &String| [texts(svg, "text"), texts(svg, "li")].concat().join(" ").contains(last);
        let run = played(text);
        let mut film = Film::new(&run, &ExportOptions { to: Moment::END, ..ExportOptions::up_to_here(&run) })
            .expect("a short run");
        let is_in_film = std::iter::from_fn(|| film.next_scene()).any(|scene| has(&scene.svg));
        all.iter().map(has).chain([is_in_film, printout_of(text, "").contains(last)]).collect::<Vec<_>>()
    };
    assert_eq!([has_chain(FORCED), has_chain(&FORCED.replace(" why n3", ""))], [[true; 6], [false; 6]]);
}

#[test]
fn pictures_show_the_logs_at_each_step_of_a_chain_that_compares_entries() {
    let text = "paxos 1\nprotocol raft\nat 0 fire n1\nat 70 propose c1 \"x=1\"\nat 80 isolate n1\nat 400 heal\n\
        at 600 caption gone \"Gone.\" why discards";
    let printed = printout_of(text, "").lines().last().and_then(|it| it.split('\t').nth(1)).map(str::to_owned);
    for svg in pictures(text, "gone", &["strip"]).into_iter().chain(printed) {
        let logs_of_n2 = texts(&svg, "text").iter().filter(|it| *it == "n2").count();
        assert!(logs_of_n2 >= 4, "{svg}");
    }
}

#[test]
fn a_poster_and_a_printout_show_the_view_that_the_author_names() {
    let zookeeper = "paxos 1\nprotocol zookeeper\nat 900 propose c1 \"create /a one\"\nat 1500 caption stored \"A\"";
    let views = [(ELECTION, "log", "slot"), (ELECTION, "flow", "first to ask"), (zookeeper, "tree", "znode")];
    for (text, show, word) in views {
        let has_word = |show| {
            let still = printout_of(text, show).lines().last().and_then(|it| it.split('\t').nth(1)).map(str::to_owned);
            [poster_of(text, &[("show", show), ("moment", "caption:stored")]), still.expect("a still")]
                .map(|svg| texts(&svg, "text").iter().any(|it| it.starts_with(word)))
        };
        assert_eq!([has_word(show), has_word("stage")], [[true; 2], [false; 2]], "{show}");
    }
}

#[test]
fn a_printed_flow_has_no_handles() {
    let printout = printout_of(ELECTION, "flow");
    assert!(printout.contains("first to ask") && !printout.contains(">election<"), "{printout}");
}

#[test]
fn a_flow_leaves_out_the_settings_that_the_author_hides() {
    let text = "paxos 1\n\nat 1 set latency 20\npropose n1 \"a\"\nrun\ncaption end \"A\"";
    let names_it = |text: &str| texts(&pictures(text, "end", &["diagram"])[0], "text").concat().contains("latency");
    assert!(names_it(text) && !names_it(&text.replace("\n\n", "\nhide settings\n")));
}

#[test]
fn the_pictures_of_a_puzzle_show_its_whole_flow() {
    let puzzle = "paxos 1\nask \"Let green win.\" drops 1\npropose n1 \"blue\"\nat 300 expect chosen \"green\"";
    let poster = poster_of(puzzle, &[]);
    assert_eq!(texts(&poster, "p"), ["Let green win."]);
    assert!([poster, printout_of(puzzle, "")].iter().all(|picture| picture.contains("is chosen")));
}

#[test]
fn the_pictures_of_a_puzzle_begin_with_its_goal_however_late_it_asks() {
    let puzzle = "paxos 1\nprotocol raft\nlatency 20\ntimeout 4000\nfire n1 election\n\
        at 200 ask \"Lose x=1.\" drops 2\npropose c1 \"x=1\"\nat 450 expect nothing chosen";
    let poster = poster_of(puzzle, &[("show", "flow")]);
    assert_eq!(texts(&poster, "p"), ["Lose x=1."]);
    let has_election = |picture: &String| picture.contains("candidate");
    assert!(![poster, printout_of(puzzle, "")].iter().any(has_election));
    assert!(has_election(&poster_of(&puzzle.replace("at 200 ask", "ask"), &[])));
}

#[test]
fn a_poster_and_a_printout_have_the_panel_beside_the_picture() {
    let zookeeper = "paxos 1\nprotocol zookeeper\nat 900 propose c1 \"create /a one\"\nat 1500 caption stored \"A\"";
    let synod = "paxos 1\npropose n1 \"a\"\nat 15 caption stored \"A\"";
    for (text, show, words) in [(zookeeper, "tree", "Created /a"), (synod, "why", "receives")] {
        let has_words = |show| {
            [poster_of(text, &[("show", show), ("moment", "caption:stored")]), printout_of(text, show)]
                .map(|picture| picture.contains(words))
        };
        assert_eq!([has_words(show), has_words("stage")], [[true; 2], [false; 2]], "{show}");
    }
}

/// n1 takes a write that no other server gets, and must discard it later.
const OVERWRITE: &str = "paxos 1\nprotocol raft\nlatency 10\n\nfire n1\nat 70 propose c1 \"x=1\"\nat 85 isolate n1\n\
    at 150 caption \"Alone.\"\nat 500 heal\nat 700 caption end \"Gone.\"";

#[test]
fn a_poster_a_printout_and_an_export_draw_the_same_panels() {
    let text = OVERWRITE.replace("latency", "show panels\ntextbook\nlatency");
    let mut all = pictures(&text, "end", &["panels", "strip", "upright"]);
    all.pop();
    all.push(poster_of(&text, &[]));
    let printed = printout_of(&text, "");
    all.push(format!("<g>{}</g>", String::from_iter(printed.lines().filter_map(|line| line.split('\t').nth(1)))));
    for svg in all {
        let texts = texts(&svg, "text");
        for expected in ["index 1", "x=1", "leads term 1", "leads term 2"] {
            assert!(texts.iter().any(|text| text == expected), "{expected}: {texts:?}");
        }
        assert!(!texts.iter().any(|text| text.starts_with("slot")), "{texts:?}");
    }
}

#[test]
fn every_picture_of_the_flow_opens_what_the_show_line_names() {
    let has = |line: &str, word: &str| {
        let text = OVERWRITE.replace("latency", &format!("{line}\nlatency"));
        let mut all = pictures(&text, "end", &["diagram", "upright"]);
        all[2] = poster_of(&text, &[]);
        Vec::from_iter(all.iter().map(|svg| ["text", "li"].iter().any(|tag| texts(svg, tag).concat().contains(word))))
    };
    assert_eq!(has("show flow", "RequestVote"), [false; 3]);
    assert_eq!(has("show flow open election-n1-1-0", "RequestVote"), [true; 3]);
    assert_eq!(has("show flow", "with the support of"), [false; 3]);
    assert_eq!(has("show flow why 4", "with the support of"), [true; 3]);
}

#[test]
fn a_figure_without_a_moment_shows_its_ending_up_to_a_question() {
    let has_logs_at =
        |text: &str, attributes, word: &str| texts(&poster_of(text, attributes), "text").iter().any(|it| it == word);
    assert!(
        has_logs_at(OVERWRITE, &[("show", "log")], "x=1")
            && !has_logs_at(OVERWRITE, &[("show", "log"), ("moment", "0")], "x=1")
    );
    let asks = OVERWRITE.replace(
        "at 70 propose",
        "at 60 ask \"Who?\"\nanswer n1 expect n1 leads\nanswer n2 expect n2 leads\nat 70 propose",
    );
    assert!(!has_logs_at(&asks, &[("show", "log")], "x=1") && !has_logs_at(&asks, &[("show", "flow")], "x=1"));
}
