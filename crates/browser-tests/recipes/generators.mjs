// @ts-check
// Follows each recipe in npm/README.md in a new project, and builds it.
//
//     node crates/browser-tests/recipes/generators.mjs FOLDER BUILT PACKED [TOOL]…
//
// PACKED is the npm package. BUILT gets a folder for each generator.
import { execFileSync } from "node:child_process";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { ARTICLE, LESSON, environmentIn, read, recipesIn, scenarioOf, write } from "./files.mjs";
import { CORNER_CASES } from "./corner-cases.mjs";

const [folder, built, packed, ...only] = process.argv.slice(2);
const recipes = recipesIn("npm/README.md");
recipes.VitePress2 = recipes.VitePress;
const pinned = (/** @type {string} */ name) => `${name.replace(/@next$/, "")}@${read("crates/xtask/versions").split(`\n${name}=`)[1].split("\n")[0]}`;

/**
 * Without `output`, the command takes its output folder as the last word.
 * @param {string} tool @param {string[]} packages @param {Record<string, string>} files @param {string} command @param {string} [output]
 */
function build(tool, packages, files, command, output) {
  if (only.length > 0 && !only.includes(tool)) return;
  const [cwd, out] = [join(folder, `${tool}-plugin`), join(built, `${tool.toLowerCase()}-plugin`)];
  const all = { "package.json": '{ "private": true }', [recipes[tool].file]: recipes[tool].text, ...files };
  for (const [path, text] of Object.entries(all)) write(join(cwd, path), text);
  const run = (/** @type {string[]} */ [program, ...words]) => execFileSync(program, words, { cwd, env: environmentIn(cwd), stdio: "inherit" });
  run(["npm", "install", "--no-audit", "--no-fund", "--loglevel=error", packed, ...packages.map(pinned)]);
  run([...command.split(" "), ...(output ? [] : [out])]);
  if (output) cpSync(join(cwd, output), out, { recursive: true });
  CORNER_CASES[tool]?.(cwd);
}

/** @param {string} page */
const withTitle = (page) => page.replace(/^# (.*)/, "---\ntitle: $1\n---");
const collection = `import { docsLoader } from "@astrojs/starlight/loaders";
import { docsSchema } from "@astrojs/starlight/schema";
import { defineCollection } from "astro:content";
export const collections = { docs: defineCollection({ loader: docsLoader(), schema: docsSchema() }) };`;
const slides = `---\nfonts: { provider: none }\nfavicon: "data:,"\n---\n\n# A late message\n\n\`\`\`paxos\n${scenarioOf(LESSON)}# embed: height=400\n\`\`\`\n\n---\n\n# The end\n`;

const docusaurus = ["@docusaurus/core", "@docusaurus/preset-classic", "react", "react-dom"];
build("Docusaurus", docusaurus, { "docs/index.md": LESSON, "docs/article.md": ARTICLE }, "docusaurus build --out-dir");
const pages = { "src/content/docs/index.md": withTitle(LESSON), "src/content/docs/article.md": withTitle(ARTICLE) };
build("Starlight", ["astro", "@astrojs/starlight", "@astrojs/markdown-remark"], { ...pages, "src/content.config.js": collection }, "astro build --outDir");
build("VitePress", ["vitepress"], { "index.md": LESSON, "article.md": ARTICLE }, "vitepress build --outDir");
build("VitePress2", ["vitepress@next"], { "index.md": LESSON }, "vitepress build --outDir");
build("Slidev", ["@slidev/cli", "@slidev/theme-default"], { "slides.md": slides }, "slidev build --out");

// These three sites lie under /blog/.
const next = {
  [recipes["Next.js"].file]: recipes["Next.js"].text.replace("pageExtensions", 'output: "export", basePath: "/blog", trailingSlash: true, pageExtensions'),
  "mdx-components.js": 'import Image from "next/image";\nexport const useMDXComponents = () => ({ img: (props) => <Image {...props} /> });',
  "app/layout.js": 'export default function Layout({ children }) {\n  return <html lang="en"><body style={{ maxWidth: 760, margin: "auto" }}>{children}</body></html>;\n}',
  "app/page.mdx": LESSON,
  "app/article/page.mdx": ARTICLE,
};
build("Next.js", ["next", "@next/mdx", "@mdx-js/loader", "react", "react-dom"], next, "next build", "out");

const layout = '<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"></head><main style="max-width: 760px; margin: auto">{{ content }}</main>';
const eleventy = { "_includes/page.liquid": layout, "_data/layout.json": '"page.liquid"', "index.md": LESSON, "article.md": ARTICLE };
build("Eleventy", ["@11ty/eleventy"], eleventy, "eleventy --pathprefix=/blog/", "_site");

const post = (/** @type {string} */ page, /** @type {number} */ day) => withTitle(page).replace("---\n", `---\ndate: 2020-01-0${day}\n`);
const hexo = {
  "package.json": '{ "private": true, "hexo": { "version": "8" } }',
  "_config.yml": "url: https://example.org/blog\nroot: /blog/\npermalink: :title/\ntheme: landscape\nlanguage: en\n",
  "source/_posts/lesson.md": post(LESSON, 2),
  "source/_posts/article.md": post(ARTICLE, 1),
  // This figure's expectation is false, so the build fails unless the plugin skips comments.
  "source/draft.md": `---\ntitle: A draft\n---\n<!--\n${LESSON.replace('chosen "teal"', 'chosen "green"')}-->\n`,
};
build("Hexo", ["hexo", "hexo-theme-landscape", "hexo-renderer-marked", "hexo-renderer-ejs", "hexo-renderer-stylus", "hexo-generator-index"], hexo, "hexo generate --bail", "public");
