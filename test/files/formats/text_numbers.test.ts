import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { reportOn } from "../../support/differences.ts";

const PLACES = {
  line: (text: string) => `${text}\n`,
  cell: (text: string) => `name;value\nx;"${text}"\n`,
};

type Place = keyof typeof PLACES;

/** Whether two texts match under a tolerance. Checks that their order doesn't matter. */
async function matches(place: Place, a: string, b: string, bound: string): Promise<boolean> {
  const options = { tolerance: [bound], as: place === "cell" ? "csv" : "text" };
  const [fileA, fileB] = [PLACES[place](a), PLACES[place](b)];
  const isMatch = (await reportOn(fileA, fileB, options)).verdict === "match";
  expect((await reportOn(fileB, fileA, options)).verdict === "match").toBe(isMatch);
  return isMatch;
}

const withAmounts = (form: string) => [
  form.replace("#", "1.234,56"),
  form.replace("#", "1.235,56"),
];

describe.each(["line", "cell"] as const)("in a %s", (place) => {
  test.each([
    [".5", "0.501"],
    ["x=-.25, (.5)", "x=-0.251, (.501)"],
    ["1.e-17", "-2.E-17"],
    ["1.D+02 .1D+03 .1000+101", "100.001 100 1e100"],
    ["depth 65. m", "depth 65.001 m"],
    ["[1. 2.]", "[1.0 2.001]"],
    ["65.   7", "65.0  7"],
    ["65.", "65.0000001."],
    ["took 1.001. Done", "took 1.002. Done"],
    ["+1.0e-17", "-1.0e-17"],
    ["x +1.5", "x  1.5"],
    ["1.0 +0", "1.0 -0"],
    [" 1.2E+00-5.5E-17 2.0", " 1.2E+00 3.1E-17 2.0"],
    ["1.500-.001", "1.500 .001"],
    ["(1.5+2e-17i)", "(1.5-2e-17i)"],
    ["(1+0j)", "(1-2e-17j)"],
    ["1.5+2e-17i", "1.5+-2e-17i"],
    ["bin 1-2", "bin 1.0000001-2.0000001"],
    ["1.5-2.5", "1.501-2.501"],
    ["v1.2.3-4.5", "v1.2.3-4.501"],
    ["at 12,5", "at 12.0001,5"],
    ["1.5,- 1.234,-,7", "1.5001,- 1.235,-,7"],
    ["1,234.56", "1,234.561"],
    ["0.123,45", "0.124,45"],
    ["1.234,-5", "1.235,-5"],
    ["1.234,56 in 1.0 s", "1.234,56 in 1.001 s"],
    ...["pos=#", "pos = -#", "pos=# vel=2", "(#)", "to [#] at"].map(withAmounts),
    ...["#.5", "#,7", "7,-#", "nan,#", "#,-inf"].map(withAmounts),
  ])("a tolerance covers %j and %j", async (a, b) => {
    expect(await matches(place, a, b, "abs=0.01")).toBe(true);
  });

  test.each([
    ["The count is 65.", "The count is 66."],
    ["1.0 of 65.", "1.0 of 65"],
    ["took 1.5.", "took 1.5"],
    ["wait 65...", "wait 65.0.."],
    ...["lib.so.#", "10.0.0.#", "1..#", "note.#", "café.#", "pair().#", "%.#f", "*.#", "/tmp/.#"]
      .concat("x-.#", "7-.#", ".#.1", ".#.so", "lib-1.#.so", "RUN-2.00#.LOG", "disk-1.#.E01")
      .concat("2024-11-1#", "10:00:0#.5", "1.5-#", "1.5+#", "1.2.3-#", ".# E+20", "#.*^20")
      .map((form) => [form.replace("#", "5"), form.replace("#", "6")]),
    ["disk-1.E00", "disk-2.E00"],
    ["+4.0", "-4.0"],
    ["1.5-2.5", "1.5 2.5"],
    ["1.5-2.5", "1.5+2.5"],
    ["1.5-2.5", "1.5 -2.5"],
    ["7-0.5", "7+0.5"],
    ["won 3-0 in 1.5 s", "won 3 0 in 1.5 s"],
    ["v1.2.3-0.5", "v1.2.3+0.5"],
    ["id-0.5", "id+0.5"],
    ["call +4930 in 1.5 s", "call 4930 in 1.5 s"],
    ["1.0+-0.5", "1.0-0.5"],
    ["i++1.5", "i+1.5"],
    ["1.5+9007199254740993", "1.5+9007199254740992"],
    ["1e999.", "1e999"],
    [" -1.234,-", " -1.235,-"],
    ["x=1.234,-", "x=1.235,-"],
    ["1,25E-05", "1,99E-05"],
    ["-0,5 in 1.0 s", "0,5 in 1.0 s"],
    ...["#", "total #", "total: -#.", "7;#", "7\t#", "#, 7", "1,5-#", "#-", "a,#,b"].map(
      withAmounts,
    ),
    ...["# €", "#\u00a0€", "-€#", "R$ #", "kr. #", "(# €)", "(#) EUR"].map(withAmounts),
    ...["sum=# zł", "sum=#kg", "sum=-# %", "sum=€#", "< #", "x >= #"].map(withAmounts),
  ])("no tolerance covers %j and %j", async (a, b) => {
    expect(await matches(place, a, b, "abs=2")).toBe(false);
  });
});

test("an integer with a point is a float by itself only if it fills a cell", async () => {
  expect(await matches("cell", " 65.", " 66.", "abs=2")).toBe(true);
  expect(await matches("cell", "65.", "65", "abs=2")).toBe(true);
  expect(await matches("cell", "65.", "68.", "abs=2")).toBe(false);
  expect(await matches("line", "65.", "66.", "abs=2")).toBe(false);
});

test("floats in any notation match if and only if their values are close", async () => {
  const notations = [
    (value: number) => value.toFixed(2),
    (value: number) => value.toFixed(2).replace(/\b0\./, "."),
    (value: number) => value.toExponential(3).replace(/\.000/, "."),
    (value: number) => value.toExponential(3).replace("e", "D"),
    (value: number) => value.toFixed(2).replace(/^\d/, "+$&"),
  ];
  const float = fc.tuple(fc.integer({ min: -5, max: 5 }), fc.constantFrom(...notations));
  const place = fc.constantFrom<Place>("line", "cell");
  await fc.assert(
    fc.property(place, float, float, async (where, [a, formatA], [b, formatB]) => {
      const isMatch = await matches(where, `x=${formatA(a / 4)}`, `x=${formatB(b / 4)}`, "abs=0.3");
      expect(isMatch).toBe(Math.abs(a - b) <= 1);
    }),
  );
});
