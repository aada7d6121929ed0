//! `e2e measure`: measures the main-thread time and frame rate of a playing page in Chromium.
//!
//! The numbers depend on the machine, so each run also measures a bare page with the same amount of motion.

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::server::Site;
use crate::shot;
use crate::{flow_times, menus, plan_times, playgrounds, verdict_times, znodes};
use anyhow::{Context, Result};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

const USAGE: &str = "\
e2e measure [FILE][#LINK] [options]   main-thread time and frame rate of the built page, in Chromium

Without FILE it measures five runs at speed 1: five nodes that choose a value, five busy Raft servers, the first run
  during a search and in ten frames, and 25 nodes with about 300 messages in flight. Bare pages with 12 and 300 moving
  drawings give the floor.

  --seconds N          the length of each measurement (5)
  --size WxH           the size of the page (1280x800)
  --slow N             slows the processor down N times (1)
  --long N             plays a log of N commands at full speed, then measures seeking and memory
  --protocol WORD      with --long: multipaxos (default), zab or zookeeper
  --clients N          with --long: the number of clients (1)
  --profile FILE       with --long or --flow: saves a CPU profile (build with WASM_NAMES=1 for function names)
  --playgrounds        measures start time, memory and frame rate of pages with 1, 3 and 10 playgrounds
  --plan               measures the time that Plan a cluster takes for a 2+2+1 table, for each protocol
  --scripts            measures the time from Test to its verdict, for each script of tests/scripts
  --flow               measures pointing, previews, drags, edits and undo in the flow of a short and a long run
  --against DIR        with --flow: takes turns with the build in this folder, and prints the ratios to it
  --znodes N           measures scrolling through a ZooKeeper tree with N nodes
  --actions 'A; B'     with FILE: the actions that start the run, as in `e2e shot`
  --dir DIR            the folder that is served (dist)
";

/// The first lesson with two more nodes, and without captions, which would pause it.
pub const FIVE: &str =
    "paxos 1\nnodes 5\nproposers n1\nseed 42\nlatency 20..28\ntimeout 150\n\nat 0 propose n1 \"value1\"\n";
/// Thirteen competing proposers. From tick 50 on, at least 300 messages are in flight.
const CROWD: &str = include_str!("crowd.paxos");

/// `e2e measure`.
pub async fn run(mut options: Options) -> Result<()> {
    if options.flag("--help") {
        print!("{USAGE}");
        return Ok(());
    }
    let folder = PathBuf::from(options.value("--dir")?.unwrap_or_else(|| "dist".into()));
    let time = Duration::from_secs_f64(options.parsed("--seconds", 5.0)?);
    let wanted = Preferences { size: options.size((1280, 800))?, ..Preferences::default() };
    let slow: f64 = options.parsed("--slow", 1.0)?;
    let actions = options.value("--actions")?.unwrap_or_default();
    let (long, protocol) = (options.value("--long")?, options.value("--protocol")?);
    let clients: u32 = options.parsed("--clients", 1)?;
    anyhow::ensure!(clients > 0, "--clients must be at least 1");
    let profile = options.value("--profile")?.map(PathBuf::from);
    let is_lesson = options.flag("--playgrounds");
    let (tests_scripts, plans) = (options.flag("--scripts"), options.flag("--plan"));
    let znodes = options.value("--znodes")?;
    let is_flow = options.flag("--flow");
    let other_folder = options.value("--against")?.map(PathBuf::from);
    let file = options.word();
    options.done()?;
    if is_lesson {
        return playgrounds::run(&folder, time).await;
    }

    let site = Site::start(&folder, "/some/where/", 0, false).await?;
    let other_site = match other_folder {
        Some(folder) => Some(Site::start(&folder, "/some/where/", 0, false).await?),
        None => None,
    };
    let other_url = other_site.as_ref().map(|site| site.url("index.html"));
    let browsers = Browsers::new(Path::new("target/e2e"))?;
    let page = Page { browser: browsers.start(Engine::Chromium, &wanted).await? };
    let outcome = match file {
        _ if tests_scripts => verdict_times::run(&page, &site.url("index.html")).await,
        _ if plans => plan_times::run(&page, &site.url("index.html")).await,
        _ if is_flow => {
            flow_times::run(&page, &site.url("index.html"), other_url.as_deref(), slow, profile.as_deref()).await
        }
        _ if znodes.is_some() => {
            let count = znodes.unwrap_or_default().parse().context("--znodes needs a number of nodes")?;
            znodes::run(&page, &site.url("index.html"), count, slow).await
        }
        _ if long.is_some() => {
            let commands = long.unwrap_or_default().parse().context("--long needs a number of commands")?;
            let log = LongLog { commands, clients, protocol: protocol.as_deref().unwrap_or("multipaxos") };
            long_log(&page, &site.url("index.html"), log, slow, profile.as_deref()).await
        }
        Some(file) => one(&page, &site.url(&shot::address(Some(file))), &actions, time, slow).await,
        None => all(&page, &site, time, slow).await,
    };
    page.browser.close().await;
    outcome
}

