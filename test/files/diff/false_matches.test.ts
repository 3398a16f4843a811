import { packTar } from "modern-tar";
import { describe, expect, test } from "vitest";
import { reportOn as binaryReportOn, differencesOf, verdictOn } from "../../support/binary.ts";
import { differences, reportOn } from "../../support/differences.ts";

describe("rows with equal bytes", () => {
  const table = (header: string) => `${header}\n1,52.5,13.4\n`;

  test.each([{ only: ["lat"] }, { ignore: ["lon"] }, { ignore: ["member order"] }, {}])(
    "differ under swapped column names: %j",
    async (options) => {
      const [first] = await differences(table("id,lat,lon"), table("id,lon,lat"), options, ".csv");
      expect(first).toEqual(["changed", "line[2].lat", "52.5", "13.4"]);
    },
  );

  test.each([
    [{ only: ["line[3].lat"] }, "mismatch"],
    [{ ignore: ["line[2]"] }, "match"],
  ])("under a renamed column, with %j, are a %s", async (options, verdict) => {
    const report = await reportOn(
      table("Towns\nid,lat,lon"),
      table("Towns\nid,y,lon"),
      options,
      ".csv",
    );
    expect(report.verdict).toBe(verdict);
  });
});

const tar = (...entries: [string, string][]) =>
  packTar(
    entries.map(([name, body]) => ({
      header: { name, size: body.length, mtime: new Date(0) },
      body,
    })),
  );

describe("in --ignore, a name in the data takes precedence", () => {
  test("over the built-in name line", async () => {
    const rows = await differences('{"line":1,"a":1}\n{}', '{"line":2,"a":2}\n{}', {
      ignore: ["line"],
    });
    expect(rows).toEqual([["changed", "line[1].a", "1", "2"]]);
  });

  test("over the built-in name timestamps", async () => {
    const table = (n: number) => `timestamps,took\n${n},00:00:0${n}\n`;
    expect(await differences(table(1), table(2), { ignore: ["timestamps"] })).toEqual([
      ["changed", "line[2].took", '"00:00:01"', '"00:00:02"'],
    ]);
  });

  test("over an archive entry's built-in fields", async () => {
    const site = (text: string) => tar(["content/a", text], ["b", text]);
    expect(await differencesOf(await site("x"), await site("y"), { ignore: ["content"] })).toEqual([
      ["changed", '[name="b"].content.line[1]', '"x"', '"y"'],
    ]);
  });
});

test("a name selects all archive entries with that name", async () => {
  const files = [await tar(["a", "2"]), await tar(["a", "2"], ["a", "3"])];
  expect(await verdictOn(...files, { only: ["a"] })).toBe("mismatch");
  expect(await verdictOn(...files, { ignore: ["a"] })).toBe("match");
});

describe("a tolerance", () => {
  const options = { tolerance: ["abs=1e-6"] };

  test.each([
    ...["D+20", "+120", "e+12345", " E+20", "*10^20", " × 10²⁰", "D+999"].map((power) => [
      `0.1000001${power}`,
      `0.1000002${power}`,
      "mismatch",
    ]),
    ["0.1D-07", "0.9D-08", "match"],
    ["1.0000001-2.5j", "1.0000002-2.5j", "match"],
    ["  0.0000000", " -0.0000001", "match"],
    ["1.0       |", "1.0000001 |", "match"],
    ["1.0  7", "1.0 7", "mismatch"],
    ["NaN +Inf", "-nan inf", "match"],
    ["inf", "-inf", "mismatch"],
    ["nan", "0.0", "mismatch"],
  ])("makes %j and %j a %s", async (expected, actual, verdict) => {
    expect((await reportOn(`x ${expected}\n`, `x ${actual}\n`, options)).verdict).toBe(verdict);
  });

  test("lets a sign take the place of a space in a cell", async () => {
    expect(await differences("a,b\n1, 0.0000000\n", "a,b\n1,-0.0000001\n", options)).toEqual([]);
  });

  test("doesn't cover a change in column width, and a note says so", async () => {
    expect((await reportOn("x 1.0\n", "x   1.0000001\n", options)).files?.notes).toContain(
      "the spacing around a number differs, which a tolerance allows only at the same column width",
    );
  });

  test.each([
    ["fa3f800000", "fb3ff0000000000100", "mismatch"],
    ["fa4b800000", "1a01000001", "mismatch"],
    ["fa3f800000", "fa3f800001", "match"],
  ])("counts ulp between %s and %s in the wider type", async (fileA, fileB, verdict) => {
    const inCbor = { as: "cbor", tolerance: ["ulp=1"] };
    expect(await verdictOn(fileA, fileB, inCbor)).toBe(verdict);
    expect(await verdictOn(fileB, fileA, inCbor)).toBe(verdict);
  });
});

