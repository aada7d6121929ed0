//! Knows which menu of the page holds a button, so that a case can name the button alone.

use crate::page::{Name, Page, patience, poll_delay};
use anyhow::Result;
use serde_json::json;
use std::time::Instant;

const MORE: &str = ".more-button";

/// The selector of each menu's button, and how the names of its items begin.
const MENUS: [(&str, &[&str]); 4] = [
    (
        ".protocol-button",
        &["Switch to ", "5 servers", "New run", "Guided story", "Examples", "新建运行", "带解说的示例"],
    ),
    (
        MORE,
        &[
            "Scenario",
            "Code",
            "Check",
            "Bug lab",
            "Redo",
            "Log",
            "Tree and console",
            "Lecture mode",
            "检查",
            "错误实验室",
        ],
    ),
    (".readout .button", &["To the start", "To the latest step"]),
    (".flow > .menu > .button", &["Zoom ", "Copy as SVG", "Save as SVG"]),
];

/// A script that opens the menu `arguments[0]`, unless a dialog covers it.
const OPEN: &str = "const menu = document.querySelector(`${arguments[0]}[aria-expanded=false]`);
    if (menu && !document.querySelector('dialog[open]')) { menu.focus(); menu.click() }";

/// Opens the menu that holds this button, if the button is not visible elsewhere.
pub async fn reveal(page: &Page, name: &Name) -> Result<()> {
    let holds = |items: &[&str]| items.iter().any(|item| name.text().starts_with(item));
    let Some((menu, _)) = MENUS.iter().find(|(_, items)| holds(items)) else { return Ok(()) };
    let deadline = Instant::now() + patience();
    page.settle().await?;
    while !page.has("button", name).await? && Instant::now() < deadline {
        page.script(OPEN, vec![json!(menu)]).await?;
        poll_delay(deadline).await;
    }
    Ok(())
}

/// Opens *More*, and unfolds the section whose name begins like this. Returns its whole name.
pub async fn open_section(page: &Page, name: &str) -> Result<String> {
    page.script(OPEN, vec![json!(MORE)]).await?;
    let unfold = format!(
        "const summary = [...document.querySelectorAll('#more summary')].find((it) => it.textContent.startsWith('{name}'));
         if (summary && !summary.parentNode.open) summary.click();
         return summary?.textContent"
    );
    Ok(page.until(&format!("the menu has “{name}”"), &unfold).await?.as_str().unwrap_or_default().to_owned())
}

/// Returns the body of a function that clicks an item of a menu. It returns a promise, and asks for no roles.
pub fn choose(menu: &str, item: &str) -> String {
    format!(
        "document.querySelector('{menu}').click();
         return new Promise((then) => setTimeout(then)).then(() =>
             [...document.querySelectorAll('.menu-item')].find((it) => it.textContent.startsWith('{item}')).click())"
    )
}

/// Returns the body of a function that moves the speed slider to `step`, which may refer to the slider as `speed`.
pub fn set_speed(step: &str) -> String {
    format!(
        "const menu = document.querySelector('.speed-button');
         menu.click();
         return new Promise((then) => setTimeout(then)).then(() => {{
             const speed = document.querySelector('#speed input');
             speed.value = {step};
             speed.dispatchEvent(new Event('input', {{ bubbles: true }}));
             menu.click();
         }})"
    )
}
