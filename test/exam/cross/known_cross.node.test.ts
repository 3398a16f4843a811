import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decideCross } from "../../../src/exam/cross/decide_cross.ts";
import { UNKNOWN_TRAITS } from "../../../src/exam/verdict/decide_case.ts";
import { KnownFailing } from "../../../src/exam/verdict/known_failing/known_failing.ts";
import { enforceKnownResults } from "../../../src/exam/verdict/known_results.ts";
import { CRASHED, REJECTED, UNCOMPARED } from "../executions/outputs.ts";

/**
 * A program's dump is three digits, the fields x, y and z. `-` rejects the valid input, `!`
 * and `%` crash (only `%` in a way that an entry can pin), and a leading `#` means that the program prints only a hash.
 */
type Dumps = Record<string, string>;

const SEGFAULTED = { ...CRASHED, failure: { ...CRASHED.failure, crash: "SIGSEGV" } };
const FIELDS = ["x", "y", "z"];

function firstField(a: string, b: string, tolerance: number): string | undefined {
  return FIELDS.find((_, i) => Math.abs(Number(a[i]) - Number(b[i])) > tolerance);
}

async function decide(dumps: Dumps, tolerance = 0) {
  const peers = Object.entries(dumps).map(([name, sha256]) => ({
    name,
    outputs: {
      required: "either",
      input: "valid",
      dump: { "-": REJECTED, "!": CRASHED, "%": SEGFAULTED }[sha256] ?? { ...UNCOMPARED, sha256 },
    },
    digests: null,
    traits: UNKNOWN_TRAITS,
  }));
  const { result } = await decideCross(peers, {
    name: "lab/one",
    needsFields: true,
    async compare({ sha256: a }, { sha256: b }) {
      if (a === b) return null;
      if (`${a}${b}`.includes("#")) return { report: null, is_swapped: false };
      const field = firstField(a, b, tolerance);
      return field ? { report: { first_divergence: { field } }, is_swapped: false } : null;
    },
    baselineOf: async () => undefined,
    commandOf: ({ name }) => name,
  });
  return result;
}

function applyList(list: string, names: string[], result) {
  const known = new KnownFailing(list, "known.txt", [], names);
  const [{ outcome, note }] = known.check([result]);
  return { outcome, note, correction: known.review([[result]]).correction };
}

async function examine(dumps: Dumps, list: string, tolerance = 0) {
  return applyList(list, Object.keys(dumps), await decide(dumps, tolerance));
}

const isGreen = ({ outcome }) => outcome === "passed" || outcome === "known-failing";

function entriesIn(list: string) {
  return [...list.matchAll(/^(?:(\w):)?(?:lab\/)?one(?: (\S+))?$/gm)].map(([, program, field]) => ({
    program,
    field: field === "*" ? undefined : field,
  }));
}

/** The manual's rules for exact comparisons: the dumps that may stand in for the expected one. */
function standInsOf(dumps: Dumps, list: string) {
  const entries = entriesIn(list);
  const all = Object.values(dumps).filter((dump) => dump !== "-");
  const isListed = (name: string) => entries.some(({ program = name }) => program === name);
  const unlisted = Object.keys(dumps).filter((name) => dumps[name] !== "-" && !isListed(name));
  if (unlisted.length > 0)
    return { isAllListed: false, candidates: unlisted.map((name) => dumps[name]) };
  const sizeOf = (dump: string) => all.filter((other) => other === dump).length;
  const isPlain = entries.some(({ program }) => program === undefined);
  const candidates = all.filter(
    (dump) => !isPlain || sizeOf(dump) === Math.max(...all.map(sizeOf)),
  );
  return { isAllListed: true, candidates };
}

/** The field in which a dump fails: `(rejected)` for a rejection, undefined for a pass. */
const failureOf = (dump: string, expected: string) =>
  dump === "-" ? "(rejected)" : firstField(dump, expected, 0);

function modelPasses(dumps: Dumps, list: string): boolean {
  const entries = entriesIn(list);
  const { isAllListed, candidates } = standInsOf(dumps, list);
  if (new Set(Object.values(dumps)).size === 1) return entries.length === 0;
  return candidates.some((expected) =>
    Object.entries(dumps).every(([name, dump]) => {
      const failure = failureOf(dump, expected);
      const own = entries.filter(({ program = name }) => program === name);
      if (failure === undefined) return isAllListed || own.length === 0;
      return own.some(({ field = failure }) => field === failure);
    }),
  );
}

