import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { detectNotations, inOneLine, readPasted } from "../../../src/base/pasted/read_pasted.ts";

/** For each pasted string, returns its notation and either its bytes in hex or its parse error. */
function read(texts: string[], named?) {
  return detectNotations(texts, named).map((form, i) => {
    const bytes = form && readPasted(texts[i], form, 1000);
    if (bytes === null) return null;
    const parseError = `${bytes.line}:${bytes.column} ${bytes.message}`;
    return [form.name, bytes instanceof Uint8Array ? hex(bytes) : parseError];
  });
}

test.each([
  ["hex", "0a04ff\n"],
  ["hex", "0x0A04FF"],
  ["hex", "0A 04\r\nFF"],
  ["hex", "0a04 ff"],
  ["hex", "0a:04:ff"],
  ["hex", "0A-04-FF"],
  ["hex", "0a,04,ff"],
  ["hex", "0xa, 0x4, 0xff,"],
  ["hex", "0x0a0x040xff"],
  ["hex", "\\x0a\\x04\\xff"],
  ["hex", "\\x0a04ff"],
  ["hex", '"0a04ff"'],
  ["hex", "<Buffer 0a 04 ff>"],
  ["hex listing", "00000000: 0a04 ff                                  ...\n"],
  ["hex listing", "00000000: 0A 04  ..\n00000002: FF     .\n"],
  ["hex listing", "00000000  0a 04 ff                                          |...|\n00000003\n"],
  ["hex listing", "00000000 0a 04 ff |...|"],
  ["hex listing", "0000000 0a 04 ff\n0000003\n"],
  ["hex listing", "0000   0a 04 ff   ..."],
  ["base64", "CgT/"],
  ["base64", "CgT_\n"],
  ["base64", "data:application/cbor;base64,CgT/"],
  ["numbers", "[10 4 255]"],
  ["numbers", "[]byte{0xa, 0x4, 0xff}"],
  ["numbers", "[3]uint8{10, 4, 255}"],
  ["numbers", "[10, 4, 255]"],
  ["numbers", "[\n    10,\n    4,\n    255,\n]\n"],
  ["numbers", "[\n    0x0a,\n    0x04,\n    0xff,\n]\n"],
  ["numbers", "vec![10u8, 4, 255];"],
  ["numbers", "[10, 4, -1]"],
  ["numbers", "new byte[] {10, 4, (byte) 0xff}"],
  ["numbers", "bytes([10, 4, 255])"],
  ["numbers", "Uint8Array(3) [ 10, 4, 255 ]"],
  ["numbers", "['0xa', '0x4', '0xff']"],
  ["numbers", "10,4,255"],
  ["hex numbers", "[a, 4, ff]"],
  ["hex numbers", "[0a 04 ff]"],
  ["string literal", "b'\\n\\x04\\xff'"],
  ["string literal", "bytearray(b'\\n\\x04\\xff')"],
  ["string literal", "(b'\\n\\x04'\n b'\\xff')"],
  ["string literal", '"\\n\\004\\377"'],
  ["string literal", "\\n\\x04\\xff"],
])("%s is detected and decoded in %j", (form, text) => {
  expect(read([text])).toEqual([[form, "0a04ff"]]);
});

test("the text column of a hex dump isn't read as digits", () => {
  const xxd = "00000000: 6162 2063 64                             ab cd";
  const narrow = "00000000: 31 32 33 34 35 36 37 38  12345678";
  expect(read([xxd, narrow]).map(([, bytes]) => bytes)).toEqual(["6162206364", "3132333435363738"]);
});

const ZEROS = "00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|\n";

test("a * repeats a row up to the next offset", () => {
  const text = `${ZEROS}*\n00000030  07                                                |.|\n00000031\n`;
  expect(read([text])).toEqual([["hex listing", `${"00".repeat(48)}07`]]);
});

