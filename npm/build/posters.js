// @ts-check
// `paxos-playground posters FOLDER`: gives the figures of a built site their posters, in pages and in feeds.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { unescape } from "node:querystring";
import { parse, parseFragment } from "parse5";
import { decoded, isFigure } from "../../www/embed/content.js";
import { wrapperOf } from "../../www/embed/wrapper.js";
import { readPage } from "./encoding.js";
import { play } from "./figure.js";
import { dataAddress, element, markupOf, stillsOf, toHtml } from "./markup.js";

/** @typedef {import("parse5").Node} Node */
/** @typedef {import("./figure.js").Block & { node: Node }} Found */

/** The folder of the pictures, within the site. */
const PICTURES = "paxos-posters";
/** The classes of line numbers within a block, and of a block that is marked as a scenario. */
const ADDED = /^(linenos|lineno|lnt?|hljs-ln-numbers|line-numbers?|gutter)$/;
const MARK = /^((language|lang|highlight|highlight-source)-)?paxos$/;

const attributesOf = (/** @type {Node} */ node) => Object.fromEntries((node.attrs ?? []).map(({ name, value }) => [name, value]));
const hasClass = (/** @type {Node} */ node, /** @type {RegExp} */ pattern) => (attributesOf(node).class ?? "").split(/\s+/).some((name) => pattern.test(name));

/** @param {Node} node @returns {Node[]} */
const descendants = (node) => [node, ...(node.childNodes ?? []).flatMap(descendants)];

/** @param {Node} node @returns {Node[]} */
const ancestors = (node) => (node.parentNode ? [node.parentNode, ...ancestors(node.parentNode)] : []);

/** @type {import("../../www/embed/wrapper.js").Tree<Node>} */
const PARSED = {
  tag: (node) => node.tagName ?? "",
  classes: (node) => attributesOf(node).class ?? "",
  ownText: (node) => node.value ?? "",
  children: (node) => node.childNodes ?? [],
  parent: (node) => node.parentNode,
};

/** @param {Node} node @returns {string} */
function textOf(node) {
  // Hugo's line numbers have no class unless the site has a style sheet for them.
  if (node.nodeName === "button" || hasClass(node, ADDED) || /user-select: ?none/.test(attributesOf(node).style ?? "")) return "";
  const text = node.value ?? (node.nodeName === "br" ? "\n" : (node.childNodes ?? []).map(textOf).join(""));
  return node.nodeName === "div" && !text.endsWith("\n") ? `${text}\n` : text;
}

/**
 * Finds the blocks and the elements that have no poster yet.
 * @param {Node} node @param {(src: string) => string | undefined} readSource
 * @returns {Found[]}
 */
function figuresIn(node, readSource) {
  const line = node.sourceCodeLocation?.startLine ?? 1;
  if (node.nodeName === "paxos-playground") {
    const { scenario, ...attributes } = attributesOf(node);
    const inside = descendants(node);
    const text = attributes.src ? readSource(attributes.src) : (scenario ?? textOf(inside.findLast(({ nodeName }) => nodeName === "pre") ?? node));
    const isDone = inside.some((child) => attributesOf(child).slot === "poster");
    return text?.trim() && !isDone && !attributes.link ? [{ node, text, line, attributes }] : [];
  }
  const isInnermost = node.nodeName === "pre" && descendants(node).filter(({ nodeName }) => nodeName === "pre").length === 1;
  if (!isInnermost) return (node.childNodes ?? []).flatMap((child) => figuresIn(child, readSource));
  const text = textOf(node);
  const mayBeFigure = text.includes("paxos 1") || [node, ...ancestors(node), ...(node.childNodes ?? [])].some((it) => hasClass(it, MARK));
  if (!mayBeFigure) return [];
  const wrapper = wrapperOf(node, PARSED);
  const inside = descendants(wrapper);
  // Another <pre> of the block has the line numbers.
  if (inside.findLast(({ nodeName }) => nodeName === "pre") !== node) return [];
  const id = inside.filter(({ nodeName }) => /^(div|figure|pre|code)$/.test(nodeName)).map((it) => attributesOf(it).id).find((it) => it && !it.startsWith("__code"));
  const attributes = id && !/#\s*embed:.*\bid\s*=/.test(text) ? { id } : undefined;
  return isFigure(text, inside.some((it) => hasClass(it, MARK))) ? [{ node: wrapper, text, line, attributes }] : [];
}

/** @param {string} html @param {Found[]} found @param {(index: number) => string} replacement */
function replaced(html, found, replacement) {
  const end = (/** @type {number} */ index) => found[index]?.node.sourceCodeLocation?.endOffset ?? 0;
  const pieces = found.map(({ node }, index) => html.slice(end(index - 1), node.sourceCodeLocation?.startOffset) + replacement(index));
  return pieces.join("") + html.slice(end(found.length - 1));
}

