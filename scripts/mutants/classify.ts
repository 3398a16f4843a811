import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type { Mutations } from "../../src/labs/mutations/index.ts";
import {
  isWrongDumpLetter,
  type MutationClassRow,
  type MutationTable,
  mutationKey,
} from "../../src/labs/parts/mutation_table.ts";
import type { MutationScore } from "../../src/labs/parts/suite.ts";
import { diagnosticSuites } from "../../src/labs/parts/suite.ts";
import { MutationGroups } from "./mutation_groups.ts";
import {
  type MutationResult,
  MutationRunner,
  type Outcome,
  protocolVariants,
} from "./mutation_runner.ts";
import { ResultCache } from "./result_cache.ts";

export interface ClassifyOptions {
  /** `random` random scenarios run after the first `listed` scenarios of the suites. */
  readonly random: number;
  readonly listed: number;
  readonly seed: number;
  /**
   * No new random scenario begins after this many seconds. The table records how many there were.
   */
  readonly seconds: number;
  readonly progress: (text: string) => void;
}

/** How many visible mutations each suite reveals. */
export function scoresOf(
  { suites }: Pick<Lab, "suites">,
  tried: number,
  { classes, scenarios, random }: Pick<MutationTable, "classes" | "scenarios" | "random">,
): Record<string, MutationScore> {
  const hasWrongDigests = (letter: string): boolean => letter === "l" || isWrongDumpLetter(letter);
  const count = (isCounted: (row: MutationClassRow) => boolean): number =>
    classes.filter(isCounted).reduce((sum, { members }) => sum + members.length, 0);
  const scores: Record<string, MutationScore> = {};
  for (const suite of diagnosticSuites(suites)) {
    const ids = new Set(suite.scenarios.map(({ id }) => id));
    const columns = scenarios.flatMap((id, column) => (ids.has(id) ? [column] : []));
    const countShown = (isShown: (letter: string) => boolean): number =>
      count(({ outcomes }) => columns.some((column) => isShown(outcomes[column] as string)));
    scores[suite.id] = {
      tried,
      seen: count(() => true),
      by_dump: countShown(isWrongDumpLetter),
      by_listing: countShown(hasWrongDigests),
      random,
      by_scenario: Object.fromEntries(
        columns.map((column) => [
          scenarios[column] as string,
          count(({ outcomes }) => isWrongDumpLetter(outcomes[column] as string)),
        ]),
      ),
    };
  }
  return scores;
}

interface MutationRecord {
  readonly outcomes: Set<Outcome>;
  /** The mutation's outcome (see {@link OUTCOME_LETTERS}) and signature in each listed scenario. */
  readonly letters: string[];
  readonly signatures: string[];
}

export const OUTCOME_LETTERS: Readonly<Record<Outcome, string>> = {
  same: ".",
  dump: "d",
  digests: "l",
  endless: "e",
  crash: "c",
};

/**
 * Random scenarios are short, because an undetected mutation runs to the end of each, and every
 * state is compared.
 */
const MAX_STEPS = 600;

/**
 * Mutations run one by one in this many random scenarios. After that, the undetected ones run in
 * groups.
 */
export const UNGROUPED_SCENARIOS = 200;

/**
 * Runs every mutation of a lab in its listed scenarios and in random ones. Random scenarios skip
 * mutations that have already changed a final dump, so they get faster. The same sources and
 * options always give the same table.
 */
