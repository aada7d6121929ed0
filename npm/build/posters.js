// @ts-check
// `paxos-playground posters FOLDER`: gives the figures of a built site their posters, in pages and in feeds.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { parse, parseFragment } from "parse5";
import { isFigure } from "../../www/embed/content.js";
import { dataAddress, element, markupOf, play, stillsOf, toHtml } from "./figure.js";

/** @typedef {import("parse5").Node} Node */
/** @typedef {import("./figure.js").Block & { node: Node }} Found */

/** The folder of the pictures, within the site. */
const PICTURES = "paxos-posters";
/** The classes of line numbers within a block, of the wrappers around it, and of a block that is marked as a scenario. */
const ADDED = /^(linenos|lineno|lnt?|hljs-ln-numbers|line-numbers?|gutter)$/;
const WRAPPER = /^(highlight|highlight-.*|language-.*|expressive-code)$/;
const MARK = /^((language|lang|highlight|highlight-source)-)?paxos$/;

const attributesOf = (/** @type {Node} */ node) => Object.fromEntries((node.attrs ?? []).map(({ name, value }) => [name, value]));
const hasClass = (/** @type {Node} */ node, /** @type {RegExp} */ pattern) => (attributesOf(node).class ?? "").split(/\s+/).some((name) => pattern.test(name));

/** @param {Node} node @returns {Node[]} */
const descendants = (node) => [node, ...(node.childNodes ?? []).flatMap(descendants)];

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
  const inside = node.nodeName === "pre" || (node.nodeName === "div" && hasClass(node, WRAPPER)) ? descendants(node) : [];
  const pre = inside.findLast(({ nodeName }) => nodeName === "pre");
  const isBlock = pre && !inside.some(({ nodeName }) => /^(p|h\d|ul)$/.test(nodeName));
  if (!isBlock) return (node.childNodes ?? []).flatMap((child) => figuresIn(child, readSource));
  const id = inside.filter(({ nodeName }) => /^(div|pre|code)$/.test(nodeName)).map((it) => attributesOf(it).id).find((it) => it && !it.startsWith("__code"));
  const text = textOf(pre);
  const attributes = id && !/#\s*embed:.*\bid\s*=/.test(text) ? { id } : undefined;
  return isFigure(text, inside.some((it) => hasClass(it, MARK))) ? [{ node, text, line, attributes }] : [];
}

/** @param {string} html @param {Found[]} found @param {(index: number) => string} replacement */
function replaced(html, found, replacement) {
  return found.reduceRight((text, { node: { sourceCodeLocation: at } }, index) => text.slice(0, at?.startOffset) + replacement(index) + text.slice(at?.endOffset), html);
}

class Site {
  #folder;
  count = 0;

  /** @param {string} folder */
  constructor(folder) {
    this.#folder = folder;
  }

  /** Writes a picture, and returns its address from `file`. @param {string} svg @param {string} file */
  #store(svg, file) {
    const picture = join(this.#folder, PICTURES, `${createHash("sha256").update(svg).digest("hex").slice(0, 12)}.svg`);
    mkdirSync(dirname(picture), { recursive: true });
    writeFileSync(picture, svg);
    return relative(dirname(file), picture).replaceAll(sep, "/");
  }

  /** @param {string} src @param {string} file */
  #readSource(src, file) {
    const path = join(src.startsWith("/") ? this.#folder : dirname(file), src.split(/[?#]/)[0].replaceAll("%20", " "));
    if (existsSync(path)) return readFileSync(path, "utf8");
    console.warn(`${file}: the figure with src="${src}" gets no poster, because that file is not in the folder.`);
    return undefined;
  }

  /** @param {string} html @param {string} file */
  page(html, file) {
    const page = parse(html, { sourceCodeLocationInfo: true });
    const [blocks, nodes] = [figuresIn(page, (src) => this.#readSource(src, file)), descendants(page)];
    const links = nodes.map((node) => ({ href: attributesOf(node).href ?? "", line: node.sourceCodeLocation?.startLine ?? 1 }));
    const language = nodes.some((node) => node.nodeName === "html" && attributesOf(node).lang?.startsWith("zh")) ? "zh" : "en";
    const figures = play({ file, source: html, language, blocks, links });
    this.count += figures.length;
    return replaced(html, blocks, (index) => toHtml(markupOf(figures[index], index === 0, (svg) => this.#store(svg, file))));
  }

  /** A feed reader runs no script, so it gets only the stills. @param {string} xml @param {string} file */
  feed(xml, file) {
    const own = /href="(http[^"]+)"/.exec(/<(atom:)?link [^>]*rel="self"[^>]*>/.exec(xml)?.[0] ?? "")?.[1];
    const addressOf = (/** @type {string} */ svg) => (own ? new URL(this.#store(svg, file), own).href : dataAddress(svg));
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

/** Returns the number of figures in pages, and the problems. A file with a problem stays as it was. @param {string} folder */
export function writePosters(folder) {
  const [site, problems] = [new Site(folder), /** @type {string[]} */ ([])];
  for (const file of filesIn(folder).filter((name) => /\.(html?|xml|rss|atom)$/i.test(name))) {
    const text = readFileSync(file, "utf8");
    if (!text.includes("paxos")) continue;
    try {
      if (text.includes("\ufffd") && !Buffer.from(text).equals(readFileSync(file))) throw new Error(`${file}: the file is not UTF-8.`);
      const changed = /\.html?$/i.test(file) ? site.page(text, file) : site.feed(text, file);
      if (changed !== text) writeFileSync(file, changed);
    } catch (error) {
      problems.push(/** @type {Error} */ (error).message);
    }
  }
  return { count: site.count, problems };
}
