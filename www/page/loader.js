// @ts-check
// Downloads the parts of the program. It shows the progress while somebody waits, and offers to retry after a failure.
// src/page/state/parts.rs decides which parts are needed when, and crates/xtask/src/split explains the files.
(() => {
  "use strict";

  /** The build fills this in. A debug build has only the core and the runtime.
   * @type {Record<string, { file: string, bytes: number, bases: string[], styles: string[] }>} */
  const PARTS = JSON.parse("__PARTS__");
  /** The core and every variant of `Part`, also in a debug build. */
  const NAMES = "__PART_NAMES__".split(" ");
  /** A shorter wait shows nothing. */
  const SHORT_MILLISECONDS = 400;
  const RETRY_MILLISECONDS = 5000;
  /** Downloads count as failed if none of them receives a byte for this long. download.js has a timer for each file
   * instead. It is a module, so sharing it would delay the first download by a request. */
  const STALL_MILLISECONDS = 30_000;
  /** Only the core can tell which protocol a run needs, so the progress bar keeps room for a typical one. */
  const PROTOCOL_BYTES = 90_000;
  /** A slow line carries about this much while a request is on its way. */
  const BYTES_IN_FLIGHT = 40_000;

  const script = new URL(/** @type {HTMLScriptElement} */ (document.currentScript).src);
  const box = /** @type {HTMLElement} */ (document.getElementById("paxos-loading"));
  const inBox = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (box.querySelector(selector));
  const bar = /** @type {HTMLProgressElement} */ (inBox("#paxos-progress"));

  /** Only `loadGif` fetches the GIF's encoder, and a file that two parts share comes as their base. */
  const missing = new Set(Object.keys(PARTS).filter((name) => name !== "gif" && NAMES.includes(name)));
  /** A misspelt part must not count as loaded. @param {string} name */
  function isMissing(name) {
    if (!NAMES.includes(name)) throw new Error(`no part is called ${name}`);
    return missing.has(name);
  }
  const missingNames = () => [...missing].join(" ");
  const loadGif = async () => PARTS.gif && part("gif").catch(failWithCheck);
  /** The bytes of each part that have arrived. @type {Record<string, number>} */
  const received = {};
  /** The parts that the progress bar counts. @type {Set<string>} */
  const counted = new Set();
  /** The exports of all loaded files, which later parts import. @type {WebAssembly.ModuleImports} */
  const program = {};
  /** The work that somebody waits for. @type {Set<Promise<unknown>>} */
  const waits = new Set();
  /** @type {(missing: string) => void} */
  let watcher = () => {};
  let downloads = new AbortController();
  let stallTimer = 0;
  /** Whether the user has closed the message about a failure, which covers part of the run. */
  let isDismissed = false;
  /** The parts follow the core. They then keep the line busy while the core starts and asks for its protocol. */
  let letPartsStart = () => {};
  const partsMayStart = new Promise((resolve) => (letPartsStart = () => resolve(undefined)));

  /** Browsers remember that a module failed to load, so each attempt has its own address. @param {string} path */
  function address(path, attempt = 0) {
    const url = new URL(path, script);
    url.search = script.search;
    if (attempt > 0) url.searchParams.set("attempt", String(attempt));
    return url.href;
  }

  /** Remembers the result for each key. After a failure, the next call tries again.
   * @template T @param {(key: string, attempt: number) => Promise<T>} get @returns {(key: string) => Promise<T>} */
  function once(get) {
    /** @type {Record<string, { attempt: number, result?: Promise<T> }>} */
    const known = {};
    return (key) => {
      const entry = (known[key] ??= { attempt: 0 });
      return (entry.result ??= get(key, entry.attempt++).catch((error) => {
        delete entry.result;
        throw error;
      }));
    };
  }

  /** Scripts and style sheets report no progress. They fail when all downloads stall.
   * @template T @param {Promise<T>} result @returns {Promise<T>} */
  function unlessStalled(result) {
    restartStallTimer();
    return new Promise((resolve, reject) => {
      downloads.signal.addEventListener("abort", reject);
      result.then(resolve, reject);
    });
  }

  /** A module of another build refuses to run (crates/xtask/src/site/stamp.rs). */
  const module = once((path, attempt) => unlessStalled(import(address(path, attempt))).catch(failWithCheck));

  const style = once((path, attempt) => unlessStalled(new Promise((resolve, reject) => {
    const sheet = Object.assign(document.createElement("link"), { rel: "stylesheet", href: address(path, attempt) });
    sheet.addEventListener("load", resolve);
    sheet.addEventListener("error", () => reject(sheet.remove()));
    // While a sheet in the head loads, WebKit draws no new element.
    document.body.append(sheet);
  })));

  const compiled = once((name, attempt) => {
    const url = address(`../${PARTS[name].file}`);
    // The failed attempt may have cached something else, such as the login page of a network.
    const get = () => download(name, url, attempt > 0 ? "reload" : "default");
    return /** @type {Promise<WebAssembly.Module>} */ (Reflect.get(globalThis, "paxosShared")?.(url, get) ?? get());
  });

  /** @param {string} name @param {string} url @param {RequestCache} cache */
  async function download(name, url, cache) {
    if (name !== "core") await partsMayStart;
    noteProgress(name, 0);
    const request = () => fetch(url, { cache, signal: downloads.signal });
    // A first visit must not wait for this script.
    const early = name === "core" ? request() : undefined;
    early?.catch(() => {});
    const unpacking = PARTS[name].file.endsWith(".bin") && (await module("unpacking.js"));
    const kept = unpacking && cache === "default" && (await unpacking.kept(url));
    if (kept) {
      early?.then(({ body }) => body?.cancel()).catch(() => {});
      noteProgress(name, PARTS[name].bytes);
      return kept;
    }
    const response = await (early ?? request());
    if (!response.ok) throw new Error(`${response.status} ${url}`);
    const onData = (/** @type {number} */ bytes) => noteProgress(name, received[name] + bytes);
    const loadDecoder = () => module("unpack.js");
    const wasm = await (unpacking ? unpacking.unpackAside(response.body, name === "core", onData, loadDecoder) : response.arrayBuffer());
    if (!unpacking) onData(wasm.byteLength);
    const code = await WebAssembly.compile(wasm);
    const hasItsSize = received[name] === PARTS[name].bytes;
    // Unlike the parts, the runtime would link with any build.
    if (name === "runtime" && PARTS.runtime.bytes && !hasItsSize) throw new WebAssembly.LinkError(url);
    // Only a file that has linked is sure to be of this build.
    if (unpacking && hasItsSize) afterArrival(name, () => setTimeout(unpacking.keep, 1000, url, wasm));
    return code;
  }

  /** @param {string} name @param {number} bytes */
  function noteProgress(name, bytes) {
    received[name] = bytes;
    if (name === "core" && bytes > PARTS.core.bytes - BYTES_IN_FLIGHT) letPartsStart();
    const sum = (/** @type {(name: string) => number} */ size) => [...counted].reduce((all, one) => all + size(one), 0);
    const total = sum((one) => PARTS[one].bytes) + (missing.has("core") ? PROTOCOL_BYTES : 0);
    if (total > 0) bar.value = Math.max(bar.value, sum((one) => received[one] ?? 0) / total);
    restartStallTimer();
  }

  function restartStallTimer() {
    clearTimeout(stallTimer);
    stallTimer = setTimeout(() => {
      downloads.abort();
      downloads = new AbortController();
    }, STALL_MILLISECONDS);
  }

  /** @type {(name: string) => Promise<void>} */
  const part = once(async (name) => {
    const glue = name === "core" && Promise.all([module("../app.js"), style("rest.css")]);
    const sheets = PARTS[name].styles.map(style);
    const [code, scripts] = await Promise.all([compiled(name), glue, ...sheets, ...PARTS[name].bases.map(part)]);
    // Another frame may have downloaded the core.
    letPartsStart();
    if (scripts) Object.assign(program, await scripts[0].default({ module_or_path: code }));
    else if (name === "runtime") Reflect.set(globalThis, "paxosRuntime", code);
    else Object.assign(program, (await WebAssembly.instantiate(code, { program })).exports);
    missing.delete(name);
    if (missing.size === 0) performance.mark("paxos-complete");
    watcher(missingNames());
    dispatchEvent(new Event(`paxos-arrived-${name}`));
  });

  /** @param {string} name @param {() => void} then */
  const afterArrival = (name, then) => addEventListener(`paxos-arrived-${name}`, () => then(), { once: true });

  /** Reports the missing parts now, and again whenever one arrives. @param {typeof watcher} listener */
  function watch(listener) {
    watcher = listener;
    watcher(missingNames());
  }

  /** Loads parts that somebody waits for. Rejects only if no further attempt can help. @param {string[]} names */
  async function load(names) {
    const wanted = names.filter(isMissing);
    isDismissed = false;
    wanted.flatMap((name) => [name, ...PARTS[name].bases.filter((base) => !NAMES.includes(base))]).forEach((name) => counted.add(name));
    // The editor's pane reports a failure of its script by itself.
    const editor = wanted.includes("editor") && module("editor.js").catch(() => {});
    const done = Promise.all([insist(wanted), editor]);
    const timer = setTimeout(() => (box.hidden = isDismissed), SHORT_MILLISECONDS);
    waits.add(done);
    try {
      await done;
    } finally {
      clearTimeout(timer);
      waits.delete(done);
      // The caller may ask for more parts at once.
      setTimeout(hideIfDone);
    }
  }

  function hideIfDone() {
    if (waits.size > 0) return;
    box.hidden = inBox("#paxos-failed").hidden = true;
    bar.value = 0;
    counted.clear();
  }

  /** @param {string[]} names */
  async function insist(names) {
    for (;;) {
      try {
        return await Promise.all(names.map(part));
      } catch (error) {
        const isComplete = received.core === PARTS.core.bytes && missing.has("core");
        if (error instanceof WebAssembly.RuntimeError || (error instanceof WebAssembly.CompileError && isComplete)) throw error;
        await explainFailure(error instanceof WebAssembly.LinkError);
      }
    }
  }

  /** Resolves when it is time for another attempt. @param {boolean} isOfAnotherBuild */
  function explainFailure(isOfAnotherBuild) {
    const failed = inBox("#paxos-failed");
    [box.hidden, failed.hidden] = [isDismissed, false];
    if (isOfAnotherBuild) askToReload();
    else askToReloadIfOutdated();
    Reflect.get(globalThis, "paxosTell")?.("unloaded");
    return new Promise((resolve) => {
      addEventListener("online", resolve, { once: true });
      inBox("[name=retry]").addEventListener("click", () => resolve((failed.hidden = true)), { once: true });
      setTimeout(resolve, RETRY_MILLISECONDS);
    });
  }

  function askToReload() {
    Reflect.get(globalThis, "paxosRenew")?.();
    box.hidden = inBox("#paxos-failed").hidden = inBox(".is-replaced").hidden = isDismissed = false;
    inBox(".is-offline").hidden = true;
  }

  const askToReloadIfOutdated = () => servesAnotherBuild().then((does) => does && askToReload(), () => {});

  /** @param {unknown} error @returns {never} */
  function failWithCheck(error) {
    askToReloadIfOutdated();
    throw error;
  }

  async function servesAnotherBuild() {
    const response = await fetch(location.href, { cache: "no-store" });
    const page = await response.text();
    // Without HTTPS, a network's login page can answer in place of the host.
    const isFromHost = page.includes("loader.js?v=") || (isSecureContext && (response.ok || response.status === 404));
    return isFromHost && !page.includes(`loader.js${script.search}`);
  }

  /** Resolves once nobody waits. */
  async function settled() {
    do await Promise.allSettled([...waits, new Promise((resolve) => setTimeout(resolve))]);
    while (waits.size > 0);
  }

  /** Loads one part at a time, which leaves the line free for those that somebody waits for. */
  async function loadRest() {
    for (const name of missing) await settled().then(() => part(name));
  }

  /** Loads a part that nobody waits for. @param {string} name */
  const loadQuietly = (name) => isMissing(name) && part(name);

  inBox("[name=hide]").addEventListener("click", () => (box.hidden = isDismissed = true));
  inBox("[name=reload]").addEventListener("click", () => location.reload());
  Reflect.set(globalThis, "paxosLoader", { afterArrival, load, loadGif, loadQuietly, loadRest, settled, module, askToReloadIfOutdated, watch, missing: missingNames });
})();
