//! Measures the rendered page, as its audience sees it: on a phone, in a window and on a projector.

use super::flow::{Point, stroke};
use super::person::call_api;
use crate::browser::{Engine, Preferences};
use crate::cases;
use crate::page::Page;
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Context, Result, bail, ensure};
use serde_json::{from_value, json};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    a_sample_of_the_screens_is_legible,
    every_screen_is_legible_at_every_size,
    nothing_moves_under_the_pointer,
    nothing_moves_in_a_frame,
    a_lecture_keeps_the_flow_and_its_edits,
];

const SIZES: [(u32, u32); 5] = [(360, 560), (390, 720), (768, 1024), (1024, 640), (1280, 720)];
const PUZZLES: &str = "two-to-one too-late higher-ballot nobody-knows overturn blank-disk split-vote two-leaders \
    only-copy left-behind longest-log figure-8 one-message higher-number back-in-time same-error two-holders";
const DUEL: &str = "seed 5\nat 0 propose n1 \"blue\"\nat 19 propose n3 \"green\"\nrun to 120";
/// A window in full screen cannot keep the size that a case has chosen.
const STAY_IN_WINDOW: &str = "Element.prototype.requestFullscreen = () => Promise.reject()";

fn failover(protocol: &str, request: &str) -> String {
    let second = request.replace('1', "2");
    format!(
        "protocol {protocol}\nnodes 5\nat 300 propose c1 \"{request}\"\nat 400 crash leader\nat 700 propose c1 \"{second}\"\nrun to 1000"
    )
}

/// Gives the timed lines of each run as a sender would, and returns the links to their ends.
async fn links(fixture: &Fixture, runs: &[String]) -> Result<Vec<String>> {
    const SEND: &str = r#"(runs) => runs.map((text) => {
        const timed = /^(?:at|run to) (\d+) ?(.*)$/gm;
        const run = new Playground(`paxos 1\nlatency 6..9\ntimeout 100\nshow flow\n${text.replaceAll(timed, "")}`);
        for (const [, tick, command] of text.matchAll(timed)) {
            run.advance(tick - parseInt(run.view().moment));
            if (command) run.execute(command);
        }
        return run.link(true);
    })"#;
    let sender = fixture.blank(&Preferences::default()).await?;
    Ok(from_value(call_api(fixture, &sender, SEND, json!([runs])).await?)?)
}

async fn reader(fixture: &Fixture, size: (u32, u32), lang: &str, fragment: &str) -> Result<Rc<Page>> {
    let touch = size.0 < 900;
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium's driver can emulate touch"));
    let wanted = Preferences { size, touch, lang: lang.into(), reduced_motion: true, ..Preferences::default() };
    let page = fixture.open_as(&wanted, &format!("index.html#{fragment}")).await?;
    page.script(STAY_IN_WINDOW, vec![]).await?;
    wait_for(&page, ".flow-past path").await?;
    Ok(page)
}

async fn wait_for(page: &Page, selector: &str) -> Result<()> {
    page.until(&format!("the page has {selector}"), &format!("return document.querySelector('{selector}')")).await?;
    page.idle().await
}

/// Clicks by script, because the names differ by language.
async fn press(page: &Page, selector: &str) -> Result<()> {
    wait_for(page, selector).await?;
    page.script("document.querySelector(arguments[0]).click()", vec![json!(selector)]).await?;
    page.idle().await
}

