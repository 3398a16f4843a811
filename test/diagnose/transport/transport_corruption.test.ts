import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { areEqual, concatenated } from "../../../src/base/bytes.ts";
import { hex } from "../../../src/base/hex.ts";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import {
  CORRUPTION_BUGS,
  CURL_FORM_DATA,
  CURL_OR_SHELL,
  SHELL_VARIABLE,
} from "../../../src/diagnose/transport/corruption_bugs.ts";
import {
  possibleCorruptions,
  printedByPowerShell,
} from "../../../src/diagnose/transport/transport_corruption.ts";
import { xxd } from "../../support/xxd.ts";

type Carry = (dump: Uint8Array) => Uint8Array | Promise<Uint8Array>;

const latin1 = (dump: Uint8Array): string =>
  Array.from(dump, (b) => String.fromCharCode(b)).join("");
const bytes = (text: string): Uint8Array => Uint8Array.from(text, (c) => c.charCodeAt(0));
const utf16 = (text: string): Uint8Array =>
  Uint8Array.from(
    Array.from({ length: text.length }, (_, i) => text.charCodeAt(i)).flatMap((c) => [
      c & 255,
      c >> 8,
    ]),
  );
const base64 = (dump: Uint8Array): string => btoa(latin1(dump));
/** Decodes like Latin-1, except that 0x80 to 0x8f come from code page 850. */
const codePage = (dump: Uint8Array): string =>
  latin1(dump).replace(/[\x80-\xff]/g, (c) => "ÇüéâäàåçêëèïîìÄÅ"[c.charCodeAt(0) - 0x80] ?? c);
const escaped = (dump: Uint8Array): string => hex(dump).replace(/../g, "%$&");
const gzip: Carry = async (dump) => {
  const stream = new Response(dump.slice()).body?.pipeThrough(new CompressionStream("gzip"));
  return new Uint8Array(await new Response(stream).arrayBuffer());
};
const row = (offset: number): string => offset.toString(16).padStart(8, "0");
const rows = (dump: Uint8Array): [offset: string, digits: string[], text: string][] =>
  Array.from({ length: Math.ceil(dump.length / 16) }, (_, i) => {
    const part = dump.subarray(16 * i, 16 * i + 16);
    return [row(16 * i), hex(part).match(/../g) ?? [], latin1(part).replace(/[^ -~]/g, ".")];
  });
/** The output of hexdump -C, which leaves out repeated rows. */
const hexdump = (dump: Uint8Array): string => {
  let before = "";
  const lines = rows(dump).map(([offset, digits, text]) => {
    const shown = `${digits.slice(0, 8).join(" ")}  ${digits.slice(8).join(" ")}`.padEnd(48);
    const isSame = before === digits.join("") && digits.length === 16;
    before = digits.join("");
    return isSame ? "*\n" : `${offset}  ${shown}  |${text}|\n`;
  });
  return `${lines.join("").replace(/(\*\n)+/g, "*\n")}${row(dump.length)}\n`;
};

/**
 * Mimics `curl -d @file` in curl 7.88, which reads lines in chunks of up to 255 bytes, and sends
 * each chunk only up to its first NUL, CR or LF.
 */
const olderForm = (dump: Uint8Array): Uint8Array =>
  bytes(
    (latin1(dump).match(/[^\n]{0,254}(?:\n|[^\n]|$)/g) ?? [])
      .map((part) => part.split(/[\0\r\n]/)[0])
      .join(""),
  );

const inVariable = (dump) => latin1(dump).replaceAll("\0", "").replace(/\n+$/, "");

const CARRIED: readonly (readonly [id: string, what: string, carry: Carry])[] = [
  [
    "powershell-text",
    "with its mark",
    (dump) => utf16(`\ufeff${latin1(dump).replace(/\r\n|\n|\r/g, "\r\n")}\r\n`),
  ],
  [
    "powershell-text",
    "in a code page",
    (dump) => utf16(`\ufeff${codePage(dump).replace(/\r\n|\n|\r/g, "\r\n")}\r\n`),
  ],
  ["utf8-encoded", "by way of latin1", (dump) => utf8Bytes(latin1(dump))],
  ["base64-text", "in one line", (dump) => bytes(base64(dump))],
  ["base64-text", "in lines", (dump) => bytes(base64(dump).replace(/.{76}/g, "$&\r\n"))],
  [
    "base64-text",
    "for URLs",
    (dump) => bytes(base64(dump).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "")),
  ],
  [
    "base64-text",
    "by certutil",
    (dump) =>
      bytes(`-----BEGIN CERTIFICATE-----\r\n${base64(dump)}\r\n-----END CERTIFICATE-----\r\n`),
  ],
  ["base64-text", "by PowerShell", (dump) => utf16(`\ufeff${base64(dump)}\r\n`)],
  ["hex-listing", "of upper-case digits", (dump) => bytes(hex(dump).toUpperCase())],
  ["hex-listing", "with spaces", (dump) => bytes(hex(dump).replace(/../g, "$& "))],
  ["hex-listing", "by xxd", (dump) => bytes(xxd(dump))],
  ["hex-listing", "by hexdump -C", (dump) => bytes(hexdump(dump))],
  ["number-list", "by Go", (dump) => bytes(`[${dump.join(" ")}]\n`)],
  ["number-list", "with a label", (dump) => bytes(`dump: [${dump.join(", ")}]\n`)],
  ["number-list", "by Java", (dump) => bytes(`[${Int8Array.from(dump).join(", ")}]`)],
  ["number-list", "in hex", (dump) => bytes(`[${hex(dump).replace(/..(?!$)/g, "$&, ")}]`)],
  ["string-literal", "", (dump) => bytes(`b'${hex(dump).replace(/../g, "\\x$&")}'\n`)],
  ["debug-text", "before", (dump) => concatenated([utf8Bytes("DSEZAB01 in 3 µs\n"), dump])],
  ["debug-text", "after", (dump) => concatenated([dump, bytes("done\n")])],
  ["debug-text", "around", (dump) => concatenated([bytes("dump: "), dump, bytes("\n")])],
  ["gzip", "", gzip],
  ["url-encoded", "as a field", (dump) => bytes(`n=1&dump=${escaped(dump)}`)],
  ["url-encoded", "without a name", (dump) => bytes(escaped(dump))],
  ["url-encoded", "as base64", (dump) => bytes(`dump=${base64(dump)}`)],
  ["hex-as-base64", "in lower case", (dump) => bytes(atob(hex(dump)))],
  ["hex-as-base64", "in upper case", (dump) => bytes(atob(hex(dump).toUpperCase()))],
  [
    "text-field",
    "",
    (dump) => utf8Bytes(new TextDecoder().decode(dump).replace(/\r\n?|\n/g, "\r\n")),
  ],
  ["form-data", "of older versions", olderForm],
  ["form-data", "", (dump) => dump.filter((byte) => ![0, 10, 13].includes(byte))],
  ["shell-variable", "with printf", (dump) => bytes(inVariable(dump))],
  ["shell-variable", "with echo", (dump) => bytes(`${inVariable(dump)}\n`)],
  ["text-mode", "to LF", (dump) => bytes(latin1(dump).replaceAll("\r\n", "\n"))],
  ["text-mode", "to CR LF", (dump) => bytes(latin1(dump).replace(/(?<!\r)\n/g, "\r\n"))],
];