/** Whether, against one expected dump, each line names a failure or a program that stands in. */
function isEveryLineTrue(dumps: Dumps, list: string): boolean {
  const { isAllListed, candidates } = standInsOf(dumps, list);
  const failsIn = (field: string | undefined, failure: string | undefined) =>
    failure !== undefined && (field ?? failure) === failure;
  return entriesIn(list).every(({ program, field }) => {
    const named = program === undefined ? Object.values(dumps) : [dumps[program]];
    const valid = Object.values(dumps).filter((dump) => dump !== "-");
    const isDecided = new Set(candidates).size === 1;
    const mayStandIn = isAllListed && program !== undefined && dumps[program] !== "-";
    if (mayStandIn && field === undefined) return new Set(Object.values(dumps)).size > 1;
    return (isDecided && !mayStandIn ? candidates : valid).some((expected) =>
      named.some((dump) => failsIn(field, failureOf(dump, expected))),
    );
  });
}

function exams(values: string[]) {
  return fc
    .array(fc.constantFrom(...values), { minLength: 2, maxLength: 5 })
    .filter((all) => all.some((dump) => dump !== "-"))
    .chain((all) => {
      const pairs = all.map((dump, i) => ["abcde"[i], dump]);
      const prefix = fc.constantFrom("", ...pairs.map(([name]) => `${name}:`));
      const line = fc.tuple(prefix, fc.constantFrom("", " x", " y", " z"));
      return fc.record({
        dumps: fc.constant(Object.fromEntries(pairs)),
        shuffled: fc.shuffledSubarray(pairs, { minLength: pairs.length }).map(Object.fromEntries),
        list: fc
          .array(line, { maxLength: 6 })
          .map((lines) => lines.map(([program, field]) => `${program}one${field}\n`).join("")),
      });
    });
}

const SETTINGS = { seed: 1, numRuns: 600 };

test("a cross exam follows the manual's rules for a list, in any order", async () => {
  const verdicts = new Set<boolean>();
  const values = ["111", "111", "111", "211", "121", "112", "221", "-"];
  const property = fc.asyncProperty(exams(values), async ({ dumps, shuffled, list }) => {
    const passes = modelPasses(dumps, list);
    verdicts.add(passes);
    for (const order of [dumps, shuffled]) {
      const examined = await examine(order, list);
      expect(isGreen(examined)).toBe(passes);
      if (examined.correction !== null)
        expect(isEveryLineTrue(dumps, examined.correction), examined.correction).toBe(true);
    }
  });
  await fc.assert(property, SETTINGS);
  expect(verdicts.size).toBe(2);
});

test("the order doesn't matter and a corrected list is settled, even within a tolerance", async () => {
  const values = ["111", "211", "311", "131", "121", "113", "#1", "-"];
  const property = fc.asyncProperty(
    exams(values),
    fc.nat(1),
    async ({ dumps, shuffled, list }, tolerance) => {
      const { outcome, correction } = await examine(dumps, list, tolerance);
      expect((await examine(shuffled, list, tolerance)).outcome).toBe(outcome);
      if (correction === null) return;
      // The stale entry forces a second correction.
      const again = await examine(dumps, `${correction}gone\n`, tolerance);
      expect(again.correction).toBe(correction);
      expect((await examine(dumps, correction, tolerance)).correction).toBeNull();
    },
  );
  await fc.assert(property, SETTINGS);
});

const KNOWN = "listed as known to fail";

test.each([
  [{ a: "111", b: "211" }, "a:one\nb:one\n", "known-failing", KNOWN, null],
  [{ a: "111", b: "!" }, "a:one x\n", "trouble", null, null],
  [{ a: "111", b: "111" }, "one\n", "unexpectedly-passed", `${KNOWN}, but passes`, ""],
  [
    { a: "111", b: "111", c: "211" },
    "b:one\nc:one\n",
    "unexpectedly-passed",
    `b is ${KNOWN}, but passes`,
    "c:one\n",
  ],
  [
    { a: "111", b: "111", c: "211", d: "121" },
    "one x\n",
    "failed",
    `d is ${KNOWN} in x, but fails elsewhere`,
    "c:lab/one x\nd:lab/one y\n",
  ],
  [
    { a: "111", b: "121" },
    "a:one x\nb:one x\n",
    "failed",
    `b is ${KNOWN} in x, but fails elsewhere`,
    "a:lab/one y\nb:lab/one y\n",
  ],
  [
    { a: "111", b: "#1" },
    "b:one x\n",
    "failed",
    `b is ${KNOWN} in x, but an entry with a field needs --dump`,
    "b:lab/one *\n",
  ],
])("with the dumps %j, the list %j gives %s", async (dumps, list, outcome, note, correction) => {
  expect(await examine(dumps, list)).toEqual({ outcome, note, correction });
});

