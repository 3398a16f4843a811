import { assumedCapabilities, NO_SETTINGS } from "../../src/exam/executions/capabilities.ts";
import { type AutoSuite, loadAutoSuite } from "../../src/exam/plan/auto_suite.ts";
import { planSuite, type SuitePlan } from "../../src/exam/plan/plan_suite.ts";
import { casesOf, type ListedCase } from "../../src/exam/plan/suite_case.ts";
import { requestSuite } from "../../src/exam/plan/suite_request.ts";
import { listedScenarios } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { assayFlagsIn } from "../../src/labs/scenario_flags.ts";
import { columnLines } from "../../src/report/text_parts/labelled.ts";
import { diffOfEdits } from "./edited_port.ts";
import { type BuiltProgram, buildPlanted } from "./planted_builds.ts";
import { outputHashes } from "./planted_runs.ts";
import { PORTING_BUGS } from "./porting_bugs.ts";

/**
 * Counts the cases that each porting bug fails, in `thorough` and in the `auto` suite of three
 * kinds of program. It compares the outputs that an exam would, and skips the diagnosis.
 */

const PORT = "go";
const COLUMNS = ["thorough", "auto: hash", "+ scenario flags", "+ digests"];

/** Tries every `stride`th bug, and returns a table. */
export async function measurePorting(stride: number): Promise<string> {
  const bugs = PORTING_BUGS.filter((_, i) => i % stride === 0);
  const counts: number[][] = [];
  for (const { lab: id, file, edits } of bugs) {
    const lab = findLab(id);
    const built = await buildPlanted({ port: PORT, diff: diffOfEdits(PORT, file, edits) }, lab);
    const row: number[] = [];
    for (const plan of await planColumns(lab)) row.push(await countFailures(built, plan));
    counts.push(row);
  }
  const caught = COLUMNS.map((_, column) => counts.filter((row) => row[column] !== 0).length);
  const rows = [
    ["failing cases", ...COLUMNS],
    ...bugs.map(({ lab, title }, i) => [`${lab}: ${title}`, ...(counts[i] as number[])]),
    [`caught of ${bugs.length}`, ...caught],
  ];
  return columnLines(rows.map((row) => row.map(String))).join("\n");
}

async function planColumns(lab: Lab): Promise<SuitePlan<ListedCase>[]> {
  const auto = (await loadAutoSuite(lab)) as AutoSuite;
  const fixedCases = casesOf(lab, { scenarios: listedScenarios(lab) });
  const thorough = await requestSuite(lab, null, fixedCases, NO_SETTINGS);
  const adapting = await requestSuite(lab, auto, auto.cases, NO_SETTINGS);
  const flags = assayFlagsIn(lab, Object.keys(lab.parameters));
  const plan = (request: typeof thorough, required: string[]): SuitePlan<ListedCase> => {
    const cases = planSuite(request, assumedCapabilities({ required, without: [] }));
    const withoutDigests = [...cases.keys()].map((key) => [key, { outputs: ["hash"] }] as const);
    return required.includes("digests") ? cases : new Map(withoutDigests);
  };
  return [
    plan(thorough, [...flags, "digests"]),
    plan(adapting, []),
    plan(adapting, flags),
    plan(adapting, [...flags, "digests"]),
  ];
}

async function countFailures(built: BuiltProgram, plan: SuitePlan<ListedCase>): Promise<number> {
  const findWrong = async (cases: readonly ListedCase[], output: "hash" | "digests") => {
    const scenarios = cases.map(({ scenario }) => scenario);
    const actual = await outputHashes(built, scenarios, output);
    const field = output === "hash" ? "sha256" : "digests_sha256";
    return cases.filter(({ listed }, i) => listed[field] !== actual[i]);
  };
  const cases = [...plan.keys()];
  const withDigests = cases.filter((testCase) => plan.get(testCase)?.outputs.includes("digests"));
  const wrong = [await findWrong(cases, "hash"), await findWrong(withDigests, "digests")];
  return new Set(wrong.flat()).size;
}
