//! What the name of a file says, to ZooKeeper and to people.

use crate::Zxid;

pub(crate) const LOG: &str = "log";
pub(crate) const SNAPSHOT: &str = "snapshot";
pub(crate) const CURRENT_EPOCH: &str = "currentEpoch";
/// ZooKeeper writes the next epoch here, and then renames the file.
pub(crate) const NEXT_EPOCH: &str = "currentEpoch.tmp";
pub(crate) const ACCEPTED_EPOCH: &str = "acceptedEpoch";
pub(crate) const MY_ID: &str = "myid";
pub(crate) const DATA_FOLDER: &str = "version-2";

pub(crate) fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

pub(crate) fn folder(path: &str) -> &str {
    path.rsplit_once('/').map_or("", |(folder, _)| folder)
}

/// Whether a folder has the name that ZooKeeper gives it.
pub(crate) fn is_data_folder(path: &str) -> bool {
    file_name(path) == DATA_FOLDER
}

pub(crate) fn join(folder: &str, name: &str) -> String {
    if folder.is_empty() { name.to_owned() } else { format!("{folder}/{name}") }
}

/// Returns the zxid under which ZooKeeper lists a file. It ignores what follows a second dot, as in `log.1f.bak`.
pub(crate) fn listed_zxid(path: &str, prefix: &str) -> Option<Zxid> {
    let mut parts = file_name(path).split('.');
    let digits = parts.next().filter(|first| *first == prefix).and(parts.next())?;
    u64::try_from(i64::from_str_radix(digits, 16).ok()?).ok().map(Zxid)
}

/// Returns the zxid that a renamed copy still has in its name, as in `Copy of snapshot.1f (2)`.
pub(crate) fn mentioned_zxid(path: &str, prefix: &str) -> Option<Zxid> {
    let (_, rest) = file_name(path).rsplit_once(&format!("{prefix}."))?;
    Zxid::parse(rest.split(|letter: char| !letter.is_ascii_alphanumeric()).next()?)
}

/// Whether ZooKeeper itself uses a file with this path. The reader also finds logs and snapshots by their content.
pub fn is_data_file(path: &str) -> bool {
    [LOG, SNAPSHOT].iter().any(|prefix| listed_zxid(path, prefix).is_some())
        || [CURRENT_EPOCH, NEXT_EPOCH, ACCEPTED_EPOCH].contains(&file_name(path))
}

/// Whether a folder's name says that it is a copy, and not the folder of a running server.
pub(crate) fn is_backup(name: &str) -> bool {
    const MARKS: [&str; 10] = ["aside", "backup", "backups", "bak", "bkp", "copy", "old", "orig", "save", "saved"];
    let name = name.to_lowercase();
    name.contains("version-2") || name.split(|letter: char| !letter.is_alphabetic()).any(|word| MARKS.contains(&word))
}

/// Whether a folder is a renamed `version-2`, which no server can be using.
pub(crate) fn is_set_aside(path: &str) -> bool {
    file_name(path).contains(DATA_FOLDER) && !is_data_folder(path)
}

/// Whether a path is a folder, or lies below it.
pub(crate) fn is_within(path: &str, folder: &str) -> bool {
    folder.is_empty() || path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether a name has a date such as `2026-03-01` or `20260301`.
pub(crate) fn is_dated(name: &str) -> bool {
    let lengths: Vec<usize> = name.split(|letter: char| !letter.is_ascii_digit()).map(str::len).collect();
    lengths.iter().any(|length| *length >= 8) || lengths.windows(3).any(|parts| matches!(parts, [4, 2, 2] | [2, 2, 4]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zookeeper_lists_fewer_names_than_people_recognize() {
        for (name, listed, mentioned) in [
            ("s1/log.1f", true, true),
            ("log.1f.fixed", true, true),
            ("log.1f (1)", false, true),
            ("log.1f~", false, true),
            ("s1-log.1f", false, true),
            ("log.0x1f", false, true),
            ("log.txt", false, false),
        ] {
            let found = [listed_zxid(name, LOG), mentioned_zxid(name, LOG)];
            assert_eq!(found, [listed, mentioned].map(|is_found| is_found.then_some(Zxid(0x1f))), "{name}");
        }
    }
}
