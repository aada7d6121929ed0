//! Fields, pasted text, dropped files, and links that were mangled on their way.

use super::editor;
use super::person::{open_dialog, open_from_gallery, open_node, shared_text};
use crate::cases;
use crate::page::Page;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use serde_json::json;

pub const CASES: &[Case] = cases![
    enter_submits_what_the_field_holds,
    a_long_value_is_refused_whole,
    the_editor_reads_markdown_and_links,
    a_dropped_file_opens,
    the_address_bar_reads_mangled_links,
];

/// A link to a scenario titled "Found again".
const LINK: &str = "p1.ABzYgqgMy9DKesM8KjwPutsA5wgVxCIDLgAK0Gt_";

/// Opens the run of a text, and waits until the page has moved the focus to the stage.
pub async fn open_text(page: &Page, text: &str) -> Result<()> {
    page.drop_file(text).await?;
    page.idle().await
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
    // Click the client before a command starts the run, because a click can miss while the stage moves.
    open_node(&page, "c2").await?;
    submit_at_once(&page, ".popover input", &["ls /k"]).await?;
    submit_at_once(&page, ".console-form input", &["create /k hello-world-17", "get /k"]).await?;
    let text = shared_text(&page).await?;
    for line in ["propose c2 \"ls /k\"", "propose c2 \"create /k hello-world-17\"", "propose c2 \"get /k\""] {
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

async fn the_editor_reads_markdown_and_links(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    editor::open(&page).await?;
    editor::paste(&page, "Try this:\n\n```paxos\npaxos 1\ntitle \"A café duel\"\n```\n").await?;
    page.click("button", "Line 3: A café duel").await?;
    is_open(&page, "A café duel").await?;
    editor::paste(&page, &format!("https://example.org/paxos/#{LINK}\n")).await?;
    page.click("button", "Open the run of this link").await?;
    is_open(&page, "Found again").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_dropped_file_opens(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    page.drop_file("paxos 1\ntitle \"Dropped\"\n").await?;
    is_open(&page, "Dropped").await?;
    page.drop_file("PNG\u{fffd}").await?;
    page.says("The file could not be read as text.").await?;
    page.drop_file("paxos 1\nnodes many\n").await?;
    editor::until_text_is(&page, "paxos 1\nnodes many").await?;
    editor::until_problem(&page, 2, "many").await?;
    page.drop_file("```paxos\npaxos 1\n```\n```paxos\npaxos 1\ntitle \"Second\"\n```\n").await?;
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
