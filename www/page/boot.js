// Starts the page, and stays outside the WebAssembly so that it can report a crash.
//
// This is a classic script, so it also runs in a frame whose host sends no Access-Control-Allow-Origin.
//
// The app calls:
//   paxosLoad(names, then)           loads parts of the program (loader.js)
//   paxosKeepLink(hash)              on each change, with the link that the error panel offers
//   paxosPanicked(message)           from the panic hook
//   paxosCheck(message, report)      talks to the checker (checker.js), whose news go to the first `report`
//   paxosSave(how, what, failed)     offers pictures as files (saving.js)
//   paxosLoadEditor()                returns a promise of the code editor's module
(() => {
  "use strict";

  const { load, loadQuietly, loadRest, settled, module, askToReloadIfOutdated } = globalThis.paxosLoader;
  const page = document.documentElement;
  const root = document.getElementById("paxos-app");
  const embedded = root.hasAttribute("data-embed");
  let link = location.hash;
  let dead = false;

  // These parts load beside the core, which then asks for those of the run.
  function loadScreen() {
    const isLink = location.hash.startsWith("#p1.");
    // Nearly every link opens in the flow, and the others load it next. The app reports a failure if it matters.
    if (isLink && !embedded) Promise.resolve(loadQuietly("flow")).catch(() => {});
    return loadOrStop(embedded ? ["core"] : ["core", "page", ...(location.hash.startsWith("#course") ? ["course"] : /^(#play|$)/.test(location.hash) ? ["gallery", "stage", "flow"] : isLink ? [] : ["gallery"])]);
  }

  function loadOrStop(names) {
    return new Promise((resolve) => load(names).then(resolve, (error) => stop(isTrap(error) ? "trap" : "old", String(error))));
  }

  globalThis.paxosMark = (name) => performance.mark(name);

  async function start() {
    await loadScreen();
    await settled();
    performance.mark("paxos-playable");
    // Some browsers round their clocks, and later requests must count as later.
    setTimeout(loadAhead, 20);
  }

  async function loadAhead() {
    try {
      // The error panel has to be there before the network goes. The page keeps a place for the flow, and the
      // front page leads to the second puzzle.
      await Promise.all([module("rescue.js"), embedded || loadQuietly(page.dataset.screen === "front" ? "puzzles" : "flow")]);
      if (embedded) return await prepareForPaper();
      if (navigator.connection?.saveData) return;
      await loadRest();
      if (navigator.serviceWorker) (await module("offline.js")).install();
    } catch {
      // An action that needs the missing file reports the failure.
      setTimeout(loadAhead, 30_000);
    }
  }

  // An element's frame has no run in its address, and the element prints for it.
  async function prepareForPaper() {
    if ((page.dataset.query ?? location.search).startsWith("?print")) (await module("printer.js")).serveParent();
    else if (location.hash) await (await module("printer.js")).serveSelf();
  }

  // A trap, or a stack that ran over inside the WebAssembly (each engine has an error of its own for that).
  function isTrap(error) {
    if (typeof WebAssembly !== "object" || !(error instanceof Error)) return false;
    if (error instanceof WebAssembly.RuntimeError) return true;
    const overflow = error instanceof RangeError || error.name === "InternalError";
    return overflow && /wasm/.test(String(error.stack));
  }

  // `cause`: trap, old (the browser is), or policy (the host's).
  function stop(cause, detail) {
    if (dead) return;
    dead = true;
    // The app's loop would go on calling into a dead instance.
    globalThis.requestAnimationFrame = () => 0;
    const show = () => module("rescue.js").then((found) => found.showPanel({ root, embedded, link: () => link }, cause, detail), () => setTimeout(show, 2000));
    show();
  }

  globalThis.paxosLoad = (names, then) => loadOrStop(names.split(" ")).then(() => dead || then());
  globalThis.paxosKeepLink = (hash) => {
    if (!dead) link = hash === "" || hash.startsWith("#") ? hash : `#${hash}`;
  };
  globalThis.paxosCheck = (message, report) => {
    const hear = (news) => {
      if (news.kind === "unloaded") askToReloadIfOutdated();
      report(news);
    };
    module("checker.js").then(
      (found) => found.receive(message, hear),
      () => message.op === "start" && report({ id: message.id, kind: "unloaded" }),
    );
  };
  globalThis.paxosSave = (how, what, failed) => module("saving.js").then((found) => found[how](what)).catch((error) => (isTrap(error) ? stop("trap", String(error)) : failed(String(error.message ?? error))));
  globalThis.paxosLoadEditor = () => module("editor.js");
  globalThis.paxosPanicked = (message) => stop("trap", String(message));

  addEventListener("error", ({ error }) => isTrap(error) && stop("trap", String(error)));
  addEventListener("unhandledrejection", ({ reason }) => isTrap(reason) && stop("trap", String(reason)));
  // These listeners come before the app's own, so that a dead app swallows no key. Clicks are for the error panel.
  for (const kind of ["keydown", "keyup", "input", "change", "pointerdown", "pointermove", "pointerup", "touchstart", "focusin", "wheel", "hashchange", "popstate"]) {
    addEventListener(kind, (event) => dead && event.stopImmediatePropagation(), { capture: true, passive: true });
  }

  if (location.protocol === "file:") return;
  addEventListener("paxos-wanted", () => dead || loadScreen());
  try {
    // Even an empty module fails to compile under a Content Security Policy without 'wasm-unsafe-eval'.
    new WebAssembly.Module(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]));
  } catch {
    return stop(typeof WebAssembly !== "object" ? "old" : "policy", "");
  }
  if (page.dataset.screen === "front") requestAnimationFrame(() => setTimeout(start));
  else start();
})();
