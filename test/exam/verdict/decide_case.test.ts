import { expect, test } from "vitest";
import { EMPTY_SHA256 } from "../../../src/base/hash_text.ts";
import { uncheckedOutput, withReport } from "../../../src/exam/executions/outputs.ts";
import { decideCase, UNKNOWN_TRAITS } from "../../../src/exam/verdict/decide_case.ts";
import {
  CRASHED,
  DECLINED,
  failing,
  REJECTED,
  RIGHT,
  SKIPPED,
  UNCOMPARED,
  WRONG,
} from "../executions/outputs.ts";

/** Returns the outcome, the output that shows it, and the kind of run failure. */
function decide(outputs, traits = {}): string {
  const { outcome, shownBy, trouble } = decideCase(
    { required: "either", ...outputs },
    { ...UNKNOWN_TRAITS, ...traits },
  );
  return [outcome, shownBy, trouble?.kind].filter(Boolean).join(" ");
}

const [BAD, _] = [failing("bad-output"), undefined];
const DECLINED_BY_CRASH = failing("crashed", true);

test.each([
  ["all correct", RIGHT, RIGHT, RIGHT, "passed"],
  ["only a hash", RIGHT, _, _, "passed"],
  ["only a dump", _, RIGHT, _, "passed"],
  ["only digests", _, _, RIGHT, "trouble dump bad-output"],
  ["nothing", _, _, _, "trouble dump bad-output"],
  ["a skipped state", SKIPPED, SKIPPED, _, "trouble dump bad-output"],
  ["a wrong hash", WRONG, _, _, "failed hash"],
  ["a wrong dump", _, WRONG, _, "failed dump"],
  ["a wrong state", WRONG, WRONG, RIGHT, "failed dump"],
  ["wrong digests", RIGHT, RIGHT, WRONG, "failed digests"],
  ["wrong digests without a hash", _, RIGHT, WRONG, "failed digests"],
  ["everything wrong", WRONG, WRONG, WRONG, "failed dump"],
  ["skipped digests", RIGHT, RIGHT, SKIPPED, "passed"],
  ["a correct hash of a wrong dump", RIGHT, WRONG, _, "failed dump"],
  ["a wrong hash of a correct dump", WRONG, RIGHT, _, "trouble hash bad-output"],
  ["the hash of no bytes", { ...WRONG, sha256: EMPTY_SHA256 }, RIGHT, _, "trouble hash bad-output"],
  ["a varying hash", { ...WRONG, varies: true }, RIGHT, _, "failed hash"],
  ["nothing to compare with", UNCOMPARED, UNCOMPARED, UNCOMPARED, "passed"],
  ["a hash that isn't its dump's", UNCOMPARED, { ...UNCOMPARED, sha256: "c" }, _, "failed dump"],
  ["declined flags", RIGHT, DECLINED, DECLINED, "passed"],
  ["flags declined by a crash", RIGHT, DECLINED_BY_CRASH, DECLINED_BY_CRASH, "passed"],
  ["a declined hash", DECLINED, RIGHT, _, "passed"],
  ["a declined hash and a wrong dump", DECLINED, WRONG, _, "failed dump"],
  ["a wrong hash and a declined dump", WRONG, DECLINED, _, "failed hash"],
  ["wrong digests and a declined dump", RIGHT, DECLINED, WRONG, "failed digests"],
  ["everything declined", DECLINED, DECLINED, _, "trouble hash refused"],
  ["a declined hash and a crash", DECLINED, CRASHED, _, "trouble dump crashed"],
  ["a crash", CRASHED, _, _, "trouble hash crashed"],
  ["a crash with --dump", RIGHT, CRASHED, RIGHT, "trouble dump crashed"],
  ["a crash with --digests", RIGHT, RIGHT, CRASHED, "trouble digests crashed"],
  ["a timeout with --digests", RIGHT, RIGHT, failing("timed-out"), "trouble digests timed-out"],
  ["a malformed hash", BAD, RIGHT, _, "trouble hash bad-output"],
  ["a malformed hash and a wrong dump", BAD, WRONG, _, "failed dump"],
  ["a wrong hash and a crash", WRONG, CRASHED, _, "failed hash"],
  ["a wrong dump and a crash", _, WRONG, CRASHED, "failed dump"],
  ["a crash and wrong digests", RIGHT, CRASHED, WRONG, "trouble dump crashed"],
  ["an unchecked state", _, uncheckedOutput(""), _, "trouble dump oracle"],
  ["unchecked digests", RIGHT, RIGHT, uncheckedOutput(""), "trouble digests oracle"],
])(
  "a case needs a state, and every supported output correct: %s",
  (_, hash, dump, digests, verdict) => {
    expect(decide({ hash, dump, digests })).toBe(verdict);
  },
);

