//! Accessibility: axe checks the page in both themes and at two widths, with each menu and dialog open.

use super::editor;
use super::person::{close_dialog, open_dialog, open_node, step_to, unfold_check};
use crate::axe;
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, bail, ensure};
use std::collections::BTreeMap;

pub const CASES: &[Case] = cases![
    axe_wide_light,
    axe_wide_dark,
    axe_narrow_light,
    axe_narrow_dark,
    axe_tutorial,
    axe_frame,
    axe_plain_pages,
    nothing_overflows_at_any_width,
];

const WIDE: (u32, u32) = (1280, 800);
const NARROW: (u32, u32) = (390, 844);

async fn axe_wide_light(fixture: Fixture) -> Result<()> {
    every_state(&fixture, WIDE, false).await
}

async fn axe_wide_dark(fixture: Fixture) -> Result<()> {
    every_state(&fixture, WIDE, true).await
}

async fn axe_narrow_light(fixture: Fixture) -> Result<()> {
    every_state(&fixture, NARROW, false).await
}

async fn axe_narrow_dark(fixture: Fixture) -> Result<()> {
    every_state(&fixture, NARROW, true).await
}

/// Collects violations across page states, so that one run reports them all. Maps each rule to its first violation and
/// the states in which it failed.
#[derive(Default)]
struct Found(BTreeMap<String, (String, Vec<String>)>);

impl Found {
    async fn look(&mut self, page: &Page, when: &str) -> Result<()> {
        for violation in axe::violations(page).await.with_context(|| format!("running axe {when}"))? {
            let rule = violation.lines().next().unwrap_or_default().to_owned();
            self.0.entry(rule).or_insert_with(|| (violation, Vec::new())).1.push(when.to_owned());
        }
        Ok(())
    }

    fn none(self) -> Result<()> {
        if self.0.is_empty() {
            return Ok(());
        }
        let all = self.0.into_values().map(|(violation, when)| format!("\n{violation}\n      {}", when.join("; ")));
        bail!("axe violations:{}", all.collect::<String>())
    }
}

async fn every_state(fixture: &Fixture, size: (u32, u32), dark: bool) -> Result<()> {
    let page = fixture
        .open_as(&Preferences { size, dark, reduced_motion: true, ..Preferences::default() }, "index.html")
        .await?;
    let mut found = Found::default();
    found.look(&page, "on the first screen").await?;
    step_to(&page, "42+1").await?;
    found.look(&page, "in the middle of the run").await?;
    open_node(&page, "n2").await?;
    found.look(&page, "with a node's panel").await?;
    page.click("button", "Crash").await?;
    page.gone("dialog", "n2").await?;
    open_node(&page, "n2").await?;
    page.find("button", "Restart").await?;
    found.look(&page, "with a node down").await?;
    page.press("Escape").await?;
    page.gone("dialog", "n2").await?;
    for menu in ["Tools", "Redo and branches", "Ask why an outcome"] {
        page.click("button", starts_with(menu)).await?;
        found.look(&page, &format!("with the menu “{menu}”")).await?;
        page.press("Escape").await?;
    }
    super::person::open_why(&page).await?;
    page.click("button", "Flow").await?;
    found.look(&page, "with the flow and Why").await?;
    page.click("button", "Stage").await?;
    // On a phone, *This step* has scrolled the run's name under the header.
    page.script("scrollTo(0, 0)", vec![]).await?;
    let dialogs = [
        (starts_with("Choose a scenario"), "Examples"),
        (containing(": details"), "Is it still correct?"),
        ("Share".into(), "Share"),
        ("New run".into(), "New run"),
        ("Bug lab".into(), "Bug lab"),
        ("Faults".into(), "Faults"),
    ];
    for (button, dialog) in &dialogs {
        open_dialog(&page, button, dialog).await?;
        found.look(&page, &format!("in the dialog “{dialog}”")).await?;
        close_dialog(&page, dialog).await?;
    }
    look_at_checks(&page, &mut found).await?;
    page.press("?").await?;
    page.find("dialog", "Keys and gestures").await?;
    found.look(&page, "in the dialog “Keys”").await?;
    close_dialog(&page, "Keys and gestures").await?;
    page.script("location.hash = 'p1.broken'", vec![]).await?;
    page.find("dialog", "This link could not be opened").await?;
    found.look(&page, "with a broken link").await?;
    close_dialog(&page, "This link could not be opened").await?;
    look_at_editor(&page, &mut found).await?;
    found.none()?;
    fixture.expect_no_errors(&page).await
}

async fn look_at_editor(page: &Page, found: &mut Found) -> Result<()> {
    page.drop_file("paxos 1\n# A comment\nat 0 propose n1 \"blue\"\nat 50 crsh n2").await?;
    editor::until_problem(page, 4, "crash").await?;
    found.look(page, "in the editor, with an error").await?;
    editor::click(page, ".problem button").await?;
    for form in ["Add caption here", "Ask here", "Make this an exercise", "Edit the title"] {
        page.click("button", form).await?;
        found.look(page, &format!("in the form “{form}”")).await?;
        page.click("button", "Cancel").await?;
    }
    Ok(())
}

