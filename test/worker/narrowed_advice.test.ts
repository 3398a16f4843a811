import { expect, test } from "vitest";
import { dumpOf, post } from "./client.ts";

/** Tests src/exam/cause/narrow_advice.ts, through `suites/published/verify`. */

// Offsets in the first node of a zab dump, and in a kv dump.
const [ROLE, EPOCH, ZXID_EPOCH, COMMITTED, COMMIT_INDEX] = [0x10, 0x11, 0x19, 0x25, 0x08];
const SCENARIOS = { zab: "ABCDEF", kv: "AB" };

/** Posts the published dumps, with some bytes set, and returns the advice for scenario `shown`. */
async function adviceFor(lab, changes, shown) {
  const form = new FormData();
  for (const id of SCENARIOS[lab]) {
    const dump = await dumpOf(lab, `scenario=${id}`);
    form.append(id, new Blob([Object.assign(dump, changes[id])]));
  }
  const response = await post(`/v1/labs/${lab}/suites/published/verify`, form);
  const { cases } = await response.json();
  const first = cases.find(({ name }) => name === `${lab}/${shown}`).report.first_divergence;
  return first.corrected_advice ?? first.culprit.text;
}

const NETWORK = /network|deliver|heartbeat|follower/i;

test.each([
  ["role", { [ROLE]: 0, [EPOCH]: 0 }, /enum values.*try_elect/],
  ["epoch", { [EPOCH]: 9 }, /must add 1/],
  ["last_committed", { [COMMITTED]: 1 }, /try_commit/],
])("the advice on a single node's wrong %s leaves out the network", async (_, D, kept) => {
  const advice = await adviceFor("zab", { D }, "D");
  expect(advice).toMatch(kept);
  expect(advice).not.toMatch(NETWORK);
});

test("a single node's failure leaves the advice of other rows as it is", async () => {
  const changes = { D: { [EPOCH]: 9 }, A: { [COMMITTED]: 1 } };
  expect(await adviceFor("zab", changes, "A")).toMatch(NETWORK);
});

test("if a single node passes, only an epoch that is too high points to repeated elections", async () => {
  const tooHigh = await adviceFor("zab", { A: { [EPOCH]: 9 } }, "A");
  expect(tooHigh).toMatch(/repeated elections.*send and adopt/);
  expect(tooHigh).not.toMatch(/formula|add 1/);
  expect(await adviceFor("zab", { A: { [EPOCH]: 0 } }, "A")).not.toMatch(/elections/);
});

test("a wrong epoch in last_zxid isn't blamed on the counter", async () => {
  expect(await adviceFor("zab", { A: { [ZXID_EPOCH]: 9 } }, "A")).not.toMatch(/counter/);
});

test("kv's advice points to heal() only if scenario A passes", async () => {
  const wrong = { [COMMIT_INDEX]: 7 };
  expect(await adviceFor("kv", { B: wrong }, "B")).toMatch(/heal\(\).*fixed sizes/);
  expect(await adviceFor("kv", { A: wrong, B: wrong }, "B")).not.toMatch(/heal/);
});
