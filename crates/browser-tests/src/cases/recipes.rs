//! The recipes of docs/guides/tutorial.md and npm/README.md. `./dev test recipes` builds their pages into the folder
//! `E2E_RECIPES`. Those without a plugin load the playground from port `E2E_RECIPES_PORT`.

use super::article::a_phrase_moves_its_figure;
use super::element::plays;
use crate::browser::Preferences;
use crate::cases;
use crate::server::Site;
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use std::env::var;
use std::path::Path;

pub const CASES: &[Case] = cases![
    a_page_of_ones_own,
    mdbook,
    mkdocs,
    vitepress,
    vitepress_with_plugin,
    reveal,
    jupyter,
    sphinx,
    sphinx_with_posters,
    hugo,
    hugo_with_posters,
    docusaurus,
    starlight,
    slidev,
    next,
    eleventy,
    hexo
];

async fn a_page_of_ones_own(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "page", None).await
}

async fn mdbook(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "mdbook", Some("article.html")).await
}

async fn mkdocs(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "mkdocs", Some("article.html")).await
}

async fn vitepress(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "vitepress", None).await
}

async fn vitepress_with_plugin(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "vitepress-plugin", Some("article.html")).await
}

async fn reveal(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "reveal", None).await
}

async fn jupyter(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "jupyter", None).await
}

async fn sphinx(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "sphinx", Some("article.html")).await
}

async fn sphinx_with_posters(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "sphinx-posters", Some("article.html")).await
}

async fn hugo(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "hugo", Some("article.html")).await
}

async fn hugo_with_posters(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "hugo-posters", Some("article.html")).await
}

async fn docusaurus(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "docusaurus-plugin", Some("article/")).await
}

async fn starlight(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "starlight-plugin", Some("article/")).await
}

async fn next(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "next.js-plugin", Some("article/")).await
}

async fn eleventy(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "eleventy-plugin", Some("article/")).await
}

async fn hexo(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "hexo-plugin", Some("article/")).await
}

/// The deck goes on while the figure has the focus.
async fn slidev(fixture: Fixture) -> Result<()> {
    plays_in(&fixture, "slidev-plugin", None).await?;
    let (author, page) = (site_of("slidev-plugin").await?, fixture.blank(&Preferences::default()).await?);
    page.goto(&author.url("")).await?;
    plays(&page, "teal").await?;
    page.script("document.querySelector('paxos-playground').shadowRoot.querySelector('iframe').focus()", vec![])
        .await?;
    page.press("ArrowDown").await?;
    page.until("the next slide shows", "return location.pathname === '/2'").await.map(drop)
}

async fn site_of(recipe: &str) -> Result<Site> {
    let folder = var("E2E_RECIPES").context("E2E_RECIPES is not set")?;
    let has_base_path = ["next.js-plugin", "eleventy-plugin", "hexo-plugin"].contains(&recipe);
    Site::start(&Path::new(&folder).join(recipe), if has_base_path { "/blog/" } else { "/" }, 0, true).await
}

/// Plays a recipe's page against a playground on another origin, with and without CORS headers.
async fn plays_in(fixture: &Fixture, recipe: &str, article: Option<&str>) -> Result<()> {
    let port = var("E2E_RECIPES_PORT").context("E2E_RECIPES_PORT is not set")?;
    let author = site_of(recipe).await?;
    let playground = Site::start(&fixture.dist, "/paxos/", port.parse()?, false).await?;
    for shares in [true, false] {
        if !shares {
            playground.disable_cors();
        }
        let page = fixture.blank(&Preferences::default()).await?;
        page.goto(&author.url("")).await?;
        plays(&page, "teal").await.with_context(|| format!("with Access-Control-Allow-Origin: {shares}"))?;
        if let Some(article) = article.filter(|_| shares) {
            page.goto(&author.url(article)).await?;
            a_phrase_moves_its_figure(&page).await?;
        }
        // Ignore the tools' own warnings, such as an unknown language for highlighting.
        let mut errors = page.errors().await?;
        errors.retain(|line| line.starts_with("policy: ") || line.contains(playground.origin()));
        ensure!(errors.is_empty(), "the page logged errors: {}", errors.join("; "));
    }
    Ok(())
}
