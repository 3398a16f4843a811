import { expect, test } from "vitest";
import { isText } from "../../../src/base/pasted/contents.ts";
import { differences, reportOn, utf16 } from "../../support/differences.ts";
import { reportLines } from "../../support/reported.ts";

const LONG = "a line\n".repeat(3000);

test.each([
  ["colours", "\x1b[32mok\x1b[0m", true],
  ["a backspace", "at 10%\b\b\b20%\n", true],
  ["the end of a DOS file", "done\r\n\x1a", true],
  ["separators of records", '\x1e{"a":1}\n', true],
  ["Latin-1", "Zo\xeb\n", true],
  ["a zero far into a log", `${LONG}\0\n`, true],
  ["a zero at the start", `\0${LONG}`, false],
  ["a binary body after a long header", LONG + "\0\x01".repeat(50), false],
  ["a short binary message", "\x08\x2a", false],
])("text detection classifies a file with %s", (_, text, is) => {
  expect(isText(Buffer.from(text, "latin1"))).toBe(is);
});

test.each([
  ["a,b\n1,2\n", "", undefined, "csv"],
  ["1,2\n3,2\n", "", undefined, "text"],
  ["1,2\n3,2\n", ".csv", undefined, "csv"],
  ["1,2\n3,2\n", "", "csv", "csv"],
  ["Hello, world\nBye, 2\n", "", undefined, "text"],
  ["a,b\r1,2\r", ".csv", undefined, "csv"],
  ["a,b\n1,2\n", ".tsv", undefined, "text"],
  ["land,2020\nDE,2\n", "", undefined, "csv"],
  ["INFO,2020-01-01\nINFO,2020-01-02\n", "", undefined, "text"],
  ["name: 2\n", ".pb", undefined, "text"],
  ["x^2\n", "", undefined, "text"],
  ["a\n2\n", ".csv", undefined, "text"],
  ['{"a":1,"b":2}', ".csv", undefined, "csv"],
  ['starting\n{"a":1}\n{"a":2}\n', "", undefined, "json"],
  ['{"a":2}', "", "text", "text"],
  ["\0 2\n", "", "text", "text"],
  ["n 2\n", "", "json", "text"],
  ["n 2\n", "", "bytes", undefined],
])("%j in a file%s, as %s, is read as %s", async (text, ending, as, format) => {
  const { files } = await reportOn(text, text.replace(/2(?=\D*$)/, "7"), { as }, ending);
  expect([files?.format, files?.read_as]).toEqual([format, format ? "text" : "bytes"]);
  expect(files?.notes.some((note) => note.includes("can't be read as"))).toBe(as === "json");
});

test("an unknown format is rejected", async () => {
  await expect(reportOn("a", "b", { as: "xml" })).rejects.toThrow(/one of json, csv, .*, bytes/);
});

test.each([
  ['{"t":1,"a":1}', '{"t":2,"a":1}', "t"],
  ["t,a\n1,1\n", "t,a\n2,1\n", "t"],
  ["\x1b[1m10:00:01\x1b[0m up\n", "\x1b[1m10:00:02\x1b[0m up\n", "timestamps"],
])("--ignore works in every text encoding: %j", async (a, b, name) => {
  expect(await differences(a, b, { ignore: [name] })).toEqual([]);
  expect(await differences(utf16(a), utf16(b), { ignore: [name] })).toEqual([]);
  for (const saved of [utf16(b), `\ufeff${b}`]) {
    expect((await reportOn(a, saved, { ignore: [name] })).verdict).toBe("mismatch");
    expect(await differences(a, saved, { ignore: [name, "text encoding"] })).toEqual([]);
  }
});

test("a different encoding is shown with the original bytes, and reported after wrong values", async () => {
  const { first_divergence, files } = await reportOn("é\nn=1\n", utf16("é\nn=7\n"));
  expect(first_divergence).toMatchObject({
    field: "encoding",
    expected_bytes: "c3a9",
    actual_bytes: "fffe",
    type: "hex",
    actual_value: "fffe",
  });
  expect(files?.differences).toMatchObject([
    { path: "line[2]", expected_offset: 3, actual_offset: 6 },
  ]);
  expect(files?.besides).toEqual([
    "the text is UTF-16LE, expected UTF-8 (PowerShell's > may cause this); to ignore this, pass --ignore 'text encoding'",
  ]);
});

test("an unexpected or missing byte order mark is reported", async () => {
  expect((await reportLines("a\n", "\ufeffa\n"))[0]).toMatch(
    /^the text starts with an unexpected byte order mark/,
  );
  expect((await reportLines("\ufeffa\n", "a\n"))[0]).toMatch(
    /^the text is missing the expected byte order mark/,
  );
});
