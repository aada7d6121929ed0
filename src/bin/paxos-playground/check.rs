//! `check FILE` searches every schedule of a scenario's cluster.

use super::cancellation::is_cancelled;
use super::describe;
use super::goal::{ballots_name, check_goals};
use super::input::{self, InputFile, LocatedScenario};
use super::output::{self, CliError, CliOutcome};
use super::report::{LocatedReport, print_json};
use super::search_report::{CliSearchReport, ScheduleText, bound, default_bounds, search};
use super::threads;
use super::verb::{Verb, word_list};
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::engine::node::{self, MAX_VALUE_CHARS};
use paxos_playground::engine::search::{
    Bounds, Cluster, MAX_REQUESTS, Question, Saturated, ScheduleLimits, SearchBudget, ThreadSafe,
};
use paxos_playground::engine::world::Step;
use paxos_playground::i18n::omission::Wording;
use paxos_playground::protocols::ProtocolName;
use paxos_playground::scenario::{
    Bilingual, Expectation, ProtocolVisitor, Scenario, ScenarioProtocol, Scheduled, ScriptLine, Statement, Unplayable,
    closest, format, quoted,
};
use paxos_playground::session::{CheckFrom, GoalOptions, Session};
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
        "--goal",
        "--duel",
        "--max-states",
        "--max-depth",
        "--max-memory",
        "--max-timeouts",
        "--no-late-messages",
        "--threads",
        "--no-symmetry",
        "--no-reduction",
        "--json",
        "--help",
    ],
    main,
};

const HELP: &str = r#"  --property WORD   checks only this property from the list below; may be repeated.
                    By default, all but can-decide are checked and the first violation is reported.
                    voting-step: every step is allowed by Lamport's Voting specification.
                    can-decide: every state can still reach a decision once all faults heal and
                    fresh ballots are allowed. Only some schedules are tried from each state.
  --can-choose VALUE
                    finds the shortest schedule that chooses VALUE
  --goal            finds moves that solve the scenario's exercise (ask … moves N). Without an
                    exercise, finds a state in which all of the scenario's expectations hold.
                    The JSON has the verdicts of --can-choose, and the keys property, goals, states,
                    length, script, shortest, model_solution, allowed, seconds and scenario.
  --duel            builds a schedule in which the first two proposers preempt each other forever.
                    It violates always-decides, which no protocol can guarantee. In the JSON,
                    "cycle" is the number of final steps that repeat.
  --max-states N    stops after N distinct states
  --max-depth N     searches at most N steps from the start
  --max-memory MB   stops at this memory use (default: 8192)
  --max-timeouts N  tries only schedules in which timers fire at most N times in all
  --no-late-messages
                    tries only schedules in which each message arrives before the next timeout or
                    request, or never. Messages on a connection may still be late.
                    These two options reach deep violations sooner, but can miss others: the
                    verdict is never "holds", and a shorter schedule may exist.
  --threads N       the number of threads (default: one for each core); changes only the time taken
  --no-symmetry     keeps states apart that differ only by swapping nodes that receive no requests
  --no-reduction    keeps states apart that differ only in details that no longer matter, or in
                    messages that a node can send again at any time
  --json            prints one JSON object:
                      {"verdict": "holds" | "holds-within" | "violated" | "stopped",
                       "property": "votes-safe", "distinct": 3205, "generated": 6288,
                       "depth": 8, "length": 7, "script": ["propose n1 \"blue\"", …],
                       "seconds": 0.01, "scenario": "paxos 1\n…"}
                    depth counts states, including the initial one. property, length and script are
                    null if nothing is violated. scenario replays the script, and duplicates any
                    message that is delivered more than once.
                    "shortest": false is added if the search for the shortest schedule hit a bound,
                    or left out schedules.
                    With --can-choose, "holds" means reachable, "violated" means unreachable, and
                    "stopped" means not reached within the bounds.
                    If no schedule is found, the scenario's unsearched features are listed:
                      "not_searched": [{"kind": "alter", "text": "altered messages (alter)"}, …]
                    The verdict is never "holds" if the scenario's own run breaks a checked property.
                    For Markdown: {"scenarios": [{"line": 33, "verdict": …}, …]}

