//! Measures the JavaScript API and the page. Each measurement has a new Chromium, and so its own peak of memory.

use super::Cost;
use super::inputs::Inputs;
use super::list::Visit;
use crate::browser::{Browsers, Engine, Preferences};
use crate::data_files::drop_from_disk;
use crate::measure::{save_profile, start_profile};
use crate::page::Page;
use crate::server::Site;
use anyhow::{Context, Result};
use fantoccini::wd::TimeoutConfiguration;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

const HELPERS: &str = include_str!("helpers.js");
const PATIENCE: Duration = Duration::from_mins(10);
const WATCH_TASKS: &str = "window.longestTask = 0;
    new PerformanceObserver((list) => list.getEntries().forEach((it) => (longestTask = Math.max(longestTask, it.duration))))
        .observe({ type: 'longtask' })";

#[derive(Clone, Copy)]
pub struct Build<'a> {
    pub dist: &'a Path,
    pub profile: Option<&'a Path>,
}

struct Tab<'a> {
    build: Build<'a>,
    page: Page,
    site: Site,
    inputs: &'a Inputs,
}

pub async fn links_to_ends(build: Build<'_>, inputs: &Inputs) -> Result<BTreeMap<String, String>> {
    const LINKS: &str = "const linked = (name) => [name, played(name).link(true).replace(/^.*#/, '')];
        return Object.fromEntries(Object.keys(inputs.ends).map(linked))";
    in_new_tab(build, inputs, async |tab| {
        tab.load_api().await?;
        Ok(serde_json::from_value(tab.run(LINKS).await?)?)
    })
    .await
}

pub async fn measure_api(build: Build<'_>, inputs: &Inputs, call: &str) -> Result<Cost> {
    in_new_tab(build, inputs, async |tab| {
        tab.load_api().await?;
        tab.cost_of(tab.run(call)).await
    })
    .await
}

pub async fn measure_page(build: Build<'_>, inputs: &Inputs, visit: &Visit) -> Result<Cost> {
    in_new_tab(build, inputs, async |tab| {
        let open = async {
            tab.page.goto(&tab.address(visit.address)).await?;
            tab.run(visit.before).await
        };
        let cost = match visit.timed {
            None => tab.cost_of(open).await?,
            Some(action) => {
                open.await?;
                tab.run("await until(() => !paxosLoader.missing()); await idle(); longestTask = 0").await?;
                tab.cost_of(tab.run(&format!("{action}; await idle()"))).await?
            }
        };
        tab.with_longest_task(cost).await
    })
    .await
}

pub async fn measure_viewer(build: Build<'_>, inputs: &Inputs, folder: &str) -> Result<Cost> {
    in_new_tab(build, inputs, async |tab| {
        tab.page.goto(&tab.site.url("data.html")).await?;
        tab.run("await until(() => document.body.textContent.includes('Open a folder')); longestTask = 0").await?;
        let read = async {
            drop_from_disk(&tab.page, &inputs.folder.join(folder)).await?;
            tab.run("await element('.files-tree li')").await
        };
        tab.with_longest_task(tab.cost_of(read).await?).await
    })
    .await
}

/// Closes the browser after a failure too.
async fn in_new_tab<T>(build: Build<'_>, inputs: &Inputs, work: impl AsyncFnOnce(&Tab<'_>) -> Result<T>) -> Result<T> {
    let tab = Tab::open(build, inputs).await?;
    let result = work(&tab).await;
    tab.page.browser.close().await;
    result
}

impl<'a> Tab<'a> {
    async fn open(build: Build<'a>, inputs: &'a Inputs) -> Result<Self> {
        let site = Site::start(build.dist, "/", 0, true).await?;
        let browser = Browsers::new(Path::new("target/e2e"))?.start(Engine::Chromium, &Preferences::default()).await?;
        browser.client.update_timeouts(TimeoutConfiguration::new(Some(PATIENCE), None, None)).await?;
        browser.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH_TASKS })).await?;
        let page = Page { browser };
        // A page of the same origin keeps the tab's process, whose time would otherwise be lost.
        page.goto(&site.put("/blank.html", "<!doctype html><html lang=en><head><title>blank</title></head>")).await?;
        Ok(Self { build, page, site, inputs })
    }

    fn address(&self, address: &str) -> String {
        match self.inputs.files.get(address) {
            Some(host) => self.site.put(&format!("/{address}"), host),
            None => self.site.url(&format!("index.html{}", self.inputs.filled(address))),
        }
    }

    async fn load_api(&self) -> Result<Value> {
        const LOAD: &str = "const { load, png } = await import('/www/paxos.js');
            Object.assign(window, await load(), { png });
            window.played = (name) => { const run = new Playground(inputs[name]); run.advance(inputs.ends[name]); return run };
            window.run = played('run.paxos')";
        self.run(LOAD).await
    }

    /// Runs the body of an async function, which sees the helpers and `inputs`.
    async fn run(&self, body: &str) -> Result<Value> {
        let mut inputs = json!(self.inputs.files);
        inputs["ends"] = json!(self.inputs.last_ticks);
        let body = self.inputs.filled(body);
        let script = format!("{HELPERS}; const [inputs] = arguments; return (async () => {{ {body} }})()");
        self.page.script(&script, vec![inputs]).await
    }

    async fn with_longest_task(&self, cost: Cost) -> Result<Cost> {
        let longest = self.page.script("return longestTask", vec![]).await?;
        Ok(Cost { longest_task_milliseconds: Some(longest.as_f64().context("no task was watched")?), ..cost })
    }

    async fn cost_of(&self, work: impl Future<Output = Result<Value>>) -> Result<Cost> {
        start_profile(&self.page, self.build.profile).await?;
        let [before, _] = self.page.browser.processor_seconds();
        work.await?;
        let [after, _] = self.page.browser.processor_seconds();
        save_profile(&self.page, self.build.profile).await?;
        let peak_bytes = self.page.browser.tab_bytes()?;
        Ok(Cost { processor_seconds: after - before, peak_bytes, longest_task_milliseconds: None })
    }
}
