// @ts-check
// The entry point `paxos-playground/remark`. remark.d.ts documents it.
import { languageOf, play } from "./figure.js";
import { markupOf, toHtml } from "./markup.js";
import { attributesOf, descendants, fencesIn, isScenario } from "./mdast.js";
import { dataAddress } from "./pictures.js";
import { hideFragments, restoreFragments } from "./rspress.js";

/** @typedef {import("./mdast.js").Node} Node */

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

/** mdsvex writes attributes without escaping them, and Svelte would compile the figure. @param {import("./markup.js").Markup} markup */
const forSvelte = (markup) => ({ type: "html", value: `{@html ${JSON.stringify(toHtml(markup))}}{#await import("paxos-playground/element")}{/await}` });

/** @param {import("./markup.js").Markup & { type: "element" }} markup */
function forHast({ tagName, properties, children }) {
  return { type: "paxosFigure", children: [], data: { hName: tagName, hProperties: properties, hChildren: children } };
}

/** @this {{ attachers?: [unknown, any?][], data?: (key: string) => unknown, parser?: import("./rspress.js").Parser } | void} @param {import("./figure.js").Options} [options] */
export default function remarkPaxos(options = {}) {
  const { attachers = [] } = this ?? {};
  // MDX's `evaluate()` makes a function, which cannot import from a package.
  const canImport = !attachers.some(([, settings]) => settings?.outputFormat === "function-body");
  if (this && this.parser && this.data?.("pageMeta")) this.parser = hideFragments(this.parser);
  // Only mdsvex calls the file's path `filename`, and its text `contents`.
  return (/** @type {Node} */ tree, /** @type {{ path?: string, value?: unknown, filename?: string, contents?: unknown }} */ given) => {
    const [file, source] = [given.path ?? given.filename ?? "Markdown", String(given.value ?? given.contents)];
    const isSvelte = "filename" in given;
    restoreFragments(tree);
    const fences = fencesIn(tree);
    if (canImport && !isSvelte && descendants(tree).some(isScenario)) tree.children?.push(...scriptNodes());
    if (fences.length === 0) return;
    const lineOf = (/** @type {Node} */ node, below = 0) => (node.position?.start.line ?? 1) + below;
    const blocks = fences.map((fence) => ({ text: fence.code.value ?? "", line: lineOf(fence.code, 1), attributes: attributesOf(fence) }));
    const links = descendants(tree).flatMap((node) => (node.url?.startsWith("#") ? [{ href: node.url, line: lineOf(node) }] : []));
    play({ file, source, language: languageOf(file, options), blocks, links, strict: options.strict }).forEach((figure, index) => {
      // React would write each apostrophe as `&#x27;`.
      const addressOf = isSvelte ? dataAddress : /** @type {typeof dataAddress} */ ((...picture) => dataAddress(...picture).replaceAll("'", "%27"));
      const markup = markupOf(figure, { isFirst: index === 0, addressOf });
      if (markup.type !== "element") return;
      const { code, unwrap } = fences[index];
      unwrap?.();
      delete code.value;
      Object.assign(code, isSvelte ? forSvelte(markup) : forHast(markup));
    });
  };
}
