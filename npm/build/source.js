// @ts-check
// Site generators remove a file's front matter, or cut it into slides, before a plugin sees it. This finds the real lines.
import { existsSync, readFileSync } from "node:fs";

/**
 * Returns a function from a line of `text` to that line in the file.
 * @param {string} file @param {string} text
 * @returns {(line: number) => number}
 */
export function lineFinder(file, text) {
  const linesOf = (/** @type {string} */ all) => all.split(/\r\n?|\n/).map((line) => line.trim());
  const [part, whole] = [linesOf(text), linesOf(existsSync(file) ? readFileSync(file, "utf8") : "")];
  /** @type {Map<number, number>} */
  const agreements = new Map();
  // A line may occur many times, so its neighbours decide.
  const agreement = (/** @type {number} */ shift) => {
    const count = agreements.get(shift) ?? part.filter((line, index) => line === whole[index + shift]).length;
    agreements.set(shift, count);
    return count;
  };
  let last = 0;
  return (line) => {
    // A shift under which all lines agree needs no search.
    if (agreement(last) === part.length) return line + last;
    const shifts = whole.flatMap((other, index) => (other === part[line - 1] ? [index + 1 - line] : []));
    last = shifts.reduce((best, shift) => (agreement(shift) > agreement(best) ? shift : best), shifts[0] ?? 0);
    return line + last;
  };
}
