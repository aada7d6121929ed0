//! Finds the names and links in a class list, whether it was typed or exported from a form or a spreadsheet.

use super::MarkError;
use super::cells::{Row, find_link, find_links, has_address, is_email, is_timestamp, link_word, rows};
use super::header::{
    Column, MAX_TITLE_ROWS, columns, find_header, id_column, is_solution_title, linked_header, without_codes,
};
use crate::course::practice::Round;
use crate::i18n::naming::shortened;
use paxos_session::scenario::link::{LinkError, RunLink, decode};
use std::collections::BTreeMap;

pub const MAX_LIST_BYTES: usize = 16 << 20;
/// The maximum number of learners in a list.
pub const MAX_ROWS: usize = 5_000;
/// The number of links that are read from one row.
const MAX_LINKS: usize = 20;
/// The width at which a name is cut off.
const MAX_NAME_CELLS: usize = 200;

/// One learner's row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Submission {
    /// The 1-based line in the list.
    pub line: usize,
    pub name: Option<String>,
    /// The student number, if the list has a column for it.
    pub id: Option<String>,
    pub email: Option<String>,
    /// Whether another row has the same name and student number.
    pub(super) is_repeated: bool,
    links: Vec<ListedLink>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct ListedLink {
    /// The link from its `p1.` or `r1.` on, with the text that follows it in its cell.
    text: String,
    /// Whether its column has the same text for every learner, as the column with the question has.
    is_in_every_row: bool,
}

impl Submission {
    /// Decodes each link, and says whether every row has it.
    pub(super) fn links(&self) -> impl Iterator<Item = (Result<RunLink, LinkError>, bool)> {
        // The rest of the cell is usually a remark, but it can be the rest of a wrapped link.
        let decoded = |text: &str| decode(link_word(text)).or_else(|error| decode(text).map_err(|_| error));
        let runs = self.links.iter().filter(|link| !link.is_round());
        runs.map(move |link| (decoded(&link.text), link.is_in_every_row))
    }

    /// Reads each round of practice. A broken one is `None`.
    pub(super) fn rounds(&self) -> impl Iterator<Item = Option<Round>> {
        self.links.iter().filter(|link| link.is_round()).map(|link| Round::parse(link_word(&link.text)))
    }
}

impl ListedLink {
    fn is_round(&self) -> bool {
        self.text.starts_with('r')
    }
}

/// Reads a class list. A row without a link is kept, so that no learner goes unnoticed.
///
/// # Errors
/// Fails if the list has no learners, or exceeds [`MAX_ROWS`] or [`MAX_LIST_BYTES`].
pub fn read_class_list(text: &str) -> Result<Vec<Submission>, MarkError> {
    if text.len() > MAX_LIST_BYTES {
        return Err(MarkError::ListTooLarge);
    }
    let text = text.replace("\r\n", "\n").replace('\u{feff}', "");
    let lines: Vec<_> = text.split(['\n', '\r', '\u{2028}', '\u{2029}']).collect();
    let rows = filled_rows(&lines);
    let (start, titles) = find_header(&rows).map_or((0, &[][..]), |index| (index + 1, &rows[index].cells[..]));
    let learners: Vec<_> = rows[start..].iter().filter(|row| row.cells != titles).collect();
    let layout = Layout {
        columns: columns(titles, &rows[start..]),
        id: id_column(titles, &rows[start..]),
        constant: constant_columns(&learners),
        solutions: (0..titles.len()).filter(|column| is_solution_title(&titles[*column])).collect(),
    };
    let mut list: Vec<Submission> = Vec::new();
    for row in learners {
        let read = submission(row, &layout);
        let is_bare_link = row.cells.len() == 1 && read.name.is_none() && read.email.is_none();
        match list.last_mut() {
            Some(above) if is_bare_link && above.links.is_empty() && above.line + 1 == row.line => {
                above.links = read.links
            }
            _ => list.push(read),
        }
    }
    flag_repeated_names(&mut list);
    match list.len() {
        0 => Err(MarkError::EmptyList),
        1..=MAX_ROWS => Ok(list),
        _ => Err(MarkError::ListTooLarge),
    }
}

