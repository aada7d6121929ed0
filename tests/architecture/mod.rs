//! The rules of the guide in `src/lib.rs`. The compiler cannot enforce them inside one crate, so these tests read the
//! sources.

mod source;

use source::{Source, defining_file};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// A folder may import only the folders of earlier rows. `protocols` and `compat` have rules of their own.
const LAYERS: &[&[&str]] = &[
    &["engine/node", "part.rs"],
    &["engine/world"],
    &["engine/sim", "engine/search"],
    &["scenario"],
    &["i18n/captions.rs"],
    &["chaos"],
    &["session"],
    &["i18n"],
    &["course", "authoring", "plan"],
    &["explain", "drawing"],
    &["export"],
    &["page/state", "api"],
    &["page/browser"],
    &["page/effects"],
    &["page/widgets"],
    &["page/panels"],
    &["page/controls"],
    &["page/screens"],
    &["page/mod.rs"],
    &["viewer"],
    &["bin"],
];

const REGISTRY: &str = "protocols/mod.rs";

/// The files that may name a protocol outside that protocol's folder, in addition to the registry. Remove entries;
/// never add one.
///
/// `compat/` is exempt because it keeps the paths of earlier releases working. Text shown to users may mention any
/// protocol.
const EXCEPTIONS: &[(&str, &[&str])] = &[
    // Public fields and variants in these files were released with protocol-specific types.
    ("session/views/data/mod.rs", &["synod", "zab", "zookeeper"]),
    ("scenario/ast.rs", &["synod", "zab"]),
    ("protocols/zab/reason.rs", &["zookeeper"]),
    // ZooKeeper runs on Zab.
    ("protocols/zookeeper/broadcast.rs", &["zab"]),
    // The guided path lists lessons by name.
    ("scenario/path.rs", &["zab"]),
    // These files declare the modules of ZooKeeper's panel and subcommand.
    ("page/panels/mod.rs", &["zookeeper"]),
    ("bin/paxos-playground/main.rs", &["zookeeper"]),
];

/// The maximum number of files outside a protocol's folder that may name it, including the registry.
const MAX_FILES_NAMING_A_PROTOCOL: usize = 5;

/// Asking whether a protocol runs code names the script protocol by another word. These are the most files outside its
/// folder that may ask, tests included. The constant is for the engine, which has no adapters. Never raise a limit.
const MAX_FILES_ASKING_FOR_CODE: [(&str, usize); 2] = [("runs_code", 15), ("RUNS_CODE", 8)];

/// The ways to reach a value that poses as another, each with the only file that may do so.
const DISGUISES: [(&str, &str); 2] =
    [("Expectation::Log", "src/scenario/assertion.rs"), ("carried_settings", "src/engine/node/variant.rs")];

/// The runtime of a user's code is a pure function, but in a browser it is a module of its own.
const RUNTIME_LOADER: &str = "protocols/script/runtime/browser.rs";
const BROWSER: &[&str] = &["yew", "web_sys", "js_sys", "wasm_bindgen", "wasm_bindgen_futures", "serde_wasm_bindgen"];

const IMPURE: &[&str] = &[
    "HashMap",
    "HashSet",
    "RandomState",
    "Instant",
    "SystemTime",
    "thread_rng",
    "rand",
    "getrandom",
    "println!",
    "print!",
    "eprintln!",
    "eprint!",
    "dbg!",
];

/// The files that hold the texts of lessons, beside the lessons' scenarios.
const LESSON_TEXTS: &[&str] = &[
    "course/algorithms.rs",
    "course/exercises/hints.rs",
    "course/levels/mod.rs",
    "course/outline.rs",
    "scenario/first.rs",
    "scenario/path.rs",
];
/// This module recognizes the names of colours in a user's values, and shows none of them.
const COLOR_NAMES: &str = "value_colors";

const MAX_LINES: usize = 600;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn files(folder: &Path, extensions: &[&str]) -> Vec<PathBuf> {
    let mut found: Vec<PathBuf> = fs::read_dir(folder)
        .expect("a folder")
        .map(|entry| entry.expect("an entry").path())
        .filter(|path| !path.ends_with("target") && !path.ends_with("node_modules"))
        .flat_map(|path| if path.is_dir() { files(&path, extensions) } else { vec![path] })
        .filter(|path| path.extension().is_some_and(|extension| extensions.iter().any(|known| extension == *known)))
        .collect();
    found.sort();
    found
}

