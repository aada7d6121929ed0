//! Reads a Rust file into the words that it contains and the paths that it refers to.

use proc_macro2::{Delimiter, TokenStream, TokenTree};

/// A path that starts with its crate, such as `["engine", "node", "Ballot"]`.
pub type ItemPath = Vec<String>;

/// A source file without its comments, its test modules and its `mod` declarations.
#[derive(Default)]
pub struct Source {
    /// The file's crate and its path in that crate's `src/`, with forward slashes.
    pub file: String,
    pub module: ItemPath,
    /// Identifiers, macro names with their `!`, and literals with their quotes.
    pub words: Vec<String>,
    /// The paths that the file refers to. A path that starts with a plain name is treated as relative to `module`, even
    /// if the name is another crate.
    pub paths: Vec<ItemPath>,
    /// The names that `use` brings into the module, each with its path.
    pub imports: Vec<(String, ItemPath)>,
}

impl Source {
    pub fn parse(file: &str, text: &str) -> Self {
        let segments = file.trim_end_matches(".rs").split('/').filter(|name| !["mod", "lib"].contains(name));
        let mut source =
            Self { file: file.to_owned(), module: segments.map(str::to_owned).collect(), ..Self::default() };
        let tokens = text.parse().unwrap_or_else(|error| panic!("{file}: {error}"));
        source.scan(tokens, &source.module.clone(), false);
        source
    }

    /// Collects the words and paths of a token stream. Relative paths are resolved against `base`.
    fn scan(&mut self, stream: TokenStream, base: &[String], inside_use: bool) {
        let tokens: Vec<TokenTree> = stream.into_iter().collect();
        let (mut rest, mut is_use) = (&tokens[..], inside_use);
        while let [first, tail @ ..] = rest {
            rest = match (first, tail) {
                (TokenTree::Ident(word), [TokenTree::Ident(name), body, after @ ..])
                    if word == "mod"
                        && (name.to_string().ends_with("tests") || matches!(body, TokenTree::Punct(_))) =>
                {
                    after
                }
                (TokenTree::Ident(word), _) if word == "use" => {
                    is_use = true;
                    tail
                }
                (TokenTree::Ident(_), _) => self.scan_path(rest, base, is_use),
                (TokenTree::Group(group), _) => {
                    let has_key = |key| group.stream().to_string().starts_with(key);
                    if group.delimiter() != Delimiter::Bracket || !(has_key("doc =") || has_key("path =")) {
                        self.scan(group.stream(), base, false);
                    }
                    tail
                }
                (TokenTree::Literal(literal), _) => {
                    self.words.push(literal.to_string());
                    tail
                }
                (TokenTree::Punct(sign), _) => {
                    is_use &= sign.as_char() != ';';
                    tail
                }
            };
        }
    }

    /// Reads the path at the start of `rest`, and returns the tokens after it.
    fn scan_path<'a>(&mut self, mut rest: &'a [TokenTree], base: &[String], is_use: bool) -> &'a [TokenTree] {
        let (mut path, mut is_path) = (base.to_vec(), is_use);
        while let [TokenTree::Ident(word), tail @ ..] = rest {
            match word.to_string().as_str() {
                "crate" | "paxos_playground" => path = self.module[..1].to_vec(),
                "super" => drop(path.pop()),
                "self" => {}
                name => path.push(name.to_owned()),
            }
            let is_macro = matches!(tail, [TokenTree::Punct(sign), TokenTree::Group(_), ..] if sign.as_char() == '!');
            self.words.push(if is_macro { format!("{word}!") } else { word.to_string() });
            rest = tail;
            let [TokenTree::Punct(first), TokenTree::Punct(second), after @ ..] = tail else { break };
            if (first.as_char(), second.as_char()) != (':', ':') {
                break;
            }
            (rest, is_path) = (after, true);
            if let [TokenTree::Group(group), after @ ..] = rest {
                self.scan(group.stream(), &path, is_use);
                return after;
            }
        }
        if is_use {
            let mut name = path.last().cloned().unwrap_or_default();
            if let [TokenTree::Ident(_), TokenTree::Ident(alias), after @ ..] = rest {
                (name, rest) = (alias.to_string(), after);
            }
            self.imports.push((name, path.clone()));
        }
        self.paths.extend(is_path.then_some(path));
        rest
    }
}

/// Returns the file that defines an item, following re-exports.
pub fn defining_file<'a>(sources: &'a [Source], path: &[String]) -> Option<&'a str> {
    const MAX_REEXPORTS: usize = 8;
    let (mut path, mut found) = (path.to_vec(), None);
    for _ in 0..MAX_REEXPORTS {
        let enclosing = sources.iter().filter(|source| path.starts_with(&source.module));
        let source = enclosing.max_by_key(|source| source.module.len())?;
        found = Some(source.file.as_str());
        let [name, rest @ ..] = &path[source.module.len()..] else { break };
        let Some((_, target)) = source.imports.iter().find(|(imported, _)| imported == name) else { break };
        path = [target, rest].concat();
    }
    found
}

#[test]
fn a_path_is_found_however_it_is_written() {
    for text in [
        "use crate::session::View;",
        "use crate::{engine::Ballot, session::{View as Shown}};",
        "fn draw(view: &crate :: session :: View) {}",
        "use super::super::session::View;",
        "html! { <p>{ paxos_playground::session::View }</p> }",
    ] {
        let paths = Source::parse("root/engine/node.rs", text).paths;
        assert!(paths.iter().any(|path| path == &["root", "session", "View"]), "{text}");
    }
}

#[test]
fn comments_and_test_modules_are_skipped() {
    let source = Source::parse("a.rs", "//! Zab\n/// Zab\n/* Zab */ fn f() { \"x\" } mod tests { use crate::Zab; }");
    assert_eq!(source.words, ["fn", "f", "\"x\""]);
}
