import { SaxesParser } from "saxes";
import { describe, expect, test } from "vitest";
import type { Exam } from "../../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { countBadCases } from "../../../src/exam/verdict/exam_status.ts";
import { diagnosisBlocks } from "../../../src/report/blocks.ts";
import { summarizeReport } from "../../../src/report/report_summary.ts";
import { renderBlocks } from "../../../src/report/text_parts/block.ts";
import { visible } from "../../../src/report/text_parts/visible.ts";
import {
  caseOf,
  EXAMS,
  examOf,
  examWithEveryOutcome,
  examWithFailures,
  HOSTILE_LINES,
  hostileExam,
  mismatch,
  reportOn,
  runFailure,
} from "../exams.ts";

const { text, json, markdown, junit, sarif, github, tap } = REPORT_FORMATS;

/**
 * Text that the runner of GitHub Actions treats as a command (actions/runner, ActionCommand.cs).
 */
const RUNNER_COMMAND = /^\s*::|##\[/;

const IN_ONE_LINE =
  "mismatch at 0x21 (byte 33), nodes[0].last_committed.epoch is 0, expected 1; " +
  "cause: likely propose-no-try-commit or commit-quorum-excludes-self";

describe("visible() escapes invisible characters and commands", () => {
  test.each([
    ["plain ASCII stays", "a [b] (c) 100%", "a [b] (c) 100%"],
    ["letters of any script stay", "é日本🙂", "é日本🙂"],
    ["controls", "\0\t\n\r\u001b[1m\u007f\u0085", "\\x00\\x09\\x0a\\x0d\\x1b[1m\\x7f\\x85"],
    ["bidi and zero-width marks", "a\u202eb\u200bc", "a\\u{202e}b\\u{200b}c"],
    ["line separators", "a\u2028b\u2029c", "a\\u{2028}b\\u{2029}c"],
    ["half a surrogate pair", "a\ud83d b\ude42", "a\\u{d83d} b\\u{de42}"],
    ["noncharacters and private use", "\ufffe\u{10ffff}\ue000", "\\u{fffe}\\u{10ffff}\\u{e000}"],
    ["a command at the start", "::error::x", "\\x3a:error::x"],
    ["a command after white space", "\u00a0 ::error::x", "\u00a0 \\x3a:error::x"],
    ["a command anywhere", "x ###[group]y ##vso[z]", "x ##\\x23[group]y #\\x23vso[z]"],
    ["colons elsewhere stay", "std::vector ## [a]", "std::vector ## [a]"],
  ])("%s", (_, given, expected) => {
    expect(visible(given)).toBe(expected);
  });
});

test.each(Object.entries(REPORT_FORMATS))(
  "as %s, a match says how many known bugs it can't rule out, and what to run next",
  async (name, { render }) => {
    const report = await reportOn((dump) => dump);
    const rendered = render(examOf([caseOf("zab/D", "passed", { report })]));
    expect(rendered).toContain(
      name === "json"
        ? '"unseen": {'
        : `of the ${report.unseen?.forbidden.bugs} known bugs that D misses`,
    );
  },
);

describe.each(Object.entries(REPORT_FORMATS))("as %s", (name, { mediaType, render }) => {
  test.each(EXAMS)(
    "%s: ends with one newline, and is well-formed Unicode without control characters",
    async (_, make) => {
      const exam = await make();
      const rendered = render(exam);
      expect(rendered).toMatch(/[^\n]\n$/);
      expect(rendered.isWellFormed()).toBe(true);
      // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
      expect(rendered).not.toMatch(/[\x00-\x09\x0b-\x1f]/);
      expect(render(exam)).toBe(rendered);
    },
  );

  test("has a media type", () => {
    expect(mediaType).toMatch(/^(text|application)\/[a-z+]+$/);
  });

  test("names every case that failed or had an error", async () => {
    const rendered = render(await examWithEveryOutcome());
    for (const id of ["B", "C", "E", "F", "short"]) {
      const shown = name === "sarif" ? `zab/${id}: ` : `zab/${id}`;
      expect(rendered).toContain(shown);
    }
    if (name !== "sarif") expect(rendered).toContain("nodes[0].last_committed.epoch");
    expect(rendered).toContain("SIGSEGV");
    expect(rendered).toContain("zab/Z");
  });

  if (name !== "json" && name !== "github") {
    test("submitted text can't be a command for a CI runner", async () => {
      for (const line of render(await hostileExam()).split("\n")) {
        if (name === "sarif" || name === "junit") expect(line).not.toMatch(/^\s*::/);
        else expect(line).not.toMatch(RUNNER_COMMAND);
      }
    });
  }

  test("an empty exam doesn't look like a pass", () => {
    const rendered = render(examOf([]));
    if (name === "json") expect(JSON.parse(rendered)).toMatchObject({ cases: [] });
    else expect(rendered).toContain("no case was examined");
  });
});

