// The page's way to the checker: a worker, or, where none is allowed (in a sandboxed frame), the page's own thread. See checking.js.

// The policy under which the page may start a worker; where browsers know no such thing, the address itself.
const policy = (globalThis.paxosWorkerPolicy ??= globalThis.trustedTypes?.createPolicy("paxos-worker", { createScriptURL: (address) => address }));

// A file of this build. What could not be fetched is asked for anew under another address: browsers remember that it failed.
function beside(path, attempt) {
  const here = new URL(import.meta.url);
  const url = new URL(path, here);
  url.search = here.search;
  if (attempt > 0) url.searchParams.set("attempt", `${here.searchParams.get("attempt") ?? ""}.${attempt}`);
  return url.href;
}

// A search of schedules reports its bytes, and a search for a goal only its states.
const LARGE_BYTES = 8e6;
const LARGE_STATES = 50_000;

let checker = null;

/** Takes a message to the checker, whose news go to the first `report`. */
export function receive(message, report) {
  checker ??= new Checker(report);
  checker.receive(message);
}

class Checker {
  #report;
  #worker = null;
  #here = null;
  #ready = false;
  #attempt = 0;
  // WebAssembly never gives memory back, so a worker that has grown ends once it is idle.
  #hasGrown = false;
  // What was sent and has no result yet: for another worker, or this thread, should this worker not come up or die.
  #open = new Map();

  constructor(report) {
    this.#report = report;
  }

  receive(message) {
    const { id, op } = message;
    if (op === "start") {
      this.#open.set(id, message);
      // A worker that did not come up may do so now: it may have been the network's fault.
      if (this.#open.size === 1 && !this.#ready) {
        this.#start();
        return;
      }
    }
    if (this.#here) this.#here.receive(message);
    else if (this.#ready) this.#worker.postMessage(message);
    else if (op === "cancel" && this.#open.delete(id)) this.#report({ id, kind: "skipped" });
  }

  #start() {
    this.#here = null;
    this.#worker?.terminate();
    try {
      const address = beside("./checking.js", this.#attempt);
      const worker = new Worker(policy ? policy.createScriptURL(address) : address, { type: "module", name: "paxos-checker" });
      worker.onmessage = (event) => worker === this.#worker && this.#hear(event.data);
      worker.onerror = (event) => {
        event.preventDefault();
        worker.terminate();
        if (worker === this.#worker) this.#lost(event.message);
      };
      this.#worker = worker;
    } catch {
      this.#worker = null;
      this.#withoutWorker();
    }
  }

  #hear(news) {
    if (news.kind === "ready") {
      this.#ready = true;
      for (const message of this.#open.values()) this.#worker.postMessage(message);
      return;
    }
    if (news.kind !== "progress") this.#open.delete(news.id);
    this.#hasGrown ||= news.bytes > LARGE_BYTES || news.states > LARGE_STATES;
    if (this.#open.size === 0 && this.#hasGrown) this.#endWorker();
    this.#report(news);
  }

  #endWorker() {
    this.#worker?.terminate();
    this.#worker = null;
    this.#ready = false;
    this.#hasGrown = false;
  }

  // A worker that never came up is not allowed here, or could not be fetched; one that dies took the check with it that was under way.
  #lost(message) {
    this.#worker = null;
    if (!this.#ready) {
      this.#attempt += 1;
      this.#withoutWorker();
      return;
    }
    this.#ready = false;
    const [id] = this.#open.keys();
    if (id !== undefined) this.#hear({ id, kind: "error", message: String(message) });
    if (this.#open.size > 0) this.#start();
  }

  async #withoutWorker() {
    try {
      const { onThisThread } = await import(beside("./checking.js", this.#attempt));
      // A later job may have found a checker during the download.
      if (this.#here || this.#worker) return;
      this.#here = onThisThread((news) => this.#hear(news));
      for (const message of this.#open.values()) this.#here.receive(message);
    } catch {
      // Nothing can be fetched: the next check tries again.
      this.#attempt += 1;
      if (this.#here || this.#worker) return;
      for (const id of this.#open.keys()) this.#hear({ id, kind: "unloaded" });
    }
  }
}
