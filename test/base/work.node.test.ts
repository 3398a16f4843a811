import { describe, expect, test } from "vitest";
import { LIMITS } from "../../src/base/limits.ts";
import { type RunContext, runInSlices } from "../../src/base/run_context.ts";
import { finished, SLICE_UNITS, type Work, YieldCounter } from "../../src/base/work.ts";
import { checkDigests } from "../../src/diagnose/check/check_digests.ts";
import { checkSubmission } from "../../src/diagnose/check/check_submission.ts";
import { alignFields } from "../../src/dumps/align/align.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import { checkStates } from "../../src/labs/digests/search.ts";
import {
  runScenarioSync,
  simulate,
  simulateInSlices,
  toExpected,
} from "../../src/labs/expected.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { traceLines } from "../../src/labs/trace/lines.ts";
import { traceWindow } from "../../src/labs/trace/window.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { testRows } from "../support/deep.ts";
import { published } from "../support/scenarios.ts";

class Counting implements RunContext {
  readonly counter = new YieldCounter();
  pauses = 0;
  async pause(): Promise<void> {
    this.pauses++;
  }
}

class Stopping implements RunContext {
  readonly counter = new YieldCounter();
  async pause(): Promise<void> {
    throw new Error("stopped");
  }
}

const ofKv = (query: string) => kv.scenario(new Map(new URLSearchParams(query)));
const long = ofKv("seed=1&ops=400000&keys=9&workload=default");
const range = { from: 390_000, until: 395_000, stride: 1 };

describe("long work gives the same result with pauses, and stops if a pause throws:", () => {
  const hashes = [{ step: 399_000, sha256: "0".repeat(64) }];
  const digestBytes = new TextEncoder().encode(`399000 ${"0".repeat(64)}\n`);
  const all = { from: 0, until: long.steps, stride: 1 };
  const run = runScenarioSync(ofKv("seed=1&ops=100000&keys=4294967295&workload=default"));
  function* manyKeys(): Work<number> {
    // The first call of `lastDump` sorts the keys.
    const dump = yield* (run.lastDump as () => Work<Uint8Array>)();
    return dump.reduce((sum, byte) => (Math.imul(sum, 31) + byte) | 0, 0);
  }
  const dump = simulate(ofKv("seed=1&ops=2000&keys=2000&workload=default"));
  const wrong = dump.map((byte, i) => (i % 9 === 0 ? byte ^ 1 : byte));
  const aligned = () => alignFields(kv.field_map, dump, wrong);
  const digests = async (runContext?: RunContext) => {
    const results = [];
    for await (const digest of computeDigests(long, range, { runContext })) results.push(digest);
    return results;
  };
  testRows<[string, number, (runContext?: RunContext) => Promise<unknown>]>(
    1,
    [
      ["a simulation", 20, (runContext) => runInSlices(simulateInSlices(long), runContext)],
      ["digests", 40, digests],
      ["checking hashes", 20, (runContext) => checkStates(long, hashes, "dump", 1e9, runContext)],
      [
        "checking --digests output",
        20,
        (runContext) => checkDigests(long, all, (push) => push(digestBytes), { runContext }),
      ],
      [
        "a trace",
        20,
        (runContext) =>
          runInSlices(traceLines(long, range, { changes: true, events: true }), runContext),
      ],
      ["the dump of many keys", 6, (runContext) => runInSlices(manyKeys(), runContext)],
      ["an alignment", 4, (runContext) => runInSlices(aligned(), runContext)],
      [
        "a window",
        20,
        (runContext) => runInSlices(traceWindow(long, 399_000, 399_100), runContext),
      ],
    ],
    { integration: 2 },
  )("%s", async (_, min, work) => {
    const runContext = new Counting();
    expect(JSON.stringify(await work(runContext))).toBe(JSON.stringify(await work()));
    expect(runContext.pauses).toBeGreaterThan(min);
    await expect(work(new Stopping())).rejects.toThrow("stopped");
  });

  // kv has no simulated network, and zab has one.
  testRows(1, [kv, zab])(
    "a diagnosis in $id, even if another for the same dump runs at the same time",
    async (lab) => {
      const scenario = published(lab, "A");
      const expected = async () => toExpected(scenario, simulate(scenario));
      const diagnosed = async (
        target: Awaited<ReturnType<typeof expected>>,
        runContext?: RunContext,
      ) =>
        checkSubmission(
          target,
          { kind: "hash", sha256: "0".repeat(64) },
          "diagnosis",
          REGISTRY,
          runContext,
        );
      const right = (await diagnosed(await expected())).diagnosis;
      const shared = await expected();
      const runContext = new Counting();
      const both = await Promise.all([
        diagnosed(shared, runContext),
        diagnosed(shared, runContext),
      ]);
      for (const { diagnosis } of both) expect(diagnosis).toEqual(right);
      expect(runContext.pauses).toBeGreaterThan(2);
      await expect(diagnosed(await expected(), new Stopping())).rejects.toThrow("stopped");
      await expect(diagnosed(shared, new Stopping())).rejects.toThrow("stopped");
      expect((await diagnosed(shared)).diagnosis).toEqual(right);
    },
  );
});

