export interface Options {
  /** The language of the posters. By default it is Chinese in paths such as `zh-CN/` and `index.zh.md`, and otherwise English. */
  lang?: "en" | "zh";
}

/**
 * Replaces each scenario with a `<paxos-playground>`, its poster and its stills. Throws, with file and line, if a scenario
 * is invalid, an expectation is false, or a link names a missing caption.
 *
 * An MDX page imports `paxos-playground/element` by itself. Other pages need that script.
 */
export default function remarkPaxos(options?: Options): (tree: any, file: any) => void;
