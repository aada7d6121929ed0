//! Splits a line into words and options like `zkCli` (`MyCommandOptions` and Apache's `DefaultParser`).

/// Splits a line into words. Quoted text forms one word, and an unmatched quote is dropped.
pub(super) fn words(line: &str) -> Vec<String> {
    let (mut words, mut rest) = (Vec::new(), line.trim_start());
    while let Some(first) = rest.chars().next() {
        let word = match first {
            '"' | '\'' => match rest[1..].split_once(first) {
                Some((word, tail)) => {
                    rest = tail;
                    word
                }
                None => {
                    rest = &rest[1..];
                    continue;
                }
            },
            _ => {
                let (word, tail) = rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len()));
                rest = tail;
                word
            }
        };
        words.push(word.to_owned());
        rest = rest.trim_start();
    }
    words
}

/// An option's letter, and whether the option takes a value.
pub(super) type OptionSpec = (char, bool);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct ParsedOptions {
    /// The positional arguments, starting with the command's name.
    pub arguments: Vec<String>,
    options: Vec<(char, String)>,
}

impl ParsedOptions {
    /// Separates options from arguments. Options may appear anywhere, share a dash (`-se`) or have an attached value
    /// (`-t5`).
    ///
    /// # Errors
    /// Returns `zkCli`'s message for an unknown option or a missing value.
    pub fn new(known: &[OptionSpec], words: &[String]) -> Result<Self, String> {
        let mut parsed = Self { arguments: Vec::new(), options: Vec::new() };
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if word == "--" {
                parsed.arguments.extend(words.by_ref().cloned());
            } else if word == "-" || !word.starts_with('-') {
                parsed.arguments.push(word.clone());
            } else {
                parsed.parse_option(known, word, &mut words)?;
            }
        }
        Ok(parsed)
    }

    /// Treats every word as a positional argument.
    pub fn positional(words: &[String]) -> Self {
        Self { arguments: words.to_vec(), options: Vec::new() }
    }

    fn parse_option<'a>(
        &mut self,
        known: &[OptionSpec],
        word: &str,
        rest: &mut impl Iterator<Item = &'a String>,
    ) -> Result<(), String> {
        let unrecognized =
            || format!("org.apache.commons.cli.UnrecognizedOptionException: Unrecognized option: {word}");
        for (at, letter) in word[1..].char_indices() {
            let (_, wants_value) = known.iter().find(|(other, _)| *other == letter).ok_or_else(unrecognized)?;
            if !wants_value {
                self.options.push((letter, String::new()));
                continue;
            }
            let tail = &word[1 + at + letter.len_utf8()..];
            let value = match tail.strip_prefix('=').filter(|_| at == 0).unwrap_or(tail) {
                "" => rest.next().filter(|next| !is_option(known, next)).cloned(),
                tail => Some(tail.to_owned()),
            };
            let missing =
                || format!("org.apache.commons.cli.MissingArgumentException: Missing argument for option: {letter}");
            self.options.push((letter, value.ok_or_else(missing)?));
            break;
        }
        Ok(())
    }

    /// Returns an option's value, if the option was given. A flag has an empty value.
    pub fn value(&self, letter: char) -> Option<&str> {
        self.options.iter().find(|(other, _)| *other == letter).map(|(_, value)| value.as_str())
    }
}

/// Whether the word is an option rather than a value. Negative numbers are values.
fn is_option(known: &[OptionSpec], word: &str) -> bool {
    let first = word.strip_prefix('-').and_then(|rest| rest.chars().next());
    let is_number = ["-inf", "-infinity", "-nan"].iter().any(|number| word.eq_ignore_ascii_case(number));
    !is_number && first.is_some_and(|first| known.iter().any(|(letter, _)| *letter == first))
}
