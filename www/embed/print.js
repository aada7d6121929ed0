// @ts-check
// Keeps the strip of each <paxos-playground> ready for paper.
//
// Printing waits for nothing, so one hidden frame (printer.js) draws all strips while the page is idle, and then goes.
// Until then, a figure prints its title and its captions as text.
import { titleOf } from "./content.js";
import { addStyle, readStrip, showStrip } from "./printout.js";
import { allLoaded } from "./shelf.js";

/** @typedef {import("./content.js").Content} Content */
/** @typedef {import("./element.js").FrameSource} FrameSource */
/**
 * @typedef {object} Figure
 * @property {FrameSource} source
 * @property {() => Promise<Content | null>} content
 * @property {() => string | undefined} language
 */

// An important rule of a shadow root outranks the page's.
const IN_FLOW = `position: static !important; float: none !important; height: auto !important; min-height: 0 !important; max-height: none !important; overflow: visible !important;
  break-inside: avoid; break-before: avoid`;
const ON_PAPER = `
  #paper { display: none }
  @media print {
    :host { ${IN_FLOW} }
    :host > :not(#paper) { display: none !important }
    #paper { display: block }
  }`;

const MAX_HOLD_MILLISECONDS = 20_000;

const CAPTION = /^[ \t]*(?:at +\S+ +)?(?:(caption|prompt|ask) +(?:[a-z][\w-]* +){0,2}("(?:\\.|[^"\\])*"(?: +zh +"(?:\\.|[^"\\])*")?)?|branch\b|code[ \t]*$)/gim;

/**
 * Returns the captions up to the first question or task, without stages.
 * @param {Content | null} content
 * @param {string} [language]
 */
