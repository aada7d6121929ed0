#!/usr/bin/env node
// @ts-check
// The command of the npm package.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { SCRIPT, writeHostedFiles } from "./hosted.js";
import { writePosters } from "./posters.js";

const USAGE = `Usage:
  npx paxos-playground copy FOLDER      copies all that figures need into a folder of your site
  npx paxos-playground posters FOLDER   checks the figures of a built site, and adds their posters
    --strict                            fails on a wrong value of an option, which otherwise gets a warning`;

/** @param {string} folder */
async function copy(folder) {
  await writeHostedFiles(folder);
  console.log(`Copied. Your pages need one script: ${join(folder, SCRIPT)}`);
}

/** @param {string} folder */
function posters(folder) {
  if (!existsSync(folder)) throw new Error(`There is no folder ${folder}. Build your site first.`);
  const { count, problems } = writePosters(folder, process.argv.includes("--strict"));
  if (problems.length > 0) throw new Error(problems.join("\n"));
  console.log(`Added ${count} ${count === 1 ? "poster" : "posters"}.`);
}

const [name, folder, ...rest] = process.argv.slice(2).filter((word) => word !== "--strict");
const command = new Map(Object.entries({ copy, posters })).get(name);
try {
  if ([name, folder].some((word) => ["--help", "-h"].includes(word))) console.log(USAGE);
  else if (!command || !folder || rest.length > 0) throw new Error(USAGE);
  else await command(folder);
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 1;
}
