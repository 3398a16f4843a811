import * as fc from "fast-check";
import { expect, test } from "vitest";
import { KnownFailing } from "../../../src/exam/verdict/known_failing/known_failing.ts";

const rejected = (name: string) => ({
  name,
  outcome: "failed",
  note: null,
  report: null,
  trouble: { kind: "rejected" },
});

function listFor(text: string, names: readonly string[], programs: readonly string[] = []) {
  const suite = names.map((name) => ({ name: `lab/${name}` }));
  const list = new KnownFailing(text, "list.txt", suite, programs, [], true);
  const isExcused = (name: string) =>
    list.check([rejected(`lab/${name}`)])[0].outcome === "known-failing";
  return { list, excused: names.filter(isExcused) };
}

const NAMES = ["n1,5", "n1.5", "a b", "a#b", "a:b", "a*b", "a?b", 'a"b', "a\\b", "b"];

test.each([
  ['"n1,5" (rejected) # why', ["n1,5"]],
  ['"a b"', ["a b"]],
  ['go:"a#b"', ["a#b"]],
  ['"a:b"', ["a:b"]],
  [String.raw`"a\*b"`, ["a*b"]],
  [String.raw`"a\?b"`, ["a?b"]],
  [String.raw`"a\"b"`, ['a"b']],
  ['"a""b";;"a reason, with #12"', ['a"b']],
  // Stored lists, also as a spreadsheet quotes them.
  ["n1?5", ["n1,5", "n1.5"]],
  ['"n1?5","(rejected)"', ["n1,5", "n1.5"]],
  ['"n*"', ["n1,5", "n1.5"]],
  ['"go:b"', ["b"]],
  ['"rust:b"', []],
  [String.raw`a\b`, ["a\\b"]],
  [String.raw`"a\b"`, ["a\\b"]],
  ['b # "a b"', ["b"]],
])("the entry %s excuses %j", (line, excused) => {
  expect(listFor(line, NAMES, ["go"]).excused).toEqual(excused);
});

test("a written entry excuses its own case, and no other", () => {
  const part = fc.constantFrom(...'ab \t#,;:"*?\\./', "lab/", "sep=", "name");
  const name = fc.string({ unit: part, minLength: 1, maxLength: 3 });
  const property = fc.property(
    fc.uniqueArray(name, { minLength: 30, maxLength: 30 }),
    fc.constantFrom([], ["go"]),
    (names, programs) => {
      const { text } = listFor("", names, programs).list.update([[rejected(`lab/${names[0]}`)]]);
      expect(listFor(text, names, programs).excused).toEqual([names[0]]);
    },
  );
  fc.assert(property, { numRuns: 300 });
});
