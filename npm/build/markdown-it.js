// @ts-check
// The entry point `paxos-playground/markdown-it`. markdown-it.d.ts documents it.
import { isFigure } from "../../www/embed/content.js";
import { fenceAttributes, languageOf, markupOf, play, toHtml } from "./figure.js";
import { lineFinder } from "./source.js";

/** The part of markdown-it that this plugin uses.
 * @typedef {{ type: string, info: string, content: string, map: number[] | null, children: Token[] | null, attrGet(name: string): string | null }} Token */
/** @typedef {{ src: string, tokens: Token[], env?: { path?: string, id?: string, page?: { inputPath?: string } } }} State */

/** Vue must neither compile the figure nor look for a component of its name. @param {string} html */
const forVue = (html) => `<div @vue:mounted="() => import('paxos-playground/element')"><div v-pre>${html}</div></div>`;

/**
 * @param {{ core: { ruler: { push(name: string, rule: (state: State) => void): void } } }} markdown
 * @param {import("./figure.js").Options & { vue?: boolean }} [options]
 */
export default function markdownItPaxos(markdown, options = {}) {
  // A block must be gone before a highlighter asks for its language.
  markdown.core.ruler.push("paxos", ({ src, tokens, env }) => {
    const fences = tokens.filter(({ type, info, content }) => type === "fence" && isFigure(content, /^paxos(?![\w-])/.test(info.trim())));
    if (fences.length === 0) return;
    // VitePress, Slidev and Eleventy each name the file in their own way.
    const file = (env?.path ?? env?.id ?? env?.page?.inputPath ?? "Markdown").replace(/__slidev_.*/, "");
    const lineOf = lineFinder(file, src);
    const blocks = fences.map((token) => {
      const id = token.attrGet("id");
      return { text: token.content, line: lineOf((token.map?.[0] ?? 0) + 2), attributes: id ? { id } : fenceAttributes(token.info) };
    });
    const links = tokens.flatMap((token) => linksIn(token).map(({ href, line }) => ({ href, line: lineOf(line) })));
    play({ file, source: src, language: languageOf(file, options), blocks, links }).forEach((figure, index) => {
      const html = toHtml(markupOf(figure, index === 0));
      Object.assign(fences[index], { type: "html_block", content: `${options.vue ? forVue(html) : html}\n` });
    });
  });
}

/** @param {Token} token */
function linksIn({ children, map }) {
  let line = (map?.[0] ?? 0) + 1;
  return (children ?? []).flatMap((child) => {
    if (["softbreak", "hardbreak"].includes(child.type)) line += 1;
    return child.type === "link_open" ? [{ href: child.attrGet("href") ?? "", line }] : [];
  });
}
