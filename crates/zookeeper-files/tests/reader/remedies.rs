//! Advice: which remedy it offers, and that following it gives what it announces.

use super::damage::{HEADER, RECORD, files, zxid};
use super::histories::{CLIENT, writer};
use super::trial::{Started, Starter, Tree, Trial, Truth, tree_at};
use super::{Files, Random, ensemble, harm, server};
use paxos_playground_data::writer::Request::Create;
use paxos_playground_data::writer::{Compression, Release};
use paxos_playground_data::{Action, Ensemble, Limits, Refusal, Remark, Server, Zxid, ZxidRange};
use std::path::Path;

/// Stands in for ZooKeeper. `./dev compare advice` uses the real one.
struct OwnReader;

impl Starter for OwnReader {
    fn start(&mut self, files: &Files, trusts_empty: bool) -> Option<Started> {
        let Ok(Ensemble { servers }) = Ensemble::from_memory(files, Limits::NATIVE) else {
            return Some(Started { zxid: Zxid(0), snapshot: Zxid(0), applied: [].into(), tree: Tree::new() });
        };
        let server = &servers[0];
        let (zxid, snapshot) = match server.start() {
            Ok(start) => (start.zxid, start.snapshot.map_or(Zxid(0), |snapshot| snapshot.zxid)),
            Err(Refusal::NoSnapshot) if trusts_empty => (server.last_zxid()?, Zxid(0)),
            Err(_) => return None,
        };
        let applied = server.transactions().map(|step| step.zxid).filter(|other| *other <= zxid).collect();
        Some(Started { zxid, snapshot, applied, tree: tree_at(server, zxid) })
    }

    fn rejoin(&mut self, others: &[Files]) -> Option<Tree> {
        let started = others.iter().map(|files| self.start(files, false)).collect::<Option<Vec<_>>>()?;
        started.into_iter().max_by_key(|started| started.zxid).map(|leader| leader.tree)
    }
}

/// Three servers that take their snapshots at different times. s1 is behind.
fn three_servers() -> Files {
    let server = |(name, every, last): (&'static str, u32, u32)| {
        let mut writer = writer(Release::V3_8);
        for number in 2..=last {
            writer.request(CLIENT, Create(&format!("/n{number:02}"), b""));
            if number % every == 0 {
                writer.snapshot(Compression::None);
            }
        }
        writer.files.extend(["currentEpoch", "acceptedEpoch"].map(|name| (name.to_owned(), b"1".to_vec())));
        writer.files.into_iter().map(move |(file, bytes)| (format!("{name}/version-2/{file}"), bytes))
    };
    [("s1", 9, 12), ("s2", 11, 30), ("s3", 13, 30)].into_iter().flat_map(server).collect()
}

fn garble(files: &mut Files, path: &str, offset: usize, bytes: &[u8]) {
    let (_, log) = files.iter_mut().find(|(other, _)| other == path).expect("such a file");
    log[HEADER + offset..].iter_mut().zip(bytes).for_each(|(byte, mask)| *byte ^= mask);
}

/// Returns the names of the steps between the backup and the start, the zxid after them, and the lost transactions.
fn remedy(server: &Server) -> (String, Option<u32>, u64) {
    let advice = server.advice().expect("advice");
    let name = |step| serde_json::to_value(step).expect("JSON")["action"].as_str().expect("a name").to_owned();
    let names: Vec<String> = advice.steps.iter().map(name).collect();
    let between = names.get(1..names.len().saturating_sub(1)).unwrap_or_default().join(" ");
    (between, advice.starts_at.map(Zxid::counter), advice.loss.transactions)
}

#[test]
#[cfg(unix)]
fn following_the_advice_gives_what_it_announces() {
    let (whole, scratch) = (three_servers(), Path::new(env!("CARGO_TARGET_TMPDIR")).join("remedies"));
    let (truth, mut followed) = (Truth::new(&whole), 0);
    for seed in 0..150 {
        let mut damaged = whole.clone();
        let story = harm::harm(&mut damaged, &mut Random::new(seed));
        let before = ensemble(&damaged);
        let steps = || before.servers.iter().filter_map(Server::advice).flat_map(|advice| &advice.steps);
        // The toolkit needs Java.
        if !steps().any(|step| matches!(step.action, Action::Recover { .. })) {
            let result =
                Trial { truth: &truth, damaged: &damaged, scratch: &scratch, starter: &mut OwnReader }.run(&before);
            result.unwrap_or_else(|error| panic!("seed {seed}: {story:?}\n{error}"));
            followed += usize::from(steps().next().is_some());
        }
    }
    assert!(followed > 75, "only {followed} folders needed a remedy");
}

#[test]
fn a_member_of_an_ensemble_rejoins_empty_once_the_others_form_a_quorum() {
    let mut files = three_servers();
    garble(&mut files, "s2/version-2/log.100000017", RECORD + 50, &[3, 7]);
    let before = ensemble(&files);
    assert_eq!(remedy(&before.servers[1]), ("await-quorum empty".to_owned(), Some(30), 0));
    assert_eq!(
        before.servers[1].advice().expect("advice").steps[1].action,
        Action::AwaitQuorum { server: "s3".into() }
    );
    assert_eq!((before.most_recent(), before.servers[0].advice(), before.servers[2].advice()), (2, None, None));

    files.retain(|(path, _)| !path.starts_with("s1/version-2/snapshot"));
    assert_eq!(remedy(&ensemble(&files).servers[1]), ("empty take-over".to_owned(), Some(30), 0));
}

