// Parses diagrams with Mermaid. Prints each error and fails if there is one.
//
//     node crates/browser-tests/mermaid.mjs MERMAID FILE...      MERMAID: the folder of the npm package
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [folder, ...files] = process.argv.slice(2);
const { default: mermaid } = await import(pathToFileURL(join(resolve(folder), "dist/mermaid.core.mjs")).href);

let refused = 0;
for (const file of files) {
  try {
    const { diagramType } = await mermaid.parse(readFileSync(file, "utf8"));
    if (diagramType !== "sequence") throw new Error(`it is taken for another diagram: ${diagramType}`);
  } catch (error) {
    refused += 1;
    console.error(`${file}: ${error.message}`);
  }
}
console.log(`Mermaid understands ${files.length - refused} of ${files.length} diagrams`);
process.exit(refused > 0 || files.length === 0 ? 1 : 0);
