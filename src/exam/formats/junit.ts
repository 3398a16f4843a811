import { plural } from "../../base/text/plural.ts";
import type { Answer, CaseRow } from "../answer/answer.ts";
import { listProgramFailures } from "../answer/merged_answer.ts";
import { renderAnswers, renderOverview } from "../text/answer_text.ts";
import { TOOL } from "../text/case_lines.ts";
import { detailedRowLines } from "../text/case_text.ts";
import type { ExamFailure } from "../verdict/exam_status.ts";

/** A `<testcase>`. `result` is its child element, and is absent if the test passed. */
interface Test {
  readonly name: string;
  readonly seconds?: number | null;
  readonly result?: {
    readonly element: "failure" | "error" | "skipped";
    readonly message: string;
    readonly type?: string;
    readonly body?: string;
  };
}

/**
 * Renders the exam as JUnit XML, with a suite for each program. The format has no standard, so this
 * is the subset that Jenkins (junit-10.xsd), GitLab and others share.
 */
export function renderJunit(answers: readonly Answer[]): string {
  const tests = answers.map((answer, i) => [
    ...testsOfCases(answer),
    ...testsOfAbsent("not run", answer.exam.not_run),
    ...testsOfAbsent("left out", answer.exam.left_out),
    ...listProgramFailures(answers, i).map(testOfFailure),
  ]);
  // junit-10.xsd allows `skipped` only on <testsuite>.
  const { skipped: _, ...totals } = totalsOf(tests.flat());
  const lines = [
    `<?xml version="1.0" encoding="UTF-8"?>`,
    `<testsuites${attributes({ name: TOOL, ...totals })}>`,
    ...answers.flatMap((answer, i) => suite(answer, tests[i] ?? [])),
    "</testsuites>",
  ];
  return `${lines.join("\n")}\n`;
}

/** The first failure also gets the answer, because GitLab doesn't show a suite's `<system-out>`. */
function testsOfCases(answer: Answer): Test[] {
  const { rows } = answer;
  const first =
    rows.find(({ outcome }) => outcome === "failed") ?? rows.find((row) => row.isFailing);
  // A file's report is the whole answer about that file.
  const lines = answer.exam.files ? [] : renderAnswers([answer]).flat();
  const ending = lines.length > 0 ? ["", "The whole exam:", ...lines] : [];
  return rows.map((row) => testOfCase(row, row === first ? ending : []));
}

function testOfCase(row: CaseRow, ending: readonly string[]): Test {
  const { name, seconds, outcome, trouble, verdict, reason: message } = row;
  if (outcome === "known-failing")
    return { name, seconds, result: { element: "skipped", message: row.known_reason ?? message } };
  if (!row.isFailing) return { name, seconds };
  const element = outcome === "trouble" ? "error" : "failure";
  const type = trouble?.kind ?? (outcome === "failed" ? verdict : null) ?? outcome;
  const body = [...detailedRowLines(row), ...ending].join("\n");
  return { name, seconds, result: { element, message, type, body } };
}

/** One entry stands for all cases that didn't run, because a report has only their number. */
function testsOfAbsent(name: string, count = 0): Test[] {
  const message = `${plural(count, "case")} ${name}`;
  return count === 0 ? [] : [{ name, result: { element: "skipped", message } }];
}

function testOfFailure({ kind, name, message }: ExamFailure): Test {
  const element = ["unfinished", "missing-inputs", "same-output"].includes(kind)
    ? "error"
    : "failure";
  return { name, result: { element, message, type: kind, body: message } };
}

function totalsOf(tests: readonly Test[]) {
  const count = (element: string): number =>
    tests.filter(({ result }) => result?.element === element).length;
  const times = tests.flatMap(({ seconds }) => seconds ?? []);
  return {
    tests: tests.length,
    failures: count("failure"),
    errors: count("error"),
    skipped: count("skipped"),
    time: times.length > 0 ? times.reduce((sum, time) => sum + time).toFixed(3) : null,
  };
}

function suite(answer: Answer, tests: readonly Test[]): string[] {
  const { name, exam } = answer;
  const title = [name || exam.program, exam.lab, exam.suite].filter((part) => part !== "");
  const concluding = renderOverview([answer]);
  // CI servers split the class name at dots to build a tree of packages.
  const parts = [...(name === "" ? [] : [name.replaceAll(".", "_")]), exam.lab, exam.suite];
  const className = parts.join(".");
  return [
    `  <testsuite${attributes({ name: title.join(" "), ...totalsOf(tests) })}>`,
    "    <properties>",
    ...Object.entries(exam.versions).map(
      ([name, value]) => `      <property${attributes({ name, value })}/>`,
    ),
    "    </properties>",
    ...tests.map((test) => testCase(className, test)),
    ...(concluding.length === 0
      ? []
      : [`    <system-out>${content(concluding.join("\n"))}</system-out>`]),
    "  </testsuite>",
  ];
}

function testCase(classname: string, { name, seconds, result }: Test): string {
  const start = `    <testcase${attributes({ name, classname, time: seconds?.toFixed(3) ?? null })}`;
  if (result === undefined) return `${start}/>`;
  const { element, message, type = null, body } = result;
  const end = body === undefined ? "/>" : `>${content(body)}</${element}>`;
  return `${start}>\n      <${element}${attributes({ message, type })}${end}\n    </testcase>`;
}

function attributes(values: Readonly<Record<string, string | number | null>>): string {
  return Object.entries(values)
    .filter(([, value]) => value !== null)
    .map(([name, value]) => ` ${name}="${attribute(String(value))}"`)
    .join("");
}

/** Characters that XML 1.0 (2.2) forbids, even as character references. */
const ILLEGAL = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/**
 * Escapes character data. `>` is escaped so that `]]>` can't occur (XML 2.4), and a carriage return
 * because parsers would normalise it (2.11).
 */
function content(text: string): string {
  return text
    .replace(ILLEGAL, "")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll("\r", "&#13;");
}

/**
 * Escapes an attribute value, including tabs and newlines, which parsers would turn into spaces
 * (XML 3.3.3).
 */
function attribute(text: string): string {
  return content(text).replaceAll('"', "&quot;").replaceAll("\t", "&#9;").replaceAll("\n", "&#10;");
}
