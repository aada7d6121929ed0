//! Tests of the texts at the cursor.

use paxos_session::Session;
use paxos_session::scenario::parse;
use paxos_session::views::narration::TextKind;

#[test]
fn texts_with_the_same_words_keep_their_parts() {
    let text = "paxos 1\nprotocol raft\nbeside multipaxos\ncaption \"Same\"\nexpect beside n1 leads nothing\n\
        ask \"Same\"\nanswer \"No\" expect n1 leads nothing\ncaption \"Same\"\nexpect n1 leads nothing";
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_to(1);
    let parts: Vec<_> = session.narration().iter().map(|text| (text.kind, text.is_about_comparison)).collect();
    let expected = [(TextKind::Caption, Some(true)), (TextKind::Question(0), None), (TextKind::Caption, Some(false))];
    assert_eq!(parts, expected);
}
