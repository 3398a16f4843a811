import { LOCAL_BUDGET } from "../../src/cli/program/effort.ts";
import { checkDigests } from "../../src/diagnose/check/check_digests.ts";
import { checkSubmission } from "../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../src/diagnose/check/submission.ts";
import { wholeRun } from "../../src/diagnose/digests/digests_comparator.ts";
import { diagnoseAndConfirm } from "../../src/diagnose/explain/diagnose_and_confirm.ts";
import type { RunOutput } from "../../src/diagnose/explain/run_outputs.ts";
import type { Diagnosis } from "../../src/diagnose/findings.ts";
import { type Expected, simulate, toExpected } from "../../src/labs/expected.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { type BuiltProgram, cacheKey, keyOfFolders } from "./planted_builds.ts";
import type { PlantedBug } from "./planted_patches.ts";
import { FileCache, type OutputHashes, outputHashes, RUN_FAILED, sha256 } from "./planted_runs.ts";

/** An explanation by the engine, reduced to what can be compared with the planted bug. */
export interface Claim {
  readonly certainty: string;
  /** The ids of the known bugs in the explanation. There are several only if they act together. */
  readonly bugs: readonly string[];
  /** The functions, fields and sections that its mutations affect. */
  readonly places: readonly string[];
}

/**
 * A program's wrong output for a scenario. A field is null if that output is correct or missing.
 */
export interface WrongOutput {
  readonly scenario: Scenario;
  readonly dump: Uint8Array | null;
  readonly digests: Uint8Array | null;
}

export interface CaseOutput {
  readonly scenario: Scenario;
  readonly printed: OutputHashes;
  readonly expected: OutputHashes;
}

/** The folders of src/ that decide what is reported. */
const ENGINE = ["base", "trees", "dumps", "labs", "diagnose"].map((folder) => `src/${folder}`);

/** Runs the engine in this process. Results are cached until its sources change. */
export class CachedEngine {
  private readonly cache = new FileCache<readonly Claim[]>(`claims/${keyOfFolders(ENGINE)}.json`);

  /** The explanations for the wrong output of one scenario, best first. */
  explainOutput(output: WrongOutput): Promise<readonly Claim[]> {
    const { scenario, dump, digests } = output;
    const hashes = [dump, digests].map((bytes) => (bytes === null ? "-" : sha256(bytes)));
    return this.cache.getOrCompute(cacheKey([scenario.command, ...hashes]), () =>
      claimsOfOutput(output),
    );
  }

  /**
   * The explanations for a program, based on its output for the suites and for new scenarios.
   */
  explainProgram(
    lab: Lab,
    built: BuiltProgram,
    cases: readonly CaseOutput[],
  ): Promise<readonly Claim[]> {
    const key = cacheKey([lab.id, built.key, ...cases.map(({ scenario }) => scenario.command)]);
    return this.cache.getOrCompute(key, () => claimsOfProgram(lab, built, cases));
  }

  save(): void {
    this.cache.save();
  }
}

/**
 * Expected dumps by command. The effects of mutations are cached with them, and are the same for
 * every planted bug.
 */
const expectedDumps = new Map<string, Promise<Expected>>();

function expectedOf(scenario: Scenario): Promise<Expected> {
  const { command } = scenario;
  const expected = expectedDumps.get(command) ?? toExpected(scenario, simulate(scenario));
  expectedDumps.set(command, expected);
  return expected;
}

/**
 * Explains the digests first, which are most informative, and then the dump, which most people
 * send.
 */
async function claimsOfOutput({ scenario, dump, digests }: WrongOutput): Promise<readonly Claim[]> {
  const claims: Claim[] = [];
  if (digests !== null) {
    const { diagnosis } = await checkDigests(
      scenario,
      wholeRun(scenario),
      (push) => push(digests),
      {
        limits: { lines: scenario.steps + 2, hashed_bytes: Number.MAX_SAFE_INTEGER },
      },
    );
    claims.push(...claimsOf(diagnosis));
  }
  if (dump !== null) {
    const expected = await expectedOf(scenario);
    const submission = await buildDumpSubmission(expected, dump);
    const { diagnosis } = await checkSubmission(expected, submission, "diagnosis", REGISTRY);
    claims.push(...claimsOf(diagnosis));
  }
  return claims;
}

/**
 * A program gets at most this many rounds of extra scenarios, because no time limit applies here.
 * Otherwise a rarely visible bug would get a few more scenarios per thousand simulated, until none
 * were left.
 */
const MAX_ROUNDS = 8;

/** Explains a program's output for the suites, and confirms the explanations on new scenarios. */
async function claimsOfProgram(
  lab: Lab,
  built: BuiltProgram,
  cases: readonly CaseOutput[],
): Promise<readonly Claim[]> {
  // As in an exam, a failed run doesn't count.
  const seen = (actual: string | null, expected: string | null) =>
    actual === null || actual === RUN_FAILED
      ? null
      : { sha256: actual, agrees: actual === expected };
  let rounds = 0;
  const answered = cases.filter(({ printed }) => printed.hash !== RUN_FAILED);
  return claimsOf(
    await diagnoseAndConfirm(
      {
        lab,
        cases: answered.map(({ scenario, printed, expected }) => ({
          scenario,
          final: seen(printed.hash, expected.hash),
          digestsHash: seen(printed.digests, expected.digests),
          states: [],
        })),
      },
      {
        isOver: () => rounds >= MAX_ROUNDS,
        observe(scenarios) {
          rounds++;
          return observeProgram(built, scenarios);
        },
      },
      LOCAL_BUDGET,
    ),
  );
}

/** The program's output for the scenarios, omitting failed runs. */
async function observeProgram(
  built: BuiltProgram,
  scenarios: readonly Scenario[],
): Promise<RunOutput[]> {
  const hashes = await outputHashes(built, scenarios, "hash");
  const digestHashes = await outputHashes(built, scenarios, "digests");
  const events = await outputHashes(built, scenarios, "events");
  return scenarios.flatMap((scenario, i) => {
    const [sha256, digests_sha256] = [hashes[i] as string, digestHashes[i] as string];
    if (sha256 === RUN_FAILED || digests_sha256 === RUN_FAILED) return [];
    const observation = { scenario, sha256, digests_sha256, digests: null };
    return [
      { ...observation, events_sha256: events[i] === RUN_FAILED ? null : (events[i] as string) },
    ];
  });
}

function claimsOf(diagnosis: Diagnosis | null): Claim[] {
  return (diagnosis?.findings ?? []).map(({ certainty, bugs, changes }) => ({
    certainty,
    bugs: bugs.map(({ id }) => id),
    places: changes.flatMap(({ where, section }) => [where, ...sectionOf(section)]),
  }));
}

/** The section's name: `NewEpoch` for `zab.md, "NewEpoch{e, ce, z}"`. */
export function sectionOf(section: string | null): string[] {
  const name = /"([^"{(]+)/.exec(section ?? "")?.[1];
  return name === undefined ? [] : [name];
}

/**
 * Whether an explanation names the planted bug: either the same known bug, or a mutation of the
 * same rule.
 */
export function namesPlantedBug(plant: PlantedBug, { bugs, places }: Claim): boolean {
  if (bugs.length > 0) return bugs.length === 1 && plant.is.includes(bugs[0] as string);
  // The specification's `NewEpoch` is the function `onNewEpoch` in our sources.
  return plant.rules.some((rule) => places.includes(rule) || places.includes(`on${rule}`));
}
