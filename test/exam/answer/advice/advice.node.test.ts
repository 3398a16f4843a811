import { describe, expect, test } from "vitest";
import { expected } from "../../../../src/engine/expected.ts";
import { verify } from "../../../../src/engine/verify.ts";
import { renderExamText } from "../../../../src/exam/text/exam_text.ts";
import { kv } from "../../../../src/labs/kv/index.ts";
import { REGISTRY } from "../../../../src/labs/registry.ts";
import { renderText } from "../../../../src/report/text.ts";
import { published } from "../../../support/scenarios.ts";
import { applyEntry, runStore } from "../../../support/simple_store.ts";
import { examineProgram } from "../../store_job.ts";
import { expectSameAdvice, expectSameAdviceInExam } from "../advice_law.ts";
import { examByJob } from "../drawn_ports.ts";

const A = "--seed 42 --ops 500 --keys 32 --scenario default";
const COMMIT_INDEX = 8;

const KEEPS_VALUE = {
  apply: (state, key, value) =>
    applyEntry(state, key, value === null ? null : (state.get(key) ?? value)),
};
const IGNORES_DEL = { apply: (state, key, value) => value !== null && state.set(key, value) };
const COMMITS_LESS = {
  dump: (dump: Buffer) => dump.fill(dump[COMMIT_INDEX] - 9, COMMIT_INDEX, COMMIT_INDEX + 1),
};

async function reportOnStore(porting) {
  const dump = new Uint8Array(runStore({ has: ["dump"], porting }, `${A} --dump`).stdout);
  return verify(await expected(published(kv, "A")), dump, { registry: REGISTRY, until: "bugs" });
}

describe("every short format gives the text's advice", () => {
  test("an origin's check, unless the scenario is a guess", async () => {
    const report = await reportOnStore(KEEPS_VALUE);
    expect(expectSameAdvice(report)).toEqual({ named: report.origin.check, guessed: [] });
  });

  test("no check beside a cause of the whole dump", async () => {
    const report = await reportOnStore(IGNORES_DEL);
    expect(report.origin.check).toHaveLength(1);
    expect(expectSameAdvice(report).named).not.toContain(report.origin.check[0]);
  });

  test("a row's advice, unless the dump may be from another run", async () => {
    const { named, guessed } = expectSameAdvice(await reportOnStore(COMMITS_LESS));
    expect([named.length, guessed.length]).toEqual([1, 0]);
  });

  test("an origin's check on an exam's shown case", async () => {
    const program = (line: string) => runStore({ has: ["dump"], porting: KEEPS_VALUE }, line);
    const { exam } = await examineProgram(kv, program, { suite: kv.suites[0] });
    expect(expectSameAdviceInExam(exam)).toEqual(exam.cases[0].report.origin.check);
  });

  test("no advice beside an exam's lead", async () => {
    const port = { rules: "assay", mistake: "an impossible state", outputs: ["dump"] };
    const exam = await examByJob(port);
    expect(exam.totals.failed).toBe(1);
    expect(expectSameAdviceInExam(exam)).toEqual([]);
  });
});

describe('"cause not found"', () => {
  const NOT_FOUND = /^ *cause +not found/m;

  test("moves to the details beside an origin's check", async () => {
    const report = await reportOnStore(KEEPS_VALUE);
    expect(renderText(report)).not.toMatch(NOT_FOUND);
    expect(renderText(report, undefined, true)).toMatch(NOT_FOUND);
  });

  test("stays beside an origin without a check", async () => {
    const report = await reportOnStore(KEEPS_VALUE);
    expect(renderText({ ...report, origin: { ...report.origin, check: [] } })).toMatch(NOT_FOUND);
  });

  test("moves to the details in an exam without a lead, too", async () => {
    const program = (line: string) => runStore({ has: ["dump"], porting: KEEPS_VALUE }, line);
    const { exam } = await examineProgram(kv, program, { suite: kv.suites[0] });
    const leadless = { ...exam, conclusion: { ...exam.conclusion, first_fault: undefined } };
    expect(renderExamText(leadless)).not.toMatch(NOT_FOUND);
    expect(renderExamText(leadless, { isDetailed: true })).toMatch(NOT_FOUND);
  });
});
