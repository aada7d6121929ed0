//! The article on the site.

use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::Result;

pub const CASES: &[Case] = cases![learn_leads_to_the_article];

async fn learn_leads_to_the_article(fixture: Fixture) -> Result<()> {
    if !fixture.dist.join("articles").is_dir() {
        fixture.needs_split_build()?;
    }
    let page = fixture.blank(&Preferences { lang: "zh-CN".into(), ..Preferences::default() }).await?;
    page.goto(&fixture.site.url("index.html#course/contents/4")).await?;
    page.click("link", starts_with("ZooKeeper 如何让副本保持一致")).await?;
    page.find("heading", "一半不是多数").await?;
    page.click("link", "English").await?;
    a_phrase_moves_its_figure(&page).await?;
    page.find("link", starts_with("Use this article’s Markdown")).await?;
    fixture.expect_no_errors(&page).await
}

/// Follows a link of the English article, whichever tool has built the page.
pub async fn a_phrase_moves_its_figure(page: &Page) -> Result<()> {
    let link = "const link = document.querySelector('a[href$=\"#write:stale\"]');";
    page.until("the link has its number", &format!("{link} return link?.dataset.paxosCaption === '4'")).await?;
    let listen = "addEventListener('moved', (it) => it.composedPath()[0].id === 'write' && (window.shown = it.detail.caption), true);";
    page.script(&format!("{link} {listen} link.click()"), vec![]).await?;
    page.until("the figure shows the stale read", "return window.shown === 4").await.map(drop)
}
