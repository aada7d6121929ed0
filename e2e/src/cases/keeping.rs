//! Nothing is lost: each tab has its own run, and a network or a storage that fails costs nothing but time.

use super::person::{command_node, node_is, open_dialog, shared_link, stands_at, step_to};
use crate::browser::Want;
use crate::cases;
use crate::page::{Page, containing, starts_with};
use crate::server::{Fault, Site};
use crate::suite::{Case, Lab};
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::rc::Rc;
use std::time::Duration;

pub const CASES: &[Case] = cases![
    each_tab_gets_back_its_own_run,
    a_link_that_is_looked_at_takes_no_place,
    back_leaves_a_pasted_link,
    a_full_storage_brings_back_nothing_old_as_if_it_were_new,
    the_rest_is_there_before_anybody_acts,
    the_page_waits_for_the_network_and_goes_on,
    a_slow_network_stops_nothing,
    what_is_done_meanwhile_comes_in_its_order,
    a_new_version_is_told_from_a_failure,
    a_page_that_finds_no_network_opens_once_there_is_one,
    without_its_script_the_page_says_what_to_do,
    a_check_after_a_failure_works,
    a_window_is_resized_before_the_rest_has_come,
];

/// Opens the page in another tab of the same browser, and looks at that. Gives the tab that was looked at before.
async fn new_tab(page: &Page, url: &str) -> Result<fantoccini::wd::WindowHandle> {
    let before = page.browser.client.window().await?;
    let tab = page.browser.client.new_window(true).await?;
    page.browser.client.switch_to_window(tab.handle).await?;
    page.goto(url).await?;
    page.mounted().await?;
    Ok(before)
}

/// Crashes a node, and waits until that is kept.
async fn crash(page: &Page, node: &str) -> Result<()> {
    command_node(page, node, "Crash").await?;
    page.press("Escape").await?;
    node_is(page, node, &format!("{node}, down")).await?;
    tokio::time::sleep(Duration::from_millis(700)).await;
    Ok(())
}

async fn again(page: &Page) -> Result<()> {
    page.reload().await?;
    page.mounted().await
}

/// The dist folder on an origin of its own, which may fail.
async fn own_site(lab: &Lab) -> Result<Site> {
    Site::start(&lab.dist, "/weak/", 0, true).await
}

async fn open(lab: &Lab, site: &Site) -> Result<Rc<Page>> {
    let page = lab.blank(&Want::default()).await?;
    page.goto(&site.url("index.html")).await?;
    page.mounted().await?;
    Ok(page)
}

/// Waits until the second file is there; false where the page was not split.
async fn complete(page: &Page, lab: &Lab) -> Result<bool> {
    let split = lab.is_split()?;
    if split {
        page.until("the second file is there", "return performance.getEntriesByName('paxos-complete').length").await?;
        page.until(
            "so is what helps without a network",
            "return !!document.querySelector('link[href*=\"panic.css\"]')?.sheet",
        )
        .await?;
    }
    Ok(split)
}

/// Two tabs, two runs: a reload gives each its own; a third tab opens with the last.
async fn each_tab_gets_back_its_own_run(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    step_to(&page, "20+1").await?;
    crash(&page, "n3").await?;
    let first = new_tab(&page, &lab.site.url("index.html")).await?;
    // It goes on from the run that was kept last, for itself.
    node_is(&page, "n3", "n3, down").await?;
    crash(&page, "n2").await?;
    let second = page.browser.client.window().await?;
    page.browser.client.switch_to_window(first).await?;
    again(&page).await?;
    node_is(&page, "n3", "n3, down").await?;
    node_is(&page, "n2", "n2, up").await?;
    command_node(&page, "n3", "Restart").await?;
    page.press("Escape").await?;
    // At once: it is kept as the page is left.
    again(&page).await?;
    node_is(&page, "n3", "n3, up").await?;
    page.browser.client.switch_to_window(second).await?;
    again(&page).await?;
    node_is(&page, "n3", "n3, down").await?;
    node_is(&page, "n2", "n2, down").await?;
    new_tab(&page, &lab.site.url("index.html")).await?;
    node_is(&page, "n3", "n3, up").await?;
    // The other tab's run has not gone either.
    open_dialog(&page, starts_with("Choose a scenario"), "Scenarios").await?;
    page.says("Your runs").await?;
    page.click("button", containing("Last changed")).await?;
    node_is(&page, "n2", "n2, down").await?;
    lab.calm(&page).await
}

/// Somebody's link, looked at, stepped through and reloaded, leaves the own run where it was.
async fn a_link_that_is_looked_at_takes_no_place(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    step_to(&page, "41+1").await?;
    let link = shared_link(&page, true).await?;
    page.press("Home").await?;
    stands_at(&page, "0").await?;
    step_to(&page, "20+1").await?;
    crash(&page, "n3").await?;
    new_tab(&page, &link).await?;
    stands_at(&page, "41+1").await?;
    step_to(&page, "42+1").await?;
    tokio::time::sleep(Duration::from_millis(700)).await;
    again(&page).await?;
    // It is where it was left.
    stands_at(&page, "42+1").await?;
    node_is(&page, "n3", "n3, up").await?;
    new_tab(&page, &lab.site.url("index.html")).await?;
    node_is(&page, "n3", "n3, down").await?;
    lab.calm(&page).await
}

