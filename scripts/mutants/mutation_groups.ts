import type { Mutations } from "../../src/labs/mutations/index.ts";
import type { MutationRunner } from "./mutation_runner.ts";

type Group = readonly number[];
type Detector = Pick<MutationRunner, "isSeen">;

/**
 * Tests many undetected mutations in one run. If a run with a whole group has the expected states,
 * the scenario detects none of them, unless two cancel out. Otherwise the group is bisected to find
 * the visible mutation. Mutations that are only visible together end up in separate groups.
 */
export class MutationGroups {
  private groups: readonly Group[];
  private readonly mutations: Pick<Mutations, "areCompatible">;
  /** How many groups there were after they were last merged. */
  private countAfterMerge = 1;

  constructor(numbers: Group, mutations: Pick<Mutations, "areCompatible">) {
    this.mutations = mutations;
    this.groups = this.merge(
      numbers.map((number) => [number]),
      () => false,
    );
  }

  get size(): number {
    return this.groups.reduce((sum, { length }) => sum + length, 0);
  }

  /** The mutations that this scenario reveals. They aren't tried again. */
  shownBy(detector: Detector): number[] {
    const before = this.groups.flat();
    this.groups = this.groups.flatMap((group) => undetectedGroups(group, detector));
    const left = new Set(this.groups.flat());
    if (this.groups.length >= 2 * this.countAfterMerge) {
      this.groups = this.merge(this.groups, (numbers) => detector.isSeen(numbers));
      this.countAfterMerge = this.groups.length;
    }
    return before.filter((number) => !left.has(number));
  }

  /** Merges groups, trying each pair once. */
  private merge(groups: readonly Group[], isSeen: Detector["isSeen"]): Group[] {
    const merged: Group[] = [];
    for (const group of groups.toSorted((a, b) => b.length - a.length)) {
      const at = merged.findIndex((other) => {
        const both = [...other, ...group];
        return this.mutations.areCompatible(both) && !isSeen(both);
      });
      if (at < 0) merged.push(group);
      else merged[at] = [...(merged[at] ?? []), ...group];
    }
    return merged;
  }
}

/**
 * Drops the members that the scenario detects. Returns the rest, in groups that it doesn't detect.
 */
function undetectedGroups(group: Group, detector: Detector): Group[] {
  if (!detector.isSeen(group)) return [group];
  if (group.length === 1) return [];
  const middle = group.length >> 1;
  const halves = [group.slice(0, middle), group.slice(middle)].flatMap((half) =>
    undetectedGroups(half, detector),
  );
  const rest = halves.flat();
  const isAnyShown = rest.length < group.length;
  return isAnyShown && rest.length > 0 && !detector.isSeen(rest) ? [rest] : halves;
}
