import type { CaseEvidence } from "../../diagnose/program/evidence.ts";
import { tryScenario } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { expectedHash } from "../expected.ts";

/** A scenario with the final hash that a program gave for it. */
export type HashedScenario = Pick<CaseEvidence, "scenario" | "final">;

/**
 * The fewest optional flags that a program must ignore to give these hashes: each is that of its scenario without the flags. The
 * result is a part of a report, and empty if there are no such flags.
 */
export async function findIgnoredFlags(
  lab: Lab,
  seen: readonly HashedScenario[],
): Promise<{ ignored_flags?: string[] }> {
  const wrong = seen
    .filter(({ final }) => final?.agrees === false)
    .sort((a, b) => a.scenario.steps - b.scenario.steps);
  if (wrong.length === 0) return {};
  const optional = Object.entries(lab.parameters).filter(([, { required }]) => !required);
  for (const some of subsetsOf(optional)) {
    const names = some.map(([name]) => name);
    const usesOne = ({ scenario }: HashedScenario) =>
      scenario.query.some(([name]) => names.includes(name));
    if (!wrong.every(usesOne)) continue;
    // The short failures come first, so that another bug costs few simulations.
    const passed = seen.filter((one) => one.final?.agrees && usesOne(one));
    if (await areHashesWithout(names, [...wrong, ...passed]))
      return { ignored_flags: some.map(([, { flag }]) => flag) };
  }
  return {};
}

async function areHashesWithout(
  names: readonly string[],
  seen: readonly HashedScenario[],
): Promise<boolean> {
  for (const { scenario, final } of seen) {
    if ((await hashWithout(names, scenario)) !== final?.sha256) return false;
  }
  return true;
}

/** The hash of a scenario without some of its parameters; null if that is no valid scenario. */
export async function hashWithout(
  names: readonly string[],
  { lab, query }: Scenario,
): Promise<string | null> {
  const plain = tryScenario(lab, new Map(query.filter(([name]) => !names.includes(name))));
  return plain && expectedHash(plain);
}

/** All subsets, the smallest first. */
function subsetsOf<T>(items: readonly T[]): T[][] {
  const subsets: T[][] = [[]];
  for (const item of items) subsets.push(...subsets.map((some) => [...some, item]));
  return subsets.sort((a, b) => a.length - b.length);
}
