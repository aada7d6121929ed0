// @ts-check
// The first script of a frame from the npm package. It redirects the frame's downloads to element.js.
(() => {
  "use strict";

  /** Returns `null` for a file that is not ours. @type {(address: string) => Promise<string> | null} */
  const locate = Reflect.get(/** @type {Element} */ (frameElement), "paxosLocate");
  const located = async (/** @type {unknown} */ address) => (await locate(String(address))) ?? String(address);

  Reflect.set(globalThis, "paxosImport", async (/** @type {string} */ address) => import(await located(address)));

  const { fetch } = globalThis;
  globalThis.fetch = async (address, options) => fetch(await located(address), options);

  Object.defineProperty(HTMLLinkElement.prototype, "href", {
    /** @this {HTMLLinkElement} @param {string} address */
    set(address) {
      located(address).then((found) => this.setAttribute("href", found), () => this.dispatchEvent(new Event("error")));
    },
  });

  // A worker cannot reach the other files. unpack.js needs none, and the checker runs in slices on this thread.
  const { Worker } = globalThis;
  Reflect.set(globalThis, "paxosStartWorker", async (/** @type {string} */ address, /** @type {WorkerOptions} */ options) => new Worker(await located(address), options));
  Reflect.deleteProperty(globalThis, "Worker");
})();
