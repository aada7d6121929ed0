// The npm packages that the build bundles from the workspace of www/editor, which TypeScript does not search.
declare module "xz-decompress" {
  export class XzReadableStream extends ReadableStream<Uint8Array> {
    constructor(compressed: ReadableStream<Uint8Array>);
  }
}
