//! Paxos Playground runs a consensus cluster and lets users break it. This page is the guide to the code.
//!
//! A cluster is a state machine, the [`World`](engine::world::World). It lists the steps that are possible, such as
//! delivering a message or crashing a node, and applies one. The simulator picks steps by virtual time, the user picks
//! them with commands, and the model checker tries all of them. A run is therefore fully described by its settings, its
//! seed and its commands. That description is a *scenario*, and a link is a compressed scenario.
//!
//! # The folders, in reading order
//!
//! | folder | contents |
//! | --- | --- |
//! | [`engine::node`] | the trait [`Protocol`](engine::node::Protocol): a node turns an input into effects |
//! | [`engine::world`] | nodes, disks and the network; the ledger of all votes, and the safety properties |
//! | [`engine::sim`] | virtual time, seeded latencies, commands and faults, and the timeline of one branch |
//! | [`engine::search`] | the model checker, a breadth-first search of all schedules |
//! | [`protocols`] | the registry and one folder per protocol; start with [`protocols::synod`] |
//! | [`scenario`] | the text format, links and the gallery |
//! | [`chaos`] | random runs with faults, *Test*, and the shrinking of a failed run |
//! | [`session`] | one run with its cursor, branches and undo: commands go in, plain-data views come out |
//! | [`i18n`] | the shared texts, in English and Chinese |
//! | [`course`] | the lessons, exercises, quiz and levels; their search; the marking of a class |
//! | `plan` | the outages that a layout of sites survives: *Plan a cluster* and `survive` |
//! | `authoring` | completion, fixes, and the lines that the editor writes for an author |
//! | `explain` | the sentences that say why an event happened |
//! | [`drawing`] | the geometry of the stage (the picture of the cluster) and of the space-time diagram |
//! | `export` | one module per file format |
//! | `page`, `api` | the Yew page; the JavaScript API and the checker's worker |
//! | `viewer` | the page that opens a real ZooKeeper's files |
//! | `bin` | the entry points of four WebAssembly files, and the command line |
//!
//! A folder imports only folders above it in this table, except for the protocols' [adapters](#a-protocol). `chaos`
//! may also import `i18n/captions.rs`. `compat` keeps released names alive for other people's programs; don't use it.
//!
//! | outside `src/` | contents |
//! | --- | --- |
//! | `www` | styles, scripts and the code editor; the site serves `www/api/paxos.js` as `www/paxos.js` |
//! | `npm` | the package of the JavaScript API |
//! | `crates/derive` | the derive macros |
//! | `crates/script-runtime` | the sandbox for users' JavaScript |
//! | `crates/zookeeper-files` | the reader of a real ZooKeeper's files |
//! | `crates/plain-pages` | the program that writes the lessons, the article and the manual as HTML |
//! | `crates/xtask` | the program behind `./dev` |
//! | `crates/browser-tests`, `crates/fuzz` | the browser tests and the fuzz targets |
//! | `crates/compare-raft`, `tests/real-zookeeper` | the comparisons with other implementations |
//!
//! # Terms
//!
//! | term | meaning |
//! | --- | --- |
//! | moment | a tick and a count of events within it, written `61+1` |
//! | cursor, frontier | the moment that the user sees, and the moment up to which a branch has been simulated |
//! | mistake, `Variant` | an implementation bug that a scenario switches on |
//! | comparison run, `beside` | a second run of the same script, with another protocol or mistake |
//! | move, goal | in an exercise, a learner's command and an expectation to meet |
//! | tour, stop, detour | a run with questions, a point where it waits, and a wrong answer's mistake played beside it |
//! | token, hull, ladder | on the stage: a message, an outline around nodes, and the votes reported to a proposer |
//!
//! # Following a dropped message
//!
//! 1. The user clicks a message and chooses *Drop*. `page/panels/stage/actions.rs` has attached a
//!    [`Command::Drop`](engine::sim::Command::Drop) to that button.
//! 2. `page/state/run/mod.rs` passes the command to [`Session::execute`](session::Session::execute). Unless the command
//!    is impossible, the session adds a line to the current branch's script, its list of commands. If the user is
//!    looking at the past, the session opens a new branch first.
//! 3. The [`Timeline`](engine::sim::Timeline) advances to that line. `engine/sim/execute.rs` finds the message by its
//!    name and calls `lose` in `engine/sim/simulation.rs`.
//! 4. `lose` applies `Action::Drop` to the world, which removes the message and tells no node. If the message was on a
//!    connection, the action is `Action::Break`: the whole connection breaks, and both ends notice later.
//! 5. `session/views/build_view.rs` turns the resulting `SimEventKind::Lost` into an [`EventView`](session::EventView),
//!    and `Session::view` returns the new state as a [`View`](session::View). The page renders both. `explain` supplies
//!    the sentence, and `drawing` places the cross.
//!
//! # Following a click on an answer
//!
//! 1. The button in `page/screens/guide/question.rs` sends `TourAction::Reply` to the `RunController` in
//!    `page/effects/mod.rs`, which calls `update` in `page/state/playground.rs`.
//! 2. `page/state/tour/mod.rs` records the reply and starts playback towards the question's verdict. The state cannot
//!    reach the browser, so `update` returns two effects: save the course's progress, and request a frame.
//! 3. The controller performs the effects and hands the new `PageState` to `page/screens/app.rs`, which renders it.
//! 4. Each frame comes back as another action. `page/state/playback/driver.rs` advances the session until it reaches
//!    the tour's stop, where `page/screens/guide/narrator.rs` shows the verdict.
//!
//! # Following an opened link
//!
//! 1. `www/page/boot.js` loads the page. `page/state/route/navigation.rs` passes the address's fragment to
//!    [`Session::open`](session::Session::open) in `session/record.rs`, unless the fragment names a screen of the
//!    course or the tab has a saved run to restore.
//! 2. [`scenario::link`] verifies the checksum and inflates the text, and [`scenario::parse()`] reads it. A short
//!    address such as `#duel` takes its text from the gallery instead.
//! 3. `session/history/any_timeline.rs` creates a timeline for the scenario's protocol. The rest of the session uses it
//!    through a trait object.
//! 4. The session replays each branch and shows the moment in the link. It reports a digest that differs from the
//!    link's. The timeline keeps occasional copies of the state, called keyframes, so a later seek replays only from
//!    the nearest one.
//!
//! # Rules
//!
//! - The engine, the protocols and chaos use no clock, system randomness, I/O or hash order. A scenario has the same
//!   digest on every platform and in every release, so the bytes that [`Canonical`](engine::node::Canonical) writes
//!   must never change.
//! - Properties are checked on the [`Ledger`](engine::world::Ledger), which records every vote even if a node forgets.
//! - Shared code names no protocol. It asks the protocol's spec, or calls a trait through `with_protocol!`.
//! - Translated texts are in `i18n`, in the `words` of a protocol or the viewer, or with their lesson.
//! - Everything that can grow has a limit, and a message for the user who reaches it.
//!
//! `tests/architecture` checks the imports, the purity, the naming of protocols and where the texts are.
//!
//! # After an edit
//!
//! `./dev test src/engine/sim/sends.rs` runs the tests of one file. `CONTRIBUTING.md` lists the other test commands.
//!
//! A release build splits the page's WebAssembly into a core and parts: one for each protocol, and those in `part.rs`.
//! `page/state/parts.rs` says which parts an address or an action needs. If a download exceeds its limit,
//! `target/split-report.txt` shows why each function is in its part.
//!
#![doc = include_str!("extending.md")]

#[cfg(any(feature = "api", feature = "checker"))]
pub mod api;
#[cfg(feature = "page")]
mod authoring;
#[cfg(any(feature = "page", feature = "checker"))]
mod checker_messages;
mod compat;
#[cfg(feature = "page")]
pub mod page;
mod released;
#[cfg(feature = "page")]
#[doc(hidden)]
pub mod viewer;
#[cfg(any(feature = "page", feature = "cli"))]
mod zookeeper_files;

#[doc(hidden)]
pub use crate::compat::root::*;
pub use crate::released::*;
