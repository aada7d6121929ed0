// Writes a project for each recipe in docs/embedding.md, with a lesson. Only the playground's URL is changed.
//
//     node crates/browser-tests/recipes/sources.mjs FOLDER PLAYGROUND DECK
//
// DECK is the index.html that ships with Reveal.js.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const [folder, playground, deck] = process.argv.slice(2);
const beside = (name) => readFileSync(new URL(name, import.meta.url), "utf8");

const lesson = beside("lesson.md");
const article = beside("../../../www/articles/zookeeper.md");
const scenario = /```paxos\n([^]*?)```/.exec(lesson)[1];

// A recipe is a paragraph that starts with "**Tool**: " and names a file, followed by a code block.
const recipes = {};
for (const [, tool, said, text] of beside("../../../docs/embedding.md").matchAll(/^\*\*(.+?)\*\*: ([^]*?)\n\n```\w+\n([^]*?)```/gm)) {
  const file = /`([^`]+\.\w+)`/.exec(said)?.[1];
  recipes[tool] = { file, text: text.replaceAll("https://example.org/paxos/", playground).replaceAll("https://example.org", new URL(playground).origin) };
}

function write(path, text) {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Writes a tool's recipe to its file under `into`. `put` can wrap the snippet in a complete file. */
function follow(tool, into, put = (text) => text) {
  const { file, text } = recipes[tool];
  write(join(into, file), put(text));
}

follow("A page of your own", "page");
write("page/duel.paxos", scenario);

follow("mdBook", "mdbook");
write("mdbook/book.toml", '[book]\ntitle = "Lessons"\n');
write("mdbook/src/SUMMARY.md", "# Summary\n\n- [A late message](index.md)\n- [ZooKeeper](article.md)\n");
write("mdbook/src/index.md", lesson);
write("mdbook/src/article.md", article);

follow("Material for MkDocs", "mkdocs", (text) => `site_name: Lessons\nuse_directory_urls: false\ntheme: { name: material, font: false }\n${text}`);
write("mkdocs/docs/index.md", lesson);
write("mkdocs/docs/article.md", article);

follow("VitePress", "vitepress");
write("vitepress/index.md", lesson);

const slide = `<section data-markdown><textarea data-template>## A late message\n\n\`\`\`paxos\n${scenario}\`\`\`</textarea></section>`;
follow("Reveal.js", "reveal", (line) => readFileSync(deck, "utf8").replace("</head>", `${line}</head>`).replace("<section>Slide 1</section>", slide));

const cell = (type, source, more) => ({ cell_type: type, id: type, metadata: {}, source, ...more });
follow("Jupyter", "jupyter", (code) =>
  JSON.stringify({
    cells: [cell("markdown", lesson), cell("code", code, { execution_count: null, outputs: [] })],
    metadata: { kernelspec: { name: "python3", display_name: "Python 3", language: "python" } },
    nbformat: 4,
    nbformat_minor: 5,
  }),
);
