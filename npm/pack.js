// @ts-check
// Assembles the npm package:
//
//     node npm/pack.js BUILD FOLDER
//
// BUILD holds api.js, api_bg.wasm and runtime.wasm from a release build. FOLDER is recreated.
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [build, folder] = process.argv.slice(2);
if (!build || !folder) throw new Error("Usage: node npm/pack.js BUILD FOLDER");

/** Replaces `old`, which must occur exactly once. @param {string} text @param {string} old @param {string} now */
function replaced(text, old, now) {
  if (text.split(old).length !== 2) throw new Error(`\`${old}\` is to be there exactly once`);
  return text.replace(old, () => now);
}

/** @param {string} file @param {string} text */
const put = (file, text) => writeFileSync(join(folder, file), text);
/** @param {string} file */
const read = (file) => readFileSync(file, "utf8");

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });

// Remove the .wasm URL, which bundlers would try to resolve, and inline the bytes. Hex is longer than base64 but
// compresses a quarter smaller, because it keeps byte boundaries.
const glue = replaced(read(join(build, "api.js")), "module_or_path = new URL('api_bg.wasm', import.meta.url);", "");
const hex = (/** @type {string} */ file) => readFileSync(join(build, file)).toString("hex");
put("core.js", `${glue}\nexport const WASM = "${hex("api_bg.wasm")}";\nexport const RUNTIME = "${hex("runtime.wasm")}";\n`);
const index = replaced(read("npm/index.js"), '"../www/api/picture.js"', '"./picture.js"');
put("index.js", replaced(index, '"../www/api/playground.js"', '"./playground.js"'));

const [, version] = /^version = "(.*)"$/m.exec(read("Cargo.toml")) ?? [];
const { name, ...rest } = JSON.parse(read("npm/package.json"));
put("package.json", `${JSON.stringify({ name, version, ...rest }, null, 2)}\n`);

const copies = { "www/api/picture.js": "picture.js", "www/api/playground.js": "playground.js", "www/api/paxos.d.ts": "index.d.ts", "npm/README.md": "README.md" };
for (const [from, to] of Object.entries(copies)) copyFileSync(from, join(folder, to));
copyFileSync("www/api/script.d.ts", join(folder, "script.d.ts"));
copyFileSync("www/THIRD-PARTY-NOTICES.txt", join(folder, "THIRD-PARTY-NOTICES.txt"));
for (const licence of ["LICENSE-MIT", "LICENSE-APACHE"]) copyFileSync(licence, join(folder, licence));
