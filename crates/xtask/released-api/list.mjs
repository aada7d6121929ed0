// @ts-check
// Reads and extends the list of promised items. The comment at the top of `promised.txt` describes the format.
import { FEATURE_SETS } from "./features.mjs";

/**
 * One thing that a program can rely on. A heading has no `owner`; a member's owner is the key of its heading.
 * `key` says what the fact is about, and stays the same when the signature changes.
 * @typedef {{ owner: string, key: string, text: string, tags: string[], level: number }} Fact
 */

const TAG = / \[(const|provided|default features|all features)\]/g;
/** A line can name several traits, if they have no parameters or conditions. */
const PLAIN_IMPLS = /^impl [\w:~]+(, [\w:~]+)*$/;

/** @param {string} owner @param {string} text */
export function keyOf(owner, text) {
  if (owner) return `${owner}: ${/^(?:.*?: )??(?:fn|const|type) \w+|^impl .*?(?= where |$)|^[\w.#[\]]+/.exec(text)?.[0]}`;
  const [, kind, path] = /^(\w+) ([\w:~*]*\w(?:!|\(\))?)/.exec(text) ?? [];
  if (!path) throw new Error(`the list has a line that is neither a heading nor indented: ${text}`);
  return kind === "fn" && !path.endsWith("()") ? `${path}()` : path;
}

/** @param {Fact} fact */
export const lineOf = ({ text, tags, level }) =>
  text + [...tags, ...(level > 0 ? [FEATURE_SETS[level].name] : [])].map((tag) => ` [${tag}]`).join("");

/** Whether a program that relies on `weaker` can rely on `stronger`. @param {Fact} stronger @param {Fact} weaker */
export const implies = (stronger, weaker) =>
  stronger.text === weaker.text && stronger.level <= weaker.level && weaker.tags.every((tag) => stronger.tags.includes(tag));

export class List {
  /** A key has several facts if a later line promised more. @type {Map<string, Fact[]>} */
  facts = new Map();
  /** The lines under each heading's key. The opening comment has the empty key. @type {Map<string, string[]>} */
  #blocks = new Map([["", []]]);

  /** @param {string} file The file's text. */
  constructor(file) {
    let heading = "";
    for (const line of file.split(/\r?\n/).filter(Boolean)) {
      const [isComment, isMember] = [line.startsWith("//"), line.startsWith(" ")];
      if (!isComment && !isMember) heading = keyOf("", line);
      this.#blocks.set(heading, [...(this.#blocks.get(heading) ?? []), line]);
      if (!isComment) this.#read(isMember ? heading : "", line.trim());
    }
  }

  /** @param {string} owner @param {string} line */
  #read(owner, line) {
    const allTags = [...line.matchAll(TAG)].map(([, tag]) => tag);
    const level = Math.max(0, FEATURE_SETS.findIndex(({ name }) => allTags.includes(name)));
    const tags = allTags.filter((tag) => tag !== FEATURE_SETS[level].name);
    const bare = line.replaceAll(TAG, "");
    for (const text of PLAIN_IMPLS.test(bare) ? bare.slice("impl ".length).split(", ").map((name) => `impl ${name}`) : [bare]) {
      const key = keyOf(owner, text);
      this.facts.set(key, [...(this.facts.get(key) ?? []), { owner, key, text, tags, level }]);
    }
  }

  /** Returns the file's text with lines for more facts. Every present line stays as it is. @param {Fact[]} facts */
  with(facts) {
    const blocks = new Map(this.#blocks);
    for (const fact of joinImpls(facts)) {
      const [key, line] = [fact.owner || fact.key, lineOf(fact)];
      const lines = blocks.get(key) ?? [];
      blocks.set(key, fact.owner ? [...lines, `  ${line}`] : [line, ...lines]);
    }
    return [...blocks.keys()].toSorted().flatMap((key) => blocks.get(key) ?? []).join("\n") + "\n";
  }
}

/** Gathers the plain impls of each type and level in one fact. @param {Fact[]} facts */
function joinImpls(facts) {
  /** @type {Map<string, Fact>} */
  const joined = new Map();
  for (const fact of facts) {
    const group = PLAIN_IMPLS.test(fact.text) ? `${fact.level} ${fact.owner}` : fact.key;
    const first = joined.get(group);
    joined.set(group, first ? { ...first, text: `${first.text}, ${fact.text.slice("impl ".length)}` } : fact);
  }
  return joined.values();
}
