//! `zookeeper FILE.jsonl` replays sessions recorded from a real ZooKeeper and compares the answers.

use super::input;
use super::output::{self, CliError, CliOutcome};
use super::verb::Verb;
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::protocols::zookeeper::console::{ConsoleOutput, Ensemble};
use paxos_playground::protocols::zookeeper::tree;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

pub const VERB: Verb = Verb {
    name: "zookeeper",
    usage: "zookeeper FILE",
    summary: "Plays recorded answers of a real ZooKeeper, and says where this one answers otherwise.",
    help: &[HELP],
    options: &["--help"],
    main,
};

const HELP: &str = "\
A line of FILE is a case: {\"name\": ..., \"steps\": [...]}. A case begins with a new tree, to which each client in it is connected.
A JSON array of cases works too. - is what comes on stdin. A step has

  client       who: c1, c2, ...
  do           what is typed in zkCli; also `multi op ; op`, and @cut, @back and @expire for the connection
  prints       what zkCli printed, without the Stat
  stat         the Stat, if one was printed: by zkCli's names, without ctime and mtime. Transactions are counted from the
               beginning of the case, and ephemeralOwner is a client, or 0x0
  events       what clients were told until the next step: client by client, each in order
  zxid_delta   how many transactions it took

Of each case that differs the first difference is printed. The exit status is 1 if there is one.
";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RecordedCase {
    name: String,
    steps: Vec<RecordedStep>,
}

/// A recorded step. Missing fields are not compared, except that missing `events` means no events.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RecordedStep {
    client: String,
    #[serde(rename = "do")]
    line: String,
    prints: Option<String>,
    stat: Option<BTreeMap<String, serde_json::Value>>,
    #[serde(default)]
    events: Vec<String>,
    zxid_delta: Option<u64>,
}

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let mut file = None;
    while let Some(argument) = VERB.next(arguments)? {
        match argument {
            Short('h') | Long("help") => return VERB.print_help(),
            Value(name) if file.is_none() => file = Some(name),
            other => return Err(VERB.unexpected(&other)),
        }
    }
    let (name, text) = input::text(&file.ok_or_else(|| VERB.missing("FILE"))?)?;
    let cases = read(&name, &text)?;
    let (mut printed, mut alike) = (String::new(), 0);
    for case in &cases {
        match first_difference(case) {
            None => alike += 1,
            Some(difference) => printed += &format!("{}: {difference}\n", case.name),
        }
    }
    output::print(&format!("{printed}{alike} of {} cases alike\n", cases.len()))?;
    Ok(if alike == cases.len() { CliOutcome::Success } else { CliOutcome::Refuted })
}

fn read(name: &str, text: &str) -> Result<Vec<RecordedCase>, CliError> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let cases: Result<Vec<RecordedCase>, _> = match text.trim_start().starts_with('[') {
        true => serde_json::from_str(text),
        false => serde_json::Deserializer::from_str(text).into_iter().collect(),
    };
    let cases = cases.map_err(|error| CliError(format!("{name}:{}: this is no case: {error}", error.line())))?;
    if cases.is_empty() { Err(CliError(format!("{name}: there is no case in it."))) } else { Ok(cases) }
}

/// Describes the first step at which the model differs from the recording.
fn first_difference(case: &RecordedCase) -> Option<String> {
    let clients: BTreeSet<&str> = case.steps.iter().map(|step| step.client.as_str()).collect();
    let clients: Vec<&str> = clients.into_iter().collect();
    let mut ensemble = Ensemble::new(clients.len());
    (1..).zip(&case.steps).find_map(|(number, step)| {
        let index = clients.iter().position(|client| *client == step.client)?;
        let before = ensemble.last();
        let difference = match play(&mut ensemble, index, &step.line) {
            Err(left_out) => Some(left_out),
            Ok(printed) => {
                let used = ensemble.last() - before;
                let told = take_events(&mut ensemble, &clients, &step.line);
                compare(step, &printed, &told, used, |session| {
                    ensemble.client_of(session).map_or("0x0", |index| clients[index])
                })
            }
        };
        difference.map(|difference| format!("step {number}, {} {}: {difference}", step.client, step.line))
    })
}

