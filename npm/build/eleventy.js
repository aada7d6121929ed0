// @ts-check
// The entry point `paxos-playground/eleventy`. eleventy.d.ts documents it.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isFeed, withStills } from "./feed.js";
import { replaceFences } from "./fences.js";
import { FOLDER, withScript, writeHostedFiles } from "./hosted.js";
import { emptyElement, withPosters } from "./late.js";
import { Pictures, isErrorPage, rootFrom } from "./pictures.js";

/** @param {any} config @param {import("./figure.js").Options} [options] */
export default function eleventyPaxos(config, options = {}) {
  const pictures = new Pictures();
  config.amendLibrary("md", (/** @type {any} */ markdown) => replaceFences(markdown, options, (figure, _, language) => emptyElement(figure, language)));

  config.addTransform(FOLDER, /** @this {{ page: { url: string | false, outputPath: string | false } }} @param {string} text */ function (text) {
    const { url, outputPath } = this.page;
    if (typeof text !== "string") return text;
    const path = String(url).slice(1);
    if (url && isFeed(text)) return withStills(text, { path, pictures });
    if (!url || !String(outputPath).endsWith(".html")) return /\.(htm|xhtml|php)$/.test(String(outputPath)) ? withPosters(text) : text;
    // A relative address works under every `pathPrefix`.
    const root = isErrorPage(path) ? `/${config.pathPrefix ?? ""}/`.replace(/\/+/g, "/") : rootFrom(path);
    return withScript(withPosters(text, pictures.storeFor(path)), root);
  });

  config.on("eleventy.after", async (/** @type {any} */ { directories, dir, outputMode = "fs" }) => {
    const { output } = directories ?? dir;
    // Eleventy does not say whether a run is dry, but it creates its folder in any other.
    if (outputMode !== "fs" || process.argv.includes("--dryrun") || !existsSync(output)) return;
    pictures.write(output);
    await writeHostedFiles(join(output, FOLDER));
  });
}

export { eleventyPaxos as "module.exports" };
