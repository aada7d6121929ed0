// @ts-check
// Plays batches of runs for chaos-pool.js.
//
// In:  { job, program, runtime } once, then { start, runs } for each batch
// Out: { kind: "ready" } or { kind: "failed" }, then { kind: "batch", passed, took } for each batch

/** @param {import("./chaos-pool.js").Setup} setup */
async function serve({ job, program, runtime }) {
  Reflect.set(globalThis, "paxosRuntime", runtime);
  // The query names the build.
  const beside = (/** @type {string} */ path) => new URL(path + new URL(import.meta.url).search, import.meta.url).href;
  const checker = await import(beside("../checker.js"));
  await checker.default({ module_or_path: program });
  const chaos = checker.startJob(job);
  addEventListener("message", ({ data }) => {
    const began = performance.now();
    const passed = chaos.playBatch(data.start, data.runs);
    postMessage({ kind: "batch", passed, took: performance.now() - began });
  });
  postMessage({ kind: "ready" });
}

addEventListener("message", ({ data }) => serve(data).catch(() => postMessage({ kind: "failed" })), { once: true });
