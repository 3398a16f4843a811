import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exportLab } from "../../src/cli/commands/export/exported_lab.ts";
import { LANGUAGES } from "../../src/cli/commands/export/languages.ts";
import type { NewFiles } from "../../src/cli/commands/export/new_files.ts";
import { BODY_MARK } from "../../src/cli/commands/export/test_language.ts";
import { offsetTable } from "../../src/cli/lab_folder/offsets/offset_table.ts";
import { OFFSET_TABLE } from "../../src/custom_labs/lab_files.ts";
import { casesOf } from "../../src/exam/plan/suite_case.ts";
import { LABS } from "../../src/labs/index.ts";

const PORTS = join(import.meta.dirname, "../../conformance/ports");

/**
 * The files that `assay export` writes for the ports' own tests. The user-written part of each test
 * is preserved.
 */
export async function portTestFiles(): Promise<NewFiles> {
  const all: NewFiles = new Map();
  for (const lab of LABS) {
    const { files, customLab } = await exportLab(lab, casesOf(lab, lab.suites[0]), lab.id);
    files.set(OFFSET_TABLE, await offsetTable(customLab));
    for (const [path, content] of files) {
      // Omit .digests and .txt files, which are large and which no test reads.
      if (!/\.(digests|txt)$/.test(path)) all.set(join(PORTS, "testdata", lab.id, path), content);
    }
  }
  for (const [name, { file, body }] of LANGUAGES) {
    const path = join(PORTS, name, "tests", file);
    const [head] = readFileSync(path, "utf8").split(BODY_MARK);
    all.set(path, head + body);
  }
  return all;
}
