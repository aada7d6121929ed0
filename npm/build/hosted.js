// @ts-check
// The files that a site needs if it hosts its figures itself.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { FILES } from "../figure/files.js";

/** The folder in which the plugins put these files, and the script among them that a page needs. */
export const [FOLDER, SCRIPT] = ["paxos-playground", "www/blocks.js"];
/** Matches what `withScript` adds. */
export const SCRIPT_TAG = /<script[^>]+paxos-playground\/www\/(blocks|wake)\.js"[^>]*><\/script>/g;
/** The first group is a place for the script. The other alternatives pass over comments, raw text and attributes. */
const PLACES = /(<\/head\s*>|<body[\s>]|<paxos-playground)|<!--[^]*?-->|<(script|style|title|noscript|template)[\s>][^]*?<\/\2\s*>|<[a-z](?:"[^"]*"|'[^']*'|[^"'>])*>/gi;

/** @returns {Promise<[path: string, content: Buffer][]>} */
export async function hostedFiles() {
  const notices = "THIRD-PARTY-NOTICES.txt";
  /** @type {[string, Buffer][]} */
  const files = [[notices, readFileSync(new URL(notices, import.meta.url))]];
  for (const [path, read] of Object.entries(FILES).filter(([name]) => name !== "in-frame.js")) {
    files.push([path, Buffer.from((await read()).default, path.endsWith(".bin") ? "base64" : "utf8")]);
  }
  return files;
}

/** @param {string} folder */
export async function writeHostedFiles(folder) {
  for (const [path, content] of await hostedFiles()) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

/**
 * Adds the script to a page that has a figure. Any other page gets a small one that waits for a figure, because a theme
 * may swap one in without a reload.
 * @param {string} html @param {string} root the site's address, with its final slash
 */
export function withScript(html, root) {
  const hasFigure = html.includes("<paxos-playground");
  const script = `<script defer src="${root}${FOLDER}/${hasFigure ? SCRIPT : "www/wake.js"}"></script>`;
  const at = html.includes(script) ? undefined : html.matchAll(PLACES).find(([, place]) => Boolean(place))?.index;
  return at === undefined ? html : html.slice(0, at) + script + html.slice(at);
}
