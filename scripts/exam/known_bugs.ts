import { areEqual } from "../../src/base/bytes.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { RemoteChecker } from "../../src/cli/oracles/remote_checker.ts";
import { inParallel } from "../../src/cli/system/in_parallel.ts";
import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { runScenarioSync, simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { type BugVariant, variantsOf } from "../../src/labs/parts/bug.ts";
import type { Report } from "../../src/report/schema.ts";
import type { DeepRun } from "./deep_part.ts";
import { formatScore, printRow } from "./table.ts";

const JOBS = 3;

function dumpWith(scenario: Scenario, variant: BugVariant): Uint8Array {
  const { kind } = scenario.lab.bugs.find(({ id }) => id === variant.bug) ?? {};
  return kind === "protocol"
    ? runScenarioSync(scenario, { bugs: [variant] }).dump()
    : runScenarioSync(scenario).dump(variant);
}

/** The known bugs that explain exactly these bytes, according to the report. */
function reproducingBugs({ diagnosis }: Report): string[] {
  return (diagnosis?.findings ?? []).flatMap(({ certainty, bug }) =>
    certainty === "reproduces" && bug !== null ? [bug] : [],
  );
}

/**
 * Checks that the diagnosis reports every variant of every known bug, both from the wrong dump and
 * from its hash alone.
 */
export async function examineKnownBugs({ tally, origin }: DeepRun): Promise<void> {
  const checker = new RemoteChecker(origin);
  for (const lab of LABS) {
    const shown = await inParallel(bugCases(lab), JOBS, async ({ variant, scenario, dump }) => {
      const reports = [
        await checker.verify(scenario, dump, { until: "bugs" }),
        await checker.verify(scenario, await sha256Hex(dump), { until: "bugs" }),
      ];
      const named = reports.map(reproducingBugs);
      return tally.check(
        named.every((bugs) => bugs.includes(variant.bug)),
        `${lab.id} ${variant.bug} on ${scenario.command}: diagnosed as ${named.join(" and ") || "nothing"}`,
      );
    });
    printRow(lab.id, [
      formatScore(shown.filter((isNamed) => isNamed).length, shown.length),
      "known bug variants identified",
    ]);
  }
}

interface BugCase {
  readonly variant: BugVariant;
  readonly scenario: Scenario;
  readonly dump: Uint8Array;
}

/** Pairs each bug variant with the first listed scenario that reveals it, if any does. */
function bugCases(lab: Lab): BugCase[] {
  const scenarios = listedScenarios(lab).map((listed) => instantiateScenario(lab, listed));
  const expectedDumps = scenarios.map(simulate);
  return lab.bugs.flatMap(variantsOf).flatMap((variant) => {
    for (const [i, scenario] of scenarios.entries()) {
      const dump = dumpWith(scenario, variant);
      if (!areEqual(dump, expectedDumps[i] as Uint8Array)) return [{ variant, scenario, dump }];
    }
    return [];
  });
}
