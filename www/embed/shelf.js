// @ts-check
// Lets all frames of a page share one WebAssembly module. The build joins this module to embed.js.
//
// The first frame loads alone and shares its compiled modules (frame.js). Frames in shadow roots cannot see each other,
// so they meet at a "shelf": a frame of their origin in the main document. Any passive file works for it.

/** @type {WeakMap<Document, HTMLIFrameElement>} */
const shelves = new WeakMap();
/** Resolves when the first frame has loaded or failed. @type {Promise<void> | null} */
let ahead = null;
/** @type {(() => void) | null} */
let release = null;

export const firstFrame = () => ahead;

/** Lets the frames that wait for the first one load. */
export function goOn() {
  release?.();
  release = null;
}

/** @param {Document} page @param {URL} file a passive file of the frames' origin */
export function addShelf(page, file) {
  if (shelves.get(page)?.isConnected) return;
  const shelf = page.createElement("iframe");
  shelf.src = file.href;
  shelf.style.setProperty("display", "none", "important");
  // Themes that navigate without reloading replace what is in the head and in the body.
  page.documentElement.append(shelf);
  shelves.set(page, shelf);
  // A new shelf is empty, so the next frame has to fill it first.
  if (!release) ahead = null;
}

/** @param {() => void} load */
export function inTurn(load) {
  if (ahead) {
    ahead.then(load);
    return;
  }
  ahead = new Promise((resolve) => (release = resolve));
  load();
}
