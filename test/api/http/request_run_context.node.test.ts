import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { RequestRunContext } from "../../../src/api/http/request_run_context.ts";
import { LIMITS } from "../../../src/base/limits.ts";

const runContexts: RequestRunContext[] = [];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  // End them in reverse order, so that no waiting request gets a turn.
  for (const runContext of runContexts.splice(0).reverse()) runContext.end(true);
  vi.useRealTimers();
});

function light(signal = new AbortController().signal, work?: number): RequestRunContext {
  const runContext = new RequestRunContext(signal, work);
  runContexts.push(runContext);
  return runContext;
}

function heavy(signal?: AbortSignal): RequestRunContext {
  const runContext = light(signal);
  runContext.declareCost(32 * 1024 * 1024);
  return runContext;
}

/** Tracks a promise's state: "waits", "done", or the code or name of its error. */
function watched(promise: Promise<unknown>): { state: string } {
  const seen = { state: "waits" };
  promise.then(
    () => (seen.state = "done"),
    (error) => (seen.state = error.name === "AbortError" ? error.name : error.code),
  );
  return seen;
}

const pass = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds);
/** Lets a turn be handed over. That takes two timers of 0 ms, and a fake clock gives the second one 1 ms. */
const handOver = () => pass(1);

test("a request that has waited too long gets 429, and later ones keep their place", async () => {
  const first = heavy();
  const work = async (seconds: number) => {
    for (let i = 0; i < seconds; i++) await Promise.all([first.pause(), pass(1_000)]);
  };
  await first.begin();
  const early = watched(heavy().begin());
  await work(LIMITS.waiting_seconds - 5);
  expect(early.state).toBe("waits");
  const late = watched(heavy().begin());
  await work(10);
  expect([early.state, late.state]).toEqual(["too-many-requests", "waits"]);
  first.end();
  await handOver();
  expect(late.state).toBe("done");
});

test("a diagnosis waits for a large memory reservation, unless its limit is low", async () => {
  const all = [light(), light(), light(undefined, 8_000)].map((runContext) =>
    watched(runContext.queue()),
  );
  await pass(1_000);
  expect(all.map(({ state }) => state)).toEqual(["done", "waits", "done"]);
});

test("a light request needs a large memory reservation after ten time slices", async () => {
  await heavy().begin();
  const runContext = light();
  const work = async () => {
    while (runContext.sliceCount < 20) await runContext.pause();
  };
  watched(work());
  await pass(1_000);
  expect(runContext.sliceCount).toBe(11);
});

test("a disconnected client frees its memory and queue position immediately", async () => {
  const [first, second] = [new AbortController(), new AbortController()];
  await heavy(first.signal).begin();
  const all = [heavy(second.signal), heavy()].map((runContext) => watched(runContext.begin()));
  second.abort();
  first.abort();
  await handOver();
  expect(all.map(({ state }) => state)).toEqual(["AbortError", "done"]);
});

test("a large response may be received slowly, unless others wait", async () => {
  const breakOff = vi.fn();
  const runContext = light();
  await runContext.waitForFirstTurn();
  runContext.beginStreaming(breakOff);
  runContext.end();
  await pass(30_000);
  expect(breakOff).not.toHaveBeenCalled();
  const next = watched(heavy().begin());
  await pass(0);
  expect([breakOff.mock.calls.length, next.state]).toEqual([1, "done"]);
});

describe("a large body", () => {
  const HALF = LIMITS.held_bodies_bytes / 2;

  test("is read once memory is available", async () => {
    const first = light();
    const all = [first, light(), light()].map((runContext) =>
      watched(runContext.withBodyMemory(HALF, async () => {})),
    );
    const small = watched(light().withBodyMemory(1_000, async () => {}));
    await pass(1_000);
    expect([...all, small].map(({ state }) => state)).toEqual(["done", "done", "waits", "done"]);
    first.end();
    await handOver();
    expect(all[2]?.state).toBe("done");
  });

  test("may arrive slowly, unless others wait", async () => {
    const slow = watched(light().withBodyMemory(2 * HALF, () => new Promise(() => {})));
    await pass(30_000);
    expect(slow.state).toBe("waits");
    const other = watched(light().withBodyMemory(HALF, async () => {}));
    await pass(0);
    expect([slow.state, other.state]).toEqual(["too-many-requests", "done"]);
  });
});
