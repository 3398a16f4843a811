import { describe, expect, test } from "vitest";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";
import { renderText } from "../../../src/report/text.ts";
import { reportOn as reportOnFiles } from "../../support/differences.ts";
import { reportLines } from "../../support/reported.ts";

/** Compares two files, given as strings with one character per byte. */
async function reportOn(expected: string, actual: string) {
  const bytesOf = (text: string) => Uint8Array.from(text, (character) => character.charCodeAt(0));
  const files = [bytesOf(expected), bytesOf(actual)] as const;
  const findings = await compareFiles([...files], null, { ignoredPaths: [], spans: [] });
  return reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
}

test.each([
  ['["a b"]', '["a\tb"]', String.raw`[0] is "a\x09b", expected "a b"`],
  ['["a\nb"]', '["a\rb"]', String.raw`[0] is "a\x0db", expected "a\x0ab"`],
  ['[["\\"[\t",\n  1\n]]', "[1]", String.raw`[0] is 1, expected ["\"[\x09", 1]`],
  ['["\\x09"]', '["\t"]', String.raw`[0] is "‹U+0009›", expected "\x09"`],
  ['["a\xff"]', '["a\xfe"]', '[0] is "a‹0xfe›", expected "a‹0xff›"'],
  ['["a\xff"]', '["a\xef\xbf\xbd"]', '[0] is "a\ufffd", expected "a‹0xff›"'],
  ['["\xff"]', '["\xe2\x80\xb90xff\xe2\x80\xba"]', '"‹0xe2›‹0x80›‹0xb9›0xff›", expected "‹0xff›"'],
  ['{"a\xff":1}', '{"a\xfe":1}', '["a‹0xff›"] is missing'],
  ['["a b"]', '["a\xc2\xa0b"]', '[0] is "a‹U+00A0›b", expected "a b"'],
  ['["\xc3\xa9"]', '["e\xcc\x81"]', '[0] is "e‹U+0301›", expected "‹U+00E9›"'],
  ["hello a\xff\n", "hello a\xfe\n", 'line[1] is "hello a‹0xfe›", expected "hello a‹0xff›"'],
  ["\xc3\xa9 b\n", "\xc3\xa9\xc2\xa0b\n", 'line[1] is "é‹U+00A0›b", expected "é b"'],
])("values that differ are printed differently: %j and %j", async (right, wrong, sentence) => {
  expect(renderText(await reportOn(right, wrong))).toContain(sentence);
});

test("a report shows invalid UTF-8 bytes, and doesn't interpret them as numbers", async () => {
  const report = await reportOn("hello \x80\n", "hello \x81\n");
  expect(report.first_divergence).toMatchObject({
    expected_bytes: "68656c6c6f2080",
    actual_bytes: "68656c6c6f2081",
  });
  expect(renderText(report)).not.toContain("off by 1");
});

test.each([1000, 4094, 9000])(
  "a difference after %i invalid UTF-8 bytes is shown",
  async (count) => {
    const start = "a\xe9".repeat(count / 2);
    const { files, first_divergence } = await reportOn(`["${start}"]`, `["${start}yz"]`);
    expect(files?.finding).toMatch(/›yz", expected \.\.\..*›"$/);
    expect(first_divergence?.actual_value?.toString().length).toBeLessThan(8192);
  },
);

test.each(["1.2.3", "01", "1.", "+1", "-", "e", "NaN", "-Infinity", '"\\q"', '"\t"'])(
  "%s is read as a JSON value",
  async (value) => {
    const lines = await reportLines('{"a":1,"b":2}', `{"a":1,"b":${value}}`, {
      ignoredPaths: ["b"],
    });
    expect(lines[0]).toBe("everything that is compared agrees");
  },
);

test.each(["tru", "nan", "inf", "None", "0x1f", "'a'", "[1,]", "{a:1}", "2/**/"])(
  "%s isn't read as a JSON value, even in an ignored field",
  async (value) => {
    const lines = await reportLines('{"a":1,"b":2}', `{"a":1,"b":${value}}`, {
      ignoredPaths: ["b"],
    });
    expect(lines[0]).toContain("not valid JSON");
  },
);

describe("text that isn't UTF-8", () => {
  // Four Chinese characters in GB18030. The first two happen to be valid UTF-8.
  const [VALID, INVALID] = ["\xce\xb4\xcb\xb0", "\xbc\xdb\xb8\xf1"];
  const ESCAPED = "‹0xce›‹0xb4›‹0xcb›‹0xb0›";
  const bytesOf = (text: string) => Buffer.from(text, "latin1");

  test.each([
    ["a changed line", "?\n# a\n", "?\n# b\n"],
    ["an extra last line", "?\n", "?\n#\n"],
    ["a moved line", "#\n?\na\n", "?\na\n#\n"],
    ["a column", "?,#\na,1\nb,2\n", "?,#\na,2\nb,3\n"],
    ["a row's key", "id,?\n#,1\nb,2\nc,3\n", "id,?\nb,2\nc,3\n"],
    ["invalid JSON", '["?","#"]', '["?","#" #]'],
  ])("is shown without invented characters: %s", async (name, ...texts) => {
    const files = texts.map((text) => bytesOf(text.replace("?", INVALID).replaceAll("#", VALID)));
    const report = await reportOnFiles(
      files[0],
      files[1],
      {},
      /column|row/.test(name) ? ".csv" : "",
    );
    expect(renderText(report)).toContain(ESCAPED);
    expect(JSON.stringify(report)).not.toMatch(/[^ -~‹›]/);
  });

  test("has paths that --ignore accepts", async () => {
    const [a, b] = [1, 2].map((n) => bytesOf(`${INVALID},${VALID}\na,${n}\n`));
    const { files } = await reportOnFiles(a, b, {}, ".csv");
    const ignored = await reportOnFiles(a, b, { ignore: [files.differences[0].path] }, ".csv");
    expect(ignored.verdict).toBe("match");
    expect(JSON.stringify(ignored)).not.toContain("δ");
  });

  test.each([
    ["caf\xc3\xa9\n", "caf\xe9\n", '"caf‹0xe9›", expected "café"'],
    ["\xc3\xa9 a\n", "\xc3\xa9 \xff\n", '"‹0xc3›‹0xa9› ‹0xff›", expected "‹0xc3›‹0xa9› a"'],
    ["\xc3\xa9 \xc3\xa9\n", "\xc3\xa9 \xc3", '"é ‹0xc3›", expected "é é"'],
  ])("is shown beside UTF-8 so that the difference stands out: %j, %j", async (a, b, sentence) => {
    expect(renderText(await reportOn(a, b))).toContain(sentence);
  });
});
