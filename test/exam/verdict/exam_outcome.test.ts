import { expect, test } from "vitest";
import { examOutcome } from "../../../src/exam/verdict/decide_suite.ts";
import { buildExam } from "../../../src/exam/verdict/exam_of.ts";
import { decideExamStatus, listExamFailures } from "../../../src/exam/verdict/exam_status.ts";

/** `examOutcome` gives the exit code, which must agree with the status that reports show. */

function examWith(outcomes: string, { stale_entries = [], ...more } = {}) {
  const cases = (outcomes.match(/\S+/g) ?? []).map((outcome) => ({ outcome }));
  return buildExam({}, cases, stale_entries, more);
}

const STALE = { stale_entries: ["gone"] };
const STOPPED = { not_run: 1 };
const INTERRUPTED = { interrupted: { running: [] } };
const random = (agreed: number, differed: number) => ({ random: { runs: 9, agreed, differed } });

const EXAMS = [
  ["passed", {}, "passed", "passed", []],
  ["known-failing", {}, "passed", "passed", []],
  ["passed known-failing", {}, "passed", "passed", []],
  ["passed failed", {}, "failed", "failed", []],
  ["failed", {}, "failed", "failed", []],
  ["passed unexpectedly-passed", {}, "failed", "failed", []],
  ["passed trouble", {}, "failed", "trouble", []],
  ["failed trouble", {}, "failed", "trouble", []],
  ["failed unexpectedly-passed", {}, "failed", "failed", []],
  ["", {}, "failed", "trouble", ["empty-exam"]],
  ["passed", STALE, "failed", "failed", ["stale-entry"]],
  ["known-failing", STALE, "failed", "failed", ["stale-entry"]],
  ["trouble", STALE, "failed", "trouble", ["stale-entry"]],
  ["", STALE, "failed", "failed", ["empty-exam", "stale-entry"]],
  // After --fail-fast, or too many timeouts.
  ["passed failed", STOPPED, "unfinished", "failed", []],
  ["passed trouble", STOPPED, "unfinished", "trouble", []],
  ["passed", STOPPED, "unfinished", "trouble", ["unfinished"]],
  ["known-failing", STOPPED, "unfinished", "trouble", ["unfinished"]],
  ["", STOPPED, "unfinished", "trouble", ["unfinished"]],
  ["passed", INTERRUPTED, "unfinished", "trouble", ["unfinished"]],
  ["passed", { interrupted: { running: ["a", "b"] } }, "unfinished", "trouble", ["unfinished"]],
  ["failed", INTERRUPTED, "unfinished", "failed", ["unfinished"]],
  ["", INTERRUPTED, "unfinished", "trouble", ["unfinished"]],
  // Random runs in a custom lab become cases only if they fail reproducibly.
  ["", random(1, 0), "passed", "passed", []],
  ["", random(0, 0), "failed", "trouble", ["empty-exam"]],
  ["", random(1, 1), "failed", "failed", ["random-runs"]],
  ["", random(0, 1), "failed", "failed", ["random-runs"]],
  ["passed", random(8, 1), "failed", "failed", ["random-runs"]],
  ["failed", random(8, 1), "failed", "failed", []],
  ["trouble", random(8, 1), "failed", "failed", []],
  ["", { ...random(1, 0), ...INTERRUPTED }, "unfinished", "trouble", ["unfinished"]],
];

test.each(EXAMS)(
  "the cases %j with %j have the status %s and the outcome %s",
  (cases, more, status, outcome, failures) => {
    const exam = examWith(cases, more);
    expect([decideExamStatus(exam), examOutcome(exam)]).toEqual([status, outcome]);
    expect(listExamFailures(exam)).toMatchObject(
      failures.map((kind) => ({
        kind,
        message: expect.any(String),
        ...(exam.interrupted && { isInterruption: true }),
      })),
    );
  },
);

test("the outcome is a pass if and only if the status of every program is", () => {
  const exams = EXAMS.map(([cases, more]) => examWith(cases, more));
  const groups = exams.flatMap((a) => [[a], ...exams.map((b) => [a, b])]);
  const disagreeing = groups.filter(
    (group) =>
      (examOutcome(...group) === "passed") !==
      group.every((exam) => decideExamStatus(exam) === "passed"),
  );
  expect(disagreeing).toEqual([]);
});

test.each([
  ["failed", "passed", {}, "failed"],
  ["failed", "trouble", {}, "trouble"],
  ["failed", "passed", STOPPED, "failed"],
  ["passed", "passed", STOPPED, "trouble"],
  ["failed", "passed", INTERRUPTED, "trouble"],
  ["failed", "", {}, "trouble"],
  ["passed", "passed", STALE, "failed"],
])("one program with %j, and another with %j and %j, give %s", (first, second, more, outcome) => {
  const exams = [examWith(first), examWith(second, more)];
  expect([examOutcome(...exams), examOutcome(...exams.toReversed())]).toEqual([outcome, outcome]);
});

test.each([
  [random(1, 0), random(1, 0), "passed"],
  [random(1, 0), random(0, 0), "trouble"],
  [random(1, 0), random(1, 1), "failed"],
  [random(0, 0), random(1, 1), "failed"],
  [{ ...random(1, 0), ...INTERRUPTED }, { ...random(1, 1), ...INTERRUPTED }, "failed"],
])(
  "every program needs an agreeing random run, and no other: %j and %j give %s",
  (a, b, outcome) => {
    const exams = [examWith("", a), examWith("", b)];
    expect([examOutcome(...exams), examOutcome(...exams.toReversed())]).toEqual([outcome, outcome]);
  },
);
