// @ts-check
// The entry point `paxos-playground/hexo`. hexo.d.ts documents it.
import { isFigure } from "../../www/embed/content.js";
import { optionsIn } from "../../www/embed/options.js";
import { fenceAttributes, languageOf, play } from "./figure.js";
import { FOLDER, hostedFiles, withScript } from "./hosted.js";
import { markupOf, toHtml } from "./markup.js";

/** @typedef {{ content: string, full_source?: string, lang?: string }} Post */

/** The groups are the indentation, the fence, the words after it, and the text. */
const FENCE = /^([ \t]*)(`{3,}|~{3,})(.*)\n([^]*?)^[ \t]*\2[`~]*[ \t]*$/gm;
/** Hexo highlights blocks at priority 10, before any Markdown renderer sees them. It cuts excerpts at 10 too. */
const EARLY = 1;

/** @param {any} hexo @param {import("./figure.js").Options} [options] */
export default function hexoPaxos(hexo, options = {}) {
  /** The markup of each post's figures, while Hexo renders its Markdown. @type {WeakMap<Post, string[]>} */
  const waiting = new WeakMap();
  const { filter, generator } = hexo.extend;
  const takeOut = (/** @type {Post} */ post) => {
    const lang = String(post.lang ?? hexo.config.language).startsWith("zh") ? "zh" : undefined;
    waiting.set(post, takeFigures(post, { lang, ...options }));
  };
  const putBack = (/** @type {Post} */ post) => {
    post.content = post.content.replace(/<div data-paxos-figure="(\d+)"><\/div>/g, (whole, index) => waiting.get(post)?.[index] ?? whole);
  };
  filter.register("before_post_render", takeOut, EARLY);
  filter.register("after_post_render", putBack, EARLY);
  filter.register("after_render:html", (/** @type {string} */ html) => (/<\/head>/i.test(html) ? withScript(html, hexo.config.root) : html));
  generator.register(FOLDER, async () => (await hostedFiles()).map(([path, data]) => ({ path: `${FOLDER}/${path}`, data })));
}

export { hexoPaxos as "module.exports" };

/** Replaces each scenario with an empty element, and returns their markup. @param {Post} post @param {import("./figure.js").Options} options */
function takeFigures(post, options) {
  const [file, source] = [post.full_source ?? "Markdown", post.content.replaceAll("\r\n", "\n")];
  /** @type {import("./figure.js").Block[]} */
  const blocks = [];
  const lineAt = lineCounter(source);
  const content = source.replace(FENCE, (whole, indent, _, words, text, offset) => {
    if (!isFigure(text, /^paxos(?![\w-])/.test(words.trim()))) return whole;
    // The default theme does not say which language its pages have.
    const attributes = { ...(options.lang && !optionsIn(text).has("lang") && { lang: options.lang }), ...fenceAttributes(words) };
    blocks.push({ text: text.replace(new RegExp(`^${indent}`, "gm"), ""), line: lineAt(offset) + 1, attributes });
    return `\n${indent}<div data-paxos-figure="${blocks.length - 1}"></div>\n`;
  });
  if (blocks.length === 0) return [];
  const prose = source.replace(FENCE, (block) => block.replace(/./g, " ")).split("\n");
  const links = prose.flatMap((text, index) => [...text.replace(/`[^`]*`/g, "").matchAll(/\]\((#[^\s)]+)/g)].map(([, href]) => ({ href, line: index + 1 })));
  const figures = play({ file, source, language: languageOf(file, options), blocks, links, strict: options.strict });
  post.content = content;
  return figures.map((figure, index) => toHtml(markupOf(figure, index === 0)));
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