The search may delay, drop or duplicate any message, and may propose each of the scenario's values
once at any time. A line such as “allow ballots 2 crashes 1 wipes 0” sets the other limits. The
default is one ballot per proposer. The scenario's own crashes and wipes are added, and each wipe
includes a crash. The verdict applies only within these limits. Its first line names anything that
the scenario uses but the search omits, such as altered messages, more ballots or other branches.

Messages on a connection arrive once and in order, unless the connection breaks (allow breaks 1).
If the protocol supports “election oracle”, the search uses it: the oracle may name any leader to
any server at any time, and “ballots” limits the new elections per server.

An illegal vote breaks voting-step at once, but breaks agreement later or never. Use --property to
get the shortest schedule for a particular property.

Exit status: 0 nothing was found; 1 a property is violated or the goal is unreachable;
2 invalid input or usage; 130 cancelled with Ctrl-C, after printing the partial result
(a second Ctrl-C exits at once).
"#;

#[derive(Default)]
struct CheckArgs {
    bounds: Bounds,
    limits: ScheduleLimits,
    threads: Option<usize>,
    file: Option<OsString>,
    /// The values of `--property`.
    questions: Vec<String>,
    goal: Option<String>,
    /// Whether `--goal` was given.
    seeks_expectations: bool,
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

struct PlannedSearch<'a> {
    options: &'a CheckArgs,
    questions: Vec<Question>,
}

impl ProtocolVisitor for PlannedSearch<'_> {
    type Output = CliSearchReport;

    fn visit<P: ScenarioProtocol + ThreadSafe>(self, scenario: &Scenario) -> CliSearchReport {
        self.options.run_search::<P>(scenario, &self.questions)
    }
}

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let mut args = CheckArgs { bounds: default_bounds(), ..CheckArgs::default() };
    while let Some(argument) = VERB.next(arguments)? {
        match argument {
            Short('h') | Long("help") => return VERB.print_help_with(&ProtocolName::ALL.map(property_help).concat()),
            Long("json") => args.json = true,
            Long("property") => args.questions.push(validate_property(VERB.text("--property", arguments)?)?),
            Long("can-choose") => args.goal = Some(VERB.text("--can-choose", arguments)?),
            Long(option @ ("max-states" | "max-depth" | "max-memory")) => {
                let option = format!("--{option}");
                bound(&mut args.bounds, &option, &VERB, arguments)?;
            }
            Long("max-timeouts") => args.limits.max_timeouts = Some(VERB.number("--max-timeouts", arguments)?),
            Long("no-late-messages") => args.limits.no_late_messages = true,
            Long("threads") => args.threads = Some(threads::parse(&VERB, arguments)?),
            Long("goal") => args.seeks_expectations = true,
            Long("duel") => args.duel = true,
            Long("no-symmetry") => args.without_symmetry = true,
            Long("no-reduction") => args.unreduced = true,
            Value(name) if args.file.is_none() => args.file = Some(name),
            other => return Err(VERB.unexpected(&other)),
        }
    }
    let input = input::read(args.file.as_ref().ok_or_else(|| VERB.missing("FILE"))?)?;
    args.validate()?;
    if args.seeks_expectations {
        return check_goals(&input, args.goal_options(), args.json);
    }
    threads::start(&VERB, args.threads)?;
    // Validate every scenario before printing any result.
    let tasks: Vec<_> = input.scenarios.iter().map(|located| args.task(located, &input)).collect::<Result<_, _>>()?;
    let mut outcome = CliOutcome::Success;
    let mut reports = Vec::new();
    for (located, task) in input.scenarios.iter().zip(tasks) {
        let found = args.run(located, task);
        outcome = outcome.and(found.outcome());
        if !args.json {
            let location = if input.is_markdown { format!("{}:\n", input.location(located)) } else { String::new() };
            output::print(&format!("{location}{}", found.to_text()))?;
        }
        reports.push(LocatedReport { line: located.line, report: found });
        if is_cancelled() {
            break;
        }
    }
    if args.json {
        print_json(&input, reports)?;
    }
    Ok(outcome)
}

impl CheckArgs {
    fn goal_options(&self) -> GoalOptions {
        let mut options = GoalOptions::default();
        (options.bounds, options.without_symmetry, options.unreduced) =
            (self.bounds, self.without_symmetry, self.unreduced);
        options
    }

