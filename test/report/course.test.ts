import { expect, test } from "vitest";
import { afterStep } from "../../src/labs/define.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { courseMarksOfProgram, differenceOf, isBeyondCourse } from "../../src/labs/parts/course.ts";
import type { Cause } from "../../src/report/cause.ts";
import { mayFollowCourse } from "../../src/report/course/may_follow_course.ts";
import { plainCause } from "../../src/report/report_summary.ts";
import type { FindingDocument } from "../../src/report/schema.ts";
import { published } from "../support/scenarios.ts";

const [zab, kv] = [findLab("zab"), findLab("kv")];
const FOUND: Cause = { ...plainCause("a", "A", "reproduces"), bug: "a", kind: "protocol" };

test.each<[string, Partial<Cause> | null, boolean]>([
  ["no cause", null, true],
  ["a forbidden bug that was found", {}, false],
  ["a forbidden bug that is only likely", { isOnly: false }, true],
  ["a forbidden bug that explains a part", { certainty: "consistent" }, true],
  ["a proven mutation", { bug: null, certainty: "proven" }, true],
  ["a proven rule of the course", { difference: "taught", certainty: "proven" }, true],
  ["a pair of bugs", { findings: [{ with: "b" } as FindingDocument] }, true],
  ["a likely fault of the encoding", { kind: "encoding", isOnly: false }, false],
  ["the state of another tick", { id: "wrong-step", kind: "transport" }, true],
])(
  "with %s, a mismatch gets the course caveat only if the course doesn't determine the dump",
  (_, cause, expected) => {
    const causes = cause === null ? [] : [{ ...FOUND, ...cause }];
    expect(mayFollowCourse({ beyond_course: true }, causes)).toBe(expected);
    expect(mayFollowCourse({}, causes)).toBe(false);
  },
);

test("the course determines the published dumps, kv dumps with published flags, and healed followers", () => {
  const flags = { seed: "5", ops: "9", keys: "2", workload: "partition" };
  const ofKv = (more = {}) => kv.scenario(new Map(Object.entries({ ...flags, ...more })));
  expect([published(zab, "A"), ofKv(), ofKv({ replica: "3" })].some(isBeyondCourse)).toBe(false);
  const others = [
    published(zab, "B03"),
    afterStep(published(zab, "A"), "5"),
    ofKv({ replica: "3", cut_until: "9" }),
    afterStep(ofKv({ replica: "3" }), "5"),
  ];
  expect(others.every(isBeyondCourse)).toBe(true);
});

test("has_published_hashes needs every published hash, and one wrong hash removes the course caveat", () => {
  const all = zab.scenarios.map(({ id }) => ({
    scenario: id,
    agrees: true,
    isBeyondCourse: false,
  }));
  expect(courseMarksOfProgram(zab, all)).toEqual({
    beyond_course: true,
    has_published_hashes: true,
  });
  expect(courseMarksOfProgram(zab, all.slice(1))).toEqual({ beyond_course: true });
  expect(
    courseMarksOfProgram(
      zab,
      all.map((result, i) => ({ ...result, agrees: i > 0 })),
    ),
  ).toEqual({});
});

test.each([
  ["delay-by-tick", "taught"],
  ["vigna-constant", "open"],
  ["no-vote-reply", undefined],
  ["peers-descending", undefined],
])(
  "%s counts as a difference, not a bug, only if the course and its hashes allow it",
  (id, expected) => {
    expect(differenceOf(zab, ...zab.bugs.filter((bug) => bug.id === id))).toBe(expected);
  },
);

test.each(LABS)("every invariant in $id's course.may_break exists", (lab) => {
  const ids = [...lab.invariants, ...(lab.dump_invariants ?? [])].map(({ id }) => id);
  expect(lab.course?.may_break.filter((id) => !ids.includes(id))).toEqual([]);
});
