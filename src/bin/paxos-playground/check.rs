//! `check FILE` searches every schedule of a scenario's cluster.

use super::cancellation::is_cancelled;
use super::describe;
use super::input::{self, InputFile, LocatedScenario};
use super::output::{self, CliError, CliOutcome};
use super::report::{LocatedReport, print_json};
use super::search_report::{CliSearchReport, ScheduleText, bound, default_bounds, search};
use super::verb::Verb;
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::engine::node as protocol;
use paxos_playground::engine::node::MAX_VALUE_CHARS;
use paxos_playground::engine::search::{Bounds, Cluster, MAX_REQUESTS, Question, SearchBudget, duel};
use paxos_playground::engine::world::{NetworkKind, Step, World};
use paxos_playground::i18n::omission::Wording;
use paxos_playground::protocols::ProtocolName;
use paxos_playground::protocols::log::KeyValue;
use paxos_playground::protocols::multipaxos::MultiPaxos;
use paxos_playground::protocols::synod::Synod;
use paxos_playground::protocols::synod::duel::Lasso;
use paxos_playground::protocols::zab::Zab;
use paxos_playground::protocols::zookeeper::ZooKeeper;
use paxos_playground::scenario::{
    Bilingual, Expectation, Scenario, ScenarioProtocol, Scheduled, ScriptLine, Statement, closest, format, quoted,
};
use paxos_playground::session::{CheckFrom, Session};
use std::ffi::OsString;
use std::time::Instant;

pub const VERB: Verb = Verb {
    name: "check",
    usage: "check FILE [--json] […]",
    summary: "Searches every schedule of a scenario's cluster for one that breaks a property.",
    help: &[HELP, input::HELP],
    options: &[
        "--property",
        "--can-choose",
        "--duel",
        "--max-states",
        "--max-depth",
        "--max-memory",
        "--no-symmetry",
        "--no-reduction",
        "--json",
        "--help",
    ],
    main,
};

