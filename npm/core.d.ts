// Types for core.js, which pack.js generates from the API's WebAssembly and wasm-bindgen's glue code.
export const Playground: import("../www/api/playground.js").Core["Playground"];
export function initSync(given: { module: BufferSource | WebAssembly.Module }): unknown;
/** The WebAssembly, in hexadecimal digits. */
export const WASM: string;
export const RUNTIME: string;
export function supplyRuntime(bytes: () => Uint8Array): void;
