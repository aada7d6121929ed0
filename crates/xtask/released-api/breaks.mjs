// @ts-check
import { readFileSync } from "node:fs";
import { publicPaths } from "./paths.mjs";
import { Surface } from "./surface.mjs";

/**
 * Compares two of rustdoc's JSON files. Returns a sentence for each change that could break a program.
 * @param {string} releasedFile @param {string} currentFile
 */
export function compare(releasedFile, currentFile) {
  const [released, current] = [releasedFile, currentFile].map((file) => JSON.parse(readFileSync(file, "utf8")));
  const [oldPaths, newPaths] = [publicPaths(released), publicPaths(current)];
  // Both sides call a type by the first path that they share, so moving or renaming it changes no signature.
  const shared = [...oldPaths.keys()].filter((path) => newPaths.has(path));
  const sharedFirst = (/** @type {Map<string, number>} */ paths) =>
    new Map([...shared, ...paths.keys()].map((path) => [path, /** @type {number} */ (paths.get(path))]));
  const [before, now] = [new Surface(released, sharedFirst(oldPaths)), new Surface(current, sharedFirst(newPaths))];
  return { checked: before.promises.size, breaks: [...brokenPromises(before, now), ...closedTypes(before, now)] };
}

/** @param {Surface} before @param {Surface} now */
function* brokenPromises(before, now) {
  for (const [name, was] of before.promises) {
    const is = now.promises.get(name);
    if (is === undefined) yield `${name} is gone`;
    else if (is !== was) yield `${name} has changed\n    was: ${was}\n    now: ${is}`;
  }
}

/** @param {Surface} before @param {Surface} now */
function* closedTypes(before, now) {
  for (const [name, was] of before.closed) {
    const members = now.closed.get(name);
    if (!members && now.promises.has(name)) yield `${name} has gained #[non_exhaustive] or a private field`;
    for (const added of members?.filter((member) => !was.includes(member)) ?? []) yield `${name} is closed, but has gained ${added}`;
  }
  for (const name of now.closed.keys()) {
    if (/^(struct|enum) /.test(name) && !before.promises.has(name)) yield `${name} is new: make it pub(crate) or #[non_exhaustive]`;
  }
}
