//! Black-box tests of `data FOLDER`. The tests in `crates/zookeeper-files/` cover the reader itself.
#![cfg(feature = "cli")]

mod restoring;

use crate::common::program::{check_error, check_usage_error, one_object, run_cli};
use paxos_zookeeper_files::writer::Request::{Create, Delete, Set};
use paxos_zookeeper_files::writer::{Compression, Release, Writer, example};
use paxos_zookeeper_files::{SessionId, Time};
use serde_json::json;
use std::fs;
use std::path::Path;

/// Writes the files into a new folder and returns its path.
fn folder(name: &str, files: impl IntoIterator<Item = (String, Vec<u8>)>) -> String {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&root);
    for (path, bytes) in files {
        let path = root.join(path);
        fs::create_dir_all(path.parent().expect("a folder")).and_then(|()| fs::write(&path, bytes)).expect("writable");
    }
    root.to_str().expect("a path in UTF-8").to_owned()
}

/// Three servers with the whole history of the example.
fn healthy() -> Vec<(String, Vec<u8>)> {
    let complete = example().into_iter().filter(|(path, _)| path.starts_with("s2/"));
    complete
        .flat_map(|(path, bytes)| ["s1", "s2", "s3"].map(|name| (path.replace("s2", name), bytes.clone())))
        .collect()
}

#[test]
fn the_summary_in_the_manual_is_what_the_example_prints() {
    let shop = folder("data-manual", Vec::new());
    let [ran, again] = [(); 2].map(|()| run_cli(&["data", &shop, "--example", "--history", "/shop/config/payments"]));
    assert!(again.status == Some(2) && again.stderr.contains("needs a new folder"), "{}", again.stderr);
    assert_eq!((ran.status, ran.stderr.as_str()), (Some(0), ""));
    let manual = include_str!("../../docs/guides/rescue.md");
    let shown = manual.split("```console\n").nth(1).and_then(|rest| rest.split("```").next()).expect("an example");
    let mut printed = ran.stdout.lines();
    for line in shown.lines().skip(1).filter(|line| line.trim() != "…") {
        assert!(printed.any(|other| other == line), "{line}\nis not in\n{}", ran.stdout);
    }
}

#[test]
fn the_help_names_the_keys_of_the_json() {
    let help = run_cli(&["data", "--help"]).stdout;
    let shop = folder("data-keys", example());
    let report = one_object(&run_cli(&["data", &shop, "--json", "--at", "0x100000019"]).stdout);
    let export = one_object(&run_cli(&["data", &shop, "--export", "/shop"]).stdout);
    let server = &report["servers"]["s2"];
    let inner = [&server["files"][0], &report["trees"][0], &report["sessions"][0], &export["nodes"][0]];
    for object in [&report, server, &export].into_iter().chain(inner) {
        for key in object.as_object().expect("an object").keys() {
            assert!(help.contains(&format!("\"{key}\"")), "{key} is not in the help");
        }
    }
}

/// Removes the tables of folders.
fn without_folders(json: &mut serde_json::Value) {
    match json {
        serde_json::Value::Array(items) => items.iter_mut().for_each(without_folders),
        serde_json::Value::Object(fields) => {
            fields.retain(|key, _| key != "folders");
            fields.values_mut().for_each(without_folders);
        }
        _ => {}
    }
}

#[test]
fn logs_and_snapshots_in_separate_folders_give_the_same_answers() {
    let separate = example().into_iter().map(|(path, bytes)| {
        (path.replace("version-2/log", "datalog/version-2/log").replace("version-2/snap", "data/version-2/snap"), bytes)
    });
    let [mut together, mut separate] = [folder("data-together", example()), folder("data-separate", separate)]
        .map(|folder| one_object(&run_cli(&["data", &folder, "--json", "--at", "0x200000001"]).stdout));
    without_folders(&mut together);
    without_folders(&mut separate);
    assert_eq!(together, separate);
    assert_eq!(together["differences"]["against"], "s2");
    let known: Vec<_> = (0..3).map(|index| &together["trees"][index]["known"]).collect();
    assert_eq!(json!(known), json!([false, true, true]));
}

