import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { STEADY_BYTES, TRANSFER_MS } from "../../../src/api/capacity/client_allowance.ts";
import { LOCK_BYTES } from "../../../src/api/capacity/memory_pools.ts";
import { RequestRunContext } from "../../../src/api/capacity/request_run_context.ts";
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

/** A request that computes alone: it needs the lock, and all the memory for large transfers. */
function heavy(signal?: AbortSignal): RequestRunContext {
  const runContext = light(signal);
  runContext.declareCost(LOCK_BYTES + LIMITS.dump_bytes);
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
  const runContext = await holdingDump(20 * MIB);
  runContext.beginStreaming(breakOff);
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

describe("a body of unknown length", () => {
  const POOL = LIMITS.held_bodies_bytes;
  const CHUNK = 64 * 1024;

  /** Reads up to `bytes` of a body, and keeps them. */
  function grow(bytes: number, max = POOL) {
    const runContext = light();
    const progress = { bytes: 0 };
    const read = async () => {
      for (; progress.bytes < bytes; progress.bytes += CHUNK) {
        await runContext.growBody(progress.bytes + CHUNK, max);
      }
    };
    const arrived = read();
    return Object.assign(watched(arrived), { runContext, progress, arrived });
  }
  const announce = (bytes: number) => watched(light().reserveBody(bytes));

  /** Starts requests one after another. */
  async function startAll<T>(count: number, start: () => T): Promise<T[]> {
    const started: T[] = [];
    while (started.length < count) {
      started.push(start());
      await pass(2);
    }
    return started;
  }

  test.each([
    ["a full large pool", 2 * CHUNK, "done", 1, () => announce(POOL)],
    ["a full large pool", MIB, "done", 1, () => announce(POOL)],
    ["a full large pool", MIB + CHUNK, "waits", 1, () => announce(POOL)],
    ["a full medium pool", 2 * CHUNK, "done", 12, () => announce(MIB)],
    ["a queue for the large pool", 2 * CHUNK, "done", 30, () => grow(2 * MIB)],
  ])("beside %s, with %i bytes: %s", async (_, bytes, state, count, startOther) => {
    await startAll(count, startOther);
    const body = grow(bytes);
    await pass(10);
    expect(body.state).toBe(state);
  });

  test.each([
    ["all of the medium pool while it waits for the large one", 2 * MIB, 12],
    ["half of the medium pool while it arrives", MIB, 6],
  ])("leaves others %s", async (_, bytes, count) => {
    await startAll(20, () => grow(bytes));
    const others = await startAll(count, () => announce(MIB));
    expect(others.map(({ state }) => state)).toEqual(Array(count).fill("done"));
  });

  test("needs only the medium pool if its limit is low", async () => {
    announce(POOL);
    await startAll(11, () => announce(MIB));
    const bodies = await startAll(3, () => grow(MIB / 2, MIB / 2));
    expect(bodies.map(({ state }) => state)).toEqual(["done", "done", "waits"]);
  });

  test("reads little ahead in a long queue, and still arrives", async () => {
    const bodies = await startAll(64, () => grow(2 * MIB));
    const waitingBytes = bodies.slice(1).reduce((sum, { progress }) => sum + progress.bytes, 0);
    expect(waitingBytes).toBeLessThan(20 * MIB);
    for (const { arrived, runContext } of bodies) arrived.then(() => runContext.end());
    await pass(1_000);
    expect(bodies.map(({ state }) => state)).toEqual(Array(64).fill("done"));
  });
});

/**
 * Starts a request that simulates a dump of `bytes` for a transfer. `log` records each time that
 * the dump is computed or freed.
 */
function transfer(bytes: number, cost = bytes, signal?: AbortSignal) {
  const runContext = light(signal);
  const log: string[] = [];
  runContext.declareCost(cost);
  const compute = async () => {
    await runContext.begin();
    log.push("computed");
    runContext.onEnd(() => log.push("freed"));
    return { bytes };
  };
  const kept = runContext.computeForTransfer(compute, (dump) => dump.bytes);
  return Object.assign(watched(kept), { runContext, log, kept });
}

/** A request that has simulated a dump of `bytes`, and now waits for its client. */
async function holdingDump(bytes: number): Promise<RequestRunContext> {
  const { runContext, kept } = transfer(bytes, 3 * bytes);
  await Promise.all([kept, pass(5)]);
  return runContext;
}

/** Starts a request that needs `bytes` only while it computes. */
function computation(bytes: number): { state: string } {
  const runContext = light();
  runContext.declareCost(bytes);
  return watched(runContext.begin().then(() => runContext.end()));
}

describe("a large expected dump", () => {
  test.each([
    ["a computation that the lock covers", () => computation(LOCK_BYTES), "done"],
    ["a larger computation that fits", () => computation(LOCK_BYTES + 6 * MIB), "done"],
    ["a computation that doesn't fit", () => computation(LOCK_BYTES + 7 * MIB), "waits"],
    ["a small result of a large computation", () => transfer(1_000, LOCK_BYTES), "done"],
    ["a medium transfer", () => transfer(2 * MIB), "done"],
    ["a large transfer that fits", () => transfer(6 * MIB), "done"],
    ["a large transfer that doesn't fit", () => transfer(7 * MIB), "waits"],
  ])("is transferred beside %s", async (_, start, state) => {
    const holder = await holdingDump(26 * MIB);
    const other = start();
    await pass(1_000);
    expect(other.state).toBe(state);
    holder.end();
    await pass(10);
    expect(other.state).toBe("done");
  });

  test("delays no small request through the large ones that wait for it", async () => {
    await holdingDump(26 * MIB);
    const large = [transfer(10 * MIB), computation(2 * LOCK_BYTES)];
    await pass(10);
    const small = [computation(LOCK_BYTES), transfer(1_000, LOCK_BYTES)];
    await pass(100);
    expect(large.map(({ state }) => state)).toEqual(["waits", "waits"]);
    expect(small.map(({ state }) => state)).toEqual(["done", "done"]);
  });

  test("is computed once if it fits, and otherwise freed until its memory is reserved", async () => {
    const [first, second] = [transfer(20 * MIB), transfer(20 * MIB)];
    await pass(100);
    expect([first.log, second.log]).toEqual([["computed"], ["computed", "freed"]]);
    first.runContext.end();
    await pass(10);
    expect([second.state, second.log]).toEqual(["done", ["computed", "freed", "computed"]]);
  });

  test("doesn't overtake one that waits, even if it fits", async () => {
    await holdingDump(10 * MIB);
    const all = [transfer(26 * MIB), transfer(10 * MIB)];
    await pass(100);
    expect(all.map(({ state }) => state)).toEqual(["waits", "waits"]);
  });

  test("can be diagnosed while a request that had the lock waits for its memory", async () => {
    const wrong = await holdingDump(26 * MIB);
    const other = light();
    await Promise.all([other.queue(), pass(5)]);
    const used = watched(other.beforeUsing(2 * LOCK_BYTES));
    const diagnosed = watched(wrong.queue());
    await pass(100);
    expect([diagnosed.state, used.state]).toEqual(["done", "waits"]);
    wrong.end();
    await pass(100);
    expect(used.state).toBe("done");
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
      const countChunk = runContext.beginStreaming(abort);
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

test.each([
  [3, 14, true],
  [3, 16, false],
  [12, 49, true],
  [25, 51, false],
])(
  "a download of %d MiB so far may pause for %d s while others wait: %s",
  async (mib, seconds, isKept) => {
    const runContext = await holdingDump(26 * MIB);
    const abort = vi.fn(() => runContext.end(true));
    runContext.beginStreaming(abort)(mib * MIB);
    runContext.end();
    watched(heavy().begin());
    await pass(1_000 * seconds);
    expect(abort).toHaveBeenCalledTimes(isKept ? 0 : 1);
  },
);

describe("a response in borrowed memory", () => {
  /** Starts sending a response. Returns the function that cuts it off, as a mock. */
  function send(mib: number, runContext = light()) {
    const abort = vi.fn(() => runContext.end(true));
    runContext.borrowForResponse(mib * MIB);
    runContext.beginStreaming(abort);
    runContext.end();
    return abort;
  }

  test.each([
    ["another response that fits", TRANSFER_MS, [0, 0], () => send(12)],
    ["another response that doesn't fit", TRANSFER_MS, [1, 0], () => send(13)],
    ["a dump that doesn't fit", TRANSFER_MS, [1, 1], () => holdingDump(26 * MIB)],
    ["a dump that doesn't fit", TRANSFER_MS / 2, [0, 0], () => holdingDump(26 * MIB)],
  ])(
    "doesn't delay %s; after stalling for %i ms, it is cut off: %j",
    async (_, ms, cuts, start) => {
      const aborts = [send(10), send(10)];
      // This must work for killed requests too, whose timers never fire.
      vi.clearAllTimers();
      await pass(ms);
      await start();
      expect(aborts.map(({ mock }) => mock.calls.length)).toEqual(cuts);
    },
  );

  test("doesn't evict a stalled download that holds its memory", async () => {
    const abort = vi.fn();
    (await holdingDump(26 * MIB)).beginStreaming(abort);
    await pass(2 * TRANSFER_MS);
    send(10);
    expect(abort).not.toHaveBeenCalled();
  });

  test("keeps neither the lock nor a body pool", async () => {
    const runContext = heavy();
    await runContext.reserveBody(LIMITS.held_bodies_bytes);
    await begin(runContext);
    const others = [heavy().begin(), light().reserveBody(2 * MIB)].map(watched);
    send(2, runContext);
    await pass(10);
    expect(others.map(({ state }) => state)).toEqual(["done", "done"]);
  });
});

test("any mix of transfers finishes within the pools, and leaves them empty", async () => {
  const request = fc.record({
    mib: fc.oneof(fc.nat(5), fc.nat(32)),
    cost: fc.nat(100),
    abortMs: fc.option(fc.nat(60), { freq: 2 }),
  });
  const property = fc.asyncProperty(fc.array(request, { maxLength: 8 }), async (requests) => {
    let [heldMib, maxMib] = [0, 0];
    const all = requests.map(({ mib, cost, abortMs }) => {
      const client = new AbortController();
      if (abortMs !== null) setTimeout(() => client.abort(), abortMs);
      const { runContext, log, kept } = transfer(mib * MIB, cost * MIB, client.signal);
      const send = async () => {
        await kept;
        const counted = mib > 1 && abortMs === null ? mib : 0;
        heldMib += counted;
        maxMib = Math.max(maxMib, heldMib);
        await new Promise((resolve) => setTimeout(resolve, 20));
        heldMib -= counted;
        // Diagnose a wrong upload, which takes the lock after the pool.
        await runContext.queue();
        runContext.end();
      };
      return { sent: watched(send()), log, mayAbort: abortMs !== null };
    });
    await pass(500);
    for (const { sent, log, mayAbort } of all) {
      expect(mayAbort ? ["done", "AbortError"] : ["done"]).toContain(sent.state);
      expect(log.filter((entry) => entry === "computed").length).toBeLessThanOrEqual(2);
    }
    expect(maxMib).toBeLessThanOrEqual(32 + 8);
    const alone = computation(2 * LOCK_BYTES);
    await pass(10);
    expect(alone.state).toBe("done");
  });
  await fc.assert(property);
});
