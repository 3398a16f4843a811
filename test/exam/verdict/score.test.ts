import { describe, expect, test } from "vitest";
import { scoreSchema } from "../../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { type ScenarioVerdict, scoreVerdicts } from "../../../src/exam/verdict/check_suite.ts";
import { scoreLine, verdictsOf } from "../../../src/exam/verdict/score.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Suite } from "../../../src/labs/parts/suite.ts";
import { caseOf, examOf } from "../exams.ts";

const [lab] = LABS;
const [published] = lab.suites;
const HASH = "0".repeat(64);

const verdicts = (suite: Suite, of: (id: string) => ScenarioVerdict) =>
  new Map(suite.scenarios.map(({ id }) => [id, of(id)]));
const score = (suite: Suite, of: (id: string) => ScenarioVerdict) =>
  scoreVerdicts(suite, lab.bugs, verdicts(suite, of), HASH);

describe("a score", () => {
  test.each(LABS.flatMap((scoredLab) => scoredLab.suites.map((suite) => ({ scoredLab, suite }))))(
    "of a passed suite rules out all bugs that the suite detects",
    ({ scoredLab, suite }) => {
      const passed = verdicts(suite, () => "passed");
      const { bugs } = scoreSchema.parse(scoreVerdicts(suite, scoredLab.bugs, passed, HASH));
      for (const {
        kind,
        ruled_out,
        possible,
        unobservable: _,
        not_forbidden: _ids,
        ...totals
      } of bugs) {
        const known = scoredLab.bugs.filter((bug) => bug.kind === kind && bug.is_observable);
        // Recompute the result naively: a bug is ruled out if each of its rows in `kills` has a
        // character other than a dot.
        const dead = known.filter(({ id }) => suite.kills[id]?.every((row) => /[^.]/.test(row)));
        expect(ruled_out).toEqual(dead.map(({ id }) => id));
        expect([...ruled_out, ...possible].sort()).toEqual(known.map(({ id }) => id).sort());
        expect(totals).toEqual({
          known_total: known.length,
          ruled_out_total: ruled_out.length,
          possible_total: possible.length,
        });
      }
    },
  );

  test("without a pass rules out nothing", () => {
    for (const verdict of ["failed", "missing"] as const) {
      for (const { ruled_out_total } of score(published, () => verdict).bugs) {
        expect(ruled_out_total).toBe(0);
      }
    }
  });

  test("counts passed, failed and missing scenarios", () => {
    const some = score(published, (id) =>
      id === "A" ? "passed" : id === "B" ? "failed" : "missing",
    );
    expect(some.scenarios).toEqual({ total: 6, passed: 1, failed: 1, missing: 4 });
    expect(scoreVerdicts(published, lab.bugs, new Map(), HASH).scenarios.missing).toBe(6);
  });

  test("counts a known failure as failed, and a run failure as missing", () => {
    const cases = [
      caseOf("zab/A", "passed"),
      caseOf("zab/B", "failed"),
      caseOf("zab/C", "trouble"),
      caseOf("zab/D", "known-failing"),
      caseOf("zab/E", "unexpectedly-passed"),
    ];
    expect([...verdictsOf("zab", published, cases)]).toEqual([
      ["A", "passed"],
      ["B", "failed"],
      ["C", "missing"],
      ["D", "failed"],
      ["E", "passed"],
      ["F", "not-asked"],
    ]);
  });

  test("of a part of a suite only counts that part", () => {
    const cases = [caseOf("zab/A", "trouble"), caseOf("zab/B", "passed")];
    const verdictsOfPart = verdictsOf("zab", published, cases);
    const part = scoreVerdicts(published, lab.bugs, verdictsOfPart, HASH);
    expect(part.scenarios).toEqual({ total: 6, passed: 1, failed: 0, missing: 1, not_asked: 4 });
    expect(scoreLine(part)).toEqual([
      expect.stringMatching(/^Passing 1 of 6 scenarios in the published suite rules out /),
    ]);
  });
});

test("the score says which bugs no scenario can rule out", () => {
  const raft = findLab("raft");
  const suite = raft.suites.find(({ id }) => id === "thorough") as Suite;
  const passes = new Map(suite.scenarios.map(({ id }) => [id, "passed"] as const));
  const all = scoreVerdicts(suite, raft.bugs, passes, HASH);
  const hidden = raft.bugs.filter(({ is_observable }) => !is_observable).map(({ id }) => id);
  expect(all.bugs.flatMap(({ unobservable = [] }) => unobservable)).toEqual(hidden);
  expect(scoreLine(all)).toEqual([
    "Passing the thorough suite rules out 52 of the 55 known bugs that the course forbids (3 aren't caught by any known scenario), assuming you otherwise follow Assay's specification.",
  ]);
});

describe("an exam says which bugs its passes rule out", () => {
  const known = score(published, () => "passed");
  const exam = examOf([caseOf("zab/A", "passed")], { score: known });
  const [line = ""] = scoreLine(known);

  test("in one line, without the remaining bugs", () => {
    expect(scoreLine(known)).toEqual([
      "Passing the published suite rules out 22 of the 33 known bugs that the course forbids, assuming you otherwise follow Assay's specification.",
    ]);
    expect(REPORT_FORMATS.text.render(exam)).not.toContain("possible");
  });

  test.each([
    ["text", (shown: string) => `${shown}\n`],
    ["markdown", (shown: string) => `${shown}\n`],
    ["tap", (shown: string) => `# ${shown}\n`],
  ] as const)("as %s", (format, shown) => {
    expect(REPORT_FORMATS[format].render(exam)).toContain(shown(line));
  });

  test("only if it has a score", () => {
    const rendered = REPORT_FORMATS.text.render(examOf([caseOf("zab/A", "passed")]));
    expect(rendered).not.toContain("known bugs");
  });
});
