import { expect, test } from "vitest";
import { distanceOf, isWithinTolerance, readTolerance } from "../../src/trees/tolerance.ts";

test("each bound is parsed by its kind", () => {
  expect(readTolerance(["rel=1e-9", "abs=.5", "ulp=4"])).toEqual({
    relative: 1e-9,
    absolute: 0.5,
    ulp: 4,
  });
});

test.each([["1e-9"], ["rel="], ["rel=-1"], ["abs=1e999"], ["x=1"], ["ulp=1", "ulp=2"]])(
  "%s is not a tolerance",
  (...bounds) => {
    expect(readTolerance(bounds)).toBeNull();
  },
);

test.each([
  [0.3, 0.1 + 0.2, "f8", 1],
  [1, 1 - 2 ** -53, "f8", 1],
  [1, 2, "f8", 2 ** 52],
  [1, 1 + 2 ** -22, "f4", 2],
  [-Number.MIN_VALUE, Number.MIN_VALUE, "f8", 2],
  [0, -0, "f8", 0],
] as const)("%d and %d as %s are %d ulp apart", (a, b, type, ulp) => {
  expect(distanceOf(a, b, type).ulp).toBe(ulp);
});

test("no tolerance makes a number match NaN or an infinity", () => {
  const wide = { relative: 9, absolute: 1e308, ulp: 1e308 };
  for (const odd of [Number.NaN, Infinity]) {
    expect(isWithinTolerance(distanceOf(Number.MAX_VALUE, odd, "f8"), wide)).toBe(false);
    expect(isWithinTolerance(distanceOf(odd, odd, "f8"), wide)).toBe(true);
  }
});
