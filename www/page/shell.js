// @ts-check
// Runs before the first paint. It chooses the language, the theme and the screen, and operates the welcome screen.
//
// The style sheets follow these attributes of <html>:
//   data-screen   welcome, or the outline to show: workbench, lesson, document or frame; "app" once the app draws
//   data-learner  present if the user has begun the course
//   data-has-run  present if the browser has a run that the user changed
//   data-trouble  why the page cannot load: file, or sandbox (frame.js)
//
// The storage keys and the rule for the welcome screen are those of src/page/state.
(() => {
  "use strict";

  const page = document.documentElement;
  const isFrame = page.dataset.screen === "frame";
  /** The build lists the addresses that have a poster, with spaces around each. */
  const POSTERS = "__POSTERS__";
  let hasApp = false;
  /** The choices made before the app arrived. Storage may have refused them. @type {{ lang?: string, play?: string }} */
  const early = {};

  /** @typedef {"localStorage" | "sessionStorage"} Area */

  /** @param {Area} area @param {string} key */
  function read(area, key) {
    try {
      return window[area].getItem(key);
    } catch {
      return null;
    }
  }

  /** @param {Area} area @param {string} key @param {string} value */
  function write(area, key, value) {
    try {
      window[area].setItem(key, value);
    } catch {
      // The choice then lasts until the next reload.
    }
  }

  function setAppearance() {
    const query = new URLSearchParams(isFrame ? (page.dataset.query ?? location.search) : "");
    const tags = [query.get("lang"), read("localStorage", "paxos-lang"), ...navigator.languages];
    const known = tags.find((tag) => /^(en|zh)([-_]|$)/i.test(tag ?? ""));
    page.lang = /^zh/i.test(known ?? "") ? "zh-Hans" : "en";
    const theme = isFrame ? query.get("theme") : read("localStorage", "paxos-theme");
    if (theme === "light" || theme === "dark") page.dataset.theme = theme;
  }

  function screenOfAddress() {
    // This leaves out an ending that an app has added.
    const hash = /^#(?!wechat_redirect|rd$)[\w/-]+/.exec(location.hash)?.[0] ?? "";
    if (hash.startsWith("#course/puzzle-") && document.querySelector(".teaser-cross[x]")) return "welcome";
    if (/^#(plan(\/|$)|course(\/(contents|glossary|puzzles|result|chapter-\d+|practice-.*|search\/.*)?)?$)/.test(hash)) return "document";
    if (/^#course\/(?!level-|ex-|puzzle)/.test(hash)) return "lesson";
    const hasPlayed = early.play || typeof history.state === "string" || read("sessionStorage", "paxos-just-play");
    return hash || hasPlayed ? "workbench" : "welcome";
  }

  /** @param {string} screen */
  function show(screen) {
    page.dataset.screen = screen;
    // Only a visit to the course itself writes an `at` line. The puzzles and the contents do not.
    const hasBegun = /^at /m.test(read("localStorage", "paxos-course-1") ?? "") || read("localStorage", "paxos-path") !== null;
    page.toggleAttribute("data-learner", hasBegun);
    page.toggleAttribute("data-has-run", read("localStorage", "paxos-run") !== null);
  }

  /** Fills the outline with the first picture of a run from the gallery or the course. */
  function showPoster() {
    const [, course = "", name] = /^#(course\/)?([a-z][a-z\d-]+)$/.exec(location.hash) ?? [];
    const outline = document.querySelector(".boot");
    outline?.querySelector("img")?.remove();
    if (!outline || !POSTERS.includes(` ${course}${name} `)) return;
    const poster = Object.assign(new Image(), { alt: "", fetchPriority: "high", src: `posters/${page.lang === "en" ? "" : "zh/"}${course}${name}.svg` });
    poster.addEventListener("load", () => outline.append(poster));
  }

  /** Shows the outline of what the user has chosen, and has boot.js load it. */
  function follow() {
    showPoster();
    if (!hasApp) show(screenOfAddress());
    dispatchEvent(new Event("paxos-wanted"));
  }

  /** @param {string} choice "play", "run", or a language tag */
  function tellApp(choice) {
    dispatchEvent(new CustomEvent("paxos-chosen", { detail: choice }));
  }

  /** Crosses out an arrow of the puzzle at once. The app makes the drop when it follows the link. @param {Element} line */
  function cross(line) {
    for (const axis of ["x", "y"]) {
      const [start, end] = [1, 2].map((number) => parseFloat(line.getAttribute(axis + number) ?? ""));
      document.querySelector(".teaser-cross")?.setAttribute(axis, `${(start + end) / 2}%`);
    }
  }

  /** The arrows' targets overlap, so the nearest arrow takes a click. @param {MouseEvent} event */
  function dropNearest(event) {
    /** @param {SVGLineElement} line */
    const distance = (line) => {
      const length = line.getTotalLength();
      const at = (/** @type {number} */ step) => line.getPointAtLength((length * step) / 40).matrixTransform(line.getScreenCTM() ?? undefined);
      return Math.min(...Array.from({ length: 41 }, (_, step) => Math.hypot(at(step).x - event.clientX, at(step).y - event.clientY)));
    };
    const lines = [...document.querySelectorAll("line")].filter((line) => line.matches(".teaser line + line"));
    const [nearest] = lines.map((line) => ({ line, away: distance(line) })).sort((one, other) => one.away - other.away);
    event.preventDefault();
    cross(nearest.line);
    location.hash = nearest.line.parentElement?.getAttribute("href") ?? "";
  }

  /** @param {MouseEvent} event */
  function choose(event) {
    const { target } = event;
    if (target instanceof Element && target.matches(".teaser line")) dropNearest(event);
    const button = target instanceof Element && target.closest("#paxos-welcome button");
    if (!(button instanceof HTMLButtonElement)) return;
    if (button.lang) {
      page.lang = early.lang = button.lang;
      write("localStorage", "paxos-lang", button.lang);
      tellApp(button.lang);
      /** @type {HTMLElement | null} */ (document.querySelector(`#paxos-welcome button[lang]:not(:lang(${page.lang}))`))?.focus();
    } else if (button.value) {
      location.hash = button.value;
    } else {
      early.play = button.name;
      write("sessionStorage", "paxos-just-play", "yes");
      follow();
      tellApp(button.name);
    }
  }

  /** The app calls this at its start, and whenever it enters or leaves the welcome screen. @param {"welcome" | "app"} screen */
  function followApp(screen) {
    const isStart = !hasApp;
    hasApp = true;
    document.querySelector(".teaser-cross")?.removeAttribute("x");
    if (isStart && early.lang) tellApp(early.lang);
    const choice = isStart && !location.hash ? early.play : undefined;
    if (choice) tellApp(choice);
    if (!choice || screen === "app") show(screen);
  }

  setAppearance();
  if (location.protocol === "file:") {
    page.dataset.trouble = "file";
  } else if (!isFrame) {
    show(screenOfAddress());
    Reflect.set(globalThis, "paxosShowScreen", followApp);
    addEventListener("click", choose);
    document.addEventListener("readystatechange", showPoster, { once: true });
    addEventListener("hashchange", () => page.dataset.screen !== "app" && follow());
  }
})();
