import { once } from "node:events";
import { connect } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";

/** Tests the scheduler in workerd, over real connections. */

const longRun = (seed: number, ops = 1_000_000) =>
  `/v1/labs/kv/digests?seed=${seed}&ops=${ops}&keys=9&workload=default&from=${ops - 1_000}`;

let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle({ hasPage: false });
});
afterAll(() => oracle.stop());

async function get(path: string): Promise<string> {
  const response = await fetch(oracle.url + path);
  expect(response.status).toBe(200);
  return response.text();
}

test("short requests are answered while long ones work and wait", async () => {
  let isAnswered = false;
  const long = [1, 2].map((seed) => get(longRun(seed)));
  const first = Promise.race(long).finally(() => {
    isAnswered = true;
  });
  let meanwhile = 0;
  for (; !isAnswered; meanwhile++) await get("/v1/labs");
  await first;
  expect((await Promise.all(long)).map((text) => text.split("\n").length)).toEqual([1001, 1001]);
  expect(meanwhile).toBeGreaterThan(5);
});

test("concurrent requests get the same responses as single ones, even behind a disconnected client", async () => {
  const paths = [1, 2, 3].map((seed) => longRun(seed, 100_000));
  const alone: string[] = [];
  for (const path of paths) alone.push(await get(path));

  const lost = connect(Number(new URL(oracle.url).port), "127.0.0.1");
  await once(lost, "connect");
  lost.write(`GET ${longRun(9)} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n`);
  const together = Promise.all(paths.map(get));
  await get("/v1/labs");
  lost.resetAndDestroy();
  expect(await together).toEqual(alone);
});

test("concurrent wrong dumps that don't fit into the pool together are all diagnosed", async () => {
  // This run's log may need 35 MB, yet its dump is small enough to diagnose, which takes the lock.
  const large = (seed: number) => `kv/verify?seed=${seed}&ops=700000&keys=9&workload=default`;
  const responses = [large(1), large(2), "zab/verify?scenario=A", large(3)].map((path) =>
    fetch(`${oracle.url}/v1/labs/${path}&diagnosis=bugs`, { method: "POST", body: "wrong" }),
  );
  const verdicts = responses.map(async (response) => (await (await response).json()).verdict);
  expect(await Promise.all(verdicts)).toEqual(Array(4).fill("mismatch"));
});

test("a stalled upload is evicted for another large dump, and delays no small request", {
  tags: "deep",
}, async () => {
  const query = "nodes=5&rounds=400000&proposals=130000";
  const stalled = connect(Number(new URL(oracle.url).port), "127.0.0.1");
  await once(stalled, "connect");
  const head = `POST /v1/labs/zab/verify?seed=1&${query} HTTP/1.1\r\nHost: 127.0.0.1`;
  stalled.write(`${head}\r\nContent-Length: 9000000\r\n\r\n`);
  await get("/v1/labs");
  const order: string[] = [];
  const refusal = once(stalled, "data");
  await Promise.all([
    get(`/v1/labs/zab/expected?seed=2&${query}`).then(() => order.push("large")),
    get("/v1/labs/zab/expected?scenario=C").then(() => order.push("small")),
  ]);
  expect(order).toEqual(["small", "large"]);
  expect(String(await refusal)).toMatch(/^HTTP\/1.1 429 .*\r\nRetry-After: 60\r\n/s);
  stalled.destroy();
});
