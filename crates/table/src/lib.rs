//! Splits a text into rows of cells. States and class lists share this, and each knows what its rows mean.

use paxos_i18n::Lang;
use paxos_i18n::fill::fill;
use paxos_i18n::start::PasteWords;

/// The start of a text decides its separator.
const SAMPLE_BYTES: usize = 64 << 10;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Separator {
    Tab,
    /// A Markdown table, or one that is drawn with lines.
    Bar,
    Semicolon,
    Comma,
    /// Two spaces or more.
    Aligned,
    Space,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TableRow {
    /// The row's first line, counted from 1.
    pub line: usize,
    pub cells: Vec<String>,
}

/// A quotation mark in this line would swallow the rows below it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OpenQuote(pub usize);

impl OpenQuote {
    pub fn sentence(self, lang: Lang) -> String {
        fill(PasteWords::of(lang).open_quote, &[("line", &self.0)])
    }
}

impl TableRow {
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    pub fn filled(&self) -> impl Iterator<Item = &str> + Clone {
        self.cells.iter().map(String::as_str).filter(|cell| !cell.is_empty())
    }

    /// Whether the row is empty, a ruler, or Excel's `sep=;`. A short dash may also stand for a blank cell, so it makes
    /// a ruler only where Markdown expects one.
    fn is_blank(&self, is_below_heading: bool) -> bool {
        let is_ruler = |cell: &str| cell.chars().all(|sign| "-:+= ".contains(sign) || ('─'..='╿').contains(&sign));
        self.filled().next().is_none_or(|first| {
            first.starts_with("sep=") || (is_below_heading || first.chars().count() > 2) && self.filled().all(is_ruler)
        })
    }

    /// A row of data without a name starts with a number, a bracket or a dash.
    fn may_be_heading(&self) -> bool {
        let first = self.cell(0).trim_start_matches(['*', '`', '#']);
        self.cells.len() > 1 && first.chars().next().is_none_or(char::is_alphabetic)
    }
}

impl Separator {
    /// Returns the separator that splits the most lines. That is never a single space, which only a heading can ask
    /// for.
    pub fn of(text: &str) -> Self {
        let sample = &text[..text.floor_char_boundary(SAMPLE_BYTES)];
        let split_lines = |separator: &Self| -> usize {
            let rows = separator.split(sample).filter(|(row, _)| row.cells.len() > 1);
            rows.map(|(_, source)| source.lines().count()).sum()
        };
        // The last one wins a tie.
        [Self::Aligned, Self::Comma, Self::Semicolon, Self::Bar, Self::Tab]
            .into_iter()
            .max_by_key(split_lines)
            .unwrap_or(Self::Tab)
    }

    /// Iterates over the rows that have content. The lines must end with line feeds.
    pub fn rows(self, text: &str) -> impl Iterator<Item = Result<TableRow, OpenQuote>> {
        let checked = |(mut row, source): (TableRow, &str)| {
            let is_closed = |cell: &String| source.contains(&format!("\"{}\"", cell.replace('"', "\"\"")));
            if !row.cells.iter().filter(|cell| cell.contains('\n')).all(is_closed) {
                return Err(OpenQuote(row.line));
            }
            row.cells.iter_mut().for_each(|cell| *cell = cell.trim().to_owned());
            row.cells.truncate(row.cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1));
            Ok(row)
        };
        let mut is_below_heading = false;
        self.split(text).map(checked).filter(move |row| {
            let Ok(row) = row else { return true };
            !row.is_blank(std::mem::replace(&mut is_below_heading, self == Self::Bar && row.may_be_heading()))
        })
    }

    /// Iterates over the rows, each with its source.
    fn split(self, text: &str) -> Box<dyn Iterator<Item = (TableRow, &str)> + '_> {
        let cells: fn(&str) -> Vec<&str> = match self {
            Self::Tab => return Box::new(records(text, b'\t')),
            Self::Semicolon => return Box::new(records(text, b';')),
            Self::Comma => return Box::new(records(text, b',')),
            Self::Bar => |line| line.trim_prefix('|').split('|').collect(),
            Self::Aligned => |line| line.split("  ").filter(|cell| !cell.is_empty()).collect(),
            Self::Space => |line| line.split_whitespace().collect(),
        };
        Box::new((1..).zip(text.lines()).map(move |(line, source)| {
            (TableRow { line, cells: cells(source.trim()).into_iter().map(str::to_owned).collect() }, source)
        }))
    }
}

fn records(text: &str, delimiter: u8) -> impl Iterator<Item = (TableRow, &str)> {
    let mut builder = csv::ReaderBuilder::new();
    let mut reader = builder.delimiter(delimiter).has_headers(false).flexible(true).from_reader(text.as_bytes());
    let mut record = csv::StringRecord::new();
    std::iter::from_fn(move || {
        let start = reader.position().clone();
        reader.read_record(&mut record).ok().filter(|has_more| *has_more)?;
        let read = &text[start.byte() as usize..reader.position().byte() as usize];
        // The reader skips empty lines as a part of the next record.
        let source = read.trim_start_matches('\n');
        let line = start.line() as usize + read.len() - source.len();
        Some((TableRow { line, cells: record.iter().map(str::to_owned).collect() }, source))
    })
}
