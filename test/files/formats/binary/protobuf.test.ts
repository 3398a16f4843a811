import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { finished } from "../../../../src/base/work.ts";
import { parseBinary } from "../../../../src/files/formats/binary/binary_tree.ts";
import { PROTOBUF } from "../../../../src/files/formats/binary/protobuf.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  readAs,
  reportOn,
  verdictOn,
} from "../../../support/binary.ts";
import { fromHex } from "../../../support/hex.ts";

const as = "protobuf";
const record = (members) => new Map(Object.entries(members));
const FORMS = ["value spelling", "member order"];

/** Encodes an object such as `{ 1: "a", 2: [3, 4], 3: { 1: 5 } }`, without packing its lists. */
function encode(message, writer = new BinaryWriter()) {
  const write = (number, value) => {
    if (typeof value === "string") writer.tag(number, WireType.LengthDelimited).string(value);
    else if (typeof value === "object")
      writer.tag(number, WireType.LengthDelimited).bytes(encode(value));
    else writer.tag(number, WireType.Varint).int64(BigInt(value));
  };
  for (const [number, values] of Object.entries(message)) {
    for (const value of [values].flat()) write(Number(number), value);
  }
  return writer.finish();
}

test("guesses what @bufbuild/protobuf writes", async () => {
  const number = fc.oneof(fc.maxSafeInteger(), fc.bigInt(2n ** 53n, 2n ** 63n - 1n));
  const inner = fc.record({ 1: number, 2: fc.string(), 300: number }, { requiredKeys: ["1"] });
  const message = fc.record({
    1: fc.string(),
    2: inner,
    5: fc.array(inner, { minLength: 2 }),
    536870911: fc.array(number, { minLength: 2 }),
  });
  const asRead = (value) =>
    Array.isArray(value)
      ? value.map(asRead)
      : typeof value === "object"
        ? new Map(Object.entries(value).map(([name, field]) => [name, asRead(field)]))
        : value;
  await fc.assert(
    fc.property(message, (value) => {
      expect(readAs(PROTOBUF, encode(value)).values).toEqual([asRead(value)]);
    }),
    { numRuns: 200 },
  );
});

// The first five are from the encoding guide.
test.each([
  ["08 9601", { 1: 150 }],
  ["12 07 74657374696e67", { 2: "testing" }],
  ["1a 03 089601", { 3: record({ 1: 150 }) }],
  ["08 feffffffffffffffff01", { 1: -2 }],
  ["2801 2802 2205 68656c6c6f 2803", { 5: [1, 2, 3], 4: "hello" }],
  ["43 0802 1a03666f6f 44", { 8: record({ 1: 2, 3: "foo" }) }],
  ["29 6666666666663940 31 c800000000000000", { 5: 25.4, 6: 200 }],
  ["0d 0000c03f 15 00f15365", { 1: 1.5, 2: 1700000000 }],
  ["32 06 038e029ea705", { 6: fromHex("038e029ea705") }],
  ["0a 02 0102 08 03", { 1: [1, 2, 3] }],
  ["0a 02 6869", { 1: "hi" }],
  ["0a 0b 0a09 616263646566676869", { 1: record({ 1: "abcdefghi" }) }],
  ["", {}],
])("decodes %s without a schema", (digits, members) => {
  expect(readAs(PROTOBUF, digits)).toMatchObject({ parseError: null, values: [record(members)] });
});

test.each([
  ["0801 0001", 2, "invalid tag"],
  ["0801 0f", 2, "invalid tag"],
  ["0801 1080", 2, "field 2 has a truncated or overlong number"],
  ["08 ffffffffffffffffffff01", 0, "field 1 has a truncated or overlong number"],
  ["0801 120501", 2, "field 2 has a length of 5, but the file has 1 byte left"],
  ["0801 13 0801", 2, "group 2 has no end tag"],
  ["13 1c", 0, "an end-group tag has no matching start"],
  ["0b".repeat(1000), 0, "values are nested more than 200 deep"],
])("the parse error for %.24s", (digits, offset, message) => {
  expect(readAs(PROTOBUF, digits).parseError).toMatchObject({ offset, message });
});

