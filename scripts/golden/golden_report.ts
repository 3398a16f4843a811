import { bytesOfHex } from "../../src/base/hex.ts";
import { expected as expectedOf } from "../../src/engine/expected.ts";
import { verify } from "../../src/engine/verify.ts";
import { afterStep } from "../../src/labs/define.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import type { Report } from "../../src/report/schema.ts";

/**
 * Builds the report for a fixture. `scenario` is the query string in its `scenario.txt`, and `dump`
 * is the text of its `dump.hex`.
 */
export async function goldenReport(lab: Lab, scenario: string, dump: string): Promise<Report> {
  const { after, ...parameters } = Object.fromEntries(new URLSearchParams(scenario.trim()));
  const whole = lab.scenario(new Map(Object.entries(parameters)));
  const expected = await expectedOf(after === undefined ? whole : afterStep(whole, after));
  const context = { registry: REGISTRY, origin: "http://127.0.0.1:8787" };
  const report = await verify(expected, bytesOfHex(dump.replaceAll(/\s/g, "")), context);
  // Strip line numbers, which change with any edit to a simulation.
  return JSON.parse(JSON.stringify(report), (key, value) =>
    key === "source" && typeof value === "string" ? value.replace(/\.ts:\d+$/, ".ts") : value,
  );
}
