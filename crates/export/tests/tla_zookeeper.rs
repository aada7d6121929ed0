//! Tests the text of the ZooKeeper TLA+ module, and compares TLC's results with our search. `./dev tla` includes the
//! tests that need TLC.

use crate::common::around::{
    Walk, agree_around, agree_around_walks, assert_tlc_finds_violation, follow, states_around, walk,
};
use crate::common::long::usual_or_long;
use crate::common::tlc::{SearchOutcome, check, exported, parse_tlc_output, tla_name, tlc};
use paxos_engine::node::Variant;
use paxos_engine::search::{Bound, Bounds, Question, Search, SearchVerdict};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::Property;
use paxos_protocols::zookeeper::ZooKeeper;
use paxos_session::scenario::parse;

/// (settings, client commands, search depth)
///
/// Opening a session takes 9 steps with one server and 14 with two. A client needs up to 22 steps to move to the second
/// server.
const CLUSTERS: [(&str, &[&str], u32); 9] = [
    ("nodes 1\nallow ballots 0", &["create /a 1", "set -v 0 /a 2"], 12),
    ("nodes 1\nallow ballots 0", &["create -e /a 1", "close"], 14),
    ("nodes 1\nallow ballots 0", &["create /a 1", "get /a"], 13),
    ("nodes 1\nallow ballots 0", &["create /a 1", "create /a/b 1", "delete /a"], 11),
    ("nodes 1\nclients 2\nallow ballots 0", &["create /a 1"], 10),
    ("nodes 1\nsnapshots 1\nallow ballots 1 wipes 1", &["create /a 1"], 10),
    ("nodes 2\nallow ballots 0", &[], 22),
    ("nodes 2\nobservers 1\ndisk 1..5\nallow ballots 0 breaks 1", &[], 12),
    ("nodes 3\nallow ballots 1", &["create /a 1"], 5),
];

/// Like [`CLUSTERS`], for mistakes in the layer above Zab.
const MISTAKEN: [(Variant, &str, &[&str], u32); 2] = [
    (Variant::RetryLost, "nodes 1\nallow ballots 0", &["create /a 1"], 12),
    (Variant::ExpireAnywhere, "nodes 2\nallow ballots 0", &["create /a 1"], 19),
];

fn scenario(head: &str, typed: &[&str], variants: &[Variant]) -> String {
    let variants: String = variants.iter().map(|variant| format!("variant {}\n", variant.word())).collect();
    let typed: String = typed.iter().map(|line| format!("at 0 propose c1 \"{line}\"\n")).collect();
    format!("paxos 1\nprotocol zookeeper\n{head}\n{variants}{typed}")
}

