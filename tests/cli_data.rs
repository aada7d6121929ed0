//! Black-box tests of `data FOLDER`. The tests in `data/` cover the reader itself.
#![cfg(feature = "cli")]

use crate::common::program::{check_error, check_usage_error, one_object, run_cli};
use paxos_playground_data::writer::Request::{Create, Delete};
use paxos_playground_data::writer::{Release, Writer, example};
use paxos_playground_data::{SessionId, Time};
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

#[test]
fn the_summary_in_the_manual_is_what_the_example_prints() {
    let ran = run_cli(&["data", &folder("data-manual", example()), "--history", "/shop/config/payments"]);
    assert_eq!((ran.status, ran.stderr.as_str()), (Some(0), ""));
    let manual = include_str!("../docs/zookeeper-files.md");
    let shown = manual.split("```console\n").nth(1).and_then(|rest| rest.split("```").next()).expect("an example");
    let mut printed = ran.stdout.lines();
    for line in shown.lines().skip(1).filter(|line| line.trim() != "…") {
        assert!(printed.any(|other| other == line), "{line}\nis not in\n{}", ran.stdout);
    }
}

#[test]
fn logs_and_snapshots_in_separate_folders_give_the_same_answers() {
    let separate = example().into_iter().map(|(path, bytes)| {
        (path.replace("version-2/log", "datalog/version-2/log").replace("version-2/snap", "data/version-2/snap"), bytes)
    });
    let [together, separate] = [folder("data-together", example()), folder("data-separate", separate)]
        .map(|folder| one_object(&run_cli(&["data", &folder, "--json", "--at", "0x200000001"]).stdout));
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
    let ran = run_cli(&["data", &folder("data-none", [("files.tar".to_owned(), vec![1])])]);
    assert!(ran.status == Some(2) && ran.stderr.contains("There are no ZooKeeper logs or snapshots here."), "{ran:?}");
}
