import { firstDifference } from "../../src/base/bytes.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { runScenarioSync, simulate } from "../../src/labs/expected.ts";
import { zab } from "../../src/labs/zab/index.ts";
import type { Tally } from "./tally.ts";

/** The scenario and bug used in the README's examples. */
const SCENARIO = "A";
const BUG = "counter-from-zero";

/** Prints the report that curl would get for a wrong hash. It must locate the first wrong byte. */
export async function showHashReport(tally: Tally, origin: string): Promise<void> {
  const scenario = scenarioById(zab, SCENARIO);
  const dump = runScenarioSync(scenario, { bugs: [{ bug: BUG, variant: 0 }] }).dump();
  const body = new URLSearchParams({ sha256: await sha256Hex(dump) });
  const path = `/v1/labs/${zab.id}/verify?scenario=${SCENARIO}&format=text`;
  const report = await (await fetch(origin + path, { method: "POST", body })).text();
  console.log(`\nIts report on only the hash of a run with the ${BUG} bug:\n\n${report.trimEnd()}`);
  const place = `(byte ${firstDifference(dump, simulate(scenario))})`;
  tally.check(report.includes(place), `the report on a wrong hash lacks ${place}`);
}
