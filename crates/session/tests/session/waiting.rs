//! Tests of the clients' waits.

use paxos_session::Session;
use paxos_session::scenario::parse;
use paxos_session::views::waiting::Wait;

#[test]
fn a_wait_counts_from_the_first_try_and_later_tries_are_retries() {
    for protocol in ["multipaxos", "raft", "zab"] {
        let body = "timeout 200\nat 1 fire n3\nat 500 crash n3\nat 510 propose c1 \"x=1\"";
        let mut session = Session::new(parse(&format!("paxos 1\nprotocol {protocol}\n{body}")).expect("a text"));
        let mut has_retried = false;
        for tick in 510.. {
            session.play_to(tick);
            let (view, history) = (session.view(), session.history());
            let retries = view.messages.iter().any(|message| history.is_retry(message, &view));
            assert!(tick < 5_000 && (tick > 510 || !retries), "{protocol} at {tick}");
            has_retried |= retries;
            match history.wait(&view.nodes[3], &view) {
                Some(Wait::Ended(ticks)) if ticks == tick - 510 => break,
                wait => assert_eq!(wait, Some(Wait::Pending(tick - 510)), "{protocol}"),
            }
        }
        assert!(has_retried, "{protocol}");
    }
}