test("the JSON format contains the whole exam", async () => {
  const exam = await examWithEveryOutcome();
  expect(JSON.parse(json.render(exam))).toEqual({
    ...exam,
    status: "failed",
    answer: expect.any(String),
  });
});

describe("the text format", () => {
  test("has the counts, the first failure, the first error, a table, and the totals in its last line", async () => {
    const lines = text.render(await examWithEveryOutcome()).split("\n");
    expect(lines.slice(0, 2)).toEqual([
      "3 of 7 cases failed: B, F, short; 1 of 7 cases in trouble (crashed): C; 1 of 7 cases unexpectedly passed: E",
      "cause     likely: propose() does not call try_commit() (propose-no-try-commit)",
    ]);
    expect(lines).toContain("FAILED  zab/B");
    const table = lines.findIndex((line) => line.startsWith("case "));
    expect(table).toBeGreaterThan(lines.indexOf("TROUBLE  zab/C"));
    expect(lines.slice(table, table + 8)).toEqual([
      "case       outcome              offset          field",
      "zab/B      failed               0x21 (byte 33)  nodes[0].last_committed.epoch",
      "zab/C      trouble: crashed",
      "zab/F      failed",
      expect.stringMatching(/^zab\/short {2}failed {15}0x3c \(byte 60\) {2}nodes\[0\]\.history/),
      "zab/E      unexpectedly passed",
      "zab/D      known failing        0x21 (byte 33)  nodes[0].last_committed.epoch",
      "zab/A      passed",
    ]);
    expect(lines).toContain(
      "MISMATCH  zab scenario D: first divergence at 0x21 (byte 33), nodes[0].last_committed.epoch is 0, expected 1",
    );
    expect(lines.filter((line) => line.startsWith("  rerun     zabctl "))).toHaveLength(1);
    const details = renderExamText(await examWithEveryOutcome(), { isDetailed: true });
    expect(details).toContain("MISMATCH  zab scenario D: the hash is wrong");
    expect(lines).toContain("TROUBLE  zab/C");
    expect(lines).toContain("  |   at main");
    expect(lines).toContain("FAILED  zab/E: match; it is listed, and passes");
    expect(lines.at(-2)).toBe(
      "1 passed, 3 failed, 1 in trouble, 1 known failing, 1 unexpectedly passed, 1 stale entry",
    );
  });

  test("says how many reports it leaves out", () => {
    const rendered = text.render(examWithFailures(11));
    expect(rendered.match(/^FAILED {2}zab\/bad/gm)).toHaveLength(1);
    // All cases had the same run failure, so it is shown once.
    expect(rendered.match(/^TROUBLE {2}zab\/gone/gm)).toHaveLength(1);
    expect(rendered).toContain("--details shows 10 more failures.");
    const withoutHints = renderExamText(examWithFailures(11), { hidesDetailsHints: true });
    expect(withoutHints).toBe(rendered.replace(/^--details .*\n\n/m, ""));
    expect(rendered).toContain("the same in 10 more cases");
    expect(rendered).toMatch(/\n0 passed, 11 failed, 11 in trouble\n$/);
  });

  test("shows the beginning and the end of standard error, and how much it leaves out", () => {
    const stderr = Array.from({ length: 30 }, (_, i) => `line ${i}\r\n`).join("");
    const exam = examOf([caseOf("a", "trouble", { trouble: runFailure("crashed", "m", stderr) })]);
    const bars = text.render(exam).match(/^ {2}\| .*$/gm);
    expect(bars).toHaveLength(20);
    expect(bars?.[0]).toBe("  | line 0");
    expect(text.render(exam)).toContain(
      "  | line 7\n  (10 lines of stderr left out)\n  | line 18\n",
    );
  });
});