/// Asserts that both checkers count the same number of states up to the given depth. Properties are not checked.
fn agree(scenario: &str, steps: u32) {
    let model = parse(scenario)
        .expect("a scenario")
        .model_of::<ZooKeeper>()
        .expect("a ZooKeeper scenario")
        .with_questions(Vec::new());
    let mut search = Search::new(model, Bounds { max_depth: steps, ..Bounds::default() });
    assert!(
        matches!(search.run(), SearchVerdict::HoldsWithin(Bound::Depth(_))),
        "the search must reach its depth limit"
    );
    let ours = SearchOutcome::Complete { states: search.covered().distinct, depth: steps };
    println!("{ours:?} of {}", scenario.replace('\n', "; "));
    let tlc_output = tlc("zookeeper", scenario, |line| match line.split_once(" = ") {
        Some(("  Steps", _)) => Some(format!("  Steps = {steps}")),
        Some(("  Pings", _)) => Some("  Pings = 1".to_owned()),
        _ => (!line.starts_with("INVARIANT")).then(|| line.to_owned()),
    });
    assert_eq!(parse_tlc_output(&tlc_output), Some(ours), "{scenario}\n{tlc_output}");
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states() {
    CLUSTERS.into_iter().for_each(|(head, typed, steps)| agree(&scenario(head, typed, &[]), steps));
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_mistakes() {
    for (variant, head, typed, steps) in MISTAKEN {
        agree(&scenario(head, typed, &[variant]), steps);
    }
}

/// Runs TLC with the exported configuration unchanged. Its bounds do not affect the length of this counterexample.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_finds_what_a_mistake_breaks() {
    let scenario = scenario("nodes 2\nallow ballots 0", &["create -e /a 1"], &[Variant::CloseApplied]);
    let ours = check::<ZooKeeper>(&scenario, true, Question::all_of(ProtocolName::ZooKeeper), u32::MAX - 1);
    println!("{ours:?} of {}", scenario.replace('\n', "; "));
    let tlc_output = tlc("zookeeper-mistakes", &scenario, |line| Some(line.to_owned()));
    assert_eq!(parse_tlc_output(&tlc_output), ours, "{scenario}\n{tlc_output}");
    assert!(matches!(ours, Some(SearchOutcome::Broken { .. })), "expected a violation");
}

/// The settings and client commands for random walks.
const WALKED: [(&str, &[&str]); 19] = [
    (
        "nodes 1\nclients 2",
        &["c1 create -s /a- 1", "c2 create -s /a- 2", "c1 create -e /b", "c2 ls -w /", "c1 delete /a-0000000000"],
    ),
    (
        "nodes 1",
        &[
            "c1 multi create /a 1 ; set /a 2 ; check -v 1 /a",
            "c1 multi create /b ; create /a",
            "c1 getAllChildrenNumber /",
        ],
    ),
    (
        "nodes 1\nclients 2",
        &["c1 stat -w /a", "c1 addWatch -m PERSISTENT /a", "c2 create /a 1", "c2 set /a 2", "c2 delete /a"],
    ),
    ("nodes 1\nclients 2", &["c1 addWatch /", "c1 get -w /a", "c2 create /a", "c2 create /a/b", "c1 removewatches /"]),
    ("nodes 2\nclients 2", &["c1 create /a 1", "c2 sync /", "c2 get -w /a", "c1 set /a 2"]),
    ("nodes 3\nallow crashes 1 breaks 1", &["c1 create -e /a 1", "c1 get -w /a", "c1 sync /a", "c1 connect"]),
    ("nodes 1\nclients 2", &["c1 run lock /l 60 /d", "c2 run lock /l 60 /d"]),
    ("nodes 1\nclients 2", &["c1 run election /l", "c2 run election /l", "c1 close"]),
    ("nodes 1\nclients 2", &["c1 run barrier /b 2", "c2 run barrier /b 2"]),
    ("nodes 1\nclients 2", &["c1 run queue /q", "c2 create -s /q/n- 1", "c2 create -s /q/n- 2"]),
    (
        "nodes 1\nclients 2",
        &[
            "c1 addauth digest me:x",
            "c1 create /a 1 auth::cdrwa",
            "c2 get /a",
            "c2 set /zookeeper/config 1",
            "c1 setAcl /a ip:10.0.0.2:rw",
        ],
    ),
    ("nodes 2\nsnapshots 2\ndisk 1..5", &["c1 create /a 1", "c1 getEphemerals", "c1 create -c /c", "c1 ls /a"]),
    ("nodes 1", &["c1 create /b", "c1 create /b/c", "c1 create -s /b/a-", "c1 ls -R -w /", "c1 deleteall -b 2 /b"]),
    ("nodes 2\nclients 2", &["c1 create /a", "c1 create /a/b", "c1 create /a/b/c", "c2 deleteall /a", "c2 ls -R /a"]),
    (
        "nodes 1",
        &["c1 create /a", "c1 create /a/b 1 world:anyone:r", "c1 setAcl -R /a world:anyone:cr", "c1 getAcl /a"],
    ),
    (
        "nodes 1",
        &["c1 create -e /a", "c1 redo 0", "c1 create -s -e /a-", "c1 getEphemerals /a-0", "c1 redo 2", "c1 redo 7"],
    ),
    (
        "nodes 1\nclients 2",
        &["c1 run queue /q", "c2 create /q/zz 1", "c2 create /q/b 2", "c2 create -s /q/a 3", "c2 create /q/z 4"],
    ),
    ("nodes 2\nallow breaks 1", &["c1 connect n2,n1", "c1 run election /l", "c1 close", "c1 connect n2:2181"]),
    ("nodes 1", &["c1 run barrier /b 1", "c1 create /b/a", "c1 create /b/z", "c1 delete /b/z"]),
];

fn walked(head: &str, typed: &[&str], variants: &[Variant]) -> String {
    let variants: String = variants.iter().map(|variant| format!("variant {}\n", variant.word())).collect();
    let typed = typed.iter().filter_map(|line| line.split_once(' '));
    let typed: String = typed.map(|(client, line)| format!("at 0 propose {client} \"{line}\"\n")).collect();
    format!("paxos 1\nprotocol zookeeper\n{head}\n{variants}{typed}")
}

/// Covers states far from the initial state, with every command and every recipe.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_along_schedules() {
    let scenarios = WALKED.map(|(head, typed)| walked(head, typed, &[]));
    agree_around_walks::<ZooKeeper>(&scenarios, usual_or_long(1, 10), 70);
}

