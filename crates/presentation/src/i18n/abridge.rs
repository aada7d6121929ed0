//! Shortens a label by its meaning, so that it never ends in a fragment such as "crea…".

/// Returns the longest form of a value, a request or a name that fits, if any does.
pub fn abridged(text: &str, fits: impl Fn(&str) -> bool) -> Option<String> {
    forms(text).into_iter().find(|form| !form.is_empty() && !form.ends_with(':') && fits(form))
}

/// Returns the text and its shorter forms, the most telling first. Only ASCII letters change their case, because
/// Unicode's tables would add 5 KB to every frame.
fn forms(text: &str) -> Vec<String> {
    let mut forms = vec![text.to_owned()];
    let words: Vec<&str> = text.split_whitespace().collect();
    // In "Node already exists: /a", the path matters least, and the first word says nothing.
    if let Some((reason, _)) = text.split_once(": /")
        && let Some((_, predicate)) = reason.split_once(' ')
    {
        forms.extend([reason, predicate].map(str::to_owned));
    } else if let Some(path) = words.iter().find(|word| word.starts_with('/')) {
        let name = last_name(path);
        if words[0] != *path {
            forms.extend([format!("{} {path}", words[0]), format!("{} {name}", words[0])]);
        }
        // A path alone reads as a new znode, so any other request keeps its verb.
        if words[0] == *path || words[0].to_ascii_lowercase().starts_with("create") {
            forms.extend([(*path).to_owned(), name]);
        }
    }
    forms.extend((1..words.len()).rev().map(|count| words[..count].join(" ")));
    // `closeSession` and `createSession` must not both become "session".
    if text.starts_with("close") {
        forms.push("close".to_owned());
    }
    if let [word] = words[..] {
        match word.split_once('=') {
            Some((key, value)) => forms.extend([value.to_owned(), key.to_owned()]),
            None if word.contains(char::is_lowercase) => {
                forms.extend(last_capitalized(word).map(str::to_ascii_lowercase))
            }
            // Small letters are narrower.
            None => forms.push(word.to_ascii_lowercase()),
        }
    }
    forms
}

/// Returns the last step of a path, without the zeros that pad a sequence number.
fn last_name(path: &str) -> String {
    let name = path.rsplit('/').next().unwrap_or_default();
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    name[stem.len()..].parse::<u64>().map_or_else(|_| name.to_owned(), |number| format!("{stem}{number}"))
}

/// Returns `Session` for `createSession`.
fn last_capitalized(word: &str) -> Option<&str> {
    let is_name = word.bytes().all(|letter| letter.is_ascii_alphabetic());
    word.rfind(char::is_uppercase)
        .filter(|start| is_name && *start > 0 && start + 2 < word.len())
        .map(|start| &word[start..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_loses_whole_parts_and_keeps_the_telling_ones() {
        let within = |text, letters: usize| abridged(text, |form| form.len() <= letters);
        let lock = "create -e /locks/lock-0000000012 mine";
        assert_eq!(within(lock, 30).as_deref(), Some("create /locks/lock-0000000012"));
        assert_eq!(within(lock, 16).as_deref(), Some("create lock-12"));
        assert_eq!(within(lock, 7).as_deref(), Some("lock-12"));
        assert_eq!(within("create /a2 hello", 5).as_deref(), Some("/a2"));
        assert_eq!(within("closeSession /lock", 16).as_deref(), Some("closeSession"));
        assert_eq!(within("createSession", 8).as_deref(), Some("session"));
        assert_eq!(within("colour=red", 5).as_deref(), Some("red"));
        assert_eq!(within("n2: notification", 8), None);
    }
}
