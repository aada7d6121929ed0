//! Gestures, menus and lecture mode, driven by real pointer and key input.

use super::input::open_text;
use super::person::{
    digest, moment, node_is, open_dialog, shared_link, shared_text, step_to, until_moment, until_text,
};
use crate::axe::expect_no_violation;
use crate::browser::{Endpoint, Engine, Preferences};
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::f64::consts::TAU;
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    gestures_drop_partition_and_pan,
    a_large_window_magnifies_the_diagram_and_its_clicks,
    gestures_by_touch_leave_scrolling,
    gestures_explain_crash_and_link,
    gestures_and_forms_in_frames,
    the_lab_compares_and_keys_follow_the_selection,
    a_lecture_shows_a_lost_write,
];

/// At t = 40, the prepare from n1 to n2 is halfway.
const HALFWAY: &str = "paxos 1\nnodes 3\nlatency 80\ntimeout 900\nat 0 propose n1 \"blue\"\nat 40 crash n3";
const MESSAGE: &str = ".message [data-pick=m0]";
const N2: &str = ".node [data-pick=n2]";

const SLEEPING_HOLDER: &str = r#"paxos 1
protocol zookeeper
nodes 3
clients 2
seed 42
latency 20..28
timeout 400
session 800
beside no-fencing
at 10 fire n1
fire n2
fire n3
at 290 fire c1
fire c2
at 440 propose c1 "run lock /lock 100 /data"
at 500 propose c2 "run lock /lock 60 /data"
at 920 pause c1 1500
at 1860 caption "Two holders."
at 2900 caption "Both have written.""#;

type Point = (f64, f64);

async fn start_with(fixture: &Fixture, text: &str) -> Result<Rc<Page>> {
    let page = fixture.open_as(&Preferences { reduced_motion: true, ..Preferences::default() }, "index.html").await?;
    open_text(&page, text).await?;
    page.until("the stage has the focus", "return document.activeElement.id === 'stage'").await?;
    Ok(page)
}

async fn halfway(fixture: &Fixture) -> Result<Rc<Page>> {
    let page = start_with(fixture, HALFWAY).await?;
    step_to(&page, "40+1").await?;
    Ok(page)
}

async fn count_is(page: &Page, selector: &str, count: usize) -> Result<()> {
    let script = format!("return document.querySelectorAll('{selector}').length === {count}");
    page.until(&format!("{count} elements match {selector}"), &script).await.map(drop)
}

async fn center(page: &Page, selector: &str) -> Result<Point> {
    page.settle().await?;
    let script = "const box = document.querySelector(arguments[0]).getBoundingClientRect();
        return [box.x + box.width / 2, box.y + box.height / 2]";
    Ok(serde_json::from_value(page.script(script, vec![json!(selector)]).await?)?)
}

async fn loop_around(page: &Page, selector: &str) -> Result<Vec<Point>> {
    let (x, y) = center(page, selector).await?;
    let angles = (0..12).map(|step| f64::from(step) * TAU / 12.0);
    Ok(angles.map(|angle| (x + 45.0 * angle.sin(), y + 45.0 * angle.cos())).collect())
}

/// Returns the actions that press at the first point and move through the others.
fn press_along(path: &[Point], button: u8) -> Vec<Value> {
    let to = |(x, y): &Point| json!({ "type": "pointerMove", "duration": 10, "x": *x as i64, "y": *y as i64 });
    let mut actions: Vec<Value> = path.iter().map(to).collect();
    actions.insert(1, json!({ "type": "pointerDown", "button": button }));
    actions
}

fn release(button: u8) -> Vec<Value> {
    vec![json!({ "type": "pointerUp", "button": button })]
}

fn stroke(path: &[Point], button: u8) -> Vec<Value> {
    [press_along(path, button), release(button)].concat()
}

/// Clicks the center of an element. The drivers of Firefox and WebKit cannot click an SVG group by themselves.
pub async fn click_center(page: &Page, selector: &str) -> Result<()> {
    perform(page, "mouse", stroke(&[center(page, selector).await?], 0)).await
}

async fn perform(page: &Page, kind: &str, actions: Vec<Value>) -> Result<()> {
    let source = json!({ "type": "pointer", "id": kind, "parameters": { "pointerType": kind }, "actions": actions });
    page.browser.client.issue_cmd(Endpoint::post("actions", json!({ "actions": [source] }))).await?;
    page.settle().await
}