/** Returns the Markdown lines outside fenced code blocks (CommonMark, section 4.5). */
function outsideFences(rendered: string): string[] {
  const outside: string[] = [];
  let fence: string | null = null;
  for (const line of rendered.split("\n")) {
    const run: string | undefined = line.match(/^ {0,3}(`{3,})/)?.[1];
    if (fence === null) {
      if (run !== undefined) fence = run;
      else outside.push(line);
    } else if (run !== undefined && run.length >= fence.length && line.trim() === run) {
      fence = null;
    }
  }
  expect(fence).toBeNull();
  return outside;
}

describe("the Markdown format", () => {
  test("has the verdict, the totals, a row for each case, and the reports of failed ones", async () => {
    const rendered = markdown.render(await examWithEveryOutcome());
    expect(rendered).toMatch(/^## Assay: 5 of 7 cases did not pass\n\n1 passed, 3 failed, /);
    expect(rendered).toContain(
      "| `zab/B` | failed | 0x21 (byte 33) | `nodes[0].last_committed.epoch` | `1` | `0` |",
    );
    expect(rendered).toContain("| `zab/C` | trouble: crashed |  |  |  |  |");
    expect(rendered.match(/<details>/g)).toHaveLength(5);
    expect(rendered).toContain("```text\nMISMATCH  zab scenario D: first divergence at 0x21");
    expect(rendered).toContain("\n  |   at main\n  rerun     ./program zab/C\n```\n");
  });

  test.each([
    ["all passed", examOf([caseOf("a", "passed"), caseOf("b", "passed")]), "both cases passed"],
    ["one passed", examOf([caseOf("a", "passed")]), "the case passed"],
    ["known", examOf([caseOf("a", "known-failing")]), "passed, except for 1 known failure"],
    [
      "stale",
      examOf([caseOf("a", "passed")], { stale_entries: ["x"] }),
      "the known-failing list has stale entries",
    ],
    ["none", examOf([]), "no case was examined"],
  ])("says the verdict in words: %s", (_, exam, words) => {
    expect(markdown.render(exam).split("\n")[0]).toBe(`## Assay: ${words}`);
  });

  test("escapes submitted text", async () => {
    for (const line of outsideFences(markdown.render(await hostileExam()))) {
      if (line.startsWith("|")) expect(line.match(/\|/g)).toHaveLength(8);
      // Outside of code spans, only our own text remains. The text of <summary> is escaped HTML.
      const rest = line
        .replace(
          /^<summary><code>[^<>"`]*<\/code><\/summary>$|^<summary><code>[^<>"]*<\/code><\/summary>$/,
          "",
        )
        .replace(/`[^`]*`/g, "");
      expect(rest).toMatch(/^(<\/?details>)?[\w #:,.|()-]*$/);
    }
  });

  test("uses fences that are longer than any run of backticks inside", async () => {
    const rendered = markdown.render(await hostileExam());
    expect(rendered).toContain("\n`````text\n");
    expect(outsideFences(rendered).filter((line) => line === "</details>")).toHaveLength(7);
  });

  test("shows ten reports and says how many more there are", () => {
    const rendered = markdown.render(examWithFailures(6));
    expect(rendered.match(/<details>/g)).toHaveLength(10);
    expect(rendered).toContain("2 more cases did not pass; the first 10 reports are shown.");
  });

  test("stays below 1 MiB, lists failures first, and says what it leaves out", {
    tags: "integration",
  }, () => {
    const long = "日".repeat(200);
    const passed = Array.from({ length: 4000 }, (_, i) => caseOf(`${i} ${long}`, "passed"));
    const failed = Array.from({ length: 12 }, (_, i) => {
      const report = structuredClone(mismatch);
      report.parameters = { outage: long.repeat(1000) };
      return caseOf(`bad-${i}`, "failed", { report });
    });
    const rendered = markdown.render(examOf([...passed, ...failed]));
    const bytes = new TextEncoder().encode(rendered).length;
    expect(bytes).toBeLessThan(1024 * 1024);
    expect(bytes).toBeGreaterThan(512 * 1024);
    for (let i = 0; i < 12; i++) expect(rendered).toContain(`| \`bad-${i}\` |`);
    expect(rendered).toMatch(
      /\n\d+ more cases left out of the table: a summary is limited to 1 MiB\.\n/,
    );
    expect(rendered).toContain("10 reports left out: a summary is limited to 1 MiB.");
    expect(rendered).toContain("2 more cases did not pass;");
  });
});

interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Element[];
  text: string;
}

