import { expect, test } from "vitest";
import type { Case, Outcome } from "../../../src/exam/exam.ts";
import { PROGRAMS_FORMATS } from "../../../src/exam/formats/programs_formats.ts";
import { buildExam } from "../../../src/exam/verdict/exam_of.ts";

const VERSIONS = { engine: "1.0.0", specification: "layout", suite_sha256: "0".repeat(64) };
const ACCEPTED = { kind: "accepted", message: "it accepted the input", stderr: "" } as const;

function caseOf(index: number, outcome: Outcome, place = {}, more: Partial<Case> = {}): Case {
  const trouble = outcome === "failed" || outcome === "known-failing" ? ACCEPTED : null;
  return {
    ...{ name: `lab/c${index}`, outcome, command: "", report: null, note: null, seconds: null },
    place: { path: "s.json", line: index + 1, title: `Case ${index}`, section: "", ...place },
    trouble,
    ...more,
  };
}

function render(programs: Record<string, Case[]>, not_run = 0) {
  const value = {
    programs: Object.entries(programs).map(([name, cases]) => {
      const facts = {
        program: `./run-${name}`,
        lab: "lab",
        suite: "published",
        versions: VERSIONS,
      };
      return { name, exam: buildExam(facts, cases, [], { program_name: name, not_run }) };
    }),
  };
  return { html: PROGRAMS_FORMATS.html(value), markdown: PROGRAMS_FORMATS.markdown(value) };
}

const casesOf = (count: number, make: (index: number) => Case) =>
  Array.from({ length: count }, (_, index) => make(index));

test("scores come first, are rounded down, and count what a program gets right", () => {
  const withFirst = (outcome: Outcome) => casesOf(3000, (i) => caseOf(i, i ? "passed" : outcome));
  const { html, markdown } = render({
    a: withFirst("known-failing"),
    b: withFirst("unexpectedly-passed"),
  });
  expect(markdown.split("\n").slice(2, 6)).toEqual([
    "| program | score in `lab` | passed |",
    "| --- | --- | --- |",
    "| `a` | **99.9%** | 2999 of 3000 |",
    "| `b` | **100%** | 3000 of 3000 |",
  ]);
  expect(html.split("./run-a")[0]).toMatch(/<b>99\.9%<\/b>.*\n.*<b>100%<\/b>/);
  expect(html.match(/Case \d+/g)).toEqual(["Case 0"]);
});

test("a case that didn't run lowers the score", () => {
  const cases = [caseOf(0, "passed")];
  expect(render({ a: cases, b: cases }, 3).markdown).toContain("| `a` | **25%** | 1 of 4 |");
});

test.each([
  ["files", ["a.json", "a.json", "b.json"], "", ["a.json 50% (1/2)", "b.json 100% (1/1)"]],
  ["one file", ["a.json", "a.json"], "", []],
  ["folders", ["ok/a.in", "ok/b.in", "bad/a.in"], "", ["ok/ 50% (1/2)", "bad/ 100% (1/1)"]],
  ["a folder for each case", ["t/1/in", "t/2/in", "u/1/in"], "", ["t/ 50% (1/2)", "u/ 100% (1/1)"]],
  ["a section", ["a", "a", "b"], "s", ["s 66.6% (2/3)", "s: a 50% (1/2)", "s: b 100% (1/1)"]],
])("scores are split by %s", (_, paths, section, rows) => {
  const cases = paths.map((path, i) => caseOf(i, i ? "passed" : "failed", { path, section }));
  const matches = render({ a: cases, b: cases }).markdown.matchAll(/^\| `(.*)` \| (\S+% \S+) /gm);
  expect([...matches].map(([, label, score]) => `${label} ${score}`)).toEqual(rows);
});

test("a suite's text stays text", () => {
  const text = "</pre></summary><img src=x>";
  const place = { title: text, path: text, section: text };
  const more = { input: text, expected: text, output: text, known_reason: text };
  const cases = [caseOf(0, "known-failing", place, more), caseOf(1, "passed")];
  const { html } = render({ a: cases, b: cases });
  expect(html).not.toContain("<img");
  expect(html.match(/<pre>&lt;\/pre&gt;&lt;\/summary&gt;&lt;img src=x&gt;<\/pre>/g)).toHaveLength(
    4,
  );
});

test("1,200 failures with long sides fit the page's and the summary's limits", () => {
  const long = '{"a": "<b>"} '.repeat(30);
  const more = { beginnings: { input: long, expected: long, output: long } };
  const cases = (program: number) =>
    casesOf(3000, (i) => {
      const place = {
        path: `${"folder/".repeat(20)}${i >> 1}.json`,
        title: `${i} ${"t".repeat(80)}`,
      };
      return i % 10 === program ? caseOf(i, "failed", place, more) : caseOf(i, "passed", place);
    });
  const { html, markdown } = render({ a: cases(0), b: cases(1), c: cases(2), d: cases(3) });
  expect(html).toContain("1200 failing cases");
  expect(new TextEncoder().encode(html).length).toBeLessThan(2_000_000);
  expect(new TextEncoder().encode(markdown).length).toBeLessThan(1024 * 1024);
});
