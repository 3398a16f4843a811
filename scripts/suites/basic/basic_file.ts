import { dirname, join } from "node:path";
import { readMutationTable } from "../../../src/build/build_mutants.ts";
import { instantiateScenario } from "../../../src/labs/define.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { mutationsOf } from "../../../src/labs/mutations/index.ts";
import { mutationKey } from "../../../src/labs/parts/mutation_table.ts";
import type { MutationScoreData } from "../../../src/labs/parts/suite_data.ts";
import { MutationRunner } from "../../mutants/mutation_runner.ts";
import { ambiguousScenarios } from "../bug_kills.ts";
import {
  type FoundSuite,
  killsOfScenarios,
  queryOf,
  serializeKills,
  serializeSuite,
  writeData,
} from "../suite_files.ts";

export function basicFileBeside(suiteFile: string): string {
  return join(dirname(suiteFile), "basic.json");
}

export async function writeBasic(file: string, lab: Lab, suite: FoundSuite): Promise<void> {
  writeData(file, {
    ...serializeSuite(suite),
    kills: serializeKills(killsOfScenarios(lab, suite.scenarios)),
    ambiguous: (await ambiguousScenarios(lab, suite.scenarios)).join(" "),
    mutation: await measureScore(lab, suite),
  });
}

/**
 * Scores the suite on the same mutations as the other suites. Returns null if they haven't been
 * classified.
 */
async function measureScore(
  lab: Lab,
  { scenarios }: FoundSuite,
): Promise<MutationScoreData | null> {
  const mutations = await mutationsOf(lab);
  const table = readMutationTable(lab.id);
  if (mutations === null || table === null) return null;
  const keys = new Set(table.classes.flatMap(({ members }) => members));
  const seen = (await mutations.describe()).filter(({ id }) => keys.has(mutationKey(id)));
  const runners = scenarios.map(
    (listed) => new MutationRunner(instantiateScenario(lab, listed), mutations),
  );
  const wrongDumps = runners.map((runner) =>
    seen.filter(({ number }) => runner.hasWrongDump(number)),
  );
  const byDump = new Set(wrongDumps.flat());
  const byDigests = seen.filter(
    (mutation) =>
      byDump.has(mutation) ||
      runners.some((runner) => runner.outcomeOf(mutation.number) === "digests"),
  );
  const counts = scenarios.map(({ id }, i) => [id, wrongDumps[i]?.length ?? 0] as const);
  return {
    tried: mutations.count,
    seen: seen.length,
    random: table.random,
    shown: { basic: `${byDump.size} ${byDigests.length}` },
    by_scenario: queryOf(Object.fromEntries(counts)),
  };
}
