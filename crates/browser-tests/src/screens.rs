//! `e2e screens [TEXT,…]`: takes the screenshots that `screens.txt` lists, or those whose names contain a text. Prints
//! the share of the window that the servers span in each.

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::server::Site;
use crate::shot::act;
use anyhow::{Context, Result, bail, ensure};
use serde_json::json;
use std::path::Path;

const FOLDER: &str = "target/e2e/screens";
/// Every screen is also taken in forced colours, at 200% zoom, and on a phone held sideways.
const READERS_LOOKS: [&str; 3] = ["forced-dark", "zoom", "sideways"];

const LINK: &str = "const [text, moment] = arguments;
    return import('/www/paxos.js').then(({ load }) => load()).then(({ Playground }) => {
        const run = new Playground(text);
        run.seek(Number(moment));
        return run.link(true);
    })";

const SHARE_OF_WINDOW: &str = "const servers = [...document.querySelectorAll('.node-hit[data-pick^=n], .tray')];
    const span = (low, high) => {
        const boxes = servers.map((server) => server.getBoundingClientRect());
        return Math.max(...boxes.map((box) => box[high])) - Math.min(...boxes.map((box) => box[low]));
    };
    const share = span('left', 'right') * span('top', 'bottom') / innerWidth / innerHeight;
    return servers.length ? `${Math.round(100 * share)}%` : ''";

pub async fn run(mut options: Options) -> Result<()> {
    let folder = options.value("--dir")?.unwrap_or_else(|| "dist".into());
    let filter = options.word().unwrap_or_default();
    options.done()?;
    let site = Site::start(Path::new(&folder), "/", 0, true).await?;
    let browsers = Browsers::new(Path::new("target/e2e"))?;
    std::fs::create_dir_all(FOLDER)?;
    let mut failures = Vec::new();
    for line in include_str!("screens.txt").lines().filter(|line| !line.starts_with('#')) {
        let [name, source, looks, actions] = line.splitn(4, '|').map(str::trim).collect::<Vec<_>>()[..] else {
            bail!("this line needs four columns: {line}");
        };
        for look in looks.split(' ').chain(READERS_LOOKS.into_iter().filter(|_| looks != "docs")) {
            let file = if look == "docs" { format!("{name}.png") } else { format!("{FOLDER}/{name}-{look}.png") };
            if filter.split(',').any(|text| file.contains(text)) {
                let page = Page { browser: browsers.start(Engine::Chromium, &preferences(look)).await? };
                let outcome = take(&page, &site, source, actions, &file).await;
                page.browser.close().await;
                failures.extend(outcome.err().map(|error| format!("{file}: {error:#}")));
            }
        }
    }
    ensure!(failures.is_empty(), "{}", failures.join("\n"));
    Ok(())
}

fn preferences(look: &str) -> Preferences {
    let (size, scale, touch) = match look.split('-').next() {
        Some("phone") => ((390, 844), 1.0, true),
        Some("sideways") => ((750, 340), 1.0, true),
        Some("zoom") => ((640, 400), 2.0, false),
        _ => ((1280, 800), 1.0, false),
    };
    Preferences {
        size,
        scale,
        touch,
        forced_colors: look.starts_with("forced"),
        dark: look.contains("-dark"),
        lang: if look.contains("-zh") { "zh-CN" } else { "en-US" }.into(),
        reduced_motion: true,
    }
}

async fn take(page: &Page, site: &Site, source: &str, actions: &str, file: &str) -> Result<()> {
    let fragment = match source.split_once(" @ ") {
        Some((scenario, moment)) => {
            // Any file of the site lets the page import the API.
            page.goto(&site.url("www/style.css")).await?;
            let link = page.script(LINK, vec![json!(scenario_text(scenario)?), json!(moment)]).await?;
            format!("#{}", link.as_str().context("no link")?)
        }
        None => source.trim_end_matches('#').to_owned(),
    };
    if source.ends_with(".html") {
        page.goto(&site.url(source)).await?;
    } else {
        page.goto(&site.url(&format!("index.html{fragment}"))).await?;
        page.until("the app has started", "return document.querySelector('.app')").await?;
    }
    for action in actions.split(';').map(str::trim).filter(|action| !action.is_empty()) {
        page.settle().await?;
        match action {
            "film" => return crate::film::record(page, file).await,
            "preview" => crate::film::preview(page).await?,
            _ => act(page, action).await?,
        }
    }
    page.settle().await?;
    page.screenshot(Path::new(file)).await?;
    println!("{file} {} {}", page.text_of(SHARE_OF_WINDOW).await?, page.errors().await?.join("\n"));
    Ok(())
}

/// `scenario` is a name from the gallery, or lines with commas between them.
fn scenario_text(scenario: &str) -> Result<String> {
    if scenario.contains(' ') {
        return Ok(format!("paxos 1\n{}\n", scenario.replace(", ", "\n")));
    }
    let mut protocols = std::fs::read_dir("crates/session/src/scenario/gallery")?.flatten();
    let read = |folder: &Path| std::fs::read_to_string(folder.join(format!("{scenario}.paxos"))).ok();
    protocols.find_map(|protocol| read(&protocol.path())).with_context(|| format!("no scenario is called {scenario}"))
}
