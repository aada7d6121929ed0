//! Updates the author's text to match a changed scenario. Comments, blank lines and the spelling of
//! unchanged lines stay.

use paxos_session::scenario::assist::{PartRole, is_body_line, line_parts};
use paxos_session::scenario::{Scenario, Statement, code_section, format, lines, parse, with_code};
use similar::{Algorithm, DiffTag, capture_diff_slices};

/// Returns `text` with the statements of `wanted`. A statement that `wanted` has only as a comment becomes one. If
/// `text` is invalid, returns the canonical text.
pub fn merge(text: &str, wanted: &Scenario) -> String {
    let (code, text) = (wanted.settings.code(), code_section(text).map_or(text, |section| section.before));
    if !code.is_empty() {
        let mut bare = wanted.clone();
        bare.settings.set_code("").expect("the protocol runs code");
        return with_code(&merge(text, &bare), &format!("{code}\n"));
    }
    let merged = parse(text).ok().map(|old| patched(text, &without_comments(&old), wanted));
    let is_right = |merged: &String| parse(merged).is_ok_and(|it| says_the_same(&it, wanted));
    merged.filter(is_right).unwrap_or_else(|| format(wanted))
}

/// Whether the scenarios differ at most in comments and layout.
pub fn says_the_same(one: &Scenario, other: &Scenario) -> bool {
    without_comments(one).without_lines() == without_comments(other).without_lines()
}

fn without_comments(scenario: &Scenario) -> Scenario {
    let mut bare = Scenario { head_comments: Vec::new(), ..scenario.clone() };
    for body in std::iter::once(&mut bare.body).chain(bare.branches.iter_mut().map(|section| &mut section.body)) {
        body.retain(|item| !matches!(item.what, Statement::Comment(_)));
    }
    bare
}

/// Compares the canonical texts, and applies each difference to the line of `text` that it concerns.
fn patched(text: &str, old: &Scenario, new: &Scenario) -> String {
    let is_commented_out =
        |line: &str| new.body.iter().any(|item| matches!(&item.what, Statement::Comment(text) if text.trim() == line));
    let source: Vec<_> = lines(text).collect();
    let (old_text, new_text) = (format(old), format(&without_comments(new)));
    let (old_lines, new_lines): (Vec<_>, Vec<_>) = (old_text.lines().collect(), new_text.lines().collect());
    let origins = origins(&source, old, &old_lines);
    // Each line of the source becomes any number of lines.
    let mut result: Vec<Vec<String>> = source.iter().map(|line| vec![(*line).to_owned()]).collect();
    let changes = capture_diff_slices(Algorithm::Myers, &old_lines, &new_lines);
    for change in changes.iter().filter(|change| change.tag() != DiffTag::Equal) {
        let mut added = new_lines[change.new_range()].to_vec();
        let mut below = insertion_line(&origins, &old_lines, change.old_range().start);
        for (index, origin) in change.old_range().filter_map(|index| Some((index, origins[index]?))) {
            if is_commented_out(old_lines[index]) {
                result[origin][0].insert_str(0, "# ");
                continue;
            }
            let successor = added.iter().position(|line| keyword(line) == keyword(old_lines[index]));
            let mut moved = added.drain(..successor.map_or(0, |last| last + 1)).map(str::to_owned).collect::<Vec<_>>();
            let replacement = moved.pop();
            result[below].extend(moved);
            result[origin].splice(..1, rewritten(source[origin], replacement));
            below = origin;
        }
        result[below].extend(added.into_iter().map(str::to_owned));
    }
    result.concat().join("\n")
}

/// Returns the index in the source of each canonical line. Blank lines and omitted defaults have none.
fn origins(source: &[&str], old: &Scenario, canonical: &[&str]) -> Vec<Option<usize>> {
    let header = source.iter().take_while(|line| !is_body_line(line));
    let mut settings: Vec<_> = header.map(|line| setting_key(line)).collect();
    let sections = old.branches.iter().flat_map(|it| [it.line].into_iter().chain(it.body.iter().map(|item| item.line)));
    let mut body_lines = old.body.iter().map(|item| item.line).chain(sections);
    let origin = |line: &&str| {
        if is_body_line(line) {
            return Some(body_lines.next()? as usize - 1);
        }
        let key = setting_key(line)?;
        let index = settings.iter().position(|other| other.as_ref() == Some(&key))?;
        settings[index] = None;
        Some(index)
    };
    canonical.iter().map(origin).collect()
}

fn keyword(line: &str) -> Option<String> {
    line_parts(line).into_iter().find(|part| part.role == PartRole::Keyword).map(|part| part.text)
}

/// Identifies a setting. A header has one `variant` line for each mistake, in any order.
fn setting_key(line: &str) -> Option<String> {
    let word = keyword(line)?;
    if word == "variant" { Some(line_parts(line).get(1)?.text.clone()) } else { Some(word) }
}

/// Returns the source line below which to insert what precedes the canonical line `index`.
fn insertion_line(origins: &[Option<usize>], canonical: &[&str], index: usize) -> usize {
    let above = origins[..index].iter().flatten().max().copied().unwrap_or_default();
    let starts_body = index > 0 && canonical[index - 1].is_empty();
    let next = origins.get(index).copied().flatten().filter(|_| starts_body);
    next.map_or(above, |next| next - 1)
}

/// Puts `statement` in place of a line's own, and keeps its indentation and comment.
fn rewritten(line: &str, statement: Option<String>) -> Option<String> {
    let (parts, characters) = (line_parts(line), line.chars().collect::<Vec<_>>());
    let indentation: String = characters[..parts.first()?.columns.start].iter().collect();
    let end = parts.iter().rfind(|part| part.role != PartRole::Comment)?.columns.end;
    let comment: String = characters[end..].iter().collect();
    match statement {
        Some(statement) => Some(indentation + &statement + &comment),
        None => (!comment.trim().is_empty()).then(|| indentation + comment.trim_start()),
    }
}
