// @ts-check
// Finds and plays the figures among the tokens of markdown-it.
import { existsSync } from "node:fs";
import { isFigure } from "../../www/embed/content.js";
import { openElement, unwrapped } from "./around.js";
import { readScenario } from "./text.js";
import { fenceAttributes, languageOf, play } from "./figure.js";
import { escaped } from "./markup.js";

/** The part of markdown-it that this plugin uses.
 * @typedef {{ type: string, info: string, content: string, src?: string[], meta?: { src?: string, region?: string } | null, map: number[] | null, children: Token[] | null, attrGet(name: string): string | null }} Token */
/** @typedef {{ src: string, tokens: Token[], env?: { path?: string, realPath?: string, id?: string, page?: { inputPath?: string }, includes?: string[] } }} State */
/** `own` has the attributes of an element around the block. @typedef {{ token: Token, own?: Record<string, string>, tab?: { title: string, isFirst: boolean } }} Fence */

/**
 * @param {{ core: { ruler: { push(name: string, rule: (state: State) => void): void } } }} markdown
 * @param {import("./figure.js").Options} options
 * @param {(figure: import("./figure.js").Figure, index: number, language: string) => string} htmlOf
 */
export function replaceFences(markdown, options, htmlOf) {
  // A block must be gone before a highlighter asks for its language.
  markdown.core.ruler.push("paxos", ({ src, tokens, env }) => {
    const fences = fencesIn(tokens);
    if (fences.length === 0) return;
    // Eleventy comes first, because its `env` has the front matter too, which may use any of the other names.
    const file = (env?.page?.inputPath ?? env?.realPath ?? env?.path ?? env?.id ?? "Markdown").replace(/__slidev_.*/, "");
    const blocks = fences.map(({ token, own }) => {
      const [id, [snippet]] = [token.attrGet("id"), snippetOf(token)];
      // VitePress rebuilds the page when such a file changes.
      if (snippet) env?.includes?.push(snippet);
      return { text: textOf(token), line: (token.map?.[0] ?? 0) + 2, attributes: { ...(id ? { id } : fenceAttributes(token.info)), ...own } };
    });
    // VitePress takes a page's language from its rewritten path.
    const language = languageOf(env?.page?.inputPath ?? env?.path ?? file, options);
    play({ file, source: src, language, blocks, links: linksIn(tokens), strict: options.strict }).forEach((figure, index) => {
      const [{ token, tab }, html] = [fences[index], htmlOf(figure, index, language)];
      Object.assign(token, { type: "html_block", content: `${tab ? inTab(html, tab) : html}\n` });
    });
  });
}

/** Returns the blocks that become figures, and removes the tags of the elements around them. @param {Token[]} tokens */
function fencesIn(tokens) {
  /** @type {Fence[]} */
  const fences = [];
  /** The number of tabs so far, while a group of VitePress is open. @type {number | undefined} */
  let tabCount;
  let markup = "";
  for (const [index, token] of tokens.entries()) {
    if (token.type.startsWith("container_code-group_")) tabCount = token.type.endsWith("_open") ? 0 : undefined;
    if (token.type === "html_block") markup += token.content;
    if (token.type === "fence" && isScenario(token)) {
      const [before, after] = [tokens[index - 1], tokens[index + 1]];
      const around = before?.type === "html_block" && after?.type === "html_block" ? unwrapped(before.content, after.content) : undefined;
      if (around) [before.content, after.content, markup] = [around.before, around.after, ""];
      const tab = tabCount === undefined ? undefined : { title: /\[(.*)\]/.exec(token.info)?.[1] ?? "paxos", isFirst: tabCount === 0 };
      // An element with more in it reads its block by itself.
      if (!openElement(markup)) fences.push({ token, own: around?.attributes, tab });
    }
    if (tabCount !== undefined && (token.type === "fence" || token.content.includes('data-title="'))) tabCount += 1;
  }
  return fences;
}

/** @param {string} html @param {NonNullable<Fence["tab"]>} tab */
const inTab = (html, { title, isFirst }) => `<div data-title="${escaped(title)}" class="vp-block${isFirst ? " active" : ""}" style="padding:0">${html}</div>`;

/** The host itself reports a snippet whose file is missing. @param {Token} token */
function isScenario(token) {
  const text = textOf(token);
  return !(snippetOf(token)[0] && text === "") && isFigure(text, /^paxos(?![\w-])/.test(token.info.trim()));
}

/** Returns the file and the region of a snippet such as `<<< ./a.paxos#region`, in VitePress 1 or 2. @param {Token} token */
const snippetOf = ({ src, meta }) => src ?? [meta?.src, meta?.region];

/** VitePress reads a snippet only when it renders the block. @param {Token} token */
function textOf(token) {
  const [file, region] = snippetOf(token);
  const text = file && existsSync(file) ? readScenario(file) : token.content;
  if (!region) return text;
  const lines = text.split(/\r?\n/);
  const [start, end] = ["region", "endregion"].map((word) => lines.findIndex((line) => line.replace(/^[#/\s]+/, "").trim() === `${word} ${region}`));
  return start >= 0 && end > start ? lines.slice(start + 1, end).join("\n") : "";
}

/** @param {Token[]} tokens */
function linksIn(tokens) {
  let line = 1;
  return tokens.flatMap(({ children, map }) => {
    // A table's cell has no line of its own, but its row has.
    if (map) line = map[0] + 1;
    return (children ?? []).flatMap((child) => {
      if (["softbreak", "hardbreak"].includes(child.type)) line += 1;
      return child.type === "link_open" ? [{ href: child.attrGet("href") ?? "", line }] : [];
    });
  });
}
