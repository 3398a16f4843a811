import { instantiateScenario, scenarioOfFlags } from "../../src/labs/define.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { diagnosticSuites } from "../../src/labs/parts/suite.ts";
import type { BuiltProgram } from "./planted_builds.ts";
import {
  type CachedEngine,
  type CaseOutput,
  type Claim,
  namesPlantedBug,
  type WrongOutput,
} from "./planted_claims.ts";
import type { PlantedBug } from "./planted_patches.ts";
import {
  captureOutput,
  type ExpectedHashes,
  type OutputHashes,
  outputHashes,
} from "./planted_runs.ts";

/** The scenarios to run, in order, grouped by suite. */
export interface ScenarioPlan {
  readonly lab: Lab;
  readonly groups: readonly { readonly name: string; readonly scenarios: readonly Scenario[] }[];
}

export const RANDOM_GROUP = "random";
/** The group for the scenario in a patch's `Shown by` header. */
const OWN_GROUP = "own";

/**
 * How many random scenarios to run before checking for a failure. They are batched because starting
 * a program takes longer than its run.
 */
const BATCH_SIZE = 100;

/** How a planted bug is detected: by the final hash, only by the digests, or not at all. */
export type Detection = "dump" | "digests" | "nothing";

export interface PlantedResult {
  readonly plant: PlantedBug;
  /** How each group of scenarios detects the bug, keyed by group name. */
  readonly detections: ReadonlyMap<string, Detection>;
  readonly isDetected: boolean;
  /** The engine's first explanation for the first wrong scenario, if there is one. */
  readonly first: Claim | null;
  /** The engine's first explanation for all output in the suites. */
  readonly concluded: Claim | null;
  /**
   * Wrong explanations that were called proven. `of` is the scenario's command, or "the suites".
   */
  readonly wronglyProven: readonly { readonly claim: Claim; readonly of: string }[];
}

/** All suites of the lab, followed by the random scenarios. */
export function planScenarios(lab: Lab, random: readonly Scenario[]): ScenarioPlan {
  const suites = diagnosticSuites(lab.suites).map(({ id, scenarios }) => ({
    name: id,
    scenarios: scenarios.map((listed) => instantiateScenario(lab, listed)),
  }));
  return { lab, groups: [...suites, { name: RANDOM_GROUP, scenarios: random }] };
}

/** Runs a program with a planted bug, and lets the engine explain its wrong output. */
export async function examine(
  plant: PlantedBug,
  built: BuiltProgram,
  { lab, groups }: ScenarioPlan,
  expectedHashes: ExpectedHashes,
  engine: CachedEngine,
): Promise<PlantedResult> {
  const own = plant.shown_by === null ? [] : [scenarioOfFlags(lab, plant.shown_by)];
  const detections = new Map<string, Detection>();
  const suites: CaseOutput[] = [];
  let wrong: CaseOutput | null = null;
  for (const { name, scenarios } of [...groups, { name: OWN_GROUP, scenarios: own }]) {
    const isSuite = name !== RANDOM_GROUP && name !== OWN_GROUP;
    const cases = await (isSuite ? casesOfSuite : firstWrong)(built, scenarios, expectedHashes);
    detections.set(name, strongest(cases.map(detectionOf)));
    if (isSuite) suites.push(...cases);
    wrong ??= cases.find((testCase) => detectionOf(testCase) !== "nothing") ?? null;
  }
  // Only explain the first failing scenario: explaining all would take longer than the runs, and a
  // single scenario proves nothing.
  const firstClaims =
    wrong === null ? [] : await engine.explainOutput(await wrongOutputOf(built, wrong));
  const isDetected = [...detections.values()].some((sight) => sight !== "nothing");
  // Don't also diagnose from final hashes alone, since they can't prove a cause.
  const concluded = isDetected ? await engine.explainProgram(lab, built, suites) : [];
  return {
    plant,
    detections,
    isDetected,
    first: firstClaims[0] ?? null,
    concluded: concluded[0] ?? null,
    wronglyProven: [
      { claims: firstClaims, of: wrong?.scenario.command ?? "" },
      { claims: concluded, of: "the suites" },
    ].flatMap(({ claims, of }) =>
      claims
        .filter((claim) => claim.certainty === "proven" && !namesPlantedBug(plant, claim))
        .map((claim) => ({ claim, of })),
    ),
  };
}

/** Runs every scenario of a suite, for its final hash and its digests. */
async function casesOfSuite(
  built: BuiltProgram,
  scenarios: readonly Scenario[],
  expectedHashes: ExpectedHashes,
): Promise<CaseOutput[]> {
  const cases: CaseOutput[] = [];
  const hashes = await outputHashes(built, scenarios, "hash");
  const digestHashes = await outputHashes(built, scenarios, "digests");
  for (const [i, scenario] of scenarios.entries()) {
    const printed = { hash: hashes[i] as string, digests: digestHashes[i] as string };
    const [hash, digests] = [
      await expectedHashes.get(scenario, "hash"),
      await expectedHashes.get(scenario, "digests"),
    ];
    cases.push({ scenario, printed, expected: { hash, digests } });
  }
  return cases;
}

/**
 * The first failing scenario. Digests are slow, so they are only compared if all final hashes
 * match.
 */
async function firstWrong(
  built: BuiltProgram,
  scenarios: readonly Scenario[],
  expectedHashes: ExpectedHashes,
): Promise<CaseOutput[]> {
  for (const what of ["hash", "digests"] as const) {
    for (let from = 0; from < scenarios.length; from += BATCH_SIZE) {
      const some = scenarios.slice(from, from + BATCH_SIZE);
      const printed = await outputHashes(built, some, what);
      for (const [i, scenario] of some.entries()) {
        const expected = await expectedHashes.get(scenario, what);
        const actual = printed[i] as string;
        if (actual === expected) continue;
        const only = (value: string): OutputHashes =>
          what === "hash" ? { hash: value, digests: null } : { hash: "", digests: value };
        return [{ scenario, printed: only(actual), expected: only(expected) }];
      }
    }
  }
  return [];
}

function detectionOf({ printed, expected }: CaseOutput): Detection {
  if (printed.hash !== expected.hash) return "dump";
  return printed.digests === expected.digests ? "nothing" : "digests";
}

function strongest(detections: readonly Detection[]): Detection {
  const order = ["dump", "digests"] as const;
  return order.find((detection) => detections.includes(detection)) ?? "nothing";
}

/** Reruns a scenario to capture the dump and the digests, where their hashes were wrong. */
async function wrongOutputOf(
  built: BuiltProgram,
  { scenario, printed, expected }: CaseOutput,
): Promise<WrongOutput> {
  const wrong = (what: keyof OutputHashes, mode: "--dump" | "--digests") =>
    printed[what] === expected[what] ? null : captureOutput(built.program, scenario.flags, mode);
  const [dump, digests] = [await wrong("hash", "--dump"), await wrong("digests", "--digests")];
  return { scenario, dump, digests };
}
