import { LruCache } from "../../base/lru_cache.ts";
import { basicScenarios, listedScenarios } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { readAutoLine } from "../../labs/named_scenarios.ts";
import { AUTO, EXTRA_PARTS } from "../../labs/parts/auto_data.ts";
import { SURVIVES, type Suite, type SuiteScenario } from "../../labs/parts/suite.ts";
import { sliceKills } from "../../labs/parts/suite_data.ts";
import { AUTO_SUITES } from "../../labs/registry.ts";
import { assayFlagsOf, catchUpFlagsOf, partitionFlagsOf } from "../../labs/scenario_flags.ts";
import type { AutoChoice, AutoPart } from "../exam.ts";
import { type Capabilities, lacks } from "../executions/capabilities.ts";
import { casesOf, type LabCase, type ListedCase } from "./suite_case.ts";

/**
 * The `auto` suite: the strongest exam that a program can take. plan/plan_suite.ts selects the
 * cases that suit each program.
 */

export interface AutoCase extends ListedCase {
  readonly part: AutoPart;
}

export interface AutoSuite {
  readonly lab: Lab;
  readonly version: string;
  /** Every case that any program could be given. */
  readonly cases: readonly AutoCase[];
  /** The scenarios of the `heal` part, and the known bugs that they catch. */
  readonly heal: Pick<Suite, "scenarios" | "kills">;
}

const loaded = new WeakMap<Lab, AutoSuite>();

/** Loads and caches a lab's `auto` suite; null if the lab has none. */
export async function loadAutoSuite(lab: Lab): Promise<AutoSuite | null> {
  const known = loaded.get(lab);
  const data = known ? undefined : (await AUTO_SUITES[lab.id]?.())?.auto;
  if (data === undefined) return known ?? null;
  const basic = data.basic.split(" ");
  const healRuns = (data.heal ?? []).map(readAutoLine);
  const heal = {
    scenarios: healRuns,
    kills: sliceKills(data.heal_kills ?? {}, 0, healRuns.length),
  };
  const parts: (readonly [AutoPart, readonly SuiteScenario[]])[] = [
    ["published", lab.scenarios],
    ["probes", data.probes.map(readAutoLine)],
    ["basic", basicScenarios(lab).filter(({ id }) => basic.includes(id))],
    ["thorough", listedScenarios(lab).filter((listed) => !lab.scenarios.includes(listed))],
    ...EXTRA_PARTS.map((part) => [part, (data[part] ?? []).map(readAutoLine)] as const),
    ["heal", heal.scenarios],
  ];
  const cases = parts.flatMap(([part, scenarios]) =>
    casesOf(lab, { scenarios }).map((testCase) => ({ ...testCase, part })),
  );
  const suite = { lab, version: data.version, cases, heal };
  loaded.set(lab, suite);
  return suite;
}

/** The error for requesting `auto` if the lab has none, or where only fixed scenarios will do. */
export function describeAutoRefusal({ id, suites }: Lab): string {
  if (AUTO_SUITES[id] !== undefined)
    return `the ${AUTO} suite adapts to your program, so it needs assay exam or the current post_dumps.sh; use basic or thorough here`;
  return `${id} has no ${AUTO} suite; expected one of ${suites.map((suite) => suite.id).join(", ")}`;
}

/** Loads the cases that detect whether a program supports Assay's own flags. */
export async function loadProbes(lab: Lab): Promise<AutoCase[]> {
  return ((await loadAutoSuite(lab))?.cases ?? []).filter(({ part }) => part === "probes");
}

/** Counts the chosen cases by part, and picks the unsupported flag that would be most useful. */
export function describeChoice(
  { lab, cases }: AutoSuite,
  chosen: readonly LabCase[],
  capabilities: Capabilities,
  without: readonly string[] = [],
): AutoChoice {
  const isMissing = (name: string) => lacks(capabilities, name) && !without.includes(name);
  const parts = [
    ...Map.groupBy(
      chosen.flatMap(({ part }) => part ?? []),
      (part) => part,
    ),
  ].map(([part, { length }]) => ({
    part,
    cases: length,
  }));
  const missing = cases.flatMap(({ scenario }) => assayFlagsOf(scenario).filter(isMissing));
  const [mostNeeded] = [...Map.groupBy(missing, (name) => name).values()].sort(
    (a, b) => b.length - a.length,
  );
  // Prefer a scenario flag, which catches more bugs. Then --dump, which only explains bugs but is
  // far less work than --digests.
  const next = mostNeeded?.[0] ?? ["dump", "digests"].find(isMissing);
  const forPartition = partitionFlagsOf(lab).filter((name) => capabilities[name] !== "offered");
  const isWanted = forPartition.length > 0 && !forPartition.some((name) => without.includes(name));
  return {
    parts,
    next_flag: next === undefined ? null : `--${next}`,
    ...(isWanted && { partition_flags: forPartition.map((name) => `--${name}`) }),
  };
}

/** The memory budget for cached suites. Each set of supported flags may select different cases. */
const CACHE_BYTES = 512 * 1024;
/** Estimated memory per cached scenario: mostly one letter for each bug variant. */
const SCENARIO_BYTES = 256;
const suites = new LruCache<Suite>(CACHE_BYTES);

/**
 * Builds a suite from the chosen cases, for scoring. Only scenarios from the fixed suites and the
 * `heal` part rule out bugs, because the others haven't been measured.
 */
export function buildChosenSuite(
  { lab, version, heal }: AutoSuite,
  chosen: readonly LabCase[],
  capabilities: Capabilities,
): Suite {
  const scenarios = chosen.flatMap(({ listed }) => listed ?? []);
  // Don't credit the `heal` part if the replica flag may be ignored: the program may have dumped
  // its leader every time.
  const hasFollowers = !lacks(capabilities, catchUpFlagsOf(lab)?.replica ?? "");
  const measured = [...lab.suites, ...(hasFollowers ? [heal] : [])];
  const key = `${lab.id} ${hasFollowers} ${scenarios.map(({ id }) => id)}`;
  const known = suites.peek(key);
  if (known !== undefined) return known;
  const columns = scenarios.map((scenario) => {
    const suite = measured.find((other) => other.scenarios.includes(scenario));
    return suite && { kills: suite.kills, at: suite.scenarios.indexOf(scenario) };
  });
  const rowOf = (bug: string, variant: number): string =>
    columns.map((column) => column?.kills[bug]?.[variant]?.[column.at] ?? SURVIVES).join("");
  const kills = Object.entries(lab.suites[0].kills).map(([bug, rows]) => [
    bug,
    rows.map((_, variant) => rowOf(bug, variant)),
  ]);
  const suite = {
    id: AUTO,
    version,
    title: "The strongest exam that the program can take",
    is_published: false,
    scenarios,
    kills: Object.fromEntries(kills),
    mutation: null,
  };
  suites.use(key, suite, scenarios.length * SCENARIO_BYTES);
  return suite;
}
