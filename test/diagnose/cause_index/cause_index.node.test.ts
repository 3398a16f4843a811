import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { wrongDumps } from "../../../scripts/bench/wrong_dumps.ts";
import type { RunContext } from "../../../src/base/run_context.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { DATA } from "../../../src/build/build_cause_index.ts";
import { indexPath, readIndexHeader } from "../../../src/diagnose/cause_index/index_file.ts";
import { lookUpCauses } from "../../../src/diagnose/cause_index/look_up.ts";
import { makeIndex } from "../../../src/diagnose/cause_index/make_index.ts";
import { computeIndexFingerprint } from "../../../src/diagnose/cause_index/numbering.ts";
import { diagnose } from "../../../src/diagnose/dump/diagnose.ts";
import { changedScenarios } from "../../../src/diagnose/effects/changed_scenario.ts";
import { verify } from "../../../src/engine/verify.ts";
import { offeredScenarios, scenarioById } from "../../../src/labs/define.ts";
import {
  type Expected,
  runScenarioSync,
  simulate,
  toExpected,
} from "../../../src/labs/expected.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { diagnosisDocument } from "../../../src/report/diagnosis/diagnosis_messages.ts";
import { renderText } from "../../../src/report/text.ts";
import { EXHAUSTIVE, quickIf, sampleOf } from "../../support/deep.ts";

const REMEDY = "run npm run generate -- --force";

/**
 * Reads a stored index file. Returns "" for a lab's directory file, which only the build generates.
 */
function stored(path: string): string {
  return existsSync(join(DATA, path)) ? readFileSync(join(DATA, path), "utf8") : "";
}

function runContextWith(
  read: (path: string) => string | null,
  diagnosis_work?: number,
): RunContext {
  const readIndex = async (path: string) => read(path);
  return { counter: new YieldCounter(), pause: async () => undefined, readIndex, diagnosis_work };
}

function expectedIn(lab: Lab, id: string): Promise<Expected> {
  const scenario = scenarioById(lab, id);
  return toExpected(scenario, simulate(scenario));
}

async function diagnosisOf(
  expected: Expected,
  dump: Uint8Array,
  isHash: boolean,
  runContext?: RunContext,
) {
  const sha256 = await sha256Hex(dump);
  const mismatch = { sha256, bytes: isHash ? null : dump, isHash, row: null, shape: null };
  const diagnosis = await diagnose(expected, mismatch, REGISTRY, { runContext });
  return diagnosisDocument(expected.scenario.lab, diagnosis);
}

async function expectSameAsSearch(lab: Lab, id: string, max: number): Promise<void> {
  const expected = await expectedIn(lab, id);
  const dumps = [
    ...(await wrongDumps(expected.scenario, "known bug", max)),
    ...(await wrongDumps(expected.scenario, "mutation", max)),
  ];
  expect(dumps.length).toBeGreaterThan(0);
  for (const [i, dump] of dumps.entries()) {
    const isHash = i % 2 === 0;
    const searched = await diagnosisOf(expected, dump, isHash);
    expect(await diagnosisOf(expected, dump, isHash, runContextWith(stored))).toEqual(searched);
    const { findings, shared, tried } = searched;
    const free = await diagnosisOf(expected, dump, isHash, runContextWith(stored, 8_000));
    expect(free).toMatchObject({ findings, shared, tried });
  }
}

async function expectSameBriefText(lab: Lab, id: string, max: number): Promise<void> {
  const expected = await expectedIn(lab, id);
  const context = { registry: REGISTRY, runContext: runContextWith(stored, 8_000) };
  const dumps = [
    ...(await wrongDumps(expected.scenario, "known bug", max)),
    ...(await wrongDumps(expected.scenario, "mutation", max)),
  ];
  let unaligned = 0;
  for (const dump of dumps) {
    const brief = await verify(expected, dump, { ...context, isBrief: true });
    expect(renderText(brief)).toBe(renderText(await verify(expected, dump, context)));
    if (brief.alignment === null && brief.alignment_skipped === null) unaligned++;
  }
  expect(unaligned).toBeGreaterThan(0);
}

describe.each(LABS)("the cause index of $id", (lab) => {
  test("was built for the current mutations and scenarios", async () => {
    for (const { id } of offeredScenarios(lab)) {
      const fingerprint = await computeIndexFingerprint(scenarioById(lab, id));
      expect(readIndexHeader(stored(indexPath(lab.id, id)), fingerprint), REMEDY).not.toBeNull();
    }
  });

  test("gives the same diagnosis as the search", quickIf(lab.id === "kv"), () =>
    expectSameAsSearch(lab, "T04", 8),
  );

  test("lets a brief report skip the alignment without changing its text", () =>
    expectSameBriefText(lab, "T04", 6));

  const ids = ["A", "T05", "B05"];

  test.each(ids)("is up to date for scenario %s", { tags: "deep" }, async (id) => {
    expect(await makeIndex(scenarioById(lab, id)), REMEDY).toBe(stored(indexPath(lab.id, id)));
  });

  test.each(sampleOf(ids, 1))("agrees with the search in scenario %s", EXHAUSTIVE, async (id) => {
    await expectSameAsSearch(lab, id, 70);
    await expectSameBriefText(lab, id, 30);
  });
});

test.each<[string, (file: string) => string | null]>([
  ["is missing", () => null],
  ["is an error page", () => "<html>\n"],
  ["has another fingerprint", (file) => file.replace('["', '["0')],
  ["names a bug that no longer gives the dump", (file) => file.replace(/^(\w+) .*/gm, "$1 0")],
])("an index that %s isn't used", async (_, change) => {
  const expected = await expectedIn(kv, "T02");
  const dump = (await wrongDumps(expected.scenario, "known bug")).at(-1) as Uint8Array;
  const sha256 = await sha256Hex(dump);
  const runContext = runContextWith((path) => change(stored(path)));
  expect(await lookUpCauses(expected.scenario, sha256, runContextWith(stored))).not.toBeNull();
  expect(await lookUpCauses(expected.scenario, sha256, runContext)).toBeNull();
  expect(await diagnosisOf(expected, dump, false, runContext)).toEqual(
    await diagnosisOf(expected, dump, false),
  );
});

test("a brief report on the free plan names the wrong entry", async () => {
  const expected = await expectedIn(findLab("paxos"), "A");
  const dump = runScenarioSync(
    (await changedScenarios(expected.scenario, "leader-not-accepting"))[0].scenario,
  ).dump();
  const runContext = runContextWith(stored, 8_000);
  expect(
    await verify(expected, dump, { registry: REGISTRY, runContext, isBrief: true }),
  ).toMatchObject({
    alignment: null,
    first_divergence: { entry: { kind: "missing", id: "0", count: 5 } },
  });
});
