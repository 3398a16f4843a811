import * as fc from "fast-check";
import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { LineMask } from "../../../src/files/formats/lines/line_mask.ts";
import { diff } from "../../../src/library.ts";
import { renderText } from "../../../src/report/text.ts";
import { differences } from "../../support/differences.ts";
import { reportLines } from "../../support/reported.ts";

const IGNORED = { ignoredPaths: ["timestamps"] };
const OPTIONS = { ignore: IGNORED.ignoredPaths };
const SAID = "ignored   the time in timestamps differs (--ignore)";

test.each([
  ["2026-01-31T10:00:00.123456789+01:00 é", "@ é"],
  ["é 2026-01-31 10:00:00,123 INFO", "é @ INFO"],
  ["2026/01/31 23:59:60 up", "@ up"],
  ["31.01.2026 9:00:00 up", "@ up"],
  ["[31/Jan/2026:10:00:00 -0700] GET", "[@] GET"],
  ["Sat, 31 Jan 2026 10:00:00 GMT", "@"],
  ["Jan  2 10:00:00 host", "@ host"],
  ["at=20260131T100000Z, time:10:00:00.5: up", "at=@, time:@: up"],
  ["10:00:00,123,10:00:01 -1000", "@,123,@ -1000"],
  ["2026-01-31 10:00:00,1234", "@,1234"],
  ["2026-01-31 10:00:00,250,ok 2026-01-31 10:00:00,250", "@,250,ok @,250"],
  ["2026-01-31 10:00:00 +1000 credits", "@ +1000 credits"],
  ["v 99.99.2021 10:00:01 2026-13-01 10:00:01", "v 99.99.2021 @ 2026-13-01 @"],
  ["\x1b[2;32m10:00:00\x1b[0m up", "\x1b[2;32m@\x1b[0m up"],
  ["I0930 10:00:00.123456 7 a.go, E1101 10:00:00 x", "I@ 7 a.go, E1101 @ x"],
  ["10:36:43 PM up, 10:36:43 AMD, 10:36:43 PM-12, 10:36:43 am I", "@ up, @ AMD, @ PM-12, @ am I"],
  ["10:36:43 2024 rows, Jan  2 10:00:00 2024 rows", "@ 2024 rows, @ 2024 rows"],
  ["Sat Jan 31 10:00:00 2024.5, Sat Jan 31 10:00:00 4096", "@ 2024.5, @ 4096"],
  ["Sat Jan 31 10:00:00 PASS 2026, Sat Jan 31 10:00:00 2026 PASS", "@ PASS 2026, @ PASS"],
  ["2026-01-31 10:00:00 TEST, 2026-01-31 10:00:00 ESTABLISHED", "@ TEST, @ ESTABLISHED"],
  ["2026-01-31 10:00:00 +0000 FAIL, 2026-01-31 10:00:00 UTC m=+1.5", "@ FAIL, @ m=+1.5"],
  ["2026-01-31 10:00:00 +0100.5, 2026-01-31T10:00:00Z[net/http]", "@ +0100.5, @[net/http]"],
  ["Sat Jan 31 2026 10:00:00 GMT+0100 (Failed)", "@ (Failed)"],
  ["10:36:43 May joined, Mayor 5 10:36:43, Sunny 10:36:43", "@ May joined, Mayor 5 @, Sunny @"],
  ["3/10/12 10:00:00, 10.11.12 10:00:00, 1231 10:00:00.123456", "3/10/12 @, 10.11.12 @, 1231 @"],
  ["2001:db8::10:20:30", null],
  ["00:11:22:33:44:55 aa:10:22:33:bb:cc fe80::1:10:22:33", null],
  ["2026-01-31 1769853600 10:00 24:00:00 10:60:00 110:00:00 10:00:001 main.c:10:22:33x", null],
])("timestamps are found, and nothing else: %s", (line, rest) => {
  expect(
    new TextDecoder()
      .decode(LineMask.of(IGNORED.ignoredPaths)?.apply(utf8Bytes(line)))
      .replaceAll("\n", "@"),
  ).toBe(rest ?? line);
});

