import { expectedHash } from "../../engine/expected.ts";
import { listedScenarios } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { optionalFlagsOf } from "../../labs/scenario_flags.ts";
import type { FlagSettings } from "../executions/capabilities.ts";
import { type AutoSuite, loadProbes } from "./auto_suite.ts";
import { hashWithout } from "./hash_without.ts";
import { comparesEveryOutput, type SuiteRequest, usesAnyFlag } from "./plan_suite.ts";
import { casesOf, type LabCase, type ListedCase } from "./suite_case.ts";

/**
 * Builds a suite request: the selected cases, the probes, and cases that test what --require lists.
 * `auto` is null for a fixed suite.
 */
export async function requestSuite<TCase extends LabCase>(
  lab: Lab,
  auto: AutoSuite | null,
  selected: readonly TCase[],
  settings: FlagSettings,
): Promise<SuiteRequest<TCase | ListedCase>> {
  const { required, without } = settings;
  const probes = auto?.cases.filter(({ part }) => part === "published" || part === "probes");
  const request = {
    ...settings,
    adapts: auto !== null,
    selected,
    checks: [],
    probes: probes ?? [],
  };
  if (required.length === 0) return request;

  // The cases that are sure to run. Whether `auto` runs its other cases depends on the program.
  const certain = selected.filter(
    (testCase) =>
      !testCase.is_large &&
      !usesAnyFlag(without, testCase) &&
      (!auto || testCase.part === "published" || testCase.part === "basic"),
  );
  const spare = (probes ?? casesOf(lab, { scenarios: listedScenarios(lab) })).filter(
    ({ scenario }) => optionalFlagsOf(scenario).every((flag) => required.includes(flag)),
  );
  const checks: (TCase | ListedCase)[] = [];
  for (const [parameter, { flag }] of Object.entries(lab.parameters)) {
    if (!required.includes(flag.slice(2))) continue;
    const hasFlag = ({ scenario }: LabCase) => scenario.query.some(([name]) => name === parameter);
    const taken = [...certain, ...checks.filter(comparesEveryOutput)];
    const candidates = [taken, spare].flatMap((some) => some.filter(hasFlag).sort(bySimplicity));
    const dependentCase = await firstDependingOn(parameter, candidates);
    // Some flags affect a hash only in combination with others. Test those with the probes.
    checks.push(...(dependentCase ? [dependentCase] : (await loadProbes(lab)).filter(hasFlag)));
  }
  if (required.includes("dump") || required.includes("digests")) {
    const hasOutputs = (testCase: LabCase) =>
      comparesEveryOutput(testCase) &&
      (testCase.scenario.steps > 0 || !required.includes("digests"));
    checks.push(...[...certain, ...checks, ...spare].filter(hasOutputs).slice(0, 1));
  }
  // If any probe is needed, run them all: one with several flags doesn't show which is unsupported.
  const flagProbes = checks.some(({ part }) => part === "probes") ? await loadProbes(lab) : [];
  return { ...request, checks, probes: probes ?? flagProbes };
}

function bySimplicity({ scenario: a }: LabCase, { scenario: b }: LabCase): number {
  return a.query.length - b.query.length || a.steps - b.steps;
}

/**
 * Finds the first case whose hash depends on `parameter`, so that a program that ignores it fails.
 */
async function firstDependingOn<TCase extends LabCase>(
  parameter: string,
  cases: readonly TCase[],
): Promise<TCase | null> {
  for (const testCase of cases) {
    const expected = testCase.listed?.sha256 ?? (await expectedHash(testCase.scenario));
    if ((await hashWithout([parameter], testCase.scenario)) !== expected) return testCase;
  }
  return null;
}
