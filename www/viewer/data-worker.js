// @ts-check
// The worker of data.html. The first message brings the files, and each later one a question. src/viewer/messages.rs
// defines the requests and their replies.

/** @type {File[]} */
let files = [];
let totalBytes = 0;
let panic = "";
let shownProgress = 0;
/** The share of all bytes that has been copied. */
let copied = 0;

/** Copying takes about this share of the time. Counting it makes the bar move before the first file is parsed. */
const COPYING = 0.2;

/** @param {number} done */
function progress(done) {
  shownProgress = Math.max(shownProgress, done);
  postMessage({ kind: "reading", done: shownProgress });
}

Reflect.set(globalThis, "paxosPanicked", (/** @type {string} */ message) => (panic = message));

Reflect.set(globalThis, "paxosFiles", {
  progress,

  /**
   * Fills `into` with a part of a file. Returns a message if that fails, as when the file has changed since.
   * @param {number} index
   * @param {number} offset
   * @param {Uint8Array} into
   */
  read(index, offset, into) {
    try {
      const reader = new (Reflect.get(globalThis, "FileReaderSync"))();
      into.set(new Uint8Array(reader.readAsArrayBuffer(files[index].slice(offset, offset + into.length))));
      copied += into.length / totalBytes;
      progress(Math.min(copied, 1) * COPYING);
      return undefined;
    } catch (error) {
      return error instanceof Error ? error.message : String(error);
    }
  },
});

// The query names the build.
const loading = import(`./download.js${new URL(import.meta.url).search}`)
  .then(({ loadProgram }) => loadProgram("data"))
  .catch(() => postMessage({ kind: "unloaded" }));

addEventListener("message", async ({ data }) => {
  try {
    const program = await loading;
    if (!program) return;
    if ("request" in data) {
      postMessage({ kind: "answer", channel: data.channel, answer: program.receive(data.request) });
      return;
    }
    /** @type {{ path: string, file: File }[] | null} */
    const named = data.files;
    files = named?.map(({ file }) => file) ?? [];
    totalBytes = files.reduce((sum, file) => sum + file.size, 0);
    const list = named?.map(({ path, file }) => [path, file.size]);
    const request = { Open: { number: data.number, files: list, answers: JSON.parse(data.answers ?? "null") } };
    postMessage(JSON.parse(program.receive(JSON.stringify(request))));
  } catch (error) {
    postMessage({ kind: "crashed", message: panic || String(error) });
  }
});
