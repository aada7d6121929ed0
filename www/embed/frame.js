// @ts-check
// Messaging between embed.html and its host page. docs/embedding.md lists the messages.
//
// The host's first `hello` fixes the only origin that the frame talks to. Messages to and from the app are lines of
// tab-separated fields, starting with the message type.
(() => {
  "use strict";

  const NAME = "paxos-playground";
  const VERSION = 1;
  const root = document.getElementById("paxos-app");
  if (parent === self || root === null) return;

  /** The origin of the host, once it has said hello. @type {string | null} */
  let host = null;
  /** Whether the app has started. */
  let here = false;
  /** Whether the app waits for the parts that a command needs. */
  let busy = false;
  /** Commands received before the app started, or while it is busy. @type {string[]} */
  const early = [];
  /** The `load` whose download failed. It runs after a successful retry, unless another follows it. @type {string[]} */
  let failedLoad = [];
  /** The run's latest position. @type {Record<string, unknown>} */
  let moved = {};
  /** The name of each caption, or "" for one without. @type {string[] | null} */
  let names = null;
  let height = 0;
  /** The height without which two stacked runs, an upright flow, a walk-through or the panels would not fit, or 0. */
  let least = 0;
  let panelsHeight = 0;
  let flowHeight = 0;
  const sizes = new ResizeObserver(measure);
  /** @type {Element | undefined} */
  let observed;
  let isReady = false;
  /** Whether the frame is about to load the host's new build. */
  let isRenewing = false;
  /** Whether the host is a <paxos-playground>, which repeats unused keys and can fill its window. */
  let isInElement = false;
  /** Why the app cannot run. It may fail before the host says hello. @type {Record<string, unknown> | null} */
  let fatal = null;
  // The script of an element that moved to another document still posts from its first window, which is not this frame's parent.
  // It identifies itself by the random name that it gave this frame.
  const key = self.name.startsWith(`${NAME}-key-`) ? self.name : null;

  /** @param {string} type @param {Record<string, unknown>} rest */
  function tell(type, rest) {
    // An opaque origin, such as a local file's, can only be addressed with "*".
    if (host !== null) parent.postMessage({ [NAME]: VERSION, type, ...rest }, host === "null" ? "*" : host);
  }

  // ----- from the host

  /** @param {MessageEvent} event */
  function receive({ source, origin, data }) {
    const isHost = source === parent || (key !== null && data?.key === key);
    if (!isHost || data?.[NAME] !== VERSION || (host !== null && origin !== host)) return;
    if (data.type === "hello") {
      const isFirst = host === null;
      host = origin;
      isInElement = data.knowsRun === true;
      offerFullScreen();
      // The element can name its run early, so that the app starts with the right protocol.
      if (isFirst && !here && data.knowsRun) tell("which-run", {});
      if (fatal) tell("failed", fatal);
      else if (here) beReady();
      return;
    }
    if (data.type === "expect" && !here) expect(data);
    if (data.type === "press" && here) press(data);
    const line = host === null ? null : asked(data);
    if (line !== null) ask(line);
  }

  /** @param {Record<string, unknown>} content */
  function expect(content) {
    root?.setAttribute("data-expected", asked({ ...content, type: "load" }) ?? "");
    if (typeof content.scenario !== "string") return;
    // The core would ask for the protocol only after its own download. The app reports a failure then.
    const protocol = /^[ \t]*protocol[ \t]+(\w+)/m.exec(content.scenario)?.[1] ?? "synod";
    loadQuietly(protocol);
  }

  /** @param {string} part */
  const loadQuietly = (part) => Promise.resolve(Reflect.get(globalThis, "paxosLoader")?.loadQuietly(part)).catch(() => {});

  function beReady() {
    isReady = true;
    measure();
    tell("ready", { moment: moved.moment, height, least });
    if (names) tell("captions", { names });
  }

  /** @param {string} line */
  function ask(line) {
    if (/^(scenario|link)\t/.test(line)) failedLoad = [];
    if (here && !busy) root?.dispatchEvent(new CustomEvent("paxos-asked", { detail: line }));
    else early.push(line);
  }

  /** @param {Record<string, unknown>} data @returns {string | null} */
  function asked({ type, ...data }) {
    const line = (/** @type {string} */ word, /** @type {unknown} */ rest) => `${word}\t${rest}`;
    switch (type) {
      case "play":
      case "pause":
      case "step":
      case "back":
        return type;
      case "go":
        return line(data.play === true ? "approach" : type, data.moment);
      case "theme":
        return line(type, data.theme);
      case "language":
        return line(type, data.language);
      case "load":
        return typeof data.scenario === "string" ? line("scenario", data.scenario) : line("link", data.link);
      default:
        return null;
    }
  }

  // ----- from the app

  /** @type {Record<string, (...rest: string[]) => void>} */
  const told = {
    here() {
      here = true;
      root.removeAttribute("data-expected");
      told.free();
    },
    busy(...line) {
      busy = true;
      early.push(line.join("\t"));
    },
    free() {
      const wasReady = isReady && !fatal;
      [busy, fatal] = [false, null];
      [...failedLoad, ...early.splice(0)].forEach(ask);
      // Let the app draw first.
      if (!busy && !wasReady) requestAnimationFrame(beReady);
    },
    // The host hears only of a failure that keeps its run from opening.
    async unloaded() {
      await sandboxCheck;
      if (isRenewing) return;
      if (busy || (!here && !fatal)) told.failed("load", "", "", "Part of the playground could not be downloaded.");
      if (!busy) return;
      // The open run goes on taking commands.
      [busy, failedLoad] = [false, early.splice(0, 1)];
      early.splice(0).forEach(ask);
    },
    moved(moment, tick, position, eventCount, playing, caption, changed) {
      const place = { moment, tick: Number(tick), position: Number(position), eventCount: Number(eventCount) };
      moved = { ...place, playing: playing === "true", caption: Number(caption) || null, changed: changed === "true" };
      // Another run may have longer captions.
      if (!moved.playing) measure();
      // The host would take this for the answer to the command that waits.
      if (!busy) tell("moved", moved);
    },
    captions(...all) {
      names = all;
      tell("captions", { names });
    },
    decided: (slot, moment, ...value) => tell("decided", { slot: slot === "" ? null : Number(slot), value: value.join("\t"), moment }),
    broken: (property, moment) => tell("broken", { property, moment }),
    failed(reason, line, column, ...message) {
      const place = line === "" ? {} : { line: Number(line), column: Number(column) };
      const failure = { reason, message: message.join("\t"), ...place };
      if (reason === "load" || reason === "stopped") fatal = failure;
      tell("failed", failure);
    },
  };

  Reflect.set(globalThis, "paxosTell", (/** @type {string} */ line) => {
    const [word, ...rest] = line.split("\t");
    told[word]?.(...rest);
  });

  /** Caches may keep this page for a while after a deployment, so the new one gets an address that none has seen. */
  function renew() {
    const address = new URL(location.href);
    const showsRun = isReady && !busy && !fatal;
    if (showsRun || address.protocol === "about:" || address.searchParams.has("renewed")) return;
    address.searchParams.set("renewed", String(Date.now()));
    isRenewing = true;
    location.replace(address);
  }

  Reflect.set(globalThis, "paxosRenew", renew);

  // ----- frame height

  /** Whether two runs need to be stacked, as in frame.css. A detour comes and goes, and must not move the host's text. @param {HTMLElement} app */
  const stacksRuns = (app) => innerWidth < 560 && app.querySelector(".stages") !== null && !app.querySelector(".is-detour");

  /** @param {HTMLElement} app */
  const opensColumns = (app) => app.dataset.opens === "flow" && app.querySelector(".flow.has-columns") !== null;

  /** Returns the height that leaves the view a good share of the width. @param {HTMLElement} app */
  function needed(app) {
    const heightOf = (/** @type {string} */ part) => app.querySelector(part)?.scrollHeight ?? 0;
    const controls = app.querySelector(".frame-controls") ? 56 : 0;
    // Panels are shown whole, and the figure keeps their height while one of them is open.
    panelsHeight = heightOf(".frame-panels > div") || panelsHeight;
    if (app.dataset.opens === "panels" && panelsHeight) return heightOf(".frame-title") + panelsHeight + controls + 2;
    const isUpright = innerWidth < 560 && app.dataset.opens === "flow";
    const flow = app.querySelector(".flow-scroll");
    // An upright flow or a walk-through is shown whole, unless it is several screens long. Later edits scroll, so the page stays put.
    if ((isUpright || opensColumns(app)) && flow && flow.scrollHeight > flow.clientHeight) flowHeight ||= flow.scrollHeight;
    const usual = isUpright ? 560 : stacksRuns(app) ? 520 : Math.round(Math.min(Math.max(innerWidth * 0.49, 320), 440));
    const longest = opensColumns(app) ? 3000 : isUpright ? 1500 : 0;
    const view = Math.max(usual, flowHeight <= longest ? flowHeight + 4 : 0);
    const leastWords = innerWidth >= 560 && app.dataset.opens === "flow" ? 92 : 44;
    const words = Math.max(leastWords, heightOf(".frame-room"), app.querySelector(".exercise") ? heightOf(".frame-text > :last-child") + 3 : 0);
    return heightOf(".frame-title") + words + view + controls;
  }

  function measure() {
    const app = root?.querySelector(".app");
    if (!(app instanceof HTMLElement)) return;
    // A picture gets its size after the frame has.
    for (const picture of app.querySelectorAll(".flow-sheet, .frame-panels > div")) if (picture !== observed) sizes.observe((observed = picture));
    const now = needed(app);
    if (now === height) return;
    [height, least] = [now, stacksRuns(app) || (opensColumns(app) && flowHeight > 0) || ["panels", ...(innerWidth < 560 ? ["flow"] : [])].includes(app.dataset.opens ?? "") ? now : 0];
    if (here) tell("height", { height, least });
  }

  // ----- clicks, keys and the full screen

  /** Carries out a click on the poster. One that hits no server and no message plays the run. @param {{ x?: number, y?: number }} place */
  function press({ x = -1, y = -1 }) {
    const hit = document.elementFromPoint(x, y);
    const isPickable = hit?.closest("[data-pick], [data-selects]") && !hit.closest(".link-handle, [data-read-only]");
    if (isPickable) hit?.dispatchEvent(new MouseEvent("click", { bubbles: true, clientX: x, clientY: y }));
    else ask("play");
  }

  const isFull = () => document.documentElement.hasAttribute("data-full");

  /** @param {KeyboardEvent} event */
  function offerKey(event) {
    const { key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey, target } = event;
    const isIn = (/** @type {string} */ selector) => target instanceof Element && target.closest(selector) !== null;
    const isOwn = key === "Tab" || isIn("input:not([type=range]), textarea, select") || (["Enter", " "].includes(key) && isIn("button, summary, a"));
    const isBusy = document.querySelector("dialog[open], .menu > [aria-expanded=true]") !== null;
    if (!isInElement || isOwn || isBusy || (/^(Arrow|Home|End)/.test(key) && isIn("input"))) return;
    // The app's own listeners come later.
    setTimeout(() => {
      if (event.defaultPrevented) return;
      if (!isFull()) tell("key", { key, code, keyCode, shiftKey, ctrlKey, altKey, metaKey });
      else if (key === "Escape") fill(false);
    });
  }

  const offerFullScreen = () => document.documentElement.toggleAttribute("data-can-fill", document.fullscreenEnabled || isInElement);

  /** An iPhone has no full screen for pages, so the element covers its window instead. @param {boolean} isOn */
  function fill(isOn) {
    if (document.fullscreenElement) return void document.exitFullscreen();
    if (isOn && document.fullscreenEnabled) return void document.documentElement.requestFullscreen();
    document.documentElement.toggleAttribute("data-full", isOn);
    tell("fill", { isOn });
  }

  // ----- scrolling

  // Panels scroll only while the frame has the focus (frame.css), so they do not trap readers scrolling the host page.
  function noteReader() {
    document.documentElement.dataset.reader = document.hasFocus() ? "here" : "passes";
  }

  // ----- one WebAssembly for all frames of a page
  //
  // Same-origin frames share compiled modules through their parent's frame list. Frames in shadow roots are not in that
  // list, so <paxos-playground> adds a "shelf" frame that is (shelf.js).

  /** Caches modules by URL. @typedef {Window & { paxosModules?: Record<string, WebAssembly.Module> }} Shelf */

  /** @returns {Shelf[]} */
  function shelves() {
    const all = Array.from({ length: parent.length }, (_, place) => parent[place]);
    return all.filter((one) => {
      try {
        return one.origin === self.origin;
      } catch {
        return false;
      }
    });
  }

  /** @param {string} url @param {() => Promise<WebAssembly.Module>} download */
  async function shared(url, download) {
    const found = shelves().find((one) => one.paxosModules?.[url])?.paxosModules?.[url];
    const module = found ?? (await download());
    for (const one of shelves()) (one.paxosModules ??= {})[url] = module;
    return module;
  }

  Reflect.set(globalThis, "paxosShared", shared);

  // ----- sandboxes without CORS headers

  // With an opaque origin, the frame needs CORS headers to fetch its own files. Classic scripts like this one still
  // load.
  const script = document.currentScript instanceof HTMLScriptElement ? document.currentScript.src : "";

  function explainSandbox() {
    document.documentElement.dataset.trouble = "sandbox";
    told.failed("load", "", "", document.querySelector(".is-sandbox > .in-en")?.textContent ?? "");
  }

  const sandboxCheck = self.origin === "null" && fetch(script).catch(() => fetch(script, { mode: "no-cors" }).then(explainSandbox, () => {}));

  offerFullScreen();
  addEventListener("keydown", offerKey);
  // An edit of the flow should get its answer at once.
  addEventListener("pointerover", ({ target }) => target instanceof Element && target.closest(".flow") && loadQuietly("panels"));
  addEventListener("click", ({ target }) => target instanceof Element && target.closest(".frame-fill") && fill(!isFull()));
  addEventListener("fullscreenchange", () => document.documentElement.toggleAttribute("data-full", document.fullscreenElement !== null));
  noteReader();
  addEventListener("focus", noteReader);
  addEventListener("blur", noteReader);
  sizes.observe(root);
  addEventListener("resize", measure);
  addEventListener("message", receive);
})();
