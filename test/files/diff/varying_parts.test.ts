import * as fc from "fast-check";
import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { LineMask } from "../../../src/files/formats/lines/line_mask.ts";
import { diff } from "../../../src/library.ts";
import { renderText } from "../../../src/report/text.ts";
import { reportLines } from "../../support/reported.ts";

function reportOf(a: string, b: string, ignore: string[] = []) {
  return diff({ name: "a", bytes: utf8Bytes(a) }, { name: "b", bytes: utf8Bytes(b) }, { ignore });
}

const log = (line: (i: number) => string, length = 40) =>
  Array.from({ length }, (_, i) => `${line(i)}\n`).join("");

test.each([
  ["pid=1 é [pid=0x1f,fee=2] pid=-1.5:ok", "pid=@ é [pid=@,fee=2] pid=@:ok"],
  ["pid=2026-01-31T10:00:00Z 10:00:00 a.b=1", "pid=@ 10:00:00 a.b=@"],
  ['ppid=1 my.pid=1 my-pid=1 épid=1 PID=1 pid= 1 pid="1" pid =1 axb=1', null],
])("only the values after a prefix are masked: %s", (line, rest) => {
  const masked = LineMask.of(["pid=", "a.b="])?.apply(utf8Bytes(line));
  expect(new TextDecoder().decode(masked).replaceAll("\n", "@")).toBe(rest ?? line);
});

test("a word that differs in every line is reported once, and hides no other difference", async () => {
  const a = log((i) => `9:00:00 pid=7 fee=${i}`);
  const b = log((i) => `10:00:00 pid=33 fee=${i === 30 ? 0 : i}`);
  const other = 'line[31] is "<time> pid=<any> fee=0", expected "<time> pid=<any> fee=30"';
  expect(await reportLines(a, b)).toEqual([
    other,
    expect.stringContaining("the time in line[1]"),
    "the pid= value in line[1] is 33, expected 7; it differs in at least 39 of 40 lines",
  ]);
  expect(renderText(await reportOf(a, b)).replace(/\s+/g, " ")).toContain(
    "is on line 31. To ignore them: --ignore timestamps --ignore pid=",
  );
  const rest = await reportOf(a, b, ["timestamps"]);
  expect(rest.files?.varying).toEqual({ names: ["pid="], lines: 39, first_other_line: 31 });
  expect(rest.first_divergence?.offset).toBe(b.indexOf("33"));
  expect(await reportLines(a, b, { ignoredPaths: ["pid=", "timestamps"] })).toEqual([
    other,
    "ignored   the value after pid= differs (--ignore)",
    expect.stringContaining("the time in timestamps differs (--ignore)"),
  ]);
});

test.each([
  ["from the middle on", log((i) => `n=${i}`), log((i) => `n=${i < 20 ? i : -i}`)],
  ["up to the middle", log((i) => `n=${i}`), log((i) => `n=${i < 20 ? -i : i}`)],
  ["in a few lines", log((i) => `n=${i}`, 4), log((i) => `n=-${i}`, 4)],
  ["after a lost line", log((i) => `pid=1 n=${i}`), log((i) => `pid=2 n=${i + 1}`)],
])("ignoring a named value isn't suggested if it only differs %s", async (_, a, b) => {
  expect((await reportOf(a, b)).files?.varying?.names ?? []).not.toContain("n=");
});

test("logs match if and only if all differences are ignored, and the report lists each", {
  tags: "deep",
}, async () => {
  const NAMES = ["timestamps", "pid=", "id="];
  const SAID = ["the time in timestamps", "the value after pid=", "the value after id="];
  // Each digit is a placeholder for a value of NAMES[digit].
  const shape = fc.constantFrom(
    ...["0 pid=1 id=2 a\n", "0 pid=1,id=2 a\n", "0 pid=1 id=2 b\n", "0 pid=1 id=2 a\r\n"],
    ...["0 pid= id=2 a\n", "0 ppid=x id=2\n", "0 ppid=y id=2\n", "pid=1:x\n", "pid=1:y\n", "\n"],
  );
  const check = fc.property(
    fc.array(shape, { minLength: 1, maxLength: 14, size: "max" }),
    fc.option(fc.tuple(fc.nat(), fc.nat(1), fc.array(shape, { maxLength: 1 })), { freq: 2 }),
    fc.subarray(NAMES),
    fc.subarray(NAMES),
    async (lines, edit, differing, ignored) => {
      const edited = edit ? lines.toSpliced(edit[0] % lines.length, edit[1], ...edit[2]) : lines;
      const [a, b] = [lines.join(""), edited.join("")];
      const filled = (text: string, others: string[]) =>
        text.replace(/\d/g, (digit) => {
          const value = others.includes(NAMES[+digit] ?? "") ? "10" : "9";
          return digit === "0" ? `${value}:00:00` : value;
        });
      const { verdict, files } = await reportOf(filled(a, []), filled(b, differing), ignored);
      const used = differing.filter((name) => a.includes(`${NAMES.indexOf(name)}`));
      expect(verdict === "match").toBe(a === b && used.every((name) => ignored.includes(name)));
      if (verdict !== "match") return;
      const said = files?.ignored.map(({ field }) => field);
      expect(said).toEqual(used.map((name) => SAID[NAMES.indexOf(name)]));
    },
  );
  await fc.assert(check, { seed: 1, numRuns: 500 });
});
