// @ts-check
// Restores a WebAssembly file from the streams into which crates/xtask/src/site/pack.rs has separated it.

const [STREAMS, INSTRUCTIONS, LOADS, REST] = [10, 0, 7, 9];

/** The stream of the number that follows each byte, or 0. */
const STREAM_AFTER = new Uint8Array(256);
[[0x0c, 0x0d], [0x10, 0x10], [0x20, 0x20], [0x21, 0x22], [0x41, 0x41], [0x42, 0x42], [0x28, 0x35], [0x36, 0x3e]].forEach(([first, last], index) => {
  STREAM_AFTER.fill(index + 1, first, last + 1);
});

/** @param {ArrayBuffer} content */
export function restored(content) {
  const [bytes, header] = [new Uint8Array(content), new DataView(content)];
  const [start, end, ...lengths] = Array.from({ length: 2 + STREAMS }, (_, index) => header.getUint32(4 * index, true));
  const next = new Uint32Array(STREAMS).fill(4 * (2 + STREAMS));
  for (let stream = 1; stream < STREAMS; stream += 1) next[stream] = next[stream - 1] + lengths[stream - 1];
  const wasm = new Uint8Array(bytes.length - next[0]);
  wasm.set(bytes.subarray(next[REST], next[REST] + start));
  wasm.set(bytes.subarray(next[REST] + start), end);
  joinStreams(bytes, next, wasm.subarray(start, end));
  return wasm;
}

/** @param {Uint8Array} bytes @param {Uint32Array} next the position in each stream @param {Uint8Array} code */
function joinStreams(bytes, next, code) {
  for (let at = 0; at < code.length; ) {
    const stream = STREAM_AFTER[(code[at++] = bytes[next[INSTRUCTIONS]++])];
    if (stream >= LOADS && at < code.length) code[at++] = bytes[next[INSTRUCTIONS]++];
    for (let goesOn = stream > 0; goesOn && at < code.length; ) goesOn = (code[at++] = bytes[next[stream]++]) >= 0x80;
  }
}
