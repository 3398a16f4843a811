import { listedScenarios, scenarioById } from "../../src/labs/define.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Mutations } from "../../src/labs/mutations/index.ts";
import type { MutationClassRow, MutationTable } from "../../src/labs/parts/mutation_table.ts";
import { OUTCOME_LETTERS } from "./classify.ts";
import { type MutationResult, MutationRunner, protocolVariants } from "./mutation_runner.ts";

/**
 * Adds a column to the table for each new listed scenario. All mutations in the table must still
 * exist; `numberOf` returns their numbers. A mutation that a new scenario reveals for the first
 * time is removed, so that the caller classifies it again.
 */
export function withNewScenarios(
  lab: Lab,
  mutations: Mutations,
  table: MutationTable,
  numberOf: (key: string) => number,
): MutationTable {
  const scenarios = listedScenarios(lab).map(({ id }) => id);
  const added = scenarios.filter((id) => !table.scenarios.includes(id));
  if (added.length === 0) return table;
  const runners = added.map((id) => new MutationRunner(scenarioById(lab, id), mutations));
  const signatureOf = (results: readonly MutationResult[]): string =>
    results.map(({ signature }) => signature).join(" ");
  const resultsOf = (key: string): MutationResult[] =>
    runners.map((runner) => runner.runMutation(numberOf(key)));
  const isStillSame = (key: string): boolean =>
    resultsOf(key).every(({ outcome }) => outcome === "same");
  // Keep a broken mutation (one that only crashes or hangs) even if it crashes in a new scenario.
  // Otherwise it would rerun in hundreds of random scenarios, each time until its fuel is spent.
  const isStillBroken = (key: string): boolean =>
    runners.every((runner) => !["dump", "digests"].includes(runner.outcomeOf(numberOf(key))));
  const bugSignatures = protocolVariants(lab).map(({ bug, variant }) => ({
    name: `${bug}:${variant}`,
    signature: signatureOf(runners.map((runner) => runner.runBug({ bug, variant }))),
  }));

  /** Splits a class if the new scenarios tell its members apart. */
  const split = ({ members, outcomes, bugs }: MutationClassRow): MutationClassRow[] => {
    const groups = new Map<string, { results: readonly MutationResult[]; members: string[] }>();
    for (const key of members) {
      const results = resultsOf(key);
      const signature = signatureOf(results);
      const group = groups.get(signature) ?? { results, members: [] };
      group.members.push(key);
      groups.set(signature, group);
    }
    return [...groups].map(([signature, group]) => {
      const first = numberOf(group.members[0] as string);
      const letters = group.results.map(({ outcome }, i) =>
        outcome === "dump"
          ? (runners[i] as MutationRunner).letterOfDump(first)
          : OUTCOME_LETTERS[outcome],
      );
      const letterIn = (id: string): string =>
        outcomes[table.scenarios.indexOf(id)] ?? (letters[added.indexOf(id)] as string);
      const isLike = (name: string): boolean =>
        bugSignatures.some((known) => known.name === name && known.signature === signature);
      return {
        members: group.members,
        outcomes: scenarios.map(letterIn).join(""),
        bugs: bugs.filter(({ bug, variant }) => isLike(`${bug}:${variant}`)),
      };
    });
  };
  // A mutation that only random scenarios detected has never been compared with others, so drop its
  // class if a new scenario detects it.
  const isDetected = ({ outcomes }: MutationClassRow): boolean => /[^.]/.test(outcomes);
  return {
    ...table,
    scenarios,
    unseen: table.unseen.filter(isStillSame),
    broken: table.broken.filter(isStillBroken),
    classes: table.classes
      .filter((row) => isDetected(row) || row.members.every(isStillSame))
      .flatMap(split),
  };
}
