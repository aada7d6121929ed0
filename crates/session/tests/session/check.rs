//! Tests of searches started from a session.

use super::{at, give, session_of, session_under};
use paxos_engine::node::Value;
use paxos_engine::search::{Bounds, Question};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::Property;
use paxos_session::scenario::{Checked, CheckedOutcome, CheckedQuestion, Limit, MAX_CHECKED, Scheduled, format, parse};
use paxos_session::{
    COVERED, CheckFrom, CheckRefusal, CheckResult, CheckSchedule, CheckVerdict, EventKind, LinkOptions, SAMPLE_RUNS,
    Session,
};

fn asked(session: &Session, from: CheckFrom, questions: Vec<Question>) -> CheckResult {
    let bounds = Bounds { max_states: 400_000, ..Bounds::default() };
    let mut check = session.check(from, questions, session.scenario().settings.allow, bounds).expect("few proposals");
    while !check.advance(1000) {}
    check.result().expect("the search has ended")
}

fn checked(session: &Session, from: CheckFrom) -> CheckResult {
    asked(session, from, Question::states_of(session.scenario().settings.protocol))
}

fn breach(session: &Session, from: CheckFrom) -> CheckSchedule {
    match checked(session, from).verdict {
        CheckVerdict::Violated(breach) => *breach,
        other => panic!("{other:?}"),
    }
}

/// Replays a schedule from its text, and asserts that every command succeeds and every expectation holds.
fn play(breach: &CheckSchedule) -> Session {
    let Scheduled { scenario, .. } = breach.scheduled.as_ref().expect("a playable schedule");
    let text = format(scenario);
    let mut session = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")));
    session.play_out();
    session.seek_position(usize::MAX);
    let history = session.history();
    assert!(!history.events().any(|event| matches!(event.what, EventKind::Impossible(..))), "{text}");
    assert!(session.expectations().iter().all(|expected| expected.held == Some(true)), "{text}");
    session
}

#[test]
fn a_correct_run_passes_and_reports_its_coverage() {
    let session = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let result = checked(&session, CheckFrom::Start);
    assert_eq!(result.verdict, CheckVerdict::Holds);
    assert!(result.covered.distinct > 1000 && result.covered.expanded == result.covered.distinct);
    assert!(result.collision_chance > 0.0 && result.collision_chance < 1e-6);
}

/// The state count must match that of other model checkers, because benchmarks compare against them.
#[test]
fn a_plain_search_merges_no_states() {
    let session = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let check =
        session.check(CheckFrom::Start, Question::states(), session.scenario().settings.allow, Bounds::default());
    let mut plain = check.expect("few proposals").plain();
    while !plain.advance(1000) {}
    let result = plain.result().expect("the search has ended");
    assert_eq!((result.verdict, result.covered.distinct), (CheckVerdict::Holds, 53_883));
}

