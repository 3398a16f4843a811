import * as fc from "fast-check";
import { Zip, ZipDeflate, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { parseBinary } from "../../../../src/files/formats/binary/binary_tree.ts";
import { inflaterFor } from "../../../../src/files/formats/binary/inflate.ts";
import { ZIP } from "../../../../src/files/formats/binary/zip.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  readAs,
  reportOn,
  sentencesOn,
  verdictOn,
} from "../../../support/binary.ts";
import { fromHex } from "../../../support/hex.ts";

const NEW_YEAR = new Date(2020, 0, 1);
const FILES = { README: "Read me.\n", "lib/": "", "lib/a.json": '{"hp":85,"time":1}' };

function zip(files = FILES, { mode = 0o644, ...options } = {}) {
  const entries = Object.entries(files).map(([name, data]) => [name, Buffer.from(data)]);
  const all = { mtime: NEW_YEAR, os: 3, attrs: (0o100000 | mode) << 16, ...options };
  return zipSync(Object.fromEntries(entries), all);
}

/** Writes an archive with data descriptors, like a program that can't seek. */
function streamed(entries) {
  const chunks = [];
  const archive = new Zip((_, chunk) => chunks.push(chunk));
  for (const [name, data] of entries) {
    const file = Object.assign(new ZipDeflate(name), { mtime: NEW_YEAR, os: 3 });
    archive.add(Object.assign(file, { attrs: 0o100644 << 16 }));
    file.push(Buffer.from(data), true);
  }
  archive.end();
  return Buffer.concat(chunks);
}

/**
 * An archive whose file "a" contains "hi\n", with Unix times, an owner, a data descriptor and
 * comments. The fields are in APPNOTE order.
 */
const PLAIN = `504b0304 1400 0800 0800 00002150 00000000 00000000 00000000 0100 1c00 61
    5554 0900 03 00e10b5e 01e10b5e  7578 0b00 01 04 e8030000 04 64000000
  cbc8e40200  504b0708 7a7a6fed 05000000 03000000
  504b0102 1e03 1400 0800 0800 00002150 7a7a6fed 05000000 03000000 0100 1800 0100 0000 0100 0000a481 00000000 61
    5554 0500 03 00e10b5e  7578 0b00 01 04 e8030000 04 64000000  63
  504b0506 0000 0000 0100 0100 48000000 50000000 0100 7a`;
/** The same file in a zip64 archive, with NTFS times. */
const WIDE = `504b0304 2d00 0000 0000 00002150 7a7a6fed ffffffff ffffffff 0100 1400 61
    0100 1000 0300000000000000 0300000000000000
  68690a
  504b0102 1e03 2d00 0000 0000 00002150 7a7a6fed 03000000 03000000 0100 3000 0000 0000 0000 0000a481 ffffffff 61
    0100 0800 0000000000000000  0a00 2000 00000000 0100 1800 0000056936c0d501 0100056936c0d501 0000056936c0d501
  504b0606 2c00000000000000 1e03 2d00 00000000 00000000 0100000000000000 0100000000000000 5f00000000000000 3600000000000000
  504b0607 00000000 9500000000000000 01000000
  504b0506 0000 0000 0100 0100 5f000000 ffffffff 0000`;

async function entriesOf(file) {
  const { values, parseError } = readAs(ZIP, file);
  expect(parseError).toBeNull();
  const entries = values[0].get("content").map((entry) => Object.fromEntries(entry));
  for (const entry of entries)
    entry.content = Buffer.from(await entry.content.unpack(inflaterFor()));
  return entries;
}

test("reads what fflate writes", async () => {
  const name = fc.string({ unit: "grapheme", maxLength: 8 }).map((text) => `f${text}`);
  const files = fc.uniqueArray(fc.tuple(name, fc.uint8Array()), {
    selector: ([path]) => path,
    maxLength: 4,
  });
  const [level, mode] = [fc.constantFrom(0, 1, 9), fc.integer({ min: 0o600, max: 0o677 })];
  const property = fc.property(files, level, mode, async (files, level, mode) => {
    const expected = files.map(([name, data]) => ({
      name,
      content: Buffer.from(data),
      time: "2020-01-01 00:00:00",
    }));
    const entries = await entriesOf(zip(Object.fromEntries(files), { level, mode }));
    expect(entries).toMatchObject(expected);
    for (const entry of entries) expect(Number.parseInt(entry.mode, 8)).toBe(mode);
    expect(await entriesOf(streamed(files))).toMatchObject(expected);
  });
  await fc.assert(property, { numRuns: 10 });
});

