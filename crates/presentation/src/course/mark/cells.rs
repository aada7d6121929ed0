//! Splits a class list into rows and cells, and recognizes links, e-mail addresses and times.
//!
//! A CSV parser does not fit here. A typed list can change its separator from row to row, and one stray quote must not
//! swallow the rows below it. The links show where rows and cells end.

const SEPARATORS: [char; 6] = ['\t', ';', ',', '|', '，', '；'];
/// The maximum number of lines that a row with quoted line breaks can span.
const MAX_ROW_LINES: usize = 50;
/// The number of rows that decide whether a list is a table.
const SAMPLE_ROWS: usize = 100;
/// A word without `#` counts as a link only from this length on, because `p1.lee` could be a user name.
const MIN_BARE_LINK_CHARS: usize = 20;

pub(super) struct Row {
    /// The 1-based number of the row's first line.
    pub line: usize,
    pub cells: Vec<String>,
}

impl Row {
    /// Iterates over the cells that have a letter or a digit.
    pub fn filled(&self) -> impl Iterator<Item = &String> {
        self.cells.iter().filter(|cell| cell.contains(char::is_alphanumeric))
    }

    /// Returns the first column that has a link.
    pub fn link_column(&self) -> Option<usize> {
        self.cells.iter().position(|cell| find_link(cell).is_some())
    }
}

/// Returns the text from the `p1.` of its first link on, or from the `r1.` of a round of practice.
pub(super) fn find_link(text: &str) -> Option<&str> {
    text.match_indices(['p', 'r']).map(|(at, _)| text.split_at(at)).find_map(|(before, link)| {
        let after_version = link[1..].trim_start_matches(|next: char| next.is_ascii_digit());
        let has_prefix = after_version.starts_with('.') && after_version.len() + 1 < link.len();
        let is_marked = || ["#", "%23", "%2523"].iter().any(|mark| before.ends_with(mark));
        let is_bare = || {
            !before.ends_with(|last| is_link_character(last) || last == '/')
                && link_word(link).len() >= MIN_BARE_LINK_CHARS
                && !link[link_word(link).len()..].starts_with('@')
        };
        let is_link = || if link.starts_with('r') { ends_with_deck(before) } else { is_marked() || is_bare() };
        (has_prefix && is_link()).then_some(link)
    })
}

/// Whether the text ends like `practice-3/`.
fn ends_with_deck(text: &str) -> bool {
    let deck = ["/", "%2F", "%2f", "%252F"].iter().find_map(|slash| text.strip_suffix(slash));
    deck.is_some_and(|deck| deck.trim_end_matches(|last: char| last.is_ascii_digit()).ends_with("practice-"))
}

/// Iterates over the links in `text`, each with whatever follows it up to the next link.
pub(super) fn find_links(text: &str) -> impl Iterator<Item = &str> {
    let mut next = find_link(text);
    std::iter::from_fn(move || {
        let link = next?;
        next = find_link(&link[link_word(link).len()..]);
        Some(&link[..link.len() - next.map_or(0, str::len)])
    })
}

/// Cuts off whatever follows the link at the start of `text`.
pub(super) fn link_word(text: &str) -> &str {
    text.split(|next| !is_link_character(next)).next().unwrap_or_default()
}

fn is_link_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '-' | '_' | '.' | '%' | '\\')
}

/// Whether the text has a link or a web address.
pub(super) fn has_address(text: &str) -> bool {
    text.contains("://") || find_link(text).is_some()
}

pub(super) fn is_email(cell: &str) -> bool {
    let is_address = cell.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'));
    is_address && !cell.contains(char::is_whitespace) && !has_address(cell)
}

/// Whether the cell is a date or a time. A student number such as `2026-0417` is neither.
pub(super) fn is_timestamp(cell: &str) -> bool {
    let has_clock = cell.as_bytes().windows(3).any(|three| matches!(three, [b'0'..=b'9', b':', b'0'..=b'9']));
    let is_date = |word: &str| {
        let parts = || word.split(['-', '/', '.']);
        parts().count() == 3 && parts().all(|part| [1, 2, 4].contains(&part.len()) && part.parse::<u16>().is_ok())
    };
    // Italian writes a time like a date: 10.15.00.
    cell.split(' ').all(is_date) || (has_clock && cell.matches(char::is_alphabetic).count() <= "PM GMT".len())
}

/// Whether the cell is a date or a time, even one with words: "Monday, 2 March 2026, 10:10 AM".
pub(super) fn is_date_in_any_form(cell: &str) -> bool {
    let numbers = || cell.split(|other: char| !other.is_numeric()).filter(|number| !number.is_empty());
    let has_year = numbers().any(|number| number.chars().count() == 4);
    is_timestamp(cell) || (has_year && numbers().count() >= 4 && cell.contains(' ') && !has_address(cell))
}

/// Whether the cell is a grade such as `100.00`, `7,5` or `80%`. A whole number could be a student number.
pub(super) fn is_grade(cell: &str) -> bool {
    let is_short_number = |part: &str| (1..=5).contains(&part.len()) && part.parse::<u32>().is_ok();
    let is_fraction = |text: &str| {
        text.split_once(['.', ',']).is_some_and(|(a, b)| a.len() <= 3 && is_short_number(a) && is_short_number(b))
    };
    is_fraction(cell) || cell.strip_suffix('%').is_some_and(|number| is_short_number(number) || is_fraction(number))
}