async fn one(page: &Page, url: &str, actions: &str, time: Duration, slow: f64) -> Result<()> {
    println!("{url}");
    open(page, url, slow).await?;
    for action in actions.split([';', '\n']).map(str::trim).filter(|action| !action.is_empty()) {
        shot::act(page, action).await.with_context(|| format!("at {action:?}"))?;
    }
    tokio::time::sleep(Duration::from_millis(500)).await;
    measure(page, time).await.map(drop)
}

async fn all(page: &Page, site: &Site, time: Duration, slow: f64) -> Result<()> {
    let url = &site.url("index.html");
    page.browser.devtools("Performance.enable", json!({ "timeDomain": "timeTicks" })).await?;
    let few = floor(page, 12, time, slow).await?;

    println!("five nodes, at speed 1");
    open(page, url, slow).await?;
    play_text(page, FIVE).await?;
    tokio::time::sleep(Duration::from_millis(500)).await;
    let playing = measure_playing(page, time).await?;
    println!("  against the floor    {:.2} times all tasks of the bare page with 12 drawings", playing / few);
    let link = link(page).await?;

    println!("five busy Raft servers in the flow, at speed 1");
    open(page, url, slow).await?;
    page.drop_file(flow_times::BUSY).await?;
    show(page, "Flow").await?;
    let seek = "const slider = document.querySelector('.scrubber input');
        slider.value = slider.max / 2;
        slider.dispatchEvent(new Event('input', { bubbles: true }))";
    page.script(seek, vec![]).await?;
    play(page).await?;
    tokio::time::sleep(Duration::from_millis(500)).await;
    println!("  against the floor    {:.2} times", measure_playing(page, time).await? / few);

    println!("five nodes, while every schedule of them is searched");
    open(page, url, slow).await?;
    page.drop_file(&FIVE.replace("nodes 5", "nodes 5\nallow ballots 3 crashes 3")).await?;
    show(page, "Stage").await?;
    start_check(page).await?;
    play(page).await?;
    tokio::time::sleep(Duration::from_millis(500)).await;
    measure_playing(page, time).await?;
    println!("  the search           {}", search_progress(page).await?);

    println!("ten frames of it on one page, at speed 1");
    ten_frames(page, site, &link, slow).await?;
    measure(page, time).await?;

    println!("25 nodes with some 300 messages under way, at speed 1");
    open(page, url, slow).await?;
    play_text(page, CROWD).await?;
    page.until("300 messages are under way", "return document.querySelectorAll('.message').length >= 300").await?;
    // Wait until the first messages arrive and are answered.
    tokio::time::sleep(Duration::from_secs(5)).await;
    let crowd = measure_playing(page, time).await?;
    let many = floor(page, 300, time, slow).await?;
    println!("  against this floor   the 300 messages take {:.2} times as much", crowd / many);
    Ok(())
}

/// Measures a bare page with moving drawings. Returns the main thread's load in percent.
async fn floor(page: &Page, drawings: u32, time: Duration, slow: f64) -> Result<f64> {
    println!("the floor: a bare page, {drawings} small drawings that move");
    page.goto("about:blank").await?;
    throttle(page, slow).await?;
    page.script(FLOOR, vec![json!(drawings)]).await?;
    tokio::time::sleep(Duration::from_millis(500)).await;
    measure(page, time).await
}

/// Returns the fragment of the link to the start of the open run, which *Share* offers last.
async fn link(page: &Page) -> Result<String> {
    play(page).await?;
    page.script("document.querySelector('.primary[aria-haspopup=dialog]').click()", vec![]).await?;
    let found = "return [...document.querySelectorAll('dialog button')].map((field) => field.value.match(/#p1[.][A-Za-z0-9._-]+/)?.[0]).findLast(Boolean)";
    let link = page.until("there is a link", found).await?;
    Ok(link.as_str().unwrap_or_default().to_owned())
}

