import { encode } from "cbor2";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../src/base/limits.ts";
import { CBOR } from "../../../../src/files/formats/binary/cbor.ts";
import { offsetInFiles } from "../../../../src/report/dump/verdict_text.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  readAs,
  reportOn,
  verdictOn,
} from "../../../support/binary.ts";
import { anyValue, asRead } from "../../../support/binary_values.ts";
import { fromHex } from "../../../support/hex.ts";

const as = "cbor";

test("reads what cbor2 writes", async () => {
  await fc.assert(
    fc.property(anyValue, (value) => {
      expect(readAs(CBOR, encode(value)).values).toEqual([asRead(value, "null")]);
    }),
    { numRuns: 300 },
  );
});

// From appendix A of RFC 8949.
test.each([
  ["1bffffffffffffffff", 18446744073709551615n],
  ["c249010000000000000000", 18446744073709551616n],
  ["3bffffffffffffffff", -18446744073709551616n],
  ["c349010000000000000000", -18446744073709551617n],
  ["3903e7", -1000],
  ["f98000", -0],
  ["f97bff", 65504],
  ["f90001", 2 ** -24],
  ["f9fc00", -Infinity],
  ["f97e00", Number.NaN],
  ["fa47c35000", 100000],
  ["f7", "undefined"],
  ["f8ff", "simple(255)"],
  ["c11a514b67b0", new Map([["tag1", 1363896240]])],
  ["62c3bc", "ü"],
  ["a201020304", new Map(Object.entries({ 1: 2, 3: 4 }))],
  ["5f42010243030405ff", fromHex("0102030405")],
  ["7f657374726561646d696e67ff", "streaming"],
  ["9f018202039f0405ffff", [1, [2, 3], [4, 5]]],
  ["bf61610161629f0203ffff", new Map(Object.entries({ a: 1, b: [2, 3] }))],
])("decodes %s", (digits, value) => {
  expect(readAs(CBOR, digits)).toMatchObject({ parseError: null, values: [value] });
});

test.each([
  ["82 01", 2, "expected another byte, but the file has 0 bytes left"],
  [
    "81 5b ffffffffffffffff",
    10,
    "expected 18446744073709551615 bytes, but the file has 0 bytes left",
  ],
  ["82 01 ff", 2, "invalid initial byte 0xff"],
  ["1c", 0, "invalid initial byte 0x1c"],
  ["5f 61 61 ff", 1, "a string chunk has the wrong type"],
  ["f8 14", 0, "a simple value below 32 must be one byte"],
  ["81".repeat(1000), LIMITS.nested_values, "values are nested more than 200 deep"],
])("the parse error for %.20s", (digits, offset, message) => {
  expect(readAs(CBOR, digits).parseError).toMatchObject({ offset, message });
});

test.each([
  ["81 1a3b9aca00", "81 fb41cdcd6500000000", "[0]", "uint32", "float64"],
  ["81 05", "81 c24105", "[0]", "an integer in its first byte", "a bignum of 1 byte"],
  ["9f 01 ff", "81 01", "", "a list of indefinite length", "a list of definite length"],
  ["a1 6161 01", "b801 6161 01", "", "a map of definite length", "a map with its length in 1 byte"],
  ["a1 01 02", "a1 1801 02", "1", "an integer in its first byte", "uint8"],
  ["81 f97e00", "81 f97e01", "[0]", "0xf97e00", "0xf97e01"],
])("%s and %s differ in spelling", async (fileA, fileB, path, expected, actual) => {
  expect(await differencesOf(fileA, fileB, { as })).toEqual([
    ["respelled", path, expected, actual, "value spelling"],
  ]);
  expect(await verdictOn(fileA, fileB, { as })).toBe("mismatch");
  expect(await verdictOn(fileA, fileB, { as, ignore: ["value spelling"] })).toBe("match");
});

test.each([
  ["a key of another type", "a1 01 02", "a1 6131 02"],
  ["bytes for a text", "81 6161", "81 4161"],
  ["another tag", "c1 01", "c0 01"],
  ["a map for a tag", "c1 01", "a1 6474616731 01"],
  ["minus zero", "81 00", "81 f98000"],
  ["the next integer", "81 1b0020000000000001", "81 fb4340000000000000"],
  ["another order of elements", "82 01 02", "82 02 01"],
])("%s is more than a spelling difference", async (_, fileA, fileB) => {
  const ignore = ["value spelling", "member order"];
  expect(await verdictOn(fileA, fileB, { as, ignore })).toBe("mismatch");
});

test("ignoring member order doesn't hide a spelling difference", async () => {
  const files = ["a2 616101 616202", "bf 616202 616101 ff"];
  expect(await verdictOn(...files, { as, ignore: ["member order"] })).toBe("mismatch");
  expect(await verdictOn(...files, { as, ignore: ["member order", "value spelling"] })).toBe(
    "match",
  );
});

