import { shellWord } from "../../src/base/text/shell_word.ts";
import { examineAndDiagnose } from "../../src/cli/examiner/simulated/examine_scenario.ts";
import { RemoteChecker } from "../../src/cli/oracles/remote_checker.ts";
import { FULL_EFFORT } from "../../src/cli/program/effort.ts";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import { LocalChecker } from "../../src/engine/local_checker.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { renderText } from "../../src/report/text.ts";
import type { RecordedRun } from "./recorded.ts";
import { runBatch } from "./run_batch.ts";

const JOBS = 4;
const TIMEOUT_MILLISECONDS = 60_000;

/** The runs whose recorded hash doesn't match the oracle. */
export async function oracleMismatches(
  origin: string,
  runs: readonly RecordedRun[],
): Promise<RecordedRun[]> {
  const checker = new RemoteChecker(origin);
  const verdicts = await inParallel(runs, JOBS, async ({ scenario, sha256 }) => {
    return (await checker.verify(scenario, sha256, { until: "place" })).verdict;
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

/** The text report that `assay exam` gives for a program that fails the scenario. */
export async function reportOn(program: string, scenario: Scenario): Promise<string> {
  const exam = {
    program: shellWord(program),
    checker: new LocalChecker(),
    effort: FULL_EFFORT,
    timeoutMilliseconds: TIMEOUT_MILLISECONDS,
    required: [],
    without: [],
  };
  const { report, trouble } = await examineAndDiagnose(exam, { name: "", scenario });
  return report === null ? `${trouble?.message}\n${trouble?.stderr}` : renderText(report);
}