test("too many records reach the limit", () => {
  const bytes = fromHex("0801".repeat(100));
  const { parseError } = finished(parseBinary(PROTOBUF, bytes, PROTOBUF.prepare([bytes], 10), 10));
  expect(parseError).toMatchObject({ isLimit: true, message: "it has more than 10 values" });
});

test("messages too deep to guess stay bytes", () => {
  let message = { 1: 1 };
  for (let i = 0; i < 300; i++) message = { 2: message };
  expect(readAs(PROTOBUF, encode(message)).parseError).toBe(null);
});

test("explicit defaults are reported, but the lengths they change aren't", async () => {
  const lean = { 1: "shelf", 2: { 1: "north" }, 3: [{ 1: "plank", 2: 4 }, { 1: "nail" }] };
  const full = { ...lean, 2: { 1: "north", 2: "" }, 3: [lean[3][0], { 1: "nail", 2: 0 }] };
  const { files } = await reportOn(encode(lean), encode(full));
  expect(files).toMatchObject({ format: "protobuf", recognised_by: "parsing" });
  expect(files.finding).toContain('2.2 = "" (a default value) is written, but not expected');
  expect(files.differences).toMatchObject([
    { path: "2.2", actual_offset: 16, form: "value spelling" },
    { path: "3[1].2", actual_offset: 37, form: "value spelling" },
  ]);
  expect(await verdictOn(encode(lean), encode(full), { ignore: ["value spelling"] })).toBe("match");
});

const SHORTEST = "a varint in its shortest form";

test.each([
  ["08 01", "08 8100", "1", SHORTEST, "a varint with its value padded to 2 bytes"],
  ["08 01", "8800 01", "1", SHORTEST, "a varint with its tag padded to 2 bytes"],
  ["0801 0802", "0801 880002", "1[1]", SHORTEST, "a varint with its tag padded to 2 bytes"],
  [
    "0a 02 0801",
    "0a 828000 0801",
    "1",
    "a message in its shortest form",
    "a message with its length padded to 3 bytes",
  ],
  [
    "0b 0801 0c",
    "0b 0801 8c00",
    "1",
    "a group in its shortest form",
    "a group with its end tag padded to 2 bytes",
  ],
])("%s and %s differ in spelling", async (fileA, fileB, path, expected, actual) => {
  expect(await differencesOf(fileA, fileB, { as })).toEqual([
    ["respelled", path, expected, actual, "value spelling"],
  ]);
  expect(await verdictOn(fileA, fileB, { as, ignore: ["member order"] })).toBe("mismatch");
  expect(await verdictOn(fileA, fileB, { as, ignore: ["value spelling"] })).toBe("match");
});

test.each([
  ["0801 1002", "1002 0801", ["moved", "", '"1"', '"2"']],
  [
    "0801 0802 1003",
    "0801 1003 0802",
    ["respelled", "1", "a list in one piece", "a list with [1] after field 2"],
  ],
  [
    "1001 0801 1801 0802 1002",
    "1001 0801 1002 1801 0802",
    [
      "respelled",
      "2",
      "a list with [1] after record 2 of field 1",
      "a list with [1] after field 1",
    ],
  ],
])("%s and %s differ in order", async (fileA, fileB, difference) => {
  expect(await differencesOf(fileA, fileB, { as })).toEqual([[...difference, "member order"]]);
  expect(await verdictOn(fileA, fileB, { as, ignore: ["value spelling"] })).toBe("mismatch");
  expect(await verdictOn(fileA, fileB, { as, ignore: ["member order"] })).toBe("match");
});

test.each([
  ["another order of elements", "0801 0802", "0802 0801"],
  ["a zero in a list", "0805", "0805 0800"],
  ["another wire type", "0801", "0d01000000"],
  ["an empty message", "0a020801 0a00", "0a020801"],
  ["a bit beyond 64", "08ffffffffffffffffff01", "08ffffffffffffffffff03"],
  ["an integer that is NaN as a float", "0d0000803f 0dffffffff", "0d0000803f 0dfeffffff"],
  ["minus zero", "0d0000803f 1500000080", "0d0000803f"],
  ["a large number beside a negative one", "08ffffffffffffffffff01", "08ffffffff1f"],
])("%s changes more than the encoding", async (_, fileA, fileB) => {
  expect(await verdictOn(fileA, fileB, { as, ignore: FORMS })).not.toBe("match");
});

