//! Uses the page's controls with the mouse and the keyboard.
//!
//! This goes through the DevTools protocol, because WebDriver would distort the memory figures: Chromium's driver keeps
//! the result of every script alive in the page, and role queries make the browser maintain an accessibility tree.

use crate::menus;
use crate::page::{Page, patience, poll_delay};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::time::Instant;

/// The modifier bit of the Shift key.
const SHIFT: u8 = 8;

/// Returns a point at which the mouse hits one of the matching elements, with that element's text.
const LOCATE: &str = "
    const [selector, which, across] = arguments;
    const all = [...document.querySelectorAll(`:is(${selector}):not(:disabled, [aria-disabled=true])`)];
    const first = Math.floor(which * all.length);
    for (const element of [...all.slice(first), ...all.slice(0, first)]) {
        element.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
        const box = element.getBoundingClientRect();
        const x = Math.round(box.left + 1 + (box.width - 2) * across), y = Math.round(box.top + box.height / 2);
        if (element.contains(document.elementFromPoint(x, y))) return { x, y, text: element.textContent };
    }
    return null;";

const STATUS: &str = "
    const name = (selector) => document.querySelector(selector)?.getAttribute('aria-label') ?? '';
    return {
        moment: document.querySelector('output[aria-live=off]').textContent.replace('t = ', ''),
        playing: name('.play-button') === 'Pause',
        undo: name('.undo-tool'),
        hasBranched: document.querySelector('.notice')?.textContent.includes('new branch') ?? false,
    };";

/// What the header and the playback bar show.
pub struct Status {
    pub moment: String,
    pub is_playing: bool,
    /// The name of the Undo button, which includes the last command.
    pub undo: String,
    /// Whether a notice says that the last command has opened a branch.
    pub has_branched: bool,
}

impl Status {
    pub fn tick(&self) -> Result<u64> {
        let tick = self.moment.split('+').next().unwrap_or_default();
        tick.parse().with_context(|| format!("the time shown is “{}”", self.moment))
    }
}

#[derive(Clone, Copy)]
pub struct Controls<'a>(pub &'a Page);

impl Controls<'_> {
    /// Runs the body of an async function with `arguments`, and returns its result.
    pub async fn script(self, body: &str, arguments: Value) -> Result<Value> {
        let expression = format!("(async function () {{ {body} }})(...{arguments})");
        let asked = json!({ "expression": expression, "returnByValue": true, "awaitPromise": true });
        let answer = tokio::time::timeout(patience(), self.0.browser.devtools("Runtime.evaluate", asked));
        let mut answer = answer.await.context("the page does not answer")??;
        ensure!(answer["exceptionDetails"].is_null(), "in a script: {}", answer["result"]["description"]);
        Ok(answer["result"]["value"].take())
    }

    /// Waits two frames, like [`Page::settle`].
    pub async fn settle(self) -> Result<()> {
        let script = "for (const next of [requestAnimationFrame, requestAnimationFrame, setTimeout]) {
            await new Promise((then) => next(then));
        }";
        self.script(script, json!([])).await.map(drop)
    }

    /// Returns a property of the first matching element.
    pub async fn read(self, selector: &str, property: &str) -> Result<String> {
        let script = "return document.querySelector(arguments[0])?.[arguments[1]]";
        let value = self.script(script, json!([selector, property])).await?;
        Ok(value.as_str().with_context(|| format!("nothing matches “{selector}”"))?.to_owned())
    }

    /// Clicks an enabled and uncovered element, if there is one, and returns its text. The fraction `which` selects
    /// among the matches, and the fraction `across` selects the point from left to right.
    pub async fn try_click_at(self, selector: &str, which: f64, across: f64) -> Result<Option<String>> {
        self.try_click_with(selector, which, across, 0).await
    }

    pub async fn try_click(self, selector: &str, which: f64) -> Result<Option<String>> {
        self.try_click_at(selector, which, 0.5).await
    }

    pub async fn try_shift_click(self, selector: &str, which: f64) -> Result<Option<String>> {
        self.try_click_with(selector, which, 0.5, SHIFT).await
    }

    async fn try_click_with(self, selector: &str, which: f64, across: f64, modifiers: u8) -> Result<Option<String>> {
        let found = self.script(LOCATE, json!([selector, which, across])).await?;
        let Some(text) = found["text"].as_str() else { return Ok(None) };
        for (kind, button, count) in
            [("mouseMoved", "none", 0), ("mousePressed", "left", 1), ("mouseReleased", "left", 1)]
        {
            let event = json!({
                "type": kind, "x": found["x"], "y": found["y"],
                "button": button, "clickCount": count, "modifiers": modifiers,
            });
            self.0.browser.devtools("Input.dispatchMouseEvent", event).await?;
        }
        self.settle().await?;
        Ok(Some(text.to_owned()))
    }

    /// Waits for an element and clicks it.
    pub async fn click(self, selector: &str, which: f64) -> Result<()> {
        let deadline = Instant::now() + patience();
        while self.try_click(selector, which).await?.is_none() {
            ensure!(Instant::now() < deadline, "nothing that matches “{selector}” can be clicked");
            poll_delay(deadline).await;
        }
        Ok(())
    }

    pub async fn fill(self, selector: &str, text: &str) -> Result<()> {
        self.click(selector, 0.0).await?;
        self.script("document.activeElement.select()", json!([])).await?;
        self.0.browser.devtools("Input.insertText", json!({ "text": text })).await.map(drop)
    }

    /// Moves the speed slider to this step.
    pub async fn set_speed(self, step: u32) -> Result<()> {
        self.script(&menus::set_speed(&step.to_string()), json!([])).await.map(drop)
    }

    /// Opens a menu, clicks one of the matching items if there is any, and closes the menu.
    pub async fn try_in_menu(self, menu: &str, item: &str, which: f64, across: f64) -> Result<Option<String>> {
        self.click(menu, 0.0).await?;
        let text = self.try_click_at(item, which, across).await?;
        self.try_click(&format!("{menu}[aria-expanded=true]"), 0.0).await?;
        Ok(text)
    }

    pub async fn status(self) -> Result<Status> {
        let shown = self.script(STATUS, json!([])).await?;
        let text = |name: &str| shown[name].as_str().unwrap_or_default().to_owned();
        Ok(Status {
            moment: text("moment"),
            is_playing: shown["playing"] == true,
            undo: text("undo"),
            has_branched: shown["hasBranched"] == true,
        })
    }

    /// Starts playback, and skips a question that would stop it.
    pub async fn play(self) -> Result<()> {
        self.try_click(".skip-question", 0.0).await?;
        self.try_click(".play-button[aria-label=Play]", 0.0).await.map(drop)
    }

    pub async fn pause(self) -> Result<()> {
        // If playback stops by itself just before the click, the click starts it again.
        for _ in 0..10 {
            if self.try_click(".play-button[aria-label=Pause]", 0.0).await?.is_none() {
                break;
            }
        }
        ensure!(!self.status().await?.is_playing, "playback does not pause");
        Ok(())
    }

    pub async fn until_no_dialog(self) -> Result<()> {
        let deadline = Instant::now() + patience();
        while self.script("return !!document.querySelector('dialog')", json!([])).await? == true {
            ensure!(Instant::now() < deadline, "a dialog stays open");
            poll_delay(deadline).await;
        }
        Ok(())
    }
}
