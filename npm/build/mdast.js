// @ts-check
// Finds the figures in the tree that remark has parsed.
import { isFigure } from "../../www/embed/content.js";
import { fenceAttributes } from "./figure.js";

/** The part of mdast that the plugin uses.
 * @typedef {{ type: string, lang?: string, meta?: string, value?: string, url?: string, fragment?: string, data?: object, children?: Node[], position?: { start: { line: number } } }} Node */

/** @param {Node} node @returns {Node[]} */
export const descendants = (node) => [node, ...(node.children ?? []).flatMap(descendants)];

/** @param {Node} tree */
export const codesIn = (tree) => descendants(tree).filter(({ type, value = "", lang }) => type === "code" && isFigure(value, lang === "paxos"));

export const attributesOf = (/** @type {Node} */ code) => fenceAttributes(` ${code.meta ?? ""}`);
