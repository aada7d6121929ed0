//! Stores the names of the completed lessons in local storage.

use crate::page::platform;
use crate::scenario::PATH;

const KEY: &str = "paxos-path";

/// Returns the completed lessons, ignoring unknown names.
pub fn completed_lessons() -> Vec<&'static str> {
    known(&platform::local_get(KEY).unwrap_or_default())
}

/// Marks a lesson as completed.
pub fn finish(name: &'static str) {
    let mut names = completed_lessons();
    if !names.contains(&name) {
        names.push(name);
        // Without storage the progress is lost, which is not worth an error message.
        let _ = platform::local_set(KEY, &names.join(" "));
    }
}

fn known(kept: &str) -> Vec<&'static str> {
    PATH.iter().map(|step| step.name).filter(|name| kept.split_whitespace().any(|word| word == *name)).collect()
}

#[cfg(test)]
mod tests {
    use super::known;

    #[test]
    fn unknown_names_are_ignored() {
        assert_eq!(known("duel first-run duel \u{0} {\"a\":1} Minority"), ["first-run", "duel"]);
        assert!(known("").is_empty());
    }
}
