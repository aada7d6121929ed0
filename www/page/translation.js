// @ts-check
// Keeps the page working while a browser translates it. The build puts this before wasm-bindgen's glue, and sends
// Yew's three ways of changing the DOM through it (crates/xtask/src/site/translation.rs).
//
// A translator replaces, merges and moves the text nodes that Yew holds on to. So this script remembers the children of
// each element that has text, and puts them back before Yew changes one. The translator then sees the whole new sentence.
export const paxosDom = (() => {
  /** These hold code, values or users' data. */
  const VERBATIM = "code, pre, kbd, .value, [data-value] > tspan, .znode-path, .console-lines, .console-candidates, .files-path, .files-name, .files-value, .files-data";
  /**
   * A server, a client or a ballot; a quoted value, a write or a path; and the values that our own runs propose.
   * A quoted word with a capital names a button, and must be translated with it.
   */
  const NAME = /\b(?:\d+\.)?[nc]\d+\b|“[a-z\d/][!-~]*”|\b\w+=\w+|(?<![\w/])\/\w[\w/-]*|\b(?:[Bb]lue|[Gg]reen|[Rr]ed)\b/;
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

  /** @param {Element} parent */
  function isUntouched(parent) {
    const [children, found] = [childrenOf.get(parent), parent.childNodes];
    const isSame = (/** @type {Node} */ child, /** @type {number} */ index) => child === found[index] && child.nodeValue === (textOf.get(child) ?? child.nodeValue);
    return !children || (children.length === found.length && children.every(isSame));
  }

  /**
   * Changes the children of an element that has text. `record` changes our list, and `apply` an untranslated page.
   * @param {Element} parent @param {(children: Node[]) => void} record @param {() => void} apply
   */
  function change(parent, record, apply) {
    const isDirect = !isTranslated && isUntouched(parent);
    record(childrenOf.get(parent) ?? []);
    markIfVerbatim(parent);
    if (isDirect) apply();
    else {
      noticeTranslator();
      rebuild(parent);
    }
    // A translator may have replaced an element around this one with a copy.
    const owner = parent.isConnected ? undefined : parentOf.get(parent.getRootNode());
    if (owner) change(owner, () => {}, () => {});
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
    if (node instanceof Text && !textOf.has(node)) textOf.set(node, node.data);
    if (node instanceof Text && !childrenOf.has(parent)) {
      childrenOf.set(parent, [...parent.childNodes]);
      for (const child of parent.childNodes) parentOf.set(child, parent);
    }
    const apply = () => {
      // A translator may have wrapped the element that comes next.
      let place = next;
      while (place && place.parentNode !== parent) place = place.parentNode;
      parent.insertBefore(node, place);
    };
    const record = (/** @type {Node[]} */ children) => {
      forget(node);
      const index = next ? children.indexOf(next) : -1;
      children.splice(index < 0 ? children.length : index, 0, node);
      parentOf.set(node, parent);
    };
    if (childrenOf.has(parent)) change(parent, record, apply);
    else {
      forget(node);
      apply();
    }
    return node;
  }

  /** @param {Element} parent @param {ChildNode} node */
  function removeChild(parent, node) {
    if (childrenOf.has(parent)) change(parent, () => forget(node), () => node.remove());
    else node.remove();
    return node;
  }

  /** @param {Node} node @param {string} text */
  function setText(node, text) {
    const parent = parentOf.get(node);
    const apply = () => void (node.nodeValue = text);
    if (parent) change(parent, () => textOf.set(node, text), apply);
    else apply();
  }

  return { insertBefore, removeChild, setText };
})();
