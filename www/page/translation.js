// @ts-check
// Keeps the page working while a browser translates it. The build puts this before wasm-bindgen's glue, and sends
// Yew's three ways of changing the DOM through it (crates/xtask/src/site/translation.rs).
//
// A translator replaces, merges and moves the text nodes that Yew holds on to. So this script remembers the children of
// each element that has text, and puts them back before Yew changes one. The translator then sees the whole new sentence.
export const paxosDom = (() => {
  /** These hold code, values or users' data. */
  const VERBATIM = "code, pre, kbd, .value, [data-value] > tspan, .znode-path, .console-lines, .console-candidates, .files-path, .files-name, .files-value, .files-data";
  /** A server, a client or a ballot; a quoted value, a write or a path; and the two values that our own runs propose. */
  const NAME = /\b(?:\d+\.)?[nc]\d+\b|“[!-~]+”|\b\w+=\w+|(?<![\w/])\/\w[\w/-]*|\b(?:[Bb]lue|[Gg]reen)\b/;
  const [ONLY_NAME, AROUND_NAMES] = [new RegExp(`^(?:${NAME.source})$`), new RegExp(`(${NAME.source})`)];

  /** The children that Yew has given to each element with text. @type {WeakMap<Node, Node[]>} */
  const childrenOf = new WeakMap();
  /** @type {WeakMap<Node, Element>} */
  const parentOf = new WeakMap();
  /** Some translators write into the node itself. @type {WeakMap<Node, string>} */
  const textOf = new WeakMap();
  /** In a translated page, each of Yew's text nodes has a copy that takes its place. @type {WeakMap<Node, ChildNode>} */
  const copies = new WeakMap();
  let isTranslated = false;

  const shown = (/** @type {Node} */ node) => copies.get(node) ?? /** @type {ChildNode} */ (node);

  /** Returns a text with its names marked. One element holds the pieces, or a flex box would space them out. @param {string} text @param {Element} parent */
  function markedCopy(text, parent) {
    if (!NAME.test(text) || parent.matches("option, textarea, title, [translate=no]")) return new Text(text);
    const span = (/** @type {(string | Node)[]} */ ...pieces) => {
      const made = /** @type {HTMLElement} */ (document.createElementNS(parent.namespaceURI, parent instanceof SVGElement ? "tspan" : "span"));
      made.style.all = "unset";
      made.append(...pieces);
      return made;
    };
    const pieces = text.split(AROUND_NAMES).map((piece, index) => (index % 2 === 0 ? piece : forbid(span(piece), true)));
    return span(...pieces.filter(Boolean));
  }

  /** @param {Element} element @param {boolean} isForbidden */
  function forbid(element, isForbidden) {
    if (!isForbidden) element.removeAttribute("translate");
    else if (!element.hasAttribute("translate")) element.setAttribute("translate", "no");
    return element;
  }

  /** Yew reuses elements, so this is decided anew with each text. @param {Element} parent */
  function markIfVerbatim(parent) {
    const whole = childrenOf.get(parent)?.map((child) => textOf.get(child) ?? " ").join("") ?? "";
    forbid(parent, ONLY_NAME.test(whole) || parent.closest(VERBATIM) !== null);
  }

  /** Shows Yew's children again. An element that is in its place stays there, and so keeps the focus. @param {Element} parent */
  function rebuild(parent) {
    const children = childrenOf.get(parent) ?? [];
    for (const child of children) {
      const text = textOf.get(child);
      if (text !== undefined) copies.set(child, markedCopy(text, parent));
      else if (childrenOf.has(child)) rebuild(/** @type {Element} */ (child));
    }
    const wanted = new Set(children.map(shown));
    for (const child of Array.from(parent.childNodes)) if (!wanted.has(child)) child.remove();
    let next = parent.firstChild;
    for (const child of wanted) {
      if (child === next) next = child.nextSibling;
      else parent.insertBefore(child, next);
    }
  }

  /** Undoes what a translator has done to an element. It may also have replaced the element with a copy. @param {Element} parent */
  function restore(parent) {
    const outer = parentOf.get(parent);
    if (outer && !parent.isConnected) restore(outer);
    const children = childrenOf.get(parent);
    const found = parent.childNodes;
    if (!children || (children.length === found.length && children.every((child, index) => shown(child) === found[index]))) return;
    noticeTranslator();
    rebuild(parent);
  }

  /** Splitting texts at their names would cost every reader time, so it waits for a translator. */
  function noticeTranslator() {
    if (isTranslated) return;
    isTranslated = true;
    watcher?.disconnect();
    const hasName = (/** @type {Node} */ child) => NAME.test(textOf.get(child) ?? "");
    for (const element of document.querySelectorAll("*")) if (childrenOf.get(element)?.some(hasName)) rebuild(element);
  }

  /** Chromium's translators write <font> elements, and others change the page's language. */
  function lookForTranslator() {
    if (document.getElementsByTagName("font").length > 0 || !["en", "zh-Hans"].includes(document.documentElement.lang)) noticeTranslator();
  }

  // The viewer's worker loads this script too.
  const watcher = globalThis.document && new MutationObserver(lookForTranslator);
  watcher?.observe(document.documentElement, { childList: true, subtree: true, attributeFilter: ["lang"] });

  /** @param {Node} node */
  function forget(node) {
    const parent = parentOf.get(node);
    const siblings = parent && childrenOf.get(parent);
    siblings?.splice(siblings.indexOf(node), 1);
    parentOf.delete(node);
  }

  /** @param {Element} parent @param {Node} node @param {Node | null} next */
  function insertBefore(parent, node, next) {
    restore(parent);
    const isText = node instanceof Text;
    if (isText && !childrenOf.has(parent)) {
      childrenOf.set(parent, [...parent.childNodes]);
      for (const child of parent.childNodes) parentOf.set(child, parent);
    }
    if (isText && !textOf.has(node)) textOf.set(node, node.data);
    forget(node);
    const children = childrenOf.get(parent);
    if (children) {
      const index = next ? children.indexOf(next) : -1;
      children.splice(index < 0 ? children.length : index, 0, node);
      parentOf.set(node, parent);
    }
    if (isText) markIfVerbatim(parent);
    if (isText && isTranslated && !copies.has(node)) copies.set(node, markedCopy(node.data, parent));
    // A translator may have wrapped an element of a parent without text.
    let place = /** @type {Node | null} */ (next && shown(next));
    while (place && place.parentNode !== parent) place = place.parentNode;
    parent.insertBefore(shown(node), place);
    return node;
  }

  /** @param {Element} parent @param {Node} node */
  function removeChild(parent, node) {
    restore(parent);
    forget(node);
    shown(node).remove();
    return node;
  }

  /** @param {Node} node @param {string} text */
  function setText(node, text) {
    const parent = parentOf.get(node);
    textOf.set(node, text);
    node.nodeValue = text;
    if (!parent) return;
    markIfVerbatim(parent);
    restore(parent);
    if (!isTranslated) return;
    const copy = markedCopy(text, parent);
    shown(node).replaceWith(copy);
    copies.set(node, copy);
  }

  return { insertBefore, removeChild, setText };
})();
