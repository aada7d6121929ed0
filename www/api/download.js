// @ts-check
// Downloads this build's programs for the JavaScript API, the checker and the file viewer. Each file is downloaded
// once. After a failure, the next call downloads it again.

/** A download fails after this many milliseconds without data. */
const PATIENCE = 30_000;
/** The build fills this in. A debug build has no packed files (crates/xtask/src/site/pack.rs). */
const PACKED_ENDING = "__PACKED__";

/** @type {Map<string, { failures: number, result?: Promise<any> }>} */
const files = new Map();

/**
 * @template T
 * @typedef {(address: string, signal: AbortSignal, onData: () => void) => Promise<T>} Reader
 */

/** @template T @param {string} path @param {Reader<T>} read @returns {Promise<T>} */
function once(path, read) {
  const file = files.get(path) ?? { failures: 0 };
  files.set(path, file);
  // The query names the build. Browsers remember a failed import, so each attempt has its own address.
  const url = new URL(path + new URL(import.meta.url).search, import.meta.url);
  if (file.failures > 0) url.searchParams.append("retry", String(file.failures));
  return (file.result ??= unlessStalled(url.href, read).catch((cause) => {
    files.set(path, { failures: file.failures + 1 });
    throw new Error(`${url.origin}${url.pathname} could not be loaded: ${cause?.message ?? cause}`, { cause });
  }));
}

/** @template T @param {string} address @param {Reader<T>} read @returns {Promise<T>} */
function unlessStalled(address, read) {
  const request = new AbortController();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  return new Promise((resolve, reject) => {
    const giveUp = () => {
      reject(new Error(`no data for ${PATIENCE / 1000} seconds`));
      request.abort();
    };
    const wait = () => {
      clearTimeout(timer);
      timer = setTimeout(giveUp, PATIENCE);
    };
    wait();
    read(address, request.signal, wait).then(resolve, reject);
  }).finally(() => clearTimeout(timer));
}

/** @type {Reader<Blob>} */
async function fetchBlob(address, signal, onData) {
  const response = await fetch(address, { signal });
  if (!response.ok || !response.body) throw new Error(`status ${response.status}`);
  const reader = response.body.getReader();
  const chunks = [];
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    chunks.push(next.value);
    onData();
  }
  return new Blob(chunks);
}

/** @param {string} path */
function loadWasm(path) {
  return once(path + PACKED_ENDING, async (...request) => {
    const [file, decoder] = await Promise.all([fetchBlob(...request), PACKED_ENDING && loadScript("./unpack.js")]);
    return WebAssembly.compile(await (decoder ? decoder.unpack(file) : file.arrayBuffer()));
  });
}

/** @param {string} path @returns {Promise<any>} */
export function loadScript(path) {
  return once(path, (address) => import(address));
}

/** wasm-bindgen would start a program twice if two calls overlapped. @type {Record<string, Promise<unknown>>} */
const started = {};

/** Starts a program, and returns its exports. @param {"api" | "checker" | "data"} name */
export async function loadProgram(name) {
  const [program, module] = await Promise.all([loadScript(`../${name}.js`), loadWasm(`../${name}_bg.wasm`)]);
  // chaos-pool.js passes the module on, so that its workers need not unpack and compile it again.
  if (name === "checker") Reflect.set(globalThis, "paxosChecker", module);
  await (started[name] ??= program.default({ module_or_path: module }));
  return program;
}

/** Provides the runtime of users' code to the programs on this thread. */
export async function loadRuntime() {
  /** @type {{ paxosRuntime?: WebAssembly.Module }} */ (globalThis).paxosRuntime ??= await loadWasm("../runtime.wasm");
}