async fn off_link(page: &Page) -> Result<[Point; 3]> {
    let (x, y) = center(page, MESSAGE).await?;
    Ok([(x, y), (x + 10.0, y - 25.0), (x + 60.0, y - 60.0)])
}

async fn gestures_drop_partition_and_pan(fixture: Fixture) -> Result<()> {
    let page = halfway(&fixture).await?;
    let (before, pull) = (digest(&page).await?, off_link(&page).await?);
    perform(&page, "mouse", press_along(&pull, 0)).await?;
    page.says("Let go to drop").await?;
    page.press("Escape").await?;
    perform(&page, "mouse", release(0)).await?;
    perform(&page, "mouse", stroke(&[pull[0], pull[2], pull[0]], 0)).await?;
    count_is(&page, ".gesture svg, .popover", 0).await?;
    ensure!(digest(&page).await? == before, "a cancelled drag changed the run");
    perform(&page, "mouse", stroke(&pull, 0)).await?;
    count_is(&page, MESSAGE, 0).await?;
    page.click("button", "Undo this").await?;
    count_is(&page, MESSAGE, 1).await?;

    perform(&page, "mouse", press_along(&loop_around(&page, N2).await?, 0)).await?;
    page.says("Let go to cut off n2").await?;
    perform(&page, "mouse", release(0)).await?;
    ensure!(shared_text(&page).await?.contains("partition n2 | n1 n3"), "the lasso made no partition");

    page.resize(900, 800).await?;
    for _ in 0..3 {
        page.click("button", "Zoom in").await?;
    }
    page.press("Escape").await?;
    page.press("Home").await?;
    until_moment(&page, "0").await?;
    // Just above the axis, a drag has nothing to edit. On the axis, it would take WebKitGTK's scroll bar.
    let bottom = page.script("return document.querySelector('.flow').getBoundingClientRect().bottom", vec![]).await?;
    let (x, y) = (500.0, bottom.as_f64().unwrap_or_default().round() - 32.0);
    perform(&page, "mouse", stroke(&[(x, y), (x - 20.0, y), (x - 50.0, y)], 0)).await?;
    page.until("the diagram follows", "return document.querySelector('.flow-scroll').scrollLeft === 50").await?;
    ensure!(moment(&page).await? == "0", "dragging the diagram moved the cursor");
    fixture.expect_no_errors(&page).await
}

async fn a_large_window_magnifies_the_diagram_and_its_clicks(fixture: Fixture) -> Result<()> {
    const HAS_LARGE_TYPE: &str = "const label = document.querySelector('.flow-overlay text');
        return parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a > 13.5";
    let one_message = "paxos 1\nnodes 2\nlatency 80\ntimeout 900\nat 0 propose n1 \"blue\"\nat 10 crash n1";
    let page = start_with(&fixture, one_message).await?;
    step_to(&page, "10+1").await?;
    page.resize(1920, 1080).await?;
    page.until("the labels have grown", HAS_LARGE_TYPE).await?;
    click_center(&page, ".flow-past .line-value:not([class*=flow-], [stroke-width^=\"1\"])").await?;
    count_is(&page, ".flow-drop", 1).await?;
    fixture.expect_no_errors(&page).await
}

async fn gestures_by_touch_leave_scrolling(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only the touches of Chromium's driver scroll a page"));
    let page = halfway(&fixture).await?;
    page.resize(390, 844).await?;
    perform(&page, "touch", stroke(&off_link(&page).await?, 0)).await?;
    count_is(&page, MESSAGE, 0).await?;
    perform(&page, "touch", stroke(&loop_around(&page, N2).await?, 0)).await?;
    page.says("n2 | n1 n3").await?;
    ensure!(page.script("return scrollY", vec![]).await? == json!(0), "a gesture scrolled the page");
    super::person::open_why(&page).await?;
    page.until("the page scrolls to Why", "return scrollY > 30").await?;
    page.script("scrollTo({ top: 0, behavior: 'instant' })", vec![]).await?;
    let (_, y) = center(&page, ".stage").await?;
    perform(&page, "touch", stroke(&[0.0, 10.0, 40.0, 120.0].map(|up| (30.0, y - up)), 0)).await?;
    page.until("a swipe scrolls the page", "return scrollY > 30").await?;
    fixture.expect_no_errors(&page).await
}

