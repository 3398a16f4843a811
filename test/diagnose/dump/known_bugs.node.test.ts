import { describe, expect, test } from "vitest";
import { areEqual } from "../../../src/base/bytes.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission, type Submission } from "../../../src/diagnose/check/submission.ts";
import type { Diagnosis } from "../../../src/diagnose/findings.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { dumpWith, variants } from "../../support/bugs.ts";
import { quickIf } from "../../support/deep.ts";
import {
  diagnosisOfDump,
  diagnosisOfHash,
  expectedOf,
  reproducingBugs,
  SCENARIOS,
} from "../../support/diagnoses.ts";

/** Every third scenario of the small suites. All but the first of each lab are tagged `deep`. */
const SOME = SCENARIOS.filter((_, i) => i % 3 === 0);
const FIRST = SOME.filter(({ lab }, i) => SOME.findIndex((scenario) => scenario.lab === lab) === i);

async function hashOf(dump: Uint8Array): Promise<Submission> {
  return { kind: "hash", sha256: await sha256Hex(dump) };
}

function isNamed(diagnosis: Diagnosis | null, id: string): boolean {
  const findings = diagnosis?.findings ?? [];
  return findings.some(
    ({ certainty, bugs }) => certainty === "reproduces" && bugs.length === 1 && bugs[0]?.id === id,
  );
}

const inScenario = (scenario: Scenario) => {
  test("every observable known bug is found, by the dump and by its hash alone", async () => {
    const expected = await expectedOf(scenario);
    const missed: string[] = [];
    let shown = 0;
    for (const variant of variants(scenario.lab)) {
      const dump = dumpWith(scenario, variant);
      if (areEqual(dump, expected.dump)) continue;
      shown++;
      const submitted = [await buildDumpSubmission(expected, dump), await hashOf(dump)];
      const results = await Promise.all(
        submitted.map((submission) => checkSubmission(expected, submission, "bugs", REGISTRY)),
      );
      if (!results.every(({ diagnosis }) => isNamed(diagnosis, variant.bug))) {
        missed.push(`${variant.bug} ${variant.variant}`);
      }
    }
    expect(missed).toEqual([]);
    expect(shown).toBeGreaterThan(3);
  });

  test("no bug reproduces a dump with one wrong byte in the middle", async () => {
    const expected = await expectedOf(scenario);
    const bytes = expected.dump.slice();
    const middle = Math.floor(bytes.length / 2);
    bytes[middle] = (bytes[middle] as number) ^ 0x55;
    expect(reproducingBugs(await diagnosisOfDump(expected, bytes))).toEqual([]);
    expect(reproducingBugs(await diagnosisOfHash(expected, "0".repeat(64)))).toEqual([]);
  });
};

for (const scenario of FIRST)
  describe(`on ${scenario.command}`, quickIf(scenario.lab.id === "kv"), () => inScenario(scenario));
describe.each(SOME.filter((scenario) => !FIRST.includes(scenario)))(
  "on $command",
  { tags: "deep" },
  inScenario,
);
