// @ts-check
// Decodes a `.wasm.bin` file. crates/xtask/src/site/pack.rs writes it, and explains the format.
import { XzReadableStream } from "xz-decompress";
import { restored } from "./streams.js";

/** A plain file passes as it is. @param {Blob} file */
export async function unpack(file) {
  return (await file.slice(0, 4).text()) === "\0asm" ? file.arrayBuffer() : unpackWhileLoading(file.stream());
}

/** The decoder takes one file at a time, so all others wait for this download. @param {ReadableStream<Uint8Array>} body */
export async function unpackWhileLoading(body) {
  return restored(await new Response(new XzReadableStream(body)).arrayBuffer());
}
