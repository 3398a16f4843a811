/** Collects the expected hashes that `assay expected --suite` lists. */

import { expectationOf } from "../../../custom_labs/custom_lab.ts";
import { simulatedLab } from "../../../engine/local_checker.ts";
import type { SuiteRow } from "../../../exam/plan/suite_table.ts";
import { type AnyLab, expectedDumpSize } from "../../../labs/any_lab.ts";
import type { Lab } from "../../../labs/lab.ts";
import { idInLab } from "../../../labs/parts/suite.ts";
import { UsageError } from "../../arguments/usage.ts";
import { suiteCases } from "../../examiner/cases.ts";
import type { CustomLabContext } from "../../lab_folder/lab_context.ts";

/** `suite` is a built-in suite or a suite file. Hashes in the file are ignored. */
export async function listSimulatedRows(lab: Lab, suite: string): Promise<SuiteRow[]> {
  const rows: SuiteRow[] = [];
  for (const { name, scenario } of suiteCases(lab, suite)) {
    const hash = scenario.listed ?? (await computeHash(simulatedLab(lab), scenario));
    rows.push({ ...hash, id: idInLab(lab, name), flags: scenario.flags });
  }
  return rows;
}

/** Throws a UsageError if a case isn't recorded, and there is no reference program to run. */
export async function listCustomRows({
  lab,
  expectedDumps,
}: CustomLabContext): Promise<SuiteRow[]> {
  const rows: SuiteRow[] = [];
  for (const testCase of lab.cases) {
    if (testCase.input !== undefined) {
      throw new UsageError(`--suite can't list the input files of ${lab.id}; pass --scenario ID`);
    }
    const recorded = expectedDumps.reference === null ? expectationOf(lab, testCase) : undefined;
    const hash = recorded ?? (await computeHash(expectedDumps, testCase));
    rows.push({ ...hash, id: testCase.name, flags: testCase.flags });
  }
  return rows;
}

async function computeHash<Case>(lab: AnyLab<Case>, testCase: Case) {
  const expected = await lab.dumpOf(testCase, null);
  return { sha256: expected.sha256, size_bytes: expectedDumpSize(expected) };
}