/// Returns a point in view on an arrow that has a value, at this share of all such points.
async fn on_an_arrow(page: &Page, share: f64) -> Result<Point> {
    const POINT: &str = "const view = document.querySelector('.flow-scroll');
        const isInView = ({ x, y }) => [-24, 24].every((by) => document.elementFromPoint(x, y + by)?.matches('.flow-sheet'));
        const lines = [...view.querySelectorAll('.flow-past .line-value:not([class*=flow-])')].filter((it) => it.getAttribute('stroke-width') > 1.5);
        const points = (path) => Array.from({ length: 60 }, (_, index) =>
            path.getPointAtLength((path.getTotalLength() * (index + 0.5)) / 60).matrixTransform(path.getScreenCTM()));
        const seen = lines.flatMap(points).filter(isInView);
        const at = seen[Math.floor(share * seen.length)];
        if (!at) view.scrollBy(0, view.scrollTop + view.clientHeight + 1 < view.scrollHeight ? 80 : -view.scrollTop);
        return at && [Math.round(at.x), Math.round(at.y)]";
    let at = from_value(page.until("an arrow is in view", &format!("const share = {share}; {POINT}")).await?)?;
    page.idle().await?;
    Ok(at)
}

/// Collects the defects of the screens that one reader visits.
struct Tour<'a> {
    page: &'a Page,
    reader: String,
    defects: &'a mut Vec<String>,
}

impl Tour<'_> {
    async fn look(&mut self, screen: &str) -> Result<()> {
        const DEFECTS: &str = concat!(include_str!("layout.js"), "return layoutDefects()");
        self.page.idle().await?;
        let found: Vec<String> = from_value(self.page.script(DEFECTS, vec![]).await?)?;
        self.defects.extend(found.iter().map(|defect| format!("{}, {screen}: {defect}", self.reader)));
        Ok(())
    }

    async fn go_to(&self, fragment: &str, selector: &str) -> Result<()> {
        let go = "return new Promise((done) => { addEventListener('hashchange', () => done()); location.hash = arguments[0] })";
        self.page.script(go, vec![json!(fragment)]).await?;
        self.page.settle().await?;
        wait_for(self.page, selector).await
    }

    /// Picks an arrow by touch, through the choice of what lies under the finger if there is one, and drops it.
    async fn drop_an_arrow(&mut self, screen: &str) -> Result<()> {
        // A message that is lost anyway has no button.
        for share in [0.5, 0.9, 0.1, 0.7, 0.3] {
            stroke(self.page, "touch", &[on_an_arrow(self.page, share).await?]).await?;
            self.page.idle().await?;
            if self.has(".flow-card.is-menu").await? {
                self.look(&format!("{screen}, the choice")).await?;
                press(self.page, ".flow-card .menu-item").await?;
            }
            self.look(&format!("{screen}, an arrow's card")).await?;
            if self.has(".flow-card .button").await? {
                press(self.page, ".flow-card .button").await?;
                return self.look(&format!("{screen}, after a drop")).await;
            }
            self.page.press("Escape").await?;
        }
        bail!("no tap offers a drop")
    }

    async fn has(&self, selector: &str) -> Result<bool> {
        Ok(self.page.script("return !!document.querySelector(arguments[0])", vec![json!(selector)]).await? == true)
    }

    async fn link(&mut self, name: &str) -> Result<()> {
        self.look(name).await?;
        self.drop_an_arrow(name).await?;
        ask_why(self.page).await?;
        self.look(&format!("{name}, a chain")).await
    }

    async fn share(&mut self) -> Result<()> {
        press(self.page, ".share-button").await?;
        wait_for(self.page, "dialog [role=tab]").await?;
        let count = self.page.script("return document.querySelectorAll('dialog [role=tab]').length", vec![]).await?;
        for tab in 1..=from_value::<usize>(count)? {
            press(self.page, &format!("dialog [role=tab]:nth-child({tab})")).await?;
            self.look(&format!("Share, tab {tab}")).await?;
        }
        self.page.press("Escape").await
    }

    async fn lecture(&mut self) -> Result<()> {
        self.page.press("l").await?;
        wait_for(self.page, ".lecture-bar").await?;
        self.look("a lecture").await?;
        press(self.page, ".lecture-bar > button:last-of-type").await
    }
}

