import { SMALL_BUDGET } from "../../scripts/support/small_budget.ts";
import { YieldCounter } from "../../src/base/work.ts";
import { expected } from "../../src/engine/expected.ts";
import { verifySimulatedSuite } from "../../src/exam/curl_job/simulated_suite.ts";
import { loadAutoSuite } from "../../src/exam/plan/auto_suite.ts";
import { readFlagSettings } from "../../src/exam/plan/flag_settings.ts";
import { casesOf } from "../../src/exam/plan/suite_case.ts";
import { requestSuite } from "../../src/exam/plan/suite_request.ts";
import { renderExamText } from "../../src/exam/text/exam_text.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { memoize } from "../support/memoize.ts";
import { runStore, type SimpleStore } from "../support/simple_store.ts";
import { playJob } from "./curl_job/played_job.ts";

export const AUTO = await loadAutoSuite(kv);

export function examineStore(store: SimpleStore, job = {}) {
  const run = (line: string) => runStore(store, line);
  // The job repeats some slow runs, so cache them, unless a porting bug may make them vary.
  const program = store.porting ? run : memoize(run);
  return examineProgram(kv, program, { suite: AUTO, ...job });
}

/**
 * Runs the curl job on a program, and returns its report and log. `without` omits one part of the
 * `auto` suite, and `context` overrides the oracle's settings.
 */
export async function examineProgram(
  lab,
  program,
  { suite, options = {}, without = "", context = {} },
) {
  const settings = readFlagSettings((name) => options[name], lab);
  const cases = suite.cases?.filter(({ part }) => part !== without) ?? casesOf(lab, suite);
  const request = await requestSuite(lab, suite.cases ? suite : null, cases, settings);
  const { result: exam } = await playJob(program, (posted) =>
    verifySimulatedSuite(lab, suite, request, {
      ...settings,
      posted,
      located: 1,
      diagnoses: true,
      origin: "http://127.0.0.1:8787",
      registry: REGISTRY,
      expectedOf: expected,
      runContext: {
        counter: new YieldCounter(),
        pause: async () => undefined,
        diagnosis_work: SMALL_BUDGET.bindings.DIAGNOSIS_WORK,
      },
      ...context,
    }),
  );
  return { exam, log: renderExamText(exam) };
}
