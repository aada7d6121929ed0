//! Runs a search in the page's worker, with the same messages that the page sends.

use crate::page::Page;
use anyhow::{Result, bail};
use serde_json::{Value, json};
use std::time::Duration;

/// The highest limits that the page offers.
const MAX_STATES: u32 = 50_000_000;
const MAX_MEGABYTES: u32 = 1_300;

/// Each poll takes processor time from the search.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// A search of a scenario's cluster for violations of any state property.
pub struct SearchRequest {
    pub text: String,
    /// Turns off reduction and symmetry.
    pub plain: bool,
}

pub struct SearchResult {
    pub verdict: String,
    pub distinct: f64,
    /// The highest memory use that the checker reported.
    pub bytes: f64,
    /// The seconds from request to result, measured in the page.
    pub wall: f64,
}

/// Searches to the end. The bounds come from the scenario's `allow` line.
pub async fn run(page: &Page, asked: &SearchRequest) -> Result<SearchResult> {
    run_within(page, asked, MAX_MEGABYTES).await
}

/// Like [`run`], with another limit of memory.
pub async fn run_within(page: &Page, asked: &SearchRequest, megabytes: u32) -> Result<SearchResult> {
    let numbers: Vec<u8> = ["ballots", "crashes", "wipes", "breaks"].map(|word| allowed(&asked.text, word)).into();
    let message = json!({ "allow": numbers, "maxStates": MAX_STATES, "maxMegabytes": megabytes, "plain": asked.plain });
    finish(page, &asked.text, message).await
}

/// Plays chaos with the seeds from 1 to `runs`.
pub async fn chaos(page: &Page, text: &str, runs: u32, workers: u32) -> Result<SearchResult> {
    finish(page, text, json!({ "search": "chaos", "wipes": 0, "firstSeed": "1", "runs": runs, "workers": workers }))
        .await
}

/// Starts a search with these fields in its message, and waits for the result.
async fn finish(page: &Page, text: &str, message: Value) -> Result<SearchResult> {
    page.browser.client.execute_async(BEGIN, vec![json!(text), message]).await?;
    loop {
        let result = page.script("return window.__search.result", vec![]).await?;
        if !result.is_null() {
            let number = |name: &str| result[name].as_f64().unwrap_or_default();
            let Some(verdict) = result["verdict"].as_str() else { bail!("the checker failed: {}", result["message"]) };
            return Ok(SearchResult {
                verdict: verdict.to_owned(),
                distinct: number("distinct"),
                bytes: number("bytes"),
                wall: number("wall"),
            });
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Returns the number after `word` in the `allow` line. The default is 1 for ballots and 0 for the others.
fn allowed(text: &str, word: &str) -> u8 {
    let line = text.lines().find_map(|line| line.strip_prefix("allow ")).unwrap_or_default();
    let mut words = line.split_whitespace().skip_while(|other| *other != word);
    words.nth(1).and_then(|number| number.parse().ok()).unwrap_or(u8::from(word == "ballots"))
}

/// A script that starts the search. The page must not have started one itself, because the checker sends all results to
/// its first caller.
const BEGIN: &str = "
    const [text, asked, done] = arguments;
    const search = { id: (window.__search?.id ?? 0) + 1, most: 0, result: null };
    window.__search = search;
    window.__hear ??= (news) => {
        const current = window.__search;
        if (news.id !== current.id) return;
        current.most = Math.max(current.most, news.bytes ?? 0);
        if (news.kind !== 'progress') current.result = { ...news, bytes: current.most, wall: (performance.now() - current.began) / 1000 };
    };
    import(new URL('www/paxos.js', document.baseURI).href).then(({ load }) => load()).then(({ Playground }) => {
        const run = new Playground(text);
        const link = run.link();
        run.free();
        search.began = performance.now();
        paxosCheck({ id: search.id, op: 'start', search: 'schedules', link, here: false, asked: 'states', value: '', ...asked }, window.__hear);
        done(true);
    });";
