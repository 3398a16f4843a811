import type { Kills, MutationScore, PublishedScenario, Suite, SuiteScenario } from "./suite.ts";

/** The contents of data/<lab>/suites.json: generated suites and their measurements. */
export interface SuiteData {
  /** The `digests_sha256` of each published scenario, by id. */
  readonly listings: Readonly<Record<string, string>>;
  readonly catalogue: GeneratedSuiteData;
  /** Only the additional scenarios: the suite also includes the published and `catalogue` ones. */
  readonly thorough: GeneratedSuiteData;
  /** {@link Kills} for all scenarios in suite order, with spaces between a bug's variants. */
  readonly kills: Readonly<Record<string, string>>;
  /** {@link Suite.ambiguous} for all suites, with spaces between the ids. */
  readonly ambiguous: string;
  /** Null until `node scripts/mutants/main.ts classify` has tried the mutations. */
  readonly mutation: MutationScoreData | null;
}

export interface GeneratedSuiteData {
  readonly version: string;
  /**
   * Each is `id size_bytes sha256 digests_sha256 parameters title`, with a query string for the
   * parameters.
   */
  readonly scenarios: readonly string[];
}

/** A new lab's placeholder until `npm run suites` has run. No other suite may be empty. */
export const UNGENERATED_SUITE = { version: "0", scenarios: [] } as const;

export const EMPTY_SUITE_DATA: SuiteData = {
  listings: {},
  catalogue: UNGENERATED_SUITE,
  thorough: UNGENERATED_SUITE,
  kills: {},
  ambiguous: "",
  mutation: null,
};

export interface MutationScoreData {
  readonly tried: number;
  readonly seen: number;
  readonly random: number;
  /** Each suite's counts, as the string `by_dump by_listing`. */
  readonly shown: Readonly<Record<string, string>>;
  /** The `by_scenario` counts of all suites, as one query string. */
  readonly by_scenario: string;
}

/** Builds a lab's suites: `catalogue`, plus `published`, `basic` and `thorough` if it has them. */
export function suitesOf(
  published: readonly PublishedScenario[],
  { listings, catalogue, thorough, kills, ambiguous, mutation }: SuiteData,
  basic?: BasicSuiteData,
): readonly [Suite, ...Suite[]] {
  const known = published.map((scenario) => ({
    ...scenario,
    digests_sha256: listings[scenario.id] ?? "",
  }));
  const small = catalogue.scenarios.map(scenarioOf);
  const all = [...known, ...small, ...thorough.scenarios.map(scenarioOf)];
  const suite = (
    definition: Pick<Suite, "id" | "version" | "title" | "scenarios">,
    from: number,
  ): Suite => ({
    ...definition,
    is_published: definition.id === "published",
    kills: sliceKills(kills, from, from + definition.scenarios.length),
    ambiguous: ambiguous
      .split(" ")
      .filter((id) => definition.scenarios.some((scenario) => scenario.id === id)),
    mutation: mutation && scoreOf(mutation, definition),
  });
  const catalogueSuite = suite(
    {
      id: "catalogue",
      version: catalogue.version,
      title: "A small set of scenarios that detects nearly every observable known bug",
      scenarios: small,
    },
    known.length,
  );
  const thoroughSuite = suite(
    {
      id: "thorough",
      version: thorough.version,
      title: `The ${known.length === 0 ? "" : "published and "}catalogue scenarios, plus others chosen to detect mutations of the simulation`,
      scenarios: all,
    },
    0,
  );
  const extraSuites = [
    ...(basic === undefined ? [] : [basicSuiteOf(basic)]),
    ...(thorough.scenarios.length === 0 ? [] : [thoroughSuite]),
  ];
  if (known.length === 0) return [catalogueSuite, ...extraSuites];
  const publishedSuite = suite(
    {
      id: "published",
      version: "1",
      title: "The course's scenarios, with their published hashes",
      scenarios: known,
    },
    0,
  );
  return [publishedSuite, catalogueSuite, ...extraSuites];
}

/** The contents of data/<lab>/basic.json. */
export type BasicSuiteData = GeneratedSuiteData &
  Pick<SuiteData, "kills" | "ambiguous" | "mutation">;

function basicSuiteOf({ version, kills, ambiguous, mutation, ...data }: BasicSuiteData): Suite {
  const definition = { id: "basic", scenarios: data.scenarios.map(scenarioOf) };
  return {
    ...definition,
    version,
    title:
      "Scenarios that use only the published flags, chosen so that the final hash reveals bugs",
    is_published: false,
    kills: sliceKills(kills, 0, definition.scenarios.length),
    ambiguous: ambiguous === "" ? [] : ambiguous.split(" "),
    mutation: mutation && scoreOf(mutation, definition),
  };
}

function scenarioOf(line: string): SuiteScenario {
  const [id = "", size, sha256 = "", digests_sha256 = "", query = "", ...title] = line.split(" ");
  return {
    id,
    title: title.join(" "),
    parameters: Object.fromEntries(parseQueryPairs(query)),
    sha256,
    digests_sha256,
    size_bytes: Number(size),
  };
}

export function parseQueryPairs(query: string): [name: string, value: string][] {
  return query.split("&").map((pair) => pair.split("=") as [string, string]);
}

export function sliceKills(kills: SuiteData["kills"], from: number, until: number): Kills {
  return Object.fromEntries(
    Object.entries(kills).map(([bug, rows]) => [
      bug,
      rows.split(" ").map((row) => row.slice(from, until)),
    ]),
  );
}

/** Extracts one suite's mutation score. Returns null if the suite hasn't been scored yet. */
function scoreOf(
  { tried, seen, shown, random, by_scenario }: MutationScoreData,
  { id, scenarios }: Pick<Suite, "id" | "scenarios">,
): MutationScore | null {
  const [by_dump, by_listing] = shown[id]?.split(" ").map(Number) ?? [];
  if (by_dump === undefined || by_listing === undefined) return null;
  const scenarioIds = new Set(scenarios.map((scenario) => scenario.id));
  return {
    tried,
    seen,
    by_dump,
    by_listing,
    random,
    by_scenario: Object.fromEntries(
      parseQueryPairs(by_scenario).flatMap(([scenarioId, count]) =>
        scenarioIds.has(scenarioId) ? [[scenarioId, Number(count)]] : [],
      ),
    ),
  };
}
