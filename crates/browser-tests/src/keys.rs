//! The names of keys.

/// Converts a `KeyboardEvent.key` name to WebDriver's code.
pub fn key(name: &str) -> Option<char> {
    Some(match name {
        "Space" => ' ',
        "Enter" => '\u{E007}',
        "Tab" => '\u{E004}',
        "Escape" => '\u{E00C}',
        "Backspace" => '\u{E003}',
        "Delete" => '\u{E017}',
        "Home" => '\u{E011}',
        "End" => '\u{E010}',
        "PageUp" => '\u{E00E}',
        "PageDown" => '\u{E00F}',
        "ArrowLeft" => '\u{E012}',
        "ArrowUp" => '\u{E013}',
        "ArrowRight" => '\u{E014}',
        "ArrowDown" => '\u{E015}',
        "Shift" => '\u{E008}',
        "Control" => '\u{E009}',
        "Alt" => '\u{E00A}',
        "Meta" => '\u{E03D}',
        _ => {
            let mut characters = name.chars();
            let one = characters.next()?;
            return characters.next().is_none().then_some(one);
        }
    })
}
