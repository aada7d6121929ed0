//! Figures in hosts that rewrite, cache and transform them, and figures that answer their readers.

use super::element::{ALL, frame, shows};
use super::flow::{point_on, stroke};
use super::offline::deploy;
use super::person::until_text;
use crate::browser::{Engine, Preferences};
use crate::cases;
use crate::page::Page;
use crate::server::Fault;
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Result, ensure};
use serde_json::json;
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    a_readers_edit_gets_its_chain_and_a_way_back,
    a_readers_crash_gets_a_headline_and_plays_nothing,
    an_author_opens_a_figure_on_a_chain,
    a_short_flow_fits_a_phone_whole,
    the_printout_has_the_texts_of_the_live_table,
    a_wrapped_poster_shows_and_a_link_finds_its_own_post,
    a_figure_fills_the_window_below_a_transform,
    a_cached_frame_renews_itself_after_a_deployment,
    a_second_visit_starts_from_the_kept_program,
    a_link_keeps_a_routers_fragment_and_leaves_other_anchors_alone,
    a_figure_wakes_in_a_page_that_had_none,
    a_figure_follows_a_theme_in_any_colour_space,
    a_figure_follows_a_theme_on_a_wrapper,
    a_restored_copy_of_the_page_has_each_figure_once,
];

const FORCED: &str = "paxos 1\nlatency 30\ntimeout 400\nlose n1->n3 prepare\nlose n1->n3 accept\npropose n1 \"blue\"\n\
    at 105 crash n1\nat 130 propose n3 \"green\"\nat 200 caption forced \"It has no choice.\" why n3\nrun";

pub async fn page_with(fixture: &Fixture, wanted: &Preferences, body: &str) -> Result<Rc<Page>> {
    let script = fixture.site.url("www/blocks.js");
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>
        <title>A post</title><script defer src='{script}'></script>{body}"
    );
    let page = fixture.blank(wanted).await?;
    page.goto(&fixture.site.put("/post.html", &html)).await?;
    Ok(page)
}

fn element(attributes: &str, scenario: &str) -> String {
    format!("<paxos-playground {attributes}><pre>{scenario}</pre></paxos-playground>")
}

/// Opens a page with one figure, and enters its frame.
async fn inside(fixture: &Fixture, wanted: &Preferences, attributes: &str, scenario: &str) -> Result<Rc<Page>> {
    // Chromium's driver takes the frame's coordinates for the page's, so both start in the same corner.
    let style = "<style>body, paxos-playground { margin: 0 }</style>";
    let page = page_with(fixture, wanted, &(style.to_owned() + &element(attributes, scenario))).await?;
    shows(&page, 0).await?;
    frame(&page, 0).await?.enter_frame().await?;
    Ok(page)
}

const BLOCK: &str = "<pre><code class='language-paxos'>paxos 1\n# embed: id=one\npropose n1 \"blue\"</code></pre>";

async fn a_figure_follows_a_theme_on_a_wrapper(fixture: Fixture) -> Result<()> {
    let body = format!("<style>.night {{ color: #eee }}</style><div id=app><p>Some text.</p>{BLOCK}</div>");
    let page = page_with(&fixture, &Preferences::default(), &body).await?;
    shows(&page, 0).await?;
    page.script("document.getElementById('app').className = 'night'", vec![]).await?;
    frame(&page, 0).await?.enter_frame().await?;
    page.until("the figure is dark", "return document.documentElement.dataset.theme === 'dark'").await.map(drop)
}

/// Turbo's Back replaces the body with a copy that it has made earlier.
async fn a_restored_copy_of_the_page_has_each_figure_once(fixture: Fixture) -> Result<()> {
    let page = page_with(&fixture, &Preferences::default(), &format!("<p>Some text.</p>{BLOCK}")).await?;
    shows(&page, 0).await?;
    let restore = "const copy = document.body.cloneNode(true);
        copy.querySelector('paxos-playground').dataset.old = '';
        document.body.replaceWith(copy)";
    page.script(restore, vec![]).await?;
    let figures = "return [...document.querySelectorAll('paxos-playground')].map((it) => 'old' in it.dataset ? 'old' : it.id).join()";
    until_text(&page, "the figures", figures, "one").await?;
    shows(&page, 0).await
}