/// A link pasted into the address of the open page: *Back* leaves it, also after a reload, and *Forward* returns.
async fn back_leaves_a_pasted_link(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    step_to(&page, "41+1").await?;
    let link = shared_link(&page, true).await?;
    let hash = link.split('#').nth(1).context("the link has no fragment")?.to_owned();
    page.press("Home").await?;
    stands_at(&page, "0").await?;
    step_to(&page, "20+1").await?;
    crash(&page, "n3").await?;
    page.script("location.hash = arguments[0]", vec![json!(hash)]).await?;
    stands_at(&page, "41+1").await?;
    page.back().await?;
    node_is(&page, "n3", "n3, down").await?;
    stands_at(&page, "20+2").await?;
    page.browser.client.forward().await?;
    stands_at(&page, "41+1").await?;
    // Changed, it is one's own, and Back leaves it all the same.
    crash(&page, "n2").await?;
    page.until("the address no longer claims to be the run", "return location.hash === ''").await?;
    again(&page).await?;
    node_is(&page, "n2", "n2, down").await?;
    page.back().await?;
    node_is(&page, "n3", "n3, down").await?;
    node_is(&page, "n2", "n2, up").await?;
    lab.calm(&page).await
}

/// What cannot be kept is said, and its older copy does not pass for it.
async fn a_full_storage_brings_back_nothing_old_as_if_it_were_new(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    step_to(&page, "20+1").await?;
    crash(&page, "n3").await?;
    let fill = "for (let size = 1 << 23; size >= 1; size >>= 1) {
        for (let n = 0; ; n++) try { localStorage.setItem(`other-${size}-${n}`, 'x'.repeat(size)); } catch { break }
    }
    return Object.keys(localStorage).length";
    page.script(fill, vec![]).await?;
    for node in ["n2", "n1"] {
        crash(&page, node).await?;
    }
    for _ in 0..3 {
        command_node(&page, "n1", "Restart").await?;
        command_node(&page, "n1", "Crash").await?;
    }
    page.press("Escape").await?;
    page.says("This run is kept in this tab only").await?;
    again(&page).await?;
    node_is(&page, "n2", "n2, down").await?;
    new_tab(&page, &lab.site.url("index.html")).await?;
    node_is(&page, "n3", "n3, up").await?;
    open_dialog(&page, starts_with("Choose a scenario"), "Scenarios").await?;
    page.click("button", containing("Last changed")).await?;
    node_is(&page, "n3", "n3, down").await?;
    lab.calm(&page).await
}

/// The second file comes by itself once the first screen stands, and the network may go then.
async fn the_rest_is_there_before_anybody_acts(lab: Lab) -> Result<()> {
    let site = own_site(&lab).await?;
    let page = open(&lab, &site).await?;
    if !complete(&page, &lab).await? {
        return Ok(());
    }
    site.fail("", Fault::Cut);
    step_to(&page, "20+1").await?;
    crash(&page, "n3").await?;
    lab.calm(&page).await
}

/// Without a network the first act waits, says why, and is done when the network is back.
async fn the_page_waits_for_the_network_and_goes_on(lab: Lab) -> Result<()> {
    let site = own_site(&lab).await?;
    site.fail("app_second.wasm", Fault::Cut);
    let page = open(&lab, &site).await?;
    if !lab.is_split()? {
        return Ok(());
    }
    page.until("it knows what to say", "return document.querySelector('link[href*=\"panic.css\"]')").await?;
    site.fail("", Fault::Cut);
    page.press("ArrowRight").await?;
    page.says("There is no connection.").await?;
    page.find("button", "Try again").await?;
    site.mend();
    page.click("button", "Try again").await?;
    // What was pressed meanwhile is done, once.
    stands_at(&page, "0+1").await?;
    page.gone("button", "Try again").await?;
    step_to(&page, "20+1").await
}

/// While the rest is on its way, the page says so, and goes on drawing.
async fn a_slow_network_stops_nothing(lab: Lab) -> Result<()> {
    let site = own_site(&lab).await?;
    site.fail("app_second.wasm", Fault::Slow(Duration::from_secs(4)));
    let page = open(&lab, &site).await?;
    if !lab.is_split()? {
        return Ok(());
    }
    let longest = "let last = performance.now(); window.longest = 0;
        const look = () => { const now = performance.now(); longest = Math.max(longest, now - last); last = now; setTimeout(look, 10) }; look()";
    page.script(longest, vec![]).await?;
    page.click("button", "Share").await?;
    page.says("Loading the rest of the playground").await?;
    page.find("dialog", "Share").await?;
    let longest = page.script("return longest", vec![]).await?.as_f64().unwrap_or_default();
    ensure!(longest < 1_500.0, "the page stood still for {longest} ms");
    lab.calm(&page).await
}

