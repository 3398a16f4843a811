import { describe, expect, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { InputText } from "../../../src/base/text/input_text.ts";
import { SubmittedLines } from "../../../src/base/text/submitted_lines.ts";

/** The ways in which Windows, editors and PowerShell save a text file. */
const SAVED: readonly (readonly [name: string, save: (text: string) => Uint8Array])[] = [
  ["UTF-8", utf8],
  ["UTF-8 with a byte-order mark", (text) => utf8(`\ufeff${text}`)],
  ["CR LF", (text) => utf8(text.replaceAll("\n", "\r\n"))],
  ["UTF-16 with a byte-order mark, as by PowerShell's >", (text) => utf16(`\ufeff${text}`)],
  ["UTF-16 without a byte-order mark", utf16],
  ["big-endian UTF-16 with a byte-order mark", (text) => swapped(utf16(`\ufeff${text}`))],
  ["big-endian UTF-16 without a byte-order mark", (text) => swapped(utf16(text))],
];

function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

function utf16(text: string): Uint8Array {
  const units = Array.from({ length: text.length }, (_, i) => text.charCodeAt(i));
  return Uint8Array.from(units.flatMap((unit) => [unit & 255, unit >> 8]));
}

function swapped(bytes: Uint8Array): Uint8Array {
  return bytes.map((_, i) => bytes[i ^ 1] as number);
}

const TEXT = "# für mich 🙂\n\nzab/A  \n\tzab/B\n   # x\n\nlast";

/** The byte offset at which a line begins. */
const offsetOf = (save: (text: string) => Uint8Array, line: string): number =>
  save(TEXT.slice(0, TEXT.lastIndexOf("\n", TEXT.indexOf(line)) + 1)).length;

describe.each(SAVED)("a text file saved as %s", (_, save) => {
  const expected = [
    { number: 3, offset: offsetOf(save, "zab/A"), text: "zab/A" },
    { number: 4, offset: offsetOf(save, "zab/B"), text: "zab/B" },
    { number: 7, offset: offsetOf(save, "last"), text: "last" },
  ];

  test("has the same lines", () => {
    const given = new InputText(save(TEXT));
    expect(given.isUnicode).toBe(true);
    expect(given.text.replaceAll("\r", "")).toBe(TEXT);
    expect([...given.lines()]).toEqual(expected);
  });

  test.each([1, 2, 3, 1000])(
    "has the same lines if it arrives in chunks of %i bytes",
    async (size) => {
      const received: object[] = [];
      const lines = new SubmittedLines(100, "a line", async (line) => {
        const { number, offset, count } = lines;
        expect(count).toBe(received.length + 1);
        received.push({ number, offset, text: new TextDecoder().decode(line) });
      });
      const bytes = save(TEXT);
      const buffer = new Uint8Array(size);
      for (let i = 0; i < bytes.length; i += size) {
        const chunk = bytes.subarray(i, i + size);
        buffer.set(chunk);
        await lines.push(buffer.subarray(0, chunk.length));
        buffer.fill(0);
      }
      await lines.finish();
      expect(received).toEqual(expected);
    },
  );
});

test("a body with too many empty lines is rejected early", async () => {
  const lines = new SubmittedLines(20, "a line", async () => {});
  const body = new Uint8Array(LIMITS.silent_lines + 1).fill(10);
  await expect(lines.push(body)).rejects.toThrow("lines before it; expected a line");
});

test("bare CR line endings are accepted in a whole file, but rejected in a stream", async () => {
  const saved = utf8(TEXT.replaceAll("\n", "\r"));
  expect([...new InputText(saved).lines()]).toHaveLength(3);
  const lines = new SubmittedLines(20, "a line", async () => {});
  await expect(lines.push(saved)).rejects.toThrow("the lines end with CR alone");
});

test.each([1, 100])("a program's lines lose only LF or CR LF, in chunks of %i", async (size) => {
  const received: string[] = [];
  const take = async (line: Uint8Array) => void received.push(new TextDecoder().decode(line));
  const lines = new SubmittedLines(20, "a line", take, true);
  const bytes = utf8("a\r\n b \n\r\n#\rc\r\r\n");
  for (let i = 0; i < bytes.length; i += size) await lines.push(bytes.subarray(i, i + size));
  await lines.finish();
  expect(received).toEqual(["a", " b ", "", "#\rc\r"]);
});

test("non-Unicode input is read as windows-1252, and marked as such", () => {
  const given = new InputText(Uint8Array.of(0x41, 0x20, 0xfc));
  expect([given.text, given.isUnicode]).toEqual(["A ü", false]);
  expect(new InputText(Uint8Array.of(0xff, 0xfe, 0x41)).isUnicode).toBe(false);
});

test("empty input and a single byte are valid", async () => {
  for (const bytes of [new Uint8Array(0), utf8("x")]) {
    const lengths: number[] = [];
    const lines = new SubmittedLines(9, "a line", async (line) => void lengths.push(line.length));
    await lines.push(bytes);
    await lines.finish();
    expect(lengths).toEqual(bytes.length === 0 ? [] : [1]);
    expect([...new InputText(bytes).lines()]).toHaveLength(bytes.length);
  }
});
