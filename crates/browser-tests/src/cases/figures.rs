//! Figures that the text around them drives.

use super::person::until_text;
use crate::browser::Preferences;
use crate::cases;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![links_and_scrolling_drive_a_pinned_figure];

const SCENARIO: &str = "paxos 1\n# embed: id=run pin speed=20\npropose n1 \"blue\"\ncaption \"Asked\"\n\
    at 25 caption promised \"Promised\"\nat 60 caption \"Chosen\"";
/// The caption that the frame has reported, and the text and number of each marked link.
const STATE: &str = "const links = [...document.querySelectorAll('a[aria-current]')];
    return [window.shown, ...links.map((it) => it.textContent + it.dataset.paxosCaption)].join()";

async fn links_and_scrolling_drive_a_pinned_figure(fixture: Fixture) -> Result<()> {
    let (page, filler) = (fixture.blank(&Preferences::default()).await?, "<br>".repeat(60));
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>An article</title>
        <meta http-equiv=Content-Security-Policy content=\"style-src 'none'\"><script defer src='{}'></script>
        <script>addEventListener('moved', ({{ detail }}) => (window.shown = detail.caption), true)</script>
        <pre><code class=language-paxos>{SCENARIO}</code></pre>
        <p><a href=#run:1>first</a>{filler}<a href=#run:promised>second</a> <a href=#run:9>none</a></p>
        <p>{filler}<a id=last href=#run:3>third</a>{filler}</p><h2>Another subject</h2><p>{filler}</p>",
        fixture.site.url("www/blocks.js")
    );
    page.goto(&format!("{}#run%3Apromised", fixture.elsewhere.put("/figures.html", &html))).await?;
    until_text(&page, "the address's caption", STATE, "2,second2").await?;
    let top = "return String(Math.round(document.getElementById('run').getBoundingClientRect().top))";
    let read_on =
        "dispatchEvent(new WheelEvent('wheel')); document.getElementById('last').scrollIntoView({ block: 'center' })";
    page.script(read_on, vec![]).await?;
    until_text(&page, "the marked link", STATE, "3,third3").await?;
    until_text(&page, "the pinned figure's top", top, "12").await?;
    page.script("document.querySelector('a').click()", vec![]).await?;
    until_text(&page, "the clicked link", STATE, "1,first1").await?;
    ensure!(page.url().await?.ends_with("#run:1"), "the address does not name the caption");
    page.script("document.querySelector('h2').scrollIntoView()", vec![]).await?;
    page.until(
        "the figure stays with its text",
        "return document.getElementById('run').getBoundingClientRect().bottom < 0",
    )
    .await
    .map(drop)
}
