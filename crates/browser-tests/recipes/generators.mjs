// @ts-check
// Follows each recipe in npm/README.md in a new project, and builds it.
//
//     node crates/browser-tests/recipes/generators.mjs FOLDER BUILT PACKED
//
// PACKED is the npm package. BUILT gets a folder for each generator.
import { execFileSync } from "node:child_process";
import { delimiter, join } from "node:path";
import { ARTICLE, LESSON, read, recipesIn, scenarioOf, write } from "./files.mjs";

const [folder, built, packed] = process.argv.slice(2);
const recipes = recipesIn("npm/README.md");
const pinned = (/** @type {string} */ name) => `${name}@${read("crates/xtask/versions").split(`\n${name}=`)[1].split("\n")[0]}`;

/** Astro and Slidev need a newer Node than the other tools. */
const NODE = `node@${pinned("node-for-generators").split("@")[1]}`;

/** @param {string} tool @param {string[]} packages @param {Record<string, string>} files @param {string} command */
function build(tool, packages, files, command) {
  const [cwd, out] = [join(folder, `${tool}-plugin`), join(built, `${tool.toLowerCase()}-plugin`)];
  const all = { "package.json": '{ "private": true }', [recipes[tool].file]: recipes[tool].text, ...files };
  for (const [path, text] of Object.entries(all)) write(join(cwd, path), text);
  const env = { ...process.env, PATH: join(cwd, "node_modules/.bin") + delimiter + process.env.PATH, ASTRO_TELEMETRY_DISABLED: "1" };
  const run = (/** @type {string[]} */ [program, ...words]) => execFileSync(program, words, { cwd, env, stdio: "inherit" });
  run(["npm", "install", "--no-audit", "--no-fund", "--loglevel=error", packed, NODE, ...packages.map(pinned)]);
  run([...command.split(" "), out]);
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
build("Slidev", ["@slidev/cli", "@slidev/theme-default"], { "slides.md": slides }, "slidev build --out");
