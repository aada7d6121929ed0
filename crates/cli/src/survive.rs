//! `survive FILE` plays the outages of a cluster's servers, sites and links.

use super::cancellation::{self, is_cancelled};
use super::color::{BAD, CAUTION, GOOD, LINK, paint};
use super::input::{self, InputFile};
use super::link::PageArgs;
use super::output::{self, CliError, CliOutcome, printable};
use super::progress::Progress;
use super::report::{LocatedReport, print_json};
use super::values::number;
use super::{help, tips};
use clap::{Args, ValueEnum, ValueHint};
use paxos_engine::node::NodeId;
use paxos_engine::sim::Site;
use paxos_i18n::Lang;
use paxos_plan::{
    Answer, ConfiguredCluster, CountedVerdicts, DEFAULT_SEEDS, Failure, Finding, MAX_SEEDS, Row, SiteOutcome, Spread,
    Survey, Table,
};
use paxos_session::scenario::{Scenario, format};
use rayon::prelude::*;
use serde::Serialize;
use std::ffi::OsString;
use unicode_width::UnicodeWidthStr;

const EXAMPLES: &[&str] = &[
    "paxos-playground examples raft-three-sites | paxos-playground survive -",
    "paxos-playground survive cluster.paxos --seeds 20 --json",
    "paxos-playground survive zoo.cfg --sites guessed",
];

const DETAILS: &str = r##"The scenario's “site” and “between” lines describe the layout. The processes of each server, two
voters, each site, and each site plus one server die, which closes their connections. Each site also
goes dark, is cut off and comes back, and each link between two sites fails, which closes none. A
site without a client gets one. Times are in ticks, which you may read as milliseconds.

FILE can also be a configuration of ZooKeeper or etcd: a zoo.cfg, a file of variables, a systemd
unit, a command, or YAML for etcd, Compose or Kubernetes. Notes on stderr name every assumption. To
change one, such as a round trip, edit the output of --scenario. With groups, the verdicts are
counted, so the rows have no runs and no clients.

JSON:
  {"layout": "2+2+1", "sites": [{"name": "east", "servers": ["n1", "n2"], "clients": ["c1"]}, …],
   "leaders": ["n1", …], "advice": "…", "notes": ["…"],
   "answer": {"headline": "…", "warnings": ["…"], …,
              "findings": [{"kind": "dark-site", "cases": 3, "cases_available": 3, "runs": 27,
                            "leader_lost": {"least": 10400, "typical": 13100, "most": 23500,
                                            "runs": 9},
                            "otherwise": {…}, "runs_with_expiry": 0,
                            "runs_with_repeated_elections": 0, …}, …]},
   "rows": [{"failure": "crash east", "commands": ["crash east"], "kind": "site", "available": true,
             "runs": 9, "runs_available": 9, "expired": ["c1"], "link": "#p1.…",
             "clients": [{"site": "west", "down": false, "runs_unserved": 0,
                          "wait": {"least": 70, "median": 130, "most": 2400},
                          "write_before": {…}, "write_after": {…}}, …]}, …]}
  available says that some client kept getting answers in every run. failure joins the commands with
  “; ”. kind is "site", "isolated-site", "cut", "server", "site-and-server", "dark-site",
  "two-servers" or "returning-site". wait and write_after are null if the site's clients were never
  served again. link opens the worst run. leader_lost sums up the waits of clients that lost their
  leader, and typical is their mean.

Exit status:
  0    the table was printed, whatever it says
  2    invalid input or usage, the sites need --sites, a setting is not simulated, the list of
       members is in doubt, or the cluster fails even without an outage
  130  cancelled with Ctrl-C"##;

