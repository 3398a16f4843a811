import { once } from "node:events";
import { connect } from "node:net";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";

/** Checks that error responses reach a client that writes its whole body before reading. */

let oracle: MiniflareOracle;
beforeAll(async () => {
  const RATE_LIMIT = { namespace_id: "1", simple: { limit: 1, period: 60 } } as const;
  oracle = await startOracle({ hasPage: false, platform: { ratelimits: { RATE_LIMIT } } });
});
afterAll(() => oracle.stop());

const VERIFY = "POST /v1/labs/zab/verify?scenario=A";
/** Exceeds every in-memory body limit, and the buffers of both sockets. */
const LARGE = 24 * 1024 * 1024;

/**
 * Writes all chunks, and only then reads. Returns the response's status and error code. Throws if a
 * write fails.
 */
async function refusalOf(request: string, headers: string[], chunks: (string | Uint8Array)[]) {
  const { hostname, port, host } = new URL(oracle.url);
  const socket = connect({ host: hostname, port: Number(port) }).pause();
  onTestFinished(() => void socket.destroy());
  // Ignore error events, because the write callback receives the same error.
  socket.on("error", () => {});
  const head = [`${request} HTTP/1.1`, `Host: ${host}`, ...headers, "", ""].join("\r\n");
  for (const chunk of [head, ...chunks]) {
    await new Promise<void>((resolve, reject) => {
      socket.write(chunk, (error) => (error ? reject(error) : resolve()));
    });
  }
  let response = "";
  while (!response.endsWith("}\n")) {
    const chunk = socket.read();
    if (chunk === null) await once(socket, "readable");
    else response += chunk;
  }
  const [status] = /(?<=^HTTP\/1\.1 )[2-5]\d\d/m.exec(response) ?? [];
  return [Number(status), JSON.parse(response.slice(response.indexOf("{"))).code];
}

const sized = (request: string, headers: string[], size = LARGE) =>
  refusalOf(request, [...headers, `Content-Length: ${size}`], [new Uint8Array(size)]);

test.each([
  [`${VERIFY}Z`, [], 400, "invalid-parameters"],
  [`${VERIFY}Z`, ["Expect: 100-continue"], 400, "invalid-parameters"],
  [`${VERIFY}Z`, ["Connection: close"], 400, "invalid-parameters"],
  [VERIFY, ["Content-Encoding: gzip"], 400, "invalid-body"],
  ["POST /nothing", [], 404, "not-found"],
  ["POST /v1/labs/none/verify", [], 404, "not-found"],
  ["PUT /v1/verify", [], 405, "method-not-allowed"],
  [VERIFY, ["Accept: image/png"], 406, "not-acceptable"],
  [VERIFY, ["Content-Type: application/json"], 413, "body-too-large"],
  ["POST /v1/verify", [], 413, "body-too-large"],
  ["POST /v1/labs/zab/suites/published/verify", [], 413, "body-too-large"],
  ["POST /v1/diff", ["Content-Type: image/png"], 415, "unsupported-media-type"],
])("%s with %j gets %i", async (request, headers, status, code) => {
  expect(await sized(request, headers)).toEqual([status, code]);
});

test.each([
  [`${VERIFY}Z`, 400, "invalid-parameters"],
  ["POST /v1/verify", 413, "body-too-large"],
])("%s with a chunked body gets %i", async (request, status, code) => {
  const chunks = [`${LARGE.toString(16)}\r\n`, new Uint8Array(LARGE), "\r\n0\r\n\r\n"];
  expect(await refusalOf(request, ["Transfer-Encoding: chunked"], chunks)).toEqual([status, code]);
});

test("a client over the rate limit gets 429", async () => {
  const ask = () => sized(`${VERIFY}Z`, ["CF-Connecting-IP: 192.0.2.1"]);
  // Send three requests, because the rate limit may reset between two.
  const refusals = [await ask(), await ask(), await ask()];
  expect(refusals).toContainEqual([429, "too-many-requests"]);
});

test("an error response reaches a client that sends the largest allowed body", async () => {
  expect(await sized(`${VERIFY}Z`, [], LIMITS.body_bytes)).toEqual([400, "invalid-parameters"]);
});

test("a client that waits before it sends its body is refused at once", async () => {
  const headers = ["Expect: 100-continue", `Content-Length: ${LARGE}`];
  expect(await refusalOf(`${VERIFY}Z`, headers, [])).toEqual([400, "invalid-parameters"]);
});