/// Opens the chain of the last outcome.
async fn ask_why(page: &Page) -> Result<()> {
    page.script("document.querySelector('.dock-buttons button')?.click()", vec![]).await?;
    press(page, ".outcomes-button").await?;
    press(page, "#outcomes .menu-item:last-child").await?;
    wait_for(page, ".dock li").await
}

async fn screens_are_legible(fixture: &Fixture, readers: &[((u32, u32), &str)], stride: usize) -> Result<()> {
    let logs = [("raft", "x=1"), ("zab", "x=1"), ("multipaxos", "x=1"), ("zookeeper", "create /a1")];
    let runs = logs.iter().map(|(protocol, request)| (*protocol, failover(protocol, request)));
    let (names, runs): (Vec<_>, Vec<_>) = runs.chain([("synod", DUEL.to_owned())]).step_by(stride).unzip();
    let links = links(fixture, &runs).await?;
    let mut defects = Vec::new();
    for (size, lang) in readers {
        let page = reader(fixture, *size, lang, &links[0]).await?;
        let mut tour = Tour { page: &page, reader: format!("{}×{} {lang}", size.0, size.1), defects: &mut defects };
        for (index, (name, link)) in names.iter().zip(&links).enumerate() {
            if index > 0 {
                tour.go_to(link, ".greeting").await?;
            }
            tour.link(name).await.with_context(|| format!("{name} at {size:?}"))?;
        }
        tour.lecture().await?;
        tour.share().await?;
        for puzzle in PUZZLES.split(' ').step_by(stride) {
            tour.go_to(&format!("course/puzzle-{puzzle}"), "#paxos-app .board-picture text").await?;
            tour.look(puzzle).await?;
        }
        page.goto(&fixture.site.url(&format!("embed.html?show=flow&lang={}#{}", &lang[..2], links[0]))).await?;
        wait_for(&page, ".flow-past path").await?;
        tour.look("a frame").await?;
        tour.drop_an_arrow("a frame").await.with_context(|| format!("a frame at {size:?}"))?;
        fixture.expect_no_errors(&page).await?;
    }
    ensure!(defects.is_empty(), "{} defects:\n{}", defects.len(), defects.join("\n"));
    Ok(())
}

async fn a_sample_of_the_screens_is_legible(fixture: Fixture) -> Result<()> {
    screens_are_legible(&fixture, &[(SIZES[0], "en-US"), (SIZES[4], "zh-CN")], 4).await
}

async fn every_screen_is_legible_at_every_size(fixture: Fixture) -> Result<()> {
    let readers = SIZES.into_iter().flat_map(|size| [(size, "en-US"), (size, "zh-CN")]);
    screens_are_legible(&fixture, &Vec::from_iter(readers), 1).await
}

async fn nothing_moves_under_the_pointer(fixture: Fixture) -> Result<()> {
    const PLACES: &str = "return ['.flow', '.tools', '.transport'].map((it) => {
        const { x, y, width, height } = document.querySelector(it).getBoundingClientRect();
        return [x, y + (it === '.transport' ? 0 : scrollY), width, height].map(Math.round) })";
    let links = links(&fixture, &[failover("raft", "x=1"), DUEL.to_owned()]).await?;
    for (size, link) in
        [SIZES[1], SIZES[2], SIZES[4]].into_iter().flat_map(|size| links.iter().map(move |it| (size, it)))
    {
        let page = reader(&fixture, size, "en-US", link).await?;
        let before = page.script(PLACES, vec![]).await?;
        let stays = async |after: &str| {
            let now = page.script(PLACES, vec![]).await?;
            ensure!(now == before, "at {size:?}, {after} has moved {before} to {now}");
            Ok(())
        };
        for _ in 0..2 {
            Tour { page: &page, reader: String::new(), defects: &mut Vec::new() }.drop_an_arrow("").await?;
            stays("a drop").await?;
            ask_why(&page).await?;
            stays("a chain").await?;
        }
        press(&page, ".tools .is-harsh").await?;
        stays("a tool's hint").await?;
    }
    Ok(())
}

