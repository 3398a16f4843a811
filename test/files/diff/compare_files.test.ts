import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { firstDifference } from "../../../src/base/bytes.ts";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";

const LAYOUT = `
meta: {id: t, endian: le, encoding: UTF-8}
seq: [{id: parts, type: part, repeat: eos}]
types:
  part:
    seq:
      - {id: flag, type: b1}
      - {id: kind, type: b2}
      - {id: size, type: u1}
      - {id: text, type: str, size: size % 4, if: flag}
      - {id: inner, size: 3, type: pair, if: kind == 1}
  pair: {seq: [{id: a, type: u2}]}
`;

/**
 * Only seven byte values occur, so that two files have much in common. Some files are valid text.
 */
const bytes = fc
  .uint8Array({ maxLength: 120, max: 255 })
  .map((all) => all.map((byte) => (byte % 7) * 41));

test.each([
  ["without a layout", null],
  ["with one that may not fit", readLayout("t.ksy", LAYOUT, () => null)],
])(
  "the reported first difference of two files is their first different byte, %s",
  async (_, layout) => {
    await fc.assert(
      fc.property(bytes, bytes, fc.nat(120), async (a, other, cut) => {
        const b = Uint8Array.from([...a.slice(0, cut), ...other]);
        const { comparison, base } = await compareFiles([a, b], layout, {
          ignoredPaths: [],
          spans: [],
        });
        const at = firstDifference(a, b);
        const isSame = a.length === b.length && at === a.length;
        expect(comparison.verdict === "match").toBe(isSame);
        expect(comparison.first && comparison.first.offset + base).toBe(isSame ? null : at);
      }),
    );
  },
);

test("without a layout, repeats of the same change aren't grouped into a pattern", async () => {
  const right = Uint8Array.from({ length: 200 }, (_, i) => (i % 40 === 20 ? 4 : i));
  const wrong = Uint8Array.from([...right.map((byte) => (byte === 4 ? 0 : byte)), 1, 2]);
  const { alignment } = await compareFiles([right, wrong], null, { ignoredPaths: [], spans: [] });
  expect(alignment).toMatchObject({ edits: { length: 7 }, patterns: [] });
});

test("separate wrong bytes in a large bytes field are listed separately", async () => {
  const layout = readLayout("t.ksy", "meta: {id: t}\nseq: [{id: ram, size: 2048}]", () => null);
  const right = new Uint8Array(2048);
  const wrong = Uint8Array.from(right, (_, i) => (i === 0x300 || i === 0x7f0 ? 0xf0 : 0));
  const { comparison } = await compareFiles([right, wrong], layout, {
    ignoredPaths: [],
    spans: [],
  });
  expect(comparison.groups.flatMap(({ fields }) => fields)).toMatchObject([
    { path: "ram[0x300]", expected_value: "0x00", actual_value: "0xf0" },
    { path: "ram[0x7f0]", expected_value: "0x00", actual_value: "0xf0" },
  ]);
});

test.each([
  ['{"a": 1, "b": [2]}', '{"x": 0, "a": 1, "b": [3]}', "b[0] is 3, expected 2", 23],
  ["one\ntwo\n", "one\n2\nthree\n", 'line[2] is "2", expected "two"', 4],
])(
  "a text difference is described the same in UTF-8 and UTF-16: %s",
  async (expected, actual, finding, at) => {
    const texts = [expected, actual].map((text) => Buffer.from(text));
    const wide = [expected, actual].map((text) => Buffer.from(`\ufeff${text}`, "utf16le"));
    for (const [files, offset] of [
      [texts, at],
      [wide, 2 + 2 * at],
    ] as const) {
      const findings = await compareFiles(files as never, null, { ignoredPaths: [], spans: [] });
      const report = reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
      expect(report.files?.finding).toBe(finding);
      expect(report.first_divergence?.offset).toBe(offset);
    }
  },
);

