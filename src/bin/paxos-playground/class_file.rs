//! Reads the file of a class list as text: plain text in any encoding, an Excel workbook, or a zip with either.

use super::describe::first_few;
use super::input;
use super::output::{self, CliError};
use calamine::{Data, Hyperlink, Reader, Xlsx, XlsxError};
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use paxos_presentation::course::mark::{MAX_LIST_BYTES, MarkError};
use paxos_presentation::i18n::Lang;
use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::io::{self, Cursor, Read};
use zip::ZipArchive;

const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";
/// The maximum size of a zip's or a workbook's contents. XML is several times larger than the text in it.
const MAX_UNPACKED_BYTES: u64 = 8 * MAX_LIST_BYTES as u64;
const LIST_EXTENSIONS: [&str; 4] = [".csv", ".tsv", ".txt", ".xlsx"];

type Archive<'a> = ZipArchive<Cursor<&'a [u8]>>;

/// A text file's content, or the sheets of a workbook that are not empty.
pub enum ClassFile {
    Text(String),
    Workbook(Vec<Sheet>),
}

pub struct Sheet {
    pub name: String,
    /// Empty for a sheet without links, unless it is the first.
    pub text: String,
}

/// Returns the file's name for messages, and its content. `encoding` overrides the detected one.
pub fn read(file: &OsStr, encoding: Option<&'static Encoding>) -> Result<(String, ClassFile), CliError> {
    let (name, bytes) = input::bytes_up_to(file, MAX_LIST_BYTES)?;
    let reader = ListReader { name: &name, encoding };
    let content = reader.content(&bytes, true).map_err(|cause| CliError(format!("{name}: {cause}")))?;
    Ok((name, content))
}

struct ListReader<'a> {
    name: &'a str,
    encoding: Option<&'static Encoding>,
}

impl ListReader<'_> {
    fn content(&self, bytes: &[u8], may_be_zip: bool) -> Result<ClassFile, String> {
        if !bytes.starts_with(ZIP_SIGNATURE) {
            return self.decoded(bytes).map(ClassFile::Text);
        }
        let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        let names = checked_names(&mut archive)?;
        if names.iter().any(|name| name == "xl/workbook.xml") {
            return sheets(bytes).map(ClassFile::Workbook);
        }
        // macOS adds a hidden twin of each file.
        let is_list = |name: &&String| {
            let file = name.rsplit('/').next().unwrap_or_default().to_ascii_lowercase();
            may_be_zip && !file.starts_with('.') && LIST_EXTENSIONS.iter().any(|ending| file.ends_with(ending))
        };
        match names.iter().filter(is_list).map(String::as_str).collect::<Vec<_>>()[..] {
            [] => Err("this file has no class list. Save the spreadsheet as CSV or .xlsx.".to_owned()),
            [only] => {
                let mut list = Vec::new();
                archive.by_name(only).map_err(damaged)?.read_to_end(&mut list).map_err(damaged)?;
                self.content(&list, false)
            }
            ref several => Err(format!("this zip has several lists: {}. Unpack it, and pass one.", first_few(several))),
        }
    }

    fn decoded(&self, bytes: &[u8]) -> Result<String, String> {
        let known = self.encoding.or_else(|| unicode_encoding(bytes));
        let (text, used, _) = known.unwrap_or_else(|| guessed_encoding(bytes)).decode(bytes);
        // A stray zero byte in one learner's row must not reject the list, so look only at the file's signature.
        if text.starts_with("%PDF") || text.chars().take(16).any(|one| one == '\0') {
            return Err("this file is not plain text. Save the spreadsheet as CSV or .xlsx.".to_owned());
        }
        if known.is_none() {
            let note = format!("read as {}. If the names look wrong, pass --encoding.", used.name());
            output::print_note(Some(self.name), &note);
        }
        Ok(text.into_owned())
    }
}

fn sheets(bytes: &[u8]) -> Result<Vec<Sheet>, String> {
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(damaged)?;
    let (mut sheets, mut room) = (Vec::new(), MAX_LIST_BYTES);
    for name in workbook.sheet_names() {
        let text = match sheet_text(&mut workbook, &name) {
            Err(XlsxError::NotAWorksheet(_)) => continue,
            text => text.map_err(damaged)?,
        };
        if has_link(&text) {
            room = room.checked_sub(text.len()).ok_or_else(|| MarkError::ListTooLarge.text(Lang::En))?;
        }
        if !text.is_empty() {
            let text = if has_link(&text) || sheets.is_empty() { text } else { String::new() };
            sheets.push(Sheet { name, text });
        }
    }
    Ok(sheets)
}

fn damaged(error: impl std::fmt::Display) -> String {
    format!("this file cannot be unpacked ({error}). Save the spreadsheet as CSV.")
}

