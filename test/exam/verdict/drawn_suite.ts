import { digestText } from "../../../src/custom_labs/golden/digest_list.ts";
import { simulatedLab } from "../../../src/engine/local_checker.ts";
import { ScenarioReader } from "../../../src/exam/curl_job/scenario_outputs.ts";
import { EVERY_OUTPUT } from "../../../src/exam/plan/plan_suite.ts";
import { casesOf } from "../../../src/exam/plan/suite_case.ts";
import { decideSuite, EMPTY_TALLY } from "../../../src/exam/verdict/decide_suite.ts";
import { basicScenarios } from "../../../src/labs/define.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { playJob } from "../curl_job/played_job.ts";
import { answerOf, CASES } from "./drawn_program.ts";

const scenarios = basicScenarios(kv)
  .filter(({ parameters }) => Number(parameters.ops) > 2)
  .sort((a, b) => Number(a.parameters.ops) - Number(b.parameters.ops))
  .slice(0, CASES);
export const cases = casesOf(kv, { scenarios });
const RIGHT = await Promise.all(
  cases.map(async ({ scenario }) => ({
    hash: Buffer.from(scenario.listed.sha256),
    dump: Buffer.from((await simulatedLab(kv).dumpOf(scenario)).dump),
    digests: Buffer.from(digestText(await simulatedLab(kv).digestsOf(scenario))),
  })),
);

/** Maps each command line to the program's output. */
export function answersOf(program) {
  const entries = cases.flatMap(({ scenario }, i) =>
    ["hash", "dump", "digests", "no-such-flag"].map((name) => {
      const flag = name === "hash" ? "" : `--${name}`;
      const args = `${scenario.flags} ${flag}`.trim();
      const question = { flag, args, right: RIGHT[i][name], hash: RIGHT[i].hash };
      return [args, answerOf(program, program[name]?.[i] ?? "like an unknown flag", question)];
    }),
  );
  return new Map(entries);
}

export async function byJob(answers, required: string[] = [], plan = EVERY_OUTPUT) {
  const { result, requests } = await playJob(
    (flags) => answers.get(flags),
    (posted) =>
      new ScenarioReader({ posted }, cases, []).readAll(
        new Map(cases.map((testCase) => [testCase, plan])),
      ),
  );
  const outputs = result.map((caseResult) => caseResult.outputs);
  return { ...decideSuite(outputs, { ...EMPTY_TALLY, required }), outputs, requests };
}

export const outcomesOf = ({ verdicts }) => verdicts.map(({ outcome }) => outcome);

export function comparedInPass(result) {
  if (outcomesOf(result).some((outcome) => outcome !== "passed")) return null;
  return ["hash", "dump", "digests"].filter((name) => result.tally.compared[name] === CASES);
}
