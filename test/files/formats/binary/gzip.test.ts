import { describe, expect, test } from "vitest";
import { concatenated } from "../../../../src/base/bytes.ts";
import { LIMITS } from "../../../../src/base/limits.ts";
import { YieldCounter } from "../../../../src/base/work.ts";
import {
  differencesOf,
  expectEveryByteToCount,
  reportOn,
  verdictOn,
} from "../../../support/binary.ts";
import { fromHex } from "../../../support/hex.ts";

async function packed(content, method = "gzip") {
  const stream = new Blob([content]).stream().pipeThrough(new CompressionStream(method));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** "hi\n" in a stored block. The header has mtime 1, OS Unix and the file name "a". */
const STORED = "1f8b 08 08 01000000 00 03 6100  01 0300 fcff 68690a  7a7a6fed 03000000";
const DEFLATED = "1f8b 08 08 01000000 00 03 6100  cbc8e40200  7a7a6fed 03000000";
const SERVED = { isServed: true, counter: new YieldCounter(), pause: async () => {} };

test("a header difference is reported by field if the content is the same", async () => {
  const { files, first_divergence } = await reportOn(STORED, fromHex(STORED).with(9, 19));
  expect(files.finding).toBe(
    "both unpack to the same 3 bytes; gzip_header.os is 19 (macOS), expected 3 (Unix)",
  );
  expect([files.format, files.read_as, first_divergence.field]).toEqual(["gzip", "bytes", "@0x09"]);
});

test("different compression is only a spelling difference", async () => {
  expect(await differencesOf(STORED, DEFLATED)).toEqual([
    ["respelled", "", "deflate in 16 bytes", "deflate in 13 bytes", "value spelling"],
  ]);
  expect(await verdictOn(STORED, DEFLATED, { ignore: ["gzip_header"] })).toBe("mismatch");
  expect(await verdictOn(STORED, DEFLATED, { ignore: ["value spelling"] })).toBe("match");
});

test("changing any byte gives a difference or a parse error", async () => {
  const all = "1f8b 08 1d 01000000 02 03 0200 7879 6100 6200  cbc8e40200  7a7a6fed 03000000";
  await expectEveryByteToCount(all, { as: "gzip" });
  await expectEveryByteToCount(await packed("hi\n", "deflate"), { as: "zlib" });
});

describe.each(["gzip", "deflate"])("inside %s", (method) => {
  const both = (contentA, contentB) =>
    Promise.all([packed(contentA, method), packed(contentB, method)]);

  test("--only and --ignore refer to the decompressed file", async () => {
    const files = await both('{"hp":85,"at":1}', '{"hp":1,"at":2}');
    const { differences, inner_formats } = (await reportOn(...files, { ignore: ["at"] })).files;
    expect(differences).toMatchObject([{ path: "hp", actual: "1", actual_inner_offset: 6 }]);
    expect(inner_formats).toEqual(["json"]);
    expect(await verdictOn(...files, { ignore: ["at", "hp"] })).toBe("match");
    expect(await verdictOn(...files, { only: ["at"] })).toBe("mismatch");
    await expect(reportOn(...files, { only: ["mp"] })).rejects.toThrow("neither file has mp");
  });

  test("parts of lines can be ignored", async () => {
    const files = await both("10:00:00 up\n", "10:00:01 up\n");
    expect(await verdictOn(...files, { ignore: ["timestamps"] })).toBe("match");
  });

  test("content of unknown format is reported from its first differing byte", async () => {
    const { files } = await reportOn(...(await both(fromHex("000102"), fromHex("00ff"))));
    expect(files.finding).toBe("at byte 1 of the content, found 0xff, expected 0x0102");
  });

  test("JSON whitespace is a difference by default", async () => {
    expect(await differencesOf(...(await both("[1]", "[ 1]")))).toHaveLength(1);
  });
});

test("--as with a binary format applies to the content", async () => {
  const files = await Promise.all(["8101", "8102"].map((digits) => packed(fromHex(digits))));
  expect(await differencesOf(...files, { as: "cbor" })).toEqual([["changed", "[0]", "1", "2"]]);
});

test("concatenated members are read in order", async () => {
  const parts = concatenated([await packed("one\n"), await packed("two\n")]);
  const whole = await packed("one\ntwo\n");
  expect(await verdictOn(whole, parts, { ignore: ["value spelling"] })).toBe("match");
});

test("trailing zeros are only a spelling difference", async () => {
  const padded = `${DEFLATED} 000000`;
  expect(await verdictOn(DEFLATED, padded, { ignore: ["gzip_header"] })).not.toBe("match");
  expect(await verdictOn(DEFLATED, padded, { ignore: ["value spelling"] })).toBe("match");
});

test.each([
  ["a wrong checksum", STORED.replace("7a7a", "7a7b")],
  ["a cut", STORED.slice(0, -11)],
  ["other bytes after the end", `${STORED} 1234`],
  ["other bytes after zeros", `${STORED} 0000 1234`],
])("%s is a parse error, whatever is ignored", async (_, broken) => {
  const { verdict, files } = await reportOn(DEFLATED, broken, { ignore: ["value spelling"] });
  expect(verdict).not.toBe("match");
  expect(files.faults).toMatchObject([{ file: "actual", offset: 12, is_limit: false }]);
});

test("files that only begin like zlib are compared as bytes", async () => {
  const { files } = await reportOn("789c ffff 00", "789c ffff 01");
  expect(files.format).toBeUndefined();
  expect(files.notes.join()).toContain("neither file can be read as zlib");
});

test("a content above the limit isn't unpacked", async () => {
  const large = await packed(new Uint8Array(LIMITS.served_unpacked_bytes + 1));
  const { files } = await reportOn(large, DEFLATED, { runContext: SERVED });
  expect(files.notes).toContain(
    "the content of the expected file is too large to be read as gzip: it unpacks to more than 2 MiB",
  );
});

test("nested compression has a depth limit", async () => {
  let files = ["one", "two"];
  for (let i = 0; i <= LIMITS.nested_files; i++)
    files = await Promise.all(files.map((file) => packed(file)));
  expect((await reportOn(...files)).files.faults).toMatchObject([{ is_limit: true }]);
});
