//! The flow, edited by mouse, touch and keyboard, and the duel of *Just play*. Native tests cover the rules.

use super::person::{follow, node_is, shared_link, shared_text, tab_to};
use crate::axe::expect_no_violation;
use crate::browser::{Endpoint, Engine, Preferences};
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Result, ensure};
use serde_json::{Value, json};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    a_duel_is_turned_and_shared_in_seven_clicks,
    a_late_proposal_is_made_earlier,
    the_reader_of_a_link_drops_at_once,
    the_mouse_delays_moves_and_crashes,
    the_keys_drop_and_a_screen_reader_hears_it,
    a_pen_previews_a_drop_as_a_finger_does,
    a_phone_shows_every_cluster_whole_and_drops_by_touch,
    a_tool_acts_on_the_circle_of_a_server,
    a_long_run_scrolls_with_its_cursor,
    an_outcome_says_why,
    a_cut_tints_its_side_and_an_overwritten_entry_says_why,
    a_long_run_is_previewed_edited_and_explained,
    the_menu_sets_the_number_of_servers,
    a_lesson_opens_a_flow_that_can_be_edited,
];

pub const TURNED: &str = "Without this message, green is chosen instead of blue.";

pub type Point = (f64, f64);

/// Returns a point on the first shape that matches, at this share of its length.
pub async fn point_on(page: &Page, selector: &str, share: f64) -> Result<Point> {
    page.settle().await?;
    let script = format!(
        "const path = document.querySelector('{selector}');
         const at = path?.getPointAtLength(path.getTotalLength() * {share}).matrixTransform(path.getScreenCTM());
         return at && [Math.round(at.x), Math.round(at.y)]"
    );
    Ok(serde_json::from_value(page.until(&format!("the flow has {selector}"), &script).await?)?)
}

/// Presses at the first point, and lets go at the last.
pub async fn stroke(page: &Page, kind: &str, path: &[Point]) -> Result<()> {
    let to = |(x, y): &Point| json!({ "type": "pointerMove", "duration": 20, "x": *x as i64, "y": *y as i64 });
    let mut actions: Vec<Value> = path.iter().map(to).collect();
    actions.insert(1, json!({ "type": "pointerDown", "button": 0 }));
    actions.push(json!({ "type": "pointerUp", "button": 0 }));
    let source = json!({ "type": "pointer", "id": kind, "parameters": { "pointerType": kind }, "actions": actions });
    page.browser.client.issue_cmd(Endpoint::post("actions", json!({ "actions": [source] }))).await?;
    page.settle().await
}

pub async fn just_play(fixture: &Fixture, wanted: &Preferences) -> Result<Rc<Page>> {
    let page = fixture.blank(wanted).await?;
    page.goto(&fixture.site.url("index.html")).await?;
    crate::menus::go_to_place(&page, "Just play").await?;
    Ok(page)
}

/// Proposes blue, and green once playback waits for it. Blue wins.
pub async fn duel(page: &Page) -> Result<()> {
    page.click("button", "Propose blue").await?;
    page.says("Paused just before “blue” is chosen.").await?;
    page.click("button", "Propose green").await?;
    page.says("“blue” is chosen. Could the loss").await
}

/// Marks the deciding messages, and returns a point on the last of them.
pub async fn decider(page: &Page) -> Result<Point> {
    page.click("button", "Mark the deciding messages").await?;
    page.until("the search ends", "return document.querySelector('.flow-deciders mark')").await?;
    point_on(page, ".flow-marker", 0.88).await
}

/// A chain hides the caption from all but screen readers, and WebKit then leaves it out of the visible text.
async fn announces(page: &Page, text: &str) -> Result<()> {
    let body = format!("return document.querySelector('.strip .caption')?.textContent.includes({text:?})");
    page.until(&format!("the caption says “{text}”"), &body).await.map(drop)
}