/// Whoever types on while the rest is on its way: twice faster, then play. Space pressed again out of impatience does not pause it.
async fn what_is_done_meanwhile_comes_in_its_order(lab: Lab) -> Result<()> {
    let site = own_site(&lab).await?;
    site.fail("app_second.wasm", Fault::Slow(Duration::from_secs(2)));
    let page = open(&lab, &site).await?;
    for key in ["+", "+", "Space", "Space"] {
        page.press(key).await?;
    }
    page.find("button", "Pause").await?;
    page.says("2×").await?;
    lab.calm(&page).await
}

/// Another build's file, or none, where a new version was put on the server: the page says so, and the button leads there.
async fn a_new_version_is_told_from_a_failure(lab: Lab) -> Result<()> {
    if !lab.is_split()? {
        return Ok(());
    }
    let mut other = std::fs::read(lab.dist.join("app_second.wasm"))?;
    let mark = other.windows(2).position(|two| two == b"~b").context("it does not name its build")? + 2;
    other[mark] = if other[mark] == b'1' { b'2' } else { b'1' };
    for fault in [Fault::Other(other), Fault::Missing] {
        let site = own_site(&lab).await?;
        site.fail("app_second.wasm", fault);
        let page = open(&lab, &site).await?;
        page.until("it knows what to say", "return document.querySelector('link[href*=\"panic.css\"]')").await?;
        page.press("ArrowRight").await?;
        page.says("A part of the page could not be loaded.").await?;
        // Now the pages are the new version's, too.
        let index = std::fs::read_to_string(lab.dist.join("index.html"))?.replace("?v=", "?v=new");
        site.fail("index.html", Fault::Other(index.into_bytes()));
        page.says("There is a new version of this page").await?;
        site.mend();
        page.click("button", "Reload").await?;
        page.gone("button", "Reload").await?;
        page.mounted().await?;
        step_to(&page, "20+1").await?;
    }
    Ok(())
}

/// With the network gone while the page loads, it says so, deletes nothing, and opens by itself.
async fn a_page_that_finds_no_network_opens_once_there_is_one(lab: Lab) -> Result<()> {
    let site = own_site(&lab).await?;
    let page = open(&lab, &site).await?;
    step_to(&page, "20+1").await?;
    crash(&page, "n3").await?;
    site.fail("app_bg.wasm", Fault::Cut);
    page.reload().await?;
    page.find("alertdialog", "The playground could not be loaded").await?;
    page.says("this browser keeps your last run").await?;
    ensure!(!page.has("button", "Open without it").await?, "a network that fails is no reason to do without the run");
    site.mend();
    page.click("button", "Reload").await?;
    page.gone("alertdialog", "The playground could not be loaded").await?;
    page.mounted().await?;
    node_is(&page, "n3", "n3, down").await
}

/// Without boot.js nothing runs: what is there by itself says so after a while, in both languages.
async fn without_its_script_the_page_says_what_to_do(lab: Lab) -> Result<()> {
    let site = own_site(&lab).await?;
    site.fail("boot.js", Fault::Cut);
    for file in ["index.html", "embed.html"] {
        let page = lab.blank(&Want::default()).await?;
        page.goto(&site.url(file)).await?;
        // (It says nothing yet. The test does not wait for as long as that takes.)
        let later = "return document.getAnimations().filter((one) => one.animationName === 'boot-hint').map((one) => (one.currentTime = 12_000)).length";
        ensure!(page.script(later, vec![]).await? == 1, "{file} has nothing to say later");
        page.says("Please check the connection, then reload the page.").await?;
        page.says("请检查网络连接，然后重新加载页面。").await?;
    }
    Ok(())
}

/// A check that could not be loaded is asked again, and is answered.
async fn a_check_after_a_failure_works(lab: Lab) -> Result<()> {
    for part in ["www/checker.js", "www/checking.js", "/checker.js", "checker_bg.wasm"] {
        let site = own_site(&lab).await?;
        let page = open(&lab, &site).await?;
        complete(&page, &lab).await?;
        site.fail(part, Fault::Cut);
        page.click("button", "Check").await?;
        page.click("radio", "It holds").await?;
        page.click("button", "Start the check").await?;
        page.says("The checker could not be loaded.").await?;
        site.mend();
        page.click("button", "Try again").await?;
        page.says("none breaks what was asked about").await.with_context(|| format!("after {part} had failed"))?;
    }
    Ok(())
}

/// The drawing follows once it can; until then the page does not stand still for it, as it would for a request that waits in place.
async fn a_window_is_resized_before_the_rest_has_come(lab: Lab) -> Result<()> {
    const WIDTH: &str = "return document.querySelector('#stage svg').getBoundingClientRect().width";
    let site = own_site(&lab).await?;
    site.fail("app_second.wasm", Fault::Slow(Duration::from_secs(3)));
    let page = open(&lab, &site).await?;
    // (It is drawn once its room is known.)
    page.until("the stage is drawn", "return document.querySelector('#stage svg')").await?;
    let before = page.script(WIDTH, vec![]).await?.as_f64().unwrap_or_default();
    page.resize(1000, 700).await?;
    page.until("the drawing follows", &format!("return (() => {{ {WIDTH} }})() < {before} - 100")).await?;
    ensure!(!page.stood_still().await?, "the page stood still");
    Ok(())
}
