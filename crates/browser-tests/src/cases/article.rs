//! The article on the site.

use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::Result;

pub const CASES: &[Case] = cases![the_welcome_screen_leads_to_the_article];

async fn the_welcome_screen_leads_to_the_article(fixture: Fixture) -> Result<()> {
    if !fixture.dist.join("articles").is_dir() {
        fixture.needs_split_build()?;
    }
    let page = fixture.blank(&Preferences { lang: "zh-CN".into(), ..Preferences::default() }).await?;
    page.goto(&fixture.site.url("index.html")).await?;
    page.click("link", "ZooKeeper 如何让副本保持一致").await?;
    page.find("heading", "一半不是多数").await?;
    page.click("link", "English").await?;
    a_phrase_moves_its_figure(&page).await?;
    page.find("link", starts_with("Use this article’s Markdown")).await?;
    fixture.expect_no_errors(&page).await
}

/// Follows a link of the English article, whichever tool has built the page.
pub async fn a_phrase_moves_its_figure(page: &Page) -> Result<()> {
    page.find("heading", starts_with("Half is not a majority")).await?;
    let figure = "const within = (root) => [...root.querySelectorAll('*')].flatMap((one) =>
            one.localName === 'paxos-playground' ? [one] : one.shadowRoot ? within(one.shadowRoot) : []);
        const figure = within(document)[0];";
    page.until("the figure is there", &format!("{figure} return figure")).await?;
    page.script("document.querySelector('a[href$=\"#write:stale\"]').click()", vec![]).await?;
    page.until("the figure shows the stale read", &format!("{figure} return figure.STATE")).await.map(|_| ())
}
