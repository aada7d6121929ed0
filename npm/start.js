// @ts-check
// Starts the WebAssembly of the API. It is inlined in a module, so it loads synchronously in Node, browsers and bundles.
import { restored } from "../www/page/streams.js";
import { Playground, RUNTIME, WASM, initSync, supplyRuntime } from "./core.js";

/** @param {number} code the code of a digit, 0 to 9 or a to f */
const digit = (code) => (code < 58 ? code - 48 : code - 87);

export function bytes(hex = WASM) {
  const read = new Uint8Array(hex.length / 2);
  for (let at = 0; at < read.length; at += 1) read[at] = (digit(hex.charCodeAt(2 * at)) << 4) | digit(hex.charCodeAt(2 * at + 1));
  return restored(read.buffer);
}

/** @type {import("../www/api/playground.js").Core | undefined} */
let core;

/** @param {WebAssembly.Module} [module] */
export function started(module) {
  if (!core) {
    initSync({ module: module ?? bytes() });
    supplyRuntime(() => bytes(RUNTIME));
  }
  return (core ??= { Playground });
}
