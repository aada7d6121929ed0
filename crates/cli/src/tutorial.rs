//! `run --strict` checks that a tutorial's links, and its figures' `moment` and `end`, name captions that exist.

use super::describe::first_few;
use super::document::{DocumentKind, Figure};
use super::files;
use super::input::{self, InputFile};
use super::output::{self, CliError};
use paxos_session::Session;
use paxos_session::scenario::{Scenario, parse};
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::path::{Path, PathBuf};

/// Tools generate anchors such as `#fn:1` for footnotes, figures, tables, sections and citations.
const GENERATED_ANCHORS: &str = "fn fnref footnote note fig eq tbl tab lst sec ch chap ref cite bib";

/// What precedes an anchor that the document defines itself.
const ANCHOR_STARTS: [&str; 9] = ["id=", "id=\"", "id='", "name=\"", "name='", "{#", "{ #", "{: #", "\n("];
/// Bounds the memory for a minified page.
const MAX_ANCHOR_CHARACTERS: usize = 200;

/// The words that blocks.js reads after `# embed:`.
const BLOCK_OPTIONS: &str = "show moment end speed loop autoplay readonly controls theme lang height id pin off";

struct Tutorial {
    path: PathBuf,
    /// Each figure, with its scenario if that can be read from here.
    figures: Vec<(Figure, Option<Scenario>)>,
    /// The index of the first figure with each id.
    positions: BTreeMap<String, usize>,
    /// The target and the line of each link.
    links: BTreeSet<(String, u32)>,
    /// The word after each of the [`ANCHOR_STARTS`].
    anchors: BTreeSet<String>,
}

/// Returns one `FILE:LINE: problem` line for each broken reference in these files and folders.
pub fn problems(arguments: &[OsString], inputs: &[InputFile]) -> Result<Vec<String>, CliError> {
    let on_disk = files::documents(arguments)?.into_iter().filter_map(Tutorial::read);
    // A pipe can be read only once, and has no extension.
    let piped = inputs.iter().filter(|input| input.is_document && input::document_kind(input.name.as_ref()).is_none());
    let piped = piped.map(|input| Tutorial::new(input.name.clone().into(), DocumentKind::Markdown, &input.text));
    Ok(on_disk.chain(piped).flat_map(|tutorial| tutorial.problems()).collect())
}

/// Replaces a document that has no scenario of its own with the files and links that its elements name.
pub fn with_sources(argument: &OsString) -> Vec<OsString> {
    let tutorial = Tutorial::read(argument.into()).filter(|it| it.figures.iter().all(|(one, _)| one.text.is_none()));
    let source = |(figure, _): &(Figure, _)| match figure.options.get("src") {
        Some(src) => file_at(argument.as_ref(), src, &[""]).map(OsString::from),
        None => figure.options.get("link").map(|link| format!("#{link}").into()),
    };
    let sources: BTreeSet<_> = tutorial.iter().flat_map(|it| &it.figures).filter_map(source).collect();
    if sources.is_empty() { vec![argument.clone()] } else { sources.into_iter().collect() }
}

impl Tutorial {
    fn read(path: PathBuf) -> Option<Self> {
        let kind = input::document_kind(path.as_os_str())?;
        let (_, text) = input::text(path.as_os_str()).ok()?;
        Some(Self::new(path, kind, &text))
    }

    fn new(path: PathBuf, kind: DocumentKind, text: &str) -> Self {
        let (figures, links) = kind.figures_and_links(text);
        let ids = figures.iter().enumerate().filter_map(|(index, it)| Some((it.options.get("id")?.clone(), index)));
        let anchor = |(at, start): (usize, &str)| {
            text[at + start.len()..].chars().take_while(|it| !it.is_whitespace()).take(MAX_ANCHOR_CHARACTERS).collect()
        };
        let with_scenario = |figure: Figure| {
            let scenario = scenario_of(&figure, &path);
            (figure, scenario)
        };
        Self {
            positions: ids.rev().collect(),
            figures: figures.into_iter().map(with_scenario).collect(),
            links: links.into_iter().map(|(line, target)| (target, line)).collect(),
            anchors: ANCHOR_STARTS.iter().flat_map(|start| text.match_indices(start)).map(anchor).collect(),
            path,
        }
    }

