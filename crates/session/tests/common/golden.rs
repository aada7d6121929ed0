//! Golden values that must be identical on every machine, natively and in browsers ([`for_browsers`]).
//!
//! A value may change only with a new version of the random draws or of the state encoding behind digests. Such a
//! change breaks links.

use super::dice::Dice;
use paxos_engine::node::Projection;
use paxos_engine::sim::digest_text;
use paxos_engine::sim::{Command, Moment};
use paxos_engine::specs::ProtocolName;
use paxos_session::chaos::{self, ChaosConfig, ChaosSearch, ChaosVerdict};
use paxos_session::scenario::{Statement, format, parse, parse_line};
use paxos_session::{LinkOptions, Session, View};

/// The number of seeds in [`FOLDED`].
pub const SEEDS: u64 = 200;

/// The combined final digests of the Synod runs.
pub const FOLDED: u64 = 0x93f0_874b_e78a_0177;

/// The number of seeds in [`LOGS_FOLDED`] and [`ZAB_FOLDED`].
pub const LOG_SEEDS: u64 = 60;

/// The combined final digests of the Zab runs.
pub const ZAB_FOLDED: u64 = 0xd42b_82fe_73f3_d417;

/// The combined final digests of the Multi-Paxos runs.
pub const LOGS_FOLDED: u64 = 0x97fa_1155_d28b_62ce;

/// Final digests of individual runs. They help to locate the cause when a combined digest changes.
pub const DIGESTS: [(&str, &str, u64); 5] = [
    ("nothing has happened", "seed 1", 0x729d_aa25_6019_90db),
    ("a decision", "seed 42\n\nat 0 propose n1 \"value1\"\nrun", 0x8139_76e7_905f_73ef),
    ("a value in another script", "seed 42\n\nat 0 propose n1 \"蓝色\"\nrun 15", 0x80e8_f36a_d8ed_301f),
    ("a duel", "seed 7\nlearning votes\n\nat 0 propose n1 \"a\"\nat 1 propose n3 \"b\"\nrun", 0x877a_8836_26fa_41df),
    (
        "every fault",
        "seed 18446744073709551615\nloss 20%\nduplication 20%\n\nat 0 propose n1 \"a\"\nat 5 crash n2\nat 9 cut n1->n3\nat 30 restart n2\n\
         at 31 heal\nat 40 set latency n1--n2 30\nat 41 propose n3 \"b\" crashing after 2\nat 50 wipe n3\nat 55 propose n3 \"c\"\nrun 400",
        0x7b56_46d2_6e77_36ee,
    ),
];

/// Delivery times of the first messages with seed 42. They detect a change in the random draws without using digests.
pub const DUE: [(&str, u64); 4] = [
    ("n1->n2 prepare 1.n1", 4_263),
    ("n1->n3 prepare 1.n1", 19_332),
    ("n1->n4 prepare 1.n1", 58_904),
    ("n1->n5 prepare 1.n1", 47_727),
];

/// A hash of the texts and event counts of the first 100 chaos runs.
pub const CHAOS_FOLDED: u64 = 0x09e9_55d0_6797_6857;

/// The number of runs until chaos finds a counterexample for [`MISTAKEN`], and the digest of that counterexample's
/// text.
pub const CHAOS_FOUND: (u64, u64) = (156, 0x854e_0297_b79d_3988);

const MISTAKEN: &str = "paxos 1\nnodes 3\nvariant lose-promise\n";