/// The steps until both servers are ready for clients.
const SERVING: &str = "fire n1 naming n1, fire n2 naming n1, deliver n2->n1 followerinfo, deliver n1->n2 leaderinfo, \
    deliver n2->n1 ackepoch, deliver n1->n2 diff, deliver n1->n2 newleader, deliver n2->n1 ack, deliver n1->n2 uptodate";
/// The steps that open c1's session at n1. `C2_CONNECTS` opens c2's session at n2.
const C1_CONNECTS: &str =
    "fire c1, deliver c1->n1 connect, deliver n1->n2 proposal, deliver n2->n1 ack, deliver n1->c1 connected";
const C2_CONNECTS: &str = "fire c2, deliver c2->n2 connect, deliver n2->n1 request, deliver n1->n2 proposal, deliver n2->n1 ack, \
    deliver n1->n2 commit, deliver n2->c2 connected";

/// Mistakes that random walks rarely trigger, with client commands and a schedule that triggers them.
const RARE_MISTAKES: [(Variant, &[&str], &[&str]); 6] = [
    (
        Variant::AdmitBehind,
        &["c1 create /a 1"],
        &[
            SERVING,
            C1_CONNECTS,
            "propose c1, deliver c1->n1 request, deliver n1->n2 commit, deliver n1->n2 proposal, deliver n2->n1 ack",
            "deliver n1->c1 reply, fire c1 silence, fire c1, deliver c1->n2 connect",
        ],
    ),
    (
        Variant::ExpireAnywhere,
        &["c2 create -e /a 1"],
        &[
            SERVING,
            C2_CONNECTS,
            "propose c2, deliver c2->n2 request, deliver n2->n1 request, deliver n1->n2 proposal, deliver n2->n1 ack",
            "deliver n1->n2 commit, deliver n2->c2 reply, fire c2 ping, deliver c2->n2 ping, fire n2 session c2",
        ],
    ),
    (
        Variant::CloseApplied,
        &["c1 create -e /a 1", "c1 close"],
        &[
            SERVING,
            C1_CONNECTS,
            "propose c1 \"create, propose c1 \"close, deliver c1->n1 request, deliver c1->n1 request",
            "deliver n1->n2 commit, deliver n1->n2 proposal, deliver n2->n1 ack, deliver n1->n2 proposal, deliver n2->n1 ack",
        ],
    ),
    (
        Variant::Herd,
        &["c1 run lock /l", "c2 run lock /l"],
        &[
            SERVING,
            C1_CONNECTS,
            "deliver n1->n2 commit",
            C2_CONNECTS,
            "propose c1, deliver c1->n1 request, deliver n1->n2 proposal, deliver n2->n1 ack, deliver n1->c1 reply",
            "deliver c1->n1 request, deliver n1->n2 commit, deliver n1->n2 proposal, deliver n2->n1 ack, deliver n1->c1 reply",
            "deliver c1->n1 request, deliver n1->c1 reply, deliver n1->n2 commit",
            "propose c2, deliver c2->n2 request, deliver n2->n1 request, deliver n1->n2 proposal, deliver n2->n1 ack",
            "deliver n1->n2 commit, deliver n2->c2 reply, deliver c2->n2 request, deliver n2->n1 request, deliver n1->n2 proposal",
            "deliver n2->n1 ack, deliver n1->n2 commit, deliver n2->c2 reply, deliver c2->n2 request, deliver n2->c2 reply",
        ],
    ),
    (
        Variant::NoFencing,
        &["c1 run lock /l 60 /d"],
        &[
            SERVING,
            C1_CONNECTS,
            "propose c1, deliver c1->n1 request, deliver n1->n2 commit, deliver n1->n2 proposal, deliver n2->n1 ack",
            "deliver n1->c1 reply, deliver c1->n1 request, deliver n1->n2 commit, deliver n1->n2 proposal, deliver n2->n1 ack",
            "deliver n1->c1 reply, deliver c1->n1 request, deliver n1->n2 commit, deliver n1->n2 proposal, deliver n2->n1 ack",
            "deliver n1->c1 reply, deliver c1->n1 request, deliver n1->c1 reply, fire c1, deliver c1->n1 request, deliver n1->n2 commit",
            "deliver n1->n2 proposal, deliver n2->n1 ack, deliver n1->c1 reply",
        ],
    ),
    (Variant::SkipSync, &["c2 sync /"], &[SERVING, C2_CONNECTS, "propose c2, deliver c2->n2 request"]),
];

