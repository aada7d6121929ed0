// @ts-check
// Finds the features that an item needs. rustdoc runs once, with all features, and records each `#[cfg]` that held.
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

/** @typedef {import("./crates.mjs").Item} Item */
/** @typedef {import("./crates.mjs").Span} Span */

/**
 * `options` has a crate's `cfg` options, such as `feature="cli"`, for each of `FEATURE_SETS`. It has null where the
 * crate is not built. The paths of the sources start at `folder`.
 * @typedef {{ options: (Set<string> | null)[], folder: string }} Builds
 */

/** Each set contains those before it. The *level* of an item is the index of the first set that has the item. */
export const FEATURE_SETS = [
  { name: "no features", flags: ["--no-default-features"] },
  { name: "default features", flags: [] },
  { name: "all features", flags: ["--all-features"] },
];

/** Evaluates the predicate at the start of `tokens`, and consumes it. @param {string[]} tokens @param {Set<string>} options @returns {boolean} */
function holds(tokens, options) {
  const word = tokens.shift() ?? "";
  if (!word.endsWith("(")) return word === "true" || options.has(word.replace(/\s*=\s*/, "="));
  const values = [];
  while (tokens.length > 0 && tokens[0] !== ")") values.push(holds(tokens, options));
  tokens.shift();
  return word === "any(" ? values.includes(true) : word === "not(" ? !values[0] : !values.includes(false);
}

/** Turns rustdoc's record of an item's `#[cfg]` attributes back into a predicate. @param {string} trace */
function predicateOf(trace) {
  return trace
    .replaceAll(/NameValue \{ name: "(\w+)", value: (?:Some\(("[^"]*")\)|None)[^}]*\}/g, (_, name, value) => (value ? `${name}=${value}` : name))
    .replaceAll(/Bool\((\w+), .*?\(#\d+\)\)/g, "$1")
    .replaceAll(/, [^,]*\(#\d+\)/g, "")
    .replace("#[attr = CfgTrace", "all")
    .replaceAll(/\b(Any|All|Not)\(/g, (word) => word.toLowerCase());
}

/** @param {Span | null} outer @param {Span | null} inner */
function contains(outer, inner) {
  const order = (/** @type {number[]} */ a, /** @type {number[]} */ b) => a[0] - b[0] || a[1] - b[1];
  return outer && outer.filename === inner?.filename && order(outer.begin, inner.begin) <= 0 && order(inner.end, outer.end) <= 0;
}

export class Features {
  /** @type {Map<number, Item>} */
  #modules = new Map();
  /** @type {Map<Item, number>} */
  #levels = new Map();
  /** @type {Map<string, string[]>} */
  #sources = new Map();
  #builds;
  #gated;

  /** @param {Item[]} items @param {Builds} builds */
  constructor(items, builds) {
    this.#builds = builds;
    for (const item of items) for (const child of item.inner.module?.items ?? []) this.#modules.set(child, item);
    const gated = items.filter((item) => item.inner.module && this.level(item) > 0);
    this.#gated = gated.map((module) => ({ module, span: module.span && this.#withBody(module.span) }));
  }

  /** Returns the level of an item. For a member, the caller must add the level of its type or impl. @param {Item} item @returns {number} */
  level(item) {
    let level = this.#levels.get(item);
    if (level === undefined) {
      // A module does not list its impls.
      const around = item.inner.impl
        ? this.#gated.filter(({ span }) => contains(span, item.span)).map(({ module }) => module)
        : [this.#modules.get(item.id)];
      const predicates = this.#predicates(item).map((text) => text.match(/\w+\(|\w+(\s*=\s*"[^"]*")?|\)/g) ?? []);
      const lacking = this.#builds.options.findLastIndex((options) => !options || predicates.some((it) => !holds([...it], options)));
      level = Math.max(Math.min(lacking + 1, FEATURE_SETS.length - 1), ...around.map((module) => (module ? this.level(module) : 0)));
      this.#levels.set(item, level);
    }
    return level;
  }

  /** @param {Item} item @returns {string[]} */
  #predicates(item) {
    const traces = item.attrs.filter((attribute) => attribute.other?.startsWith("#[attr = CfgTrace("));
    // rustdoc records neither the condition of a derive nor that of a macro call. Both stand right before the span.
    const written = /#\[cfg_attr\(([^\]]*)$|#\[cfg\(([^\]]*)\)\]\s*$/.exec(this.#textBefore(item.span));
    return [...traces.map((attribute) => predicateOf(attribute.other)), ...(written ? [written[1] ?? written[2]] : [])];
  }

  /** Returns the few lines of source before a span, without comments. @param {Span | null} span */
  #textBefore(span) {
    if (!span) return "";
    const { filename, begin: [line, column] } = span;
    const lines = this.#lines(filename);
    return [...lines.slice(Math.max(0, line - 8), line - 1), lines[line - 1]?.slice(0, column - 1)].join("\n").replaceAll(/\/\/.*/g, "");
  }

  /** The span of an inline module ends before its body. rustfmt indents the closing brace like the head. @param {Span} span */
  #withBody(span) {
    const [lines, head] = [this.#lines(span.filename), span.end[0] - 1];
    const indent = /^(\s*).*\bmod \w+ \{(?!\})/.exec(lines[head] ?? "")?.[1];
    const last = lines.findIndex((line, index) => index >= head && (index === head ? line.endsWith("}") : line.startsWith(`${indent}}`)));
    return indent === undefined ? span : { ...span, end: [last + 1, Infinity] };
  }

  /** @param {string} filename */
  #lines(filename) {
    const lines = this.#sources.get(filename) ?? readFileSync(resolve(this.#builds.folder, filename), "utf8").split(/\r?\n/);
    this.#sources.set(filename, lines);
    return lines;
  }
}