/// Returns all files of `src/` except tests.
fn sources() -> Vec<Source> {
    let src = root().join("src");
    let read = |path: &PathBuf| {
        let file = path.strip_prefix(&src).expect("a source").to_string_lossy().replace('\\', "/");
        Source::parse(&file, &fs::read_to_string(path).expect("a text"))
    };
    files(&src, &["rs"]).iter().map(read).filter(|source| !source.file.contains("tests")).collect()
}

/// Returns the Rust files of `src/` and `tests/` that contain `text`, apart from these rules.
fn files_containing(text: &str) -> Vec<PathBuf> {
    let all = ["src", "tests"].into_iter().flat_map(|folder| files(&root().join(folder), &["rs"]));
    all.filter(|path| !path.starts_with(root().join("tests/architecture")))
        .filter(|path| fs::read_to_string(path).expect("a text").contains(text))
        .collect()
}

/// Returns the names of the folders that have a `spec.rs`.
fn protocols(sources: &[Source]) -> Vec<&str> {
    sources.iter().filter_map(|source| source.file.strip_prefix("protocols/")?.strip_suffix("/spec.rs")).collect()
}

fn belongs_to(file: &str, protocol: &str) -> bool {
    file.contains(&format!("/{protocol}/")) || protocol == "zookeeper" && file.starts_with("viewer/")
}

/// Maps each file to the files that it imports, ignoring imports from `compat/`.
fn import_graph(sources: &[Source]) -> BTreeMap<&str, BTreeSet<&str>> {
    let imports = |source: &Source| {
        let files = source.paths.iter().filter_map(|path| defining_file(sources, path));
        files.map(|index| sources[index].file.as_str()).filter(|file| !file.starts_with("compat/")).collect()
    };
    sources.iter().map(|source| (source.file.as_str(), imports(source))).collect()
}

