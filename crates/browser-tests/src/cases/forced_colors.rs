//! The page in forced colours (Windows high contrast). Only Chromium's driver can switch them on in a running browser.

use super::person::press_and_advance;
use crate::browser::{Engine, Preferences};
use crate::cases;
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Result, ensure};
use serde_json::json;

pub const CASES: &[Case] =
    cases![the_focus_the_current_line_and_the_drawings_stay_visible, no_words_vanish_on_a_filled_shape];

const FOCUS_HAS_OUTLINE: &str = "const { outlineStyle, outlineWidth } = getComputedStyle(document.activeElement);
    return outlineStyle === 'solid' && parseFloat(outlineWidth) >= 2";

/// Whether the current pseudocode line is highlighted. The line must opt out of forced colours, or the browser paints
/// the page's background behind its letters.
const LINE_IS_MARKED: &str = "const line = getComputedStyle(document.querySelector('.rule mark'));
    const page = getComputedStyle(document.documentElement);
    return line.forcedColorAdjust === 'none' && ![line.color, page.backgroundColor].includes(line.backgroundColor)";

const DRAWINGS_HAVE_SYSTEM_COLORS: &str =
    "return ['.node .is-strong', '.flow-heads .fill-ink.is-strong'].every((text) =>
    getComputedStyle(document.querySelector(text)).fill === getComputedStyle(document.documentElement).color)";

async fn the_focus_the_current_line_and_the_drawings_stay_visible(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium's driver can force colours"));
    let page = fixture.open("index.html").await?;
    press_and_advance(&page, "ArrowRight").await?;
    super::person::open_why(&page).await?;
    for (system, theme) in [("dark", "light"), ("light", "dark")] {
        let media = json!({ "features": [
            { "name": "forced-colors", "value": "active" },
            { "name": "prefers-color-scheme", "value": system },
        ] });
        page.browser.devtools("Emulation.setEmulatedMedia", media).await?;
        page.script("document.documentElement.dataset.theme = arguments[0]", vec![json!(theme)]).await?;
        page.until("the current line is marked", LINE_IS_MARKED).await?;
        page.until("the drawings have the system's colours", DRAWINGS_HAVE_SYSTEM_COLORS).await?;
        for _ in 0..4 {
            page.press("Tab").await?;
            ensure!(page.script(FOCUS_HAS_OUTLINE, vec![]).await? == true, "{} has no outline", page.focused().await?);
        }
    }
    Ok(())
}

/// Lists the texts that have the page's background as their colour. The browser paints that behind them too.
const VANISHED: &str = "const ground = getComputedStyle(document.documentElement).backgroundColor;
    const hasText = (it) => [...it.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const vanishes = (style) => style.color === ground && style.forcedColorAdjust === 'auto';
    return [...document.querySelectorAll('body :not(svg, svg *)')]
        .filter((it) => it.checkVisibility() && hasText(it) && vanishes(getComputedStyle(it))).map((it) => it.outerHTML).join()";

async fn no_words_vanish_on_a_filled_shape(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium's driver can force colours"));
    let wanted = Preferences { forced_colors: true, dark: true, reduced_motion: true, ..Preferences::default() };
    let page = fixture.blank(&wanted).await?;
    for (address, selector) in [
        ("course/puzzle-green-wins/n1-n2-accept", ".dock li i"),
        ("course/puzzles-1", ".ending .primary"),
        ("course", ".learn-head .primary"),
        ("course/two-proposers", "#go-on"),
        ("play", ".offer"),
    ] {
        page.goto(&fixture.site.url(&format!("index.html#{address}"))).await?;
        page.until(selector, &format!("return document.querySelector('{selector}')")).await?;
        let vanished = page.text_of(VANISHED).await?;
        ensure!(vanished.is_empty(), "in {address}: {vanished}");
    }
    Ok(())
}
