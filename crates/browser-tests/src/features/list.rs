//! The features, and how each interface reaches them.
//!
//! `{N}` stands for N times the scale, and `{FILE}` for the link to the end of that input. Scripts can call the
//! functions of `helpers.js`. For the API, `run` is `run.paxos` at its end, and `played` does the same for any input.

use Way::{Api, Command, Page, Viewer};

pub enum Way {
    Command(&'static str),
    Api(&'static str),
    Page(Visit),
    /// Drops this folder on the viewer of ZooKeeper's files.
    Viewer(&'static str),
}

pub struct Visit {
    /// A fragment, or the name of an input that is a page.
    pub address: &'static str,
    pub before: &'static str,
    /// Without it, the visit itself is timed, up to the end of `before`.
    pub timed: Option<&'static str>,
}

impl Way {
    pub fn interface(&self) -> &'static str {
        match self {
            Command(_) => "command line",
            Api(_) => "API",
            Page(_) | Viewer(_) => "page",
        }
    }
}

const DRAWN: &str = "await element('.flow-sheet path')";
const SHARE: &str = "await click('.share-button')";

const fn opening(address: &'static str, before: &'static str) -> Way {
    Page(Visit { address, before, timed: None })
}

const fn acting(address: &'static str, before: &'static str, timed: &'static str) -> Way {
    Page(Visit { address, before, timed: Some(timed) })
}

const fn in_run(timed: &'static str) -> Way {
    acting("#{run.paxos}", DRAWN, timed)
}

pub const FEATURES: &[(&str, &[Way])] = &[
    ("play a run", &[Command("run run.paxos"), Api("played('run.paxos')")]),
    (
        "open a link",
        &[Command("run #{run.paxos}"), Api("Playground.open('#{run.paxos}')"), opening("#{run.paxos}", DRAWN)],
    ),
    (
        "make a link",
        &[
            Command("link run.paxos"),
            Api("run.link(true)"),
            in_run("await click('.share-button'); await element('dialog')"),
        ],
    ),
    ("step back", &[Api("run.stepBack(); run.view()"), in_run("strike('ArrowLeft')")]),
    ("go to the start", &[Api("run.seek(0); run.view()"), in_run("strike('Home')")]),
    ("show the stage", &[in_run("await press('Stage')")]),
    ("lecture mode", &[in_run("Element.prototype.requestFullscreen = async () => {}; strike('l')")]),
    ("all messages", &[in_run("await click('.flow-all')")]),
    (
        "drop a message",
        &[
            Api("run.seek(100); run.execute('lose n1->n2 append'); run.seek(inputs.ends['run.paxos'])"),
            acting("#{run.paxos}", "await pointAtArrow()", "dropArrow()"),
        ],
    ),
    ("undo", &[acting("#{run.paxos}", "await pointAtArrow(); dropArrow()", "await click('.undo-tool')")]),
    (
        "why",
        &[
            Command("run run.paxos --why"),
            Api("run.why()"),
            in_run(
                "await click('.outcomes-button'); await click('#outcomes .menu-item:last-child'); await element('.dock li')",
            ),
        ],
    ),
    (
        "deciding messages",
        &[acting(
            "#{writes.paxos}",
            "await click('.flow-all[aria-pressed=false]')",
            "await click('.flow > .menu > .button'); await press('Mark the deciding')",
        )],
    ),
    (
        "the run as text",
        &[
            Command("run run.paxos --transcript"),
            Api("run.events()"),
            in_run("await click('#run-text'); await element('.run-text li')"),
        ],
    ),
    (
        "save the flow",
        &[
            Command("export writes.paxos --as diagram"),
            Api("played('writes.paxos').export('diagram')"),
            acting("#{writes.paxos}", SHARE, "await press('Picture'); await saved(() => press('Save picture'))"),
        ],
    ),
    (
        "save a PNG",
        &[
            Command("export writes.paxos --as diagram -o flow.png"),
            Api("await png(played('writes.paxos').export('diagram'))"),
        ],
    ),
    ("save the stage", &[Command("export run.paxos --as stage"), Api("run.export('stage')")]),
    ("save the logs", &[Command("export run.paxos --as log"), Api("run.export('log')")]),
    ("save panels", &[Command("export run.paxos --as panels"), Api("run.export('panels')")]),
    (
        "save an animation",
        &[
            Command("export short.paxos --as animation --to {40}"),
            Api("played('short.paxos').export('animation', { to: {40} })"),
        ],
    ),
    (
        "save a GIF",
        &[
            Command("export short.paxos --as gif -o run.gif"),
            acting(
                "#{short.paxos}",
                "await click('.share-button'); await press('Picture'); await press('Animation')",
                "await saved(() => press('Save picture'))",
            ),
        ],
    ),
    ("save Mermaid", &[Command("export short.paxos --as mermaid"), Api("played('short.paxos').export('mermaid')")]),
    ("refuse Mermaid", &[Command("!export run.paxos --as mermaid")]),
    ("save JSON", &[Command("export run.paxos --as json"), Api("run.export('json')")]),
    ("save ShiViz", &[Command("export short.paxos --as shiviz"), Api("played('short.paxos').export('shiviz')")]),
    (
        "overwrite stated disks",
        &[Command("run disks.paxos"), Api("played('disks.paxos')"), opening("#{disks.paxos}", DRAWN)],
    ),
    (
        "start from a state",
        &[
            Command("state state.txt --protocol raft"),
            acting("#raft-figure-seven", "await press('Edit the start')", "paste(inputs['state.txt'])"),
        ],
    ),
    (
        "plan a cluster",
        &[
            Command("survive raft-sites.paxos --seeds {3}"),
            opening("#plan/{raft-sites.paxos}", "await element('.plan-table')"),
        ],
    ),
    ("plan an ensemble", &[Command("survive zookeeper-sites.paxos --seeds {3}")]),
    (
        "mark a class",
        &[
            Command("mark task.paxos class.csv"),
            acting(
                "#{task.paxos}",
                "await click('.share-button'); await press('Mark a class'); await enter('#marking-list', inputs['class.csv'])",
                "await press('Mark'); await element('dialog tbody tr')",
            ),
        ],
    ),
    (
        "a page with figures",
        &[
            Command("run --strict tutorial.md"),
            opening("figures.html", "await until(() => window.isReady); await idle()"),
        ],
    ),
    ("read ZooKeeper's files", &[Command("data zookeeper"), Viewer("zookeeper")]),
    ("random runs", &[Command("chaos writes.paxos --seeds {100}")]),
    (
        "search",
        &[
            Command("check search.paxos --max-states {20000}"),
            acting(
                "#{duel.paxos}",
                "await click(':is(.tools-button, .tools-in-row)'); await press('Check'); await press('No, it can')",
                "await press('Start the check'); await until(() => document.body.textContent.includes('You guessed'))",
            ),
        ],
    ),
    ("search the specification", &[Command("spec paxos --acceptors 5 --values 2 --ballots 2 --max-states {50000}")]),
    (
        "test a script",
        &[
            Command("test script.paxos"),
            acting(
                "#{script.paxos}",
                "await press('Code')",
                "await click('#test-code'); await element('.test-card.is-bad')",
            ),
        ],
    ),
];
