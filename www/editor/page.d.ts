/** What the editor and the page exchange. The page's side is src/page/screens/editor/code.rs. */

/** Columns count characters from 0, and lines count from 1. */
export interface Columns {
  start: number;
  end: number;
}

export interface Problem {
  line: number;
  columns: Columns;
  text: string;
  is_error: boolean;
  fix: { label: string; columns: Columns; text: string } | null;
}

export interface Shown {
  text: string;
  /** Changes when the page has changed the text, as opposed to the author. */
  rewrites: number;
  isValid: boolean;
  problems: Problem[];
  /** The lines that have just run, each with a note. */
  marks: [number, string][];
  /** In a whole scenario, the first line of its code. */
  codeFrom?: number | null;
  /** In code alone, the line at which the last test refused it. */
  refusedLine?: number | null;
  /** The text at which the editor opens. */
  start?: string | null;
  /** The accessible name of the text. */
  label: string;
}

export interface Answers {
  /** Takes a line. Returns the start, end and class of its coloured parts. */
  parts: [number, number, string][];
  /** Takes the text before a word. */
  complete: { word: string; argument: string | null; help: string | null }[];
  /** Takes the start of a line, and the word after it. */
  help: string | null;
  /** Takes the whole text or code after every key, and only saves it. */
  typing: null;
  /** Takes the whole text. */
  typed: null;
  /** Takes the whole code. */
  "typed-code": null;
  /** Returns the name, the parameters and the meaning of each member of `node`. */
  members: [string, string, string][];
  /** Takes the number of a line that was clicked. */
  go: null;
}

export type Ask = <Kind extends keyof Answers>(kind: Kind, first: string, second?: string) => Answers[Kind];