test.each([
  ["hash", { hash: RIGHT, dump: DECLINED }, "passed"],
  ["hash", { hash: DECLINED, dump: RIGHT }, "trouble hash refused"],
  ["hash", { hash: DECLINED, dump: WRONG }, "trouble hash refused"],
  ["hash", { hash: BAD, dump: WRONG }, "failed dump"],
  ["dump", { hash: DECLINED, dump: RIGHT }, "passed"],
  ["dump", { hash: RIGHT, dump: DECLINED }, "trouble dump refused"],
  ["dump", { hash: WRONG, dump: DECLINED }, "failed hash"],
  ["dump", { dump: WRONG }, "failed dump"],
  ["dump", { dump: WRONG, digests: WRONG }, "failed dump"],
  ["dump", { dump: WRONG, digests: RIGHT }, "failed dump"],
])("a lab's required %s can't be declined (%#)", (required, outputs, verdict) => {
  expect(decide({ ...outputs, required })).toBe(verdict);
});

const ALL_RIGHT = { hash: RIGHT, dump: RIGHT, digests: RIGHT };

test.each([
  ["declined, and missing elsewhere", DECLINED, "missing", false, "passed"],
  ["declined, but supported elsewhere", DECLINED, "offered", false, "trouble"],
  ["broken, and missing elsewhere", CRASHED, "missing", false, "trouble"],
  ["required and correct", RIGHT, _, true, "passed"],
  ["required and declined", DECLINED, _, true, "trouble"],
  ["required and declined by a crash", DECLINED_BY_CRASH, _, true, "trouble"],
  ["required and never compared", _, _, true, "trouble"],
  ["required and compared elsewhere", _, "offered", true, "passed"],
  ["required and skipped", SKIPPED, "offered", true, "trouble"],
])("each optional output may be %s", (_, output, support, isRequired, outcome) => {
  for (const name of ["hash", "dump", "digests"]) {
    const traits = { capabilities: { [name]: support }, required: isRequired ? [name] : [] };
    const [actual] = decide({ ...ALL_RIGHT, [name]: output }, traits).split(" ");
    expect(actual, name).toBe(outcome);
  }
});

test.each([
  [["outage"], ["outage"], "failed hash"],
  [["partition", "outage"], ["outage"], "failed hash"],
  [["partition"], ["outage"], "passed"],
  [["outage"], _, "passed"],
  [_, ["outage"], "passed"],
])("a case with the flags %j, for a program that ignores %j, is %s", (flags, ignored, verdict) => {
  expect(decide({ hash: RIGHT, flags }, { ignored })).toBe(verdict);
});

test.each([
  [true, {}, "trouble hash refused"],
  [true, { outage: "offered" }, "trouble hash refused"],
  [true, { outage: "offered", partition: "offered" }, "trouble hash crashed"],
  [false, {}, "trouble hash crashed"],
  [_, { outage: "missing" }, "trouble hash crashed"],
])(
  "a crash that declines the flags (%s), with %j, is %s",
  (refusesFlags, capabilities, verdict) => {
    const outputs = { hash: CRASHED, flags: ["outage", "partition"], refusesFlags };
    expect(decide(outputs, { capabilities })).toBe(verdict);
  },
);

test.each([
  ["invalid", "rejected", REJECTED, true, "passed"],
  ["invalid", "rejected", REJECTED, null, "passed"],
  ["invalid", "rejected", REJECTED, false, "failed dump rejected"],
  ["invalid", "accepted", UNCOMPARED, true, "failed dump accepted"],
  ["invalid", "accepted as expected", RIGHT, true, "failed dump accepted"],
  ["invalid", "crashed on", CRASHED, true, "trouble dump crashed"],
  ["invalid", "hung on", failing("timed-out"), true, "trouble dump timed-out"],
  ["invalid", "not started on", failing("not-started"), true, "trouble dump not-started"],
  ["invalid", "refused", DECLINED, true, "trouble dump refused"],
  ["invalid", "skipped", SKIPPED, true, "trouble dump bad-output"],
  ["invalid", "not tried", _, true, "trouble dump bad-output"],
  ["valid", "accepted", RIGHT, true, "passed"],
  ["valid", "misread", WRONG, true, "failed dump"],
  ["valid", "rejected", REJECTED, true, "failed dump rejected"],
])(
  "only an invalid input must be rejected: %s and %s (%#)",
  (input, _, dump, acceptsInput, verdict) => {
    expect(decide({ required: "dump", input, dump }, { acceptsInput })).toBe(verdict);
  },
);

test.each([
  ["match", "passed"],
  ["mismatch", "failed dump"],
  ["truncated", "failed dump"],
  ["trailing-bytes", "failed dump"],
])("a dump with the verdict %s is %s, and the case keeps the report", (verdict, decided) => {
  const report = { verdict };
  const outputs = { required: "dump", dump: withReport(UNCOMPARED, report) };
  expect([decide(outputs), decideCase(outputs).report]).toEqual([decided, report]);
});

test.each([
  ["dump", DECLINED_BY_CRASH],
  ["digests", SKIPPED],
])("a required %s that wasn't compared counts as refused", (name, output) => {
  expect(decide({ hash: RIGHT, [name]: output }, { required: [name] })).toBe(
    `trouble ${name} refused`,
  );
});
