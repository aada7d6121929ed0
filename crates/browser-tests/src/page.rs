//! Drives a page as a user would. Elements are found by the ARIA role and accessible name that the browser computes,
//! and each action waits until it is possible.

use crate::browser::{Browser, Endpoint, Engine};
use crate::keys::key;
use anyhow::{Context, Result, bail, ensure};
use fantoccini::actions::{InputSource, KeyAction, KeyActions, MouseActions, PointerAction, WheelAction, WheelActions};
use fantoccini::elements::Element;
use fantoccini::error::CmdError;
use serde_json::{Value, json};
use std::fmt;
use std::path::Path;
use std::time::{Duration, Instant};

/// How long a query or a script waits before it fails. It must outlast a search on a busy machine in WebKit, which the
/// tests run without its WebAssembly compilers. `E2E_PATIENCE=20` shortens it while you write a case.
pub fn patience() -> Duration {
    let seconds = std::env::var("E2E_PATIENCE").ok().and_then(|seconds| seconds.parse().ok());
    Duration::from_secs(seconds.unwrap_or(120))
}

/// Sleeps between two polls. The delay grows as `deadline` approaches, because polls cost processor time.
pub async fn poll_delay(deadline: Instant) {
    let waited = patience().saturating_sub(deadline.saturating_duration_since(Instant::now()));
    tokio::time::sleep((waited / 5).clamp(Duration::from_millis(40), Duration::from_millis(160))).await;
}

/// A pattern for an accessible name.
#[derive(Clone, Debug)]
pub enum Name {
    Is(String),
    Contains(String),
    StartsWith(String),
}

impl From<&str> for Name {
    fn from(text: &str) -> Self {
        Name::Is(text.into())
    }
}
impl From<&String> for Name {
    fn from(text: &String) -> Self {
        Name::Is(text.clone())
    }
}
impl From<&Name> for Name {
    fn from(name: &Name) -> Self {
        name.clone()
    }
}

pub fn containing(text: &str) -> Name {
    Name::Contains(text.into())
}
pub fn starts_with(text: &str) -> Name {
    Name::StartsWith(text.into())
}

impl Name {
    pub fn text(&self) -> &str {
        let (Name::Is(text) | Name::Contains(text) | Name::StartsWith(text)) = self;
        text
    }

    fn fits(&self, name: &str) -> bool {
        match self {
            Name::Is(text) => name == text,
            Name::Contains(text) => name.contains(text),
            Name::StartsWith(text) => name.starts_with(text),
        }
    }
}

impl fmt::Display for Name {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Name::Is(text) => write!(out, "“{text}”"),
            Name::Contains(text) => write!(out, "“…{text}…”"),
            Name::StartsWith(text) => write!(out, "“{text}…”"),
        }
    }
}

/// One open page in a browser of its own.
pub struct Page {
    pub browser: Browser,
}

impl Page {
    pub fn engine(&self) -> Engine {
        self.browser.engine
    }

    // Navigation

    pub async fn goto(&self, url: &str) -> Result<()> {
        self.browser.client.goto(url).await.with_context(|| format!("opening {url}"))?;
        self.loaded().await
    }

    pub async fn reload(&self) -> Result<()> {
        self.browser.client.refresh().await?;
        self.loaded().await
    }

    /// On a busy machine, Chromium's driver sometimes ends a navigation while the document is still loading.
    async fn loaded(&self) -> Result<()> {
        self.until("the document has loaded", "return document.readyState === 'complete'").await.map(drop)
    }

    pub async fn back(&self) -> Result<()> {
        Ok(self.browser.client.back().await?)
    }

    pub async fn url(&self) -> Result<String> {
        // Ask the page, because the driver's URL may lack a fragment that a script has set.
        self.text_of("return location.href").await
    }

    pub async fn resize(&self, width: u32, height: u32) -> Result<()> {
        self.browser.resize((width, height), 1.0).await
    }

