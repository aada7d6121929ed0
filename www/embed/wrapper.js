// @ts-check
// Finds all that a tool has built around a code block. convert.js does this in a page, and the npm package in its HTML.

/**
 * How to read a tree of elements and texts.
 * @template N
 * @typedef {object} Tree
 * @property {(node: N) => string} tag "" for anything but an element
 * @property {(node: N) => string} classes
 * @property {(node: N) => string} ownText "" for anything but a text
 * @property {(node: N) => N[]} children
 * @property {(node: N) => N | null | undefined} parent
 */

/** These belong to the page or to its text, even if a block is all that they hold. */
const PAGE = /^(|html|body|main|article|section|aside|li|dd|blockquote|details|dialog|form|paxos-playground)$/;
const PROSE = /^(p|h\d|ul|ol|img|video|iframe|canvas|paxos-playground)$/;
const TOOLS = /^(button|script|style|link|svg)$/;
/** Beside its code, a wrapper has line numbers and a label. */
const LABELS = /^(\d+|paxos|(plain)?text|txt|code|copy|复制)$/i;
/** A wrapper with such a class may also have a title. A page may have a wrapper that names its human language. */
const NAMED = /(^|\s)(highlight(-\S*)?|\S*language-\S*|expressive-code|slidev-code-wrapper)(\s|$)/;
const MAX_DEPTH = 9;
/** More text than this is no label, and no column of line numbers. */
const MAX_LETTERS = 5000;

/**
 * Returns the outermost wrapper of a `<pre>`, or the `<pre>` itself. A bare container counts only inside a wrapper,
 * because it may be the one in which a router shows every page.
 * @template N @param {N} pre @param {Tree<N>} tree
 */
export function wrapperOf(pre, tree) {
  let [wrapper, inner] = [pre, pre];
  for (let depth = 0; depth < MAX_DEPTH; depth += 1) {
    const outer = tree.parent(inner);
    if (!outer || PAGE.test(tree.tag(outer))) break;
    const others = contentOf(tree.children(outer).filter((child) => child !== inner), tree);
    const isNamed = NAMED.test(tree.classes(outer));
    if (!others || !(isNamed || others.texts.every((text) => LABELS.test(text)))) break;
    const isCell = /^(td|th|tr|tbody)$/.test(tree.tag(outer));
    const hasParts = others.hasButton || others.texts.length > 0 || /^(figure|table)$/.test(tree.tag(outer));
    if (!isCell && (isNamed || hasParts)) wrapper = outer;
    inner = outer;
  }
  return wrapper;
}

/**
 * Returns the texts of nodes without their spaces, or `null` if the nodes have prose or other code.
 * @template N @param {N[]} nodes @param {Tree<N>} tree
 */
function contentOf(nodes, tree) {
  const [open, content] = [[...nodes], { texts: /** @type {string[]} */ ([]), hasButton: false }];
  for (let node, letters = 0; (node = open.pop()); ) {
    const [tag, text] = [tree.tag(node), tree.ownText(node).replace(/\s/g, "")];
    const isCode = tag === "pre" && contentOf(tree.children(node), tree)?.texts.every((it) => /^\d+$/.test(it)) !== true;
    letters += text.length;
    if (PROSE.test(tag) || isCode || letters > MAX_LETTERS) return null;
    if (text) content.texts.push(text);
    content.hasButton ||= tag === "button";
    if (!TOOLS.test(tag)) open.push(...tree.children(node));
  }
  return content;
}