test.each([
  [
    "a field that repeats in one file is a list in both",
    "0801",
    "0801 0802",
    [["added", "1[1]", null, "2"]],
  ],
  ["a text is no packed list", "0a03616263", "0805", [["changed", "1", '"abc"', "int64 5"]]],
  [
    "a broken message hides nothing",
    "0a04 08011002 0a04 08021003",
    "0a04 08011007 0a05 08021003ff",
    [
      ["changed", "1[0].2", "2", "7"],
      ["added", "1[1].unreadable", null, "0xff"],
    ],
  ],
])("%s", async (_, fileA, fileB, differences) => {
  expect(await differencesOf(fileA, fileB, { as })).toEqual(differences);
});

test.each([
  ["08 ffffffffffffffffff01", "08 ffffffff0f", "-1", "4294967295"],
  ["08 35", "0a 01 35", "53", '"5"'],
  ["0801 089601", "0a 03 019601", "[1, 150]", "a packed list [1, 150]"],
  ["0d0000803f 0d00000040", "0a 08 0000803f00000040", "[1, 2]", "a packed list [1, 2]"],
  ["0801 0802 0803", "0801 0a020203", "[1, 2, 3]", "a list of 2 packed at [1] [1, 2, 3]"],
])("only a schema tells whether %s and %s are the same", async (fileA, fileB, expected, actual) => {
  const { files } = await reportOn(fileA, fileB, { as, ignore: FORMS });
  expect(files.differences).toMatchObject([{ what: "changed", expected, actual }]);
  expect(files.finding).toContain("(may be the same value; check with --proto)");
});

test.each([
  ["08 ffffffffffffffffff01", "08 feffffff0f"],
  ["08 35", "0a 01 36"],
  ["0801 0802", "0a 02 0103"],
])("%s and %s differ under every schema", async (fileA, fileB) => {
  const { verdict, files } = await reportOn(fileA, fileB, { as });
  expect([verdict, files.finding.includes("--proto")]).toEqual(["mismatch", false]);
});

test("guessed floats take a tolerance", async () => {
  const files = ["09 000000000000f83f", "09 010000000000f83f"];
  expect(await verdictOn(...files, { as, tolerance: ["ulp=1"] })).toBe("match");
});

describe("recognition", () => {
  const formatOf = async (...files) => (await reportOn(...files)).files.format;

  test.each([
    [
      { 1: 150, 2: "testing" },
      { 1: 151, 2: "testing" },
    ],
    [
      { 1: 1, 2: 2, 3: 3 },
      { 1: 1, 2: 2, 3: 4 },
    ],
    [
      {
        1: [
          { 1: 3, 2: 25 },
          { 1: 4, 2: 40 },
        ],
      },
      { 1: [{ 1: 3, 2: 25 }] },
    ],
  ])("accepts %j", async (fileA, fileB) => {
    expect(await formatOf(encode(fileA), encode(fileB))).toBe("protobuf");
  });

  test.each([
    ["one number", "0801", "0802"],
    ["a struct", "08000000 10000000 18000000", "08000000 10000000 19000000"],
    ["equal bytes", "15".repeat(200), `${"15".repeat(199)}16`],
    ["equal pairs", "0801".repeat(200), `${"0801".repeat(199)}0802`],
  ])("doesn't accept %s", async (_, fileA, fileB) => {
    expect(await formatOf(fileA, fileB)).not.toBe("protobuf");
  });

  test("uses the file name", async () => {
    expect(await formatOf("0801", "0802", { ending: ".binpb" })).toBe("protobuf");
  });
});

test("changing any byte gives a difference or a parse error", { tags: "deep" }, () =>
  expectEveryByteToCount(
    "088100 1207 0a026869 880005 1801 250000c03f 1802 1a020304 2b 0801 2c 3200 38ffffffffffffffffff01",
    { as },
    [1, 2, 8, 128],
  ),
);