function parseXml(xml: string): Element {
  const root: Element = { name: "", attributes: {}, children: [], text: "" };
  const open = [root];
  const parser = new SaxesParser();
  parser.on("error", (error) => {
    throw error;
  });
  parser.on("opentag", ({ name, attributes }) => {
    const element: Element = { name, attributes, children: [], text: "" };
    open.at(-1)?.children.push(element);
    open.push(element);
  });
  parser.on("text", (chunk) => {
    const element = open.at(-1);
    if (element !== undefined) element.text += chunk;
  });
  parser.on("closetag", () => {
    open.pop();
  });
  parser.write(xml).close();
  return root.children[0] as Element;
}

function suiteOf(exam: Exam): { suite: Element; cases: Element[] } {
  const suites = parseXml(junit.render(exam));
  expect(suites.name).toBe("testsuites");
  const [suite] = suites.children as [Element];
  return { suite, cases: suite.children.filter(({ name }) => name === "testcase") };
}

describe("the JUnit format", () => {
  test("gives the root only the attributes that junit-10.xsd allows", async () => {
    const { attributes } = parseXml(junit.render(await examWithEveryOutcome()));
    expect(Object.keys(attributes)).toEqual(["name", "tests", "failures", "errors", "time"]);
  });

  test("has a test case for each case and each stale entry", async () => {
    const { suite, cases } = suiteOf(await examWithEveryOutcome());
    expect(suite.attributes).toEqual({
      name: "./program zab published",
      tests: "8",
      failures: "5",
      errors: "1",
      skipped: "1",
      time: "1.750",
    });
    expect(
      cases.map(({ attributes, children: [inner] }) => [
        attributes["name"],
        attributes["time"],
        inner?.name,
        inner?.attributes["type"],
      ]),
    ).toEqual([
      ["zab/A", "0.250", undefined, undefined],
      ["zab/B", "1.500", "failure", "mismatch"],
      ["zab/C", "0.000", "error", "crashed"],
      ["zab/D", undefined, "skipped", undefined],
      ["zab/E", undefined, "failure", "unexpectedly-passed"],
      ["zab/F", undefined, "failure", "mismatch"],
      ["zab/short", undefined, "failure", "truncated"],
      ["known-failing list: zab/Z", undefined, "failure", "stale-entry"],
    ]);
    for (const { attributes } of cases) expect(attributes["classname"]).toBe("zab.published");
  });

  test("summarises a failure in one line, and has the whole report in the body", async () => {
    const { cases } = suiteOf(await examWithEveryOutcome());
    const failure = cases[1]?.children[0];
    expect(failure?.attributes["message"]).toBe(IN_ONE_LINE);
    expect(failure?.text).toContain("\n  rerun     ");
    expect(failure?.text).toMatch(
      /^MISMATCH {2}zab scenario D: .*\n {2}runbook .*\n +Assay's advice: .*\n {2}cause /,
    );
  });

  test("escapes hostile text and removes characters that XML doesn't allow", async () => {
    const { cases } = suiteOf(await hostileExam());
    expect(cases).toHaveLength(10);
    const [name] = cases.map(({ attributes }) => attributes["name"]);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
    const illegal = /[\0-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]/gu;
    expect(name).toBe(`1 ${HOSTILE_LINES}`.replace(illegal, ""));
    for (const { children } of cases) {
      expect(children.every(({ attributes }) => !attributes["message"]?.includes("\n"))).toBe(true);
    }
    const body = cases[4]?.children[0]?.text ?? "";
    expect(body).toContain("<script>alert(1)</script>");
    expect(body).toContain("]]>");
  });
});

