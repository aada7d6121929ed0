//! # Paxos Playground: the guide to the house
//!
//! A page in which a consensus cluster runs, visibly, and lets itself be broken. Everything in it is one idea: a cluster is a **transition
//! system**, a [`crate::engine::world::World`] that lists the steps it allows and takes one. Who chooses the next step is another matter, and there are several who do:
//!
//! | driver | chooses by | for |
//! | --- | --- | --- |
//! | scheduler ([`sim`]) | virtual time, latencies and faults drawn from a seed | playing |
//! | hand ([`session`], from the page) | the person | clicks, keys |
//! | replay ([`session`]) | a recorded script | links, time travel, tests |
//! | search ([`check`]) | every choice | the page's *Check*, the command line's `check` |
//! | chaos ([`chaos`]) | draws from a seed, every fault among them | the page's *Check*, the command line's `chaos` |
//!
//! So whatever a person did *is* a script, a script *is* a link, and a link *is* a test.
//!
//! ## The rooms, in reading order
//!
//! - [`protocol`]: what one node does with one input: single-decree Paxos ([`crate::engine::node::synod`]), and a replicated log, under Multi-Paxos
//!   ([`crate::engine::node::multipaxos`]) and under Zab ([`crate::engine::node::zab`]); what clients of a log do is in
//!   [`crate::engine::node::clients`]. [`crate::engine::node::zookeeper`] is a second use of Zab's broadcast, beside the small store. It does not know that time exists, nor a network, nor chance, nor any other node's state.
//! - [`tree`]: ZooKeeper's data: nodes, versions, rights and watches, and how a wish becomes a transaction. It does not know that there are several servers.
//! - [`zookeeper`]: what ZooKeeper's users type, see and are told: a command line, what the client library keeps, and the recipes that clients can run by themselves, over a tree on which all servers agree.
//! - [`world`]: nodes, disks, the network (a bag or a set of messages, and connections in order) and the ghost ledger; `enabled`, `apply`, and the
//!   properties. It does not know when anything happens, nor who decides it.
//! - [`check`]: every schedule of a model, by a breadth-first search: of a world ([`crate::engine::search::Cluster`]), and of Lamport's specification, to hold the
//!   engine against TLC; what is asked of them, and what is taken for one. It does not know what a scenario is.
//! - [`sim`]: virtual time over a world: the clock, the scheduler, keyed draws, the record of one branch. It does not know
//!   captions, branches or people.
//! - [`scenario`]: the text format, the link codec, the gallery. It does not know how a run is looked at.
//! - [`chaos`]: runs with every fault, seed by seed, until one fails, and that one shrunk. A run of chaos is a scenario, and what it
//!   finds is offered as one, so it stands above `scenario`; it does not know sessions, which play what it found.
//! - [`session`]: the facade: commands in, views out; the cursor, branches, undo. It plays whatever protocol a scenario names: behind two traits, of a
//!   timeline and of a state, stand the protocols' own types (`session/reel.rs`), and each protocol says how it is looked at (`session/shown.rs`,
//!   `session/log.rs`, `session/zab.rs`). A second run may stand beside it on the same clock (`session/beside.rs`). It does not know any interface: the page, the JavaScript API and the tests use the same.
//! - [`i18n`]: all words that a person reads on the page and in pictures, in two languages.
//! - [`drawing`]: what is drawn of a run, and where: nodes, messages, the space-time diagram. The page and the pictures of `export` share it; it knows no browser.
//! - [`export`]: a run in formats that others read, pictures among them. It does not know who asks for them.
//! - `ui`: the page. It reads views and sends commands, and holds no rule of any protocol.
//! - `api`: the JavaScript API, and the checker for the page's worker (the search, and chaos), with boundary types of their own. It does not know the page.
//! - `src/bin`: where the page, the API and the checker start; a few lines each. They are three WebAssembly files, so that the page's first screen does not
//!   carry what only other people's scripts use or what is fetched when somebody asks for a check, and the other way round. (The page speaks with
//!   the checker in messages: `www/checker.js`, `www/checking.js`.) And the command line, `paxos-playground`, which is native: a file for
//!   each verb, with words of its own for what the session says in types.
//!
//! What makes files for a browser of this stands beside it: `site/` builds and serves the page as `Trunk.toml` and `index.html` describe it (so does
//! Trunk), `npm/` packs the API for those who install it, and `e2e/` tries what was built in three browsers.
//!
//! The page's own file is split in two once it is built: what the first screen needs, and the rest, which `www/boot.js` fetches once
//! that stands. Nothing in here knows of it: a function that moved leaves a stub that fetches it (the program in `split/`;
//! its `later.txt` names what moves). `./dev build` weighs the first screen and fails above its limit.
//!
//! Arrows point one way: `tree <- zookeeper <- protocol <- world <- check, sim <- scenario <- chaos <- session <- i18n <- drawing <- export <- ui, api <- bin`; `ui` and `api` never import each other.
//! `tests/layering.rs` holds that, and that the pure rooms read no clock, draw no chance and iterate over no hash map.
//!
//! ## How data walks through
//!
//! A click becomes a [`crate::engine::sim::Command`]; [`session::Session::execute`] adds it to the script of the branch shown; the [`crate::engine::sim::Timeline`] takes the
//! next step of the [`crate::engine::world::World`]; effects and reasons become events; a [`session::View`] of the new state goes back to the components.
//! There is no way back but through a command. To go to another moment the session takes the nearest keyframe and replays from there.
//!
//! Long runs: clients may ask by themselves (`src/sim/demand.rs`), and a run may have a million events. Of an event the timeline keeps only its moment;
//! what it looked like is worked out again, a block of events at a time, where somebody looks (`src/session/history.rs`). So the page asks a history for events one by one, and
//! draws a stretch of it.
//!
//! ## Things that hold everywhere
//!
//! - Nothing in `protocol`, `world`, `check`, `sim` and `chaos` depends on a clock, on chance, on input or output, or on the order of a hash. The same
//!   scenario gives the same digest natively and in wasm, for ever: [`crate::engine::node::Canonical`] projections are written by hand, and draws are
//!   SipHash under the seed. Golden values stand in the tests.
//! - What was chosen is judged on the [`crate::engine::world::Ledger`], not on what nodes believe.
//! - Everything that can grow has a bound, and whoever reaches it is told.

// The derive macros refer to this crate by name.
extern crate self as paxos_playground;

#[cfg(any(feature = "api", feature = "checker"))]
pub mod api;
pub mod chaos;
mod compat;
pub mod drawing;
pub mod engine;
#[cfg(any(feature = "page", feature = "cli"))]
pub mod explain;
#[cfg(feature = "export")]
pub mod export;
pub mod i18n;
#[cfg(feature = "page")]
pub mod page;
pub mod protocols;
pub mod scenario;
pub mod session;

#[doc(hidden)]
pub use crate::compat::root::*;
