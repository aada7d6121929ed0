// @ts-check
// What the plugins and the command share: they play a page's figures, check its links, and get each figure's markup.
import { OPTIONS, optionsIn } from "../../www/embed/content.js";
import { readStrip } from "../../www/embed/printout.js";
import { describeFigure } from "../core.js";
import { started } from "../start.js";

/**
 * A node of HTML in the form of hast, which remark uses.
 * @typedef {{ type: "text", value: string } | { type: "element", tagName: string, properties: Record<string, string>, children: Markup[] }} Markup
 */
/** `line` is that of the scenario's first line in the file. @typedef {{ text: string, line: number, attributes?: Record<string, string> }} Block */
/** @typedef {{ href: string, line: number }} Link */
/** @typedef {import("../core.js").Description & { block: Block, attributes: Record<string, string> }} Figure */
/** @typedef {{ lang?: "en" | "zh" }} Options */

/** The element's default height, its border, and its row of controls. */
const [HEIGHT, BORDER, CONTROLS] = [480, 2, 56];

/** Tools generate anchors such as `#fn:1` for footnotes, figures, tables, sections and citations. */
const GENERATED_ANCHORS = "fn fnref footnote note fig eq tbl tab lst sec ch chap ref cite bib".split(" ");

/** Site generators keep a translation in a folder or a file such as `zh-CN/` or `index.zh.md`. @param {string} file @param {Options} options */
export const languageOf = (file, options) => options.lang ?? (/[\\/.]zh([-_][a-z]+)?[\\/.]/i.test(file) ? "zh" : "en");

