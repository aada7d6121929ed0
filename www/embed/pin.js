// @ts-check
// Keeps a figure in view while its text scrolls past.
//
// In Markdown's output, the figure and its paragraphs are siblings, and no node may move. So the figure is sticky in the
// whole column, and stays behind once its text has passed. The text ends at the first heading after its last link to the
// figure, or at the next figure.
import { ancestorsOf, backgroundBehind, hasOverflowBox, marginBeside, mark, scrollerOf, viewOf } from "./surroundings.js";

// Sizes in pixels.
const LEAST_WIDTH_BESIDE = 640;
const LEAST_WINDOW_HEIGHT = { beside: 360, above: 520 };
const WIDEST_FIGURE = 680;
const GAP = 24;
// Themes put their buttons for the next chapter at the window's edge.
const KEPT_MARGIN = 100;

// Starlight wraps each heading.
const ENDS_TEXT = "h1,h2,h3,h4,h5,h6,hr,section,footer,div:has(>:is(h2,h3,h4):first-child)";

export const PIN_STYLE = `@media screen {
  [data-paxos-pin] { position: sticky !important; top: var(--paxos-top) !important; z-index: 2; box-sizing: border-box; max-height: var(--paxos-height); overflow-anchor: none }
  [data-paxos-pin][data-paxos-state=passed] { position: relative !important; top: var(--paxos-shift) !important }
  [data-paxos-pin=beside] { float: right; width: var(--paxos-width) !important; max-width: none !important; margin: 0 calc(-1 * var(--paxos-overhang)) 16px 0 !important }
  [data-paxos-text=beside] { margin-right: calc(var(--paxos-width) - var(--paxos-overhang) + ${GAP}px) !important }
  [data-paxos-text=after] { clear: right }
  [data-paxos-column]::after { content: ""; display: block; clear: right }
  [data-paxos-pin=above] { background: var(--paxos-background) }
  [data-paxos-pin=above]:is([data-paxos-state=stuck], [data-paxos-state=passed]) {
    box-shadow: 0 0 0 6px var(--paxos-background), 0 calc(-1 * var(--paxos-top)) 0 6px var(--paxos-background);
  }
  [data-paxos-text=above], [data-paxos-text=above] * { scroll-margin-top: 66svh }
  [data-paxos-unclipped] { overflow: visible !important; overflow-x: clip !important; min-width: 0 }
}`;

/**
 * Returns the siblings that make up a figure's text.
 * @param {Element} box
 * @param {Element[]} links
 * @param {Element[]} boxes of all figures
 */
function textOf(box, links, boxes) {
  /** @type {Element[]} */
  const later = [];
  for (let it = box.nextElementSibling; it && !boxes.some((other) => it?.contains(other)); it = it.nextElementSibling) later.push(it);
  const linked = later.findLastIndex((it) => links.some((link) => it.contains(link)));
  const heading = later.findIndex((it, index) => index > linked && it.matches(ENDS_TEXT));
  return heading < 0 ? later : later.slice(0, heading);
}

export class Pin {
  #box;
  /** @type {"beside" | "above" | null} */
  #side = null;
  /** @type {Element[]} */
  #text = [];
  /** The elements with `data-paxos-text`. @type {Map<Element, string>} */
  #marked = new Map();
  /** The links within the text. @type {Element[]} */
  #links = [];
  #shift = 0;

  /** @param {HTMLElement} box */
  constructor(box) {
    this.#box = box;
  }

