import { BISECTION } from "../../../exam/answer/exam_commands.ts";
import type { Exam } from "../../../exam/exam.ts";
import { buildSettingsFields } from "../../../exam/executions/capabilities.ts";
import { renderExamText } from "../../../exam/text/exam_text.ts";
import { buildExam } from "../../../exam/verdict/exam_of.ts";
import { UNPAINTED } from "../../../report/text_parts/labelled.ts";
import {
  type CommandLine,
  loadLabOption,
  PROGRAM_OPTIONS,
  REPORT_OPTIONS,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../../arguments/options.ts";
import { exitCodeOf, type Invocation, UsageError } from "../../arguments/usage.ts";
import { buildExamConfig, oracleVersions } from "../../examiner/simulated/examine_scenario.ts";
import { findLabFolder } from "../../lab_folder/lab_option.ts";
import { checkerOf, stateOracleOf } from "../../oracles/oracles.ts";
import { findArtifact } from "../../output/artifact.ts";
import { writeOutputs } from "../../output/exam_output.ts";
import { checkOutputs } from "../../output/output.ts";
import { lacksDumpAfter } from "../../program/collect_scenario.ts";
import { programOf } from "../../program/program_command.ts";
import {
  checkScenarioFlags,
  invocationFields,
  settingsOf,
} from "../../program/program_settings.ts";
import { UserProgram } from "../../program/user_program.ts";
import { PAUSING_CONTEXT } from "../../system/interruption.ts";
import { bisectByShorterRuns } from "./bisect_shorter_runs.ts";
import { SimulatedSteps } from "./bisect_simulated.ts";
import { type BisectResult, bisectCase } from "./bisection.ts";

export async function run(call: Invocation): Promise<number> {
  const folder = findLabFolder(call.args);
  if (folder === null) return bisectSimulatedLab(call);
  const { selectedCase, DUMP_OPTIONS, folderInfoOf, readLabContext } = await import(
    "../../lab_folder/lab_context.ts"
  );
  const { bisectCustomLab } = await import("./bisect_custom_lab.ts");
  const { customLabVersions } = await import("../../../custom_labs/check/check_custom.ts");
  const context = await readLabContext(folder, call, [
    ...PROGRAM_OPTIONS,
    "steps",
    "budget",
    ...DUMP_OPTIONS,
    ...REPORT_OPTIONS,
  ]);
  const { commandLine, lab } = context;
  await checkOutputs(call, commandLine);
  if (lab.hasInputs)
    throw new UsageError(`${lab.id}'s cases are input files, which have no steps; use assay exam`);
  const program = new UserProgram(programOf(commandLine), context.programSettings);
  const testCase = selectedCase(context);
  const bisection = await bisectCustomLab(context, program, testCase);
  return write(commandLine, lab.id, testCase.name, bisection, {
    ...buildSettingsFields(context.programSettings),
    folder: folderInfoOf(context),
    versions: customLabVersions(lab),
  });
}

async function bisectSimulatedLab(call: Invocation): Promise<number> {
  const commandLine = await readScenarioCommandLine(call, [
    ...PROGRAM_OPTIONS,
    "endpoint",
    ...REPORT_OPTIONS,
  ]);
  await checkOutputs(call, commandLine);
  const lab = await loadLabOption(commandLine);
  const timed = { ...settingsOf(commandLine, lab), program: programOf(commandLine) };
  const scenario = await resolveScenarioFlags(commandLine, lab);
  checkScenarioFlags(scenario, timed);
  if (scenario.steps === 0) throw new UsageError(`the run has no ${lab.step_name}s to bisect`);
  const target = {
    ...buildExamConfig(commandLine, timed, await checkerOf(commandLine, PAUSING_CONTEXT)),
    oracle: stateOracleOf(commandLine.text("endpoint"), PAUSING_CONTEXT),
  };
  const bisection = (await lacksDumpAfter(target, scenario))
    ? await bisectByShorterRuns(target, scenario)
    : await bisectCase(new SimulatedSteps(target, scenario));
  const name = scenario.listed?.id ?? "scenario";
  return write(commandLine, lab.id, name, bisection, {
    ...buildSettingsFields(timed),
    versions: await oracleVersions([bisection], lab),
  });
}

/** Writes the result as an exam of one case. Returns the exit code. */
function write(
  commandLine: CommandLine,
  lab: string,
  name: string,
  { text, ...bisection }: BisectResult,
  { versions, ...more }: Pick<Exam, "versions" | "without" | "folder">,
): number {
  const program = programOf(commandLine);
  const facts = { ...invocationFields(commandLine), program, lab, suite: BISECTION, versions };
  const result = { name: `${lab}/${name}`, seconds: null, ...bisection };
  const exam = buildExam(facts, [result], [], { ...more, artifact: findArtifact(program) });
  // The other formats show this text, with or without --details.
  const answer = text?.(UNPAINTED, false, { bisected: exam, hidesDetailsHints: true });
  writeOutputs(
    commandLine,
    { ...exam, ...(answer && { answer }) },
    (paint, isDetailed) =>
      text?.(paint, isDetailed, { bisected: exam }) ?? renderExamText(exam, { paint, isDetailed }),
  );
  return exitCodeOf(exam);
}