/// Opens a page with ten iframes of the linked run, and waits until all of them play.
async fn ten_frames(page: &Page, site: &Site, link: &str, slow: f64) -> Result<()> {
    let address = site.url(&format!("embed.html?controls=min&autoplay=1{link}"));
    let frame = format!("<iframe src='{address}' width=240 height=360 title=run></iframe>");
    let host = format!("<!doctype html><html lang=en><title>ten frames</title>{}</html>", frame.repeat(10));
    page.goto(&site.put("/ten.html", &host)).await?;
    let playing = "return [...document.querySelectorAll('iframe')].filter((frame) => frame.contentDocument?.querySelector('.message')).length === 10";
    page.until("all ten play", playing).await?;
    throttle(page, slow).await?;
    tokio::time::sleep(Duration::from_millis(500)).await;
    Ok(())
}

struct LongLog<'a> {
    /// The total number of commands from all clients.
    commands: u32,
    clients: u32,
    protocol: &'a str,
}

/// Plays a long log to its end, then measures seeking in it.
async fn long_log(
    page: &Page,
    url: &str,
    LongLog { commands, clients, protocol }: LongLog<'_>,
    slow: f64,
    profile: Option<&Path>,
) -> Result<()> {
    println!("a log of {commands} commands of {clients} clients under {protocol}");
    open(page, url, slow).await?;
    let each = commands / clients;
    let text = format!(
        "paxos 1\nprotocol {protocol}\nnodes 3\nclients {clients}\nload {each} pause 1\nlatency 1..3\ntimeout 200\n"
    );
    page.drop_file(&text).await?;
    page.script(&menus::set_speed("speed.max"), vec![]).await?;
    if page.script("return !document.querySelector('.log, .realm')", vec![]).await? == true {
        page.script(&menus::choose(menus::PROTOCOLS, "Log"), vec![]).await?;
    }
    let started = Instant::now();
    play(page).await?;
    // ZooKeeper's page shows the log in the last tab.
    page.script("[...document.querySelectorAll('[role=tab]')].at(-1)?.click()", vec![]).await?;
    let slots = || async {
        let last =
            page.script("return [...document.querySelectorAll('.log-cell')].at(-1)?.dataset.slot", vec![]).await?;
        anyhow::Ok(last.as_str().and_then(|last| last.trim().parse::<u32>().ok()).unwrap_or_default())
    };
    while slots().await? + 1 < commands {
        anyhow::ensure!(
            started.elapsed() < Duration::from_secs(600),
            "only {} commands in ten minutes",
            slots().await?
        );
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
    println!("  played               in {:.0} s", started.elapsed().as_secs_f64());
    play(page).await?;
    tokio::time::sleep(Duration::from_secs(2)).await;
    let (mut reached, mut settled, mut drawn, mut part) = (Vec::new(), Vec::new(), Vec::new(), 0.0_f64);
    let mut in_next_frame = 0;
    start_profile(page, profile).await?;
    for _ in 0..SEEKS {
        part = (part + 0.618_034).fract();
        let result = page.browser.client.execute_async(SEEK, vec![json!(part)]).await?;
        for (place, list) in [&mut reached, &mut settled, &mut drawn].into_iter().enumerate() {
            list.push(result[place].as_f64().context("the script returned no time")?);
        }
        in_next_frame += usize::from(result[3] == json!(true));
    }
    save_profile(page, profile).await?;
    for list in [&mut reached, &mut settled, &mut drawn] {
        list.sort_by(f64::total_cmp);
    }
    for (what, list) in [("to any moment", reached), ("and rendered", settled), ("and drawn", drawn)] {
        println!(
            "  {what:<20} {:.1} ms at the median, {:.1} ms at the 90th percentile",
            list[SEEKS / 2],
            list[SEEKS * 9 / 10]
        );
    }
    println!("  in the next frame    {in_next_frame} of {SEEKS} times");
    println!("  the tab              {:.0} MB at most", page.browser.tab_bytes()? as f64 / f64::from(1 << 20));
    Ok(())
}

const SEEKS: usize = 61;

/// Seeks to a moment. Returns the milliseconds until the state is computed, until it is laid out and until it is drawn,
/// and whether it was drawn in the next frame.
const SEEK: &str = "
    const [part, done] = arguments, slider = document.querySelector('.scrubber input');
    const task = () => new Promise((then) => { const { port1, port2 } = new MessageChannel(); port1.onmessage = then; port2.postMessage(0) });
    const frame = () => new Promise(requestAnimationFrame);
    (async () => {
        await new Promise((then) => setTimeout(then, 200));
        const one = await frame(), two = await frame();
        await task();
        const start = performance.now();
        slider.value = Math.floor(part * Number(slider.max));
        slider.dispatchEvent(new Event('input', { bubbles: true }));
        const reached = performance.now() - start;
        await task();
        document.body.getBoundingClientRect();
        const settled = performance.now() - start;
        const next = await frame();
        await task();
        done([reached, settled, performance.now() - start, next - two < 1.5 * (two - one)]);
    })();";

pub async fn open(page: &Page, url: &str, slow: f64) -> Result<()> {
    page.browser.devtools("Performance.enable", json!({ "timeDomain": "timeTicks" })).await?;
    page.goto(url).await?;
    page.mounted().await?;
    let loading = metrics(page).await?;
    println!(
        "  until mounted        script {:.0} ms, layout {:.0} ms, style {:.0} ms",
        loading["ScriptDuration"] * 1e3,
        loading["LayoutDuration"] * 1e3,
        loading["RecalcStyleDuration"] * 1e3
    );
    throttle(page, slow).await
}

async fn throttle(page: &Page, slow: f64) -> Result<()> {
    if slow > 1.0 {
        page.browser.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slow })).await?;
    }
    Ok(())
}