test("reads extra fields and zip64", async () => {
  const common = {
    name: "a",
    content: Buffer.from("hi\n"),
    type: "file",
    mode: "0644",
    system: "Unix",
  };
  const day = "2020-01-01 00:00:00";
  const time = `${day}, modified ${day} UTC, accessed 2020-01-01 00:00:01 UTC`;
  expect(await entriesOf(PLAIN)).toEqual([{ ...common, time, owner: "1000:100", comment: "c" }]);
  const ntfs = `NTFS modified ${day} UTC, accessed ${day}.0000001 UTC, created ${day} UTC`;
  expect(await entriesOf(WIDE)).toEqual([
    { ...common, time: `${day}, in the directory ${day}, ${ntfs}` },
  ]);
});

test.each([
  ["a data descriptor", PLAIN],
  ["zip64", WIDE],
  ["bytes around it", `2321 ${PLAIN} 00ff`],
  ["an unknown method", WIDE.replaceAll("2d00 0000 0000 00002150", "2d00 0000 0c00 00002150")],
  ["no entries", zip({})],
])("changing any byte of an archive with %s is reported", { tags: ["deep"] }, (_, file) =>
  expectEveryByteToCount(file, { as: "zip" }),
);

test("a different umask is reported once for all entries", async () => {
  const files = [zip(), zip(FILES, { mode: 0o664 })];
  const report = await reportOn(...files);
  expect(report.files.finding).toBe(
    "the contents are the same; README has mode 0664, expected 0644; mode differs in all 3 entries",
  );
  const [{ path, actual_offset }] = report.files.differences;
  expect([path, actual_offset]).toEqual(['[name="README"].mode', report.first_divergence.offset]);
});

describe.each([
  ["mode", zip(), zip(FILES, { mode: 0o444 })],
  ["time", zip(), zip(FILES, { mtime: new Date(2021, 1, 1) })],
  ["time", zip(), zip(FILES, { extra: { 21589: fromHex("01 00e10b5e") } })],
  ["time", PLAIN, PLAIN.replace("01e10b5e", "02e10b5e")],
  ["member order", zip(), zip(Object.fromEntries(Object.entries(FILES).reverse()))],
  ["value spelling", zip(), zip(FILES, { level: 0 })],
  ["value spelling", zip(), streamed(Object.entries(FILES))],
  ["archive_comment", PLAIN, PLAIN.replace(/7a$/, "7b")],
  ["lib/a.json", zip(), zip({ ...FILES, "lib/a.json": "{}" })],
])("%s", (name, fileA, fileB) => {
  test("is one difference, which only ignoring this name hides", async () => {
    expect(await differencesOf(fileA, fileB)).toHaveLength(name.endsWith("json") ? 2 : 1);
    expect(await verdictOn(fileA, fileB, { ignore: [name] })).toBe("match");
    const others = ["mode", "time", "member order", "value spelling", "README"];
    const ignore = others.filter((option) => option !== name);
    expect(await verdictOn(fileA, fileB, { ignore })).not.toBe("match");
  });
});

test("extra metadata and a different entry order are both reported", async () => {
  const other = zip({ b: "", a: "" }, { extra: { 51966: new Uint8Array(0) } });
  expect(await sentencesOn(zip({ a: "", b: "" }), other)).toEqual([
    "the contents are the same; a has extra field 0xcafe, expected none; extra differs in all 2 entries",
    "the entries of the file are in another order",
  ]);
});

test("differing contents are reported first, and never called the same, even if ignored", async () => {
  const other = zip({ ...FILES, "lib/a.json": '{"hp":1,"time":1}' }, { mode: 0o600 });
  expect((await differencesOf(zip(), other))[0]).toEqual([
    "changed",
    '[name="lib/a.json"].content.hp',
    "85",
    "1",
  ]);
  const { "lib/": _, ...fewer } = FILES;
  for (const [file, ignore] of [
    [other, []],
    [other, ["content"]],
    [other, ["[].content.hp"]],
    [zip(fewer, { mode: 0o600 }), ["lib/"]],
  ]) {
    expect((await sentencesOn(zip(), file, { ignore }))[0]).not.toContain("the same");
  }
});

test("ignoring a metadata name applies inside a jar, but not inside JSON", async () => {
  const outer = (...inner) => zip({ "a.jar": zip(...inner) });
  const ignore = ["time"];
  expect(await verdictOn(outer(), outer(FILES, { mtime: new Date(2021, 1, 1) }), { ignore })).toBe(
    "match",
  );
  const other = outer({ ...FILES, "lib/a.json": '{"hp":85,"time":2}' });
  expect(await differencesOf(outer(), other, { ignore })).toEqual([
    ["changed", '[name="a.jar"].content[name="lib/a.json"].content.time', "1", "2"],
  ]);
});

