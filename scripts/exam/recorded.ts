import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { scenarioOfFlags, scenarioOfSuite } from "../../src/labs/define.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { type SuiteScenario, suiteById } from "../../src/labs/parts/suite.ts";

/** A scenario and its recorded hash. */
export interface RecordedRun {
  readonly scenario: Scenario;
  readonly sha256: string;
}

/** Scenarios that share a row of the table. */
export interface RunGroup {
  readonly name: string;
  readonly runs: readonly RecordedRun[];
}

/** The scenarios for a lab's programs: the published ones, the suites `catalogue` and `basic`, and the vectors of fixtures/. */
export function recordedGroups(lab: Lab): RunGroup[] {
  const recorded = (one: SuiteScenario): RecordedRun => ({
    scenario: scenarioOfSuite(lab, one),
    sha256: one.sha256,
  });
  const scenarios = (suite: string) => suiteById(lab.suites, suite)?.scenarios ?? [];
  return [
    ...scenarios("published").map((one) => ({
      name: `${lab.id} ${one.id}`,
      runs: [recorded(one)],
    })),
    ...["catalogue", "basic"].map((id) => ({
      name: `${lab.id} ${id}`,
      runs: scenarios(id).map(recorded),
    })),
    ...["vectors", "requests"].flatMap((name) => {
      const file = join(ROOT, "fixtures", lab.id, `${name}.tsv`);
      const isMissing = name === "requests" && !("request" in lab.parameters);
      return isMissing ? [] : { name: `${lab.id} ${name}`, runs: readVectors(lab, file) };
    }),
  ];
}

/** The lines of a fixture: flags, and what independent programs print for them. */
function readVectors(lab: Lab, file: string): RecordedRun[] {
  const text = readFileSync(file, "utf8");
  const lines = text.trimEnd().split("\n");
  return lines.map((line) => {
    const [flags, , sha256] = line.split("\t") as [string, string, string];
    return { scenario: scenarioOfFlags(lab, flags), sha256 };
  });
}
