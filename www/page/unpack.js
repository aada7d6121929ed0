// @ts-check
// Decodes a `.wasm.bin` file. crates/xtask/src/site/pack.rs writes it, and explains the format.
// This module is also the worker that unpacking.js starts.
import { XzReadableStream } from "xz-decompress";
import { restored } from "./streams.js";

/** A plain file passes as it is. @param {Blob} file */
export async function unpack(file) {
  return (await file.slice(0, 4).text()) === "\0asm" ? file.arrayBuffer() : unpackWhileLoading(file.stream());
}

/** The decoder takes one file at a time, so all others wait for this download. @param {ReadableStream<Uint8Array>} body */
async function unpackWhileLoading(body) {
  return restored(await new Response(new XzReadableStream(body)).arrayBuffer());
}

/** Reads chunks from a port up to a `null`, and answers with the WebAssembly or with `null`. @param {MessageEvent} job */
async function serve({ data: isFirst, ports: [port] }) {
  const body = new ReadableStream({
    start(stream) {
      port.addEventListener("message", function take({ data }) {
        if (data) return stream.enqueue(data);
        port.removeEventListener("message", take);
        stream.close();
      });
      port.start();
    },
  });
  try {
    port.postMessage(await (isFirst ? unpackWhileLoading(body) : unpack(await new Response(body).blob())));
  } catch {
    port.postMessage(null);
  }
}

if (typeof document === "undefined" && Reflect.get(globalThis, "name") === "paxos-unpack") {
  addEventListener("message", serve);
  postMessage("started");
}
