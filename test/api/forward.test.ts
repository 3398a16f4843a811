import { afterEach, expect, test, vi } from "vitest";
import { forward } from "../../src/api/forward.ts";
import { problemSchema } from "../../src/api/routes/problems.ts";
import { CLIENT_GONE } from "../../src/base/errors.ts";

afterEach(() => vi.restoreAllMocks());

function forwardFailing(error: unknown, signal?: AbortSignal): Promise<Response> {
  vi.spyOn(console, "error").mockImplementation(() => {});
  const objects = { getByName: () => ({ fetch: () => Promise.reject(error) }) };
  return forward(new Request("https://oracle.test/healthz", { signal }), objects);
}

test.each([
  ["Durable Object reset because its code was updated.", { retryable: true }, "reset", null],
  ["Durable Object is overloaded.", { overloaded: true }, "overloaded", "20"],
  ["Exceeded allowed duration in Durable Objects free tier.", {}, "midnight UTC", null],
  ["Exceeded allowed requests in Durable Objects free tier.", { overloaded: true }, "quota", null],
])(
  "the platform error %j becomes a 503, which clients retry",
  async (message, marks, words, pause) => {
    const response = await forwardFailing(Object.assign(new Error(message), marks));
    expect(problemSchema.parse(await response.json())).toMatchObject({
      code: "unavailable",
      detail: expect.stringContaining(words),
    });
    expect([response.status, response.headers.get("Retry-After")]).toEqual([503, pause]);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      "content-type": "application/problem+json",
      "cache-control": "no-store",
      "access-control-allow-origin": "*",
      "x-content-type-options": "nosniff",
    });
  },
);

test("a disconnected client isn't logged as an error", async () => {
  const { status } = await forwardFailing(new Error("aborted"), AbortSignal.abort());
  expect(status).toBe(CLIENT_GONE);
  expect(console.error).not.toHaveBeenCalled();
});
