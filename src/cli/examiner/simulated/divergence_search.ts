import { Problem } from "../../../base/errors.ts";
import type { ProgramProbe } from "../../../exam/divergence/program_probe.ts";
import { isBinary } from "../../../exam/executions/unsupported_flags.ts";
import { OracleError } from "../../arguments/usage.ts";
import { lacksFlag } from "../../program/collect_scenario.ts";
import { hashProbeOf } from "../../program/hash_probe.ts";
import { runProgram } from "../../program/program.ts";
import type { ExamConfig } from "./examine_scenario.ts";
import { firstEventIn } from "./first_event.ts";

/** Lets a divergence finder rerun the program, as long as `shouldContinue` returns true. */
export function programProbeOf(examConfig: ExamConfig, shouldContinue = () => true): ProgramProbe {
  return {
    ...hashProbeOf(examConfig, shouldContinue),
    program: examConfig.program,
    execute: ({ flags }, flag) => runProgram(examConfig, `${flags} ${flag}`.trim()),
    firstEvent: (scenario) => firstEventIn(examConfig, scenario),
    async dump({ flags }, flag) {
      const printed = await runProgram(examConfig, `${flags} ${flag}`);
      if (printed.kind === "trouble") return null;
      return !isBinary(printed) && (await lacksFlag(examConfig, flags, flag, printed))
        ? null
        : printed.stdout;
    },
    check: (scenario, dump, until) =>
      examConfig.checker.verify(scenario, dump, { until }).catch((error) => {
        if (error instanceof OracleError || error instanceof Problem) return null;
        throw error;
      }),
  };
}