    /// Directs commands to the frame with this title, until [`Page::leave_frame`].
    pub async fn enter_frame(&self, title: &str) -> Result<()> {
        let script =
            "return [...document.querySelectorAll('iframe')].find((frame) => frame.title === arguments[0]) || null";
        let found = self.value_when(script, vec![json!(title)], &format!("a frame titled “{title}”")).await?;
        Ok(self.element(found)?.enter_frame().await?)
    }

    pub async fn leave_frame(&self) -> Result<()> {
        Ok(self.browser.client.enter_parent_frame().await?)
    }

    // Finding elements

    /// Waits for a visible element with this role and name.
    pub async fn find(&self, role: &str, name: impl Into<Name>) -> Result<Element> {
        self.find_in(None, role, name).await
    }

    /// Like [`Page::find`], but searches inside an element.
    pub async fn find_in(&self, inside: Option<&Element>, role: &str, name: impl Into<Name>) -> Result<Element> {
        let name = name.into();
        let deadline = Instant::now() + patience();
        loop {
            let seen = self.look(inside, role, &name).await?;
            if let Some(element) = seen.found {
                return Ok(element);
            }
            if Instant::now() > deadline {
                bail!("no {role} {name} appeared; {}", seen.instead);
            }
            poll_delay(deadline).await;
        }
    }

    /// Like [`Page::find`], but uses the roles and names that `roles.js` guesses. This works in out-of-process frames,
    /// where Chromium's driver computes neither.
    pub async fn find_guessed(&self, role: &str, name: impl Into<Name>) -> Result<Element> {
        let name = name.into();
        let deadline = Instant::now() + patience();
        loop {
            let (candidates, names) = self.candidates(None, role, Some(&name)).await?;
            if let Some(element) = candidates.into_iter().next() {
                return Ok(element);
            }
            if Instant::now() > deadline {
                bail!("no {role} {name} appeared; there are: {names:?}");
            }
            poll_delay(deadline).await;
        }
    }

    /// Whether such an element is visible now.
    pub async fn has(&self, role: &str, name: impl Into<Name>) -> Result<bool> {
        Ok(self.look(None, role, &name.into()).await?.found.is_some())
    }

    /// Waits until no such element is visible.
    pub async fn gone(&self, role: &str, name: impl Into<Name>) -> Result<()> {
        let name = name.into();
        let deadline = Instant::now() + patience();
        loop {
            // The driver may report an error during a navigation.
            match self.look(None, role, &name).await {
                Ok(seen) if seen.found.is_none() => return Ok(()),
                Err(error) if Instant::now() > deadline => return Err(error),
                Ok(_) if Instant::now() > deadline => bail!("{role} {name} is still there"),
                _ => poll_delay(deadline).await,
            }
        }
    }

    /// Returns the names of the visible elements with this role in document order, as guessed by `roles.js`.
    pub async fn names(&self, role: &str) -> Result<Vec<String>> {
        Ok(self.candidates(None, role, None).await?.1)
    }

