import type { Context } from "hono";
import { hex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { release } from "../../base/memory.ts";
import { runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { unitsOfDump } from "../../base/work.ts";
import { type Expected, sealed, simulateInSlices } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import { deploymentOf } from "./conditional.ts";
import { StreamedDigest } from "./digest.ts";
import { RecentlyUsed } from "./recently_used.ts";
import type { RequestRunContext } from "./request_run_context.ts";

/** Whether an expected dump was computed for this request or for an earlier one. */
export type Origin = "computed" | "cached";

/** The dumps that current requests use, so that requests for the same one share it. */
const held = new Map<string, WeakRef<Expected>>();
/** Above this many entries, those that nobody uses any more are removed. */
const HELD_ENTRIES = 100;

/** The most recently used dumps. They may take a part of the isolate's memory. */
const HOT_BYTES = 8 * 1024 * 1024;
const hot = new RecentlyUsed<Expected>(HOT_BYTES);
/** Counted in addition to each dump's bytes: its scenario and everything derived from it. */
const ENTRY_BYTES = 4 * 1024;
/** Larger dumps aren't kept. */
const LARGEST_HOT = HOT_BYTES / 4;

/**
 * The expected dump of a scenario. It is simulated unless this isolate still has it. The platform also caches answers to GET
 * requests, but POST requests need the dump here.
 */
export async function expectedOf(
  c: Context,
  scenario: Scenario,
  runContext: RequestRunContext,
): Promise<{ expected: Expected; origin: Origin }> {
  const { lab, query, after } = scenario;
  const key = JSON.stringify([deploymentOf(c), lab.id, lab.specification, query, after]);
  const shared = held.get(key)?.deref();
  if (shared !== undefined) {
    warm(key, shared);
    return { expected: shared, origin: "cached" };
  }

  const dump = await runInSlices(simulateInSlices(scenario), runContext);
  const sha256 = await sha256Of(dump, runContext);
  if (dump.length > LIMITS.cached_dump_bytes) {
    // No other request shares it, so free it after the answer.
    runContext.whenAnswered(() => release(dump));
    return { expected: sealed(scenario, dump, sha256), origin: "computed" };
  }
  const expected = hold(key, sealed(scenario, dump, sha256));
  return { expected, origin: "computed" };
}

/** How many bytes to hash before pausing: about ten milliseconds of work. */
const HASHED_AT_ONCE = 2 * 1024 * 1024;

async function sha256Of(dump: Uint8Array, runContext: RequestRunContext): Promise<string> {
  if (runContext.counter.shouldYieldAfter(unitsOfDump(Math.min(dump.length, HASHED_AT_ONCE))))
    await runContext.pause();
  if (dump.length <= HASHED_AT_ONCE) return sha256Hex(dump);
  const digest = new StreamedDigest("sha-256");
  for (let at = 0; at < dump.length; at += HASHED_AT_ONCE) {
    await digest.write(dump.subarray(at, at + HASHED_AT_ONCE));
    await runContext.pause();
  }
  return hex(await digest.finish());
}

/** If several requests have computed the same dump, they all use the first one, and with it what a diagnosis has found. */
function hold(key: string, made: Expected): Expected {
  const expected = held.get(key)?.deref() ?? made;
  if (held.size >= HELD_ENTRIES) {
    for (const [other, reference] of held) if (reference.deref() === undefined) held.delete(other);
  }
  held.set(key, new WeakRef(expected));
  warm(key, expected);
  return expected;
}

/** Marks a dump as the latest. */
function warm(key: string, expected: Expected): void {
  const bytes = expected.dump.byteLength + ENTRY_BYTES;
  if (bytes <= LARGEST_HOT) hot.use(key, expected, bytes);
}
