// @ts-check
// Reads a page as a browser would, and writes it in its own encoding again.
import { encodingOf } from "../../www/embed/content.js";

/** @param {Buffer} bytes @returns {{ text: string, encode: (text: string) => Buffer }} */
export function readPage(bytes) {
  const marked = encodingOf(bytes);
  const text = new TextDecoder(marked, { ignoreBOM: true }).decode(bytes);
  if (marked === "utf-16le") return { text, encode: (changed) => Buffer.from(changed, "utf16le") };
  if (marked === "utf-16be") return { text, encode: (changed) => Buffer.from(changed, "utf16le").swap16() };
  const declared = /<(?:meta[^>]+charset|\?xml[^>]+encoding)=["']?([\w-]+)/i.exec(text.slice(0, 1024))?.[1];
  const isUtf8 = declared && !text.startsWith("\ufeff") ? /^utf/i.test(declared) : Buffer.from(text).equals(bytes);
  if (isUtf8) return { text, encode: (changed) => Buffer.from(changed) };
  const decoder = new TextDecoder(declared ?? "windows-1252");
  return { text: decoder.decode(bytes), encode: (changed) => encoded(changed, lettersIn(bytes, decoder.encoding)) };
}

/** Node can write none of the older encodings, so this learns the page's own letters. @param {Buffer} bytes @param {string} encoding */
function lettersIn(bytes, encoding) {
  const decoder = new TextDecoder(encoding);
  /** @type {Map<string, string>} */
  const letters = new Map();
  for (let [start, end] = [0, 1]; end <= bytes.length; end += 1) {
    const letter = decoder.decode(bytes.subarray(end - 1, end), { stream: true });
    if (!letter) continue;
    letters.set(letter, bytes.toString("latin1", start, end));
    start = end;
  }
  return letters;
}

/** A letter that the page lacks is part of our markup, where a reference can stand for it. @param {string} text @param {Map<string, string>} letters */
function encoded(text, letters) {
  return Buffer.from(text.replace(/\P{ASCII}/gu, (letter) => letters.get(letter) ?? `&#${letter.codePointAt(0)};`), "latin1");
}
