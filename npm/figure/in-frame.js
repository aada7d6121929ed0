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

  // A worker could not reach the files. The checker then runs in slices on this thread, as in a sandbox.
  Reflect.deleteProperty(globalThis, "Worker");
})();
