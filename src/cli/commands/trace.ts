import type { Scenario } from "../../labs/lab.ts";
import { traceOf } from "../../labs/trace/lines.ts";
import { defaultWindow, windowOf } from "../../labs/trace/window.ts";
import { diagram } from "../../report/runs/diagram.ts";
import { traceAsText, traceLineAsJson } from "../../report/runs/trace_text.ts";
import {
  type CommandLine,
  integerOption,
  labOf,
  readScenarioCommandLine,
  scenarioOf,
} from "../options.ts";
import { checkOutputs, type Renderers, writeFormats } from "../output.ts";
import { eventRangeOf } from "../program/event_range.ts";
import { EXIT, type Invocation, UsageError } from "../usage.ts";

export const help = `assay trace --lab LAB (--scenario ID | parameters) [options]

Shows what a correct run does: the state of every node after each tick (operation).

  --from T, --until T   from tick T, up to before tick T (default: the whole run)
  --step N              every N-th tick
  --changes             only ticks that change something; * marks the nodes that change
  --events              also messages, timers and proposals
  --fields all          also what no dump shows: votes, deadlines, acknowledgements, waiting messages
  --format F            text (a table), ndjson, or svg: a drawing of a few ticks
  --mark T              mark tick T in the drawing, and draw the ticks around it
  --output FILE         one after each --format; one format may go to standard output
`;

const RENDERERS: Renderers<[Scenario, CommandLine]> = {
  text: (scenario, line) => traceAsText(scenario.lab, linesOf(scenario, line)),
  ndjson: (scenario, line) =>
    linesOf(scenario, line)
      .map((traceLine) => `${traceLineAsJson(scenario.lab, traceLine)}\n`)
      .join(""),
  svg: (scenario, line) => {
    const mark = integerOption(line, "mark", null, 0, scenario.steps - 1);
    const { from, until } = eventRangeOf(
      scenario,
      line.text("from"),
      line.text("until"),
      "--",
      (bounds) => defaultWindow(scenario, bounds, mark),
    );
    return diagram(scenario, windowOf(scenario, from, until), mark);
  },
};

export async function run(call: Invocation): Promise<number> {
  const optionNames = ["from", "until", "step", "mark", "changes", "events", "fields"] as const;
  const line = await readScenarioCommandLine(call, [...optionNames, "format", "output"]);
  await checkOutputs(call, line, RENDERERS);
  writeFormats(line, RENDERERS, await scenarioOf(line, await labOf(line)), line);
  return EXIT.match;
}

function linesOf(scenario: Scenario, line: CommandLine) {
  const bounds = eventRangeOf(scenario, line.text("from"), line.text("until"), "--");
  const range = { ...bounds, stride: integerOption(line, "step", 1, 1, 0xffff_ffff) };
  const fields = line.text("fields") ?? "scope";
  if (fields !== "scope" && fields !== "all") {
    throw new UsageError(`--fields is ${JSON.stringify(fields)}; expected scope or all`);
  }
  const selection = { changes: line.has("changes"), events: line.has("events"), fields } as const;
  return [...traceOf(scenario, range, selection)];
}