/// Iterates over the rows, including empty ones.
pub(super) fn rows<'a>(lines: &'a [&'a str]) -> impl Iterator<Item = Row> + 'a {
    let table = SEPARATORS.into_iter().find_map(|separator| Some((separator, table_width(lines, separator)?)));
    let usual = table.map(|(separator, _)| separator).or_else(|| usual_separator(lines));
    split_rows(lines, usual, move |line| {
        let in_table =
            table.and_then(|(separator, width)| split_quoted(line, separator).filter(|it| it.len() == width));
        in_table.unwrap_or_else(|| match separator_of(line).or(usual) {
            Some(separator) => split_line(line, separator),
            None => vec![line.trim().to_owned()],
        })
    })
}

/// Splits rows that span several lines at `separator`, and all others with `split`.
fn split_rows<'a>(
    lines: &'a [&'a str],
    separator: Option<char>,
    split: impl Fn(&str) -> Vec<String> + 'a,
) -> impl Iterator<Item = Row> + 'a {
    let mut next = 0;
    std::iter::from_fn(move || {
        let (first, line) = (lines.get(next)?, next + 1);
        let spanning = separator.and_then(|separator| spanning_row(&lines[next..], separator));
        let (length, cells) = spanning.unwrap_or_else(|| (1, split(first)));
        next += length;
        Some(Row { line, cells })
    })
}

/// Returns the number of columns, if a row above the first link is as wide as most rows with a link. In such a table, a
/// link's cell may hold any text. Moodle puts HTML there, with commas and semicolons.
fn table_width(lines: &[&str], separator: char) -> Option<usize> {
    let rows = split_rows(lines, Some(separator), move |line| split_line(line, separator)).take(SAMPLE_ROWS);
    let shapes: Vec<_> = rows.map(|row| (row.cells.len(), row.link_column().is_some())).collect();
    let linked = || shapes.iter().filter(|(_, has_link)| *has_link);
    let is_usual = |width: &usize| 2 * linked().filter(|(other, _)| other == width).count() > linked().count();
    shapes
        .iter()
        .take_while(|(_, has_link)| !has_link)
        .map(|(width, _)| *width)
        .filter(|width| *width > 1)
        .find(is_usual)
}

/// Returns the separator that gives the line's link a cell of its own.
fn separator_of(line: &str) -> Option<char> {
    let is_link = |cell: &String| !cell.contains(SEPARATORS) && cell.split_whitespace().next().is_some_and(has_address);
    let mut present = SEPARATORS.into_iter().filter(|separator| line.contains(*separator));
    present.find(|separator| split_line(line, *separator).iter().any(is_link))
}

/// Returns the most common separator next to the links or, failing that, a separator that every line has.
fn usual_separator(lines: &[&str]) -> Option<char> {
    let found: Vec<_> = lines.iter().filter(|line| has_address(line)).filter_map(|line| separator_of(line)).collect();
    let count = |separator: &char| found.iter().filter(|found| *found == separator).count();
    let is_everywhere = |separator: &char| {
        lines.first().is_some_and(|header| !has_address(header))
            && lines.iter().all(|line| line.trim().is_empty() || line.contains(*separator))
    };
    if found.is_empty() { SEPARATORS.into_iter().find(is_everywhere) } else { SEPARATORS.into_iter().max_by_key(count) }
}

/// Reads a row in which a quoted cell has line breaks. Returns its number of lines and its cells.
fn spanning_row(lines: &[&str], separator: char) -> Option<(usize, Vec<String>)> {
    let is_unbalanced = |line: &&str| line.matches('"').count() % 2 == 1;
    lines.first().filter(|first| is_unbalanced(first) && split_quoted(first, separator).is_none())?;
    let length = lines.iter().take(MAX_ROW_LINES).skip(1).position(is_unbalanced)? + 2;
    let cells = split_quoted(&lines[..length].join("\n"), separator)?;
    let swallows_rows = lines[..length].iter().filter(|line| find_link(line).is_some()).count() > 1
        && cells.iter().any(|cell| cell.contains('\n') && find_link(cell).is_some());
    (!swallows_rows).then_some((length, cells))
}

fn split_line(line: &str, separator: char) -> Vec<String> {
    let unquoted = || line.split(separator).map(|cell| cell.trim().trim_matches('"').to_owned()).collect();
    split_quoted(line, separator).unwrap_or_else(unquoted)
}

/// Splits by the rules of CSV. Returns `None` if a quote is never closed.
fn split_quoted(text: &str, separator: char) -> Option<Vec<String>> {
    let (mut cells, mut cell, mut is_quoted) = (Vec::new(), String::new(), false);
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            '"' if is_quoted && characters.next_if_eq(&'"').is_some() => cell.push('"'),
            '"' if is_quoted || cell.is_empty() => is_quoted = !is_quoted,
            _ if character == separator && !is_quoted => cells.push(std::mem::take(&mut cell).trim_end().to_owned()),
            _ if character.is_whitespace() && cell.is_empty() => {}
            _ => cell.push(character),
        }
    }
    cells.push(cell.trim_end().to_owned());
    (!is_quoted).then_some(cells)
}
