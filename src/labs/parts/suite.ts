import { AUTO } from "./auto_data.ts";
import type { Bug, BugVariant } from "./bug.ts";

/** A scenario of a suite: its parameters as text, and the hashes and size of the expected dump. */
export interface SuiteScenario {
  /** Stable and unique in the lab. Several suites may contain the scenario. */
  readonly id: string;
  readonly title: string;
  readonly parameters: Readonly<Record<string, string>>;
  /** The hash of the final dump. */
  readonly sha256: string;
  readonly size_bytes: number;
  /**
   * SHA-256 of the whole output of `--digests`: for each step a line with its number from 0, a space and 64 hex digits in lower case.
   * It covers every state of the run. No lab publishes it, so it is computed.
   */
  readonly digests_sha256: string;
}

/** A scenario as the lab has published it. */
export type PublishedScenario = Omit<SuiteScenario, "digests_sha256">;

/**
 * The effect of known bugs on a suite. By the bug's id, a text for each of its variants, with a character for each scenario. `.`
 * means a correct dump: the scenario doesn't detect the bug. In the same scenario, equal characters mean equal dumps.
 */
export type Kills = Readonly<Record<string, readonly string[]>>;

export const SURVIVES = ".";

/** How many mutations of the lab's simulation a suite detects. */
export interface MutationScore {
  readonly tried: number;
  /** Mutations that affect a dump or the digests in any suite or in a random scenario. The score is relative to these. */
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

/** An earlier version of a suite. It had the first `size` scenarios of the current version. */
export interface EarlierVersion {
  readonly version: string;
  readonly size: number;
}

/** Scenarios that are run together. */
export interface Suite {
  readonly id: string;
  /** Changes whenever a scenario is added, removed or changed. */
  readonly version: string;
  readonly earlier?: readonly EarlierVersion[];
  readonly title: string;
  /** Whether the lab has published the hashes. Otherwise they were computed by the specification. */
  readonly is_published: boolean;
  readonly scenarios: readonly SuiteScenario[];
  readonly kills: Kills;
  /** The ids of its scenarios whose expected dump is also the wrong dump that a known bug gives in a published scenario. */
  readonly ambiguous?: readonly string[];
  /** Null if the mutations haven't been tried on the suite. */
  readonly mutation: MutationScore | null;
}

/** Whether this is the suite for programs that only know the published flags. */
export function isBasic({ id }: Pick<Suite, "id">): boolean {
  return id === "basic";
}

/** The suites that classify mutations, that a diagnosis suggests scenarios from, and that a proof covers: all but `basic`. */
export function diagnosticSuites(suites: readonly Suite[]): Suite[] {
  return suites.filter((suite) => !isBasic(suite));
}

/** Maps former ids of suites to their current ids. */
const OLDER_IDS: Readonly<Record<string, string>> = { complete: "catalogue" };

/** Finds a suite by its id or a former one. The result has the id that was asked for. Returns null if there is none. */
export function suiteById(suites: readonly Suite[], id: string): Suite | null {
  const now = Object.hasOwn(OLDER_IDS, id) ? OLDER_IDS[id] : id;
  const match = suites.find((suite) => suite.id === now);
  if (match === undefined) return null;
  return match.id === id ? match : { ...match, id };
}

/**
 * Finds the earlier version of a suite whose scenarios are exactly `ids`, such as one that a user saved; otherwise returns the
 * current version. Ids that aren't in the suite are ignored.
 */
export function versionWith(suite: Suite, ids: ReadonlySet<string>): Suite {
  const { scenarios, earlier = [] } = suite;
  const size = scenarios.findIndex(({ id }) => !ids.has(id));
  const match = earlier.find((candidate) => candidate.size === size);
  if (match === undefined || scenarios.slice(size).some(({ id }) => ids.has(id))) return suite;
  const kills = Object.entries(suite.kills).map(([bug, rows]) => {
    return [bug, rows.map((row) => row.slice(0, size))] as const;
  });
  return {
    ...suite,
    version: match.version,
    earlier: earlier.filter((candidate) => candidate.size < size),
    scenarios: scenarios.slice(0, size),
    kills: Object.fromEntries(kills),
    mutation: null,
  };
}

/** A suite in a list. `alias_of` is its current id if the suite is listed under a former one. */
export interface ListedSuite {
  readonly suite: Suite;
  readonly alias_of?: string;
}

/** The suites, followed by an alias for each former id, so that programs that look for a former id still find it. */
export function withOlderIds(suites: readonly Suite[]): ListedSuite[] {
  const older = Object.entries(OLDER_IDS).flatMap(([id, alias_of]) => {
    const suite = suiteById(suites, id);
    return suite === null ? [] : [{ suite, alias_of }];
  });
  return withBasicLast([...suites.map((suite) => ({ suite })), ...older]);
}

/** The order of lists in JSON, whose readers may rely on the positions of the other suites. */
export function withBasicLast(suites: readonly ListedSuite[]): ListedSuite[] {
  return suites.toSorted((a, b) => Number(isBasic(a.suite)) - Number(isBasic(b.suite)));
}

/** The scenarios of each suite that aren't in an earlier one, for lists that name each scenario once. */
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
 * The ids that `idsOf` returns for the suites, each once. `thorough` is only used if the others give none, because it contains them and
 * many more.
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

/** Whether the bug's effect on the suite is known. It isn't for transport bugs. */
export function isKnownTo({ kills }: Suite, bug: string): boolean {
  return Object.hasOwn(kills, bug);
}

/** The bug's effect on the suite, a row for each variant; empty if unknown. */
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

/** The scenarios in which each of these bugs gives different bytes, whatever its variant. */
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

/** The first suite that detects all variants of the bug; null if there is none. */
export function firstSuiteDetecting(suites: readonly Suite[], bug: Bug): Suite | null {
  const match = diagnosticSuites(suites).find((suite) => {
    const all = new Set(suite.scenarios.map(({ id }) => id));
    return isRuledOut(suite, bug, all);
  });
  return match ?? null;
}

/** The name of the first suite that detects the bug, which may be `auto`; null if there is none. */
export function nameOfSuiteDetecting(suites: readonly Suite[], bug: Bug): string | null {
  return bug.auto_flags ? AUTO : (firstSuiteDetecting(suites, bug)?.id ?? null);
}

/** The scenarios of that suite that detect the bug, for example `published A C E (F in some readings)`; empty if none does. */
export function describeDetection(suites: readonly Suite[], bug: Bug): string {
  if (bug.auto_flags) return `${AUTO}, with ${bug.auto_flags.join(" and ")}`;
  const suite = firstSuiteDetecting(suites, bug);
  if (suite === null) return "";
  const { always, sometimes } = failingScenariosOf(suite, bug.id);
  const some = sometimes.length > 0 ? `${sometimes.join(" ")} in some variants` : "";
  if (always.length === 0) return `${suite.id} ${some}`;
  return `${suite.id} ${always.join(" ")}${some === "" ? "" : ` (${some})`}`;
}

/** A scenario's id without the lab. Users copy ids such as `zab/A` from reports. */
export function idInLab({ id: lab }: { readonly id: string }, name: string): string {
  return name.startsWith(`${lab}/`) ? name.slice(lab.length + 1) : name;
}
