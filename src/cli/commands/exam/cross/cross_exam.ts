import { joinList } from "../../../../base/text/lists.ts";
import { describeDifferingRuns } from "../../../../exam/cross/cross_messages.ts";
import { enforceKnownResults } from "../../../../exam/cross/known_results.ts";
import type { Case, Compared, Exam } from "../../../../exam/exam.ts";
import { buildExam, leftOutOf } from "../../../../exam/exam_of.ts";
import { buildSettingsFields } from "../../../../exam/executions/capabilities.ts";
import { renderExamText } from "../../../../exam/text/exam_text.ts";
import { isBad } from "../../../../exam/text/summary.ts";
import { classifyLargeRun } from "../../../../exam/verdict/decide_suite.ts";
import { type CommandLine, parseJobs } from "../../../arguments/options.ts";
import { exitCodeOf } from "../../../arguments/usage.ts";
import { findArtifact } from "../../../output/artifact.ts";
import { writeOutputs } from "../../../output/exam_output.ts";
import { clearOutputs } from "../../../output/files/clear_reports.ts";
import { isDetailsFlagUnavailable } from "../../../output/output.ts";
import { createFirstFailureLogger } from "../../../output/progress.ts";
import { inPhase } from "../../../output/terminal/status_line.ts";
import { invocationFields } from "../../../program/program_settings.ts";
import type { Interruption } from "../../../system/interruption.ts";
import type { NamedCase } from "../cases.ts";
import type { ExaminedLab, ResultRow } from "../examine.ts";
import {
  findBlockingFailures,
  printCorrection,
  readKnownFailing,
  updateKnownFailing,
} from "../known_failing/known_file.ts";
import { type ExamPlanner, interruptionFields } from "../planned_runs.ts";
import { markStreamOnlyFailures } from "../streamed_failures.ts";
import { CrossExaminer } from "./cross_examiner.ts";
import { explainCross } from "./cross_findings.ts";
import { requireDumpSupport } from "./cross_invariants.ts";
import type { CrossFindings } from "./cross_lab.ts";

/** `assay exam --cross`. Returns the exit code. */
export async function runCrossExam<TCase extends NamedCase>(
  lab: ExaminedLab<TCase>,
  planner: ExamPlanner<TCase>,
  interruption: Interruption,
): Promise<number> {
  const { commandLine, suite, large } = lab;
  const examiner = new CrossExaminer(await lab.crossLab(), commandLine, planner, interruption);
  const names = examiner.programs.map(({ name }) => name);
  const all = [...new Set([...lab.cases, ...planner.candidates, ...(large ? [large] : [])])];
  let known = readKnownFailing(lab, all, names);
  // Do this outside the examiner, which treats a failure as a disagreement to explain.
  const enforce = (result: Case) => enforceKnownResults(result, commandLine.has("invariants"));
  const check = (result: Case) => known?.check([enforce(result)])[0] ?? enforce(result);

  const shouldStopAfter = ([result]: ResultRow) =>
    commandLine.has("fail-fast") && isBad(check(result as Case).outcome);
  const logFailure = createFirstFailureLogger("exam");
  const onRow = ([result]: ResultRow) => logFailure([check(result as Case)]);
  const schedule = { jobs: parseJobs(commandLine), interruption, shouldStopAfter, onRow };
  clearOutputs(commandLine);
  const plan = new Map(await examiner.open(schedule));
  requireDumpSupport(commandLine, examiner.programs);
  const hasLargeRun = large && plan.delete(large);
  const results = await examiner.examineAll(plan, schedule);
  // In a suite without probes, only the cases show whether a program supports --dump.
  requireDumpSupport(commandLine, examiner.programs);
  const not_run = plan.size - results.size;
  const isLargeDue =
    hasLargeRun &&
    not_run === 0 &&
    [...results.values()].every(
      (result) => !findBlockingFailures(commandLine, known, [enforce(result)])[0],
    );
  const largeResult = isLargeDue ? await examiner.examine(large) : null;
  const large_run = large === undefined ? undefined : classifyLargeRun(largeResult);
  if (large && largeResult && large_run === "compared") results.set(large, largeResult);

  if (examiner.programs.some(({ program }) => program.hasStreamed)) {
    const examined = [...results.keys()];
    const streamed = [...results.values()].map((result) => [result]);
    const runAlone = (index: number) => examiner.examine(examined[index] as TCase);
    const marked = await markStreamOnlyFailures(commandLine, known, streamed, 0, runAlone);
    for (const [index, [result]] of marked.entries())
      results.set(examined[index] as TCase, result as Case);
  }

  const others = all.filter((testCase) => !results.has(testCase)).map(({ name }) => name);
  const rows = [...results.values()].map((result) => [enforce(result)]);
  known = updateKnownFailing(lab, known, rows, others, interruption);
  const checked = known?.apply(rows, others);
  const cases = [...results.values()].map(check);
  const suiteResults = {
    suite,
    cases,
    not_run,
    large_run,
    stale_entries: [...(checked?.stale ?? [])],
  };
  const concluded = await inPhase("finding the cause", () =>
    explainCross(examiner, results, interruption, { check }),
  );
  const code = writeCrossExam(
    commandLine,
    examiner,
    { ...suiteResults, ...concluded },
    interruption,
  );
  printCorrection(checked?.correction ?? null);
  return code;
}

