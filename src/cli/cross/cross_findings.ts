import { lacks } from "../../engine/verdict/capabilities.ts";
import type { Case, Exam, GroupDifference, Split } from "../../report/exam/exam.ts";
import type { NamedCase } from "../exam/cases.ts";
import type { Interruption } from "../interruption.ts";
import type { CrossExaminer } from "./cross_examiner.ts";
import type { CrossFindings, DifferingPair } from "./cross_lab.ts";
import { compareEventLogs, type LoggingProgram } from "./event_logs.ts";

/**
 * Explains why a cross exam's programs differ. May rerun them, but never changes an outcome.
 * `check` applies the known-failing list to a result.
 */
export async function explainCross<TCase extends NamedCase>(
  examiner: CrossExaminer<TCase>,
  results: ReadonlyMap<TCase, Case>,
  interruption: Interruption,
  check = (result: Case) => result,
): Promise<CrossFindings> {
  const { lab, programs } = examiner;
  const isSteady = (name: string) => !examiner.differingRuns.some((runs) => runs.name === name);
  const pairs = differingPairs(results)
    // n - 1 pairs are enough to tell n programs apart.
    .slice(0, programs.length - 1)
    .filter(({ from, name }) => isSteady(from) && isSteady(name));
  const labFindings = await lab.conclude?.(examiner, results, pairs, interruption);
  const notes = [...(labFindings?.notes ?? [])];
  const logs: NonNullable<CrossMembers["logs"]> = [];
  const lacking = new Set<string>();
  const named = (name: string): LoggingProgram[] =>
    programs.filter((program) => program.name === name);
  for (const pair of lab.settings.without.includes("events") ? [] : pairs) {
    const testCase = runToLog(examiner, pair, labFindings?.cross.splits ?? []);
    const [odd] = named(pair.name);
    if (interruption.isOver || odd === undefined || testCase.input !== undefined) continue;
    const compared = await compareEventLogs(pair.peers.flatMap(named), odd, testCase);
    // Discard the comparison if Ctrl-C killed the programs.
    if (interruption.isOver) continue;
    if (compared.difference) logs.push(compared.difference);
    if (compared.note) notes.push(compared.note);
    for (const name of compared.lacking) lacking.add(name);
  }
  const lacks_dump = findProgramsWithoutDump(examiner, pairs);
  const steady = programs.map(({ name }) => name).filter(isSteady);
  const checked = new Map([...results].map(([testCase, result]) => [testCase, check(result)]));
  const wrong_ports = (await lab.findWrongPorts?.(steady, checked, interruption)) ?? [];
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
 * Picks the run for comparing event logs: a differing published scenario, else the shortened run,
 * else the first differing case.
 */
function runToLog<TCase extends NamedCase>(
  { lab }: CrossExaminer<TCase>,
  { name, from, cases }: DifferingPair<TCase>,
  splits: readonly Split[],
) {
  const published = cases.find(({ isPublished }) => isPublished);
  const { flags } = splits.find(({ difference }) => isOfPair(difference, from, name)) ?? {};
  if (published === undefined && flags !== undefined) return { name: "", flags };
  return lab.caseOf((published ?? cases[0]).testCase);
}

function isOfPair(difference: GroupDifference, ...names: readonly string[]): boolean {
  return names.includes(difference.from) && names.includes(difference.name);
}

/** Lists the pairs of programs that differ, the most frequent first. */
function differingPairs<TCase extends NamedCase>(
  results: ReadonlyMap<TCase, Case>,
): DifferingPair<TCase>[] {
  const all = [...results].flatMap(([testCase, { outcome, cross }]) => {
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
    }));
  });
  const byPair = Map.groupBy(all, ({ from, name }) => JSON.stringify([from, name].sort()));
  return [...byPair.values()]
    .sort((a, b) => b.length - a.length)
    .flatMap(([first, ...others]) => (first ? { ...first, cases: [first, ...others] } : []));
}
