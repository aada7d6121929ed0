// @ts-check
// Builds unusual pages in the projects of generators.mjs. npm/cases/hosts.js has the same cases in imitations.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { environmentIn, read, write } from "./files.mjs";

const SCENARIO = 'paxos 1\n# embed: id=choice\npropose n1 "blue"\nrun\ncaption done "Blue is chosen."\n';
const block = (words = "", id = "id=choice") => `\`\`\`paxos ${words}\n${SCENARIO.replace("id=choice", id)}\`\`\`\n\n`;

const WRAPPED = `<paxos-playground controls="min">\n\n${block()}</paxos-playground>\n\n[Blue](#choice:done)\n`;
const TITLED = `${block('title="Round #2"')}${block('title="Try #1"', "")}${block('title="Try #1"', "")}`;
/** Its links are on the lines 9 and 13, below any front matter. */
const BROKEN = `${block("", "id=选择")}[One](#选择:nope)\n\n| a |\n| - |\n| [two](#选择:none) |\n`;

/** Adds files to a project, and builds it. Returns what the build has printed if it fails. @param {string} cwd @param {string} command @param {Record<string, string>} files */
function failureOf(cwd, command, files) {
  for (const [path, text] of Object.entries(files)) write(join(cwd, path), text);
  const [program, ...words] = command.split(" ");
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env: environmentIn(cwd), encoding: "utf8" });
  return status === 0 ? "" : stdout + stderr;
}

/** @param {string} file */
const figuresOf = (file) => read(file).match(/<paxos-playground[^>]*>/g) ?? [];

/** @param {(page: string) => string} fileOf */
function assertWrappedAndTitled(fileOf) {
  assert.deepEqual(figuresOf(fileOf("wrapped")).map((tag) => /controls="?min/.test(tag) && tag.includes("scenario=")), [true]);
  assert.deepEqual(figuresOf(fileOf("titled")).map((tag) => / id="?(\w+)/.exec(tag.split("scenario=")[0])?.[1]), ["choice", undefined, undefined]);
}

/** @param {string} failure @param {string} file */
function assertBrokenLinks(failure, file, linesAbove = 0) {
  for (const [line, caption] of /** @type {const} */ ([[9, "nope"], [13, "none"]])) {
    assert(failure.includes(`${file}:${line + linesAbove}: the link “#选择:${caption}” is broken`), failure);
  }
}

/** @param {string} cwd */
function docusaurus(cwd) {
  assert.equal(failureOf(cwd, "docusaurus build", { "docs/wrapped.mdx": WRAPPED, "docs/titled.md": TITLED }), "");
  assertWrappedAndTitled((page) => join(cwd, `build/${page}/index.html`));
}

/** @param {string} cwd */
function vitePress(cwd) {
  const config = read(join(cwd, ".vitepress/config.mjs")).replace("markdown:", 'rewrites: { "source.md": "rewritten.md" }, markdown:');
  const grouped = `::: code-group\n\n${block("[Blue wins]", "")}\`\`\`js [Script]\nrun();\n\`\`\`\n\n<<< ./choice.paxos\n\n:::\n\n[Blue](#choice:done)\n`;
  const files = { ".vitepress/config.mjs": config, "wrapped.md": WRAPPED, "titled.md": TITLED, "grouped.md": grouped, "choice.paxos": SCENARIO };
  assert.equal(failureOf(cwd, "vitepress build", files), "");
  const fileOf = (/** @type {string} */ page) => join(cwd, `.vitepress/dist/${page}.html`);
  assertWrappedAndTitled(fileOf);
  const html = read(fileOf("grouped"));
  assert.deepEqual([...html.matchAll(/<label data-title[^>]*>([^<]*)/g)].map(([, title]) => title), ["Blue wins", "Script", "choice.paxos"]);
  assert.deepEqual(html.match(/class="(vp-block|language-)[^"]*"/g)?.map((it) => it.includes("active")), [true, false, false]);
  assert.equal(figuresOf(fileOf("grouped")).length, 2);
  assertBrokenLinks(failureOf(cwd, "vitepress build", { "source.md": BROKEN }), "source.md");
}

/** @param {string} cwd */
function eleventy(cwd) {
  const layout = read(join(cwd, "_includes/page.liquid")).replace("<head>", "<head><!-- Scripts go before </head>. -->");
  const files = { "_includes/page.liquid": layout, "wrapped.md": `---\nid: 42\n---\n${WRAPPED}`, "titled.md": `---\nid: raft\n---\n${TITLED}` };
  assert.equal(failureOf(cwd, "eleventy", files), "");
  assertWrappedAndTitled((page) => join(cwd, `_site/${page}/index.html`));
  assert.match(read(join(cwd, "_site/wrapped/index.html")), /<\/head>\. -->.*blocks\.js"><\/script><\/head>/);
  assertBrokenLinks(failureOf(cwd, "eleventy", { "broken.md": `---\nid: raft\n---\n${BROKEN}` }), "broken.md", 3);
}

/** @param {string} cwd */
function hexo(cwd) {
  const post = (/** @type {string} */ name, /** @type {string} */ text, frontMatter = "title: A post") => ({ [`source/_posts/${name}.md`]: `---\n${frontMatter}\n---\n${text}` });
  const files = { ...post("wrapped", WRAPPED), ...post("titled", TITLED), ...post("chinese", block(), "language: zh-CN") };
  assert.equal(failureOf(cwd, "hexo generate --bail", files), "");
  assertWrappedAndTitled((page) => join(cwd, `public/${page}/index.html`));
  assert.match(read(join(cwd, "public/chinese/index.html")), /<summary>[^<]*\p{Script=Han}/u);
  assertBrokenLinks(failureOf(cwd, "hexo generate --bail", post("broken", BROKEN)), "broken.md", 3);
}

/** @type {Record<string, ((cwd: string) => void) | undefined>} */
export const CORNER_CASES = { Docusaurus: docusaurus, VitePress: vitePress, VitePress2: vitePress, Eleventy: eleventy, Hexo: hexo };
