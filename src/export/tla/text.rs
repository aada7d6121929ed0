//! What users wrote, in TLA+.

use std::fmt::Write;

/// A string of TLA+. Its tools read no characters there but those of ASCII, so each other one stands as its number: `{84dd}`. So do the grave accent, which they
/// do not read either; the quotation mark and the backslash, which would need another escape wherever TLC prints them; and the brace, so that no two texts
/// become one.
pub(super) fn string(text: &str) -> String {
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

/// The text in a comment to the end of a line. (There any character may stand, but no new line.)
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
    fn a_string_is_plain_and_no_two_texts_have_the_same() {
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
    fn a_comment_ends_with_its_line() {
        assert_eq!(comment("a\u{2028}b\u{2029}c"), "\\* a b c");
        assert_eq!(comment("one *)\ntwo"), "\\* one *) two");
    }
}
