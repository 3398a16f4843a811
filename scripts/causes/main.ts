/**
 * `node scripts/causes/main.ts [LAB]` writes the cause index to data/causes/. It runs every known
 * bug and mutation in every listed scenario, which takes a few minutes. With --check it writes
 * nothing, and fails if a file would change.
 */

import { existsSync, globSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { DATA } from "../../src/build/build_cause_index.ts";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { writeWhole } from "../../src/build/write_whole.ts";
import { indexPath } from "../../src/diagnose/cause_index/index_file.ts";
import { makeDigestsTable } from "../../src/diagnose/cause_index/make_digests_table.ts";
import { makeIndex } from "../../src/diagnose/cause_index/make_index.ts";
import { digestsTablePath } from "../../src/diagnose/cause_index/suite_table.ts";
import { instantiateScenario, offeredScenarios } from "../../src/labs/define.ts";
import { LABS } from "../../src/labs/index.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { check: { type: "boolean" } },
});
const labs = LABS.filter(({ id }) => positionals.every((name) => name === id));
if (labs.length === 0) {
  console.error(
    `usage: node scripts/causes/main.ts [${LABS.map(({ id }) => id).join("|")}] [--check]`,
  );
  process.exit(2);
}

await buildMutants();
for (const lab of labs) {
  const files = new Map<string, string>();
  const all = offeredScenarios(lab);
  for (const listed of all) {
    const path = join(DATA, indexPath(lab.id, listed.id));
    files.set(path, await makeIndex(instantiateScenario(lab, listed)));
    if (files.size % 10 === 0) console.error(`${lab.id}: scenario ${files.size} of ${all.length}`);
  }
  files.set(join(DATA, digestsTablePath(lab.id)), await makeDigestsTable(lab));
  const stale = [...files].filter(
    ([path, text]) => !existsSync(path) || readFileSync(path, "utf8") !== text,
  );
  console.log(
    `${lab.id}: ${stale.length} of ${files.size} files ${values.check ? "are stale" : "changed"}`,
  );
  if (values.check) {
    if (stale.length > 0) process.exitCode = 1;
    continue;
  }
  for (const [path, text] of stale) writeWhole(path, text);
  for (const path of globSync(`.${indexPath(lab.id, "*")}`, { cwd: DATA })) {
    if (!files.has(join(DATA, path))) rmSync(join(DATA, path));
  }
}
