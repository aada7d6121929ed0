// @ts-check
// Plays the figures of a page, and checks their options and the links to them.
import { unescape } from "node:querystring";
import { HEIGHTS, OPTIONS, lengthOf, optionsIn } from "../../www/embed/options.js";
import { describeFigure } from "../core.js";
import { started } from "../start.js";
import { lineFinder } from "./source.js";

/**
 * `line` is the scenario's first line in the source. Figures of different posts may share an id.
 * @typedef {{ text: string, line: number, attributes?: Record<string, string>, post?: unknown }} Block
 */
/** @typedef {{ href: string, line: number }} Link */
/** @typedef {import("../core.js").Description & { block: Block, attributes: Record<string, string> }} Figure */
/** @typedef {import("../types/remark.d.ts").Options} Options */
/** Each finding has its line. `strict` makes warnings errors, but not notes. @typedef {Record<"errors" | "warnings" | "notes", [number, string][]>} Findings */

/** Tools generate anchors such as `#fn:1` for footnotes, figures, tables, sections and citations. */
const GENERATED_ANCHORS = "fn fnref footnote note fig eq tbl tab lst sec ch chap ref cite bib".split(" ");

/** A post is played when it is checked, and again for each page and feed that shows it. @type {Map<string, import("../core.js").Description>} */
const recent = new Map();
const MAX_RECENT_FIGURES = 200;

/** Site generators keep a translation in a folder or a file such as `zh-CN/` or `index.zh.md`. @param {string} file @param {Options} options */
export const languageOf = (file, options) => options.lang ?? (/[\\/.]zh([-_][a-z]+)?[\\/.]/i.test(file) ? "zh" : "en");

