import { describe, expect, test } from "vitest";
import { scoresOf } from "../../../scripts/mutants/classify.ts";
import { MutationRunner } from "../../../scripts/mutants/mutation_runner.ts";
import { areEqual } from "../../../src/base/bytes.ts";
import { hex } from "../../../src/base/hex.ts";
import { readMutationTable } from "../../../src/build/build_mutants.ts";
import {
  instantiateScenario,
  listedScenarios,
  scenarioById,
  scenarioOfFlags,
} from "../../../src/labs/define.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab, Run, Scenario } from "../../../src/labs/lab.ts";
import { type Mutations, mutationsOf } from "../../../src/labs/mutations/index.ts";
import { MutantAborted } from "../../../src/labs/mutations/run.ts";
import { type MutationTable, mutationKey } from "../../../src/labs/parts/mutation_table.ts";
import { diagnosticSuites } from "../../../src/labs/parts/suite.ts";
import { quickIf } from "../../support/deep.ts";

async function ofLab(lab: Lab): Promise<Mutations> {
  return (await mutationsOf(lab)) as Mutations;
}

function ended(start: () => Run): string {
  try {
    const run = start();
    while (run.step_index < run.steps) run.step();
    return hex(run.dump());
  } catch (error) {
    if (error instanceof MutantAborted) return error.ending;
    throw error;
  }
}

async function numberBy(mutations: Mutations, sentence: string): Promise<number> {
  const match = (await mutations.describe()).find((mutation) => mutation.sentence === sentence);
  if (match === undefined) throw new Error(`no mutant says ${sentence}`);
  return match.number;
}

/** Scenarios small enough to run every mutant of a lab. */
const SMALL: Readonly<Record<string, string>> = {
  paxos: "--seed 1498 --nodes 3 --rounds 470 --proposals 5 --outage 176,450,2,0,176,450,2,1",
  zab: "--seed 42 --nodes 3 --rounds 250 --proposals 3 --outage 60,180,0,1,60,180,0,2",
  kv: "--seed 42 --ops 40 --keys 8 --scenario partition",
  raft: "--seed 1374 --nodes 3 --rounds 398 --proposals 5 --outage 176,356,1,0,176,356,1,2",
};

/** With these flags, a run is long enough that `reachInSlices` yields at least once. */
const CLUSTER = "--seed 7 --nodes 3 --rounds 40000 --proposals 10";
const LONG: Readonly<Record<string, string>> = {
  paxos: CLUSTER,
  zab: CLUSTER,
  kv: "--seed 42 --ops 20000 --keys 8 --scenario partition",
  raft: CLUSTER,
};

function small(lab: Lab): Scenario {
  return scenarioOfFlags(lab, SMALL[lab.id] as string);
}

