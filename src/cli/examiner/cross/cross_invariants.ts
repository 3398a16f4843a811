import { SharedInvariants } from "../../../exam/cross/shared_invariants.ts";
import { lacks } from "../../../exam/executions/capabilities.ts";
import { knownCapabilities, type SuiteTally } from "../../../exam/verdict/decide_suite.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { UsageError } from "../../arguments/usage.ts";
import { runProgram } from "../../program/program.ts";
import type { ProgramSettings } from "../../program/program_settings.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { SuiteCase } from "../cases.ts";
import { formatScenarioCommand } from "../simulated/examine_scenario.ts";
import type { InvariantChecker } from "./cross_lab.ts";

/** Supplies the engine's invariant check with the programs' dumps. */
export function createInvariantChecker(
  settings: ProgramSettings,
  interruption: Interruption,
): InvariantChecker<SuiteCase> {
  const invariants = new SharedInvariants();
  return ({ scenario }, result, runs) => {
    const sources = runs.map(({ program: { command: program }, ...run }) => ({
      ...run,
      dumpCommand: `${formatScenarioCommand(program, scenario)} --dump`,
      async execute() {
        if (interruption.isOver) return null;
        const execution = await runProgram({ ...settings, program }, `${scenario.flags} --dump`);
        return interruption.isOver ? null : execution;
      },
    }));
    return invariants.check(scenario, result, sources);
  };
}

/** With --invariants, throws a UsageError once every program is known to lack --dump. */
export function requireDumpSupport(
  commandLine: CommandLine,
  programs: readonly { readonly tally: SuiteTally }[],
): void {
  if (!commandLine.has("invariants")) return;
  if (programs.some(({ tally }) => tally.without.includes("dump")))
    throw new UsageError("--invariants needs a dump, so it can't be used with --without dump");
  if (programs.every(({ tally }) => lacks(knownCapabilities(tally), "dump")))
    throw new UsageError("--invariants needs a dump; add --dump to at least one of the programs");
}
