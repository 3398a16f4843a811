import { readFileSync } from "node:fs";
import { join } from "node:path";
import AjvDraft04 from "ajv-draft-04";
import addFormats from "ajv-formats";
import { expect, test } from "vitest";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { caseOf, EXAMS, examOf, examWithEveryOutcome } from "../exams.ts";

/** These tests need Node: ajv generates code, which workerd doesn't allow. */

// One pattern in the schema has a stray bracket, which is only valid in a RegExp without `u`.
const ajv = new AjvDraft04({ allErrors: true, strict: false, unicodeRegExp: false });
addFormats(ajv);
const SCHEMA = join(import.meta.dirname, "../../../fixtures/sarif-2.1.0-rtm.5.json");
const validate = ajv.compile(JSON.parse(readFileSync(SCHEMA, "utf8")));

test.each(EXAMS)("the SARIF log of %s is valid SARIF 2.1.0", async (_, make) => {
  validate(JSON.parse(REPORT_FORMATS.sarif.render(await make())));
  expect(validate.errors).toBeNull();
});

test("the SARIF log of an exam without a file is valid", async () => {
  validate(
    JSON.parse(REPORT_FORMATS.sarif.render({ ...(await examWithEveryOutcome()), artifact: null })),
  );
  expect(validate.errors).toBeNull();
});

test.each([
  ["a version that is not 2.1.0", (log: { version: string }) => (log.version = "2.0.0")],
  ["a property of our own", (log: { own?: number }) => (log.own = 1)],
  [
    "an artifact that is no URI reference",
    (log: { runs: { results: { locations: unknown[] }[] }[] }) =>
      log.runs[0]?.results[0]?.locations.push({
        physicalLocation: { artifactLocation: { uri: "a b" } },
      }),
  ],
])("the schema rejects %s", async (_, damage) => {
  const log = JSON.parse(REPORT_FORMATS.sarif.render(await examWithEveryOutcome()));
  damage(log);
  expect(validate(log)).toBe(false);
});

test.each([
  [25_000, undefined],
  [25_002, "2 more results left out"],
])(
  "of %i results, a run keeps as many as GitHub accepts",
  { tags: "integration" },
  (length, note) => {
    const cases = Array.from({ length }, (_, i) => caseOf(`zab/${i}`, "unexpectedly-passed"));
    const [{ results, invocations }] = JSON.parse(REPORT_FORMATS.sarif.render(examOf(cases))).runs;
    expect(results).toHaveLength(25_000);
    expect(/\d+ more results left out/.exec(JSON.stringify(invocations))?.[0]).toBe(note);
  },
);