    async fn look(&self, inside: Option<&Element>, role: &str, name: &Name) -> Result<Seen> {
        let (candidates, names) = self.candidates(inside, role, Some(name)).await?;
        let mut instead = format!("there are: {names:?}");
        for element in candidates {
            match self.computed(&element).await {
                Ok((its_role, its_name)) if its_role == role && name.fits(&its_name) => {
                    return Ok(Seen { found: Some(element), instead });
                }
                Ok((its_role, its_name)) => {
                    instead = format!("one looked like it, but the browser computes {its_role} “{its_name}”")
                }
                // The page replaced the element between two commands.
                Err(error) if is_transient(&error) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(Seen { found: None, instead })
    }

    /// Returns the visible elements that probably have this role and name, and the names of all that have the role.
    async fn candidates(
        &self,
        inside: Option<&Element>,
        role: &str,
        name: Option<&Name>,
    ) -> Result<(Vec<Element>, Vec<String>)> {
        let arguments = vec![json!(role), inside.map_or(Value::Null, element_value), json!(name.map(Name::text))];
        let found = self.script_with_retry(include_str!("roles.js"), arguments).await?;
        let (mut candidates, mut names) = (Vec::new(), Vec::new());
        for pair in found.as_array().into_iter().flatten() {
            let guess = pair[1].as_str().unwrap_or_default();
            if name.is_some_and(|name| name.fits(guess)) {
                candidates.push(self.element(pair[0].clone())?);
            }
            names.push(guess.to_owned());
        }
        Ok((candidates, names))
    }

    /// Runs a script, and retries if the page removes an element before Firefox's driver has returned it.
    async fn script_with_retry(&self, body: &str, arguments: Vec<Value>) -> Result<Value> {
        let deadline = Instant::now() + patience();
        loop {
            match self.browser.client.execute(body, arguments.clone()).await {
                Err(error) if is_stale(&error) && Instant::now() < deadline => poll_delay(deadline).await,
                answer => return answer.map_err(|error| anyhow::anyhow!("in a script: {error}")),
            }
        }
    }

    /// Returns the role and name that the browser computes.
    pub async fn computed(&self, element: &Element) -> Result<(String, String), CmdError> {
        let id = element.element_id();
        let role =
            self.browser.client.issue_cmd(Endpoint::get(format!("element/{}/computedrole", id.as_ref()))).await?;
        let name =
            self.browser.client.issue_cmd(Endpoint::get(format!("element/{}/computedlabel", id.as_ref()))).await?;
        let role = match role.as_str().unwrap_or_default() {
            // In ARIA 1.3, `image` is a synonym of `img`.
            "image" => "img",
            role => role,
        };
        Ok((role.to_owned(), name.as_str().unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" ")))
    }

    /// Converts a script's result to an element.
    pub fn element(&self, value: Value) -> Result<Element> {
        let id = value.as_object().and_then(|object| object.values().next()).and_then(Value::as_str);
        let id = id.with_context(|| format!("not an element: {value}"))?;
        Ok(Element::from_element_id(self.browser.client.clone(), id.to_owned().into()))
    }

    // Input

    /// Clicks an element as soon as it is visible and not covered.
    pub async fn click(&self, role: &str, name: impl Into<Name>) -> Result<()> {
        self.click_in(None, role, name).await
    }

    /// Like [`Page::click`], but searches inside an element.
    pub async fn click_in(&self, inside: Option<&Element>, role: &str, name: impl Into<Name>) -> Result<()> {
        let name = name.into();
        if inside.is_none() && role == "button" {
            crate::menus::reveal(self, &name).await?;
        }
        let find = async || self.find_in(inside, role, &name).await;
        self.click_found(find).await.with_context(|| format!("clicking {role} {name}"))
    }

    /// Like [`Page::click`], but finds the element as [`Page::find_guessed`] does.
    pub async fn click_guessed(&self, role: &str, name: impl Into<Name>) -> Result<()> {
        let name = name.into();
        let find = async || self.find_guessed(role, &name).await;
        self.click_found(find).await.with_context(|| format!("clicking {role} {name}"))
    }

    async fn click_found(&self, find: impl AsyncFn() -> Result<Element>) -> Result<()> {
        let deadline = Instant::now() + patience();
        loop {
            let element = find().await?;
            match element.click().await {
                // WebKit fails, without a message, if only part of the element is scrolled into view.
                Err(error) if (is_transient(&error) || is_unexplained(&error)) && Instant::now() < deadline => {
                    let scroll = "arguments[0].scrollIntoView({ block: 'nearest' })";
                    let _ = self.script(scroll, vec![element_value(&element)]).await;
                    poll_delay(deadline).await;
                }
                outcome => return Ok(outcome?),
            }
        }
    }

    /// Taps the center of an element.
    pub async fn tap(&self, role: &str, name: impl Into<Name>) -> Result<()> {
        let name = name.into();
        let element = self.find(role, &name).await?;
        let at = json!({ "type": "pointerMove", "duration": 0, "origin": element_value(&element), "x": 0, "y": 0 });
        let body = json!({ "actions": [{ "type": "pointer", "id": "finger", "parameters": { "pointerType": "touch" },
            "actions": [at, { "type": "pointerDown", "button": 0 }, { "type": "pause", "duration": 40 }, { "type": "pointerUp", "button": 0 }] }] });
        self.browser
            .client
            .issue_cmd(Endpoint::post("actions", body))
            .await
            .with_context(|| format!("tapping {role} {name}"))?;
        Ok(())
    }

    /// Replaces the text of a field.
    pub async fn fill(&self, role: &str, name: impl Into<Name>, text: &str) -> Result<()> {
        let field = self.find(role, name).await?;
        field.clear().await?;
        Ok(field.send_keys(text).await?)
    }

    /// Types into the focused element.
    pub async fn write(&self, text: &str) -> Result<()> {
        let mut keys = KeyActions::new("keyboard".into());
        for value in text.chars() {
            keys = keys.then(KeyAction::Down { value }).then(KeyAction::Up { value });
        }
        Ok(self.browser.client.perform_actions(keys).await?)
    }

    /// Drops a file with this text on the page, and waits until the page has read it.
    pub async fn drop_file(&self, text: &str) -> Result<()> {
        const DROP: &str = "const [text, done] = arguments, dataTransfer = new DataTransfer();
            dataTransfer.items.add(new File([text], 'run.paxos'));
            const { readAsText } = FileReader.prototype;
            FileReader.prototype.readAsText = function (file) {
                FileReader.prototype.readAsText = readAsText;
                this.addEventListener('loadend', () => paxosLoader.settled().then(() => done(true)));
                readAsText.call(this, file);
            };
            for (const kind of ['dragover', 'drop']) {
                const event = Object.assign(new Event(kind, { bubbles: true, cancelable: true }), { dataTransfer });
                if (document.querySelector('.app').dispatchEvent(event)) done(false);
            }";
        let is_taken = self.browser.client.execute_async(DROP, vec![json!(text)]).await?;
        ensure!(is_taken == true, "the page leaves the file to the browser");
        Ok(())
    }

    /// Presses a key, with modifiers: `Space`, `ArrowLeft`, `Shift+Tab`, `Control+z`, `?`.
    pub async fn press(&self, chord: &str) -> Result<()> {
        let mut names: Vec<&str> = chord.split('+').collect();
        if chord.ends_with('+') {
            names.retain(|name| !name.is_empty());
            names.push("+");
        }
        let keys = names
            .into_iter()
            .map(|name| key(name).with_context(|| format!("no such key: {name}")))
            .collect::<Result<Vec<_>>>()?;
        let mut actions = KeyActions::new("keyboard".into());
        for &value in &keys {
            actions = actions.then(KeyAction::Down { value });
        }
        for &value in keys.iter().rev() {
            actions = actions.then(KeyAction::Up { value });
        }
        Ok(self.browser.client.perform_actions(actions).await?)
    }

    /// Moves the mouse to a point of the page.
    pub async fn hover(&self, x: f64, y: f64) -> Result<()> {
        let mouse = MouseActions::new("mouse".into()).then(PointerAction::MoveTo { duration: None, x, y });
        Ok(self.browser.client.perform_actions(mouse).await?)
    }

    /// Turns the mouse's wheel over a point of the page.
    pub async fn wheel(&self, x: f64, y: f64, down: i64) -> Result<()> {
        let turn = WheelAction::Scroll { duration: None, x: x as i64, y: y as i64, delta_x: 0, delta_y: down };
        Ok(self.browser.client.perform_actions(WheelActions::new("wheel".into()).then(turn)).await?)
    }

    /// Drags between two points of an element, given as fractions of its width and height.
    pub async fn drag(&self, element: &Element, from: (f64, f64), to: (f64, f64)) -> Result<()> {
        let (x, y, width, height) = element.rectangle().await?;
        let at = |(across, down): (f64, f64)| ((x + width * across).round(), (y + height * down).round());
        let (from, to, middle) = (at(from), at(to), at(((from.0 + to.0) / 2.0, (from.1 + to.1) / 2.0)));
        let move_to = |(x, y): (f64, f64), milliseconds| PointerAction::MoveTo {
            duration: Some(Duration::from_millis(milliseconds)),
            x,
            y,
        };
        let left = fantoccini::actions::MOUSE_BUTTON_LEFT;
        let mouse = MouseActions::new("mouse".into())
            .then(move_to(from, 0))
            .then(PointerAction::Down { button: left })
            .then(move_to(middle, 60))
            .then(move_to(to, 60))
            .then(PointerAction::Up { button: left });
        Ok(self.browser.client.perform_actions(mouse).await?)
    }

    // Reading the page

    /// Whether the page has made a synchronous request.
    pub async fn has_blocked(&self) -> Result<bool> {
        const BLOCKED: &str =
            "return performance.getEntriesByType('resource').some((entry) => entry.initiatorType === 'xmlhttprequest')";
        Ok(self.script(BLOCKED, vec![]).await? == true)
    }

    /// Runs a function body with `arguments` and returns its result.
    pub async fn script(&self, body: &str, arguments: Vec<Value>) -> Result<Value> {
        self.browser.client.execute(body, arguments).await.map_err(|error| anyhow::anyhow!("in a script: {error}"))
    }

    pub async fn text_of(&self, body: &str) -> Result<String> {
        let value = self.script(body, vec![]).await?;
        Ok(value.as_str().map_or_else(|| value.to_string(), str::to_owned))
    }

    /// Waits until a function body returns a truthy value.
    pub async fn until(&self, what: &str, body: &str) -> Result<Value> {
        self.value_when(body, vec![], what).await
    }

    async fn value_when(&self, body: &str, arguments: Vec<Value>, what: &str) -> Result<Value> {
        let deadline = Instant::now() + patience();
        loop {
            let value = self.script(body, arguments.clone()).await;
            match &value {
                Ok(Value::Null | Value::Bool(false)) => {}
                Ok(Value::String(text)) if text.is_empty() => {}
                Ok(Value::Number(number)) if number.as_f64() == Some(0.0) => {}
                Ok(_) => return value,
                Err(_) if Instant::now() < deadline => {}
                Err(_) => return value,
            }
            if Instant::now() > deadline {
                bail!("timed out waiting until: {what}");
            }
            poll_delay(deadline).await;
        }
    }

    /// Waits two frames, so that the page has rendered the effects of earlier input.
    pub async fn settle(&self) -> Result<()> {
        let script = "requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(arguments[0])))";
        self.browser.client.execute_async(script, vec![]).await?;
        Ok(())
    }

    /// Waits until a paused page has no frame or short timer pending. It has then ended its animation, drawn its
    /// deferred parts, moved the focus and saved its run.
    pub async fn idle(&self) -> Result<()> {
        self.until("the page is idle", "return window.__probe.isIdle()").await.map(drop)
    }

    /// Returns the visible text.
    pub async fn text(&self) -> Result<String> {
        self.text_of("return document.body.innerText").await
    }

    /// Waits until the page's text contains `text`.
    pub async fn says(&self, text: &str) -> Result<()> {
        let body = "return document.body.innerText.includes(arguments[0])";
        self.value_when(body, vec![json!(text)], &format!("the page says “{text}”")).await.map(|_| ())
    }

    /// Waits until this text is wholly in the window, and nothing covers it.
    pub async fn says_in_view(&self, text: &str) -> Result<()> {
        const IN_VIEW: &str = "const has = (it) => it.textContent.includes(arguments[0]);
            const innermost = [...document.body.querySelectorAll('*')].filter((it) => has(it) && ![...it.children].some(has));
            return innermost.some((it) => {
                const { left, top, right, bottom, width, height } = it.getBoundingClientRect();
                const isFree = (y) => it.contains(document.elementFromPoint(left + Math.min(width / 2, 20), y));
                return width > 1 && height > 1 && left >= 0 && right <= innerWidth && isFree(top + 3) && isFree(bottom - 3);
            })";
        self.value_when(IN_VIEW, vec![json!(text)], &format!("“{text}” is in view")).await.map(drop)
    }

    /// Returns the role and name of the focused element, such as `button Play`.
    pub async fn focused(&self) -> Result<String> {
        let element = self.browser.client.active_element().await?;
        let (role, name) = self.computed(&element).await?;
        Ok(format!("{role} {name}"))
    }

    /// Waits until the app has replaced the loading placeholder, and leaves the front page for the last run.
    pub async fn mounted(&self) -> Result<()> {
        self.until(
            "the app is mounted",
            "const isFront = document.documentElement.dataset.screen === 'front';
            if (isFront) location.replace('#play/last');
            const isLoading = document.querySelector('#paxos-app:empty, #paxos-app > :is(.boot, .is-front)');
            return document.readyState === 'complete' && !isFront && !isLoading",
        )
        .await
        .map(|_| ())
    }

    /// Returns the policy violations, errors and console warnings so far.
    pub async fn errors(&self) -> Result<Vec<String>> {
        let body = "const seen = window.__probe || { violations: [], errors: [] };
            return [...seen.violations.map((text) => `policy: ${text}`), ...seen.errors]";
        strings(&self.script(body, vec![]).await?)
    }

    /// Returns the URLs that the page has requested.
    pub async fn requests(&self) -> Result<Vec<String>> {
        strings(
            &self.script("return performance.getEntriesByType('resource').map((entry) => entry.name)", vec![]).await?,
        )
    }

    /// Returns Chromium's console output since the last call, including that of other tabs and workers.
    pub async fn console(&self) -> Result<Vec<String>> {
        if self.engine() != Engine::Chromium {
            return Ok(Vec::new());
        }
        let log = self.browser.client.issue_cmd(Endpoint::post("se/log", json!({ "type": "browser" }))).await?;
        Ok(log
            .as_array()
            .into_iter()
            .flatten()
            .map(|entry| {
                format!("{}: {}", entry["level"].as_str().unwrap_or("?"), entry["message"].as_str().unwrap_or("?"))
            })
            .collect())
    }

    pub async fn screenshot(&self, file: &Path) -> Result<()> {
        if let Some(folder) = file.parent() {
            std::fs::create_dir_all(folder)?;
        }
        let png = self.browser.client.screenshot().await?;
        std::fs::write(file, png).with_context(|| format!("cannot write {}", file.display()))
    }
}

struct Seen {
    found: Option<Element>,
    instead: String,
}

fn element_value(element: &Element) -> Value {
    json!({ "element-6066-11e4-a52e-4f735466cecf": element.element_id().as_ref() })
}

fn strings(value: &Value) -> Result<Vec<String>> {
    Ok(value
        .as_array()
        .context("not a list")?
        .iter()
        .map(|item| item.as_str().unwrap_or_default().to_owned())
        .collect())
}

/// Whether the error reports a removed element, in any engine's wording.
fn is_stale(error: &CmdError) -> bool {
    let text = error.to_string().to_lowercase();
    error.is_stale_element_reference() || text.contains("stale element") || text.contains("no longer attached")
}

/// Whether a retry may succeed, because the element was replaced, covered or moving.
fn is_transient(error: &CmdError) -> bool {
    let text = error.to_string().to_lowercase();
    let signs = ["no such element", "intercepted", "not interactable", "not clickable"];
    is_stale(error) || signs.iter().any(|sign| text.contains(sign))
}

fn is_unexplained(error: &CmdError) -> bool {
    error.to_string().trim_end().ends_with(':')
}