async fn a_readers_edit_gets_its_chain_and_a_way_back(fixture: Fixture) -> Result<()> {
    let page = inside(&fixture, &Preferences::default(), "show=flow", FORCED).await?;
    for way_back in ["Undo", "Back to the author’s run"] {
        page.click("button", "Mark the deciding messages").await?;
        page.until("the search ends", "return document.querySelector('.flow-deciders mark')").await?;
        let at = point_on(&page, ".flow-marker", 0.88).await?;
        page.click("button", "Mark the deciding messages").await?;
        stroke(&page, "mouse", &[at]).await?;
        page.says("After your edit, ").await?;
        page.until("the chain is open", "return document.querySelectorAll('.dock li').length > 1").await?;
        page.click("button", way_back).await?;
        page.until("the answer is gone", "return !document.querySelector('.dock, .outcome, .frame-way-back')").await?;
    }
    page.leave_frame().await?;
    fixture.expect_no_errors(&page).await
}

async fn a_readers_crash_gets_a_headline_and_plays_nothing(fixture: Fixture) -> Result<()> {
    const ON_LAST_LINE: &str = "const head = [...document.querySelectorAll('.flow-heads text')].findLast((it) => /^n\\d$/.test(it.textContent));
        const box = head?.getBoundingClientRect();
        return box && [Math.round(innerWidth * 0.6), Math.round(box.y + box.height / 2)]";
    let page = inside(&fixture, &Preferences::default(), "show=flow", FORCED).await?;
    let at = serde_json::from_value(page.until("the flow has its heads", ON_LAST_LINE).await?)?;
    stroke(&page, "mouse", &[at]).await?;
    page.click("button", "Crash here").await?;
    page.says("After your edit, ").await?;
    page.find("button", "Play").await?;
    page.leave_frame().await?;
    fixture.expect_no_errors(&page).await
}

async fn an_author_opens_a_figure_on_a_chain(fixture: Fixture) -> Result<()> {
    for (attributes, words) in [("moment=caption:forced", "It has no choice."), ("show=chain readonly", "Why is blue")]
    {
        let page = inside(&fixture, &Preferences::default(), attributes, FORCED).await?;
        page.says(words).await?;
        page.until(
            "the chain is lit",
            "return document.querySelector('.flow.is-explaining') && !!document.querySelector('.dock li')",
        )
        .await?;
        page.click("button", "Play").await?;
        page.until("playback closes it", "return !document.querySelector('.dock')").await?;
        page.leave_frame().await?;
        fixture.expect_no_errors(&page).await?;
    }
    Ok(())
}

async fn a_short_flow_fits_a_phone_whole(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium's driver can emulate touch"));
    let twice = "paxos 1\nvariant ignore-promises\npropose n1 \"blue\"\nlose n1->n3 accept\nlose n1->n3 chosen\nrun\n\
        propose n3 \"green\"\nrun";
    let phone = Preferences { size: (360, 740), touch: true, ..Preferences::default() };
    let page = inside(&fixture, &phone, "show=flow", twice).await?;
    let beyond = "const flow = document.querySelector('.is-vertical .flow-scroll');
        return String(flow && flow.scrollHeight - flow.clientHeight > 2)";
    until_text(&page, "whether the flow scrolls", beyond, "false").await
}