#[test]
fn the_only_server_with_the_newest_transactions_must_start_first() {
    let mut files = three_servers();
    let (_, log) = files.iter_mut().find(|(path, _)| path == "s2/version-2/log.100000017").expect("a log");
    log.truncate(HEADER + RECORD + 20);
    assert_eq!(ensemble(&files).servers[2].remarks(), [Remark::AtRisk { zxids: ZxidRange(zxid(24), zxid(30)) }]);
    assert_eq!(ensemble(&three_servers()).servers[2].remarks(), []);
}

#[test]
fn a_single_server_gets_the_repair_that_loses_least() {
    const PATH: usize = 50;
    const PATH_LENGTH: usize = 44;
    for (log, offset, bytes, expected) in [
        ("log.100000005", RECORD + PATH, &[1][..], ("mend", Some(10), 0)),
        ("log.100000002", RECORD + PATH, &[3, 7], ("recover", Some(10), 0)),
        ("log.100000005", RECORD + PATH, &[3, 7], ("recover", Some(10), 1)),
        ("log.100000005", RECORD + PATH_LENGTH, &[99, 99], ("assemble", Some(10), 1)),
        ("log.100000008", 2 * RECORD + PATH_LENGTH, &[99, 99], ("cut", Some(9), 1)),
    ] {
        let mut files = files();
        garble(&mut files, log, offset, bytes);
        let (steps, zxid, lost) = remedy(&server(&files));
        assert_eq!((steps.as_str(), zxid, lost), expected);
    }
}

#[test]
fn a_loss_names_the_znodes_that_depend_on_it() {
    let mut writer = writer(Release::V3_8);
    for path in ["/a", "/a/b"] {
        writer.roll_log();
        writer.request(CLIENT, Create(path, b""));
    }
    writer.files.retain(|(name, _)| name != "log.100000002");
    let server = server(&writer.files);
    let advice = server.advice().expect("advice");
    assert_eq!(
        (&advice.loss.zxids[..], &advice.loss.znodes[..]),
        (&[ZxidRange(zxid(2), zxid(2))][..], &["/a/b".into()][..])
    );
    assert!(advice.steps.is_empty() && advice.has_unseen_peers);
}

#[test]
fn an_empty_snapshot_is_trusted_only_if_the_logs_go_back_to_the_first_start() {
    let mut files = files();
    files.retain(|(name, _)| name.starts_with("log"));
    assert_eq!(remedy(&server(&files)), ("trust-empty".to_owned(), Some(10), 0));
    assert_eq!(remedy(&server(&files[1..].to_vec())), (String::new(), None, 0));
}

#[test]
fn the_toolkit_s_second_file_replaces_the_first() {
    let mut files = files();
    let (_, whole) = files.iter().find(|(name, _)| name == "log.100000005").expect("a log");
    files.push(("log.100000005.fixed".into(), whole.clone()));
    garble(&mut files, "log.100000005", 50, &[3, 7]);
    let server = server(&files);
    assert!(server.start().is_err());
    assert_eq!(server.remarks(), [Remark::Twins { name: "log.100000005", other: "log.100000005.fixed" }]);
    assert_eq!(remedy(&server), ("move-aside rename".to_owned(), Some(10), 0));
}

#[test]
fn a_large_znode_in_a_snapshot_needs_a_larger_buffer() {
    let mut writer = writer(Release::V3_8);
    writer.request(CLIENT, Create("/large", &vec![1; 3_200_000]));
    writer.files.clear();
    writer.snapshot(Compression::None);
    let server = server(&writer.files);
    assert_eq!(server.start(), Err(Refusal::NoWholeSnapshot));
    assert_eq!(server.advice().expect("advice").steps[1].action, Action::RaiseMaxBuffer { bytes: 4 << 20 });
}

#[test]
fn an_unfinished_change_of_the_epoch_counts() {
    let with = |epochs: &[(&str, &str)]| {
        server(&files().into_iter().chain(epochs.iter().map(|(name, text)| ((*name).into(), (*text).into()))).collect())
    };
    assert!(with(&[("currentEpoch", "0"), ("currentEpoch.tmp", "1")]).start().is_ok());
    let unaccepted = with(&[("currentEpoch", "2")]);
    assert_eq!(unaccepted.start(), Err(Refusal::OldEpoch { file: "acceptedEpoch", epoch: 1, needed: 2 }));
    assert_eq!(remedy(&unaccepted), ("write-epoch".to_owned(), Some(10), 0));
}

#[test]
fn a_folder_with_the_same_myid_is_a_copy_and_no_member() {
    let folder = |from: &str, to: &str, id: &str| -> Files {
        let own = three_servers().into_iter().filter(|(path, _)| path.starts_with(from));
        own.map(|(path, bytes)| (path.replace(from, to), bytes)).chain([(format!("{to}/myid"), id.into())]).collect()
    };
    let damaged = |mut files: Files| {
        garble(&mut files, "s2/version-2/log.100000017", RECORD + 50, &[3, 7]);
        let servers = ensemble(&files).servers;
        remedy(servers.iter().find(|server| server.name == "s2").expect("the server"))
    };
    let live = || folder("s2", "s2", "2\n");
    for copy in ["s2-2026-03-01", "monday", "a"] {
        assert_eq!(damaged([live(), folder("s2", copy, "2")].concat()), ("assemble".into(), Some(30), 0), "{copy}");
    }
    assert_eq!(damaged([live(), folder("s3", "s3", "3")].concat()).0, "await-quorum empty");

    let mut files = [live(), folder("s3", "s3", "3"), folder("s3", "20260301", "3")].concat();
    ["s2/version-2/log.100000017", "20260301/version-2/log.10000001b"]
        .into_iter()
        .for_each(|log| garble(&mut files, log, RECORD + 50, &[3, 7]));
    let servers = ensemble(&files).servers;
    assert_eq!(servers[0].advice(), None);
    assert_eq!(servers[1].advice().expect("advice").steps[1].action, Action::AwaitQuorum { server: "s3".into() });
}
