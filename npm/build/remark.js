// @ts-check
// The entry point `paxos-playground/remark`. remark.d.ts documents it.
import { captionNamesOf, isFigure } from "../../www/embed/content.js";
import { optionsIn } from "../../www/embed/options.js";
import { fenceAttributes, languageOf, play } from "./figure.js";
import { markupOf, toHtml } from "./markup.js";
import { dataAddress } from "./pictures.js";

/** The part of mdast that this plugin uses.
 * @typedef {{ type: string, lang?: string, meta?: string, value?: string, url?: string, depth?: number, isAnchor?: boolean, data?: object, children?: Node[], position?: { start: { line: number } } }} Node */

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

/** @param {Node} tree */
const codesIn = (tree) => descendants(tree).filter(({ type, value = "", lang }) => type === "code" && isFigure(value, lang === "paxos"));

const attributesOf = (/** @type {Node} */ code) => fenceAttributes(` ${code.meta ?? ""}`);

/**
 * Rspress checks links before any plugin runs, and knows only the anchors of headings. So each caption has a heading
 * from the end of parsing until this plugin runs. The table of contents ignores that depth.
 * @param {Node} tree
 */
function addAnchors(tree) {
  for (const code of codesIn(tree)) {
    const scenario = code.value ?? "";
    const id = attributesOf(code).id ?? optionsIn(scenario).get("id");
    const captions = (captionNamesOf({ scenario }) ?? []).flatMap((name, index) => [index + 1, name].filter(Boolean));
    for (const anchor of id ? [id, ...captions.map((caption) => `${id}:${caption}`)] : []) {
      tree.children?.push({ type: "heading", depth: 6, isAnchor: true, children: [{ type: "text", value: `{#${anchor}}` }] });
    }
  }
}

/** mdsvex writes attributes without escaping them, and Svelte would compile the figure. @param {import("./markup.js").Markup} markup */
const forSvelte = (markup) => ({ type: "html", value: `{@html ${JSON.stringify(toHtml(markup))}}{#await import("paxos-playground/element")}{/await}` });

/** @param {import("./markup.js").Markup & { type: "element" }} markup */
function forHast({ tagName, properties, children }) {
  return { type: "paxosFigure", children: [], data: { hName: tagName, hProperties: properties, hChildren: children } };
}

/** @this {{ attachers?: [unknown, any?][], data?: () => Record<string, any> } | void} @param {import("./figure.js").Options} [options] */
export default function remarkPaxos(options = {}) {
  const { attachers = [] } = this ?? {};
  // MDX's `evaluate()` makes a function, which cannot import from a package.
  const canImport = !attachers.some(([, settings]) => settings?.outputFormat === "function-body");
  const data = (this && this.data?.()) || {};
  if ("pageMeta" in data) (data.fromMarkdownExtensions ??= []).push({ transforms: [addAnchors] });
  // Only mdsvex calls the file's path `filename`, and its text `contents`.
  return (/** @type {Node} */ tree, /** @type {{ path?: string, value?: unknown, filename?: string, contents?: unknown }} */ given) => {
    const [file, source] = [given.path ?? given.filename ?? "Markdown", String(given.value ?? given.contents)];
    const isSvelte = "filename" in given;
    const codes = codesIn(tree);
    if (codes.length === 0) return;
    tree.children = tree.children?.filter(({ isAnchor }) => !isAnchor);
    const lineOf = (/** @type {Node} */ node, below = 0) => (node.position?.start.line ?? 1) + below;
    const blocks = codes.map((node) => ({ text: node.value ?? "", line: lineOf(node, 1), attributes: attributesOf(node) }));
    const links = descendants(tree).flatMap((node) => (node.url?.startsWith("#") ? [{ href: node.url, line: lineOf(node) }] : []));
    play({ file, source, language: languageOf(file, options), blocks, links, strict: options.strict }).forEach((figure, index) => {
      // React writes an apostrophe with six letters.
      const addressOf = isSvelte ? dataAddress : /** @type {typeof dataAddress} */ ((...picture) => dataAddress(...picture).replaceAll("'", "%27"));
      const markup = markupOf(figure, { isFirst: index === 0, addressOf });
      if (markup.type !== "element") return;
      delete codes[index].value;
      Object.assign(codes[index], isSvelte ? forSvelte(markup) : forHast(markup));
    });
    if (canImport && !isSvelte) tree.children?.push(...scriptNodes());
  };
}
