// @ts-check
// What the scripts that follow the recipes share. They run in the repository's root.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";

export const read = (/** @type {string} */ path) => readFileSync(path, "utf8");

export const LESSON = read("crates/browser-tests/recipes/lesson.md");
/** Set RECIPES_ARTICLE to see another text in every tool. */
export const ARTICLE = read(process.env.RECIPES_ARTICLE ?? "www/articles/zookeeper.md");

export const scenarioOf = (/** @type {string} */ page) => /```paxos\n([^]*?)```/.exec(page)?.[1] ?? "";

/** @param {string} file @param {string} text */
export function write(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Lets a command find the programs of a project. @param {string} project */
export function environmentIn(project) {
  return { ...process.env, PATH: join(project, "node_modules/.bin") + delimiter + process.env.PATH, ASTRO_TELEMETRY_DISABLED: "1", NEXT_TELEMETRY_DISABLED: "1" };
}

/** A recipe is a paragraph that starts with "**Tool**: " and names a file, followed by a code block. @param {string} document */
export function recipesIn(document) {
  const found = [...read(document).matchAll(/^\*\*(.+?)\*\*: ([^]*?)\n\n```\w+\n([^]*?)```/gm)];
  return Object.fromEntries(found.map(([, tool, said, text]) => [tool, { file: /`([^`]+\.\w+)`/.exec(said)?.[1] ?? "", text }]));
}
