// @ts-check
// The entry point `paxos-playground/eleventy`. eleventy.d.ts documents it.
import { join } from "node:path";
import { FOLDER, withScript, writeHostedFiles } from "./hosted.js";
import markdownItPaxos from "./markdown-it.js";

/** @param {any} config @param {import("./figure.js").Options} [options] */
export default function eleventyPaxos(config, options = {}) {
  config.amendLibrary("md", (/** @type {any} */ markdown) => markdown.use(markdownItPaxos, options));
  // A relative address works under every `pathPrefix`.
  config.addTransform(FOLDER, /** @this {{ page: { url: string | false, outputPath: string | false } }} @param {string} html */ function (html) {
    const { url, outputPath } = this.page;
    const isPage = url && String(outputPath).endsWith(".html");
    return isPage ? withScript(html, "../".repeat(url.split("/").length - 2)) : html;
  });
  config.on("eleventy.after", (/** @type {any} */ { directories, dir }) => writeHostedFiles(join((directories ?? dir).output, FOLDER)));
}

export { eleventyPaxos as "module.exports" };
