import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { finished } from "../../../src/base/work.ts";
import { firstWithHash, nearbyDumps } from "../../../src/diagnose/dump/dump_of_hash.ts";
import { observeStep } from "../../../src/diagnose/events/observed_step.ts";
import { caseEvidence } from "../../../src/diagnose/program/evidence.ts";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { chooseRuns } from "../../../src/exam/divergence/choose_runs.ts";
import { findUnbegunRun } from "../../../src/exam/divergence/unbegun_run.ts";
import { findWrongRunLength } from "../../../src/exam/divergence/wrong_length.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { zab } from "../../../src/labs/zab/index.ts";

const ZERO = "0".repeat(64);
const cluster = (rounds: number, proposals = 0) =>
  scenarioOfFlags(zab, `--seed 1 --nodes 3 --rounds ${rounds} --proposals ${proposals}`);

/**
 * A program whose hash is wrong in the scenarios that `isWrong` selects. `rounds` records the
 * number of executions in each batch.
 */
function probeOf(isWrong) {
  const rounds = [];
  return {
    rounds,
    prepare: ({ length }) => rounds.push(length) > 0,
    hash: async (scenario) => (isWrong(scenario) ? ZERO : sha256Hex(simulate(scenario))),
  };
}

test.each([
  [40, 0, true],
  [40, 17, true],
  [900, 12, true],
  [900, 431, false],
  [3000, 3000, false],
])(
  "in a run of %i ticks, the first wrong length, %i, is found within two batches",
  async (ticks, length, isFirst) => {
    const probe = probeOf(({ steps }) => steps >= length);
    const result = await findWrongRunLength(cluster(ticks), probe);
    expect([result.wrong.steps, result.right?.steps ?? -1, result.isFirst]).toEqual([
      length,
      length - 1,
      isFirst,
    ]);
    expect(probe.rounds.length).toBeLessThanOrEqual(2);
  },
);

test("a wrong tick isn't called the first if an earlier, unchecked tick may be wrong too", async () => {
  const result = await findWrongRunLength(
    cluster(900),
    probeOf(({ steps }) => steps === 7 || steps > 500),
  );
  expect([result.wrong.steps, result.isFirst]).toEqual([501, false]);
});

test("nothing is found if shorter runs give no hash, or none is wrong", async () => {
  expect(
    await findWrongRunLength(cluster(30), { prepare: () => true, hash: async () => null }),
  ).toBeNull();
  expect(
    await findWrongRunLength(
      cluster(30),
      probeOf(() => false),
    ),
  ).toBeNull();
});

test("a run that can't be shortened is replaced by a small failing one that can", async () => {
  const probe = probeOf(({ steps, parameters }) => steps > 12 && parameters.proposals > 0);
  const [other] = await chooseRuns([cluster(1000, 5)], {}, probe);
  expect(other.steps).toBeLessThan(100);
  expect(other.shortened(13).flags).toContain("--rounds 13 --proposals 12");
});

test("a dump is inferred from a hash only if a candidate has exactly that hash", async () => {
  const step = finished(observeStep(cluster(40, 39), 25));
  const { offset } = fieldsOf(zab.field_map, step.after).find(
    ({ path }) => path === "nodes[1].accepted_epoch",
  );
  const recoverDump = async (dump) =>
    firstWithHash(nearbyDumps(zab.field_map, step), await sha256Hex(dump));
  for (const dump of [step.before, step.after.with(offset, 2)])
    expect(await recoverDump(dump)).toEqual(dump);
  expect(await recoverDump(step.after.with(offset, 177))).toBeNull();
});

test("a program is said never to start its runs only if every case ends in the initial state", async () => {
  const initial = await sha256Hex(simulate(cluster(0)));
  const seen = [cluster(20), cluster(30)].map((scenario) => caseEvidence(scenario, initial, false));
  expect(await findUnbegunRun("p", seen)).toMatchObject({ is_foundation: true, rule: null });
  expect(await findUnbegunRun("p", [...seen, caseEvidence(cluster(40), ZERO, false)])).toBeNull();
});
