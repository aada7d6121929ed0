//! Finds the header row of a class list, and the columns that hold the names and student numbers.

use super::cells::{Row, has_address, is_date_in_any_form, is_email, is_grade, is_timestamp};
use crate::i18n::columns::{
    FOREIGN_QUALIFIERS, ID_PHRASES, ID_TITLES, LEARNER_TITLES, LINK_WORDS, NAME_WORDS, OTHER_TITLES, PART_QUALIFIERS,
    PART_WORDS, SOLUTION_PHRASES,
};
use std::collections::BTreeSet;

/// The number of rows that may precede the header.
pub(super) const MAX_TITLE_ROWS: usize = 20;

/// A grading worksheet has at least an identifier, a status, a grade, a date and the learner's text.
const MIN_WORKSHEET_COLUMNS: usize = 5;

/// What a column's title says about its cells.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Column {
    Name,
    NamePart,
    NoName,
    Unknown,
}

/// Returns the index of the header among `rows`.
pub(super) fn find_header(rows: &[Row]) -> Option<usize> {
    let linked: Vec<_> = rows.iter().filter(|row| row.link_column().is_some()).collect();
    let link_column = linked.first().and_then(|row| row.link_column());
    let titles_link = |row: &Row| link_column.and_then(|column| row.cells.get(column)).is_some_and(|it| !it.is_empty());
    let top = rows.iter().take(MAX_TITLE_ROWS + 1).take_while(|row| row.link_column().is_none()).enumerate();
    let headers = top
        .filter(|(_, row)| !row.cells.iter().any(|cell| is_email(cell) || is_timestamp(cell)))
        .filter(|(_, row)| has_known_titles(row) || (titles_link(row) && stands_above_data(row, &linked)));
    // A title row such as "Course name:,Databases," can look like a header too.
    headers.min_by_key(|(_, row)| (row.filled().count() < 2, !titles_link(row))).map(|(index, _)| index)
}

/// Returns the index of the first row with a link, if that row is a header all the same. A wrong guess would drop a
/// learner, so this needs an exact title or a word above a column of times. A vaguer title will do if the link stands
/// in a sentence, as it does in a question.
pub(super) fn linked_header(rows: &[Row]) -> Option<usize> {
    let index = rows.iter().take(MAX_TITLE_ROWS + 1).position(|row| row.link_column().is_some())?;
    let (row, below) = (&rows[index], &rows[index + 1..]);
    let is_question = row.cells.iter().any(|cell| has_address(cell) && cell.contains(char::is_whitespace));
    let is_title = |cell: &String| {
        let is_vague_title = || is_one_of(cell, LEARNER_TITLES) || mentions(cell, NAME_WORDS) || has_id_phrase(cell);
        [NAME_WORDS, PART_WORDS, OTHER_TITLES].iter().any(|titles| is_one_of(cell, titles))
            || (is_question && !has_address(cell) && is_vague_title())
    };
    let has_time = |row: &Row, column: usize| row.cells.get(column).is_some_and(|cell| is_timestamp(cell));
    let has_rows = below.len() > usize::from(!is_question);
    let is_above_times = |(column, cell): (usize, &String)| {
        cell.contains(char::is_alphabetic) && has_rows && below.iter().all(|row| has_time(row, column))
    };
    let has_data = row.cells.iter().any(|cell| is_email(cell) || is_timestamp(cell));
    let is_header = row.cells.iter().any(is_title) || row.cells.iter().enumerate().any(is_above_times);
    (is_header && !has_data && find_header(&rows[..index]).is_none()).then_some(index)
}

/// Qualtrics writes three header rows: the columns' codes, their titles, and their ids as JSON. Keeps the titles.
pub(super) fn without_codes(mut rows: Vec<Row>) -> Vec<Row> {
    if rows.get(2).is_some_and(|row| row.cells.iter().all(|cell| cell.contains("\"ImportId\""))) {
        rows.remove(2);
        rows.remove(0);
    }
    rows
}

fn has_id_phrase(title: &str) -> bool {
    let letters = letters(title);
    ID_PHRASES.split(' ').any(|phrase| letters.contains(phrase)) && !mentions(title, LINK_WORDS)
}