/// Play a cluster's outages, and report which ones it survives
#[derive(Args)]
#[command(before_help = help::examples(EXAMPLES), after_long_help = help::details(&[input::HELP, DETAILS]))]
pub struct SurviveArgs {
    /// A cluster's configuration, a scenario, a document, or a quoted link; - reads stdin
    #[arg(value_hint = ValueHint::FilePath)]
    file: OsString,
    /// Accept the sites that a configuration suggests (guessed), or merge them (one)
    #[arg(long, value_name = "WHICH", hide_possible_values = true)]
    sites: Option<SiteChoice>,
    /// Print the scenario that would be played
    #[arg(long, conflicts_with = "json")]
    scenario: bool,
    /// Play this many seeds with the leader in each site
    #[arg(long, value_name = "N", default_value_t = DEFAULT_SEEDS, value_parser = number(1, MAX_SEEDS))]
    seeds: u32,
    #[command(flatten)]
    page: PageArgs,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, ValueEnum)]
enum SiteChoice {
    Guessed,
    One,
}

pub fn main(args: &SurviveArgs) -> Result<CliOutcome, CliError> {
    let (input, mut reports) = (read(args)?, Vec::new());
    if args.scenario {
        return output::write(
            input.scenarios.iter().map(|it| format(&it.scenario)).collect::<Vec<_>>().join("\n").as_bytes(),
        );
    }
    cancellation::listen();
    for located in &input.scenarios {
        let location = input.location(located);
        // JSON has only ids.
        let lang = if args.json { Lang::EN } else { Lang::EN.with_names(located.scenario.settings.names()) };
        let (report, has_sessions) = match CountedVerdicts::of(&located.scenario) {
            Some(verdicts) => (TableReport::counted(&verdicts, lang), false),
            None => {
                match play(&located.scenario, args.seeds).map_err(|error| CliError(format!("{location}: {error}")))? {
                    Some(table) => (TableReport::new(&table, &args.page, lang), table.has_sessions()),
                    None => return Ok(CliOutcome::Cancelled),
                }
            }
        };
        if !args.json {
            output::print(&format!("{}: {}", printable(&location), report.to_text(has_sessions)))?;
        }
        reports.push(LocatedReport { line: located.line, report });
    }
    if args.json { print_json(&input, reports) } else { Ok(CliOutcome::Success) }
}

/// Reads FILE's scenarios, or turns its configuration into one.
fn read(args: &SurviveArgs) -> Result<InputFile, CliError> {
    let file = &args.file;
    if input::as_link(file).is_some() {
        return input::read(file);
    }
    let (name, text) = input::text(file).map_err(|error| tips::instead_of_scenario(file, error))?;
    if input::has_first_line(&text) || input::may_hold_scenarios(file) {
        return input::parse(file, name, &text);
    }
    match ConfiguredCluster::read(&text) {
        Ok(cluster) => {
            let scenario = settle(cluster, args, &name).map_err(|problem| CliError(format!("{name}: {problem}")))?;
            input::parse(input::STDIN.as_ref(), name, &format(&scenario))
        }
        // The text may still be a link, or a document that quotes its scenarios.
        Err(problem) => input::parse(file, name.clone(), &text).map_err(|error| match text.contains("p1.") {
            true => error,
            false => tips::instead_of_scenario(file, CliError(format!("{name}: {problem}"))),
        }),
    }
}

/// Prints the assumptions, and answers the question about the sites with `--sites`.
fn settle(mut cluster: ConfiguredCluster, args: &SurviveArgs, name: &str) -> Result<Scenario, String> {
    cluster.notes.iter().for_each(|note| output::print_note(Some(name), note));
    match args.sites {
        Some(SiteChoice::One) => cluster.merge_sites(),
        Some(SiteChoice::Guessed) => cluster.confirm_sites(),
        None if args.scenario => cluster.confirm_sites(),
        None => {}
    }
    let scenario = cluster.scenario()?;
    match (cluster.refusal().filter(|_| !args.scenario), cluster.question()) {
        (Some(reason), _) => Err(reason),
        (None, Some(question)) => Err(format!(
            "{question}\n  If they are, add --sites guessed.\n  If it is all one site, add --sites one.\n  \
             For other sites, add --scenario, edit its “site” lines, and pass that file."
        )),
        (None, None) => Ok(scenario),
    }
}