/// Generates a Synod scenario with 3 to 7 nodes, an unreliable network and timed commands.
pub fn scenario(seed: u64) -> String {
    let mut dice = Dice(seed);
    let nodes = 3 + dice.below(5);
    let (loss, duplication) = (dice.below(25), dice.below(25));
    let (latency, backoff) = (1 + dice.below(20), 1 + dice.below(30));
    let mut text = format!("paxos 1\nprotocol synod\nnodes {nodes}\nseed {}\n", dice.throw());
    text += &format!("latency {latency}..{}\nloss {loss}%\nduplication {duplication}%\n", latency + dice.below(20));
    text += &format!("timeout {}\nbackoff {backoff}..{}\n", 20 + dice.below(80), backoff + dice.below(60));
    if dice.below(3) == 0 {
        text += "learning votes\n";
    }
    text += "\n";
    let mut tick = 0;
    for number in 0..3 + dice.below(12) {
        let command = command_without_messages(&mut dice, nodes, number);
        text += &format!("at {tick} {command}\n");
        if dice.below(4) == 0 {
            text += &format!("caption \"line {number}\"\nexpect nothing chosen\n");
        }
        tick += dice.below(40);
    }
    text
}

fn command_without_messages(dice: &mut Dice, nodes: u64, number: u64) -> String {
    let node = 1 + dice.below(nodes);
    let other = 1 + (node + dice.below(nodes - 1)) % nodes;
    let crashing = if dice.below(5) == 0 { format!(" crashing after {}", dice.below(5)) } else { String::new() };
    match if number < 2 { 0 } else { dice.below(16) } {
        0..=3 => format!("propose n{node} \"v{}\"{crashing}", dice.below(4)),
        4 => format!("crash n{node}"),
        5 | 6 => format!("restart n{node}"),
        7 => format!("cut n{node}->n{other}"),
        8 => format!("cut n{node}--n{other}"),
        9 => format!("isolate n{node}"),
        10 => format!("partition n{node} n{other}"),
        11 | 12 => "heal".to_owned(),
        13 => format!("set loss {}%", dice.below(40)),
        14 => format!("set latency n{node}--n{other} {}", dice.below(60)),
        _ if dice.below(3) == 0 => format!("wipe n{node}"),
        _ => format!("fire n{node}{crashing}"),
    }
}

/// Generates a command that a user might give in this state. The command may be impossible.
pub fn command(dice: &mut Dice, view: &View) -> String {
    let nodes = u64::from(view.node_count);
    let Some(message) = dice.pick(&view.messages).filter(|_| dice.throw().is_multiple_of(2)) else {
        let text = command_without_messages(dice, nodes, 2);
        let text = if view.log.is_some() { by_client(&text, dice) } else { text };
        return if view.protocol == ProtocolName::Zab { cuts_to_breaks(&text) } else { text };
    };
    let name = message.name;
    match dice.below(6) {
        0 => format!("drop {name}"),
        1 => format!("duplicate {name}"),
        2 => format!("hold {name}"),
        3 => format!("release {name}"),
        4 => format!("deliver {name} crashing after {}", dice.below(4)),
        _ => format!("deliver {name}"),
    }
}

/// Moves a `propose` command to c1 or c2, because only clients submit requests to a log.
fn by_client(text: &str, dice: &mut Dice) -> String {
    match text.strip_prefix("propose n").and_then(|rest| rest.split_once(' ')) {
        Some((_, rest)) => format!("propose c{} {rest}", 1 + dice.below(2)),
        None => text.to_owned(),
    }
}

/// Generates a Multi-Paxos scenario with three or five servers and two clients. Half of the seeds enable snapshots.
pub fn log_scenario(seed: u64) -> String {
    let mut dice = Dice(seed);
    let nodes = 3 + 2 * dice.below(2);
    let latency = 1 + dice.below(10);
    let mut text = format!("paxos 1\nprotocol multipaxos\nnodes {nodes}\nclients 2\nseed {}\n", dice.throw());
    text += &format!("latency {latency}..{}\nloss {}%\n", latency + dice.below(10), dice.below(15));
    text += &format!("timeout {}\n", 40 + dice.below(80));
    if dice.below(2) == 0 {
        text += &format!("snapshots {}\n", 1 + dice.below(3));
    }
    text += "\n";
    let mut tick = 0;
    for number in 0..3 + dice.below(12) {
        let command = command_without_messages(&mut dice, nodes, number);
        text += &format!("at {tick} {}\n", by_client(&command, &mut dice));
        if dice.below(4) == 0 {
            text += &format!("caption \"line {number}\"\nexpect slot 0 chosen nothing\n");
        }
        tick += dice.below(60);
    }
    text
}

