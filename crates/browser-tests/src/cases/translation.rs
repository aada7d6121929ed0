//! The page while a browser translates it. translator.js stands in for the browser's translator.

use super::flow::{point_on, stroke};
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, containing};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use serde_json::json;
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    a_translated_page_plays_a_puzzle_a_duel_a_lesson_and_a_card,
    a_translator_that_writes_into_nodes_leaves_no_stale_words,
    the_translated_viewer_opens_its_example,
    a_translator_leaves_a_figures_scenario_alone,
];

const TRANSLATOR: &str = include_str!("translator.js");

async fn translated(fixture: &Fixture, address: &str) -> Result<Rc<Page>> {
    let page = fixture.blank(&Preferences { reduced_motion: true, ..Preferences::default() }).await?;
    page.goto(&fixture.site.url(address)).await?;
    page.script(TRANSLATOR, vec![]).await?;
    Ok(page)
}

/// Waits until everything is translated, and the page has these words, but no longer the `outdated` ones.
async fn reads(page: &Page, words: &str, outdated: &str) -> Result<()> {
    let words = json!(words);
    let outdated = json!(outdated);
    let script = format!(
        "const text = document.body.innerText.replace(/[«»]/g, '');
         return untranslated().length === 0 && text.includes({words}) && !text.includes({outdated})"
    );
    page.until(&format!("the translation says {words}, and not {outdated}"), &script).await?;
    let names = "return [...document.querySelectorAll('#paxos-app font')].map((it) => it.textContent)
        .filter((text) => /\\b(n\\d|blue|green)\\b/.test(text)).join()";
    let names = page.text_of(names).await?;
    ensure!(names.is_empty(), "names have been translated: {names}");
    Ok(())
}

async fn press(page: &Page, selector: &str) -> Result<()> {
    let script = format!("const it = document.querySelector('{selector}'); it?.click(); return !!it");
    page.until(&format!("the page has {selector}"), &script).await.map(drop)
}

async fn a_translated_page_plays_a_puzzle_a_duel_a_lesson_and_a_card(fixture: Fixture) -> Result<()> {
    let page = translated(&fixture, "index.html#course/puzzle-green-wins/n2-n3-promise").await?;
    reads(&page, "Not yet. You dropped n2’s promise to n3. Blue wins, with or without your edit", "1 drop left")
        .await?;
    page.click("button", containing("Try again")).await?;
    reads(&page, "1 drop left", "Not yet").await?;
    for _ in 0..2 {
        page.click("button", containing("Hint")).await?;
    }
    stroke(&page, "mouse", &[point_on(&page, ".flow-marker", 0.6).await?]).await?;
    reads(&page, "Green wins!", "1 drop left").await?;

    press(&page, ".site-places [data-place=play]").await?;
    press(&page, ".offer").await?;
    reads(&page, "Paused just before “blue” is chosen.", "Propose blue").await?;
    press(&page, ".offer").await?;
    reads(&page, "“blue” is chosen. Could the loss", "Paused just before").await?;

    page.script("location.hash = 'course/two-proposers'", vec![]).await?;
    let go_on = "return document.querySelector('.is-asking') ?? document.querySelector('#go-on')?.click()";
    page.until("the lesson asks", go_on).await?;
    reads(&page, "What does n1 do?", "Could the loss").await?;
    page.click("button", containing("It withdraws")).await?;
    reads(&page, "You said", "Skip the question").await?;

    page.script("location.hash = 'course/practice-1/r1.2.cabde'", vec![]).await?;
    reads(&page, "Then it crashed and restarted.", "You said").await?;
    press(&page, ".practice-choices input").await?;
    page.click("button", containing("Check")).await?;
    reads(&page, "A restart cancels a promise.", "Check").await?;
    page.click("button", containing("Next")).await?;
    reads(&page, "Check", "A restart cancels a promise.").await?;
    fixture.expect_no_errors(&page).await
}

/// Firefox's translator keeps the nodes, but may put a whole sentence into the first one.
async fn a_translator_that_writes_into_nodes_leaves_no_stale_words(fixture: Fixture) -> Result<()> {
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.url("index.html#course/puzzle-green-wins/n1-n2-accept")).await?;
    page.says("You dropped").await?;
    let merge =
        "const texts = [...document.querySelector('.board-edits').childNodes].filter((it) => it instanceof Text);
        texts.forEach((text) => (text.data = ''));
        texts.at(-1).data = 'Du hast das Versprechen verworfen.'";
    page.script(merge, vec![]).await?;
    press(&page, ".site-language").await?;
    let is_current = "const { textContent } = document.querySelector('.board-edits');
        return textContent.includes('丢弃') && !textContent.includes('Du hast')";
    page.until("the sentence is whole and current", is_current).await?;
    fixture.expect_no_errors(&page).await
}

async fn the_translated_viewer_opens_its_example(fixture: Fixture) -> Result<()> {
    let page = translated(&fixture, "data.html").await?;
    page.click("button", containing("Try an example")).await?;
    page.fill("searchbox", containing("Search paths"), "payments").await?;
    page.click("button", "/shop/config/payments").await?;
    reads(&page, "Who deleted it", "Try an example").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_translator_leaves_a_figures_scenario_alone(fixture: Fixture) -> Result<()> {
    let scenario = "paxos 1\npropose n1 \"teal\"";
    let body = format!("<p>Text<pre>{scenario}</pre><paxos-playground>{scenario}</paxos-playground>");
    let page = super::tutorials::page_with(&fixture, &Preferences::default(), &body).await?;
    super::element::shows(&page, 0).await?;
    page.script(TRANSLATOR, vec![]).await?;
    let fonts =
        page.text_of("return [...document.querySelectorAll('font > font')].map((it) => it.textContent).join()").await?;
    ensure!(fonts == "«Text»", "these have been translated: {fonts}");
    Ok(())
}
