//! The stage as rendered: colours, the size and spacing of labels, and piles of messages.

use super::input::open_text;
use super::person::{step_to, until_text};
use crate::axe::expect_no_violation;
use crate::browser::Preferences;
use crate::cases;
use crate::page::starts_with;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![
    a_ladder_is_readable_at_every_size,
    a_small_phone_scrolls_rather_than_squeeze_the_stage_or_clip_a_menu,
    each_message_of_a_pile_can_be_picked,
    the_first_lesson_shows_only_values_and_never_fades_with_reduced_motion,
];

async fn a_ladder_is_readable_at_every_size(fixture: Fixture) -> Result<()> {
    const TEXT: &str = "paxos 1\nnodes 3\nmanual\nat 0 propose n3 \"blue\"\ndeliver n3->n2 prepare 1.n3\n\
        deliver n2->n3 promise 1.n3\ndeliver n3->n2 accept 1.n3\ndeliver n3->n1 prepare 1.n3\npropose n1 \"green\"\n\
        deliver n1->n2 prepare 2.n1\nat 100 deliver n2->n1 promise 2.n1";
    const STRONGEST_CHANNELS: &str = "return ['green', 'blue'].map((value) => {
        const text = document.querySelector(`.ladder [data-value=${value}] tspan`);
        const channels = getComputedStyle(text).fill.match(/\\d+/g).map(Number);
        return 'rgb'[channels.indexOf(Math.max(...channels))];
    }).join('')";
    const RESIZED: &str = "const stage = document.querySelector('.stage-drawing'), box = stage.getBoundingClientRect();
        const { width, height } = stage.viewBox.baseVal;
        return Math.abs(box.width / box.height - width / height) < 0.02 && !!stage.querySelector('.ladder-flow')";
    let page = fixture.open("index.html").await?;
    open_text(&page, TEXT).await?;
    step_to(&page, "100+1").await?;
    page.click("button", "Stage").await?;
    until_text(&page, "the strongest channels of green and blue", STRONGEST_CHANNELS, "gb").await?;
    expect_no_violation(&page, "a ladder").await?;
    for (width, height) in [(1280, 800), (390, 844), (640, 400)] {
        page.resize(width, height).await?;
        page.until("the ladder is drawn at the new size", RESIZED).await?;
        page.settle().await?;
        let defects = concat!(include_str!("stage.js"), "return stageDefects(11)");
        until_text(&page, &format!("the defects at {width}x{height}"), defects, "[]").await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn a_small_phone_scrolls_rather_than_squeeze_the_stage_or_clip_a_menu(fixture: Fixture) -> Result<()> {
    const AT_QUESTION: &str = "if (document.querySelector('.answer')) return true;
        document.getElementById('go-on')?.click()";
    const FITS: &str = "const stage = document.querySelector('.stage');
        const box = (selector) => document.querySelector(selector).getBoundingClientRect();
        const showsAnswers = box('.answers').bottom <= innerHeight;
        scrollTo(0, box('.app').height - innerHeight);
        return showsAnswers && stage.clientHeight >= parseFloat(stage.style.getPropertyValue('--least-height'))
            && box('.stage').bottom <= box('.narrator').top + 1";
    const IS_WHOLE: &str = "const menu = document.querySelector('.popover');
        const { left, bottom } = menu?.getBoundingClientRect() ?? {};
        return menu && menu.scrollHeight <= menu.clientHeight
            && menu.contains(document.elementFromPoint(left + 20, bottom - 5))";
    let page = fixture.open("index.html#course/lock").await?;
    page.resize(360, 640).await?;
    page.until("the question is asked", AT_QUESTION).await?;
    page.until("the stage has its least height, and clears the text", FITS).await?;
    page.goto(&fixture.site.url("index.html#course/ex-two-holders")).await?;
    page.says("Goals at t = ").await?;
    page.click("button", "Stage").await?;
    page.click("button", starts_with("c1, ")).await?;
    page.until("the whole menu is in view", IS_WHOLE).await?;
    fixture.expect_no_errors(&page).await
}

async fn each_message_of_a_pile_can_be_picked(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_text(&page, "paxos 1\nnodes 2\nmanual\nat 0 propose n1 \"blue\"\nat 10 fire n1\nat 20 fire n1").await?;
    step_to(&page, "20+1").await?;
    page.resize(390, 844).await?;
    page.click("button", "Deliver a message").await?;
    for round in [1, 2, 3] {
        page.click("button", starts_with(&format!("Prepare {round}.n1"))).await?;
        page.find("dialog", &format!("Prepare {round}.n1")).await?;
        page.click("button", "Close").await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn the_first_lesson_shows_only_values_and_never_fades_with_reduced_motion(fixture: Fixture) -> Result<()> {
    const REACH_QUESTION: &str = "if (document.querySelector('.is-asking')) return true;
        document.querySelector('#go-on')?.click();
        return false";
    const WORDS: &str = "const texts = [...document.querySelectorAll('.stage-drawing text')];
        return [...new Set(texts.map((text) => text.textContent))].sort().join(' ')";
    const FADE: &str = "return getComputedStyle(document.querySelector('.narrator-stop')).animationDuration";
    let page = fixture.blank(&Preferences { reduced_motion: true, ..Preferences::default() }).await?;
    page.goto(&fixture.site.url("index.html")).await?;
    super::course::open_first_lesson(&page).await?;
    page.until("Go on has the focus", "return document.activeElement.id === 'go-on'").await?;
    page.until("the question is asked", REACH_QUESTION).await?;
    page.settle().await?;
    let (words, fade) = (page.text_of(WORDS).await?, page.text_of(FADE).await?);
    ensure!(words == "blue c1 c2 client n1 n2 n3 was told “blue”", "the stage says {words}");
    for name in ["n1, has decided “blue”", "n2, has not decided yet", "“blue” from n1 to n2, due in 11"] {
        page.find("button", name).await?;
    }
    ensure!(fade == "0s", "the text fades in for {fade}");
    fixture.expect_no_errors(&page).await
}
