import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ANY, pathText, readPath } from "../../src/trees/path.ts";

test.each([
  ["units[2].hp", [{ name: "units" }, { index: 2 }, { name: "hp" }]],
  ["[].hp", [ANY, { name: "hp" }]],
  ['["a,b"]["c.d"]', [{ name: "a,b" }, { name: "c.d" }]],
  ['u["the id"="a]b"]', [{ name: "u" }, { key: "the id", value: '"a]b"' }]],
  ["u[kind=archer (1)]", [{ name: "u" }, { key: "kind", value: "archer (1)" }]],
  ["a (2nd).b", [{ name: "a", repeat: 1 }, { name: "b" }]],
])("%s is read and printed", (text, path) => {
  expect(readPath(text)).toEqual(path);
  expect(pathText(path)).toBe(text);
});

test.each(["", "a...b", "a[", "a[x]", 'a"', "a[id=]", "a."])("%j isn't a path", (text) => {
  expect(readPath(text)).toBeNull();
});

test("every printed path is read back", async () => {
  const text = fc.string({ unit: fc.constantFrom(...'ab1 .,[]"\\=()\né'), maxLength: 5 });
  const step = fc.oneof(
    fc.record({ name: text }),
    fc.record({ name: text, repeat: fc.integer({ min: 1, max: 30 }) }),
    fc.record({ index: fc.nat() }),
    fc.record({ key: text, value: text }),
    fc.constant(ANY),
  );
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1, maxLength: 4 }), (path) => {
      expect(readPath(pathText(path))).toEqual(path);
    }),
    { numRuns: 2000 },
  );
});