/// Returns `None` after Ctrl-C.
fn play(scenario: &Scenario, seeds: u32) -> Result<Option<Table>, String> {
    let mut survey =
        Survey::new(scenario, seeds).map_err(|error| error.text(Lang::EN.with_names(scenario.settings.names())))?;
    let mut progress = Progress::start(Some(survey.progress().1 as u64));
    while survey.advance_on_threads(rayon::current_num_threads()) {
        if is_cancelled() {
            return Ok(None);
        }
        progress.update(survey.progress().0 as u64, &format!("{} runs", survey.progress().0));
    }
    survey.finish().map(Some).map_err(|error| error.text(Lang::EN))
}

#[derive(Serialize)]
struct TableReport {
    layout: String,
    sites: Vec<SiteReport>,
    leaders: Vec<String>,
    answer: Answer,
    advice: String,
    notes: Vec<String>,
    rows: Vec<RowReport>,
}

#[derive(Serialize)]
struct SiteReport {
    name: &'static str,
    servers: Vec<String>,
    clients: Vec<String>,
}

#[derive(Serialize)]
struct RowReport {
    failure: String,
    commands: Vec<String>,
    kind: &'static str,
    available: bool,
    runs: usize,
    runs_available: usize,
    clients: Vec<ClientsReport>,
    expired: Vec<String>,
    /// `None` if the run is too large for a link.
    link: Option<String>,
}

#[derive(Serialize)]
struct ClientsReport {
    site: &'static str,
    down: bool,
    runs_unserved: usize,
    wait: Option<Spread>,
    write_before: Spread,
    write_after: Option<Spread>,
}

fn names(ids: impl IntoIterator<Item = NodeId>, lang: Lang) -> Vec<String> {
    ids.into_iter().map(|id| lang.name(id).to_string()).collect()
}

impl SiteReport {
    fn new(site: &Site, lang: Lang) -> Self {
        let (clients, servers): (Vec<_>, Vec<_>) = site.members().partition(|id| id.is_client());
        Self { name: site.name(), servers: names(servers, lang), clients: names(clients, lang) }
    }
}

impl TableReport {
    fn counted(verdicts: &CountedVerdicts, lang: Lang) -> Self {
        let answer = verdicts.answer(lang);
        Self {
            layout: verdicts.layout(),
            sites: verdicts.sites().iter().map(|site| SiteReport::new(site, lang)).collect(),
            leaders: Vec::new(),
            notes: vec![answer.basis.clone()],
            answer,
            advice: String::new(),
            rows: verdicts.all().map(|(failure, goes_on)| RowReport::without_runs(failure, goes_on, lang)).collect(),
        }
    }

    fn new(table: &Table, page: &PageArgs, lang: Lang) -> Self {
        Self {
            layout: table.layout(),
            sites: table.sites().iter().map(|site| SiteReport::new(site, lang)).collect(),
            leaders: names(table.leaders.iter().copied(), lang),
            answer: table.answer(lang),
            advice: table.advice(lang),
            notes: table.notes(lang),
            rows: table.rows.par_iter().map(|row| RowReport::new(row, table, page, lang)).collect(),
        }
    }