  /** Finds the text, and puts the figure beside or above it. @param {Element[]} links @param {Element[]} boxes of all figures */
  layOut(links, boxes) {
    const [box, column] = [this.#box, this.#box.parentElement];
    if (!column) return;
    const text = textOf(box, links, boxes);
    this.#text = text.filter((it) => it.getClientRects().length > 0);
    this.#links = links.filter((link) => text.some((it) => it.contains(link)));
    const { paddingLeft, paddingRight, display } = getComputedStyle(column);
    const width = column.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
    const side = width >= LEAST_WIDTH_BESIDE && !/flex|grid/.test(display) ? "beside" : "above";
    // A phone's toolbar changes `innerHeight` while the reader scrolls.
    const fits = (document.documentElement.clientHeight || innerHeight) >= LEAST_WINDOW_HEIGHT[side];
    this.#setSide(this.#text.length > 0 && fits ? side : null, text);
    if (!this.#side) return;
    // A box that could scroll holds a sticky figure back, even if it never does.
    const scroller = scrollerOf(box);
    for (const it of ancestorsOf(box)) if (!it.contains(scroller) && hasOverflowBox(it)) mark(it, "data-paxos-unclipped", "");
    if (side === "beside") {
      const overhang = Math.max(0, Math.min(marginBeside(column) - KEPT_MARGIN, 2 * WIDEST_FIGURE - width));
      mark(column, "data-paxos-column", "");
      column.style.setProperty("--paxos-overhang", `${Math.floor(overhang)}px`);
      column.style.setProperty("--paxos-width", `${Math.round(Math.min((width + overhang) * 0.54, WIDEST_FIGURE))}px`);
    }
    this.place();
  }

  remove() {
    this.#setSide(null, []);
  }

  /** @param {"beside" | "above" | null} side @param {Element[]} text */
  #setSide(side, text) {
    this.#side = side;
    const marked = new Map(side ? text.map((it) => [it, String(side)]) : []);
    const next = side === "beside" && text.at(-1)?.nextElementSibling;
    if (next) marked.set(next, "after");
    for (const it of new Set([...this.#marked.keys(), ...marked.keys()])) mark(it, "data-paxos-text", marked.get(it) ?? null);
    this.#marked = marked;
    mark(this.#box, "data-paxos-pin", side);
    if (!side) this.#box.style.removeProperty("--paxos-height");
  }

  /** The distance that the pinned figure keeps from the theme's header. */
  get inset() {
    return this.#side === "beside" ? 12 : 4;
  }

  /** Whether a scroll matters: the window is within the text, or the figure is near it. */
  get isActive() {
    if (!this.#side) return false;
    const [{ top, bottom }, start] = [this.#box.getBoundingClientRect(), this.#text[0].getBoundingClientRect().top];
    return bottom > -innerHeight && Math.min(top, start) < 2 * innerHeight;
  }

  /** Keeps the figure below the theme's header, or leaves it at the end of its text. */
  place() {
    const [box, last] = [this.#box, this.#text.at(-1)];
    if (!this.#side || !last) return;
    const view = viewOf(box);
    const [top, end] = [view.top + this.inset, last.getBoundingClientRect().bottom];
    box.style.setProperty("--paxos-top", `${top - view.edge}px`);
    box.style.setProperty("--paxos-height", this.#side === "beside" ? "max(100svh - 140px, 300px)" : "max(52svh, 320px)");
    box.style.setProperty("--paxos-background", backgroundBehind(box));
    if (end - box.offsetHeight >= top) {
      if (box.dataset.paxosState === "passed") mark(box, "data-paxos-state", null);
      mark(box, "data-paxos-state", box.getBoundingClientRect().top < top + 1 ? "stuck" : null);
      return;
    }
    mark(box, "data-paxos-state", "passed");
    box.style.setProperty("--paxos-shift", `${this.#shift}px`);
    this.#shift = Math.max(0, this.#shift + end - box.getBoundingClientRect().bottom);
    box.style.setProperty("--paxos-shift", `${this.#shift}px`);
  }

  /** Returns the height in the window at which the reader presumably reads. The last link reaches it while the figure is still pinned. */
  #readingLine() {
    const { scroller, top, bottom } = viewOf(this.#box);
    const figureEnd = top + this.inset + this.#box.offsetHeight;
    const line = this.#side === "beside" ? figureEnd - 48 : figureEnd + (bottom - figureEnd) * 0.35;
    // Links near the page's ends can never scroll to that line, so it comes to meet them.
    const [above, below] = [scroller.scrollTop, scroller.scrollHeight - scroller.clientHeight - scroller.scrollTop];
    const [first, last] = [this.#links[0], this.#links[this.#links.length - 1]].map(heightOf);
    return Math.max(Math.min(line, first + above * 1.5), last - below * 1.5);
  }

  /** Returns the link nearest to the reading line, if the reader can see both it and most of the figure. */
  linkBeingRead() {
    if (!this.#side || this.#links.length === 0) return undefined;
    const [line, { top, bottom }] = [this.#readingLine(), this.#box.getBoundingClientRect()];
    const [nearest] = this.#links.toSorted((one, other) => Math.abs(heightOf(one) - line) - Math.abs(heightOf(other) - line));
    return [heightOf(nearest), (top + bottom) / 2].every((y) => y > 0 && y < innerHeight) ? nearest : undefined;
  }

  /** Scrolls a link of the text to the reading line. @param {Element[]} candidates */
  scrollTo(candidates) {
    const link = this.#side && candidates.find((it) => this.#links.includes(it));
    if (!link) return;
    // The line depends on the scroll position near the page's ends, and themes show their header only after a scroll.
    for (let round = 0; round < 3; round += 1) {
      scrollerOf(this.#box).scrollBy({ top: heightOf(link) - this.#readingLine(), behavior: "instant" });
      this.place();
    }
  }
}

/** A link further right counts as lower, so that each link in a line gets its turn. @param {Element} link */
function heightOf(link) {
  const { top, left, height } = link.getClientRects()[0] ?? link.getBoundingClientRect();
  const line = link.parentElement?.getBoundingClientRect();
  return top + (line?.width ? (height * (left - line.left)) / line.width : 0);
}