/// Runs a zkCli command, or applies `@cut`, `@back` or `@expire` to the client's connection.
fn play(ensemble: &mut Ensemble, index: usize, line: &str) -> Result<ConsoleOutput, String> {
    let happened = match line.trim() {
        "@cut" => ensemble.cut(index),
        "@back" => ensemble.reconnect(index),
        "@expire" => ensemble.expire(index),
        _ => {
            let left_out = |name: String| format!("“{name}” is a command of zkCli that is left out here");
            return ensemble.type_line(index, line).map_err(left_out);
        }
    };
    if happened { Ok(ConsoleOutput::default()) } else { Err("its connection is in no state for that".to_owned()) }
}

/// Takes the events that clients received, grouped by client. Sorts consecutive znode events after commands for which a
/// real server's order is arbitrary.
fn take_events(ensemble: &mut Ensemble, clients: &[&str], line: &str) -> Vec<String> {
    const BY_CHANCE: [&str; 6] = ["close", "connect", "@expire", "@back", "removewatches", "deleteall"];
    let mut told = ensemble.take_notifications();
    told.sort_by_key(|(index, _)| *index);
    let is_by_chance = line.split_whitespace().next().is_some_and(|word| BY_CHANCE.contains(&word));
    let mut told: Vec<String> = told.into_iter().map(|(index, event)| format!("{} {event}", clients[index])).collect();
    if is_by_chance {
        let of_one = |one: &String, next: &String| {
            one.contains('/') && next.contains('/') && one.split(' ').next() == next.split(' ').next()
        };
        told.chunk_by_mut(of_one).for_each(<[String]>::sort_unstable);
    }
    told
}

fn compare<'a>(
    step: &RecordedStep,
    printed: &ConsoleOutput,
    told: &[String],
    used: u64,
    owner: impl Fn(u64) -> &'a str,
) -> Option<String> {
    let texts = |what: &str, there: &str, here: &str| format!("{what} {there:?} there, and {here:?} here");
    // Recordings omit the trailing blank line that empty data produces.
    let here = printed.text.trim_end_matches('\n');
    if let Some(there) = step.prints.as_deref().filter(|there| there.trim_end_matches('\n') != here) {
        return Some(texts("prints", there, here));
    }
    let here = printed.stat.map(|stat| stat_of(&stat, owner)).unwrap_or_default();
    for (name, there) in step.stat.iter().flatten() {
        let there = there.as_str().map_or_else(|| there.to_string(), str::to_owned);
        let here = here.get(name.as_str()).map_or("nothing", String::as_str);
        if there != here {
            return Some(format!("{name} is {there} there, and {here} here"));
        }
    }
    if step.events != told {
        return Some(texts("events", &step.events.join(", "), &told.join(", ")));
    }
    let there = step.zxid_delta.filter(|there| *there != used)?;
    Some(format!("it took {there} transactions there, and {used} here"))
}

/// A Stat by zkCli's names.
fn stat_of<'a>(stat: &tree::Stat, owner: impl Fn(u64) -> &'a str) -> BTreeMap<&'static str, String> {
    BTreeMap::from([
        ("cZxid", stat.czxid.to_string()),
        ("mZxid", stat.mzxid.to_string()),
        ("pZxid", stat.pzxid.to_string()),
        ("cversion", stat.cversion.to_string()),
        ("dataVersion", stat.version.to_string()),
        ("aclVersion", stat.aversion.to_string()),
        ("ephemeralOwner", owner(stat.ephemeral_owner).to_owned()),
        ("dataLength", stat.data_length.to_string()),
        ("numChildren", stat.num_children.to_string()),
    ])
}