function textStrip(content, language) {
  const stills = [];
  for (const [, keyword, texts = '""'] of (content && "scenario" in content ? content.scenario : "").matchAll(CAPTION)) {
    if (!keyword) break;
    const text = titleOf({ scenario: `title ${texts}` }, language).replace(/\*\*|`/g, "");
    const isQuestion = keyword.toLowerCase() === "ask";
    stills.push({ label: isQuestion ? "?" : String(stills.length + 1), stage: "", lines: [text] });
    if (isQuestion) break;
  }
  return { title: titleOf(content, language), columns: 1, stills };
}

/** @returns {Promise<unknown>} */
const idle = () => new Promise((resolve) => (typeof requestIdleCallback === "function" ? requestIdleCallback(resolve, { timeout: 2000 }) : setTimeout(resolve, 200)));

/** The hidden frame. */
class Printer {
  #frame = document.createElement("iframe");
  #closed = new AbortController();
  /** @type {Promise<MessagePort>} */
  #port;
  /** @type {Promise<void>} */
  #opened;

  /** @param {FrameSource} home */
  constructor(home) {
    this.#port = new Promise((resolve) => {
      const hear = (/** @type {MessageEvent} */ { source, origin, data, ports }) => {
        const isOurs = source === this.#frame.contentWindow && (origin === home.origin || self.origin === "null");
        if (isOurs && data?.type === "printer") resolve(ports[0]);
      };
      addEventListener("message", hear, { signal: this.#closed.signal });
    });
    this.#opened = home.open(this.#frame, "print").then(() => document.head.append(this.#frame), () => {});
  }

  /** Resolves with `null` after a crash, and with `undefined` if the page has removed the frame. @param {string} request */
  async draw(request) {
    await this.#opened;
    let watch = 0;
    /** @type {string | null | undefined} */
    const stills = await new Promise((resolve) => {
      // Some tools replace the head when they show another page.
      watch = setInterval(() => this.#frame.isConnected || resolve(undefined), 500);
      this.#port.then((port) => {
        port.addEventListener("message", ({ data }) => resolve(data), { once: true });
        port.start();
        port.postMessage(request);
      });
    });
    clearInterval(watch);
    return stills;
  }

  close() {
    this.#closed.abort();
    this.#frame.remove();
  }
}

/** The printouts that may be out of date. @type {Set<Printout>} */
const due = new Set();
/** Resolves when no printout is due. @type {Promise<void> | null} */
let drawing = null;
let holdsPrinting = false;

/** mdBook's print.html opens the print dialog as soon as it has loaded. That call waits for the strips. */
function holdPrinting() {
  if (holdsPrinting || !location.pathname.endsWith("/print.html")) return;
  holdsPrinting = true;
  const print = window.print.bind(window);
  const patience = () => new Promise((resolve) => setTimeout(resolve, MAX_HOLD_MILLISECONDS));
  window.print = () => (drawing ? Promise.race([drawing, patience()]).then(() => print()) : print());
}

/** @param {Figure} figure */
async function drawAll({ source }) {
  holdPrinting();
  // The figures in view load first.
  await new Promise((resolve) => setTimeout(resolve, 500));
  await allLoaded();
  /** @type {Printer | undefined} */
  let printer;
  /** @param {string} request @returns {Promise<string>} */
  const draw = async (request, retries = 1) => {
    const stills = await (printer ??= new Printer(source)).draw(request);
    if (typeof stills === "string") return stills;
    printer.close();
    printer = undefined;
    return stills === undefined && retries > 0 ? draw(request, retries - 1) : "";
  };
  for (const printout of due) {
    await Promise.all([idle(), allLoaded()]);
    due.delete(printout);
    await printout.update(draw);
  }
  printer?.close();
  drawing = null;
}

export class Printout {
  #element;
  #figure;
  #paper = Object.assign(document.createElement("section"), { id: "paper" });
  /** What a script has loaded in place of the element's own content. @type {Content | null} */
  #loaded = null;
  /** The request whose strip is shown, and the one whose stages are. */
  #shown = "";
  #drawn = "";

  /** @param {HTMLElement} element @param {Figure} figure */
  constructor(element, figure) {
    this.#element = element;
    this.#figure = figure;
  }

  /** Call this after the element has replaced its style sheets. */
  connect() {
    const room = /** @type {ShadowRoot} */ (this.#element.shadowRoot);
    room.append(this.#paper);
    addStyle(room, ON_PAPER);
    // The page may give a height to the wrapper of a converted block (convert.js).
    const around = /** @type {ShadowRoot} */ (this.#element.getRootNode());
    if (around.host && this.#element.querySelector(":scope > slot")) addStyle(around, `@media print { :host { ${IN_FLOW} } }`);
    this.#shown = this.#drawn = "";
    this.show(null);
  }

  /** @param {Content | null} loaded A run from a script, or `null` for the element's own. */
  show(loaded) {
    this.#loaded = loaded;
    this.refresh();
  }

  /** Call this whenever the run, its range or the language may have changed. */
  refresh() {
    if (!this.#element.isConnected || !this.#paper.isConnected) return;
    // A file waits until the page is idle.
    if (this.#element.hasAttribute("src")) idle().then(() => this.#showText());
    else this.#showText();
    due.add(this);
    drawing ??= drawAll(this.#figure);
  }

  /** @param {(request: string) => Promise<string>} draw */
  async update(draw) {
    const request = this.#element.isConnected && (await this.#showText());
    if (!request || request === this.#drawn) return;
    const stills = await draw(request);
    if (request !== this.#shown) return;
    this.#drawn = request;
    if (stills) showStrip(this.#paper, readStrip(stills));
  }

  /** Replaces an outdated strip. Returns the request for its stages. */
  async #showText() {
    const element = this.#element;
    // The element reports a file that cannot be fetched.
    const content = this.#loaded ?? (await this.#figure.content().catch(() => null));
    const language = this.#figure.language() ?? (navigator.language.startsWith("zh") ? "zh" : "en");
    const run = content ? Object.entries(content)[0] : ["first", ""];
    const request = [language, ...["moment", "end", "show"].map((name) => element.getAttribute(name)), ...run].join("\t");
    if (request !== this.#shown) {
      const strip = textStrip(content, language);
      showStrip(this.#paper, { ...strip, title: strip.title || element.title || "Paxos Playground" });
      [this.#shown, this.#drawn] = [request, ""];
    }
    return content || !element.hasAttribute("src") ? request : "";
  }
}