/// Opens a scenario, and plays it on the stage.
async fn play_text(page: &Page, text: &str) -> Result<()> {
    page.drop_file(text).await?;
    show(page, "Stage").await?;
    play(page).await
}

/// Chooses a picture. A role query would make Chromium maintain an accessibility tree, and distort the measurement.
async fn show(page: &Page, picture: &str) -> Result<()> {
    const CHOOSE: &str = "const isIt = (button) => (button.ariaLabel ?? button.textContent).trim() === arguments[0];
        [...document.querySelectorAll('button')].find(isIt).click()";
    page.script(CHOOSE, vec![json!(picture)]).await?;
    page.settle().await
}

pub async fn play(page: &Page) -> Result<()> {
    page.script("document.querySelector('.play-button').click()", vec![]).await.map(drop)
}

/// Starts a search with the highest state limit, and closes the dialog.
async fn start_check(page: &Page) -> Result<()> {
    page.script(&menus::choose(menus::TOOLS, "Check"), vec![]).await?;
    let start = "const most = document.querySelector('#check-states'); if (!most) return false;
        most.value = most.options[most.options.length - 1].value;
        most.dispatchEvent(new Event('change', { bubbles: true }));
        const button = most.closest('dialog').querySelector('.primary');
        setTimeout(() => button.click(), 100);
        return true";
    once_true(page, "the dialog of the search opens", start, vec![]).await?;
    page.until("it searches", "return document.querySelector('.check-numbers-text')").await?;
    page.script("document.querySelector('dialog').close()", vec![]).await?;
    page.until("the dialog is gone", "return !document.querySelector('dialog')").await.map(drop)
}

/// Returns the progress text of the running search.
async fn search_progress(page: &Page) -> Result<String> {
    page.script(&menus::choose(menus::TOOLS, "Check"), vec![]).await?;
    let text = "return document.querySelector('.check-numbers-text')?.innerText || 'has already ended: measure for a shorter time'";
    page.until("the dialog of the search opens", "return document.querySelector('.check-entry')").await?;
    page.text_of(text).await
}