/// Returns the names of the entries, after measuring them. The sizes that a zip declares can be false.
fn checked_names(archive: &mut Archive<'_>) -> Result<Vec<String>, String> {
    let (mut names, mut room) = (Vec::new(), MAX_UNPACKED_BYTES);
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(damaged)?;
        names.push(entry.name().map_err(damaged)?.into_owned());
        let size = io::copy(&mut entry.take(room + 1), &mut io::sink()).map_err(damaged)?;
        let too_large = || format!("this file is too large: the limit is {} MB, unpacked.", MAX_UNPACKED_BYTES >> 20);
        room = room.checked_sub(size).ok_or_else(too_large)?;
    }
    Ok(names)
}

fn has_link(text: &str) -> bool {
    text.contains("p1.")
}

/// Returns the links to runs by row and column. A cell may show other text than its link.
fn hyperlinks(workbook: &mut Xlsx<Cursor<&[u8]>>, sheet: &str) -> Result<BTreeMap<(u32, u32), String>, XlsxError> {
    // Excel stores the part after `#` separately.
    let address = |link: &Hyperlink| Vec::from_iter(link.target.iter().chain(&link.location).cloned()).join("#");
    let all = workbook.hyperlinks_by_sheet_name(sheet)?;
    Ok(all.iter().map(|link| (link.range.start, address(link))).filter(|(_, address)| has_link(address)).collect())
}

/// Returns the link in `HYPERLINK("…", "text")`. A string has 255 characters at most, so a long link comes in parts.
fn link_in_formula(formula: &str) -> Option<String> {
    let (_, arguments) = formula.split_once("HYPERLINK(")?;
    arguments.replace(' ', "").replace("\"&\"", "").split('"').find(|part| has_link(part)).map(str::to_owned)
}

/// Writes a sheet with one line for each row and tabs between its cells. Stops once the text is too large for a list.
fn sheet_text(workbook: &mut Xlsx<Cursor<&[u8]>>, sheet: &str) -> Result<String, XlsxError> {
    let mut hidden_links = hyperlinks(workbook, sheet)?;
    let mut cells = workbook.worksheet_cells_reader(sheet)?;
    let mut rows: Vec<(u32, Vec<String>)> = Vec::new();
    let mut size = 0;
    while let Some(cell) = cells.next_cell_with_formula()?.filter(|_| size <= MAX_LIST_BYTES) {
        let ((row, column), value) = (cell.pos, Data::from(cell.value));
        let address = hidden_links.remove(&(row, column)).or_else(|| link_in_formula(&cell.formula?));
        let text = cell_text(match address {
            // Text before a link would count as a part of the name.
            Some(address) if !has_link(&value.to_string()) => Data::String(format!("{address} {value}")),
            _ => value,
        });
        if text.is_empty() {
            continue;
        }
        if rows.last().is_none_or(|(last, _)| *last != row) {
            rows.push((row, Vec::new()));
        }
        let (_, filled) = rows.last_mut().expect("the row was just added");
        let gap = (column as usize).saturating_sub(filled.len()).min(MAX_LIST_BYTES);
        size += gap + text.len() + 1;
        filled.extend(std::iter::repeat_n(String::new(), gap).chain([text]));
    }
    Ok(table_text(&rows))
}

/// Pads the rows to one width, and keeps empty rows, so that line numbers are the sheet's row numbers.
fn table_text(rows: &[(u32, Vec<String>)]) -> String {
    let width = rows.iter().map(|(_, cells)| cells.len()).max().unwrap_or(0);
    let (mut text, mut line) = (String::new(), 0);
    for (row, cells) in rows {
        text += &"\n".repeat((row.saturating_sub(line) as usize).min(MAX_LIST_BYTES));
        text += &(cells.join("\t") + &"\t".repeat(width - cells.len()) + "\n");
        line = row.saturating_add(1);
        if text.len() > MAX_LIST_BYTES {
            break;
        }
    }
    text
}

fn cell_text(value: Data) -> String {
    let text = match value {
        // A date is stored as a number, which would look like a student number.
        Data::DateTime(time) => {
            let (year, month, day, hour, minute, ..) = time.to_ymd_hms_milli();
            format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}")
        }
        other => other.to_string().replace(['\t', '\r', '\n', '\u{2028}', '\u{2029}'], " "),
    };
    if text.contains('"') { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

/// Recognizes UTF-8 and UTF-16. Links are ASCII, so in UTF-16 most of the high bytes are zero.
fn unicode_encoding(bytes: &[u8]) -> Option<&'static Encoding> {
    let is_zero_from = |start| bytes.iter().skip(start).step_by(2).filter(|byte| **byte == 0).count() > bytes.len() / 4;
    match Encoding::for_bom(bytes) {
        Some((encoding, _)) => Some(encoding),
        None if is_zero_from(1) => Some(UTF_16LE),
        None if is_zero_from(0) => Some(UTF_16BE),
        None => str::from_utf8(bytes).is_ok().then_some(UTF_8),
    }
}

fn guessed_encoding(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    detector.guess(None, Utf8Detection::Deny)
}
