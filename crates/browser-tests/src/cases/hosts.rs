//! Difficult hosts: odd content types, sandboxes, network failures, and pages that move the element. hosts.js is the
//! script of the embedding page.

use super::person::{open_dialog, unfold_check, until_text};
use crate::browser::Preferences;
use crate::cases;
use crate::page::Page;
use crate::server::{Fault, Site};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use serde_json::{Value, json};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    webassembly_loads_with_a_charset_in_its_content_type,
    the_element_plays_in_a_sandboxed_page,
    a_sandboxed_element_names_the_header_that_it_needs,
    the_api_loads_after_a_network_failure,
    the_element_loads_after_a_network_failure,
    an_unreadable_file_is_an_error_and_can_be_replaced,
    the_element_plays_after_moving_to_another_document,
    a_slow_frame_reports_the_decision_of_a_run_that_it_has_not_drawn,
];

/// An author's page and the playground, each on a server of its own, so that faults reach no other case.
struct Hosts {
    author: Site,
    playground: Site,
    page: Rc<Page>,
}

impl Hosts {
    async fn start(fixture: &Fixture) -> Result<Self> {
        let author = Site::start(&fixture.dist, "/unused/", 0, false).await?;
        let playground = Site::start(&fixture.dist, "/paxos/", 0, false).await?;
        author.put("/hosts.js", include_str!("hosts.js"));
        // The page imports hosts.js itself, because scripts run by the driver may not share the page's module cache.
        let html = format!(
            "<!doctype html><title>A lesson</title><script src='{}'></script>
            <script type=module>import * as cases from '/hosts.js'; window.cases = cases</script>",
            playground.url("www/embed.js")
        );
        let page = fixture.blank(&Preferences::default()).await?;
        page.goto(&author.put("/lesson.html", &html)).await?;
        page.until("the author's script has run", "return 'cases' in window").await?;
        Ok(Self { author, playground, page })
    }

    /// Calls a function of hosts.js.
    async fn call(&self, call: &str) -> Result<Value> {
        self.page.script(&format!("return window.cases.{call}"), vec![]).await
    }

    async fn expect(&self, call: &str, expected: Value) -> Result<()> {
        let outcome = self.call(call).await?;
        ensure!(outcome == expected, "{call} gave {outcome}, not {expected}");
        Ok(())
    }

    fn api_call(&self) -> String {
        format!("playWithApi({:?})", self.playground.url("www/paxos.js"))
    }
}

async fn webassembly_loads_with_a_charset_in_its_content_type(fixture: Fixture) -> Result<()> {
    let hosts = Hosts::start(&fixture).await?;
    hosts.playground.fail(".wasm", Fault::ContentType("application/wasm; charset=utf-8"));
    hosts.expect("play()", json!("teal")).await?;
    hosts.expect(&hosts.api_call(), json!("teal")).await?;
    // Run a check, because it needs both WebAssembly files of the page as well as the checker's.
    let page = &hosts.page;
    page.goto(&hosts.playground.url("index.html")).await?;
    page.mounted().await?;
    open_dialog(page, "Check", "Can it ever go wrong?").await?;
    unfold_check(page).await?;
    page.click("radio", "No, it can’t").await?;
    page.click("button", "Start the check").await?;
    page.says("not searched: runs with 2 servers that propose different values.").await
}

async fn the_element_plays_in_a_sandboxed_page(fixture: Fixture) -> Result<()> {
    Hosts::start(&fixture).await?.expect("playInSandbox()", json!("teal")).await
}

async fn a_sandboxed_element_names_the_header_that_it_needs(fixture: Fixture) -> Result<()> {
    let hosts = Hosts::start(&fixture).await?;
    hosts.playground.disable_cors();
    let error = hosts.call("playInSandbox()").await?;
    let names_header = error["message"].as_str().is_some_and(|text| text.contains("Access-Control-Allow-Origin"));
    ensure!(error["reason"] == "load" && names_header, "{error}");
    Ok(())
}

async fn the_api_loads_after_a_network_failure(fixture: Fixture) -> Result<()> {
    for file in ["/api.js", "/api_bg.wasm"] {
        let hosts = Hosts::start(&fixture).await?;
        hosts.playground.fail(file, Fault::Cut);
        hosts.expect(&hosts.api_call(), json!("not loaded")).await?;
        hosts.playground.clear_faults();
        hosts.expect(&hosts.api_call(), json!("teal")).await?;
    }
    Ok(())
}

async fn the_element_loads_after_a_network_failure(fixture: Fixture) -> Result<()> {
    let hosts = Hosts::start(&fixture).await?;
    hosts.playground.fail("_bg.wasm", Fault::Cut);
    for _ in 0..2 {
        let error = hosts.call("play()").await?;
        ensure!(error["isError"] == true && error["reason"] == "load", "{error}");
    }
    hosts.playground.clear_faults();
    hosts.expect("play()", json!("teal")).await
}

async fn an_unreadable_file_is_an_error_and_can_be_replaced(fixture: Fixture) -> Result<()> {
    let hosts = Hosts::start(&fixture).await?;
    let missing = format!("404 {}/missing.paxos", hosts.author.origin());
    for (src, message) in [("missing.paxos", missing.as_str()), ("http://", "http://")] {
        let error = json!({ "isError": true, "reason": "load", "message": message });
        hosts.expect(&format!("playFile({src:?})"), error).await?;
    }
    hosts.expect("play()", json!("teal")).await
}

async fn the_element_plays_after_moving_to_another_document(fixture: Fixture) -> Result<()> {
    Hosts::start(&fixture).await?.expect("move()", json!([[400, "v0"], [400, "v1"], [400, "v2"]])).await
}

/// The frame queues the commands until it starts. It then loads the run and seeks before it draws that run.
async fn a_slow_frame_reports_the_decision_of_a_run_that_it_has_not_drawn(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    let hosts = Hosts::start(&fixture).await?;
    hosts.playground.fail("app_bg.wasm", Fault::Held);
    hosts.call(&format!("commandEarly({:?})", hosts.playground.url("embed.html"))).await?;
    hosts.playground.clear_faults();
    until_text(&hosts.page, "the decisions", "return cases.decisions.join()", "teal").await
}
