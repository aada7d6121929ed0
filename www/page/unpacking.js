// @ts-check
// Has the worker unpack.js unpack the WebAssembly. Only a page that cannot start the worker loads the decoder itself.
export { keep, kept } from "./kept.js";

/** The parts follow each other closely, so a worker waits this long for the next one. */
const IDLE_MILLISECONDS = 3000;
/** If the worker has not started this long after a download has ended, its script has stalled. */
const PATIENCE_MILLISECONDS = 3000;

/** Resolves with `undefined` if no worker can run. @type {Promise<Worker | undefined> | undefined} */
let started;
let openJobs = 0;
let idleTimer = 0;

/** @returns {Promise<Worker | undefined>} */
async function startWorker() {
  /** @type {any} checker.js shares the policy, and a frame of the npm package brings its own way to start a worker. */
  const scope = globalThis;
  scope.paxosWorkerPolicy ??= scope.trustedTypes?.createPolicy("paxos-worker", { createScriptURL: String });
  const script = import.meta.url.replace(/unpacking(?=\.js(\?|$))/, "unpack");
  const address = scope.paxosWorkerPolicy?.createScriptURL(script) ?? script;
  /** @type {WorkerOptions} */
  const options = { type: "module", name: "paxos-unpack" };
  /** @type {Worker} */
  const worker = scope.paxosStartWorker ? await scope.paxosStartWorker(address, options) : new Worker(address, options);
  return new Promise((resolve) => {
    worker.addEventListener("message", () => resolve(worker));
    worker.addEventListener("error", (event) => {
      event.preventDefault();
      resolve(undefined);
    });
  });
}

function stopWorker() {
  started?.then((worker) => worker?.terminate());
  started = undefined;
}

/**
 * Downloads and unpacks a file. Only a file that `isFirst` is unpacked while it loads, because all others then wait.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} body @param {boolean} isFirst @param {(bytes: number) => void} onData
 * @param {() => Promise<typeof import("./unpack.js")>} loadDecoder
 * @returns {Promise<BufferSource>}
 */
export async function unpackAside(body, isFirst, onData, loadDecoder) {
  const { port1: port, port2 } = new MessageChannel();
  const result = new Promise((resolve) => port.addEventListener("message", ({ data }) => resolve(data)));
  const worker = (started ??= startWorker().catch(() => undefined));
  worker.then((running) => {
    if (running) running.postMessage(isFirst, [port2]);
    // The decoder then loads beside the file. A failure shows below.
    else loadDecoder().catch(() => {});
  });
  port.start();
  clearTimeout(idleTimer);
  openJobs += 1;
  try {
    const reader = body.getReader();
    const chunks = [];
    for (let chunk; (chunk = (await reader.read()).value); chunks.push(chunk)) {
      port.postMessage(chunk);
      onData(chunk.length);
    }
    port.postMessage(null);
    const runs = await Promise.race([worker, new Promise((resolve) => setTimeout(resolve, PATIENCE_MILLISECONDS))]);
    return (runs && (await result)) || (await (await loadDecoder()).unpack(new Blob(chunks)));
  } finally {
    // After a failed download, this frees the decoder.
    port.postMessage(null);
    port.close();
    openJobs -= 1;
    if (openJobs === 0) idleTimer = setTimeout(stopWorker, IDLE_MILLISECONDS);
  }
}
