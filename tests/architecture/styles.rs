//! The style sheets let a browser restyle only what has changed.

use super::{files, root};
use std::fs;

/// Splits a selector at these characters, except inside brackets.
fn split_outside_brackets<'a>(selector: &'a str, marks: &str) -> Vec<&'a str> {
    let mut depth = 0;
    let is_mark = move |letter: char| {
        depth += i32::from("([".contains(letter)) - i32::from(")]".contains(letter));
        depth == 0 && marks.contains(letter)
    };
    selector.split(is_mark).map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// Whether a compound selector requires a tag, a class, an id or an attribute.
fn has_name(compound: &str) -> bool {
    match compound.strip_prefix(":is(").and_then(|rest| rest.strip_suffix(')')) {
        Some(choices) => split_outside_brackets(choices, ",").into_iter().all(ends_in_name),
        None => compound.starts_with(|letter: char| letter.is_ascii_alphabetic() || ".#[".contains(letter)),
    }
}

fn ends_in_name(selector: &str) -> bool {
    split_outside_brackets(selector, " >+~").last().is_some_and(|subject| has_name(subject))
}

/// Chromium pools the rules that look down from a `:has()`. If one ends without a name, each new element in the flow
/// restyles the whole page.
fn restyles_everything(selector: &str) -> bool {
    let compounds = split_outside_brackets(selector, " >+~");
    compounds.iter().rev().skip(1).any(|compound| compound.contains(":has(")) && !ends_in_name(selector)
}

#[test]
fn no_selector_restyles_the_whole_page() {
    assert!(restyles_everything(".flow:has(> .run-text[open]) > :not(.run-text)"));
    assert!(!restyles_everything(".app:has(.log, .realm) :is(.tools, .flow > .menu)"));

    let mut found = Vec::new();
    for path in files(&root().join("www"), &["css"]) {
        let text = fs::read_to_string(&path).expect("a style sheet");
        let lists = text.split('{').filter_map(|part| part.rsplit(['}', '/']).next());
        let selectors = lists.flat_map(|list| split_outside_brackets(list, ","));
        found.extend(selectors.filter(|it| restyles_everything(it)).map(|it| format!("{}: {it}", path.display())));
    }
    assert!(found.is_empty(), "end these selectors with a tag, a class, an id or an attribute:\n{}", found.join("\n"));
}