test("an entry with a field doesn't ask for --dump if only the digests differ", async () => {
  const split = await decide({ a: "111", b: "#1" });
  const outputs = split.cross.outputs.map((output) => ({ ...output, sha256: "111" }));
  const result = { ...split, cross: { ...split.cross, outputs } };
  expect(applyList("b:one x\n", ["a", "b"], result)).toMatchObject({
    outcome: "failed",
    note: `b is ${KNOWN} in x, but fails elsewhere`,
  });
});

test.each([
  ["b:one\n", "known-failing"],
  ["b:one\nc:one\n", "known-failing"],
  ["a:one\n", "failed"],
])("if b and c are near a but not each other, the list %j gives %s", async (list, outcome) => {
  expect(await examine({ a: "211", b: "111", c: "311" }, list, 1)).toMatchObject({ outcome });
});

test.each([
  ["one\n", "known-failing"],
  ["a:one\nb:one\n", "known-failing"],
  ["a:one\n", "failed"],
])("a broken invariant counts against every program: %j gives %s", async (list, outcome) => {
  const agreed = await decide({ a: "111", b: "111" });
  const cross = { ...agreed.cross, invariants: { result: "broken" } };
  const result = enforceKnownResults({ ...agreed, cross });
  expect(applyList(list, ["a", "b"], result)).toMatchObject({ outcome, correction: null });
});

test.each([
  [{ provenance: "published" }, "c:one\n", "failed"],
  [{ provenance: "recorded", is_listed: true }, "c:one\n", "failed"],
  [{ provenance: "published" }, "a:one\nb:one\nc:one\n", "known-failing"],
  [{ provenance: "computed" }, "c:one\n", "known-failing"],
  [{ provenance: "published", agreeing: ["a", "b"] }, "c:one\n", "known-failing"],
])(
  "if a and b agree on another hash than %j, the list %j gives %s",
  async (known, list, outcome) => {
    const split = await decide({ a: "111", b: "111", c: "211" });
    const cross = { ...split.cross, baseline: { sha256: "333", agreeing: [], ...known } };
    expect(applyList(list, ["a", "b", "c"], { ...split, cross })).toMatchObject({ outcome });
  },
);

test.each([
  [{ a: "%", b: "111", c: "111" }, "a:one (SIGSEGV)\n", "known-failing"],
  [{ a: "%", b: "111", c: "111" }, "one (SIGSEGV)\n", "known-failing"],
  [{ a: "%", b: "111", c: "111" }, "one\n", "trouble"],
  [{ a: "%", b: "111", c: "111" }, "b:one (SIGSEGV)\n", "trouble"],
  [{ a: "%", b: "111", c: "211" }, "a:one (SIGSEGV)\n", "failed"],
  [{ a: "%", b: "111", c: "211" }, "one (SIGSEGV)\n", "failed"],
  [{ a: "%", b: "111", c: "!" }, "one (SIGSEGV)\n", "trouble"],
])("a known crash excuses nothing else: %j with %j gives %s", async (dumps, list, outcome) => {
  expect(await examine(dumps, list)).toMatchObject({ outcome });
});

const updateList = (list: string, names: string[], result) =>
  new KnownFailing(list, "known.txt", [], names).update([[result]]).text;

test("an updated list passes, and a second update changes nothing", async () => {
  const values = ["111", "111", "211", "311", "121", "#1", "-", "%"];
  const property = fc.asyncProperty(
    exams(values),
    fc.nat(1),
    async ({ dumps, list }, tolerance) => {
      const [names, result] = [Object.keys(dumps), await decide(dumps, tolerance)];
      const updated = updateList(list, names, result);
      const examined = applyList(updated, names, result);
      expect([isGreen(examined), examined.correction], updated).toEqual([true, null]);
      expect(updateList(updated, names, result)).toBe(updated);
    },
  );
  await fc.assert(property, SETTINGS);
});

test.each([
  [[], "a:lab/one x\n"],
  [["a"], "b:lab/one x\nc:lab/one x\n"],
])("if %j match the recording, an update writes %j", async (agreeing, list) => {
  const split = await decide({ a: "211", b: "111", c: "111" });
  const cross = { ...split.cross, baseline: { provenance: "recorded", agreeing } };
  expect(updateList("", ["a", "b", "c"], { ...split, cross })).toBe(list);
});