/// Like [`log_scenario`], for Zab.
pub fn zab_scenario(seed: u64) -> String {
    let text = cuts_to_breaks(&log_scenario(seed).replacen("multipaxos", "zab", 1));
    // With every third seed, the last server is an observer.
    if seed.is_multiple_of(3) { text.replacen("\nseed", "\nobservers 1\nseed", 1) } else { text }
}

/// Replaces each two-way `cut` with a `break` of the connection.
fn cuts_to_breaks(text: &str) -> String {
    let line = |line: &str| match line.split_once("cut n") {
        Some((time, ends)) if ends.contains("--") => format!("{time}break n{ends}"),
        _ => line.to_owned(),
    };
    let lines: Vec<String> = text.split('\n').map(line).collect();
    lines.join("\n")
}

/// Parses one line as a command.
pub fn parse_command(session: &Session, text: &str) -> Command {
    match parse_line(text, &session.scenario().settings) {
        Ok(Some(item)) => match item.what {
            Statement::Command(command) => command,
            other => panic!("{text} is not a command: {other:?}"),
        },
        other => panic!("{text}: {other:?}"),
    }
}

pub fn session(text: &str) -> Session {
    Session::new(parse(text).unwrap_or_else(|error| panic!("{error:?}\n{text}")))
}

/// Plays the seed's scenario, interleaved with random user commands.
pub fn run(seed: u64) -> Session {
    let mut session = session(&scenario(seed));
    let mut dice = Dice(!seed);
    for _ in 0..12 {
        session.play_to(session.moment().tick + dice.below(25));
        let text = command(&mut dice, &session.view());
        let command = parse_command(&session, &text);
        // An impossible command is refused and has no effect.
        let _ = session.execute(command);
    }
    session.play_to(session.moment().tick + 400);
    session.play_out();
    session
}

/// Asserts that the run survives a round trip through its text.
pub fn check_text(original: &Session) {
    let text = original.text(false);
    let mut again = session(&text);
    again.play_out();
    assert_eq!(again.end_digest(), original.end_digest(), "the text replays to a different digest:\n{text}");
    assert_eq!(again.transcript(), original.transcript(), "the text replays to a different transcript:\n{text}");
}

/// Asserts that the run and its cursor survive a round trip through a link.
pub fn check_link(original: &Session) {
    let moment = Moment::at_tick(30);
    let mut original = original.clone();
    original.seek(moment);
    let link = original.link(LinkOptions { all_branches: false, here: true });
    let link = link.unwrap_or_else(|error| panic!("{error:?}\n{}", original.text(false)));
    let opened = Session::open(&link).unwrap_or_else(|error| panic!("{error:?}\n{link}\n{}", original.text(false)));
    assert!(opened.faithful, "{link}\n{}", original.text(false));
    assert_eq!(opened.session.moment(), moment, "{link}");
    assert_eq!(opened.session.end_digest(), original.end_digest(), "{link}\n{}", original.text(false));
}

/// Checks the round trips and the combined digest of the Synod runs.
pub fn check_folded() {
    let mut folded = 0_u64;
    for seed in 0..SEEDS {
        let run = run(seed);
        folded = (folded.rotate_left(7) ^ run.end_digest()).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        check_text(&run);
        check_link(&run);
    }
    assert_eq!(folded, FOLDED, "the runs of {SEEDS} seeds have changed: {folded:#018x}");
}

/// Checks the round trips and the combined digests of the Multi-Paxos and Zab runs.
pub fn check_logs_folded() {
    check_logs(log_scenario, LOGS_FOLDED);
    check_logs(zab_scenario, ZAB_FOLDED);
}

