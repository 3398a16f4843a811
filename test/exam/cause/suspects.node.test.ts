import { describe, expect, test } from "vitest";
import { loadAutoSuite } from "../../../src/exam/plan/auto_suite.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { afterStep, scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { compareByCut } from "../../../src/labs/healed.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { isFixedByCourse } from "../../../src/labs/parts/course.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { quickIf } from "../../support/deep.ts";
import { buggyProgram } from "../buggy_program.ts";
import { examineProgram } from "../store_job.ts";

/** The suspects and caveats in an exam's log must be consistent with the runs that failed. */

const store = (flags: string) => scenarioOfFlags(kv, `--seed 1 --ops 40 --keys 8 ${flags}`);

function withBug(lab, id: string, outputs: "hashes only" | "all outputs") {
  const bug = lab.bugs.find((known) => known.id === id);
  return buggyProgram(lab, bug, outputs);
}

describe.each(["hashes only", "all outputs"] as const)("a store with %s", (outputs) => {
  const findFirstFault = async (bug: string) => {
    const suite = await loadAutoSuite(kv);
    const { exam } = await examineProgram(kv, withBug(kv, bug, outputs), { suite });
    return exam.conclusion.first_fault;
  };

  test(
    "that also fails without a cut gets its finding from such a run",
    quickIf(outputs === "hashes only"),
    async () => {
      const { command } = await findFirstFault("del-ignored");
      expect(command).toContain("--scenario default");
    },
  );

  test(
    "that fails only with a cut gets its finding from such a run",
    quickIf(outputs === "hashes only"),
    async () => {
      const { command } = await findFirstFault("heal-forgotten");
      expect(command).toContain("--scenario partition");
    },
  );
});

test("kv runs without a cut or extra flags sort first, and ZAB runs aren't reordered", () => {
  const runs = ["partition", "default --replica 2", "default"].map((flags) =>
    store(`--scenario ${flags}`),
  );
  expect(runs.toSorted(compareByCut)).toEqual(runs.toReversed());
  expect(compareByCut(scenarioById(zab, "K03"), scenarioById(zab, "A"))).toBe(0);
});

describe("a finding from another run", () => {
  test.each([
    ["del-ignored", kv, true, "The next finding comes from another run."],
    [
      "epoch-plus-two",
      zab,
      undefined,
      "The next finding comes from another run, and assumes Assay's rules. If yours differ, it may not explain this failure.",
    ],
  ])(
    "has a caveat only if the course doesn't determine that run: %s",
    async (bug, lab, isFixed, notice) => {
      const program = withBug(lab, bug, "hashes only");
      const { exam } = await examineProgram(lab, program, { suite: lab.suites[0] });
      expect(exam.conclusion.first_fault.is_fixed_by_course).toBe(isFixed);
      expect(renderExamText(exam, { isDetailed: true }).match(/^also +(.*)/m)?.[1]).toBe(notice);
    },
  );

  test.each([
    ["a store's final state", store("--scenario partition"), true],
    ["an earlier state of it", afterStep(store("--scenario default"), "3"), true],
    ["a state during a cut", afterStep(store("--scenario partition"), "20"), false],
    ["a follower", store("--scenario default --replica 2"), false],
    ["a published run", scenarioById(zab, "A"), true],
    ["an earlier state of that", afterStep(scenarioById(zab, "A"), "3"), false],
  ])("the course determines %s: $2", (_, state, isFixed) => {
    expect(isFixedByCourse(state)).toBe(isFixed);
  });
});

describe("the catalogue suite blames only the flags that a program lacks", () => {
  test.each([[["--outage"]], [["--partition"]]])("%j", async (lacking) => {
    const correct = buggyProgram(zab, undefined, "hashes only");
    const program = async (line: string) =>
      lacking.some((flag) => line.includes(flag))
        ? { code: 2, stderr: "unknown flag" }
        : correct(line);
    const suite = zab.suites.find(({ id }) => id === "catalogue");
    const { exam } = await examineProgram(zab, program, { suite });
    expect(exam.refused_flags).toEqual(lacking);
  });
});
