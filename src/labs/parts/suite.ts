import { AUTO } from "./auto_data.ts";
import type { Bug, BugVariant } from "./bug.ts";

/** A suite's scenario: its parameters as strings, and the expected hashes and dump size. */
export interface SuiteScenario {
  /** Stable and unique in the lab. Several suites may contain the scenario. */
  readonly id: string;
  readonly title: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** The SHA-256 of the final dump. */
  readonly sha256: string;
  readonly size_bytes: number;
  /**
   * The SHA-256 of the whole `--digests` output, which covers every state of the run. Each line has
   * the step (from 0), a space and 64 lower-case hex digits. The course doesn't publish this hash,
   * so Assay computes it.
   */
  readonly digests_sha256: string;
}

/** A scenario as the course published it. */
export type PublishedScenario = Omit<SuiteScenario, "digests_sha256">;

/**
 * Which scenarios of a suite detect which known bugs. Maps a bug id to one string per variant, with
 * one character per scenario. `.` means that the dump is correct despite the bug. Within a
 * scenario, equal characters mean equal dumps.
 */
export type Kills = Readonly<Record<string, readonly string[]>>;

export const SURVIVES = ".";

/** How many mutations of the lab's simulation a suite detects. */
export interface MutationScore {
  readonly tried: number;
  /** The score's denominator: mutations that affect a dump or digest in any scenario tried. */
  readonly seen: number;
  /** Mutations that affect a final dump of the suite. */
  readonly by_dump: number;
  /** Mutations that affect a final dump or the digests of the suite. */
  readonly by_listing: number;
  /** The number of random scenarios that were run in addition to the suites. */
  readonly random: number;
  /** For each scenario of the suite, the number of mutations that affect its final dump. */
  readonly by_scenario: Readonly<Record<string, number>>;
}

export interface Suite {
  readonly id: string;
  /** Changes whenever a scenario is added, removed or changed. */
  readonly version: string;
  readonly title: string;
  /** Whether the course published the hashes. Otherwise Assay computed them. */
  readonly is_published: boolean;
  readonly scenarios: readonly SuiteScenario[];
  readonly kills: Kills;
  /** The scenarios whose expected dump equals a known bug's dump in a published scenario. */
  readonly ambiguous?: readonly string[];
  /** Null if the mutations haven't been tried on the suite. */
  readonly mutation: MutationScore | null;
}

/** Whether this is the suite for programs that support only the published flags. */
export function isBasic({ id }: Pick<Suite, "id">): boolean {
  return id === "basic";
}

/** Returns the suites used for classifying mutations and for diagnosis: all but `basic`. */
export function diagnosticSuites(suites: readonly Suite[]): Suite[] {
  return suites.filter((suite) => !isBasic(suite));
}

export function suiteById(suites: readonly Suite[], id: string): Suite | null {
  return suites.find((suite) => suite.id === id) ?? null;
}

/** Maps each suite to its scenarios that no earlier suite has, so that each is listed once. */
export function distinctSuiteScenarios(
  suites: readonly Suite[],
): ReadonlyMap<Suite, readonly SuiteScenario[]> {
  const seen = new Set<SuiteScenario>();
  return new Map(
    suites.map((suite) => {
      const newScenarios = suite.scenarios.filter((scenario) => !seen.has(scenario));
      for (const scenario of newScenarios) seen.add(scenario);
      return [suite, newScenarios] as const;
    }),
  );
}

/**
 * Collects `idsOf` over the suites, without duplicates. Falls back to `thorough` only if the other
 * suites yield nothing, because it is much larger.
 */
export function idsPreferringSmallSuites(
  suites: readonly Suite[],
  idsOf: (suite: Suite) => readonly string[],
): string[] {
  const large = suites.find(({ id }) => id === "thorough");
  const small = diagnosticSuites(suites)
    .filter((suite) => suite !== large)
    .flatMap(idsOf);
  const ids = small.length === 0 && large !== undefined ? idsOf(large) : small;
  return [...new Set(ids)];
}