    fn problems(&self) -> Vec<String> {
        let mut found = Vec::new();
        for (index, (figure, scenario)) in self.figures.iter().enumerate() {
            let same_id = figure.options.get("id").and_then(|id| Some((id, *self.positions.get(id)?)));
            if let Some((id, first)) = same_id.filter(|(_, first)| *first < index) {
                let line = self.figures[first].0.line;
                found.push((figure.line, format!("the figure on line {line} already has the id “{id}”.")));
            }
            for note in self.slips(figure, scenario.as_ref()) {
                output::print_note(Some(&format!("{}:{}", self.path.display(), figure.line)), &note);
            }
            for name in ["moment", "end"] {
                let caption = figure.options.get(name).and_then(|value| value.trim().strip_prefix("caption:"));
                let problem = caption.and_then(|caption| self.missing_caption(figure, scenario.as_ref(), caption));
                found.extend(problem.map(|problem| (figure.line, format!("“{name}” is wrong: {problem}"))));
            }
        }
        for (line, target) in BTreeSet::from_iter(self.links.iter().map(|(target, line)| (line, target))) {
            found.extend(
                self.link_problem(*line, target).map(|why| (*line, format!("the link “{target}” is broken: {why}"))),
            );
        }
        found.sort();
        found.into_iter().map(|(line, problem)| format!("{}:{line}: {problem}", self.path.display())).collect()
    }

    /// Describes the options that will not do what their author meant. They are only notes: the figure still plays.
    fn slips(&self, figure: &Figure, scenario: Option<&Scenario>) -> Vec<String> {
        let is_unknown = |name: &&String| !name.is_empty() && !BLOCK_OPTIONS.split(' ').any(|known| known == *name);
        let unknown = figure.options.keys().filter(|_| figure.is_block).filter(is_unknown);
        let mut slips: Vec<_> =
            unknown.map(|name| format!("the option “{name}” is ignored. The options are: {BLOCK_OPTIONS}.")).collect();
        let option = |name: &str| figure.options.get(name).map(String::as_str);
        let is_name = |value: &str| value.starts_with(char::is_alphabetic) && !value.contains(':');
        for value in ["moment", "end"].into_iter().filter_map(option).filter(|value| is_name(value)) {
            slips.push(format!("“{value}” is not a moment. For a caption, write “caption:{value}”."));
        }
        let links = option("id").map_or_default(|id| self.links_to(id));
        if option("pin").is_some() && links.last().is_some_and(|(line, _)| *line < figure.line) {
            slips.push("a pinned figure follows the text after it. Move it above its links.".to_owned());
        }
        let number = |caption: &str| scenario?.caption_number(caption);
        if let Some(end) = option("end").and_then(|end| number(end.strip_prefix("caption:")?)) {
            let late = links.iter().filter(|(_, caption)| number(caption) > Some(end));
            slips.extend(late.map(|(line, _)| format!("the link on line {line} leads beyond this figure's “end”.")));
        }
        slips
    }

    /// Returns the line and the caption of each link to a figure.
    fn links_to(&self, id: &str) -> BTreeSet<(u32, &str)> {
        let start = format!("#{id}:");
        let later = self.links.range((start.clone(), 0)..);
        later.map_while(|(target, line)| Some((*line, target.strip_prefix(&start)?))).collect()
    }

    fn link_problem(&self, line: u32, target: &str) -> Option<String> {
        let (page, fragment) = target.split_once('#')?;
        let fragment = fragment.replace("%3A", ":").replace("%3a", ":");
        // `#:~:text=` quotes a passage.
        let (id, caption) = fragment.rsplit_once(':').filter(|_| !fragment.contains(":~:"))?;
        let note = || {
            let note = format!("the link “{target}” is left alone, because no figure has the id “{id}”.");
            output::print_note(Some(&format!("{}:{line}", self.path.display())), &note);
        };
        if page.is_empty() {
            return self.reference_problem(id, caption, &note);
        }
        let source = file_at(&self.path, page.trim_end_matches(".html"), &["", ".md", ".mdx", ".html", "/index.md"]);
        Self::read(source?)?.reference_problem(id, caption, &note)
    }

