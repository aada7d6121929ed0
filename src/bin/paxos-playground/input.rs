//! FILE: a scenario, or Markdown with scenarios in it; a file, or stdin.

use super::markdown::{self, Block};
use super::output::{self, Failure};
use paxos_playground::scenario::{Bilingual, Problem, Scenario, ScenarioError, parse_all};
use paxos_playground::session::Session;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// The most that is read, in bytes. A scenario may have much less; this bounds Markdown, and files that never end.
const MAX_FILE_BYTES: usize = 4 * 1024 * 1024;

/// The name of the file that is stdin.
pub const STDIN: &str = "-";

/// What the help says of FILE.
pub const HELP: &str = "\
FILE is a scenario, or Markdown (its name ends in .md, or it has such a block): then every fenced block marked “paxos” in it
is a scenario, and every line number is the file's. - is what comes on stdin.
";

/// What was read, every scenario of it understood.
pub struct Input {
    /// What the file is called in messages.
    pub name: String,
    /// Whether it is Markdown, so that there may be several scenarios.
    pub is_markdown: bool,
    /// Its scenarios, at least one. Their line numbers are those of the file.
    pub scenarios: Vec<Placed>,
}

/// A scenario, and where it stands.
pub struct Placed {
    /// The scenario.
    pub scenario: Scenario,
    /// The line at which it begins, from 1: in Markdown, that of the opening fence.
    pub line: u32,
}

impl Input {
    /// What a scenario is called in messages: the file, and in Markdown the line.
    pub fn place(&self, placed: &Placed) -> String {
        if self.is_markdown { format!("{}:{}", self.name, placed.line) } else { self.name.clone() }
    }
}

/// A text in the one language that is spoken here, or in the other if it was written in that alone.
pub fn in_english(words: &Bilingual) -> Option<&str> {
    words.en.as_deref().or(words.zh.as_deref())
}

/// Reads FILE.
///
/// # Errors
/// It cannot be read, or all that is wrong in it.
pub fn read(file: &OsStr) -> Result<Input, Failure> {
    let none = || {
        let name = file.to_string_lossy();
        let message = "there is no scenario in it. In Markdown, the fenced blocks marked “paxos” are scenarios.";
        Failure(format!("{}: {message}", if file == STDIN { "stdin" } else { &name }))
    };
    read_if_any(file)?.ok_or_else(none)
}

/// The same; nothing, if it is Markdown without a scenario.
///
/// # Errors
/// It cannot be read, or all that is wrong in it.
pub fn read_if_any(file: &OsStr) -> Result<Option<Input>, Failure> {
    if let Some(link) =
        file.to_str().filter(|name| is_link(name) && !may_hold_scenarios(file) && !Path::new(file).exists())
    {
        return of_link("link".to_owned(), link).map(Some);
    }
    let (name, text) = text(file)?;
    // An editor's byte order mark would hide a fence in the first line.
    let text = text.strip_prefix('\u{feff}').unwrap_or(&text);
    let blocks = markdown::blocks(text);
    let is_markdown = is_named_markdown(file) || !blocks.is_empty();
    let scenarios = match (is_markdown, blocks.as_slice()) {
        (true, []) => return Ok(None),
        (true, blocks) => in_blocks(blocks, &name)?,
        (false, _) if is_link(text) => return of_link(name, text).map(Some),
        (false, _) => vec![Placed { scenario: parse_all(text).map_err(|errors| at(&name, &errors))?, line: 1 }],
    };
    Ok(Some(Input { name, is_markdown, scenarios }))
}

/// Is the text a link, even a damaged one? A scenario that mentions a link in a comment is none.
fn is_link(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    let is_marked = first.starts_with("p1.") || first.contains("#p1") || first.contains("://");
    is_marked && !text.to_lowercase().contains("paxos 1")
}

/// The run of a link, with all its branches. Line numbers are those of `text LINK --all-branches`.
fn of_link(name: String, link: &str) -> Result<Input, Failure> {
    let opened = Session::open(link).map_err(|error| Failure(format!("{name}: {error}")))?;
    if !opened.faithful {
        output::tell(&format!("{name}: note: the link was made by a version that plays differently."));
    }
    let scenario = parse_all(&opened.session.text(true)).map_err(|errors| at(&name, &errors))?;
    Ok(Input { name, is_markdown: false, scenarios: vec![Placed { scenario, line: 1 }] })
}

