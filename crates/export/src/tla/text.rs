//! Escapes user-supplied text for TLA+.

use std::fmt::Write;

/// Returns a TLA+ string literal. These characters are written as hexadecimal code points, such as `{84dd}`:
///
/// - the grave accent and everything except printable ASCII, which the TLA+ tools cannot read;
/// - the quotation mark and the backslash, which would need another escape in TLC's output;
/// - the opening brace, so that different texts always give different literals.
pub(crate) fn string(text: &str) -> String {
    let mut string = String::from('"');
    for character in text.chars() {
        match character {
            ' '..='~' if !matches!(character, '"' | '\\' | '{' | '`') => string.push(character),
            other => {
                let _ = write!(string, "{{{:x}}}", u32::from(other));
            }
        }
    }
    string.push('"');
    string
}

/// Returns a TLA+ line comment. Line breaks and control characters become spaces.
pub(super) fn comment(text: &str) -> String {
    let plain = |character: char| {
        if character.is_control() || matches!(character, '\u{2028}' | '\u{2029}') { ' ' } else { character }
    };
    format!("\\* {}", text.chars().map(plain).collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_are_escaped_unambiguously() {
        let cases = [
            ("blue", r#""blue""#),
            (r#"a "b""#, r#""a {22}b{22}""#),
            ("蓝色", r#""{84dd}{8272}""#),
            ("`a`", r#""{60}a{60}""#),
            (r"\{84dd}", r#""{5c}{7b}84dd}""#),
        ];
        for (text, expected) in cases {
            assert_eq!(string(text), expected);
        }
    }

    #[test]
    fn comments_stay_on_one_line() {
        assert_eq!(comment("a\u{2028}b\u{2029}c"), "\\* a b c");
        assert_eq!(comment("one *)\ntwo"), "\\* one *) two");
    }
}