async fn gestures_explain_crash_and_link(fixture: Fixture) -> Result<()> {
    let page = halfway(&fixture).await?;
    let (x, y) = center(&page, MESSAGE).await?;
    page.hover(x, y).await?;
    page.says("to n2 because it was given the request “blue”.").await?;
    perform(&page, "mouse", stroke(&[(x, y)], 2)).await?;
    page.browser.is_spoiled.set(page.engine() == Engine::Webkit);
    page.click("button", "Deliver, crash before the answer").await?;
    node_is(&page, "n2", "down").await?;
    node_is(&page, "n2", "promised 1.n1").await?;
    count_is(&page, ".message [data-pick=m2]", 0).await?;

    let (now, state) = (moment(&page).await?, digest(&page).await?);
    // Drivers cannot read the clipboard.
    page.script("navigator.clipboard.writeText = async (text) => { window.__probe.copied = text }", vec![]).await?;
    page.click("button", "This step").await?;
    page.click("button", "Copy link to this moment").await?;
    page.says("Link copied.").await?;
    let link = page.text_of("return window.__probe.copied").await?;
    page.press("Home").await?;
    until_moment(&page, "0").await?;
    page.goto(&link).await?;
    until_moment(&page, &now).await?;
    ensure!(digest(&page).await? == state, "the link opens another state");
    fixture.expect_no_errors(&page).await
}

async fn frame_url(fixture: &Fixture, page: &Page, query: &str) -> Result<String> {
    let link = shared_link(page, true).await?;
    Ok(fixture.site.url(&format!("embed.html{query}#{}", link.rsplit('#').next().unwrap_or_default())))
}

async fn gestures_and_forms_in_frames(fixture: Fixture) -> Result<()> {
    let page = halfway(&fixture).await?;
    let read_only = frame_url(&fixture, &page, "?readonly=1&show=stage").await?;
    open_text(&page, "paxos 1\nprotocol zookeeper\nclients 1").await?;
    let editable = frame_url(&fixture, &page, "?show=stage").await?;
    page.goto(&read_only).await?;
    until_moment(&page, "40+1").await?;
    perform(&page, "mouse", stroke(&off_link(&page).await?, 0)).await?;
    perform(&page, "mouse", stroke(&loop_around(&page, N2).await?, 0)).await?;
    ensure!(moment(&page).await? == "40+1", "a gesture changed a read-only run");

    let host = format!(
        "<!doctype html><iframe title=Paxos sandbox=allow-scripts width=1200 height=740 src=\"{editable}\"></iframe>"
    );
    page.goto(&fixture.elsewhere.put("/forms.html", &host)).await?;
    page.enter_frame("Paxos").await?;
    let submit = async |form: &str| -> Result<()> {
        let field = page.until("the field is there", &format!("return document.querySelector('{form} input')")).await?;
        let field = page.element(field)?;
        field.clear().await?;
        Ok(field.send_keys("ls /\u{E007}").await?)
    };
    page.click_guessed("button", starts_with("c1,")).await?;
    submit(".popover-form").await?;
    page.click_guessed("button", "Tree").await?;
    count_is(&page, ".console-lines .is-typed", 1).await?;
    submit(".console-form").await?;
    count_is(&page, ".console-lines .is-typed", 2).await
}

async fn the_lab_compares_and_keys_follow_the_selection(fixture: Fixture) -> Result<()> {
    let page = start_with(&fixture, HALFWAY).await?;
    open_dialog(&page, "Bug lab", "Bug lab").await?;
    page.element(page.script("return document.querySelector('.lab-group input')", vec![]).await?)?.click().await?;
    page.click("button", "Run both side by side").await?;
    count_is(&page, ".stage-side", 2).await?;
    perform(&page, "mouse", stroke(&[center(&page, &format!("#stage-beside {N2}")).await?], 0)).await?;
    page.press("k").await?;
    count_is(&page, ".node.is-down", 2).await?;
    perform(&page, "mouse", stroke(&[center(&page, ".popover-close").await?], 0)).await?;
    count_is(&page, ".popover", 0).await?;
    page.until("the focus stays in the comparison", "return !!document.activeElement.closest('#stage-beside')").await?;
    fixture.expect_no_errors(&page).await
}