test("a YieldCounter yields after every SLICE_UNITS units", () => {
  const counter = new YieldCounter();
  expect(
    [SLICE_UNITS - 1, 1, SLICE_UNITS - 1, 5].map((units) => counter.shouldYieldAfter(units)),
  ).toEqual([false, true, false, true]);
});

test("`finished` and `runInSlices` return the result of the work", async () => {
  function* work(): Work<number> {
    yield;
    return 7;
  }
  expect(finished(work())).toBe(7);
  expect(await runInSlices(work(), new Counting())).toBe(7);
});

describe("a step with too many events throws an error early", () => {
  const cut = [0, 1, 2].flatMap((src) =>
    [0, 1, 2].filter((dst) => dst !== src).map((dst) => `8,508,${src},${dst}`),
  );
  const given = { seed: "1", nodes: "3", rounds: "1000", proposals: "190000" };
  const burst = zab.scenario(new Map(Object.entries({ ...given, outage: cut.join() })));

  test("in a trace", () => {
    const events = { changes: false, events: true };
    const part = { from: 508, until: 530, stride: 1 };
    expect(() => finished(traceLines(burst, part, events))).toThrow("the limit of 50000 events");
  });

  test("too many rows throw an error before anything runs", () => {
    const all = { changes: false, events: false };
    const work = traceLines(long, { from: 300_000, until: 400_000, stride: 1 }, all);
    // The first slice must throw. If the run had started, it would pause instead.
    expect(() => work.next()).toThrow("the limit of 100000 rows at step 320000");
  });

  test("in a diagram", () => {
    expect(() => finished(traceWindow(burst, 500, 530))).toThrow("more than");
  });

  test("events of steps that the trace skips don't count", () => {
    const events = { changes: false, events: true };
    const reported = finished(traceLines(burst, { from: 507, until: 515, stride: 100 }, events));
    expect(reported.map(({ step }) => step)).toEqual([507]);
  });
});

describe("with a million keys that were never written,", () => {
  const keys = "seed=1&ops=1000000&keys=4294967295";
  const idle = ofKv(`${keys}&workload=partition&cut=0&cut_from=0&cut_until=1000000`);
  const from = 980_000;
  const zeros = "0".repeat(64);

  // If each step looked at all keys, this would take an hour.
  test("the largest allowed range of digests takes seconds", {
    tags: "deep",
    timeout: 120_000,
  }, async () => {
    let lines = 0;
    const all = { from, until: idle.steps, stride: 1 };
    for await (const _ of computeDigests(idle, all, {})) lines++;
    expect(lines).toBe(LIMITS.digest_lines);
  });

  test("checking as many hashes as allowed takes seconds", {
    tags: "deep",
    timeout: 120_000,
  }, async () => {
    const steps = Array.from({ length: LIMITS.bisect_digests }, (_, i) => from + i);
    const hashes = steps.map((step) => ({ step, sha256: zeros }));
    const { length } = await checkStates(idle, hashes, "digest", 1e9);
    expect(length).toBe(LIMITS.bisect_digests);
  });

  test("a run that has made one step doesn't reserve memory for the others", () => {
    const before = process.memoryUsage().arrayBuffers;
    const runs = Array.from({ length: 20 }, () => {
      const run = ofKv(`${keys}&workload=default`).start();
      run.step();
      return run;
    });
    expect(runs.every(({ step_index }) => step_index === 1)).toBe(true);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(20 * 1024 * 1024);
  });
});
