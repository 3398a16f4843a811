import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { instantiateScenario, scenarioOfFlags } from "../../src/labs/define.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { type SuiteScenario, suiteById } from "../../src/labs/parts/suite.ts";

export interface RecordedRun {
  readonly scenario: Scenario;
  readonly sha256: string;
}

/** Runs that share a row in the printed table. */
export interface RunGroup {
  readonly name: string;
  readonly runs: readonly RecordedRun[];
}

/** The groups that cross_test.sh runs: each published scenario, and the `basic` suite. */
export function mainGroups(lab: Lab): RunGroup[] {
  const published = suiteById(lab.suites, "published")?.scenarios ?? [];
  return [
    ...published.map((scenario) => buildGroup(lab, scenario.id, [scenario])),
    suiteGroup(lab, "basic"),
  ];
}

/**
 * The groups that integration.sh runs: the main groups, `catalogue`, and the vectors in fixtures/.
 */
export function recordedGroups(lab: Lab): RunGroup[] {
  const fixtures = "request" in lab.parameters ? ["vectors", "requests"] : ["vectors"];
  return [
    ...mainGroups(lab),
    suiteGroup(lab, "catalogue"),
    ...fixtures.map((name) => ({
      name: `${lab.id} ${name}`,
      runs: readVectors(lab, join(PROJECT_ROOT, "fixtures", lab.id, `${name}.tsv`)),
    })),
  ];
}

function suiteGroup(lab: Lab, id: string): RunGroup {
  return buildGroup(lab, id, suiteById(lab.suites, id)?.scenarios ?? []);
}

function buildGroup(lab: Lab, name: string, scenarios: readonly SuiteScenario[]): RunGroup {
  const runs = scenarios.map((entry) => ({
    scenario: instantiateScenario(lab, entry),
    sha256: entry.sha256,
  }));
  return { name: `${lab.id} ${name}`, runs };
}

/** Reads a fixture whose lines hold flags and the hash that independent programs print for them. */
function readVectors(lab: Lab, file: string): RecordedRun[] {
  const text = readFileSync(file, "utf8");
  const lines = text.trimEnd().split("\n");
  return lines.map((line) => {
    const [flags, , sha256] = line.split("\t") as [string, string, string];
    return { scenario: scenarioOfFlags(lab, flags), sha256 };
  });
}
