import { NO_SETTINGS } from "../../src/exam/executions/capabilities.ts";
import { followsOnlyCourse } from "../../src/exam/plan/plan_suite.ts";
import { scoreVerdicts } from "../../src/exam/verdict/check_suite.ts";
import { countKnownBugs } from "../../src/exam/verdict/score.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Suite } from "../../src/labs/parts/suite.ts";
import { code, table } from "./reference.ts";

/** Counts the known bugs that passing the whole suite rules out, as an exam's log does. */
export function knownBugsRuledOut(lab: Lab, suite: Suite): { ruledOut: number; all: number } {
  const verdicts = new Map(suite.scenarios.map(({ id }) => [id, "passed"] as const));
  return countKnownBugs(scoreVerdicts(suite, lab.bugs, verdicts, ""));
}

function formatBugScore(lab: Lab, suite: Suite): string {
  const { ruledOut, all } = knownBugsRuledOut(lab, suite);
  return `${ruledOut}/${all}`;
}

/** Mutations caught without and with `--digests`, each as `caught/total`. */
function formatMutationScores(lab: Lab, suite: Suite): [string, string] {
  const { mutation } = suite;
  if (mutation === null) return ["not tried", "not tried"];
  const { by_dump, by_listing, seen } = mutation;
  const condition = followsOnlyCourse(lab, suite, NO_SETTINGS)
    ? ` with ${code("--require digests")}`
    : "";
  return [`${by_dump}/${seen}`, `${by_listing}/${seen}${condition}`];
}

/** The table in docs/reference/suites.md that shows what each suite catches. */
export function suiteTable(): string {
  return table(
    [
      "lab",
      "suite",
      "scenarios",
      "known bugs caught",
      "mutations caught",
      "mutations caught with `--digests`",
    ],
    LABS.flatMap((lab) =>
      lab.suites.map((suite) => [
        lab.id,
        code(suite.id),
        String(suite.scenarios.length),
        formatBugScore(lab, suite),
        ...formatMutationScores(lab, suite),
      ]),
    ),
  );
}