/** Reads the id after a fence's language, as in `{#failover}` or `id="failover"`. @param {string} words @returns {Record<string, string>} */
export function fenceAttributes(words) {
  const id = /(?:\bid=["']?|[{\s]#)([\w-]+)/.exec(words)?.[1];
  return id ? { id } : {};
}

/**
 * Plays the figures of one page.
 * @param {{ file: string, source: string, language: string, blocks: Block[], links: Link[] }} page
 * @returns {Figure[]}
 * @throws {Error} with a `FILE:LINE: problem` line for each problem.
 */
export function play({ file, source, language, blocks, links }) {
  /** @type {[number, string][]} */
  const problems = [];
  const figures = blocks.flatMap((block) => playBlock(block, language, problems) ?? []);
  for (const figure of figures) {
    const { id } = figure.attributes;
    const first = figures.find((other) => other.attributes.id === id);
    if (id && first !== figure) problems.push([figure.block.line, `the figure on line ${first?.block.line} already has the id “${id}”.`]);
  }
  for (const { href, line } of links) {
    const [, id, caption] = /^#(.+):([^:]+)$/.exec(href.replace(/%3a/gi, ":")) ?? [];
    const figure = figures.find(({ attributes }) => id && attributes.id === id);
    const why = figure ? missingCaption(figure, caption) : id && blocks.length > 0 && missingFigure(id, source);
    if (why) problems.push([line, `the link “${href}” is broken: ${why}`]);
  }
  problems.sort(([one], [other]) => one - other);
  if (problems.length > 0) throw new Error(problems.map(([line, problem]) => `${file}:${line}: ${problem}`).join("\n"));
  return figures;
}

/** @param {Block} block @param {string} language @param {[number, string][]} problems @returns {Figure | undefined} */
function playBlock(block, language, problems) {
  const options = optionsIn(block.text);
  const attributes = { ...Object.fromEntries([...options].filter(([name]) => OPTIONS.includes(name))), ...block.attributes };
  const report = (/** @type {number} */ line, /** @type {string} */ text) => problems.push([block.line + line - 1, text]);
  const comment = Math.max(1, block.text.split(/\r\n?|\n/).findIndex((line) => /#\s*embed:/.test(line)) + 1);
  for (const name of options.keys()) if (!OPTIONS.includes(name)) report(comment, `there is no option “${name}”. The options are: ${OPTIONS.join(", ")}.`);
  try {
    started();
    const given = Object.entries({ lang: language, ...attributes }).filter(([name]) => OPTIONS.includes(name));
    const figure = { ...describeFigure(block.text, given.map((pair) => pair.join(" ")).join("\n")), block, attributes };
    for (const [line, text] of figure.problems) report(line, text);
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

/** The link may also lead to an element that the author wrote, or to another kind of anchor. @param {string} id @param {string} source */
function missingFigure(id, source) {
  const defined = [...source.matchAll(/(?:\b(?:id|name)\s*=\s*["']?|\{:? ?#)([\w-]+)/g)].map(([, name]) => name);
  return /^[\w-]+$/.test(id) && ![...GENERATED_ANCHORS, ...defined].includes(id) ? `no figure has the id “${id}”.` : "";
}

/** @param {Figure} figure @param {string} caption a name or a number */
function missingCaption({ names }, caption) {
  if (/^\d+$/.test(caption) ? Number(caption) >= 1 && Number(caption) <= names.length : names.includes(caption.toLowerCase())) return "";
  const all = names.map((name, index) => (name ? `${index + 1} (${name})` : index + 1));
  return all.length > 0 ? `the figure has no caption “${caption}”. Its captions are: ${all.join(", ")}.` : "the figure has no captions.";
}

/** @param {string} tagName @param {Record<string, string>} properties @param {(Markup | string)[]} children @returns {Markup} */
export function element(tagName, properties, ...children) {
  return { type: "element", tagName, properties, children: children.map((child) => (typeof child === "string" ? { type: "text", value: child } : child)) };
}

/** Unlike Base64, this still compresses well. @param {string} svg */
export const dataAddress = (svg) => `data:image/svg+xml,${svg.trim().replace(/[%#"<>&{}\s]|[^ -~]+/gu, (text) => (text === " " ? text : encodeURIComponent(text)))}`;

/**
 * Returns a picture and a text for each caption up to the first question, with the anchors that links name.
 * @param {Figure} figure @param {(svg: string) => string} addressOf
 */
export function stillsOf({ strip, names, attributes: { id } }, addressOf) {
  const anchors = new Map(names.map((name, index) => [String(index + 1), id ? [index + 1, name].filter(Boolean).map((it) => element("a", { id: `${id}:${it}` })) : []]));
  const stills = readStrip(strip).stills.map(({ label, stage, lines }) => {
    const own = anchors.get(label) ?? [];
    anchors.delete(label);
    const picture = stage ? [element("img", { src: addressOf(stage), alt: "", loading: "lazy" }), element("br", {})] : [];
    return element("p", {}, ...own, ...picture, element("b", {}, label), ...lines.flatMap((line, index) => [index > 0 ? element("br", {}) : " ", line]));
  });
  return [...stills, ...[...anchors.values()].flat()];
}

/**
 * Returns the element. Before its script has run, the poster and the summary already have the element's height.
 * @param {Figure} figure @param {boolean} isFirst @param {(svg: string) => string} [addressOf]
 */
export function markupOf(figure, isFirst, addressOf = dataAddress) {
  const { attributes, block, poster, alt, summary, isPair } = figure;
  const height = (parseFloat(attributes.height) || HEIGHT) - BORDER - CONTROLS;
  const style = `display:block;box-sizing:content-box;width:calc(100% - 2px);max-width:none;height:${height}px;margin:0;border:1px solid #8886;border-radius:8px 8px 0 0`;
  const picture = { slot: "poster", src: addressOf(poster), alt, width: "720", height: String(height), loading: isFirst ? "eager" : "lazy", style };
  const details = element(
    "details",
    { style: `box-sizing:border-box;min-height:${CONTROLS}px;margin:0;padding:12px` },
    element("summary", {}, summary),
    ...stillsOf(figure, addressOf),
  );
  const scenario = attributes.src ? undefined : { scenario: block.text };
  const own = { ...attributes, style: `display:block;margin-block:1em;${attributes.style ?? ""}`, ...scenario };
  return element("paxos-playground", own, element("img", isPair ? { ...picture, "data-pair": "" } : picture), details);
}

/** Braces and line breaks are escaped too, because templates and Markdown may read the result. @param {string} text */
export const escaped = (text) => text.replace(/[&<>"{}\n]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {Markup} node @returns {string} */
export function toHtml(node) {
  if (node.type === "text") return escaped(node.value);
  const start = `<${node.tagName}${Object.entries(node.properties).map(([name, value]) => ` ${name}="${escaped(value)}"`).join("")}>`;
  return ["img", "br"].includes(node.tagName) ? start : `${start}${node.children.map(toHtml).join("")}</${node.tagName}>`;
}
