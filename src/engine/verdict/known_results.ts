import type { Case, Cross } from "../../report/exam/exam.ts";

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
  if (baseline === undefined || !contradictsKnownHash(baseline, cross)) return result;
  return {
    ...result,
    outcome: "failed",
    cross: { ...cross, baseline: { ...baseline, fails_case: true } },
  };
}

function contradictsKnownHash(
  { provenance, is_listed, sha256, agreeing }: NonNullable<Cross["baseline"]>,
  { outputs = [] }: Cross,
): boolean {
  if (provenance !== "published" && !is_listed) return false;
  // A program may agree despite another hash, in ignored fields. It may also disagree despite the
  // same hash, in its digests.
  return agreeing.length === 0 && outputs.every((output) => output.sha256 !== sha256);
}
