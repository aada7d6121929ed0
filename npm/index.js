// @ts-check
// The entry point of the API.
import { png } from "../www/api/picture.js";
import { Playground, bring, frameAt } from "../www/api/playground.js";
import { bytes, started } from "./start.js";

export { Playground, png };

bring(started);

/** @type {ReturnType<typeof import("../www/api/paxos.js").load> | undefined} */
let loading;

/** Compiles the WebAssembly once, in the background. @type {typeof import("../www/api/paxos.js").load} */
export function load() {
  loading ??= WebAssembly.compile(bytes()).then((module) => {
    started(module);
    return { Playground };
  });
  return loading;
}

/** @type {typeof import("../www/api/paxos.js").frameAddress} */
export function frameAddress(link, parameters = {}, page) {
  if (page === undefined) {
    throw new TypeError('The npm package has no address of its own: pass the URL of a hosted page, as in frameAddress(link, {}, "https://example.org/paxos/").');
  }
  return frameAt(page, link, parameters);
}