const HELP: &str = "  --property WORD  asks for this alone (may be given several times): agreement, validity, one-value-per-ballot,
                   votes-safe, learned-chosen, or voting-step: every step is one of Lamport's Voting specification, or changes
                   nothing there. Of a log also nothing-skipped, fresh-reads, equal-states; under Zab, in place of those of votes, those of
                   primaries and their transactions: answered-kept, delivery-agreement and so on (a wrong word is answered with all of them). All of them, if it is left out: what fails first is told, and of what one step breaks the first.
                   Or can-decide: from every state, once all nodes are up and links whole, and with fresh ballots beyond what is
                   allowed, some schedule leads to a decision (one is played for each; if it fails, those that were tried do not)
  --can-choose VALUE
                   asks instead whether this value can be chosen, and how
  --duel           asks for no search but for a schedule on which nothing is ever decided: the first two nodes that are asked for
                   something never let each other finish. Its last steps, so many as \"cycle\" says in the object, can be repeated
                   for ever; the property is always-decides, which no protocol can promise
  --max-states N   sees at most so many different states
  --max-depth N    takes at most so many steps from the start
  --max-memory MB  takes at most so many megabytes for what it saw and what it has still to look at (8192, if left out)
  --no-symmetry    takes no states for one that differ only in which of several nodes that are never asked did what
  --no-reduction   takes no states for one that differ only in what can make no difference any more
  --json           prints exactly one object (in Markdown, {\"scenarios\": [{\"line\": 33, \"verdict\": …}, …]}):
                     {\"verdict\": \"holds\" | \"holds-within\" | \"violated\" | \"stopped\", \"property\": \"votes-safe\",
                      \"distinct\": 3205, \"generated\": 6288, \"depth\": 8, \"length\": 7, \"script\": [\"propose n1 \\\"blue\\\"\", …],
                      \"seconds\": 0.01, \"scenario\": \"paxos 1\\n…\"}
                   depth counts states, the initial one too; property, length and script are null where nothing is violated. Scenario, where there
                   is a script, is a text that plays it, with the copies that it needs: what was sent may be delivered again and again.
                   With --can-choose the property is can-choose, and the verdict \"holds\" (script and length are of the shortest
                   schedule to it), \"violated\" (it cannot be: every state was seen, and script and length are null) or \"stopped\"
                   (not within the bounds; nothing is known of the rest).
                   If the search finds no schedule and leaves out something that the scenario uses, the object also has
                     \"not_searched\": [{\"kind\": \"alter\", \"text\": \"altered messages (alter)\"}, …]
                   If the scenario's own run breaks a property that was asked for, the verdict is never \"holds\"

Every message that was sent may be delivered at any time, late, never or several times; each value that the scenario proposes may be asked for at any
time, once. What else may happen the scenario says: allow ballots 2 crashes 1 wipes 0 (one ballot for each proposer and nothing else, if it
says nothing), and as many crashes and wipes more as it has commands for them. Each wipe brings its own crash. The verdict is about that, and nothing more.
Its first line names what the scenario uses and the search leaves out: altered messages, more ballots, other branches, the bounds that a mistake needs.

Under Zab, what travels on connections arrives in order and once, unless a connection breaks (allow breaks 1), and “ballots” says how often each server may look
for a leader again. Who leads an oracle says, as the paper has it: at any time it may name any leader to any server, which is every election that there may be. A
schedule that is found is played with that oracle (election oracle): fire n2 naming n1.

A vote that should not have been cast breaks voting-step at once, and agreement later, if at all: ask for the property whose
shortest schedule you want to see.

Exit status: 0 nothing was found; 1 a property is violated; 2 bad input or usage; 130 it was called off with Ctrl-C, and says what it
had seen (a second Ctrl-C ends it at once).
";

#[derive(Default)]
struct CheckArgs {
    bounds: Bounds,
    file: Option<OsString>,
    /// The values of `--property`.
    questions: Vec<String>,
    goal: Option<String>,
    duel: bool,
    json: bool,
    without_symmetry: bool,
    unreduced: bool,
}

/// The work that remains for a scenario after validation.
enum PlannedCheck {
    /// Search the model to answer these questions.
    Search(Vec<Question>),
    /// The result is already known, because `--duel` needs no search.
    Done(CliSearchReport),
}

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let mut asked = CheckArgs { bounds: default_bounds(), ..CheckArgs::default() };
    while let Some(argument) = VERB.next(arguments)? {
        match argument {
            Short('h') | Long("help") => return VERB.print_help(),
            Long("json") => asked.json = true,
            Long("property") => asked.questions.push(validate_property(VERB.text("--property", arguments)?)?),
            Long("can-choose") => asked.goal = Some(VERB.text("--can-choose", arguments)?),
            Long(option @ ("max-states" | "max-depth" | "max-memory")) => {
                let option = format!("--{option}");
                bound(&mut asked.bounds, &option, &VERB, arguments)?;
            }
            Long("duel") => asked.duel = true,
            Long("no-symmetry") => asked.without_symmetry = true,
            Long("no-reduction") => asked.unreduced = true,
            Value(name) if asked.file.is_none() => asked.file = Some(name),
            other => return Err(VERB.unexpected(&other)),
        }
    }
    let input = input::read(asked.file.as_ref().ok_or_else(|| VERB.missing("FILE"))?)?;
    asked.validate()?;
    // Validate every scenario before printing any result.
    let tasks: Vec<_> = input.scenarios.iter().map(|placed| asked.task(placed, &input)).collect::<Result<_, _>>()?;
    let mut outcome = CliOutcome::Success;
    let mut reports = Vec::new();
    for (placed, task) in input.scenarios.iter().zip(tasks) {
        let found = asked.run(placed, task);
        outcome = outcome.and(found.outcome());
        if !asked.json {
            let place = if input.is_markdown { format!("{}:\n", input.location(placed)) } else { String::new() };
            output::print(&format!("{place}{}", found.to_text()))?;
        }
        reports.push(LocatedReport { line: placed.line, report: found });
        if is_cancelled() {
            break;
        }
    }
    if asked.json {
        print_json(&input, reports)?;
    }
    Ok(outcome)
}

impl CheckArgs {
    /// Validates the options against a scenario and plans its check.
    fn task(&self, placed: &LocatedScenario, input: &InputFile) -> Result<PlannedCheck, CliError> {
        let (place, protocol) = (input.location(placed), placed.scenario.settings.protocol);
        let questions = self.questions(protocol).map_err(|CliError(why)| CliError(format!("{place}: {why}")))?;
        if self.duel {
            return never_decides(&placed.scenario).map(PlannedCheck::Done);
        }
        match placed.scenario.requests().len() > MAX_REQUESTS {
            true => Err(CliError(format!("{place}: more than {MAX_REQUESTS} values are proposed."))),
            false => Ok(PlannedCheck::Search(questions)),
        }
    }

    /// Carries out the task with the scenario's protocol.
    fn run(&self, placed: &LocatedScenario, task: PlannedCheck) -> CliSearchReport {
        let questions = match task {
            PlannedCheck::Search(questions) => questions,
            PlannedCheck::Done(found) => return found,
        };
        match placed.scenario.settings.protocol {
            ProtocolName::Synod => self.run_search::<Synod>(placed, &questions),
            ProtocolName::MultiPaxos => self.run_search::<MultiPaxos<KeyValue>>(placed, &questions),
            ProtocolName::Zab => self.run_search::<Zab<KeyValue>>(placed, &questions),
            ProtocolName::ZooKeeper => self.run_search::<ZooKeeper>(placed, &questions),
        }
    }

    fn run_search<P: ScenarioProtocol>(&self, placed: &LocatedScenario, questions: &[Question]) -> CliSearchReport {
        let model = placed.scenario.model_of::<P>().expect("the protocol and the request count were validated");
        let model = self.configure(model.with_questions(questions.to_vec()));
        let order = model.symmetry_order();
        let found = search(model, self.bounds, |model, property, script| {
            let steps: Vec<_> = script.iter().map(|a_move| model.step(*a_move)).collect();
            let question = find_question(questions, property);
            let end = question.and_then(Expectation::answering);
            describe_schedule(&placed.scenario, &steps, end, question.and_then(describe::closing_caption))
        });
        let allow = placed.scenario.settings.allow;
        let omissions = || Session::new(placed.scenario.clone()).omissions(CheckFrom::Start, questions, allow);
        let found = found.with_omissions(Wording::with_keywords(P::NAME), omissions);
        found.with_remark(&symmetry(order)).with_remark(&allowed(&placed.scenario))
    }

    /// Translates the options into questions about this protocol.
    fn questions(&self, protocol: ProtocolName) -> Result<Vec<Question>, CliError> {
        let of_decisions = self.duel || self.goal.is_some();
        if of_decisions && protocol.keeps_log() {
            let option = if self.duel { "--duel" } else { "--can-choose" };
            let of = protocol.word();
            return Err(CliError(format!("{option} asks about single decisions, and this scenario is of “{of}”.")));
        }
        match (&self.goal, &self.questions[..]) {
            (None, []) => Ok(Question::all_of(protocol)),
            (None, words) => words.iter().map(|word| question(protocol, word)).collect(),
            (Some(value), []) => Ok(vec![Question::CanChoose(value_of(value)?)]),
            (Some(_), _) => Err(VERB.failure(TWO_QUESTIONS)),
        }
    }

    /// Rejects conflicting options and an invalid `--can-choose` value.
    fn validate(&self) -> Result<(), CliError> {
        match (self.duel, &self.goal, self.questions.is_empty()) {
            (true, Some(_), _) | (true, _, false) => {
                Err(VERB.failure("--duel is a question of its own; ask one at a time."))
            }
            (false, Some(_), false) => Err(VERB.failure(TWO_QUESTIONS)),
            (false, Some(value), true) => value_of(value).map(|_| ()),
            _ => Ok(()),
        }
    }

    /// Applies `--no-symmetry` and `--no-reduction`.
    fn configure<P: ScenarioProtocol>(&self, model: Cluster<P>) -> Cluster<P> {
        let model = if self.without_symmetry { model.without_symmetry() } else { model };
        if self.unreduced { model.unreduced() } else { model }
    }
}

/// Finds the question with this keyword.
fn find_question<'a>(questions: &'a [Question], word: &str) -> Option<&'a Question> {
    questions.iter().find(|question| question.word() == word)
}

