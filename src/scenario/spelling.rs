//! What other keyboards, word processors and chat programs make of plain signs, taken back: full-width letters, digits and signs, capitals, hyphens and dashes, quotation
//! marks of every language, and characters that nobody sees. Only outside of texts: what stands in quotes is its writer's.

use std::borrow::Cow;

/// The plain character that this one stands for; nothing, if it cannot be seen.
pub(super) fn plain(character: char) -> Option<char> {
    let plain = match character {
        character if is_invisible(character) => return None,
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(character) - 0xfee0)?,
        '。' => '.',
        '》' | '〉' => '>',
        '\u{2010}'..='\u{2012}' | '\u{2212}' => '-',
        other => other,
    };
    Some(plain.to_ascii_lowercase())
}

/// A word in plain characters.
pub(super) fn plain_word(word: &str) -> Cow<'_, str> {
    if word.bytes().all(|byte| byte.is_ascii() && !byte.is_ascii_uppercase()) {
        return Cow::Borrowed(word);
    }
    word.chars().filter_map(plain).collect::<String>().into()
}

/// The next character that can be seen, as a plain one, and how many bytes it takes to be past it.
pub(super) fn next_plain(text: &str) -> Option<(char, usize)> {
    text.char_indices().find_map(|(at, character)| Some((plain(character)?, at + character.len_utf8())))
}

/// Characters without width, and marks of direction: they come along with what is copied.
fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{ad}' | '\u{34f}' | '\u{180e}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}'
    )
}

/// Spells out the characters that look like a space or like nothing, so that two different texts never look the same
/// in a message.
pub fn reveal_blanks(text: &str) -> String {
    let reveal = |character: char| match character {
        '\u{a0}' => "<U+00A0 no-break space>".to_owned(),
        blank if is_invisible(blank) || (blank.is_whitespace() && blank != ' ') => {
            format!("<U+{:04X}>", u32::from(blank))
        }
        other => other.to_string(),
    };
    text.chars().map(reveal).collect()
}

/// Does it end a line? (A slide's line break is a vertical tab.)
fn ends_line(character: char) -> bool {
    matches!(character, '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// The lines of a text. Where line feeds end them, other line ends are left to the comments in which they stand; and a text in quotes may hold those that are no control
/// characters.
pub fn lines(text: &str) -> impl Iterator<Item = &str> {
    let has_feeds = text.contains('\n');
    text.split('\n').flat_map(move |line| {
        let mut place = Place::Plain;
        line.strip_suffix('\r').unwrap_or(line).split(move |character| {
            let ends = ends_line(character) && place.may_end(character);
            place = if ends { Place::Plain } else { place.after(character, has_feeds) };
            ends
        })
    })
}

/// Where in a line a character stands.
#[derive(Clone, Copy)]
enum Place {
    Plain,
    Quoted { escaped: bool },
    Comment,
}

impl Place {
    fn may_end(self, character: char) -> bool {
        match self {
            Place::Plain => true,
            Place::Quoted { .. } => character.is_control(),
            Place::Comment => false,
        }
    }

    fn after(self, character: char, has_comments: bool) -> Place {
        match (self, character) {
            (Place::Plain, '"') => Place::Quoted { escaped: false },
            (Place::Plain, '#') if has_comments => Place::Comment,
            (Place::Quoted { escaped: false }, '"') => Place::Plain,
            (Place::Quoted { escaped }, _) => Place::Quoted { escaped: character == '\\' && !escaped },
            _ => self,
        }
    }
}

/// A pair of quotation marks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Quotes {
    /// `"`, and nothing else ends it, unless nothing else does.
    Plain,
    /// Double ones of some language: any of these may end the text.
    Double(&'static str),
    /// Single ones: they end a text only where a word ends, since they are apostrophes too.
    Single,
}

impl Quotes {
    /// Those that begin with this character, if it is a quotation mark.
    pub fn opened_by(character: char) -> Option<Quotes> {
        Some(match character {
            '"' => Quotes::Plain,
            '＂' | '“' | '”' | '„' | '‟' | '〝' | '″' => Quotes::Double("”“‟〞″\"＂"),
            '«' => Quotes::Double("»"),
            '»' => Quotes::Double("«»"),
            '「' => Quotes::Double("」"),
            '『' => Quotes::Double("』"),
            '\'' | '‘' | '’' | '‚' | '‛' | '‹' | '›' => Quotes::Single,
            _ => return None,
        })
    }

    /// Does this character end the text, with this behind it?
    pub fn closed_by(self, character: char, rest: &str) -> bool {
        match self {
            Quotes::Plain => character == '"',
            Quotes::Double(closing) => closing.contains(character),
            Quotes::Single => matches!(character, '\'' | '’' | '‘' | '›' | '‹') && word_ends(rest),
        }
    }

    /// What ends a text that begins with a plain mark, if no plain one does: a program may have changed one of the two only. Nothing, if the next mark stands within a
    /// word: it opens quotes inside of the text.
    pub fn changed(text: &str) -> Option<Quotes> {
        const CHANGED: &str = "”“‟〞″＂»«";
        let mut marks = text.char_indices().filter(|(_, character)| CHANGED.contains(*character));
        let (at, mark) = marks.next()?;
        word_ends(&text[at + mark.len_utf8()..]).then_some(Quotes::Double(CHANGED))
    }
}

/// Does a word end before this?
fn word_ends(rest: &str) -> bool {
    next_plain(rest).is_none_or(|(next, _)| next.is_whitespace() || next == '#')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_read_as_they_are_meant() {
        let table = [
            ("nodes", "nodes"),
            ("NODES", "nodes"),
            ("ｎｏｄｅｓ", "nodes"),
            ("３", "3"),
            ("no\u{200b}des\u{feff}", "nodes"),
            ("2。n1", "2.n1"),
            ("8。。12", "8..12"),
            ("votes\u{2011}safe", "votes-safe"),
            ("５％", "5%"),
            ("节点", "节点"),
        ];
        for (written, meant) in table {
            assert_eq!(plain_word(written), meant, "{written}");
        }
    }

    #[test]
    fn a_line_ends_as_its_program_ends_it() {
        let text = "a\r\nb\rc\u{b}d\u{2028}e\n\nf";
        assert_eq!(lines(text).collect::<Vec<_>>(), ["a", "b", "c", "d", "e", "", "f"]);
        assert_eq!(lines("a # b\rc\rd").collect::<Vec<_>>(), ["a # b", "c", "d"]);
        let kept = ["a # b\rc", "\"d\u{2028}e\""];
        assert_eq!(lines(&kept.join("\n")).collect::<Vec<_>>(), kept);
    }
}