#[test]
fn a_single_folder_or_file_is_named_after_its_server() {
    let root = folder("data-single", example());
    for input in ["s3", "s3/version-2/", "s3/version-2/snapshot.0"] {
        let report = one_object(&run_cli(&["data", &format!("{root}/{input}"), "--server", "s3", "--json"]).stdout);
        assert_eq!((&report["main"], &report["differences"]), (&json!("s3"), &json!(null)), "{input}");
    }
}

#[test]
fn several_folders_and_files_are_read_together() {
    let root = folder("data-several", example().into_iter().chain([("s1/notes.txt".to_owned(), vec![1])]));
    let report = |inputs: &[&str]| {
        let inputs: Vec<String> = inputs.iter().map(|input| format!("{root}/{input}")).collect();
        let args: Vec<&str> = ["data", "--json"].into_iter().chain(inputs.iter().map(String::as_str)).collect();
        one_object(&run_cli(&args).stdout)
    };
    let [mut whole, mut parts] = [report(&[""]), report(&["s3/version-2", "s1", "s2/", "s2/version-2/snapshot.0"])];
    [&mut whole, &mut parts].into_iter().for_each(without_folders);
    assert_eq!(parts, whole);
    assert_eq!(whole["left_out"], json!([{"path": "s1/notes.txt", "why": "not-zookeeper"}]));
}

fn with_damaged_log() -> Vec<(String, Vec<u8>)> {
    let mut files = example();
    let (_, log) = files.iter_mut().rfind(|(path, _)| path.starts_with("s3/") && path.contains("log.")).expect("a log");
    log[100] ^= 1;
    files
}

#[test]
fn damage_gets_facts_about_the_files_and_no_steps() {
    let ran = run_cli(&["data", &folder("data-remedy", with_damaged_log()), "--check"]);
    let facts: Vec<&str> = ran.stdout.lines().skip_while(|line| *line != "What the files of s1, s2, s3 show").collect();
    let parts = ["s3/version-2", "still running may hold newer data", "It lacks 1 transaction", "guides/rescue.md"];
    let lines = parts.map(|part| facts.iter().position(|line| line.contains(part)));
    assert!(lines[0].is_some() && lines.is_sorted(), "{lines:?}\n{}", ran.stdout);
    assert!(ran.status == Some(1) && ran.stderr.contains("guides/rescue.md"), "{ran:?}");
    for claim in ["loses nothing", "must show", "Stop ", "$DATA", "paxos-playground data"] {
        assert!(!ran.stdout.contains(claim), "{claim}\n{}", ran.stdout);
    }
}

#[test]
fn the_json_has_the_procedure_of_the_guide_whatever_the_files_are() {
    let without_logs = healthy().into_iter().filter(|(path, _)| !path.contains("/log."));
    let [one, other] = [folder("data-steps-damaged", with_damaged_log()), folder("data-steps-unsettled", without_logs)]
        .map(|folder| one_object(&run_cli(&["data", &folder, "--json"]).stdout)["rescues"][0].clone());
    assert_eq!((&one["steps"], &one["way_back"]), (&other["steps"], &other["way_back"]));
    let actions: Vec<_> = one["steps"].as_array().expect("a list").iter().map(|step| &step["action"]).collect();
    assert_eq!(actions[..4], ["back-up", "choose", "stop-clients", "stop-all"]);
    let guide = include_str!("../../docs/guides/rescue.md");
    let steps = ["steps", "way_back"].into_iter().flat_map(|key| one[key].as_array().expect("a list"));
    for line in steps.filter_map(|step| step["command"].as_str()).flat_map(str::lines) {
        assert!(guide.lines().any(|other| other.trim() == line.trim()), "the guide lacks {line}");
    }
}

#[test]
fn paths_cannot_control_the_terminal() {
    let (mut writer, path) = (Writer::new(Release::V3_8, Time(0)), "/a\u{1b}[2J\n\u{202e}b");
    [Create(path, b"x"), Delete(path), Create(path, b"y")]
        .into_iter()
        .for_each(|request| writer.request(SessionId(1), request));
    let ran = run_cli(&["data", &folder("data-escapes", writer.files), "--at", "3"]);
    assert!(
        ran.stdout.contains(r"/a\u{1b}[2J\n\u{202e}b") && !ran.stdout.contains(['\u{1b}', '\u{202e}']),
        "{}",
        ran.stdout
    );
}