test("a length derived from an ignored value isn't reported", async () => {
  const files = [encode({ a: [1], b: 2 }), encode({ a: new Array(30).fill(1), b: 2 })];
  expect(await verdictOn(...files, { as, ignore: ["a"] })).toBe("match");
});

test("floats take a tolerance", async () => {
  const files = [encode([0.1]), encode([0.1000001])];
  expect(await verdictOn(...files, { as, tolerance: ["rel=1e-3"] })).toBe("match");
  expect(await verdictOn(...files, { as, tolerance: ["rel=1e-9"] })).toBe("mismatch");
});

test("differences are described in sentences", async () => {
  const reported = async (...files) => (await reportOn(...files, { as })).files.finding;
  expect(await reported("a1 6174 82 01 1a3b9aca00", "a1 6174 82 01 fb41cdcd6500000000")).toBe(
    "the values are the same, but t[1] is written as float64, expected uint32",
  );
  expect(await reported("82 01 02", "82 01 1c")).toBe(
    "the file can't be read as cbor from byte 2 on: invalid initial byte 0x1c",
  );
});

test("changing any byte gives a difference or a parse error", () =>
  expectEveryByteToCount(
    "bf 6161 9f 1801 c24105 f93c00 ff 01 d879 82 5f4101ff 78026869 f6 f5 ff",
    { as },
    [1, 8, 32, 128],
  ));

test.each([
  ["a1616101", "d9d9f7 a1616101"],
  ["81 f5", "81 d9d9f7 d9d9f7 f5"],
])("the tag 55799 is only a spelling difference: %s, %s", async (fileA, fileB) => {
  expect(await verdictOn(fileA, fileB, { as: "cbor", ignore: ["member order"] })).toBe("mismatch");
  expect(await verdictOn(fileA, fileB, { as: "cbor", ignore: ["value spelling"] })).toBe("match");
});

test.each([
  ["long bytes", ...["01", "02"].map((last) => `591000 ${"00".repeat(4095)}${last}`)],
  ["long lists", ...["01", "02"].map((last) => `98c8 ${"00".repeat(199)}${last}`)],
  ["a float and the integer that it prints as", "fa5f000000", "1b80000000000000c0"],
])("map keys are compared in full: %s", async (_, keyA, keyB) => {
  const options = { as: "cbor", ignore: ["key types", "value spelling"] };
  expect(await verdictOn(`a1 ${keyA} 00`, `a1 ${keyB} 00`, options)).toBe("mismatch");
});

test.each([
  ["cabc", "cABC", "", '"ABC"'],
  ["caf5", "caF5", "", '"aF5"'],
  ["caf5", "caf4", ".cbor", '"af4"'],
  ["820102", "820103", ".cbor", "3"],
])("--as cbor tells CBOR from hex: %s, %s", async (fileA, fileB, ending, actual) => {
  const differences = await differencesOf(Buffer.from(fileA), Buffer.from(fileB), {
    as: "cbor",
    ending,
  });
  expect(differences.map((difference) => difference[3])).toEqual([actual]);
});

test.each(["a", "tag55799.a"])("--ignore %s reaches a field inside tag 55799", async (name) => {
  expect(await verdictOn("d9d9f7 a1616101", "d9d9f7 a1616102", { ignore: [name] })).toBe("match");
});

test("an empty byte string is called empty in the sentence, and keeps its value in JSON", async () => {
  const { files } = await reportOn("a1616b 4101", "a1616b 40", { as });
  expect(files).toMatchObject({
    finding: "k is empty, expected 0x01",
    differences: [{ actual: "no bytes" }],
  });
});

test.each([
  ["integers", "a2 181801 2002", "a2 2002 181801", 1, "24 should come before -1"],
  ["strings", "a2 613101 613202", "a2 613202 613101", 2, '"1" should come before "2"'],
  ["bytes", "a3 0000 410101 f502", "a3 0000 f502 410101", 3, "0x01 should come before true"],
  ["after a spelling", "82 1800 a2 0101 0202", "82 00 a2 0202 0101", 3, "1 should come before 2"],
])("reordered keys are shown as typed, where they differ: %s", async (_, a, b, offset, order) => {
  const report = await reportOn(a, b, { as, ignore: ["value spelling"] });
  expect(report.files.finding.split(": ").at(-1)).toBe(order);
  expect(offsetInFiles(report, report.first_divergence)).toBe(offset);
});

test("..NAME matches a map's key, but not the made-up name of a tag", async () => {
  const options = { as: "cbor", ignore: ["..tag1"] };
  expect(await verdictOn("a1 6474616731 01", "a1 6474616731 02", options)).toBe("match");
  expect(await verdictOn("a1 6161 c101", "a1 6161 c102", options)).toBe("mismatch");
});
