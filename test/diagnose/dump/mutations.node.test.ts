import * as fc from "fast-check";
import { expect, test } from "vitest";
import { areEqual } from "../../../src/base/bytes.ts";
import { hex } from "../../../src/base/hex.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { TRANSPORT_BUGS } from "../../../src/diagnose/transport/transports.ts";
import type { Expected } from "../../../src/labs/expected.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { dumpWith, variants } from "../../support/bugs.ts";
import { DEEP_SEED } from "../../support/deep.ts";
import {
  crlf,
  diagnosisOfMismatch,
  expectedOf,
  joined,
  reproducingBugs,
  SCENARIOS,
} from "../../support/diagnoses.ts";

test("the findings for a damaged dump really reproduce it", { tags: "deep" }, async () => {
  const all = await Promise.all(SCENARIOS.map(expectedOf));
  // Small dumps are diagnosed quickly, so thousands can be tested.
  const subjects = all.filter(({ dump }) => dump.length < 500);
  expect(subjects.length).toBeGreaterThan(8);
  const starts = subjects.map(({ scenario, dump }) => [
    dump,
    ...variants(scenario.lab, "encoding").map((variant) => dumpWith(scenario, variant)),
  ]);
  const edit = fc.record({
    kind: fc.constantFrom("change", "insert", "remove", "cut", "append"),
    at: fc.nat(4000),
    bytes: fc.uint8Array({ minLength: 1, maxLength: 3, max: 12 }),
  });
  let proofs = 0;
  await fc.assert(
    fc.property(
      fc.nat(subjects.length - 1),
      fc.nat(40),
      fc.array(edit, { minLength: 1, maxLength: 2 }),
      async (index, start, edits) => {
        const expected = subjects[index] as Expected;
        const of = starts[index] as Uint8Array[];
        const bytes = edits.reduce(damaged, of[start % of.length] as Uint8Array);
        if (areEqual(bytes, expected.dump)) return;
        for (const named of reproducingBugs(
          await diagnosisOfMismatch(expected, await sha256Hex(bytes), bytes),
        )) {
          proofs++;
          expect(isTrue(named, expected, bytes), named).toBe(true);
        }
      },
    ),
    { numRuns: 2000, seed: DEEP_SEED },
  );
  // Truncated dumps and appended newlines are always recognised.
  expect(proofs).toBeGreaterThan(20);
});

function damaged(
  dump: Uint8Array,
  { kind, at, bytes }: { kind: string; at: number; bytes: Uint8Array },
): Uint8Array {
  const i = at % (dump.length + 1);
  const [head, tail] = [dump.subarray(0, i), dump.subarray(i)];
  switch (kind) {
    case "cut":
      return head;
    case "append":
      return joined(dump, bytes);
    case "insert":
      return joined(head, bytes, tail);
    case "remove":
      return joined(head, tail.subarray(bytes.length));
    default:
      return joined(head, bytes.subarray(0, tail.length), tail.subarray(bytes.length));
  }
}

/** Checks, by naive simulation, that the reported bugs really produce `bytes`. */
function isTrue(named: string, { scenario, dump }: Expected, bytes: Uint8Array): boolean {
  const ids = named.split("+");
  const transportBug = ids.find((id) => TRANSPORT_BUGS.some((bug) => bug.id === id));
  const own = ids.filter((id) => id !== transportBug);
  const candidates = own.length === 0 ? [dump] : combinations(scenario, own);
  return candidates.some((candidate) => isCarried(transportBug, candidate, bytes, scenario));
}

const withoutReturns = (digits: string): string =>
  digits.replace(/../g, "$& ").replaceAll("0d 0a", "0a");

function combinations(scenario: Scenario, ids: readonly string[]): Uint8Array[] {
  const all = variants(scenario.lab).filter(({ bug }) => ids.includes(bug));
  const [first = [], second = []] = ids.map((id) => all.filter(({ bug }) => bug === id));
  if (ids.length === 1) return first.map((variant) => dumpWith(scenario, variant));
  return first.flatMap((firstBug) =>
    second.map((secondBug) => dumpWith(scenario, firstBug, secondBug)),
  );
}

function isCarried(
  transportBug: string | undefined,
  dump: Uint8Array,
  bytes: Uint8Array,
  scenario: Scenario,
): boolean {
  switch (transportBug) {
    case undefined:
      return hex(bytes) === hex(dump);
    case "trailing-newline":
      return hex(bytes) === `${hex(dump)}0a`;
    case "trailing-crlf":
      return hex(bytes) === `${hex(dump)}0d0a`;
    case "newline-translated":
      return hex(bytes) === hex(dump).replace(/(..)/g, crlf);
    case "form-data":
      return bytes.length < dump.length && !bytes.some((byte) => [0, 10, 13].includes(byte));
    case "shell-variable":
      return bytes.length < dump.length && !bytes.includes(0);
    case "text-mode":
      return withoutReturns(hex(bytes)) === withoutReturns(hex(dump));
    case "debug-text": {
      const at = Buffer.from(bytes).indexOf(dump);
      const around = [...bytes.subarray(0, at), ...bytes.subarray(at + dump.length)];
      return at >= 0 && around.every((byte) => byte >= 32 || [9, 10, 13].includes(byte));
    }
    case "empty":
      return bytes.length === 0;
    case "truncated":
      return bytes.length < dump.length && hex(dump).startsWith(hex(bytes));
    case "wrong-step": {
      const run = scenario.start();
      for (let step = -1; step <= run.steps; step++) {
        if (step >= 0) run.step();
        if (hex(run.dump()) === hex(bytes)) return true;
      }
      return false;
    }
    default:
      return false;
  }
}