describe.each(LABS)("the mutations of $id", (lab) => {
  test("change nothing when all are off", async () => {
    const mutations = await ofLab(lab);
    for (const listed of lab.scenarios) {
      const scenario = instantiateScenario(lab, listed);
      expect(ended(() => mutations.startAll(scenario, []))).toBe(
        hex(runScenarioSync(scenario).dump()),
      );
    }
  });

  test(
    "always end: with a dump, without fuel, or with a crash (a sample)",
    quickIf(lab.id === "kv"),
    async () => {
      const mutations = await ofLab(lab);
      const scenario = small(lab);
      const { fuel } = mutations.reach(scenario);
      const right = hex(runScenarioSync(scenario).dump());
      let different = 0;
      for (let number = 1; number <= mutations.count; number += 20) {
        const options = { fuel: 20 * fuel, message_limit: 20_000 };
        if (ended(() => mutations.startAll(scenario, [number], options)) !== right) different++;
      }
      expect(different).toBeGreaterThan(5);
      // No mutation may affect a later run.
      expect(ended(() => mutations.startAll(scenario, []))).toBe(right);
    },
  );

  test(
    "give the expected dump if the run never executes their code",
    quickIf(lab.id === "kv"),
    async () => {
      const mutations = await ofLab(lab);
      const scenario = scenarioById(lab, lab.scenarios[0]?.id as string);
      const reach = mutations.reach(scenario);
      const right = hex(runScenarioSync(scenario).dump());
      const numbers = Array.from({ length: mutations.count }, (_, i) => i + 1);
      const unreached = numbers.filter((number) => !reach.mutations.has(number));
      expect(unreached.length).toBeGreaterThan(0);
      for (const number of unreached) {
        expect(
          ended(() => mutations.startAll(scenario, [number])),
          mutations.idOf(number),
        ).toBe(right);
      }
    },
  );

  test(
    "that a run reaches don't depend on other runs during its pauses",
    quickIf(lab.id === "kv"),
    async () => {
      const mutations = await ofLab(lab);
      const long = scenarioOfFlags(lab, LONG[lab.id] as string);
      const reach = mutations.reach(long);
      const work = mutations.reachInSlices(long);
      let slices = 1;
      let made = work.next();
      for (; made.done !== true; made = work.next()) {
        slices++;
        // Run another scenario during the pause. Its coverage must not count for the paused run.
        mutations.reach(small(lab));
      }
      expect(slices).toBeGreaterThan(1);
      expect(made.value).toEqual(reach);
    },
  );

  test("can run interleaved", quickIf(lab.id === "kv"), async () => {
    const mutations = await ofLab(lab);
    const scenario = small(lab);
    const options = { fuel: 1_000_000, message_limit: 20_000 };
    const start = (number: number): Run => mutations.startAll(scenario, [number], options);
    const chosen = (await mutations.classes())
      .filter((_, i) => i % 10 === 0)
      .map(({ number }) => ({ number, alone: ended(() => start(number)) }))
      .filter(({ alone }) => alone !== "crash" && alone !== "endless");
    const runs = chosen.map(({ number }) => start(number));
    for (let step = 0; step < scenario.steps; step++) for (const run of runs) run.step();
    expect(runs.map((run) => hex(run.dump()))).toEqual(chosen.map(({ alone }) => alone));
  });

  test("each have a location and a sentence", async () => {
    const words = await (await ofLab(lab)).describe();
    for (const { file, line, where, sentence } of words) {
      expect(file).toMatch(/^(base|labs)\/.*\.ts$/);
      expect(line).toBeGreaterThan(0);
      expect(where).not.toBe("");
      expect(sentence.endsWith(".")).toBe(true);
    }
  });

  test(
    "give the same dump if they are in the same class (a sample)",
    quickIf(lab.id === "kv"),
    async () => {
      const mutations = await ofLab(lab);
      const scenario = scenarioById(lab, lab.scenarios[0]?.id as string);
      const { fuel } = mutations.reach(scenario);
      const options = { fuel: 50 * fuel + 200_000 };
      const several = (await mutations.classes()).filter(({ members }) => members.length > 1);
      for (const { members } of several.filter((_, i) => i % 10 === 0)) {
        const [first, last] = [members[0] as number, members.at(-1) as number];
        const dumps = [first, last].map((number) =>
          ended(() => mutations.startAll(scenario, [number], options)),
        );
        expect(dumps[1], mutations.idOf(last)).toBe(dumps[0]);
      }
    },
  );

  test("give the suites the scores in the table", async ({ skip }) => {
    const mutations = await ofLab(lab);
    const table = readMutationTable(lab.id) as MutationTable;
    // Skip if the suites have scenarios that `node scripts/mutants/main.ts classify` hasn't added
    // to the table yet.
    const listed = listedScenarios(lab).map(({ id }) => id);
    skip(table.scenarios.length < listed.length, "the table is older than the suites");
    expect(table.scenarios).toEqual(listed);
    const scores = scoresOf(lab, mutations.count, table);
    for (const { id, mutation } of diagnosticSuites(lab.suites))
      expect([id, mutation]).toEqual([id, scores[id as keyof typeof scores]]);
  });

  test("have the outcomes that the table says (a sample)", quickIf(lab.id === "kv"), async () => {
    const mutations = await ofLab(lab);
    const id = listedScenarios(lab).at(-1)?.id as string;
    const scenario = scenarioById(lab, id);
    const examined = new MutationRunner(scenario, mutations);
    const classes = (await mutations.classes()).filter(({ outcomeIn }) => outcomeIn(id));
    const letters = { same: ".", dump: "d", digests: "l", endless: "e", crash: "c" };
    for (const { number, outcomeIn } of classes.filter((_, i) => i % 100 === 0)) {
      const sight = letters[examined.outcomeOf(number)];
      const letter = sight === "d" ? examined.letterOfDump(number) : sight;
      expect([mutations.idOf(number), letter]).toEqual([mutations.idOf(number), outcomeIn(id)]);
    }
  });

  test(
    "give the expected dump if the table says so (a sample)",
    quickIf(lab.id === "kv"),
    async () => {
      const mutations = await ofLab(lab);
      const table = readMutationTable(lab.id);
      const scenario = scenarioById(lab, lab.scenarios[0]?.id as string);
      const right = runScenarioSync(scenario).dump();
      const unseen = new Set((table?.unseen ?? []).filter((_, i) => i % 20 === 0));
      for (let number = 1; number <= mutations.count; number++) {
        const id = mutations.idOf(number);
        if (!unseen.has(mutationKey(id))) continue;
        const run = mutations.startAll(scenario, [number]);
        while (run.step_index < run.steps) run.step();
        expect(areEqual(run.dump(), right), id).toBe(true);
      }
    },
  );
});

test.each([
  ["zab", "The rule `commitAdvances` is `false`, but should be `true`.", "follower-ignores-commit"],
  ["zab", "The rule `firstCounter` is `0`, but should be `1`.", "counter-from-zero"],
  ["kv", "The rule `firstDeletingKind` is `2`, but should be `3`.", "kind-two-deletes"],
])("%s: %s This is the known bug %s.", async (id, sentence, bug) => {
  const lab = findLab(id);
  const mutations = await ofLab(lab);
  const number = await numberBy(mutations, sentence);
  const scenario = small(lab);
  const known = scenario.start({ bugs: [{ bug, variant: 0 }] });
  const mutation = mutations.startAll(scenario, [number]);
  while (known.step_index < known.steps) {
    known.step();
    mutation.step();
    expect(hex(mutation.digestInput())).toBe(hex(known.digestInput()));
  }
});

test("a modulus that is one too high is a mutation, and digests reveal it", async () => {
  const lab = findLab("zab");
  const mutations = await ofLab(lab);
  const number = await numberBy(mutations, "`ELECTION_SPREAD` is `151`, but should be `150`.");
  const flags =
    "--seed 42 --nodes 3 --rounds 900 --proposals 3 --outage 60,700,0,1,60,700,0,2,60,700,2,0,60,700,2,1";
  const scenario = scenarioOfFlags(lab, flags);
  const [right, mutation] = [scenario.start(), mutations.startAll(scenario, [number])];
  let differing = 0;
  for (let step = 0; step < scenario.steps; step++) {
    right.step();
    mutation.step();
    if (!areEqual(right.digestInput(), mutation.digestInput())) differing++;
  }
  expect(differing).toBeGreaterThan(0);
});
