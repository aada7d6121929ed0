// @ts-check
// What a frame and the page around it tell each other: docs/embedding.md lists the messages. Only embed.html asks for this script.
//
// The host begins, with `hello`. Whoever says that first, from the window around this one, is obeyed from then on, and told what happens; nobody else is.
// To the app (src/ui/host.rs) each message is a line: a word, and what belongs to it, with tabs between.
(() => {
  "use strict";

  const NAME = "paxos-playground";
  const VERSION = 1;
  const root = document.getElementById("paxos-app");
  if (parent === self || root === null) return;

  /** The origin of the host, once it has said hello. @type {string | null} */
  let host = null;
  /** The app is there. */
  let here = false;
  /** What was asked for before that. @type {string[]} */
  const early = [];
  /** Where the run stands. @type {Record<string, unknown>} */
  let moved = {};
  let height = 0;
  /** Why the app cannot run. It may fail before the host says hello. @type {Record<string, unknown> | null} */
  let fatal = null;
  // The script of an element that moved to another document still posts from its first window, which is not this frame's parent.
  // It identifies itself by the random name that it gave this frame.
  const key = self.name.startsWith(`${NAME}-key-`) ? self.name : null;

  /** @param {string} type @param {Record<string, unknown>} rest */
  function tell(type, rest) {
    // (A host without an origin, as a file has none, cannot be named.)
    if (host !== null) parent.postMessage({ [NAME]: VERSION, type, ...rest }, host === "null" ? "*" : host);
  }

  // ----- from the host

  /** @param {MessageEvent} event */
  function receive({ source, origin, data }) {
    const isHost = source === parent || (key !== null && data?.key === key);
    if (!isHost || data?.[NAME] !== VERSION || (host !== null && origin !== host)) return;
    if (data.type === "hello") {
      host = origin;
      if (fatal) tell("failed", fatal);
      else if (here) beReady();
      return;
    }
    const line = host === null ? null : asked(data);
    if (line !== null) ask(line);
  }

  function beReady() {
    measure();
    tell("ready", { moment: moved.moment, height });
  }

  /** @param {string} line */
  function ask(line) {
    if (here) root?.dispatchEvent(new CustomEvent("paxos-asked", { detail: line }));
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
        return line(type, data.moment);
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
      early.splice(0).forEach(ask);
      // (What it shows is drawn first.)
      requestAnimationFrame(beReady);
    },
    moved(moment, tick, position, eventCount, playing) {
      moved = { moment, tick: Number(tick), position: Number(position), eventCount: Number(eventCount), playing: playing === "true" };
      tell("moved", moved);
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

  // ----- how high the frame should be

  /** The height that shows everything, with a stage that is easy to see. @param {HTMLElement} app */
  function needed(app) {
    const stage = Math.ceil(Math.max(innerWidth * 0.56, 300));
    const rest = [...app.children].filter((part) => !part.matches(".stage-area") && getComputedStyle(part).position !== "absolute");
    // (The diagram takes what is left over; and the panel says now more, now less, which is not to move the text below the frame.)
    const heights = rest.map((part) => (part.matches(".diagram") ? 260 : part.matches(".side") ? 320 : part instanceof HTMLElement ? part.offsetHeight : 0));
    const sum = heights.reduce((all, height) => all + height, 0);
    const area = app.querySelector(".stage-area");
    const below = area?.querySelector(":scope > :is(.log, .realm)");
    // Where panel and stage stand side by side, all of it fits at any height: the diagram wants its own, and so do ZooKeeper's trees.
    if (innerWidth >= 900 || !app.matches(".controls-full")) {
      const transport = app.querySelector(".transport")?.clientHeight ?? 0;
      return Math.min(stage, 440) + transport + (app.querySelector(".diagram") ? 220 : 0) + (below?.matches(".controls-full .realm") ? 300 : 0);
    }
    // What comes below the stage has its own height too.
    const isBelow = below instanceof HTMLElement && (below.matches(".realm") || innerWidth < 600);
    return stage + sum + (isBelow ? below.offsetHeight + 100 : 0);
  }

  function measure() {
    const app = root?.querySelector(".app");
    if (!(app instanceof HTMLElement)) return;
    const now = needed(app);
    if (now === height) return;
    height = now;
    if (here) tell("height", { height });
  }

  // ----- who scrolls

  // Whoever reads on with the mouse or a finger over a frame is not held there, even where it is lower than what it holds: that scrolls only for
  // whoever is in it (frame.css).
  function noteReader() {
    document.documentElement.dataset.reader = document.hasFocus() ? "here" : "passes";
  }

  // ----- one WebAssembly for all frames of a page
  //
  // Frames of one origin reach each other through the window around them, and what one has compiled serves all. Those of <paxos-playground> stand in
  // shadows, where none sees another; but each sees the window that the element has put into the page for them (embed.js).

  /** A window on which modules lie, by their address. @typedef {Window & { paxosModules?: Record<string, WebAssembly.Module> }} Shelf */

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

  /** @param {string} url */
  async function compiled(url) {
    const found = shelves().find((one) => one.paxosModules?.[url])?.paxosModules?.[url];
    if (found) {
      // (A browser complains of what was preloaded and not taken.)
      const preloaded = document.querySelector("link[rel=preload]");
      if (preloaded instanceof HTMLLinkElement && preloaded.href === url) fetch(url).then(({ body }) => body?.cancel(), () => {});
      return found;
    }
    const answer = await fetch(url);
    if (!answer.ok) throw new Error(`${answer.status} ${url}`);
    // Browsers refuse to stream any other content type, even this one with a parameter such as a charset.
    const canStream = answer.headers.get("content-type") === "application/wasm";
    const module = await (canStream ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer()));
    for (const one of shelves()) (one.paxosModules ??= {})[url] = module;
    return module;
  }

  Reflect.set(globalThis, "paxosCompiled", compiled);

  // ----- a sandbox that keeps the frame from its own files

  // Without an origin the frame is a stranger to the server of its files, whose answers only a header lets it read. Scripts like this one come all the same.
  const script = document.currentScript instanceof HTMLScriptElement ? document.currentScript.src : "";
  const cause = {
    en: "This frame's sandbox leaves out “allow-same-origin”, and the server of the playground does not send “Access-Control-Allow-Origin: *”. One of the two is needed.",
    "zh-Hans": "此框架的 sandbox 没有 “allow-same-origin”，而 Playground 所在的服务器也没有发送 “Access-Control-Allow-Origin: *”。两者需要其一。",
  };

  function explainSandbox() {
    const hint = document.getElementById("paxos-boot-hint");
    if (hint === null) return;
    for (const [lang, text] of Object.entries(cause)) {
      const words = hint.querySelector(`[lang="${lang}"]`);
      if (words) words.textContent = text;
    }
    hint.style.animationDelay = "0s";
    told.failed("load", "", "", cause.en);
  }

  if (self.origin === "null") fetch(script).catch(() => fetch(script, { mode: "no-cors" }).then(explainSandbox, () => {}));

  noteReader();
  addEventListener("focus", noteReader);
  addEventListener("blur", noteReader);
  new ResizeObserver(measure).observe(root);
  addEventListener("resize", measure);
  addEventListener("message", receive);
})();
