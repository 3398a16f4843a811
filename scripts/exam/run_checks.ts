import { FULL_EFFORT } from "../../src/cli/effort.ts";
import { examineAndDiagnose } from "../../src/cli/exam/examine_scenario.ts";
import { inParallel } from "../../src/cli/in_parallel.ts";
import { RemoteChecker } from "../../src/cli/oracles/remote_checker.ts";
import { runProgram } from "../../src/cli/program/program.ts";
import { LocalChecker } from "../../src/engine/local_checker.ts";
import type { Draws } from "../../src/labs/kernel/draws.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { renderText } from "../../src/report/text.ts";
import type { RecordedRun } from "./recorded.ts";
import { runBatch } from "./run_batch.ts";
import type { Tally } from "./tally.ts";

const JOBS = 4;
const TIMEOUT_MILLISECONDS = 60_000;

/** The runs whose recorded hash doesn't match the oracle. */
export async function oracleMismatches(
  origin: string,
  runs: readonly RecordedRun[],
): Promise<RecordedRun[]> {
  const checker = new RemoteChecker(origin);
  const verdicts = await inParallel(runs, JOBS, async ({ scenario, sha256 }) => {
    return (await checker.onHash(scenario, sha256, "place")).verdict;
  });
  return runs.filter((_, i) => verdicts[i] !== "match");
}

/** The runs for which a program doesn't print the recorded hash. */
export async function programMismatches(
  program: string,
  runs: readonly RecordedRun[],
): Promise<RecordedRun[]> {
  const answers = await runBatch(
    program,
    runs.map(({ scenario }) => scenario.flags),
  );
  return runs.filter(({ sha256 }, i) => {
    return answers[i]?.printed !== sha256 || answers[i]?.exitCode !== 0;
  });
}

/** The report of `assay exam` on a program's mistake in a scenario. */
export async function reportOn(program: string, scenario: Scenario): Promise<string> {
  const exam = {
    program,
    checker: new LocalChecker(),
    effort: FULL_EFFORT,
    timeoutMilliseconds: TIMEOUT_MILLISECONDS,
    required: [],
    without: [],
  };
  const { report, trouble } = await examineAndDiagnose(exam, { name: "", scenario });
  return report === null ? `${trouble?.message}\n${trouble?.stderr}` : renderText(report);
}

/**
 * Sends a program's dump to the oracle, then again with one changed bit. The oracle must accept the first and find the wrong byte in
 * the second. Returns the result as a sentence.
 */
export async function examineDamage(
  tally: Tally,
  draws: Draws,
  origin: string,
  program: string,
  scenario: Scenario,
): Promise<string> {
  const checker = new RemoteChecker(origin);
  const timed = { program, timeoutMilliseconds: TIMEOUT_MILLISECONDS, required: [], without: [] };
  const output = await runProgram(timed, `${scenario.flags} --dump`);
  const dump = output.kind === "output" ? output.stdout : Buffer.alloc(0);
  const { verdict } = await checker.onDump(scenario, dump, "place");
  const what = `${program} ${scenario.flags} --dump`;
  if (!tally.check(verdict === "match", `${what}: ${verdict}`)) return "wrong without damage";

  const offset = draws.below(dump.length);
  const damaged = Uint8Array.from(dump);
  damaged[offset] = (damaged[offset] as number) ^ 1;
  const { first_divergence: found } = await checker.onDump(scenario, damaged, "place");
  const place = found === null ? "nothing" : `byte ${found.offset}, ${found.field}`;
  const isFound = found?.offset === offset;
  tally.check(isFound, `${what}, byte ${offset} changed: the oracle finds ${place}`);
  return `byte ${offset} changed, ${isFound ? "found" : "NOT FOUND but"} ${place}`;
}