describe("the first line of a match", () => {
  test.each([
    ['{"a":1}\n{"a":2}', '{"a":3}\n{}', "line"],
    ['{"a":1}', '{"a":2}', "a"],
    ["one\n", "two\n", "line[1]"],
    ["one\n", "two\n", "2..9,0..1"],
  ])(
    "of %j and %j, ignoring %s, says that nothing was compared",
    async (expected, actual, name) => {
      expect((await reportOn(expected, actual, { ignore: [name] })).files).toMatchObject({
        caveat: "all-ignored",
        finding: "nothing was compared: every value is ignored",
      });
    },
  );

  test.each([
    ["field 1 is a message", "0a0408011002", "0a0410020801", { ignore: ["member order"] }],
    ["field 1 is a float", "0d0000803f", "0d0100803f", { tolerance: ["ulp=1"] }],
    [
      "field 2 defaults to zero or empty when absent",
      "0801",
      "08011000",
      { ignore: ["value spelling"] },
    ],
  ])("states the assumption that %s", async (guess, expected, actual, options) => {
    expect(
      (await binaryReportOn(expected, actual, { ...options, ending: ".pb" })).files,
    ).toMatchObject({
      caveat: "guess",
      finding: `the match holds only if ${guess}; check with --proto`,
    });
  });

  test("states no assumption that the match doesn't depend on", async () => {
    const { verdict, files } = await binaryReportOn("0a0208011001", "0a0208011002", {
      ignore: ["2"],
      ending: ".pb",
    });
    expect([verdict, files?.caveat]).toEqual(["match", undefined]);
  });
});

test.each([
  ['{\n "a": 1\n}\nnull\n{\n "b": 2\n}\n', '{"a":1}\nnull\n{"b":2}\n', "match"],
  ['1.0\n"a"\ntrue\n[\n1\n]\n', '1 "a" true [1]', "match"],
  ["[\n1\n]\nnull\n", "[1]\nfalse\n", "mismatch"],
  ["1.10\n2\n", "1.1\n2\n", "mismatch"],
])("a stream of JSON may hold scalars: %j and %j are a %s", async (expected, actual, verdict) => {
  expect((await reportOn(expected, actual, { ignore: ["value spelling"] })).verdict).toBe(verdict);
});

test.each([
  ["a line", "pid=100 role=leader\ndone\n", "pid=2345 role=follower\ndone\n", "pid=", ".log", 14],
  ["a timestamp's line", "10:00:00 up\n", "10:00:07 down\n", "timestamps", ".log", 9],
  ["a cell", "a,b\npid=1 x,2\n", "a,b\npid=3 y,2\n", "pid=", ".csv", 10],
  ["a moved line", "pid=1 a\npid=1 b\nc\n", "pid=2 b\npid=1 a\nc\n", "pid=", ".log", 0],
])(
  "the byte of %s isn't in an ignored value",
  async (_, expected, actual, name, ending, offset) => {
    const report = await reportOn(expected, actual, { ignore: [name] }, ending);
    expect(report.first_divergence?.offset).toBe(offset);
  },
);