async fn once_true(page: &Page, what: &str, body: &str, arguments: Vec<Value>) -> Result<()> {
    let asked = Instant::now();
    while page.script(body, arguments.clone()).await? != json!(true) {
        anyhow::ensure!(asked.elapsed() < Duration::from_secs(10), "timed out waiting until {what}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Ok(())
}

async fn measure_playing(page: &Page, time: Duration) -> Result<f64> {
    let playing = "return !!document.querySelector('.play-button[aria-label=\"Pause\"]')";
    let tasks = measure(page, time).await?;
    let messages = page.script("return document.querySelectorAll('.message').length", vec![]).await?;
    println!("  messages             {messages} at the end");
    if page.script(playing, vec![]).await? != json!(true) {
        println!("  The run has already ended: measure for a shorter time.");
    }
    Ok(tasks)
}

/// Prints the page's resource use. Returns the main thread's load in percent.
async fn measure(page: &Page, time: Duration) -> Result<f64> {
    let threads = page.browser.thread_seconds();
    let (before, started) = (metrics(page).await?, Instant::now());
    tokio::time::sleep(time).await;
    let (after, wall) = (metrics(page).await?, started.elapsed().as_secs_f64());
    let busy: Vec<String> = (page.browser.thread_seconds().into_iter())
        .map(|(name, seconds)| (seconds - threads.get(&name).copied().unwrap_or_default(), name))
        .filter(|(seconds, _)| seconds / wall >= 0.01)
        .map(|(seconds, name)| format!("{name} {:.0}%", seconds / wall * 100.0))
        .collect();
    let share = |name: &str| (after[name] - before[name]) / wall * 100.0;
    let (script, layout, style) = (share("ScriptDuration"), share("LayoutDuration"), share("RecalcStyleDuration"));
    println!(
        "  main thread          {:.1}% = script {script:.1}% + layout {layout:.1}% + style {style:.1}%, over {wall:.1} s",
        script + layout + style
    );
    println!("  all of its tasks     {:.1}% (with painting, garbage collection and the rest)", share("TaskDuration"));
    println!("  threads of Chromium  {}", busy.join(", "));
    println!("  heap                 {:.1} MB of script, {} nodes", after["JSHeapUsedSize"] / 1e6, after["Nodes"]);

    let frames = page.browser.client.execute_async(FRAMES, vec![json!(time.as_millis())]).await?;
    let number = |name: &str| frames[name].as_f64().unwrap_or(0.0);
    println!(
        "  frames               {:.1} a second; longest gap {:.1} ms; {} gaps above 34 ms",
        number("rate"),
        number("longest"),
        number("late")
    );
    Ok(share("TaskDuration"))
}

/// Moves message-like drawings in every frame.
const FLOOR: &str = "
    const [count] = arguments;
    const space = 'http://www.w3.org/2000/svg', svg = document.createElementNS(space, 'svg');
    const add = (parent, name, attributes) => {
        const element = parent.appendChild(document.createElementNS(space, name));
        for (const key in attributes) element.setAttribute(key, attributes[key]);
        return element;
    };
    document.body.append(svg);
    svg.setAttribute('width', 940);
    svg.setAttribute('height', 450);
    const movers = Array.from({ length: count }, (_, number) => {
        const group = add(svg, 'g', { transform: 'translate(0 0)' }), token = add(group, 'g', { transform: 'scale(.62)' });
        add(token, 'circle', { r: 13, fill: '#fff', stroke: '#0068a8', 'stroke-width': 2.5 });
        add(token, 'text', { y: 4, fill: '#0068a8', 'font-size': 11.5, 'text-anchor': 'middle' }).textContent = 'P';
        add(group, 'circle', { r: 14, fill: 'none', 'pointer-events': 'all' });
        const at = (turn) => [470 + 440 * Math.cos(turn), 225 + 200 * Math.sin(turn)];
        return { place: group.transform.baseVal.getItem(0), from: at(number), to: at(number * 2.4 + 2), offset: number / count };
    });
    requestAnimationFrame(function frame(now) {
        for (const { place, from, to, offset } of movers) {
            const part = (now / 9000 + offset) % 1;
            place.setTranslate(from[0] + (to[0] - from[0]) * part, from[1] + (to[1] - from[1]) * part);
        }
        requestAnimationFrame(frame);
    });";

/// Counts animation frames and the gaps between them.
pub const FRAMES: &str = "
    const [milliseconds, done] = arguments;
    const start = performance.now();
    let frames = 0, longest = 0, late = 0, last = start;
    requestAnimationFrame(function frame(now) {
        frames += 1;
        longest = Math.max(longest, now - last);
        if (now - last > 34) late += 1;
        last = now;
        if (now - start < milliseconds) requestAnimationFrame(frame);
        else done({ rate: frames * 1000 / (now - start), longest, late });
    });";

pub async fn metrics(page: &Page) -> Result<BTreeMap<String, f64>> {
    let answer = page.browser.devtools("Performance.getMetrics", json!({})).await?;
    let list = answer["metrics"].as_array().context("Chromium gives no metrics")?;
    let pair = |metric: &Value| Some((metric["name"].as_str()?.to_owned(), metric["value"].as_f64()?));
    let mut metrics: BTreeMap<String, f64> = list.iter().filter_map(pair).collect();
    for name in ["ScriptDuration", "LayoutDuration", "RecalcStyleDuration", "TaskDuration", "JSHeapUsedSize", "Nodes"] {
        metrics.entry(name.into()).or_default();
    }
    Ok(metrics)
}

pub async fn start_profile(page: &Page, file: Option<&Path>) -> Result<()> {
    if file.is_some() {
        page.browser.devtools("Profiler.enable", json!({})).await?;
        page.browser.devtools("Profiler.setSamplingInterval", json!({ "interval": 100 })).await?;
        page.browser.devtools("Profiler.start", json!({})).await?;
    }
    Ok(())
}

pub async fn save_profile(page: &Page, file: Option<&Path>) -> Result<()> {
    let Some(file) = file else { return Ok(()) };
    let result = page.browser.devtools("Profiler.stop", json!({})).await?;
    std::fs::write(file, result["profile"].to_string()).with_context(|| format!("writing {}", file.display()))
}
