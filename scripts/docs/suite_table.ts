import { scoreVerdicts } from "../../src/diagnose/check/check_suite.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Suite } from "../../src/labs/parts/suite.ts";
import { countKnownBugs, scoreDocument } from "../../src/report/exam/score.ts";
import { code, table } from "./reference.ts";

/** The known bugs that a pass of the whole suite rules out, counted as in an exam's log. */
export function knownBugsRuledOut(lab: Lab, suite: Suite): { ruledOut: number; all: number } {
  const verdicts = new Map(suite.scenarios.map(({ id }) => [id, "passed"] as const));
  return countKnownBugs(scoreDocument(scoreVerdicts(suite, lab.bugs, verdicts), ""));
}

function formatBugScore(lab: Lab, suite: Suite): string {
  const { ruledOut, all } = knownBugsRuledOut(lab, suite);
  return `${ruledOut}/${all}`;
}

/** The mutation scores of a suite, with the total. */
function formatMutationScores({ mutation }: Suite): [string, string] {
  if (mutation === null) return ["not tried", "not tried"];
  const { by_dump, by_listing, seen } = mutation;
  return [`${by_dump}/${seen}`, `${by_listing}/${seen}`];
}

/** A table for docs/reference/suites.md: what each suite reveals, by lab. */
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
        ...formatMutationScores(suite),
      ]),
    ),
  );
}