pub(super) fn id_column(titles: &[String], rows: &[Row]) -> Option<usize> {
    let cells = |column: usize| rows.iter().filter_map(move |row| row.cells.get(column)).filter(|it| !it.is_empty());
    // Microsoft Forms counts the responses in a column titled "ID", before the time at which each began.
    let is_before_times = |column: usize| cells(column + 1).next().is_some_and(|cell| is_timestamp(cell));
    let is_counter = |column: usize| (column == 0 && is_before_times(column)) || cells(column).any(|cell| cell == "1");
    let has_ids = |column: usize, word| cells(column).next().is_some() && (word != "id" || !is_counter(column));
    let titled = |word| (0..titles.len()).find(|column| is_one_of(&titles[*column], word) && has_ids(*column, word));
    (0..titles.len()).find(|column| has_id_phrase(&titles[*column])).or_else(|| ID_TITLES.split(' ').find_map(titled))
}

/// Whether the column quotes the teacher's solution, as Moodle's report of responses can.
pub(super) fn is_solution_title(title: &str) -> bool {
    SOLUTION_PHRASES.split(' ').any(|phrase| letters(title).starts_with(phrase))
}

fn has_known_titles(row: &Row) -> bool {
    let is_known = |cell: &str| {
        [NAME_WORDS, PART_WORDS, LINK_WORDS, LEARNER_TITLES, OTHER_TITLES].iter().any(|titles| is_one_of(cell, titles))
    };
    let has = |words| row.cells.iter().any(|cell| mentions(cell, words));
    let starts_with_title =
        row.filled().next().is_some_and(|first| is_known(first) || first.split_whitespace().all(is_known));
    let has_several = row.filled().filter(|cell| is_known(cell)).count() > 1;
    starts_with_title
        || has_several
        || ((has(NAME_WORDS) || has(PART_WORDS)) && (has(LINK_WORDS) || row.filled().count() > 1))
}

/// Whether the row has a word where every row with a link has a time, an e-mail address, a number or a pseudonym.
/// This finds the header of a form in any language.
fn stands_above_data(row: &Row, linked: &[&Row]) -> bool {
    let is_data =
        |cell: &String| is_email(cell) || is_date_in_any_form(cell) || is_grade(cell) || cell.parse::<u64>().is_ok();
    let is_word = |cell: &str| cell.contains(char::is_alphabetic) && !cell.contains(char::is_numeric);
    let has_data = |column: usize| {
        linked.iter().all(|row| row.cells.get(column).is_some_and(is_data))
            || (linked.len() > 1 && has_pseudonyms(linked, column))
    };
    row.filled().count() == row.cells.len()
        && row.cells.iter().enumerate().any(|(column, cell)| is_word(cell) && has_data(column))
}

fn cells_of<'a>(rows: &'a [&Row], column: usize) -> impl Iterator<Item = &'a str> {
    rows.iter().map(move |row| row.cells.get(column).map_or("", String::as_str))
}

/// Whether all cells of the column are the same word with a number, as in "Participant 11".
fn has_pseudonyms(rows: &[&Row], column: usize) -> bool {
    let words: BTreeSet<_> = cells_of(rows, column).map(|cell| cell.trim_matches(char::is_numeric)).collect();
    let is_word = |word: &&str| word.matches(char::is_alphabetic).count() > 1 && !word.contains(char::is_numeric);
    let numbered: BTreeSet<_> = cells_of(rows, column).filter(|cell| cell.contains(char::is_numeric)).collect();
    words.len() == 1 && words.iter().all(is_word) && numbered.len() == rows.len()
}

/// Finds the names in a grading worksheet of any language. It begins with a pseudonym. Unless the marking is blind, the
/// name follows, and later the e-mail address.
fn worksheet_names(width: usize, linked: &[&Row]) -> Option<usize> {
    let find = |is_it: fn(&str) -> bool| (0..width).find(|column| cells_of(linked, *column).all(is_it));
    find(is_grade)
        .or(find(is_date_in_any_form))
        .filter(|_| width >= MIN_WORKSHEET_COLUMNS && has_pseudonyms(linked, 0))?;
    Some(usize::from(find(is_email).is_some_and(|column| column > 1)))
}

