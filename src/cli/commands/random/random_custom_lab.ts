import { basename, resolve } from "node:path";
import { LIMITS } from "../../../base/limits.ts";
import { recordingProgram } from "../../../custom_labs/golden/manifest_program.ts";
import type { Exam } from "../../../exam/exam.ts";
import { renderRandomText } from "../../../exam/text/random_text.ts";
import { Draws } from "../../../labs/kernel/draws.ts";
import { findNamedFiles } from "../../../report/text_parts/printed_files.ts";
import {
  type CommandLine,
  integerOption,
  PROGRAM_OPTIONS,
  parseJobs,
  REPORT_OPTIONS,
  readCommandLine,
  requireText,
  seedOf,
} from "../../arguments/options.ts";
import { EXIT, exitCodeOf, type Invocation, UsageError } from "../../arguments/usage.ts";
import { interruptionFields } from "../../examiner/planned_runs.ts";
import { parsePrograms } from "../../examiner/program_names.ts";
import type { CustomLabContext } from "../../lab_folder/lab_context.ts";
import { createLabContext, DUMP_OPTIONS } from "../../lab_folder/lab_context.ts";
import { endOfOptions } from "../../lab_folder/lab_option.ts";
import { openLabFolder } from "../../lab_folder/open_folder.ts";
import { writeExams } from "../../output/exam_output.ts";
import { clearOutputs } from "../../output/files/clear_reports.ts";
import { checkOutputs } from "../../output/output.ts";
import { UserProgram } from "../../program/user_program.ts";
import type { Interruption } from "../../system/interruption.ts";
import { drawFlags, flagText } from "./drawn_flags.ts";
import { examOfRuns } from "./exam_of_runs.ts";
import { type FlagPattern, readPatternOf } from "./flag_pattern.ts";
import { hasNewFindings, keepFindings } from "./keep_findings.ts";
import { runRandomFlags } from "./random_runs.ts";

const OPTIONS = [
  ...([...PROGRAM_OPTIONS, "lab", "jobs", "names", "reference"] as const),
  ...(["count", "minutes", "seed", "list", "keep", "cross", "failovers"] as const),
  ...DUMP_OPTIONS,
  ...REPORT_OPTIONS,
] as const;

/**
 * `assay random` for a custom lab: compares programs with a reference on random flags. Returns
 * the exit code.
 */
export async function randomCustomLab(
  folder: string,
  call: Invocation,
  interruption: Interruption,
): Promise<number> {
  const end = endOfOptions(call.args);
  const commandLine = readCommandLine({ ...call, args: call.args.slice(0, end) }, OPTIONS, {
    repeated: ["program"],
  });
  await checkOutputs(call, commandLine);
  if (commandLine.has("failovers"))
    throw new UsageError("--failovers needs a built-in lab; a custom lab draws only your flags");
  const pattern = readPatternOf(folder, call.args.slice(end + 1));
  const draws = new Draws(seedOf(commandLine));
  if (commandLine.has("list")) return list(commandLine, pattern, draws);
  const programs = parsePrograms(commandLine);
  const namedFiles = findNamedFiles(call.args);
  const context = await openLabContext(folder, { ...commandLine, namedFiles });
  const plan = {
    context,
    reference: context.expectedDumps.reference as UserProgram,
    programs: programs.map(({ command }) => new UserProgram(command, context.programSettings)),
    pattern,
    draws,
    jobs: parseJobs(commandLine),
    ...boundsOf(commandLine, interruption),
  };
  if (commandLine.has("cross")) {
    if (commandLine.has("keep"))
      throw new UsageError("--keep needs a reference, so it can't be used with --cross");
    const { crossRandomFlags } = await import("./cross_random.ts");
    return crossRandomFlags(plan, interruption);
  }
  clearOutputs(commandLine);
  const names = programs.length > 1 ? programs.map(({ name }) => name) : [];
  const randomRuns = await runRandomFlags(plan, names);
  const exams: Exam[] = [];
  for (const i of programs.keys()) {
    exams.push(await examOfRuns(plan, randomRuns, i, commandLine.text("seed") ?? "1"));
  }
  const keeping = commandLine.has("keep")
    ? { savedCases: await keepFindings(plan, exams, interruption.runContext) }
    : { isKeepUseful: await hasNewFindings(plan, exams) };
  const named = programs.map(({ name }, i) => ({
    name,
    exam: { ...(exams[i] as Exam), ...interruptionFields(interruption) },
  }));
  writeExams(commandLine, named, (paint) => renderRandomText(named, keeping, paint));
  return exitCodeOf(...named.map(({ exam }) => exam));
}

function list(commandLine: CommandLine, pattern: FlagPattern, draws: Draws): number {
  const count = integerOption(commandLine, "count", 20, 1, LIMITS.random_scenarios);
  for (let i = 0; i < count; i++) process.stdout.write(`${flagText(drawFlags(pattern, draws))}\n`);
  return EXIT.match;
}

/** Reads `--count` and `--minutes`. With minutes alone, the count defaults to its maximum. */
function boundsOf(commandLine: CommandLine, interruption: Interruption) {
  const minutes = integerOption(commandLine, "minutes", null, 1, 1_440);
  const usual = minutes === null ? 1_000 : LIMITS.random_scenarios;
  const until = minutes === null ? Number.POSITIVE_INFINITY : performance.now() + minutes * 60_000;
  return {
    count: integerOption(commandLine, "count", usual, 1, LIMITS.random_scenarios),
    isOver: () => interruption.isOver || performance.now() > until,
    isInterrupted: () => interruption.isOver,
  };
}

/** Opens the lab for its layout and settings, ignoring its cases. */
async function openLabContext(folder: string, commandLine: CommandLine): Promise<CustomLabContext> {
  const lab = await openLabFolder(folder, () => []);
  const recordedBy = recordingProgram(lab.manifest?.program);
  const hint = recordedBy
    ? `, such as ${JSON.stringify(recordedBy)}, which wrote the recorded dumps`
    : "";
  const expected = `the reference program of ${basename(resolve(folder))}${hint}`;
  if (!commandLine.has("cross")) requireText(commandLine, "reference", expected);
  return createLabContext(commandLine, folder, lab, true);
}
