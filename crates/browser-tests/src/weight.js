// @ts-check
// Measures a visit from inside its page. weight.rs calls `untilPlayable` and `untilReadable`.
// oxlint-disable no-unused-vars -- weight.rs appends the call.

/** @typedef {{ milliseconds: number, files: Record<string, number> }} Visit */

const pause = () => new Promise((done) => setTimeout(done, 100));

const downloads = () => /** @type {PerformanceResourceTiming[]} */ (["navigation", "resource"].flatMap((type) => performance.getEntriesByType(type)));

/** @param {string} name */
async function timeOf(name) {
  while (performance.getEntriesByName(name).length === 0) await pause();
  return performance.getEntriesByName(name)[0].startTime;
}

/** The browser lists a download only once it has ended, so this waits until the list stops growing. */
async function allDownloads() {
  for (let quiet = 0, count = 0; quiet < 10; await pause()) {
    quiet = downloads().length === count ? quiet + 1 : 0;
    count = downloads().length;
  }
  return downloads();
}

/** @param {PerformanceResourceTiming[]} entries */
const sizes = (entries) => Object.fromEntries(entries.map(({ name, encodedBodySize }) => [new URL(name).pathname, encodedBodySize]));

/** Counts what the page had requested when it could be played. @returns {Promise<Visit>} */
async function untilPlayable() {
  const milliseconds = await timeOf("paxos-playable");
  return { milliseconds, files: sizes((await allDownloads()).filter(({ startTime }) => startTime < milliseconds)) };
}

/** Counts the HTML file and the files that it names. @returns {Promise<Visit>} */
async function untilReadable() {
  const milliseconds = await timeOf("first-contentful-paint");
  const [page, ...others] = await allDownloads();
  const html = await (await fetch(page.name)).text();
  const named = [...html.matchAll(/ (?:href|src)="([^"]+)"/g)].map(([, address]) => new URL(address, page.name).href);
  return { milliseconds, files: sizes([page, ...others.filter(({ name }) => named.includes(name))]) };
}
