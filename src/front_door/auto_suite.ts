import { basicScenarios, listedScenarios, scenarioOfSuite } from "../labs/define.ts";
import type { Lab, Scenario } from "../labs/lab.ts";
import { AUTO } from "../labs/parts/auto_data.ts";
import { SURVIVES, type Suite, type SuiteScenario } from "../labs/parts/suite.ts";
import { pairsOf } from "../labs/parts/suite_data.ts";
import { AUTO_SUITES } from "../labs/registry.ts";
import type { AutoChoice, AutoPart } from "../report/exam/exam.ts";
import type { PlannedCase } from "./verdict/case_starts.ts";
import { lacks, type Offers } from "./verdict/offers.ts";
import { OUTPUT_NAMES } from "./verdict/outputs.ts";
import { ownFlagsOf } from "./verdict/scenario_flags.ts";

/** The suite `auto`: the strongest exam that a program can take. Its first cases show what the program offers, which chooses the rest. */

export interface AutoCase {
  readonly part: AutoPart;
  readonly listed: SuiteScenario;
  readonly scenario: Scenario;
  /** Assay's own flags in it, without dashes. */
  readonly needs: readonly string[];
}

export interface AutoSuite {
  readonly lab: Lab;
  readonly version: string;
  /** Every case that some program gets. */
  readonly cases: readonly AutoCase[];
}

const loaded = new WeakMap<Lab, AutoSuite>();

/** null if the lab has none. */
export async function loadAutoSuite(lab: Lab): Promise<AutoSuite | null> {
  const known = loaded.get(lab);
  const data = known ? undefined : (await AUTO_SUITES[lab.id]?.())?.auto;
  if (data === undefined) return known ?? null;
  const basic = data.basic.split(" ");
  const parts: [AutoPart, readonly SuiteScenario[]][] = [
    ["published", lab.scenarios],
    ["probes", data.probes.map(readLine)],
    ["basic", basicScenarios(lab).filter(({ id }) => basic.includes(id))],
    ["thorough", listedScenarios(lab).filter((one) => !lab.scenarios.includes(one))],
    ["short", data.short.map(readLine)],
    ["recovery", data.recovery.map(readLine)],
  ];
  const cases = parts.flatMap(([part, scenarios]) =>
    scenarios.map((listed) => {
      const scenario = scenarioOfSuite(lab, listed);
      return { part, listed, scenario, needs: ownFlagsOf(scenario) };
    }),
  );
  const suite = { lab, version: data.version, cases };
  loaded.set(lab, suite);
  return suite;
}

function readLine(line: string): SuiteScenario {
  const [id = "", size, sha256 = "", query = ""] = line.split(" ");
  const parameters = Object.fromEntries(pairsOf(query));
  return { id, title: id, parameters, sha256, size_bytes: Number(size), digests_sha256: "" };
}

/** Whether a case runs before anything is known about the program. */
export function isOpening({ part }: AutoCase): boolean {
  return part === "published" || part === "probes";
}

/** The cases that count for a program, once the opening ones have run. */
export function chooseCases(
  cases: readonly AutoCase[],
  offers: Offers,
  required: readonly string[],
): AutoCase[] {
  const has = (name: string): boolean => offers[name] === "offered";
  // A program that gave no state has errors already, and would only repeat them.
  if (!has("hash") && !has("dump")) return cases.filter(({ part }) => part === "published");
  const hasOwnFlag = cases.some(({ needs }) => needs.some(has));
  return cases.filter(({ part, needs }) => {
    if (part === "probes") {
      const missing = needs.filter((name) => lacks(offers, name));
      return missing.length === 0 || missing.some((name) => required.includes(name));
    }
    // Even its scenarios with only published flags may leave the published ranges.
    if (part === "thorough" && !hasOwnFlag) return false;
    return needs.every(has) && !(part === "recovery" && has("digests"));
  });
}

/** The cases of a program that offers only its hash and what is required. */
export function casesAssuming({ cases }: AutoSuite, required: readonly string[]): AutoCase[] {
  const offers = Object.fromEntries([
    ...cases.flatMap(({ needs }) => needs.map((name) => [name, "missing"] as const)),
    ...["hash", ...required].map((name) => [name, "offered"] as const),
  ]);
  return chooseCases(cases, offers, required);
}

export type CasePlan = Pick<PlannedCase, "outputs" | "isProbe" | "dumpsIfWrong">;

/** What to ask for in a case. Most need one start. */
export function planOf({ part }: AutoCase, offers: Offers): CasePlan {
  if (part === "published") return { outputs: OUTPUT_NAMES };
  if (part === "probes") return { outputs: ["hash", "dump"], isProbe: true };
  const outputs = OUTPUT_NAMES.filter((name) => !lacks(offers, name));
  if (part === "thorough") return { outputs };
  return { outputs: outputs.slice(0, 1), dumpsIfWrong: outputs.includes("dump") };
}

/** What ran, and the missing flag that would add most. */
export function describeChoice(
  { cases }: AutoSuite,
  chosen: readonly AutoCase[],
  offers: Offers,
): AutoChoice {
  const parts = [...Map.groupBy(chosen, ({ part }) => part)].map(([part, { length }]) => ({
    part,
    cases: length,
  }));
  const missing = cases.flatMap(({ needs }) => needs.filter((name) => lacks(offers, name)));
  const [mostNeeded] = [...Map.groupBy(missing, (name) => name).values()].sort(
    (a, b) => b.length - a.length,
  );
  // A flag of scenarios catches more bugs. A dump only explains them, but is far less work than digests.
  const next = mostNeeded?.[0] ?? ["dump", "digests"].find((name) => lacks(offers, name));
  return { parts, next_flag: next === undefined ? null : `--${next}` };
}

const suites = new Map<string, Suite>();

/** The chosen cases as a suite, for a score. Only the scenarios of other suites are known to rule out bugs. */
export function suiteOfChoice({ lab, version }: AutoSuite, chosen: readonly AutoCase[]): Suite {
  const scenarios = chosen.map(({ listed }) => listed);
  const key = `${lab.id} ${scenarios.map(({ id }) => id)}`;
  const known = suites.get(key);
  if (known !== undefined) return known;
  const columns = scenarios.map((one) => {
    const suite = lab.suites.find((other) => other.scenarios.includes(one));
    return suite && { kills: suite.kills, at: suite.scenarios.indexOf(one) };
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
  suites.set(key, suite);
  return suite;
}
