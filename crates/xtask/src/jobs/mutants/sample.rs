//! Lists mutants with cargo-mutants, and applies one to the text of its function.

use crate::files;
use crate::install::tools;
use crate::process::Run;
use anyhow::{Context, Result};
use serde::Deserialize;
use std::fmt;
use std::process::Command;

/// The files with the protocols' rules and the properties.
const FILES: [&str; 9] = [
    "crates/protocols/src/synod/{mod,acceptor,learner,proposer}.rs",
    "crates/protocols/src/multipaxos/{mod,leader,lease,log,members,server}.rs",
    "crates/protocols/src/raft/{disk,election,follower,leader,node,reads,requests,server}.rs",
    "crates/protocols/src/zab/{mod,broadcast,discovery,election,follower,journal,leader,log,server,store,sync}.rs",
    "crates/protocols/src/zookeeper/{mod,client,leader,server,state}.rs",
    "crates/protocols/src/zookeeper/tree/{acl,data,prepare,txn,watches}.rs",
    "crates/protocols/src/log/{client,machine}.rs",
    "crates/engine/src/node/{membership,quorum}.rs",
    "crates/engine/src/world/{lost,primary_order,property,reads,session_guarantees,term_safety,voting}.rs",
];

#[derive(Deserialize)]
pub struct Mutant {
    /// The position in the shuffled list.
    #[serde(skip)]
    pub number: usize,
    name: String,
    pub file: String,
    /// Absent for a change to a constant.
    function: Option<Function>,
    span: Span,
    replacement: String,
}

#[derive(Deserialize)]
struct Function {
    span: Span,
}

#[derive(Clone, Copy, Deserialize)]
struct Span {
    start: Position,
    end: Position,
}

/// Lines and columns start at 1. Columns count characters.
#[derive(Clone, Copy, Deserialize)]
struct Position {
    line: usize,
    column: usize,
}

/// Returns all mutants in an order that depends only on the seed and the sources.
pub fn shuffled(seed: u64) -> Result<Vec<Mutant>> {
    let mut list = Command::new(tools::cargo_program("cargo-mutants", &[])?);
    list.args(["mutants", "--workspace", "--list", "--json"]).args(FILES.iter().flat_map(|glob| ["--file", glob]));
    let mut mutants: Vec<Mutant> = serde_json::from_str(&list.read()?)?;
    mutants.retain(|mutant| mutant.function.is_some());
    mutants.sort_by_cached_key(|mutant| files::fingerprint(mutant.name.as_bytes().iter().chain(&seed.to_le_bytes())));
    (0..).zip(&mut mutants).for_each(|(number, mutant)| mutant.number = number);
    Ok(mutants)
}

impl Mutant {
    /// Returns the offset just behind the opening brace of the function's body, and the mutated body with its braces.
    pub fn apply(&self, source: &str) -> Result<(usize, String)> {
        let function = self.function.as_ref().context("the mutant is not in a function")?.span;
        // rustfmt ends the signature's last line with the brace.
        let opens_body = |line: &str| line.ends_with('{') && !line.trim_start().starts_with("//");
        let mut lines = (1..).zip(source.lines()).skip(function.start.line - 1);
        let (line, text) = lines.find(|(_, text)| opens_body(text)).context("the function has no body")?;
        let brace = Position { line, column: text.chars().count() }.offset(source);
        let before = &source[brace..self.span.start.offset(source)];
        let after = &source[self.span.end.offset(source)..function.end.offset(source)];
        Ok((brace + 1, format!("{before} {} {after}", self.replacement)))
    }

    pub fn function_contains(&self, file: &str, line: usize) -> bool {
        let contains = |function: &Function| (function.span.start.line..=function.span.end.line).contains(&line);
        self.file == file && self.function.as_ref().is_some_and(contains)
    }
}

impl fmt::Display for Mutant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>3} {}", self.number, self.name)
    }
}

impl Position {
    fn offset(self, source: &str) -> usize {
        let line: usize = source.split_inclusive('\n').take(self.line - 1).map(str::len).sum();
        line + source[line..].chars().take(self.column - 1).map(char::len_utf8).sum::<usize>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mutant_changes_only_its_span_in_the_body() -> Result<()> {
        let source = "/// Like S {\nfn is_old(\n    age: u8,\n) -> bool {\n    \"é\".len() < age\n}\nfn other() {}\n";
        let at = |line, column| Position { line, column };
        let mutant = Mutant {
            number: 0,
            name: String::new(),
            file: "a.rs".to_owned(),
            function: Some(Function { span: Span { start: at(1, 1), end: at(6, 2) } }),
            span: Span { start: at(5, 15), end: at(5, 16) },
            replacement: "==".to_owned(),
        };
        let (offset, body) = mutant.apply(source)?;
        assert!(source[..offset].ends_with("-> bool {"));
        assert_eq!(body, "{\n    \"é\".len()  ==  age\n}");
        assert!(mutant.function_contains("a.rs", 6) && !mutant.function_contains("a.rs", 7));
        Ok(())
    }
}