/// For each mistake, takes a schedule that it affects. TLC must either report the same violation or count the same
/// number of nearby states.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_agrees_on_each_mistake() {
    for (variant, typed, way) in RARE_MISTAKES {
        let [right, wrong] = [&[][..], &[variant]].map(|variants| walked("nodes 2\nclients 2", typed, variants));
        let way: Vec<&str> = way.iter().flat_map(|part| part.split(", ")).map(str::trim).collect();
        let walk = follow::<ZooKeeper>(&wrong, &way);
        assert_ne!(states_around(&wrong, &walk, 1), states_around(&right, &walk, 1), "{}", variant.word());
        agree_around(&wrong, &walk, 1);
    }
    let is_seldom = |variant: &Variant| RARE_MISTAKES.iter().any(|(other, ..)| other == variant);
    for variant in Variant::ZOOKEEPER.into_iter().filter(|variant| !is_seldom(variant)) {
        let all = (0..1_000).flat_map(|seed| WALKED.map(|what| (seed, what)));
        let mut all = all.map(|(seed, (head, typed))| {
            let (right, wrong) = (walked(head, typed, &[]), walked(head, typed, &[variant]));
            (seed, walk::<ZooKeeper>(&wrong, seed, 70), right, wrong)
        });
        // Prefer a violation. After ten seeds, accept any difference in the nearby states.
        let differs = |(seed, walk, right, wrong): &(u64, Walk<ZooKeeper>, String, String)| {
            walk.broken.is_some() || (*seed >= 10 && states_around(wrong, walk, 1) != states_around(right, walk, 1))
        };
        let (_, walk, _, scenario) = all.find(differs).expect("the mistake affects some walk");
        match walk.broken {
            Some(_) => assert_tlc_finds_violation(&scenario, &walk),
            None => agree_around(&scenario, &walk, 1),
        }
    }
}

/// Uses fixed schedules in which a client wins an election or leaves a barrier. Random walks seldom get that far.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_agrees_on_the_ends_of_programs() {
    let round_trips = |count| "deliver c1->n1 request, deliver n1->c1 reply, ".repeat(count);
    let start = "fire n1 naming n1, fire c1, deliver c1->n1 connect, deliver n1->c1 connected, propose c1 \"run, ";
    let elected = format!("{start}{}fire c1 silence", round_trips(3));
    let open = format!("{start}{}deliver c1->n1 request, deliver n1->c1 event, deliver n1->c1 reply, ", round_trips(4));
    let leaving = |trips| format!("{open}propose c1 \"create, {}fire c1, {}", round_trips(1), round_trips(trips));
    for (typed, way) in [
        (["c1 run election /l", "c1 close"], elected),
        (["c1 run barrier /b 1", "c1 create /b/a"], leaving(4)),
        (["c1 run barrier /b 1", "c1 create /b/z"], leaving(2)),
    ] {
        let scenario = walked("nodes 1", &typed, &[]);
        let way: Vec<&str> = way.split_terminator(", ").collect();
        agree_around(&scenario, &follow::<ZooKeeper>(&scenario, &way), 2);
    }
}

