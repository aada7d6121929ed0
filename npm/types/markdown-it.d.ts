import type { Options as Shared } from "./remark.js";

export interface Options extends Shared {
  /** Whether Vue compiles the result, as in VitePress and Slidev. A figure then imports `paxos-playground/element` by itself. */
  vue?: boolean;
}

/** Does what `paxos-playground/remark` does. */
export default function markdownItPaxos(markdown: any, options?: Options): void;
