import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { STEADY_BYTES, TRANSFER_MS } from "../../../src/api/http/client_allowance.ts";
import { RequestRunContext } from "../../../src/api/http/request_run_context.ts";
import { LIMITS } from "../../../src/base/limits.ts";

const MIB = 1024 * 1024;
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
/**
 * Waits for the scheduler to pass on a turn. That takes two 0 ms timers, and the fake clock delays
 * the second by 1 ms.
 */
const handOver = () => pass(1);
/**
 * Begins a large request, and advances the clock for its two turns: for memory and for the lock.
 */
const begin = (runContext: RequestRunContext) => Promise.all([runContext.begin(), pass(5)]);
const never = () => new Promise<void>(() => {});

test("a request that has waited too long gets 429, and later ones keep their place", async () => {
  const first = heavy();
  const work = async (seconds: number) => {
    for (let i = 0; i < seconds; i++) await Promise.all([first.pause(), pass(1_000)]);
  };
  await begin(first);
  const early = watched(heavy().begin());
  await work(LIMITS.waiting_seconds - 5);
  expect(early.state).toBe("waits");
  const late = watched(heavy().begin());
  await work(10);
  expect([early.state, late.state]).toEqual(["too-many-requests", "waits"]);
  first.end();
  await pass(5);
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
  await begin(heavy());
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
  await begin(heavy(first.signal));
  const all = [heavy(second.signal), heavy()].map((runContext) => watched(runContext.begin()));
  second.abort();
  first.abort();
  await pass(5);
  expect(all.map(({ state }) => state)).toEqual(["AbortError", "done"]);
});

test("a large response may be received slowly, unless others wait", async () => {
  const breakOff = vi.fn();
  const runContext = light();
  await runContext.waitForFirstTurn();
  runContext.beginStreaming(20 * MIB, breakOff);
  runContext.end();
  await pass(30_000);
  expect(breakOff).not.toHaveBeenCalled();
  const next = watched(heavy().begin());
  await pass(5);
  expect([breakOff.mock.calls.length, next.state]).toEqual([1, "done"]);
});

describe("a large body", () => {
  const HALF = LIMITS.held_bodies_bytes / 2;

  test("is read once memory is available", async () => {
    const first = light();
    const all = [first, light(), light()].map((runContext) =>
      watched(runContext.reserveBody(HALF)),
    );
    const small = watched(light().reserveBody(1_000));
    await pass(1_000);
    expect([...all, small].map(({ state }) => state)).toEqual(["done", "done", "waits", "done"]);
    first.end();
    await handOver();
    expect(all[2]?.state).toBe("done");
  });

  test("may arrive slowly, unless others wait", async () => {
    const runContext = light();
    await runContext.reserveBody(2 * HALF);
    const slow = watched(runContext.receive(never, async () => {}));
    await pass(30_000);
    expect(slow.state).toBe("waits");
    const other = watched(light().reserveBody(HALF));
    await pass(0);
    expect([slow.state, other.state]).toEqual(["too-many-requests", "done"]);
  });
});

/** A request that has simulated a dump of `bytes`, and now waits for its client. */
async function holdingDump(bytes: number): Promise<RequestRunContext> {
  const runContext = light();
  runContext.declareCost(3 * bytes);
  await begin(runContext);
  runContext.setReservation(bytes);
  runContext.release();
  return runContext;
}

describe("a large expected dump", () => {
  test("makes other large work wait, but not small or medium requests", async () => {
    const holder = await holdingDump(26 * MIB);
    const large = [heavy().begin(), light().reserve(20 * MIB)].map(watched);
    const others = [light().queue(), light().reserve(1_000), light().reserve(2 * MIB)].map(watched);
    await pass(1_000);
    expect(large.map(({ state }) => state)).toEqual(["waits", "waits"]);
    expect(others.map(({ state }) => state)).toEqual(["done", "done", "done"]);
    for (const runContext of [holder, ...runContexts.slice(-3)]) runContext.end();
    await pass(10);
    expect(large.map(({ state }) => state)).toEqual(["done", "waits"]);
  });

  test("reserves only its actual size once that is known", async () => {
    await holdingDump(12 * MIB);
    const next = watched(light().reserve(20 * MIB));
    await pass(10);
    expect(next.state).toBe("done");
  });

  test("can be diagnosed while a request that had the lock waits for its memory", async () => {
    const wrong = await holdingDump(26 * MIB);
    const other = light();
    await Promise.all([other.queue(), pass(5)]);
    const loaded = watched(other.loadFile(20 * MIB, async () => {}));
    const diagnosed = watched(wrong.queue());
    await pass(100);
    expect([diagnosed.state, loaded.state]).toEqual(["done", "waits"]);
    wrong.end();
    await pass(100);
    expect(loaded.state).toBe("done");
  });

  const STEADY_PER_SECOND = (1_000 * STEADY_BYTES) / TRANSFER_MS;
  const CLIENTS = [
    ["a steady", 2 * STEADY_PER_SECOND, true],
    ["a trickling", STEADY_PER_SECOND / 4, false],
    ["a stalled", 0, false],
  ] as const;

  test.each(CLIENTS)(
    "keeps its memory during %s upload at %d B/s while others wait: %s",
    async (_, rate, isKept) => {
      const runContext = await holdingDump(26 * MIB);
      const sink = vi.fn(() => runContext.giveWay());
      const feed = async (push) => {
        for (let second = 0; second < 50; second++) {
          await new Promise((resolve) => setTimeout(resolve, 1_000));
          if (rate > 0) await push(new Uint8Array(rate));
        }
      };
      const upload = watched(runContext.receive(feed, sink));
      const next = watched(heavy().begin());
      await pass(30_000);
      const states = isKept ? ["waits", "waits"] : ["too-many-requests", "done"];
      expect([upload.state, next.state]).toEqual(states);
      sink.mockClear();
      await pass(2_000);
      expect(sink.mock.calls.length > 0).toBe(isKept);
    },
  );

  test.each(CLIENTS)(
    "keeps its memory during %s download at %d B/s while others wait: %s",
    async (_, rate, isKept) => {
      const runContext = await holdingDump(26 * MIB);
      const abort = vi.fn(() => runContext.end(true));
      const countChunk = runContext.beginStreaming(26 * MIB, abort);
      runContext.end();
      const next = watched(heavy().begin());
      const diagnosis = watched(
        light()
          .queue()
          .then(() => runContexts.at(-1)?.end()),
      );
      await pass(10);
      expect(diagnosis.state).toBe("done");
      for (let second = 0; second < 30; second++) {
        await pass(1_000);
        if (rate > 0) countChunk(rate);
      }
      expect([abort.mock.calls.length, next.state]).toEqual(isKept ? [0, "waits"] : [1, "done"]);
    },
  );
});

test("a large response that doesn't fit into its pool keeps the lock", async () => {
  await holdingDump(26 * MIB);
  const runContext = light();
  await Promise.all([runContext.queue(), pass(5)]);
  runContext.beginStreaming(15 * MIB, () => {});
  runContext.end();
  const next = watched(light().queue());
  await pass(1_000);
  expect(next.state).toBe("waits");
});
