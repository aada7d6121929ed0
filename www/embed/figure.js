// @ts-check
// One playground as a figure of the text around it: its links, their numbers, and its pin.
import { Pin } from "./pin.js";
import { boxOf, mark, viewOf } from "./surroundings.js";

/**
 * What the element does for its figure.
 * @typedef {object} Player
 * @property {HTMLElement} element
 * @property {(caption: string, play: boolean) => Promise<unknown>} show
 * @property {() => Promise<string[] | null>} readNames Reads the captions' names without starting the frame, if it can.
 */

// Times in milliseconds. A scroll that a link starts lasts at least the first, and ends with a pause of the second.
// The figure ignores links that pass faster than the third.
const OWN_SCROLL = 1200;
const SCROLL_PAUSE = 250;
const GLANCE = 120;

/** Until then, the page scrolls because of a link, and pinned figures do not follow. */
let quietUntil = 0;

/** Lets pinned figures follow again at once, because the reader has taken over the scrolling. */
export function endQuiet() {
  quietUntil = 0;
}

export class Figure {
  #player;
  /** The name of each caption, or "" for one without. @type {string[] | null} */
  #names = null;
  /** Whether the names come from the frame. */
  #isSure = false;
  /** Maps each link to the caption that it names. @type {Map<Element, string>} */
  #links = new Map();
  /** @type {Set<string>} */
  #warned = new Set();
  /** The caption that the frame shows, and the one that it is asked for or plays to. @type {number | null} */
  #shown = null;
  /** @type {number | null} */
  #wanted = null;
  #requests = 0;
  #isPlaying = false;
  #isChanged = false;
  /** @type {Pin | undefined} */
  #pin;
  /** @type {Element | undefined} */
  #beingRead;
  #glance = 0;

  /** @param {Player} player */
  constructor(player) {
    this.#player = player;
  }

  get id() {
    return this.#player.element.id;
  }

  get isPinned() {
    return this.#player.element.hasAttribute("pin");
  }

  get box() {
    return boxOf(this.#player.element);
  }

  /** @param {string[]} names from the frame */
  setNames(names) {
    [this.#names, this.#isSure] = [names, true];
    this.#markLinks();
  }

  /** @param {import("./embed.d.ts").State} state */
  moved({ caption = null, playing, changed }) {
    [this.#shown, this.#isPlaying, this.#isChanged] = [caption, playing, changed];
    if (!playing && this.#requests === 0) this.#wanted = null;
    this.#markLinks();
  }

  /** @param {Map<Element, string>} links @param {Element[]} boxes of all figures */
  setLinks(links, boxes) {
    for (const link of this.#links.keys()) if (!links.has(link)) markLink(link, null, false);
    this.#links = links;
    this.#markLinks();
    if (links.size > 0 && !this.#isSure) this.#readNames();
    if (this.isPinned) (this.#pin ??= new Pin(this.box)).layOut([...links.keys()], boxes);
    else this.#unpin();
  }

  remove() {
    this.#unpin();
    for (const link of this.#links.keys()) markLink(link, null, false);
  }

  #unpin() {
    this.#pin?.remove();
    this.#pin = undefined;
  }

  // A figure far from the window has no frame, but its links need their numbers on paper.
  async #readNames() {
    const names = await this.#player.readNames().catch(() => null);
    if (this.#isSure) return;
    this.#names = names;
    this.#markLinks();
  }

  /** @param {string} caption a name or a number */
  #numberOf(caption) {
    const number = /^\d+$/.test(caption) ? Number(caption) : (this.#names?.indexOf(caption.toLowerCase()) ?? -1) + 1;
    return number >= 1 && number <= (this.#names?.length ?? Infinity) ? number : null;
  }

  /** Whether the figure has this caption, or may turn out to have it. @param {string} caption */
  hasCaption(caption) {
    return this.#names === null || this.#numberOf(caption) !== null;
  }

  #markLinks() {
    for (const [link, caption] of this.#links) {
      const number = this.#numberOf(caption);
      markLink(link, number, number !== null && number === (this.#wanted ?? this.#shown));
      if (number === null && this.#isSure) this.#warn(caption, "The figure has no such caption.");
    }
  }

  /** @param {string} caption @param {string} reason */
  #warn(caption, reason) {
    if (!this.#warned.has(caption)) console.warn(`Paxos Playground: the link #${this.id}:${caption} leads nowhere. ${reason}`);
    this.#warned.add(caption);
  }

  /** @param {string} caption @param {boolean} play */
  async #show(caption, play) {
    clearTimeout(this.#glance);
    this.#wanted = this.#numberOf(caption);
    this.#requests += 1;
    this.#markLinks();
    // The element shows every other failure itself.
    await this.#player.show(caption, play).catch((error) => error.reason === "moment" && this.#warn(caption, error.message));
    this.#requests -= 1;
    if (!this.#isPlaying && this.#requests === 0) this.#wanted = null;
    this.#markLinks();
  }

  /** Plays to a caption, because the reader has followed a link. @param {string} caption */
  play(caption) {
    this.#bringIntoView(matchMedia("(prefers-reduced-motion: reduce)").matches ? "instant" : "smooth");
    this.#show(caption, true);
  }

  /** Opens at a caption, because the page's address names it. @param {string} caption @param {boolean} scrolls */
  async open(caption, scrolls) {
    quietUntil = performance.now() + OWN_SCROLL;
    if (!this.#isSure) await this.#readNames();
    if (scrolls) {
      const isSame = (/** @type {string} */ other) => other === caption || (this.#numberOf(other) ?? NaN) === this.#numberOf(caption);
      this.#pin?.scrollTo([...this.#links].filter(([, other]) => isSame(other)).map(([link]) => link));
      this.#bringIntoView("instant");
    }
    this.#show(caption, false);
  }

  /** @param {ScrollBehavior} behavior */
  #bringIntoView(behavior) {
    const { box } = this;
    for (let it = box.closest("details"); it; it = it.parentElement?.closest("details") ?? null) it.open = true;
    this.#pin?.place();
    const [view, { top, bottom }] = [viewOf(box), box.getBoundingClientRect()];
    const room = top - view.top - (this.#pin?.inset ?? 12);
    const distance = Math.min(room, Math.max(0, bottom - view.bottom + 12));
    this.#beingRead = this.#pin?.linkBeingRead();
    if (Math.abs(distance) < 2) return;
    quietUntil = performance.now() + OWN_SCROLL;
    view.scroller.scrollBy({ top: distance, behavior });
    this.#beingRead = this.#pin?.linkBeingRead();
  }

  /** Lets a pinned figure follow its text. Only a click on a link ends the reader's own experiment. */
  scrolled() {
    const [pin, now] = [this.#pin, performance.now()];
    const isQuiet = now < quietUntil;
    if (isQuiet) quietUntil = Math.max(quietUntil, now + SCROLL_PAUSE);
    if (!pin?.isActive) return;
    pin.place();
    const link = pin.linkBeingRead();
    if (link === this.#beingRead) return;
    clearTimeout(this.#glance);
    this.#beingRead = link;
    const caption = link && this.#links.get(link);
    const isShown = caption && (this.#numberOf(caption) ?? NaN) === (this.#wanted ?? this.#shown);
    if (caption && !isShown && !isQuiet && !this.#isChanged) this.#glance = setTimeout(() => this.#show(caption, true), GLANCE);
  }
}

/** @param {Element} link @param {number | null} number @param {boolean} isCurrent */
function markLink(link, number, isCurrent) {
  mark(link, "data-paxos-caption", number === null ? null : String(number));
  mark(link, "aria-current", isCurrent ? "step" : null);
}
