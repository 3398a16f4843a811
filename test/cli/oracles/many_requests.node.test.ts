import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { connect } from "node:net";
import { json } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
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

test("concurrent wrong dumps of large runs are all diagnosed", async () => {
  // This run's log may need 35 MB, yet its dump is small enough to diagnose, which takes the lock.
  const large = (seed: number) => `kv/verify?seed=${seed}&ops=700000&keys=9&workload=default`;
  const responses = [large(1), large(2), "zab/verify?scenario=A", large(3)].map((path) =>
    fetch(`${oracle.url}/v1/labs/${path}&diagnosis=bugs`, { method: "POST", body: "wrong" }),
  );
  const verdicts = responses.map(async (response) => (await (await response).json()).verdict);
  expect(await Promise.all(verdicts)).toEqual(Array(4).fill("mismatch"));
});

/** Posts all of a body but its last byte. The returned function sends that, and gets the verdict. */
async function beginUpload(path: string, body: Uint8Array, type: string) {
  const headers = { "Content-Type": type, "Content-Length": body.length };
  const upload = request(oracle.url + path, { method: "POST", headers });
  const responded = once(upload, "response") as Promise<[IncomingMessage]>;
  await new Promise((resolve) => upload.write(body.subarray(0, -1), resolve));
  return async () => {
    upload.end(body.subarray(-1));
    const [response] = await responded;
    await json(response);
    return response.headers["assay-verdict"];
  };
}

const getBytes = async (path: string) => (await fetch(oracle.url + path)).bytes();
const BYTES = "application/octet-stream";
/** Takes the lock. Its estimated memory is more than a transfer pool has, but its dump is tiny. */
const KV_RUN = "ops=700000&keys=9&workload=default";

// A paused client is evicted if another request waits for it, so a verdict proves that none did.
test("small requests don't wait for the upload of a large dump", async () => {
  const run = "seed=1&nodes=5&rounds=100000&proposals=60000";
  const dump = await getBytes(`/v1/labs/zab/expected?${run}&format=dump`);
  const finish = await beginUpload(`/v1/labs/zab/verify?${run}&diagnosis=0`, dump, BYTES);
  await get(`/v1/labs/kv/expected?seed=11&${KV_RUN}`);
  await get(`/v1/labs/kv/expected?seed=12&${KV_RUN}&format=dump`);
  expect(await finish()).toBe("match");
});

test("a small body of unknown length doesn't wait for a large buffered one", async () => {
  const log = await getBytes("/v1/labs/zab/events?seed=1&nodes=5&rounds=4000&proposals=400");
  const path = "/v1/labs/zab/events/verify?seed=1&nodes=5&rounds=4000&proposals=400";
  const finish = await beginUpload(path, log, BYTES);
  const response = await fetch(`${oracle.url}/v1/labs/zab/verify?scenario=A&diagnosis=0`, {
    method: "POST",
    headers: { "Content-Type": "application/json", "Content-Encoding": "gzip" },
    body: gzipSync(JSON.stringify({ sha256: "0".repeat(64) })),
  });
  expect((await response.json()).verdict).toBe("mismatch");
  expect(await finish()).toBe("match");
});

test("medium bodies of unknown length don't wait for a large buffered one", async () => {
  const large = "seed=1&nodes=5&rounds=4000&proposals=400";
  const medium = "seed=1&nodes=3&rounds=4000&proposals=2000";
  const log = await getBytes(`/v1/labs/zab/events?${medium}&until=500`);
  const form = new FormData();
  form.set("dump", new Blob([await getBytes(`/v1/labs/zab/expected?${medium}&format=dump`)]));
  const { body, headers } = new Response(form);
  const largeLog = await getBytes(`/v1/labs/zab/events?${large}`);
  const finish = await beginUpload(`/v1/labs/zab/events/verify?${large}`, largeLog, BYTES);
  const gzipped = { body: gzipSync(log), headers: { "Content-Encoding": "gzip" } };
  for (const [path, init] of [
    [`events/verify?${medium}&until=500`, gzipped],
    [`verify?${medium}`, { body, headers, duplex: "half" }],
  ] as const) {
    const response = await fetch(`${oracle.url}/v1/labs/zab/${path}`, { method: "POST", ...init });
    expect((await response.json()).verdict).toBe("match");
  }
  expect(await finish()).toBe("match");
});

const LARGE_LISTING = "/v1/labs/zab/expected/annotated?seed=1&nodes=5&rounds=4000&proposals=2000";

test.each([LARGE_LISTING, "/v1/labs/kv/digests?seed=1&ops=16000&keys=9&workload=default"])(
  "a large text has its length and ETag, and supports HEAD and revalidation: %s",
  async (path) => {
    const ask = (init = {}, headers = {}) =>
      fetch(oracle.url + path, { ...init, headers: { "Accept-Encoding": "identity", ...headers } });
    const response = await ask();
    const { length } = await response.bytes();
    expect(length).toBeGreaterThan(1024 * 1024);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      "content-length": String(length),
      "content-type": "text/plain; charset=utf-8",
      etag: (await ask({ method: "HEAD" })).headers.get("ETag"),
    });
    expect((await ask({}, { "If-None-Match": "*" })).status).toBe(304);
  },
);

test("a download that doesn't fit beside another is computed again, and arrives complete", {
  tags: "deep",
}, async () => {
  const events = "/v1/labs/zab/events?seed=1&nodes=5&rounds=26000&proposals=2600";
  const alone = await get(events);
  const dump = "/v1/labs/zab/expected?seed=1&nodes=5&rounds=300000&proposals=250000&format=dump";
  const unread = await fetch(oracle.url + dump);
  const waiting = get(events);
  // This queues for the lock behind the event log's first computation.
  await get(`/v1/labs/kv/expected?seed=13&${KV_RUN}`);
  await unread.body?.cancel().catch(() => undefined);
  expect((await waiting) === alone).toBe(true);
});

test("a stalled upload is evicted for another large dump, and delays no small request", {
  tags: "deep",
}, async () => {
  const query = "nodes=5&rounds=400000&proposals=200000";
  const stalled = connect(Number(new URL(oracle.url).port), "127.0.0.1");
  await once(stalled, "connect");
  const head = `POST /v1/labs/zab/verify?seed=1&${query} HTTP/1.1\r\nHost: 127.0.0.1`;
  stalled.write(`${head}\r\nContent-Length: 9000000\r\n\r\n`);
  await get("/v1/labs");
  const order: string[] = [];
  const refusal = once(stalled, "data");
  await Promise.all([
    get(`/v1/labs/zab/expected?seed=2&${query}&format=dump`).then(() => order.push("large")),
    get("/v1/labs/zab/expected?scenario=C").then(() => order.push("small")),
  ]);
  expect(order).toEqual(["small", "large"]);
  expect(String(await refusal)).toMatch(/^HTTP\/1.1 429 .*\r\nRetry-After: 60\r\n/s);
  stalled.destroy();
});
