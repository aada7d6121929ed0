// Starts the page, and stays outside the WebAssembly to say so if the page dies. What is needed only when something goes wrong
// stands in rescue.js, which is fetched as soon as the page has time.
//
// A classic script, not a module: it then also runs in a frame whose host sends no Access-Control-Allow-Origin and in a
// browser that knows no modules.
//
// What the app may call, all optional:
//   paxosKeepLink(hash)    on each change: the link ("#...") that reproduces what is shown now
//   paxosPanicked(message) from the panic hook: the panic's own words (the trap that follows is caught anyway)
//   paxosCheck(message, report)  to the checker (checker.js), which is loaded at the first; its news go to the first `report`
//   paxosSavePng(svg, name, failed)  draws a picture as a PNG, and offers it as a file
//   paxosLoadEditor()      returns a promise of the scenario editor's module
//   paxosLoadSecond()      from a function that is in the second file of the WebAssembly, while that is not there
//   paxosWhenWhole(act)    to do something, soon, that is worth no standing still for that file
//   paxosAfterLoad(act)    to do something once that file has loaded, without starting its download
// What the app may rely on:
//   <html lang> and <html data-theme> are set from localStorage "paxos-lang" (en, zh-Hans) and "paxos-theme" (light, dark),
//   the language else from the browser.
(() => {
  "use strict";

  const script = new URL(document.currentScript.src);
  const { first: firstFile = "../app_bg.wasm", second: secondFile } = document.currentScript.dataset;
  const page = document.documentElement;
  const root = document.getElementById("paxos-app");
  // What the page says by itself where this script does not come (boot.css shows it after a while).
  const hint = document.getElementById("paxos-boot-hint");
  const embedded = root !== null && root.hasAttribute("data-embed");
  // From frame.js, where there is that: a file of WebAssembly, of which all frames of a page have one.
  const compiled = globalThis.paxosCompiled;
  let link = location.hash;
  let app = null;
  let ready = false;
  let dead = false;

  // Storage throws in a frame sandboxed without allow-same-origin.
  function stored(key) {
    try {
      return sessionStorage.getItem(key) ?? localStorage.getItem(key);
    } catch {
      return null;
    }
  }

  function prepare() {
    const lang = stored("paxos-lang") || navigator.language || "en";
    page.lang = lang.toLowerCase().startsWith("zh") ? "zh-Hans" : "en";
    const theme = stored("paxos-theme");
    if (theme === "light" || theme === "dark") page.dataset.theme = theme;
  }

  // Every file carries the build's own ?v=, which this script was loaded with: no cache can mix two builds. A browser remembers
  // that a module could not be fetched, and does not ask for it again: another attempt is another address.
  function beside(path, attempt = 0) {
    const url = new URL(path, script);
    url.search = script.search;
    if (attempt > 0) url.searchParams.set("attempt", attempt);
    return url.href;
  }

  // A module that is fetched when it is wanted; where that fails, the next call tries again.
  function module(path) {
    let asked = null;
    let attempt = 0;
    return () =>
      (asked ??= import(beside(path, attempt)).catch((error) => {
        asked = null;
        attempt += 1;
        throw error;
      }));
  }

  const rescue = module("./rescue.js");
  const checker = module("./checker.js");
  const picture = module("./picture.js");

  // Browsers load no modules from file://, so rescue.js cannot show this message.
  function explainFile() {
    const [en, zh] = hint.children;
    en.textContent = "Browsers don’t run this page straight from a file. Put its folder on a web server, or run “python3 -m http.server” in the folder and open localhost:8000.";
    zh.textContent = "浏览器不允许直接从文件运行此页面。请把它所在的文件夹放到网页服务器上，或在该文件夹中运行“python3 -m http.server”，再打开 localhost:8000。";
    hint.style.animationDelay = "0s";
    for (const loading of root.querySelectorAll(".boot > p:not([class], [id])")) loading.remove();
    root.firstElementChild.removeAttribute("aria-busy");
  }

  function start() {
    if (location.protocol === "file:" && hint) {
      explainFile();
      return;
    }
    if (typeof WebAssembly !== "object") {
      stop("old", "");
      return;
    }
    // What is wrong with a link stands in a dialog.
    Promise.all([import(beside("../app.js")), compiled?.(beside(firstFile)), embedded ? styleRest() : readsAtOnce() && fetchRest()])
      .then(([found, shared]) => {
        app = found;
        return app.default({ module_or_path: shared ?? beside(firstFile) });
      })
      .then(() => {
        ready = true;
        performance.mark("paxos-ready");
        whenIdle(fetchAhead);
      })
      .catch((error) => stop(isTrap(error) ? "trap" : "load", String(error)));
  }

  // A link or a kept run is read as the page opens, which the second file does.
  function readsAtOnce() {
    return location.hash.length > 1 || (stored(`paxos-run-${history.state}`) ?? stored("paxos-run")) !== null;
  }

  // ----- the second file
  //
  // The WebAssembly comes in two files: what the first screen needs, and the rest (crates/xtask/src/split says how). Where the build was not
  // split, the page's own script element names no second one. A frame's first file plays by itself, so its second loads only on request.

  let second = null;
  let asked = null;
  let joined = secondFile === undefined;

  async function fetchSecond() {
    if (!joined) second = await (asked ??= compiled?.(beside(secondFile)) ?? fetch(beside(secondFile)).then(compile));
  }

  async function compile(response) {
    if (!response.ok) throw new Error(`${response.status} ${response.url}`);
    return WebAssembly.compile(await response.arrayBuffer());
  }

  // Puts it beside the first: it writes its functions into the first one's table. That of another build does not fit, and throws.
  function joinSecond() {
    if (joined) return;
    new WebAssembly.Instance(second, { first: app.initSync() });
    joined = true;
    performance.mark("paxos-complete");
    waitingForLoad.splice(0).forEach(afterLoad);
  }

  /** @type {(() => void)[]} */
  const waitingForLoad = [];
  /** @param {() => void} act */
  function afterLoad(act) {
    if (joined || embedded) setTimeout(act);
    else waitingForLoad.push(act);
  }

  // What the first screen does without: its style comes first, or menus and dialogs would open without theirs.
  function fetchRest() {
    return Promise.all([fetchSecond(), styleRest()]);
  }

  // Both steps; where that fails, the next call tries again.
  function loadAhead() {
    return fetchRest().then(joinSecond).catch((error) => {
      asked = null;
      throw error;
    });
  }

  function whenWhole(act) {
    loadAhead().then(() => setTimeout(act), () => setTimeout(whenWhole, 2000, act));
  }

  function whenIdle(act) {
    // (Those who save data get it when they begin to act.)
    if (navigator.connection?.saveData) return;
    if (globalThis.requestIdleCallback) requestIdleCallback(act, { timeout: 3000 });
    else setTimeout(act, 300);
  }

  // What comes later may be wanted soon: the page has time, or somebody begins to act.
  let ahead = null;
  function fetchAhead() {
    styleRest();
    if (!ready) return;
    // What says that the network is gone has to be there before it goes. Whoever needs the rest will ask again, and is told then.
    ahead ??= rescue().then(() => embedded || loadAhead().then(workOffline)).catch(() => setTimeout(() => (ahead = null), 2000));
  }

  // Only a release build has a service worker. A page inside another site's frame installs nothing.
  function workOffline() {
    if (secondFile && parent === self && navigator.serviceWorker) module("./offline.js")().then((found) => found.install()).catch(() => {});
  }

  // The page has called what is in the second file, and cannot go on without it: the request waits in place. (What a person does
  // waits without that, in `hold`.)
  function loadSecond() {
    if (joined) return;
    try {
      second ??= new WebAssembly.Module(bytesAtOnce(beside(secondFile)));
      joinSecond();
    } catch (error) {
      stop("load", String(error));
      throw error;
    }
  }

  function bytesAtOnce(url) {
    const request = new XMLHttpRequest();
    request.open("GET", url, false);
    // (A request that waits hands over text only: each byte as the character of its number, or 0xf700 above it.)
    request.overrideMimeType("text/plain; charset=x-user-defined");
    request.send();
    if (request.status >= 400) throw new Error(`${request.status} ${url}`);
    return Uint8Array.from(request.responseText, (character) => character.charCodeAt(0) & 0xff);
  }

  // The page can be used without it: where it does not come, it is asked for again the next time somebody acts.
  let styled = null;
  function styleRest() {
    return (styled ??= new Promise((done) => {
      const sheet = document.createElement("link");
      sheet.rel = "stylesheet";
      sheet.href = beside("rest.css");
      sheet.onload = done;
      sheet.onerror = () => done((styled = null));
      // While a sheet in the head loads, WebKit draws no new element.
      document.body.append(sheet);
    }));
  }

  // ----- what somebody does

  // Who is quicker than the second file does not find the page standing still: what was done is held back, and done in its order
  // when it can be.
  const held = [];
  function hold(event) {
    if (joined || embedded || !ready || !event.isTrusted) return;
    const acts = isAct(event);
    // (What the browser does with a key by itself, like Tab, is nothing to the app, which would stand still to find that out.)
    if (acts || event.type === "keydown") event.stopImmediatePropagation();
    if (!acts) return;
    event.preventDefault();
    // (Who is impatient presses Play again, and means it once.)
    const last = held.at(-1);
    if (last?.target === event.target && last.key === event.key && (event.type === "click" || event.key === " ")) return;
    if (held.push(event) > 1) return;
    const waited = loadAhead();
    rescue()
      .then((found) => found.wait(waited, loadAhead), () => waited)
      .then(doHeld, () => {
        held.length = 0;
        showHint();
      });
  }

  function doHeld() {
    const event = held.shift();
    if (!event) return;
    if (event.target.isConnected) event.target.dispatchEvent(new event.constructor(event.type, event));
    // (The next one is for the page as this one leaves it.)
    setTimeout(doHeld);
  }

  function isAct({ type, target, key, ctrlKey, altKey, metaKey }) {
    // (A link is followed by the browser itself, and what says that one has to wait is not part of the app.)
    if (type === "click") return !target.closest("a,#paxos-wait");
    if (type !== "keydown") return type === "input" || type === "change";
    // The browser makes a click of these, or moves a slider.
    const used = target.closest("button,a,input,select,summary") && /^( |Enter|Arrow.*|Home|End)$/.test(key);
    return !used && !/^(Tab|Shift|F\d+)$/.test(key) && !ctrlKey && !altKey && !metaKey;
  }

  // Registered before the app's own: once the page is dead, no key reaches it, which it might swallow.
  function attend(event) {
    // (Clicks are for the panel that says so.)
    if (dead && event.type !== "click") event.stopImmediatePropagation();
    if (dead) return;
    hold(event);
    fetchAhead();
  }

  // ----- when it goes wrong

  // A trap, or a stack that ran over inside the WebAssembly (each engine has an error of its own for that).
  function isTrap(error) {
    if (typeof WebAssembly !== "object" || !(error instanceof Error)) return false;
    if (error instanceof WebAssembly.RuntimeError) return true;
    const overflow = error instanceof RangeError || error.name === "InternalError";
    return overflow && /wasm/.test(String(error.stack));
  }

  // `cause`: trap, load, or old (the browser is).
  function stop(cause, detail) {
    if (dead) return;
    dead = true;
    // The app's loop would go on calling into a dead instance.
    globalThis.requestAnimationFrame = () => 0;
    rescue().then((found) => found.showPanel(boot, cause, detail), showHint);
  }

  // Nothing can be fetched, not even what would say so: the page says what it has said since it came.
  function showHint() {
    if (!hint) return;
    hint.style.animationDelay = "0s";
    document.body.append(hint);
    addEventListener("online", () => location.reload());
  }

  // What rescue.js works with.
  const boot = { root, embedded, link: () => link };

  globalThis.paxosKeepLink = (hash) => {
    if (!dead) link = hash === "" || hash.startsWith("#") ? hash : `#${hash}`;
  };
  globalThis.paxosCheck = (message, report) => {
    checker().then(
      (found) => found.receive(message, report),
      () => message.op === "start" && report({ id: message.id, kind: "unloaded" }),
    );
  };
  globalThis.paxosSavePng = (svg, name, failed) => picture().then((found) => found.save(svg, name)).catch((error) => failed(error.message));
  globalThis.paxosLoadEditor = module("./editor.js");
  globalThis.paxosLoadSecond = loadSecond;
  globalThis.paxosAfterLoad = afterLoad;
  globalThis.paxosWhenWhole = whenWhole;
  globalThis.paxosPanicked = (message) => stop("trap", String(message));

  addEventListener("error", ({ error }) => isTrap(error) && stop("trap", String(error)));
  addEventListener("unhandledrejection", ({ reason }) => isTrap(reason) && stop("trap", String(reason)));
  for (const kind of ["keydown", "keyup", "click", "input", "change", "pointerdown", "pointermove", "pointerup", "touchstart", "focusin", "wheel", "hashchange", "popstate"]) {
    addEventListener(kind, attend, { capture: true, passive: kind === "wheel" || kind === "touchstart" });
  }

  prepare();
  start();
})();