/// What the columns of a list hold.
struct Layout {
    columns: Vec<Column>,
    id: Option<usize>,
    /// The result of [`constant_columns`].
    constant: Vec<usize>,
    /// The columns with the teacher's solution.
    solutions: Vec<usize>,
}

/// Splits the lines into rows. Takes the links out of the header, where some forms quote the question.
fn filled_rows(lines: &[&str]) -> Vec<Row> {
    // A learner takes two rows if the link stands below the name.
    let max_rows = 2 * (MAX_ROWS + MAX_TITLE_ROWS + 1);
    let split = |lines: &[&str]| without_codes(rows(lines).filter(has_content).take(max_rows).collect());
    let found = split(lines);
    let Some(header) = linked_header(&found) else { return found };
    let (start, end) = (found[header].line - 1, found.get(header + 1).map_or(lines.len(), |next| next.line - 1));
    let unlinked = |line: &&str| {
        let links = find_links(line).take(MAX_LINKS);
        links.fold((*line).to_owned(), |line, link| line.replace(link_word(link), " link"))
    };
    let titles: Vec<String> = lines[start..end].iter().map(unlinked).collect();
    split(&[&lines[..start], &titles.iter().map(String::as_str).collect::<Vec<_>>(), &lines[end..]].concat())
}

/// Returns the columns that have the same link in every row, if another column has links too.
fn constant_columns(learners: &[&Row]) -> Vec<usize> {
    let linked = |row: &Row| row.cells.iter().filter(|cell| find_link(cell).is_some()).count();
    let [first, _, ..] = learners else { return Vec::new() };
    if learners.iter().all(|row| linked(row) < 2) {
        return Vec::new();
    }
    let is_constant = |column: &usize| learners.iter().all(|row| row.cells.get(*column) == first.cells.get(*column));
    let with_link = first.cells.iter().enumerate().filter(|(_, cell)| find_link(cell).is_some());
    with_link.map(|(column, _)| column).take(MAX_LINKS).filter(is_constant).collect()
}

fn flag_repeated_names(list: &mut [Submission]) {
    let mut rows_by_name = BTreeMap::<_, Vec<_>>::new();
    for row in list {
        if let Some(name) = row.name.as_ref().or(row.email.as_ref()) {
            rows_by_name.entry((name.to_lowercase(), row.id.clone())).or_default().push(row);
        }
    }
    rows_by_name.into_values().filter(|rows| rows.len() > 1).flatten().for_each(|row| row.is_repeated = true);
}

/// Whether the row is more than separators, a ruler, a comment, Excel's `sep=;` or Canvas's row of points.
fn has_content(row: &Row) -> bool {
    let is_remark =
        |first: &String| first.starts_with("# ") || first.starts_with("sep=") || first.as_str() == "Points Possible";
    row.filled().next().is_some_and(|first| !is_remark(first) || row.filled().any(|cell| has_address(cell)))
}

fn submission(row: &Row, Layout { columns, id, constant, solutions }: &Layout) -> Submission {
    let own_cells = row.cells.iter().enumerate().filter(|(column, _)| !solutions.contains(column));
    let links = own_cells.flat_map(|(column, cell)| {
        let is_in_every_row = constant.contains(&column);
        find_links(cell).map(move |text| ListedLink { text: text.to_owned(), is_in_every_row })
    });
    let named = || row.cells.iter().zip(columns).filter(|(_, column)| column.has_name());
    // If the learner gave no name, the other cells would make up a false one.
    let is_left_blank = named().count() > 0 && named().all(|(cell, _)| cell.is_empty());
    Submission {
        line: row.line,
        name: titled_name(&row.cells, columns).or_else(|| guessed_name(&row.cells, columns).filter(|_| !is_left_blank)),
        id: joined(id.and_then(|column| row.cells.get(column)).map(|cell| without_address(cell)).into_iter()),
        email: joined(row.cells.iter().map(String::as_str).filter(|cell| is_email(cell)).take(1)),
        is_repeated: false,
        links: links.take(MAX_LINKS).collect(),
    }
}