test.each([
  ["C's ctime", "Wed Sep 30 09:05:01 2026", "Mon Feb  1 22:47:38 2027"],
  ["C's %x %X", "09/30/26 09:05:01", "02/01/27 22:47:38"],
  ["date", "Wed Sep 30 09:05:01 CEST 2026", "Mon Feb  1 22:47:38 CET 2027"],
  [
    "date, in a zone without a name",
    "Wed Sep 30 09:05:01 -03 2026",
    "Mon Feb  1 22:47:38 +0545 2027",
  ],
  ["date in en_US", "Wed Sep 30 09:05:01 AM PDT 2026", "Mon Feb  1 10:47:38 PM PST 2027"],
  ["an older date in en_US", "Wed 30 Sep 2026 09:05:01 AM EDT", "Mon 01 Feb 2027 10:47:38 PM EST"],
  ["date -R", "Wed, 30 Sep 2026 09:05:01 +1000", "Mon, 01 Feb 2027 22:47:38 +1100"],
  ["git", "Wed Sep 30 09:05:01 2026 +0200", "Mon Feb 1 22:47:38 2027 +0100"],
  [
    "Go's Time",
    "2026-09-30 09:05:01.5 +1000 AEST m=+0.000012345",
    "2027-02-01 22:47:38 -0300 -03 m=+12.500000001",
  ],
  ["Go's log", "2026/09/30 09:05:01", "2027/02/01 22:47:38"],
  ["Go's RFC850", "Wednesday, 30-Sep-26 09:05:01 BST", "Monday, 01-Feb-27 22:47:38 GMT"],
  ["glog", "I0930 09:05:01.000123", "I0201 22:47:38.999000"],
  ["glog with a year", "I20260930 09:05:01.000123", "I20270201 22:47:38.999000"],
  ["Python's datetime", "2026-09-30 09:05:01.000123+02:00", "2027-02-01 22:47:38+01:00"],
  ["Python's logging", "2026-09-30 09:05:01,123", "2027-02-01 22:47:38,999"],
  ["Java's Date", "Wed Sep 30 09:05:01 UTC 2026", "Mon Feb 01 22:47:38 GMT+01:00 2027"],
  ["Java's logging", "Sep 30, 2026 9:05:01 AM", "Feb 01, 2027 10:47:38\u202fPM"],
  [
    "Java's long form",
    "September 30, 2026 at 9:05:01 AM CEST",
    "February 1, 2027, 10:47:38 PM CET",
  ],
  [
    "Java's ZonedDateTime",
    "2026-09-30T09:05:01.123+02:00[Europe/Paris]",
    "2027-02-01T22:47:38Z[Etc/UTC]",
  ],
  [".NET's DateTime", "9/30/2026 9:05:01 AM", "2/1/2027 10:47:38 PM"],
  [".NET's DateTimeOffset", "9/30/2026 9:05:01 AM +10:00", "2/1/2027 10:47:38 PM -05:00"],
  [
    ".NET's full form",
    "Wednesday, September 30, 2026 9:05:01 AM",
    "Monday, 01 February 2027 22:47:38",
  ],
  [
    "JavaScript's Date",
    "Wed Sep 30 2026 09:05:01 GMT+0200 (Central European Summer Time)",
    "Mon Feb 01 2027 22:47:38 GMT+0000 (Coordinated Universal Time)",
  ],
  ["JavaScript's toLocaleString", "9/30/2026, 9:05:01 AM", "01/02/2027, 10:47:38 pm"],
  ["JavaScript's toLocaleTimeString", "9:05:01\u202fAM", "10:47:38\u202fPM"],
])("a timestamp from %s is ignored whole, but not the word after it", async (_, a, b) => {
  const verdictOn = async (word: string) =>
    (await diff(`at ${a} - PASS\n${a}] PASS\n`, `at ${b} - PASS\n${b}] ${word}\n`, OPTIONS))
      .verdict;
  expect([await verdictOn("PASS"), await verdictOn("FAIL")]).toEqual(["match", "mismatch"]);
  expect((await diff(`${a} PASS\n`, `${a} FAIL\n`, OPTIONS)).verdict).toBe("mismatch");
});

const log = (hour: number, texts: readonly string[]) =>
  texts.map((text, i) => `${hour}:00:${10 + i} ${text}\n`).join("");
const TICKS = Array.from({ length: 40 }, (_, i) => `tick ${i}`);

