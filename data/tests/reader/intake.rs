//! Files as operators bring them: packed, renamed, and among other files.

use super::damage::{files, zxid};
use super::harm::gzip;
use super::histories::{CLIENT, tree, writer};
use super::{Files, Random, ensemble, server};
use paxos_playground_data::report::{Questions, Report, Sentences};
use paxos_playground_data::writer::Request::Create;
use paxos_playground_data::writer::{Compression, Release, example};
use paxos_playground_data::{Action, Ensemble, Limits, Omission, ReadError, Refusal, Remark};
use std::io::{Cursor, Write};
use zip::write::SimpleFileOptions;

fn tar(files: &Files) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        archive.append_data(&mut header, path, &bytes[..]).expect("memory takes it");
    }
    archive.into_inner().expect("memory takes it")
}

fn zip(files: &Files, method: zip::CompressionMethod) -> Vec<u8> {
    let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in files {
        archive.start_file(path, SimpleFileOptions::default().compression_method(method)).expect("a file");
        archive.write_all(bytes).expect("memory takes it");
    }
    archive.finish().expect("memory takes it").into_inner()
}

fn report(files: &Files) -> serde_json::Value {
    let (ensemble, sentences) =
        (ensemble(files), Sentences { refusal: &|_| String::new(), unknown: &|_| String::new() });
    let questions = Questions { main: ensemble.most_recent(), trees_at: &[zxid(20)], histories_of: &[] };
    serde_json::to_value(Report::new(&ensemble, &questions, &sentences)).expect("JSON")
}

fn renamed(from: &str, to: &str) -> Files {
    files().into_iter().map(|(name, bytes)| (name.replace(from, to), bytes)).collect()
}

#[test]
fn an_archive_gives_the_same_answers_as_its_files() {
    // Long names need a second tar header, and the padding makes the reader resume in the middle of the stream.
    let folder = "a-long-name/".repeat(10);
    let mut files: Files = example().into_iter().map(|(path, bytes)| (format!("{folder}{path}"), bytes)).collect();
    let logs = files.iter_mut().filter(|(path, _)| path.contains("/log."));
    logs.step_by(2).for_each(|(_, log)| log.resize(600_000, 0));
    let (expected, plain) = (report(&files), tar(&files));
    let (first, second) = plain.split_at(700_001);
    for (name, archive) in [
        ("zk.tar", plain.clone()),
        ("zk.tar.gz", gzip(&plain)),
        ("in-two-parts.tgz", [gzip(first), gzip(second)].concat()),
        ("stored.zip", zip(&files, zip::CompressionMethod::STORE)),
        ("deflated.zip", zip(&files, zip::CompressionMethod::DEFLATE)),
    ] {
        assert_eq!(report(&vec![(name.to_owned(), archive)]), expected, "{name}");
    }
}

#[test]
fn each_server_may_have_its_own_archive() {
    let archive = |name: &str| (format!("{name}.tar.gz"), gzip(&tar(&renamed("log.100000008", "log.100000008 (1)"))));
    let servers = ensemble(&["zk1", "zk2"].map(archive).into()).servers;
    assert_eq!([&servers[0].name, &servers[1].name], ["zk1", "zk2"]);
    assert_eq!(servers[0].advice().expect("advice").steps[0].action, Action::Extract { name: "zk1.tar.gz".into() });
}

#[test]
fn a_damaged_archive_is_named_and_never_panics() {
    let packed = gzip(&tar(&example()));
    let cut = ensemble(&vec![("zk.tgz".to_owned(), packed[..packed.len() / 2].to_vec())]);
    assert!(matches!(cut.left_out().next().map(|file| &file.why), Some(Omission::Unreadable(_))));
    let archives = [packed, tar(&files()), zip(&files(), zip::CompressionMethod::DEFLATE)];
    for (seed, mut archive) in archives.into_iter().cycle().take(150).enumerate() {
        let mut random = Random::new(seed as u64);
        let place = random.below(archive.len());
        archive[place] ^= 1 << random.below(8);
        drop(Ensemble::from_memory(&[("zk".to_owned(), archive)], Limits::NATIVE));
    }
}

#[test]
fn limits_hold_inside_archives() {
    let read = |files: Files| {
        let limits = Limits { file_bytes: 10_000, ..Limits::NATIVE };
        Ensemble::from_memory(&[("zk.tgz".to_owned(), gzip(&tar(&files)))], limits).err()
    };
    let too_large = |path: &str, limit| Some(ReadError::FileTooLarge { path: path.to_owned(), limit });
    assert_eq!(read(vec![("log.1".into(), vec![0; 10_001])]), too_large("zk/log.1", 10_000));
    assert_eq!(read(vec![("core".into(), vec![0; 250_000])]), too_large("zk.tgz", 250_000));
}

#[test]
fn packed_and_renamed_logs_are_read_although_zookeeper_would_not() {
    let packed: Files = files().into_iter().map(|(name, bytes)| (name + ".gz", gzip(&bytes))).collect();
    let [packed, renamed] = [packed, renamed("log.100000008", "log.100000008 (1)")].map(|files| server(&files));
    for server in [&packed, &renamed] {
        assert_eq!((server.record_count(), server.findings()), (10, vec![]));
        assert_eq!(server.advice().and_then(|advice| advice.starts_at), Some(zxid(10)));
    }
    assert!(matches!(packed.start(), Err(Refusal::Log(..))));
    assert_eq!(renamed.start().map(|start| start.zxid), Ok(zxid(7)));
    assert_eq!(renamed.remarks(), [Remark::Unlisted { name: "log.100000008 (1)", zxid: zxid(8) }]);
}

#[test]
fn a_snapshot_under_any_name_has_the_zxid_of_its_content() {
    for (release, epoch) in [(Release::V3_4, 1), (Release::V3_8, 0), (Release::V3_9, 1)] {
        let mut writer = writer(release);
        writer.start_epoch(epoch);
        writer.request(CLIENT, Create("/a", b""));
        writer.snapshot(Compression::Gzip);
        let (_, bytes) = writer.files.pop().expect("a snapshot");
        for name in
            ["zk-backup.snap", "snapshot.20261227", "snapshot.20261227093000.gz", "snapshot.2026-12-27", "snapshot.bad"]
        {
            let server = server(&vec![(name.to_owned(), bytes.clone())]);
            assert_eq!(
                (tree(&server, writer.zxid), server.findings()),
                (Ok(writer.rows()), vec![]),
                "{release:?} {name}"
            );
            assert_eq!(server.remarks()[0], Remark::NoLogs { after: writer.zxid });
        }
    }
}

#[test]
fn other_files_are_named_as_left_out() {
    let others = [("myid", &b"1"[..]), ("notes.txt", b"ZK"), ("old.tar.bz2", b"BZh9"), ("._log.1", b"\0\x05")];
    let ensemble =
        ensemble(&files().into_iter().chain(others.map(|(name, bytes)| (name.into(), bytes.into()))).collect());
    let left_out: Vec<_> = ensemble.left_out().map(|file| (file.path.as_str(), &file.why)).collect();
    assert_eq!(left_out, [("old.tar.bz2", &Omission::OtherFormat), ("notes.txt", &Omission::NotZooKeeper)]);
}
