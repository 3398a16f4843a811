import { ExtData, encode } from "@msgpack/msgpack";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MSGPACK } from "../../../../src/files/formats/binary/msgpack.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  readAs,
  verdictOn,
} from "../../../support/binary.ts";
import { anyValue, asRead } from "../../../support/binary_values.ts";

const as = "msgpack";

test("reads what @msgpack/msgpack writes", async () => {
  await fc.assert(
    fc.property(fc.array(anyValue, { minLength: 1, maxLength: 3 }), (values) => {
      const stream = Buffer.concat(values.map((value) => encode(value)));
      expect(readAs(MSGPACK, stream).values).toEqual(values.map((value) => asRead(value, "nil")));
    }),
    { numRuns: 300 },
  );
});

test.each([
  [new Date(1_000), "timestamp 1 s"],
  [new Date(2 ** 33 * 1_000 + 5), "timestamp 8589934592 s 5000000 ns"],
  [new Date(-1_000), "timestamp -1 s"],
  [new ExtData(7, Uint8Array.of(1, 2, 3)), "ext 7 0x010203"],
  [2n ** 64n - 1n, "18446744073709551615"],
  [-(2n ** 63n), "-9223372036854775808"],
  [{ compact: true, schema: 0 }, "{compact: true, schema: 0}"],
])("shows %o", (value, shown) => {
  const { tree } = readAs(MSGPACK, encode(value, { useBigInt64: true }));
  expect(tree.show(tree.root)).toBe(shown);
});

test.each([
  ["91 ce3b9aca00", "91 cb41cdcd6500000000", "[0]", "uint32", "float64"],
  ["91 05", "91 d005", "[0]", "fixint", "int8"],
  ["91 a161", "91 d90161", "[0]", "fixstr", "str8"],
  ["91 01", "dc0001 01", "", "an array in its shortest form", "array16"],
  ["91 d6ff00000001", "91 d7ff0000000000000001", "[0]", "timestamp32", "timestamp64"],
])("%s and %s differ in spelling", async (fileA, fileB, path, expected, actual) => {
  expect(await differencesOf(fileA, fileB, { as })).toEqual([
    ["respelled", path, expected, actual, "value spelling"],
  ]);
});

test("reordering keys doesn't change the value", async () => {
  const files = [encode({ a: 1, b: 2 }), encode({ b: 2, a: 1 })];
  expect(await differencesOf(...files, { as })).toEqual([
    ["moved", "", '"a"', '"b"', "member order"],
  ]);
  expect(await verdictOn(...files, { as, ignore: ["member order"] })).toBe("match");
});

test("a longer list isn't a spelling difference", async () => {
  const files = [15, 16].map((length) => encode(new Array(length).fill(1)));
  expect(await differencesOf(...files, { as })).toEqual([["added", "[15]", null, "1"]]);
});

test("concatenated values are compared as a list", async () => {
  expect(await differencesOf("81a16101", "81a16101 81a16102", { as })).toEqual([
    ["added", "[1]", null, "{a: 2}"],
  ]);
});

test("the one unused type byte is a parse error", () => {
  expect(readAs(MSGPACK, "92 01 c1").parseError).toMatchObject({ offset: 2 });
});

test("changing any byte gives a difference or a parse error", () =>
  expectEveryByteToCount(
    "de0002 a161 93 cc01 d40701 ca3f800000 01 92 c40101 d6ff00000001",
    { as },
    [1, 8, 32, 128],
  ));