/// Builds a livelock between the first two nodes that receive requests.
fn never_decides(scenario: &Scenario) -> Result<CliSearchReport, CliError> {
    let started = Instant::now();
    let requests = scenario.requests();
    let first = requests.first();
    let rival = first.and_then(|(node, _)| requests.iter().find(|(other, _)| other != node));
    let (Some(first), Some(rival)) = (first, rival) else {
        return Err(VERB.failure("a duel needs two nodes that are asked for something."));
    };
    let start = World::<Synod>::new(scenario.settings.config(), NetworkKind::Bag);
    let none = || VERB.failure("these two decide something, or do not come to repeat themselves.");
    let Lasso { prefix, cycle, rounds_later } = duel(&start, [first.clone(), rival.clone()]).ok_or_else(none)?;
    let steps: Vec<_> = prefix.iter().chain(&cycle).cloned().collect();
    let schedule = describe_schedule(scenario, &steps, Some(Expectation::NothingChosen), None);
    Ok(CliSearchReport::never_decides(schedule, cycle.len(), rounds_later, started.elapsed()))
}

const TWO_QUESTIONS: &str = "--can-choose and --property are two questions; ask one at a time.";

fn value_of(text: &str) -> Result<protocol::Value, CliError> {
    let no_value = |_| VERB.failure(&format!("“{text}” is no value: 1 to {MAX_VALUE_CHARS} characters."));
    protocol::Value::new(text).map_err(no_value)
}

