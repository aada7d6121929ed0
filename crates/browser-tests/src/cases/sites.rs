//! Sites on the stage, *Plan a cluster*, and the lessons' moves by hand.

use super::gestures::click_center;
use crate::axe::expect_no_violation;
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use serde_json::json;

pub const CASES: &[Case] = cases![
    the_first_screen_leads_to_a_plan_and_its_run,
    a_plan_is_compared_shared_and_watched,
    a_pasted_configuration_fills_the_form,
    one_tap_crashes_or_cuts_off_a_site,
    the_learner_makes_the_move_and_hears_why_an_answer_is_wrong,
];

/// Replaces the text of the field with this accessible name, as a paste would.
async fn enter(page: &Page, name: &str, text: &str) -> Result<()> {
    const ENTER: &str = "const field = document.querySelector(`[aria-label='${arguments[0]}']`);
        field.value = arguments[1];
        field.dispatchEvent(new InputEvent('input', { bubbles: true }))";
    page.script(ENTER, vec![json!(name), json!(text)]).await.map(drop)
}

/// The layout is tiny, so that the slowest browser has its table at once.
async fn the_first_screen_leads_to_a_plan_and_its_run(fixture: Fixture) -> Result<()> {
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.url("index.html")).await?;
    crate::menus::go_to_place(&page, "Operate").await?;
    page.click("radio", "2+1").await?;
    page.click("button", "Remove east").await?;
    page.says("All voters are in one site").await?;
    page.click("button", "Watch: A server’s process dies").await?;
    page.says("Now n1’s process dies").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_plan_is_compared_shared_and_watched(fixture: Fixture) -> Result<()> {
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.url("index.html")).await?;
    crate::menus::go_to_place(&page, "Operate").await?;
    page.click("radio", "1+1+1").await?;
    enter(&page, "east ↔ west", "many").await?;
    page.says("“east ↔ west” needs a number").await?;
    enter(&page, "east ↔ west", "44").await?;
    page.says("This cluster survives losing any one site").await?;
    page.click("button", "Compare with another layout").await?;
    page.says("This cluster stops if it loses east.").await?;
    page.says("Simulated, not measured").await?;
    expect_no_violation(&page, "with two plans").await?;
    page.script("navigator.clipboard.writeText = async (text) => { window.copied = text; }", vec![]).await?;
    page.click("button", "Copy as Markdown").await?;
    let markdown = page.text_of("return window.copied").await?;
    ensure!(markdown.matches("| A site goes dark |").count() == 2, "the Markdown is {markdown}");
    page.click("button", "Copy link").await?;
    let shared = fixture.blank(&Preferences::default()).await?;
    shared.goto(&page.text_of("return window.copied").await?).await?;
    shared.says("This cluster stops if it loses east.").await?;
    let is_seen = "return document.querySelector('h2.plan-headline').getBoundingClientRect().bottom < innerHeight";
    ensure!(shared.script(is_seen, vec![]).await? == true, "the link does not open on both answers");
    page.click("button", "Watch: Layout A, A site goes dark").await?;
    page.says("goes dark, and the clients write again").await?;
    page.find("button", "Site north").await?;
    page.back().await?;
    page.says("Layout A · 1+1+1").await?;
    let typed = page.text_of("return document.querySelector('[aria-label=\"east ↔ west\"]').value").await?;
    ensure!(typed == "44", "after Back, the round trip is {typed}");
    fixture.expect_no_errors(&page).await
}

async fn a_pasted_configuration_fills_the_form(fixture: Fixture) -> Result<()> {
    const FIELD: &str = "A zoo.cfg, ZOO_SERVERS, or etcd’s --initial-cluster";
    const CONFIGURATION: &str = "tickTime=200\nsyncLimit=5\nmaxSessionTimeout=3000\nserver.1=zk1.fra.example.org:2888:3888\n\
        server.2=zk2.fra.example.org:2888:3888\nserver.3=zk1.ams.example.org:2888:3888";
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.url("index.html#plan/p1.cut")).await?;
    page.says("This link is damaged").await?;
    page.click("button", "Paste a config").await?;
    enter(&page, FIELD, &format!("{CONFIGURATION} # ams")).await?;
    page.says("There is no verdict").await?;
    enter(&page, FIELD, &format!("{CONFIGURATION}\noraclePath=/oracle")).await?;
    page.says("fra (server.1, server.2); ams (server.3)").await?;
    page.says("There is no verdict").await?;
    page.click("button", "Plan it without oraclePath").await?;
    page.says("Are these really your sites?").await?;
    page.click("button", "Yes, these are my sites").await?;
    page.says("This cluster stops if it loses fra.").await?;
    page.script("document.querySelector('.plan-details').open = true", vec![]).await?;
    page.find("button", "ams goes dark").await?;
    crate::menus::go_to_place(&page, "Just play").await?;
    page.find("button", "Tools").await?;
    fixture.expect_no_errors(&page).await
}

async fn one_tap_crashes_or_cuts_off_a_site(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    page.drop_file("paxos 1\nnodes 5\nsite east n1 n2\nsite west n3 n4 n5").await?;
    page.click("button", "Stage").await?;
    page.find("button", "Site east").await?;
    expect_no_violation(&page, "with sites").await?;
    click_center(&page, "[aria-label='Site west']").await?;
    page.click("button", "Cut the site off").await?;
    page.until("six links are cut", "return document.querySelector('.link-cut')").await?;
    page.script(
        "[...document.querySelectorAll('.tools button')].find((it) => it.textContent === 'Crash').click()",
        vec![],
    )
    .await?;
    for down in [2, 0] {
        click_center(&page, "[aria-label='Site east']").await?;
        let count = format!("return document.querySelectorAll('.node.is-down').length === {down}");
        page.until(&format!("{down} servers are down"), &count).await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn the_learner_makes_the_move_and_hears_why_an_answer_is_wrong(fixture: Fixture) -> Result<()> {
    const TO_THE_MOVE: &str =
        "return document.querySelector('.your-move') ?? document.querySelector('#go-on')?.click()";
    let page = fixture.blank(&Preferences { reduced_motion: true, ..Preferences::default() }).await?;
    page.goto(&fixture.site.url("index.html#course/two-sites")).await?;
    page.until("the lesson waits for a move", TO_THE_MOVE).await?;
    page.find("button", "Do it for me").await?;
    page.element(page.until("the site has a ring", "return document.querySelector('.move-ring')").await?)?
        .click()
        .await?;
    page.until("east is down", "return document.querySelectorAll('.node.is-down').length === 2").await?;
    page.says("n3 starts an election. How does it end?").await?;
    page.says("Now east loses power").await?;
    page.click("button", starts_with("n4 refuses")).await?;
    page.says("n4 has no reason to refuse").await?;
    fixture.expect_no_errors(&page).await
}
