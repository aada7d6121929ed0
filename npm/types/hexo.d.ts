import type { Options } from "./remark.js";

/** Does what `paxos-playground/remark` does. It also adds the figures' files to the site, and their script to its pages. */
export default function hexoPaxos(hexo: any, options?: Options): void;
