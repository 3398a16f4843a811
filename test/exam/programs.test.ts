import { SaxesParser } from "saxes";
import { expect, test } from "vitest";
import { describeSharedFailures } from "../../src/exam/answer/programs_exam.ts";
import type { Exam } from "../../src/exam/exam.ts";
import { PROGRAMS_FORMATS } from "../../src/exam/formats/programs_formats.ts";
import type { Report } from "../../src/report/schema.ts";
import {
  caseOf,
  examOf,
  examWithEveryOutcome,
  examWithFailures,
  hostileExam,
  mismatch,
} from "./exams.ts";

const programsOf = (...exams: readonly Exam[]) => ({
  programs: exams.map((exam, i) => ({ name: `p${i}`, exam })),
});

test.each(Object.entries(PROGRAMS_FORMATS))(
  "as %s: names every program, contains nothing active, and ends with one newline",
  async (format, render) => {
    const rendered = render(
      programsOf(await examWithEveryOutcome(), await hostileExam(), examWithFailures(60)),
    );
    expect(rendered).toMatch(/[^\n]\n$/);
    expect(rendered.isWellFormed()).toBe(true);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
    expect(rendered).not.toMatch(/[\x00-\x09\x0b-\x1f]/);
    for (const name of ["p0", "p1", "p2"]) expect(rendered).toContain(name);
    if (format !== "json" && format !== "github") {
      expect(rendered).not.toMatch(
        format === "sarif" || format === "junit" ? /^\s*::/m : /^\s*::|##\[/m,
      );
    }
    // Links may only lead to our own web UI.
    const acting = /<script|<a (?!href="https?:\/\/[\w.:-]+\/(#verify|specification\/))|<img/;
    if (format === "html") expect(rendered).not.toMatch(acting);
    if (format === "junit") new SaxesParser().write(rendered).close();
  },
);

test("a GitHub step summary has at most 1 MiB", { tags: "deep" }, () => {
  const value = programsOf(examWithFailures(8000), examWithFailures(8000));
  const size = Buffer.byteLength(PROGRAMS_FORMATS.markdown(value));
  expect(size).toBeLessThanOrEqual(1024 * 1024);
  expect(size).toBeGreaterThan(100_000);
});

test("in an HTML report with many cases, each failure expands to show its field and command", () => {
  const html = PROGRAMS_FORMATS.html(programsOf(examWithFailures(50), examWithFailures(50)));
  new SaxesParser().write(
    html.replace("<!doctype html>", "").replace(/<(meta|br|input)([^>]*)>/g, "<$1$2/>"),
  );
  const cells = html.match(
    /<td class="bad"><details><summary>[^<]+<\/summary><p>[^<]+<\/p>.*?<pre>[^<]*assay[^<]*<\/pre>/g,
  );
  expect(cells).toHaveLength(100);
});

test("GitHub shows the first error of every program even if one has very many", () => {
  const late = examOf([caseOf("zab/z", "failed", { report: mismatch })]);
  expect(PROGRAMS_FORMATS.github(programsOf(examWithFailures(30), late))).toMatch(
    /^::error title=p1%3Azab\/z/m,
  );
});

test("a stale entry counts as one failure, not as one for each program", () => {
  const stale = examOf([caseOf("zab/A", "passed")], { stale_entries: ["zab/Z"] });
  for (const format of ["text", "tap", "junit", "github", "markdown"] as const) {
    const rendered = PROGRAMS_FORMATS[format](programsOf(stale, stale));
    expect(rendered.match(/zab\/Z in the known-failing list matches no case/g)).toHaveLength(
      format === "junit" ? 2 : 1,
    );
  }
});

test("programs agree only if they have the same wrong bytes", () => {
  const wrong = (name: string, digit: string) =>
    caseOf(name, "failed", {
      report: { ...mismatch, actual: { ...mismatch.actual, sha256: digit.repeat(64) } },
    });
  const [a, b, c] = [
    examOf([wrong("zab/A", "1"), wrong("zab/B", "1"), wrong("zab/C", "3")]),
    examOf([wrong("zab/A", "1"), wrong("zab/B", "2"), wrong("zab/C", "3")]),
    examOf([wrong("zab/A", "1"), wrong("zab/B", "1"), caseOf("zab/C", "passed")]),
  ] as const;
  expect(
    describeSharedFailures(programsOf(a, b, c).programs).map((text) => text.replace(/\. .*/, "")),
  ).toEqual([
    "p0, p1 and p2 give the same wrong bytes in zab/A",
    "p0 and p2 give the same wrong bytes in zab/B",
    "p0 and p1 give the same wrong bytes in zab/C",
  ]);
});

test("programs agree even if an ignored clock differs", () => {
  const at = (clock: string, value: string) => {
    const first = mismatch.first_divergence as NonNullable<Report["first_divergence"]>;
    const files = {
      ignored: [{ field: "saved_at", reason: "the clock" }],
      notes: [],
    } as Report["files"];
    const report = {
      ...mismatch,
      files,
      actual: { ...mismatch.actual, sha256: clock.repeat(64) },
      first_divergence: { ...first, actual_bytes: value },
    };
    return { name: clock, exam: { ...examOf([]), cases: [caseOf("a/B", "failed", { report })] } };
  };
  const [sentence, ...others] = describeSharedFailures([
    at("1", "07"),
    at("2", "07"),
    at("3", "08"),
  ]);
  expect(others).toEqual([]);
  expect(sentence).toMatch(
    /^1 and 2 give the same wrong nodes\[0\]\.last_committed\.epoch in a\/B\. /,
  );
});
