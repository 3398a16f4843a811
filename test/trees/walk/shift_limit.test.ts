import { describe, expect, test } from "vitest";
import { LAW_FORMATS } from "../../../scripts/diff_laws/formats.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { reportOn } from "../../support/binary.ts";
import { differences } from "../../support/differences.ts";

/** Compares two lists with a row for each digit. The row 9 is ignored by key, if at all. */
function reportIn(name, expected, actual, indexes, hasKeyRule = false) {
  const { write, path, options, fileName } = LAW_FORMATS[name];
  const rowOf = (digit) => ({ id: Number(digit), level: 1, hp: 1, x: 1 });
  const files = [expected, actual].map((digits) => write([...digits].map(rowOf), false));
  const rules = [
    ...indexes.map((index) => ({ index })),
    ...(hasKeyRule ? [{ key: ["id", 9] }] : []),
  ];
  return reportOn(...files, { ...options, ending: fileName, ignore: rules.map(path) });
}

describe.each(["json", "layout", "layout with a key"])("in %s", (name) => {
  const isMatch = async (...args) => (await reportIn(name, ...args)).verdict === "match";

  test.each([
    ["12345", "234", [0, 4], true],
    ["12345", "2345", [0, 4], true],
    ["123456", "23456", [0, 3], true],
    ["12345", "23456", [0, 4], false],
    ["123456", "2345678", [0, 5, 6], false],
    ["123456", "34567", [0, 1, 4], false],
  ])("only the difference in length shifts %s and %s, ignoring %j", async (a, b, indexes, may) => {
    expect([await isMatch(a, b, indexes), await isMatch(b, a, indexes)]).toEqual([may, may]);
  });

  test.each([
    ["12345", "23456", [0, 4], false],
    ["12945", "29456", [0, 4], false],
    ["912345", "923456", [1, 5], false],
    ["1234567", "3456789", [0, 1, 5], false],
    ["9123", "1239", [2], true],
    ["123", "239", [0], true],
    ["91552", "12669", [2, 3], true],
  ])("a key rule shifts %s and %s only by its elements, ignoring %j", async (a, b, at, may) => {
    expect([await isMatch(a, b, at, true), await isMatch(b, a, at, true)]).toEqual([may, may]);
  });

  test("equally long lists match if and only if every position that isn't ignored agrees", async () => {
    const draws = new Draws({ hi: 0, lo: name.length });
    const verdicts = new Set();
    for (let pair = 0; pair < 40; pair++) {
      const expected = Array.from({ length: 3 + draws.below(4) }, () => 1 + draws.below(4));
      const [lost, added, other] = [0, 0, 0].map(() => draws.below(expected.length));
      const actual = expected.toSpliced(lost, 1).toSpliced(added, 0, 1 + draws.below(4));
      const indexes = [lost, added, other].slice(0, 1 + draws.below(3));
      const agrees = expected.every((digit, i) => digit === actual[i] || indexes.includes(i));
      const input = JSON.stringify({ expected, actual, indexes });
      expect(await isMatch(expected, actual, indexes), input).toBe(agrees);
      verdicts.add(agrees);
    }
    expect(verdicts.size).toBe(2);
  });
});

test("a shift is reported as a wrong value, not as a missing element", async () => {
  const files = ['{"u":[0,10,20,30,40,50]}', '{"u":[10,20,30,40,50,60]}'];
  expect(await differences(...files, { ignore: ["u[0]", "u[5]"] })).toEqual([
    ["changed", "u[1]", "10", "20", 4],
  ]);
  for (const name of ["layout", "layout with a key"]) {
    const { first_divergence } = await reportIn(name, "1234", "2345", [0, 3]);
    expect(first_divergence).toMatchObject({ field: "rows[1].id", expected_value: "2" });
  }
});

test("an element that is really missing is still reported as missing", async () => {
  expect(await differences("[0,1,2,3,4,5,6,7]", "[9,1,3,4,5,6,7,8]", { ignore: ["[0]"] })).toEqual([
    ["missing", "[2]", "2", null],
    ["added", "[7]", null, "8"],
  ]);
});
