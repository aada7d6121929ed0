//! Damages the folders of servers in seeded ways, as disks, crashes and people do.
#![allow(clippy::ptr_arg, reason = "all changes share one signature, and some shorten the file")]

use super::{Files, Random};
use std::io::Write;

/// Damages the files of the named server.
type Harm = fn(&mut Files, &str, &mut Random);

const HARMS: [(&str, Harm); 19] = [
    ("flip a bit", |files, server, random| change(files, (server, "log."), random, flip_bit)),
    ("flip a bit", |files, server, random| change(files, (server, "log."), random, flip_bit)),
    ("flip two bits", |files, server, random| change(files, (server, "log."), random, flip_two_bits)),
    ("forget an ACL", |files, server, random| {
        change(files, (server, "snapshot."), random, |bytes, _| forget_acl(bytes))
    }),
    ("garble some bytes", |files, server, random| change(files, (server, "log."), random, garble::<4>)),
    ("garble many bytes", |files, server, random| change(files, (server, "log."), random, garble::<300>)),
    ("zero a sector", |files, server, random| change(files, (server, "log."), random, zero_sector)),
    ("cut a log", |files, server, random| change(files, (server, "log."), random, cut)),
    ("empty a log", |files, server, random| change(files, (server, "log."), random, |bytes, _| bytes.clear())),
    ("flip a bit of a snapshot", |files, server, random| change(files, (server, "snapshot."), random, flip_bit)),
    ("cut a snapshot", |files, server, random| change(files, (server, "snapshot."), random, cut)),
    ("spoil an epoch", |files, server, random| {
        change(files, (server, "Epoch"), random, |bytes, random| *bytes = b"0"[random.below(2)..].to_vec());
    }),
    ("delete a log", |files, server, random| drop(pick(files, (server, "log."), random).map(|at| files.remove(at)))),
    ("delete the snapshots", |files, server, _| files.retain(|(path, _)| !is_in(path, (server, "snapshot.")))),
    ("rename a log", |files, server, random| rename(files, (server, "log."), random, |name| format!("{name} (1)"))),
    ("date a snapshot", |files, server, random| {
        rename(files, (server, "snapshot."), random, |_| "snapshot.20261227".to_owned());
    }),
    ("rename a snapshot", |files, server, random| {
        rename(files, (server, "snapshot."), random, |name| format!("it's a $(copy) of {name}"));
    }),
    ("gzip a log", |files, server, random| {
        if let Some((path, bytes)) = pick(files, (server, "log."), random).map(|index| &mut files[index]) {
            (*path, *bytes) = (format!("{path}.gz"), gzip(bytes));
        }
    }),
    ("damage a log beside its copy", |files, server, random| {
        if let Some(index) = pick(files, (server, "log."), random) {
            files.push((files[index].0.clone() + ["~", ".bak"][random.below(2)], files[index].1.clone()));
            garble::<40>(&mut files[index].1, random);
        }
    }),
];

pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("memory takes it")
}

pub fn server_of(path: &str) -> &str {
    path.split('/').next().unwrap_or(path)
}

/// Blanks a server's disk, restores its `backup`, or removes its logs. It would still start and vote.
pub fn set_back(files: &mut Files, server: &str, backup: &Files, random: &mut Random) -> String {
    let (name, lost, is_restored) = [
        ("blank", "version-2", false),
        ("restore", "version-2", true),
        ("restore", "version-2", true),
        ("delete the logs of", "/log.", false),
    ][random.below(4)];
    files.retain(|(path, _)| !is_in(path, (server, lost)));
    files.extend(backup.iter().filter(|(path, _)| is_restored && is_in(path, (server, lost))).cloned());
    files.sort();
    format!("{name} {server}")
}

/// Leaves no whole copy of a record in a server's newest log.
fn garble_everywhere(files: &mut Files, server: &str, random: &mut Random) {
    const BYTES: usize = 60;
    let Some((_, log)) = files.iter().rfind(|(path, _)| is_in(path, (server, "/log."))) else { return };
    let Some(part) = log.get(place(log, random).max(16)..).and_then(|rest| rest.first_chunk::<BYTES>()).copied() else {
        return;
    };
    let count = 2 + random.below(BYTES - 2);
    for (_, log) in files.iter_mut().filter(|(path, _)| path.contains("/log.")) {
        let start = log.windows(BYTES).position(|other| other == part).unwrap_or(log.len());
        log[start..].iter_mut().take(count).for_each(|byte| *byte ^= 0x15);
    }
}

