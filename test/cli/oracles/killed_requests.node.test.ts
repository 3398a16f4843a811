import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";

/**
 * Kills requests in workerd, as the CPU limit does, and compares later responses with those of an
 * undisturbed oracle.
 *
 * @module-tag deep
 */

const SEED = Number(process.env["TEST_SEED"] ?? 1);
const [seed] = await fc.sample(fc.noBias(fc.nat()), { seed: SEED, numRuns: 1 });
const SMALL = `seed=${seed}&nodes=3&rounds=1000&proposals=5`;
const LARGE = `seed=${seed}&nodes=5&rounds=100000&proposals=5`;

let disturbed: MiniflareOracle;
let calm: MiniflareOracle;

beforeAll(async () => {
  const settings = { main: "test/support/killable_worker.ts", bindings: { DIAGNOSIS_WORK: 8_000 } };
  disturbed = await startOracle(settings);
  calm = await startOracle(settings);
});
afterAll(() => Promise.all([disturbed.stop(), calm.stop()]));

function twoFiles(): FormData {
  const rows = Array.from({ length: 800 }, (_, id) => ({ id, seed }));
  const form = new FormData();
  form.set("expected", new File([JSON.stringify(rows)], "a.json"));
  form.set("actual", new File([JSON.stringify(rows.slice(1), null, 1)], "b.json"));
  return form;
}

test.each([
  ["a large run", `/v1/labs/zab/expected?${LARGE}`, null],
  [
    "a wrong dump",
    `/v1/labs/zab/verify?${LARGE}&fail=0`,
    new Blob(["DSEZAB01"], { type: "application/octet-stream" }),
  ],
  ["wrong digests", `/v1/labs/raft/digests/verify?${SMALL}&fail=0`, `999 ${"0".repeat(64)}\n`],
  ["two files", "/v1/diff?format=json&fail=0", twoFiles()],
])("a request with %s can be killed in each of its turns", async (_, path, body) => {
  const ask = async ({ url }: MiniflareOracle, turn: number, headers = {}) => {
    // Use a new seed for each turn, because a cached run would skip its pauses.
    const address = url + path.replace(`seed=${seed}`, `seed=${seed + turn}`);
    const response = await fetch(address, {
      method: body === null ? "GET" : "POST",
      body,
      headers,
    });
    return { status: response.status, text: (await response.text()).replaceAll(url, "") };
  };
  // A broken connection also counts as a kill; it happens if the body is still being sent.
  const isKilledAt = (turn: number) =>
    ask(disturbed, turn, { "Kill-At": String(turn) }).then(
      ({ status }) => status === 500,
      () => true,
    );
  let turn = 0;
  while (await isKilledAt(turn)) {
    const { text } = await ask(calm, turn);
    expect(await ask(disturbed, turn), `turn ${turn}`).toEqual({ status: 200, text });
    turn++;
  }
  expect(turn).toBeGreaterThan(0);
});
