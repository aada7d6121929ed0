// @ts-check
// Loads blocks.js once the page has a figure. The plugins add this script to the pages that have none, because a theme
// may replace their content without a reload.
(() => {
  "use strict";

  const src = new URL("blocks.js", /** @type {HTMLScriptElement} */ (document.currentScript).src).href;
  const watcher = new MutationObserver(look);

  function look() {
    if (!document.querySelector("paxos-playground")) return;
    watcher.disconnect();
    document.head.append(Object.assign(document.createElement("script"), { src }));
  }

  watcher.observe(document.documentElement, { childList: true, subtree: true });
  look();
})();
