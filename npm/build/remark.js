// @ts-check
// The entry point `paxos-playground/remark`. remark.d.ts documents it.
import { isFigure } from "../../www/embed/content.js";
import { fenceAttributes, languageOf, play } from "./figure.js";
import { markupOf } from "./markup.js";

/** The part of mdast that this plugin uses.
 * @typedef {{ type: string, lang?: string, meta?: string, value?: string, url?: string, data?: object, children?: Node[], position?: { start: { line: number } } }} Node */

const ENTRY = "paxos-playground/mdx";
const COMPONENT = "PaxosPlaygroundScript";

/** An MDX page imports the element by itself. A host that runs imports on the server sends only what the page renders. */
function scriptNodes() {
  const specifier = { type: "ImportDefaultSpecifier", local: { type: "Identifier", name: COMPONENT } };
  const declaration = { type: "ImportDeclaration", specifiers: [specifier], attributes: [], source: { type: "Literal", value: ENTRY, raw: `"${ENTRY}"` } };
  return [
    { type: "mdxjsEsm", value: "", data: { estree: { type: "Program", sourceType: "module", body: [declaration] } } },
    // Plain Markdown renders a node with an empty value as nothing.
    { type: "mdxJsxFlowElement", value: "", name: COMPONENT, attributes: [], children: [] },
  ];
}

/** @param {Node} node @returns {Node[]} */
const descendants = (node) => [node, ...(node.children ?? []).flatMap(descendants)];

/** @this {{ attachers?: [unknown, any?][] } | void} @param {import("./figure.js").Options} [options] */
export default function remarkPaxos(options = {}) {
  // MDX's `evaluate()` makes a function, which cannot import from a package.
  const canImport = !(this && this.attachers?.some(([, settings]) => settings?.outputFormat === "function-body"));
  return (/** @type {Node} */ tree, /** @type {{ path?: string, value?: unknown }} */ { path: file = "Markdown", value }) => {
    const nodes = descendants(tree);
    const codes = nodes.filter(({ type, value: text = "", lang }) => type === "code" && isFigure(text, lang === "paxos"));
    if (codes.length === 0) return;
    const lineOf = (/** @type {Node} */ node, below = 0) => (node.position?.start.line ?? 1) + below;
    const blocks = codes.map((node) => ({ text: node.value ?? "", line: lineOf(node, 1), attributes: fenceAttributes(` ${node.meta ?? ""}`) }));
    const links = nodes.flatMap((node) => (node.url?.startsWith("#") ? [{ href: node.url, line: lineOf(node) }] : []));
    play({ file, source: String(value), language: languageOf(file, options), blocks, links, strict: options.strict }).forEach((figure, index) => {
      const markup = markupOf(figure, index === 0);
      if (markup.type !== "element") return;
      const data = { hName: markup.tagName, hProperties: markup.properties, hChildren: markup.children };
      Object.assign(codes[index], { type: "paxosFigure", children: [], data });
      delete codes[index].value;
    });
    if (canImport) tree.children?.push(...scriptNodes());
  };
}