/// Damages `count` servers, whose paths are `SERVER/version-2/NAME`, and says how.
pub fn harm(files: &mut Files, count: usize, backup: &Files, random: &mut Random) -> Vec<String> {
    let mut servers: Vec<String> = files.iter().map(|(path, _)| server_of(path).to_owned()).collect();
    servers.dedup();
    let mut story = Vec::new();
    if random.below(5) == 0 {
        garble_everywhere(files, &servers[0], random);
        story.push("garble one record everywhere".to_owned());
    }
    for _ in 0..count.min(servers.len()) {
        let server = servers.remove(random.below(servers.len()));
        if !backup.is_empty() && random.below(3) == 0 {
            story.push(set_back(files, &server, backup, random));
            continue;
        }
        for _ in 0..=random.below(2) {
            let (name, harm) = HARMS[random.below(HARMS.len())];
            harm(files, &server, random);
            story.push(format!("{name} on {server}"));
        }
    }
    if random.below(4) == 0 {
        files.iter_mut().for_each(|(path, _)| *path = path.replace("/version-2/log.", "/datalog/version-2/log."));
        story.push("with dataLogDir".to_owned());
    }
    files.sort();
    files.dedup_by(|one, other| one.0 == other.0);
    story
}

/// A server, and a part of a file's name.
type Kind<'a> = (&'a str, &'a str);

fn is_in(path: &str, (server, part): Kind<'_>) -> bool {
    server_of(path) == server && path.contains(part)
}

/// Picks a file that still has ZooKeeper's name. It prefers the newer ones, which a server needs to start.
fn pick(files: &Files, kind: Kind<'_>, random: &mut Random) -> Option<usize> {
    let is_plain = |path: &str| path.matches('.').count() <= 1 && !path.contains([' ', '~']);
    let mut found: Vec<usize> =
        (0..files.len()).filter(|at| is_in(&files[*at].0, kind) && is_plain(&files[*at].0)).collect();
    found.sort_by_key(|index| (files[*index].0.len(), &files[*index].0));
    let count = found.len().max(1);
    found.get(random.below(count).max(random.below(count)).max(random.below(count))).copied()
}

fn change(files: &mut Files, kind: Kind<'_>, random: &mut Random, change: fn(&mut Vec<u8>, &mut Random)) {
    if let Some(index) = pick(files, kind, random) {
        change(&mut files[index].1, random);
    }
}

fn rename(files: &mut Files, kind: Kind<'_>, random: &mut Random, new_name: fn(&str) -> String) {
    if let Some(index) = pick(files, kind, random) {
        let (folder, name) = files[index].0.rsplit_once('/').expect("a folder");
        files[index].0 = format!("{folder}/{}", new_name(name));
    }
}

/// Returns an offset before the zeros at the end. Every tenth lies near the start, where the header is.
fn place(bytes: &[u8], random: &mut Random) -> usize {
    let end = bytes.iter().rposition(|byte| *byte != 0).map_or(1, |last| last + 1);
    let end = if random.below(10) == 0 { end.min(30) } else { end };
    random.below(end)
}

fn flip_bit(bytes: &mut Vec<u8>, random: &mut Random) {
    let place = place(bytes, random);
    bytes.iter_mut().skip(place).take(1).for_each(|byte| *byte ^= 1 << random.below(8));
}

/// Moves a bit to the next byte. That changes one byte of the checksum, which then looks like the damaged part.
pub fn flip_two_bits(bytes: &mut Vec<u8>, random: &mut Random) {
    let place = place(bytes, random);
    if let Some(at) = (place..bytes.len().saturating_sub(1)).find(|at| (bytes[*at] ^ bytes[at + 1]) & 1 == 1) {
        bytes[at..][..2].iter_mut().for_each(|byte| *byte ^= 1);
    }
}

/// Gives the first digest ACL in a snapshot's table another number, so that its znodes refer to none. The snapshot must
/// be one of release 3.8, and its checksums stay right.
pub fn forget_acl(bytes: &mut [u8]) {
    const SEAL: usize = 13;
    const DIGEST: usize = 20;
    // An entry is a number, the length of the list, and the first item's permissions and scheme.
    const FROM_NUMBER_TO_SCHEME: usize = 8 + 4 + 4;
    let Some(scheme) = bytes.windows(10).position(|part| part == b"\0\0\0\x06digest") else { return };
    let seals = [bytes.len() - 2 * SEAL - DIGEST, bytes.len() - SEAL];
    let seal = |bytes: &[u8], at: usize| u64::from(simd_adler32::adler32(&&bytes[..at])).to_be_bytes();
    if seals.iter().all(|at| bytes[*at..].starts_with(&seal(bytes, *at))) {
        bytes[scheme - FROM_NUMBER_TO_SCHEME + 5] ^= 1;
        for at in seals {
            let checksum = seal(bytes, at);
            bytes[at..][..8].copy_from_slice(&checksum);
        }
    }
}

fn garble<const MOST: usize>(bytes: &mut Vec<u8>, random: &mut Random) {
    let (place, count) = (place(bytes, random), 1 + random.below(MOST));
    bytes.iter_mut().skip(place).take(count).for_each(|byte| *byte = random.below(256) as u8);
}

fn zero_sector(bytes: &mut Vec<u8>, random: &mut Random) {
    let place = place(bytes, random) / 512 * 512;
    bytes.iter_mut().skip(place).take(512).for_each(|byte| *byte = 0);
}

fn cut(bytes: &mut Vec<u8>, random: &mut Random) {
    bytes.truncate(place(bytes, random));
}