test("lines with other timestamps are reported once, and hide no other difference", async () => {
  const [a, b] = [log(9, TICKS), log(11, TICKS.with(30, "tick 3").toSpliced(35, 0, "retry"))];
  const others = [
    ["changed", "line[31]", '"<time> tick 30"', '"<time> tick 3"'],
    ["added", "line[36]", null, '"<time> retry"'],
  ];
  const times = ["timestamps", "line[1]", "9:00:10", "11:00:10", 39];
  expect(await differences(a, b)).toEqual([...others, times]);
  expect(await differences(a, b, { ignore: IGNORED.ignoredPaths })).toEqual(others);
  const report = await diff(a, b);
  expect(report.files?.varying).toEqual({ names: ["timestamps"], lines: 39, first_other_line: 31 });
  expect(renderText(report)).toContain("is on line 31. To ignore them: --ignore timestamps");
  const rest = await diff(a, b, { ignore: IGNORED.ignoredPaths });
  expect(rest.first_divergence?.offset).toBe(b.indexOf("\n11:00:41"));
});

test("logs match only if their timestamps are ignored, and the report says so", async () => {
  const [a, b] = [log(10, ["up"]), log(11, ["up"])];
  expect(await reportLines(a, b)).toEqual(["the time in line[1] is 11:00:10, expected 10:00:10"]);
  expect(await reportLines(a, b, IGNORED)).toEqual(["everything that is compared agrees", SAID]);
  expect(await differences(a + a, (b + b).replace("\n", "\r\n"))).toEqual([
    ["timestamps", "line[1]", "10:00:10", "11:00:10", 2],
    ["line ends", "line[1]", "LF", "CR LF"],
  ]);
});

test("a different order is reported from the first line that has moved", async () => {
  const [first] = await reportLines(log(9, [..."abcde"]), log(11, [..."abedc"]), IGNORED);
  expect(first).toMatch(/^the file has the same 5 lines in another order, from line 3 on/);
});

test("a missing line among similar lines isn't mistaken for changed timestamps", async () => {
  const beats = log(10, Array(30).fill("beat"));
  expect(
    await reportLines(beats, beats.replace("10:00:12 beat\n", "").replace(":39", ":59")),
  ).toEqual([
    'line[3] is missing: "10:00:12 beat"',
    'besides   line[29] is "10:00:59 beat", expected "10:00:39 beat"',
  ]);
});

test("in JSON, --ignore timestamps refers to a field of that name", async () => {
  const json = (hour: number) => `{"timestamps":${hour},"at":"${hour}:00:00"}`;
  expect(await reportLines(json(10), json(11), IGNORED)).toEqual([
    'at is "11:00:00", expected "10:00:00"',
    "ignored   timestamps differs (--ignore)",
  ]);
  const [, note] = await reportLines('{"at":"10:00:00"}', '{"at":"11:00:00"}', IGNORED);
  expect(note).toContain("for JSON, specify the time field");
});

test("with ignored timestamps, logs match if and only if all else is the same", async () => {
  const text = fc.array(fc.constantFrom("@ a\n", "@ b\n", "@ a\r\n", "a\n", "@ ", "\n"), {
    maxLength: 4,
  });
  const times = fc.iterator(fc.constantFrom("9:00:00", "10:00:00.5", "2026-01-31T10:00:00Z"), {
    minLength: Number.POSITIVE_INFINITY,
  });
  await fc.assert(
    fc.property(text, fc.option(text, { freq: 2 }), times, async (lines, otherLines, time) => {
      const [a, b] = [lines.join(""), (otherLines ?? lines).join("")];
      const timed = (all: string) => utf8Bytes(all.replaceAll("@", () => time.next().value));
      const { comparison } = await compareFiles([timed(a), timed(b)], null, {
        ...IGNORED,
        spans: [],
      });
      expect(comparison.verdict === "match").toBe(a === b);
    }),
  );
});

test("every month's and weekday's name is part of a timestamp", () => {
  const mask = LineMask.of(IGNORED.ignoredPaths);
  for (const style of ["short", "long"]) {
    for (let month = 0; month < 12; month++) {
      const date = new Date(2026, month, 1);
      const name = (part: string) => date.toLocaleString("en-US", { [part]: style });
      const line = `${name("month")} 1 10:00:00, ${name("weekday")} ${name("month")} 1 10:00:00`;
      expect(new TextDecoder().decode(mask?.apply(utf8Bytes(line)))).toBe("\n, \n");
    }
  }
});
