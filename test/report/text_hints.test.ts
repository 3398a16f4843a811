import { expect, test } from "vitest";
import { utf8Bytes } from "../../src/base/utf8_bytes.ts";
import { Comparer } from "../../src/files/compare/compare.ts";
import { renderText } from "../../src/report/text.ts";

async function diffOf(right: string, wrong: string) {
  const comparer = await Comparer.of({}, { registry: [] });
  return comparer.compare(
    { name: "a", bytes: utf8Bytes(right) },
    { name: "b", bytes: utf8Bytes(wrong) },
  );
}

const FORMATS = {
  JSON: (fees: number[], sum: number) =>
    JSON.stringify({ all: fees.map((fee, id) => ({ id, fee })), sum }),
  log: (fees: number[], sum: number) =>
    `${fees.map((fee, id) => `id=${id} fee=${fee}.\n`).join("")}sum=${sum}\n`,
  table: (fees: number[], sum: number) =>
    `${fees.map((fee, id) => `${id},${`${fee}`.padStart(5)}\n`).join("")}${sum}\n`,
};

test.each([
  [[4, -10, -3], [4, -9, -2], /^The 2 wrong numbers are negative and 1 too high\. A division/],
  [[0, 5], [-1, 5], /^The only wrong number is negative and 1 too low\. A division/],
  [[-8, 3], [-7, 4], /^The 2 wrong numbers are off by 1\./],
  [[-8, -3, -20], [-7, -2, -30], /^none$/],
])("wrong numbers get the same hint in JSON and in text: %j and %j", async (right, wrong, hint) => {
  for (const format of Object.values(FORMATS)) {
    const { report } = await diffOf(format(right, 0), format(wrong, 0));
    expect(report.files?.hint ?? "none").toMatch(hint);
  }
});

test.each([
  ["JSON", /^The 2 wrong numbers in all\[\]\.fee are negative/],
  ["log", /^The 2 wrong numbers after fee= are negative/],
  ["table", /^none$/],
] as const)(
  "if a sum is wrong too, the hint says which numbers it means: %s",
  async (name, hint) => {
    const { report } = await diffOf(FORMATS[name]([-8, -3], -11), FORMATS[name]([-7, -2], -9));
    expect(report.files?.hint ?? "none").toMatch(hint);
  },
);

test("a hint counts only the numbers that were looked at", async () => {
  const fees = Array.from({ length: 1200 }, (_, i) => -10 * i - 5);
  for (const format of Object.values(FORMATS)) {
    const { report } = await diffOf(
      format(fees, 0),
      format(
        fees.map((fee) => fee + 1),
        0,
      ),
    );
    expect(report.files?.hint).toMatch(/^At least 1000 wrong numbers are negative/);
  }
});

test("timestamps and spellings don't hide the hint", async () => {
  const log = await diffOf("10:00:01 a\n10:00:02 n=-3\n", "11:00:01 a\n11:00:02 n=-2\n");
  expect(renderText(log.report)).toMatch(
    /--ignore timestamps\n +The only wrong number is negative/,
  );
  const json = await diffOf('{"r":1,"n":-3}', '{"r":1.0,"n":-2}');
  expect(renderText(json.report)).toContain("hint      The only wrong number is negative");
});

test.each([
  ["x 1.5", "x 2.5"],
  ["x .5", "x .6"],
  ["x 1e-5", "x 1e-6"],
  ["on 2026-11-12", "on 2026-11-13"],
  ["at 10:15", "at 11:15"],
  ["id 3a", "id 4a"],
  ["sum 1,234", "sum 2,234"],
  ["n=1 ok", "n=2 bad"],
  ["a\nn=1\n", "a\nb\nn=2\n"],
  ['{"n":"1"}', '{"n":"2"}'],
  ['{"n":9007199254740993}', '{"n":9007199254740992}'],
])("no hint claims that %j and %j are off by 1", async (right, wrong) => {
  const { report } = await diffOf(right, wrong);
  expect([report.verdict, report.files?.hint]).toEqual(["mismatch", undefined]);
});

test("a hyphen isn't a minus sign", async () => {
  const { report } = await diffOf("to node-3", "to node-2");
  expect(report.files?.hint).toMatch(/^The only wrong number is off by 1/);
});

test.each([
  ["17.099999999999998", "17.1", " (1 ulp)"],
  ["0.1", "0.10000000000000001", " (equal as 64-bit floats)"],
  ["9007199254740993", "9007199254740992", " (as if rounded to a double, above 2^53)"],
  ["-5", "4294967291", " (not sign-extended from 32 bits)"],
  ["4294967301", "5", " (only the low 32 bits)"],
  ["8589934587", "-5", " (only the low 32 bits, read as signed)"],
  ["-1", "18446744073709551615", " (the same 64 bits, read as unsigned)"],
  ["0", "-0.0", ""],
  ["7", "9", ""],
])("a wrong number is explained alike in JSON and in text: %s and %s", async (a, b, remark) => {
  for (const form of ['{"x":#}', "x=#\n", "the long line of a log has x=# in it", "id,x\n1,#\n"]) {
    const { report } = await diffOf(form.replace("#", a), form.replace("#", b));
    expect(/ \(.*\)$/.exec(report.files?.finding ?? "")?.[0] ?? "").toBe(remark);
  }
});
