import { tryScenario } from "../../labs/define.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { expectedHash } from "../expected.ts";

/**
 * The optional flags of a lab that a program seems to lack: it refused every scenario that has one of them. The result is a part of a
 * report, and empty if there are no such flags.
 */
export function findRefusedFlags(
  lab: Lab,
  refused: readonly Scenario[],
  accepted: readonly Scenario[],
): { refused_flags?: string[] } {
  const uses = (scenarios: readonly Scenario[], flag: string): boolean =>
    scenarios.some(({ flags }) => flags.split(" ").includes(flag));
  const refused_flags = Object.values(lab.parameters)
    .filter(({ required, flag }) => !required && uses(refused, flag) && !uses(accepted, flag))
    .map(({ flag }) => flag);
  // A program that refuses everything, even without these flags, has another problem.
  const refusesAll =
    accepted.length === 0 &&
    refused.some((scenario) => !refused_flags.some((flag) => uses([scenario], flag)));
  return refusesAll || refused_flags.length === 0 ? {} : { refused_flags };
}

/** A scenario with the final hash that a program gave for it. */
export interface HashedScenario {
  readonly scenario: Scenario;
  readonly sha256: string;
  readonly isExpected: boolean;
}

/**
 * The fewest optional flags that a program must ignore to give these hashes: each is that of its scenario without the flags. The
 * result is a part of a report, and empty if there are no such flags.
 */
export async function findIgnoredFlags(
  lab: Lab,
  seen: readonly HashedScenario[],
): Promise<{ ignored_flags?: string[] }> {
  const wrong = seen
    .filter(({ isExpected }) => !isExpected)
    .sort((a, b) => a.scenario.steps - b.scenario.steps);
  if (wrong.length === 0) return {};
  const optional = Object.entries(lab.parameters).filter(([, { required }]) => !required);
  for (const some of subsetsOf(optional)) {
    const names = some.map(([name]) => name);
    const usesOne = ({ scenario }: HashedScenario) =>
      scenario.query.some(([name]) => names.includes(name));
    if (!wrong.every(usesOne)) continue;
    // The short failures come first, so that another bug costs few simulations.
    const passed = seen.filter((one) => one.isExpected && usesOne(one));
    if (await areHashesWithout(names, [...wrong, ...passed]))
      return { ignored_flags: some.map(([, { flag }]) => flag) };
  }
  return {};
}

async function areHashesWithout(
  names: readonly string[],
  seen: readonly HashedScenario[],
): Promise<boolean> {
  for (const {
    scenario: { lab, query },
    sha256,
  } of seen) {
    const plain = tryScenario(lab, new Map(query.filter(([name]) => !names.includes(name))));
    if (plain === null || (await expectedHash(plain)) !== sha256) return false;
  }
  return true;
}

/** All subsets, the smallest first. */
function subsetsOf<T>(items: readonly T[]): T[][] {
  const subsets: T[][] = [[]];
  for (const item of items) subsets.push(...subsets.map((some) => [...some, item]));
  return subsets.sort((a, b) => a.length - b.length);
}