/// The first press starts playback, and the second one skips to the caption.
async fn page_down_to(page: &Page, caption: &str) -> Result<()> {
    page.press("PageDown").await?;
    page.press("PageDown").await?;
    page.says(caption).await
}

async fn a_lecture_shows_a_lost_write(fixture: Fixture) -> Result<()> {
    let page = start_with(&fixture, SLEEPING_HOLDER).await?;
    page.press("l").await?;
    page.gone("button", "Share").await?;
    page_down_to(&page, "Two holders.").await?;
    page.find("img", "lock /lock, c2 holds it, c1 thinks it holds the lock").await?;
    let large = "return parseFloat(getComputedStyle(document.querySelector('.caption p')).fontSize) >= 24";
    page.until("the caption is large", large).await?;
    page_down_to(&page, "Both have written.").await?;
    count_is(&page, "#stage-beside .lost-write", 1).await?;
    count_is(&page, "#stage .lost-write", 0).await?;
    count_is(&page, ".trees [data-value=c1]", 3).await?;
    expect_no_violation(&page, "in a lecture").await?;
    page.press("b").await?;
    page.click("button", "Show the picture again").await?;
    page.press("PageUp").await?;
    page.says("Two holders.").await?;
    page.click("button", starts_with("Leave lecture mode")).await?;
    page.find("button", "Share").await?;

    page.goto(&fixture.site.url("index.html#course/two-of-three")).await?;
    page.click("button", "Lecture mode").await?;
    page.gone("button", "Lecture mode").await?;
    for _ in 0..20 {
        if page.script("return document.querySelector('.answer') !== null", vec![]).await? == json!(true) {
            break;
        }
        page.press("PageDown").await?;
        page.settle().await?;
    }
    page.find("button", "Skip the question").await?;
    fixture.expect_no_errors(&page).await?;
    lessons_have_large_type(&fixture).await
}

/// Checks the most crowded lesson of each chapter, on a small and a large projector.
async fn lessons_have_large_type(fixture: &Fixture) -> Result<()> {
    const LESSONS: [&str; 7] =
        ["two-reports", "gap", "three-copies", "file-and-folder", "connection-loss", "sleeping-holder", "two-sites"];
    // A window in full screen cannot be resized.
    const STAY_IN_WINDOW: &str = "Element.prototype.requestFullscreen = () => Promise.reject()";
    let page = fixture.blank(&Preferences { reduced_motion: true, ..Preferences::default() }).await?;
    page.goto(&fixture.site.url("index.html#course/two-answers")).await?;
    page.script(STAY_IN_WINDOW, vec![]).await?;
    page.click("button", "Lecture mode").await?;
    for (width, height) in [(1024, 768), (1920, 1080)] {
        page.resize(width, height).await?;
        for lesson in LESSONS {
            page.script("location.hash = `course/${arguments[0]}`", vec![json!(lesson)]).await?;
            page.until("the lesson opens", "return !document.querySelector('.takeaway')").await?;
            question_and_end_have_large_type(&page).await.with_context(|| format!("{lesson} at {width}x{height}"))?;
        }
    }
    fixture.expect_no_errors(&page).await
}

/// Passes the captions between the two stops in one script, because WebKit paints a large window slowly.
async fn question_and_end_have_large_type(page: &Page) -> Result<()> {
    const DEFECTS: &str = concat!(include_str!("lecture.js"), "return lectureDefects(24)");
    for stop in [".skip-question", ".takeaway"] {
        let advance = format!(
            "return (async () => {{
                for (let step = 0; step < 10 && !document.querySelector('{stop}'); step++) {{
                    document.querySelector('.skip-question, #go-on').click();
                    await new Promise((resolve) => setTimeout(resolve));
                }}
                return !!document.querySelector('{stop}');
            }})()"
        );
        page.until(&format!("the lesson reaches {stop}"), &advance).await?;
        page.settle().await?;
        // The stage adapts to a new size a moment later.
        until_text(page, &format!("the defects at {stop}"), DEFECTS, "[]").await?;
    }
    Ok(())
}
