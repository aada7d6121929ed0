// @ts-check
// Finds the figures in HTML, and replaces them.
import { isFigure } from "../../www/embed/content.js";
import { wrapperOf } from "../../www/embed/wrapper.js";

/** @typedef {import("parse5").Node} Node */
/** @typedef {import("./figure.js").Block & { node: Node }} Found */

/** With this option, parse5 says where each node stands in the text. */
export const WITH_PLACES = { sourceCodeLocationInfo: true };
/** The classes of line numbers within a block, and of a block that is marked as a scenario. */
const ADDED = /^(linenos|lineno|lnt?|hljs-ln-numbers|line-numbers?|gutter)$/;
const MARK = /^((language|lang|highlight|highlight-source)-)?paxos$/;

export const attributesOf = (/** @type {Node} */ node) => Object.fromEntries((node.attrs ?? []).map(({ name, value }) => [name, value]));
const hasClass = (/** @type {Node} */ node, /** @type {RegExp} */ pattern) => (attributesOf(node).class ?? "").split(/\s+/).some((name) => pattern.test(name));

/** @param {Node} node @returns {Node[]} */
export const descendants = (node) => [node, ...(node.childNodes ?? []).flatMap(descendants)];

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
export function textOf(node) {
  // Hugo's line numbers have no class unless the site has a style sheet for them.
  if (node.nodeName === "button" || hasClass(node, ADDED) || /user-select: ?none/.test(attributesOf(node).style ?? "")) return "";
  const text = node.value ?? (node.nodeName === "br" ? "\n" : (node.childNodes ?? []).map(textOf).join(""));
  return node.nodeName === "div" && !text.endsWith("\n") ? `${text}\n` : text;
}

/**
 * Finds the blocks and the elements whose scenario can be read.
 * @param {Node} node @param {(src: string, element: Node) => string | undefined} [readSource]
 * @returns {Found[]}
 */
export function figuresIn(node, readSource = () => undefined) {
  const line = node.sourceCodeLocation?.startLine ?? 1;
  if (node.nodeName === "paxos-playground") {
    const { scenario, ...attributes } = attributesOf(node);
    const inside = descendants(node);
    const text = attributes.src ? readSource(attributes.src, node) : (scenario ?? textOf(inside.findLast(({ nodeName }) => nodeName === "pre") ?? node));
    return text?.trim() && !attributes.link ? [{ node, text, line, attributes }] : [];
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
export function replaced(html, found, replacement) {
  const end = (/** @type {number} */ index) => found[index]?.node.sourceCodeLocation?.endOffset ?? 0;
  const pieces = found.map(({ node }, index) => html.slice(end(index - 1), node.sourceCodeLocation?.startOffset) + replacement(index));
  return pieces.join("") + html.slice(end(found.length - 1));
}

/** @param {Node} figure */
export const hasPoster = (figure) => descendants(figure).some((child) => attributesOf(child).slot === "poster");