/// The headline opens the chain of the turning drop again.
async fn read_the_answer(page: &Page) -> Result<()> {
    announces(page, "After your edit, green is chosen instead of blue.").await?;
    page.click("button", "Close the explanation").await?;
    page.click("button", starts_with("Why?")).await?;
    page.says("Before, it had to propose blue.").await?;
    page.click("button", "Close the explanation").await
}

async fn a_duel_is_turned_and_shared_in_seven_clicks(fixture: Fixture) -> Result<()> {
    let page = just_play(&fixture, &Preferences::default()).await?;
    duel(&page).await?;
    let (x, y) = decider(&page).await?;
    page.hover(x, y).await?;
    page.says(TURNED).await?;
    expect_no_violation(&page, "with a preview").await?;
    stroke(&page, "mouse", &[(x, y)]).await?;
    node_is(&page, "n2", "knows “green”").await?;
    announces(&page, "After your edit, green is chosen instead of blue.").await?;
    page.until("the old outcome is a ghost", "return document.querySelector('.flow-ghost')").await?;
    let reader = follow(&fixture, &shared_link(&page, true).await?).await?;
    reader.says("After the link’s sender dropped n1’s accept to n2, green is chosen instead of blue.").await?;
    reader.click("button", "Watch from the start").await?;
    reader.says("“green” is chosen.").await?;
    fixture.expect_no_errors(&reader).await?;
    fixture.expect_no_errors(&page).await
}

async fn the_reader_of_a_link_drops_at_once(fixture: Fixture) -> Result<()> {
    // One path holds several arrows, so the point lies near the start of its first one.
    const ARROW: &str = "const lines = [...document.querySelectorAll('.flow-past .line-value:not([class*=flow-])')];
        const path = lines.find((it) => it.getAttribute('stroke-width') > 1.5);
        const at = path?.getPointAtLength(40).matrixTransform(path.getScreenCTM());
        return at && [Math.round(at.x), Math.round(at.y)]";
    for (protocol, request) in [
        ("synod", "n1 \"blue\""),
        ("multipaxos", "c1 \"x=1\""),
        ("raft", "c1 \"x=1\""),
        ("zab", "c1 \"x=1\""),
        ("zookeeper", "c1 \"create /a 1\""),
    ] {
        let lines = format!("protocol {protocol}\nat 250 propose {request}\nrun to 400");
        let sender = flow_of(&fixture, &lines).await?;
        sender.press("End").await?;
        let reader = follow(&fixture, &shared_link(&sender, true).await?).await?;
        reader.says("This run was shared as a link.").await?;
        reader.settle().await?;
        stroke(&reader, "mouse", &[serde_json::from_value(reader.until("an arrow is drawn", ARROW).await?)?]).await?;
        let text = shared_text(&reader).await?;
        ensure!(text.contains("lose ") || text.contains("drop "), "a click has dropped nothing:\n{text}");
        fixture.expect_no_errors(&reader).await?;
    }
    Ok(())
}

async fn an_outcome_says_why(fixture: Fixture) -> Result<()> {
    let page = just_play(&fixture, &Preferences::default()).await?;
    duel(&page).await?;
    let (x, y) = point_on(&page, ".flow-outcome", 0.99).await?;
    stroke(&page, "mouse", &[(x, y + 7.0)]).await?;
    page.says("Why is blue chosen in n3’s ballot, when n3 wanted green?").await?;
    page.until("the chain is numbered", "return document.querySelector('.is-explaining .flow-number')").await?;
    expect_no_violation(&page, "with a chain").await?;
    page.press("ArrowRight").await?;
    page.until("the second step has the focus", "return document.activeElement.dataset.step === '1'").await?;
    page.click("button", "n2 votes for blue in 1.n1.").await?;
    page.says("n1 hears of no vote, so it may propose blue.").await?;
    page.click("button", "Back to the previous question").await?;
    page.says("n3 must propose the reported blue, although it wanted green.").await?;
    page.press("Escape").await?;
    page.until("the chain closes", "return !document.querySelector('.is-explaining, .dock.is-open')").await?;
    page.click("button", "Flow").await?;
    crate::menus::open_outcomes(&page).await?;
    page.click("button", "blue is chosen").await?;
    page.says("n1 and n2 vote for blue in 1.n1, so it is chosen.").await?;
    fixture.expect_no_errors(&page).await
}

