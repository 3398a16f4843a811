import { sha256Hex } from "../../base/sha256.ts";
import { finished } from "../../base/work.ts";
import { runScenarioSync, toExpected } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { SkippedSearch } from "../dump/budget.ts";
import { Suspects } from "../dump/suspects.ts";
import { hypothesesOf } from "../hypotheses/hypotheses.ts";
import { formatIndex, type IndexEntry, type IndexHeader, type SearchExtent } from "./index_file.ts";
import { computeIndexFingerprint, numberingOf } from "./numbering.ts";

/** Builds a suite scenario's index file by running the cause search and hashing each dump. */
export async function makeIndex(scenario: Scenario): Promise<string> {
  const correct = runScenarioSync(scenario);
  const suspects = new Suspects(await toExpected(scenario, correct.dump()));
  // These calls share one budget, so they must be in the same order as in the search.
  const bugs = [finished(suspects.encodings()), finished(suspects.protocols())];
  const related = finished(suspects.relatedDumps());
  const near = finished(suspects.neighbours());
  const all = finished(suspects.states());

  const hashes = new Map<string, string | null>();
  for (const suspect of bugs.flatMap((kind) => kind.suspects)) {
    hashes.set(`bug:${suspect.bugs[0]?.id}/${suspect.variant}`, await sha256Hex(suspect.bytes));
  }
  const { changes } = await hypothesesOf(scenario.lab);
  for (const hypothesis of changes)
    hashes.set(hypothesis.id, await suspects.changed.hashOf(hypothesis, correct));

  const { hypotheses } = await numberingOf(scenario.lab);
  const commands = scenario.relatives().map(({ what, scenario }) => what + scenario.command);
  const scenarios = await byHash(related.suspects, (relatedDump) =>
    commands.indexOf(relatedDump.what + relatedDump.scenario.command),
  );
  const nearSteps = await byHash(near.suspects, ({ step }) => step + 1);
  const allSteps = await byHash(all.suspects, ({ step }) => step + 1);
  const entries = new Map<string, IndexEntry>();
  for (const [number, { id }] of hypotheses.entries()) {
    const sha256 = hashes.get(id);
    if (!sha256) continue;
    const numbers = [...(entries.get(sha256)?.[0] ?? []), number];
    entries.set(sha256, [numbers, scenarios(sha256), nearSteps(sha256), allSteps(sha256)]);
  }
  const skippedBugs = bugs.flatMap(({ leftOut }) => leftOut);
  const mutations = changes.reduce((sum, hypothesis) => sum + hypothesis.changes, 0);
  const header: IndexHeader = [
    await computeIndexFingerprint(scenario),
    extent(suspects.triedBugs.size, skippedBugs),
    extent(related.suspects.length, related.leftOut),
    extent(near.suspects.length, near.leftOut),
    extent(all.suspects.length, all.leftOut),
    extent(mutations, []),
  ];
  return formatIndex(header, entries);
}

function extent(tried: number, leftOut: readonly SkippedSearch[]): SearchExtent {
  return [tried, leftOut.map(({ what, why }) => [what, why])];
}

/** Returns a function that lists the numbers of the dumps with a given hash. */
async function byHash<T extends { readonly bytes: Uint8Array }>(
  dumps: readonly T[],
  numberOf: (dump: T) => number,
): Promise<(sha256: string) => number[]> {
  const hashes = await Promise.all(dumps.map(({ bytes }) => sha256Hex(bytes)));
  const groups = Map.groupBy(dumps, (_, i) => hashes[i]);
  return (sha256) => groups.get(sha256)?.map(numberOf) ?? [];
}