#[test]
fn mistakes_name_their_cause() {
    let root = folder("data-mistakes", example());
    let data = |option, value| run_cli(&["data", &root, option, value]);
    check_error(&data("--server", "s4"), "error: there is no server “s4”. The folder has: s1, s2, s3.");
    check_usage_error(&data("--at", "noon"), &["'noon'", "expected a zxid in hex, such as 0x100000019"]);
    check_usage_error(&data("--history", "shop"), &["'shop'", "expected a path that starts with /"]);
    let ran = run_cli(&["data", &folder("data-none", [("notes.txt".to_owned(), vec![1])])]);
    assert!(ran.status == Some(2) && ran.stderr.contains("There are no ZooKeeper logs or snapshots here."), "{ran:?}");
}

#[test]
fn a_deleted_znode_names_the_way_back_to_its_data() {
    let (root, path) = (folder("data-get", example()), "/shop/config/payments");
    let get = |options: &[&str]| run_cli(&[&["data", &root, "--get", path], options].concat());
    check_error(
        &get(&[]),
        "error: /shop/config/payments does not exist at 0x20000001a. It was deleted at 0x20000000e, \
         2026-03-02 09:20:31.132 UTC. Add --before-deletion to get it as it was at 0x20000000d.",
    );
    assert_eq!(get(&["--before-deletion"]).stdout, r#"{"currency":"EUR","retries":5,"methods":["card"]}"#);
    for moment in ["0x10000000a", "4294967306", "09:10", "2026-03-02 17:10+08:00"] {
        assert!(get(&["--at", moment]).stdout.contains(r#""retries":3"#), "{moment}");
    }
    let file = format!("{root}/key.bin");
    assert_eq!(run_cli(&["data", &root, "--get", "/shop/config/key", "-o", &file]).stdout, "");
    assert_eq!(fs::read(file).ok(), Some((0..48).map(|byte: u8| byte.wrapping_mul(167)).collect()));
}

#[test]
fn the_lists_have_a_text_and_a_json_form() {
    let root = folder("data-lists", example());
    let session = 0x0200_0042_1b30_002f_u64.to_string();
    let arguments =
        ["data", &root, "--search", "RETRIES", "--near-limit", "--writers", "--transactions", "--session", &session];
    let report = one_object(&run_cli(&[&arguments[..], &["--json"]].concat()).stdout);
    assert_eq!(report["search"]["items"][0]["zxid"], "0x20000000c");
    assert_eq!(report["transactions"]["items"][3]["changes"], json!([["deleted", "/shop/config/payments", 0]]));
    assert_eq!(report["writers"]["paths"], json!([["/shop/config/payments", {"writes": 2, "bytes": 49}]]));
    assert_eq!(report["near_limit"]["children"][0]["path"], "/shop/orders/done");
    let text = run_cli(&[&arguments[..], &["--limit", "2"]].concat()).stdout;
    for part in ["not there at this moment", "5 transactions\n  (3 earlier;", "2 writes", "22 children, <1%"] {
        assert!(text.contains(part), "{part} is not in\n{text}");
    }
}

#[test]
fn an_ambiguous_number_is_refused() {
    let mut writer = Writer::new(Release::V3_8, Time(0));
    (0..20).for_each(|number| writer.request(SessionId(1), Create(&format!("/{number}"), b"")));
    let ran = run_cli(&["data", &folder("data-ambiguous", writer.files), "--at", "12"]);
    check_error(&ran, "error: “12” can mean 0x12 or 0xc. Give one of these.");
}

#[test]
fn check_fails_if_a_server_would_not_start() {
    let set_aside = ("s1/set-aside-x7/version-2/snapshot.0".to_owned(), b"ZKSN".to_vec());
    let log = healthy().into_iter().filter(|(path, _)| path == "s1/version-2/log.100000001");
    let old = log.map(|(path, bytes)| (path.replace("s1/", "s1/set-aside-x7/"), bytes)).chain([set_aside]);
    assert_eq!(
        run_cli(&["data", &folder("data-check-intact", healthy().into_iter().chain(old)), "--check"]).status,
        Some(0)
    );
    let files = example().into_iter().filter(|(path, _)| !path.starts_with("s3/version-2/snapshot"));
    let broken = run_cli(&["data", &folder("data-check-broken", files), "--check", "--json"]);
    assert!(broken.status == Some(1) && broken.stderr.starts_with("s3: ZooKeeper would not start with these files."));
    assert_eq!(one_object(&broken.stdout)["servers"]["s3"]["starts_at"], json!(null));
}

#[test]
fn check_fails_if_an_election_could_lose_data_and_keep_settles_a_choice() {
    let mut restored = Writer::new(Release::V3_8, Time(0));
    restored.start_epoch(1);
    restored.request(SessionId(1), Create("/a", b""));
    let mut complete = restored.clone();
    ["/b", "/c"].into_iter().for_each(|path| complete.request(SessionId(1), Create(path, b"")));
    restored.start_epoch(2);
    restored.open(SessionId(2), 4_000);
    let servers = [("s1", &restored), ("s2", &restored), ("s3", &complete)].into_iter();
    let files = servers
        .flat_map(|(name, one)| one.files.iter().map(move |(file, bytes)| (format!("{name}/{file}"), bytes.clone())));
    let root = folder("data-choice", files);
    let ran = run_cli(&["data", &root, "--check"]);
    assert!(ran.status == Some(1) && ran.stderr.contains("would lose 2 transactions"), "{ran:?}");
    assert!(ran.stdout.contains("add --keep 's3'") && !ran.stdout.contains(" mv "), "{}", ran.stdout);
    let report = one_object(&run_cli(&["data", &root, "--keep", "s3", "--json"]).stdout);
    assert_eq!(report["rescues"][0]["outcome"]["loss"]["zxids"], json!([["0x200000001", "0x200000001"]]));
    check_error(
        &run_cli(&["data", &root, "--keep", "s4"]),
        "error: there is no server “s4”. The folder has: s1, s2, s3.",
    );
}

#[test]
fn a_blank_server_is_no_source() {
    let root = folder("data-blank-source", healthy().into_iter().chain([("s4/myid".to_owned(), "4".into())]));
    let refusal = "error: the files of “s4” hold no tree to restore. Choose another source, or leave out --keep.";
    check_error(&run_cli(&["data", &root, "--keep", "s4"]), refusal);
}

#[test]
fn repair_writes_a_new_folder_only_once_the_doubts_are_settled() {
    let disk = |path: &str| if path.contains("/log.") { "/disk2/" } else { "/disk1/" };
    let root =
        folder("data-disks", healthy().into_iter().map(|(path, bytes)| (path.replacen('/', disk(&path), 1), bytes)));
    let target = folder("data-repaired", []);
    let asked = run_cli(&["data", &root, "--repair", &target]);
    assert!(asked.status == Some(1) && asked.stdout.contains("no logs") && !asked.stdout.contains("1. "), "{asked:?}");
    assert!(!Path::new(&target).exists() && run_cli(&["data", &root, "--check"]).status == Some(1));

    let s3 = format!("{root}/s3");
    let stated = ["data", &root, "--member", "s1", "--member", "s2/disk1,s2/disk2", "--member", &s3];
    assert_eq!(run_cli(&[&stated[..], &["--check"]].concat()).status, Some(0));
    let repair = || run_cli(&[&stated[..], &["--repair", &target]].concat());
    assert_eq!(repair().status, Some(0));
    let export = |folder: &str| one_object(&run_cli(&["data", folder, "--export", "/"]).stdout)["nodes"].clone();
    assert_eq!(export(&target), export(&folder("data-repair-source", healthy())));
    check_error(
        &repair(),
        &format!("error: {target} is not an empty folder. --repair overwrites nothing, so name a new one."),
    );
}

#[test]
fn check_fails_if_a_file_could_not_be_read() {
    let check = |name: &str, bytes: &[u8]| {
        let root = folder("data-check-unread", healthy().into_iter().chain([(name.to_owned(), bytes.to_vec())]));
        let ran = run_cli(&["data", &root, "--check"]);
        (ran.status, ran.stderr)
    };
    let cut = "s4.tgz: this could not be read whole: it is cut off.\n";
    let guide = "Before you stop or start a server, read “Rescue a ZooKeeper” in the manual (docs/guides/rescue.md).\n";
    assert_eq!(check("s4.tgz", b"\x1f\x8b\x08\0"), (Some(1), [cut, guide].concat()));
    assert_eq!([check("s4.tar.bz2", b"BZh9").0, check("notes.txt", b"text").0], [Some(1), Some(0)]);
}

#[test]
#[cfg(unix)]
fn check_fails_if_a_link_to_files_leads_nowhere() {
    for (link, status) in [("s1/datalog", 1), ("s1/version-2/log.ff", 1), ("s1/myid", 0)] {
        let root = folder("data-check-link", healthy());
        std::os::unix::fs::symlink("gone", format!("{root}/{link}")).expect("writable");
        let ran = run_cli(&["data", &root, "--check"]);
        assert_eq!((ran.status, ran.stderr.contains(link)), (Some(status), status == 1), "{link}");
    }
}

#[test]
fn servers_in_distant_folders_keep_their_names() {
    let distant = |path: String| path.replace("s1/", "work/all/s1/").replace("s2/", "tmp/s2/");
    let root = folder("data-distant", example().into_iter().map(|(path, bytes)| (distant(path), bytes)));
    let ran = run_cli(&["data", "--json", &format!("{root}/work/all/s1"), &format!("{root}/tmp/s2/version-2")]);
    let report = one_object(&ran.stdout);
    assert_eq!(Vec::from_iter(report["servers"].as_object().expect("servers").keys()), ["s1", "s2"]);
}

#[test]
fn the_help_names_every_key_of_the_json() {
    let report = one_object(&run_cli(&["data", &folder("data-keys", example()), "--json"]).stdout);
    let help = run_cli(&["help", "data"]).stdout;
    let (_, section) = help.split_once("JSON:").expect("a section");
    assert_eq!(report.as_object().expect("an object").keys().find(|key| !section.contains(*key)), None);
}

#[test]
fn a_catch_up_by_snapshot_is_no_deletion() {
    let mut follower = Writer::new(Release::V3_8, Time(0));
    follower.request(SessionId(1), Create("/a", b"old"));
    let mut leader = follower.clone();
    [Set("/a", b"new"), Delete("/a")].into_iter().for_each(|request| leader.request(SessionId(1), request));
    follower.catch_up_with(&leader);
    let files = |(name, writer): (&'static str, Writer)| {
        writer.files.into_iter().map(move |(file, bytes)| (format!("{name}/{file}"), bytes))
    };
    let root = folder("data-catch-up", [("s1", follower), ("s2", leader)].into_iter().flat_map(files));
    let ask = |root: &str, how| run_cli(&["data", root, "--server", "s1", how, "/a", "--before-deletion", "--json"]);
    for how in ["--get", "--export"] {
        let [told, alone] = [ask(&root, how), ask(&format!("{root}/s1"), how)].map(|ran| one_object(&ran.stdout));
        assert_eq!(json!([told["server"], told["nodes"][0]["data"], told["warnings"]]), json!(["s2", "new", []]));
        assert_eq!(alone["warnings"], json!(["The data may be wrong or incomplete. The logs lack 0x2."]));
    }
}

#[test]
fn each_answer_names_the_records_whose_zxids_were_used_again() {
    let mut first = Writer::new(Release::V3_8, Time(0));
    first.request(SessionId(1), Create("/config", b""));
    let (mut second, whole) = (first.clone(), first.files[1].1.len());
    ["/damaged", "/old"].into_iter().for_each(|path| first.request(SessionId(1), Create(path, b"")));
    first.files[1].1[whole + 50] ^= 1;
    second.roll_log();
    ["/new", "/newer"].into_iter().for_each(|path| second.request(SessionId(2), Create(path, b"")));
    second.files[1] = first.files.remove(1);
    let root = folder("data-reused", second.files);
    for question in
        [["--history", "/old"], ["--path", "/old"], ["--get", "/old"], ["--session", "1"], ["--search", "x"]]
    {
        let ran = run_cli(&[&["data", &root], &question[..]].concat());
        assert!((ran.stdout + &ran.stderr).contains("This answer leaves out 0x3 in log.1"), "{question:?}");
    }
}

const CLIENT: SessionId = SessionId(1);

/// Returns a server that has a snapshot and two znodes.
fn small_server() -> Writer {
    let mut writer = Writer::new(Release::V3_8, Time(0));
    writer.start_epoch(1);
    writer.snapshot(Compression::None);
    writer.request(CLIENT, Create("/a", b""));
    writer.request(CLIENT, Create("/b", b""));
    writer
}

/// Writes the folders `s1`, `s2` and so on, and returns the folder above them.
fn servers(name: &str, writers: &[&Writer]) -> String {
    let mut files = Vec::new();
    for (id, writer) in (1..).zip(writers) {
        files.push((format!("s{id}/myid"), id.to_string().into_bytes()));
        files.extend(writer.files.iter().map(|(file, bytes)| (format!("s{id}/version-2/{file}"), bytes.clone())));
    }
    folder(name, files)
}

fn only_a_snapshot(writer: &Writer) -> Writer {
    let mut writer = writer.clone();
    writer.files.clear();
    writer.snapshot(Compression::None);
    writer
}

#[test]
fn a_pass_speaks_only_of_the_files() {
    let ran = run_cli(&["data", &folder("data-pass", healthy()), "--check"]);
    assert_eq!(ran.status, Some(0));
    assert!(ran.stderr.contains("That says nothing about running servers"), "{}", ran.stderr);
}

#[test]
fn a_repair_does_not_lack_a_record_that_it_holds_with_its_damage() {
    let mut writer = small_server();
    writer.request(CLIENT, Create("/big", &[b'x'; 64]));
    let (_, log) = writer.files.last_mut().expect("a log");
    let data = log.windows(64).position(|part| part == [b'x'; 64]).expect("the data");
    log[data + 8..][..32].fill(0);
    let report = run_cli(&["data", &servers("data-zeros", &[&writer; 3])]).stdout;
    assert!(report.contains("It holds 1 transaction with its damage") && report.contains("wrong: /big."), "{report}");
    assert!(!report.contains("It lacks"), "{report}");
}

#[test]
fn a_comparison_of_trees_from_different_moments_says_so() {
    let early = small_server();
    let mut late = early.clone();
    late.request(CLIENT, Create("/c", b""));
    let report = run_cli(&["data", &servers("data-moments", &[&only_a_snapshot(&early), &late])]).stdout;
    assert!(report.contains("the tree of s1 at 0x100000002 with that of s2 at 0x100000003"), "{report}");
}

#[test]
fn the_kept_server_keeps_a_znode_that_the_digests_contradict() {
    let mut others = small_server();
    let mut diverged = others.clone();
    diverged.request(CLIENT, Create("/own", b""));
    others.request(CLIENT, Set("/a", b"1"));
    let mut diverged = only_a_snapshot(&diverged);
    others.snapshot(Compression::None);
    others.request(CLIENT, Set("/b", b"2"));
    diverged.files.extend(others.files.last().cloned());
    let root = servers("data-diverged", &[&diverged, &others, &others]);
    let repaired = folder("data-diverged-repaired", Vec::new());
    let ran = run_cli(&["data", &root, "--keep", "s1", "--repair", &repaired]);
    assert_eq!(ran.status, Some(0), "{}", ran.stderr);
    assert_eq!(run_cli(&["data", &repaired, "--get", "/own"]).status, Some(0), "{}", ran.stdout);
}

fn files_of(name: &str, writer: &Writer) -> Vec<(String, Vec<u8>)> {
    writer.files.iter().map(|(file, bytes)| (format!("{name}/version-2/{file}"), bytes.clone())).collect()
}

/// A server, and an older backup of another history, which has higher zxids.
fn beside_a_backup(name: &str) -> String {
    let (mut live, mut old) = (small_server(), small_server());
    live.create_for(CLIENT, "/key", "admin");
    live.request(CLIENT, Create("/new", b"NEWVALUE"));
    live.request(CLIENT, Delete("/key"));
    old.wait(1_000);
    old.request(CLIENT, Create("/old", b""));
    old.start_epoch(5);
    [Create("/key", b"stale"), Delete("/key")].into_iter().for_each(|request| old.request(CLIENT, request));
    folder(name, [files_of("zk1", &live), files_of("backup-monday", &old)].concat())
}

#[test]
fn a_backup_with_higher_zxids_hides_no_server() {
    let root = beside_a_backup("data-hidden");
    let data = |options: &str| run_cli(&Vec::from_iter(["data", &root].into_iter().chain(options.split(' '))));
    let got = data("--get /new");
    assert_eq!(got.stdout, "NEWVALUE");
    assert!(got.stderr.contains("This answer comes from zk1."), "{}", got.stderr);
    assert!(data("--search NEWVALUE").stdout.starts_with("The text is in 1 znode on zk1"));
    assert_eq!(one_object(&data("--search stale --json").stdout)["search"]["server"], "backup-monday");
    assert!(data("--history /new").stdout.contains("History of /new on zk1"));
    assert_eq!(one_object(&data("--history /new --json").stdout)["history"]["/new"][0]["what"], "created");
    assert!(data("--path /old").stdout.contains("created /old"));
    for (options, claim) in [
        ("--export /new --server backup-monday", "the files of backup-monday never mention /new. Those of zk1 do."),
        ("--export /new --before-deletion", "the files of zk1 record no deletion"),
        ("--session 0x77", "This answer comes from zk1."),
        ("--export /nowhere", "the files never mention /nowhere."),
    ] {
        assert!(data(options).stderr.contains(claim), "{}", data(options).stderr);
    }
}

#[test]
fn an_option_that_would_be_ignored_is_refused() {
    let (root, target) = (folder("data-ignored", healthy()), folder("data-ignored-target", Vec::new()));
    for (options, advice) in [
        (["--repair", &target, "--at", "0x100000019"], "use --export with --at"),
        (["--repair", &target, "--server", "s1"], "Use --keep"),
        (["--repair", &target, "--history", "/shop"], "a command of its own"),
        (["--keep", "s1", "--get", "/shop"], "use --server"),
    ] {
        let ran = run_cli(&[&["data", &root], &options[..]].concat());
        assert!(ran.status == Some(2) && ran.stderr.contains(advice) && !Path::new(&target).exists(), "{}", ran.stderr);
    }
}

#[test]
fn a_server_with_a_new_and_empty_log_folder_would_not_start() {
    let root = folder("data-logdir", files_of("zk1/data", &small_server()));
    let check = |options: &[&str]| run_cli(&[&["data", &root, "--check"], options].concat());
    fs::create_dir(Path::new(&root).join("zk1/datalog")).expect("a new folder");
    assert_eq!(check(&[]).status, Some(0));
    fs::create_dir(Path::new(&root).join("zk1/datalog/version-2")).expect("a new folder");
    for refused in [check(&[]), check(&["--member", "zk1/data,zk1/datalog"])] {
        assert!(refused.status == Some(1) && refused.stdout.contains("lies in its dataDir"), "{}", refused.stdout);
    }
    assert_eq!(check(&["--member", "zk1/data"]).status, Some(0));
}

#[test]
fn another_history_does_not_hide_the_unreadable_transactions_of_the_kept_one() {
    let (mut kept, mut other) = (small_server(), small_server());
    other.wait(1_000);
    for (writer, path) in [(&mut kept, "/kept"), (&mut other, "/other")] {
        writer.request(CLIENT, Create(path, b""));
        for data in [b"1", b"2"] {
            writer.roll_log();
            writer.request(CLIENT, Set(path, data));
        }
    }
    kept.files.retain(|(name, _)| name != "log.100000004");
    let (root, target) = (servers("data-masked", &[&kept, &other]), folder("data-masked-target", Vec::new()));
    let said = run_cli(&["data", &root, "--repair", &target, "--keep", "s1"]).stdout;
    assert!(said.contains("No file has a whole record of 1 lost transaction (0x100000004)"), "{said}");
}