#[test]
fn client_commands_become_request_records() {
    for (line, wish) in [
        (
            "create -e /a 1",
            r#"[does |-> "create", path |-> <<Plain("a")>>, data |-> "1", kind |-> "ephemeral", isNumbered |-> FALSE]"#,
        ),
        (
            "create -s /a/b-",
            r#"[does |-> "create", path |-> <<Plain("a"), Plain("b-")>>, data |-> NoData, kind |-> "persistent", isNumbered |-> TRUE]"#,
        ),
        (
            "set -v 2 /a/b-0000000007 x",
            r#"[does |-> "set", path |-> <<Plain("a"), <<"b-", 7>>>>, data |-> "x", version |-> 2]"#,
        ),
        (
            "multi delete /a ; check -v 3 /b",
            r#"[does |-> "multi", parts |-> <<[does |-> "delete", path |-> <<Plain("a")>>, version |-> -1], [does |-> "check", path |-> <<Plain("b")>>, version |-> 3]>>]"#,
        ),
        ("ls -w /", r#"[does |-> "ls", path |-> <<>>, watches |-> TRUE]"#),
        ("addWatch /a", r#"[does |-> "addWatch", path |-> <<Plain("a")>>, mode |-> "as before"]"#),
        (
            "removewatches /a -d -l",
            r#"[does |-> "removewatches", path |-> <<Plain("a")>>, only |-> "data", isLocal |-> TRUE]"#,
        ),
        (
            "run lock /a 9 /b",
            r#"[does |-> "run", is |-> "lock", name |-> "c1", path |-> <<Plain("a")>>, resource |-> <<Plain("b")>>, count |-> 0]"#,
        ),
        ("close", r#"[does |-> "close"]"#),
        ("getEphemerals /a", r#"[does |-> "getEphemerals", below |-> "/a"]"#),
        ("ls -R /a", r#"[does |-> "ls -R", path |-> <<Plain("a")>>, watches |-> FALSE]"#),
        ("deleteall /a", r#"[does |-> "deleteall", path |-> <<Plain("a")>>, batch |-> 1000]"#),
        (
            "setAcl -R /a world:anyone:r",
            r#"[does |-> "setAcl -R", path |-> <<Plain("a")>>, version |-> -1, acl |-> {[id |-> "world:anyone", perms |-> {"r"}]}]"#,
        ),
        ("redo 3", r#"[does |-> "redo", number |-> 3]"#),
    ] {
        let module = exported(&scenario("nodes 3", &[line], &[]), "tla").expect("a module");
        let expected = format!("\nRequests == <<\n  [client |-> 101, text |-> \"{line}\", wish |-> {wish}]\n>>\n");
        assert!(module.contains(&expected), "{expected}\n{module}");
    }
}

#[test]
fn acls_and_client_identities_are_exported() {
    let lines = ["create /a 1 ip:10.0.0.0/30:rw,auth::a,nobody:x:r", "addauth digest me:x"];
    let module = exported(&scenario("nodes 3\nclients 5", &lines, &[]), "tla").expect("a module");
    for part in [
        r#"acl |-> {[id |-> "ip:10.0.0.0/30", perms |-> {"r", "w"}], [id |-> "auth", perms |-> {"a"}], [id |-> "nobody", perms |-> {"r"}]}"#,
        r#"wish |-> [does |-> "show", id |-> "digest:me:"#,
        "Addresses == {[client |-> 101, id |-> \"ip:10.0.0.0/30\"],\n  [client |-> 102, id |-> \"ip:10.0.0.0/30\"],\n  [client |-> 103, id |-> \"ip:10.0.0.0/30\"]}",
    ] {
        assert!(module.contains(part), "{part}\n{module}");
    }
}

#[test]
fn the_module_contains_only_enabled_mistakes() {
    let typed = ["create /a 1", "run lock /l 9 /a"];
    for variant in Variant::ZOOKEEPER {
        let module = exported(&scenario("nodes 3", &typed, &[variant]), "tla").expect("a module");
        let mut named: Vec<&str> = module.split("MISTAKE ").skip(1).filter_map(|rest| rest.split(':').next()).collect();
        named.dedup();
        assert_eq!(named, [variant.word()]);
    }
}

#[test]
fn the_configuration_checks_every_property() {
    let configuration = exported(&scenario("nodes 3", &["create /a 1"], &[]), "tla-cfg").expect("a configuration");
    let asked: Vec<&str> = configuration.lines().filter_map(|line| line.strip_prefix("INVARIANT ")).collect();
    assert_eq!(asked, Property::ZOOKEEPER.into_iter().map(Property::word).map(tla_name).collect::<Vec<_>>());
}
