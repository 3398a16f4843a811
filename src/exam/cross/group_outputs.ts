import type { Report } from "../../report/schema.ts";
import type { GroupDifference, Grouping } from "../exam.ts";

export type PairDifference = Omit<GroupDifference, "name" | "from">;

/**
 * Groups the outputs that agree. `compare` returns null for two that do. Names must be unique.
 *
 * Agreement isn't transitive: with a tolerance, B may be near A and C while those are far apart. So
 * an output joins a group only if it agrees with every member, and there is a single group only if
 * every pair agrees.
 */
export async function groupOutputs<Output extends { readonly name: string }>(
  outputs: readonly Output[],
  compare: (a: Output, b: Output) => Promise<PairDifference | null>,
): Promise<Grouping> {
  const differing: GroupDifference[] = [];
  const between = (a: Output, b: Output) =>
    differing.find(({ from, name }) => from === a.name && name === b.name);
  const agree = ([a, b]: readonly [Output, Output]) => !between(a, b) && !between(b, a);
  const groups: Output[][] = [];
  for (const [i, output] of outputs.entries()) {
    for (const earlier of outputs.slice(0, i)) {
      const difference = await compare(earlier, output);
      if (difference !== null)
        differing.push({ name: output.name, from: earlier.name, ...difference });
    }
    const group = groups.find((members) => members.every((member) => agree([member, output])));
    if (group === undefined) groups.push([output]);
    else group.push(output);
  }
  groups.sort((a, b) => b.length - a.length);

  const pairsOf = (some: readonly Output[], others: readonly Output[]) =>
    some.flatMap((a) => others.map((b) => [a, b] as const));
  const [largest = [], ...rest] = groups;
  const differences: GroupDifference[] = [];
  for (const group of rest) {
    const [a, b] = pairsOf(largest, group).find((pair) => !agree(pair)) as [Output, Output];
    // Reports are directional, and this one must describe how the smaller group differs.
    const difference =
      between(a, b) ?? (await compare(a, b)) ?? reversed(between(b, a) as PairDifference);
    differences.push({ ...difference, name: b.name, from: a.name });
  }
  const namesOf = (some: readonly Output[]) => some.map(({ name }) => name);
  const across = groups.flatMap((group, i) => pairsOf(group, groups.slice(i + 1).flat()));
  return {
    groups: groups.map(namesOf),
    differences,
    also_agree: across.filter(agree).map(namesOf),
  };
}

/** Takes the place of a program in a difference. */
export const EXPECTED_ANSWER = "the expected answer";

/**
 * Groups programs by whether they give a case's answer. They aren't compared with each other: two
 * correct outputs may differ, and neither of two wrong ones is expected.
 */
export function groupByAnswer(
  outputs: readonly { readonly name: string }[],
  mismatches: ReadonlyMap<string, Report>,
): Grouping {
  const differences = [...mismatches].map(([name, report]) => ({
    name,
    from: EXPECTED_ANSWER,
    report,
    is_swapped: false,
  }));
  const correct = outputs.map(({ name }) => name).filter((name) => !mismatches.has(name));
  const groups = [correct, ...differences.map(({ name }) => [name])];
  return { groups: groups.filter(({ length }) => length > 0), differences, also_agree: [] };
}

/**
 * Flips a difference. Used for a pair that differs in only one direction, which still counts as
 * different.
 */
function reversed(difference: PairDifference): PairDifference {
  return { ...difference, is_swapped: !difference.is_swapped };
}
