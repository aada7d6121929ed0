// @ts-check
// A figure's options: the element's attributes, or the words of a block's `# embed:` comment.

/** Most tools drop the words after a block's language, so a comment sets these. */
export const OPTIONS = ["show", "moment", "end", "speed", "loop", "autoplay", "readonly", "controls", "theme", "lang", "height", "id", "pin"];

/**
 * Reads a comment such as `# embed: id=failover pin end="caption:3"`. Switches that are off are left out.
 * @param {string} text
 * @returns {Map<string, string>}
 */
export function optionsIn(text) {
  const words = (/#\s*embed:(.*)/.exec(text)?.[1] ?? "").matchAll(/([^\s,=]+)(?:\s*=\s*["']?([^\s,"']*)["']?)?/g);
  const isOff = (/** @type {string[]} */ [, name, value]) => ["loop", "autoplay", "readonly", "pin"].includes(name) && ["0", "false"].includes(value);
  return new Map([...words].filter((word) => !isOff(word)).map(([, name, value]) => [name, value ?? ""]));
}

export const HEIGHTS = "pixels, a length such as 50vh or 30em, or auto";

/** Returns the CSS length of a `height`, or "" if it has none. @param {string | null | undefined} height */
export function lengthOf(height) {
  const [, number, unit = "px"] = /^\s*(\d*\.?\d+)\s*(px|pt|cm|r?em|[sdl]?v[hw])?\s*$/i.exec(height ?? "") ?? [];
  return Number(number) > 0 ? number + unit : "";
}