class Site {
  #folder;
  #strict;
  count = 0;

  /** @param {string} folder @param {boolean} strict */
  constructor(folder, strict) {
    this.#folder = folder;
    this.#strict = strict;
  }

  /** Returns the store that writes pictures, and gives their addresses from `file`. @param {string} file @returns {import("./markup.js").Store} */
  #storeFor(file) {
    return (content, ending) => {
      const picture = join(this.#folder, PICTURES, `${createHash("sha256").update(content).digest("hex").slice(0, 12)}.${ending}`);
      mkdirSync(dirname(picture), { recursive: true });
      writeFileSync(picture, content);
      return relative(dirname(file), picture).replaceAll(sep, "/");
    };
  }

  /** An absolute address may start with the site's base path, which is no folder. @param {string} src @param {string} file */
  #readSource(src, file) {
    const names = unescape(src.split(/[?#]/)[0]).split("/");
    const paths = src.startsWith("/") ? names.map((_, index) => join(this.#folder, ...names.slice(index))) : [join(dirname(file), ...names)];
    const path = paths.find((it) => existsSync(it));
    if (path) return decoded(readFileSync(path));
    console.warn(`${file}: the figure with src="${src}" gets no poster, because that file is not in the folder.`);
    return undefined;
  }

  /** @param {string} html @param {string} file */
  page(html, file) {
    const page = parse(html, { sourceCodeLocationInfo: true });
    const [found, nodes] = [figuresIn(page, (src) => this.#readSource(src, file)), descendants(page)];
    const links = nodes.map((node) => ({ href: attributesOf(node).href ?? "", line: node.sourceCodeLocation?.startLine ?? 1 }));
    const language = nodes.some((node) => node.nodeName === "html" && attributesOf(node).lang?.startsWith("zh")) ? "zh" : "en";
    // A home page shows several posts, or only their beginnings. The figures of one post share a parent.
    const blocks = found.map((block) => ({ ...block, post: block.node.parentNode }));
    const isExcerpt = nodes.filter(({ nodeName }) => nodeName === "article").length > 1;
    const figures = play({ file, source: html, language, blocks, links, isExcerpt, strict: this.#strict });
    this.count += figures.length;
    return replaced(html, blocks, (index) => toHtml(markupOf(figures[index], index === 0, this.#storeFor(file))));
  }

  /** A feed reader runs no script, so it gets only the stills. @param {string} xml @param {string} file */
  feed(xml, file) {
    const own = /href="(http[^"]+)"/.exec(/<(atom:)?link [^>]*rel="self"[^>]*>/.exec(xml)?.[0] ?? "")?.[1];
    /** @type {import("./markup.js").Store} */
    const addressOf = (...picture) => (own ? new URL(this.#storeFor(file)(...picture), own).href : dataAddress(...picture));
    const language = /(<language>|xml:lang=")zh/.test(xml) ? "zh" : "en";
    return xml.replace(/(<(description|summary|content|content:encoded)(?: [^>]*)?(?<!\/)>)([^]*?)(?=<\/\2>)/g, (whole, start, _, content) => {
      const html = /^\s*<!\[CDATA\[([^]*)\]\]>\s*$/.exec(content)?.[1] ?? (content.includes("<") ? "" : textOf(parseFragment(content)));
      const blocks = figuresIn(parseFragment(html, { sourceCodeLocationInfo: true }), () => undefined);
      // Entries are played one figure at a time, because a feed may repeat an id.
      const stills = (/** @type {number} */ index) => stillsOf(play({ file, source: html, language, blocks: [blocks[index]], links: [] })[0], addressOf);
      const changed = replaced(html, blocks, (index) => toHtml(element("div", {}, ...stills(index))));
      return blocks.length === 0 ? whole : start + changed.replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
    });
  }
}

/** @param {string} folder @returns {string[]} */
function filesIn(folder) {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => name !== "node_modules" && !name.startsWith("."));
  return entries.flatMap((entry) => (entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)]));
}

/**
 * Returns the number of figures in pages, and the problems. A file with a problem stays as it was.
 * @param {string} folder @param {boolean} strict
 */
export function writePosters(folder, strict) {
  const [site, problems] = [new Site(folder, strict), /** @type {string[]} */ ([])];
  for (const file of filesIn(folder).filter((name) => /\.(html?|xml|rss|atom)$/i.test(name))) {
    try {
      const { text, encode } = readPage(readFileSync(file));
      if (!text.includes("paxos")) continue;
      const changed = /\.html?$/i.test(file) ? site.page(text, file) : site.feed(text, file);
      if (changed !== text) writeFileSync(file, encode(changed));
    } catch (error) {
      problems.push(/** @type {Error} */ (error).message);
    }
  }
  return { count: site.count, problems };
}
