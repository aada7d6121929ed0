//! The article in both languages. Its Markdown needs only `blocks.js`, like any author's.

use crate::Site;
use crate::manual::{opening, text_inside};
use crate::page::{PREVIEW, Page, escaped, root_of};
use anyhow::{Context, Result};
use paxos_playground::engine::sim::Moment;
use paxos_playground::export::{ExportOptions, Format};
use paxos_playground::i18n::Lang;
use paxos_playground::i18n::shell::bilingual;
use paxos_playground::scenario::parse;
use paxos_playground::session::Session;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, html};

pub fn path(lang: Lang) -> &'static str {
    lang.pick("articles/zookeeper.html", "articles/zh/zookeeper.html")
}

pub fn page(site: &Site, lang: Lang) -> Result<Page> {
    let source = lang.pick("zookeeper.md", "zookeeper.zh.md");
    let markdown = std::fs::read_to_string(format!("www/articles/{source}"))?;
    let events: Vec<_> = Parser::new(&markdown).collect();
    let (title, description) = opening(&events);
    let root = root_of(path(lang));
    let mut text = String::new();
    html::push_html(&mut text, with_stills(site, &events, lang)?.into_iter());
    let body = format!(
        "<article>\n<p class=\"about\">{about}</p>\n{text}</article>\n\
         <footer class=\"onwards\"><a href=\"{root}#course/two-answers\">{course}</a>\
         <span><a href=\"{root}www/{source}\" download>{template}</a> · \
         <a href=\"{root}manual/embedding.html\">{manual}</a></span></footer>\n",
        about = lang.pick("Tutorial · 10 minutes", "教程 · 10 分钟"),
        text = text.replace("<pre>", "<pre tabindex=\"0\">"),
        course = lang.pick("Go on with the course", "接着学习课程"),
        template = lang.pick("Use this article’s Markdown as a template", "以本文的 Markdown 为模板"),
        manual = lang.pick("How to embed", "如何嵌入（英文）"),
    );
    let translation = Some(path(if lang == Lang::En { Lang::Zh } else { Lang::En }).into());
    let (path, preview) = (path(lang).into(), PREVIEW.into());
    Ok(Page { path, lang, title, description, preview, translation, script: Some("blocks.js"), body })
}

/// Puts a picture before each scenario, which readers without scripts see in its place.
fn with_stills<'a>(site: &Site, events: &[Event<'a>], lang: Lang) -> Result<Vec<Event<'a>>> {
    let (mut result, mut number) = (Vec::new(), 0);
    for (index, event) in events.iter().enumerate() {
        if matches!(event, Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) if &**language == "paxos") {
            number += 1;
            let file = path(lang).replace(".html", &format!("-{number}.svg"));
            let (svg, captions) = strip(&text_inside(&events[index..]), lang)?;
            site.write(&file, svg)?;
            let image = format!("<img src=\"{}{file}\" alt=\"{}\">", root_of(&file), escaped(&captions));
            result.push(Event::Html(format!("<noscript>{image}</noscript>\n").into()));
        }
        result.push(event.clone());
    }
    Ok(result)
}

/// Returns a scenario's captioned moments as a picture, and its captions as text.
fn strip(scenario: &str, lang: Lang) -> Result<(String, String)> {
    let mut run = Session::new(parse(scenario)?);
    run.play_out();
    let options = ExportOptions { to: Moment::END, chinese: lang == Lang::Zh, ..ExportOptions::up_to_here(&run) };
    let svg = Format::of("strip").context("there is no format for strips")?.write(&run, &options)?;
    let captions: Vec<_> = run.scenario().body.iter().filter_map(|line| line.what.caption()).collect();
    let texts: Vec<_> = captions.iter().filter_map(|caption| bilingual(lang, caption)).collect();
    Ok((svg, texts.join(" ")))
}
