// Runs the page's long jobs in slices: in a worker, or on the page's own thread where no worker is allowed.
//
// In:  { id, op: "start", search: "schedules", link, here, asked, value, allow: [ballots, crashes, wipes, breaks], maxStates, maxMegabytes, plain },
//      { id, op: "start", search: "goal", link, maxStates, maxMegabytes },
//      { id, op: "start", search: "test", text, workers? },
//      { id, op: "start", search: "plan", text }, { id, op: "start", search: "mark", text, lang },
//      { id, op: "start", search: "chaos", link, wipes, firstSeed, runs, workers?, paused? }, { id, op: "pause" | "resume" | "cancel" }
// Out: { kind: "ready" }, and for each check { id, kind: "progress", … }, then { id, kind: "result", … } or { id, kind: "error", message },
//      or { id, kind: "unloaded" } where its files could not be fetched

// How long one look at the clock is apart from the next, and how often there is news, in milliseconds.
const WORKER_SLICE = 60;
const PAGE_SLICE = 6;
const NEWS = 200;

const IN_WORKER = typeof WorkerGlobalScope !== "undefined" && globalThis instanceof WorkerGlobalScope;

// What a check can be: how it is made, and the budgets of its first slice and of any at least, in states to expand or in runs to play (of which one of a large
// cluster takes as long as many of a small one).
const SEARCHES = {
  schedules: {
    make({ Check }, { link, here, asked, value, allow, maxStates, maxMegabytes, plain }) {
      const check = new Check(link, here, asked, value, new Uint8Array(allow), maxStates, maxMegabytes);
      // Benchmarks compare it with engines that take no state for another.
      return plain ? check.plain() : check;
    },
    first: 200,
    least: 50,
  },
  goal: {
    make: ({ GoalCheck }, asked) => new GoalCheck(asked.link, asked.maxStates, asked.maxMegabytes),
    first: 50,
    least: 10,
  },
  test: {
    make({ Test, pool }, asked) {
      const test = new Test(asked.text);
      return pool && test.seedsLeft() > 0 ? new pool.ChaosPool(test, asked, WORKER_SLICE) : test;
    },
    first: 5000,
    least: 500,
  },
  plan: { make: ({ Job }, asked) => Job.plan(asked.text), first: 1, least: 1, hasOwnQueue: true },
  mark: { make: ({ Job }, asked) => Job.mark(asked.text, asked.lang), first: 1, least: 1, hasOwnQueue: true },
  chaos: {
    make({ Chaos, pool }, asked) {
      const chaos = new Chaos(asked.link, asked.wipes, asked.firstSeed, asked.runs);
      return pool ? new pool.ChaosPool(chaos, { ...asked, text: chaos.text() }, WORKER_SLICE) : chaos;
    },
    first: 20,
    least: 1,
  },
};

class Unloaded extends Error {}

/** @type {typeof import("../api/download.js") | undefined} */
let download;
let attempts = 0;

/** A static import would not do: browsers remember that an address has failed. */
async function importDownload() {
  // The query names the build.
  const url = new URL(`./download.js${new URL(import.meta.url).search}`, import.meta.url);
  if (attempts++ > 0) url.searchParams.append("retry", String(attempts));
  const found = await import(url.href);
  return (download ??= found);
}

/** Downloads all that a job needs. @param {{ search: string, link?: string, text?: string }} asked */
async function load({ search, link, text }) {
  const { loadProgram, loadRuntime, loadScript } = download ?? (await importDownload().catch(unloaded));
  // Without the pool, this thread plays every run.
  const pool = IN_WORKER && ["chaos", "test"].includes(search) ? loadScript("./chaos-pool.js").catch(() => null) : null;
  const checker = await loadProgram("checker").catch(unloaded);
  if (checker.needsRuntime(link ?? text)) await loadRuntime().catch(unloaded);
  return { ...checker, pool: await pool };
}