fn check_logs(scenario: fn(u64) -> String, golden: u64) {
    let mut folded = 0_u64;
    for seed in 0..LOG_SEEDS {
        let mut run = session(&scenario(seed));
        run.play_to(600);
        folded = (folded.rotate_left(7) ^ run.end_digest()).wrapping_mul(0x9E37_79B9_7F4A_7C15);
        check_text(&run);
        check_link(&run);
    }
    assert_eq!(folded, golden, "the logs of {LOG_SEEDS} seeds have changed: {folded:#018x}");
}

pub fn check_digests() {
    for (what, body, golden) in DIGESTS {
        let text = format!("paxos 1\nprotocol synod\nnodes 3\n{body}\n");
        let mut session = session(&text);
        session.play_out();
        let digest = session.end_digest();
        assert_eq!(digest, golden, "{what}: {digest:#018x}\n{text}{}", session.transcript());
    }
}

pub fn check_due() {
    let mut session = session("paxos 1\nprotocol synod\nnodes 5\nseed 42\nlatency 0..99999\n\nat 0 propose n1 \"a\"\n");
    session.play_to(0);
    let due: Vec<_> =
        session.view().messages.iter().map(|message| (message.name.to_string(), message.due_tick)).collect();
    let golden: Vec<_> = DUE.iter().map(|(name, tick)| ((*name).to_owned(), *tick)).collect();
    assert_eq!(due, golden);
}

/// Checks [`CHAOS_FOLDED`] and [`CHAOS_FOUND`].
pub fn check_chaos() {
    let parsed = |text: &str| parse(text).unwrap_or_else(|error| panic!("{error:?}\n{text}"));
    let text_digest = |text: &str| {
        let mut projection = Projection::default();
        projection.text(text);
        projection.digest()
    };
    let terms = ChaosConfig::of(&parsed("paxos 1\nnodes 5\nallow wipes 1\nvariant accept-unchecked\n"));
    let mut folded = 0_u64;
    for seed in 0..100 {
        let run = chaos::run(&terms, seed);
        let text = format(&run.script.to_scenario(run.failed));
        folded = (folded.rotate_left(7) ^ text_digest(&text) ^ run.events as u64).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    }
    assert_eq!(folded, CHAOS_FOLDED, "the runs of chaos have changed: {folded:#018x}");
    let (runs, text) = chaos_finds();
    assert_eq!((runs, text_digest(&text)), CHAOS_FOUND, "{:#018x}\n{text}", text_digest(&text));
}

/// Runs chaos on [`MISTAKEN`] until it finds a counterexample. Returns the number of runs and the counterexample's
/// text.
fn chaos_finds() -> (u64, String) {
    let scenario = parse(MISTAKEN).unwrap_or_else(|error| panic!("{error:?}"));
    let mut search = ChaosSearch::new(&scenario, 1, 1_000);
    while !search.advance(100) {}
    let Some(ChaosVerdict::Found(found)) = search.verdict() else { panic!("nothing was found") };
    (search.progress().runs, format(&found.scenario))
}

/// Returns the golden values for the browser tests, including a link to the end of each run and its final digest.
pub fn for_browsers() -> serde_json::Value {
    let logs = (0..LOG_SEEDS).flat_map(|seed| [log_scenario(seed), zab_scenario(seed)]).map(|text| {
        let mut run = session(&text);
        run.play_to(600);
        run
    });
    let runs = (0..SEEDS).map(run).chain(logs).map(|mut run| {
        run.play_out();
        let link = run.link(LinkOptions { all_branches: false, here: true });
        let link = link.unwrap_or_else(|error| panic!("{error:?}\n{}", run.text(false)));
        serde_json::json!({ "link": link, "digest": digest_text(run.digest()) })
    });
    let chaos = session(MISTAKEN).link(LinkOptions::default());
    serde_json::json!({
        "due": DUE,
        "runs": runs.collect::<Vec<_>>(),
        "chaos": { "link": chaos.unwrap_or_else(|error| panic!("{error:?}")), "runs": CHAOS_FOUND.0, "text": chaos_finds().1 },
    })
}