/// Keeps dates, grades and statuses out of a name that has to be guessed. A status is a text that many learners share,
/// while another column tells them apart.
fn rule_out_by_content(columns: &mut [Column], linked: &[&Row]) {
    let Some(link_column) = linked.first().and_then(|row| row.link_column()) else { return };
    // Visiting only the columns that every row has keeps the work within the size of the list.
    let width = linked.iter().map(|row| row.cells.len()).fold(columns.len(), usize::min);
    let columns = &mut columns[..width];
    let is_no_name = |cell: &str| is_date_in_any_form(cell) || is_grade(cell) || is_email(cell) || cell == "-";
    let has_no_names = |index: usize| {
        cells_of(linked, index).any(is_no_name)
            && cells_of(linked, index).all(|cell| cell.is_empty() || is_no_name(cell))
    };
    let distinct = |index: usize| cells_of(linked, index).collect::<BTreeSet<_>>().len();
    // A short number may only count the responses of one learner.
    let is_counter = |index: usize| cells_of(linked, index).all(|cell| cell.len() < 4 && cell.parse::<u16>().is_ok());
    let is_shared = |index: usize| 2 * distinct(index) <= linked.len();
    let mut before_link =
        columns.iter().enumerate().take(link_column).filter(|(_, column)| **column == Column::Unknown);
    let has_names = before_link.any(|(index, _)| !has_no_names(index) && !is_counter(index) && !is_shared(index));
    for (index, column) in columns.iter_mut().enumerate() {
        if has_no_names(index) || (has_names && index < link_column && is_shared(index)) {
            *column = Column::NoName;
        }
    }
}

pub(super) fn columns(titles: &[String], rows: &[Row]) -> Vec<Column> {
    let column = |title: &String| {
        let has = |words| mentions(title, words);
        match has(NAME_WORDS) || has(PART_WORDS) {
            true if has(LINK_WORDS) || has(FOREIGN_QUALIFIERS) => Column::Unknown,
            true if has(PART_WORDS) || has(PART_QUALIFIERS) => Column::NamePart,
            true => Column::Name,
            false if is_one_of(title, OTHER_TITLES) => Column::NoName,
            false => Column::Unknown,
        }
    };
    let mut columns: Vec<_> = titles.iter().map(column).collect();
    let linked: Vec<_> = rows.iter().filter(|row| row.link_column().is_some()).collect();
    let titled = |word| titles.iter().position(|title| is_one_of(title, word));
    let learner = LEARNER_TITLES.split(' ').find_map(titled);
    if let Some(learner) = learner.filter(|_| !columns.iter().any(|column| column.has_name())) {
        columns[learner] = Column::Name;
    }
    // An anonymous form has a column for names, and leaves it empty.
    for (index, column) in columns.iter_mut().enumerate().filter(|(_, column)| column.has_name()) {
        if rows.iter().all(|row| row.cells.get(index).is_none_or(String::is_empty)) {
            *column = Column::NoName;
        }
    }
    if !columns.iter().any(|column| column.has_name()) {
        match worksheet_names(titles.len(), &linked).filter(|column| columns[*column] == Column::Unknown) {
            Some(column) => columns[column] = Column::Name,
            None => rule_out_by_content(&mut columns, &linked),
        }
    }
    columns
}

impl Column {
    pub fn has_name(self) -> bool {
        matches!(self, Self::Name | Self::NamePart)
    }
}

fn is_one_of(cell: &str, titles: &str) -> bool {
    let letters = letters(cell);
    titles.split(' ').any(|title| title == letters)
}

fn letters(cell: &str) -> String {
    cell.to_lowercase().replace(|other: char| !other.is_alphanumeric(), "")
}

fn mentions(cell: &str, words: &str) -> bool {
    // Chinese has no spaces between words. A single character could be a part of any word.
    let is_unspaced = |word: &str| word.chars().filter(|letter| *letter >= '\u{3000}').count() > 1;
    cell.split(|other: char| !other.is_alphabetic()).any(|word| is_one_of(word, words))
        || words.split(' ').any(|word| is_unspaced(word) && cell.contains(word))
}