fn layer(file: &str) -> Option<(usize, &'static str)> {
    let folder_in = |row: &[&'static str]| row.iter().copied().find(|folder| file.starts_with(folder));
    LAYERS.iter().enumerate().find_map(|(rank, row)| Some((rank, folder_in(row)?)))
}

fn upward_imports(sources: &[Source]) -> Vec<String> {
    let is_upward = |from: &str, to: &str| match (layer(from), layer(to)) {
        (Some((from_rank, from)), Some((to_rank, to))) => from != to && to_rank >= from_rank,
        _ => from.starts_with("engine/") && to.starts_with("protocols/"),
    };
    let edges = import_graph(sources).into_iter().flat_map(|(from, all)| all.into_iter().map(move |to| (from, to)));
    edges.filter(|(from, to)| is_upward(from, to)).map(|(from, to)| format!("{from} imports {to}")).collect()
}

/// Returns a shortest chain of imports.
fn chain(graph: &BTreeMap<&str, BTreeSet<&str>>, from: &str, to: &str) -> Option<String> {
    let (mut queue, mut seen) = (std::collections::VecDeque::from([(from, from.to_owned())]), BTreeSet::from([from]));
    while let Some((file, chain)) = queue.pop_front() {
        if file == to {
            return Some(chain);
        }
        queue.extend(
            graph[file].iter().filter(|next| seen.insert(next)).map(|next| (*next, format!("{chain} -> {next}"))),
        );
    }
    None
}

fn cycles_through_protocols(sources: &[Source]) -> Vec<String> {
    let (graph, protocols) = (import_graph(sources), protocols(sources));
    let is_shared = |file: &str| !protocols.iter().any(|protocol| belongs_to(file, protocol));
    let mut cycles = Vec::new();
    for (shared, imports) in graph.iter().filter(|(file, _)| is_shared(file)) {
        let chains = imports.iter().filter(|file| !is_shared(file)).filter_map(|file| chain(&graph, file, shared));
        cycles.extend(chains.map(|chain| format!("{shared} -> {chain}")));
    }
    cycles
}

/// Whether a part of the word starts with the protocol's name. `ZabWords` mentions Zab, but `linearizable` doesn't.
fn mentions(word: &str, protocol: &str) -> bool {
    let mut previous = ' ';
    word.char_indices().any(|(index, letter)| {
        let starts_part = !previous.is_ascii_alphabetic() || previous.is_lowercase() && letter.is_uppercase();
        previous = letter;
        let letters = word[index..].chars().filter(|sign| !"-_".contains(*sign)).map(|sign| sign.to_ascii_lowercase());
        starts_part && letters.take(protocol.len()).eq(protocol.chars())
    })
}

fn is_sentence(word: &str) -> bool {
    word.contains([' ', '。'])
}

fn misplaced_words(source: &Source) -> Vec<String> {
    let is_in = |folders: &[&str]| folders.iter().any(|folder| source.file.starts_with(folder));
    let is_misplaced = |word: &&String| {
        BROWSER.contains(&word.as_str())
            && (is_in(&["page/state"]) || !is_in(&["page", "viewer", "api", "bin", RUNTIME_LOADER]))
            || IMPURE.contains(&word.as_str()) && is_in(&["engine", "protocols", "chaos", "page/state"])
    };
    source.words.iter().filter(is_misplaced).map(|word| format!("{} uses {word}", source.file)).collect()
}

/// Finds translated texts by their Chinese half. Punctuation does not count, because parsers and layouts need it.
fn misplaced_texts(source: &Source) -> Vec<String> {
    let may_have_texts = LESSON_TEXTS.contains(&source.file.as_str())
        || match &source.module.iter().map(String::as_str).collect::<Vec<_>>()[..] {
            ["i18n", ..] | ["session", .., COLOR_NAMES] => true,
            ["protocols" | "viewer", rest @ ..] => rest.contains(&"words"),
            _ => false,
        };
    let is_chinese = |letter| ('\u{3400}'..='\u{9FFF}').contains(&letter);
    let texts = source.words.iter().filter(|word| !may_have_texts && word.contains(is_chinese));
    texts.map(|text| format!("{} has {text}: move it to i18n/ or to its protocol's words", source.file)).collect()
}

/// Reports markers of unfinished work and excessive length. The markers are split so that this file passes the check.
fn untidy(text: &str) -> Vec<String> {
    let markers = [["TO", "DO"], ["FIX", "ME"], ["XX", "X"]].map(|parts| parts.concat());
    let hand_written = text.lines().take_while(|line| !line.starts_with("// The rest of this file is generated"));
    let too_long = (hand_written.count() > MAX_LINES).then(|| format!("more than {MAX_LINES} lines"));
    // `mktemp` replaces a row of six letters X.
    let text = text.replace(&"X".repeat(6), "");
    markers.into_iter().filter(|marker| text.contains(marker)).chain(too_long).collect()
}

#[track_caller]
fn assert_none(problems: impl IntoIterator<Item = String>) {
    let problems: Vec<String> = problems.into_iter().collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_folder_imports_only_lower_layers() {
    let sources = sources();
    let is_exempt =
        |file: &str| ["protocols/", "compat/", "engine/mod.rs", "lib.rs"].iter().any(|name| file.starts_with(name));
    let unknown = sources.iter().filter(|source| layer(&source.file).is_none() && !is_exempt(&source.file));
    assert_none(unknown.map(|source| format!("{} is in no layer", source.file)));
    assert_none(upward_imports(&sources));
}

#[test]
fn no_import_cycle_joins_a_protocol_and_shared_code() {
    assert_none(cycles_through_protocols(&sources()));
}

#[test]
fn only_the_listed_files_name_a_protocol_outside_its_folder() {
    let sources = sources();
    assert!(protocols(&sources).contains(&"zab"));
    // A script is also a scenario's list of commands. The rule against import cycles still guards that protocol.
    for protocol in protocols(&sources).into_iter().filter(|protocol| *protocol != "script") {
        let outside =
            sources.iter().filter(|source| !belongs_to(&source.file, protocol) && !source.file.starts_with("compat/"));
        let naming =
            outside.filter(|source| source.words.iter().any(|word| !is_sentence(word) && mentions(word, protocol)));
        let found: BTreeSet<&str> = naming.map(|source| source.file.as_str()).collect();
        let exceptions = EXCEPTIONS.iter().filter(|(_, protocols)| protocols.contains(&protocol));
        let allowed: BTreeSet<&str> = exceptions.map(|(file, _)| *file).chain([REGISTRY]).collect();
        assert_none(found.difference(&allowed).map(|file| format!("{file} names {protocol}: use a trait instead")));
        assert_none(
            allowed.difference(&found).map(|file| format!("{file} no longer needs its exception for {protocol}")),
        );
        assert!(allowed.len() <= MAX_FILES_NAMING_A_PROTOCOL, "{protocol} has too many exceptions");
    }
}

#[test]
fn few_files_ask_whether_a_protocol_runs_code() {
    for (question, limit) in MAX_FILES_ASKING_FOR_CODE {
        let mut asking = files_containing(question);
        asking.retain(|path| !path.starts_with(root().join("src/protocols/script")));
        assert!((1..=limit).contains(&asking.len()), "ask the spec or an adapter instead of {question}: {asking:#?}");
    }
}

#[test]
fn only_one_file_knows_that_a_value_poses_as_another() {
    for (text, file) in DISGUISES {
        assert_eq!(files_containing(text), [root().join(file)], "{text}");
    }
}

#[test]
fn the_core_uses_no_browser_clock_chance_or_hash_order() {
    assert_none(sources().iter().flat_map(misplaced_words));
}

#[test]
fn texts_are_in_i18n_or_with_their_protocol_or_lesson() {
    assert_none(sources().iter().flat_map(misplaced_texts));
}

#[test]
fn files_are_short_and_finished() {
    for folder in ["src", "tests", "benches", "crates", "www", "npm"] {
        for path in files(&root().join(folder), &["rs", "js", "mjs", "ts"]) {
            let problems = untidy(&fs::read_to_string(&path).expect("a text"));
            assert_none(problems.iter().map(|problem| format!("{}: {problem}", path.display())));
        }
    }
}

#[test]
fn each_rule_finds_a_violation() {
    let sources = [
        ("engine/node/mod.rs", "use crate::session::View; use std::collections::HashMap;"),
        ("session/mod.rs", "pub use view::View; use yew::html;"),
        ("session/view.rs", "use crate::protocols::toy::spec::SPEC;"),
        ("protocols/toy/spec.rs", "use crate::session::View;"),
    ]
    .map(|(file, text)| Source::parse(file, text));
    assert_eq!(upward_imports(&sources), ["engine/node/mod.rs imports session/view.rs"]);
    assert_eq!(cycles_through_protocols(&sources), ["session/view.rs -> protocols/toy/spec.rs -> session/view.rs"]);
    assert_eq!(misplaced_words(&sources[0]), ["engine/node/mod.rs uses HashMap"]);
    assert_eq!(misplaced_words(&sources[1]), ["session/mod.rs uses yew"]);
    let page = [("page/state/mod.rs", "use crate::page::effects::Run; use yew::html;"), ("page/effects/mod.rs", "")];
    let page = page.map(|(file, text)| Source::parse(file, text));
    assert_eq!(upward_imports(&page), ["page/state/mod.rs imports page/effects/mod.rs"]);
    assert_eq!(misplaced_words(&page[0]), ["page/state/mod.rs uses yew"]);
    let texts = |file| misplaced_texts(&Source::parse(file, r#"f("承诺", "。"); mod tests { "蓝色" }"#)).len();
    assert_eq!(["chaos/words.rs", "protocols/toy/names.rs", "protocols/toy/words.rs"].map(texts), [1, 1, 0]);
    assert!(mentions("OfZab", "zab") && mentions("\"Multi-Paxos\"", "multipaxos") && !mentions("linearizable", "zab"));
    assert_eq!(untidy(&["// TO", "DO"].concat()).len(), 1);
    assert_eq!([MAX_LINES, MAX_LINES + 1].map(|lines| untidy(&"\n".repeat(lines)).len()), [0, 1]);
}
