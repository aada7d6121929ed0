// @ts-check
// The author's side of the cases in hosts.rs.

/** @typedef {import("../../../../www/embed/embed.d.ts").PlaygroundError} PlaygroundError */

const SCENARIO = 'paxos 1\nnodes 3\nat 0 propose n1 "teal"';
const playground = document.createElement("paxos-playground");

/** The spread shows that the fields survive copying, as those of a plain object do. @param {PlaygroundError} error */
const describe = (error) => ({ isError: error instanceof Error, ...error });

/** Commands the playground, and resolves with the value that it reports as chosen. */
async function decision() {
  const decided = new Promise((resolve) => playground.addEventListener("decided", ({ detail }) => resolve(detail.value)));
  await playground.seek(200);
  return decided;
}

export function play() {
  if (!playground.isConnected) document.body.append(playground);
  return playground.load(SCENARIO).then(decision).catch(describe);
}

/** @param {string} src */
export function playFile(src) {
  playground.setAttribute("src", src);
  document.body.append(playground);
  return playground.play().catch(describe);
}

/** Plays in a sandboxed copy of this page, which reports back. */
export function playInSandbox() {
  const frame = Object.assign(document.createElement("iframe"), { src: location.href, width: "900", height: "600" });
  frame.sandbox.add("allow-scripts");
  document.body.append(frame);
  return new Promise((resolve) => addEventListener("message", ({ source, data }) => source === frame.contentWindow && resolve(data)));
}
if (self.origin === "null") play().then((outcome) => parent.postMessage(outcome, "*"));

/** Adds a frame to the page, and resolves when it has loaded. @param {HTMLIFrameElement} frame */
function append(frame) {
  return new Promise((resolve) => {
    frame.addEventListener("load", resolve);
    document.body.append(frame);
  });
}

/** Moves the playground into another document and back, and reports its height and its decision in each. */
export async function move() {
  const frame = Object.assign(document.createElement("iframe"), { srcdoc: "<!doctype html><body>", width: "900", height: "450" });
  await append(frame);
  playground.setAttribute("height", "400");
  const seen = [];
  for (const [place, page] of [document, /** @type {Document} */ (frame.contentDocument), document].entries()) {
    page.body.prepend(playground);
    playground.replaceChildren(Object.assign(page.createElement("pre"), { textContent: SCENARIO.replace("teal", `v${place}`) }));
    seen.push([playground.offsetHeight, await decision()]);
  }
  return seen;
}

/** The values that the frame of `commandEarly` has reported as chosen. @type {string[]} */
export const decisions = [];

/** Sends a plain frame a scenario and a moment, without waiting until it is ready. @param {string} src */
export async function commandEarly(src) {
  const frame = Object.assign(document.createElement("iframe"), { src, width: "900", height: "600" });
  await append(frame);
  addEventListener("message", ({ data }) => data.type === "decided" && decisions.push(data.value));
  for (const message of [{ type: "hello" }, { type: "load", scenario: SCENARIO }, { type: "go", moment: 200 }]) {
    frame.contentWindow?.postMessage({ "paxos-playground": 1, ...message }, "*");
  }
}

/** @param {string} address of paxos.js */
export async function playWithApi(address) {
  const { load } = /** @type {typeof import("../../../../www/api/paxos.js")} */ (await import(address));
  const api = await load().catch(() => null);
  if (!api) return "not loaded";
  const run = new api.Playground(SCENARIO);
  run.advance(200);
  return run.view().chosen[0].value;
}
