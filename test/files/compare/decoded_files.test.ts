import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { asText, diff, expected } from "../../../src/library.ts";
import { fromHex } from "../../support/hex.ts";

const base64 = (digits: string) => btoa(String.fromCharCode(...fromHex(digits)));
const lineBelow = (report) => asText(report).split("\n")[1].trim().replace(/ +/, " ");

/** "hi", gzipped on Unix and on macOS. */
const [UNIX, MAC] = ["03", "13"].map((os) => `1f8b08000000000000${os}cbc80400ac2a93d802000000`);

describe("--as with an encoding", () => {
  test("compares the decoded bytes, and says how each file was read", async () => {
    const report = await diff("0a 04 08\n", "CgQJ\n", { as: "hex" });
    expect(report.first_divergence).toMatchObject({ offset: 2, actual_bytes: "09" });
    expect(report.files.decoded_from).toEqual({ expected: "hex", actual: "base64" });
    expect(asText(report)).toContain(
      "decoded   expected from hex, actual from base64; offsets refer to decoded bytes",
    );
    const ignored = await diff("0a 04 08\n", "CgQJ\n", { as: "hex", ignore: ["2..2"] });
    expect(ignored.verdict).toBe("match");
  });

  test("leaves a binary file as it is, and reads UTF-16", async () => {
    const wide = new Uint8Array([
      0xff,
      0xfe,
      ...[..."0a04"].flatMap((digit) => [digit.charCodeAt(0), 0]),
    ]);
    const { verdict, files } = await diff(fromHex("0a04"), wide, { as: "hex" });
    expect([verdict, files.decoded_from]).toEqual(["match", { expected: null, actual: "hex" }]);
  });

  test("detects the decoded bytes' format, unless --as also specifies one", async () => {
    const report = await diff(UNIX, MAC, { as: "hex" });
    expect(report.files).toMatchObject({ format: "gzip", recognised_by: "magic" });
    expect(asText(report)).toContain("(for plain bytes: --as hex,bytes)");
    expect((await diff(UNIX, MAC, { as: "hex,bytes" })).files.format).toBeUndefined();
    const json = await diff(btoa('{"a": 1}'), btoa('{"a": 2}'), { as: "base64" });
    expect(json.first_divergence.field).toBe("a");
  });

  test("works with a layout, and for dumps of a lab", async () => {
    const layout = "seq: [{id: id, type: u1}, {id: hp, type: u1}]";
    expect((await diff("0755", "0756", { as: "hex", layout })).first_divergence.field).toBe("hp");
    const { dump } = await expected({ lab: "zab", scenario: "D" });
    const report = await diff(hex(dump), hex(dump.with(33, 9)), { as: "hex" });
    expect(report.first_divergence.field).toBe("nodes[0].last_committed.epoch");
    expect(report.notes).toEqual(["decoded both from hex; offsets refer to decoded bytes"]);
  });

  test("rejects each file that can't be decoded, with the error's position", async () => {
    const { items } = await diff("0a\n0", "CgQI", { as: "numbers" }).catch((error) => error);
    expect(items.map(({ parameter }) => parameter)).toEqual(["expected", "actual"]);
    expect(items[1].detail).toBe(
      'actual can\'t be read as numbers: line 1, column 1: found "C"; expected a whole number. Try --as base64',
    );
    await expect(diff("00", "00", { as: "hex,hex" })).rejects.toThrow("is not a format");
  });
});

describe("--as with a binary format", () => {
  test("decodes a file that consists only of printed bytes", async () => {
    const { files } = await diff("820102\n", "[130, 1, 3]", { as: "cbor" });
    expect(files.differences).toMatchObject([{ path: "[1]", actual_offset: 2 }]);
    await expect(diff("820102", "82010", { as: "cbor" })).rejects.toThrow("odd number");
  });

  test.each([
    ["a short string", "eHello", "eWorld"],
    ["a message with a hash", `\n ${"5d".repeat(16)}`, `\n ${"5D".repeat(16)}`],
  ])("leaves %s as it is", async (_, expectedText, actualText) => {
    const { verdict, files } = await diff(expectedText, actualText, { as: "cbor" });
    expect([verdict, files.decoded_from]).toEqual(["mismatch", undefined]);
  });
});

describe("without --as, encoded bytes are compared as text, with a hint to decode them", () => {
  test.each([
    ["0a 04 08", "CgQI", "decoded with --as hex, both are the same 3 bytes"],
    [
      base64(UNIX),
      base64(MAC),
      "decoded with --as base64, they are gzip; byte 9: both unpack to the same 2 bytes; gzip_header.os is 19 (macOS), expected 3 (Unix)",
    ],
    [
      "0A 02 08 03",
      "0D 0A 02 08 03",
      'decoded with --as hex, the only difference is this damage: Newlines were translated. Every 0A became 0D 0A. Usual cause: a file opened in text mode on Windows, a terminal, or a checkout that converts newlines. Run docker and ssh without -t, because a terminal translates newlines. On Windows, open the file in binary mode ("wb", std::ios::binary), or call _setmode(_fileno(stdout), _O_BINARY). In FormData, append a Blob.',
    ],
    [
      "[0 4 8]",
      "[0 4 9]",
      "the text looks like numbers; to compare the decoded bytes, pass --as numbers",
    ],
  ])("%s and %s", async (expectedText, actualText, hint) => {
    const report = await diff(`${expectedText}\n`, `${actualText}\n`);
    expect(lineBelow(report)).toBe(`hint ${hint}`);
    const asLines = await diff(`${expectedText}\n`, `${actualText}\n`, { as: "text" });
    expect([report.verdict, report.files.read_as]).toEqual(["mismatch", "text"]);
    expect(report.first_divergence.offset).toBe(asLines.first_divergence.offset);
  });

  test("even if the other file is binary", async () => {
    const report = await diff(fromHex("0a0408"), "[10 4 8]");
    expect(report.files.hint).toContain("the same 3 bytes");
  });

  test.each([
    ["hashes", `${"5d".repeat(32)}\n`, `${"e7".repeat(32)}\n`],
    ["lists of hashes", `${"5d".repeat(20)}\n`.repeat(3), `${"e7".repeat(20)}\n`.repeat(3)],
    ["hashes in base64", base64("5df3".repeat(16)), base64("e7fb".repeat(16))],
    ["checksums", "3fa9c21b", "3fa9c21c"],
    ["columns of checksums", "3fa9c21b\n00000001\n", "3fa9c21b\n00000002\n"],
    ["words", "cafe\n", "CAFE\n"],
    ["names", "ConnectionRefusedByPeer1", "ConnectionRefusedByHost2"],
    ["numbers", "10 20 30\n", "10 20 31\n"],
    ["dates", "2026-01-30\n", "2026-01-31\n"],
    ["ids", "123e4567-e89b-12d3-a456-426614174000", "123e4567-e89b-12d3-a456-426614174001"],
    ["lists in JSON", "[1, 2, 3]\n", "[1,2,4]\n"],
    ["texts with a fault", "0a 04 08 03\n", "0a 04 08 0\n"],
  ])("but not for two %s", async (_, expectedText, actualText) => {
    expect(asText(await diff(expectedText, actualText))).not.toContain("--as");
  });
});
