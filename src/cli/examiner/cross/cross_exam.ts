import { joinList } from "../../../base/text/lists.ts";
import { describeDifferingRuns } from "../../../exam/cross/cross_messages.ts";
import type { Case, Compared, Exam } from "../../../exam/exam.ts";
import { buildSettingsFields } from "../../../exam/executions/capabilities.ts";
import type { NamedCase } from "../../../exam/plan/case_names.ts";
import { renderExamText } from "../../../exam/text/exam_text.ts";
import { buildExam, leftOutOf } from "../../../exam/verdict/exam_of.ts";
import { applyRuling, type ResultRow } from "../../../exam/verdict/known_failing/ruling.ts";
import { enforceKnownResults } from "../../../exam/verdict/known_results.ts";
import type { CommandLine } from "../../arguments/options.ts";
import { exitCodeOf } from "../../arguments/usage.ts";
import { findArtifact } from "../../output/artifact.ts";
import { writeOutputs } from "../../output/exam_output.ts";
import { clearOutputs } from "../../output/files/clear_reports.ts";
import { isDetailsFlagUnavailable } from "../../output/output.ts";
import { inPhase } from "../../output/terminal/status_line.ts";
import { invocationFields } from "../../program/program_settings.ts";
import type { Interruption } from "../../system/interruption.ts";
import { type ClosedColumn, closeExam } from "../close_exam.ts";
import { type ExaminedLab, scheduleExam } from "../examine.ts";
import { printCorrection, readKnownFailing } from "../known_file.ts";
import { type ExamPlanner, interruptionFields } from "../planned_runs.ts";
import { excludeKnownCrashes } from "../streamed_cases.ts";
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
  const crossLab = { ...(await lab.crossLab()), leftOut: lab.leftOut ?? 0 };
  const examiner = new CrossExaminer(crossLab, commandLine, planner, interruption);
  const names = examiner.programs.map(({ name }) => name);
  const list = await readKnownFailing(lab, planner.candidates, names);
  const streams = examiner.programs.map(({ program }) => program.streams);
  excludeKnownCrashes(lab, list, streams);
  // Do this outside the examiner, which treats a failure as a disagreement to explain.
  const originals = new WeakMap<Case, Case>();
  const enforce = (result: Case): Case => {
    const enforced = enforceKnownResults(result, commandLine.has("invariants"));
    if (enforced !== result) originals.set(enforced, result);
    return enforced;
  };
  const check = ([result]: ResultRow) => list.check([enforce(result as Case)]);
  const schedule = scheduleExam(commandLine, [], check, interruption);
  clearOutputs(commandLine);
  const plan = await examiner.open(schedule);
  requireDumpSupport(commandLine, examiner.programs);
  const ordinary = new Map([...plan].filter(([testCase]) => testCase !== large));
  const examined = await examiner.examineAll(ordinary, schedule);
  // In a suite without probes, only the cases show whether a program supports --dump.
  requireDumpSupport(commandLine, examiner.programs);
  const column = {
    planned: [...plan.keys()],
    results: new Map([...examined].map(([testCase, result]) => [testCase, enforce(result)])),
    streams,
    examine: (testCase: TCase) =>
      examiner.examine(testCase).then((result) => result && enforce(result)),
  };
  const { columns, stale, correction } = await closeExam(lab, list, [column], interruption);
  const { results, ...counts } = columns[0] as ClosedColumn<TCase>;

  const reported = new Map(results.map((run) => [run.testCase, applyRuling(run)]));
  const grouped = new Map(
    results.map(({ testCase, result }) => [testCase, originals.get(result) ?? result]),
  );
  const concluded = await inPhase("finding the cause", () =>
    explainCross(examiner, grouped, interruption, { reported }),
  );
  const stale_entries = stale.map(({ glob }) => glob);
  const exam = { suite, cases: [...reported.values()], stale_entries, ...counts };
  const notes = [...concluded.notes, ...counts.notes];
  const code = writeCrossExam(
    commandLine,
    examiner,
    { ...exam, ...concluded, notes },
    interruption,
  );
  printCorrection(correction);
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
    exported_from: lab.exportedFrom,
    ...buildSettingsFields(lab.settings),
    compared: { ...findings.compared, ...(large_run && { large_run }) },
    ...(notes.length > 0 && { notes }),
  });
  writeOutputs(commandLine, exam, (paint, isDetailed) =>
    renderExamText(exam, { paint, isDetailed, hidesDetailsHints: isDetailsFlagUnavailable() }),
  );
  return exitCodeOf(exam);
}