test.each([
  ["0a040", "1:5 odd number of hex digits"],
  ["0a 04\n8 10", "2:1 odd number of hex digits"],
  ["0a04O80310", '1:5 found "O"'],
  ["0a 04 ...", "1:7 some bytes are omitted"],
  ["<Buffer 0a 04 ... 50 more bytes>", '1:15 some bytes are omitted ("... 50 more bytes")'],
  ["<Buffer 0a 04", "1:14 the text ends"],
  ["Uint8Array(200) [ 1, 2, ... 198 more items ]", "1:25 some bytes are omitted"],
  ["Uint8Array(3) [ 1, 2 ]", "1:22 the list ends after 2 numbers"],
  ["[10 256]", "1:5 256 is not a byte"],
  ["[10, -129]", "1:6 -129 is not a byte"],
  ["[200, -1]", "1:7 the list has both -1 and 200"],
  ["[10, 4.5]", '1:6 found "4"'],
  ["[10,, 4]", '1:5 found ","'],
  ["[10, 4", "1:7 the text ends"],
  ["[10, 4] [8]", '1:9 found "["'],
  ["[100, 010]", "1:7 found 010"],
  ["b'\\n\\x0", "1:5 \\x0 is not a byte"],
  ["b'\\n", "1:5 the text ends"],
  ["b'é'", '1:3 found "é"'],
  ['b"\\01"', "1:3 \\01 is octal in Python"],
  ["CgR=", "1:4 the base64 ends in the middle of a byte"],
  ["CgxnYXJkZW4tYmVuY", "1:17 the base64 ends in the middle of a byte"],
  ["CgxnYXJkZW4tYmVuY2g=CgQ=", '1:21 found "C"'],
  ["CgxnYXJkZW4tYmVu...", "1:17 some bytes are omitted"],
  ["Cgxn+XJkZW4tYmV_", '1:16 found "_"'],
  [`${ZEROS}00000020  07  |.|`, "2:1 bytes are missing before this row"],
  [`${ZEROS}00000000  07  |.|`, "2:1 this row overlaps"],
  ["00000010: 0a04  ..", "1:1 bytes are missing before this row"],
  [`${ZEROS}*\n`, "2:1 the hex dump ends after a *"],
  [`${ZEROS}*\nfffffff0`, "3:1 the * repeats a row up to byte 4294967280"],
  [`${ZEROS}...\n00000020`, "2:1 some bytes are omitted"],
  ["00000000: 0a04 080  ...", '1:16 found "0"'],
  ["00000000: 0a04  0803  ....", '1:17 found "0"'],
  ["0000000 040a 0308\n0000004", "1:9 this hex dump shows words"],
  ["00000000: 64636261  abcd", "1:21 the character column doesn't match the bytes"],
])("%j is rejected at %s", (text, parseError) => {
  expect(read([text])[0][1].slice(0, parseError.length)).toBe(parseError);
});

test.each([
  "hello world",
  '{"a": 1}',
  "[INFO] started",
  "-----BEGIN CERTIFICATE-----\nCgQI\n-----END CERTIFICATE-----\n",
  "a.bin",
  " \n",
])("%j fits no notation", (text) => {
  expect(read([text])).toEqual([null]);
});

describe("when pasted text fits two notations", () => {
  test.each([
    [undefined, ["deadbeef", "3q2+7w=="], ["deadbeef", "deadbeef"]],
    [undefined, ["10 20", "10 4"], ["0a14", "0a04"]],
    [undefined, ["[10, 20]", "[10, 2a]"], ["1020", "102a"]],
    [undefined, ["[a, b]", "[10, 11]"], ["0a0b", "1011"]],
    [undefined, ["[10, 200]", "[a, c8]"], ["0ac8", "0ac8"]],
    [undefined, ["[10, 11]", "[0xa, 0xb]"], ["0a0b", "0a0b"]],
    [undefined, ["10 20", "[16 32]"], ["1020", "1020"]],
    [undefined, ["AAAA", "AAAQ"], ["000000", "000010"]],
    [undefined, ["AAAA", "base64:AAAA"], ["aaaa", "000000"]],
    [undefined, ["b'0a'"], ["3061"]],
    ["base64", ["AAAA", "b'CgQI'"], ["000000", "0a0408"]],
    ["base64", ["CgQIAxAZ", "0a0408031019"], ["0a0408031019", "0a0408031019"]],
    ["numbers", ["10 20", "10"], ["0a14", "0a"]],
    ["hex", ["[10, 20]", "[10, 2a]"], ["1020", "102a"]],
    ["hex", ["[10 4 8]", "b'0a0408'"], ["0a0408", "0a0408"]],
    ["hex", ["0a0408", "CgQI"], ["0a0408", "0a0408"]],
  ])("--as %s reads %j", (named, texts, bytes) => {
    expect(read(texts, named).map((result) => result[1])).toEqual(bytes);
  });

  test("an explicit encoding must apply to at least one text", () => {
    expect(read(["CgQI", "CgQJ"], "hex").map(([form]) => form)).toEqual(["hex", "hex"]);
    expect(read(["0a 04", "10 20 3"], "hex")[1][1]).toContain("odd");
  });
});

const base64 = (bytes) => btoa(String.fromCharCode(...bytes));
const pairs = (bytes) => hex(bytes).match(/../g);
const python = (byte) =>
  byte < 0x20 || byte > 0x7e || byte === 0x27 || byte === 0x5c
    ? `\\x${pairs([byte])}`
    : String.fromCharCode(byte);

test.each([
  ["hex", (bytes) => hex(bytes).replace(/.{61}/g, "$&\n")],
  ["hex", (bytes) => pairs(bytes).join(" ")],
  ["hex", (bytes) => `[${[...bytes].map((byte) => byte.toString(16)).join(", ")}]`],
  ["base64", (bytes) => base64(bytes).replace(/.{20}/g, "$&\r\n")],
  ["base64", (bytes) => base64(bytes).replaceAll("+", "-").replaceAll("/", "_").replace(/=+/, "")],
  ["numbers", (bytes) => new Int8Array(bytes).join(", ")],
  ["numbers", (bytes) => `b'${[...bytes].map(python).join("")}'`],
])("any bytes round-trip through %s, and through the rerun command (%#)", async (named, print) => {
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 1, maxLength: 70, size: "max" }), (bytes) => {
      const text = print(bytes);
      const line = inOneLine(text, detectNotations([text], named)[0], bytes);
      expect([text, line].map((pasted) => read([pasted], named)[0][1])).toEqual([
        hex(bytes),
        hex(bytes),
      ]);
    }),
    { seed: 1, numRuns: 200 },
  );
});
