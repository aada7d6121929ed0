//! The recipes of docs/embedding.md. `./dev test recipes` builds their pages into the folder `E2E_RECIPES`. The pages
//! load the playground from port `E2E_RECIPES_PORT`.

use super::article::a_phrase_moves_its_figure;
use super::element::plays;
use crate::browser::Preferences;
use crate::cases;
use crate::server::Site;
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use std::env::var;
use std::path::Path;

pub const CASES: &[Case] = cases![a_page_of_ones_own, mdbook, mkdocs, vitepress, reveal, jupyter];

async fn a_page_of_ones_own(fixture: Fixture) -> Result<()> {
    plays_in(fixture, "page", "index.html").await
}

async fn mdbook(fixture: Fixture) -> Result<()> {
    plays_in(fixture, "mdbook", "index.html").await
}

async fn mkdocs(fixture: Fixture) -> Result<()> {
    plays_in(fixture, "mkdocs", "index.html").await
}

async fn vitepress(fixture: Fixture) -> Result<()> {
    plays_in(fixture, "vitepress", "index.html").await
}

async fn reveal(fixture: Fixture) -> Result<()> {
    plays_in(fixture, "reveal", "index.html").await
}

async fn jupyter(fixture: Fixture) -> Result<()> {
    plays_in(fixture, "jupyter", "index.html").await
}

/// Plays a recipe's page against a playground on another origin, with and without CORS headers.
async fn plays_in(fixture: Fixture, recipe: &str, file: &str) -> Result<()> {
    let folder = var("E2E_RECIPES").context("E2E_RECIPES is not set")?;
    let port = var("E2E_RECIPES_PORT").context("E2E_RECIPES_PORT is not set")?;
    let author = Site::start(&Path::new(&folder).join(recipe), "/", 0, true).await?;
    let playground = Site::start(&fixture.dist, "/paxos/", port.parse()?, false).await?;
    for shares in [true, false] {
        if !shares {
            playground.disable_cors();
        }
        let page = fixture.blank(&Preferences::default()).await?;
        page.goto(&author.url(file)).await?;
        plays(&page, "teal").await.with_context(|| format!("with Access-Control-Allow-Origin: {shares}"))?;
        if shares && ["mdbook", "mkdocs"].contains(&recipe) {
            page.goto(&author.url("article.html")).await?;
            a_phrase_moves_its_figure(&page).await?;
        }
        // Ignore the tools' own warnings, such as an unknown language for highlighting.
        let mut errors = page.errors().await?;
        errors.retain(|line| line.starts_with("policy: ") || line.contains(playground.origin()));
        ensure!(errors.is_empty(), "the page logged errors: {}", errors.join("; "));
    }
    Ok(())
}