/// Returns `word` if it names a property of any protocol.
fn validate_property(word: String) -> Result<String, CliError> {
    let mut words: Vec<&str> = Vec::new();
    for question in ProtocolName::ALL.into_iter().flat_map(Question::without_argument) {
        if !words.contains(&question.word()) {
            words.push(question.word());
        }
    }
    if words.contains(&word.as_str()) {
        return Ok(word);
    }
    Err(VERB.failure(&match closest(&word, &words) {
        Some(meant) => format!("there is no property “{word}”. Did you mean “{meant}”?"),
        None => format!("there is no property “{word}”. There are: {}.", words.join(", ")),
    }))
}

fn question(protocol: ProtocolName, word: &str) -> Result<Question, CliError> {
    Question::from_word(protocol, word).ok_or_else(|| {
        let words: Vec<_> = Question::without_argument(protocol).iter().map(Question::word).collect();
        let of = protocol.word();
        CliError(format!("“{word}” is no property of the protocol “{of}”. There are: {}.", words.join(", ")))
    })
}

/// Returns a line about the symmetry reduction, or an empty string if there was none.
fn symmetry(order: usize) -> String {
    match order {
        1 => String::new(),
        _ => format!(
            "States that {order} orders of the nodes that are never asked make of each other are taken for one: at most {order} times fewer.\n"
        ),
    }
}

const ELECTED: &str = "An oracle elects: at any time it may name any leader to any server.\n";

/// Describes the requests and faults that the search allowed.
fn allowed(scenario: &Scenario) -> String {
    let SearchBudget { ballots, crashes, wipes, breaks } = scenario.allowance();
    let is_connected = scenario.settings.protocol.broadcasts();
    let network = match is_connected {
        false => "any loss, delay and duplication".to_owned(),
        true => format!(
            "breaks of connections in all: {breaks}; any delay, and of what travels on its own any loss and duplication"
        ),
    };
    let (begun, elected) = match is_connected {
        false => ("ballots of each node", ""),
        true => ("how often each server may look for a leader again", ELECTED),
    };
    let requests: Vec<String> =
        scenario.requests().iter().map(|(node, value)| format!("{node} {}", quoted(value.as_str()))).collect();
    let requests = if requests.is_empty() { "nothing".to_owned() } else { requests.join(", ") };
    format!(
        "Allowed: proposing {requests}; {begun}: {ballots}; crashes in all: {crashes}; wiped disks in all: {wipes}; {network}.\n{elected}"
    )
}

/// Formats a schedule as a list of steps, and as a scenario that ends with the expectation `end` and `caption`.
fn describe_schedule<P: ScenarioProtocol>(
    scenario: &Scenario,
    steps: &[Step<P>],
    end: Option<Expectation>,
    caption: Option<Bilingual>,
) -> ScheduleText {
    match scenario.of_schedule(&[], steps, end) {
        Ok(Scheduled { mut scenario, places }) => {
            let said = caption.map(|words| ScriptLine { at: None, what: Statement::Caption(words), line: 0 });
            scenario.body.extend(said);
            let text = format(&scenario);
            ScheduleText { lines: Scheduled { scenario, places }.lines(), scenario: Some(text) }
        }
        Err(unplayable) => ScheduleText { lines: vec![unplayable.to_string()], scenario: None },
    }
}
