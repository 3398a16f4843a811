import { expect, test } from "vitest";
import { expectedHashIn } from "../../../src/exam/curl_job/posted_executions.ts";
import { PostedSuite } from "../../../src/exam/curl_job/posted_suite.ts";
import {
  classifyLargeRun,
  decideSuite,
  EMPTY_TALLY,
} from "../../../src/exam/verdict/decide_suite.ts";
import { postedExecution } from "../curl_job/played_job.ts";

/** Checks that no shortcut or exemption in the verdict lets a wrong program pass. */

const HASH = "ab".repeat(32);

test.each([
  [{}, true],
  [{ code: 1 }, false],
  [{ code: 139 }, false],
  [{ stderr: "kv.cc:8:1: runtime error: overflow\n" }, false],
  [{ stdout: `${HASH}\n` }, false],
  [{ stdout: `${HASH.slice(0, -1)}c` }, false],
  [{ stdout: `c${HASH.slice(1)}` }, false],
  [{ stdout: HASH.slice(0, -1) }, false],
])(
  "the fast path accepts the expected hash only from a clean run: %j gives %s",
  (change, passes) => {
    const executions = new Map([["0.hash", postedExecution({ stdout: HASH, ...change })]]);
    const posted = new PostedSuite(
      { program: "P", executions, files: new Map(), notes: new Map() },
      true,
    );
    expect(expectedHashIn(posted, 0, HASH) !== null).toBe(passes);
  },
);

test.each([
  [[], "passed"],
  [["digests"], "trouble"],
])("if %j is required, a case with skipped digests has the outcome %s", (required, outcome) => {
  const given = { kind: "given", sha256: HASH, isExpected: true };
  const cases = [given, { kind: "skipped", why: "too long" }].map((digests) => ({
    required: "hash",
    hash: given,
    digests,
  }));
  const { verdicts } = decideSuite(cases, { ...EMPTY_TALLY, required });
  expect(verdicts.map((verdict) => verdict.outcome)).toEqual(["passed", outcome]);
});

const failing = (kind: string) => ({ trouble: { kind } });

test.each([
  [null, "not-run"],
  [{ trouble: null }, "compared"],
  [failing("crashed"), "compared"],
  [failing("bad-output"), "compared"],
  [failing("refused"), "refused"],
  [failing("timed-out"), "compared"],
  [
    { ...failing("refused"), cross: { failures: [failing("crashed")], differences: [] } },
    "compared",
  ],
  [
    { ...failing("refused"), cross: { failures: [failing("timed-out")], differences: [] } },
    "compared",
  ],
  [{ ...failing("refused"), cross: { failures: [], differences: [{}] } }, "compared"],
])("the large run with %j counts as %s", (result, expected) => {
  expect(classifyLargeRun(result)).toBe(expected);
});
