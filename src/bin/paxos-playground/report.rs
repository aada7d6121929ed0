//! What came of a scenario: for people, and for programs.

use super::input::Input;
use super::output::{self, Failure, Outcome};
use super::play::{End, Played};
use super::words;
use paxos_playground::protocol::{NodeId, Slot};
use paxos_playground::session::{ChosenView, View};
use paxos_playground::sim::Moment;
use serde::Serialize;
use std::collections::BTreeMap;

/// What `--json` prints of a scenario. All but the expectations tells of the body; those of the branches are counted too.
#[derive(Serialize)]
pub struct Report {
    /// The digest of the last state.
    digest: String,
    /// How many ticks were played.
    ticks: u64,
    /// How many events there were.
    events: usize,
    /// What is chosen at the end: more than one value, if agreement is broken.
    chosen: Vec<Chosen>,
    /// Whether each property holds at the end.
    properties: BTreeMap<&'static str, bool>,
    /// What became of the expectations.
    expectations: Expectations,
    /// What came of the run beside, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    beside: Option<BesideReport>,
}

/// What came of the run beside.
#[derive(Serialize)]
struct BesideReport {
    /// The other protocol, or the mistake.
    with: &'static str,
    digest: String,
    chosen: Vec<Chosen>,
    properties: BTreeMap<&'static str, bool>,
}

/// What came of a scenario of a file.
#[derive(Serialize)]
pub struct PlacedReport<R> {
    /// The line at which it begins.
    pub line: u32,
    /// What came of it.
    #[serde(flatten)]
    pub report: R,
}

/// What `--json` prints of a file.
#[derive(Serialize)]
#[serde(untagged)]
pub enum OfFile<R> {
    /// Of its scenario.
    Scenario(R),
    /// Of Markdown.
    Markdown {
        /// Its scenarios, in order.
        scenarios: Vec<PlacedReport<R>>,
    },
}

impl<R> OfFile<R> {
    /// What came of the scenarios of a file: of Markdown, all of them with their lines.
    pub fn new(input: &Input, mut reports: Vec<PlacedReport<R>>) -> Self {
        match reports.pop() {
            Some(only) if !input.is_markdown => OfFile::Scenario(only.report),
            last => {
                reports.extend(last);
                OfFile::Markdown { scenarios: reports }
            }
        }
    }
}

/// What `--json` prints of one of several files.
#[derive(Serialize)]
pub struct NamedReport<R> {
    /// The file.
    pub file: String,
    /// What came of it.
    #[serde(flatten)]
    pub report: OfFile<R>,
}

/// What `--json` prints of several files.
#[derive(Serialize)]
pub struct FilesReport<R> {
    /// Each, in order.
    pub files: Vec<NamedReport<R>>,
}

/// Prints what came of the scenarios of a file as one object.
pub fn print_json<R: Serialize>(input: &Input, reports: Vec<PlacedReport<R>>) -> Result<Outcome, Failure> {
    output::print_object(&OfFile::new(input, reports))
}

#[derive(Serialize)]
struct Chosen {
    /// In a log.
    #[serde(skip_serializing_if = "Option::is_none")]
    slot: Option<Slot>,
    ballot: String,
    value: String,
    voters: Vec<String>,
}

#[derive(Serialize)]
struct Expectations {
    passed: usize,
    failed: usize,
}

impl From<&Played> for Report {
    fn from(played: &Played) -> Self {
        let End { view, digest, beside, .. } = &played.ends[0];
        Self {
            digest: digest.clone(),
            ticks: view.frontier.tick,
            events: view.event_count,
            chosen: chosen(view),
            properties: properties(view),
            expectations: Expectations { passed: passed(played), failed: played.expectations.len() - passed(played) },
            beside: beside.as_ref().map(|(with, view, digest)| BesideReport {
                with,
                digest: digest.clone(),
                chosen: chosen(view),
                properties: properties(view),
            }),
        }
    }
}

fn chosen(view: &View) -> Vec<Chosen> {
    let chosen = |chosen: &ChosenView| Chosen {
        slot: view.log.is_some().then_some(chosen.slot),
        ballot: chosen.vote.ballot.to_string(),
        value: chosen.vote.value.to_string(),
        voters: chosen.voters.iter().map(NodeId::to_string).collect(),
    };
    view.chosen.iter().map(chosen).collect()
}

fn properties(view: &View) -> BTreeMap<&'static str, bool> {
    view.properties.iter().map(|judged| (judged.property.word(), judged.breach.is_none())).collect()
}

fn passed(played: &Played) -> usize {
    played.expectations.iter().filter(|judged| judged.failure.is_none()).count()
}

/// What a person is told of a scenario, without what went wrong.
pub fn for_people(heading: &str, played: &Played) -> String {
    let mut lines = vec![heading.to_owned()];
    for (number, end) in (1..).zip(&played.ends) {
        lines.extend(end.line.map(|line| format!("  branch {number}, of line {line}")));
        let indent = if end.line.is_some() { "    " } else { "  " };
        let told = end.transcript.iter().flat_map(|text| text.lines());
        lines.extend(told.map(|line| format!("{indent}{line}").trim_end().to_owned()));
        lines.extend(facts(end).into_iter().map(|fact| format!("{indent}{fact}")));
        if let Some((with, view, digest)) = &end.beside {
            lines.push(format!("{indent}beside {with}: digest {digest}"));
            lines.extend(outcome(view, &[]).into_iter().map(|fact| format!("{indent}  {fact}")));
        }
    }
    lines.push(match played.expectations.len() {
        0 => "  nothing is expected".to_owned(),
        expected => format!("  {} of {expected} expectations held", passed(played)),
    });
    lines.join("\n") + "\n"
}

fn facts(end: &End) -> Vec<String> {
    let view = &end.view;
    let mut facts = vec![format!(
        "{} up to tick {}, digest {}",
        counted(view.event_count, "event"),
        view.frontier.tick,
        end.digest
    )];
    if !view.variants.is_empty() {
        let words: Vec<&str> = view.variants.iter().map(|variant| variant.word()).collect();
        facts.push(format!("mistakes switched on: {}", words.join(", ")));
    }
    if !view.messages.is_empty() {
        facts.push(format!("{} under way at the end", counted(view.messages.len(), "message")));
    }
    facts.extend(outcome(view, &end.chosen_at));
    facts
}

/// What is chosen, and since when as far as that is known; and what holds.
fn outcome(view: &View, chosen_at: &[Option<Moment>]) -> Vec<String> {
    let mut facts = Vec::new();
    if view.chosen.is_empty() {
        facts.push(words::chosen(view));
    }
    for (index, chosen) in view.chosen.iter().enumerate() {
        let since = chosen_at.get(index).copied().flatten();
        let since = since.map_or_else(String::new, |moment| format!(", since {moment}"));
        facts.push(format!("{}{since}", words::one_chosen(chosen, view)));
    }
    facts.extend(view.properties.iter().map(|judged| words::property(judged.property, view)));
    facts
}

/// `1 event`, `2 events`.
pub fn counted(count: usize, thing: &str) -> String {
    if count == 1 { format!("1 {thing}") } else { format!("{count} {thing}s") }
}