    /// A link that names no figure, such as `#thm:main`, belongs to the host, unless it misspells a figure's id.
    /// `note` is for one that may be either. npm/build/figure.js has the same rule.
    fn reference_problem(&self, id: &str, caption: &str, note: &dyn Fn()) -> Option<String> {
        let anchor = format!("{id}:{caption}");
        if self.anchors.range(anchor.clone()..).next().is_some_and(|defined| defined.starts_with(&anchor)) {
            return None;
        }
        if let Some((figure, scenario)) = self.positions.get(id).map(|index| &self.figures[*index]) {
            return self.missing_caption(figure, scenario.as_ref(), caption);
        }
        let has_caption = |scenario: &Scenario| scenario.caption_number(caption).is_some();
        let meant: Vec<_> =
            self.figures.iter().filter(|(_, scenario)| scenario.as_ref().is_some_and(has_caption)).collect();
        if meant.is_empty() || GENERATED_ANCHORS.split(' ').any(|kind| id.split(':').next() == Some(kind)) {
            return None;
        }
        let is_named = caption.parse::<usize>().is_err();
        if !meant.iter().any(|(figure, _)| figure.options.get("id").is_some_and(|own| is_typo(id, own))) {
            is_named.then(note);
            return None;
        }
        let ids: Vec<_> = self.figures.iter().filter_map(|(figure, _)| figure.options.get("id")).collect();
        Some(format!("no figure has the id “{id}”. The ids are: {}.", first_few(&ids)))
    }

    fn missing_caption(&self, figure: &Figure, scenario: Option<&Scenario>, caption: &str) -> Option<String> {
        let Some(scenario) = scenario else {
            let note =
                format!("the caption “{caption}” is not checked, because this figure's scenario cannot be read.");
            output::print_note(Some(&format!("{}:{}", self.path.display(), figure.line)), &note);
            return None;
        };
        let describe = |(number, name): (usize, Option<&str>)| match name {
            Some(name) => format!("{number} ({name})"),
            None => number.to_string(),
        };
        let all: Vec<_> = (1..).zip(scenario.caption_names()).map(describe).collect();
        scenario.caption_number(caption).is_none().then(|| match all[..] {
            [] => "the figure has no captions.".to_owned(),
            _ => format!("the figure has no caption “{caption}”. Its captions are: {}.", all.join(", ")),
        })
    }
}

/// Whether two words differ at most in case, and by one letter or one swap. Short words are alike by chance.
fn is_typo(one: &str, other: &str) -> bool {
    if one.len().min(other.len()) < 4 {
        return false;
    }
    let [one, other] = [one, other].map(|word| word.to_lowercase().chars().collect::<Vec<_>>());
    let start = one.iter().zip(&other).take_while(|(one, other)| one == other).count();
    let (one, other) = (&one[start..], &other[start..]);
    let end = one.iter().rev().zip(other.iter().rev()).take_while(|(one, other)| one == other).count();
    match (&one[..one.len() - end], &other[..other.len() - end]) {
        ([first, second], swapped @ [_, _]) => swapped == [*second, *first],
        (one, other) => one.len().max(other.len()) <= 1,
    }
}

fn scenario_of(figure: &Figure, document: &Path) -> Option<Scenario> {
    match (figure.options.get("src"), figure.options.get("link")) {
        (Some(src), _) => parse(&input::text(file_at(document, src, &[""])?.as_os_str()).ok()?.1).ok(),
        (None, Some(link)) => Some(Session::open(link).ok()?.session.scenario().clone()),
        (None, None) => parse(figure.text.as_ref()?).ok(),
    }
}

/// Finds the file that a document names by a URL, trying these endings. Nothing is downloaded.
fn file_at(document: &Path, url: &str, endings: &[&str]) -> Option<PathBuf> {
    let path = url.split(['?', '#']).next().filter(|path| !path.contains("//"))?.replace("%20", " ");
    let folder = document.parent()?;
    let places: Vec<PathBuf> = match path.strip_prefix('/') {
        // The site's root is one of the folders above.
        Some(path) => {
            folder.ancestors().flat_map(|root| ["", "public", "static"].map(|it| root.join(it).join(path))).collect()
        }
        // MkDocs serves `a.md` as `a/`, so its URLs have one more `../`.
        None => [Some(&*path), path.strip_prefix("../")].into_iter().flatten().map(|path| folder.join(path)).collect(),
    };
    let with_endings = |place: &PathBuf| {
        let stem = place.to_string_lossy().trim_end_matches('/').to_owned();
        endings.iter().map(move |ending| PathBuf::from(format!("{stem}{ending}")))
    };
    places.iter().flat_map(with_endings).find(|file| file.is_file())
}
