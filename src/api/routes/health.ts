import * as z from "zod";
import { instantiateScenario } from "../../labs/define.ts";
import { simulate, toExpected } from "../../labs/expected.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { diagnosticSuites } from "../../labs/parts/suite.ts";
import { ENGINE_VERSION } from "../../labs/version.ts";
import { jsonResponse } from "../http/respond.ts";
import { json } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

const healthSchema = z
  .strictObject({
    status: z.literal("ok"),
    engine: z.string(),
    derived: z
      .array(
        z.strictObject({
          lab: z.string(),
          suite: z.string(),
          scenario: z.string(),
          sha256: z.string(),
        }),
      )
      .describe("One hash for each lab that this instance has checked so far"),
  })
  .meta({ id: "Health" });

export const healthz = defineEndpoint({
  method: "GET",
  path: "/healthz",
  operationId: "healthz",
  summary: "Check the oracle's health",
  description:
    "Each request simulates a scenario from one lab and compares the result with the stored hash, until this instance has " +
    "checked every lab. If a hash differs, the oracle responds with status 500 and the `oracle-inconsistent` error code.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The oracle is healthy", content: json(healthSchema) } },
  async handle({ registry }) {
    const derived = checkedByRegistry.get(registry) ?? [];
    checkedByRegistry.set(registry, derived);
    const next = registry[derived.length];
    if (next !== undefined) derived.push(await checkLab(await next.load()));
    return jsonResponse({ status: "ok", engine: ENGINE_VERSION, derived }, 200, {
      "Cache-Control": "no-store",
    });
  },
});

type CheckedHashes = z.infer<typeof healthSchema>["derived"];

/** The hashes that this isolate has checked. Monitors poll often, so each lab runs only once. */
const checkedByRegistry = new WeakMap<Registry, CheckedHashes>();

/** Simulates a lab's smallest scenario. Throws if the hash differs from the stored one. */
async function checkLab(lab: Lab): Promise<CheckedHashes[number]> {
  const all = diagnosticSuites(lab.suites).flatMap(({ id, scenarios }) =>
    scenarios.map((listed) => ({ id, listed })),
  );
  const [smallest] = all.toSorted((a, b) => a.listed.size_bytes - b.listed.size_bytes);
  if (smallest === undefined) throw new Error(`${lab.id} has no scenario`);
  const scenario = instantiateScenario(lab, smallest.listed);
  const { sha256 } = await toExpected(scenario, simulate(scenario));
  return { lab: lab.id, suite: smallest.id, scenario: smallest.listed.id, sha256 };
}
