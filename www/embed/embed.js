// @ts-check
// Defines the <paxos-playground> element:
//
//   <script defer src="https://…/www/embed.js"></script>
//
// The build makes this a classic script, so it loads without CORS headers; with them, `import` works too. The element wraps a frame
// from the same build and controls it with messages. It shows the scenario's title while the frame loads, and its own
// content after a failure. See embed.d.ts for types and documentation.
//
// Styles are set by script, so the page's policy only needs this host in script-src and frame-src.
import { ASKS, captionNamesOf, errorOf, fileAt, scenarioIn, titleOf } from "./content.js";
import { addFigure, removeFigure, updateFigures } from "./links.js";
import { Printout } from "./print.js";
import { addShelf, firstFrame, goOn, inTurn } from "./shelf.js";

(() => {
  "use strict";

  const NAME = "paxos-playground";
  // A server that renders the page has no DOM, and the page may include this script more than once.
  if (typeof document === "undefined" || typeof customElements === "undefined" || customElements.get(NAME)) return;

  /** @typedef {import("./embed.d.ts").PaxosPlaygroundElement} Declared */
  /** @typedef {import("./embed.d.ts").Failure} Failure */
  /** @typedef {import("./embed.d.ts").State} State */
  /** @typedef {import("./content.js").Content} Content */

  // An imported script has no element, so take its URL from a stack trace.
  const script = document.currentScript;
  const here = script instanceof HTMLScriptElement ? script.src : /\w+:\/\/\S+?\/\w+\.js/.exec(String(new Error().stack))?.[0];
  const home = new URL("../embed.html", here);

  // Timeouts in milliseconds, for loading the frame and for a command's reply.
  const PATIENCE = 20000;
  const SOON = 1000;

  // The frame reads these attributes from its address, and warns of unknown values.
  const PASSED_ON = ["show", "end", "speed", "loop"];

  const ENGLISH = {
    load: "This could not be loaded: ",
    stopped: "The playground has stopped: ",
    scenario: "This scenario cannot be read: ",
    link: "This link cannot be read: ",
    moment: "There is no such moment: ",
    line: "line #: ",
    again: "Retry",
    loading: "Loading …",
  };
  const CHINESE = {
    load: "未能加载：",
    stopped: "Playground 已停止运行：",
    scenario: "无法读取此场景：",
    link: "无法读取此链接：",
    moment: "没有这个时刻：",
    line: "第 # 行：",
    again: "重试",
    loading: "正在加载……",
  };

  const STYLE = [
    ":host { display: block; position: relative; margin: 1em 0 }",
    "@media screen { :host { max-height: var(--paxos-height, none) } }",
    ":host([hidden]), [hidden] { display: none !important }",
    "div { height: 100%; overflow: auto }",
    "p { margin: 0 0 .5em }",
    "label { display: grid; place-content: center; justify-items: center; gap: .8em; padding: 1em; font: 600 1rem system-ui; text-align: center }",
    "iframe, label { position: absolute; inset: 0; box-sizing: border-box; width: 100%; height: 100%; border: 1px solid #8886; border-radius: 8px }",
    // Hide with opacity, because browsers stall frames that have no layout.
    "[inert] { opacity: 0; pointer-events: none }",
  ].join("");

  /** @param {Failure} failure */
  const canRetry = ({ reason }) => reason === "load" || reason === "stopped";

  // ----- the element

  /** @implements {Declared} */
  class PaxosPlayground extends HTMLElement {
    static observedAttributes = ["src", "link", "theme", "lang", "controls", "readonly", "autoplay", "moment", "height", "id", "pin", ...PASSED_ON];

    /** @type {CSSStyleSheet | undefined} */
    #style;
    #room = this.attachShadow({ mode: "open" });
    #fallback = document.createElement("div");
    #cause = document.createElement("p");
    #slot = document.createElement("slot");
    #placeholder = document.createElement("label");
    #heading = document.createElement("span");

    /** @type {HTMLIFrameElement | null} */
    #frame = null;
    // Whether the frame has answered, and whether it shows the requested content.
    #answers = false;
    #shows = false;
    // The frame did not load, or has stopped: the next command replaces it.
    #dead = false;
    #targetOrigin = home.origin;
    // The content last sent, as JSON, and a counter that identifies outdated loads.
    #given = "";
    #turn = 0;
    #knocking = 0;
    #patience = 0;
    #needed = 0;
    #least = 0;
    /** @type {State | null} */
    #state = null;
    /** Callbacks waiting for a command's result. @type {((failure: Failure | null) => void)[]} */
    #waiting = [];
    /** The previous command. Replies have no IDs, so commands run one at a time. @type {Promise<unknown>} */
    #before = Promise.resolve();

    /** @type {IntersectionObserver | undefined} */
    #near;
    /** @type {IntersectionObserver | undefined} */
    #seen;
    /** @type {AbortController | undefined} */
    #listeners;
    #edited = new MutationObserver(() => this.#textChanged());
    // Pages switch themes with an attribute on <html> or <body>, sometimes with a transition.
    #restyled = new MutationObserver(() => this.#lookAround());
    #looking = 0;
    #shownTheme = "";
    /** The text at `src`. @type {Promise<string> | null} */
    #file = null;
    #printout = new Printout(this, { home, content: () => this.#content(), language: () => this.#language(), turn: firstFrame });
    /** @type {import("./figure.js").Figure | undefined} */
    #figure;

    constructor() {
      super();
      this.#cause.setAttribute("role", "status");
      this.#fallback.append(this.#cause, this.#slot);
      this.#placeholder.append(this.#heading, document.createElement("progress"));
      this.#room.append(this.#fallback, this.#placeholder);
      this.#slot.hidden = true;
      this.#slot.addEventListener("slotchange", () => this.#textChanged());
    }

    // Style sheets, observers and listeners belong to one window, and the element may have moved to another.
    connectedCallback() {
      const { defaultView: view, documentElement, body } = this.ownerDocument;
      if (!view) return;
      this.#style = new view.CSSStyleSheet();
      this.#room.adoptedStyleSheets = [this.#style];
      this.#setHeight();
      this.#printout.connect();
      const { signal } = (this.#listeners = new view.AbortController());
      view.addEventListener("message", this.#hear, { signal });
      view.matchMedia("(prefers-color-scheme: dark)").addEventListener("change", this.#lookAround, { signal });
      for (const element of [documentElement, body]) if (element) this.#restyled.observe(element, { attributes: true });
      // `scrollMargin` does the same as `rootMargin` where the page scrolls inside itself.
      const margins = { rootMargin: "100%", scrollMargin: "100%" };
      this.#near = new view.IntersectionObserver((all) => all.some((one) => one.isIntersecting) && this.#begin(), margins);
      this.#seen = new view.IntersectionObserver((all) => all.some((one) => one.isIntersecting) && this.#playAlone());
      this.#near.observe(this);
      this.#showTitle();
      this.#textChanged();
      if (this.ownerDocument !== document) return;
      this.#figure = addFigure({
        element: this,
        show: (caption, play) => this.#command("go", { moment: `caption:${caption}`, play }, true),
        readNames: async () => captionNamesOf(await this.#content()),
      });
    }

    // Firefox 140 resets the prototype of an element that moves to another window.
    adoptedCallback() {
      Object.setPrototypeOf(this, PaxosPlayground.prototype);
    }

    // Moved by `moveBefore`, which keeps the frame alive.
    connectedMoveCallback() {}

    disconnectedCallback() {
      if (this.#figure) removeFigure(this.#figure);
      this.#figure = undefined;
      this.#listeners?.abort();
      this.#restyled.disconnect();
      this.#edited.disconnect();
      this.#end();
    }

    /**
     * @param {string} name
     * @param {string | null} before
     * @param {string | null} now
     */
    attributeChangedCallback(name, before, now) {
      if (before === now) return;
      if (name === "src") this.#file = null;
      if (name === "src" || name === "link") this.#printout.show(null);
      if (["lang", "moment", "end"].includes(name)) this.#printout.refresh();
      if (name === "height" && now && now !== "auto" && !parseFloat(now)) {
        console.warn(`Paxos Playground: height="${now}" is ignored. Expected pixels or auto.`);
      }
      if (name === "height" || name === "pin") this.#setHeight();
      if (name === "id" || name === "pin") updateFigures();
      // Until the frame answers, changes can wait: the attributes are read then.
      if (!this.#frame) return;
      if (["controls", "readonly", ...PASSED_ON].includes(name)) this.#restart();
      if (!this.#answers) return;
      if (name === "theme") this.#postTheme();
      if (name === "lang" && this.#language()) this.#post("language", { language: this.#language() });
      if (name === "moment") this.#goToMoment();
      if (name === "autoplay" && now !== null) this.#seen?.observe(this);
      if (name === "src" || name === "link") this.#open();
    }

    // ----- public methods

    play() {
      return this.#command("play");
    }
    pause() {
      return this.#command("pause");
    }
    step() {
      return this.#command("step");
    }
    stepBack() {
      return this.#command("back");
    }
    /** @param {number | string} moment */
    seek(moment) {
      return this.#command("go", { moment });
    }
    /** @param {string} scenario */
    load(scenario) {
      // Other types become strings, which then fail as invalid scenarios.
      return this.#command("load", { scenario: String(scenario) });
    }

    /**
     * @param {string} type
     * @param {object} [more]
     * @param {boolean} [endsAutoplay]
     */
    async #command(type, more, endsAutoplay) {
      if (this.#dead) this.#restart();
      // After invalid content, `load` must still be able to replace it.
      const refused = this.#answers && this.#cause.textContent;
      if (!this.#shows && !refused) {
        await new Promise((resolve, reject) => {
          this.addEventListener("ready", resolve, { once: true });
          this.addEventListener("failed", (event) => reject(errorOf(/** @type {CustomEvent} */ (event).detail)), { once: true });
          // An element far outside the viewport has not started loading yet.
          this.#begin();
        }).catch((error) => {
          if (type !== "load" || this.#dead) throw error;
        });
      }
      if (endsAutoplay) this.#seen?.disconnect();
      const state = await this.#ask(type, more);
      if (type === "load") this.#reveal();
      if (type === "load") this.#printout.show(/** @type {Content} */ (more));
      return state;
    }

    // ----- the frame

    #begin() {
      if (this.#frame || !this.isConnected) return;
      this.#near?.disconnect();
      const frame = this.ownerDocument.createElement("iframe");
      // In another document the frame's parent is not this script's window, so the frame knows our messages by this key (frame.js).
      if (this.ownerDocument !== document) frame.name = `${NAME}-key-${crypto.getRandomValues(new Uint32Array(4)).join("-")}`;
      const address = new URL(home);
      const language = this.#language();
      this.#shownTheme = this.#theme();
      address.searchParams.set("theme", this.#shownTheme);
      if (language) address.searchParams.set("lang", language);
      address.searchParams.set("controls", this.getAttribute("controls") ?? "full");
      if (this.hasAttribute("readonly")) address.searchParams.set("readonly", "1");
      for (const name of [...PASSED_ON, "moment"]) {
        const value = this.getAttribute(name);
        if (value !== null && (value || name === "loop")) address.searchParams.set(name, name === "loop" ? "1" : value);
      }
      frame.src = address.href;
      frame.allow = "clipboard-write";
      frame.part.add("frame");
      frame.inert = true;
      // This also fires when the frame reloads itself.
      frame.addEventListener("load", () => this.#knock());
      this.#frame = frame;
      this.#showTitle();
      addShelf(this.ownerDocument, new URL("icon.svg", here));
      inTurn(() => {
        if (this.#frame !== frame) return;
        this.#room.append(frame);
        this.#patience = setTimeout(() => this.#frameFailed({ reason: "load", message: home.href }), PATIENCE);
      });
    }

    #end() {
      goOn();
      this.#near?.disconnect();
      this.#seen?.disconnect();
      clearInterval(this.#knocking);
      clearTimeout(this.#patience);
      for (const tell of this.#waiting.splice(0)) tell(null);
      this.#frame?.remove();
      this.#frame = this.#file = null;
      this.#answers = this.#shows = this.#dead = this.#fallback.hidden = this.#placeholder.hidden = false;
      this.#slot.hidden = true;
      this.#given = this.#cause.textContent = "";
      this.#turn += 1;
    }

    #restart() {
      this.#end();
      this.#begin();
    }

    /** @param {Failure} failure */
    #frameFailed(failure) {
      const frame = this.#frame;
      if (this.#dead) return;
      clearTimeout(this.#patience);
      this.#fail(failure);
      // This comes after the event, or a listener that gives a command would reload the frame in an endless loop.
      this.#dead = this.#frame === frame;
    }

    #knock() {
      // The new document will not answer what the previous one was asked.
      for (const tell of this.#waiting.splice(0)) tell(null);
      this.#answers = false;
      this.#given = "";
      clearInterval(this.#knocking);
      // Use "*", because a failed frame shows the browser's error page, which has another origin.
      const hello = () => this.#post("hello", { knowsRun: true }, "*");
      hello();
      this.#knocking = setInterval(hello, 200);
    }

    /** @param {MessageEvent} event */
    #hear = ({ source, origin, data }) => {
      if (!this.#frame || source !== this.#frame.contentWindow || data?.[NAME] !== 1) return;
      // A frame inherits the sandbox of its page. Neither has an origin then, and only "*" addresses the frame.
      const isSandboxed = origin === "null" && self.origin === "null";
      if (origin !== home.origin && !isSandboxed) return;
      this.#targetOrigin = isSandboxed ? "*" : home.origin;
      const { [NAME]: _, type, ...detail } = data;
      if (type === "which-run") {
        // From here on, the frame tells a slow download from one that has failed.
        clearTimeout(this.#patience);
        this.#content().then((content) => this.#post("expect", { ...content }), () => {});
      }
      if (type === "ready" && (!this.#answers || this.#dead)) {
        goOn();
        this.#given = "";
        this.#answers = true;
        this.#dead = false;
        clearInterval(this.#knocking);
        clearTimeout(this.#patience);
        this.#postTheme();
        this.#open();
      }
      if (type === "ready" || type === "height") {
        // Never shrink, or the text below would jump with every step.
        this.#needed = Math.max(this.#needed, detail.height);
        this.#least = detail.least ?? 0;
        this.#setHeight();
      }
      if (type === "captions") this.#figure?.setNames(detail.names);
      if (type === "moved") this.#figure?.moved((this.#state = detail));
      if (type === "moved" || type === "decided" || type === "broken") this.#tell(type, detail);
      if (type !== "moved" && type !== "failed") return;
      const waiting = this.#waiting.splice(0);
      for (const tell of waiting) tell(type === "failed" ? detail : null);
      // After a failed download, the frame keeps its run and offers to retry.
      if (this.#shows && detail.reason === "load") this.#tell(type, detail);
      else if (canRetry(detail)) this.#frameFailed(detail);
      else if (type === "failed" && waiting.length === 0) this.#tell(type, detail);
    };

    /**
     * @param {string} type
     * @param {object} [more]
     */
    #post(type, more, origin = this.#targetOrigin) {
      this.#frame?.contentWindow?.postMessage({ [NAME]: 1, type, key: this.#frame.name, ...more }, origin);
    }

    /**
     * Queues a command. Resolves with the resulting state, or after a short timeout if nothing changes.
     * @param {string} type
     * @param {object} [more]
     * @returns {Promise<State | null>}
     */
    #ask(type, more) {
      const answer = this.#before.then(() => this.#askNow(type, more));
      this.#before = answer.catch(() => {});
      return answer;
    }

    /**
     * @param {string} type
     * @param {object} [more]
     * @returns {Promise<State | null>}
     */
    #askNow(type, more) {
      if (!this.#answers) return Promise.resolve(this.#state);
      this.#post(type, more);
      return new Promise((resolve, reject) => {
        // A `load` always gets an answer, but may first download a protocol.
        const timer = type === "load" ? 0 : setTimeout(() => resolve(this.#state), SOON);
        this.#waiting.push((failure) => {
          clearTimeout(timer);
          if (failure) reject(errorOf(failure));
          else resolve(this.#state);
        });
      });
    }

    /**
     * @param {string} type
     * @param {object} detail
     */
    #tell(type, detail) {
      this.dispatchEvent(new CustomEvent(type, { detail, composed: true }));
    }

    // ----- content

    /** @returns {Promise<Content | null>} */
    async #content() {
      const src = this.getAttribute("src");
      if (src) return { scenario: await (this.#file ??= fileAt(src, this.baseURI)) };
      const link = this.getAttribute("link");
      if (link) return { link };
      // The element's text may not be fully parsed yet.
      const page = this.ownerDocument;
      if (page.readyState === "loading") await new Promise((resolve) => page.addEventListener("DOMContentLoaded", resolve, { once: true }));
      const scenario = scenarioIn(this.#slot.assignedNodes({ flatten: true }));
      return scenario.trim() ? { scenario } : null;
    }

    async #showTitle() {
      const language = this.#language();
      this.#heading.textContent ||= this.title || (language === "zh" ? CHINESE : ENGLISH).loading;
      // An element far outside the viewport fetches nothing.
      if (this.hasAttribute("src") && !this.#frame) return;
      // `#open` reports a file that cannot be fetched.
      const title = this.title || titleOf(await this.#content().catch(() => null), language);
      if (title) this.#heading.textContent = title;
    }

    async #open() {
      const turn = (this.#turn += 1);
      let given = "";
      try {
        const content = await this.#content();
        if (turn !== this.#turn || JSON.stringify(content) === this.#given) return;
        this.#given = given = JSON.stringify(content);
        // Screen reader users tell several playgrounds apart by their titles.
        const title = titleOf(content, this.#language());
        if (this.#frame) this.#frame.title = this.title || (title ? `Paxos Playground: ${title}` : "Paxos Playground");
        if (content) await this.#ask("load", content);
        if (given === this.#given) await this.#goToMoment();
        if (given !== this.#given) return;
        this.#reveal();
        if (this.hasAttribute("autoplay")) this.#seen?.observe(this);
        this.#tell("ready", { moment: this.#state?.moment ?? "0", height: this.#needed });
      } catch (error) {
        const isCurrent = given ? given === this.#given : turn === this.#turn;
        if (isCurrent && !this.#dead) this.#fail({ .../** @type {Failure} */ (error) });
      }
    }

    #reveal() {
      if (!this.#frame || !this.#answers) return;
      this.#cause.textContent = "";
      this.#fallback.hidden = this.#placeholder.hidden = this.#shows = true;
      this.#frame.inert = false;
    }

    /**
     * Shows the error above the fallback content. The frame is kept, because it may just be slow.
     * @param {Failure} failure
     */
    #fail(failure) {
      goOn();
      const words = this.#language() === "zh" ? CHINESE : ENGLISH;
      if (this.#frame) this.#frame.inert = true;
      this.#fallback.hidden = this.#shows = false;
      this.#placeholder.hidden = true;
      this.#slot.hidden = canRetry(failure) && ASKS.test(scenarioIn(this.#slot.assignedNodes({ flatten: true })));
      const line = failure.line ? words.line.replace("#", String(failure.line)) : "";
      this.#cause.textContent = `${words[failure.reason]}${line}${failure.message} `;
      if (canRetry(failure)) {
        const again = document.createElement("button");
        again.textContent = words.again;
        again.addEventListener("click", () => this.#restart());
        this.#cause.append(again);
      }
      this.#tell("failed", failure);
    }

    #textChanged() {
      this.#edited.disconnect();
      for (const node of this.#slot.assignedNodes({ flatten: true })) this.#edited.observe(node, { childList: true, characterData: true, subtree: true });
      if (this.#answers) this.#open();
      this.#printout.show(null);
    }

    async #goToMoment() {
      const moment = this.getAttribute("moment");
      // A wrong moment leaves the run at its start.
      if (moment) await this.#ask("go", { moment }).catch((error) => error.reason === "moment" && this.#tell("failed", { ...error }));
    }

    // Autoplays once visible, unless the reader prefers reduced motion.
    #playAlone() {
      this.#seen?.disconnect();
      if (!matchMedia("(prefers-reduced-motion: reduce)").matches) this.#post("play");
    }

    // ----- appearance

    #setHeight() {
      const asked = this.getAttribute("height");
      const border = this.#frame ? this.#frame.offsetHeight - this.#frame.clientHeight : 0;
      const height = (asked === "auto" ? this.#needed && this.#needed + border : parseFloat(asked ?? "")) || Math.max(480, this.hasAttribute("pin") ? 0 : this.#least);
      this.#style?.replaceSync(`:host { height: ${height}px }${STYLE}`);
    }

    // Without a `theme` attribute, follow the page: light text implies a dark theme.
    #theme() {
      const asked = this.getAttribute("theme");
      if (asked) return asked;
      // A converted code block (blocks.js) may have its own colours, so look at its parent.
      const around = /** @type {Partial<ShadowRoot>} */ (this.getRootNode()).host?.parentElement;
      const color = getComputedStyle(around ?? this).color;
      const [red, green, blue] = (color.match(/[\d.]+/g) ?? []).map(Number);
      if (color.startsWith("rgb")) return red + green + blue > 382 ? "dark" : "light";
      return color.startsWith("ok") ? (red > 0.6 ? "dark" : "light") : "auto";
    }

    #postTheme() {
      const theme = this.#theme();
      if (!this.#answers || theme === this.#shownTheme) return;
      this.#shownTheme = theme;
      this.#post("theme", { theme });
    }

    #lookAround = () => {
      if (this.#looking) return;
      this.#looking = setTimeout(() => {
        this.#looking = 0;
        this.#postTheme();
        this.#printout.refresh();
      }, 300);
    };

    #language() {
      return ["en", "zh"].find((language) => this.matches(`:lang(${language})`));
    }
  }

  customElements.define(NAME, PaxosPlayground);
})();
