/** The messages that `npm run generate` prints when hashes change. */

import { globSync } from "node:fs";
import { joinList } from "../../src/base/text/lists.ts";
import { plural } from "../../src/base/text/plural.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

export const ACCEPT = "accept-new-hashes";
const NAMED_SCENARIOS = 5;

/** `changed` maps each lab to the ids of the scenarios whose hashes would change. */
export function describeRefusal(changed: ReadonlyMap<string, readonly string[]>): string {
  const lines = [...changed].map(([lab, ids]) => {
    const others = ids.length - NAMED_SCENARIOS;
    const named = others > 0 ? [...ids.slice(0, NAMED_SCENARIOS), `${others} more`] : ids;
    return `${lab}: the released hashes of ${plural(ids.length, "scenario")} would change: ${joinList(named)}.`;
  });
  return `${lines.join("\n")}
Nothing was written. If you didn't mean to change the specification, the simulation or the layout has a bug.
To accept the new hashes in a fork, run: npm run generate -- ${[...changed.keys()].join(" ")} --${ACCEPT}`;
}

/** Lists the files that a maintainer must supply for a lab with new hashes. */
export function describeRemainingWork(lab: string): string {
  // Omit rare.tsv and fixed.tsv, which contain no hashes.
  const tables = globSync(`fixtures/${lab}/*.tsv`, { cwd: PROJECT_ROOT }).filter(
    (file) => !/\/(rare|fixed)\.tsv$/.test(file),
  );
  const fixtures = [...tables.sort(), `fixtures/${lab}/*/dump.hex`];
  return `${lab} has new hashes. These fixtures check the oracle, so they must come from a port that follows the new rules:
${fixtures.map((file) => `  ${file}`).join("\n")}
fixtures/README.md describes them. Then run npm run generate again to update their golden reports.
Also rewrite docs/specification/${lab}.md, and give it a new version under \`specification\` in src/labs/${lab}/index.ts.`;
}
