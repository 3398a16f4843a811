/**
 * Rebuilds a program's dump from its hash, by running the causes that a diagnosis found. A finding
 * may rest on the cause index or on other scenarios, so only the hash of the new bytes counts.
 */

import { areEqual } from "../../base/bytes.ts";
import { bytesOfHex } from "../../base/hex.ts";
import { LIMITS } from "../../base/limits.ts";
import { lightRunContext, type RunContext, workBudgetOf } from "../../base/run_context.ts";
import { instantiateScenario } from "../../labs/define.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { CauseDescription, Finding } from "../findings.ts";
import { injectedVariantsOf } from "../hypotheses/hypotheses.ts";
import { type InjectedChange, MutationRuns } from "../hypotheses/mutation_runs.ts";
import { altersBytes, applyHashingBugs } from "../transport/transports.ts";
import { firstWithHash } from "./dump_of_hash.ts";
import { runHypothesis } from "./hypothesis_dump.ts";

/**
 * Returns the dump with this hash if one of the findings produces it, or else null. Also returns
 * null if the program may have hashed something other than its dump.
 */
export async function rebuildDump(
  expected: Expected,
  sha256: string,
  findings: readonly Finding[],
  runContext: RunContext | undefined,
): Promise<Uint8Array | null> {
  if (!isRebuildable(expected.dump.length) || findings.some(({ bugs }) => bugs.some(altersBytes)))
    return null;
  const dump = await firstWithHash(
    simulateFindings(expected.scenario, findings, runContext),
    sha256,
  );
  return dump && isRebuildable(dump.length) && !isHashingMistake(expected, dump) ? dump : null;
}

export function isRebuildable(dumpBytes: number): boolean {
  return dumpBytes > 0 && dumpBytes <= LIMITS.weighed_dump_bytes;
}

/** An exam's diagnosis doesn't try hashing bugs, so a layout mutation may stand in for one. */
function isHashingMistake({ dump, sha256 }: Expected, hashed: Uint8Array): boolean {
  return [...applyHashingBugs(dump, bytesOfHex(sha256))].some(({ bytes }) =>
    areEqual(bytes, hashed),
  );
}

async function* simulateFindings(
  scenario: Scenario,
  findings: readonly Finding[],
  runContext: RunContext | undefined,
): AsyncGenerator<Uint8Array> {
  const runs = await MutationRuns.of(scenario.lab);
  let budget = workBudgetOf(runContext);
  for (const finding of findings) {
    const otherRun = findOtherRun(scenario, finding);
    // A known bug needs little memory, so it needn't wait for other requests.
    const context = finding.bugs.length > 0 ? lightRunContext(runContext) : runContext;
    for (const parts of otherRun ? [[]] : listVariants(finding.members ?? [finding])) {
      if (budget <= 0) return;
      const { dump, work } = await runHypothesis(
        { start: (run, limits) => runs.start(parts, run, limits) },
        otherRun ?? scenario,
        context,
        { message_limit: budget, budgetFactor: Number.POSITIVE_INFINITY },
      );
      budget -= work;
      if (dump !== null) yield dump;
    }
  }
}

/** Returns the scenario or step whose correct dump a finding matched; null for other findings. */
function findOtherRun(scenario: Scenario, { support }: Finding): Scenario | null {
  switch (support.kind) {
    case "listed-hash":
      return instantiateScenario(support.lab, support.scenario);
    case "other-scenarios":
      return support.matches[0]?.scenario ?? null;
    case "other-steps":
      return { ...scenario, after: support.matches[0] ?? null };
    default:
      return null;
  }
}

/** Lists the ways to inject all of these causes at once, one per combination of bug variants. */
function listVariants(causes: readonly CauseDescription[]): InjectedChange[][] {
  return causes
    .flatMap(({ bugs, mutation }) =>
      bugs.length > 0 ? bugs.map(injectedVariantsOf) : [mutation ? [mutation] : []],
    )
    .reduce<InjectedChange[][]>(
      (combinations, variants) =>
        combinations.flatMap((parts) => variants.map((variant) => [...parts, variant])),
      [[]],
    );
}