    /// Validates the options against a scenario and plans its check.
    fn task(&self, located: &LocatedScenario, input: &InputFile) -> Result<PlannedCheck, CliError> {
        let (location, protocol) = (input.location(located), located.scenario.settings.protocol);
        let questions = self.questions(protocol).map_err(|CliError(why)| CliError(format!("{location}: {why}")))?;
        if self.duel {
            return never_decides(&located.scenario).map(PlannedCheck::Done);
        }
        match located.scenario.requests().len() > MAX_REQUESTS {
            true => Err(CliError(format!("{location}: more than {MAX_REQUESTS} values are proposed."))),
            false => Ok(PlannedCheck::Search(questions)),
        }
    }

    /// Carries out the task with the scenario's protocol.
    fn run(&self, located: &LocatedScenario, task: PlannedCheck) -> CliSearchReport {
        match task {
            PlannedCheck::Search(questions) => {
                located.scenario.visit_protocol(PlannedSearch { options: self, questions })
            }
            PlannedCheck::Done(found) => found,
        }
    }

    fn run_search<P: ScenarioProtocol + ThreadSafe>(
        &self,
        scenario: &Scenario,
        questions: &[Question],
    ) -> CliSearchReport {
        let model = scenario.model_of::<P>().expect("the protocol and the request count were validated");
        let model = self.configure(model.with_questions(questions.to_vec()));
        let order = model.symmetry_order();
        let describe = |property: &str, steps: Vec<Step<P>>| {
            let question = find_question(questions, property);
            let end = question.and_then(Expectation::answering);
            describe_schedule(scenario.of_schedule(&[], &steps, end), question.and_then(describe::closing_caption))
        };
        // Saturation changes what a step is, so it cannot honour a bound on the depth.
        let saturates = P::NAME.keeps_log() && !self.unreduced && self.bounds.max_depth == u32::MAX;
        let saturated = saturates.then(|| Saturated::new(model.clone())).flatten();
        let search_shortest = || {
            search(model, self.bounds, |model, property, script| {
                describe(property, script.iter().map(|a_move| model.step(*a_move)).collect())
            })
        };
        let found = match saturated {
            Some(model) => {
                let remarks = SATURATED.to_owned() + &symmetry(model.symmetry_order());
                search(model, self.bounds, |model, property, script| describe(property, model.steps_of(script)))
                    .with_remark(&remarks)
                    .shortened_by(search_shortest)
            }
            None => search_shortest(),
        };
        let allow = scenario.settings.allow;
        let omissions = || Session::new(scenario.clone()).omissions(CheckFrom::Start, questions, allow);
        let found = found.with_omissions(Wording::with_keywords(P::NAME), omissions).with_limits(self.limits);
        let advice = if found.is_cut_short() { MANY_MACHINES } else { "" };
        found.with_remark(&symmetry(order)).with_remark(&allowed(scenario, self.limits)).with_remark(advice)
    }

    /// Returns the properties or the goal that the options select. Fails if they do not apply to this protocol.
    fn questions(&self, protocol: ProtocolName) -> Result<Vec<Question>, CliError> {
        let of_decisions = self.duel || self.goal.is_some();
        if of_decisions && protocol.keeps_log() {
            let option = if self.duel { "--duel" } else { "--can-choose" };
            let of = protocol.word();
            return Err(CliError(format!("{option} applies only to single decisions, but this scenario uses “{of}”.")));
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
        if self.seeks_expectations && (self.duel || self.goal.is_some() || !self.questions.is_empty()) {
            return Err(VERB.failure("--goal cannot be combined with --property, --can-choose or --duel."));
        }
        if !self.limits.allow_all() && (self.seeks_expectations || self.duel || self.goal.is_some()) {
            return Err(VERB.failure(LIMITED_GOAL));
        }
        match (self.duel, &self.goal, self.questions.is_empty()) {
            (true, Some(_), _) | (true, _, false) => {
                Err(VERB.failure("--duel cannot be combined with --property or --can-choose."))
            }
            (false, Some(_), false) => Err(VERB.failure(TWO_QUESTIONS)),
            (false, Some(value), true) => value_of(value).map(|_| ()),
            _ => Ok(()),
        }
    }

    /// Applies the limits on schedules, `--no-symmetry` and `--no-reduction`.
    fn configure<P: ScenarioProtocol>(&self, model: Cluster<P>) -> Cluster<P> {
        let model = model.with_limits(self.limits);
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
        return Err(VERB.failure("a duel needs two nodes that propose a value."));
    };
    let none = || VERB.failure("no duel was found: the two proposers reach a decision or never repeat a state.");
    let livelock = scenario.livelock([first.clone(), rival.clone()]).ok_or_else(none)?;
    let schedule = describe_schedule(livelock.schedule, None);
    Ok(CliSearchReport::never_decides(schedule, livelock.cycle_steps, livelock.rounds_later, started.elapsed()))
}

const TWO_QUESTIONS: &str = "--can-choose and --property cannot be combined.";

const LIMITED_GOAL: &str =
    "--max-timeouts and --no-late-messages cannot be combined with --goal, --can-choose or --duel.";

fn value_of(text: &str) -> Result<node::Value, CliError> {
    let no_value =
        |_| VERB.failure(&format!("“{text}” is not a valid value: it must have 1 to {MAX_VALUE_CHARS} characters."));
    node::Value::new(text).map_err(no_value)
}

fn property_words(protocol: ProtocolName) -> Vec<&'static str> {
    Question::without_argument(protocol).iter().map(Question::word).collect()
}

