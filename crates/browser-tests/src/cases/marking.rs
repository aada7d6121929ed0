//! An exercise goes from the teacher to a learner and back.

use super::input::open_text;
use super::person::{open_dialog, propose, region_says, shared_link};
use crate::axe::expect_no_violation;
use crate::cases;
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use serde_json::json;

pub const CASES: &[Case] = cases![an_exercise_is_handed_in_and_marked];

const TASK: &str = "paxos 1\nmanual\nask \"Make n1 promise.\" moves 1\nexpect n1 promised 1.n1";

/// Records what the page copies and saves, because WebDriver can read neither the clipboard nor a download.
const RECORD: &str = "
    const writeText = async (text) => { window.copied = text };
    Object.defineProperty(navigator.clipboard, 'writeText', { value: writeText });
    const create = URL.createObjectURL;
    URL.createObjectURL = (blob) => (blob.text().then((text) => { window.saved = text }), create(blob));
    HTMLAnchorElement.prototype.click = () => {}";

const PASTE: &str = "const field = document.getElementById('marking-list');
    field.value = arguments[0];
    field.dispatchEvent(new InputEvent('input', { bubbles: true }))";

const DROP: &str = "const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([arguments[0]], 'class'));
    const event = Object.assign(new Event('drop', { bubbles: true, cancelable: true }), { dataTransfer });
    document.getElementById('marking-list').dispatchEvent(event)";

async fn an_exercise_is_handed_in_and_marked(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_text(&page, "paxos 1\nquorums 1 1\nmanual\npropose n1 \"blue\"").await?;
    let changed = shared_link(&page, false).await?;
    open_text(&page, TASK).await?;
    let untouched = shared_link(&page, false).await?;
    page.script(RECORD, vec![]).await?;
    propose(&page, "n1", "blue").await?;
    page.click("button", "Hand in").await?;
    let copied = page.until("the link is copied", "return window.copied").await?;
    let solved = copied.as_str().context("a link")?;

    open_dialog(&page, "Share", "Share").await?;
    open_dialog(&page, "Mark a class", "Mark a class").await?;
    let cut_off = &solved[..solved.len() - 9];
    let list =
        format!("Name\tLink\n=s 01\t{solved}\n<b>s02</b>\t{untouched}\ns03\t{cut_off}\ns04\t{changed}\ns06\t{solved}");
    page.script(PASTE, vec![json!(list)]).await?;
    page.click("button", "Mark").await?;
    for text in [
        "2 of 5 solved it",
        "Same link as s06",
        "<b>s02</b>",
        "n1 has made no promise.",
        "is cut off",
        "settings: quorums 1 1",
    ] {
        region_says(&page, "dialog", "Mark a class", text).await?;
    }
    let attempt = page.find("link", "s06").await?.prop("href").await?;
    ensure!(attempt.as_deref() == Some(solved), "the row opens {attempt:?}");
    expect_no_violation(&page, "with marks").await?;
    page.click("button", "Download CSV").await?;
    let saved = page.until("the marks are saved", "return window.saved").await?;
    ensure!(saved.as_str().is_some_and(|csv| csv.contains("\r\n'=s 01,yes,1,1,solved,")), "{saved}");

    page.script(DROP, vec![json!("PK\u{3}\u{4}")]).await?;
    region_says(&page, "dialog", "Mark a class", "cannot unpack .xlsx or .zip").await?;
    page.script(DROP, vec![json!(format!("Name,Student ID,Link\ns05,20265,{solved}"))]).await?;
    page.until("the file is read", "return document.getElementById('marking-list').value.includes('s05')").await?;
    page.click("button", "Mark").await?;
    region_says(&page, "dialog", "Mark a class", "s05 (20265)").await?;
    fixture.expect_no_errors(&page).await
}