/// What FILE is called in messages, and its text.
///
/// # Errors
/// It cannot be read, or is no text.
pub fn text(file: &OsStr) -> Result<(String, String), Failure> {
    let name = if file == STDIN { "stdin".into() } else { file.to_string_lossy() }.into_owned();
    let bytes = bytes(file).map_err(|error| Failure(format!("{name}: {}", in_words(&error))))?;
    if bytes.len() > MAX_FILE_BYTES {
        return Err(Failure(format!("{name}: the file is too large: it may have {MAX_FILE_BYTES} bytes.")));
    }
    let text = match utf16(&bytes) {
        Some(text) => text,
        None => utf8(bytes, &name)?,
    };
    Ok((name, text))
}

fn bytes(file: &OsStr) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    let most = MAX_FILE_BYTES as u64 + 1;
    if file == STDIN {
        io::stdin().lock().take(most).read_to_end(&mut bytes)?;
    } else {
        // Said before it is opened: not every system has words for it afterwards.
        if fs::metadata(file)?.is_dir() {
            return Err(ErrorKind::IsADirectory.into());
        }
        File::open(file)?.take(most).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

fn in_words(error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::NotFound => "there is no such file.".to_owned(),
        ErrorKind::IsADirectory => "this is a folder, and not a file.".to_owned(),
        ErrorKind::PermissionDenied => "this file may not be read.".to_owned(),
        _ => error.to_string(),
    }
}

/// The text of a file that begins with the byte order mark of UTF-16, as older editors save it.
fn utf16(bytes: &[u8]) -> Option<String> {
    let unit: fn([u8; 2]) -> u16 = match bytes {
        [0xff, 0xfe, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] => u16::from_be_bytes,
        _ => return None,
    };
    let units = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]]));
    Some(char::decode_utf16(units).map(|unit| unit.unwrap_or(char::REPLACEMENT_CHARACTER)).collect())
}

fn utf8(bytes: Vec<u8>, name: &str) -> Result<String, Failure> {
    String::from_utf8(bytes).map_err(|error| {
        let valid = error.utf8_error().valid_up_to();
        let before = String::from_utf8_lossy(&error.as_bytes()[..valid]);
        let line = before.matches('\n').count() + 1;
        let column = before.rsplit('\n').next().map_or(0, |line| line.chars().count()) + 1;
        let byte = error.as_bytes()[valid];
        Failure(format!("{name}:{line}:{column}: the byte {byte:#04x} is no UTF-8 here. Save the file as UTF-8."))
    })
}

fn is_named_markdown(file: &OsStr) -> bool {
    ends_in(file, &["md", "markdown"])
}

/// Does its name say that it is a scenario, or Markdown?
pub fn may_hold_scenarios(file: &OsStr) -> bool {
    ends_in(file, &["paxos"]) || is_named_markdown(file)
}

fn ends_in(file: &OsStr, endings: &[&str]) -> bool {
    let ending = Path::new(file).extension();
    ending.is_some_and(|ending| endings.iter().any(|known| ending.eq_ignore_ascii_case(known)))
}

/// The scenarios of all blocks, or what is wrong in any.
fn in_blocks(blocks: &[Block], name: &str) -> Result<Vec<Placed>, Failure> {
    let (mut scenarios, mut wrong) = (Vec::new(), Vec::new());
    for block in blocks {
        match in_block(block, name) {
            Ok(placed) => scenarios.push(placed),
            Err(Failure(message)) => wrong.push(message),
        }
    }
    if wrong.is_empty() { Ok(scenarios) } else { Err(Failure(wrong.join("\n"))) }
}

/// A block's scenario, with the line numbers of the Markdown.
fn in_block(block: &Block, name: &str) -> Result<Placed, Failure> {
    let mut scenario = parse_all(&block.text).map_err(|mut errors| {
        let is_fragment = matches!(errors.as_slice(), [ScenarioError { problem: Problem::NoVersion { .. }, .. }]);
        for error in &mut errors {
            error.column = block.column_of(error.line, error.column);
            error.lines_mut().for_each(|line| *line = block.line_of(*line));
        }
        let Failure(told) = at(name, &errors);
        let hint = if is_fragment {
            " A block that is only a part of a scenario is marked as “text” instead."
        } else {
            ""
        };
        Failure(told + hint)
    })?;
    let sections = scenario.branches.iter_mut();
    let bodies = sections.map(|section| {
        section.line = block.line_of(section.line);
        &mut section.body
    });
    for item in bodies.chain([&mut scenario.body]).flatten() {
        item.line = block.line_of(item.line);
    }
    Ok(Placed { scenario, line: block.line })
}

/// All that is wrong, each in a line.
fn at(name: &str, errors: &[ScenarioError]) -> Failure {
    let lines = errors.iter().map(|error| format!("{name}:{}:{}: {}", error.line, error.column, error.problem));
    Failure(lines.collect::<Vec<_>>().join("\n"))
}
