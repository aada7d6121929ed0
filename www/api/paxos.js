// The playground for other people's scripts:
//
//   import { load } from "https://…/www/paxos.js";
//   const { Playground } = await load();
//   const run = new Playground('paxos 1\nnodes 3\nat 0 propose n1 "blue"');
//
// Types and documentation: paxos.d.ts beside this file. Importing this touches nothing of the page that it is imported into.
import { loadProgram, loadRuntime } from "./download.js";
import { png } from "./picture.js";
import { Playground, bring, frameAt } from "./playground.js";

export { Playground, png };

let loaded;

/** Loads the WebAssembly once, and gives the API. Its calls are synchronous, so they cannot load the runtime later. */
export function load() {
  loaded ??= Promise.all([loadProgram("api"), loadRuntime()]).then(([api]) => {
    bring(() => api);
    return { Playground };
  }).catch((error) => {
    loaded = undefined;
    throw error;
  });
  return loaded;
}

/** The address of a frame that shows a link; `parameters` as for embed.html (theme, lang, controls, autoplay, readonly). */
export function frameAddress(link, parameters = {}, page = new URL("..", import.meta.url)) {
  return frameAt(page, link, parameters);
}
