/**
 * `npm run golden` writes the expected reports in fixtures/<lab>/<case>/ again: the text of each, and the JSON of some. If a
 * report changes, the API answers differently, which needs a new version in package.json.
 * It also exports the ports' tests and their data again.
 */
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { findLab } from "../../src/labs/index.ts";
import { renderText } from "../../src/report/text.ts";
import { goldenReport } from "./golden_report.ts";
import { portTestFiles } from "./port_tests.ts";

const FIXTURES = join(import.meta.dirname, "../../fixtures");

for (const [path, content] of await portTestFiles()) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

await buildMutants();
for (const path of globSync("*/*/dump.hex", { cwd: FIXTURES }).toSorted()) {
  const [id = "", name = ""] = path.split("/");
  const folder = join(FIXTURES, id, name);
  const [scenario = "", dump = ""] = ["scenario.txt", "dump.hex"].map((file) =>
    readFileSync(join(folder, file), "utf8"),
  );
  const report = await goldenReport(findLab(id), scenario, dump);
  writeFileSync(join(folder, "report.txt"), renderText(report));
  const json = join(folder, "report.json");
  if (existsSync(json)) writeFileSync(json, `${JSON.stringify(report, null, 2)}\n`);
  console.log(`${id}/${name}: ${report.verdict}`);
}
