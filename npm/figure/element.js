// @ts-check
// The entry point `paxos-playground/element`. It defines <paxos-playground>, and turns the page's scenarios into figures.
//
// A CDN does not serve HTML as a page, and bundlers agree on nothing but `import()`. So pack.js wraps each file of a frame
// in a module, and this script builds the frame's document from them. in-frame.js redirects the frame's own downloads.
import { convertBlocks } from "../../www/embed/convert.js";
import { defineElement } from "../../www/embed/element.js";
import { FILES } from "./files.js";

/** The address that the frame's scripts take for their own. Nothing is ever fetched from it. */
const HOME = "https://paxos-playground.invalid/";

/** @type {Record<string, string>} */
const TYPES = { js: "text/javascript", css: "text/css" };
/** @type {Map<string, Promise<string>>} */
const addresses = new Map();

const pathOf = (/** @type {string} */ address, base = HOME) => new URL(address, base).pathname.slice(1);

/** Returns a file's text, or the Base64 of its bytes. @param {string} path */
async function read(path) {
  if (!Object.hasOwn(FILES, path)) throw new Error(`The npm package has no ${path}.`);
  return (await FILES[path]()).default;
}

/** Replaces the second group of each match with the address of the file that it names. @param {string} text @param {RegExp} pattern @param {string} base */
async function withAddresses(text, pattern, base) {
  const found = await Promise.all([...text.matchAll(pattern)].map((match) => locate(pathOf(match[2], base))));
  return text.replace(pattern, (_, before) => before + found.shift());
}

/** @param {string} path @returns {Promise<BlobPart>} */
async function contentOf(path) {
  const text = await read(path);
  if (path.endsWith(".bin")) {
    const binary = atob(text);
    return new Uint8Array(binary.length).map((_, at) => binary.charCodeAt(at));
  }
  if (!path.endsWith(".js") || path === "in-frame.js") return text;
  // The names are split, because some bundlers rewrite them even here.
  const own = new RegExp(`${"import"}\\.meta\\.url|document\\.currentScript\\.src`, "g");
  const build = /\?v=\w+/.exec(await read("embed.html"))?.[0] ?? "";
  const script = text.replace(own, JSON.stringify(HOME + path + build)).replace(/\bimport\((?!")/g, "paxosImport(");
  return withAddresses(script, /^(import .* from ")(\.\/[^"]+)/gm, HOME + path);
}

/** Returns a `blob:` address for a file. @param {string} path @returns {Promise<string>} */
function locate(path) {
  const type = TYPES[path.slice(path.lastIndexOf(".") + 1)];
  const address = addresses.get(path) ?? contentOf(path).then((content) => URL.createObjectURL(new Blob([content], { type })));
  addresses.set(path, address);
  address.catch(() => addresses.delete(path));
  return address;
}

/** @param {HTMLIFrameElement} frame @param {string} query */
async function open(frame, query) {
  // The frame would ask for these only after its document has loaded. It reports a failure then.
  for (const path of ["www/unpacking.js", "www/unpack.js", "www/rest.css", "app.js", "app_bg.wasm.bin"]) locate(path).catch(() => {});
  // The frame inherits the policy of its page.
  const page = (await read("embed.html"))
    .replace(/<meta http-equiv=.*|<link rel="icon".*/g, "")
    .replace("<script ", '<script src="./in-frame.js"></script>\n<script ')
    .replace("<html ", `<html data-query="?${query}" `);
  Reflect.set(frame, "paxosLocate", (/** @type {string} */ address) => (address.startsWith(HOME) ? locate(pathOf(address)) : null));
  frame.srcdoc = await withAddresses(page, /( (?:src|href)=")(\.\/[^"]+)/g, HOME);
}

defineElement(() => ({ name: "paxos-playground/element", origin: self.origin, shelf: "about:blank", open }));
convertBlocks();
