import { scenarioById } from "../../src/labs/define.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Mutations } from "../../src/labs/mutations/index.ts";
import type { BugVariant } from "../../src/labs/parts/bug.ts";
import {
  isWrongDumpLetter,
  type MutationClassRow,
  type MutationTable,
  mutationKey,
} from "../../src/labs/parts/mutation_table.ts";
import {
  type ClassifyOptions,
  OUTCOME_LETTERS,
  randomScenarios,
  UNGROUPED_SCENARIOS,
} from "./classify.ts";
import {
  type MutationResult,
  MutationRunner,
  type Outcome,
  protocolVariants,
} from "./mutation_runner.ts";
import { withNewScenarios } from "./new_scenarios.ts";

/** A mutation that isn't in the table yet, and its results in the listed scenarios. */
interface NewMutation {
  readonly number: number;
  readonly results: MutationResult[];
  /** The same results in the table's form. */
  outcomes: string;
  readonly randomOutcomes: Set<Outcome>;
}

/**
 * Updates the table: removes mutations that no longer exist, and adds new mutations and scenarios.
 * New scenarios run all mutations. Old scenarios only run the new mutations, and old ones that may
 * be equivalent to a new one or to a known bug. The result equals that of a complete
 * classification.
 */
export function updateTable(
  lab: Lab,
  mutations: Mutations,
  before: MutationTable,
  { progress }: Pick<ClassifyOptions, "progress">,
): MutationTable {
  const ids = new Map<string, string>();
  const numbers = new Map<string, number>();
  for (let number = 1; number <= mutations.count; number++) {
    const id = mutations.idOf(number);
    ids.set(mutationKey(id), id);
    numbers.set(mutationKey(id), number);
  }
  const present = (keys: readonly string[]): string[] => keys.filter((key) => ids.has(key));
  const remaining = {
    ...before,
    unseen: present(before.unseen),
    broken: present(before.broken),
    classes: before.classes
      .map((row) => ({ ...row, members: present(row.members) }))
      .filter(({ members }) => members.length > 0),
  };
  const numberOfKey = (key: string): number => numbers.get(key) as number;
  const table = withNewScenarios(lab, mutations, remaining, numberOfKey);
  const classes = table.classes.map((row) => ({ ...row }));
  const known = [table.unseen, table.broken, ...classes.map(({ members }) => members)].flat();
  for (const key of known) numbers.delete(key);

  const fresh = [...numbers.values()].map(
    (number): NewMutation => ({ number, results: [], outcomes: "", randomOutcomes: new Set() }),
  );
  progress(`${lab.id}: ${fresh.length} changes are new`);
  for (const id of table.scenarios) {
    const runner = new MutationRunner(scenarioById(lab, id), mutations);
    for (const mutation of fresh) {
      const result = runner.runMutation(mutation.number);
      mutation.results.push(result);
      mutation.outcomes +=
        result.outcome === "dump"
          ? runner.letterOfDump(mutation.number)
          : OUTCOME_LETTERS[result.outcome];
    }
  }
  const randoms = randomScenarios(lab, table.seed);
  for (let i = 0; i < table.random; i++) {
    const scenario = randoms.next().value;
    // Skip the same mutations as a complete classification does, because those that hang are slow.
    const open = fresh.filter(i < UNGROUPED_SCENARIOS ? (mutation) => !isSeen(mutation) : isUnseen);
    if (open.length === 0) break;
    if (i % 200 === 0) progress(`${lab.id}: random scenario ${i}, ${open.length} changes unseen`);
    const runner = new MutationRunner(scenario, mutations);
    for (const { number, randomOutcomes } of open) randomOutcomes.add(runner.outcomeOf(number));
  }

  const keysOf = (list: readonly NewMutation[]): string[] =>
    list.map(({ number }) => mutationKey(mutations.idOf(number)));
  const byId = (a: string, b: string): number =>
    (ids.get(a) as string) < (ids.get(b) as string) ? -1 : 1;
  const unseen = fresh.filter(isUnseen);
  const broken = fresh.filter((mutation) => !isSeen(mutation) && !unseen.includes(mutation));
  const numberOf = ({ members }: Pick<MutationClassRow, "members">): number =>
    mutations.numberOf(ids.get(members[0] as string) as string) as number;
  const seen = fresh.filter(isSeen);
  const bugs = bugsIn(lab, mutations, table);
  // Only run classes with the same outcomes as a new mutation or a known bug: no others can be
  // equivalent.
  const sought = new Set([...seen, ...bugs].map(({ outcomes }) => shapeOf(outcomes)));
  const alike = classes.filter(({ outcomes }) => sought.has(shapeOf(outcomes)));
  const wanted = [
    ...seen.map(({ results }) => signatureOf(results)),
    ...bugs.map(({ signature }) => signature),
  ];
  const byNumber = signaturesIn(lab, mutations, table, alike.map(numberOf), wanted);
  // Key by the row object, because a class's first member changes when a new one sorts before it.
  const signatures = new Map(alike.map((row) => [row, byNumber.get(numberOf(row))]));
  for (const { number, results, outcomes } of seen) {
    const key = mutationKey(mutations.idOf(number));
    const signature = signatureOf(results);
    // A mutation that only random scenarios detect has no signature, so it gets its own class.
    const isDetected = results.some(({ outcome }) => outcome !== "same");
    const like = classes.find(
      (row) => isDetected && row.outcomes === outcomes && signatures.get(row) === signature,
    );
    if (like !== undefined) like.members = [...like.members, key].sort(byId);
    else {
      const row = { members: [key], outcomes, bugs: [] };
      classes.push(row);
      signatures.set(row, signature);
    }
  }
  for (const row of classes) {
    const signature = signatures.get(row);
    row.bugs = bugs.filter((knownBug) => knownBug.signature === signature).map(({ bug }) => bug);
  }
  return {
    ...table,
    unseen: [...table.unseen, ...keysOf(unseen)].sort(byId),
    broken: [...table.broken, ...keysOf(broken)].sort(byId),
    classes: classes.sort((a, b) => byId(a.members[0] as string, b.members[0] as string)),
  };
}

