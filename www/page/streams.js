// @ts-check
// Restores a WebAssembly file from the streams into which crates/xtask/src/site/pack.rs has separated it.

const [INSTRUCTIONS, LABELS, CALLS, LOCALS, OFFSETS, CONSTANTS, VERBATIM_BYTES, REST, STREAMS] = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const [LOCAL_GET, LOCAL_TEE, FIRST_LOAD, LAST_STORE, I32_CONST] = [0x20, 0x22, 0x28, 0x3e, 0x41];
const [ADDED_CONST, LARGE_CONST, GET_FRAME, VERBATIM, END_OF_FUNCTION] = [0xf0, 0xf1, 0xf2, 0xf3, 0xf4];

/** The stream of each instruction's number, or -1. */
const STREAM_OF = new Int8Array(256).fill(-1).fill(OFFSETS, FIRST_LOAD, LAST_STORE + 1).fill(LOCALS, LOCAL_GET, LOCAL_TEE + 1);
for (const [stream, ...codes] of [[INSTRUCTIONS, 0x02, 0x03, 0x04, 0x23, 0x24, I32_CONST], [LABELS, 0x0c, 0x0d], [CALLS, 0x10], [OFFSETS, ADDED_CONST], [CONSTANTS, 0x42, LARGE_CONST]]) {
  for (const code of codes) STREAM_OF[code] = stream;
}

/** @param {ArrayBuffer} content */
export function restored(content) {
  const [bytes, header] = [new Uint8Array(content), new DataView(content)];
  const [start, end, ...lengths] = Array.from({ length: 2 + STREAMS }, (_, index) => header.getUint32(4 * index, true));
  const next = new Uint32Array(STREAMS).fill(4 * (2 + STREAMS));
  for (let stream = 1; stream < STREAMS; stream += 1) next[stream] = next[stream - 1] + lengths[stream - 1];
  const wasm = new Uint8Array(lengths[REST] + end - start);
  wasm.set(bytes.subarray(next[REST], next[REST] + start));
  wasm.set(bytes.subarray(next[REST] + start), end);
  for (let at = start; at < end; ) at = withSize(wasm, at, joinFunction(bytes, next, wasm, at));
  return wasm;
}

/**
 * Writes the next function from `at` on, and returns its end.
 * @param {Uint8Array} bytes @param {Uint32Array} next the position in each stream @param {Uint8Array} wasm @param {number} at
 */
function joinFunction(bytes, next, wasm, at) {
  for (let frame = -1; ; ) {
    const code = bytes[next[INSTRUCTIONS]++];
    if (code < ADDED_CONST) wasm[at++] = code;
    else if (code <= LARGE_CONST) wasm[at++] = I32_CONST;
    else if (code === GET_FRAME) {
      wasm[at++] = LOCAL_GET;
      wasm[at++] = frame;
    } else if (code === VERBATIM) {
      for (let left = bytes[next[INSTRUCTIONS]++]; left > 0; left -= 1) wasm[at++] = bytes[next[VERBATIM_BYTES]++];
    } else if (code === END_OF_FUNCTION) return at;
    else throw new Error("the packed file is damaged");
    const stream = STREAM_OF[code];
    if (stream < 0) continue;
    if (code >= FIRST_LOAD && code <= LAST_STORE) wasm[at++] = bytes[next[INSTRUCTIONS]++];
    if (code === LOCAL_TEE && frame < 0 && bytes[next[LOCALS]] < 0x80) frame = bytes[next[LOCALS]];
    while ((wasm[at++] = bytes[next[stream]++]) >= 0x80);
  }
}

/** Puts a function's size before it, and returns its new end. @param {Uint8Array} wasm @param {number} start @param {number} end */
function withSize(wasm, start, end) {
  const size = [];
  for (let left = end - start; left > 0; left >>= 7) size.push((left & 0x7f) | (left >> 7 > 0 ? 0x80 : 0));
  wasm.copyWithin(start + size.length, start, end).set(size, start);
  return end + size.length;
}