describe("names of lines in plain text", () => {
  const texts = [Buffer.from("a\nb\nc\n"), Buffer.from("a\nB\nc\n")] as const;

  test("--only doesn't hide the line that it names", async () => {
    const findings = await compareFiles(texts, null, {
      ignoredPaths: [],
      only: ["line[2]"],
      spans: [],
    });
    expect(findings.comparison.verdict).toBe("mismatch");
    expect(findings.text?.notes).toEqual([{ why: "all-lines", name: "line[2]" }]);
  });

  test("an ignored line is reported as differing only if it differs", async () => {
    const ignoredPaths = ["line[1]", "line[2]", "line[3]", "line[999999999999]"];
    const findings = await compareFiles(texts, null, { ignoredPaths, spans: [] });
    expect(findings.comparison.verdict).toBe("match");
    expect(findings.ignored.map(({ path }) => path)).toEqual(["line[2]"]);
  });

  test.each([
    ["at the end", "a\nb\n", "a\n"],
    ["in the middle", "a\nb\nc\n", "a\nc\n"],
    ["before other differences", "a\nb\nc\nd\n", "a\nc\nd\ne\n"],
  ])("a line that only one file has is not both wrong and ignored: %s", async (_, textA, textB) => {
    const files = [Buffer.from(textA), Buffer.from(textB)] as const;
    for (const pair of [files, [files[1], files[0]] as const]) {
      const findings = await compareFiles(pair, null, { ignoredPaths: ["line[2]"], spans: [] });
      const isWrong = findings.text?.diff.differences.some(({ path }) => path[1].index === 2);
      expect(findings.comparison.verdict).not.toBe("match");
      expect(findings.ignored.length).toBe(isWrong ? 0 : 1);
    }
  });
});

test("a note says when a reported line had its ignored bytes replaced", async () => {
  const texts = [Buffer.from("t=123 x=1\n"), Buffer.from("t=456 x=2\n")] as const;
  const findings = await compareFiles(texts, null, {
    ignoredPaths: [],
    spans: [{ from: 2, until: 4 }],
  });
  expect(findings.text?.notes).toEqual([{ why: "spans" }]);
});

describe("ignored bytes don't make JSON look invalid", () => {
  async function reported(actual: string, ignoredPaths: string[] = []) {
    const texts = [Buffer.from('{"t":"12","x":1}'), Buffer.from(actual)] as const;
    const findings = await compareFiles(texts, null, {
      ignoredPaths,
      spans: [{ from: 6, until: 9 }],
    });
    return reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "").files;
  }

  test("valid JSON is compared as it is, and a note says so", async () => {
    expect(await reported('{"t":"1234","x":1}')).toMatchObject({
      finding: 't is "1234", expected "12"',
      ignored: [],
      notes: [expect.stringContaining("the byte ranges were not ignored")],
    });
  });

  test("fields can still be ignored by name", async () => {
    expect((await reported('{"t":"1234","x":2}', ["t"]))?.finding).toBe("x is 2, expected 1");
  });

  test("invalid JSON is reported with its original parse error", async () => {
    expect((await reported('{"t":"1234","x":}'))?.finding).toMatch(/unexpected "}" .* column 17$/);
  });
});

const LONG = "x".repeat(2000);
test.each([
  ["end", `a\n1${LONG}\n`, `b\n${"y".repeat(500)}\n2${LONG}\n`],
  ["beginning", `${LONG}1\nb\n`, `${LONG}2\n${LONG}1\nb\n`],
])(
  "the alignment accounts for every byte if a changed line overlaps the files' common %s",
  async (_, expected, actual) => {
    const texts = [Buffer.from(expected), Buffer.from(actual)] as const;
    const findings = await compareFiles(texts, null, { ignoredPaths: [], spans: [] });
    const { alignment } = reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
    const { equal_bytes = 0, unaligned_actual_bytes = 0 } = alignment ?? {};
    expect(equal_bytes + unaligned_actual_bytes).toBe(actual.length);
  },
);

test("an ignored line of another length doesn't shift the changes after it", async () => {
  const texts = [Buffer.from("y\nb\n"), Buffer.from(`${LONG}\n\nb\n`)] as const;
  const findings = await compareFiles(texts, null, { ignoredPaths: ["line[1]"], spans: [] });
  const { alignment, files } = reportOfFiles(
    findings,
    { expected: "a", actual: "b", layout: null },
    "",
  );
  expect(files?.finding).toBe('line[2] is there, but not expected: ""');
  expect(alignment).toMatchObject({ equal_bytes: 3, unaligned_actual_bytes: LONG.length + 1 });
});