describe("the SARIF format", () => {
  const runOf = (exam: Exam) => JSON.parse(sarif.render(exam)).runs[0];

  test("has a rule for each bug and runbook row that occurs, and a result with the program and the field for each failure", async () => {
    const run = runOf(await examWithEveryOutcome());
    expect(run.tool.driver.rules.map(({ id }: { id: string }) => id)).toEqual([
      "zab/one-of/propose-no-try-commit,commit-quorum-excludes-self",
      "zab/trouble",
      "zab/unexpectedly-passed",
      "zab/mismatch",
      "zab/ends-early",
      "zab/stale-entry",
    ]);
    expect(run.tool.driver).toMatchObject({ name: "Assay", version: mismatch.versions.engine });
    expect(run.tool.driver).not.toHaveProperty("informationUri");
    expect(run.results[0]).toMatchObject({
      ruleId: "zab/one-of/propose-no-try-commit,commit-quorum-excludes-self",
      ruleIndex: 0,
      level: "error",
      message: {
        text: expect.stringContaining(`zab/B: ${IN_ONE_LINE}; runbook: Row "a node's last_`),
      },
      locations: [
        {
          physicalLocation: {
            artifactLocation: { uri: "bin/the%20program" },
            region: { startLine: 1, startColumn: 1, endLine: 1, endColumn: 1 },
          },
          logicalLocations: [
            { fullyQualifiedName: "zab/B nodes[0].last_committed.epoch", kind: "member" },
          ],
        },
      ],
      properties: { byteOffset: 33, byteLength: 4 },
    });
    expect(run.results[1]).toMatchObject({
      ruleId: "zab/trouble",
      locations: [{ physicalLocation: { region: { startLine: 1 } } }],
    });
    expect(run.results[1].locations[0]).not.toHaveProperty("logicalLocations");
    // The dump is truncated, so the location has an offset but no length.
    expect(run.results[4].properties).toMatchObject({
      byteOffset: 60,
      byteLength: 0,
    });
    for (const { ruleId, ruleIndex } of run.results) {
      expect(run.tool.driver.rules[ruleIndex].id).toBe(ruleId);
    }
    expect(run.invocations[0].toolConfigurationNotifications).toHaveLength(1);
  });

  test("a result's fingerprint doesn't depend on the offset, but differs between cases", () => {
    const moved = structuredClone(mismatch);
    Object.assign(moved.first_divergence ?? {}, { offset: 34, offset_hex: "0x22" });
    const fingerprints = [mismatch, moved].map(
      (report) =>
        runOf(examOf([caseOf("zab/D", "failed", { report })])).results[0].partialFingerprints,
    );
    expect(fingerprints[0]).toEqual(fingerprints[1]);
    // GitHub reads only this fingerprint.
    const all = runOf(examWithFailures(5)).results.map(
      (result: { partialFingerprints: Record<string, string> }) =>
        result.partialFingerprints["primaryLocationLineHash"],
    );
    expect(new Set(all).size).toBe(10);
    for (const hash of all) expect(hash).toMatch(/^[0-9a-f]{16}:1$/);
  });

  test("has everything that GitHub requires, even without a file, and leaves out known failures", async () => {
    const exam = await examWithEveryOutcome();
    for (const artifact of ["zab.py", null]) {
      const { tool, results } = runOf({ ...exam, artifact });
      for (const { shortDescription, fullDescription, help } of tool.driver.rules) {
        for (const { text } of [shortDescription, fullDescription, help]) expect(text).not.toBe("");
      }
      for (const { locations, message } of results) {
        expect(locations[0].physicalLocation.artifactLocation.uri).toBe(artifact ?? "dump.bin");
        expect(message.text).not.toBe("");
      }
      const names = exam.cases.filter(({ outcome }) => outcome === "known-failing");
      expect(names).not.toEqual([]);
      expect(results).toHaveLength(countBadCases(exam) + exam.stale_entries.length);
    }
  });

  test("messages contain no placeholders and no links", async () => {
    for (const { message } of runOf(await hostileExam()).results) {
      expect(message.text.replaceAll("{{", "").replaceAll("}}", "")).not.toMatch(/[{}]/);
      expect(message.text).not.toMatch(/\[[^\]]*\]\([^)]+\)/);
      expect(message.text).not.toContain("\n");
    }
  });
});