type CrossResults = Pick<Exam, "suite" | "cases" | "not_run"> &
  Partial<Pick<Exam, "stale_entries"> & CrossFindings> &
  Pick<Compared, "large_run"> & { readonly isRandom?: boolean };

export function writeCrossExam<TCase extends NamedCase>(
  commandLine: CommandLine,
  examiner: CrossExaminer<TCase>,
  {
    suite,
    cases,
    not_run,
    large_run,
    notes: runNotes = [],
    stale_entries,
    cross,
    auto,
    untested_heal,
    untested_partition,
    shared_property,
    isRandom = false,
  }: CrossResults,
  interruption: Interruption,
): number {
  const { lab, programs, differingRuns } = examiner;
  const findings = examiner.findings(suite);
  const notes = [
    ...new Set([...runNotes, ...findings.notes, ...differingRuns.map(describeDifferingRuns)]),
  ];
  const ignored_flags = programs.flatMap(({ name, ignored }) =>
    ignored?.ignored_flags ? { name, flags: ignored.ignored_flags } : [],
  );
  const program = joinList(programs.map(({ name }) => name));
  const facts = {
    program,
    lab: lab.id,
    suite,
    versions: lab.versions,
    ...invocationFields(commandLine),
  };
  const differing = cases.flatMap(({ cross }) => cross?.differences ?? [])[0]?.name;
  const alerted = programs.find(({ name }) => name === differing) ?? programs[0];
  const exam = buildExam(facts, cases, stale_entries, {
    cross: {
      programs: programs.map(({ name, command }) => ({ name, command })),
      is_random: isRandom,
      ...(examiner.checkInvariants && {
        invariants: commandLine.has("invariants") ? "fail" : "warn",
      }),
      ...cross,
      ...(differingRuns.length > 0 && { differing_runs: differingRuns }),
      ...(ignored_flags.length > 0 && { ignored_flags }),
    },
    ...(auto && { auto }),
    ...(untested_heal && { untested_heal }),
    ...(untested_partition && { untested_partition }),
    ...(shared_property && { shared_property }),
    artifact: findArtifact(alerted?.command ?? "", [
      commandLine.text("known-failing"),
      commandLine.text("suite"),
    ]),
    not_run,
    ...interruptionFields(interruption, ...programs.map(({ runner }) => runner)),
    ...leftOutOf(lab),
    ...buildSettingsFields(lab.settings),
    compared: { ...findings.compared, ...(large_run && { large_run }) },
    ...(notes.length > 0 && { notes }),
  });
  writeOutputs(commandLine, exam, (paint, isDetailed) =>
    renderExamText(exam, { paint, isDetailed, hidesDetailsHints: isDetailsFlagUnavailable() }),
  );
  return exitCodeOf(exam);
}
