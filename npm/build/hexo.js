// @ts-check
// The entry point `paxos-playground/hexo`. hexo.d.ts documents it.
//
// Hexo highlights code blocks before any Markdown renderer sees them. So this plugin first replaces whatever may be a
// figure with a marker. Only the markers that the renderer turns into elements are figures.
import { unescape } from "node:querystring";
import { text as textOfStream } from "node:stream/consumers";
import { parseFragment } from "parse5";
import { isFigure } from "../../www/embed/content.js";
import { optionsIn } from "../../www/embed/options.js";
import { openElement, unwrapped } from "./around.js";
import { FEED_NAME, withStills } from "./feed.js";
import { fenceAttributes, languageOf, play } from "./figure.js";
import { FOLDER, hostedFiles, withScript } from "./hosted.js";
import { attributesOf, descendants } from "./html.js";
import { emptyElement, withPosters } from "./late.js";
import { escaped } from "./markup.js";
import { Pictures } from "./pictures.js";

/** @typedef {{ content: string, full_source?: string, lang?: string, language?: string, layout?: string | false }} Post */
/** @typedef {import("./figure.js").Block & { markdown: string }} Candidate */

/** The groups are the indentation with the markers of quotes and lists, the fence, and the words after it. */
const OPENING = /^((?:[ \t]*(?:>|[-*+](?=[ \t])|\d+[.)](?=[ \t])))*[ \t]*)(`{3,}(?!.*`)|~{3,})(.*)$/;
/** Inline code, comments and these tags hide whatever looks like a fence. */
const OPAQUE = /`[^`\n]+`|<!--[^]*?-->|\{%\s*(?<tag>code(?:block)?|raw)\b[^]*?\{%\s*end\k<tag>\s*%\}/;
const MARKER = /<div data-paxos-figure="(\d+)"><\/div>/g;
/** Hexo highlights blocks and cuts excerpts at priority 10, and so do most minifiers. */
const EARLY = 1;

/** @param {any} hexo @param {import("./figure.js").Options} [options] */
export default function hexoPaxos(hexo, options = {}) {
  /** What has been taken out of each post, while Hexo renders its Markdown. @type {WeakMap<Post, { source: string, candidates: Candidate[] }>} */
  const waiting = new WeakMap();
  const { filter, generator } = hexo.extend;
  const takeOut = (/** @type {Post} */ post) => {
    const source = post.content.replaceAll("\r\n", "\n");
    const { content, candidates } = withMarkers(source);
    if (candidates.length === 0) return;
    post.content = content;
    waiting.set(post, { source, candidates });
  };
  const putBack = (/** @type {Post} */ post) => {
    const lang = String(post.lang ?? post.language ?? hexo.config.language).startsWith("zh") ? "zh" : undefined;
    const taken = waiting.get(post);
    if (taken) post.content = withFigures(post, taken, { lang, ...options });
  };
  filter.register("before_post_render", takeOut, EARLY);
  filter.register("after_post_render", putBack, EARLY);
  filter.register("after_render:html", (/** @type {string} */ html) => (/<\/head>/i.test(html) ? withScript(withPosters(html), hexo.config.root) : withPosters(html)), EARLY);
  filter.register("after_generate", () => finishFeeds(hexo.route), EARLY);
  generator.register(FOLDER, async () => (await hostedFiles()).map(([path, data]) => ({ path: `${FOLDER}/${path}`, data })));
}

export { hexoPaxos as "module.exports" };

/** Iterates over the fenced blocks of a post. @param {string} source */
function* fencesIn(source) {
  const scanner = new RegExp(`${OPENING.source}|${OPAQUE.source}`, "gm");
  for (let opening; (opening = scanner.exec(source)); ) {
    const [, lead, fence, words] = opening;
    if (!fence) continue;
    // A block ends with its quote at the latest.
    const [line, margin] = lead.includes(">") ? ["[ \\t]*>.*\\n", "[ \\t>]*"] : [".*\\n", "[ \\t]*"];
    const rest = Object.assign(new RegExp(`\\n((?:${line})*?)${margin}${fence}+[ \\t]*$`, "my"), { lastIndex: scanner.lastIndex });
    const lines = rest.exec(source)?.[1];
    if (lines === undefined) continue;
    scanner.lastIndex = rest.lastIndex;
    yield { start: opening.index, end: rest.lastIndex, lead, words, lines };
  }
}

/** @param {string} source */
function withMarkers(source) {
  /** @type {Candidate[]} */
  const candidates = [];
  const lineAt = lineCounter(source);
  let [content, copied, previousEnd] = ["", 0, 0];
  for (const { start, end, lead, words, lines } of fencesIn(source)) {
    const isInElement = openElement(source.slice(previousEnd, start));
    previousEnd = end;
    // The continuation lines of a list item have spaces in place of its marker.
    const margin = lead.replace(/[^>\s]/g, " ");
    const text = lines.replace(new RegExp(`^${margin.replace(/\s/g, "[ \\t]?")}`, "gm"), "");
    if (!isFigure(text, /^paxos(?![\w-])/.test(words.trim()))) continue;
    const around = isInElement && unwrapped(source.slice(copied, start), source.slice(end));
    // An element with more in it reads its block by itself.
    if (isInElement && !around) continue;
    // Hexo takes a fence at any indentation. Outside a list, that would turn the marker into code.
    const isInList = /^([-*+]|\d+[.)])\s/.test(source.slice(0, start).match(/^\S.*/gm)?.at(-1) ?? "");
    const marker = `<div data-paxos-figure="${candidates.length}"></div>\n`;
    content += (around?.before.replace(/[ \t]+$/, "") ?? source.slice(copied, start)) + (lead.trim() || isInList ? lead + marker + margin : marker);
    copied = around ? source.length - around.after.length : end;
    const attributes = { ...fenceAttributes(words), ...around?.attributes };
    candidates.push({ text, line: lineAt(start) + 1, attributes, markdown: source.slice(start, end) });
  }
  return { content: content + source.slice(copied), candidates };
}

/**
 * Returns a rendered post with its figures, after checking them and the links to them.
 * @param {Post} post @param {{ source: string, candidates: Candidate[] }} taken @param {import("./figure.js").Options} options
 */
function withFigures({ content, full_source: file = "Markdown", layout }, { source, candidates }, options) {
  const elements = descendants(parseFragment(content)).map(attributesOf);
  const shown = elements.flatMap((attributes) => candidates[Number(attributes["data-paxos-figure"])] ?? []);
  // The default theme does not say which language its pages have.
  const blocks = shown.map((it) => (options.lang && !optionsIn(it.text).has("lang") ? { ...it, attributes: { lang: options.lang, ...it.attributes } } : it));
  const lines = source.split("\n").map((line) => unescape(line));
  const lineOf = (/** @type {string} */ href) => lines.findIndex((line) => line.includes(unescape(href))) + 1;
  const links = elements.filter(({ href }) => href?.startsWith("#")).map(({ href }) => ({ href, line: lineOf(href) || 1 }));
  const language = languageOf(file, options);
  const figures = play({ file, source, language, blocks, links, strict: options.strict });
  const html = content.replace(MARKER, (_, number) => {
    const figure = figures[shown.indexOf(candidates[number])];
    return figure ? emptyElement(figure, language) : escaped(candidates[number].markdown).replaceAll("&#10;", "\n");
  });
  // No filter sees such a page again.
  return ["false", "off"].includes(String(layout)) ? withPosters(html) : html;
}

/** @param {any} route Hexo's list of the site's files */
async function finishFeeds(route) {
  const pictures = new Pictures();
  for (const path of route.list().filter((/** @type {string} */ name) => FEED_NAME.test(name))) {
    const text = await textOfStream(route.get(path));
    const changed = withStills(text, { path, pictures });
    if (changed !== text) route.set(path, changed);
  }
  for (const [path, content] of pictures) route.set(path, content);
}

/** Returns a function from rising offsets to their lines. @param {string} text */
function lineCounter(text) {
  let [line, counted] = [1, 0];
  return (/** @type {number} */ offset) => {
    line += text.slice(counted, offset).split("\n").length - 1;
    counted = offset;
    return line;
  };
}
