// @ts-check
// Turns every code block marked `paxos` into a playground, whichever tool generated the page:
//
//   <script defer src="https://…/www/blocks.js"></script>
//
// A comment in the scenario sets the element's attributes, because most tools drop the words after a block's language:
//
//   # embed: show=diagram end=200 loop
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

  const OPTIONS = ["show", "moment", "end", "speed", "loop", "autoplay", "readonly", "controls", "theme", "lang", "height"];

  /** The options that each playground has been given. @type {WeakMap<Element, string>} */
  const applied = new WeakMap();

  /** @param {Element} playground @param {Element} block */
  function applyOptions(playground, block) {
    // Highlighters that put each line into an element of its own may leave out the line breaks.
    const found = [...block.querySelectorAll("*"), block].map((element) => /#\s*embed:(.*\S)/.exec(element.textContent ?? "")?.[1] ?? "");
    const line = found.filter(Boolean).toSorted((one, other) => one.length - other.length)[0] ?? "";
    if ((applied.get(playground) ?? "") === line) return;
    applied.set(playground, line);
    const given = new Map([...line.matchAll(/([^\s,=]+)(?:\s*=\s*["']?([^\s,"']*)["']?)?/g)].map(([, name, value]) => [name, value ?? ""]));
    for (const name of given.keys()) {
      if (!OPTIONS.includes(name)) console.warn(`Paxos Playground: the option ${name} is ignored. Expected one of ${OPTIONS.join(", ")}.`);
    }
    for (const name of OPTIONS) {
      const value = given.get(name);
      const isOff = ["loop", "autoplay", "readonly"].includes(name) && ["0", "false"].includes(value ?? "");
      if (value === undefined || isOff) playground.removeAttribute(name);
      else playground.setAttribute(name, value);
    }
  }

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
    const playground = block.shadowRoot?.querySelector("paxos-playground") ?? document.createElement("paxos-playground");
    applyOptions(playground, block);
    if (block.shadowRoot) return;
    playground.append(document.createElement("slot"));
    const room = block.attachShadow({ mode: "open" });
    // The shadow root is still empty, so any height comes from the page's styles.
    if (block.clientHeight > 99 && !playground.hasAttribute("height")) playground.style.height = "100%";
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
    applyOptions(playground, pre);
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