/** Parses workflow commands like the runner. Throws if a line isn't a command. */
function parseCommands(rendered: string): { name: string; title: string; data: string }[] {
  const lines = rendered.trimEnd().split("\n");
  return lines.map((line) => {
    const match = line.match(/^::(error|notice) title=([^:,]*)::(.*)$/);
    if (match === null) throw new Error(line);
    const [, name, title, data] = match as [string, string, string, string];
    // All percent signs must belong to escapes.
    expect(title).toMatch(/^([^%]|%(25|0D|0A|3A|2C))*$/);
    expect(data).toMatch(/^([^%]|%(25|0D|0A))*$/);
    return { name, title: unescaped(title), data: unescaped(data) };
  });
}

/** Unescapes in the same order as the runner (actions/runner, ActionCommand.cs). */
function unescaped(text: string): string {
  return text
    .replaceAll("%0D", "\r")
    .replaceAll("%0A", "\n")
    .replaceAll("%3A", ":")
    .replaceAll("%2C", ",")
    .replaceAll("%25", "%");
}

describe("the GitHub format", () => {
  test("has an error for each mismatch and each run failure, and notices with the answer and the totals", async () => {
    const commands = parseCommands(github.render(await examWithEveryOutcome()));
    expect(commands.map(({ name }) => name)).toEqual([
      ...Array(6).fill("error"),
      "notice",
      "notice",
    ]);
    expect(commands[0]).toEqual({
      name: "error",
      title: "zab/B: failed",
      data: expect.any(String),
    });
    const lines = commands[0]?.data.split("\n") ?? [];
    expect(lines.slice(0, 2)).toEqual([IN_ONE_LINE, `rerun: ${mismatch.reproduce.program}`]);
    expect(lines[2]).toContain(`runbook   Row "a node's last_committed"`);
    expect(lines[2]).toContain(mismatch.first_divergence.culprit.text);
    const diagnosis = renderBlocks(diagnosisBlocks(summarizeReport(mismatch)));
    expect(lines.slice(3, 3 + diagnosis.length)).toEqual(diagnosis);
    expect(commands.at(-1)).toMatchObject({
      title: "Assay",
      data: expect.stringMatching(/^1 passed, 3 failed, /),
    });
  });

  test("shows the standard error of a crashed program", async () => {
    const crashed = parseCommands(github.render(await examWithEveryOutcome()))[1];
    expect(crashed?.data.split("\n")).toEqual([
      "crashed: the program was killed by SIGSEGV",
      "rerun: ./program zab/C",
      "  | panic",
      "  |   at main",
    ]);
  });

  test("says what is wrong and how to reproduce it before the runner cuts the message", () => {
    const long = "\u{e0001}".repeat(600);
    const crash = runFailure("crashed", long, `${long}\n`.repeat(30));
    const cases = Array.from({ length: 11 }, () => caseOf("zab/A", "trouble", { trouble: crash }));
    const commands = parseCommands(github.render(examOf(cases)));
    for (const { data } of commands) expect(data.length).toBeLessThanOrEqual(4096);
    for (const { data } of commands.slice(0, 10)) {
      expect(data).toMatch(/^crashed: .*\.\.\.\nrerun: \.\/program zab\/A\n {2}\| /);
    }
    expect(commands[9]?.data).toMatch(/\.\.\.\nand 1 more error in this exam$/);
  });

  test("keeps hostile text within its command", async () => {
    const commands = parseCommands(github.render(await hostileExam()));
    expect(commands.map(({ name }) => name)).toEqual([
      ...Array(8).fill("error"),
      "notice",
      "notice",
    ]);
    for (const { data } of commands) expect(data).not.toMatch(/^\s*::/m);
  });

  test.each([
    [5, 10, false],
    [6, 10, true],
    [40, 10, true],
  ])("of %i mismatches and as many run failures, shows %i", (number, shown, hasRest) => {
    const commands = parseCommands(github.render(examWithFailures(number)));
    expect(commands).toHaveLength(shown + 2);
    const rest = number * 2 - shown;
    const last = commands[shown - 1]?.data ?? "";
    if (hasRest) {
      expect(last).toMatch(new RegExp(`\\nand ${rest} more errors in this exam$`));
    } else {
      expect(last).not.toContain("more error");
    }
  });
});

interface TestPoint {
  readonly isOk: boolean;
  readonly number: number;
  readonly name: string;
  readonly directive: string | null;
  readonly diagnostic: Record<string, unknown> | null;
}

