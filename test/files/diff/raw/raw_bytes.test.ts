import { describe, expect, test } from "vitest";
import { hex } from "../../../../src/base/hex.ts";
import { textSha256 } from "../../../../src/base/sha256.ts";
import { compareInMemory } from "../../../../src/files/compare/compare_bytes.ts";
import { renderText } from "../../../../src/report/text.ts";

const utf8 = (text: string) => new TextEncoder().encode(text);
const fromHex = (digits: string) =>
  Uint8Array.from(digits.match(/\w\w/g) ?? [], (pair) => Number.parseInt(pair, 16));

async function compare(expected: Uint8Array, actual: Uint8Array, as?: string) {
  const settings = { ignoredPaths: [], spans: [], ...(as && { as }) };
  const files = { names: ["a", "b"], dumps: [expected, actual] } as const;
  return (await compareInMemory({ ...files, layout: null, settings, command: "" })).report;
}

const compareHex = (expected: string, actual: string) =>
  compare(fromHex(expected), fromHex(actual), "bytes");
const filesOf = async (expected: string, actual: string) =>
  (await compare(utf8(expected), utf8(actual))).files;

/** No byte is zero or occurs twice, so the position of each edit is unambiguous. */
const DISTINCT = Array.from({ length: 200 }, (_, i) => i + 1);
const compareEdited = (actual: readonly number[]) =>
  compare(Uint8Array.from(DISTINCT), Uint8Array.from(actual), "bytes");

describe("edits in files without a layout", () => {
  test("have their exact ranges, also across rows", async () => {
    const actual = DISTINCT.toSpliced(190, 0, 255).toSpliced(159, 2, 250, 251).toSpliced(126, 4);
    const { alignment } = await compareEdited(actual);
    expect(alignment?.edits.map(({ description }) => description)).toEqual([
      "4 bytes (7f 80 81 82) are missing at @0x7e to @0x81",
      "@0x9f to @0xa0 are fa fb instead of a0 a1",
      "1 byte (ff) was inserted before @0xbe",
    ]);
  });

  test("are merged if they are adjacent", async () => {
    const report = await compareEdited(DISTINCT.slice().fill(255, 10, 40));
    expect(renderText(report)).toContain("30 bytes in 1 place\n");
  });

  test.each([0, 3, 15, 16, 100, 195])(
    "are the only bytes marked in the hex rows, for an edit at byte %i",
    async (at) => {
      for (const actual of [DISTINCT.toSpliced(at, 3), DISTINCT.toSpliced(at, 0, 250, 251, 252)]) {
        const text = renderText(await compareEdited(actual), undefined, true);
        expect([text.match(/\^\^/g)?.length, text.match(/ --/g)?.length]).toEqual([3, 3]);
      }
    },
  );
});

describe("an observation about raw bytes", () => {
  const [oak, birch] = [hex(utf8("oak")), hex(utf8("birch"))];
  const FITTING = [
    ["byte-order", "01 67120000 05000000", "01 00001267 00000005"],
    ["byte-order", "0102 ff 03040506 1112131415161718", "0201 ff 06050403 1817161514131211"],
    ["length-prefix", "01 04 f1f2f3f4", "01 f1f2f3f4"],
    ["length-prefix", "01 00000004 0000f3f4", "01 0000f3f4"],
    ["length-prefix", "01 0300 f1f2f3 0000 0100 f4", "01 f1f2f3 f4"],
    ["length-prefix", `03 ${oak} 0102 05 ${birch} 01`, `${oak} 0102 ${birch} 01`],
    ["length-prefix", `01 c801 ${"f1".repeat(200)}`, `01 ${"f1".repeat(200)}`],
    ["zeros", "00 02000000 0ea10000", "00 0200 0ea1"],
    ["zeros", "01 000000 f1f2f3f4 02", "01 f1f2f3f4 000000 02"],
  ];

  test.each(FITTING)("finds %s in %s, in both directions", async (kind, fileA, fileB) => {
    for (const { files } of [await compareHex(fileA, fileB), await compareHex(fileB, fileA)]) {
      expect([files?.observation, files?.order]).toEqual([kind, null]);
    }
  });

  test.each(FITTING)(
    "of %s isn't made for %s if an unrelated byte differs too",
    async (_, fileA, fileB) => {
      expect((await compareHex(`e1${fileA}`, `e2${fileB}`)).files?.observation).toBeUndefined();
      expect(
        (await compareHex(fileA, `${fileB.slice(0, -2)}e2`)).files?.observation,
      ).toBeUndefined();
    },
  );

  test("doesn't mistake every missing number for a length", async () => {
    const { files } = await compareHex("01 03000000 f1f2f3f4f5", "01 f1f2f3f4f5");
    expect(files?.observation).toBeUndefined();
  });

  test.each([
    [
      "67120000",
      "00001267",
      "all differing bytes are reversed in groups of 4 bytes: likely the same numbers in the opposite byte order",
    ],
    [
      "01 0300 f1f2f3",
      "01 f1f2f3",
      "the missing u16le at @0x01 is the length of the 3 bytes after it, and nothing else differs: likely a missing length prefix",
    ],
    [
      "01 f1f2",
      "01 000000 f1f2",
      "only zero bytes were added (3 in total): likely a different number width, padding or string terminator",
    ],
  ])("is the hint for %s and %s", async (expected, actual, hint) => {
    expect((await compareHex(expected, actual)).files?.hint).toBe(hint);
  });
});

test("two hashes are recognised as hashes, unless they have much in common", async () => {
  const [hashA, hashB] = [await textSha256("a"), await textSha256("b")];
  expect((await compareHex(hashA, hashB)).files?.hint).toBe(
    "both look like 256-bit hashes, which don't show where their inputs differ; compare the inputs instead",
  );
  for (const line of ["#", "#  out.bin\n", "SHA2-256(out.bin)= #\n", "sha256:#\r\n"]) {
    const files = await filesOf(line.replace("#", hashA), line.replace("#", hashB));
    expect(files?.observation).toBe("digests");
  }
  for (const near of [hashA.toUpperCase(), `00${hashA.slice(2)}`]) {
    expect((await filesOf(hashA, near))?.observation).toBeUndefined();
  }
});

test.each([
  ["a.x\na.z\na::Y\n", "a.x\na::Y\na.z\n"],
  ["f1\nf10\nf2\n", "f1\nf2\nf10\n"],
  ['["B","a","c"]', '["a","B","c"]'],
])("two sorted files get no advice about hash maps: %j", async (expected, actual) => {
  expect((await filesOf(expected, actual))?.finding?.split("; ").at(-1)).toBe(
    "both look sorted, so check that both programs sort by the same rule and locale",
  );
});

test.each([
  ["caf\u00e9", "cafe\u0301", '["cafe‹U+0301›"], expected ["caf‹U+00E9›"]'],
  ["cost", "c\u043est", '["c‹U+043E›st"], expected cost'],
])("names that print like %s show their code points", async (expected, actual, shown) => {
  const files = await filesOf(`{"${expected}":1}`, `{"${actual}":1}`);
  expect(files?.finding?.split("; ")[1]).toBe(`look-alike names differ: found ${shown}`);
});

test("a protobuf field without a name is called a field, but its path stays the number", async () => {
  const read = async (actual: string) =>
    (await compare(fromHex("0801 1007"), fromHex(actual), "protobuf")).files;
  expect(await read("0801 1009")).toMatchObject({
    finding: "field 2 is 9, expected 7",
    differences: [{ path: "2" }],
  });
  expect((await read("1007 0801"))?.finding).toContain("field 1 should come before field 2");
});