#[test]
fn a_mistake_is_found_from_the_start_and_played() {
    let session = session_of("nodes 4\nvariant half-quorum", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let breach = breach(&session, CheckFrom::Start);
    assert_eq!((breach.word, breach.length), (Property::Agreement.word(), 8));
    play(&breach);
}

/// The counterexample is shorter than one found from the start. Its scenario first replays the earlier events as
/// commands.
#[test]
fn a_mistake_is_found_from_the_cursor() {
    let settings = "nodes 4\nvariant half-quorum\nloss 20%\nduplication 30%\nseed 7";
    let mut session = session_of(settings, "at 0 propose n1 \"a\"\nat 90 propose n2 \"b\"");
    session.play_to(15);
    let under_way = session.view().messages[0].name;
    give(&mut session, &format!("hold {under_way}"));
    give(&mut session, "cut n1--n2");
    let done = session.view().event_count;
    let breach = breach(&session, CheckFrom::Here);
    assert!(breach.length < 8, "{}", breach.length);
    let played = play(&breach);
    assert!(played.history().event_count() > breach.length && done > 3);
    assert_eq!(breach.word, Property::Agreement.word());
}

#[test]
fn from_the_end_of_a_run_nothing_new_is_proposed() {
    let mut session = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let whole = checked(&session, CheckFrom::Start).covered.distinct;
    session.play_out();
    session.play_to(500);
    let rest = checked(&session, CheckFrom::Here);
    assert_eq!(rest.verdict, CheckVerdict::Holds);
    assert!(rest.covered.distinct < whole / 10, "{} of {whole}", rest.covered.distinct);
    session.seek(at(0, 0));
    assert_eq!(checked(&session, CheckFrom::Here).covered.distinct, whole);
}

#[test]
fn a_search_reports_progress_and_can_be_cancelled() {
    let session = session_of("nodes 3\nallow ballots 2 crashes 1", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let bounds = Bounds { max_states: 20_000, ..Bounds::default() };
    let mut check = session
        .check(CheckFrom::Start, Question::states(), session.scenario().settings.allow, bounds)
        .expect("few proposals");
    assert!(!check.advance(100));
    let progress = check.progress();
    assert!(progress.frontier > 0 && progress.covered.expanded == 100 && progress.bound_permille > 0);
    check.stop();
    assert_eq!(check.result().map(|result| result.verdict), Some(CheckVerdict::Stopped));
}

#[test]
fn can_choose_yields_a_schedule_or_proves_the_value_unreachable() {
    let mut session = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let can = |session: &Session, value: &str| {
        let question = Question::CanChoose(Value::new(value).expect("a value"));
        asked(session, CheckFrom::Here, vec![question]).verdict
    };
    for value in ["a", "b"] {
        match can(&session, value) {
            CheckVerdict::Reached(schedule) => assert_eq!(play(&schedule).view().chosen[0].vote.value.as_str(), value),
            other => panic!("{value}: {other:?}"),
        }
    }
    assert_eq!(can(&session, "c"), CheckVerdict::Unreachable);
    session.play_out();
    session.play_to(2_000);
    let chosen = session.view().chosen[0].vote.value.clone();
    let other = if chosen.as_str() == "a" { "b" } else { "a" };
    assert_eq!(can(&session, other), CheckVerdict::Unreachable);
    assert!(matches!(can(&session, chosen.as_str()), CheckVerdict::Reached(schedule) if schedule.length == 0));
}

#[test]
fn a_passing_search_yields_playable_sample_runs() {
    let mut session = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    session.play_to(12);
    for from in [CheckFrom::Start, CheckFrom::Here] {
        let result = checked(&session, from);
        assert_eq!(result.verdict, CheckVerdict::Holds);
        assert_eq!(result.sample.len(), SAMPLE_RUNS);
        for run in &result.sample {
            assert!(run.word == COVERED && run.length > 5, "{run:?}");
            play(run);
        }
        assert!(result.sample.windows(2).any(|pair| pair[0] != pair[1]), "all sample runs are equal");
        assert_eq!(result.sample, checked(&session, from).sample, "the seed determines the sample");
    }
    let broken = session_of("nodes 4\nvariant half-quorum", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    assert_eq!(checked(&broken, CheckFrom::Start).sample, []);
}

/// Saved results identify their input by this digest, so it must be equal across versions and platforms.
#[test]
fn the_digest_of_the_search_input_is_stable() {
    let mut session =
        session_of("nodes 3\nvariant no-raise", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"\nat 40 crash n3");
    session.play_to(12);
    let digests =
        [CheckFrom::Start, CheckFrom::Here].map(|from| paxos_engine::sim::digest_text(session.search_digest(from)));
    assert_eq!(digests, ["2302ba852b575110", "c098d26e639a33b1"]);
}

#[test]
fn results_are_saved_in_the_scenario_and_its_link() {
    let mut session = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    session.play_to(12);
    let kept = |session: &Session, from| checked(session, from).kept.expect("an answer");
    let (start, here) = (kept(&session, CheckFrom::Start), kept(&session, CheckFrom::Here));
    assert_eq!(
        (start.asked.clone(), start.from, start.outcome),
        (CheckedQuestion::States, None, CheckedOutcome::Holds)
    );
    assert_eq!((here.from, here.outcome), (Some(session.moment()), CheckedOutcome::Holds));
    assert!(start.of == session.search_digest(CheckFrom::Start) && here.of == session.search_digest(CheckFrom::Here));
    assert_ne!(start.of, here.of);
    for checked in [&start, &here, &start] {
        assert_eq!(session.keep_check(checked.clone()), Ok(()));
    }
    assert_eq!(session.scenario().checked, [here.clone(), start.clone()], "the same question is kept once");

    let link = session.link(LinkOptions { all_branches: true, here: true }).expect("small enough");
    let mut again = Session::open(&link).expect("a valid link").session;
    assert_eq!(again.scenario().checked, session.scenario().checked);
    assert!(start.of == again.search_digest(CheckFrom::Start) && here.of == again.search_digest(CheckFrom::Here));
    give(&mut again, "propose n3 \"c\"");
    assert_ne!(again.search_digest(CheckFrom::Start), start.of, "a new request changes the digest");
    again.forget_check(&start);
    assert_eq!(again.scenario().checked, [here]);

    for seen in 0..2 * MAX_CHECKED as u64 {
        assert_eq!(again.keep_check(Checked { of: seen, ..start.clone() }), Ok(()));
    }
    let seen: Vec<u64> = again.scenario().checked.iter().map(|checked| checked.of).collect();
    assert_eq!(
        seen,
        (MAX_CHECKED as u64..2 * MAX_CHECKED as u64).collect::<Vec<_>>(),
        "only the latest results remain"
    );
    assert!(parse(&again.text(true)).is_ok());
}

#[test]
fn only_results_that_a_checked_line_can_express_are_saved() {
    let broken = session_of("nodes 4\nvariant half-quorum", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let agreement = vec![Question::Holds(Property::Agreement)];
    let outcome = |session: &Session, questions: Vec<Question>| {
        asked(session, CheckFrom::Start, questions).kept.map(|checked| checked.outcome)
    };
    assert_eq!(outcome(&broken, agreement.clone()), Some(CheckedOutcome::Broken(Property::Agreement, 8)));
    let value = |text| vec![Question::CanChoose(Value::new(text).expect("a value"))];
    assert_eq!(outcome(&broken, value("a")), Some(CheckedOutcome::Chosen(4)));
    assert_eq!(outcome(&broken, value("c")), Some(CheckedOutcome::NeverChosen));
    assert_eq!(outcome(&broken, vec![Question::CanDecide]), None, "the question has no syntax");

    let large = session_of("nodes 3", "at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"");
    let bounds = Bounds { max_states: 100, ..Bounds::default() };
    let allow = large.scenario().settings.allow;
    let mut check = large.check(CheckFrom::Start, agreement, allow, bounds).expect("few proposals");
    assert!(check.advance(1000));
    let kept = check.result().expect("a result").kept.expect("an answer");
    assert_eq!((kept.seen, kept.outcome), (100, CheckedOutcome::Within(Limit::States, 100)));
}

/// The sample runs include crashes, broken connections and `notice` steps.
#[test]
fn log_protocols_pass_and_yield_playable_sample_runs() {
    let asked = "at 0 propose c1 \"x=1\"";
    for (protocol, settings, states) in [
        ("multipaxos", "nodes 2\nallow crashes 1", 2_006),
        ("multipaxos", "nodes 2\nsnapshots 1", 228),
        ("zab", "nodes 2", 8_471),
        ("zab", "nodes 2\nallow ballots 0 crashes 1 breaks 1", 8_179),
        ("zab", "nodes 3\nallow ballots 0 breaks 1", 246_582),
    ] {
        let session = session_under(protocol, settings, asked);
        let result = checked(&session, CheckFrom::Start);
        assert_eq!(result.verdict, CheckVerdict::Holds, "{settings}");
        assert_eq!(result.covered.distinct, states, "{settings}");
        let kept = result.kept.expect("an answer");
        assert_eq!(
            (kept.asked.clone(), kept.outcome, kept.of),
            (CheckedQuestion::States, CheckedOutcome::Holds, session.search_digest(CheckFrom::Start))
        );
        let text = format!("paxos 1\nprotocol {protocol}\nchecked {kept}\n");
        assert_eq!(parse(&text).map(|scenario| scenario.checked), Ok(vec![kept]), "{text}");
        for run in &result.sample {
            assert!(run.length > 5, "{run:?}");
            play(run);
        }
    }
}

/// Unlike a search from the start, this one keeps Zab's message-based election, so that the earlier events can be
/// replayed.
#[test]
fn logs_are_searched_from_the_cursor() {
    let body = "at 0 propose c1 \"x=1\"\nat 5000 propose c1 \"x=2\"";
    let mut session = session_under("zab", "nodes 3\nvariant apply-twice\nallow ballots 0", body);
    session.play_to(400);
    give(&mut session, "break n1--n3");
    session.play_to(700);
    let breach = breach(&session, CheckFrom::Here);
    assert_eq!(breach.word, "done-once");
    let played = play(&breach);
    assert!(played.history().event_count() > 100);

    let mut session = session_under("multipaxos", "nodes 2", body);
    session.play_to(200);
    let result = checked(&session, CheckFrom::Here);
    assert_eq!(result.verdict, CheckVerdict::Holds);
    result.sample.iter().for_each(|run| drop(play(run)));
}

#[test]
fn questions_of_other_protocols_are_refused() {
    let session = session_under("zab", "nodes 3", "at 0 propose c1 \"x=1\"");
    let check = |questions| {
        session.check(CheckFrom::Start, questions, session.scenario().settings.allow, Bounds::default()).err()
    };
    assert_eq!(check(vec![Question::Holds(Property::Agreement)]), Some(CheckRefusal::NotAsked(ProtocolName::Zab)));
    let value = Value::new("x=1").expect("a value");
    assert_eq!(check(vec![Question::CanChoose(value)]), Some(CheckRefusal::NotAsked(ProtocolName::Zab)));
    assert_eq!(check(Question::states_of(ProtocolName::Zab)), None);
}

/// A search from each position must find its counterexample within the page's state limit.
#[test]
fn mistakes_are_found_from_positions_late_in_a_run() {
    let found = include_str!("positions.md").split("t = ").skip(1).map(|text| {
        let (tick, text) = text.split_at(text.find(|c: char| !c.is_ascii_digit()).expect("text after the tick"));
        let (_, text) = text.split_once("```paxos\n").expect("a scenario");
        let (text, _) = text.split_once("```").expect("its end");
        let mut session = Session::new(parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")));
        session.play_to(tick.parse().expect("a tick"));
        let questions = Question::states_of(session.scenario().settings.protocol);
        let bounds = Bounds { max_states: 1_000_000, ..Bounds::default() };
        let allowance = session.scenario().settings.allow;
        let mut check = session.check(CheckFrom::Here, questions, allowance, bounds).expect("few proposals");
        while !check.advance(1000) {}
        match check.result().expect("the search has ended").verdict {
            CheckVerdict::Violated(breach) => {
                play(&breach);
                (breach.length, breach.word)
            }
            other => panic!("{other:?}\n{text}"),
        }
    });
    let stated = [(20, "answered-kept"), (8, "learned-chosen"), (5, "nothing-skipped"), (9, "fresh-reads")];
    assert_eq!(found.collect::<Vec<_>>(), stated);
}

/// Lease and grant timers are armed alongside others, so a bare `fire` would be ambiguous.
#[test]
fn a_schedule_names_the_timer_that_is_not_due_first() {
    let settings = "nodes 3\nclients 2\nlease\nvariant long-lease\nmanual";
    let body = "fire n1\ndeliver n1->n2 prepare 1.n1\ndeliver n2->n1 promise 1.n1\ndeliver n1->n2 heartbeat 1.n1\n\
                deliver n2->n1 granted 1.n1\npropose c2 \"x=1\"\npropose c1 \"x?\"";
    let mut session = session_under("multipaxos", settings, body);
    session.play_to(60);
    let (fresh, allow) = (Question::Holds(Property::FreshReads), session.scenario().settings.allow);
    let bounds = Bounds { max_states: 3_000_000, ..Bounds::default() };
    let mut check = session.check(CheckFrom::Here, vec![fresh], allow, bounds).expect("few proposals");
    while !check.advance(1000) {}
    let verdict = check.result().expect("the search has ended").verdict;
    let CheckVerdict::Violated(breach) = verdict else { panic!("{verdict:?}") };
    assert_eq!(breach.length, 11);
    let session = play(&breach);
    let named = format(&session.to_scenario(false));
    assert!(named.contains("odd-lease") && named.contains("grant"), "{named}");
}

/// The search is bounded by depth, and the bound is large enough to expose a mistake.
#[test]
fn a_zookeeper_write_is_searched_from_its_request() {
    const STEPS: u32 = 10;
    let run = |mistake: &str| {
        let settings = format!("nodes 3\nseed 42\n{mistake}allow ballots 0 crashes 0");
        let body = "at 10 fire n1\nfire n2\nfire n3\nat 290 fire c1\n\
                    at 440 propose c1 \"multi create /a ; create /a\"";
        let mut session = session_under("zookeeper", &settings, body);
        session.play_to(440);
        let bounds = Bounds { max_depth: STEPS, ..Bounds::default() };
        let questions = Question::states_of(ProtocolName::ZooKeeper);
        let mut check = session
            .check(CheckFrom::Here, questions, session.scenario().settings.allow, bounds)
            .expect("few proposals");
        while !check.advance(1000) {}
        check.result().expect("the search has ended")
    };
    let whole = run("");
    assert!(matches!(whole.verdict, CheckVerdict::HoldsWithin(_)), "{:?}", whole.verdict);
    assert_eq!(whole.covered.distinct, 137_618, "the count quoted in docs/evidence.md");
    let torn = run("variant torn-multi\n");
    let CheckVerdict::Violated(breach) = torn.verdict else { panic!("{:?}", torn.verdict) };
    assert_eq!((breach.word, breach.length), ("multi-whole", 7));
}
