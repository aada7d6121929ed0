// @ts-check
// Keeps unpacked WebAssembly for later visits. A browser may refuse its storage at any time, which only costs time.

/** Other sites may share this origin. sw.js knows this name too. @param {string} url */
const cacheName = (url) => `paxos unpacked ${new URL("./", url).href}`;

/** A storage that takes longer may never answer, and is not asked again. */
const PATIENCE_MILLISECONDS = 4000;
let isSilent = false;

/** Returns the module of an earlier visit. @param {string} url with the build's id as its query */
export async function kept(url) {
  if (isSilent) return undefined;
  try {
    /** @type {Promise<"late">} */
    const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MILLISECONDS, "late"));
    const response = await Promise.race([caches.match(url, { cacheName: cacheName(url) }), late]);
    isSilent ||= response === "late";
    if (response === "late") return undefined;
    return response && (await WebAssembly.compileStreaming(response));
  } catch {
    return undefined;
  }
}

/** Stores a file, and removes those of other builds. @param {string} url @param {BufferSource} wasm */
export async function keep(url, wasm) {
  try {
    const cache = await caches.open(cacheName(url));
    const outdated = (await cache.keys()).filter((request) => new URL(request.url).search !== new URL(url).search);
    await Promise.all(outdated.map((request) => cache.delete(request)));
    await cache.put(url, new Response(wasm, { headers: { "content-type": "application/wasm" } }));
  } catch {
    // The next visit unpacks the file again.
  }
}
