import type { Scenario } from "../../labs/lab.ts";
import { traceOf } from "../../labs/trace/lines.ts";
import { defaultWindow, windowOf } from "../../labs/trace/window.ts";
import { diagram } from "../../report/runs/diagram.ts";
import { traceAsText, traceLineAsJson } from "../../report/runs/trace_text.ts";
import {
  type CommandLine,
  integerOption,
  loadLabOption,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../options.ts";
import { checkOutputs, type Renderers, writeFormats } from "../output.ts";
import { eventRangeOf } from "../program/event_range.ts";
import { EXIT, type Invocation, UsageError } from "../usage.ts";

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

export async function run(call: Invocation): Promise<number> {
  const optionNames = ["from", "until", "step", "mark", "changes", "events", "fields"] as const;
  const commandLine = await readScenarioCommandLine(call, [...optionNames, "format", "output"]);
  await checkOutputs(call, commandLine, RENDERERS);
  writeFormats(
    commandLine,
    RENDERERS,
    await resolveScenarioFlags(commandLine, await loadLabOption(commandLine)),
    commandLine,
  );
  return EXIT.match;
}

function linesOf(scenario: Scenario, commandLine: CommandLine) {
  const bounds = eventRangeOf(scenario, commandLine.text("from"), commandLine.text("until"), "--");
  const range = { ...bounds, stride: integerOption(commandLine, "step", 1, 1, 0xffff_ffff) };
  const fields = commandLine.text("fields") ?? "scope";
  if (fields !== "scope" && fields !== "all") {
    throw new UsageError(`--fields is ${JSON.stringify(fields)}; expected scope or all`);
  }
  const selection = {
    changes: commandLine.has("changes"),
    events: commandLine.has("events"),
    fields,
  } as const;
  return [...traceOf(scenario, range, selection)];
}
