// @ts-check
// Runs rustdoc once on each published crate and each internal crate below them.
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Crate } from "./crates.mjs";
import { FEATURE_SETS } from "./features.mjs";

const ROOT = "paxos-playground";
/** Programs may also depend on these packages. All others that the root uses are internal. */
const STANDALONE = ["paxos-playground-data", "paxos-playground-derive", "paxos-playground-runtime"];

/** @param {string} program @param {string[]} args */
const read = (program, args, env = process.env) => execFileSync(program, args, { encoding: "utf8", env, stdio: ["ignore", "pipe", "inherit"] });

/** Returns the features of each package that the root needs with these flags. @param {string[]} flags */
function dependencies(flags) {
  const tree = read("cargo", ["tree", "--locked", "--package", ROOT, "--edges=normal", "--prefix=none", "--format={p}|{f}|", ...flags]);
  return new Map(tree.trim().split("\n").map((line) => [line.split(" ")[0], line.split("|")[1].split(",")]));
}

/** Returns the crates, and the top modules of the published ones with the prefix of their paths. */
export function documentWorkspace() {
  const { packages, target_directory, workspace_root } = JSON.parse(read("cargo", ["metadata", "--no-deps", "--format-version=1"]));
  const trees = FEATURE_SETS.map(({ flags }) => dependencies(flags));
  /** @type {{ name: string, library: string }[]} */
  const ours = packages
    .filter((/** @type {any} */ { name }) => STANDALONE.includes(name) || trees.some((tree) => tree.has(name)))
    .map((/** @type {any} */ { name, targets }) => ({ name, library: targets.find((/** @type {any} */ it) => /lib|proc-macro/.test(it.kind)).name }));

  const output = (/** @type {string} */ name) => join(target_directory, "doc", name);
  // Without its HTML pages, cargo never takes an earlier run for this one.
  for (const name of ours.flatMap(({ library }) => [library, `${library}.json`])) rmSync(output(name), { recursive: true, force: true });
  const env = { ...process.env, RUSTDOC: fileURLToPath(new URL("rustdoc", import.meta.url)) };
  read("cargo", ["doc", "--quiet", "--locked", "--no-deps", "--lib", "--all-features", ...ours.map(({ name }) => `--package=${name}`)], env);

  const platform = ["doc", ...read("rustc", ["--print=cfg"]).split("\n")];
  const definitions = new Map();
  /** @type {[string, import("./crates.mjs").Item][]} */
  const roots = [];
  const crates = ours.map(({ name, library }) => {
    const isStandalone = STANDALONE.includes(name);
    const features = trees.map((tree) => tree.get(name) ?? (isStandalone ? [] : null));
    const options = features.map((names) => names && new Set([...platform, ...names.map((feature) => `feature="${feature}"`)]));
    const crate = new Crate(JSON.parse(readFileSync(output(`${library}.json`), "utf8")), definitions, { options, folder: workspace_root });
    if (isStandalone || name === ROOT) roots.push([isStandalone ? `${library}::` : "", crate.root]);
    return crate;
  });
  return { roots, crates };
}
