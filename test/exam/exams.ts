import { checkSubmission } from "../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../src/diagnose/check/submission.ts";
import { type Case, type Exam, examSchema, type RunFailure } from "../../src/exam/exam.ts";
import { simulate, toExpected } from "../../src/labs/expected.ts";
import { registryOf } from "../../src/labs/lab_entry.ts";
import { computeVersions } from "../../src/labs/version.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { buildReport } from "../../src/report/build.ts";
import { type Report, reportSchema } from "../../src/report/schema.ts";
import { FIXTURES } from "../support/files.ts";

/** Sample exams for testing the report formats, covering every outcome and hostile strings. */

/** Strings that could act as commands or markup in some format. */
export const HOSTILE = [
  "::error::boo",
  "##[error]x",
  "##vso[task.complete]",
  "a|b",
  "`c` ``d``",
  "````",
  "<script>alert(1)</script>",
  "</details>",
  "]]>",
  "&amp;",
  "\u0000\u0007\u001b[31m\u007f\u0085",
  "\ud800",
  "\udfff",
  "\ufffe",
  "é日本🙂",
  "\u202e\u200b\u2028",
  "# TODO",
  "\\# SKIP",
  "[x](http://example.org)",
  "{0}",
  "100%0A",
  "'\"",
  "...",
  "tab\there",
].join(" ");
export const HOSTILE_LINES = `${HOSTILE}\r\n::warning::x\n  ::set-output name=a::b\n\u00a0::debug::c\n  ...\n\`\`\`\n</details>\n${HOSTILE}\n`;

async function expectedOfD() {
  const published = zab.scenarios.find(({ id }) => id === "D");
  const scenario = zab.scenario(new Map(Object.entries(published?.parameters ?? {})));
  return toExpected(scenario, simulate(scenario));
}

export async function reportOn(change: (dump: Uint8Array) => Uint8Array): Promise<Report> {
  const expected = await expectedOfD();
  const submission = await buildDumpSubmission(expected, change(expected.dump.slice()));
  const findings = await checkSubmission(expected, submission, "place", registryOf([zab]));
  return buildReport(findings, await computeVersions(zab), "http://127.0.0.1:8787");
}

async function hashReport(sha256: string): Promise<Report> {
  const findings = await checkSubmission(
    await expectedOfD(),
    { kind: "hash", sha256 },
    "place",
    registryOf([zab]),
  );
  return buildReport(findings, await computeVersions(zab), "http://x");
}

/** Overwrites the five-byte payload `zab-0` in scenario D with the start of `text`. */
export function withPayload(text: string): (dump: Uint8Array) => Uint8Array {
  return (dump) => {
    const bytes = new TextEncoder().encode(text);
    dump.set(bytes.subarray(0, 5), 57);
    return dump;
  };
}

const { progress: _, ...withoutProgress } = JSON.parse(
  FIXTURES["fixtures/zab/no-commit/report.json"],
);

/** An ordinary mismatch. exam_dump_facts.node.test.ts covers reports with a `progress` line. */
export const mismatch: Report = reportSchema.parse(withoutProgress);

export function caseOf(name: string, outcome: Case["outcome"], rest: Partial<Case> = {}): Case {
  return {
    name,
    outcome,
    command: `./program ${name}`,
    report: null,
    trouble: null,
    note: null,
    seconds: null,
    ...rest,
  };
}

export function runFailure(kind: RunFailure["kind"], message: string, stderr = ""): RunFailure {
  return { kind, message, stderr };
}

export function examOf(cases: Case[], rest: Partial<Exam> = {}): Exam {
  const count = (outcome: Case["outcome"]): number =>
    cases.filter((testCase) => testCase.outcome === outcome).length;
  return examSchema.parse({
    program: "./program",
    lab: "zab",
    suite: "published",
    cases,
    totals: {
      passed: count("passed"),
      failed: count("failed"),
      trouble: count("trouble"),
      known_failing: count("known-failing"),
      unexpectedly_passed: count("unexpectedly-passed"),
    },
    not_run: 0,
    stale_entries: [],
    score: null,
    conclusion: null,
    lacks: [],
    artifact: "bin/the program",
    versions: mismatch.versions,
    ...rest,
  });
}

