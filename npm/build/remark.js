// @ts-check
// The entry point `paxos-playground/remark`. remark.d.ts documents it.
import { isFigure } from "../../www/embed/content.js";
import { fenceAttributes, languageOf, markupOf, play } from "./figure.js";
import { lineFinder } from "./source.js";

/** The part of mdast that this plugin uses.
 * @typedef {{ type: string, lang?: string, meta?: string, value?: string, url?: string, data?: object, children?: Node[], position?: { start: { line: number } } }} Node */

const ENTRY = "paxos-playground/element";

/** In MDX, a page with a figure imports the element by itself. Plain Markdown renders this node as nothing. */
function importOfElement() {
  const declaration = { type: "ImportDeclaration", specifiers: [], attributes: [], source: { type: "Literal", value: ENTRY, raw: `"${ENTRY}"` } };
  return { type: "mdxjsEsm", value: "", data: { estree: { type: "Program", sourceType: "module", body: [declaration] } } };
}

/** @param {Node} node @returns {Node[]} */
const descendants = (node) => [node, ...(node.children ?? []).flatMap(descendants)];

/** @param {import("./figure.js").Options} [options] */
export default function remarkPaxos(options = {}) {
  return (/** @type {Node} */ tree, /** @type {{ path?: string, value?: unknown }} */ { path: file = "Markdown", value }) => {
    const nodes = descendants(tree);
    const codes = nodes.filter(({ type, value: text = "", lang }) => type === "code" && isFigure(text, lang === "paxos"));
    if (codes.length === 0) return;
    const inFile = lineFinder(file, String(value));
    const lineOf = (/** @type {Node} */ node, below = 0) => inFile((node.position?.start.line ?? 1) + below);
    const blocks = codes.map((node) => ({ text: node.value ?? "", line: lineOf(node, 1), attributes: fenceAttributes(` ${node.meta ?? ""}`) }));
    const links = nodes.flatMap((node) => (node.url?.startsWith("#") ? [{ href: node.url, line: lineOf(node) }] : []));
    play({ file, source: String(value), language: languageOf(file, options), blocks, links }).forEach((figure, index) => {
      const markup = markupOf(figure, index === 0);
      if (markup.type !== "element") return;
      const data = { hName: markup.tagName, hProperties: markup.properties, hChildren: markup.children };
      Object.assign(codes[index], { type: "paxosFigure", children: [], data });
      delete codes[index].value;
    });
    tree.children?.push(importOfElement());
  };
}
