// @ts-check
// An author may put a <paxos-playground> around a fenced block, to give it attributes. Both are then one figure.
import { parseFragment } from "parse5";
import { attributesOf } from "./html.js";

/** Comments and inline code hide whatever looks like our tag. */
const TAGS = /<!--[^]*?-->|`[^`\n]+`|<(\/?)paxos-playground(?![\w-])(?:"[^"]*"|'[^']*'|[^"'>])*>/gi;
const END_TAG = /^\s*<\/paxos-playground\s*>/i;

/** Returns the start tag of the element that is open at the end of a text. @param {string} html */
export function openElement(html) {
  const tag = [...html.matchAll(TAGS)].findLast(([, slash]) => slash !== undefined);
  return tag?.[1] === "" ? tag : undefined;
}

/** Whether the block is the element's scenario. @param {Record<string, string>} attributes */
export const takesBlock = (attributes) => ["src", "link", "scenario"].every((name) => !(name in attributes));

/**
 * If an element holds nothing but the block between two texts, returns its attributes, and both texts without its tags.
 * @param {string} before @param {string} after
 */
export function unwrapped(before, after) {
  const tag = openElement(before);
  if (!tag || before.slice(tag.index + tag[0].length).trim() || !END_TAG.test(after)) return undefined;
  const attributes = attributesOf(parseFragment(tag[0]).childNodes?.[0] ?? { nodeName: "" });
  return takesBlock(attributes) ? { attributes, before: before.slice(0, tag.index), after: after.replace(END_TAG, "") } : undefined;
}
