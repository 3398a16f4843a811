import * as fc from "fast-check";
import { expect, test } from "vitest";
import { examineAll, planProgram } from "../../../src/cli/examiner/examine.ts";
import { customLabPlanner } from "../../../src/cli/examiner/planned_runs.ts";
import { examinerOf } from "../../../src/cli/examiner/simulated/examine_scenario.ts";
import { stateOracleOf } from "../../../src/cli/oracles/oracles.ts";
import { DigestChecker } from "../../../src/cli/program/digest_checker.ts";
import { LocalChecker } from "../../../src/engine/local_checker.ts";
import { CASES, offeredBy, programs } from "../../exam/verdict/drawn_program.ts";
import {
  answersOf,
  byJob,
  cases,
  comparedInPass,
  outcomesOf,
} from "../../exam/verdict/drawn_suite.ts";
import { script, temporaryFolder } from "../support.ts";

const folder = temporaryFolder();

const octal = (text) => [...Buffer.from(text)].map((byte) => `\\${byte.toString(8)}`).join("");

async function byExam(answers) {
  const branches = [...answers].map(
    ([args, { code, stdout, stderr }]) =>
      `"${args}") printf '${octal(stdout)}'; printf %s "${stderr.replaceAll('"', '\\"')}" >&2; exit ${code} ;;`,
  );
  const program = script(folder, "drawn.sh", `case "$*" in\n${branches.join("\n")}\nesac`);
  const timed = { program, timeoutMilliseconds: 600_000, without: [] };
  const digestChecker = new DigestChecker(timed, stateOracleOf(undefined));
  const { run } = examinerOf({ ...timed, checker: new LocalChecker(), digestChecker });
  const planned = await planProgram({ run }, customLabPlanner(cases), { jobs: 2 });
  const [{ results, tally }] = await examineAll([planned], cases, { jobs: 2 });
  return { verdicts: results.map(({ result }) => result), tally };
}

test("an exam passes every correct program and no wrong one, and agrees with the job on each case", async () => {
  const property = fc.property(programs, async (program) => {
    const answers = answersOf(program);
    const [exam, job] = [await byExam(answers), await byJob(answers)];
    const offered = offeredBy(program);
    // An exam requires the hash. Only the curl job accepts a dump instead.
    expect(comparedInPass(exam)).toEqual(offered?.includes("hash") ? offered : null);
    if (job.tally.compared.hash < CASES) return;
    // Only compare pass or fail for digests: the job parses just the first ones, so it reports
    // later malformed digests as wrong.
    const comparable = (result) =>
      outcomesOf(result).map((outcome, i) =>
        job.verdicts[i].listing ? outcome === "passed" : outcome,
      );
    expect([comparable(exam), exam.tally.capabilities]).toEqual([
      comparable(job),
      job.tally.capabilities,
    ]);
  });
  await fc.assert(property, { seed: 2, numRuns: 100 });
});
