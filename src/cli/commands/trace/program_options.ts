import { LIMITS } from "../../../base/limits.ts";
import type { StepRange } from "../../../labs/digests/digests.ts";
import type { DumpTrace, Scenario } from "../../../labs/lab.ts";
import { listDumpedSteps } from "../../../labs/trace/dumped_rows.ts";
import type { TraceSelection } from "../../../labs/trace/lines.ts";
import { type CommandLine, parseJobs } from "../../arguments/options.ts";
import { UsageError } from "../../arguments/usage.ts";
import { programEnvironment, type TimedProgram } from "../../program/program.ts";
import { programOf } from "../../program/program_command.ts";
import { checkScenarioFlags, settingsOf } from "../../program/program_settings.ts";

/** A trace of a user's program, as the command line asks for it. */
export interface ProgramTrace {
  readonly timed: TimedProgram;
  readonly scenario: Scenario;
  readonly dumpTrace: DumpTrace;
  readonly range: StepRange;
  readonly jobs: number;
}

/** Throws a UsageError if dumps can't give this trace. Doesn't run the program. */
export function readProgramTrace(
  commandLine: CommandLine,
  scenario: Scenario,
  range: StepRange,
  selection: TraceSelection,
): ProgramTrace {
  const { lab } = scenario;
  const { dump_trace: dumpTrace, scope, step_name } = lab;
  if (dumpTrace === undefined) {
    throw new UsageError(
      `--program doesn't work with ${lab.id}, whose dump doesn't show every ${scope.row_name}; use assay bisect`,
    );
  }
  rejectUndumpedState(commandLine, selection);
  const settings = settingsOf(commandLine, lab);
  if (settings.without.includes("dump")) {
    throw new UsageError("--without dump leaves nothing to show, because a trace needs --dump");
  }
  checkScenarioFlags(scenario, settings);
  const runs = listDumpedSteps(range).length;
  if (runs > LIMITS.trace_runs) {
    throw new UsageError(
      `this trace needs ${runs} runs of the program, but the limit is ${LIMITS.trace_runs}; select fewer ${step_name}s with --from and --until`,
    );
  }
  const program = programOf(commandLine);
  const timed = { ...settings, program, environment: { ...programEnvironment() } };
  return { timed, scenario, dumpTrace, range, jobs: parseJobs(commandLine) };
}

function rejectUndumpedState(commandLine: CommandLine, { events, fields }: TraceSelection): void {
  const reject = (option: string, needs: string): never => {
    throw new UsageError(`${option} can't be combined with --program: ${needs}`);
  };
  if (events) reject("--events", "a dump holds no events; use assay events --program");
  if (fields === "all") reject("--fields all", "it adds the state that a dump leaves out");
  if (commandLine.outputs.some(({ format }) => format === "svg")) {
    reject("--format svg", "the diagram shows messages, which a dump doesn't hold");
  }
  if (commandLine.text("mark") !== undefined) {
    reject("--mark", "it applies to the diagram, whose messages a dump doesn't hold");
  }
}
