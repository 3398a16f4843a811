import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { isRuledOut, type Suite } from "../../src/labs/parts/suite.ts";
import { code, table } from "./reference.ts";

function formatBugScore(lab: Lab, suite: Suite): string {
  const known = lab.bugs.filter((bug) => bug.is_observable);
  const all = new Set(suite.scenarios.map(({ id }) => id));
  const killed = known.filter((bug) => isRuledOut(suite, bug, all)).length;
  return `${killed}/${lab.bugs.length}`;
}

/** The mutation scores of a suite, with the total. */
function formatMutationScores({ mutation }: Suite): [string, string] {
  if (mutation === null) return ["not tried", "not tried"];
  const { by_dump, by_listing, seen } = mutation;
  return [`${by_dump}/${seen}`, `${by_listing}/${seen}`];
}

/** A table for docs/diagnosis.md: what each suite reveals, by lab. */
export function suiteTable(): string {
  return table(
    ["lab", "suite", "scenarios", "known bugs", "mutations", "mutations, with `--digests`"],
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
