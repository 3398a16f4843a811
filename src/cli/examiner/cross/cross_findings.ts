import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import { concernsPair } from "../../../exam/answer/choose_cross.ts";
import type { Case, Exam, Split } from "../../../exam/exam.ts";
import { lacks } from "../../../exam/executions/capabilities.ts";
import type { NamedCase } from "../../../exam/plan/case_names.ts";
import type { Interruption } from "../../system/interruption.ts";
import type { ShrunkFailure } from "../cases.ts";
import type { ExaminedCase } from "../examine.ts";
import { listAllRuns } from "../simulated/shrunk_failures.ts";
import type { CrossExaminer } from "./cross_examiner.ts";
import type { CrossFindings, DifferingPair } from "./cross_lab.ts";
import { compareEventLogs, type LogFindings, type LoggingProgram } from "./event_logs.ts";

interface ExplainOptions<TCase> {
  /** The cases as the report shows them, after known results and the known-failing list. */
  readonly reported?: ReadonlyMap<TCase, Case>;
  /** The failures that a random run shrank. Their originals are among the results. */
  readonly shrunk?: readonly ShrunkFailure<TCase>[];
}

/** Explains why a cross exam's programs differ. May rerun them, but never changes an outcome. */
export async function explainCross<TCase extends NamedCase>(
  examiner: CrossExaminer<TCase>,
  results: ReadonlyMap<TCase, Case>,
  interruption: Interruption,
  { reported = results, shrunk = [] }: ExplainOptions<TCase>,
): Promise<CrossFindings> {
  const { lab, programs } = examiner;
  const isSteady = (name: string) => !examiner.differingRuns.some((runs) => runs.name === name);
  const examined = [...results].map(([testCase, result]) => ({ testCase, result }));
  const pairs = differingPairs(listAllRuns(examined, shrunk))
    // n - 1 pairs are enough to tell n programs apart.
    .slice(0, programs.length - 1)
    .filter(({ from, name }) => isSteady(from) && isSteady(name));
  const labFindings = await lab.conclude?.(examiner, results, shrunk, pairs, interruption);
  const notes: string[] = [];
  const logs: NonNullable<CrossMembers["logs"]> = [];
  const lacking = new Set<string>();
  for (const pair of pairs) {
    const split = labFindings?.cross.splits?.find(({ difference }) =>
      concernsPair(difference, pair),
    );
    const runs = listRunsToLog(examiner, pair, split, shrunk[0]);
    const compared = await compareLogsOfPair(examiner, pair, runs, interruption);
    if (labFindings && !split && compared.difference?.line == null)
      notes.push(...describeMissingSplit(examiner, pair));
    if (compared.difference) logs.push(compared.difference);
    if (compared.note) notes.push(compared.note);
    const wrong = pair.cases.filter(({ hasOtherHash }) => hasOtherHash);
    if (wrong.length > 0 && wrong.every(({ testCase }) => lab.dumpsFollower?.(testCase))) continue;
    for (const name of compared.lacking) lacking.add(name);
  }
  const lacks_dump = findProgramsWithoutDump(examiner, pairs);
  const steady = programs.map(({ name }) => name).filter(isSteady);
  const wrong_ports = (await lab.findWrongPorts?.(steady, reported, interruption)) ?? [];
  const cross = {
    ...labFindings?.cross,
    ...(wrong_ports.length > 0 && { wrong_ports }),
    ...(logs.length > 0 && { logs }),
    ...(lacks_dump.length > 0 && { lacks_dump }),
    ...(lacking.size > 0 && { lacks_events: [...lacking] }),
  };
  return { ...labFindings, notes, cross };
}

type CrossMembers = NonNullable<Exam["cross"]>;

/** The programs that need --dump before two differing final states can be compared. */
function findProgramsWithoutDump<TCase extends NamedCase>(
  { lab, programs }: CrossExaminer<TCase>,
  pairs: readonly DifferingPair<TCase>[],
): string[] {
  if (lab.settings.without.includes("dump")) return [];
  const differing = pairs
    .filter(({ cases }) => cases.some(({ hasOtherHash }) => hasOtherHash))
    .flatMap(({ from, name }) => [from, name]);
  return programs
    .filter(({ name, tally }) => differing.includes(name) && lacks(tally.capabilities, "dump"))
    .map(({ name }) => name);
}

