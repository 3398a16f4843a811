import { Problem } from "../../../base/errors.ts";
import { DivergenceFinder } from "../../../exam/divergence/divergence_finder.ts";
import type { ProgramProbe } from "../../../exam/divergence/program_probe.ts";
import type { WrongRun } from "../../../exam/divergence/wrong_runs.ts";
import type { Capabilities, FlagSettings } from "../../../exam/executions/capabilities.ts";
import { isBinary } from "../../../exam/executions/unsupported_flags.ts";
import { OracleError } from "../../arguments/usage.ts";
import { lacksFlag } from "../../program/collect_scenario.ts";
import { hashProbeOf } from "../../program/hash_probe.ts";
import { runProgram } from "../../program/program.ts";
import type { ExamConfig } from "./examine_scenario.ts";
import { firstEventIn } from "./first_event.ts";

/** Finds where failing runs first diverge, by rerunning the program. */
export class DivergenceSearch extends DivergenceFinder {
  private readonly limit: { shouldContinue: () => boolean };

  constructor(examConfig: ExamConfig, capabilities: Capabilities) {
    const limit = { shouldContinue: () => true };
    super(
      probeOf(examConfig, () => limit.shouldContinue()),
      capabilities,
    );
    this.limit = limit;
  }

  /** Runs the same search as for the curl job, limited by `shouldContinue`. */
  searchExam(
    wrong: readonly WrongRun[],
    settings: FlagSettings,
    shouldContinue: () => boolean,
  ): Promise<void> {
    this.limit.shouldContinue = shouldContinue;
    return this.searchSuite(wrong, settings);
  }
}

function probeOf(examConfig: ExamConfig, shouldContinue: () => boolean): ProgramProbe {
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
