import { expect, test } from "vitest";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { examByJob } from "./drawn_ports.ts";

test("the log shows the case that its wrong event is from, even if another was rebuilt", async () => {
  const exam = await examByJob({
    rules: "several of the course",
    mistake: "none",
    outputs: ["events"],
  });
  const { first_fault } = exam.conclusion;
  const other = exam.cases.find(
    ({ name, outcome }) => outcome === "failed" && name !== first_fault.case,
  );
  const rebuilt = { first_divergence: null, violations: [], size_bytes: 1 };
  const cases = exam.cases.map((testCase) => ({
    ...testCase,
    report: { ...testCase.report, rebuilt: testCase === other ? rebuilt : undefined },
  }));
  expect(chooseAnswer({ ...exam, cases })).toMatchObject({
    leadKind: "event",
    shownCase: first_fault.case,
  });
});
