/**
 * `node scripts/golden/main.ts` regenerates the expected reports in fixtures/<lab>/<case>/ (all as
 * text, some also as JSON), and re-exports the ports' tests and their data. If a verdict would
 * change, it writes nothing. A changed report means a changed API response, which needs a new
 * version in package.json. `--keep LAB` leaves that lab's reports alone.
 */
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { writeWhole } from "../../src/build/write_whole.ts";
import { findLab } from "../../src/labs/index.ts";
import { renderText } from "../../src/report/text.ts";
import { goldenReport } from "./golden_report.ts";
import { portTestFiles } from "./port_tests.ts";

const FIXTURES = join(import.meta.dirname, "../../fixtures");

const { keep = [] } = parseArgs({ options: { keep: { type: "string", multiple: true } } }).values;

/** The first word of a report. */
function verdictOf(text: string): string {
  return text.split(/\s/, 1).join();
}

await buildMutants();
const files = new Map<string, string>();
const flipped: string[] = [];
for (const name of globSync("*/*/dump.hex", { cwd: FIXTURES }).map(dirname).sort()) {
  const lab = dirname(name);
  if (keep.includes(lab)) continue;
  const pathOf = (file: string) => join(FIXTURES, name, file);
  const read = (file: string) => readFileSync(pathOf(file), "utf8");
  const report = await goldenReport(findLab(lab), read("scenario.txt"), read("dump.hex"));
  const text = renderText(report);
  const before = verdictOf(existsSync(pathOf("report.txt")) ? read("report.txt") : text);
  if (before !== verdictOf(text))
    flipped.push(`fixtures/${name}: ${before} would become ${verdictOf(text)}`);
  files.set(pathOf("report.txt"), text);
  if (existsSync(pathOf("report.json"))) {
    files.set(pathOf("report.json"), `${JSON.stringify(report, null, 2)}\n`);
  }
  console.log(`${name}: ${report.verdict}`);
}
if (flipped.length > 0) {
  console.error(`
${flipped.join("\n")}
Nothing was written. If the specification has changed, take each dump.hex from a port that follows it.
If the new verdict is correct, delete that report.txt. Otherwise Assay has a bug.`);
  process.exit(1);
}
for (const [path, content] of [...files, ...(await portTestFiles())]) writeWhole(path, content);
