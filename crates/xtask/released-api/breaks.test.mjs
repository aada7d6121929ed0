// These cases use the real rustdoc, so they also fail if a new format of its JSON blinds the check.
// Each case is a module in two crates, `toy` and the internal `low`, so two runs of rustdoc describe them all.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { compare } from "./breaks.mjs";
import { Crate } from "./crates.mjs";
import { List } from "./list.mjs";

/** The features of both crates, for each set of features. */
const FEATURES = [[], ['feature="cli"'], ['feature="cli"', 'feature="page"']];
const sources = { low: [], toy: [] };
let crates;

/** Adds a version of the crates, and returns a function that compares it with a list. `LOW` is its module in `low`. */
function version(toy, low = "") {
  const name = `v${sources.toy.length}`;
  sources.toy.push(`pub mod ${name} {\n${toy.replaceAll("LOW", `low::${name}`)}\n}`);
  sources.low.push(`pub mod ${name} {\n${low}\n}`);
  return (list) => {
    const { root } = crates[1];
    const module = root.crate.items(root.inner.module.items).find((item) => item.name === name);
    return compare(new List(list), [["", module]], crates);
  };
}

function documentAll() {
  const folder = mkdtempSync(join(tmpdir(), "released-api-"));
  process.on("exit", () => rmSync(folder, { recursive: true }));
  const run = (program, ...args) =>
    execFileSync(program, ["--edition=2024", "--crate-type=lib", ...FEATURES[2].map((it) => `--cfg=${it}`), ...args], { cwd: folder });
  for (const [name, modules] of Object.entries(sources)) writeFileSync(join(folder, `${name}.rs`), modules.join("\n"));
  run("rustc", "low.rs", "--emit=metadata", "--cap-lints=allow");
  const definitions = new Map();
  return Object.keys(sources).map((name) => {
    run(fileURLToPath(new URL("rustdoc", import.meta.url)), `${name}.rs`, "--extern=low=liblow.rmeta", "-o", ".");
    const json = JSON.parse(readFileSync(join(folder, `${name}.json`), "utf8"));
    return new Crate(json, definitions, { options: FEATURES.map((set) => new Set(set)), folder });
  });
}

const offer = (compareWith, list = "") => new List(list).with(compareWith(list).additions);

function replaceOnce(text, old, replacement) {
  assert.equal(text.split(old).length, 2, old);
  return text.replace(old, replacement);
}

/** The cases wait here until all versions are documented. */
const cases = [];

/** Returns a function that adds a case: an edit of `current`, and the start of the sentence that it must cause. */
function edits(released, current = released) {
  const before = version(released);
  return (title, old, replacement, expected) => {
    const now = version(...replaceOnce(current, old, replacement).split("// low"));
    cases.push([title, () => {
      const { breaks, leaks } = now(offer(before));
      const sentences = [...breaks, ...leaks.map((leak) => `leak: ${leak}`)];
      if (expected) assert.ok(sentences.some((sentence) => sentence.startsWith(expected)), sentences.join("\n"));
      // A case that only leaks can be offered.
      if (!expected || expected.startsWith("leak")) assert.deepEqual(expected ? breaks : sentences, []);
    }]);
  };
}

let check = edits(`
  #[derive(Clone)] pub enum Name { Paxos, Raft }
  const COUNT: usize = 2;
  impl Name { pub const ALL: [u8; COUNT] = [0; COUNT]; pub const fn rank(self, base: u8) {} }
  #[non_exhaustive] pub enum Open { Crash { node: u8 } }
  pub struct Vote { pub slot: u32 }
  pub struct Run { secret: u8 }
  pub trait Node { fn step(&self); fn rest(&self) {} }
  pub fn cast(vote: Vote) -> inner::Receipt { loop {} }
  mod inner { pub struct Receipt { pub tick: u16 } }
  mod compat { pub use super::Name as OldName; }
  #[doc(hidden)] pub use compat::*;
  #[doc(hidden)] pub fn hidden(_: i8) {}`);

