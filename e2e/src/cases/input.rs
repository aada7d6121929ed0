//! Fields, pasted text, dropped files, and links that were mangled on their way.

use super::person::{open_dialog, open_from_gallery, open_node, open_run, shared_text, value};
use crate::cases;
use crate::page::Page;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use serde_json::json;

pub const CASES: &[Case] = cases![
    enter_submits_what_the_field_holds,
    a_long_value_is_refused_whole,
    the_text_dialog_reads_markdown_and_links,
    a_dropped_file_opens,
    the_address_bar_reads_mangled_links,
];

const TEXT_DIALOG: &str = "The run as text";
/// A link to a scenario titled "Found again".
const LINK: &str = "p1.ABzYgqgMy9DKesM8KjwPutsA5wgVxCIDLgAK0Gt_";

/// Pastes a text into the Text dialog and plays it.
pub async fn paste_text(page: &Page, text: &str) -> Result<()> {
    const PASTE: &str = "const field = document.querySelector('.scenario-text');
        field.value = arguments[0];
        field.dispatchEvent(new InputEvent('input', { bubbles: true }))";
    open_dialog(page, "Text", TEXT_DIALOG).await?;
    page.script(PASTE, vec![json!(text)]).await?;
    open_run(page, TEXT_DIALOG, "Play this text").await
}

/// Types and submits each text within one task, so that the page cannot render in between.
async fn submit_at_once(page: &Page, field: &str, texts: &[&str]) -> Result<()> {
    const SUBMIT: &str = "const field = document.querySelector(arguments[0]);
        field.value = '';
        for (const text of arguments[1]) {
            field.value += text;
            field.dispatchEvent(new InputEvent('input', { bubbles: true }));
            field.form.requestSubmit();
        }";
    page.script(SUBMIT, vec![json!(field), json!(texts)]).await.map(drop)
}

async fn is_open(page: &Page, title: &str) -> Result<()> {
    page.find("button", format!("Choose a scenario. Now open: {title}").as_str()).await.map(drop)
}

async fn enter_submits_what_the_field_holds(fixture: Fixture) -> Result<()> {
    let page = open_from_gallery(&fixture, "Three clients share a lock").await?;
    page.find("textbox", "Next command").await?;
    submit_at_once(&page, ".console-form input", &["create /k hello-world-17", "get /k"]).await?;
    open_node(&page, "c2").await?;
    submit_at_once(&page, ".popover input", &["ls /k"]).await?;
    let text = shared_text(&page).await?;
    for line in ["propose c1 \"create /k hello-world-17\"", "propose c1 \"get /k\"", "propose c2 \"ls /k\""] {
        ensure!(text.contains(line), "{line} is missing from {text}");
    }
    open_dialog(&page, "New run", "New run").await?;
    submit_at_once(&page, "#new-seed", &["1717"]).await?;
    page.gone("dialog", "New run").await?;
    ensure!(shared_text(&page).await?.contains("seed 1717\n"), "the new run has another seed");
    fixture.expect_no_errors(&page).await
}

async fn a_long_value_is_refused_whole(fixture: Fixture) -> Result<()> {
    // `insertText` obeys `maxlength`, as a real paste does. Setting `value` would bypass the limit.
    const PASTE: &str = "const field = document.querySelector(arguments[0]);
        field.focus();
        field.select();
        document.execCommand('insertText', false, 'create /long '.padEnd(arguments[1], 'x'));
        field.form.requestSubmit();
        return field.value.length";
    let page = open_from_gallery(&fixture, "Three clients share a lock").await?;
    open_node(&page, "c2").await?;
    for (field, length) in [(".popover input", 401), (".console-form input", 500)] {
        let kept = page.script(PASTE, vec![json!(field), json!(length)]).await?;
        ensure!(kept == length, "{field} kept {kept} of {length} characters");
        page.says(&format!("Too long: {length} characters. The limit is 400 characters.")).await?;
    }
    ensure!(!shared_text(&page).await?.contains("/long"), "the command ran");
    fixture.expect_no_errors(&page).await
}

async fn the_text_dialog_reads_markdown_and_links(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    paste_text(&page, "Try this:\n\n```paxos\npaxos 1\ntitle \"A café duel\"\n```\n").await?;
    is_open(&page, "A café duel").await?;
    paste_text(&page, &format!("https://example.org/paxos/#{LINK}\n")).await?;
    is_open(&page, "Found again").await?;
    fixture.expect_no_errors(&page).await
}

async fn drop_file(page: &Page, text: &str) -> Result<()> {
    const DROP: &str = "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[0]], 'run.paxos'));
        return ['dragover', 'drop'].every((kind) => {
            const event = Object.assign(new Event(kind, { bubbles: true, cancelable: true }), { dataTransfer });
            return !document.querySelector('#stage').dispatchEvent(event);
        })";
    ensure!(page.script(DROP, vec![json!(text)]).await? == true, "the page leaves the file to the browser");
    Ok(())
}

async fn a_dropped_file_opens(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    drop_file(&page, "paxos 1\ntitle \"Dropped\"\n").await?;
    is_open(&page, "Dropped").await?;
    drop_file(&page, "PNG\u{fffd}").await?;
    page.says("The file could not be read as text.").await?;
    drop_file(&page, "paxos 1\nnodes many\n").await?;
    page.says("Line 2, column 7").await?;
    ensure!(value(&page, "Scenario").await? == "paxos 1\nnodes many\n", "the file is not there to be corrected");
    drop_file(&page, "```paxos\npaxos 1\n```\n```paxos\npaxos 1\ntitle \"Second\"\n```\n").await?;
    page.click("button", "Line 4: Second").await?;
    is_open(&page, "Second").await?;
    fixture.expect_no_errors(&page).await
}

async fn the_address_bar_reads_mangled_links(fixture: Fixture) -> Result<()> {
    let (front, back) = LINK.trim_end_matches('_').split_at(20);
    let page = fixture.open(&format!("index.html#{}%0A%20{back}\">", front.replace('.', "%2E"))).await?;
    is_open(&page, "Found again").await?;
    fixture.expect_no_errors(&page).await
}
