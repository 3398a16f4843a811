import type { StepRange } from "../../../labs/digests/digests.ts";
import type { Scenario } from "../../../labs/lab.ts";
import { type TraceLine, type TraceSelection, traceOf } from "../../../labs/trace/lines.ts";
import { defaultWindow, windowOf } from "../../../labs/trace/window.ts";
import { diagram } from "../../../report/runs/diagram.ts";
import { traceAsText, traceLineAsJson } from "../../../report/runs/trace_text.ts";
import {
  type CommandLine,
  integerOption,
  loadLabOption,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../../arguments/options.ts";
import { EXIT, type Invocation, UsageError } from "../../arguments/usage.ts";
import { checkOutputs, type Renderers, writeFormats } from "../../output/output.ts";
import { eventRangeOf } from "../../program/event_range.ts";
import { interruptible } from "../../system/interruption.ts";
import { readProgramTrace } from "./program_options.ts";
import { showProgramTrace } from "./show_program.ts";

const RENDERERS: Renderers<[Scenario, CommandLine]> = {
  text: (scenario, commandLine) => traceAsText(scenario.lab, linesOf(scenario, commandLine)),
  ndjson: (scenario, commandLine) =>
    linesOf(scenario, commandLine)
      .map((traceLine) => `${traceLineAsJson(scenario.lab, traceLine)}\n`)
      .join(""),
  svg: (scenario, commandLine) => {
    const mark = integerOption(commandLine, "mark", null, 0, scenario.steps - 1);
    const { from, until } = eventRangeOf(
      scenario,
      commandLine.text("from"),
      commandLine.text("until"),
      "--",
      (bounds) => defaultWindow(scenario, bounds, mark),
    );
    return diagram(scenario, windowOf(scenario, from, until), mark);
  },
};

/** The options that say how to run a program. */
const RUNNER_OPTIONS = ["timeout", "without", "jobs"] as const;

export async function run(call: Invocation): Promise<number> {
  const optionNames = ["from", "until", "step", "mark", "changes", "events", "fields"] as const;
  const commandLine = await readScenarioCommandLine(call, [
    ...optionNames,
    "program",
    ...RUNNER_OPTIONS,
    "format",
    "output",
  ]);
  await checkOutputs(call, commandLine, RENDERERS);
  const scenario = await resolveScenarioFlags(commandLine, await loadLabOption(commandLine));
  if (commandLine.text("program") !== undefined) {
    const range = readRange(scenario, commandLine);
    const trace = readProgramTrace(commandLine, scenario, range, readSelection(commandLine));
    return interruptible((_, interruption) => showProgramTrace(commandLine, trace, interruption))(
      call,
    );
  }
  const unused = RUNNER_OPTIONS.find((name) => commandLine.all(name).length > 0);
  if (unused !== undefined) throw new UsageError(`--${unused} needs --program`);
  writeFormats(commandLine, RENDERERS, scenario, commandLine);
  return EXIT.match;
}

function linesOf(scenario: Scenario, commandLine: CommandLine): TraceLine[] {
  return traceOf(scenario, readRange(scenario, commandLine), readSelection(commandLine));
}

function readRange(scenario: Scenario, commandLine: CommandLine): StepRange {
  const bounds = eventRangeOf(scenario, commandLine.text("from"), commandLine.text("until"), "--");
  return { ...bounds, stride: integerOption(commandLine, "step", 1, 1, 0xffff_ffff) };
}

function readSelection(commandLine: CommandLine): TraceSelection {
  const fields = commandLine.text("fields") ?? "scope";
  if (fields !== "scope" && fields !== "all") {
    throw new UsageError(`--fields is ${JSON.stringify(fields)}; expected scope or all`);
  }
  return { changes: commandLine.has("changes"), events: commandLine.has("events"), fields };
}
