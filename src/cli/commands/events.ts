import { quotedLines } from "../../base/text/error_output.ts";
import { type EventRange, streamEventLog } from "../../diagnose/events/events_of_run.ts";
import { buildSettingsFields } from "../../exam/executions/capabilities.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { ReportSummary } from "../../report/report_summary.ts";
import { type EventsReport, renderEventsReport } from "../../report/runs/events_report.ts";
import { summarizeRunLog } from "../../report/suggested_steps.ts";
import {
  type CommandLine,
  loadLabOption,
  PROGRAM_OPTIONS,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../arguments/options.ts";
import { EXIT, type Invocation, notice, UsageError } from "../arguments/usage.ts";
import { checkProgramEvents } from "../examiner/simulated/first_event.ts";
import { checkOutputs, type Renderers, writeAll, writeFormats } from "../output/output.ts";
import { eventRangeOf } from "../program/event_range.ts";
import { programOf } from "../program/program_command.ts";
import { checkScenarioFlags, invocationFields, settingsOf } from "../program/program_settings.ts";

const RENDERERS: Renderers<[Scenario, EventsReport, isDetailed: boolean, ReportSummary]> = {
  text: renderEventsReport,
  json: (_, report) => `${JSON.stringify(report, null, 2)}\n`,
};

export async function run(call: Invocation): Promise<number> {
  const commandLine = await readScenarioCommandLine(call, [
    ...PROGRAM_OPTIONS,
    "from",
    "until",
    "details",
    "format",
    "output",
  ]);
  await checkOutputs(call, commandLine, RENDERERS);
  const scenario = await resolveScenarioFlags(commandLine, await loadLabOption(commandLine));
  const range = eventRangeOf(scenario, commandLine.text("from"), commandLine.text("until"), "--");
  if (commandLine.text("program") !== undefined)
    return compareProgramEvents(commandLine, scenario, range);
  writeAll(commandLine, () => streamEventLog(scenario, range));
  return EXIT.match;
}

async function compareProgramEvents(
  commandLine: CommandLine,
  scenario: Scenario,
  range: EventRange,
): Promise<number> {
  const timed = { ...settingsOf(commandLine, scenario.lab), program: programOf(commandLine) };
  checkScenarioFlags(scenario, timed);
  if (timed.without.includes("events")) {
    throw new UsageError("--without events leaves nothing to compare; use assay bisect");
  }
  const report = await checkProgramEvents(timed, scenario, range);
  if ("trouble" in report) {
    const { message, stderr } = report.trouble;
    notice([`assay events: with --events, ${message}`, ...quotedLines(stderr)].join("\n"));
    return EXIT.noVerdict;
  }
  const examined = {
    ...invocationFields(commandLine),
    ...buildSettingsFields(timed),
    lab: scenario.lab.id,
    program: timed.program,
  };
  const summary = summarizeRunLog(report, "events", true, examined);
  writeFormats(commandLine, RENDERERS, scenario, report, commandLine.has("details"), summary);
  return report.verdict === "match" ? EXIT.match : EXIT.divergence;
}