export async function examWithEveryOutcome(): Promise<Exam> {
  const match = await reportOn((dump) => dump);
  return examOf(
    [
      caseOf("zab/A", "passed", { report: match, seconds: 0.25 }),
      caseOf("zab/B", "failed", { report: mismatch, seconds: 1.5 }),
      caseOf("zab/C", "trouble", {
        trouble: runFailure("crashed", "the program was killed by SIGSEGV", "panic\n  at main\n"),
        seconds: 0,
      }),
      caseOf("zab/D", "known-failing", { report: mismatch, note: "it is listed as known to fail" }),
      caseOf("zab/E", "unexpectedly-passed", { report: match, note: "it is listed, and passes" }),
      caseOf("zab/F", "failed", { report: await hashReport("0".repeat(64)) }),
      caseOf("zab/short", "failed", { report: await reportOn((dump) => dump.subarray(0, 60)) }),
    ],
    { stale_entries: ["zab/Z"] },
  );
}

export async function hostileExam(): Promise<Exam> {
  const payload = await reportOn(withPayload("|`<\u0000\n"));
  const trailing = await reportOn((dump) => {
    const tail = new TextEncoder().encode("\n::error::x");
    const bytes = new Uint8Array(dump.length + tail.length);
    bytes.set(dump);
    bytes.set(tail, dump.length);
    return bytes;
  });
  const forged = structuredClone(payload);
  Object.assign(forged.first_divergence ?? {}, { field: HOSTILE_LINES, actual_value: HOSTILE });
  forged.scenario = HOSTILE;
  const evil = {
    command: `./program ${HOSTILE_LINES}`,
    note: HOSTILE_LINES,
  };
  const match = await reportOn((dump) => dump);
  return examOf(
    [
      caseOf(`1 ${HOSTILE_LINES}`, "passed", { ...evil, report: match }),
      caseOf(`2 ${HOSTILE_LINES}`, "failed", { ...evil, report: payload }),
      caseOf(`3 ${HOSTILE_LINES}`, "failed", { ...evil, report: trailing }),
      caseOf(`4 ${HOSTILE_LINES}`, "failed", { ...evil, report: forged }),
      caseOf(`5 ${HOSTILE_LINES}`, "trouble", {
        ...evil,
        trouble: runFailure("bad-output", HOSTILE_LINES, HOSTILE_LINES.repeat(9)),
      }),
      caseOf(`6 ${HOSTILE_LINES}`, "known-failing", { ...evil, report: payload }),
      caseOf(`7 ${HOSTILE_LINES}`, "unexpectedly-passed", { ...evil, report: match }),
      caseOf(HOSTILE, "failed", evil),
      caseOf("", "failed", { report: payload }),
    ],
    { program: HOSTILE_LINES, suite: HOSTILE_LINES, stale_entries: [HOSTILE_LINES] },
  );
}

/** An exam with `number` mismatches and as many run failures. */
export function examWithFailures(number: number): Exam {
  return examOf(
    Array.from({ length: number }, (_, i) => [
      caseOf(`zab/bad-${i}`, "failed", { report: mismatch }),
      caseOf(`zab/gone-${i}`, "trouble", { trouble: runFailure("timed-out", "it took too long") }),
    ]).flat(),
  );
}

export const EXAMS: readonly (readonly [string, () => Promise<Exam>])[] = [
  ["one case of every outcome", examWithEveryOutcome],
  ["hostile content", hostileExam],
  ["no case", async () => examOf([])],
  ["one case that passed", async () => examOf([caseOf("zab/A", "passed")])],
  ["thirty cases that did not pass", async () => examWithFailures(15)],
];