async fn the_printout_has_the_texts_of_the_live_table(fixture: Fixture) -> Result<()> {
    let raft = "paxos 1\nprotocol raft\nfire n1\nat 60 propose c1 \"x=1\"\nat 150 crash n3\npropose c1 \"y=2\"\nat 300 caption \"A\"";
    let zookeeper = "paxos 1\nprotocol zookeeper\nat 900 propose c1 \"create /a one\"\npropose c1 \"set /a two\"\n\
        at 1500 caption \"A\"";
    for (show, scenario, table) in [("log", raft, ".log-scroll"), ("tree", zookeeper, ".trees table")] {
        let page =
            page_with(&fixture, &Preferences::default(), &element(&format!("show={show} moment=caption:1"), scenario))
                .await?;
        shows(&page, 0).await?;
        let texts = format!(
            "{ALL} const words = (cells) => [...cells ?? []].map((one) => one.textContent.replace(/[\\s♛]/g, '')).filter(Boolean).join(' ');
            const live = words(all[0].shadowRoot.querySelector('iframe').contentDocument.querySelectorAll('{table} :is(th, td, text:not(.log-hidden, [opacity]))'));
            const printed = words(all[0].shadowRoot.getElementById('paper').shadowRoot?.querySelectorAll('text'));
            return live === printed && live.length > 30 ? 'the same' : `${{live}} | ${{printed}}`"
        );
        until_text(&page, &format!("the texts of the {show}"), &texts, "the same").await?;
    }
    Ok(())
}

async fn a_wrapped_poster_shows_and_a_link_finds_its_own_post(fixture: Fixture) -> Result<()> {
    fixture.site.fail("app_bg.wasm", Fault::Held);
    let icon = fixture.site.url("www/icon.svg");
    let post = |caption: &str| {
        format!(
            "<article><paxos-playground id=same scenario='paxos 1\nat 9 caption {caption} \"Here\"'>
            <a href=#large><img slot=poster src={icon}></a></paxos-playground><a id={caption} href=#same:{caption}>Go</a></article>"
        )
    };
    let page = page_with(&fixture, &Preferences::default(), &(post("one") + &post("two"))).await?;
    page.until(
        "the poster shows",
        &format!("{ALL} return all[0].shadowRoot?.querySelector('aside img').offsetHeight > 300"),
    )
    .await?;
    fixture.site.clear_faults();
    let listen = "all[1].addEventListener('moved', ({ detail }) => (window.shown = detail.caption));";
    page.until("the link has its number", "return two.dataset.paxosCaption").await?;
    page.script(&format!("{ALL} {listen} two.click()"), vec![]).await?;
    page.until("the second figure moves", "return window.shown === 1").await.map(drop)
}

async fn a_figure_fills_the_window_below_a_transform(fixture: Fixture) -> Result<()> {
    let body = format!("<div style='transform: scale(1); width: 600px'>{}</div>", element("", FORCED));
    let page = page_with(&fixture, &Preferences::default(), &body).await?;
    shows(&page, 0).await?;
    let frame = format!("{ALL} const frame = all[0].shadowRoot.querySelector('iframe');");
    let forbid = "Object.defineProperty(frame.contentDocument, 'fullscreenEnabled', { value: false })";
    page.script(&format!("{frame} {forbid}"), vec![]).await?;
    for size in ["[innerWidth, innerHeight]", "[600, 480]"] {
        page.script(&format!("{frame} frame.contentDocument.querySelector('.frame-fill').click()"), vec![]).await?;
        let has_size = format!("{frame} return String([frame.offsetWidth, frame.offsetHeight]) === String({size})");
        page.until(&format!("the frame has the size {size}"), &has_size).await?;
    }
    Ok(())
}

/// The frame and its core are of the old build, as from a cache. The host no longer has that build's Raft.
async fn a_cached_frame_renews_itself_after_a_deployment(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    fixture.site.fail("app_bg.wasm", Fault::Held);
    let page = page_with(&fixture, &Preferences::default(), &element("", "paxos 1\nprotocol raft")).await?;
    let inner = format!("{ALL} const inner = all[0].shadowRoot.querySelector('iframe')?.contentWindow;");
    let build = format!("{inner} return inner?.paxosLoader && inner.document.scripts[1].src.split('?v=')[1]");
    let old = page.until("the old frame loads", &build).await?;
    deploy(&fixture, "22222222", "")?;
    fixture.site.clear_faults();
    fixture.site.fail(&format!("part-raft.wasm.bin?v={}", old.as_str().unwrap_or_default()), Fault::Missing);
    shows(&page, 0).await?;
    ensure!(
        page.script(&format!("{inner} return inner.location.search.includes('renewed')"), vec![]).await? == true,
        "the frame is the old one"
    );
    Ok(())
}

