//! The manual: README, `docs/` and the README of the npm package as HTML.

use crate::Site;
use crate::page::{PREVIEW, Page};
use anyhow::{Context, Result};
use paxos_playground::i18n::Lang;
use paxos_playground::scenario::parse;
use paxos_playground::session::{LinkOptions, Session};
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd, html};

const PACKAGE: &str = "npm/README.md";

pub fn pages(site: &Site) -> Result<Vec<Page>> {
    let mut pages = vec![Page { title: "Manual".into(), ..page("index", &std::fs::read_to_string("README.md")?) }];
    pages.push(Page { title: "The npm package".into(), ..page("package", &std::fs::read_to_string(PACKAGE)?) });
    let mut files = std::fs::read_dir("docs")?.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    files.sort();
    for file in files.iter().filter(|file| file.is_file()) {
        let name = file.file_name().and_then(|name| name.to_str()).context("a file in docs/ has an odd name")?;
        match name.strip_suffix(".md") {
            Some(stem) => pages.push(page(stem, &std::fs::read_to_string(file)?)),
            None => site.write(&format!("manual/{name}"), std::fs::read(file)?)?,
        }
    }
    Ok(pages)
}

fn page(stem: &str, markdown: &str) -> Page {
    let events: Vec<_> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
    let (title, description) = opening(&events);
    let mut body = String::new();
    html::push_html(&mut body, for_the_site(&events).into_iter());
    Page {
        path: format!("manual/{stem}.html"),
        lang: Lang::En,
        title,
        description,
        preview: PREVIEW.into(),
        translation: None,
        script: None,
        // A wide table scrolls by itself, also by keyboard.
        body: body.replace("<table>", "<table tabindex=\"0\">").replace("<pre>", "<pre tabindex=\"0\">"),
    }
}

/// Returns a document's first heading and its first paragraph.
pub fn opening(events: &[Event]) -> (String, String) {
    let first = |is_start: fn(&Tag) -> bool| {
        let start = events.iter().position(|event| matches!(event, Event::Start(tag) if is_start(tag)));
        start.map(|start| text_inside(&events[start..])).unwrap_or_default()
    };
    (first(|tag| matches!(tag, Tag::Heading { .. })), first(|tag| *tag == Tag::Paragraph))
}

/// Returns the text of the block with which `events` starts.
pub fn text_inside(events: &[Event]) -> String {
    let ends = |event: &&Event| matches!(event, Event::End(TagEnd::Heading(_) | TagEnd::Paragraph | TagEnd::CodeBlock));
    let text = |event: &Event| match event {
        Event::Text(text) | Event::Code(text) => text.to_string(),
        Event::SoftBreak => " ".to_owned(),
        _ => String::new(),
    };
    events.iter().take_while(|event| !ends(event)).map(text).collect()
}

/// Gives headings their anchors, points links at the site's pages, and lets each scenario open in the playground.
fn for_the_site<'a>(events: &[Event<'a>]) -> Vec<Event<'a>> {
    let (mut result, mut is_unlinked, mut scenario_link) = (Vec::new(), false, None);
    for (index, mut event) in events.iter().cloned().enumerate() {
        match &mut event {
            Event::Start(Tag::Heading { id, .. }) => *id = Some(anchor(&text_inside(&events[index..])).into()),
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => match target(dest_url) {
                Some(target) => *dest_url = target.into(),
                None => is_unlinked = true,
            },
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) if &**language == "paxos" => {
                let run = parse(&text_inside(&events[index..])).ok().map(Session::new);
                scenario_link = run.and_then(|run| run.link(LinkOptions { all_branches: true, here: false }).ok());
            }
            _ => {}
        }
        let (ends_link, ends_code) = (event == Event::End(TagEnd::Link), event == Event::End(TagEnd::CodeBlock));
        if !(is_unlinked && (ends_link || matches!(event, Event::Start(Tag::Link { .. })))) {
            result.push(event);
        }
        is_unlinked &= !ends_link;
        if let Some(link) = scenario_link.take_if(|_| ends_code) {
            result.push(Event::Html(
                format!("<p class=\"opens\"><a href=\"../#{link}\">Open in the playground</a></p>\n").into(),
            ));
        }
    }
    result
}

/// Makes an anchor as GitHub does, because the documents link to each other's.
fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|character| character.is_alphanumeric() || " -_".contains(*character));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

/// Returns a link's target on the site, or `None` for a file that only the repository has.
fn target(link: &str) -> Option<String> {
    if link.starts_with('#') || link.contains("://") {
        return Some(link.to_owned());
    }
    let articles = [(Lang::En, "articles/zookeeper.md"), (Lang::Zh, "articles/zookeeper.zh.md")];
    if let Some((lang, _)) = articles.into_iter().find(|(_, source)| link.ends_with(source)) {
        return Some(format!("../{}", crate::article::path(lang)));
    }
    if let Some(anchor) = link.trim_start_matches("../").strip_prefix(PACKAGE) {
        return Some(format!("package.html{anchor}"));
    }
    // The build flattens the folders of `www/`, and moves its other files to the top of the site.
    if let Some(source) = link.trim_start_matches("../").strip_prefix("www/") {
        return Some(
            source.rsplit_once('/').map_or_else(|| format!("../{source}"), |(_, name)| format!("../www/{name}")),
        );
    }
    let local = link.strip_prefix("docs/").unwrap_or(link).replace("../README.md", "index.md");
    let is_in_docs = std::path::Path::new("docs").join(local.split('#').next()?).is_file() && !local.contains('/');
    (is_in_docs || local.starts_with("index.md")).then(|| local.replacen(".md", ".html", 1))
}
