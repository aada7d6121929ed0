// @ts-check
// Finds the figures in the tree that remark has parsed.
import { isFigure } from "../../www/embed/content.js";
import { openElement, takesBlock, unwrapped } from "./around.js";
import { fenceAttributes } from "./figure.js";

/** The part of mdast that the plugin uses.
 * @typedef {{ type: string, lang?: string, meta?: string, value?: string, url?: string, fragment?: string, data?: object, name?: string | null, attributes?: { name?: string, value?: unknown }[], children?: Node[], position?: { start: { line: number } } }} Node */

/** @param {Node} node @returns {Node[]} */
export const descendants = (node) => [node, ...(node.children ?? []).flatMap(descendants)];

/**
 * `own` has the attributes of an element around the block, and `unwrap` removes that element.
 * @typedef {{ code: Node, own?: Record<string, string>, unwrap?: () => void }} Fence
 */

export const isScenario = (/** @type {Node} */ { type, value = "", lang }) => type === "code" && isFigure(value, lang === "paxos");

/**
 * Returns the blocks that become figures. An element that holds more than a block reads that block by itself.
 * @param {Node} parent @returns {Fence[]}
 */
export function fencesIn({ children = [] }) {
  let markup = "";
  return children.flatMap((node, index) => {
    if (node.type === "html") markup += node.value;
    if (node.name === "paxos-playground") return fenceInComponent(node, (code) => (children[index] = code));
    if (!isScenario(node)) return fencesIn(node);
    if (!openElement(markup)) return [{ code: node }];
    const [before, after] = [children[index - 1], children[index + 1]];
    const between = () => (before.type === "html" && after?.type === "html" ? unwrapped(before.value ?? "", after.value ?? "") : undefined);
    // One node may hold the tags of two neighbouring figures, so this reads it again.
    const unwrap = () => {
      const around = between();
      [before.value, after.value] = [around?.before, around?.after];
    };
    const own = between()?.attributes;
    return own ? [{ code: node, own, unwrap }] : [];
  });
}

/**
 * MDX has parsed the element. Only the page can evaluate an attribute in braces.
 * @param {Node} element @param {(code: Node) => void} replace @returns {Fence[]}
 */
function fenceInComponent({ attributes = [], children = [] }, replace) {
  const own = Object.fromEntries(attributes.map(({ name, value }) => [name, value ?? ""]));
  const [code] = children;
  const isPlain = attributes.every(({ name, value }) => name && typeof (value ?? "") === "string") && takesBlock(own);
  return isPlain && children.length === 1 && isScenario(code) ? [{ code, own, unwrap: () => replace(code) }] : [];
}

export const attributesOf = (/** @type {Fence} */ { code, own }) => ({ ...fenceAttributes(` ${code.meta ?? ""}`), ...own });