test("entries with the same name keep their order", async () => {
  const entries = [
    ["a", "1\n"],
    ["a", "2\n"],
  ];
  const files = [streamed(entries), streamed(entries.toReversed())];
  const differences = await differencesOf(...files, { ignore: ["member order"] });
  expect(differences.map(([, path]) => path)).toEqual([
    '[name="a"].content.line[1]',
    "[name=a (2nd)].content.line[1]",
  ]);
});

test("an empty archive lacks all entries", async () => {
  expect((await sentencesOn(zip(), zip({})))[0]).toBe(
    '3 entries are missing; the first is [name="README"]',
  );
});

test("a local header that contradicts the directory is reported", async () => {
  expect(await differencesOf(PLAIN, PLAIN.replace("1c00 61", "1c00 62"))).toEqual([
    ["added", '[name="a"].local_header', null, 'name "b"'],
  ]);
});

test("an encrypted content is compared as bytes", async () => {
  const encrypted = WIDE.replaceAll("2d00 0000 0000 00002150", "2d00 0100 0000 00002150");
  expect(await differencesOf(encrypted, encrypted.replace("68690a", "686a0a"))).toEqual([
    ["changed", '[name="a"].content', "encrypted stored 0x68690a", "encrypted stored 0x686a0a"],
  ]);
});

test.each([
  ["its checksum is wrong", WIDE, WIDE.replace("68690a", "686a0a")],
  [
    "the data descriptor's checksum or size differs",
    PLAIN,
    PLAIN.replace("0708 7a7a", "0708 7a7b"),
  ],
  ["the end record counts 2 entries", PLAIN, PLAIN.replace("0100 0100 48", "0200 0200 48")],
])("a parse error: %s", async (message, fileA, fileB) => {
  const { verdict, files } = await reportOn(fileA, fileB, { ignore: ["value spelling"] });
  expect(verdict).not.toBe("match");
  expect(files.faults).toMatchObject([
    { file: "actual", message: expect.stringContaining(message) },
  ]);
});

test("entries that share their bytes aren't read", () => {
  const file = Buffer.from(zip({ a: "x", b: "x" }));
  file.writeUint32LE(0, file.lastIndexOf("PK\x01\x02") + 42);
  expect(readAs(ZIP, file).parseError.message).toBe("two entries overlap");
});

test.each([
  ["plain", zip],
  ["streamed", (files) => streamed(Object.entries(files))],
])("a %s archive is read up to wherever it is truncated", { tags: ["deep"] }, async (_, write) => {
  const whole = write({ a: "1\n", "b.jar": zip({}, { level: 0 }), c: "3\n" });
  for (let size = 4; size < whole.length; size += 3) {
    const { files } = await reportOn(whole, whole.subarray(0, size));
    expect([files.faults.length, files.differences]).toEqual([1, []]);
  }
  const other = write({ a: "2\n", c: "3\n" }).subarray(0, -30);
  expect((await differencesOf(write({ a: "1\n", c: "3\n" }), other)).map(([what]) => what)).toEqual(
    ["changed"],
  );
});

test("the end of a nested archive isn't mistaken for the end of the truncated outer one", () => {
  const file = Buffer.from(zip({ "a.jar": zip() }, { level: 0 }));
  const { values, parseError } = readAs(ZIP, file.subarray(0, file.lastIndexOf("PK\x01\x02")));
  expect(values[0].get("content").map((entry) => entry.get("name"))).toEqual(["a.jar"]);
  expect(parseError.message).toBe("the central directory is missing, truncated or corrupt");
});

test("ignoring an entry of a nested archive gives no note that it doesn't exist", async () => {
  const nested = (README: string) => zip({ "i.jar": zip({ README }) });
  const { files } = await reportOn(nested("a"), nested("b"), { ignore: ["README"] });
  expect(files).toMatchObject({ ignored: [{ field: "README" }], notes: [] });
});

test("the same difference in 5,000 entries is reported once", { tags: ["deep"] }, async () => {
  const files = Object.fromEntries(
    Array.from({ length: 5000 }, (_, i) => [`f${i}`, `${i}`.repeat(20)]),
  );
  const expected = zip(files);
  for (const options of [{ level: 0 }, { mtime: new Date(2021, 1, 1) }]) {
    const { differences } = (await reportOn(expected, zip(files, options))).files;
    expect(differences).toMatchObject([{ count: 5000 }]);
  }
});

test("reading many entries pauses, with a directory and without one", { tags: "deep" }, () => {
  const zipOf = (count) =>
    zipSync(Object.fromEntries(Array.from({ length: count }, (_, i) => [i, new Uint8Array(0)])));
  const pausesIn = (file) => [...parseBinary(ZIP, file, undefined, 100_000)].length;
  const many = zipOf(1000);
  expect([zipOf(10), many, many.subarray(0, -1)].map(pausesIn)).toEqual([0, 8, 4]);
});