/** Parses the subset of TAP that we write. Throws on anything else. */
function parseTap(rendered: string): { plan: number; points: TestPoint[] } {
  const lines = rendered.trimEnd().split("\n");
  expect(lines.shift()).toBe("TAP version 13");
  const plan = Number(lines.shift()?.match(/^1\.\.(\d+)$/)?.[1]);
  const points: TestPoint[] = [];
  expect(lines.pop()).toMatch(/^# \d+ passed, /);
  while (/^#( |$)/.test(lines.at(-1) ?? "")) lines.pop();
  for (let i = 0; i < lines.length; i++) {
    const match = lines[i]?.match(/^(not )?ok (\d+) - ((?:[^\\#]|\\[\\#])*?)(?: # (.*))?$/);
    if (match === null || match === undefined) throw new Error(lines[i]);
    const [, not, number, name, directive] = match;
    let diagnostic: Record<string, unknown> | null = null;
    if (lines[i + 1] === "  ---") {
      const end = lines.indexOf("  ...", i);
      diagnostic = parseYaml(lines.slice(i + 2, end));
      i = end;
    }
    points.push({
      isOk: not === undefined,
      number: Number(number),
      name: (name ?? "").replace(/\\([\\#])/g, "$1"),
      directive: directive ?? null,
      diagnostic,
    });
  }
  return { plan, points };
}

/** Parses the subset of YAML that we write: a mapping of JSON scalars and lists of them. */
function parseYaml(lines: readonly string[]): Record<string, unknown> {
  const values: Record<string, unknown> = {};
  let list: unknown[] = [];
  for (const line of lines) {
    const item = line.match(/^ {4}- (".*")$/)?.[1];
    const pair = line.match(/^ {2}(\w+):(?: (".*"|\d+))?$/);
    // Perl's TAP harness, `prove`, would parse a list item that starts with `word: ` as a mapping.
    expect(item ?? "").not.toMatch(/^\S+\s*:\s/);
    if (item !== undefined) list.push(JSON.parse(item.replaceAll("\\x3a ", ": ")));
    else if (pair?.[1] === undefined) throw new Error(line);
    else if (pair[2] !== undefined) values[pair[1]] = JSON.parse(pair[2]);
    else {
      list = [];
      values[pair[1]] = list;
    }
  }
  return values;
}

describe("the TAP format", () => {
  test("has a test point for each case and each stale entry", async () => {
    const { plan, points } = parseTap(tap.render(await examWithEveryOutcome()));
    expect(plan).toBe(8);
    expect(
      points.map(({ isOk, number, name, directive }) => [isOk, number, name, directive]),
    ).toEqual([
      [true, 1, "zab/A", null],
      [false, 2, "zab/B", null],
      [false, 3, "zab/C", null],
      [false, 4, "zab/D", "TODO known failing"],
      [false, 5, "zab/E", null],
      [false, 6, "zab/F", null],
      [false, 7, "zab/short", null],
      [false, 8, "known-failing list: zab/Z", null],
    ]);
    expect(points[0]?.diagnostic).toBeNull();
    expect(points[1]?.diagnostic).toMatchObject({
      outcome: "failed",
      verdict: "mismatch",
      offset: 33,
      field: "nodes[0].last_committed.epoch",
      expected: "1",
      actual: "0",
      command: mismatch.reproduce.program,
    });
    expect(points[2]?.diagnostic).toMatchObject({
      trouble: "crashed",
      text: [
        "crashed: the program was killed by SIGSEGV",
        "  | panic",
        "  |   at main",
        "  rerun     ./program zab/C",
      ],
    });
  });

  test("escapes hostile text, so that it can't be a directive, a diagnostic or a test point", async () => {
    const { plan, points } = parseTap(tap.render(await hostileExam()));
    expect(points).toHaveLength(plan);
    expect(plan).toBe(10);
    expect(points.map(({ directive }) => directive)).toEqual([
      ...Array(5).fill(null),
      "TODO known failing",
      ...Array(4).fill(null),
    ]);
    expect(points[1]?.name).toBe(`${visible(`2 ${HOSTILE_LINES}`.slice(0, 200))}...`);
  });

  test("has one failed test point for an empty exam, not an empty plan", () => {
    expect(parseTap(tap.render(examOf([])))).toMatchObject({
      plan: 1,
      points: [{ isOk: false, name: "exam" }],
    });
  });
});
