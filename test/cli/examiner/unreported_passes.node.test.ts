import { join } from "node:path";
import { expect, test } from "vitest";
import { PATTERNS, writeLab } from "../lab_folder/input_lab.ts";
import { runCli, temporaryFolder, write } from "../support.ts";

/** An exam builds a passing case's report only for JSON and HTML. No other format may change. */

/** For each case: what the program prints, and what is expected. */
const CASES = {
  equal: ['{"a":1}\n', '{"a":1}\n'],
  spaced: ['{ "a": 1.0 }', '{"a":1}'],
  listed: ['{"b": 2}', '{"b":2}'],
  wrong: ['{"a":2}', '{"a":1}'],
  reordered: ['{"b":2,"a":1}', '{"a":1,"b":2}'],
  marked: ['\uFEFF{"a":1}', '{"a":1}'],
};

function writeSuite(settings: string): string {
  const files = Object.entries(CASES).flatMap(([name, [input, expected]]) => [
    [`ok/${name}.in`, input],
    [`ok/${name}.out`, expected],
  ]);
  return writeLab(`${PATTERNS}\n${settings}`, { ...Object.fromEntries(files), "bad/x.in": "x" });
}

const withoutTimes = (text: string) => text.replace(/time="[\d.]+"|duration_ms: [\d.]+/g, "");

test.each([
  ["text", "ignore: value spelling", []],
  ["text", "ignore: value spelling", ["--details"]],
  ["text", "ignore: value spelling", ["--program=grep { -", "--names=a,b"]],
  ["text", "", []],
  ["text", "only: nothing", []],
  ["junit", "ignore: value spelling", []],
  ["tap", "ignore: value spelling", []],
  ["markdown", "ignore: value spelling", []],
  ["sarif", "ignore: value spelling", []],
  ["github", "ignore: value spelling", []],
])("%s is the same with and without a JSON report: %s %j", async (format, settings, more) => {
  const list = write(temporaryFolder(), "known.txt", "ok/listed\n");
  const args = ["exam", `--lab=${writeSuite(settings)}`, "--program=grep {", "--jobs=1", ...more];
  const line = [...args, `--known-failing=${list}`, `--format=${format}`];
  const json = ["--format=json", `--output=${join(temporaryFolder(), "exam.json")}`];
  const [alone, beside] = [await runCli(line), await runCli([...line, ...json])];
  expect(alone.code).toBe(1);
  expect(withoutTimes(alone.stdout)).toBe(withoutTimes(beside.stdout));
});
