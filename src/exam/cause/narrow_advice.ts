import type { Scenario } from "../../labs/lab.ts";
import { listRunbookRows, type ReportedRow } from "../../report/diagnosis/runbook_line.ts";
import { firstDivergenceOf, withRebuiltDump } from "../../report/dump/rebuilt_dump.ts";
import type { Report } from "../../report/schema.ts";
import type { ScenarioOutcome } from "./choose_cause.ts";

/**
 * Drops the runbook advice that an exam refutes. It uses only published scenarios, because a program
 * based on the course may fail the others and still be correct.
 */
export function narrowAdvice(results: readonly ScenarioOutcome[]): void {
  const published = results.filter(({ scenario }) => scenario.published !== null);
  const scenariosWhere = (isChosen: (report: Report) => boolean): Scenario[] =>
    published.flatMap(({ scenario, result: { report } }) =>
      report && isChosen(report) ? scenario : [],
    );
  const passed = scenariosWhere(({ verdict }) => verdict === "match");
  const failed = scenariosWhere(({ verdict }) => verdict !== "match");
  for (const { scenario, result } of published) {
    const { report } = result;
    const first = firstDivergenceOf(report);
    const row = report && rowOf(report);
    if (!report || !first || !row) continue;
    const failedHere = scenariosWhere((other) => rowOf(other)?.id === row.id);
    const advice = scenario.lab.runbook
      .find(({ id }) => id === row.id)
      ?.besideRuns?.({ passed, failed, failedHere }, first.corrected_advice ?? row.text);
    if (!advice) continue;
    const narrowed = { first_divergence: { ...first, corrected_advice: advice } };
    const { rebuilt } = report;
    result.report = {
      ...report,
      ...(rebuilt ? { rebuilt: { ...rebuilt, ...narrowed } } : narrowed),
    };
  }
}

/** The row whose advice the report gives. */
function rowOf(report: Report): ReportedRow | undefined {
  return listRunbookRows(withRebuiltDump(report)).at(-1);
}