/** @param {Error} error @returns {never} */
function unloaded(error) {
  throw new Unloaded(error.message);
}

/** Runs one job after the other. */
export class Checking {
  #queue = [];
  #report;
  #slice;
  #running = false;

  constructor(report, slice) {
    this.#report = report;
    this.#slice = slice;
  }

  receive(message) {
    const { id, op } = message;
    if (op === "start") {
      this.#queue.push({ paused: false, ...message, called: false });
      this.#run();
      return;
    }
    const entry = this.#queue.find((entry) => entry.id === id);
    if (!entry) return;
    if (op !== "cancel") {
      entry.paused = op === "pause";
    } else if (entry === this.#queue[0]) {
      entry.called = true;
    } else {
      // It had not begun.
      this.#queue.splice(this.#queue.indexOf(entry), 1);
      this.#report({ id, kind: "result", verdict: "stopped" });
    }
    entry.wake?.();
  }

  async #run() {
    if (this.#running) return;
    this.#running = true;
    while (this.#queue.length > 0) {
      const entry = this.#queue[0];
      try {
        this.#report({ ...(await this.#search(entry)), id: entry.id, kind: "result" });
      } catch (error) {
        const kind = error instanceof Unloaded ? "unloaded" : "error";
        this.#report({ id: entry.id, kind, message: String(error?.message ?? error) });
      }
      this.#queue.shift();
    }
    this.#running = false;
  }

  async #search(entry) {
    const search = SEARCHES[entry.search];
    // Cancel does not wait for the download, which goes on for the next job.
    const cancelled = new Promise((resolve) => (entry.wake = () => entry.called && resolve()));
    const loaded = await Promise.race([load(entry), cancelled]);
    if (!loaded) return { verdict: "stopped" };
    const check = search.make(loaded, entry);
    try {
      return await this.#advance(entry, check, search);
    } finally {
      check.free();
    }
  }

  async #advance(entry, check, { first, least }) {
    // Time that it was paused does not count.
    let spent = 0;
    let budget = first;
    let told = -NEWS;
    for (;;) {
      if (entry.called) {
        check.stop();
        return { ...check.result(), seconds: spent / 1000 };
      }
      if (entry.paused) {
        this.#report({ ...check.progress(), id: entry.id, kind: "progress", paused: true, seconds: spent / 1000 });
        await new Promise((resolve) => (entry.wake = resolve));
        continue;
      }
      const from = performance.now();
      const done = await check.advance(budget);
      const took = performance.now() - from;
      spent += took;
      if (done) return { ...check.result(), seconds: spent / 1000 };
      // As much as fits a slice, getting there by steps: some states, and some runs, take longer than others.
      budget = Math.max(least, Math.min(budget * 2, Math.round((budget * this.#slice) / Math.max(took, 0.1))));
      if (from - told >= NEWS) {
        told = from;
        this.#report({ ...check.progress(), id: entry.id, kind: "progress", paused: false, seconds: spent / 1000 });
      }
      await new Promise((resolve) => setTimeout(resolve, 0));
    }
  }
}

/**
 * A check can take minutes or be paused, so plans and marks have a queue of their own.
 * @param {(news: object) => void} report @param {number} slice
 */
function twoQueues(report, slice) {
  const queues = [new Checking(report, slice), new Checking(report, slice)];
  return {
    /** @param {{ op: string, search?: string }} message */
    receive(message) {
      if (message.op === "start") queues[SEARCHES[message.search]?.hasOwnQueue ? 1 : 0].receive(message);
      else for (const queue of queues) queue.receive(message);
    },
  };
}

/** A checker on this thread. */
export function onThisThread(report) {
  return twoQueues(report, PAGE_SLICE);
}

if (IN_WORKER) {
  const checking = twoQueues((news) => postMessage(news), WORKER_SLICE);
  addEventListener("message", (event) => checking.receive(event.data));
  postMessage({ kind: "ready" });
}