fn property_help(protocol: ProtocolName) -> String {
    word_list(&format!("Properties of {}", protocol.word()), &property_words(protocol))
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
        None => format!("there is no property “{word}”. Expected one of: {}.", words.join(", ")),
    }))
}

fn question(protocol: ProtocolName, word: &str) -> Result<Question, CliError> {
    Question::from_word(protocol, word).ok_or_else(|| {
        let words = property_words(protocol);
        let of = protocol.word();
        CliError(format!("“{word}” is not a property of the protocol “{of}”. Expected one of: {}.", words.join(", ")))
    })
}

/// Returns a line about the symmetry reduction, or an empty string if there was none.
fn symmetry(order: usize) -> String {
    match order {
        1 => String::new(),
        _ => format!(
            "Symmetry merged states across {order} orders of the nodes that receive no requests, giving up to {order} times fewer states.\n"
        ),
    }
}

const SATURATED: &str = "Steps that only send messages were taken at once, and do not count towards the depth.\n";

const MANY_MACHINES: &str =
    "To search further, on many machines, export the scenario for TLC: paxos-playground export FILE --as tla\n";

const ELECTED: &str = "An oracle picks the leader: at any time it may name any leader to any server.\n";

/// Describes the requests and faults that the search allowed.
fn allowed(scenario: &Scenario, limits: ScheduleLimits) -> String {
    let SearchBudget { ballots, crashes, wipes, breaks } = scenario.allowance();
    let is_connected = scenario.settings.protocol.has_connections();
    let network = match (is_connected, limits.no_late_messages) {
        (false, false) => "any loss, delay and duplication".to_owned(),
        (false, true) => "any loss; delay and duplication until the next timeout or request".to_owned(),
        (true, false) => {
            format!("connection breaks: {breaks}; any delay, and any loss and duplication outside connections")
        }
        (true, true) => format!(
            "connection breaks: {breaks}; any delay on connections; outside them, any loss, and delay and duplication \
             until the next timeout or request"
        ),
    };
    let timeouts = limits.max_timeouts.map_or_else(String::new, |max| format!("timeouts: {max}; "));
    let begun = ballots_name(scenario.settings.protocol);
    let elected = if is_connected { ELECTED } else { "" };
    let requests: Vec<String> =
        scenario.requests().iter().map(|(node, value)| format!("{node} {}", quoted(value.as_str()))).collect();
    let requests = if requests.is_empty() { "nothing".to_owned() } else { requests.join(", ") };
    format!(
        "Allowed: proposing {requests}; {begun}: {ballots}; crashes: {crashes}; wiped disks: {wipes}; {timeouts}{network}.\n{elected}"
    )
}

/// Formats a schedule as a list of steps, and as a scenario that ends with `caption`.
fn describe_schedule(schedule: Result<Scheduled, Unplayable>, caption: Option<Bilingual>) -> ScheduleText {
    match schedule {
        Ok(Scheduled { mut scenario, places }) => {
            let said = caption.map(|words| ScriptLine { at: None, what: Statement::Caption(words), line: 0 });
            scenario.body.extend(said);
            let text = format(&scenario);
            ScheduleText { lines: Scheduled { scenario, places }.lines(), scenario: Some(text) }
        }
        Err(unplayable) => ScheduleText { lines: vec![unplayable.to_string()], scenario: None },
    }
}
