// @ts-check
// Compares today's crates with the list.
import { FEATURE_SETS } from "./features.mjs";
import { implies, lineOf } from "./list.mjs";
import { describe } from "./names.mjs";
import { publicPaths } from "./paths.mjs";

/** @typedef {import("./list.mjs").List} List */
/** @typedef {import("./surface.mjs").Found} Found */

const OFFER = "or offer it for ever with `./dev test api --offer`";

/**
 * Returns sentences about the `breaks`, which nothing can excuse, and about the `leaks`, which are public but not in
 * the list. `additions` are the facts that offering would add. `hidden` names the members that are not promised.
 * @param {List} list
 * @param {[string, import("./crates.mjs").Item][]} roots The top modules, each with the prefix of its paths.
 * @param {import("./crates.mjs").Crate[]} crates
 */
export function compare(list, roots, crates) {
  const now = describe(publicPaths(roots), crates.flatMap((crate) => crate.impls), list);
  const unlisted = [...now.values()].filter(({ key }) => !list.facts.has(key));
  const closedTypes = unlisted.map((fact) => closedTypeRule(list, fact));
  const allowed = unlisted.filter((_, index) => !closedTypes[index]);
  const isNew = (/** @type {Found} */ fact) => !(list.facts.get(fact.key)?.some((it) => implies(it, fact)) ?? fact.hidden);
  return {
    breaks: [...brokenPromises(list, now), ...closedTypes.filter(Boolean)],
    leaks: allowed.map((fact) => leak(list, fact)).filter(Boolean),
    additions: [...now.values()].filter(isNew),
    hidden: allowed.filter(({ hidden, role }) => hidden && role !== "impl").map(({ key }) => key),
  };
}

/** @param {List} list @param {Map<string, Found>} now */
function* brokenPromises(list, now) {
  for (const was of [...list.facts.values()].flat()) {
    const is = now.get(was.key);
    // If a type is gone or needs a feature, one sentence is enough for all of its members.
    const owner = was.owner ? now.get(was.owner) : { level: 0 };
    if (!owner || (is && implies({ ...is, level: is.level > owner.level ? is.level : 0 }, was))) continue;
    if (!is) yield was.key.endsWith(": closed") ? `${was.owner} has gained #[non_exhaustive] or a private field` : `${was.key} is gone`;
    else if (is.level > was.level) yield `${was.key} is gone with ${FEATURE_SETS[is.level - 1].name}`;
    else yield `${was.key} has changed\n    was: ${lineOf(was)}\n    now: ${lineOf(is)}`;
  }
}

/** @param {List} list @param {Found} fact A fact that the list lacks. */
function closedTypeRule(list, { owner, key, text, role }) {
  const listed = list.facts.get(owner)?.[0];
  if (role === "closed" && listed) return `${owner} has become closed: make it #[non_exhaustive]`;
  if (role === "closed") return `${owner} is new and closed: keep it out of the public paths and signatures, or make it #[non_exhaustive]`;
  const isClosed = listed?.text.startsWith("trait ") || list.facts.has(`${owner}: closed`);
  // The fields of a #[non_exhaustive] variant do not belong to its enum.
  return role === "part" && isClosed && !/^\w+\./.test(text) ? `${owner} is closed, but has gained ${key.slice(owner.length + 2)}` : "";
}

/** A derived impl cannot be hidden, so a new impl is no leak. @param {List} list @param {Found} fact A fact that the list lacks. */
function leak(list, { owner, key, role, hidden }) {
  if (role === "heading") return key.startsWith("~") ? "" : `${key} is a new path: make it private or stop re-exporting it, ${OFFER}`;
  return hidden || role === "impl" || !list.facts.has(owner) ? "" : `${key} is a new member: make it pub(crate) or #[doc(hidden)], ${OFFER}`;
}