/// Opens a run in the flow alone.
pub async fn flow_of(fixture: &Fixture, lines: &str) -> Result<Rc<Page>> {
    let page = fixture.open("index.html").await?;
    page.drop_file(&format!("paxos 1\nlatency 6..9\ntimeout 100\n{lines}")).await?;
    page.until("the stage has the focus", "return document.activeElement.id === 'stage'").await?;
    page.click("button", "Flow").await?;
    Ok(page)
}

/// Returns the middle of the first label in the flow that begins like this.
async fn label(page: &Page, text: &str) -> Result<Point> {
    page.settle().await?;
    let script = format!(
        "const box = [...document.querySelectorAll(':is(.flow-past, .flow-pale) text')].find((it) => it.textContent.startsWith('{text}'))?.getBoundingClientRect();
         return box && [box.x + box.width / 2, box.y + box.height / 2]"
    );
    Ok(serde_json::from_value(page.until(&format!("the flow says {text}"), &script).await?)?)
}

async fn a_cut_tints_its_side_and_an_overwritten_entry_says_why(fixture: Fixture) -> Result<()> {
    let page =
        flow_of(&fixture, "protocol raft\nat 0 fire n1\nat 70 propose c1 \"x=1\"\nat 300 heal\nrun to 420").await?;
    page.click("button", "Cut a link").await?;
    stroke(&page, "mouse", &[label(&page, "leads").await?]).await?;
    page.until("a side is tinted", "return document.querySelector('.flow-side')").await?;
    text_has(&page, "isolate n1").await?;
    let page =
        flow_of(&fixture, "protocol raft\nat 0 fire n1\nat 70 propose c1 \"x=1\"\nat 80 isolate n1\nat 300 heal")
            .await?;
    stroke(&page, "mouse", &[point_on(&page, ".flow-sheet .entry-struck", 0.5).await?]).await?;
    page.says("x=1 is lost: overwritten in term 2. A retry commits later. Why?").await?;
    page.find("link", "Lesson 3.4").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_long_run_is_previewed_edited_and_explained(fixture: Fixture) -> Result<()> {
    let lines = "protocol raft\nat 0 fire n1\nat 0 crash n3\nat 70 propose c1 \"x=1\"\nat 82 crash n1\nat 82 crash c1
        at 150 restart n3\nrun to 6000";
    let page = flow_of(&fixture, lines).await?;
    let (x, y) = decider(&page).await?;
    page.hover(x, y).await?;
    page.until(
        "the dock has the preview",
        "return document.querySelector('.is-docked')?.textContent.includes('Without this')",
    )
    .await?;
    stroke(&page, "mouse", &[(x, y)]).await?;
    announces(&page, "After your edit,").await?;
    page.until("the chain is lit", "return document.querySelector('.is-explaining .flow-number')").await?;
    fixture.expect_no_errors(&page).await
}

async fn the_menu_sets_the_number_of_servers(fixture: Fixture) -> Result<()> {
    let page = just_play(&fixture, &Preferences::default()).await?;
    page.click("button", "5 servers").await?;
    page.says("5 servers must agree on one value.").await?;
    tab_to(&page, "button Propose blue").await?;
    page.press("Enter").await?;
    page.until("the next offer has the focus", "return document.activeElement.textContent === 'Propose green'").await?;
    page.click("button", "Switch to Raft").await?;
    page.find("button", "Raft 5 servers: protocols and new runs").await?;
    page.until("the flow has the room", "return document.querySelector('.shows-only-flow .flow')").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_lesson_opens_a_flow_that_can_be_edited(fixture: Fixture) -> Result<()> {
    const HAS_GRIPS: &str = "return document.querySelector('.flow-grip')";
    let page = fixture.open("index.html#course/two-proposers").await?;
    page.until("the flow is drawn", "return document.querySelector('.flow-past path')").await?;
    while !page.has("button", "Open this run in Just play").await? {
        ensure!(page.script(HAS_GRIPS, vec![]).await?.is_null(), "a lesson's flow has grips");
        page.press("PageDown").await?;
    }
    page.click("button", "Open this run in Just play").await?;
    page.until("the flow has grips", HAS_GRIPS).await?;
    page.click("button", "Mark the deciding messages").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_late_proposal_is_made_earlier(fixture: Fixture) -> Result<()> {
    let page = just_play(&fixture, &Preferences::default()).await?;
    page.click("button", "Propose blue").await?;
    page.says("Paused just before").await?;
    page.click("button", "Play").await?;
    page.says("Paxos decides only once").await?;
    page.click("button", "Propose green").await?;
    page.says("“green” comes too late.").await?;
    page.click("button", "Propose it earlier").await?;
    node_is(&page, "n1", "knows “green”").await?;
    fixture.expect_no_errors(&page).await
}

/// Opens a run whose only arrows are a `prepare` and its answers.
async fn two_servers(fixture: &Fixture) -> Result<Rc<Page>> {
    let page = fixture.open("index.html").await?;
    page.drop_file("paxos 1\nnodes 2\nlatency 10\nat 0 propose n1 \"blue\"\n").await?;
    page.until("the stage has the focus", "return document.activeElement.id === 'stage'").await?;
    Ok(page)
}

async fn text_has(page: &Page, line: &str) -> Result<()> {
    let text = shared_text(page).await?;
    ensure!(text.contains(line), "“{line}” is missing from:\n{text}");
    Ok(())
}

async fn the_mouse_delays_moves_and_crashes(fixture: Fixture) -> Result<()> {
    let page = two_servers(&fixture).await?;
    let (x, y) = point_on(&page, ".flow-past .line-value:not([class*=flow-], [stroke-width^=\"1\"])", 0.9).await?;
    stroke(&page, "mouse", &[(x, y), (x + 30.0, y), (x + 90.0, y)]).await?;
    text_has(&page, "at 0 delay n1->n2 prepare by ").await?;
    let (x, y) = point_on(&page, ".flow-pin", 0.2).await?;
    stroke(&page, "mouse", &[(x, y + 6.0), (x + 30.0, y), (x + 90.0, y)]).await?;
    ensure!(!shared_text(&page).await?.contains("at 0 propose"), "the proposal has not moved");
    let late_on_n2 =
        "const head = [...document.querySelectorAll('.flow-heads text')].find((it) => it.textContent === 'n2');
        return [innerWidth * 0.96, head.getBoundingClientRect().y + 8]";
    stroke(&page, "mouse", &[serde_json::from_value(page.script(late_on_n2, vec![]).await?)?]).await?;
    expect_no_violation(&page, "with a line's menu").await?;
    page.click("button", "Crash here").await?;
    text_has(&page, "crash n2").await?;
    for _ in 0..3 {
        page.click("button", starts_with("Undo")).await?;
    }
    ensure!(!shared_text(&page).await?.contains("delay"), "undo has left an edit");
    fixture.expect_no_errors(&page).await
}

async fn the_keys_drop_and_a_screen_reader_hears_it(fixture: Fixture) -> Result<()> {
    const HEARD: &str = "return document.querySelector('.flow [aria-live]').textContent";
    let page = two_servers(&fixture).await?;
    tab_to(&page, "application Flow of messages").await?;
    for _ in 0..3 {
        page.press("ArrowRight").await?;
    }
    page.until("the preview is read out", &format!("{HEARD}.startsWith('Without this message, blue is still chosen')"))
        .await?;
    page.press("Delete").await?;
    page.until("the arrow offers its return", &format!("{HEARD}.startsWith('With this message')")).await?;
    ensure!(fixture.engine != Engine::Webkit, Ignored("without a window manager, nothing in WebKit matches :focus"));
    page.press("Enter").await?;
    page.until("the card has the focus", "return document.activeElement.textContent === 'Restore'").await?;
    page.press("Enter").await?;
    page.press("Shift+ArrowRight").await?;
    page.says("1 tick late").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_long_run_scrolls_with_its_cursor(fixture: Fixture) -> Result<()> {
    const SEEN: &str = "const scroller = document.querySelector('.flow-scroll');
        const [frame, cursor] = [scroller, document.querySelector('.flow-ahead')].map((it) => it.getBoundingClientRect());
        return scroller.scrollLeft > 0 && cursor.left > frame.left && cursor.left < frame.right";
    let page = fixture.open("index.html").await?;
    let requests: String = (1..40).map(|number| format!("at {number}00 propose c1 \"x={number}\"\n")).collect();
    page.drop_file(&format!("paxos 1\nprotocol raft\nnodes 5\nclients 1\n{requests}")).await?;
    page.until("the stage has the focus", "return document.activeElement.id === 'stage'").await?;
    page.click("slider", "Point in time").await?;
    page.until("the flow has scrolled to the cursor", SEEN).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_pen_previews_a_drop_as_a_finger_does(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium's driver can emulate a pen"));
    let page = just_play(&fixture, &Preferences::default()).await?;
    duel(&page).await?;
    stroke(&page, "pen", &[decider(&page).await?]).await?;
    page.says(TURNED).await?;
    page.script(
        "[...document.querySelectorAll('.flow button')].find((it) => it.textContent === 'Drop').click()",
        vec![],
    )
    .await?;
    read_the_answer(&page).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_phone_shows_every_cluster_whole_and_drops_by_touch(fixture: Fixture) -> Result<()> {
    const HIDDEN: &str =
        "return [...document.querySelectorAll('.node-hit, .tools button, .transport button')].filter((it) => {
        const { x, y, width, height, bottom } = it.getBoundingClientRect();
        const top = document.elementFromPoint(x + width / 2, y + height / 2);
        return bottom > innerHeight || !(it.matches('.node-hit') ? top?.closest('.stage') : it.contains(top));
    }).map((it) => it.ariaLabel).join() + (scrollY || '')";
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium's driver can emulate touch"));
    let page = just_play(&fixture, &Preferences { size: (360, 640), touch: true, ..Preferences::default() }).await?;
    duel(&page).await?;
    page.tap("button", "Flow").await?;
    page.until("time runs down", "return document.querySelector('.flow.is-vertical')").await?;
    stroke(&page, "touch", &[decider(&page).await?]).await?;
    page.tap("button", "accept blue, from n1 to n2").await?;
    page.says(TURNED).await?;
    page.tap("button", "Drop").await?;
    read_the_answer(&page).await?;
    page.tap("button", "Stage").await?;
    for protocol in ["Multi-Paxos", "Raft", "Zab", "ZooKeeper", "Paxos"] {
        page.click("button", &format!("Switch to {protocol}")).await?;
        page.find("button", &format!("{protocol} 3 servers: protocols and new runs")).await?;
        super::person::until_text(&page, &format!("what {protocol} hides"), HIDDEN, "").await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn a_tool_acts_on_the_circle_of_a_server(fixture: Fixture) -> Result<()> {
    const CIRCLE: &str =
        "const name = [...document.querySelectorAll('.flow-heads text')].find((it) => it.textContent === arguments[0]);
        const box = name.getBoundingClientRect();
        return [box.x + box.width / 2, box.y + box.height / 2]";
    let page = just_play(&fixture, &Preferences::default()).await?;
    page.find("button", "Propose blue").await?;
    for (tool, node, command) in [("Crash", "n2", "crash n2"), ("Cut", "n3", "isolate n3")] {
        page.click("button", starts_with(tool)).await?;
        let circle = serde_json::from_value(page.script(CIRCLE, vec![json!(node)]).await?)?;
        stroke(&page, "mouse", &[circle]).await?;
        ensure!(shared_text(&page).await?.contains(command), "a click on {node} did not {command}");
    }
    fixture.expect_no_errors(&page).await
}
