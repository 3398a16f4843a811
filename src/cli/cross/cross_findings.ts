import { lacks } from "../../engine/verdict/offers.ts";
import type { Case, Exam, GroupDifference, Split } from "../../report/exam/exam.ts";
import type { NamedCase } from "../exam/cases.ts";
import type { Interruption } from "../interruption.ts";
import type { CrossExaminer } from "./cross_examiner.ts";
import type { CrossFindings, DifferingPair } from "./cross_lab.ts";
import { compareEventLogs, type LoggingProgram } from "./event_logs.ts";

/** Explains why the programs of a cross exam differ. It may run them again, but only after a failure, and never changes an outcome. */
export async function explainCross<One extends NamedCase>(
  examiner: CrossExaminer<One>,
  results: ReadonlyMap<One, Case>,
  interruption: Interruption,
): Promise<CrossFindings> {
  const { lab, programs } = examiner;
  const isSteady = (name: string) => !examiner.differingRuns.some((one) => one.name === name);
  const pairs = differingPairs(results)
    // Two pairs are enough to tell three programs apart.
    .slice(0, programs.length - 1)
    .filter(({ from, name }) => isSteady(from) && isSteady(name));
  const found = await lab.conclude?.(examiner, results, pairs, interruption);
  const notes = [...(found?.notes ?? [])];
  const logs: NonNullable<CrossMembers["logs"]> = [];
  const lacking = new Set<string>();
  const named = (name: string): LoggingProgram[] => programs.filter((one) => one.name === name);
  for (const pair of lab.settings.without.includes("events") ? [] : pairs) {
    const one = runToLog(examiner, pair, found?.cross.splits ?? []);
    const [odd] = named(pair.name);
    if (interruption.isOver || odd === undefined || one.input !== undefined) continue;
    const compared = await compareEventLogs(pair.peers.flatMap(named), odd, one);
    // Ctrl-C ends the programs too.
    if (interruption.isOver) continue;
    if (compared.difference) logs.push(compared.difference);
    if (compared.note) notes.push(compared.note);
    for (const name of compared.lacking) lacking.add(name);
  }
  const lacks_dump = findProgramsWithoutDump(examiner, pairs);
  const cross = {
    ...found?.cross,
    ...(logs.length > 0 && { logs }),
    ...(lacks_dump.length > 0 && { lacks_dump }),
    ...(lacking.size > 0 && { lacks_events: [...lacking] }),
  };
  return { ...found, notes, cross };
}

type CrossMembers = NonNullable<Exam["cross"]>;

/** The programs that need --dump before two differing final states can be compared. */
function findProgramsWithoutDump<One extends NamedCase>(
  { lab, programs }: CrossExaminer<One>,
  pairs: readonly DifferingPair<One>[],
): string[] {
  if (lab.settings.without.includes("dump")) return [];
  const differing = pairs
    .filter(({ cases }) => cases.some(({ hasOtherHash }) => hasOtherHash))
    .flatMap(({ from, name }) => [from, name]);
  return programs
    .filter(({ name, tally }) => differing.includes(name) && lacks(tally.offers, "dump"))
    .map(({ name }) => name);
}

/** A published scenario if they differ in one, because that was asked for. Else the shortest run that is known to differ. */
function runToLog<One extends NamedCase>(
  { lab }: CrossExaminer<One>,
  { name, from, cases }: DifferingPair<One>,
  splits: readonly Split[],
) {
  const published = cases.find(({ isPublished }) => isPublished);
  const { flags } = splits.find(({ difference }) => isOfPair(difference, from, name)) ?? {};
  if (published === undefined && flags !== undefined) return { name: "", flags };
  return lab.caseOf((published ?? cases[0]).one);
}

function isOfPair(difference: GroupDifference, ...names: readonly string[]): boolean {
  return names.includes(difference.from) && names.includes(difference.name);
}

/** The pair that differs most often comes first. */
function differingPairs<One extends NamedCase>(
  results: ReadonlyMap<One, Case>,
): DifferingPair<One>[] {
  const all = [...results].flatMap(([one, { outcome, cross }]) => {
    if (outcome !== "failed" || cross === undefined || ("is_large" in one && one.is_large))
      return [];
    const hashOf = (name: string) => cross.outputs?.find((output) => output.name === name)?.sha256;
    return cross.differences.map((difference) => ({
      ...difference,
      one,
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
