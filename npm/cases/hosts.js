// @ts-check
// Runs the plugins in small imitations of their hosts. `./dev test recipes` builds with the real ones.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { Readable } from "node:stream";
import { pathToFileURL } from "node:url";
import eleventyPaxos from "paxos-playground/eleventy";
import hexoPaxos from "paxos-playground/hexo";
import markdownItPaxos from "paxos-playground/markdown-it";
import remarkPaxos from "paxos-playground/remark";

const markdownIt = createRequire(`${process.env.MARKDOWN_IT}/`)("markdown-it");
const { createProcessor } = await import(pathToFileURL(`${process.env.MDX}/index.js`).href);

const SCENARIO = 'paxos 1\n# embed: id=choice\npropose n1 "blue"\nrun\ncaption done "Blue is chosen."\nexpect chosen "blue"\n';
const BLOCK = `~~~paxos\n${SCENARIO}~~~\n`;
const POST = `Text.\n\n${BLOCK}\nSo [blue](#choice:done).\n`;
const WRAPPED = POST.replace(BLOCK, `<paxos-playground controls="min" autoplay>\n\n${BLOCK}\n</paxos-playground>\n`);
const IN_CHINESE = `${BLOCK.replace("id=choice", "id=选择")}\n[好](#选择:done)\n\n[坏](#选择:nope)\n`;

const textOf = (/** @type {string} */ html) => html.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ").trim();
const decoded = (/** @type {string} */ xml) => xml.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
const feedOf = (/** @type {string} */ html) => `<feed><link href="https://example.org/blog/atom.xml" rel="self"/><content><![CDATA[${html}]]></content></feed>`;

/** @param {string} feed */
function assertOnlyStills(feed) {
  assert.equal(textOf(decoded(feed)), "Text. 1 Blue is chosen. So blue .");
  assert.match(decoded(feed), /<img src="https:\/\/example.org\/blog\/paxos-posters\/\w+\.svg"/);
  assert.doesNotMatch(feed, /paxos-playground|script|details/);
}

function linksAndWords() {
  const render = (/** @type {string} */ text) => markdownIt().use(markdownItPaxos, { strict: true }).render(text);
  assert.equal(textOf(render(POST)), "Text. 1 Blue is chosen. So blue .");
  for (const foreign of ["#thm:main", "#thm:1", "#choices:main"]) render(`${POST}[x](${foreign})`);
  render(`${BLOCK.replace("id=choice", "id=ex1")}\n[x](#ex:1)`);
  render(`${POST}[x](#choice:main) {#choice:main}`);
  for (const typo of ["#choise:done", "#chocie:1", "#Choice:done"]) assert.throws(() => render(`${POST}[x](${typo})`), /no figure has the id/);
}

/** @param {string} html @param {RegExp} [figure] */
function assertOneFigure(html, figure = /<paxos-playground[^>]*>/g) {
  const found = html.match(figure) ?? [];
  assert.equal(found.length, 1, html.slice(0, 400));
  assert.match(html, /controls(=|: )"min"/);
}

