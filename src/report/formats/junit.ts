import { plural } from "../../base/text/plural.ts";
import type { Answer } from "../answer/answer.ts";
import { overviewLines } from "../answer/answer_text.ts";
import type { Case, Exam } from "../exam/exam.ts";
import {
  caseLines,
  caseSummary,
  type ExamFailure,
  examFailures,
  isBad,
  isDigestsFailure,
  TOOL,
} from "../exam/summary.ts";

/**
 * The exam as JUnit XML, with a suite for each program. The format has no standard, so this is the subset that Jenkins (junit-10.xsd),
 * GitLab and others share.
 */
export function renderJunit(answers: readonly Answer[]): string {
  // Report a stale known-failing entry once, not once per program.
  const all = answers.map((one, i) =>
    i === 0 ? one : { ...one, exam: { ...one.exam, stale_entries: [] } },
  );
  const lines = [
    `<?xml version="1.0" encoding="UTF-8"?>`,
    `<testsuites${attributes({ name: TOOL })}${counts(all.map(({ exam }) => exam))}>`,
    ...all.flatMap(suite),
    "</testsuites>",
  ];
  return `${lines.join("\n")}\n`;
}

function counts(exams: readonly Exam[]): string {
  const cases = exams.flatMap((exam) => exam.cases);
  const examFailureCount = exams.flatMap(examFailures).length;
  const unfinished = exams.filter(({ not_run }) => not_run > 0).length;
  const count = (outcome: Case["outcome"]): number =>
    cases.filter((one) => one.outcome === outcome).length;
  const seconds = cases.reduce((sum, one) => sum + (one.seconds ?? 0), 0);
  return attributes({
    tests: cases.length + examFailureCount + unfinished,
    failures: count("failed") + count("unexpectedly-passed") + examFailureCount,
    errors: count("trouble"),
    skipped: count("known-failing") + unfinished,
    time: cases.some((one) => one.seconds !== null) ? seconds.toFixed(3) : null,
  });
}

function suite(answer: Answer): string[] {
  const { name, exam } = answer;
  const title = [name || exam.program, exam.lab, exam.suite].filter((part) => part !== "");
  const concluding = overviewLines([answer]);
  // CI servers split the class name at dots to build a tree of packages.
  const parts = [...(name === "" ? [] : [name.replaceAll(".", "_")]), exam.lab, exam.suite];
  const className = parts.join(".");
  return [
    `  <testsuite${attributes({ name: title.join(" ") })}${counts([exam])}>`,
    "    <properties>",
    ...Object.entries(exam.versions).map(
      ([name, value]) => `      <property${attributes({ name, value })}/>`,
    ),
    "    </properties>",
    ...exam.cases.map((one) => testCase(className, one)),
    ...(exam.not_run > 0 ? [notRunCase(className, exam.not_run)] : []),
    ...examFailures(exam).map((failure) => examFailureCase(className, failure)),
    ...(concluding.length === 0
      ? []
      : [`    <system-out>${content(concluding.join("\n"))}</system-out>`]),
    "  </testsuite>",
  ];
}

function testCase(className: string, one: Case): string {
  const start = `    <testcase${attributes({
    name: one.name,
    classname: className,
    time: one.seconds === null ? null : one.seconds.toFixed(3),
  })}`;
  const inner = result(one);
  return inner === null ? `${start}/>` : `${start}>\n      ${inner}\n    </testcase>`;
}

/** The child element of a `<testcase>`; null if the case passed. */
function result(one: Case): string | null {
  const { outcome, report, trouble } = one;
  const message = caseSummary(one);
  if (outcome === "known-failing") return `<skipped${attributes({ message })}/>`;
  if (!isBad(outcome)) return null;
  const element = outcome === "trouble" ? "error" : "failure";
  const verdict = isDigestsFailure(one) ? "listing" : report?.verdict;
  const type = trouble?.kind ?? (outcome === "failed" ? verdict : null);
  const body = caseLines(one, { isDetailed: true }).join("\n");
  return `<${element}${attributes({ message, type: type ?? outcome })}>${content(body)}</${element}>`;
}

/** One entry stands for all cases that didn't run, because a report has only their number. */
function notRunCase(className: string, count: number): string {
  const skipped = `<skipped${attributes({ message: `${plural(count, "case")} not run` })}/>`;
  return `    <testcase${attributes({ name: "not run", classname: className })}>\n      ${skipped}\n    </testcase>`;
}

function examFailureCase(className: string, { kind, name, message }: ExamFailure): string {
  const failure = `<failure${attributes({ message, type: kind })}>${content(message)}</failure>`;
  return `    <testcase${attributes({ name, classname: className })}>\n      ${failure}\n    </testcase>`;
}

/** Attributes with a space before each; one that is null is left out. */
function attributes(values: Readonly<Record<string, string | number | null>>): string {
  return Object.entries(values)
    .filter(([, value]) => value !== null)
    .map(([name, value]) => ` ${name}="${attribute(String(value))}"`)
    .join("");
}

/** Characters that XML 1.0 (2.2) forbids, even as character references. */
const ILLEGAL = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/**
 * Character data. `>` is escaped too, so that `]]>` cannot come about (2.4); a carriage return only
 * survives as a reference (2.11).
 */
function content(text: string): string {
  return text
    .replace(ILLEGAL, "")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll("\r", "&#13;");
}

/** An attribute's value: white space other than the space only survives as a reference (3.3.3). */
function attribute(text: string): string {
  return content(text).replaceAll('"', "&quot;").replaceAll("\t", "&#9;").replaceAll("\n", "&#10;");
}