function outcomesOf({ results, randomOutcomes }: NewMutation): Outcome[] {
  return [...results.map(({ outcome }) => outcome), ...randomOutcomes];
}

function isUnseen(mutation: NewMutation): boolean {
  return outcomesOf(mutation).every((outcome) => outcome === "same");
}

function isSeen(mutation: NewMutation): boolean {
  return outcomesOf(mutation).some((outcome) => outcome === "dump" || outcome === "digests");
}

function signatureOf(results: readonly MutationResult[]): string {
  return results.map(({ signature }) => signature).join(" ");
}

/** Normalises outcomes by replacing the letter of every wrong dump with `d`. */
function shapeOf(outcomes: string): string {
  return [...outcomes]
    .map((letter) => (isWrongDumpLetter(letter) ? OUTCOME_LETTERS.dump : letter))
    .join("");
}

/** The results of the known bugs that a listed scenario shows. */
function bugsIn(
  lab: Lab,
  mutations: Mutations,
  { scenarios }: MutationTable,
): { bug: BugVariant; outcomes: string; signature: string }[] {
  const bugs = protocolVariants(lab).map((bug) => ({ bug, results: [] as MutationResult[] }));
  for (const id of scenarios) {
    const runner = new MutationRunner(scenarioById(lab, id), mutations);
    for (const { bug, results } of bugs) results.push(runner.runBug(bug));
  }
  return bugs
    .filter(({ results }) => results.some(({ outcome }) => outcome !== "same"))
    .map(({ bug, results }) => ({
      bug,
      outcomes: results.map(({ outcome }) => OUTCOME_LETTERS[outcome]).join(""),
      signature: signatureOf(results),
    }));
}

/**
 * The signatures of these mutations in all listed scenarios, by mutation number. A mutation is
 * dropped as soon as its signature can't become a `wanted` one.
 */
function signaturesIn(
  lab: Lab,
  mutations: Mutations,
  { scenarios }: MutationTable,
  numbers: readonly number[],
  wanted: readonly string[],
): Map<number, string> {
  const resultsByNumber = new Map(numbers.map((number) => [number, [] as MutationResult[]]));
  for (const id of scenarios) {
    const runner = new MutationRunner(scenarioById(lab, id), mutations);
    for (const [number, results] of resultsByNumber) {
      results.push(runner.runMutation(number));
      const prefix = signatureOf(results);
      if (!wanted.some((signature) => signature.startsWith(prefix))) resultsByNumber.delete(number);
    }
  }
  return new Map([...resultsByNumber].map(([number, results]) => [number, signatureOf(results)]));
}