function anElementAroundABlock() {
  const render = (/** @type {string} */ text) => markdownIt({ html: true }).use(markdownItPaxos).render(text);
  const compile = (/** @type {string} */ text) => String(createProcessor({ remarkPlugins: [remarkPaxos] }).processSync(text));
  assertOneFigure(render(WRAPPED));
  assert.equal(render(WRAPPED).split("</paxos-playground>").length, 2);
  assert.match(render(WRAPPED.replace(/<paxos[^]*ground>/, "<figure>\n$&\n</figure>")), /<figure>\s*<paxos-playground [^]*ground>\s*<\/figure>/);
  assertOneFigure(compile(WRAPPED), /scenario: /g);
  assert.doesNotMatch(compile(WRAPPED), /jsx\("paxos-playground"/);
  const fuller = WRAPPED.replace("~~~paxos", "Try it.\n\n$&");
  for (const build of [render, compile]) {
    assert.throws(() => build(WRAPPED.replace(":done", ":nope")), /Markdown:16: .*“nope”/);
    assert.doesNotMatch(build(fuller), /poster/);
    assert.equal(build(`${fuller}\n${BLOCK}`).match(/slot(=|: )"poster"/g)?.length, 1);
  }
  assert.doesNotMatch(compile(WRAPPED.replace("autoplay", "height={400}")), /poster/);
  assert.match(render(`<!-- <paxos-playground> -->\n\n${BLOCK}`), /slot="poster"/);
}

function idsAndLines() {
  const render = (/** @type {string} */ text, env = {}) => markdownIt().use(markdownItPaxos).render(text, env);
  const idsOf = (/** @type {string[]} */ words, block = BLOCK) => {
    const html = render(words.map((it) => block.replace("~~~paxos", `~~~paxos ${it}`)).join(""));
    return [...html.matchAll(/<paxos-playground id="([^"]*)"/g)].map(([, id]) => id);
  };
  assert.deepEqual(idsOf(['title="Round #2"']), ["choice"]);
  const words = ['title="Try #1"', "title='id=1 #1'", "[Try #1]", "data-id=a", 'title="#1" {#b}', 'id="选择"'];
  assert.deepEqual(idsOf(words, BLOCK.replace("id=choice", "")), ["b", "选择"]);
  assert.throws(() => render(IN_CHINESE), /^Error: Markdown:12: the link “#选择:nope” is broken[^\n]*$/);
  assert.throws(() => render(`${BLOCK}\n| a |\n| - |\n| b |\n| [c](#choice:nope) |\n`), /Markdown:13: /);
  const broken = POST.replace(":done", ":nope");
  for (const id of [42, "raft"]) assert.throws(() => render(broken, { id, path: id, page: { inputPath: "post.md" } }), /Error: post\.md:12: /);
  assert.throws(() => render(broken, { path: "rewritten.md", realPath: "source.md" }), /Error: source\.md:12: /);
}

function vitePress() {
  writeFileSync("choice.paxos", SCENARIO);
  const markdown = markdownIt();
  const imitate = (/** @type {any} */ { tokens }) => {
    Object.assign(tokens[0], { type: "container_code-group_open" });
    Object.assign(tokens[1], { meta: { src: "choice.paxos", region: "" } });
    Object.assign(tokens[4], { type: "container_code-group_close" });
  };
  markdown.core.ruler.push("vitepress", imitate);
  const plain = BLOCK.replace("id=choice", "");
  const html = markdown.use(markdownItPaxos).render(`***\n~~~paxos [A & B]\n~~~\n~~~js\n~~~\n${plain}***\n${plain}`);
  assert.deepEqual(html.match(/data-title="[^"]*" class="[^"]*"/g), ['data-title="A &#38; B" class="vp-block active"', 'data-title="paxos" class="vp-block"']);
  assert.equal(html.match(/slot="poster"/g)?.length, 3);
}

function sizes() {
  const raft = "paxos 1\nprotocol raft\nlatency 20\ntimeout 4000\nhide heartbeats\nfire n1 election\n";
  const story = 'at 200 propose c1 "x=1"\nat 260 caption one "One"\nat 300 crash n1\nfire n3 election\nat 450 caption two "Two"\n';
  const puzzle = 'at 200 ask "Lose x=1." drops 2\npropose c1 "x=1"\nat 300 fire n3 election\nat 450 expect n3 log "1 2"\n';
  for (const [body, kilobytes] of /** @type {const} */ ([[`# embed: pin\n${story}`, 55], [`# embed: show=flow\n${story}`, 110], [`# embed: height=600\n${puzzle}`, 80]])) {
    const { length } = markdownIt().use(markdownItPaxos).render(`~~~paxos\n${raft}${body}~~~`);
    assert(length < kilobytes * 1000, `${length} bytes for:\n${body}`);
  }
}

function rspress() {
  /** @type {string[]} */
  const checked = [];
  const checker = () => (/** @type {any} */ tree) => void checked.push(...tree.children.at(-1).children.flatMap((/** @type {any} */ it) => it.url ?? []));
  const links = ["#choice:done", "other.md#choice:1", "other#choice:none", "#thm:main"];
  writeFileSync("other.md", POST);
  const value = `${BLOCK}\n${links.map((link) => `[a](${link})`).join(" ")}`;
  const page = createProcessor({ format: "md", remarkPlugins: [checker, remarkPaxos] }).data("pageMeta", {}).processSync({ value, path: "page.md" });
  assert.deepEqual(checked, ["#", "other.md", "other#choice:none", "#thm:main"]);
  for (const link of links) assert(String(page).includes(`href: "${link}"`), link);
}

function mdsvex() {
  const tree = { type: "root", children: [{ type: "code", lang: "paxos", value: SCENARIO }] };
  remarkPaxos()(tree, { filename: "post.md", contents: BLOCK });
  const [{ type, value }] = tree.children;
  assert.equal(type, "html");
  assert.match(JSON.parse(/^\{@html (".*")\}\{#await/.exec(value)?.[1] ?? ""), /scenario="paxos 1[^"]*&#34;blue&#34;/);
}

async function hexo() {
  /** @type {Record<string, Function>} */
  const filters = {};
  const files = new Map();
  const route = { list: () => [...files.keys()], get: (/** @type {string} */ path) => Readable.from([files.get(path)]), set: files.set.bind(files) };
  const register = (/** @type {string} */ name, /** @type {Function} */ filter) => (filters[name] = filter);
  hexoPaxos({ extend: { filter: { register }, generator: { register } }, config: { root: "/blog/" }, route });
  const render = (/** @type {string} */ content, frontMatter = {}) => {
    const post = { content, ...frontMatter };
    filters.before_post_render(post);
    post.content = markdownIt({ html: true }).render(post.content);
    filters.after_post_render(post);
    return post.content;
  };
  const inside = (/** @type {string} */ first, others = first) => first + BLOCK.trim().replaceAll("\n", `\n${others}`);
  for (const [markdown, around] of [[inside("> "), "blockquote"], [inside("- ", "  "), "li"], [`1. A step\n\n${inside("   ")}`, "li"], [inside("> - ", ">   "), "li"]]) {
    const html = render(`${markdown}\n\n[blue](#choice:done)`);
    assert.match(html, new RegExp(`<${around}>[^]*<paxos-playground[^]*</${around}>`), markdown);
    assert(decoded(html).includes(`scenario="${SCENARIO}"`), html);
  }
  const wrong = BLOCK.replace('chosen "blue"', 'chosen "green"');
  for (const hidden of [`<!--\n${wrong}-->`, `<!-- A draft:\n\n${wrong}\n-->`, `~~~~markdown\n${wrong}~~~~`, `{% codeblock %}\n${wrong}{% endcodeblock %}`]) assert.doesNotMatch(render(hidden), /paxos-(playground|figure)/);
  for (const before of ["> ~~~js\n> f()\n\n", `<!-- ${wrong.trim()} -->\n\n`, "A `<!--` opens it.\n\n"]) {
    assert.match(render(`${before}${BLOCK}\n<!-- more -->`), /<paxos-playground/, before);
  }
  assert.match(render(`Text.\n\n${inside("    ")}`), /<paxos-playground/);
  assert.throws(() => render(`${POST}\n<!-- [a](#choice:old) -->\n[b](#choice:none)`), /Markdown:15: .*“none”/);

  assert.throws(() => render(IN_CHINESE), /Markdown:12: .*“nope”/);
  for (const wrapped of [WRAPPED, WRAPPED.replaceAll("\n\n~", "\n~"), WRAPPED.replace("~~~paxos", "Try it.\n\n$&")]) assertOneFigure(render(wrapped));
  assert.match(render(WRAPPED), /controls="min"[^>]*scenario=/);
  assert.match(render(`~~~html\n<paxos-playground>\n~~~\n\nWrite \`<paxos-playground>\`.\n\n${BLOCK}`), /scenario=/);
  assert.match(render(POST, { language: "zh-CN" }), /data-poster-lang="zh"/);

  assert.equal(textOf(render(POST)), "Text. So blue .");
  for (const head of ["<!-- </head> -->", '<script>write("</head>")</script>', '<meta content="</head>">', "<title><body></title>"]) {
    assert(filters["after_render:html"](`<head>${head}</head>`).startsWith(`<head>${head}<script defer`), head);
  }
  assert.match(filters["after_render:html"](`<head></head>${render(POST)}`), /blog\/paxos-playground\/www\/blocks\.js[^]*slot="poster"/);
  assert.match(filters["after_render:html"]("<head></head>"), /blog\/paxos-playground\/www\/wake\.js/);
  files.set("atom.xml", feedOf(render(POST)));
  await filters.after_generate();
  assertOnlyStills(files.get("atom.xml"));
  assert.equal(files.size, 2);
}

async function eleventy() {
  const markdown = markdownIt();
  /** @type {Record<string, Function>} */
  const hooks = {};
  const add = (/** @type {string} */ name, /** @type {Function} */ hook) => (hooks[name] = hook);
  eleventyPaxos({ pathPrefix: "/blog/", amendLibrary: (/** @type {string} */ _, /** @type {Function} */ amend) => amend(markdown), addTransform: add, on: add });
  const written = (/** @type {string} */ url, /** @type {string} */ text) => hooks["paxos-playground"].call({ page: { url, outputPath: url.replace(/\/$/, "/index.html") } }, text);
  const content = markdown.render(POST);
  assert.match(written("/post/", content), /src="\.\.\/paxos-playground\/www\/blocks\.js"[^]*src="\.\.\/paxos-posters\//);
  assert.match(written("/404.html", content), /src="\/blog\/paxos-playground\/www\/blocks\.js"[^]*src="data:/);
  // Eleventy's plugin for feeds transforms each post first.
  assertOnlyStills(written("/atom.xml", feedOf(written("/post/", content))));
  const index = `const posts = ${JSON.stringify([content])};`;
  assert.equal(written("/search.js", index), index);
  rmSync("_site", { recursive: true, force: true });
  mkdirSync("_site");
  for (const outputMode of ["json", "fs"]) {
    await hooks["eleventy.after"]({ directories: { output: "_site" }, outputMode });
    assert.equal(existsSync("_site/paxos-playground"), outputMode === "fs");
  }
}

function summariesThatEndInsideABlock() {
  const whole = markdownIt().render(POST);
  rmSync("site", { recursive: true, force: true });
  mkdirSync("site");
  writeFileSync("site/post.html", whole);
  const cuts = ["id=cho", "&quot;blue&quot;", "Blue is"].map((end) => `${whole.slice(0, whole.indexOf(end) + end.length)} …</code></pre>`);
  writeFileSync("site/index.html", cuts.join(""));
  writeFileSync("site/atom.xml", cuts.map(feedOf).join(""));
  writeFileSync("site/steps.html", markdownIt().render(["# and so on …\n", "# and so on\nrun 100\n"].map((end) => `~~~\npaxos 1\nnodes 5\n${end}~~~\n`).join("")));
  const { stdout, stderr } = spawnSync(process.execPath, ["node_modules/paxos-playground/command.js", "posters", "site"], { encoding: "utf8" });
  assert.equal(stdout, "Added 3 posters.\n", stderr);
  assert.equal(textOf(readFileSync("site/index.html", "utf8")), "Text. … Text. … Text. …");
  assert.equal(textOf(decoded(readFileSync("site/atom.xml", "utf8"))), "Text. Text. Text.");
}

for (const check of [linksAndWords, anElementAroundABlock, idsAndLines, vitePress, sizes, rspress, mdsvex, hexo, eleventy, summariesThatEndInsideABlock]) await check();
