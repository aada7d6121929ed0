//! Checks a text that comes in both languages.

use paxos_session::scenario::Bilingual;

pub fn ensure(holds: bool, problem: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(problem()) }
}

pub fn in_both_languages(what: &str, words: &Bilingual) -> Result<(), String> {
    let is_chinese = |c: char| ('\u{4e00}'..='\u{9fff}').contains(&c);
    let en = words.en.as_deref().unwrap_or_default();
    let zh = words.zh.as_deref().unwrap_or_default();
    ensure(en.contains(|c: char| c.is_ascii_lowercase()), || format!("{what}: no English"))?;
    ensure(!en.contains(is_chinese), || format!("{what}: Chinese in the English"))?;
    ensure(zh.contains(is_chinese), || format!("{what}: no Chinese"))?;
    let straight = [en, zh].iter().any(|text| text.contains(['\'', '"']));
    ensure(!straight, || format!("{what}: straight quotes, rather than “ ” and ’"))
}
