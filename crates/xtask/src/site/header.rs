//! Puts the site's one header into each page that asks for it, with `<site-header place="learn"></site-header>`.
//!
//! The element may also name the page's translation, relative to the site: `translation="lessons/zh/"`.

use super::texts::Texts;
use crate::files;
use anyhow::{Context, Result};
use std::path::Path;

pub const TEMPLATE: &str = "www/header/header.html";
const START: &str = "<site-header";
const END: &str = "</site-header>";

/// Pages that have their header already stay as they are.
pub fn add_to_pages(site: &Path) -> Result<()> {
    let template = Texts::read(Path::new("."))?.fill(&files::read_text(TEMPLATE)?)?;
    for page in files::find(site, "html") {
        let text = files::read_text(&page)?;
        if text.contains(START) {
            let filled = with_header(&text, &template, page.strip_prefix(site)?);
            files::write(&page, filled.with_context(|| format!("{} has an incomplete header", page.display()))?)?;
        }
    }
    Ok(())
}

fn with_header(page: &str, template: &str, path: &Path) -> Option<String> {
    let (before, rest) = page.split_once(START)?;
    let (attributes, after) = rest.split_once(END)?;
    let attribute = |name: &str| attributes.split_once(&format!(" {name}=\""))?.1.split('"').next();
    let home = match path.components().count() - 1 {
        0 => "./".to_owned(),
        depth => "../".repeat(depth),
    };
    // Within the app, a link to a place must not load the page again.
    let root = if path == Path::new("index.html") { "" } else { &home };
    let (switch, end) = match attribute("translation") {
        Some(translation) => (format!("a href=\"{home}{translation}\""), "a"),
        None => ("button type=\"button\"".to_owned(), "button"),
    };
    let place = format!("data-place=\"{}\"", attribute("place").unwrap_or_default());
    let header = template.replace(&place, &format!("{place} aria-current=\"page\""));
    let header = header.replace("__HOME__", &home).replace("__ROOT__", root);
    Some([before, header.replace("__SWITCH__", &switch).replace("__END_SWITCH__", end).trim_end(), after].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_relative_to_the_page() {
        let template =
            r##"<a href="__HOME__"><a href="__ROOT__#course" data-place="learn"><__SWITCH__></__END_SWITCH__>"##;
        let header = |path, element| with_header(element, template, Path::new(path)).expect(element);
        assert_eq!(
            header("index.html", "<site-header></site-header>"),
            r##"<a href="./"><a href="#course" data-place="learn"><button type="button"></button>"##
        );
        assert_eq!(
            header("lessons/zh/a.html", r#"<site-header place="learn" translation="lessons/a.html"></site-header>"#),
            r##"<a href="../../"><a href="../../#course" data-place="learn" aria-current="page"><a href="../../lessons/a.html"></a>"##
        );
    }
}
