// @ts-check
// `./dev test api [--offer] [--hidden]`: compares the crates with `promised.txt`.
import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { compare } from "./breaks.mjs";
import { List } from "./list.mjs";
import { documentWorkspace } from "./workspace.mjs";

const FILE = new URL("promised.txt", import.meta.url);

const { values: options } = parseArgs({ options: { offer: { type: "boolean" }, hidden: { type: "boolean" } } });
const list = new List(readFileSync(FILE, "utf8"));
const { roots, crates } = documentWorkspace();
const { breaks, leaks, additions, hidden } = compare(list, roots, crates);
const problems = options.offer ? breaks : [...breaks, ...leaks];

if (options.hidden) for (const member of hidden.toSorted()) console.log(`hidden ${member}`);
const counts = `${list.facts.size} promises, ${crates.length} crates, ${hidden.length} hidden members that are not promised`;
console.log(`test the promise to programs ... ${problems.length > 0 ? "FAILED" : "ok"} (${counts})`);
for (const sentence of problems) console.log(`  ${sentence}`);
if (problems.length > 0) process.exitCode = 1;
else if (options.offer) {
  writeFileSync(FILE, list.with(additions));
  console.log(`Added ${additions.length} promises to promised.txt. Read the difference before you commit it.`);
}
