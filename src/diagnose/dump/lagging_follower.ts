import type { Comparison } from "../../dumps/compare/comparator.ts";
import { readDumpObject } from "../../dumps/layout/read_dump.ts";
import type { Expected } from "../../labs/expected.ts";
import { healBefore } from "../../labs/healed.ts";
import type { RunbookRow } from "../../labs/lab.ts";
import { CATCH_UP_ROW, type CatchUp } from "../../labs/parts/catch_up.ts";
import { type Finding, isReproducing } from "../findings.ts";

interface Place {
  readonly row: RunbookRow | null;
  readonly comparison?: Comparison | null;
}

/**
 * Demotes findings that may match a lagging follower by chance. Such a follower has an earlier or
 * empty state, which many mutations produce. If it has committed too little, any known bug that
 * commits less matches too, so of the protocol bugs only the catch-up bugs keep their rank.
 */
export function weighForLaggingFollower(
  findings: readonly Finding[],
  expected: Expected,
  { row, comparison = null }: Place,
): readonly Finding[] {
  const { catch_up: catchUp } = expected.scenario.lab;
  if (catchUp === undefined || row?.id !== CATCH_UP_ROW) return findings;
  if (isExplainedOutsideCatchUp(findings, expected, comparison)) return findings;
  const isBehind = comparison?.first?.leaf?.kind === catchUp.progress;
  const isByChance = ({ certainty, bugs, changes }: Finding): boolean =>
    certainty !== "likely" &&
    changes[0]?.of !== "layout" &&
    bugs.every(({ id, kind }) => isBehind && kind === "protocol" && !catchUp.bugs.includes(id));
  const [weak, strong] = [
    findings.filter(isByChance),
    findings.filter((finding) => !isByChance(finding)),
  ];
  return [...strong, ...weak.map((finding): Finding => ({ ...finding, isWeak: true }))];
}

/**
 * Whether the follower has committed entries after the heal, and only known bugs unrelated to
 * catch-up reproduce its dump.
 */
export function isExplainedOutsideCatchUp(
  findings: readonly Finding[],
  expected: Expected,
  comparison: Comparison | null,
): boolean {
  const { catch_up: catchUp } = expected.scenario.lab;
  const heal = healBefore(expected.scenario);
  if (catchUp === undefined || heal === null) return false;
  const bugs = findings
    .filter(isReproducing)
    .flatMap((finding) => finding.bugs)
    .filter(({ kind }) => kind !== "transport");
  if (bugs.length === 0 || bugs.some(({ id }) => catchUp.bugs.includes(id))) return false;
  // Each step before the heal adds one entry, so any higher progress was made after it.
  return readProgress(catchUp, expected, comparison) > heal.step;
}

/**
 * Reads the follower's progress. That field precedes the state, so it is either the first wrong
 * field or correct.
 */
function readProgress(
  { progress }: CatchUp,
  { scenario, dump }: Expected,
  comparison: Comparison | null,
): number {
  const first = comparison?.first;
  const bytes = new Uint8Array(dump);
  if (first?.leaf?.kind === progress) bytes.set(first.actual, first.field_offset);
  return Number(readDumpObject(scenario.lab.layout, bytes)?.[progress] ?? 0);
}
