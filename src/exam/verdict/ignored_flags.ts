import { expectedHash } from "../../engine/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { assayFlagsOf } from "../../labs/scenario_flags.ts";
import type { HashProbe } from "../divergence/wrong_length.ts";
import { loadProbes } from "../plan/auto_suite.ts";
import { type HashedScenario, hashWithout, scenarioWithout } from "../plan/hash_without.ts";

type Program = Pick<HashProbe, "hash" | "prepare">;

/**
 * Finds the smallest set of optional flags whose removal from each scenario gives the program's
 * hashes. Returns them as the report's `ignored_flags` field, or {} if there is no such set, or if
 * one of them works in a probe.
 */
export async function findIgnoredFlags(
  lab: Lab,
  hashedRuns: readonly HashedScenario[],
  loadProgram: () => Promise<Program>,
): Promise<{ ignored_flags?: string[] }> {
  const wrong = hashedRuns
    .filter(({ final }) => final?.agrees === false)
    .sort((a, b) => a.scenario.steps - b.scenario.steps);
  if (wrong.length === 0) return {};
  const optional = Object.entries(lab.parameters).filter(([, { required }]) => !required);
  for (const some of subsetsOf(optional)) {
    const names = some.map(([name]) => name);
    const usesOne = ({ scenario }: HashedScenario) =>
      scenario.query.some(([name]) => names.includes(name));
    if (!wrong.every(usesOne)) continue;
    // Check the short failures first, so that few simulations are wasted if the cause is something
    // else.
    const passed = hashedRuns.filter((run) => run.final?.agrees && usesOne(run));
    if (!(await areHashesWithout(names, [...wrong, ...passed]))) continue;
    const scenarios = hashedRuns.map(({ scenario }) => scenario);
    const probes = await loadUsableProbes(lab, scenarios);
    if (await changesProbe(names, probes, await loadProgram())) return {};
    return { ignored_flags: some.map(([, { flag }]) => flag) };
  }
  return {};
}

/** Loads the probes that use only these scenarios' flags, since --without may exclude others. */
async function loadUsableProbes(lab: Lab, scenarios: readonly Scenario[]): Promise<Scenario[]> {
  const used = new Set(scenarios.flatMap(assayFlagsOf));
  const probes = (await loadProbes(lab)).map(({ scenario }) => scenario);
  return probes.filter((probe) => assayFlagsOf(probe).every((flag) => used.has(flag)));
}

/**
 * Whether one of the parameters is seen to change the program's hash in a probe. A bug can make a
 * flag that works have no effect in all of an exam's scenarios.
 */
async function changesProbe(
  names: readonly string[],
  probes: readonly Scenario[],
  program: Program,
): Promise<boolean> {
  const pairs = [];
  for (const name of names) pairs.push(...(await findTellingRuns(name, probes)));
  if (!program.prepare(pairs.flatMap(({ scenario, plain }) => [scenario, plain]))) return false;
  for (const { scenario, plain } of pairs) {
    const [withFlag, withoutFlag] = [await program.hash(scenario), await program.hash(plain)];
    if (withFlag !== null && withoutFlag !== null && withFlag !== withoutFlag) return true;
  }
  return false;
}

async function areHashesWithout(
  names: readonly string[],
  hashedRuns: readonly HashedScenario[],
): Promise<boolean> {
  for (const { scenario, final } of hashedRuns) {
    if ((await hashWithout(names, scenario)) !== final?.sha256) return false;
  }
  return true;
}

/**
 * Under different rules, a flag may have no effect in a few scenarios by chance, but not in this
 * many.
 */
const MAX_TRIED_SCENARIOS = 8;

/**
 * Finds the required scenario flags that a program ignores, whichever rules it follows. A flag is
 * ignored if removing it changes Assay's hashes but never the program's. `knownHashes` has the
 * exam's hashes, and `program` supplies more.
 */
export async function findIgnoredRequirements(
  lab: Lab,
  required: readonly string[],
  knownHashes: ReadonlyMap<Scenario, string>,
  probes: readonly Scenario[],
  program: Program,
): Promise<string[]> {
  const ignored: string[] = [];
  for (const [name, { flag }] of Object.entries(lab.parameters)) {
    if (!required.includes(flag.slice(2))) continue;
    const telling = await findTellingRuns(name, [...knownHashes.keys(), ...probes]);
    // If the program already matched Assay's hash, the flag works, and no extra run is needed.
    let hasEffect =
      telling.length === 0 ||
      telling.some(({ scenario, sha256 }) => knownHashes.get(scenario) === sha256);
    if (!hasEffect && !program.prepare(telling.flatMap(({ scenario, plain }) => [scenario, plain])))
      continue;
    for (const { scenario, plain } of telling) {
      if (hasEffect) break;
      const actualHash = knownHashes.get(scenario) ?? (await program.hash(scenario));
      hasEffect = actualHash === null || actualHash !== (await program.hash(plain));
    }
    if (!hasEffect && !(await changesProbe([name], probes, program))) ignored.push(flag.slice(2));
  }
  return ignored;
}

/**
 * Finds the first few scenarios whose expected hash depends on a parameter, and pairs each with its
 * version without it.
 */
async function findTellingRuns(name: string, scenarios: readonly Scenario[]) {
  const tellingRuns: { scenario: Scenario; plain: Scenario; sha256: string | null }[] = [];
  for (const scenario of scenarios) {
    if (tellingRuns.length === MAX_TRIED_SCENARIOS) break;
    if (!scenario.query.some(([parameter]) => parameter === name)) continue;
    const plain = scenarioWithout([name], scenario);
    const sha256 = scenario.listed?.sha256 ?? (await expectedHash(scenario));
    if (plain && (await expectedHash(plain)) !== sha256)
      tellingRuns.push({ scenario, plain, sha256 });
  }
  return tellingRuns;
}

/** All subsets, the smallest first. */
function subsetsOf<T>(items: readonly T[]): T[][] {
  const subsets: T[][] = [[]];
  for (const item of items) subsets.push(...subsets.map((some) => [...some, item]));
  return subsets.sort((a, b) => a.length - b.length);
}
