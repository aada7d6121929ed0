// @ts-check
// Rspress checks links before any plugin runs, and knows only the anchors of headings. So a link to a figure has no
// fragment from the end of parsing until our plugin runs. Every other link is checked as before.
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { unescape } from "node:querystring";
import { captionNamesOf } from "../../www/embed/content.js";
import { optionsIn } from "../../www/embed/options.js";
import { attributesOf, descendants, fencesIn } from "./mdast.js";
import { readScenario } from "./text.js";

/** @typedef {import("./mdast.js").Node} Node */
/** @typedef {(text: string, file: { path?: string }) => Node} Parser */

/** @param {Parser} parse @returns {Parser} */
export function hideFragments(parse) {
  return (text, file) => {
    const tree = parse(text, file);
    for (const link of descendants(tree)) {
      const [, page, fragment] = /^([^#:]*)#(.+)$/.exec(link.url ?? "") ?? [];
      const source = page && sourceOf(unescape(page), file.path ?? "");
      const target = source ? parse(source, file) : page === "" && tree;
      if (target && anchorsIn(target).includes(unescape(fragment))) Object.assign(link, { url: page || "#", fragment });
    }
    return tree;
  };
}

/** @param {Node} tree */
export function restoreFragments(tree) {
  for (const link of descendants(tree)) {
    if (link.fragment) link.url = `${link.url?.replace(/#$/, "")}#${link.fragment}`;
    delete link.fragment;
  }
}

/** Returns the ids of a page's figures, and the anchors of their captions. @param {Node} tree */
function anchorsIn(tree) {
  return fencesIn(tree).flatMap((fence) => {
    const scenario = fence.code.value ?? "";
    const id = attributesOf(fence).id ?? optionsIn(scenario).get("id");
    const captions = (captionNamesOf({ scenario }) ?? []).flatMap((name, index) => [index + 1, name].filter(Boolean));
    return id ? [id, ...captions.map((caption) => `${id}:${caption}`)] : [];
  });
}

/** Returns the Markdown of a linked page, if it may have a figure. @param {string} page @param {string} file the one with the link */
function sourceOf(page, file) {
  const folders = [dirname(file)];
  // The site's root is one of the folders above.
  while (page.startsWith("/") && dirname(folders[0]) !== folders[0]) folders.unshift(dirname(folders[0]));
  const stems = folders.map((folder) => join(folder, page.replace(/(\.html|\.mdx?|\/)$/, "")));
  const paths = stems.flatMap((stem) => [".md", ".mdx", "/index.md", "/index.mdx"].map((ending) => stem + ending));
  const path = paths.findLast((it) => existsSync(it));
  const text = path ? readScenario(path) : "";
  return text.includes("paxos") ? text : undefined;
}
