//! Finds a document's playgrounds with their options, and the links that may lead to their captions.

use super::{DocumentKind, Excerpt, html, markdown, notebook_text};
use html5gum::Token;
use pulldown_cmark::{Event, Parser, Tag};
use std::collections::{BTreeMap, BTreeSet};

/// An element, or a block marked `paxos`.
pub struct Figure {
    /// The line that has the options.
    pub line: u32,
    /// An element's attributes, or a block's id and the words of its `# embed:` comment.
    pub options: BTreeMap<String, String>,
    pub text: Option<String>,
    /// The line on which that text's block starts.
    pub scenario_line: Option<u32>,
    pub is_block: bool,
}

/// What a document's markup holds, apart from its code.
#[derive(Default)]
struct Markup {
    /// The elements by their line and their place in it, each with its last line.
    elements: BTreeMap<(u32, usize), (Figure, u32)>,
    /// The id of the `<pre>` or `<code>` on each line.
    block_ids: BTreeMap<u32, String>,
    links: BTreeSet<(u32, String)>,
}

impl DocumentKind {
    /// Returns the figures in order, and the line and target of every link.
    pub fn figures_and_links(self, text: &str) -> (Vec<Figure>, BTreeSet<(u32, String)>) {
        let (mut markup, whole) = (Markup::default(), Excerpt::whole(text));
        match self {
            Self::Markdown => markup.read_markdown(&whole),
            Self::Mdx => markup.read_markdown(&markdown::from_mdx(&whole)),
            Self::Notebook => markup.read_markdown(&notebook_text(text)),
            Self::Html | Self::Component => markup.read_html(&whole),
            Self::Rst | Self::AsciiDoc => {}
        }
        let (mut blocks, mut figures) = (self.scenarios(text), Vec::new());
        for (element, last_line) in markup.elements.into_values() {
            let own = blocks.iter().position(|block| (element.line..=last_line).contains(&block.line));
            let (scenario_line, text) = own.map(|index| blocks.remove(index)).map(|it| (it.line, it.text)).unzip();
            figures.push(Figure { text, scenario_line, ..element });
        }
        let lines: Vec<&str> = text.lines().collect();
        for block in blocks {
            let opener = lines.get(block.line as usize - 1).copied().unwrap_or_default();
            figures.push(block_figure(markup.block_ids.remove(&block.line).or_else(|| fence_id(opener)), block));
        }
        figures.sort_by_key(|figure| figure.line);
        (figures, markup.links)
    }
}

impl Markup {
    fn read_markdown(&mut self, document: &Excerpt) {
        let parts = markdown::parts(document);
        // A link in a container may use a reference that the document defines outside it.
        let whole = Parser::new(&document.text);
        let define = |label: &str| Some((whole.reference_definitions().get(label)?.dest.to_string().into(), "".into()));
        for (part, prose) in &parts {
            let resolve = |link: pulldown_cmark::BrokenLink<'_>| define(&link.reference);
            let parser =
                Parser::new_with_broken_link_callback(&part.text, pulldown_cmark::Options::empty(), Some(resolve));
            for (event, range) in parser.into_offset_iter() {
                if let Event::Start(Tag::Link { dest_url, .. }) = event {
                    self.links.insert((part.position_at(range.start).line, dest_url.into_string()));
                }
            }
            self.read_html(prose);
        }
    }

    fn read_html(&mut self, document: &Excerpt) {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let mut open = None::<(u32, usize)>;
        for token in html::tokens(document) {
            match token {
                Token::StartTag(tag) => {
                    let line = document.position_at(tag.span.start).line;
                    let mut options: BTreeMap<_, _> =
                        tag.attributes.iter().map(|(name, value)| (text(name), text(&value.value))).collect();
                    match tag.name.as_slice() {
                        html::ELEMENT => {
                            let place = open.filter(|(above, _)| *above == line).map_or(0, |(_, place)| place + 1);
                            self.elements.insert(
                                *open.insert((line, place)),
                                (Figure { line, options, text: None, scenario_line: None, is_block: false }, line),
                            );
                        }
                        b"a" => self.links.extend(options.remove("href").map(|href| (line, href))),
                        b"pre" | b"code" => self.block_ids.extend(options.remove("id").map(|id| (line, id))),
                        _ => {}
                    }
                }
                Token::EndTag(tag) if tag.name.as_slice() == html::ELEMENT => {
                    if let Some((_, last_line)) = open.and_then(|key| self.elements.get_mut(&key)) {
                        *last_line = document.position_at(tag.span.start).line;
                    }
                }
                _ => {}
            }
        }
    }
}

fn block_figure(id: Option<String>, block: Excerpt) -> Figure {
    let comment = block.lines().find_map(|(line, position)| {
        let words = line.split('#').skip(1).find_map(|comment| comment.trim_start().strip_prefix("embed:"))?;
        Some((position.line, options_in(words)))
    });
    let (line, mut options) = comment.unwrap_or((block.line, BTreeMap::new()));
    if let Some(id) = id {
        options.entry("id".to_owned()).or_insert(id);
    }
    Figure { line, options, scenario_line: Some(block.line), text: Some(block.text), is_block: true }
}

/// Reads the id after a fence, as in `{.paxos #failover}` or `paxos id="failover"`.
fn fence_id(opener: &str) -> Option<String> {
    let mut closer = None;
    // A title such as "Round #2" must stay one word.
    let words = super::dialects::fence(opener)?.1.chars().map(|sign| {
        match (closer, sign) {
            (None, '{' | '}') => return ' ',
            (Some(_), ' ' | '\t' | ',') => return '_',
            (None, '"' | '\'') => closer = Some(sign),
            (None, '[') => closer = Some(']'),
            (Some(end), _) if sign == end => closer = None,
            _ => {}
        }
        sign
    });
    let mut options = options_in(&String::from_iter(words));
    options.remove("id").or_else(|| options.keys().find_map(|word| word.strip_prefix('#')).map(str::to_owned))
}

/// Reads words such as `id=failover end="caption:3" pin`, as blocks.js does.
fn options_in(words: &str) -> BTreeMap<String, String> {
    let joined = words.split('=').map(str::trim).collect::<Vec<_>>().join("=");
    let pairs = joined.split([' ', '\t', ',']).map(|word| word.split_once('=').unwrap_or((word, "")));
    pairs.map(|(name, value)| (name.to_owned(), value.trim_matches(['"', '\'']).to_owned())).collect()
}