/// Runs axe on the forms and results of the search and of chaos.
async fn look_at_checks(page: &Page, found: &mut Found) -> Result<()> {
    const DIALOG: &str = "Can it ever go wrong?";
    open_dialog(page, "Check", DIALOG).await?;
    found.look(page, "asking the search").await?;
    page.click("button", "Start the check").await?;
    page.says("Searched ").await?;
    found.look(page, "with what the search found").await?;
    unfold_check(page).await?;
    page.click("radio", starts_with("Chaos")).await?;
    found.look(page, "asking chaos").await?;
    // Keep the run count low for browsers that interpret WebAssembly.
    page.find_guessed("combobox", "Maximum runs").await?.select_by_label("1,000").await?;
    page.click("button", "Start the check").await?;
    page.says("Found nothing in 1,000 runs.").await?;
    found.look(page, "with what chaos found").await?;
    close_dialog(page, DIALOG).await
}

async fn axe_tutorial(fixture: Fixture) -> Result<()> {
    let mut found = Found::default();
    for (dark, size) in [(false, WIDE), (true, NARROW)] {
        let page = fixture.blank(&Preferences { size, dark, ..Preferences::default() }).await?;
        for file in ["www/tutorial.html", "www/tutorial.zh.html"] {
            page.goto(&fixture.site.url(file)).await?;
            page.until("the tutorial is ready", "return 'ready' in document.documentElement.dataset").await?;
            page.script("document.querySelector('button')?.click()", vec![]).await?;
            found
                .look(&page, &format!("on {file}, {}", if dark { "narrow and dark" } else { "wide and light" }))
                .await?;
            fixture.expect_no_errors(&page).await?;
        }
    }
    found.none()
}

async fn axe_frame(fixture: Fixture) -> Result<()> {
    let mut found = Found::default();
    for (dark, size) in [(false, (700, 480)), (true, (360, 480))] {
        let page = fixture
            .open_as(
                &Preferences { size, dark, reduced_motion: true, ..Preferences::default() },
                "embed.html?controls=min",
            )
            .await?;
        found.look(&page, "in a frame, at first").await?;
        step_to(&page, "42+1").await?;
        found.look(&page, "in a frame, in the middle").await?;
        fixture.expect_no_errors(&page).await?;
    }
    found.none()
}

async fn axe_plain_pages(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    let mut found = Found::default();
    for (dark, size) in [(false, WIDE), (true, NARROW)] {
        let page = fixture.blank(&Preferences { size, dark, ..Preferences::default() }).await?;
        for file in
            ["lessons/", "lessons/zh/two-proposers.html", "manual/", "manual/scenarios.html", "articles/zookeeper.html"]
        {
            page.goto(&fixture.site.url(file)).await?;
            found.look(&page, &format!("on {file} at {} pixels", size.0)).await?;
            let fits = page.script("return document.documentElement.scrollWidth <= innerWidth", vec![]).await?;
            ensure!(fits == true, "{file} is wider than {} pixels", size.0);
            fixture.expect_no_errors(&page).await?;
        }
    }
    found.none()
}

async fn nothing_overflows_at_any_width(fixture: Fixture) -> Result<()> {
    let page = fixture.open_as(&Preferences { reduced_motion: true, ..Preferences::default() }, "index.html").await?;
    step_to(&page, "42+1").await?;
    let mut found = Vec::new();
    for (width, height) in
        [(360, 640), (390, 844), (600, 900), (768, 1024), (1024, 768), (1280, 800), (1920, 1080), (2560, 1440)]
    {
        page.resize(width, height).await?;
        page.until(&format!("the page is {width} wide"), &format!("return innerWidth === {width}")).await?;
        page.browser
            .client
            .execute_async(
                "const done = arguments[0]; requestAnimationFrame(() => requestAnimationFrame(() => done()))",
                vec![],
            )
            .await?;
        let wide =
            page.text_of("return document.documentElement.scrollWidth - document.documentElement.clientWidth").await?;
        if wide != "0" {
            found.push(format!("at {width}x{height} the page is {wide} pixels too wide"));
        }
        let out = page
            .text_of(
                "return [...document.querySelectorAll('button, input, output')].filter((thing) => thing.checkVisibility ? thing.checkVisibility({ visibilityProperty: true }) : true)
                    .filter((thing) => !thing.closest('.visually-hidden, .skip-link'))
                    .map((thing) => [thing.getBoundingClientRect(), thing.getAttribute('aria-label') || thing.textContent])
                    .filter(([box]) => box.width > 0 && (box.left < -1 || box.right > innerWidth + 1))
                    .map(([box, name]) => `${name} (${Math.round(box.left)}…${Math.round(box.right)})`).join(', ')",
            )
            .await?;
        if !out.is_empty() {
            found.push(format!("at {width}x{height} these controls overflow: {out}"));
        }
    }
    ensure!(found.is_empty(), "{}", found.join("\n"));
    fixture.expect_no_errors(&page).await
}