/**
 * Picks the runs for comparing event logs: the example and then its original, else a differing
 * published scenario, else the shortened run, else the first differing case.
 */
function listRunsToLog<TCase extends NamedCase>(
  { lab }: CrossExaminer<TCase>,
  { cases }: DifferingPair<TCase>,
  split: Split | undefined,
  example: ShrunkFailure<TCase> | undefined,
): CustomCase[] {
  if (example && cases[0].isExample)
    return [...new Set([example.testCase, example.original])].map((run) => lab.caseOf(run));
  const published = cases.find(({ isPublished }) => isPublished);
  if (published === undefined && split?.flags !== undefined)
    return [{ name: "", flags: split.flags }];
  return [lab.caseOf((published ?? cases[0]).testCase)];
}

/**
 * Compares a pair's event logs in the first of `runs`. If they are equal, returns the difference in
 * a later run instead, because shrinking may have removed the events that reveal the bug.
 */
async function compareLogsOfPair<TCase extends NamedCase>(
  { lab, programs }: CrossExaminer<TCase>,
  pair: DifferingPair<TCase>,
  runs: readonly CustomCase[],
  interruption: Interruption,
): Promise<LogFindings> {
  const named = (name: string): LoggingProgram[] =>
    programs.filter((program) => program.name === name);
  const [odd] = named(pair.name);
  let first: LogFindings | undefined;
  // A log can't be masked, and a program that overlooks --events prints its dump instead.
  const skipsLogs = lab.settings.without.includes("events") || lab.settings.hidesOutputs;
  for (const run of skipsLogs ? [] : runs) {
    if (interruption.isOver || odd === undefined || run.input !== undefined) break;
    const compared = await compareEventLogs(pair.peers.flatMap(named), odd, run);
    // Discard the comparison if Ctrl-C killed the programs.
    if (interruption.isOver) break;
    if (compared.difference?.line != null) return compared;
    first ??= compared;
    if (compared.difference === undefined) break;
  }
  return first ?? { lacking: [] };
}

/** Notes that shorter runs didn't find the step, unless the digests show it. */
function describeMissingSplit<TCase extends NamedCase>(
  { lab, capabilities }: CrossExaminer<TCase>,
  { from, name, cases }: DifferingPair<TCase>,
): string[] {
  if (cases.some(({ digests }) => digests) || !cases.some(({ hasOtherHash }) => hasOtherHash))
    return [];
  const mayAddDigests = lacks(capabilities, "digests") && !lab.settings.without.includes("digests");
  const advice = mayAddDigests ? "; add --digests to both" : "";
  return [
    `shorter runs didn't reveal the ${lab.stepName} where ${from} and ${name} diverge${advice}`,
  ];
}

/** Lists the pairs of programs that differ: those of the example first, then the most frequent. */
function differingPairs<TCase extends NamedCase>(
  results: readonly ExaminedCase<TCase>[],
): DifferingPair<TCase>[] {
  const all = results.flatMap(({ testCase, result: { outcome, cross, is_example } }) => {
    if (
      outcome !== "failed" ||
      cross === undefined ||
      ("is_large" in testCase && testCase.is_large)
    )
      return [];
    const hashOf = (name: string) => cross.outputs?.find((output) => output.name === name)?.sha256;
    return cross.differences.map((difference) => ({
      ...difference,
      testCase,
      peers: cross.groups[0] ?? [],
      hasOtherHash: hashOf(difference.from) !== hashOf(difference.name),
      isPublished: cross.baseline?.provenance === "published",
      isExample: is_example === true,
    }));
  });
  const byPair = Map.groupBy(all, ({ from, name }) => JSON.stringify([from, name].sort()));
  return [...byPair.values()]
    .sort((a, b) => Number(b[0]?.isExample) - Number(a[0]?.isExample) || b.length - a.length)
    .flatMap(([first, ...others]) => (first ? { ...first, cases: [first, ...others] } : []));
}
