import type { CustomCase } from "../cases/read_cases.ts";

/**
 * Warns of one pair of equal inputs without a common answer. It doesn't refuse them, because
 * `ignore` may reconcile the answers, and published suites have such pairs.
 */
export function warnOfEqualInputs(cases: readonly CustomCase[]): string[] {
  for (const twins of Map.groupBy(findLikelyTwins(cases), ({ input }) => input?.sha256).values()) {
    // A case that needs recording has no known answer, but it does contradict a rejection.
    const isMixed = new Set(twins.map(({ isRejected }) => isRejected)).size > 1;
    const known = isMixed ? twins : twins.filter(({ expected }) => expected);
    const [first] = known;
    let common = first ? answersOf(first) : [];
    for (const testCase of known) {
      common = answersOf(testCase).filter((answer) => common.includes(answer));
      if (common.length > 0) continue;
      return [
        `cases with the same input have no answer in common, such as ${first?.name} and ${testCase.name}; input may lack a field`,
      ];
    }
  }
  return [];
}

function answersOf({ isRejected, expected, otherAnswers = [] }: CustomCase): string[] {
  if (isRejected) return ["rejection"];
  return [expected, ...otherAnswers].map((answer) => answer?.sha256 ?? "recording");
}

/** The cases whose input hashes start alike. Sorting numbers is faster than grouping all hashes. */
function findLikelyTwins(cases: readonly CustomCase[]): CustomCase[] {
  const starts = new Int32Array(
    cases.map(({ input }) => Number.parseInt(input?.sha256.slice(0, 7) ?? "", 16)),
  );
  const repeated = new Set(starts.toSorted().filter((start, i, all) => start === all[i + 1]));
  return cases.filter((_, i) => repeated.has(starts[i] as number));
}
