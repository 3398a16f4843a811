import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ClockLag } from "../../../src/api/capacity/clock_lag.ts";
import { Scheduler, SILENT_MS, Task } from "../../../src/api/capacity/scheduler.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const SLICE_MS = 5;
const PATIENCE_MS = 60_000;
const CAPACITY = 4;

interface Request {
  /** Arrival time, in time slices. */
  readonly at: number;
  readonly slices: number;
  readonly memory?: number;
}

/**
 * Runs requests on a simulated clock. Like real computation, a time slice advances the clock
 * without firing timers. Returns the request and start time of each slice, and the peak memory use.
 */
async function simulate(requests: readonly Request[]) {
  const scheduler = new Scheduler();
  const pool = { capacity: CAPACITY };
  const start = Date.now();
  const now = () => (Date.now() - start) / SLICE_MS;
  const slices: { request: number; time: number }[] = [];
  let [used, max] = [0, 0];
  const run = async (request: number) => {
    const { slices: count, memory = 0 } = requests[request] as Request;
    const task = new Task();
    for (let i = 0; i < count; i++) {
      expect(
        await scheduler.turn(task, memory > 0 ? { pool, amount: memory } : null, PATIENCE_MS),
      ).toBe(true);
      if (i === 0) used += memory;
      max = Math.max(max, used);
      slices.push({ request, time: now() });
      vi.setSystemTime(Date.now() + SLICE_MS);
      admit();
    }
    used -= memory;
    scheduler.leave(task);
  };
  const coming = new Set(requests.keys());
  const all: Promise<void>[] = [];
  const admit = () => {
    for (const request of coming) {
      if ((requests[request] as Request).at > now()) continue;
      coming.delete(request);
      all.push(run(request));
    }
  };
  const total = requests.reduce((sum, request) => sum + request.slices, 0);
  while (slices.length < total) {
    const done = slices.length;
    admit();
    // One round of the event loop. The clock skips ahead only if the round did no work.
    for (let i = 0; i < 10; i++) await null;
    if (slices.length === done) vi.advanceTimersToNextTimer();
    for (let i = 0; i < 10; i++) await null;
    if (slices.length === done && vi.getTimerCount() === 0) vi.advanceTimersByTime(SLICE_MS);
  }
  await Promise.all(all);
  vi.clearAllTimers();
  return { slices, max };
}

test("the scheduler is never idle while a request can run, and never overcommits memory", async () => {
  const request = fc.record({
    at: fc.nat(60),
    slices: fc.integer({ min: 1, max: 12 }),
    memory: fc.nat(CAPACITY),
  });
  await fc.assert(
    fc.property(fc.array(request, { minLength: 1, maxLength: 30 }), async (requests) => {
      const { slices, max } = await simulate(requests);
      // Each slice must start when the previous one ends, or when its request arrives if that is
      // later.
      const arrivals = requests
        .flatMap(({ at, slices }) => Array(slices).fill(at))
        .sort((a, b) => a - b);
      let free = 0;
      const times = arrivals.map((at) => {
        free = Math.max(free, at) + 1;
        return free - 1;
      });
      expect(slices.map(({ time }) => time)).toEqual(times);
      expect(max).toBeLessThanOrEqual(CAPACITY);
    }),
  );
});

test("cheap requests go before one that has done more work", async () => {
  const { slices } = await simulate([
    { at: 0, slices: 12 },
    { at: 10, slices: 2 },
    { at: 10, slices: 1 },
  ]);
  expect(slices.map(({ request }) => request).join("")).toBe("000000000011200");
});

test("under load, a request of two time slices doesn't queue again, but a longer one does", async () => {
  const { slices } = await simulate([3, 2, 1, 1].map((count) => ({ at: 0, slices: count })));
  expect(slices.map(({ request }) => request).join("")).toBe("0011230");
});

test("a flood of cheap requests doesn't starve a costly one", async () => {
  const flood = Array.from({ length: 300 }, (_, i) => ({ at: 25 + Math.max(0, i - 2), slices: 1 }));
  const { slices } = await simulate([{ at: 0, slices: 30 }, ...flood]);
  expect(slices.findLast(({ request }) => request === 0)?.time).toBeLessThan(200);
});

