#!/usr/bin/env node
// @ts-check
// The command of the npm package.
import { copyFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { FILES } from "../figure/files.js";
import { writePosters } from "./posters.js";

const USAGE = `Usage:
  npx paxos-playground copy FOLDER      copies all that figures need into a folder of your site
  npx paxos-playground posters FOLDER   checks the figures of a built site, and adds their posters`;

/** @param {string} folder */
async function copy(folder) {
  for (const [path, read] of Object.entries(FILES).filter(([name]) => name !== "in-frame.js")) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), (await read()).default, path.endsWith(".bin") ? "base64" : "utf8");
  }
  copyFileSync(new URL("THIRD-PARTY-NOTICES.txt", import.meta.url), join(folder, "THIRD-PARTY-NOTICES.txt"));
  console.log(`Copied. Your pages need one script: ${join(folder, "www/blocks.js")}`);
}

/** @param {string} folder */
function posters(folder) {
  if (!existsSync(folder)) throw new Error(`There is no folder ${folder}. Build your site first.`);
  const { count, problems } = writePosters(folder);
  if (problems.length > 0) throw new Error(problems.join("\n"));
  console.log(`Added ${count} ${count === 1 ? "poster" : "posters"}.`);
}

const [name, folder, ...rest] = process.argv.slice(2);
const command = new Map(Object.entries({ copy, posters })).get(name);
try {
  if ([name, folder].some((word) => ["--help", "-h"].includes(word))) console.log(USAGE);
  else if (!command || !folder || rest.length > 0) throw new Error(USAGE);
  else await command(folder);
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 1;
}