/// Joins the parts of the name. A form may record the name and also ask for it, so only one whole name counts. Beside a
/// single part, it is the other part: German lists have "Name" and "Vorname".
fn titled_name(cells: &[String], columns: &[Column]) -> Option<String> {
    let cells = cells.iter().map(|cell| without_address(cell)).zip(columns).filter(|(cell, _)| !cell.is_empty());
    let mut needs_whole = cells.clone().filter(|(_, column)| **column == Column::NamePart).count() < 2;
    joined(cells.filter_map(|(cell, column)| match column {
        Column::NamePart => Some(cell),
        Column::Name => std::mem::take(&mut needs_whole).then_some(cell),
        Column::NoName | Column::Unknown => None,
    }))
}

/// Takes the name from the cells before the link or, failing that, from any other cell.
fn guessed_name(cells: &[String], columns: &[Column]) -> Option<String> {
    let cells = cells.iter().enumerate().filter(|(index, _)| columns.get(*index) != Some(&Column::NoName));
    let cells: Vec<_> = cells.map(|(_, cell)| cell.as_str()).collect();
    // In a row without a link, the last cell is whatever the learner wrote instead.
    let link = cells.iter().position(|cell| has_address(cell)).unwrap_or(cells.len().saturating_sub(1));
    let before = cells[..link].iter().filter(|cell| !is_timestamp(cell)).flat_map(|cell| name_words(cell));
    // A typed "Lee, Ann LINK" has half of the name in the link's cell.
    let is_typed = |cell: &&&str| columns.is_empty() && has_address(cell) && cell.starts_with(without_address(cell));
    let beside = cells.get(link).filter(is_typed).map(|cell| without_address(cell)).filter(|text| !text.contains('<'));
    match joined(before) {
        Some(name) => joined(std::iter::once(name.as_str()).chain(beside)),
        None => {
            let others = cells[link..].iter().map(|cell| without_address(cell));
            let mut others = others.enumerate().filter(|(index, cell)| *index == 0 || !is_timestamp(cell));
            // The HTML around a link is no name.
            others.find_map(|(_, cell)| joined(name_words(cell)).filter(|name| !name.starts_with('<')))
        }
    }
}

/// Leaves out times and e-mail addresses.
fn name_words(text: &str) -> impl Iterator<Item = &str> {
    let is_time = move |word: &str| is_timestamp(word) || (["AM", "PM"].contains(&word) && text.contains(':'));
    text.split_whitespace()
        .filter(move |word| !is_email(word) && !is_time(word.trim_matches(['[', ']', '(', ')', ','])))
}

/// Returns the text before the cell's link or, if there is none, the text after the link.
fn without_address(cell: &str) -> &str {
    let is_gap = |character: char| character.is_whitespace() || character == '：';
    let Some(word) = cell.split(is_gap).find(|word| has_address(word)) else { return cell };
    // A scheme or a `#` after the first link or `://` belongs to a later address.
    let head = &word[..word.len() - find_link(word).map_or(0, str::len)];
    let head = head.split_inclusive("://").next().unwrap_or_default();
    let start = ["https://", "http://"].iter().find_map(|scheme| head.find(scheme));
    let address = &word[start.or_else(|| head.find('#').filter(|_| !word.contains('/'))).unwrap_or(0)..];
    let (before, after) = cell.split_once(address).unwrap_or_default();
    let is_filler = |character: char| is_gap(character) || ":,;-–—<([\"“”".contains(character);
    match before.trim_end_matches(is_filler).trim_start_matches(['"', '“']) {
        "" if has_address(after) => "",
        "" => after.trim_matches(is_filler),
        name => name,
    }
}

/// Joins the parts of a name on one line. Removes characters that could take over a terminal or reverse a row.
fn joined<'a>(parts: impl Iterator<Item = &'a str>) -> Option<String> {
    let is_gap = |character: char| {
        character.is_whitespace()
            || character.is_control()
            || matches!(character, '\u{200b}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let words: Vec<_> = parts.flat_map(|part| part.split(is_gap)).filter(|word| !word.is_empty()).collect();
    (!words.is_empty()).then(|| shortened(&words.join(" "), MAX_NAME_CELLS))
}