/** Whether the suite records the bug's effect. It doesn't for transport bugs. */
export function isKnownTo({ kills }: Suite, bug: string): boolean {
  return Object.hasOwn(kills, bug);
}

/** Returns the bug's rows in {@link Kills}, one per variant; empty if unknown. */
function rowsOf(suite: Suite, bug: string): readonly string[] {
  return isKnownTo(suite, bug) ? (suite.kills[bug] ?? []) : [];
}

/** Whether a program with this bug variant is known to pass the scenario. */
export function isKnownToPass(
  suites: readonly Suite[],
  scenario: string,
  { bug, variant }: BugVariant,
): boolean {
  return suites.some((suite) => {
    const column = suite.scenarios.findIndex(({ id }) => id === scenario);
    return rowsOf(suite, bug)[variant]?.[column] === SURVIVES;
  });
}

/** The scenarios that detect all variants of a bug, and those that detect only some. */
export interface FailingScenarios {
  readonly always: readonly string[];
  readonly sometimes: readonly string[];
}

export function failingScenariosOf(suite: Suite, bug: string): FailingScenarios {
  const rows = rowsOf(suite, bug);
  const [always, sometimes]: [string[], string[]] = [[], []];
  suite.scenarios.forEach(({ id }, column) => {
    let failing = 0;
    for (const row of rows) if (row[column] !== SURVIVES) failing++;
    if (failing > 0) (failing === rows.length ? always : sometimes).push(id);
  });
  return { always, sometimes };
}

/** Lists the scenarios in which no two of these bugs give the same dump, in any variant. */
export function distinguishingScenarios(suite: Suite, bugs: readonly string[]): readonly string[] {
  if (!bugs.every((bug) => isKnownTo(suite, bug))) return [];
  return suite.scenarios.flatMap(({ id }, column) => {
    const dumps = bugs.map((bug) => new Set(suite.kills[bug]?.map((row) => row[column])));
    const all = new Set(dumps.flatMap((letters) => [...letters]));
    return all.size === dumps.reduce((sum, letters) => sum + letters.size, 0) ? [id] : [];
  });
}

/** Whether a program that passes these scenarios can't have any variant of the bug. */
export function isRuledOut(suite: Suite, { id }: Bug, passed: ReadonlySet<string>): boolean {
  const rows = rowsOf(suite, id);
  const isCaught = (row: string): boolean =>
    suite.scenarios.some((scenario, column) => row[column] !== SURVIVES && passed.has(scenario.id));
  return rows.length > 0 && rows.every(isCaught);
}

export function firstSuiteDetecting(suites: readonly Suite[], bug: Bug): Suite | null {
  const match = diagnosticSuites(suites).find((suite) => {
    const all = new Set(suite.scenarios.map(({ id }) => id));
    return isRuledOut(suite, bug, all);
  });
  return match ?? null;
}

/** Returns the name of the first suite that detects the bug, possibly `auto`; null if none does. */
export function nameOfSuiteDetecting(suites: readonly Suite[], bug: Bug): string | null {
  return bug.auto_flags ? AUTO : (firstSuiteDetecting(suites, bug)?.id ?? null);
}

/**
 * Lists the first suite that detects the bug and its failing scenarios, such as
 * `published A C E (F in some variants)`. Returns "" if no suite does.
 */
export function describeDetection(suites: readonly Suite[], bug: Bug): string {
  if (bug.auto_flags) return `${AUTO}, with ${bug.auto_flags.join(" and ")}`;
  const suite = firstSuiteDetecting(suites, bug);
  if (suite === null) return "";
  const { always, sometimes } = failingScenariosOf(suite, bug.id);
  const some = sometimes.length > 0 ? `${sometimes.join(" ")} in some variants` : "";
  if (always.length === 0) return `${suite.id} ${some}`;
  return `${suite.id} ${always.join(" ")}${some === "" ? "" : ` (${some})`}`;
}

/** Strips the lab from an id such as `zab/A`, which users copy from reports. */
export function idInLab({ id: lab }: { readonly id: string }, name: string): string {
  return name.startsWith(`${lab}/`) ? name.slice(lab.length + 1) : name;
}
