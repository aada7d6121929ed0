// @ts-check

/**
 * Returns the position of a column. The page counts characters, and CodeMirror counts UTF-16 code units.
 * @param {import("@codemirror/state").Line} line
 * @param {number} column
 */
export function positionOf(line, column) {
  return line.from + Array.from(line.text).slice(0, column).join("").length;
}
