import { expect, onTestFinished, test, vi } from "vitest";
import { streamIfLarge, streamLazily } from "../../src/api/capacity/large_response.ts";
import { RequestRunContext } from "../../src/api/capacity/request_run_context.ts";
import { Scheduler } from "../../src/api/capacity/scheduler.ts";
import { LARGE_BODY, textResponse } from "../../src/api/http/respond.ts";

function startRequest() {
  const runContext = new RequestRunContext(new AbortController().signal);
  onTestFinished(() => runContext.end(true));
  return { runContext, borrow: vi.spyOn(runContext, "borrowForResponse") };
}

test("a long listing is generated as the client reads it", async () => {
  const chunks = [...Array.from({ length: 50 }, (_, i) => `é${i}\n`.repeat(10_000)), ""];
  let generated = 0;
  function* generate() {
    for (generated = 0; generated < chunks.length; generated++) yield chunks[generated];
  }
  const body = streamLazily(new Uint8Array(), generate, startRequest().runContext);
  let [text, generatedAtStart] = ["", -1];
  const decoder = new TextDecoder();
  for await (const bytes of body as ReadableStream) {
    if (text === "") generatedAtStart = generated;
    text += decoder.decode(bytes, { stream: true });
  }
  expect(generatedAtStart).toBeLessThan(5);
  expect(text === chunks.join("")).toBe(true);
});

test("a long listing is sized without waiting for a turn, since it may hold the lock", async () => {
  const turn = vi.spyOn(Scheduler.prototype, "turn");
  onTestFinished(() => turn.mockRestore());
  const chunks = Array<string>(10).fill("x".repeat(LARGE_BODY));
  const body = streamLazily(new Uint8Array(), () => chunks, startRequest().runContext);
  expect((await new Response(body).text()).length).toBe(10 * LARGE_BODY);
  expect(turn).toHaveBeenCalledTimes(0);
});

test.each([
  ["is short", ["a", "b"]],
  ["is mostly one chunk", ["a", "b".repeat(2 * LARGE_BODY)]],
])("a listing that %s is returned whole", (_, chunks) => {
  const body = streamLazily(new Uint8Array(), () => chunks, startRequest().runContext);
  expect(body === chunks.join("")).toBe(true);
});

test.each([
  [LARGE_BODY, []],
  [LARGE_BODY + 1, [[LARGE_BODY + 1]]],
])("a response of %i bytes borrows %j, and arrives unchanged", async (size, loans) => {
  const { runContext, borrow } = startRequest();
  const text = "x".repeat(size);
  const response = streamIfLarge(textResponse(text, 422, { Vary: "Accept" }), runContext);
  expect([response.status, response.headers.get("Vary")]).toEqual([422, "Accept"]);
  expect((await response.text()) === text).toBe(true);
  expect(borrow.mock.calls).toEqual(loans);
});
