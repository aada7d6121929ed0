//! Replaces each `{{key}}` in an HTML file with that text in both languages. boot.css shows one of them.
//!
//! It reads the source of the catalogues, so that `./dev serve` need not wait for a native build of the library.

use crate::files;
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::path::Path;

const CATALOGUES: [(&str, &str); 2] = [("src/i18n/html.rs", "HtmlWords"), ("src/i18n/course.rs", "WelcomeWords")];

/// The markup for each key.
#[derive(Default)]
pub struct Texts(BTreeMap<String, String>);

impl Texts {
    pub fn read(project: &Path) -> Result<Self> {
        let mut texts = Self::default();
        for (file, name) in CATALOGUES {
            texts.add(&files::read_text(project.join(file))?, name).with_context(|| format!("{name} in {file}"))?;
        }
        Ok(texts)
    }

    fn add(&mut self, source: &str, name: &str) -> Result<()> {
        let (_, rest) = source.split_once(&format!("struct {name} {{")).context("the catalogue is missing")?;
        let (entries, _) = rest.split_once('}').context("the catalogue has no end")?;
        ensure!(!entries.contains(['\\', '{', '<', '&']), "a text for an HTML file cannot contain \\, {{, < or &");
        let pieces: Vec<&str> = entries.split('"').collect();
        for [before, en, between, zh] in pieces.as_chunks::<4>().0 {
            let key = before.split_whitespace().next_back().and_then(|word| word.strip_suffix(':'));
            let key = key.filter(|_| between.trim() == "|").with_context(|| format!("“{en}” is not in an entry"))?;
            self.0.insert(key.to_owned(), format!(r#"<span class="in-en">{en}</span><span class="in-zh">{zh}</span>"#));
        }
        Ok(())
    }

    pub fn fill(&self, page: &str) -> Result<String> {
        let mut pieces = page.split("{{");
        let mut filled = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let (key, rest) = piece.split_once("}}").context("a placeholder has no end")?;
            filled.push_str(self.0.get(key).with_context(|| format!("no text is named {key}"))?);
            filled.push_str(rest);
        }
        Ok(filled)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_placeholder_has_a_text() {
        let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let texts = Texts::read(&project).unwrap();
        for file in ["index.html", "www/embed.html"] {
            let page = texts.fill(&files::read_text(project.join(file)).unwrap()).unwrap();
            assert!(page.contains(r#"<span class="in-en">Retry</span><span class="in-zh">重试</span>"#), "{file}");
        }
        assert!(texts.fill("{{misspelled}}").is_err());
    }

    #[test]
    fn a_text_that_would_be_misread_is_refused() {
        let add = |entry: &str| Texts::default().add(&format!("struct Words {{\r\n{entry}\r\n}}"), "Words");
        assert!(add("a: \"b\"\r\n | \"c\",").is_ok());
        for entry in [r#"a: "b\n" | "c","#, r#"a: "<b>" | "c","#, r#"a: "{b}" | "c","#, r#"/* "d" */ a: "b" | "c","#] {
            assert!(add(entry).is_err(), "{entry}");
        }
    }
}