export function classify(lab: Lab, mutations: Mutations, options: ClassifyOptions): MutationTable {
  const { random, seed, progress } = options;
  checkKeys(mutations);
  const end = performance.now() + options.seconds * 1000;
  const records = Array.from(
    { length: mutations.count + 1 },
    (): MutationRecord => ({
      outcomes: new Set(),
      letters: [],
      signatures: [],
    }),
  );
  const bugs = protocolVariants(lab).map((bug) => ({ bug, signatures: [] as string[] }));
  const scenarios = listedScenarios(lab)
    .slice(0, options.listed)
    .map((scenario) => instantiateScenario(lab, scenario));

  const cache = new ResultCache<{
    readonly mutants: readonly MutationResult[];
    readonly bugs: readonly string[];
  }>(
    lab,
    "classes",
    bugs.map(({ bug }) => bug),
  );
  scenarios.forEach((scenario, i) => {
    progress(`${lab.id}: listed scenario ${i + 1} of ${scenarios.length}`);
    const results = cache.getOrCompute(scenario.flags, () => {
      const runner = new MutationRunner(scenario, mutations);
      const numbers = Array.from({ length: mutations.count }, (_, index) => index + 1);
      return {
        mutants: numbers.map((number) => runner.runMutation(number)),
        bugs: bugs.map(({ bug }) => runner.runBug(bug).signature),
      };
    });
    for (const [index, { outcome, signature }] of results.mutants.entries()) {
      records[index + 1]?.outcomes.add(outcome);
      records[index + 1]?.letters.push(OUTCOME_LETTERS[outcome]);
      records[index + 1]?.signatures.push(signature);
    }
    for (const [index, { signatures }] of bugs.entries()) {
      signatures.push(results.bugs[index] as string);
    }
  });

  const randoms = randomScenarios(lab, seed);
  const listedFlags = scenarios.map(({ flags }) => flags);
  const randomCache = new ResultCache<{ readonly outcomes: readonly Outcome[] }>(lab, "random", {
    seed,
    listedFlags,
  });
  let randomRuns = 0;
  for (let i = 0; i < Math.min(random, UNGROUPED_SCENARIOS) && performance.now() < end; i++) {
    const scenario = randoms.next().value;
    const open = records.flatMap(({ outcomes }, number) =>
      number > 0 && !outcomes.has("dump") ? [number] : [],
    );
    if (i % 20 === 0)
      progress(`${lab.id}: random scenario ${i} of ${random}, ${open.length} mutants open`);
    const { outcomes } = randomCache.getOrCompute(scenario.flags, () => {
      const runner = new MutationRunner(scenario, mutations);
      return { outcomes: open.map((number) => runner.outcomeOf(number)) };
    });
    for (const [index, number] of open.entries()) {
      records[number]?.outcomes.add(outcomes[index] as Outcome);
    }
    randomRuns++;
  }
  const unseen = records.flatMap(({ outcomes }, number) =>
    number > 0 && isUnseen(outcomes) ? [number] : [],
  );
  const groups = new MutationGroups(unseen, mutations);
  for (; randomRuns < random && performance.now() < end; randomRuns++) {
    if (randomRuns % 200 === 0)
      progress(
        `${lab.id}: random scenario ${randomRuns} of ${random}, ${groups.size} mutants unseen`,
      );
    const runner = new MutationRunner(randoms.next().value, mutations);
    for (const number of groups.shownBy(runner)) {
      records[number]?.outcomes.add(runner.outcomeOf(number));
    }
  }

  const numbersBy = (is: (record: MutationRecord) => boolean): number[] =>
    records.flatMap((record, number) => (number > 0 && is(record) ? [number] : []));
  const isSeen = ({ outcomes }: MutationRecord): boolean =>
    outcomes.has("dump") || outcomes.has("digests");
  const isBroken = (record: MutationRecord): boolean =>
    !isSeen(record) && (record.outcomes.has("endless") || record.outcomes.has("crash"));
  return {
    scenarios: listedScenarios(lab)
      .slice(0, options.listed)
      .map(({ id }) => id),
    random: randomRuns,
    seed,
    unseen: keysOf(
      numbersBy(({ outcomes }) => isUnseen(outcomes)),
      mutations,
    ),
    broken: keysOf(numbersBy(isBroken), mutations),
    classes: addDumpLetters(
      classesOf(numbersBy(isSeen), records, bugs, mutations),
      scenarios,
      mutations,
    ),
  };
}

