import { LIMITS } from "../../../base/limits.ts";
import { remarkBlocks } from "../../../exam/answer/advice/advice.ts";
import { formatCaseCommand, totalsLine } from "../../../exam/answer/case_summary.ts";
import { isBad } from "../../../exam/case_facts.ts";
import type { Exam } from "../../../exam/exam.ts";
import { caveatLines, failureLines, renderExamText } from "../../../exam/text/exam_text.ts";
import { knownCapabilities, summarizeTally } from "../../../exam/verdict/decide_suite.ts";
import { buildExam } from "../../../exam/verdict/exam_of.ts";
import { listExamFailures } from "../../../exam/verdict/exam_status.ts";
import { Draws } from "../../../labs/kernel/draws.ts";
import { renderBlocks } from "../../../report/text_parts/block.ts";
import type { Paint } from "../../../report/text_parts/labelled.ts";
import { paragraphs } from "../../../report/text_parts/labelled.ts";
import {
  integerOption,
  loadLabOption,
  parseJobs,
  REPORT_OPTIONS,
  RUN_OPTIONS,
  readCommandLine,
  seedOf,
} from "../../arguments/options.ts";
import { exitCodeOf } from "../../arguments/usage.ts";
import type { SuiteCase } from "../../examiner/cases.ts";
import { examineAll, type ProgramResults, planProgram } from "../../examiner/examine.ts";
import { interruptionFields } from "../../examiner/planned_runs.ts";
import { shrinkAndConclude } from "../../examiner/simulated/conclude_shrunk.ts";
import { buildExamConfig, examinerOf } from "../../examiner/simulated/examine_scenario.ts";
import { requireFailoverFlag, requireFailoverPlan } from "../../examiner/simulated/failovers.ts";
import { createShrinker, shrinkFailure } from "../../examiner/simulated/shrink.ts";
import { findLabFolder } from "../../lab_folder/lab_option.ts";
import { checkerOf } from "../../oracles/oracles.ts";
import { findArtifact } from "../../output/artifact.ts";
import { writeOutputs } from "../../output/exam_output.ts";
import { clearOutputs, clearStaleReports } from "../../output/files/clear_reports.ts";
import { checkOutputs } from "../../output/output.ts";
import { createFirstFailureLogger } from "../../output/progress.ts";
import { programOf } from "../../program/program_command.ts";
import { invocationFields, settingsOf } from "../../program/program_settings.ts";
import { interruptible } from "../../system/interruption.ts";
import { notesOnUndrawnFlags, randomPlanner } from "./random_planner.ts";

export const hasProgress = true;

export const run = interruptible(async (call, interruption) => {
  await clearStaleReports(call.args);
  const folder = findLabFolder(call.args);
  if (folder !== null) {
    const { randomCustomLab } = await import("./random_custom_lab.ts");
    return randomCustomLab(folder, call, interruption);
  }
  const optionNames = [
    ...RUN_OPTIONS,
    "count",
    "seed",
    "failovers",
    "cross",
    ...REPORT_OPTIONS,
  ] as const;
  const commandLine = call.args.includes("--cross")
    ? readCommandLine(call, [...optionNames, "names"], { repeated: ["program"] })
    : readCommandLine(call, optionNames);
  await checkOutputs(call, commandLine);
  const lab = await loadLabOption(commandLine);
  const program = programOf(commandLine);
  const count = integerOption(commandLine, "count", 1000, 1, LIMITS.random_scenarios);
  const settings = settingsOf(commandLine, lab);
  const failovers = commandLine.has("failovers") ? requireFailoverPlan(lab, settings) : null;
  const seed = commandLine.text("seed") ?? "1";
  const suite = `random --count ${count} --seed ${seed}${failovers ? " --failovers" : ""}`;
  const draws = new Draws(seedOf(commandLine));
  const planner = await randomPlanner(lab, draws, count, settings, failovers);
  if (commandLine.has("cross")) {
    const { crossRandomScenarios } = await import("./cross_random.ts");
    return crossRandomScenarios(
      lab,
      commandLine,
      settings,
      { suite, planner, failovers },
      interruption,
    );
  }
  const examConfig = buildExamConfig(
    commandLine,
    { ...settings, program },
    await checkerOf(commandLine),
  );
  const jobs = parseJobs(commandLine);

  clearOutputs(commandLine);
  const planned = await planProgram(examinerOf(examConfig), planner, { jobs, interruption });
  if (failovers) requireFailoverFlag(failovers, planned.before.probeResults, "your program");
  const scenarios = [...planned.plan.keys()];
  const schedule = { jobs, interruption, onRow: createFirstFailureLogger("random") };
  const [examined] = await examineAll([planned], scenarios, schedule);
  const { results, tally } = examined as ProgramResults<SuiteCase>;
  const shrinker = createShrinker(examConfig, interruption, ({ testCase, result }) =>
    shrinkFailure(examConfig, testCase, result, () => !interruption.isOver, failovers),
  );
  const { versions, cases, ...findings } = await shrinkAndConclude(
    { lab, examConfig, capabilities: knownCapabilities(tally), jobs, interruption },
    results,
    shrinker,
  );
  const facts = { ...invocationFields(commandLine), program, lab: lab.id, suite, versions };
  const counted = summarizeTally(tally);
  const notes = [
    ...(counted.notes ?? []),
    ...notesOnUndrawnFlags(tally.probeResults, settings, "your program"),
  ];
  const exam = buildExam(facts, cases, [], {
    ...counted,
    ...(notes.length > 0 && { notes }),
    ...findings,
    artifact: findArtifact(program),
    not_run: scenarios.length - cases.length,
    ...interruptionFields(interruption, planned.runner),
  });
  writeOutputs(commandLine, exam, (paint, isDetailed) => renderRandomText(exam, paint, isDetailed));
  return exitCodeOf(exam);
});

/**
 * Like the text of an exam, but omits passed cases. --details also lists the commands that
 * reproduce the failures.
 */
function renderRandomText(exam: Exam, paint: Paint, isDetailed = false): string {
  const bad = exam.cases.filter(({ outcome }) => isBad(outcome));
  if (bad.length === 0)
    return paragraphs([
      failureLines(listExamFailures(exam), paint),
      caveatLines(exam, paint),
      renderBlocks(remarkBlocks(exam), { paint }),
      [totalsLine(exam)],
    ]);
  const { dump_file } = exam;
  const lines = bad.map(
    (failure) => `  ${failure.name}  ${formatCaseCommand({ ...failure, dump_file })}`,
  );
  const commands = isDetailed ? ["reproduce", ...lines] : [];
  return renderExamText({ ...exam, cases: bad }, { paint, isDetailed }, commands);
}
