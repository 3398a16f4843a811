import { endedInStep } from "../../front_door/shorter_runs/choose_runs.ts";
import { findSplit, type Peer } from "../../front_door/shorter_runs/split.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Case, GroupDifference, Split } from "../../report/exam/exam.ts";
import type { SuiteCase } from "../exam/cases.ts";
import type { Interruption } from "../interruption.ts";
import type { CommandLine } from "../options.ts";
import { findDifferingHashes } from "../program/differing_runs.ts";
import { DIVERGENCE_SEARCH_SECONDS, hashProbeOf } from "../program/hash_probe.ts";
import type { CrossFindings, CrossRunner } from "./cross_lab.ts";

/** Starts the programs of a cross exam again, to find the step in which they part. */

interface DifferingCase extends GroupDifference {
  readonly scenario: Scenario;
  readonly hasOtherHash: boolean;
}

export async function searchSplits(
  runner: CrossRunner<SuiteCase>,
  results: ReadonlyMap<SuiteCase, Case>,
  line: CommandLine,
  interruption: Interruption,
): Promise<CrossFindings> {
  const { programs, offers } = runner;
  const end = line.effort.now() + 1000 * DIVERGENCE_SEARCH_SECONDS;
  const shouldContinue = () => !interruption.isOver && line.effort.now() <= end;
  const timed = (name: string) => ({
    ...runner.lab.settings,
    program: programs.find((one) => one.name === name)?.command ?? "",
  });
  const peerOf = (name: string): Peer => ({
    name,
    ...timed(name),
    ...hashProbeOf(timed(name), shouldContinue),
  });

  const splits: Split[] = [];
  const notes: string[] = [];
  // Two pairs are enough to tell three programs apart.
  for (const cases of differingCasesByPair(results).slice(0, programs.length - 1)) {
    const { from, name, scenario } = cases[0] as DifferingCase;
    const known = notes.length;
    for (const one of [from, name]) {
      const varying = shouldContinue() && (await findDifferingHashes(timed(one), scenario));
      if (varying) notes.push(`${one}: ${varying.message}: ${varying.command}`);
    }
    if (notes.length > known) continue;

    const differing = cases.flatMap((one) =>
      one.hasOtherHash
        ? one.scenario
        : (endedInStep(one.scenario, one.digests?.first_step ?? null, offers) ?? []),
    );
    const split = await findSplit([peerOf(from), peerOf(name)], differing, offers, (shorter) =>
      runner.comparePair({ name: "", scenario: shorter }, from, name),
    );
    const { step_name } = scenario.lab;
    const advice = runner.lab.settings.without.includes("digests")
      ? ""
      : "; --digests in both would";
    if (split !== null) splits.push(split);
    else if (differing.length > 0 && !cases.some(({ digests }) => digests))
      notes.push(
        `shorter runs didn't show the ${step_name} in which ${from} and ${name} part${advice}`,
      );
  }
  return { splits, notes };
}

/** The pair that differs most often comes first. */
function differingCasesByPair(results: ReadonlyMap<SuiteCase, Case>): DifferingCase[][] {
  const all = [...results].flatMap(([one, { outcome, cross }]) => {
    if (outcome !== "failed" || cross === undefined || one.is_large) return [];
    const hashOf = (name: string) => cross.outputs?.find((output) => output.name === name)?.sha256;
    return cross.differences.map((difference) => ({
      ...difference,
      scenario: one.scenario,
      hasOtherHash: hashOf(difference.from) !== hashOf(difference.name),
    }));
  });
  const byPair = Map.groupBy(all, ({ from, name }) => JSON.stringify([from, name].sort()));
  return [...byPair.values()].sort((a, b) => b.length - a.length);
}