test("small memory claims don't overtake a large one that waits for the same pool", async () => {
  const { slices } = await simulate([
    { at: 0, slices: 4, memory: 1 },
    { at: 1, slices: 1, memory: CAPACITY },
    { at: 2, slices: 1, memory: 1 },
  ]);
  expect(slices.map(({ request }) => request).join("")).toBe("000012");
});

test.each(["goes on", "leaves"])(
  "a request that arrives during a time slice goes next if the running request %s",
  async (then) => {
    const scheduler = new Scheduler();
    const order: string[] = [];
    const ask = (name: string, task: Task) =>
      scheduler.turn(task, null, PATIENCE_MS).then(() => order.push(name));
    const [first, second] = [1, 2].map(() => Object.assign(new Task(), { isCostly: true }));
    await ask("first", first);
    ask("second", second);
    if (then === "leaves") scheduler.leave(first);
    else ask("first", first);
    // Send the new request after the first timer: workerd reads it earlier, but only starts it
    // then.
    await vi.advanceTimersByTimeAsync(0);
    ask("new", new Task());
    await vi.advanceTimersByTimeAsync(SLICE_MS);
    expect(order.slice(0, 3)).toEqual(["first", "new", "second"]);
  },
);

const ALL_MEMORY = { pool: { capacity: 1 }, amount: 1 };

/** How long a new request that needs all the memory waits for its turn. */
async function waitOfNext(scheduler: Scheduler): Promise<number> {
  const start = Date.now();
  const waited = scheduler.turn(new Task(), ALL_MEMORY, PATIENCE_MS).then(() => Date.now() - start);
  await vi.advanceTimersByTimeAsync(2 * SILENT_MS);
  return waited;
}

test.each([
  ["in its turn", 100, () => {}],
  ["as it asks for the next turn", 100, (ask) => void ask()],
  ["between two turns", SILENT_MS, () => vi.advanceTimersByTimeAsync(SLICE_MS)],
])("a request that is killed %s loses its memory within %i ms", async (_, maxMs, goOn) => {
  const [scheduler, task] = [new Scheduler(), new Task()];
  const ask = () => scheduler.turn(task, ALL_MEMORY, PATIENCE_MS);
  await ask();
  await goOn(ask);
  // A killed request's timers never fire.
  vi.clearAllTimers();
  expect(await waitOfNext(scheduler)).toBeLessThanOrEqual(maxMs);
});

test("a request whose clock stands still keeps its memory while it works", async () => {
  const [scheduler, task] = [new Scheduler(), new Task()];
  const frozen = Date.now();
  const granted = vi.fn();
  for (let slice = 0; slice < 10; slice++) {
    const clock = vi.spyOn(Date, "now").mockReturnValue(frozen);
    const turn = scheduler.turn(task, ALL_MEMORY, PATIENCE_MS);
    clock.mockRestore();
    if (slice === 0) scheduler.turn(new Task(), ALL_MEMORY, PATIENCE_MS).then(granted);
    await Promise.all([turn, vi.advanceTimersByTimeAsync(SILENT_MS / 2)]);
  }
  expect(granted).not.toHaveBeenCalled();
});

test("a waiting request continues after another request's very long time slice", async () => {
  const scheduler = new Scheduler();
  const first = new Task();
  await scheduler.turn(first, null, PATIENCE_MS);
  const second = scheduler.turn(new Task(), null, PATIENCE_MS);
  vi.setSystemTime(Date.now() + 10 * SILENT_MS);
  scheduler.leave(first);
  await vi.advanceTimersByTimeAsync(SILENT_MS);
  expect(await second).toBe(true);
});

test("a request that waits for the clock isn't mistaken for a killed one", async () => {
  const [scheduler, task] = [new Scheduler(), new Task()];
  // Make the wait outlast two heartbeats, as it can when each request has its own clock.
  const lag = vi.spyOn(ClockLag.prototype, "countTurn").mockReturnValueOnce(SILENT_MS / 4);
  const granted: string[] = [];
  scheduler.turn(task, ALL_MEMORY, PATIENCE_MS).then(() => granted.push("delayed"));
  scheduler.turn(new Task(), ALL_MEMORY, PATIENCE_MS).then(() => granted.push("next"));
  await vi.advanceTimersByTimeAsync(SILENT_MS / 2);
  lag.mockRestore();
  expect(granted).toEqual(["delayed"]);
});
