// These cases use the real rustdoc, so they also fail if a new format of its JSON blinds the check.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { compare } from "./breaks.mjs";

const RELEASED = `
  #[derive(Clone)] pub enum Name { Paxos, Raft }
  const COUNT: usize = 2;
  impl Name { pub const ALL: [u8; COUNT] = [0; COUNT]; pub const fn rank(self, base: u8) {} }
  #[non_exhaustive] pub enum Open { Crash { node: u8 } }
  pub struct Vote { pub slot: u32 }
  pub struct Run { secret: u8 }
  pub trait Node { fn step(&self); fn rest(&self) {} }
  pub fn cast(vote: Vote) -> inner::Receipt { loop {} }
  mod inner { pub struct Receipt { pub tick: u16 } }
  mod compat { pub use crate::Name as OldName; }
  #[doc(hidden)] pub use compat::*;
  #[doc(hidden)] pub fn hidden(_: i8) {}`;

const folder = mkdtempSync(join(tmpdir(), "released-api-"));
process.on("exit", () => rmSync(folder, { recursive: true }));

function describe(side, input) {
  const options = ["-", "--edition=2024", "--crate-type=lib", "--crate-name=toy", "-o", join(folder, side)];
  execFileSync(fileURLToPath(new URL("rustdoc", import.meta.url)), options, { input });
  return join(folder, side, "toy.json");
}

const released = describe("released", RELEASED);

function check(title, old, replacement, expected) {
  test(title, () => {
    assert.equal(RELEASED.split(old).length, 2);
    const { breaks } = compare(released, describe("current", RELEASED.replace(old, replacement)));
    if (expected) assert.ok(breaks.some((sentence) => sentence.startsWith(expected)), breaks.join("\n"));
    else assert.deepEqual(breaks, []);
  });
}

check("a new variant", "Raft }", "Raft, Zab }", "enum Name is closed, but has gained Zab");
check("a new field", "u32", "u32, pub term: u8", "struct Vote is closed, but has gained term");
check("a new private field", "u32", "u32, term: u8", "struct Vote has gained");
check("a new field in a variant", "node: u8", "node: u8, at: u8", "variant Open::Crash is closed");
check("a longer array", "= 2", "= 3", "Name::ALL has changed");
check("a removed forward", "pub use crate::Name as OldName;", "", "OldName is gone");
check("a forward that a private item hides", "mod compat", "struct OldName; mod compat", "OldName is gone");
check("a forward to another type", "crate::Name as", "crate::Vote as", "OldName has changed");
check("an added non_exhaustive", "pub enum Name", "#[non_exhaustive] pub enum Name", "enum Name has gained");
check("a lost default", "rest(&self) {}", "rest(&self);", "trait Node is closed, but has gained rest");
check("a new supertrait", "trait Node", "trait Node: Send", "trait Node has changed");
check("a changed type", "u32", "u64", "Vote.slot has changed");
check("a changed hidden item", "i8", "i16", "hidden() has changed");
check("a change in a type without a path", "u16", "u8", "Receipt.tick has changed");
check("reordered variants", "Paxos, Raft", "Raft, Paxos", "Name::Paxos has changed");
check("a lost derive", "#[derive(Clone)]", "", "<Name as core::Clone> is gone");
check("a lost auto trait", "secret: u8", "secret: std::rc::Rc<u8>", "<Run as core::Send> is gone");
check("a lost const", "const fn", "fn", "Name::rank as a const fn is gone");
check("a new closed type", "mod compat", "pub enum New { One } mod compat", "enum New is new");

check("an open enum may grow", "node: u8 }", "node: u8 }, Pause");
check("a trait may gain a default", "fn step", "fn wake(&self) {} fn step");
check("private fields may change", "secret: u8", "other: u64, pub more: u8");
check("a parameter may be renamed", "base", "offset");
check("a type may move behind a forward", "pub struct Vote { pub slot: u32 }", "pub mod a { pub struct B { pub slot: u32 } } pub use a::B as Vote;");