check("a new variant", "Raft }", "Raft, Zab }", "Name is closed, but has gained Zab");
check("a new field", "u32", "u32, pub term: u8", "Vote is closed, but has gained .term");
check("a new hidden field", "u32", "u32, #[doc(hidden)] pub term: u8", "Vote is closed, but has gained .term");
check("a new private field", "u32", "u32, term: u8", "Vote has gained");
check("a new field in a variant", "node: u8", "node: u8, at: u8", "Open: Crash has changed");
check("a longer array", "= 2", "= 3", "Name: const ALL has changed");
check("a removed forward", "pub use super::Name as OldName;", "", "OldName is gone");
check("a forward that a private item hides", "mod compat", "struct OldName; mod compat", "OldName is gone");
check("a forward to another type", "super::Name as", "super::Vote as", "OldName has changed");
check("an added non_exhaustive", "pub enum Name", "#[non_exhaustive] pub enum Name", "Name has gained");
check("a lost default", "rest(&self) {}", "rest(&self);", "Node: fn rest has changed");
check("a new required method", "fn step", "#[doc(hidden)] fn wake(&self); fn step", "Node is closed, but has gained fn wake");
check("a new supertrait", "trait Node", "trait Node: Send", "Node has changed");
check("a changed type", "u32", "u64", "Vote: .slot has changed");
check("a changed hidden item", "i8", "i16", "hidden() has changed");
check("a change in a type without a path", "u16", "u8", "~Receipt: .tick has changed");
check("reordered variants", "Paxos, Raft", "Raft, Paxos", "Name: Paxos has changed");
check("a lost derive", "#[derive(Clone)]", "", "Name: impl Clone is gone");
check("a lost auto trait", "secret: u8", "secret: std::rc::Rc<u8>", "Run: impl Send is gone");
check("a lost const", "const fn", "fn", "Name: fn rank has changed");
check("a new closed type", "mod compat", "pub enum New { One } mod compat", "New is new and closed");

check("an open enum may grow", "node: u8 }", "node: u8 }, Pause", "leak: Open: Pause is a new member");
check("a trait may gain a default", "fn step", "fn wake(&self) {} fn step", "leak: Node: fn wake is a new member");
check("private fields may change", "secret: u8", "other: u64, pub more: u8", "leak: Run: .more is a new member");
check("a method may gain a default", "step(&self);", "step(&self) {}");
check("a parameter may be renamed", "base", "offset");
check("a type may move behind a forward", "pub struct Vote { pub slot: u32 }", "mod a { pub struct B { pub slot: u32 } } pub use a::B as Vote;");

const UNCUT = `
  pub trait Node { type Message; }
  #[derive(Clone)] pub struct Vote { pub slot: u32 }
  pub struct Run { secret: u8 }
  type Pair<T> = (T, Vote);
  trait Rules {}
  trait Draw {}
  impl Draw for Vote {}
  impl Run {
    pub fn votes(&self) -> Pair<u8> { loop {} }
    pub fn end(self) -> inner::Receipt { loop {} }
    pub fn play<R: Rules>(rules: R) {}
  }
  mod inner { pub struct Receipt { pub tick: u16 } }
  impl Node for Run { type Message = Vote; }
  pub mod steps { pub fn first() {} }`;

check = edits(UNCUT, `
  pub use LOW::{Ballot as Vote, Run};
  pub trait Node { type Message; }
  impl Node for Run { type Message = Vote; }
  pub mod steps { pub use LOW::steps::first; }
  // low
  mod private { #[derive(Clone)] pub struct Ballot { pub slot: u32 } }
  pub use private::*;
  #[non_exhaustive] pub struct Run { #[doc(hidden)] pub secret: u8 }
  pub type Pair<T> = (T, Ballot);
  pub trait Laws { fn apply(&self); }
  pub trait Draw { fn draw(&self) {} }
  impl Draw for Ballot {}
  pub struct Internal { pub any: u8 }
  impl From<Internal> for Run { fn from(_: Internal) -> Self { loop {} } }
  pub struct Slip { pub tick: u16 }
  impl Run {
    pub fn votes(&self) -> Pair<u8> { loop {} }
    pub fn end(self) -> Slip { loop {} }
    pub fn play<R>(rules: R) where R: Laws {}
    #[doc(hidden)] pub fn internal(&self) -> Internal { loop {} }
  }
  pub mod steps { pub fn first() {} pub fn second() {} }`);