async fn a_second_visit_starts_from_the_kept_program(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    fixture.site.allow_service_worker();
    let page = fixture.open("embed.html").await?;
    let kept =
        "return caches.keys().then(async ([name]) => name && (await (await caches.open(name)).keys()).length > 2)";
    page.until("the core, the protocol and the stage are kept", kept).await?;
    fixture.site.fail(".wasm.bin", Fault::Other(b"not a program".to_vec()));
    page.goto(&fixture.site.url("embed.html?again")).await?;
    page.mounted().await?;
    ensure!(
        page.script("return !!document.querySelector('.stage')", vec![]).await? == json!(true),
        "there is no stage"
    );
    Ok(())
}

async fn a_link_keeps_a_routers_fragment_and_leaves_other_anchors_alone(fixture: Fixture) -> Result<()> {
    let links = "<a id=plain href=#fig:forced>a</a><a id=routed href='#/post?id=fig%3aforced'>b</a>
        <a id=foreign href=#fig:1>c</a><p id=fig:1>Another figure</p>";
    let page = page_with(&fixture, &Preferences::default(), &(element("id=fig", FORCED) + links)).await?;
    shows(&page, 0).await?;
    let after_click = async |from: &str, link: &str| {
        page.script(&format!("history.replaceState(null, '', '{from}'); {link}.click()"), vec![]).await?;
        page.text_of("return location.hash").await
    };
    for (from, link, expected) in [
        ("#/post", "plain", "#/post"),
        ("#/post", "routed", "#/post"),
        ("#7", "plain", "#7"),
        ("#foreign", "plain", "#fig:forced"),
    ] {
        let found = after_click(from, link).await?;
        ensure!(found == expected, "from {from}, the {link} link leads to {found}");
    }
    page.until("our link has its number", "return plain.dataset.paxosCaption").await?;
    ensure!(
        page.script("return foreign.hasAttribute('data-paxos-caption')", vec![]).await? == false,
        "#fig:1 is taken"
    );
    Ok(())
}

async fn a_figure_wakes_in_a_page_that_had_none(fixture: Fixture) -> Result<()> {
    let html = format!(
        "<!doctype html><title>Home</title><script defer src='{}'></script><main>",
        fixture.site.url("www/wake.js")
    );
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.put("/home.html", &html)).await?;
    ensure!(!page.requests().await?.iter().any(|url| url.contains("blocks.js")), "the page loads the figures' script");
    page.script("document.querySelector('main').innerHTML = arguments[0]", vec![json!(element("", FORCED))]).await?;
    shows(&page, 0).await.map(drop)
}

async fn a_figure_follows_a_theme_in_any_colour_space(fixture: Fixture) -> Result<()> {
    let page = page_with(&fixture, &Preferences::default(), &element("", FORCED)).await?;
    shows(&page, 0).await?;
    let shown =
        format!("{ALL} return all[0].shadowRoot.querySelector('iframe').contentDocument.documentElement.dataset.theme");
    let colors =
        ["lab(96 0 -1)", "lch(8 2 260)", "color(display-p3 .9 .9 .9)", "oklch(.2 0 none)", "oklab(.9 0 0 / .8)"];
    for (color, theme) in colors.into_iter().zip(["dark", "light"].into_iter().cycle()) {
        page.script("document.body.style.color = arguments[0]", vec![json!(color)]).await?;
        until_text(&page, &format!("the theme for text in {color}"), &shown, theme).await?;
    }
    Ok(())
}