/**
 * Replaces each `d` in the classes' outcomes with a letter derived from the hash of the wrong dump.
 */
function addDumpLetters(
  classes: readonly MutationClassRow[],
  scenarios: readonly Scenario[],
  mutations: Mutations,
): MutationClassRow[] {
  const ids = Array.from({ length: mutations.count }, (_, index) => mutations.idOf(index + 1));
  const numbers = new Map(ids.map((id, index) => [mutationKey(id), index + 1]));
  const rows = classes.map(({ outcomes }) => [...outcomes]);
  for (const [column, scenario] of scenarios.entries()) {
    const runner = new MutationRunner(scenario, mutations);
    for (const [i, { members }] of classes.entries()) {
      const row = rows[i] as string[];
      if (row[column] !== OUTCOME_LETTERS.dump) continue;
      row[column] = runner.letterOfDump(numbers.get(members[0] as string) as number);
    }
  }
  return classes.map((row, i) => ({ ...row, outcomes: (rows[i] as string[]).join("") }));
}

/** The keys of these mutations, sorted by mutation id. */
function keysOf(numbers: readonly number[], mutations: Mutations): string[] {
  return numbers
    .map((number) => mutations.idOf(number))
    .sort()
    .map(mutationKey);
}

/** Throws an Error if two mutations have the same key, in which case KEY_LENGTH must be raised. */
function checkKeys(mutations: Mutations): void {
  const ids = Array.from({ length: mutations.count }, (_, index) => mutations.idOf(index + 1));
  const byKey = new Map(ids.map((id) => [mutationKey(id), id]));
  const other = ids.find((id) => byKey.get(mutationKey(id)) !== id);
  if (other !== undefined) {
    throw new Error(
      `${other} and ${byKey.get(mutationKey(other))} have the same key: raise KEY_LENGTH`,
    );
  }
}

function isUnseen(outcomes: ReadonlySet<Outcome>): boolean {
  return outcomes.size === 1 && outcomes.has("same");
}

/**
 * Yields the same scenarios for the same seed. After the first {@link UNGROUPED_SCENARIOS}, every
 * second one aims at rare events, if the lab supports that.
 */
export function* randomScenarios(lab: Lab, seed: number): Generator<Scenario, never> {
  const draws = new Draws({ hi: 0, lo: seed });
  for (let i = 0; ;) {
    const isDirected = i >= UNGROUPED_SCENARIOS && i % 2 === 0;
    const given = (isDirected ? lab.directed?.(draws) : null) ?? lab.random(draws);
    const scenario = lab.scenario(given);
    if (scenario.steps > MAX_STEPS) continue;
    yield scenario;
    i++;
  }
}

function classesOf(
  numbers: readonly number[],
  records: readonly MutationRecord[],
  bugs: readonly {
    readonly bug: MutationClassRow["bugs"][number];
    readonly signatures: string[];
  }[],
  mutations: Mutations,
): MutationClassRow[] {
  const groups = new Map<string, number[]>();
  for (const number of numbers) {
    const { signatures } = records[number] as MutationRecord;
    // A mutation that only random scenarios detect has no signature, so it gets its own class.
    const isDetected = signatures.some((signature) => signature !== "");
    const key = isDetected ? signatures.join(" ") : mutations.idOf(number);
    groups.set(key, [...(groups.get(key) ?? []), number]);
  }
  const idOfFirst = (members: readonly number[]): string =>
    members.map((number) => mutations.idOf(number)).sort()[0] as string;
  return [...groups]
    .map(([key, members]) => ({ key, members, first: idOfFirst(members) }))
    .sort((a, b) => (a.first < b.first ? -1 : 1))
    .map(({ key, members }) => ({
      members: keysOf(members, mutations),
      outcomes: records[members[0] as number]?.letters.join("") ?? "",
      bugs: bugs.filter(({ signatures }) => signatures.join(" ") === key).map(({ bug }) => bug),
    }));
}