check("types may move to an internal crate and change their names there", "pub any", "pub other");
check("a changed signature in an internal crate", "fn first()", "fn first(_: u8)", "steps::first() has changed");
check("a changed field in an internal crate", "u32", "u64", "Vote: .slot has changed");
check("a changed alias in an internal crate", "(T, Ballot)", "(Ballot, T)", "Run: fn votes has changed");
check("a change in a renamed type without a path", "u16", "u8", "~Receipt: .tick has changed");
check("a lost impl for a type of another crate", "impl Node for Run { type Message = Vote; }", "", "Run: impl Node is gone");
check("a lost re-export", "Vote, Run};", "Vote}; use LOW::Run;", "Run is gone");
check("a struct that loses its last private field", "#[non_exhaustive]", "", "Run has become closed");
check("a leaked path", "Vote, Run}", "Vote, Run, Draw}", "leak: Draw is a new path");
check("a leaked hidden path", "pub trait Node", "#[doc(hidden)] pub use LOW::Draw; pub trait Node", "leak: Draw is a new path");
check("a path that a glob leaks", "steps::first", "steps::*", "leak: steps::second() is a new path");
check("a path that a module leaks", "pub mod steps { pub use LOW::steps::first; }", "pub use LOW::steps;", "leak: steps::second() is");
check("a leaked field", "#[doc(hidden)] pub secret", "pub secret", "leak: Run: .secret is a new member");
check("a closed type that a new method leaks", "#[doc(hidden)] pub fn", "pub fn", "~Internal is new and closed");
check("a method of an internal crate behind a feature", "pub fn end", '#[cfg(feature = "cli")] pub fn end', "Run: fn end is gone with no");

check = edits(`
  #[derive(Clone)] pub struct Run(u8);
  macro_rules! make { () => { pub fn made() {} } }
  make!();
  mod more {
    impl super::Run { pub fn end(self) {} }
  }
  impl Run { pub fn begin(self) {} }
  pub mod steps { pub fn first() {} }
  pub use steps::first as start;
  #[cfg(any(feature = "page", feature = "cli"))] pub fn print() {}`);

const PAGE = '#[cfg(feature = "page")]';
check("a type behind a feature", "#[derive(Clone)]", `${PAGE} #[derive(Clone)]`, "Run is gone with default features");
check("a module behind a feature", "pub mod", `${PAGE} pub mod`, "steps::first() is gone with default features");
check("a forward behind a feature", "pub use", `${PAGE} pub use`, "start() is gone with default features");
check("an impl in a module behind a feature", "mod more", `${PAGE} mod more`, "Run: fn end is gone with default features");
check("a private module may need a feature", "impl Run", `${PAGE} mod page {\n  }\n  impl Run`);
check("a derive behind a feature", "derive(Clone)", 'cfg_attr(feature = "cli", derive(Clone))', "Run: impl Clone is gone with no features");
check("a macro call behind a feature", "make!();", `${PAGE}\nmake!();`, "made() is gone with default features");
check("an item that leaves the default features", "any(", "all(", "print() is gone with default features");
check("an item may need fewer features", 'any(feature = "page", feature = "cli")', "not(test)");

const small = version(`#[derive(Clone)] pub struct Run(u8); impl Run { ${PAGE} pub fn end(self) {} }`);
const grown = version(`
  #[derive(Clone, Debug)] pub struct Run(u8);
  impl Run { pub const fn end(self) {} pub fn log(&self) -> Log { loop {} } #[doc(hidden)] pub fn peek() -> inner::Peek { loop {} } }
  #[non_exhaustive] pub struct Log { pub length: u8 }
  mod inner { pub struct Peek; }`);

cases.push(["offering only adds lines, and leaves out hidden members", () => {
  const before = offer(small, "// A comment.");
  const after = offer(grown, before);
  const kept = after.split("\n").filter((line) => before.split("\n").includes(line));
  assert.equal(kept.join("\n"), before);
  assert.deepEqual(grown(after), { breaks: [], leaks: [], additions: [], hidden: ["Run: fn peek"] });
  assert.doesNotMatch(after, /peek/i);
  const lost = small(after).breaks.toSorted();
  assert.deepEqual(lost, ["Log is gone", "Run: fn end is gone with default features", "Run: fn log is gone", "Run: impl Debug is gone"]);
}]);

cases.push(["a hidden member in the list is promised", () => {
  assert.match(grown(`${offer(grown)}  fn peek() -> u8`).breaks.join(), /^Run: fn peek has changed/);
}]);

crates = documentAll();
for (const [title, body] of cases) test(title, body);
