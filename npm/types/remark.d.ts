export interface Options {
  /** The language of the posters. By default it is Chinese in paths such as `zh-CN/` and `index.zh.md`, and otherwise English. */
  lang?: "en" | "zh";
  /** Whether a wrong value of a figure's option fails the build. By default it gets a warning. */
  strict?: boolean;
}

/**
 * Replaces each scenario with a `<paxos-playground>`, its poster and its stills. Throws, with file and line, if a scenario
 * is invalid, an expectation is false, or a link names a missing caption.
 *
 * A page of mdsvex or MDX imports `paxos-playground/element` by itself, unless `evaluate()` runs it. Other pages need
 * that script.
 */
export default function remarkPaxos(options?: Options): (tree: any, file: any) => void;
