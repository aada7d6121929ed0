// @ts-check
// `node check.mjs RELEASED CURRENT` compares two folders of rustdoc's JSON files. `./dev test api` fills them.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { compare } from "./breaks.mjs";

const [released, current] = process.argv.slice(2);
for (const file of readdirSync(released)) {
  const { checked, breaks } = compare(join(released, file), join(current, file));
  const passes = checked > 0 && breaks.length === 0;
  console.log(`test ${file.replace(".json", "")} ... ${passes ? "ok" : "FAILED"} (${checked} items)`);
  for (const sentence of breaks) console.log(`  ${sentence}`);
  if (!passes) process.exitCode = 1;
}