    fn to_text(&self, has_sessions: bool) -> String {
        let site =
            |it: &SiteReport| format!("{} ({})", it.name, [it.servers.clone(), it.clients.clone()].concat().join(" "));
        let sites = self.sites.iter().map(site).collect::<Vec<_>>().join(", ");
        let mut head = vec!["failure".to_owned(), "goes on".to_owned()];
        let was_played = self.rows.iter().any(|row| row.runs > 0);
        head.extend(self.sites.iter().filter(|_| was_played).map(|site| format!("clients in {}", site.name)));
        head.extend(has_sessions.then(|| "expired sessions".to_owned()));
        let cells: Vec<_> = [head].into_iter().chain(self.rows.iter().map(RowReport::cells)).collect();
        let width =
            |column: usize| cells.iter().filter_map(|row| row.get(column)).map(|it| it.width()).max().unwrap_or(0);
        let mut text = format!("{} voters in {sites}\n\n{}\n", self.layout, answer_text(&self.answer));
        for row in &cells {
            let padded = row.iter().enumerate().map(|(column, cell)| {
                let shown = match cell.as_str() {
                    "yes" => paint(GOOD, cell),
                    "no" => paint(BAD, cell),
                    _ if column == 1 && cell.starts_with("in ") => paint(CAUTION, cell),
                    _ => cell.clone(),
                };
                shown + &" ".repeat(width(column) - cell.width() + 3)
            });
            text += &format!("{}\n", padded.collect::<String>().trim_end());
        }
        if !was_played {
            return format!("{text}\n{}\n", self.notes.join("\n"));
        }
        text += "\nA cell has the wait (least/median/most), and the time of a write (before→after).\n";
        text += "Times are in simulated ticks, which stand for milliseconds.\n";
        text += &format!("{}\n\n{}\n\nThe worst run of each row:\n", self.notes.join("\n"), self.advice);
        let links =
            self.rows.iter().filter_map(|row| Some(format!("{}: {}\n", row.failure, paint(LINK, row.link.as_ref()?))));
        // The links push the answer off the screen.
        format!("{text}{}\n{}", links.collect::<String>(), answer_text(&self.answer))
    }
}

fn answer_text(answer: &Answer) -> String {
    let finding = |finding: &Finding| {
        let verdict = if finding.goes_on() { paint(GOOD, "goes on") } else { paint(BAD, "stops  ") };
        let warnings: String = finding.warnings.iter().map(|warning| format!(". {warning}")).collect();
        format!("{:32}{verdict}  {}{warnings}\n", finding.name, finding.pause.concat())
    };
    let warnings: String = answer.warnings.iter().map(|warning| paint(CAUTION, warning) + "\n").collect();
    let findings: String = answer.findings.iter().map(finding).collect();
    format!("{}\n{}\n{warnings}\n{findings}", answer.headline, answer.quorum).replace('\u{a0}', " ")
}

impl RowReport {
    fn without_runs(failure: Failure, available: bool, lang: Lang) -> Self {
        Self {
            failure: failure.lines(lang.names).join("; "),
            commands: failure.lines(lang.names),
            kind: failure.kind().word(),
            available,
            runs: 0,
            runs_available: 0,
            clients: Vec::new(),
            expired: Vec::new(),
            link: None,
        }
    }

    fn new(row: &Row, table: &Table, page: &PageArgs, lang: Lang) -> Self {
        let clients = |(site, outcome): (&Site, &SiteOutcome)| ClientsReport {
            site: site.name(),
            down: outcome.is_down,
            runs_unserved: outcome.runs_unserved,
            wait: outcome.wait,
            write_before: outcome.write_before,
            write_after: outcome.write_after,
        };
        Self {
            runs: row.runs,
            runs_available: row.runs_going_on,
            clients: table.sites().iter().zip(&row.sites).map(clients).collect(),
            expired: names(row.expired.iter().copied(), lang),
            link: table.link(row).ok().map(|fragment| page.address(&fragment)),
            ..Self::without_runs(row.failure, row.is_available(), lang)
        }
    }

    fn cells(&self) -> Vec<String> {
        let goes_on = match self.runs_available {
            _ if self.available => "yes".to_owned(),
            0 => "no".to_owned(),
            some => format!("in {some} of {}", self.runs),
        };
        let cell = |it: &ClientsReport| match (&it.wait, it.write_after) {
            (Some(Spread { least, median, most }), Some(after)) => {
                let stuck =
                    if it.runs_unserved > 0 { format!(", stuck in {}", it.runs_unserved) } else { String::new() };
                format!("{least}/{median}/{most} {}→{}{stuck}", it.write_before.range_text(), after.range_text())
            }
            _ => if it.down { "down" } else { "stuck" }.to_owned(),
        };
        let sites = self.clients.iter().map(cell);
        [self.failure.clone(), goes_on].into_iter().chain(sites).chain([self.expired.join(" ")]).collect()
    }
}
