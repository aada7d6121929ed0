// @ts-check
// Measures a visit from inside its page. weight.rs appends a call of one of the last functions.
// oxlint-disable no-unused-vars -- weight.rs appends the call.

/** @typedef {{ milliseconds: number, files: Record<string, number> }} Visit */

const pause = (milliseconds = 100) => new Promise((done) => setTimeout(done, milliseconds));

/** The page and the frames of its figures. */
const windows = () => [window, ...[...document.querySelectorAll("paxos-playground")].flatMap((one) => one.shadowRoot?.querySelector("iframe")?.contentWindow ?? [])];

/** Returns the entries of all windows, with their times since the page's start. @param {string[]} types */
function entries(...types) {
  return windows().flatMap(({ performance: own }) => {
    const shift = own.timeOrigin - performance.timeOrigin;
    const all = /** @type {PerformanceResourceTiming[]} */ (types.flatMap((type) => own.getEntriesByType(type)));
    return all.map(({ name, startTime, responseEnd, encodedBodySize }) => ({ name, startTime: startTime + shift, end: responseEnd + shift, encodedBodySize }));
  });
}

const downloads = () => entries("navigation", "resource");

/** @param {string} name */
async function timeOf(name) {
  const times = () => entries("mark", "paint").flatMap((entry) => (entry.name === name ? entry.startTime : []));
  while (times().length === 0) await pause(10);
  return Math.min(...times());
}

/** The browser lists a download only once it has ended, so this waits until the list stops growing. */
async function allDownloads() {
  for (let quiet = 0, count = 0; quiet < 10; await pause()) {
    quiet = downloads().length === count ? quiet + 1 : 0;
    count = downloads().length;
  }
  return downloads();
}

/** A file may be listed again, without a size. @param {ReturnType<typeof entries>} files */
const sizes = (files) => Object.fromEntries(files.filter(({ encodedBodySize }) => encodedBodySize > 0).map(({ name, encodedBodySize }) => [new URL(name).pathname, encodedBodySize]));

/** Counts what the page had requested when it had set all these marks. @param {string[]} marks @returns {Promise<Visit>} */
async function untilMarked(...marks) {
  const milliseconds = Math.max(...(await Promise.all(marks.map(timeOf))));
  return { milliseconds, files: sizes((await allDownloads()).filter(({ startTime }) => startTime < milliseconds)) };
}

const untilPlayable = () => untilMarked("paxos-playable");

/** The first picture may need a further part. */
const untilDrawn = () => untilMarked("paxos-playable", "paxos-drawn");

/** Counts the HTML file, the files that it names and does not put off, and a poster. @returns {Promise<Visit>} */
async function untilReadable() {
  const painted = await timeOf("first-contentful-paint");
  const [page, ...others] = await allDownloads();
  const html = await (await fetch(page.name)).text();
  const named = [...html.matchAll(/ (?:href|src)="([^"]+)"(?![^>]*loading="lazy")/g)].map(([, address]) => new URL(address, page.name).href);
  const poster = others.find(({ name }) => name.includes("poster"));
  return { milliseconds: Math.max(painted, poster?.end ?? 0), files: sizes([page, ...others.filter((one) => one === poster || named.includes(one.name))]) };
}

/** A tap has an answer once the picture is painted and front.js listens. The real tap proves that. @returns {Promise<Visit>} */
async function untilAnswered() {
  const visit = await untilReadable();
  const listening = await timeOf("paxos-listening");
  document.querySelector("[data-drop]")?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  if (!document.querySelector(".is-won:not([hidden])")) throw new Error("The tap has no answer.");
  return { ...visit, milliseconds: Math.max(visit.milliseconds, listening) };
}

/** @returns {Promise<Visit>} */
async function untilPoster() {
  const visit = await untilReadable();
  if (!Object.keys(visit.files).some((name) => name.includes("poster"))) throw new Error("The page has no poster.");
  return visit;
}

/** Counts the files that the service worker lists. @returns {Promise<Visit>} */
async function allStored() {
  const names = [...(await (await fetch("/sw.js")).text()).matchAll(/"([^"]+)":"sha256-/g)].map(([, name]) => new URL(`/${name}`, location.href).href);
  performance.setResourceTimingBufferSize(2 * names.length);
  for (const name of names) await (await fetch(name)).arrayBuffer();
  return { milliseconds: 0, files: sizes((await allDownloads()).filter(({ name }) => names.includes(name))) };
}
