// @ts-check
// Turns every code block with a scenario into a playground, whichever tool generated the page.
//
// Frameworks expect their DOM to stay intact, so no node is moved or removed. A wrapper <div> gets a shadow root that
// shows the playground. A bare <pre> is hidden, and the playground is inserted after it.
import { OPTIONS, isFigure, optionsIn, scenarioIn } from "./content.js";

const MARKED = ".language-paxos,.lang-paxos,.highlight-paxos,.highlight-source-paxos,pre.paxos,pre>.paxos,pre[lang=paxos],pre[data-language=paxos]";
// Wrappers that tools add for line numbers and buttons. A page may also have a wrapper that names its human language.
const AROUND = `div.highlight,div.language-paxos,div.highlight-paxos,div.highlight-source-paxos,
  div:is(.expressive-code,.slidev-code-wrapper,[class*=language-],[class^=highlight-]):not(:has(p,h1,h2,h3,ul))`;
const EDITORS = "paxos-playground,[contenteditable],.CodeMirror";

/** The options that each playground has been given. @type {WeakMap<Element, string>} */
const applied = new WeakMap();

/** The ids that hidden blocks have passed to their playgrounds. @type {WeakMap<Element, string>} */
const passedOn = new WeakMap();

/** Tools put a block's id on its wrapper, its <pre> or its <code>. Material for MkDocs adds ids of its own. @param {Element} block */
function ownIdOf(block) {
  const named = [block, ...block.querySelectorAll("pre[id],code[id]")].find(({ id }) => id && !id.startsWith("__code"));
  return named?.id ?? passedOn.get(block) ?? "";
}

/** @param {Element} playground @param {Element} block */
function applyOptions(playground, block) {
  // Highlighters that put each line into an element of its own may leave out the line breaks.
  const found = [...block.querySelectorAll("*"), block].map((element) => /#\s*embed:.*\S/.exec(element.textContent ?? "")?.[0] ?? "");
  const line = found.filter(Boolean).toSorted((one, other) => one.length - other.length)[0] ?? "";
  const id = ownIdOf(block);
  if (applied.get(playground) === `${id} ${line}`) return;
  applied.set(playground, `${id} ${line}`);
  const given = optionsIn(line);
  if (id && !given.has("id")) given.set("id", id);
  for (const name of given.keys()) {
    if (!OPTIONS.includes(name)) console.warn(`Paxos Playground: the option ${name} is ignored. Expected one of ${OPTIONS.join(", ")}.`);
  }
  for (const name of OPTIONS) {
    const value = given.get(name);
    if (value === undefined) playground.removeAttribute(name);
    else playground.setAttribute(name, value);
  }
}

/** Maps each hidden <pre> to its playground. @type {Map<Element, HTMLElement>} */
const behind = new Map();

function scan() {
  const marked = new Set([...document.querySelectorAll(MARKED)].map((mark) => mark.closest("pre") ?? mark.querySelector("pre")));
  for (const pre of document.querySelectorAll("pre")) {
    const mayBeFigure = (marked.has(pre) || pre.textContent?.includes("paxos 1")) && !pre.closest(EDITORS);
    if (!mayBeFigure || !isFigure(scenarioIn([pre.closest(".highlight") ?? pre]), marked.has(pre))) continue;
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
  // A link without a caption cannot see into the shadow root.
  if (playground.id && !block.id && !document.getElementById(playground.id)) block.id = playground.id;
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
  // The id moves to the playground, because a browser cannot scroll to a hidden block.
  const id = ownIdOf(pre);
  passedOn.set(pre, id);
  for (const it of [pre, ...pre.querySelectorAll("code")]) if (it.id === id) it.removeAttribute("id");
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

/** A server that renders the page has no DOM, and a theme may run the script again after each navigation. */
export function convertBlocks() {
  const STARTED = Symbol.for("paxos-playground blocks");
  if (typeof document === "undefined" || STARTED in document) return;
  Reflect.set(document, STARTED, true);
  // Wait for the parser, or a block might be incomplete.
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", start);
  else start();
}
