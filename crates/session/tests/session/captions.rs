//! Tests of the names of captions.

use paxos_session::scenario::parse;
use paxos_session::{LinkOptions, Session};

const NAMED: &str = "paxos 1\ncaption \"One\"\nask \"Up?\"\nanswer \"Yes\" expect n1 up\n\
    at 5 prompt try-2 zh \"二\"\ncrash n1\nat 9 caption Down \"Three\" zh \"三\"\n";

#[test]
fn a_name_survives_a_link_and_changes_nothing_in_the_run() {
    let link = Session::new(parse(NAMED).expect("a scenario")).link(LinkOptions::default()).expect("a link");
    let mut named = Session::open(&link).expect("a run").session;
    let numbers = ["1", "try-2", "down", "3", "0", "4", "up", ""].map(|it| named.scenario().caption_number(it));
    assert_eq!(numbers, [Some(1), Some(2), Some(3), Some(3), None, None, None, None]);
    let mut plain = Session::new(parse(&NAMED.replace("try-2", "").replace("Down", "")).expect("a scenario"));
    assert!(named.play_out() && plain.play_out());
    assert_eq!(named.transcript(), plain.transcript());
    assert!(named.text(false).contains("at 9 caption down \"Three\" zh \"三\"\n"));
}

#[test]
fn a_bad_or_repeated_name_is_refused() {
    let error = |line: &str| parse(&format!("{NAMED}{line}")).expect_err(line).to_string();
    assert!(error("caption 3rd \"x\"").starts_with("line 8, column 9: “3rd” cannot name a caption."));
    assert!(error("caption down \"x\"").ends_with("the caption on line 7 already has the name “down”."));
    assert!(error("caption no quotes").contains("Expected a string"));
}