/** Dumps with counts, text, all kinds of line ends, and bytes beyond ASCII. */
const dumps = fc
  .array(fc.constantFrom(0, 0, 0, 1, 10, 13, 26, 97, 98, 130), { minLength: 1, maxLength: 90 })
  .map((some) => concatenated([bytes("DSEZAB01\0\0\r\n\n\0\x82\r\r\n"), Uint8Array.from(some)]));

const foundIn = async (arrived: Uint8Array, dump: Uint8Array): Promise<string[]> =>
  (await possibleCorruptions(arrived)).filter((way) => way.matches(dump)).map(({ bug }) => bug.id);

describe("damage in transport is recognised by the received bytes", () => {
  test.each(CARRIED)("%s %s", async (id, _, carry) => {
    await fc.assert(
      fc.property(dumps, fc.nat(), async (dump, place) => {
        const arrived = await carry(dump);
        expect(await foundIn(arrived, dump)).toEqual([id]);
        // A different dump must not match, unless corrupting it gives the same bytes.
        const other = dump.with(place % dump.length, 0x7a);
        const isSame = areEqual(await carry(other), arrived);
        expect(await foundIn(arrived, other)).toEqual(isSame ? [id] : []);
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  test.each([
    ["DSEZAB01", []],
    ["DSE", []],
    ["DSEZAB01\n", ["debug-text"]],
  ])("tells a dump's repeated start from debug text: %j", async (before, ids) => {
    const dump = bytes("DSEZAB01\0\0\0\0");
    expect(await foundIn(concatenated([bytes(before), dump]), dump)).toEqual(ids);
  });

  test.each([
    ["a\0b\0", "ab", [CURL_OR_SHELL]],
    ["a\0b\n\0\n", "ab", [CURL_OR_SHELL]],
    ["a\n\0b", "ab", [CURL_FORM_DATA]],
    ["a\n\0b", "a\nb", [SHELL_VARIABLE]],
    ["a\r\0b\n", "a\rb", [SHELL_VARIABLE]],
    ["a\nb\n", "a\nb", []],
    ["a\0b\0c", "ab\0c", []],
    ["a\0b", "ab\n\n", []],
  ])("tells curl -d from a shell variable: %j as %j", async (dump, arrived, bugs) => {
    const matching = (await possibleCorruptions(bytes(arrived))).filter(({ matches }) =>
      matches(bytes(dump)),
    );
    expect(matching.map(({ bug }) => bug)).toEqual(bugs);
  });

  test("the table covers every corruption bug", () => {
    const ids = new Set(CARRIED.map(([id]) => id));
    expect(ids).toEqual(new Set(CORRUPTION_BUGS.map(({ id }) => id)));
  });

  test.each(["\n", "\r\n", "x", "abc\0", "\xff\xff\xff\xff"])(
    "%j after a dump isn't debug text",
    async (tail) => {
      expect(await foundIn(bytes(`DSEZAB01\0${tail}`), bytes("DSEZAB01\0"))).toEqual([]);
    },
  );

  test("an intact dump matches no corruption", async () => {
    await fc.assert(
      fc.property(dumps, async (dump) => {
        expect(await foundIn(dump, dump)).toEqual([]);
      }),
      { seed: 1, numRuns: 40 },
    );
  });
});

test("the prediction of PowerShell's output without a code page is correct", () => {
  const dump = bytes("DSE\0\n\r\n\rx\r");
  expect(printedByPowerShell(dump)).toEqual(utf16("\ufeffDSE\0\r\n\r\n\r\nx\r\n"));
  expect(printedByPowerShell(Uint8Array.of(0x80))).toBeNull();
});
