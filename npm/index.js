// @ts-check
// The npm entry point. The WebAssembly is inlined in a module, so it loads synchronously in Node, browsers and bundles.
import { Playground as Run, RUNTIME, WASM, initSync, supplyRuntime } from "./core.js";
import { png } from "../www/api/picture.js";
import { Playground, bring, frameAt } from "../www/api/playground.js";

export { Playground, png };

/** @param {BufferSource | WebAssembly.Module} module */
function start(module) {
  initSync({ module });
  supplyRuntime(() => bytes(RUNTIME));
  const core = { Playground: Run };
  bring(() => core);
  return core;
}

/** @param {number} code the code of a digit, 0 to 9 or a to f */
const digit = (code) => (code < 58 ? code - 48 : code - 87);

function bytes(hex = WASM) {
  const read = new Uint8Array(hex.length / 2);
  for (let at = 0; at < read.length; at += 1) read[at] = (digit(hex.charCodeAt(2 * at)) << 4) | digit(hex.charCodeAt(2 * at + 1));
  return read;
}

bring(() => start(bytes()));

/** @type {ReturnType<typeof import("../www/api/paxos.js").load> | undefined} */
let loading;

/** Compiles the WebAssembly once, in the background. @type {typeof import("../www/api/paxos.js").load} */
export function load() {
  loading ??= WebAssembly.compile(bytes()).then((module) => {
    start(module);
    return { Playground };
  });
  return loading;
}

/** @type {typeof import("../www/api/paxos.js").frameAddress} */
export function frameAddress(link, parameters = {}, page) {
  if (page === undefined) {
    throw new TypeError('The npm package does not include the page: pass the URL of a hosted page, as in frameAddress(link, {}, "https://example.org/paxos/").');
  }
  return frameAt(page, link, parameters);
}
