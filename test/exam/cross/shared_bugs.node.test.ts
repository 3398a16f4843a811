import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findDumpViolations } from "../../../src/diagnose/check/violations.ts";
import { loadAutoSuite } from "../../../src/exam/plan/auto_suite.ts";
import { findLab } from "../../../src/labs/index.ts";
import { variantsOf } from "../../../src/labs/parts/bug.ts";
import { courseMarkOfInvariant } from "../../../src/labs/parts/course.ts";
import { failingScenariosOf } from "../../../src/labs/parts/suite.ts";
import { assayFlagsOf } from "../../../src/labs/scenario_flags.ts";

test.each(["raft", "paxos", "zab"])(
  "the manual says how many of %s's known bugs the invariant check catches",
  { tags: "deep" },
  async (id) => {
    const lab = findLab(id);
    const { cases } = await loadAutoSuite(lab);
    const scenarios = cases
      .map(({ scenario }) => scenario)
      .filter((scenario) => assayFlagsOf(scenario).length === 0);
    const missed = lab.bugs
      .filter(({ course, kind }) => course === "forbidden" && kind !== "transport")
      .filter((bug) => failingScenariosOf(lab.suites[0], bug.id).always.length === 0);
    const breaksInvariant = (scenario, { kind }, variant) => {
      const run = scenario.start(kind === "protocol" ? { bugs: [variant] } : {});
      while (run.step_index < run.steps) run.step();
      return findDumpViolations(lab, run.dump(kind === "encoding" ? variant : undefined)).some(
        ({ invariant }) => !courseMarkOfInvariant(lab, invariant).course_may_break,
      );
    };
    const caught = missed.filter((bug) =>
      variantsOf(bug).every((variant) =>
        scenarios.some((scenario) => breaksInvariant(scenario, bug, variant)),
      ),
    );
    const remark = caught.every(({ kind }) => kind === "encoding")
      ? ", all in the dump's encoding"
      : "";
    expect(readFileSync("docs/reference/accuracy.md", "utf8").split("\n")).toContain(
      `| \`${id}\` | ${caught.length} of ${missed.length}${remark} |`,
    );
  },
);