/** Reads the id after a fence's language, as in `{#failover}` or `id="failover"`. @param {string} words @returns {Record<string, string>} */
export function fenceAttributes(words) {
  // The last three alternatives pass over a title.
  const found = words.matchAll(/(?:(?<![\w-])id=["']?|[{\s]#)([\p{L}\p{N}_-]+)|"[^"]*"|'[^']*'|\[[^\]]*\]/gu);
  const id = found.find(([, name]) => Boolean(name))?.[1];
  return id ? { id } : {};
}

/**
 * Plays the figures of one page. A wrong value of an option gets a warning, unless `strict` makes it an error.
 * @param {{ file: string, source: string, language: string, blocks: Block[], links: Link[], isExcerpt?: boolean, strict?: boolean }} page
 * @returns {Figure[]}
 * @throws {Error} with a `FILE:LINE: problem` line for each problem.
 */
export function play({ file, source, language, blocks, links, isExcerpt, strict }) {
  /** @type {Findings} */
  const found = { errors: [], warnings: [], notes: [] };
  if (strict) found.warnings = found.errors;
  const figures = blocks.flatMap((block) => playBlock(block, language, found) ?? []);
  const lineOf = lineFinder(file, source);
  const named = byId(figures, found, lineOf);
  const anchors = new Set([...source.matchAll(/(?:\b(?:id|name)\s*=\s*["']?|\{:? ?#)([\p{L}\p{N}_:-]+)/gu)].map(([, name]) => name));
  for (const { href, line } of links.map((link) => ({ ...link, href: unescape(link.href) }))) {
    const [, id, caption] = /^#(.+):([^:]+)$/.exec(href) ?? [];
    if (!id || anchors.has(`${id}:${caption}`)) continue;
    const reasons = named.get(id)?.map((figure) => missingCaption(figure, caption));
    if (reasons?.every(Boolean)) found.errors.push([line, `the link “${href}” is broken: ${reasons[0]}`]);
    if (!reasons && !isExcerpt) checkStrayLink({ href, line, id, caption }, figures, found);
  }
  const listed = (/** @type {[number, string][]} */ all) => all.sort(([one], [other]) => one - other).map(([line, text]) => `${file}:${lineOf(line)}: ${text}`).join("\n");
  if (found.errors.length > 0) throw new Error(listed(found.errors));
  if (found.warnings.length + found.notes.length > 0) console.warn(listed([...found.warnings, ...found.notes]));
  return figures;
}

/** @param {Figure[]} figures @param {Findings} found @param {(line: number) => number} lineOf */
function byId(figures, found, lineOf) {
  /** @type {Map<string, Figure[]>} */
  const named = new Map();
  for (const figure of figures.filter(({ attributes }) => attributes.id)) {
    const { attributes: { id }, block } = figure;
    const namesakes = named.get(id) ?? [];
    const first = namesakes.find((other) => other.block.post === block.post);
    if (first) found.errors.push([block.line, `the figure on line ${lineOf(first.block.line)} already has the id “${id}”.`]);
    named.set(id, [...namesakes, figure]);
  }
  return named;
}

/** @param {Block} block */
function attributesOfBlock({ text, attributes }) {
  return { ...Object.fromEntries([...optionsIn(text)].filter(([name]) => OPTIONS.includes(name))), ...attributes };
}

/** Plays a block, and reports nothing. @param {Block} block @param {string} language @returns {Figure} @throws {Error} if it does not parse. */
export function drawn(block, language) {
  const attributes = attributesOfBlock(block);
  const given = Object.entries({ lang: language, ...attributes }).filter(([name]) => OPTIONS.includes(name));
  const options = given.map((pair) => pair.join(" ")).join("\n");
  const key = `${options}\n\n${block.text}`;
  started();
  const description = recent.get(key) ?? describeFigure(block.text, options);
  recent.set(key, description);
  if (recent.size > MAX_RECENT_FIGURES) recent.delete(recent.keys().next().value ?? "");
  return { ...description, block, attributes };
}

/** @param {Block} block @param {string} language @param {Findings} found @returns {Figure | undefined} */
function playBlock(block, language, found) {
  const options = optionsIn(block.text);
  const attributes = attributesOfBlock(block);
  const report = (/** @type {number} */ line, /** @type {string} */ text) => found.errors.push([block.line + line - 1, text]);
  const comment = Math.max(1, block.text.split(/\r\n?|\n/).findIndex((line) => /#\s*embed:/.test(line)) + 1);
  const warn = (/** @type {string} */ text) => found.warnings.push([block.line + comment - 1, text]);
  for (const name of options.keys()) if (!OPTIONS.includes(name)) report(comment, `there is no option “${name}”. The options are: ${OPTIONS.join(", ")}.`);
  const { height = "auto" } = attributes;
  if (height !== "auto" && !lengthOf(height)) warn(`height="${height}" is ignored. Expected ${HEIGHTS}.`);
  try {
    const figure = drawn(block, language);
    for (const [line, text] of figure.problems) report(line, text);
    for (const text of figure.warnings) warn(text);
    for (const name of ["moment", "end"]) {
      const why = attributes[name]?.startsWith("caption:") && missingCaption(figure, attributes[name].slice("caption:".length));
      if (why) report(comment, `“${name}” is wrong: ${why}`);
    }
    return figure;
  } catch (error) {
    if (!(error instanceof Error && "line" in error)) throw error;
    report(Number(error.line), error.message.replace(/^line \d+, column \d+: /i, ""));
    return undefined;
  }
}

/**
 * Checks a link whose id no figure has. It is somebody else's, such as `#thm:main`, unless it is a typo of ours.
 * crates/cli/src/tutorial.rs has the same rule.
 * @param {Link & { id: string, caption: string }} link @param {Figure[]} figures @param {Findings} found
 */
function checkStrayLink({ href, line, id, caption }, figures, found) {
  const ids = figures.filter((figure) => !missingCaption(figure, caption)).map(({ attributes }) => attributes.id);
  const isNamed = !/^\d+$/.test(caption);
  if (GENERATED_ANCHORS.includes(id) || ids.length === 0) return;
  if (ids.some((own = "") => isTypo(id, own))) found.errors.push([line, `the link “${href}” is broken: no figure has the id “${id}”.`]);
  else if (isNamed) found.notes.push([line, `the link “${href}” is left alone, because no figure has the id “${id}”.`]);
}

/** Whether two words differ at most in case, and by one letter or one swap. Short words are alike by chance. @param {string[]} words */
function isTypo(...words) {
  if (words.some((word) => word.length < 4)) return false;
  const [one, other] = words.map((word) => [...word.toLowerCase()]);
  while (one.length > 0 && one[0] === other[0]) [one, other].forEach((letters) => letters.shift());
  while (one.length > 0 && one.at(-1) === other.at(-1)) [one, other].forEach((letters) => letters.pop());
  return Math.max(one.length, other.length) <= 1 || (one.length === 2 && one[1] + one[0] === other.join(""));
}

/** @param {Figure} figure @param {string} caption a name or a number */
function missingCaption({ names }, caption) {
  if (/^\d+$/.test(caption) ? Number(caption) >= 1 && Number(caption) <= names.length : names.includes(caption.toLowerCase())) return "";
  const all = names.map((name, index) => (name ? `${index + 1} (${name})` : index + 1));
  return all.length > 0 ? `the figure has no caption “${caption}”. Its captions are: ${all.join(", ")}.` : "the figure has no captions.";
}
