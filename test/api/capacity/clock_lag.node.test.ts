import { describe, expect, test } from "vitest";
import { RequestRunContext } from "../../../src/api/capacity/request_run_context.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { SimulatedClock } from "../../support/simulated_clock.ts";

const LOAD_MS = 25_000;

/** Runs one request. Returns "done" or its error code. */
async function serve(handle: (runContext: RequestRunContext) => Promise<unknown>): Promise<string> {
  const runContext = new RequestRunContext(new AbortController().signal);
  try {
    await runContext.giveWay();
    await handle(runContext);
    return "done";
  } catch (error) {
    return error.code;
  } finally {
    runContext.end();
  }
}

function compute(clock: SimulatedClock, slices: number, sliceMs: number): Promise<string> {
  return serve(async (runContext) => {
    for (let i = 0; i < slices; i++) {
      if (i > 0) await runContext.pause();
      clock.realMs += sliceMs;
    }
  });
}

/** Keeps the scheduler busy with the requests of three clients. */
function keepBusy(clock: SimulatedClock, slices: number, sliceMs: number, untilMs = LOAD_MS) {
  const client = async () => {
    while (clock.realMs < untilMs) {
      await compute(clock, slices, sliceMs);
      await clock.waitForClient(1);
    }
  };
  return Promise.all([client(), client(), client()]);
}

/** Uploads a body that takes a whole pool, while a second request waits for that pool. */
async function upload(clock: SimulatedClock, startMs: number, endMs: number, rate: number) {
  await clock.waitForClient(startMs);
  const reserve = (runContext: RequestRunContext) =>
    runContext.reserveBody(LIMITS.held_bodies_bytes);
  const feed = async (push) => {
    while (clock.realMs < endMs) {
      await clock.waitForClient(500);
      if (rate > 0) await push(new Uint8Array(rate / 2));
    }
  };
  const [uploader, waiter] = await Promise.all([
    serve((runContext) => reserve(runContext).then(() => runContext.receive(feed, async () => {}))),
    serve(reserve),
  ]);
  return { uploader, waiter };
}

describe.each(["local", "deployed"] as const)("on the %s clock", (kind) => {
  describe.each([
    ["long requests with fast slices", 200, 3, ["deep"]],
    ["long requests with slow slices", 200, 7, []],
    ["cheap requests", 1, 1.25, ["deep"]],
  ])("under a load of %s", (_, slices, sliceMs, tags) => {
    test.each([
      ["a steady upload finishes", 0, LOAD_MS + 5_000, 200_000, "done"],
      ["an upload that starts late finishes", LOAD_MS - 1_000, LOAD_MS + 5_000, 200_000, "done"],
      ["a stalled upload is evicted before the load ends", 0, 20_000, 0, "too-many-requests"],
    ])("%s", { tags }, async (_, startMs, endMs, rate, uploader) => {
      const clock = new SimulatedClock(kind);
      const [outcome] = await clock.run(
        Promise.all([upload(clock, startMs, endMs, rate), keepBusy(clock, slices, sliceMs)]),
      );
      expect(outcome).toEqual({ uploader, waiter: "done" });
    });
  });

  test("a request that is queued for too long gets 429 before the load ends", async () => {
    const clock = new SimulatedClock(kind);
    const endMs = 1_000 * (LIMITS.waiting_seconds + 5);
    const [outcome] = await clock.run(
      Promise.all([upload(clock, 0, endMs, 200_000), keepBusy(clock, 200, 5, endMs + 1_000)]),
    );
    expect(outcome).toEqual({ uploader: "done", waiter: "too-many-requests" });
  });
});

test.each([
  ["local", 100, 0.25],
  ["deployed", 6, 0.25],
  ["deployed", 100, 5],
] as const)("on the %s clock, %i slices of %d ms never sleep", async (kind, slices, sliceMs) => {
  const clock = new SimulatedClock(kind);
  // Start at a time that the shared scheduler hasn't seen in another test.
  const startMs = 1_000_000 * slices * sliceMs;
  clock.realMs = startMs;
  await clock.run(compute(clock, slices, sliceMs));
  expect(clock.realMs - startMs).toBe(slices * sliceMs);
});
