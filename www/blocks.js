// @ts-check
// Turns every code block marked `paxos` into a playground, whichever tool generated the page:
//
//   <script defer src="https://…/www/blocks.js"></script>
//
// The build prepends embed.js, so one URL loads both.
//
// Frameworks expect their DOM to stay intact, so no node is moved or removed. A wrapper <div> gets a shadow root that
// shows the playground. A bare <pre> is hidden, and the playground is inserted after it.
(() => {
  "use strict";

  const MARKED = ".language-paxos,.lang-paxos,.highlight-paxos,.highlight-source-paxos,pre.paxos,pre>.paxos,pre[lang=paxos],pre[data-language=paxos]";
  // Wrappers that tools add for line numbers and buttons.
  const AROUND = "div.highlight,div.language-paxos,div.highlight-paxos,div.highlight-source-paxos";

  /** Maps each hidden <pre> to its playground. @type {Map<Element, HTMLElement>} */
  const behind = new Map();

  function scan() {
    for (const mark of document.querySelectorAll(MARKED)) {
      const pre = mark.closest("pre") ?? mark.querySelector("pre");
      if (!pre || pre.closest("paxos-playground")) continue;
      let block = pre.closest(AROUND);
      for (let outer = block; outer; outer = outer.parentElement?.closest(AROUND) ?? null) block = outer;
      if (block) showInside(block);
      else showBehind(pre);
    }
    for (const [pre, playground] of behind) {
      if (pre.isConnected) continue;
      playground.remove();
      behind.delete(pre);
    }
  }

  /** @param {Element} block */
  function showInside(block) {
    if (block.shadowRoot) return;
    const playground = document.createElement("paxos-playground");
    playground.append(document.createElement("slot"));
    const room = block.attachShadow({ mode: "open" });
    // The shadow root is still empty, so any height comes from the page's styles.
    if (block.clientHeight > 99) playground.style.height = "100%";
    playground.style.margin = "0";
    room.append(playground);
  }

  /** @param {Element} pre */
  function showBehind(pre) {
    let playground = behind.get(pre);
    if (playground?.textContent === pre.textContent) return;
    const copy = /** @type {HTMLElement} */ (pre.cloneNode(true));
    copy.style.display = "";
    if (!playground) {
      playground = document.createElement("paxos-playground");
      const { marginTop, marginBottom } = getComputedStyle(pre);
      playground.style.margin = `${marginTop} 0 ${marginBottom}`;
      behind.set(pre, playground);
      pre.after(playground);
      /** @type {HTMLElement} */ (pre).style.setProperty("display", "none", "important");
    }
    playground.replaceChildren(copy);
  }

  // Also convert blocks added later, such as by client-side navigation or a slide change.
  let due = false;
  function scanSoon() {
    if (due) return;
    due = true;
    setTimeout(() => {
      due = false;
      scan();
    }, 50);
  }
  function start() {
    scan();
    new MutationObserver(scanSoon).observe(document.documentElement, { childList: true, characterData: true, subtree: true });
  }
  // Wait for the parser, or a block might be incomplete.
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", start);
  else start();
})();
