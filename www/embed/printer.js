// @ts-check
// Runs in a frame, and has the app draw the stills for paper (src/page/controls/printer.rs). boot.js loads it.
//
// `embed.html?print` shows nothing, and draws for all elements of its parent (print.js). Any other frame with a run in
// its address draws for itself.
import { addStyle, readStrip, showStrip } from "./printout.js";

const root = /** @type {HTMLElement} */ (document.getElementById("paxos-app"));

const ON_PAPER = `
  body > section { display: none }
  @media print {
    html, body { background: #fff !important; color-scheme: light !important }
    body > :not(section) { display: none !important }
    body > section { display: block; box-sizing: border-box; height: 100vh; padding: 4vh 8px }
  }`;

/** @param {string} request @param {(stills: string) => void} done */
function draw(request, done) {
  Reflect.set(globalThis, "paxosPrinted", done);
  root.dispatchEvent(new CustomEvent("paxos-print", { detail: request }));
}

/** The answer `null` says that the app has crashed. */
export function serveParent() {
  const { port1, port2 } = new MessageChannel();
  const answer = (/** @type {string | null} */ stills) => port1.postMessage(stills);
  port1.addEventListener("message", ({ data }) => draw(String(data), answer));
  port1.start();
  for (const type of ["error", "unhandledrejection"]) addEventListener(type, () => answer(null));
  parent.postMessage({ "paxos-playground": 1, type: "printer" }, "*", [port2]);
}

export async function serveSelf() {
  const query = new URLSearchParams(location.search);
  const paper = document.createElement("section");
  let run = `link\t${location.hash}`;
  const show = (/** @type {string} */ stills) => {
    if (!stills) return;
    if (!paper.isConnected) addStyle(document, ON_PAPER);
    showStrip(document.body.appendChild(paper), readStrip(stills));
  };
  // The part has arrived, so the app answers at once.
  const refresh = () => draw([document.documentElement.lang, query.get("moment"), query.get("end"), query.get("show"), run].join("\t"), show);
  addEventListener("hashchange", () => (run = `link\t${location.hash}`));
  root.addEventListener("paxos-asked", (event) => {
    const { detail } = /** @type {CustomEvent<string>} */ (event);
    if (/^(scenario|link)\t/.test(detail)) run = detail;
  });
  await new Promise((resolve) => setTimeout(resolve, 1000));
  // The app's own request for this part would show a progress bar.
  await Reflect.get(globalThis, "paxosLoader").loadQuietly("print");
  addEventListener("beforeprint", refresh);
  refresh();
}
