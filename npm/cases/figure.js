// @ts-check
// A page with two code blocks. Reports the values that their figures decide. The second needs the script runtime.
// oxlint-disable-next-line no-unassigned-import -- this import is all that a page needs.
import "paxos-playground/element";

const SCENARIOS = [
  'paxos 1\npropose n1 "blue"',
  'paxos 1\nprotocol script\nat 5 propose n1 "blue"\ncode\nfunction onRequest(node, value) { node.decide(value) }',
];

/** @type {Map<EventTarget | null, string>} */
const decided = new Map();
const tell = (/** @type {string} */ body) => fetch("/told", { method: "POST", body });
const on = (/** @type {string} */ type, /** @type {(event: any) => void} */ listener) => addEventListener(type, listener, true);

on("failed", ({ detail }) => tell(detail.message));
on("ready", ({ target }) => target.play());
on("decided", ({ target, detail }) => decided.set(target, detail.value).size === 2 && tell([...decided.values()].join(" ")));
document.body.style.cssText = "display: grid; grid-template-columns: 1fr 1fr";
document.body.append(...SCENARIOS.map((textContent) => Object.assign(document.createElement("pre"), { textContent })));