async fn nothing_moves_in_a_frame(fixture: Fixture) -> Result<()> {
    const PLACES: &str = "return [...document.querySelectorAll('.flow, .frame-controls, .head-target')].map((it) => {
        const { x, y, width, height } = it.getBoundingClientRect();
        return [x, y, width, height].map(Math.round) })";
    let links = links(&fixture, &[failover("raft", "x=1"), DUEL.to_owned()]).await?;
    let mut defects = Vec::new();
    for (size, link) in
        [(360, 700), (580, 480), (860, 480)].into_iter().flat_map(|it| links.iter().map(move |link| (it, link)))
    {
        let page = reader(&fixture, size, "en-US", link).await?;
        page.goto(&fixture.site.url(&format!("embed.html?show=flow#{link}"))).await?;
        wait_for(&page, ".flow-past path").await?;
        let before = page.script(PLACES, vec![]).await?;
        let mut tour = Tour { page: &page, reader: format!("{size:?}"), defects: &mut defects };
        tour.drop_an_arrow("a frame").await?;
        wait_for(&page, ".frame-words .outcome").await?;
        let now = page.script(PLACES, vec![]).await?;
        ensure!(now == before, "at {size:?}, a drop has moved {before} to {now}");
        page.click("button", "Undo").await?;
        page.script("document.querySelector('.flow-scroll').scrollTo(0, 0)", vec![]).await?;
        page.idle().await?;
        let crown = "const { x, y, width, height } = [...document.querySelectorAll('.flow-sheet text')]
            .find((it) => /wins|chosen/.test(it.textContent)).getBoundingClientRect();
            return [x + width / 2, y + height / 2].map(Math.round)";
        stroke(&page, "touch", &[from_value(page.script(crown, vec![]).await?)?]).await?;
        wait_for(&page, ".dock li").await?;
        tour.look("a frame's chain").await?;
        let now = page.script(PLACES, vec![]).await?;
        ensure!(now == before, "at {size:?}, a chain has moved {before} to {now}");
    }
    ensure!(defects.is_empty(), "{}", defects.join("\n"));
    Ok(())
}

async fn a_lecture_keeps_the_flow_and_its_edits(fixture: Fixture) -> Result<()> {
    const DEFECTS: &str = concat!(include_str!("lecture.js"), "return lectureDefects(18)");
    const HAS_DROP: &str = "return !!document.querySelector('.flow-drop')";
    let steps = "acceptors A B C\nproposers P\nwalk-through\npropose P \"blue\"\nP -> A B prepare\nP -> A B accept";
    let links = links(&fixture, &[failover("raft", "x=1"), DUEL.to_owned(), steps.to_owned()]).await?;
    for (index, link) in links.iter().enumerate() {
        let page = reader(&fixture, SIZES[4], "en-US", link).await?;
        let is_large = async |moment: &str| {
            page.idle().await?;
            let defects = page.script(DEFECTS, vec![]).await?;
            ensure!(defects == json!([]), "run {index}, {moment}: {defects}");
            Ok(())
        };
        page.press("l").await?;
        page.gone("button", "Share").await?;
        wait_for(&page, ".flow-past path").await?;
        is_large("at first").await?;
        if index == 2 {
            wait_for(&page, ".flow.has-columns").await?;
            continue;
        }
        stroke(&page, "mouse", &[on_an_arrow(&page, 0.0).await?]).await?;
        page.until("the message is dropped", HAS_DROP).await?;
        is_large("after a drop").await?;
        press(&page, ".undo-tool").await?;
        page.until("the drop is undone", &HAS_DROP.replace("!!", "!")).await?;
        ask_why(&page).await?;
        is_large("with a chain").await?;
        fixture.expect_no_errors(&page).await?;
    }
    Ok(())
}
