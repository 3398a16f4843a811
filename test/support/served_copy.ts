import { runbookHints } from "../../src/cli/commands/export/runbook_hints.ts";
import { fileOfAsset, indexText, LAB_INDEX } from "../../src/custom_labs/lab_files.ts";
import { kaitaiText } from "../../src/dumps/layout/kaitai_text.ts";
import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import type { Lab } from "../../src/labs/lab.ts";

/** Helpers for serving a copy of a lab, as `assay export` writes it, with nothing recorded. */

export const dumpOfListed = (lab: Lab, index: number) =>
  runScenarioSync(instantiateScenario(lab, listedScenarios(lab)[index]))
    .dump()
    .slice();

/** The files of a copy of `lab`, whose layout `edit` may change. */
export function copyOf(lab: Lab, edit = (layout: string) => layout): Map<string, string> {
  const cases = lab.suites.find(({ id }) => id === "catalogue")?.scenarios ?? [];
  const lines = cases.map((listed) => `${instantiateScenario(lab, listed).flags}\t${listed.id}\n`);
  return new Map([
    ["cases.tsv", lines.join("")],
    ["layout.ksy", edit(kaitaiText(lab.id, lab.layout, runbookHints(lab)))],
  ]);
}

/** Reads the assets of an oracle that serves these files as the lab `ours`. */
export function assetsOf(files: ReadonlyMap<string, string>, version = "1") {
  return async (path: string): Promise<string | null> =>
    path === LAB_INDEX
      ? indexText([{ id: "ours", version }])
      : (files.get(fileOfAsset(path)?.path ?? "") ?? null);
}
