//! Answering a question with a click on a value or a message.

use super::input::open_text;
use super::person::until_moment;
use crate::browser::Preferences;
use crate::cases;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![a_click_on_a_value_answers, a_click_on_a_message_answers];

const VALUES: &str = include_str!("../../../../src/page/state/tests/questions/which-value.paxos");
const MESSAGES: &str = include_str!("../../../../src/page/state/tests/questions/which-message.paxos");

/// Clicks whatever lies on top of the thing that `selector` names, and checks the verdict and its moment.
async fn answer(fixture: &Fixture, text: &str, selector: &str, tick: &str, verdict: [&str; 2]) -> Result<()> {
    let on_top = format!(
        "return [...document.querySelectorAll('.stage-area {selector}')].map((it) => it.getBoundingClientRect())
            .map((box) => document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2))
            .find((it) => it?.closest('.candidate'))"
    );
    let page = fixture.open_as(&Preferences { reduced_motion: true, ..Preferences::default() }, "index.html").await?;
    open_text(&page, text).await?;
    page.click("button", "Go on").await?;
    page.find("button", "Skip the question").await?;
    page.element(page.until("the answer is on the stage", &on_top).await?)?.click().await?;
    page.until("the answer is marked", "return document.querySelector('.marking .reason')").await?;
    let shown = page.text_of("return document.querySelector('.marking').textContent").await?;
    ensure!(verdict.iter().all(|part| shown.contains(part)), "{shown}");
    until_moment(&page, tick).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_click_on_a_value_answers(fixture: Fixture) -> Result<()> {
    answer(&fixture, VALUES, "text[data-value=blue]", "95", ["Right", "“blue” in ballot 2.n3"]).await
}

async fn a_click_on_a_message_answers(fixture: Fixture) -> Result<()> {
    let lost = r#"[aria-label*="from n1 to n2"][data-pick^=m]"#;
    answer(&fixture, MESSAGES, lost, "30", ["Not quite", "n2 has made no promise"]).await
}
