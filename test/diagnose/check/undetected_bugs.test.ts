import { expect, test } from "vitest";
import { bugsUndetectedBy } from "../../../src/diagnose/check/undetected_bugs.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { LABS } from "../../../src/labs/index.ts";

test.each(LABS)(
  "the suggested next scenario of $id catches as many undetected bugs as claimed",
  (lab) => {
    const unseenIn = (id = "") => bugsUndetectedBy(scenarioById(lab, id));
    const first = unseenIn("A");
    const left = unseenIn(first?.next?.scenario)?.bugs ?? [];
    expect(first?.bugs.filter((bug) => !left.includes(bug))).toHaveLength(first?.next?.sees ?? -1);
  },
);
