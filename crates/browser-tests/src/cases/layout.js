// @ts-check
/** @typedef {{ left: number, top: number, right: number, bottom: number }} Box */
/** @typedef {{ text: string, element: Element, box: Box }} Line */

/** Boxes of letters touch without their ink doing so. */
const SLACK = 2;
const LEAST_CONTROL = 24;
const CONTROLS = "button, a[href], input:not([type=hidden]), select, textarea, summary, [role=button]";
const CONFIRMATIONS = ".notice, .board-copied, .flow-card";

/** @type {(one: Box, other: Box) => Box} */
const common = (one, other) => ({
  left: Math.max(one.left, other.left),
  top: Math.max(one.top, other.top),
  right: Math.min(one.right, other.right),
  bottom: Math.min(one.bottom, other.bottom),
});
/** @type {(box: Box, least: number) => boolean} */
const exceeds = (box, least) => box.right - box.left > least && box.bottom - box.top > least;
/** @type {(box: Box) => Element[]} */
const stackAt = (box) => document.elementsFromPoint((box.left + box.right) / 2, (box.top + box.bottom) / 2);
/** @type {(element: Element) => string} */
const nameOf = (element) => `“${(element.getAttribute("aria-label") ?? element.textContent ?? "").trim().slice(0, 50)}”`;

/**
 * Whether sighted users are meant to get an element. What only screen readers get has a clip path, and a dialog puts
 * the rest of the page aside.
 * @param {Element} element
 */
function isShown(element) {
  const dialog = document.querySelector("dialog[open]");
  if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) || dialog?.contains(element) === false) return false;
  for (let it = /** @type {Element | null} */ (element); it; it = it.parentElement) {
    if (getComputedStyle(it).clipPath.startsWith("inset(50%")) return false;
  }
  return true;
}

/**
 * Returns the part of a box that its ancestors leave in view, and whether one of them cuts it off for good.
 * @param {Box} whole
 * @param {Element | null} element The innermost element that may clip it.
 */
function clipped(whole, element) {
  let [box, isCut, scrolls] = [whole, false, false];
  for (let it = element; it && it !== document.body; it = it.parentElement) {
    const style = getComputedStyle(it);
    if (style.overflow !== "visible" && style.display !== "inline") {
      const inside = common(box, it.getBoundingClientRect());
      const losesWidth = inside.right - inside.left < box.right - box.left - SLACK;
      const losesHeight = inside.bottom - inside.top < box.bottom - box.top - 2 * SLACK;
      const [across, down] = [style.overflowX, style.overflowY].map((overflow) => /auto|scroll/.test(overflow));
      isCut ||= !scrolls && ((losesWidth && !across) || (losesHeight && !down));
      scrolls ||= across || down;
      box = inside;
    }
    if (style.position === "fixed") break;
  }
  return { box, isCut, scrolls };
}

/** Returns each line of text, as far as its letters reach. */
function* lines() {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const [text, element] = [texts.currentNode.textContent?.trim(), texts.currentNode.parentElement];
    if (!text || !element || !isShown(element)) continue;
    range.selectNodeContents(texts.currentNode);
    for (const { left, top, right, bottom, height } of range.getClientRects()) {
      yield { text, element, box: { left, top: top + height / 5, right, bottom: bottom - height / 5 } };
    }
  }
}

/**
 * Whether a panel with a background of its own lies over a line: a menu, or a head beneath which the picture scrolls.
 * @param {Element} element
 * @param {Box} place
 */
function isBehindPanel(element, place) {
  const isOpaque = (/** @type {Element} */ it) => {
    if (it instanceof SVGPathElement) return getComputedStyle(it.ownerSVGElement ?? it).position === "sticky";
    return !it.matches("svg *, button, mark, b") && getComputedStyle(it).backgroundColor.startsWith("rgb(") && isShown(it);
  };
  const stack = stackAt(place);
  const depth = stack.findIndex((it) => it.contains(element));
  return stack.slice(0, Math.max(depth, 0)).some(isOpaque);
}

/** @param {Line[]} all */
function* textDefects(all) {
  /** @type {Line[]} */
  const seen = [];
  for (const line of all) {
    const { box, isCut } = clipped(line.box, line.element);
    // A picture is cut where the cursor covers it, and where it scrolls.
    const isWide = line.box.right > document.documentElement.clientWidth + SLACK && box.right > innerWidth;
    if ((isCut || isWide) && !line.element.closest(".flow-scroll")) yield `${nameOf(line.element)} is cut`;
    const inView = common(box, { left: 0, top: 0, right: innerWidth, bottom: innerHeight });
    for (const other of seen) {
      const shared = common(inView, other.box);
      // A chain paints a label again, in colour and in exactly the same place.
      const isSame = line.text === other.text && Math.hypot(inView.left - other.box.left, inView.top - other.box.top) < 1;
      if (!exceeds(shared, SLACK) || isSame || [line, other].some((it) => isBehindPanel(it.element, shared))) continue;
      yield `“${line.text}” covers “${other.text}”`;
    }
    if (exceeds(inView, 0)) seen.push({ ...line, box: inView });
  }
}

/**
 * A label operates its field, and a link within a sentence is as high as its line (WCAG 2.5.8).
 * @param {Element} control
 */
function* controlDefects(control) {
  const target = control.closest("label") ?? control;
  const whole = target.getBoundingClientRect();
  const isInSentence = getComputedStyle(control).display.startsWith("inline") && control.closest("p, li, dd");
  if (!exceeds(whole, LEAST_CONTROL - 0.5) && !isInSentence) {
    yield `${nameOf(control)} measures ${Math.round(whole.width)} × ${Math.round(whole.height)}`;
  }
  const { box, isCut, scrolls } = clipped(whole, target.parentElement);
  const page = document.documentElement;
  const isBeyond = whole.left < -SLACK || whole.right > page.clientWidth + SLACK || whole.bottom + scrollY > page.scrollHeight + SLACK;
  if (isCut || (isBeyond && !scrolls)) yield `${nameOf(control)} is out of view`;
  const cover = exceeds(box, SLACK) && !control.closest(".dock, .notice") && stackAt(box)[0]?.closest(".dock, .notice");
  if (cover) yield `${nameOf(cover)} covers ${nameOf(control)}`;
}

/** Lists what a person would find wrong with the layout of the page as it stands. */
// oxlint-disable-next-line no-unused-vars -- layout.rs appends the call.
function layoutDefects() {
  // The pictures ignore the pointer, and would be missing from each stack.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("* { pointer-events: auto !important }");
  document.adoptedStyleSheets.push(sheet);
  const shown = (/** @type {string} */ selectors) => [...document.querySelectorAll(selectors)].filter(isShown);
  const isOutside = (/** @type {Box} */ it) => it.top < -SLACK || it.left < -SLACK || it.bottom > innerHeight + SLACK || it.right > innerWidth + SLACK;
  const defects = [
    ...textDefects([...lines()]),
    // A skip link comes into view with the focus.
    ...shown(CONTROLS).filter((it) => !it.matches(".skip-link")).flatMap((it) => [...controlDefects(it)]),
    ...shown(CONFIRMATIONS).filter((it) => isOutside(it.getBoundingClientRect())).map((it) => `${nameOf(it)} is out of view`),
  ];
  document.adoptedStyleSheets.pop();
  return [...new Set(defects)];
}
