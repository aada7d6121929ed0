//! The replays behind the line "Needed", the word "luck" and the cure of a standstill.

use super::played;
use paxos_engine::sim::Moment;
use paxos_explain::chain::ChainWriter;
use paxos_i18n::Lang;
use paxos_session::why::{Cause, Chains, Fact, MAX_TRIED_FAULTS};
use paxos_session::{SLICE_EVENTS, Session, Slice};

/// Returns the cause of the last wanted outcome, and the number of slices that it takes.
fn cause(session: &Session, is_wanted: impl Fn(&Fact) -> bool) -> (Cause, usize) {
    let chains = Chains::new(session.history(), usize::MAX);
    let chain = chains.chain(chains.outcomes().iter().rfind(|it| is_wanted(&it.fact)).expect("an outcome"));
    let search = || session.causes_so_far().expect("a run that can be played again");
    let sliced = search();
    let found = (1..10_000).find_map(|slices| Some((sliced.of(&chain, &mut Slice::default())?, slices)));
    let (cause, slices) = found.expect("a cause");
    assert_eq!(search().of(&chain, &mut Slice::endless()), Some(cause.clone()), "slices must not change the result");
    (cause, slices)
}

fn writer(session: &Session) -> ChainWriter {
    ChainWriter::for_settings(&session.scenario().settings, Lang::EN)
}

fn needs(lines: &str, is_wanted: impl Fn(&Fact) -> bool) -> String {
    let session = played(&format!("paxos 1\n{lines}"));
    writer(&session).needs_text(&cause(&session, is_wanted).0).expect("a line")
}

fn has_no_quorum(fact: &Fact) -> bool {
    matches!(fact, Fact::NoQuorum { .. })
}

#[test]
fn two_faults_may_each_suffice() {
    let lines = "protocol raft\nfire n1\nat 100 crash n2\nat 120 crash n3\nat 140 cut n1--n3\nrun to 600";
    assert_eq!(needs(lines, has_no_quorum), "Needed: n2’s crash, and n3’s crash or the cut n1 ↔ n3.");
}

#[test]
fn a_fault_that_only_shifts_the_timing_is_not_needed() {
    let lines = "protocol zab\nnodes 5\nat 150 pause n1 30\nat 400 crash n5\nrun to 900";
    assert_eq!(needs(lines, |it| matches!(it, Fact::Elected { .. })), "Needed: n5’s crash.");
}

#[test]
fn the_line_says_how_many_faults_were_not_tried() {
    let pauses: String = (1..=MAX_TRIED_FAULTS).map(|round| format!("at {} pause n3 5\n", 20 * round)).collect();
    let line = needs(&format!("protocol raft\nfire n1\n{pauses}at 400 crash n2\ncrash n3\nrun to 600"), has_no_quorum);
    assert_eq!(line, "Needed: n2’s crash, and n3’s crash. 2 earlier faults and edits were not tried.");
}

#[test]
fn the_replays_of_an_early_outcome_stop_soon_after_it() {
    let pauses: String = (1..10).map(|round| format!("at {} pause n3 5\n", 50 + 10 * round)).collect();
    let [short, long] = [1_000, 9_000].map(|end| {
        let session = played(&format!("paxos 1\nprotocol raft\nfire n1\n{pauses}at 200 crash n1\nrun to {end}"));
        let (cause, slices) = cause(&session, |it| matches!(it, Fact::Elected { .. }));
        (cause, slices, session.history().event_count() / SLICE_EVENTS)
    });
    assert_eq!(short.0, long.0);
    // The run itself is read once, and played once for its draws. Ten whole replays would take far more.
    assert!(long.1 - short.1 < 6 * (long.2 - short.2), "{short:?}, {long:?}");
}

#[test]
fn a_cause_does_not_depend_on_which_outcomes_were_asked_about_before() {
    let fault =
        |round: u32| format!("at {} crash n{1}\nat {2} restart n{1}\n", 300 * round, 1 + round % 3, 300 * round + 250);
    let faults: String = (1..5).map(fault).collect();
    let session = played(&format!("paxos 1\nprotocol raft\nload 8 pause 120\n{faults}run to 2000"));
    let outcomes = Chains::new(session.history(), usize::MAX).outcomes();
    let search = || session.causes_so_far().expect("a run that can be played again");
    let forwards = search();
    let backwards = search();
    let expected = Vec::from_iter(outcomes.iter().map(|outcome| forwards.needs_of(outcome)));
    assert!(expected.iter().any(|cause| !cause.needed.is_empty()));
    assert!(outcomes.iter().rev().map(|outcome| backwards.needs_of(outcome)).eq(expected.into_iter().rev()));
}

#[test]
fn the_winner_of_a_race_of_timeouts_is_luck() {
    let session = played("paxos 1\nprotocol raft\nnodes 5\nfire n1\nat 100 crash n1\nrun to 2000");
    let (cause, slices) = cause(&session, |it| matches!(it, Fact::Elected { .. }));
    assert!(cause.is_luck && slices > 5, "{cause:?} in {slices} slices");
}

#[test]
fn a_cure_gets_the_client_its_answer() {
    for protocol in ["multipaxos", "raft", "zab"] {
        for (faults, name) in [
            ("crash n2\ncrash n3", "Restart n2"),
            ("isolate n2\nisolate n3", "Heal all links"),
            ("crash n1\ncrash n2\ncrash n3", "Restart n1 and n2"),
            ("crash n2\ncrash n3\nisolate c1", "Restart n2, and heal all links"),
        ] {
            let text = format!("paxos 1\nprotocol {protocol}\nat 1000 {faults}\npropose c1 \"x=1\"\nrun to 2000");
            let mut session = played(&text);
            let cure = cause(&session, |it| matches!(it, Fact::Waits { .. })).0.cure.expect(&text);
            assert_eq!(writer(&session).cure_name(&cure), name, "{text}");
            session.seek(Moment::at_tick(cure.tick));
            cure.commands.into_iter().for_each(|command| session.execute(command).expect("a possible command"));
            session.play_to(4_000);
            assert_eq!(session.history().answer_events().count(), 1, "{text}");
        }
    }
}

#[test]
fn the_questions_leave_out_what_an_answer_or_a_routine_says() {
    let titles = |lines: &str| {
        let session = played(&format!("paxos 1\n{lines}"));
        let questions = Chains::new(session.history(), usize::MAX).questions();
        Vec::from_iter(questions.iter().map(|it| writer(&session).heading(it).title))
    };
    let write = "protocol raft\nfire n1\nat 100 propose c1 \"x=1\"";
    assert_eq!(titles(&format!("{write}\nrun 100")), ["n1 wins term 1", "c1’s write “x=1” is done"]);
    assert_eq!(titles(&format!("{write}\nrun 1\ncrash c1\nrun 100")), ["n1 wins term 1", "“x=1” is committed"]);
    let lock = titles("protocol zookeeper\nat 200 propose c1 \"run lock /l\"\nrun 400");
    assert!(
        lock.iter().any(|it| it.contains("gets its turn")) && lock.iter().all(|it| !it.contains("reports")),
        "{lock:?}"
    );
}
