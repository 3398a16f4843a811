import type { Case, Cross } from "../exam.ts";

/**
 * Fails a case of a cross exam in which the programs agree on a result that is known to be wrong.
 * Computed hashes and recordings don't count, because the programs may follow other rules.
 */

/** `isStrict` applies --invariants, which also fails a dump that can't be checked. */
export function enforceKnownResults(result: Case, isStrict = false): Case {
  const { outcome, cross } = result;
  if (outcome !== "passed" || cross === undefined) return result;
  const { invariants: check, baseline } = cross;
  if (check?.result === "broken" || (isStrict && check?.result === "bad-dump")) {
    const invariants = { ...check, fails_case: true as const };
    return {
      ...result,
      outcome: "failed",
      command: check.command,
      cross: { ...cross, invariants },
    };
  }
  const isWrong = cross.groups.flat().every((name) => contradictsKnownResult(cross, name));
  if (baseline === undefined || !isWrong) return result;
  return {
    ...result,
    outcome: "failed",
    cross: { ...cross, baseline: { ...baseline, fails_case: true } },
  };
}

/** Whether a program's final state contradicts a published or listed hash. */
export function contradictsKnownResult({ baseline, outputs }: Cross, program: string): boolean {
  if (baseline?.provenance !== "published" && !baseline?.is_listed) return false;
  // A program may agree despite another hash, in ignored fields. It may also disagree despite the
  // same hash, in its digests.
  const output = outputs?.find(({ name }) => name === program);
  return !baseline.agreeing.includes(program) && output?.sha256 !== baseline.sha256;
}

export function differInPublished({ cross }: Case): boolean {
  return cross !== undefined && isPublished(cross) && new Set(hashesOf(cross)).size > 1;
}

export function hashesOf({ outputs = [] }: Cross): string[] {
  return outputs.map(({ sha256 }) => sha256);
}

export function isPublished({ baseline }: Cross): boolean {
  return baseline?.provenance === "published";
}
