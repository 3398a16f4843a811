import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { type Port, programOf } from "./ports.ts";
import type { RecordedRun, RunGroup } from "./recorded.ts";
import { oracleMismatches, programMismatches, reportOn } from "./run_checks.ts";
import { formatScore, printRow } from "./table.ts";
import type { Tally } from "./tally.ts";

const ORACLE = "the oracle";

/**
 * Checks the oracle and the ports against recorded hashes, and prints a row per group. Reports each
 * program's first wrong run.
 */
export async function examineHashes(
  tally: Tally,
  origin: string,
  ports: readonly Port[],
  selectGroups: (lab: Lab) => RunGroup[],
): Promise<void> {
  const firstWrong = new Map<string, RecordedRun>();
  printRow("scenario", ["oracle", ...ports.map(({ name }) => name)]);
  for (const lab of LABS) {
    const programs = ports.map((port) => programOf(port, lab.program));
    for (const { name, runs } of selectGroups(lab)) {
      const columns = await Promise.all([
        oracleMismatches(origin, runs),
        ...programs.map((program) => programMismatches(program, runs)),
      ]);
      printRow(
        name,
        columns.map(({ length }) => formatScore(runs.length - length, runs.length)),
      );
      for (const [i, mismatches] of columns.entries()) {
        tally.count(runs.length - mismatches.length, runs.length);
        const [first] = mismatches;
        const program = programs[i - 1] ?? ORACLE;
        if (first !== undefined && !firstWrong.has(program)) firstWrong.set(program, first);
      }
    }
  }
  for (const [program, { scenario, sha256 }] of firstWrong) {
    const report = program === ORACLE ? `expected ${sha256}` : await reportOn(program, scenario);
    tally.failures.push(`${program} ${scenario.flags}\n${report}`);
  }
}
