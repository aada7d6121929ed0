// @ts-check
// Decides when the frames of a page load, and lets them share one WebAssembly module.
//
// Frames load one at a time, the nearest first, and share their compiled modules (frame.js). Frames in shadow roots
// cannot see each other, so they meet at a "shelf": a frame of their origin in the main document.

/** @type {WeakMap<Document, HTMLIFrameElement>} */
const shelves = new WeakMap();
/** @type {Map<Element, () => void>} */
const waiting = new Map();
/** @type {Set<Element>} */
const loading = new Set();
/** @type {(() => void)[]} */
const idleListeners = [];
/** Whether a frame has filled the shelf. */
let isFilled = false;

/** @param {Document} page @param {string} file a passive file of the frames' origin */
export function addShelf(page, file) {
  if (shelves.get(page)?.isConnected) return;
  const shelf = page.createElement("iframe");
  shelf.src = file;
  shelf.style.setProperty("display", "none", "important");
  // Themes that navigate without reloading replace what is in the head and in the body.
  page.documentElement.append(shelf);
  shelves.set(page, shelf);
  isFilled = false;
}

/** Returns 0 for a figure in the window. A hidden one, as on another slide, comes last. @param {Element} element */
function distanceOf(element) {
  const { top, bottom, left, right, width } = element.getBoundingClientRect();
  return width === 0 ? Number.MAX_VALUE : Math.max(0, top - innerHeight, -bottom, left - innerWidth, -right);
}

/** Starts the frames whose turn has come. With a filled shelf, a figure in view waits for no other. */
function advance() {
  for (const [element, load] of [...waiting].toSorted(([one], [other]) => distanceOf(one) - distanceOf(other))) {
    if (loading.size > 0 && !(isFilled && distanceOf(element) === 0)) break;
    waiting.delete(element);
    loading.add(element);
    load();
  }
  if (loading.size === 0) for (const listener of idleListeners.splice(0)) listener();
}

/** The observers of a page's figures report in any order, so this waits for all of them. */
export const advanceSoon = () => setTimeout(advance);

/** @param {Element} element @param {() => void} load */
export function inTurn(element, load) {
  waiting.set(element, load);
  advanceSoon();
}

/** Call this when a frame has loaded, failed or gone. @param {Element} element @param {boolean} [hasLoaded] */
export function endTurn(element, hasLoaded = false) {
  waiting.delete(element);
  loading.delete(element);
  isFilled ||= hasLoaded;
  advanceSoon();
}

/** Resolves when no frame loads. @returns {Promise<void>} */
export function allLoaded() {
  return new Promise((resolve) => {
    idleListeners.push(resolve);
    advance();
  });
}
